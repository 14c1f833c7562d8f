#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A backup's disks are attached to a running guest, with the libvirt, QEMU and restic of the nodes.
# Arguments: its functions. one_file boots the Debian guest, and runs only when it is named.
# The others go in order: refusals needs the backups of both_formats, and gives the guest the USB by which the rest read.
# shellcheck disable=SC2016,SC1091,SC2034,SC2154,SC2317 # what is in quotes is for the players
set -eu
[ "$*" = "${*/one_file/}" ] || debian=yes
. "$(dirname "$0")/backup-node"
play systemd-run <<<'shift 3; exec "$@"'
virsh -q suspend web
usb_disk='ua-backup-2/ua-backup-2.0/legacy[0]'
attach() { ringctl backup attach web "$@" | cat; ringctl backup attached web | grep -q 'the backup of' || fail "it is not attached"; }
sees() { # FILE: all of the backup's second disk, as the guest's QEMU reads it
	local node
	node=libvirt-$(virsh dumpxml web --xpath '//disk[serial="backup2"]/source' | sed -n 's/.*index="\([0-9]*\).*/\1/p')-storage
	virsh -q qemu-monitor-command web --hmp nbd_server_start unix:/var/lib/libvirt/qemu/seen >/dev/null
	virsh -q qemu-monitor-command web --hmp nbd_server_add "$node" seen >/dev/null
	qemu-img compare -q -f raw -F raw "$1" nbd:unix:/var/lib/libvirt/qemu/seen:exportname=seen || fail "the guest sees another disk"
	virsh -q qemu-monitor-command web --hmp nbd_server_stop >/dev/null
}
is_gone() {
	PATIENCE=100 await "no process is left" have_ended 'restic|qemu-nbd|ringctl' # before a read would time out
	! virsh dumpxml web 2>/dev/null | grep ua-backup || fail "a disk is left over"
	ringctl backup attached web --json | grep -q null || fail "it is said to be attached"
}

both_formats() {
	local format
	for format in 1 2; do
		write $format '39M 2M'
		cp $guests/web/disk2.raw was
		sleep 1
		if [ $format = 1 ]; then store_as_files; else ringctl backup store r1 web >/dev/null; fi
		write 9 '0 1M'
		attach
		[ "$(ls /srv/nas/locks)" ] || fail "a prune could break it"
		sees was
		ringctl backup detach web
		is_gone
		[ -z "$(ls /srv/nas/locks)" ] || fail "its lock stays"
	done
}

large_sectors() {
	cp $guests/web/domain.xml plain.xml
	sed -i "s|<source file='[^']*disk2.raw'/>|&<blockio logical_block_size='4096'/>|" $guests/web/domain.xml
	sleep 1
	ringctl backup store r1 web >/dev/null
	cp plain.xml $guests/web/domain.xml
	attach --disk 2
	virsh dumpxml web --xpath '//disk[serial="backup2"]/blockio' | grep -q 'logical_block_size="4096"' ||
		fail "the disk has other sectors than in the backup"
	ringctl backup detach web
	is_gone
}

# A system that starts could mount the old disk.
restart() {
	attach
	virsh -q reset web
	is_gone
}

refusals() {
	refused 'has no backup of that time' ringctl backup attach web --at 2020-01-01
	refused 'has no such disk' ringctl backup attach web --disk 3
	refused 'has not got the backup' ringctl backup attach web --bus usb
	is_gone
	attach --disk 2
	refused already ringctl backup attach web
	ringctl backup store r1 web >/dev/null || fail "it keeps the guest from being stored"
	virsh -q destroy web
	is_gone
	refused 'does not run' ringctl backup attach web
	sed -i "s/model='none'/model='qemu-xhci'/" $guests/web/domain.xml
	virsh -q create --paused $guests/web/domain.xml
}

# The guest reads a block that is damaged. It is new, for an old pack also holds blobs that the last backup does not use.
# It is not the first, for QEMU reads that one by itself, and the disks would be gone before the guest's read.
damaged() {
	local pack
	head -c 4M /dev/urandom >/tmp/new
	qemu_io web 'write -q -s /tmp/new 4M 4M'
	cmp -n 4M /tmp/new $guests/web/disk2.raw 0 4M
	ringctl backup store r1 web >/dev/null
	cp -a /srv/nas/data sound
	find /srv/nas/data -size +3M -newer /tmp/new | while read -r pack; do
		printf XXXX | dd of="$pack" bs=1 seek=2000000 conv=notrunc status=none
	done
	: >told
	attach
	qemu_io web 'read -q 0 8M' "$usb_disk"
	ringctl backup detach web
	is_gone
	grep -q 'ringlet-verified --update -[0-9]' told || fail "the damage is not noted: $(cat told)"
	cp -a sound/. /srv/nas/data
}

# The guest is saved, as for a move, while it waits for a repository that hangs. It goes on without the disks.
gives_way() {
	local began
	attach
	virsh domblklist web | grep -q sdxb || fail "it lacks the second disk"
	pkill -STOP -x restic
	qemu_io web 'aio_read -q 5M 4k' "$usb_disk"
	touch $guests/web/keep
	began=$SECONDS
	ringctl agent stop r1 web
	ringctl agent finish r1 300
	echo "seen: with a restic that hangs, the guest is saved after $((SECONDS - began)) s"
	((SECONDS - began < 100)) || fail "the stop has waited until the read timed out, which takes 120 s"
	[ -e $guests/web/web.state ] || fail "it is not saved"
	umount /srv/r1 && mount /dev/drbd0 /srv/r1
	virsh -q restore $guests/web/web.state
	is_gone
}

# By the manual's commands, in a machine as ringctl makes it.
one_file() {
	memory=512 define db disk1.qcow2
	sed -i "s/machine='pc'/machine='q35'/" $guests/db/domain.xml
	mv debian.qcow2 $guests/db/disk1.qcow2
	start db
	await_db
	ringctl backup store r1 db
	in_db 'head -c 1M /dev/urandom >/letter && md5sum /letter >/sum'
	ringctl backup store r1 db
	in_db 'rm /letter'
	local began=$SECONDS
	ringctl backup attach db
	in_db 'timeout 600 sh -c "until [ -b /dev/disk/by-id/*backup1-part2 ]; do sleep 1; done"'
	in_db 'mount -o ro,norecovery /dev/disk/by-id/*backup1-part2 /mnt && cp /mnt/letter / && md5sum -c /sum'
	echo "seen: the file is back after $((SECONDS - began)) s"
	ringctl backup detach db
	in_db 'umount /mnt; md5sum -c /sum && sync'
}

[ $# -gt 0 ] || set -- both_formats large_sectors restart refusals damaged gives_way
for step; do
	echo "$step"
	"$step"
done
