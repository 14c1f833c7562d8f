#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A backup reads only what has changed, and misses nothing, with the libvirt, QEMU and restic of the nodes.
# Arguments: its functions. first, figures and terabyte take minutes, and run only when they are named.
# shellcheck disable=SC2016,SC1091,SC2034,SC2154,SC2317,SC2086,SC2119 # what is in quotes is for the players; no name has a blank
set -eu
case $* in *first* | *figures* | *terabyte*) size=$((3 * ${MIB-4096} + 2048))M ;; esac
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
days_pass() { touch -d "$1 days ago" /srv/r1/.tables/*; }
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

# Bytes that the volume has delivered, in MiB.
delivered() { awk '{ print int($3 / 2048) }' "/sys/dev/block/$(mountpoint -d /srv/r1)/stat"; }

# Also in a second folder, and with zeros that are no hole: they are known only after restic has begun.
read_once() {
	local was
	anew random 32M
	stop
	head -c 32M /dev/urandom | dd of=$disk bs=1M seek=1010 iflag=fullblock conv=notrunc status=none
	dd if=/dev/zero of=$disk bs=4M seek=2 count=1 conv=notrunc,fsync status=none
	start
	was=$(delivered)
	back_up_later
	(($(delivered) - was < 80)) || fail "$(($(delivered) - was)) MiB were read for 64"
	! grep differently out || fail "zeros are taken for a fault"
	ringctl backup list --json | grep -q '"size": 1093[0-9]\{6\}' || fail "the list has another size"
	comes_back
	sleep 1
	reads '4 MiB'
}

# A disk of random data is not compressed, but one with a tenth of text is.
compression() {
	sed -i '1a case " $* " in *" backup "*) echo "${RESTIC_COMPRESSION-auto}" >/t/compression ;; esac' bin/restic
	anew random 128M
	back_up_later
	file_matches compression off
	stop
	head -c 9M /dev/urandom | base64 | dd of=$disk bs=1M seek=60 iflag=fullblock conv=notrunc status=none
	back_up_later
	file_matches compression auto
	start
}

# Two pieces change between their scan and a later run of restic, as if the other disk of a mirror had answered. One has
# only zeros then. The first backup with them is forgotten, so restic asks for pieces that are not in memory.
reads_differ() {
	anew random 24M
	back_up_later
	write 1 '5M 8M'
	back_up_later
	by_hand forget --host demo --path $view/web latest
	sleep 1
	begin
	echo other | dd of=$disk bs=1M seek=6 conv=notrunc,fsync status=none
	dd if=/dev/zero of=$disk bs=4M seek=2 count=1 conv=notrunc,fsync status=none
	go_on
	wait $backup || fail "the night fails: $(cat out)"
	grep -q '2 of its pieces read differently' out || fail "nobody is told: $(cat out)"
	comes_back
	sleep 1
	reads '24 MiB'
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

# Processor time is that of all processes here. restic's key is a cheap one, as that cost does not grow with the disk.
used() { cat /proc/[0-9]*/stat 2>/dev/null | sed 's/.*) //' | awk '{ s += $12 + $13 + $14 + $15 } END { print s / 100 }'; }
took() { # WHAT COMMAND...: also sets seconds
	local was now
	was="$(used) $(delivered) $EPOCHREALTIME"
	"${@:2}" >/dev/null
	now="$(used) $(delivered) $EPOCHREALTIME"
	seconds=$(echo "$was $now" | awk '{ print $4 - $1 }')
	echo "$was $now" | awk -v w="$1" '{ printf "seen: %s: %.1f s of processor, %d MiB read, %.1f s\n", w, $4 - $1, $5 - $2, $6 - $3 }'
}
ordinary() { # SIZE: the node's own files. Each repetition has other bytes, or restic would store it only once
	local k
	for ((k = 1; k < 256; k++)); do
		tar -cf - /usr 2>/dev/null | tr '\0-\377' "$(printf '\\%o-\\377\\0-\\%o' $k $((k - 1)))" || break
	done | head -c "$1" >$disk
}
forget_all() { rm -rf /srv/nas/* /run/cache /srv/r1/.tables && quick_repository /srv/nas && stop && start; }

# The first backup of MIB mebibytes by OLD, and then by this release, ROUNDS times.
first() {
	local data round before mib=${MIB-4096}
	[ -e old ] || fail "name the ringctl of 0.6.0 (f9dba141) in OLD"
	sed 's|/t/ringctl|/t/old|' bin/ringctl | play old
	# 0.6.0 stores pieces only if the other nodes say that they can read them.
	sed -i 's/installation 1)/installation 1; node node2 reads 3; node node3 reads 3)/' bin/cibadmin
	for data in random ordinary; do
		anew $data "${mib}M"
		sync
		for ((round = 0; round < ${ROUNDS-3}; round++)); do
			forget_all && took "$mib MiB, $data, OLD" old backup store r1 web
			before=$seconds
			(($(last total_files_processed) > mib / 4)) || fail "OLD has stored no pieces"
			forget_all && took "$mib MiB, $data, new" back_up
			echo "$before $seconds $(du -sm /srv/nas)" | awk '{ printf "seen: ratio %.2f, %d MiB stored\n", $2 / $1, $3 }'
		done
		succeeds old restore web --as copy
		cmp $disk $guests/copy/disk2.raw || fail "OLD restores another disk"
		rm -r $guests/copy
	done
}

# Each night 2 % of the pieces get one write of 64 KiB.
figures() {
	local night k mib=${MIB-4096}
	alone() { by_hand restore latest --sparse --target /srv/r1/alone && sync -f /srv/r1; }
	anew truncate -s "${mib}M" $disk
	took "$mib MiB of holes" back_up
	anew random "${mib}M"
	sync
	took "$mib MiB, new" back_up
	for night in 1 2 3; do
		for ((k = night; k < mib / 4; k += 50)); do write $night "$((4 * k))M 64k"; done
		days_pass 1
		took "night $night" back_up
	done
	stop && start
	took "after a restart, ringctl" back_up
	for _ in 1 2 3; do
		took "restore, restic alone" alone
		rm -r /srv/r1/alone && sync
		took "restore, ringctl" ringctl restore web --as copy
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

[ $# -gt 0 ] || set -- only_changes read_once compression holes odd_folder behind_its_back reads_differ after_a_failure wrong_fingerprint piece_missing mixed
for step; do
	echo "$step"
	"$step"
done
