#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Backups of real volumes, and what can go wrong in their middle. Arguments: its functions. After each of
# them both halves are up to date by themselves, no guest has lost a write, and a backup is whole or not there.
dir=build/backup
# shellcheck source=desk.sh
. "$(dirname "$0")/desk.sh"
store=192.168.2.251 # as 'ringlet vm --lan' serves it
declare -A had # records of each guest that must come back

back_up() { # TO [LINE...]
	[ $# -gt 1 ] || ! grep -qx "to = $1" "$desk/demo.conf" || return 0
	section backup "to = $1" "${@:2}"
	apply
}
to_server() { back_up "rest:http://$store:8000/" "$@"; }
count() { find "$dir/backup/snapshots" -type f | wc -l; }
said() { grep "name=$1 " "$dir/observed" | tail -n 1 | grep -o " $2=[0-9]*" | cut -d = -f 2; } # GUEST KEY

# All three timers ring, and one node acts.
nightly() {
	to_server "at = $(on node1 "date -d '+2 min' +%H:%M")"
	mark "the nightly backup"
	until_true 1800 "the last guest is stored" on node1 'journalctl -u ringlet-backup | grep "guest3: stored"'
	until_true 900 "it has ended" on node1 '! systemctl is-active ringlet-backup.service'
	all_have '! systemctl is-failed ringlet-backup.service' || fail "it has failed"
	[ "$(count)" = 4 ] || fail "there are $(count) backups of four guests"
	judge
	mend
}

# node3 has begun to read r1, and gets no further, as with a very slow server.
in_the_middle() { # WHAT
	to_server
	on node2 ringctl backup now >"$dir/said" 2>&1 &
	backing=$!
	on node3 "timeout 300 sh -c 'until pkill -STOP -f \"^restic .* backup \"; do sleep 0.5; done'" || fail "no backup: $(cat "$dir/said")"
	before=$(count)
	mark "during a backup, $1"
}
ends_without() { # those of r1's guests are not there, and nobody was told that they are
	wait "$backing" && fail "the backup is said to be done: $(cat "$dir/said")"
	cat "$dir/said"
	! grep -E '(debian|guest1): stored' "$dir/said" || fail "a guest of r1 is said to be stored"
	mend
	[ "$(count)" = $((before + $(grep -c ': stored$' "$dir/said" || true))) ] || fail "a part of a backup is there"
}

hurried() {
	in_the_middle "people are in a hurry, and the server is gone for a while"
	on node3 'drbdadm dstate r1 | grep ^Outdated && ! drbdadm primary r1' || fail "the half that is read can be promoted"
	on node1 '! ringctl drain && ! ringctl drain node3 --reboot' || fail "r1 can be moved, or its reader restarted"
	on node3 '! ringctl backup half r1' || fail "a second backup begins"
	on node3 "ip route add unreachable $store; pkill -CONT restic; sleep 10; ip route del $store"
	wait "$backing" || fail "the backup has failed: $(cat "$dir/said")"
	judge
	mend
}

# A changed profile has DRBD read its settings anew, which connects the halves under the reader.
applied_meanwhile() {
	in_the_middle "a changed profile is applied"
	sed -i '/^token/a resync-rate = 600M' "$desk/demo.conf"
	apply
	on node3 pkill -CONT restic
	ends_without
	judge
}

process_killed() {
	in_the_middle "its processes are killed"
	on node3 "pkill -KILL -f '^(restic|ringctl backup)'"
	ends_without
	judge
}

server_killed() {
	in_the_middle "the node in use is killed"
	cut_power node1
	until_true 900 "node1 is fenced" on node3 'crm_mon -1 | grep "OFFLINE:.* node1"'
	on node3 'crm_resource --wait --timeout 60s; drbdadm role r1 | grep ^Secondary' || fail "the old half is in use"
	start_node node1
	until_true 900 "guest1 answers again" starts_again guest1
	judge guest1 100000
	until_true 900 "the halves have met" on node3 'drbdadm cstate r1 | grep Connected'
	on node3 pkill -CONT restic
	ends_without
}

# The disk is on node2, so the others reach it over the ring. At the end it is full.
usb_disk() {
	local qmp=("$ringlet" vm "$profile" node2 --dir "$dir" --qmp)
	back_up usb:backup
	on node1 ringctl backup nightly | grep 'no node has the disk' || fail "a night without the disk is a failure"
	mkfs.ext4 -q -F -L backup "$dir/usb.raw" 256M
	"${qmp[@]}" device_add --arguments '{"driver": "qemu-xhci"}'
	"${qmp[@]}" blockdev-add --arguments '{"driver": "file", "node-name": "usb", "filename": "usb.raw"}'
	"${qmp[@]}" device_add --arguments '{"driver": "usb-storage", "id": "usb", "drive": "usb"}'
	until_true 60 "node2 has the disk" on node2 test -b /dev/disk/by-label/backup
	mark "a backup to a USB disk, and a copy of a guest from it"
	on node1 ringctl backup now || fail "ringctl backup now ended with $?"
	on node1 'ringctl restore guest1 --as old && ringctl guest remove old --yes' || fail "guest1 does not come back"
	on node2 '! cat /dev/zero >/media/backup/fill'
	on node3 '! ringctl backup half r1' || fail "a full disk takes a backup"
	until_true 120 "the disk is unmounted" on node2 '! grep "/media/backup ext4" /proc/mounts' # findmnt would use it
	"${qmp[@]}" device_del --arguments '{"id": "usb"}'
	e2fsck -fn "$dir/usb.raw" || fail "the disk was not left in order"
	judge
	mend
}

# By the manual's commands. The guest that gets the disk has no system, so QEMU is asked.
single_file() {
	local disk=/srv/r1/guests/old/disk1.raw
	to_server
	on node3 'ringctl backup list guest1 | grep guest1 || ringctl backup half r1'
	on node1 'ringctl guest create web --memory 64M --disk 1G --emulate && ringctl restore guest1 --as old' || fail "no guests"
	on node1 "virsh attach-disk web $disk sdz --targetbus usb --subdriver raw --mode readonly" || fail "it is not attached"
	on node1 "virsh qemu-monitor-command web --hmp info block | grep '$disk (.*read-only)'" || fail "QEMU does not have it"
	on node1 'virsh detach-disk web sdz && ringctl guest remove old --yes' || fail "the copy is not removed"
	on node1 'ringctl guest stop web --force && ringctl guest remove web --yes'
}

# What a backup costs, beside dd and restic alone on the same disks. Each of them gets random bytes of its own.
figures() {
	local mib=128 ballast=guests/guest1/ballast restic='set -a; . /etc/ringlet/backup.env; restic -q'
	to_server
	on node1 "$restic cat config || restic init" >/dev/null
	on node1 "head -c ${mib}M /dev/urandom >/srv/r1/$ballast; sync" &
	on node3 "head -c ${mib}M /dev/urandom >/srv/r3/ballast; sync; echo 1 >/proc/sys/vm/drop_caches"
	wait $!
	mark "without a backup"
	sleep 60
	writes
	rate "dd reads" node3 'dd if=/srv/r3/ballast of=/dev/null bs=1M iflag=direct status=none'
	rate "restic alone stores" node3 "$restic backup --host alone /srv/r3/ballast"
	rate "ringctl stores" node3 'ringctl backup half r1'
	writes
	on node1 dmesg | awk '/drbd.*conn\( Connected -> / { cut = $0 } /drbd0.*pdsk\( Inconsistent -> UpToDate/ { whole = $0 }
		END { gsub(/[][]/, "", cut); gsub(/[][]/, "", whole); print "seen: r1 was without its mirror for " whole - cut " s" }'
	rate "dd writes to the volume" node1 "dd if=/dev/zero of=/srv/r1/zeros bs=1M count=$mib conv=fsync status=none"
	rate "restic alone restores" node1 "$restic restore latest --host alone --target /srv/r1/alone; sync -f /srv/r1"
	rate "ringctl restores" node1 'ringctl restore guest1 --as old'
	on node1 "cmp /srv/r1/$ballast /srv/r1/guests/old/ballast" || fail "other bytes came back"
	on node1 "ringctl guest remove old --yes; cd /srv/r1 && rm -r $ballast zeros alone"
	on node3 rm /srv/r3/ballast
	without_data
}
# What each of these takes whatever the size, and the loop device by which a half is read.
without_data() {
	local loop mib=0
	rate "restic alone stores" node3 "$restic backup --host alone /etc/hostname"
	rate "ringctl stores" node3 'ringctl backup half r1'
	rate "restic alone restores" node1 "$restic restore latest --host alone --target /srv/r1/alone; sync -f /srv/r1"
	rate "ringctl restores" node1 'ringctl restore guest1 --as old'
	on node1 'ringctl guest remove old --yes; rm -r /srv/r1/alone'
	loop=$(on node3 losetup --find --show --read-only --direct-io=on /dev/md/copy) mib=2048
	rate "dd reads the array" node3 "dd if=/dev/md/copy of=/dev/null bs=1M count=$mib iflag=direct status=none"
	rate "dd reads the half" node3 "dd if=$loop of=/dev/null bs=1M count=$mib iflag=direct status=none; losetup -d $loop"
}
rate() { # WHAT NODE COMMAND
	mark "$1"
	on "$2" "$3" || fail "$1: ended with $?"
	echo "seen: $1: $mib MiB in $(elapsed) s"
}
writes() { # of guest1, since the mark
	awk -v since="$since" -v what="$what" -F '[ =]' '$1 >= since && $4 == "guest1" { if (!up) { up = $8; first = $14 }
		span = $8 - up; count = $14 - first; if ($16 > longest) longest = $16 }
		END { printf "seen: %s: guest1 had %.1f writes a second, and waited %.2f s at most\n", what, count / span, longest }' \
		"$dir/observed"
}

