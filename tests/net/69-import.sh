#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl guest import where it needs root: from a block device, and onto a volume that fills up.
set -eu
{ unshare --mount true 2>/dev/null && [ -w /dev/loop-control ]; } || { echo "this host has no loop devices for us"; exit 77; }
[ "${APART-}" ] || APART=1 exec unshare --mount "$0"
. tests/fake/cluster.sh
fake_node
truncate -s 2M blank
device=$(losetup --find --show blank)
trap 'losetup -d "$device"; umount "$tmp/root/srv/r1"; rm -rf "$tmp"' EXIT
mount -t tmpfs -o size=100M volume root/srv/r1

import() { ends "$1" "$ringctl" guest import "${@:3}" --emulate --root "$tmp/root" && says "$2"; } # STATUS TEXT ARGUMENT...

import 0 "is taken as a blank or encrypted raw disk" one "$device"
cmp blank $guests/one/disk1.raw
install -o nobody -m 600 blank private.raw
import 0 "is created" private private.raw
rm -r $guests/private
printf '%s\n' 'version: 8.4.11' ' '{0,1,2}': cs:Connected ro:Secondary/Primary ds:UpToDate/UpToDate C r-----' >root/proc/drbd
import 1 "is a block device of this node" two "$device" --volume r2

# Another guest takes the room during a slow copy.
yes | head -c 20M >data
qemu-img convert -c -f raw -O qcow2 data data.qcow2
play qemu-img "[ \$1 != convert ] || exec sleep 600; exec $(command -v qemu-img) \"\$@\""
await "the copy begins" test -e $guests/.two.new/disk1.raw && fallocate -l 92M root/srv/r1/other &
import 1 "the volume was about to fill up" two data.qcow2 --thin
[ "$(ls -A $guests)" = one ] || fail "it has left $(ls -A $guests)"
