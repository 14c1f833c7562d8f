#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# After a restart or a live migration, a backup reads only what has changed. If any write may have gone unseen, it reads
# all. Each backup is restored and compared. Two of the nodes' libvirts see one volume. Arguments: its functions.
# shellcheck disable=SC2016,SC1091,SC2034,SC2154,SC2317,SC2119,SC2015,SC2086 # what is in quotes is for the players
set -eu
. "$(dirname "$0")/backup-node"
disk=$guests/web/disk2.raw
mib=${MIB-60}
ip link set lo up
printf '127.0.0.%s node%s-ring node%s\n' 11 1 1 12 2 2 >>/etc/hosts
hostname node1
install -D /dev/stdin /usr/lib/ringlet/visit <<<$'#!/bin/sh\n[ "$1" != resume ] || [ ! -e /t/is-old ] || exit 2\nexec ringctl visit "$@"'
unshare --mount --uts sh -ec 'hostname node2
	for folder in /run /var/lib/libvirt/qemu /var/log/libvirt; do mount --make-private / && mount -t tmpfs tmpfs $folder; done
	mkdir /run/ringlet
	echo "host_uuid = \"00000000-0000-4000-8000-000000000002\"" >node2.conf
	exec libvirtd --config node2.conf' 2>node2.log &
play node2 <<<"exec nsenter --target $! --mount --uts --wd=/t \"\$@\""
play node1 <<<"exec nsenter --target $$ --mount --uts --wd=/t \"\$@\""
play crm_mon <<<"echo '<pacemaker-result><nodes/><status code=\"0\"/></pacemaker-result>'"
play crm_resource <<<'case $* in *--delete-parameter*) ringctl agent start r1 web ;; esac'
# libvirt calls this when a migration has begun.
play ssh <<'END'
for word; do case $word in *node[12]-ring) node=${word#*@} ;; esac; done
case $word in *virt-ssh-helper*) [ ! -e /t/meanwhile ] || sh /t/meanwhile </dev/null >&2 || exit; word='virt-ssh-helper qemu:///system' ;; esac
exec "${node%-ring}" sh -c "$word"
END
play systemctl <<'END'
case "$1 $2" in
'start ringlet-lend@'*) ringctl visit lend r1 & echo $! >/run/lend.pid ;;
'start ringlet-visit@'*)
	rm -f /run/ringlet/disks-r1
	systemd-socket-activate -E PATH -l /run/ringlet/disks-r1 ringctl visit serve r1 & echo $! >/run/visit.pid
	until chown libvirt-qemu /run/ringlet/disks-r1; do sleep 0.05; done ;;
'stop ringlet-lend@'*) pid=/run/lend.pid ;;
'stop ringlet-visit@'*) pid=/run/visit.pid && rm -f /run/ringlet/disks-r1 ;;
esac </dev/null >>/t/units.log 2>&1
[ -e "${pid-}" ] || exit 0
kill "$(cat $pid)" 2>/dev/null
while ps -o stat= -p "$(cat $pid)" | grep -qv Z; do sleep 0.05; done
rm $pid
END
show_evidence() { tail -n 20 out units.log node2.log /var/log/libvirt/qemu/web.log 2>/dev/null; }
await "node2 answers" node2 virsh -q list

at=node1 # has the guest
virsh() { "$at" virsh "$@"; }
agent() { "$at" ringctl agent "$1" r1 web || fail "the agent's $1 has failed"; }
is_idle() { "$at" ringctl agent finish r1 300; }
runs() { [ "$(virsh domstate web)" = running ] || fail "web is $(virsh domstate web --reason)"; }
has_booted() { virsh domblkstat web vda | grep -q 'wr_req [1-9]'; }
start() { agent start; is_idle; runs; }
stop() { agent stop && is_idle && ! virsh domid web 2>/dev/null || fail "web has not stopped"; }
shut_down() { await "web has booted" has_booted && stop && [ ! -s $guests/web/last-stop ] || fail "web was not shut down"; }
crash() { kill -KILL "$(cat /run/libvirt/qemu/web.pid)"; await "libvirt has noticed" test ! -e /run/libvirt/qemu/web.xml; }
changed=0
change() { changed=$((changed % 250 + 1)); write $changed "$((4 * $1 + 1))M 4k"; } # PIECE
by_hand_write() { qemu-io -f raw -c "write -q -P $((changed += 1)) 50M 4k" $disk; }
go_ahead() { # NODE
	"$1" touch /run/ringlet/parting-r1 # it has not got the volume yet
	"$at" ringctl visit go r1 "$1" web || fail "web has not gone to $1"
	from=$at at=$1
	runs
}
volume_follows() {
	"$from" systemctl stop ringlet-lend@r1.service
	"$at" sh -c 'rm /run/ringlet/parting-r1; systemctl stop ringlet-visit@r1.socket; systemctl start ringlet-visit@r1.socket'
	start
	[ ! -e $guests/web/away ] || fail "web has not got its files"
}
move() { go_ahead "$1"; volume_follows; }
# Each backup also checks a piece. It does so in turn, so that may be one that has changed.
reads() { # PIECES that have changed, or all
	local read
	"$at" ringctl backup store r1 web >out 2>&1 || fail "it is not stored: $(cat out)"
	read=$(sed -n 's/.*disk2.raw: looked for changes in \([0-9]*\)[.0-9]* MiB.*/\1/p' out)
	echo "seen: $step: $read of $mib MiB"
	! grep 'without the guest writing' out || fail "a change was missed"
	if [ "$1" = all ]; then ((read >= mib)); else ((read >= 4 * $1 && read <= 4 * $1 + 4)); fi || fail "$1 pieces were due: $(cat out)"
	succeeds node1 ringctl restore web --as copy
	cmp $disk $guests/copy/disk2.raw || fail "the backup differs from the disk"
	rm -r $guests/copy
	sleep 1
}

