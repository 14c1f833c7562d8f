#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl backup store, with the libvirt, QEMU and restic of the nodes: what is stored is the moment of the cut, and
# whatever happens meanwhile, the guest runs on, nothing is left over, and a backup is whole or not there. Only Pacemaker
# is played, and a loop device stands for DRBD. All of it happens in namespaces, on an overlay of the nodes' root.
# Arguments: its functions. slow_agent takes minutes, and runs only when it is named.
# shellcheck disable=SC2016,SC1091,SC2034,SC2154,SC2317 # what is in quotes is for the players; the keys are written here
set -eu
[ "$*" = "${*/slow_agent/}" ] || debian=yes
. "$(dirname "$0")/backup-node"

moment() {
	cp $guests/web/disk2.raw was
	ringctl backup store --plan r1 | grep -x "  disk2.raw is read by libvirt's backup job" || fail "another plan"
	touch $guests/web/{keep,web.state}
	begin
	write 7 '0 16M'
	go_on
	backup_ends 0 '^web: stored$'
	rm $guests/web/{keep,web.state}
	! cmp -s was $guests/web/disk2.raw || fail "the guest has not written"
	stored web disk2.raw | cmp - was || fail "the backup is of another moment"
	[ "$(by_hand ls --host demo latest $view/web | sed -n "s|^$view/web/||p" | xargs)" = 'disk1.raw.pieces disk2.raw.pieces domain.xml' ] ||
		fail "other files"
	by_hand snapshots --json --host demo | grep -q '"tags":\["r1"\]' || fail "its tag is not its volume"
	grep -q ringlet-stored-web told || fail "the cluster was not told"
}

# Its name is that of a file which backups leave out. Its image leans on a file elsewhere.
stopped() {
	define keep disk1.raw disk2.qcow2
	cp guest.raw $guests/keep/disk1.raw
	head -c 1M /dev/urandom >/srv/r1/base
	qemu-img create -q -f qcow2 -b /srv/r1/base -F raw $guests/keep/disk2.qcow2
	store keep 0 '^keep: stored$'
	stored keep disk1.raw | cmp - guest.raw || fail "keep lacks its disk"
	stored keep disk2.qcow2 | cmp - /srv/r1/base || fail "the image is not complete"
	by_hand dump --host demo latest $view/keep/domain.xml >keep.xml
	[[ $(<keep.xml) = *disk2* && $(<keep.xml) != *type=?qcow2* ]] || fail "the definition does not match the disk"
	begin keep
	start keep
	go_on
	fails 'keep: error: is not stored: disk1.raw was changed'
	virsh -q destroy keep
	define keep /srv/r1/base.raw
	mv /srv/r1/base{,.raw}
	store keep 1 'keep: error: is not stored: its disk /srv/r1/base.raw is not a file in'
	rm -r $guests/keep
}

job_ends() {
	begin
	virsh -q domjobabort web
	go_on
	fails "web: error: is not stored: the guest or libvirt's backup job ended"
}

gives_way() {
	begin
	{ ringctl backup store r1 2>&1 || echo "status $?"; } | xargs -d '\n' | grep -q 'note: is busy: backup since.* status 75' || fail "two backups at once"
	define other disk1.raw
	cp guest.raw $guests/other/disk1.raw
	ringctl backup store r1 other || fail "a long backup holds up other guests"
	rm -r $guests/other
	before=$(count)
	ringctl backup end r1 || fail "it does not end"
	nothing_is_left
	go_on
	fails 'gave way'
}

# ssh ends, as after ^C on another node.
asker_gone() {
	before=$(count)
	mkfifo gate heard
	ringctl backup store r1 >heard 2>out &
	backup=$!
	exec 7<heard 8>gate
	rm gate heard
	exec 7<&-
	fails interrupted
	go_on
}

killed() {
	begin
	pkill -KILL --parent $backup
	fails 'web: error: is not stored: its backup was killed'
	go_on
	begin
	kill -STOP $backup
	pkill -KILL --parent $backup
	kill -KILL $backup
	wait $backup 2>/dev/null || :
	go_on
	store web 0 '^web: stored$'
}

# Somebody else takes all the room at once, and the guest overwrites its whole disk.
volume_full() {
	begin
	kill -STOP "$(pgrep --parent $backup)"
	local step
	for step in 64M 1M 4k; do # XFS gives all or nothing
		while fallocate -o "$(stat -c %s /srv/r1/fill || echo 0)" -l $step /srv/r1/fill; do :; done 2>/dev/null
	done
	write 9 '0 60M'
	cmp -n 60M $guests/web/disk2.raw <(tr '\0' '\11' </dev/zero) || fail "the guest's write has failed"
	pkill -CONT --parent $backup
	fails 'web: error: is not stored: its volume is running out of room'
	go_on
	rm /srv/r1/fill
}

# restic may hang then, as its player does.
destination_full() {
	cp bin/restic restic.was
	sed -i '1a case " $* " in *" backup "*) echo "write: no space left on device" >\&2; exec sleep 600 ;; esac' bin/restic
	store web 1 'web: error: is not stored: restic: .*no space left'
	mv restic.was bin/restic
	grep -q ringlet-full told || fail "no prune follows"
}

