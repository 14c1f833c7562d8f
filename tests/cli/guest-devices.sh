#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A guest's CD and boot order, and what `ringctl guest show --json` tells the web interface.
set -eu
tests/needs jq qemu-img virt-xml-validate || exit
. tests/fake/cluster.sh
fake_node
guest() { "$ringctl" guest "$@" --root root >said 2>&1; }
is() { # FILTER VALUE
	guest show web --json || fail "$(cat said)"
	[ "$(jq -c "$1" said)" = "$2" ] || fail "$1 is not $2: $(cat said)"
}
refused() { # TEXT OPTION...
	cp $guests/web/domain.xml before
	! guest set web "${@:2}" || fail "$*: it was done"
	grep -qF -e "$1" said || fail "$*: $(cat said)"
	cmp before $guests/web/domain.xml || fail "$*: its definition has changed"
}
iso="/srv/r1/iso/a & 'b'.iso"
line "root$iso" CD
line root/elsewhere.iso CD
ln -s ../../../elsewhere.iso root/srv/r1/iso/link.iso

guest create web --memory 64M --disk 1M --bus sata --headless --no-autostart || fail "$(cat said)"
is '[.screen, .serial, .boot, .drives, .disks[0].size, .cards[0].bridge]' '[false,true,["disk1"],[],1048576,"br0"]'
refused "web has no 'cd'; give some of disk1,card1" --boot cd
refused 'disk1 is named twice' --boot disk,disk1
refused "is not on the guest's volume" --iso /elsewhere.iso
refused "is not on the guest's volume" --iso /srv/r1/iso/link.iso
refused 'is missing on node1' --iso /srv/r1/iso/none.iso
qemu_runs root web
refused 'has to be off to get one' --iso "$iso"

rm root/run/libvirt/qemu/web.pid
guest set web --iso "$iso" --boot cd,card1,disk1 || fail "$(cat said)"
is '[.boot, .drives[].file]' "[[\"cd1\",\"card1\",\"disk1\"],\"$iso\"]"
virt-xml-validate $guests/web/domain.xml domain

# While it runs, the definition changes only if libvirt has taken the CD.
qemu_runs root web
refused 'has no empty CD drive' --iso "$iso"
guest eject web
play virsh 'echo "error: the tray is stuck" >&2; exit 1'
refused 'the tray is stuck' --iso "$iso"
play virsh 'echo "$*" >asked'
guest set web --iso "$iso" || fail "$(cat said)"
grep -qF "change-media web sdb $iso --update --live" asked || fail "$(cat asked)"
is '[.drives[].file]' "[\"$iso\"]"
