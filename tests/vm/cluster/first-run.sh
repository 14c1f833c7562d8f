#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# docs/first-run.md, with nothing but one stick, the consoles and a browser. The servers are unequal: node1 has six disks and
# more memory, and node3's virtualization stays off, so that a warning stands during the rehearsal.
dir=build/first-run
# shellcheck source=../lib/desk.sh
. "$(dirname "$0")/../lib/desk.sh"
# shellcheck source=../lib/console.sh
. tests/vm/lib/console.sh
needs socat jq node chromium
stick=$PWD/$dir/stick.img
hardware_of=([node1]='--disks virtio*6 --memory 2048')

from_stick() { # NODE STICK
	qemu_options=()
	[ "$1" != node3 ] || qemu_options=(-global max-x86_64-cpu.svm=off)
	switch_on "$1" serial --medium usb-rw --iso "$2"
}
take_stick_out() { qmp device_del '{"id": "medium"}'; }
# What is left of the console's last 25 lines.
on_screen() { tail -n 25 "$dir/$node.console" | grep -aE -- "$1" || fail "the screen of $node lacks: $1"; } # PATTERN

look() { # NODE
	from_stick "$1" "$stick"
	answer 'Starting in' 'l\t no_timer_check'
	sees 'A shell is open'
	picture "look-$1"
	off
}

looked() {
	look node3
	on_screen 'CHANGE +virtualization .*off'
	on_screen 'good +watchdog +i6300'
	look node2
	on_screen 'good +virtualization'
	on_screen 'CHANGE +servers +demo-node2, demo-node3 \(virtualization\)'
	unchanged
}

first_server() {
	from_stick node1 "$stick"
	answer 'Starting in' '\t no_timer_check norandmaps mitigations=off'
	until_true 900 "node1 shows its verdict" verdict_is_shown 'Name of the cluster'
	on_screen 'demo-node3 \(virtualization\)'
	picture first-screen
	after_verdict 'Name of the cluster'
	answer 'Name of the cluster' ''
	answer 'Number of servers' 3
	answer 'as a spare' ''
	answer 'Address of the first' 192.168.2.141
	answer Gateway 192.168.2.2
	for question in 'Time zone' 'Date and time'; do answer "$question" ''; done
	sees 'suits all servers, with 4 to 6 disks'
	answer 'Disks in each' '' disks
	sees "Type 'install'"
	unchanged
	answer "Type 'install'" install consent
	note_password first-done
	take_stick_out
	cp "$stick" "$stick.copy" # so that the other two need not wait for each other
	answer "Type 'noted'" noted
}

other_servers() {
	from_stick node2 "$stick"
	after_verdict 'Number of this server'
	answer 'Number of this server' 2
	from_stick node3 "$stick.copy"
	after_verdict 'Number of this server'
	answer 'Number of this server' 3 which-server
	for node in node2 node3; do
		read_to=0
		sees 'It starts in'
		take_stick_out
		answer 'It starts in' ''
	done
	for node in node1 node2; do event $node healthy 'done' 1800; done
}

rehearsed() {
	local report=$dir/rehearsal.html
	clicks first_sight crash support
	[ "$(grep -ac 'Kernel panic.*sysrq triggered' "$dir/node2.console")" = 1 ] || fail "node2 has not crashed once"
	grep -q 'no KVM' "$report" || fail "the report lacks the warning that stood"
}

# The file tells what happened, and not whose cluster it is.
reported() {
	local file=$dir/support.txt word
	for word in kvm-missing i6300 'crashes, and comes back' "$(<VERSION)"; do
		grep -qF -- "$word" "$file" || fail "the support file lacks: $word"
	done
	tar -C "$dir" -xf "$dir/office.tar"
	sed -n 's/^[a-z0-9-]* *= \([^ ]\{12,\}\)$/\1/p' "$dir/office.secrets" >"$dir/private"
	[ "$(wc -l <"$dir/private")" -ge 3 ] || fail "the secrets were not read"
	printf '%s\n' "$ROOT_PASSWORD" office demo-node 192.168.2. 52:54:00 >>"$dir/private"
	if grep -iFf "$dir/private" "$file"; then fail "the support file has something private"; fi
	echo "seen: the support file has $(wc -l <"$file") lines"
}

rm -rf "$dir"
mkdir -p "$dir"
profile=$dir/hardware.conf # it only describes machines and cables
sed 's/^count .*/count = 4-6/' profiles/demo.conf >"$profile"
cp iso/out/ringlet-base.iso "$stick"
truncate -s 16G "$dir"/node{1..3}-disk{1..4}.raw "$dir"/node1-disk{5,6}.raw
digests >"$dir/before"
slow_clock
lan
plug_desk
looked
first_server
other_servers
rehearsed
reported
rm -f "$dir"/*.raw "$stick"*
