#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Disks, cards and CDs for a running guest, with the nodes' libvirt and QEMU. The next boot must give the same machine.
# shellcheck disable=SC2016
set -eu
[ "$$" = 1 ] || [ -e /dev/net/tun ] || { echo "needs /dev/net/tun"; exit 77; }
. "$(dirname "$0")/backup-node"
mkdir /dev/net /dev/pts
mknod /dev/net/tun c 10 200
mount -t devpts -o newinstance,ptmxmode=666 devpts /dev/pts
ln -s pts/ptmx /dev/ptmx
for bridge in br0 br1; do ip link add $bridge up type bridge; done
play ssh <<<'exit 255'

change() { succeeds ringctl guest set "$g" "$@"; }
cannot() { refused "$1" ringctl guest set "$g" "${@:2}"; } # TEXT OPTION...
machine() { # each device with its address, but for the root ports
	virsh dumpxml "$g" | tr -d '\n' | sed -E 's/<(disk|interface|controller|memballoon|rng|video)[ >]/\n&/g' | sed '1d; /root-port/d' |
		while read -r device || [ "$device" ]; do
			grep -oE "^<\w+|(file|mac address|bridge)='[^']*'|state='down'|<address type='(pci|drive)'[^>]*" <<<"$device" | xargs
		done | sort
}
boot() { ringctl agent start r1 "$g"; }
boots_the_same() {
	machine >ran
	virsh -q destroy "$g"
	boot
	machine | diff ran - || fail "$g is another machine after a boot"
}
create() { # NAME OPTION...
	g=$1 xml=$guests/$1/domain.xml
	succeeds ringctl guest import "$g" guest.raw --memory 64M --emulate --no-autostart --network 1=lan "${@:2}"
}

echo "an i440FX; its backup has one disk with a bitmap and one without"
g=web
store web 0 ''
change --disk 3=4M --network 1=lan
qemu_io web 'write -q -P 7 0 1M' virtio-disk2/virtio-backend
begin web
change --network 2=lan
cannot 'is busy: backup' --disk 4=1M
go_on
backup_ends 0 ''
stored web disk3.raw | cmp - $guests/web/disk3.raw
machine >ran
virsh -q destroy web
start web
machine | diff ran -
virsh -q destroy web

echo "a new guest"
create new
boot
change --iso $guests/web/disk3.raw --disk 2=4M
change --iso $guests/web/disk2.raw --network 2=lan --nic 2=vmxnet3 --mac 2=52:54:00:00:00:02
change --link 1=down --bridge 2=br1
[ "$(ip -o link show master br1 | wc -l)" = 1 ] || fail "card 2 is not on br1"
[ "$(machine | grep -c -e state=down -e 00:02.bridge=br1 -e new/disk2 -e web/disk2)" = 4 ] || fail "$(machine)"
cp "$xml" before
cannot missing --bridge 3=missing
cannot missing --bridge 1=missing
cannot 'has to be off' --nic 1=e1000
cannot 'has to be off' --network 2=none
cannot 'has to be off to get a disk on sata' --disk 3=1M --bus 3=sata
(flock 9 && cannot 'are moving to another node' --disk 3=1M) 9>/run/ringlet/visit-r1.lock
cmp before "$xml"
[ ! -e $guests/new/disk3.raw ] || fail "a refused disk is left over"
virsh -q save new /tmp/memory
virsh -q restore /tmp/memory
ringctl guest reset new
boots_the_same
change --link 1=up
! machine | grep state=down || fail "the link stays down"

echo "after a cut, the definition has devices that the guest lacks"
change --disk 3=1M --network 3=lan --nic 3=e1000e
machine >whole
virsh -q destroy new
virsh -q create before
change --disk 3=1M --network 3=lan --nic 3=e1000e --link 1=up
machine | diff whole -
virsh -q destroy new

echo "a guest of an older release, on SATA, has one free port and no CD drive"
create old --bus sata --nic e1000
sed -i "/pcie-root-port/d; /device='cdrom'/,/<\/disk>/d" "$xml"
boot
change --iso $guests/web/disk3.raw
cannot 'or add --bus 2=virtio' --disk 2=1M
change --disk 2=1M --bus 2=virtio
cannot 'gets more at its next start' --network 2=lan
boots_the_same
change --network 2=lan
boots_the_same
virsh -q destroy old

echo "on SCSI"
create scsi --bus scsi --nic vmxnet3
boot
for k in 2 3 4 5 6 7 8; do change --disk $k=1M; done
change --network 2=lan
boots_the_same
virsh -q destroy scsi

echo "to virtio and back: cards stay where they are, and Windows' temporary disk comes with its controller"
play crm_resource <<<'case $* in *Stopped*) virsh -q destroy win ;; *target-role*) ringctl agent start r1 win ;; esac'
play crm_mon <<<"echo '<pacemaker-result><nodes/><status code=\"0\"/></pacemaker-result>'"
create win --windows --bus sata --nic vmxnet3 --disk 64M --disk 1M
ringctl guest autostart win on
change --network 2=lan --nic 2=e1000e
boot
machine >old
refused 'has the temporary disk 3' ringctl guest virtio win --yes # it has no guest agent
boots_the_same
ringctl guest virtio win --yes --no-check
[ "$(virsh dumpxml win | grep -c -e "bus='scsi'" -e "<model type='virtio'")" = 4 ] || fail "$(virsh dumpxml win)"
machine | grep '^<interface' | diff <(grep '^<interface' old) -
ringctl guest virtio win --undo
[ "$(machine | diff old - | grep -c '^[<>]')" = 1 ] || fail "more than the controller is new: $(machine | diff old -)"
[ "$(ringctl guest show win --json | grep -cE '"(disk[12]": "sata|card1": "vmxnet3|card2": "e1000e)"')" = 4 ] || fail "$(cat "$xml")"
