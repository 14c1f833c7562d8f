# shellcheck shell=bash disable=SC2154 # the files that are sourced with it set these variables
# SPDX-License-Identifier: GPL-3.0-or-later
# The faults of the soak. Each has a row for plan.sh, and two functions with the arguments NODE DURATION VARIANT:
#   begin_NAME   may fail if another fault is in its way
#   end_NAME     does what a person would do; optional. It is repeated until it succeeds. It must also work after a begin
#                that failed, and on a node that has restarted since
# They run in subshells where "set -e" does not hold, and must not start a machine: the round does that when no fault holds it off.

# --- the node goes off ------------------------------------------------------------------------

hold_off() { : >"$dir/$1.held.$fault"; } # NODE
release() { [ ! -e "$dir/$1.held.$fault" ] || { ! runs "$1" && rm "$dir/$1.held.$fault"; }; } # NODE: once it is off

fault power-cut hides 5 150
begin_power_cut() { hold_off "$1" && { ! runs "$1" || cut_power "$1"; }; }
end_power_cut() { release "$1"; }

fault panic hides 15 120
begin_panic() { off_at_a_reset "$1" && panic "$1" && hold_off "$1"; }
end_panic() { release "$1"; }

fault hang hides 20 120
begin_hang() { on "$1" true && runs "$1" && off_at_a_reset "$1" && hang "$1" && hold_off "$1"; }
end_hang() { release "$1"; }

# A node that boots would ignore the button.
fault button hides 30 120
begin_button() { on "$1" true && off_at_a_reset "$1" && press_button "$1" && hold_off "$1"; }
end_button() { release "$1"; }

# --- daemons. A kill lasts as long as its consequences may take to show ---------------------------

fault corosync-killed stays 30 30
begin_corosync_killed() { in_a_moment "$1" 'pkill -KILL -x corosync'; }

fault pacemakerd-killed stays 30 30
begin_pacemakerd_killed() { on "$1" pkill -KILL -x pacemakerd; }

fault controller-killed stays 30 30
begin_controller_killed() { on "$1" pkill -KILL -x pacemaker-contr; }

fault libvirt-stalls stays 20 150
begin_libvirt_stalls() { on "$1" pkill -STOP -x libvirtd; }
end_libvirt_stalls() { on "$1" 'pkill -CONT -x libvirtd; true'; }

fault daemon-killed stays 20 20 proof stalls blocks nics
begin_daemon_killed() { on "$1" systemctl kill --kill-whom=main --signal=KILL "ringlet-$3"; }

fault daemon-stalls stays 20 150 proof stalls blocks nics
begin_daemon_stalls() { on "$1" systemctl kill --signal=STOP "ringlet-$3"; }
end_daemon_stalls() { on "$1" "systemctl kill --signal=CONT ringlet-$3; true"; }

# --- cables. A node's cable is the one that mirrors its volume ---------------------------------------

# A machine that is switched on has all its plugs in.
pull_plug() { ! runs "$1" || unplug "$@"; } # NODE PORT
put_plug() { ! runs "$1" || plug "$@"; }

# Both ends are tried, even if one fails.
at_both_ends() { # NODE COMMAND [ARGUMENT]
	local other status=0
	other=$(standby_of "$1")
	"$2" "$1" "to-$other" "${@:3}" || status=1
	"$2" "$other" "to-$1" "${@:3}" && return $status
}

fault cable-out stays 5 90
begin_cable_out() { at_both_ends "$1" pull_plug; }
end_cable_out() { at_both_ends "$1" put_plug; }

fault cable-flaps stays 20 100
begin_cable_flaps() {
	local left
	for ((left = $2; left >= 10; left -= 10)); do
		begin_cable_out "$1" && pause 3 && end_cable_out "$1" && pause 7 || return
	done
}
end_cable_flaps() { end_cable_out "$1"; }

fault cable-lossy stays 30 120
begin_cable_lossy() { at_both_ends "$1" lose_frames 5; }
end_cable_lossy() { at_both_ends "$1" pass_frames; }

fault lan-cut hides 5 120
begin_lan_cut() { pull_plug "$1" lan0; }
end_lan_cut() { put_plug "$1" lan0; }

