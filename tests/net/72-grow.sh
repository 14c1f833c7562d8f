#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl care enlarges a mounted XFS or ext4 whose device has grown, once both replicas are complete. A loop device stands
# for DRBD's, in a captured tree. With the argument ext4 it needs CAP_SYS_RESOURCE, which containers lack, so
# tests/vm/machine/disk-replace.sh runs that on a node.
set -eu
. tests/captured.sh
if [ $# -lt 2 ]; then
	[[ $(id -u) = 0 && -e /dev/loop-control ]] || skip "needs root and loop devices"
	[ $# = 1 ] || grep -qw xfs /proc/filesystems || modprobe xfs 2>/dev/null || skip "this host has no XFS"
	tests/needs "mkfs.${1-xfs}" || exit
	make_tmp # nothing is mounted below it here
	unshare --mount --net --propagation private bash "$0" "$tmp/root" "${1-xfs}"
	exit
fi

root=$1 type=$2
captured_plan "$root" 1 11111111-2222-4333-8444-555555555555
cd "$root"
mkdir -p srv/r1 dev sys/block
truncate -s 400M image
"mkfs.$type" -q image
mount -o loop image srv/r1
loop=$(findmnt -no SOURCE srv/r1)
ln -s "$loop" dev/drbd0
ln -s "/sys/block/${loop##*/}" sys/block/drbd0
line proc/self/mounts "/dev/drbd0 /srv/r1 $type rw 0 0"
head -c 5M /dev/urandom | tee data >srv/r1/data

size() { df -m --output=size srv/r1 | tail -n 1; }
care() { # CONNECTION DISK-OF-THE-PEER
	printf '%s\n' 'version: 8.4.11' " 0: cs:$1 ro:Primary/Secondary ds:UpToDate/$2 C r-----" | put proc/drbd
	succeeds "$ringctl" care --root "$root"
}

before=$(size)
care Connected UpToDate
! grep -e grown -e enlarged said || fail "$type: something is said of a volume that has its size"

truncate -s 900M image
losetup --set-capacity "$loop"
care SyncSource Inconsistent
[ "$(size)" = "$before" ] || fail "$type has grown before the other replica was complete"

# A tool that fails is named, and tried again.
for tool in xfs_growfs resize2fs; do printf '#!/bin/sh\necho "no way" >&2; exit 1\n' | put broken/$tool; done
chmod +x broken/*
PATH=$root/broken:$PATH care Connected UpToDate
grep -q 'r1: error: its file system cannot be enlarged: .*no way' said || fail "$type: $(cat said)"

care Connected UpToDate
grep '^r1 has grown from ' said || fail "$type: $(cat said)"
[ "$(size)" -gt $((before + 450)) ] || fail "$type has $(size) MiB"
cmp data srv/r1/data

PATH=$root/broken:$PATH care Connected UpToDate
! grep -e grown -e enlarged said || fail "$type: the tool runs again for the same size"
