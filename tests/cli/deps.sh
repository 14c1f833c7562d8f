#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# make check on a machine without the packages to compile with: it says which, and the command, before anything else. It never
# installs, and a tool that only some tests need does not stop it.
set -eu
. tests/lib.sh
make_tmp
mkdir "$tmp/bin"
for program in sudo apt-get gcc cc; do printf '#!/bin/sh\necho "%s $*" >>"%s/called"\nexit 1\n' $program "$tmp" >"$tmp/bin/$program"; done
printf '#!/bin/sh\ncat "%s/installed"\n' "$tmp" >"$tmp/bin/dpkg-query"
chmod +x "$tmp"/bin/*
sed 's/#.*//; s/[ \t].*//; /./s/^/installed /' iso/deps.list tests/deps.list >"$tmp/all"

needs() { env -u MAKEFLAGS -u MFLAGS PATH="$tmp/bin:$PATH" make -s "$1" >"$tmp/said" 2>&1; }
grep -v -e ' libcmocka-dev$' -e ' libmnl-dev$' -e ' jq$' "$tmp/all" >"$tmp/installed"
echo "config-files libmnl-dev" >>"$tmp/installed" # removed, and only its settings are left
needs check && fail "it went on: $(cat "$tmp/said")"
grep -qx 'These packages are missing: libmnl-dev libcmocka-dev. To install them: make test-deps' "$tmp/said" || fail "$(cat "$tmp/said")"
[ ! -e "$tmp/called" ] || fail "it began something: $(cat "$tmp/called")"
grep -v -e ' jq$' -e ' qemu-system-x86$' "$tmp/all" >"$tmp/installed"
needs check-needs || fail "a missing tool stops it: $(cat "$tmp/said")"
[ ! -s "$tmp/said" ] || fail "$(cat "$tmp/said")"

# make test-deps has them all installed.
needs test-deps && fail "apt-get failed, and it went on"
grep -q '^    qemu-system-x86 ' "$tmp/said" || fail "$(cat "$tmp/said")"
grep -q 'apt-get update' "$tmp/called" || fail "nothing was installed"