# Other machines are switched on, with other addresses and one of them with six disks. Nothing is typed. Only two_burn can follow.
fire() {
	local k
	to_server 'restore = latest'
	note_records guest1 guest2 guest3 debian
	on node1 ringctl backup now || fail "ringctl backup now ended with $?"
	sed -i -e 's/^count .*/count = 4-6/; /^address/s/\.14/.17/' -e "/^name /a ssh-key = $(cat "$dir/id_ed25519.pub")" "$desk/demo.conf"
	sed -i 's/^Host node\(.\)$/&\n\tHostName 192.168.2.17\1\n\tPort 22/' "$dir/ssh_config"
	"$ringlet" iso "$desk/demo.conf" -o "$desk" >/dev/null || fail "no media"
	for k in 1 2 3; do cut_power node$k && mv -f "$desk/demo-node$k.iso" "$dir/node$k.iso"; done
	mark "all machines burn"
	blank_disks node1 6
	machine node1 --mac-seed 1 --disks 'virtio*6'
	for k in 2 3; do rebuild node$k $k; done
	come_back
}
note_records() { # GUEST...
	local guest
	for guest; do had[$guest]=$(said "$guest" acknowledged); done
}
come_back() { # the guests have what they had before the backup
	local guest
	for guest in "${!had[@]}"; do
		until_true 3600 "$guest is back" starts_again "$guest"
		echo "seen: $guest had ${had[$guest]} records before the backup, and found $(said "$guest" found)"
		(($(said "$guest" found) >= ${had[$guest]} && $(said "$guest" missing) == 0)) || fail "$guest lacks records"
	done
	echo "seen: $what: the last guest answered after $(elapsed) s"
	until_true 900 "all are healthy" all_healthy
}

# r2 had both its halves on these two, and comes from the backup. The other volumes have a half on node3, and lose nothing.
two_burn() {
	local k
	for k in 1 2; do cut_power node$k; done
	note_records guest1 guest3 debian
	mark "node1 and node2 burn"
	blank_disks node1 4
	for k in 1 2; do rebuild node$k 1$k; done
	come_back
}

scenario "$@"
