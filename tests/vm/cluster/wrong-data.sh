#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Disks that return wrong data. Arguments: functions of lib/wrong-data.sh, for the saved cluster with its RAID10 "near". Or one of
# these, for which two nodes are installed:
#   far      three disks and four, encrypted
#   offset   three disks and four, with sectors of 4096 bytes
#   raid1    on disks that are full of random bytes
dir=build/wrong-data
if [[ ${1-} =~ ^(far|offset|raid1)$ ]]; then
	# shellcheck source=../lib/two.sh
	. "$(dirname "$0")/../lib/two.sh"
else
	# shellcheck source=../lib/desk.sh
	. "$(dirname "$0")/../lib/desk.sh"
fi
# shellcheck source=../lib/wrong-data.sh
. tests/vm/lib/wrong-data.sh

# shellcheck disable=SC2317 # install_two calls it
three_and_four() { # KIND-OF-DISK LINES-OF-THE-PROFILE [OPTION]
	beside() { truncate -r "$dir/node2-disk3.raw" "$dir/node2-disk4.raw"; }
	hardware_of=([node1]="--disks $1,$1,$1 ${3-}" [node2]="--disks $1,$1,$1,$1 ${3-}") disk_options=(--disk-size 4G)
	install_two "s/^count .*/count = 3-4\nroot-size = 3G\n$2/"
}
far() {
	needs swtpm
	tpm_of=([node1]=1 [node2]=2) luks_header=4096
	three_and_four virtio 'layout = far\nencrypt = tpm'
}
offset() { three_and_four virtio:4k 'layout = offset\nsector-size = 4096' '--firmware secure'; } # a BIOS cannot boot from these

# From 3 GiB on, which includes both replicas. The ends stay blank, or the installer would refuse the disks.
# shellcheck disable=SC2317 # likewise
raid1() {
	beside() {
		local disk
		for disk in "$dir"/node?-disk?.raw; do dd if=/dev/urandom of="$disk" bs=1M seek=3072 count=1534 conv=notrunc status=none; done
	}
	disk_options=(--disk-size 4608M)
	install_two 's/^count .*/count = 2\nroot-size = 2560M/; s/^level .*/level = raid1/'
	play never_written
}

if ((node_count == 3)); then
	debian=off scenario "$@" mend
else
	"$1"
	play marked compared spoiled mend
	clean_up
fi
