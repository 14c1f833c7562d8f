#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Servers are freed one by one. The first runs a guest from ESXi alone; the others join while that guest writes.
# The machines and cables are those of a ring of three from the start. Two nodes use only the cable between them.
dir=build/moving-in
# shellcheck source=../lib/desk.sh
. "$(dirname "$0")/../lib/desk.sh"
# shellcheck source=../../fake/esxi.sh
. tests/fake/esxi.sh
# shellcheck source=../lib/third-node.sh
. tests/vm/lib/third-node.sh
guest_addresses=(192.168.2.151)

new_disks() { rm -f "$dir/$1"-disk?.raw && truncate -s "$2" "$dir/$1"-disk{1..4}.raw; } # NODE SIZE
only_unmirrored() { status_has node1 '[.findings[] | select(.urgency != "note").id] == ["not-mirrored/node2"]'; }
r1_mib() { on node1 'df -m --output=size /srv/r1' | tail -n 1 | tr -d ' '; }
r1_exceeds() { [ "$(r1_mib)" -gt "$1" ]; } # MIB

first_server() {
	slow_clock
	sed -e '/^\[node node3\]/,$d' -e 's/^min-size.*/min-size = 2500M\nroot-size = 3G/' -e 's/^\[ha\]/[cables]\ncount = 1\n\n&/' \
		profiles/demo.conf >"$dir.conf"
	profile=$dir.conf prepare --disk-size 3000M
	rm "$dir.conf"
	new_disks node3 3000M
	lan
	beside
	machine node1
	event node1 system 'done' 1800
}

starts_alone() {
	until_true 900 "the screen names the command" on node1 grep start-alone /run/ringlet/issue
	fails_on node1 ringctl start-alone || fail "it starts without a confirmation"
	clicks start_alone
	until_true 600 "its one complaint is that nothing is mirrored" only_unmirrored
	on node1 findmnt -t xfs /srv/r1 || fail "r1 has no XFS"
}

imports() {
	tools/lab/guest/stamp build/guest.raw guest1 "${guest_addresses[0]}" "$dir/guest1.raw"
	# Its management port is in the LAN, so the guest's card gets plugged in.
	esxi_port=$desk_address esxi_start "$dir/esxi" "$desk_address" guest1 "$dir/guest1.raw" || fail "the simulator does not start"
	feed node1 ringctl esxi login "$esxi_host" --fingerprint "$esxi_fingerprint" <<<"$esxi_password" || fail "no login at ESXi"
	on node1 ringctl esxi import "$esxi_host" guest1 --bus virtio --nic virtio --headless || fail "guest1 is not imported"
	esxi_stop
	watch_guests
	all_write
}

# From here on, the medium of node2 is older than the profile.
backs_up() {
	tests/net/alarm-servers "$desk" "$desk_address" &
	pids+=($!)
	section backup 'to = rest:http://192.168.2.251:8000/' "$(late_night)"
	section alarm "hook = http://$desk_address:8080/"
	apply
	on node1 ringctl backup now || fail "the backup ended with $?"
	on node1 ringctl backup list guest1 --json | jq -en 'input.backups | length > 0' || fail "guest1 has no backup"
	on node1 ringctl alarm test || fail "no alarm arrives"
}

loses_power() {
	mark "node1 loses its power"
	cut_power node1
	start_node node1
	until_true 900 "guest1 is back" starts_again guest1
	all_write
	blocked=900 judge guest1 900
	until_true 600 "its one complaint is that nothing is mirrored" only_unmirrored
}

too_small() {
	new_disks node2 2600M
	machine node2
	event node2 cabling refused 900
	grep -o 'this server is too small[^"]*' "$dir/node2.events" | sed 's/^/seen: /' || fail "node2 does not say why it refuses"
	cut_power node2
	[ "$(stat -c %b "$dir"/node2-disk?.raw | sort -u)" = 0 ] || fail "the disks of node2 were written to"
}

has_caught_up() {
	on node2 cat /etc/ringlet/profile.conf | cmp - "$desk/demo.conf" && on node1 '! systemctl is-active ringlet-catch-up'
}

second_server() {
	local nodes="node1 node2" before
	before=$(r1_mib)
	mark "node2 joins"
	new_disks node2 3000M
	machine node2
	event node2 system 'done' 1800
	until_true 1800 "both are healthy" recovered
	until_true 600 "node2 has caught up with the profile" has_caught_up
	until_true 300 "node1 would no longer start without node2" on node1 test ! -e /var/lib/ringlet/alone
	until_true 300 "r1 has grown" r1_exceeds "$before"
	slack=$others ran_on guest1
}

# Without fencing, the guest's memory goes by the volume. It reads its records back at a start, now from the new replica.
migrates() {
	local nodes="node1 node2"
	mark "guest1 goes to node2"
	on node1 ringctl drain --keep-running || fail "ringctl drain ended with $?"
	is_at r1 node2 || fail "r1 is not on node2"
	ran_on guest1
	mark "guest1 starts from the replica of node2"
	on node2 ringctl guest reset guest1 || fail "guest1 is not reset"
	until_true 300 "guest1 is back" starts_again guest1
	home r1 node1
	mend
}

needs chromium node
esxi_build || exit
play first_server starts_alone imports backs_up loses_power too_small second_server migrates third_node
rm -f "$dir"/*.{raw,iso}
