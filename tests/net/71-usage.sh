#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl storage usage on a real XFS: a shared block counts once, and deleting frees what was promised.
set -eu
tests/needs jq mkfs.xfs xfs_io unshare || exit
[ "$(id -u)" -eq 0 ] || { echo "a loop device wants root"; exit 77; }
grep -qw xfs /proc/filesystems || modprobe xfs 2>/dev/null || { echo "this host has no XFS"; exit 77; }
[ -n "${APART-}" ] || APART=1 exec unshare --mount "$0"
. tests/fake/cluster.sh
fake_node
r1=root/srv/r1
truncate -s 8G volume
mkfs.xfs -q -m reflink=1,rmapbt=0 volume
mount -o loop volume $r1
trap 'umount $r1; rm -rf "$tmp"' EXIT

write() { xfs_io -fd -c "pwrite -q -b 1m $2m $3m" "$r1/$1/disk1.raw"; } # FOLDER FROM LENGTH
snapshot() { # NAME TIME
	cp -r --reflink=always $r1/guests/web "$r1/snapshots/web/$1"
	echo "{\"time\": $2}" >"$r1/snapshots/web/$1/snapshot.json"
}
lists() { # NAME:SIZE:FREES...: in MiB
	"$ringctl" storage usage r1 --json --root root >usage.json
	jq -e '([.items[].size] | add) + .rest + .free == .size' usage.json >/dev/null || fail "the sum: $(cat usage.json)"
	[ "$(jq -r 'def mib: . / 1048576 | round; .items[] | "\(.name):\(.size | mib):\(.frees | mib)"' usage.json | xargs)" = "$*" ] ||
		fail "not $*, but $("$ringctl" storage usage r1 --root root)"
}

# XFS sets 128 KiB aside for each small write to a shared block. That takes room, but is not shared.
mkdir -p $r1/{guests/web,snapshots/web}
write guests/web 0 64
snapshot a 1
for at in {0..511}; do echo "pwrite -q $((at * 128))k 4k"; done | xfs_io -d $r1/guests/web/disk1.raw
"$ringctl" storage usage r1 --json --root root >usage.json
jq -e '.items[0] | (.size - .frees) / 1048576 | round == 62' usage.json >/dev/null || fail "shared: $(cat usage.json)"
truncate -s 0 $r1/{guests/web,snapshots/web/a}/disk1.raw
rm -r $r1/snapshots/web/a

# The names of the snapshots are not in the order of their times.
write guests/web 0 64
snapshot a 1
lists web:64:0 web/a:0:0
write guests/web 0 8
snapshot b 2
write guests/web 4 20
lists web:64:20 web/b:20:4 web/a:8:8
"$ringctl" storage usage r1 --root root | grep -qE '^guest +web +64[.0]* MiB$' || fail "removing web would free more"
"$ringctl" storage usage r1 --root root | grep -qE '^snapshot +web/b +20[.0]* MiB +4[.0]* MiB' ||
	fail "size and gain of web/b: $("$ringctl" storage usage r1 --root root)"
cp -r --reflink=always $r1/guests/web $r1/guests/web2
write guests/web2 60 2
lists web:64:0 web/b:20:4 web/a:8:8 web2:2:2

# So much is preallocated that the samples lie apart.
mkdir $r1/guests/big
fallocate -l 6G $r1/guests/big/disk1.raw
lists big:6144:6144 web:64:0 web/b:20:4 web/a:8:8 web2:2:2

free=$(jq .free usage.json)
truncate -s 0 $r1/snapshots/web/b/disk1.raw
rm -r $r1/snapshots/web/b
lists big:6144:6144 web:64:0 web/a:24:24 web2:2:2
[ "$(jq "(.free - $free) / 1048576 | round" usage.json)" = 4 ] || fail "$free were free: $(cat usage.json)"

# A warning comes once the guests' shared blocks exceed the free room.
leave() { fallocate -l $(($(stat -f -c '%a * %S' $r1) - ($1 << 20))) "$r1/fill$1"; } # MiB
line $guests/db/domain.xml '<domain><name>db</name><devices/></domain>'
warns() { # NAME
	succeeds "$ringctl" guest snapshot db "$1" --root "$PWD/root"
	grep -q 'less than a tenth' said
}
leave 400
! warns one || fail "a warning with room for all"
leave 110
warns two || fail "no warning"
