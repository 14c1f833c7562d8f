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
refuses() { if ringctl backup attach "${@:2}" 2>said || ! grep -q "$1" said; then fail "attach ${*:2}: $(cat said)"; fi; } # PATTERN WORD...
sees() { # FILE: all of the backup's second disk, as the guest's QEMU reads it
	local node
	node=libvirt-$(virsh dumpxml web --xpath '//disk[serial="backup2"]/source' | sed -n 's/.*index="\([0-9]*\).*/\1/p')-storage
	virsh -q qemu-monitor-command web --hmp nbd_server_start unix:/var/lib/libvirt/qemu/seen >/dev/null
	virsh -q qemu-monitor-command web --hmp nbd_server_add "$node" seen >/dev/null
	qemu-img compare -q -f raw -F raw "$1" nbd:unix:/var/lib/libvirt/qemu/seen:exportname=seen || fail "the guest sees another disk"
	virsh -q qemu-monitor-command web --hmp nbd_server_stop >/dev/null
}
is_gone() {
	for _ in {1..100}; do pgrep -r DRST 'restic|qemu-nbd|ringctl' >/dev/null || break; sleep 0.1; done
	! pgrep -a -r DRST 'restic|qemu-nbd|ringctl' || fail "a process is left over"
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
	refuses 'has no backup of that time' web --at 2020-01-01
	refuses 'has no such disk' web --disk 3
	refuses 'has not got the backup' web --bus usb
	is_gone
	attach --disk 2
	refuses already web
	ringctl backup store r1 web >/dev/null || fail "it keeps the guest from being stored"
	virsh -q destroy web
	is_gone
	refuses 'does not run' web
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
	ringctl agent finish r1 60
	((SECONDS - began < 30)) || fail "the stop has waited for $((SECONDS - began)) s"
	[ -e $guests/web/web.state ] || fail "it is not saved"
	umount /srv/r1 && mount /dev/drbd0 /srv/r1
	virsh -q restore $guests/web/web.state
	is_gone
}

# By the manual's commands, in a machine as ringctl makes it.
one_file() {
	agent() { virsh qemu-agent-command db "{\"execute\": \"guest-$1\"${2+, \"arguments\": $2}}"; }
	inside() {
		local pid said
		pid=$(agent exec "{\"path\": \"/bin/sh\", \"input-data\": \"$(base64 -w 0 <<<"$1")\"}" | tr -cd 0-9)
		until said=$(agent exec-status "{\"pid\": $pid}") && [[ $said = *exitcode* ]]; do sleep 0.5; done
		[[ $said = *'"exitcode":0'* ]] || fail "$1: $said"
	}
	memory=512 define db disk1.qcow2
	sed -i "s/machine='pc'/machine='q35'/" $guests/db/domain.xml
	mv debian.qcow2 $guests/db/disk1.qcow2
	start db
	for _ in {1..150}; do ! agent ping >/dev/null 2>&1 || break; sleep 2; done
	ringctl backup store r1 db
	inside 'head -c 1M /dev/urandom >/letter && md5sum /letter >/sum'
	ringctl backup store r1 db
	inside 'rm /letter'
	local began=$SECONDS
	ringctl backup attach db
	inside 'timeout 60 sh -c "until [ -b /dev/disk/by-id/*backup1-part2 ]; do sleep 1; done"'
	inside 'mount -o ro,norecovery /dev/disk/by-id/*backup1-part2 /mnt && cp /mnt/letter / && md5sum -c /sum'
	echo "seen: the file is back after $((SECONDS - began)) s"
	ringctl backup detach db
	inside 'umount /mnt; md5sum -c /sum && sync'
}

[ $# -gt 0 ] || set -- both_formats large_sectors restart refusals damaged gives_way
for step; do
	echo "$step"
	"$step"
done
