#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringlet inspect on sticks that other systems have written or mounted. mtools play those.
set -eu
. tests/lib.sh
make_tmp
PATH=$PATH:/usr/sbin
tests/needs xorriso sfdisk mkfs.fat mcopy || exit
head -c 70000 /dev/urandom >"$tmp/loader"
for bits in 12 16; do
	image=$tmp/efi$bits.img
	mkfs.fat -F $bits -s $((bits == 12 ? 4 : 1)) -n RINGLET-EFI -C "$image" 2400 >/dev/null
	mmd -i "$image" ::EFI ::EFI/BOOT
	mcopy -i "$image" "$tmp/loader" ::EFI/BOOT/grubx64.efi
	EFI_IMAGE=$image tests/cli/mini-iso "$tmp/stick$bits"
done
cd "$tmp"

test_mounted() {
	for stick in stick12 stick16; do
		at=$(($(sfdisk -d $stick | sed -n 's/.* start= *\([0-9]*\), .*type=C12A7328-.*/\1/p') * 512))
		mmd -i "$stick@@$at" '::System Volume Information'
		mcopy -i "$stick@@$at" loader '::System Volume Information/IndexerVolumeGuid'
		mcopy -i "$stick@@$at" loader ::EFI/.DS_Store
		printf '\1' | dd of=$stick bs=1 seek=$((at + 37)) conv=notrunc status=none # it was pulled while mounted
		succeeds "$ringlet" inspect $stick
		says 'has mounted it' ', intact'
		head -c 70000 /dev/zero | mcopy -o -i "$stick@@$at" - ::EFI/BOOT/grubx64.efi
		refused 'the EFI boot image: error: the medium is damaged' "$ringlet" inspect $stick
	done
}

test_files_copied() {
	refused 'Rufus in DD mode' "$ringlet" inspect efi16.img
}

test_not_the_whole_stick() {
	tail -c +32769 stick16 >partition
	for part in partition .; do
		refused 'Name the whole stick' "$ringlet" inspect $part
		lacks damaged
	done
}

run_cases "$@"
