#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Backups are proven by booting them, and a failover does not wait for that. Arguments: its functions, in this order.
dir=build/boot-test
# shellcheck source=../lib/desk.sh
. "$(dirname "$0")/../lib/desk.sh"
about=/run/ringlet/sandbox/about.json # is there once the domain runs

tested() { # FILTER: of the Debian guest's boot tests
	jq -cen "input.guests[] | select(.name == \"debian\").test | $1" <<<"$(on node2 ringctl backup status --json)"
}
# The node asks itself, which costs the emulation less.
wait_while() { on "$1" "timeout $2 sh -c 'while $3; do sleep 3; done'"; } # NODE SECONDS CONDITION
is_clean() { # NODE
	on "$1" 'test ! -e /run/ringlet/sandbox' &&
		output_lacks "$1" 'virsh list --all --name && ps -e -o args=' '^(_sandbox|qemu-nbd|restic)|ringctl backup try'
}
away_seconds() { awk '$1 == "guest1" { print $3 }' "$dir/judged"; }

# The demo's nodes have no memory to spare for the Debian guest, so both nodes of r1 get more. node1 gets it after the
# failover with which the later one is compared.
equipped() {
	hardware_of[node1]='--memory 2560' hardware_of[node3]='--memory 2560'
	on node3 'ringctl drain && sync' || fail "ringctl drain ended with $?"
	cut_power node3
	start_node node3
	comes_up node3
	until_true 900 "node3 is back" on node3 ringctl undrain
	mend
	killed_node1 "without a test"
	usual=$(away_seconds)
	node1_returns
}
killed_node1() { # WHEN
	mark "node1 is killed $1"
	cut_power node1
	taken_over
}

scheduled() {
	section backup 'to = rest:http://192.168.2.251:8000/' "at = $(on node1 "date -d '+2 min' +%H:%M")" \
		'except = guest1' 'except = guest2' 'except = guest3'
	apply
	mark "the night's backup and its test"
	until_true 600 "it has begun" on node1 systemctl is-active ringlet-backup
	wait_while node1 2400 'systemctl -q is-active ringlet-backup' || fail "it does not end"
	on node1 journalctl -q -o cat -u ringlet-backup
	tested '.verdict == "booted" and .evidence == "agent" and .node == "node1"' || fail "$(tested .)"
	echo "seen: the backup's guest agent answered after $(tested .seconds) s"
	on node1 'head -c 4 /var/lib/ringlet/screens/debian.png | grep -aq PNG' || fail "there is no picture"
	output_lacks node1 'journalctl -k -b' 'apparmor="DENIED".*sandbox' || fail "AppArmor has refused something"
	is_clean node1 || fail "something is left on node1"
	judge
	until_true 900 "all are healthy" all_healthy
}

# node1 dies with a sandbox. node3 has one too, and takes over. r1 stays there.
killed_in_a_test() {
	local node
	for node in node1 node3; do on $node systemd-run --unit=sandbox --collect ringctl backup try debian --stay --here; done
	for node in node1 node3; do
		wait_while $node 600 "[ ! -e $about ] && systemctl -q is-active sandbox" || true
		on $node test -e $about || fail "$node runs no sandbox: $(on $node journalctl -q -o cat -u sandbox)"
	done
	killed_node1 "during a test"
	at_most "$(away_seconds)" "$usual * 1.25 + 5" || fail "guest1 was away for $(away_seconds) s, and for $usual s without a test"
	on node3 "journalctl -o cat -u sandbox | grep 'result: .* gave way'" || fail "the sandbox on node3 has not given way"
	is_clean node3 || fail "something is left on node3"
	last_part=1 node1_returns
	is_clean node1 || fail "something is left on node1"
}

# It gets twice the time that the sound backup took.
without_kernel() {
	local status=0
	in_debian 'mdel -i /dev/[sv]da1 ::vmlinuz && sync' || fail "its kernel cannot be deleted"
	on node2 ringctl backup now debian || fail "ringctl backup now ended with $?"
	on node2 ringctl backup try debian --limit "$(tested '[2 * .seconds, 30] | max')" || status=$?
	[ $status = 1 ] || fail "ringctl backup try ended with $status"
	tested '.evidence == "no-agent" and .booted > 0' || fail "$(tested .)"
	until_true 300 "it is a warning" status_has node2 'any(.findings[]; .id == "backup-boot-failed/debian" and .urgency == "warning")'
}

scenario "$@"
