#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Three servers burn, with the gateway and name server among their guests. Two others come back from the recovery medium, in
# another network. The desk is the NAS, and afterwards also the new router, which has no name server.
dir=build/recovery
# shellcheck source=../lib/desk.sh
. "$(dirname "$0")/../lib/desk.sh"
# shellcheck source=../lib/console.sh
. tests/vm/lib/console.sh
needs rclone socat jq
firewall=192.168.2.154 router=192.168.7.9 stick=$PWD/$desk/demo-recovery.iso
declare -A had # records of each guest that must come back

start_nas() {
	rclone -q serve restic --config /dev/null --addr "$desk_address:8000" "$desk/nas" 2>"$dir/nas.log" &
	nas=$!
	pids+=("$nas")
}

stored() {
	local guest
	on node1 ringctl guest remove debian --yes || fail "the Debian guest is not removed"
	import_guest firewall node1 $firewall "host=nas.office.test $desk_address"
	guest_addresses+=("$firewall")
	watch_guests
	until_true 600 "the gateway answers" answers firewall
	start_nas
	sed -i "/^ssh-key/d; s|^gateway .*|gateway = $firewall\nssh-key = $(cat "$dir/id_ed25519.pub")|" "$desk/demo.conf"
	section backup 'to = rest:http://nas.office.test:8000/' 'boot-test = off' "$(late_night)"
	apply
	until_true 300 "node1 keeps the NAS's address" on node1 'ringctl monitor hosts && grep nas.office.test /var/lib/ringlet/addresses'
	all_write
	for guest in guest1 guest2 guest3 firewall; do had[$guest]=$(last_heard $guest acknowledged); done
	on node2 ringctl backup now || fail "ringctl backup now ended with $?"
	"$ringlet" recovery-medium "$desk/demo.conf" -o "$desk" --json >"$said" || fail "no recovery medium"
	json_is .nodes_told 3
	passphrase=$(jq -r .passphrase "$said")
	status_has node3 'all(.findings[]; .code != "recovery-medium-outdated")' || fail "a new medium counts as outdated"
}

# The profile only describes machines and cables. The first two processes are the LAN and the desk's cable.
burn() {
	local process_id
	mark "all machines burn"
	for node in $nodes; do cut_power "$node"; done
	for process_id in "${pids[@]:0:2}" "$nas"; do end_process "$process_id"; done
	rm "$dir"/*.qcow2 "$dir"/*.memory "$desk"/demo.{conf,secrets}
	nodes='node1 node2' node_count=2 profile=$dir/hardware.conf
	sed 's/192\.168\.2\./192.168.7./; s/^count .*/count = 2/; /^\[node node3\]/,$d' profiles/demo.conf >"$profile"
	truncate -s 24G "$dir"/node{1,2}-disk{1,2}.raw
	for node in $nodes; do mke2fs -q -F -t ext4 -L second-hand "$dir/$node-disk2.raw"; done
	digests >"$dir/before"
	ip address add $router/24 dev desk
	lan
	plug_desk
	watch_guests
}

begin_server() { # NUMBER
	switch_on "node$1" serial --medium usb --iso "$stick" --disks 'nvme*2' --nic e1000e --mac-seed "2$1"
	after_verdict Passphrase:
	answer Passphrase: 'not the passphrase'
	sees 'does not open the medium'
	answer Passphrase: "$passphrase"
	answer 'Number of this server' "$1"
}
end_server() {
	answer "Type 'recover'" recover
	sees 'ext4 second-hand'
	[ "$node" = node2 ] || unchanged
	answer "Type 'erase'" erase
	answer 'Take the backups over' ''
	if read_to=0 shows "$passphrase"; then fail "the console shows the passphrase"; fi
	comes_up "$node"
}

recovered_elsewhere() {
	local guest
	begin_server 1
	answer 'Number of servers' 2
	answer 'Address of the first' 192.168.7.141
	answer Gateway $router
	answer 'Name server' ''
	answer 'Disks in each' ''
	sees 'nothing is erased'
	unchanged
	start_nas
	answer 'as in usb:backup' ''
	answer 'Date to go back to' ''
	sees 'All guests with a backup fit: 4'
	end_server
	begin_server 2
	answer 'Address of the first' 192.168.7.141
	end_server
	for guest in "${!had[@]}"; do
		until_true 3600 "$guest is back" starts_again "$guest"
		(($(last_heard "$guest" found) >= ${had[$guest]} && $(last_heard "$guest" missing) == 0)) || fail "$guest lacks records"
		echo "seen: $guest had ${had[$guest]} records before the backup, and found $(last_heard "$guest" found)"
	done
	echo "seen: $what: the last guest answered after $(elapsed) s"
	until_true 900 "both volumes have their guests" all_have '! ls /srv/r?/.restore /srv/r?/guests/*/*.filling 2>/dev/null | grep .'
	on node2 'ringctl backup take-over && ringctl backup now guest2' || fail "the new cluster makes no backups"
	equals "$(on node1 sha256sum /etc/ringlet/profile.conf)" "$(on node2 sha256sum /etc/ringlet/profile.conf)" "the profiles"
	no_split
}

debian=off scenario stored burn recovered_elsewhere
rm -f "$dir"/*.raw "$stick"