restarted() {
	change 3; shut_down; start
	change 5; shut_down
	at=node2; start
	change 7; reads 3
	change 9; shut_down
	at=node1; reads 1
	start
	change 11; reads 1
}

memory_saved() {
	local size
	for size in '' 1000000000; do
		change 2; echo $size >$guests/web/keep; stop
		[ -e $guests/web/web.state ] || fail "its memory is not saved"
		start; change $((${#size} + 4))
	done
	reads 3
}

# Writes during the migration, by the export of either node, and after QEMU has taken the file.
drained_and_home() {
	change 2
	echo "virsh -q qemu-monitor-command web --hmp 'qemu-io -d /machine/peripheral/virtio-disk1/virtio-backend \"write -q -P 255 17M 4k\"'" >meanwhile
	go_ahead node2; rm meanwhile
	change 6; volume_follows
	change 8; move node1
	change 10; reads 5
	change 12; reads 1
}

# The benchmark: one piece in 50. MIB=N names another size.
two_percent() {
	local k
	for ((k = 0; k < mib / 4; k += 50)); do change $k; done
	move node2; move node1
	reads $(((mib / 4 + 49) / 50))
}

migration_fails() {
	change 2
	echo false >meanwhile
	! ringctl visit go r1 node2 web 2>out || fail "web has gone"
	rm meanwhile; runs
	grep -q '^TracerPid:.0$' "/proc/$(cat /run/libvirt/qemu/web.pid)/status" || fail "QEMU is still traced"
	change 4; reads 2
}

backup_gives_way() {
	change 2; begin; change 4
	move node2
	go_on
	! wait $backup || fail "the backup has gone on"
	change 6; move node1
	reads 3
}

unseen() {
	change 2; crash; start; reads all
	shut_down; by_hand_write; start; reads all
	shut_down; touch -r $disk was; by_hand_write; touch -r was $disk; start; reads all
	change 4; virsh -q destroy web; start; reads all
}

# Such a node starts a guest without a bitmap, and lacks the command that adds one after a migration.
older_node() {
	shut_down
	virsh -q create $guests/web/domain.xml
	change 2; shut_down; start; reads all
	touch is-old; move node2; rm is-old
	change 4; move node1; reads all
}

sent_back() {
	change 2; go_ahead node2; change 4
	at=node1
	ringctl visit back r1 node2 web || fail "web has not come back"
	runs; reads all
}

disk_replaced() {
	shut_down; succeeds ringctl guest snapshot web first --volume r1; start
	change 2; "$at" ringctl backup store r1 web >out; shut_down
	succeeds ringctl guest rollback web first --yes --volume r1 --force
	start; reads all
	virsh -q blockresize web vdb $((mib + 4))M; shut_down; start; reads all
}

# The third disk is plugged in after a backup, and has its first one as a running guest's. Later it is an image.
other_disks() {
	local third=$guests/web/c.raw
	has_read() { # MIB
		ringctl backup store r1 web >out 2>&1 && grep -q "c\..*: looked for changes in $1 MiB" out || fail "not $1 MiB: $(cat out)"
		succeeds ringctl restore web --as copy
		qemu-img compare -qU -F raw "$third" $guests/copy/c.* || fail "the backup differs from the third disk"
		rm -r $guests/copy; sleep 1
	}
	restart() { qemu_io web "write -q -P $1 9M 4k" virtio-disk2/virtio-backend; shut_down; start; }
	shut_down; start
	head -c 20M /dev/urandom >$third
	define web disk1.raw disk2.raw c.raw
	virsh -q attach-disk web $third vdc --cache none
	has_read 20; restart 1; has_read 8
	shut_down; qemu-img convert -O qcow2 $third "${third%raw}qcow2"; rm $third; third=${third%raw}qcow2
	define web disk1.raw disk2.raw c.qcow2; start
	has_read 20; restart 2; has_read 20
}

virsh -q destroy web
head -c "${mib}M" /dev/urandom >$disk
step=first
start; reads all
[ $# -gt 0 ] || set -- restarted memory_saved drained_and_home migration_fails backup_gives_way unseen older_node sent_back disk_replaced other_disks
for step; do
	"$step"
done
