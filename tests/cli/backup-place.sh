#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# 'ringlet check --test-backup' with the real restic. The share is a folder, which a pretended mount.cifs really mounts.
set -eu
. tests/lib.sh
RINGLET=$(realpath "${RINGLET:-${BIN:-build/san}/ringlet}")
export RINGLET
tests/needs restic || exit
if [ -z "${1-}" ]; then
	unshare -rmn true 2>/dev/null || skip "there are no user namespaces"
	exec unshare -rmn "$0" inside
fi
make_tmp
try() { "$RINGLET" check t.conf --test-backup "$@"; }
mount -t tmpfs none /run
sed 's/^format = 1/format = 2/' tests/released/0.2.0/secrets >"$tmp/t.secrets"
sed 's/^name .*/name = office/' profiles/demo.conf >"$tmp/t.conf"
cd "$tmp"
chmod 600 t.secrets
mkdir bin nas
cat >>t.conf <<'END'
[backup]
to = \\nas\My Share\ring
END
cat >>t.secrets <<'END'
[backup]
SMB_USER = OFFICE\anna
export SMB_PASSWORD='a,b #c'
END
cat >bin/mount.cifs <<'END'
#!/bin/sh
printf '%s\n' "$@" >words
[ "$PASSWD" = 'a,b #c' ] || { echo 'mount error(13): Permission denied' >&2; exit 32; }
exec mount --bind nas "$2"
END
chmod +x bin/mount.cifs
PATH=$tmp/bin:$PATH

# After a fire, a mistyped folder must not become an empty repository.
echo 'restore = latest' >>t.conf
refused 'there is no repository to restore from' try
sed -i '$d' t.conf

(export RESTIC_PASSWORD_FILE=/nowhere && succeeds try)
grep -qx 'smb://nas/My Share/ring: works: there was no repository, so an empty one was made' said || fail "$(cat said)"
[ -f nas/ring/config ] || fail "the repository is not on the share"
grep -qx '//nas/My Share' words || fail "$(cat words)"
grep -q ',soft,.*,domain=OFFICE,username=anna$' words || fail "$(cat words)"
if grep 'a,b' words; then fail "the password is on the command line"; fi
succeeds try --json
says '"said": "the repository can be read and written'

echo 'SMB_PASSWORD = wrong' >>t.secrets
refused 'does not work' try
matches 'does not work: cannot be mounted: .*check SMB_USER and SMB_PASSWORD'
[ -z "$(ls -A /run/ringlet-share)" ] || fail "others see the share, or something was written beside it"
