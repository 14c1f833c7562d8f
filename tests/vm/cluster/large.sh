#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Two nodes as real ones are: with the default token and watchdog, and four disks of 16 TB each, or of DISK_SIZE. Then a disk
# stalls for 30 s, and a node is killed.
dir=build/large
# shellcheck source=../lib/two.sh
. "$(dirname "$0")/../lib/two.sh"

# NODE BYTES-A-SECOND: of its first disk; 0: no limit
throttle() {
	"$ringlet" vm "$profile" "$1" --dir "$dir" --qmp block_set_io_throttle --arguments "{\"device\": \"disk1\", \"bps\": $2,
		\"bps_rd\": 0, \"bps_wr\": 0, \"iops\": 0, \"iops_rd\": 0, \"iops_wr\": 0}"
}

disk_stalls() { # NODE
	local before
	before=$(boot_id node1 && boot_id node2)
	mark "a disk of $1 stalls for 30 s"
	throttle "$1" 1
	pause 30
	throttle "$1" 0
	all_write
	until_true 900 "both are healthy again" recovered
	[ "$(boot_id node1 && boot_id node2)" = "$before" ] || fail "a node was reset"
	blocked=45 ran_on guest1 guest2
	grep -qE "^guest${1#node} .* waited (2[5-9]|[34].)\." "$dir/judged" || fail "the disk did not stall"
}

# The main promise, with the timings that real clusters have.
node1_dies() {
	on node2 systemctl start ringlet-health.service # its timer begins only minutes after a boot
	mark "node1 is killed"
	cut_power node1
	failover=60 node2_takes_over
	one_headline_and_events node1 r1 node2
	start_node node1
	until_true 900 "node1 has the events of its absence" has_events node1 'any(.kind == "failover") and any(.code == "reset")'
	on node1 ringctl events | sed 's/^/seen: /'
}

hardware_of=([node1]='--memory 3072' [node2]='--memory 3072')
disk_options=(--disk-size "${DISK_SIZE:-14901G}")
install_with_device 's/^token .*/token = 1000/; s/^watchdog .*/watchdog = 5/'
on node1 'grep -x 5 /sys/class/watchdog/watchdog0/timeout && corosync-cmapctl -g totem.token | grep " 1000$"' ||
	fail "the timings are not the default ones"
output_lacks node1 'journalctl -k' 'Writing the whole bitmap' || fail "DRBD did not know its size"
echo "seen: r1 has $(on node1 df -H --output=size /srv/r1 | tail -n 1 | xargs); $(on node1 grep ^Mem[TA] /proc/meminfo | xargs)"
disk_stalls "$(on node1 crmadmin -q -D)" # the coordinator has the most to do
node1_dies
clean_up
