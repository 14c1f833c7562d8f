#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The way of a guest's writes, with the nodes' libvirt and QEMU: QEMU never waits for them, and they cause no reads.
# shellcheck disable=SC2015,SC2016,SC1091,SC2034,SC2086,SC2154
set -eu
grep -qw xfs /proc/filesystems || modprobe xfs 2>/dev/null || { echo "this host has no XFS"; exit 77; }
. "$(dirname "$0")/backup-node"
mkdir /dev/pts
mount -t devpts -o newinstance,ptmxmode=666 devpts /dev/pts
ln -s pts/ptmx /dev/ptmx
play ssh <<<'exit 255'
hostname node1
virsh -q destroy web

guest() { succeeds ringctl guest "$@"; }
monitor() { timeout 60 virsh -q qemu-monitor-command "$g" "$@"; }
create() { # NAME BUS OPTION...
	g=$1 disk=$guests/$1/disk1.raw
	guest import "$g" guest.raw --memory 64M --emulate --no-autostart --headless --network none --bus "${@:2}"
}
has_done() { virsh domblkstat "$g" | grep -q "$1_req [1-9]"; } # rd|wr
sleeps() { grep -qs '^State:.D' /proc/"$(cat "/run/libvirt/qemu/$g.pid")"/task/*/status; }

# A frozen file system stands for a suspended DRBD: both make the submitting thread sleep.
answers_while_frozen() { # [DEVICE to which the monitor writes]
	local answer
	fsfreeze --freeze /srv/r1
	[ $# = 0 ] || monitor --hmp "qemu-io -d $1 \"aio_write -q 512k 4k\"" >/dev/null || :
	(await "a write waits" sleeps) && answer=$(monitor query-status) || answer=
	fsfreeze --unfreeze /srv/r1
	[[ $answer = *'"running":true'* ]] || fail "$g: QEMU has waited for its disk"
}

# As after a migration, it begins on an export, and the agent gives it its file.
arrives() { # rd|wr: what shows that its driver has started the device
	local socket=/run/ringlet/disks-r1 exporter
	virsh dumpxml --migratable "$g" | tr -d '\n' | sed -E "s|<disk type='file' device='disk'>|<disk type='network'>|; s| io='\w*'||
		s|<source file='$disk'/>|<source protocol='nbd' name='$disk'><host transport='unix' socket='$socket'/></source>|" >remote
	virsh -q destroy "$g"
	(umask 0 && exec qemu-nbd -k $socket -x "$disk" --image-opts "driver=file,filename=$disk,locking=off") &
	exporter=$!
	await "the export is there" test -S $socket
	virsh -q create remote
	await "it uses its disk" has_done "$1"
	echo node1 >"$guests/$g/away"
	ringctl agent start r1 "$g" 2>out || fail "$g: $(cat out)"
	[ ! -e "$guests/$g/away" ] || fail "$g stays on its export: $(cat out)"
	wait $exporter
}

echo "virtio"
create new virtio
ringctl agent start r1 $g
await "it writes" has_done wr
answers_while_frozen
guest set $g --disk 2=16M
[ "$(virsh dumpxml $g | grep -c "io='native'.* iothread='1'")" = 2 ] || fail "$(virsh dumpxml $g)"
! grep iothread $guests/$g/domain.xml || fail "the I/O thread is stored"

echo "shared blocks"
second=$guests/$g/disk2.raw place=0
counts() { awk '{ print $1, $16, $7 / 2 }' "/sys/dev/block/$(stat -c %Hr:%Lr /dev/drbd0)/stat"; }
commits() { # WHEN BYTES: 100 flushed writes, each to another block. Sets $reads
	local before i writes=() flushes kib
	for i in {0..99}; do writes+=(-c "write -q -f $((place++ * 8192)) $2"); done
	before=$(counts)
	qemu-io -n --image-opts "driver=file,filename=$second,locking=off" "${writes[@]}"
	read -r reads flushes kib < <(echo "$before $(counts)" | awk '{ print $4 - $1, $5 - $2, $6 - $3 }')
	echo "seen: 100 writes of $2 bytes $1: $reads reads, $flushes flushes, $kib KiB"
}
reads_first() { commits "$@" && ((reads >= 100)) || fail "this XFS does not read first"; }
reads_not() { commits "$@" && ((reads < 50)) || fail "small writes read first"; }
dd if=/dev/urandom of=$second bs=1M count=16 oflag=direct conv=notrunc status=none
virsh -q suspend $g
reads_not "to a new disk" 1536
virsh -q resume $g
guest snapshot $g one
virsh -q suspend $g
reads_first "with a snapshot" 1536
reads_not "with a snapshot" 4096
virsh -q resume $g
guest snapshot $g one --delete
[ "$(virsh domstate $g --reason)" = 'running (unpaused)' ] || fail "$g does not go on"
virsh -q suspend $g
reads_not "after its deletion" 1536
virsh -q resume $g
guest export $g
rm -r /srv/r1/iso
virsh -q suspend $g
reads_not "after an export" 1536
virsh -q destroy $g
cp --reflink $second /srv/r1/clone
truncate -s 0 /srv/r1/clone
reads_first "after a clone is gone" 1536
ringctl agent start r1 $g
virsh -q destroy $g
reads_not "after the next boot" 1536
guest snapshot $g two
exec 7<"$(find /srv/r1 -path '*/two/disk2.raw')"
guest snapshot $g two --delete
cmp - $second <&7 || fail "a reader has lost the deleted snapshot's data"
exec 7<&-

echo "thin"
create thin virtio --thin
ringctl agent start r1 $g
arrives wr
answers_while_frozen
virsh -q destroy $g

echo "SCSI"
create scsi scsi
ringctl agent start r1 $g
arrives rd
virsh dumpxml $g | grep -q "<driver iothread='1'/>" || fail "its controller has no I/O thread"
virsh -q destroy $g

echo "SATA, as release 0.5.0 defined it"
create old sata
sed -i "s/cache='none'/& io='native'/" $guests/$g/domain.xml
ringctl agent start r1 $g
answers_while_frozen sata0-0-0
arrives rd
answers_while_frozen sata0-0-0