# The port keeps its carrier.
fault lan-deaf hides 10 150
begin_lan_deaf() { mv "$dir/lan${1#node}.switch" "$dir/$1.deaf"; }
end_lan_deaf() { [ ! -e "$dir/$1.deaf" ] || mv "$dir/$1.deaf" "$dir/lan${1#node}.switch"; }

fault lan-lossy stays 30 160
begin_lan_lossy() { lose_frames "$1" lan0 20; }
end_lan_lossy() { pass_frames "$1" lan0; }

# The other cable of a node is that of the next node.
fault all-cables hides 5 120
begin_all_cables() { begin_cable_out "$1" && begin_cable_out "$(next_of "$1")" && begin_lan_cut "$1"; }
end_all_cables() { end_cable_out "$1" && end_cable_out "$(next_of "$1")" && end_lan_cut "$1"; }

# Nothing connects a replica that was told to disconnect, but the finding's remedy: ringctl repair.
fault replica-parts stays 10 30
unset 'faults[-1]' # only for plans that are written by hand, so the seeds keep theirs
begin_replica_parts() { on "$(standby_of "$1")" drbdadm disconnect "r${1#node}"; }

# --- disks ------------------------------------------------------------------------------------

# A node resets itself after 210 s.
fault array-hangs stays 10 260 own copy
begin_array_hangs() { with_array "$1" "$3" 'cat ../size >suspend_hi'; }
end_array_hangs() { with_array "$1" "$3" 'echo 0 >suspend_hi'; }

# The successor is blank, and the finding's remedy puts it to use. A machine that is switched on meanwhile has it already.
fault disk-fails stays 10 60
begin_disk_fails() {
	local image=$1-disk3.qcow2 size
	size=$(qemu-img info -U --output=json "$installed/$image" | jq -e '."virtual-size"') &&
		runs "$1" && third_bay "$1" --pull && : >"$dir/$1.pulled.${process[$1]}" &&
		qemu-img create -q -f qcow2 "$dir/$image.new" "$size" && mv "$dir/$image.new" "$dir/$image"
}
end_disk_fails() { ! runs "$1" || [ ! -e "$dir/$1.pulled.${process[$1]}" ] || third_bay "$1" --insert; }
third_bay() { "$ringlet" vm "$profile" "$1" --dir "$dir" --medium none "$2" 3; } # NODE --pull|--insert

