#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Two nodes become three while their guests write. Arguments: its functions, in this order. To repeat the later ones quickly,
# run "waiting saved" once, and then leave out "waiting", with INSTALLED=build/grown-saved.
dir=build/grown
# shellcheck source=../lib/desk.sh
. "$(dirname "$0")/../lib/desk.sh"
old="node1 node2" debian_address=192.168.2.151
small=3000M large=3400M # disks, for volumes of 0.9 and 1.3 GB: r1 is copied once

# The machines are those of a ring of three, and their ports have its names here. At first the cables 2 and 3 are one, which
# joins node1 and node2 a second time, and node3 has only the LAN.
cables() {
	unplug node3 to-node1
	unplug node3 to-node2
	swap_plugs 2.1 3.1
}
plugs_move() {
	local port ports=(node1:to-node3 node2:to-node3)
	for port in "${ports[@]}"; do unplug "${port%:*}" "${port#*:}"; done
	swap_plugs 2.1 3.1
	for port in "${ports[@]}" node3:to-node1 node3:to-node2; do plug "${port%:*}" "${port#*:}"; done
}

import_debian() {
	qemu-img convert -O qcow2 build/debian.qcow2 "$dir/debian.image"
	printf 'ringlet guest\nname=debian\naddress=%s\nkey=%s\n' $debian_address "$(ssh-keygen -yf "$dir/id_ed25519")" |
		dd of="$dir/settings" conv=sync iflag=fullblock status=none
	qemu-io -f qcow2 -c "write -q -s $dir/settings 512 512" "$dir/debian.image"
	feed node1 'cat >/var/tmp/debian.qcow2 && ringctl guest import debian /var/tmp/debian.qcow2 --volume r1 --memory 256M \
		--network lan --no-wait && rm /var/tmp/debian.qcow2' <"$dir/debian.image" || fail "debian is not imported"
	rm "$dir/debian.image"
}

# Media for two nodes; then one more at the desk, as the manual says. node2 has the small disks.
make_media() {
	mkdir -p build
	sed -e '/^\[node node3\]/,$d' -e 's/^min-size.*/min-size = 2900M\nroot-size = 3G/' profiles/demo.conf >"$dir.conf"
	[ -z "${tpm_of[node1]-}" ] || sed -i 's/^\[disks\]/&\nencrypt = tpm/' "$dir.conf"
	profile=$dir.conf prepare --disk-size $small
	rm "$dir.conf"
	truncate -s $large "$dir"/node{1,3}-disk{1..4}.raw
	lan
	beside
	printf '\n[node node3]\naddress = 192.168.2.143\n' >>"$desk/demo.conf"
	"$ringlet" iso "$desk/demo.conf" node3 -o "$desk" --add-ssh-key "$dir/id_ed25519.pub" | tee "$dir/said"
	mv "$desk/demo-node3.iso" "$dir/node3.iso"
	sed -n 's/^192.168.2.143 /node3 /p' "$dir/said" >>"$dir/known_hosts"
}

is_on() { ! runs_not "$1"; } # NODE
is_guarded() { on node3 'pgrep --older 30 -x sbd'; } # for three times as long as its watchdog waits
boot_of_node3() { on node3 cat /proc/sys/kernel/random/boot_id; }

# node3 is alone and says why. Its replicas have met no other, and Pacemaker takes them down for lack of quorum.
waits() {
	until_true 900 "the watchdog of node3 runs" is_guarded
	on node3 'ringctl status' | tee "$dir/status" && fail "node3 says that all is well"
	grep -q '^not healthy: node3 waits to be added' "$dir/status" || fail "node3 does not say what it waits for"
	on node3 'corosync-quorumtool -s' | tee "$dir/quorum" || true
	grep -q '^Quorate: *No' "$dir/quorum" || fail "node3 has quorum"
	[ "$(boot_of_node3)" = "$(jq -r .boot "$dir/result.json")" ] || fail "node3 has restarted"
	output_lacks node3 'test ! -e /var/lib/ringlet/births/r3 && journalctl -qk' 'drbd.*Handshake successful' ||
		fail "a replica of node3 did not wait"
	nodes=$old until_true 900 "node1 and node2 are healthy" all_healthy
}

# All three machines are there from the start, because each takes its plugs when it is switched on. They stand still at first.
set_up() {
	local node
	guest_addresses=("$debian_address" 192.168.2.152) qemu_options=(-S)
	slow_clock
	for node in $nodes; do machine "$node"; done
	qemu_options=()
	for node in $nodes; do until_true 60 "$node is there" is_on "$node"; done
	cables
}
all_start() {
	watch_guests
	comes_up node3
	jq -n '{boot: $boot, guests: [{name: "debian", address: $ARGS.positional[0]}, {name: "guest2", address: $ARGS.positional[1]}]}' \
		--arg boot "$(boot_of_node3)" --args "${guest_addresses[@]}" >"$dir/result.json"
	until_true 1800 "both guests answer" all_answer
}

waiting() {
	local node importing
	make_media
	set_up
	for node in $old; do thaw "$node"; done
	for node in $old; do event "$node" healthy 'done' 1800; done
	thaw node3
	import_guest guest2 node2 "${guest_addresses[1]}" &
	importing=$!
	import_debian
	wait $importing
	event node3 system 'done' 1800
	all_start
	waits
}

