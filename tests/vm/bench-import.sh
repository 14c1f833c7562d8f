#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# tests/vm/bench-import.sh [MiB...]: ringctl guest import beside qemu-img convert alone, in turns, on a played node. The
# disks are full of this machine's programs. Both commands flush what they write. Memory is that of the largest process.
set -eu
samples=$PWD/tests/fuzz/import RINGCTL=${RINGCTL:-build/ringctl}
# shellcheck source=../cli/played-node
. tests/cli/played-node
[ $# -gt 0 ] || set -- 128 512

timed() { # LIST COMMAND...: adds seconds and KiB to the list
	rm -rf alone.raw "$guests/g"
	sync -f .
	python3 -c 'import os, subprocess, sys, time
begun = time.monotonic()
_, status, used = os.wait4(subprocess.Popen(sys.argv[1:], stdout=2).pid, 0)
print(time.monotonic() - begun, used.ru_maxrss)
sys.exit(status != 0)' "${@:2}" >>"$1" 2>said || fail "$(cat said)"
}
median() { sort -n "$1" | sed -n 2p; }
compare() { # FILE DISK
	rm -f alone import
	for _ in 1 2 3; do
		timed alone qemu-img convert -t writeback -O raw "$2" alone.raw
		timed import "$ringctl" guest import g "$1" --emulate --root "$tmp/root"
	done
	echo "$mib $1 $(median alone) $(median import)" |
		awk '{ printf "%d MiB, %s: qemu-img %.2f s, %d MiB; import %.2f s, %d MiB; ratio %.2f\n", $1, $2, $3, $4 / 1024, $5, $6 / 1024, $5 / $3 }'
}

tar -c /usr/bin /usr/lib 2>/dev/null | tail -c +513 | head -c 32M >programs
for mib; do
	for _ in $(seq $((mib / 32))); do cat programs; done >disk
	qemu-img convert -f raw -O vmdk -o subformat=streamOptimized disk "shop disk.vmdk"
	qemu-img convert -f raw -O qcow2 disk shop.qcow2
	cp "$samples/shop.ovf" .
	sha256sum --tag "shop disk.vmdk" >shop.mf
	tar -cf shop.ova shop.ovf shop.mf "shop disk.vmdk"
	compare shop.ova "shop disk.vmdk"
	compare shop.qcow2 shop.qcow2
done
