#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A guest's CD, boot order, note and link, and what `ringctl guest show --json` tells the web interface.
set -eu
tests/needs jq qemu-img virt-xml-validate || exit
. tests/fake/cluster.sh
fake_node
guest() { "$ringctl" guest "$@" --root root; }
web_has() { succeeds guest show web --json && json_is "$@"; } # FILTER VALUE
declines() { # TEXT OPTION...: and its definition stays
	cp $guests/web/domain.xml before
	refused "$1" guest set web "${@:2}"
	cmp before $guests/web/domain.xml || fail "$*: its definition has changed"
}
iso="/srv/r1/iso/a & 'b'.iso"
line "root$iso" CD
line root/elsewhere.iso CD
ln -s ../../../elsewhere.iso root/srv/r1/iso/link.iso

succeeds guest create web --memory 64M --disk 1M --bus sata --headless --no-autostart
web_has '[.note, .drives[].file]' '[null,null]'
sed -i "/device='cdrom'/,/<\/disk>/d" $guests/web/domain.xml # as older releases made it
web_has '[.screen, .serial, .boot, .drives, .disks[0].size, .cards[0].bridge]' '[false,true,["disk1"],[],1048576,"br0"]'
declines "web has no 'cd'; give some of disk1,card1" --boot cd
declines 'disk1 is named twice' --boot disk,disk1
declines "is not on the guest's volume" --iso /elsewhere.iso
declines "is not on the guest's volume" --iso /srv/r1/iso/link.iso
declines 'is missing on node1' --iso /srv/r1/iso/none.iso
qemu_runs root web
declines 'has to be off to get one' --iso "$iso"

rm root/run/libvirt/qemu/web.pid
succeeds guest set web --iso "$iso" --boot cd,card1,disk1
web_has '[.boot, .drives[].file]' "[[\"cd1\",\"card1\",\"disk1\"],\"$iso\"]"
virt-xml-validate $guests/web/domain.xml domain

# While it runs, the definition changes only if libvirt has taken the CD.
qemu_runs root web
line root/srv/r1/iso/next.iso CD
succeeds guest set web --iso /srv/r1/iso/next.iso
web_has '[.drives[].file]' '["/srv/r1/iso/next.iso"]'
succeeds guest eject web
play virsh 'echo "error: the tray is stuck" >&2; exit 1'
declines 'the tray is stuck' --iso "$iso"
play virsh 'echo "$*" >asked'
succeeds guest set web --iso "$iso"
grep -qF "change-media web sdb $iso --update --live" asked || fail "$(cat asked)"
web_has '[.drives[].file]' "[\"$iso\"]"

# After a live migration, libvirt's new AppArmor profile lacks the disks.
line root/run/ringlet/disks-r1.list ''
play ringctl 'echo "$*" >asked'
succeeds guest eject web
grep -qx 'visit permit r1 web' asked || fail "$(cat asked)"
line $guests/web/away 'node2 arrived'
declines 'is moving to another node' --iso "$iso"
declines 'is moving to another node' --disk 2=1M
[ ! -e $guests/web/disk2.raw ] || fail "a refused disk is left over"
rm $guests/web/away root/run/ringlet/visit-r1.lock
mkdir root/run/ringlet/visit-r1.lock
declines 'visit-r1.lock: error: cannot be locked' --disk 2=1M
[ "$(wc -l <said)" = 1 ] || fail "it went on without the lock: $(cat said)"
rm root/run/libvirt/qemu/web.pid

note=$'<b>Büro</b> &amp; "x"\r\n/srv/r1/guests/web/seed.iso'
succeeds guest set web --note "$note" --link 1=down --disk 2=1M --bus 2=virtio
web_has '[.note, .cloud, .cards[0].plugged, .disks[].bus]' "$(jq -nc --arg note "$note" '[$note, false, false, "sata", "virtio"]')"
virt-xml-validate $guests/web/domain.xml domain
succeeds guest show web
grep -qx 'note  *<b>Büro</b> &amp; "x"' said || fail "$(cat said)"
declines 'has control characters' --note $'\e[2J'
declines 'is not text in UTF-8' --note $'\xef\xbf\xbf'
declines 'more than 8192 bytes' --note "$(printf %8193s x)"
declines 'give a card and up or down' --link 1=off
declines 'has no card 2' --link 2=up
succeeds guest set web --note ''
web_has .note null
