#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# What a BIOS and UEFI look for on the base ISO, as xorriso, sfdisk, mtools and fsck.fat see it: on a CD by the boot
# catalog, on a stick by a table of partitions. Whose signatures the boot chain has.
set -eu
. tests/lib.sh
tests/needs sbverify grub-script-check || exit
iso=iso/out/ringlet-base.iso
make_tmp

xorriso -indev $iso -report_el_torito plain 2>/dev/null >"$tmp/catalog"
grep -q '^El Torito img path :   1  /isolinux/isolinux.bin$' "$tmp/catalog" || fail "no isolinux: $(cat "$tmp/catalog")"
read -r blocks lba <<-END
	$(sed -n 's/^El Torito boot img :   2  UEFI  y   none  0x0000  0x00 *\([0-9]*\) *\([0-9]*\)$/\1 \2/p' "$tmp/catalog")
END
[ -n "$lba" ] || fail "no EFI boot image: $(cat "$tmp/catalog")"

# A GPT, which some firmware wants on a stick, with the ISO itself and the EFI boot image. Its protective MBR has a
# partition that is active, which some BIOSes want: an empty one.
/sbin/sfdisk -d $iso >"$tmp/table"
grep -qx 'label: gpt' "$tmp/table" || fail "table: $(cat "$tmp/table")"
sed -n 's/^[^ ]*\.iso\([12]\) : start= *\([0-9]*\), size= *\([0-9]*\), type=\([^,]*\).*/\1 \2 \3 \4/p' "$tmp/table" >"$tmp/parts"
[ "$(cat "$tmp/parts")" = "1 64 $((lba * 4 - 64)) EBD0A0A2-B9E5-4433-87C0-68B6B72699C7
2 $((lba * 4)) $blocks C12A7328-F81F-11D2-BA4B-00A0C93EC93B" ] || fail "partitions: $(cat "$tmp/parts")"
byte() { od -An -tx1 -j "$1" -N 1 $iso | tr -d ' '; }
[ "$(byte 450) $(byte 462)" = 'ee 80' ] || fail "MBR: $(od -tx1 -j 446 -N 66 $iso)"
[ "$blocks" -le 65535 ] || fail "a CD's boot image has at most 32 MiB"

dd if=$iso of="$tmp/efi.img" bs=512 skip=$((lba * 4)) count="$blocks" status=none
[ "$(xxhsum -H64 <"$tmp/efi.img" | cut -d ' ' -f 1)" = "$(xorriso -osirrox on -indev $iso -extract /ringlet/version "$tmp/version" \
	>/dev/null 2>&1 && sed -n 's/^efi = //p' "$tmp/version")" ] || fail "the sum of the EFI boot image"
/sbin/fsck.fat -n "$tmp/efi.img" >"$tmp/said" || fail "fsck: $(cat "$tmp/said")"
mdir -b -/ -i "$tmp/efi.img" | grep -v '/$' | sort >"$tmp/files"
[ "$(cat "$tmp/files")" = "::/EFI/BOOT/BOOTX64.EFI
::/EFI/BOOT/grubx64.efi
::/EFI/BOOT/mmx64.efi
::/boot/grub/grub.cfg" ] || fail "files: $(cat "$tmp/files")"

# Signed by Microsoft, and by Debian whom shim trusts: names of the certificates stand in the files.
signed() { # FILE BY
	sbverify --list "$1" 2>/dev/null | grep -q "$2" || fail "${1##*/} is not signed by $2"
}
for file in BOOTX64.EFI grubx64.efi mmx64.efi; do mcopy -i "$tmp/efi.img" "::EFI/BOOT/$file" "$tmp/$file"; done
xorriso -osirrox on -indev $iso -extract /boot/vmlinuz "$tmp/vmlinuz" >/dev/null 2>&1
signed "$tmp/BOOTX64.EFI" 'Microsoft Corporation UEFI'
signed "$tmp/grubx64.efi" 'Debian Secure Boot'
signed "$tmp/mmx64.efi" 'Debian Secure Boot'
signed "$tmp/vmlinuz" 'Debian Secure Boot'

for cfg in iso/grub/*.cfg; do grub-script-check "$cfg" || fail "GRUB does not understand $cfg"; done

# What the medium was made of keeps its times: make would build the node image again each time.
[ "$(find build/image/node.tar.zst -newer build/node-base.tar)" ] || fail "the node image is older than what it was made of"