# Its agent hung in a freeze, and was disabled.
agent_gone() {
	put /srv/r1/.backup/web/frozen </dev/null
	ringctl backup store r1 web >out 2>&1 || fail "it gets no backups: $(cat out)"
	grep -q 'warning: may still be frozen' out || fail "no warning: $(cat out)"
	virsh -q destroy web
	ringctl agent start r1 web
	[ ! -e /srv/r1/.backup/web/frozen ] || fail "a guest that has booted counts as frozen"
}

is_locked() { compgen -G "/srv/nas/locks/$(printf '?%.0s' {1..64})" >/dev/null; }

# Another restic holds a lock that is not stale.
locked() {
	mkfifo input
	by_hand backup --host other --stdin <input &
	local other=$!
	exec 7>input
	echo data >&7
	await "it has its lock" is_locked
	store web 0 '^web: stored$'
	exec 7>&-
	wait $other
}

# Its backup is interrupted while restic has the lock; and a check is killed, which leaves an exclusive one.
no_lock_stays() {
	local locks=/srv/nas/locks
	cp bin/restic restic.was
	sed -i '1a case " $* " in *" backup "*) exec /usr/bin/restic backup --stdin-from-command sleep 600 ;; esac' bin/restic
	ringctl backup store r1 web >out 2>&1 &
	backup=$!
	await "it has its lock" is_locked
	kill $backup
	wait $backup || :
	mv restic.was bin/restic
	[ -z "$(ls $locks)" ] || fail "an interrupted restic leaves its lock"
	by_hand check --read-data --limit-download 100 &
	await "it has its lock" is_locked
	pkill -KILL -x restic
	wait $! || :
	ringctl backup now >out 2>&1 || : # it gets as far as Pacemaker
	[ -z "$(ls $locks)" ] || fail "a stale lock stays: $(cat out)"
}

# Nothing can be forgotten there.
append_only() {
	[ -e bin/rclone ] || skip "rclone is not installed"
	ip link set lo up
	rclone -q serve restic --append-only --addr 127.0.0.1:8000 /srv/nas 2>/dev/null &
	local server=$! good
	until curl -so /dev/null 127.0.0.1:8000/config; do sleep 0.1; done
	sed -i "s|'/srv/nas'|'rest:http://127.0.0.1:8000/'|" /etc/ringlet/backup.env
	good=$(count)
	store web 0 '^web: stored$'
	job_ends
	[ "$(count)" = $((good + 1)) ] || fail "not one more backup"
	sed -i "s|'rest:.*'|'/srv/nas'|" /etc/ringlet/backup.env
	kill $server
}

# A new password opens the old backups, and the old one nothing. An exchange that was cut off says it twice.
password() {
	ringctl backup password </dev/null || fail "the password could not be changed"
	for _ in 1 2; do printf another | ringctl backup password || fail "the password is not changed"; done
	by_hand cat config 2>&1 | grep -q 'wrong password' || fail "the old password opens the backups"
	sed -i "s/'pass word;#'/'another'/" /etc/ringlet/backup.env
	by_hand cat config >/dev/null || fail "the new password does not open the backups"
}

# The Debian guest, whose freeze takes as long as /delay says.
slow_agent() {
	local run
	thawed() { ask_db fsfreeze-status | grep -q thawed || fail "db is frozen"; }
	memory=512 define db disk1.qcow2
	mv debian.qcow2 $guests/db/disk1.qcow2
	start db
	await_db
	cat >setup <<-'END'
		printf '#!/bin/sh\n[ $1 = thaw ] || sleep $(cat /delay)\n' >/hook; chmod +x /hook; echo 40 >/delay
		mkdir -p /etc/qemu; printf '[general]\nfsfreeze-hook=/hook\n' >/etc/qemu/qemu-ga.conf
		sync
	END
	in_db "$(<setup)"
	virsh -q destroy db # its agent reads that at its start
	start db
	await_db
	run=$SECONDS
	store db 0 '^db: stored$'
	((SECONDS - run >= 40)) || fail "the freeze was not slow"
	by_hand snapshots --json --host demo --path $view/db | grep -q state=frozen || fail "it was not frozen: $(cat out)"
	thawed
	in_db 'echo 95 >/delay'
	store db 0 'could not be frozen, so its backup is crash-consistent'
	thawed
	in_db 'echo 8 >/delay'
	ringctl backup store r1 db >out 2>&1 &
	backup=$!
	until [ -e /srv/r1/.backup/db/frozen ]; do sleep 0.1; done
	sleep 1
	ringctl backup end r1 || fail "it does not end in the middle of a freeze"
	thawed
	! wait $backup || fail "it is said to be stored"
	nothing_is_left
	virsh -q destroy db
}

[ $# -gt 0 ] || set -- moment stopped job_ends gives_way asker_gone killed volume_full destination_full agent_gone \
	locked no_lock_stays append_only password
for step; do
	echo "$step"
	"$step"
done
