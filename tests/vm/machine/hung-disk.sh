#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# One more disk takes an hour for each request. The installer names it on the console, and writes nothing.
dir=build/vm-hung-disk
# shellcheck source=../lib/lib.sh
. "$(dirname "$0")/../lib/lib.sh"
prepare --disk-size 8G
digests >"$dir/before"
# QEMU itself would read the disk to guess a geometry. The firmware leaves it alone, as it is not in the boot order.
qemu_options=(-blockdev "driver=null-co,node-name=hung,size=$((8 << 30)),read-zeroes=on,latency-ns=3600000000000"
	-device 'virtio-blk-pci,drive=hung,cyls=16383,heads=16,secs=63')
machine node1 --no-lan
until_true 900 "it names the disk" grep -aqsE 'vd[a-z]: warning: has not answered' "$dir/node1.console"
switch_off
digests | cmp - "$dir/before" || fail "a disk was changed"
rm -rf "$dir"
