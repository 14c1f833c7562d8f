# shellcheck shell=bash disable=SC2154 # the files that are sourced with it set these variables
# SPDX-License-Identifier: GPL-3.0-or-later
# Guests that really use their memory, behind scenario.sh. A guest that leaves it untouched costs its node next to nothing, so
# a scenario with such guests would pass without any check of memory.

# What a node has for all of its guests, in MiB. A guest takes 64 MiB and a 256th more than its memory.
mib_for_guests() { on "$1" ringctl capacity --json | jq -e ".nodes[] | select(.name == \"$1\").memory / 1048576 | floor"; } # NODE

# A small guest that fills its memory at each boot, before it answers. watch_full comes after the last one.
import_full() { # NAME NODE ADDRESS MIB [OPTIONS]; it is on the volume with the node's number, unless they have --volume
	import_guest "$1" "$2" "$3" fill=yes "--memory $4M ${5-}"
	guest_addresses+=("$3")
}
watch_full() {
	watch_guests
	until_true 1800 "all guests have filled their memory, and answer" all_answer
}

# By the node's own count, nine tenths of that are in use.
is_full() { # GUEST NODE MIB
	on "$2" "awk '/^RssAnon:/ { full = \$2 / 1024 >= $3 * 0.9 } END { exit !full }' /proc/\$(cat /run/libvirt/qemu/$1.pid)/status"
}

# The kernel's counter tells of this boot, and the journal of earlier ones.
none_killed() { # [NODE...]; default: all
	local node
	# shellcheck disable=SC2086 # words
	[ $# -gt 0 ] || set -- $nodes
	for node; do
		if ! on "$node" "grep -qx 'oom_kill 0' /proc/vmstat" ||
			! output_lacks "$node" 'journalctl -q -o cat _TRANSPORT=kernel' 'invoked oom-killer|Out of memory'; then
			fail "$node has killed a process for lack of memory, or does not answer"
		fi
		echo "seen: no process was killed for lack of memory on $node; it has $(on "$node" "awk '/^MemAvailable:/ { print int(\$2 / 1024) }' /proc/meminfo") MiB available"
	done
}
