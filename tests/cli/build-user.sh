#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# An ordinary user builds: what crosses sudo, what comes back, and what a new VERSION or commit builds anew. Neither sudo nor
# a build root takes part; what stands for them is in bin/.
set -eu
. tests/lib.sh
tests/needs git || exit
make_tmp
tests/needs flock || exit

root=$tmp/cache/sdk-$(sha256sum iso/packages | cut -c 1-12)
mkdir -p "$tmp/copy" "$tmp/bin" "$root/src"
tar -c --exclude=iso/out Makefile VERSION PUBLISHER .gitattributes mk iso node lib tools installer docs/man | tar -x -C "$tmp/copy"
: >"$tmp/copy/iso/deps"
touch "$root/ready"
printf '#!/bin/sh\necho 1000\n' >"$tmp/bin/id"
cat >"$tmp/bin/sudo" <<SUDO
#!/bin/sh
echo "\$*" >>"$tmp/sudo"
[ "\$2" != iso/sdk ] || [ -d "\$4" ] || { echo "the folder \$4 would be root's"; exit 1; }
shift
exec "\$@"
SUDO
cat >"$tmp/bin/chroot" <<'CHROOT'
#!/bin/sh
cd "$1/src/ringlet"
mkdir -p build/target
for program in ringctl ringctl.8 ringlet ringlet.1 guest.raw ringlet-installer; do cp VERSION build/target/$program; done
CHROOT
chmod +x "$tmp/bin/id" "$tmp/bin/sudo" "$tmp/bin/chroot"
PATH=$tmp/bin:$PATH
cd "$tmp/copy"
build() { env -u MAKEFLAGS -u MFLAGS make -s CACHE="$tmp/cache" "$@" >"$tmp/said" 2>&1 || fail "make $*: $(cat "$tmp/said")"; }

(umask 077 && build build/target/stamp build/lib/base/program.o)
[ "$(stat -c %a build/target/ringctl)" = 644 ] || fail "only root can read ringctl: $(ls -l build/target)"
for name in http_proxy https_proxy no_proxy; do
	grep -q "^--preserve-env=[^ ]*\<$name\>.* iso/sdk" "$tmp/sudo" || fail "$name is lost: $(cat "$tmp/sudo")"
done

echo 47.11 >VERSION
build build/target/stamp build/lib/base/program.o
for file in build/target/ringctl build/lib/base/program.o; do
	grep -q '47\.11' $file || fail "$file is of the old version"
done

# A clone also says its commit: the same from a copy without history or a source archive, and not as if nothing had been changed since.
export GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1
commit() { git -c user.name=a -c user.email=a@example.org commit -q --allow-empty -m "$1"; }
git init -q && git add VERSION .gitattributes mk/commit && commit one && commit two
hash=$(git rev-parse --short=10 HEAD)
build build/lib/base/program.o
grep -qE "47\.11\+[0-9]{8}\.[0-9]{6}\.$hash" build/lib/base/program.o || fail "the commit $hash is not named"
version=$(cat build/version)
git clone -q --depth 1 "file://$PWD" "$tmp/shallow"
cp -r Makefile PUBLISHER mk iso node lib tools installer "$tmp/shallow"
env -u MAKEFLAGS -u MFLAGS make -s -C "$tmp/shallow" CACHE="$tmp/cache" build/lib/base/program.o
[ "$(cat "$tmp/shallow/build/version")" = "$version" ] || fail "without history: $(cat "$tmp/shallow/build/version"), not $version"
mkdir "$tmp/archive"
cp -r Makefile PUBLISHER mk iso node lib tools installer "$tmp/archive"
TZ=Pacific/Auckland git archive HEAD | tar -x -C "$tmp/archive"
TZ=America/Lima env -u MAKEFLAGS -u MFLAGS make -s -C "$tmp/archive" CACHE="$tmp/cache" build/lib/base/program.o
[ "$(cat "$tmp/archive/build/version")" = "$version" ] || fail "from an archive: $(cat "$tmp/archive/build/version"), not $version"
echo 47.12 >VERSION
build build/lib/base/program.o
grep -q "$hash\.changed" build/lib/base/program.o || fail "a change is not told: $(cat build/version)"

build distclean
[ ! -e "$tmp/cache" ] || fail "the cache is still there"
grep -q " rm -rf $tmp/cache$" "$tmp/sudo" || fail "a user cannot remove root's files in the cache"
