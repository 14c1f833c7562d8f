#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What ringctl disk replace, finish and fail write, on a node with two mirrored disks. The disks are files; md is played.
# shellcheck disable=SC2015 # whichever part is false, the test fails
set -eu
tests/needs sfdisk blkid mkfs.ext4 mkfs.fat mtype perl || exit
profile=$'[disks]\ncount = 2'
. tests/fake/devices.sh

arrays=(boot root own copy)
for file in usr/lib/{shim/{shim,mm},grub/x86_64-efi-signed/grub}x64.efi.signed usr/lib/syslinux/gptmbr.bin etc/ringlet/grub.cfg; do
	line "root/$file" "${file##*/}"
done
mkdir /dev/md
for k in 0 1 2 3; do
	ln -s ../md$k "/dev/md/${arrays[k]}"
	for fact in level=raid1 raid_disks=2 sync_action=idle; do line "/sys/block/md$k/md/${fact%=*}" "${fact#*=}"; done
	captured_id "$cluster_id/node1/array/${arrays[k]}" >/sys/block/md$k/md/uuid
done

# A member gets the least super block that blkid knows, and is complete at once. Adding the one in the file "broken" fails.
play mdadm <<'END'
echo "$*" >>/run/asked
cd "/sys/block/$(basename "$(readlink "$1")")/md" || exit
shift
for ((; $#; )); do
	member=${2#/dev/}
	case $1:$member in
	*:detached) ;;
	--remove:failed) rm -rf $(grep -l faulty dev-*/state | cut -d / -f 1) ;;
	--remove:*) grep -q faulty dev-$member/state && rm -r dev-$member || exit ;;
	--fail:*) echo faulty >dev-$member/state ;;
	--replace:*) sed -i s/spare/in_sync/ dev-*/state && echo faulty >dev-$member/state ;;
	--add:*)
		! grep -qs $member /run/broken || exit
		perl -e '$_ = pack "V2 x8 H32 x112 V x68", 0xa92b4efc, 1, shift =~ s/-//gr, 8; $sum = unpack "%64V*";
			print $_, pack "V", $sum + ($sum >> 32)' $(<uuid) |
			dd of=${2%?} bs=4k seek=$(((61 + 2 * ${2: -1}) * 256 + 1)) conv=notrunc status=none
		others=$(grep -ls in_sync dev-*/state | wc -l)
		mkdir dev-$member
		echo $((others % 2)) >dev-$member/slot
		if ((others < 2)); then echo in_sync; else echo spare; fi >dev-$member/state ;;
	esac
	shift 2
done
echo $((2 - $(grep -l in_sync dev-*/state | wc -l))) >degraded
END
plug_in() { # NAME
	truncate -s 74M "/dev/$1"
	truncate -s 2M "/dev/$1"{1..5}
	line "/sys/class/block/$1/size" $((74 * 2048))
	line "/sys/class/block/$1/queue/logical_block_size" 512
	line "/sys/class/block/$1/device/serial" "S-$1"
}
members() { [ "$(basename -a /sys/block/md?/md/dev-* | cut -c 5- | sort | xargs)" = "$*" ] || fail "not $*: $(cat said asked)"; }
layout() { sfdisk -ql -o start,sectors "/dev/$1"; }
boots() {
	[ "$(head -c 10 "/dev/$1" | tr -d '\0')" = gptmbr.bin ] && [ "$(mtype -i "/dev/$1@@1M" ::EFI/debian/grub.cfg)" = grub.cfg ]
}

# Disk 2 is lost, and the new one has a file system.
plug_in sda
printf '%s\n' 'label: gpt' "label-id: $(captured_id "$cluster_id/node1/disk/1")" 1M,64M {65,67,69,71}M,2M |
	sfdisk -q --no-reread --no-tell-kernel /dev/sda
for k in 0 1 2 3; do mdadm "/dev/md/${arrays[k]}" --add /dev/sda$((k + 2)); done
survivor=$(cksum /dev/sda*)
plug_in sdb
for device in sdb sdb4; do mkfs.ext4 -q -O ^has_journal /dev/$device; done
keeps 1 'not blank' disk replace sdb --yes
keeps 1 'not confirmed' disk replace sdb --erase </dev/null
keeps 1 'not confirmed' disk replace sdb --erase <<<sdb
[ ! -e /var/lib/ringlet/disks ] || fail "a refused disk is recorded"

# The replacement is cut off, and the service ends it.
echo sdb3 >broken
answers 1 'sdb has been added to boot' disk replace sdb --erase <<<S-sdb
! boots sdb || fail "a disk without a system would boot"
! blkid -p /dev/sdb /dev/sdb4 | grep ext4 || fail "an old file system is left"
rm broken
answers 0 'sdb has its boot code' disk finish
members sd{a,b}{2..5}
boots sdb && [ "$(layout sdb)" = "$(layout sda)" ] || fail "sdb is not like sda: $(layout sdb)"
[ "$(cksum /dev/sda*)" = "$survivor" ] || fail "the surviving disk was written"

# A disk in service is copied before it leaves.
plug_in sdc
answers 0 'disk 1 is in sync in all arrays' disk replace sdc --number 1
members sd{b,c}{2..5}
boots sdc && [ "$(grep -c -e '--replace /dev/sda' asked)" = 4 ] && ! grep -e '--fail /dev' asked || fail "$(cat asked)"

keeps 0 'is out of all arrays' disk fail sdb
keeps 1 'cannot be removed' disk fail sdc
members sdc{2..5}