# In the place of "waiting".
encrypted() {
	needs swtpm
	tpm_of=([node1]=1 [node2]=2 [node3]=3)
	waiting
}

saved() {
	save_all
	cp "$desk/demo.conf" "$desk/demo.secrets" "$dir/"
	cp build/deb/ringlet-node_*.deb "$dir/ringlet-node.deb"
	rm -rf "$dir-saved"
	mv "$dir" "$dir-saved"
}
resumed() {
	resume
	mapfile -t guest_addresses < <(jq -r '.guests[].address' "$dir/result.json")
	watch_guests
	until_true 900 "both guests answer" all_answer
	waits
}

apply_until() { # PATTERN: ringlet apply is killed when it has printed such a line
	local applying
	: >"$dir/applied"
	"$ringlet" apply "$desk/demo.conf" >>"$dir/applied" 2>&1 &
	applying=$!
	pids+=($!)
	until grep -qE "$1" "$dir/applied" || ! kill -0 $applying 2>/dev/null; do sleep 0.2; done
	until_true 300 "the change has begun" on node2 test -e /var/lib/ringlet/ring
	kill -KILL $applying 2>/dev/null || fail "ringlet apply has ended before it could be killed: $(cat "$dir/applied")"
	wait $applying 2>/dev/null || true
	cat "$dir/applied"
	say "ringlet apply is killed"
}
size_of_r1() { on node1 'df -m --output=size /srv/r1' | tail -n 1 | tr -d ' '; } # MiB
has_grown() { [ "$(size_of_r1)" -gt $(($1 + 300)) ]; }                             # MIB

added() {
	local before
	before=$(size_of_r1)
	mark "node3 is added"
	plugs_move
	apply --plan | tee "$dir/plan"
	grep -qi 'plug' "$dir/plan" || fail "the plan does not say which plug moves"
	grep -q 'one replica' "$dir/plan" || fail "the plan does not say for how long r1 has one replica"
	apply_until '^node1: gives all nodes the new ring'
	apply | tee "$dir/applied"
	if grep -q 'gives all nodes' "$dir/applied"; then fail "node1 has not ended the change by itself"; fi
	until_true 900 "all three are healthy" all_healthy
	echo "seen: $what: it took $(elapsed) s"
	until_true 300 "r1 has grown" has_grown "$before"
	echo "seen: r1 has grown from $before to $(size_of_r1) MiB"
	slack=$others ran_on debian guest2
	apply | grep 'as the profile says' || fail "there is still something to apply"
	check_database
	no_split
}

guest_moved() {
	all_home
	mark "debian moves to r3"
	on node1 ringctl guest move debian r3 || fail "ringctl guest move ended with $?"
	on node3 'test -e /srv/r3/guests/debian/disk1.raw && virsh domstate debian | grep -x running' || fail "debian is not on r3"
	on node1 'test ! -e /srv/r1/guests/debian' || fail "debian is still on r1"
	ran_on debian guest2
	until_true 900 "all three are healthy" all_healthy
}

node3_killed() {
	mark "node3 is killed"
	cut_power node3
	until_true 900 "debian answers from elsewhere" starts_again debian
	is_at r3 node2 || fail "r3 is not on node2"
	pause 2
	judge guest1 "$failover" # which is the limit of debian
	check_database
	nodes=$old no_split
	judge_all_time
}

# After node3_killed.
power_cut() {
	local node
	mark "the others lose their power, too"
	for node in $old; do cut_power "$node"; done
	for node in $nodes; do start_node "$node"; done
	for node in debian guest2; do until_true 900 "$node is back" starts_again $node; done
	slack=100000 judge
	last_part=1 mend
}

# /boot is not encrypted, so a word of it shows that the search works.
unreadable() {
	local node marker='the salaries of May'
	in_debian "echo '$marker' >/root/marker && sync"
	on node1 "for n in $nodes; do ssh \$n \"grep -ls '$marker' /srv/r?/guests/debian/disk1.raw\"; done | grep ." ||
		fail "the guest's disk does not have its text"
	stop_watching
	for node in $nodes; do cut_power "$node"; done
	{
		printf '%s\n' "$marker" 'DEFAULT ringlet' 'ringlet guest' "\$6\$ringletdemo"
		sed -nE 's/^(disk-key|shared-secret|corosync-key|ssh-key|ssh-host-key|ca-key) = ([^-].{29,})/\2/p' "$desk/demo.secrets"
	} >"$dir/words"
	tar -cS "$dir"/node?-disk?.raw | tr -s '\0' '\n' | LC_ALL=C grep -aoFf "$dir/words" | sort -u >"$dir/found"
	[ "$(<"$dir/found")" = 'DEFAULT ringlet' ] || fail "the disks have: $(<"$dir/found")"
	echo "seen: the 12 disks have none of $(($(wc -l <"$dir/words") - 1)) texts from guests and secrets"
}

[ $# -gt 0 ] || fail "name a scenario; tests/vm/scenarios lists them"
for part; do declare -F "$part" >/dev/null || fail "there is no scenario $part"; done
[[ $1 = waiting || $1 = encrypted ]] || resumed
for part; do "$part"; done
rm -f "$dir"/*.{qcow2,raw,iso}
