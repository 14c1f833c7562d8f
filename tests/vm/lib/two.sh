# shellcheck shell=bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What the tests of two nodes share; read first, it reads lib.sh, scenario.sh and failures.sh. They run in a network of their own,
# out of which nothing leads: what stands beside a cluster, management controllers and a quorum device, listens there on
# 127.0.0.1, and the nodes reach it by the address of the LAN's gateway.
if [ -z "${APART:-}" ]; then
	unshare -rmnpf --mount-proc true 2>/dev/null || { echo "no name spaces for users here"; exit 77; }
	APART=1 exec unshare -rmnpf --mount-proc --kill-child "$0" "$@"
fi
PATH=$PATH:/usr/sbin:/sbin
ip link set lo up
# shellcheck source=tests/vm/lib/lib.sh
. "$(dirname "$0")/../lib/lib.sh"
# shellcheck source=tests/vm/lib/scenario.sh
. "$(dirname "$0")/../lib/scenario.sh"
# shellcheck source=tests/vm/lib/failures.sh
. "$(dirname "$0")/../lib/failures.sh"
nodes="node1 node2" node_count=2
lan_options=(--open)
disk_options=()

# The demo's profile with two nodes, and what SED-SCRIPT makes of it: from empty disks to healthy, each with a guest.
install_two() { # SED-SCRIPT
	local node
	profile=$dir.conf
	slow_clock
	mkdir -p build
	sed -e '/^\[node node3\]/,$d' -e "$1" profiles/demo.conf >"$profile"
	prepare "${disk_options[@]}"
	lan
	if declare -F beside >/dev/null; then beside; fi
	mark "power-on"
	for node in $nodes; do machine "$node"; done
	for node in $nodes; do event "$node" healthy 'done' 1800; done
	echo "seen: both were healthy $(elapsed) s after power-on"
	# shellcheck disable=SC2119 # it needs no arguments
	import_guests
}
clean_up() { rm -f "$profile" "$dir"/*.raw "$dir"/*.iso; }

other() { if [ "$1" = node1 ]; then echo node2; else echo node1; fi; } # NODE

# They lose each other: both cables, and of the LAN what leads from one to the other, which goes to a card that nobody has.
part() {
	on node1 "$(nowhere 192.168.2.142)" && on node2 "$(nowhere 192.168.2.141)"
	both_ends unplug
}
nowhere() { echo "ip neigh replace $1 lladdr 02:00:00:00:00:01 dev br0 nud permanent"; } # ADDRESS
both_ends() { # plug|unplug
	local node
	for node in $nodes; do "$1" "$node" "to-$(other "$node")" && "$1" "$node" "to2-$(other "$node")"; done
}
meet() { # SURVIVOR: the other one has forgotten at its start
	both_ends plug
	on "$1" 'ip neigh flush nud permanent dev br0'
}

# Debian's corosync-qnetd, with the nodes' clock: by ours their heartbeats would be late, and it would drop them.
# No address to listen on (-l): where there is only lo, it finds none, 127.0.0.1 not either.
start_device() {
	"${with_clock[@]}" \
		corosync-qnetd -4 -f -s off -S "lock_file=$dir/device.pid,local_socket_file=$dir/device.socket" >>"$dir/device.log" 2>&1 &
	# shellcheck disable=SC2034 # a test ends it
	device=$!
	pids+=($!)
	until_true 30 "the device answers" corosync-qnetd-tool -s -p "$dir/device.socket"
}
# shellcheck disable=SC2120
install_with_device() { # [SED-SCRIPT]
	needs corosync-qnetd corosync-qnetd-tool
	# shellcheck disable=SC2317 # install_two calls it
	beside() { start_device; }
	install_two 's/^\[ha\].*/&\nquorum-device = 192.168.2.2\nquorum-tls = off/;'"${1-}"
	until_true 120 "all vote" all_vote
}
votes() { on "$1" "corosync-quorumtool -s | grep '^Total votes: *$2\$'"; } # NODE NUMBER: as many are counted there
all_vote() { votes node1 3 && votes node2 3; }

# What node1 had is on node2.
node2_takes_over() {
	until_true 900 "guest1 answers from node2" starts_again guest1
	until_true 60 "r1 is on node2" is_at r1 node2
	pause 2
	where_time_goes node2
	judge guest1 "$failover"
}
boot_id() { on "$1" cat /proc/sys/kernel/random/boot_id; } # NODE
