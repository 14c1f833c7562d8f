#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The menu's entry "Boot from the first disk" under a BIOS: the first one with boot code, and never the medium itself, which
# is the BIOS's first disk where it is a stick. Judged by SeaBIOS, in a machine that gets no further than boot loaders.
set -eu
. tests/lib.sh
iso=iso/out/ringlet-base.iso
make_tmp
tests/needs qemu-system-x86_64 || exit

# Two disks with the mark of a boot sector: one as blank as a new GPT leaves it, and one that prints N on the debug port and
# ends the machine.   mov al,'N'; out e9h,al; out f4h,al; hlt
: >"$tmp/blank.img"
printf '\260\116\346\351\346\364\364' >"$tmp/disk.img"
for disk in blank disk; do
	truncate -s 510 "$tmp/$disk.img"
	printf '\125\252' >>"$tmp/$disk.img"
	truncate -s 1M "$tmp/$disk.img"
done

# The base ISO's menu waits 15 s for a key. It is on the serial line, too.
press() {
	timeout 240 sh -c "until grep -aq 'first disk' '$tmp/serial'; do sleep 0.2; done" && printf 'sendkey b\nsendkey ret\n'
}
boots() { # OPTION...: the medium's drive
	: >"$tmp/said"
	: >"$tmp/serial"
	press | timeout 300 qemu-system-x86_64 -accel tcg -m 64 -nic none -nodefaults -vga std -display none \
		-monitor stdio -serial "file:$tmp/serial" \
		-drive "if=none,id=medium,format=raw,readonly=on,file=$iso" "$@" \
		-drive "if=none,id=blank,format=raw,file=$tmp/blank.img" -device virtio-blk-pci,drive=blank,bootindex=2 \
		-drive "if=none,id=disk,format=raw,file=$tmp/disk.img" -device virtio-blk-pci,drive=disk,bootindex=3 \
		-chardev "file,id=said,path=$tmp/said" -device isa-debugcon,iobase=0xe9,chardev=said \
		-device isa-debug-exit,iobase=0xf4 >"$tmp/qemu" 2>&1 || true
	grep -aq 'first disk' "$tmp/serial" || fail "no menu within its time"
	[ "$(cat "$tmp/said")" = N ] || fail "started from another disk, or from none: $*"
}
boots -device virtio-blk-pci,drive=medium,bootindex=1
boots -device ide-cd,drive=medium,bootindex=1