# A reader meets a block of the node's volume that the disks of one node, or of both, try slowly (tests/vm/lib/bad_sectors.c).
# The fault is over when the block can be read. Its file belongs to no guest, so a person deletes it and forgets the loss.
fault block-unreadable stays 10 30 one both
user_of() { if is_at "r${1#node}" "$1"; then echo "$1"; else standby_of "$1"; fi; } # NODE: of its volume
read_block() { echo "dd if=/srv/r${1#node}/block of=/dev/null iflag=direct bs=4k"; }
begin_block_unreadable() {
	local user sector node file=/srv/r${1#node}/block
	user=$(user_of "$1")
	sector=$(on "$user" "dd if=/dev/urandom of=$file bs=4k count=1 conv=fsync status=none && xfs_bmap $file" |
		sed -n '2s/.*\]: \([0-9]*\)\.\..*/\1/p') && [ "$sector" ] || return
	for node in "$1" "$(standby_of "$1")"; do
		[[ $3 = one && $node != "$user" ]] || ruin_sector "$node" "$([ "$node" = "$1" ] && echo own || echo copy)" "$sector" || return
	done
	in_a_moment "$user" "$(read_block "$1")"
}
end_block_unreadable() {
	local node file=/srv/r${1#node}/block
	on "$(user_of "$1")" "test -e /srv/r${1#node}/.ringlet && { ! test -e $file || $(read_block "$1"); } && rm -f $file" || return
	for node in "$1" "$(standby_of "$1")"; do
		on "$node" 'rm -f /var/lib/ringlet/lost/* /var/lib/ringlet/rescued/*' && readd_members "$node" || return
	done
}

# A disk of the volume's home, or of its standby, has a wrong block in a file. The fault is over when a scrub has listed that block,
# or when the disk has the right content again. A person then rewrites the file, and deletes it.
fault block-spoiled stays 10 30 own copy
spoiled_on() { if [ "$2" = own ]; then echo "$1"; else standby_of "$1"; fi; } # NODE VARIANT
# Chunks of 1024 sectors go to the two mirrors in turn.
with_spoiled() { # NODE VARIANT COMMAND: it has $member and $block
	local sector chunk
	sector=$(<"$dir/$1.spoiled") && chunk=$((sector / 1024))
	with_array "$(spoiled_on "$1" "$2")" "$2" "disk=rd$((chunk % 2 * 2)) && member=/dev/\$(basename \$(readlink \$disk/block)) &&
		block=\$(((\$(cat \$disk/offset) + $(((chunk >> 1) * 1024 + sector % 1024))) / 8)) && $3"
}
# shellcheck disable=SC2016 # the node expands it
is_unspoiled='dd if=$member bs=4k skip=$block count=1 iflag=direct status=none | head -c 8 | grep -qx unharmed'
write_unspoiled() { echo "yes unharmed | dd of=/srv/r${1#node}/spoiled bs=4k count=1 iflag=fullblock conv=notrunc,fsync status=none"; }
# shellcheck disable=SC2016 # likewise
begin_block_spoiled() {
	local sector
	sector=$(on "$(user_of "$1")" "$(write_unspoiled "$1") && xfs_bmap /srv/r${1#node}/spoiled" |
		sed -n '2s/.*\]: \([0-9]*\)\.\..*/\1/p') && [ "$sector" ] && echo "$sector" >"$dir/$1.spoiled" &&
		with_spoiled "$1" "$3" "$is_unspoiled"' && yes | dd of=$member bs=4k seek=$block count=1 iflag=fullblock oflag=direct status=none'
}
lacks_a_disk() { on "$1" "grep '\\[[U_]*_[U_]*\\]' /proc/mdstat"; } # NODE
end_block_spoiled() {
	local user volume=r${1#node}
	user=$(user_of "$1")
	on "$user" "mountpoint -q /srv/$volume" || return
	if lacks_a_disk "$1" || lacks_a_disk "$(standby_of "$1")"; then # no scrub can run until the faults are over
		on "$user" "$(write_unspoiled "$1") && rm /srv/$volume/spoiled" || return
		if on "$user" "ringctl scrub $volume --status | grep /srv/$volume/spoiled"; then # its finding would last for a day
			in_a_moment "$user" "until ringctl scrub $volume --listed; do sleep 10; done"
		fi
		return
	fi
	if [ -e "$dir/$1.spoiled" ] && ! with_spoiled "$1" "$3" "$is_unspoiled" &&
		! on "$user" "ringctl scrub $volume --status | grep /srv/$volume/spoiled"; then
		in_a_moment "$user" "flock -n /run/soak.scrub ringctl scrub $volume --compare"
		return 1
	fi
	rm -f "$dir/$1.spoiled"
	on "$user" "$(write_unspoiled "$1") && ringctl scrub $volume --listed && rm /srv/$volume/spoiled"
}

# --- the system --------------------------------------------------------------------------------

# fallocate keeps what it has got when the room ends, and takes no time.
fault root-full stays 20 120
begin_root_full() { on "$1" 'fallocate -l 1T /var/fill; cat /dev/zero >>/var/fill; test -s /var/fill'; }
end_root_full() { on "$1" rm -f /var/fill; }

fault clock-jump stays 20 90
begin_clock_jump() { on "$1" 'date -s "+1 hour" && touch /run/soak.jumped'; }
end_clock_jump() { on "$1" '! rm /run/soak.jumped 2>/dev/null || date -s "-1 hour"'; }

# It leaves 50 MiB.
fault memory-short stays 20 120
begin_memory_short() {
	# shellcheck disable=SC2016 # the node expands it
	on "$1" 'mkdir -p /run/soak.memory && mount -t tmpfs -o size=100% soak /run/soak.memory &&
		fallocate -l $(($(grep MemAvailable /proc/meminfo | tr -cd 0-9) - 51200))K /run/soak.memory/fill'
}
end_memory_short() { on "$1" '! mountpoint -q /run/soak.memory || umount /run/soak.memory'; }
