#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# make release, in a clone whose build is played: what it refuses, that two runs agree, and that the commands of its README
# verify it. The list of packages is the real one. repro.sh and packages.sh try what the real build makes.
set -eu
. tests/lib.sh
tests/needs git ssh-keygen xz || exit
[ -e iso/out/ringlet-base.iso ] || { echo "no base ISO was built: make iso"; exit 77; }
make_tmp
said=$tmp/said
unset MAKEFLAGS MFLAGS
export GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1

list=$PWD/build/debian-packages.txt
make -o deps -o build/node-base.tar build/debian-packages.txt
for line in 'linux-image-6.* linux=6' 'isolinux .* syslinux=' 'pxelinux .* syslinux=' 'novnc .* novnc=' 'libcdio-dev .* libcdio='; do
	grep -q "^$line" "$list" || fail "the list lacks $line"
done
! grep -vE '^#|^[^ ]+ [0-9][^ ]*( [a-z0-9.+-]+=[0-9][^ ,]*)+$' "$list" || fail "these lines have another form"

mkdir "$tmp/clone"
cp -r --parents Makefile VERSION PUBLISHER CHANGELOG.md LICENSE .gitattributes .gitignore mk "$tmp/clone"
cd "$tmp/clone"
for name in maker stranger; do ssh-keygen -q -t ed25519 -N '' -f ../$name; done
printf 'downloads = https://example.org/ringlet\nkey = %s\n' "$(cat ../maker.pub)" >PUBLISHER
for part in mk/*.mk; do [ "$part" = mk/release.mk ] || : >"$part"; done
printf '#!/bin/sh\ncat %s\n' "$list" >mk/release/packages
install -D /dev/null iso/deps
cat >mk/deb.mk <<'END'
SDK := $(CACHE)
SCREENS := $(CACHE)
HOST_DEB := played
deps:
played: $(BASE)
	test ! -e $(CACHE)/broken
	mkdir -p iso/out build/deb
	cp $< iso/out/ringlet-base.iso
	echo $(CFLAGS) * >build/deb/ringlet_$(RINGLET_BUILD)_amd64.deb
$(BASE): VERSION
	date +%N >$@ && touch -d @1 $@
END
mkdir -p ../cache && touch ../cache/ready
release() { make release CACHE=../cache "$@"; }

refused 'no clone' release KEY=
git init -q && git add . && git -c user.name=a -c user.email=a@example.org commit -qm one
refused 'has not passed' release KEY=../maker
printf 'commit %s\n9 passed, 1 failed, 0 skipped\n' "$(git rev-parse HEAD)" >build/test-release.log
refused 'has not passed' release KEY=../maker
sed -i 's/1 failed/0 failed/' build/test-release.log
succeeds release KEY=../maker
says 'names no contact'
grep -q '^New releases: *https://example.org/ringlet$' build/release/README.txt || fail "$(cat build/release/README.txt)"
cp -r build/release ../first
touch stray.c
(umask 077 && export TZ=Pacific/Auckland && succeeds release KEY=../maker CFLAGS=-O0)
diff -r ../first build/release || fail "a second run differs"
succeeds release KEY=
diff -r -x SHA256SUMS.sig ../first build/release || fail "only the holder of the key can reproduce it"
cp ../first/SHA256SUMS.sig build/release

refused 'cannot sign' release KEY=VERSION
refused 'would not know' release KEY=../stranger
touch ../cache/broken
refused 'build has failed' release KEY=
echo more >>CHANGELOG.md
refused 'has changes' release KEY=
diff -r ../first build/release || fail "a refusal has touched the last release"

cd ../first
[ "$(wc -l <SHA256SUMS)" = "$(find . -type f ! -name 'SHA256SUMS*' | wc -l)" ] || fail "a file has no checksum"
cp ../maker.pub .
verify() { sed -n '/^1\./,/^2\./s/^    //p' README.txt | sh -e >../said 2>&1; }
verify || fail "$(cat ../said)"
echo more >>ringlet-base.iso
! verify || fail "a damaged ISO passes"
sha256sum ringlet-base.iso >SHA256SUMS
! verify || fail "other checksums pass"
