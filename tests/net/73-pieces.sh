#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A backup reads only what has changed, and misses nothing, with the libvirt, QEMU and restic of the nodes.
# Arguments: its functions. figures and terabyte take minutes, and run only when they are named.
# shellcheck disable=SC2016,SC1091,SC2034,SC2154,SC2317,SC2086,SC2119 # what is in quotes is for the players; no name has a blank
set -eu
case $* in *figures* | *terabyte*) size=12G ;; esac
. "$(dirname "$0")/backup-node"
disk=$guests/web/disk2.raw
sed -i "s/cache='none'/& discard='unmap'/" $guests/web/domain.xml
play crm_mon <<<"echo '<pacemaker-result><nodes/><status code=\"0\"/></pacemaker-result>'"
play crm_resource <<<'case $* in *--delete-parameter*) virsh -q create --paused /srv/r1/guests/web/domain.xml ;; esac'
# The test writes in its place, so it need not take a processor.
start() { virsh -q create --paused $guests/web/domain.xml; }
stop() { virsh -q destroy web; }
anew() { stop && rm $disk && "$@" && start; } # COMMAND: makes its second disk
random() { head -c "$1" /dev/urandom >$disk; }
back_up() { ringctl backup store r1 web >out 2>&1 || fail "it is not stored: $(cat out)"; }
reads() { back_up && { grep -q "disk2.raw: looked for changes in $1" out || fail "it has not read $1: $(cat out)"; }; }
comes_back() { # [FILE]: as this
	succeeds ringctl restore web --as copy
	cmp "${1-$disk}" $guests/copy/disk2.raw || fail "the backup differs from the disk"
	rm -r $guests/copy
}
days_pass() { touch -d "$1 days ago" /run/ringlet/backup/r1/.tables/*; }
last() { by_hand cat snapshot "$(by_hand snapshots --json --host demo | grep -o 'short_id":"[^"]*' | tail -n 1 | cut -c 12-)" | sed -n "s/.*\"$1\": \([0-9]*\).*/\1/p"; }
back_up_later() { sleep 1 && back_up; }

# Each backup also checks one piece or more, in turn.
only_changes() {
	anew random $((41 * 1048576 + 512))
	reads '41.* of 41'
	write 1 '20M 4k'
	sleep 1
	reads '8 MiB'
	(($(last files_new) == 1 && $(last files_changed) == 1)) || fail "restic has read more than a piece and the definition"
	stored web disk2.raw | cmp - $disk || fail "restic and coreutils make another disk"
	ringctl backup list --json | grep -q '"size": 4[3-9][0-9]\{6\}' || fail "the list has another size"
	stop
	sleep 2
	reads 41
	reads '4 MiB'
	echo other | dd of=$disk bs=1M seek=30 conv=notrunc status=none
	sleep 2
	reads 41
	comes_back
	start
}

holes() {
	anew truncate -s 1T $disk
	write 1 '900G 4k'
	sleep 1
	reads '4 MiB of 1.0 TiB'
	ringctl restore web --as copy
	qemu-img compare -qU $disk $guests/copy/disk2.raw || fail "the backup differs from the disk"
	(($(du -sm $guests/copy | cut -f 1) < 20)) || fail "the holes take room"
	rm -r $guests/copy
}

# Other buses, a disk in a folder and behind a link, and all kinds of files beside them.
odd_folder() {
	local odd=$guests/odd
	define odd 'deep/a [1].raw' link.raw c.raw
	sed -i "s/ iothread='1'//; s/'vda' bus='virtio'/'sda' bus='sata'/; s/'vdb' bus='virtio'/'sdb' bus='scsi'/; s/'vdc' bus='virtio'/'hda' bus='ide'/
		s|</devices>|<controller type='scsi' model='virtio-scsi'/>&|
		s|</os>|<loader readonly='yes' type='pflash'>/usr/share/OVMF/OVMF_CODE_4M.fd</loader><nvram>$odd/nvram.fd</nvram>&|" $odd/domain.xml
	mkdir -p $odd/{deep,notes/empty}
	head -c 12M /dev/urandom | tee $odd/{'deep/a [1]',b}.raw >$odd/c.raw
	date | tee $odd/{deep,notes}/text >$odd/.hidden
	ln -s b.raw $odd/link.raw
	cp /usr/share/OVMF/OVMF_VARS_4M.fd $odd/nvram.fd
	virsh -q create --paused $odd/domain.xml
	for _ in 1 2; do ringctl backup store r1 odd >out; done
	[ "$(grep -c 'in 4 MiB of 12' out)" = 3 ] || fail "a bitmap is not found: $(cat out)"
	virsh -q destroy odd
	mv $odd odd
	ringctl restore odd
	diff -r --no-dereference -x guest.conf odd $odd || fail "its folder differs"
	rm -r odd $odd
}

behind_its_back() {
	anew random 16M
	back_up
	echo other | dd of=$disk bs=1M seek=9 conv=notrunc,fsync status=none
	days_pass 30
	back_up_later
	grep -q 'has changed without the guest writing' out || fail "nobody is told: $(cat out)"
	comes_back
}

# Two pieces change between the scan and restic, as if the other disk of a mirror had answered. One has only zeros then.
reads_differ() {
	anew random 24M
	back_up_later
	write 1 '5M 8M'
	sleep 1
	begin
	echo other | dd of=$disk bs=1M seek=6 conv=notrunc,fsync status=none
	dd if=/dev/zero of=$disk bs=4M seek=2 count=1 conv=notrunc,fsync status=none
	go_on
	wait $backup || fail "the night fails: $(cat out)"
	grep -q '2 of its pieces read differently' out || fail "nobody is told: $(cat out)"
	comes_back
	sleep 1
	reads '4 MiB'
	comes_back
}

# Ransomware is told by the pieces that are new since the last backup. One that failed has left a snapshot with them.
after_a_failure() {
	anew random 16M
	back_up_later
	stop && random 16M && sleep 1
	begin
	touch $disk
	go_on
	! wait $backup || fail "a disk that was changed meanwhile is stored"
	back_up_later
	(($(last files_new) == 4)) || fail "$(last files_new) of 4 pieces count as changed"
	start
}

# restic is given other bytes under a piece's name.
wrong_fingerprint() {
	anew random 16M
	back_up_later
	by_hand restore --host demo --path $view/web latest:$view/web --target $view/web
	echo other | dd of="$(echo $view/web/disk2.raw.pieces/*/00000002.*)" conv=notrunc status=none
	by_hand backup --force --host demo --tag r1 --exclude /ringlet/format=2 $view/web
	rm -r "${view:?}/web"
	refused 'disk2.raw: error: has a wrong fingerprint in 1 of its pieces, first at byte 8388608' ringctl restore web --as copy
	by_hand forget --host demo --path $view/web latest
	comes_back
}

# restic's summary is made anew by this, so only the count can tell.
piece_missing() {
	anew random 16M
	back_up_later
	by_hand rewrite --forget --host demo --exclude '00000002.*' latest
	refused 'disk2.raw: error: has 3 of its 4 pieces' ringctl restore web --as copy
	back_up_later
	comes_back
}

# RINGLET_SEED=N makes other choices, and ROUNDS=N more of them.
mixed() {
	local round sectors
	RANDOM=${RINGLET_SEED-1}
	change() {
		local k at length
		for ((k = RANDOM % 4; k > 0; k--)); do
			sectors=$(($(stat -c %s $disk) / 512))
			at=$(((RANDOM % 2 ? RANDOM * 32768 + RANDOM : (RANDOM + 1) * 8192 - RANDOM % 2) % sectors))
			length=$((RANDOM % 2 ? 1 + RANDOM % 2 : 1 + RANDOM % 20000))
			at="$((at * 512)) $(((at + length > sectors ? sectors - at : length) * 512))"
			case $((RANDOM % 5)) in
			0) qemu_io web "discard -q $at" ;;
			1) qemu_io web "write -q -z -u $at" ;;
			*) write $((1 + RANDOM % 255)) "$at" ;;
			esac
		done
	}
	kill_backup() { pkill -KILL --parent $backup || :; kill -KILL $backup 2>/dev/null || :; wait $backup 2>/dev/null || :; }
	quiet() { :; }
	restart() { stop && start; }
	while_off() { stop && back_up && comes_back && start; }
	roll_back() { succeeds ringctl guest rollback web first --yes --volume r1 --force; }
	enlarge() { virsh -q blockresize web vdb $(($(stat -c %s $disk) + 4096 * (1 + RANDOM % 1500)))B >/dev/null; }
	killed_late() { begin && change && kill_backup && go_on; }
	killed_any_time() {
		ringctl backup store r1 web >out 2>&1 &
		backup=$!
		sleep "0.$((RANDOM % 10))$((RANDOM % 10))"
		kill_backup
	}
	while_written() { # at the very moment of the cut
		ringctl backup store r1 web >out 2>&1 &
		backup=$!
		(while kill -0 $backup 2>/dev/null; do change; done) &
		wait $backup || fail "it is not stored: $(cat out)"
		wait $!
	}
	local deeds=(quiet restart while_off roll_back enlarge killed_late killed_any_time while_written) left=() k
	anew random 60M
	stop && ringctl guest snapshot web first --volume r1 && start
	for ((round = 0; round < ${ROUNDS-16}; round++)); do
		[ ${#left[@]} -gt 0 ] || left=("${deeds[@]}")
		k=$((RANDOM % ${#left[@]}))
		change
		"${left[k]}"
		change
		cp --reflink=never $disk was
		begin
		change
		go_on
		wait $backup || fail "it is not stored: $(cat out)"
		echo "${left[k]}: $(grep -o 'disk2.*' out)"
		! grep 'without the guest writing' out || fail "a change was missed"
		comes_back was
		left=("${left[@]:0:k}" "${left[@]:k+1}")
	done
	(($(virsh qemu-monitor-command web query-block | grep -o '"ringlet-' | wc -l) <= 4)) || fail "bitmaps pile up"
}

# Beside OLD, in processor time of all processes here, and in bytes that the volume has delivered. Each night 2 % of the
# pieces get one write of 64 KiB. restic's key is a cheap one, as that cost does not grow with the disk.
figures() {
	local night k device mib=${MIB-4096}
	[ -e old ] || fail "name the ringctl of 2b58269 in OLD"
	device=$(mountpoint -d /srv/r1)
	sed 's|/t/ringctl|/t/old|' bin/ringctl | play old
	used() { cat /proc/[0-9]*/stat 2>/dev/null | sed 's/.*) //' | awk '{ s += $12 + $13 + $14 + $15 } END { print s / 100 }'; }
	state() { echo "$(used) $(awk '{ print $3 / 2048 }' "/sys/dev/block/$device/stat") $EPOCHREALTIME"; }
	took() { # WHAT COMMAND...
		local was
		was=$(state)
		"${@:2}" >/dev/null
		echo "$was $(state)" | awk -v w="$1" '{ printf "seen: %s: %.1f s of processor, %d MiB read, %.1f s\n", w, $4 - $1, $5 - $2, $6 - $3 }'
	}
	use() { sed -i "s|/srv/nas[a-z/]*|/srv/nas/$1|" /etc/ringlet/backup.env; }
	both() { for k in old ringctl; do use $k && took "$1, $k" $k backup store r1 web; done; }
	alone() { by_hand restore latest --sparse --target /srv/r1/alone && sync -f /srv/r1; }
	for k in old ringctl; do quick_repository /srv/nas/$k; done
	anew truncate -s "${mib}M" $disk
	both "$mib MiB of holes"
	anew random "${mib}M"
	sync
	both "$mib MiB, new"
	for night in 1 2 3; do
		for ((k = night; k < mib / 4; k += 50)); do write $night "$((4 * k))M 64k"; done
		days_pass 1
		both "night $night"
	done
	stop && start
	took "after a restart, ringctl" back_up
	for _ in 1 2 3; do
		use old && took "restore, restic alone" alone
		rm -r /srv/r1/alone && sync
		use ringctl && took "restore, ringctl" ringctl restore web --as copy
		cmp $disk $guests/copy/disk2.raw || fail "the backup differs from the disk"
		rm -r $guests/copy && sync
	done
}

# Memory follows the number of pieces and of restic's blocks, not their size. So this needs a ringctl that is compiled
# with -DCHUNK=4096UL, for which 1 GiB has the 262,144 pieces of a terabyte. Four such disks have its million blocks.
terabyte() {
	local k sum
	peak() { # WHAT COMMAND...: of all ringctl and restic together
		"${@:2}" >/dev/null &
		while kill -0 $! 2>/dev/null; do ps -C ringctl,restic -o rss= | xargs | tr ' ' + ; sleep 0.5; done >sums
		wait $!
		echo "seen: $1: $(while read -r sum; do echo $(((${sum:-0}) / 1024)); done <sums | sort -n | tail -n 1) MiB"
	}
	for k in 1 2 3 4; do anew random 1G && peak "all new, $k" back_up; done
	(($(last total_files_processed) > 262144)) || fail "this ringctl has large pieces"
	write 1 '0 20M'
	peak "a night" back_up
	peak "a restore" comes_back
}

[ $# -gt 0 ] || set -- only_changes holes odd_folder behind_its_back reads_differ after_a_failure wrong_fingerprint piece_missing mixed
for step; do
	echo "$step"
	"$step"
done
