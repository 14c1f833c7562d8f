#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A node dies, and the alarm arrives at a mail server and a web hook on the LAN. The mains fail, as NUT's dummy says. Arguments:
# its functions. tests/net/60-alarm.sh and 65-ups.sh have the other cases.
dir=build/alarms
# shellcheck source=../lib/desk.sh
. "$(dirname "$0")/../lib/desk.sh"

equip() {
	[ ! -e "$desk/ready" ] || return 0
	tests/net/alarm-servers "$desk" "$desk_address" &
	pids+=($!)
	notice_clocks
	section alarm 'mail = admin@example.com' "server = $desk_address:2525" "hook = http://$desk_address:8080/" \
		"heartbeat = http://$desk_address:8080/ping"
	section ups 'node = node1' 'driver = dummy-ups' 'minutes = 1'
	apply
	mark "alarms are set up"
	arrives 'alarms arrive here'
	until_true 600 "the heartbeat has come" test -e "$desk/beat"
}

has_arrived() { grep -qsiE "$1" "$desk/mail.all" && grep -qsiE "$1" "$desk/hook.all"; }
arrives() { # PATTERN
	until_true 2400 "mail and hook say: $1" has_arrived "$1"
	echo "seen: $what: '$1' had arrived after $(elapsed) s"
}
# The alarm about the restart may come after that one.
is_well() { sed -n '/node1 is down/,$p' "$desk/hook.all" | grep '"kind": *"well"'; }

# It is the one that speaks for all, and just then nobody takes messages.
speaker_killed() {
	equip
	mark "node1 is killed"
	echo '451 not now' >"$desk/refuse"
	cut_power node1
	until_true 1500 "node2 could not deliver" on node2 'ringctl alarm | grep "says why"'
	rm "$desk/refuse"
	arrives 'node1 is down'
	mark "node1 is back"
	node1_returns
	until_true 3000 "all is said to be well" is_well
	arrives 'node1.* restarted without a shutdown'
	grep '^Subject' "$desk/mail.all" | sed 's/^/seen: /'
}

ups() { on node1 "printf 'ups.status: %s\nbattery.charge: %s\n' '$1' $2 >/etc/nut/ups.dev && sync"; } # STATUS CHARGE
nothing_moved() {
	local k
	for k in 1 2 3; do is_at r$k node$k || fail "r$k has moved"; done
}

# The dummy cuts no power, so the test does.
mains_long() {
	equip
	all_have 'journalctl -q -n 1 --cursor-file /var/tmp/before' >/dev/null
	mark "the mains fail for long"
	all_have 'kill -RTMIN+20 1' # systemd tells the console what it does
	ups OB 10
	for node in $nodes; do until_true 900 "$node waits for the end" has_ended "$node"; done
	echo "seen: $what: all nodes were down after $(elapsed) s"
	for node in $nodes; do cut_power "$node"; done
	for node in $nodes; do start_node "$node"; done
	until_true 900 "all are in Pacemaker" joined node1 "$nodes"
	until_true 900 "the cluster waits for the mains" status_matches node1 'no guest starts before the mains'
	ups OL 20
	until_true 300 "the cluster waits for the battery" status_matches node2 'it has 20 % of 30'
	all_have 'ringctl care && ! grep /srv/r /proc/mounts' || fail "a volume is in use"
	mark "the battery is charged"
	ups OL 40
	until_true 900 "all guests answer" all_answer
	slack=100000 judge
	nothing_moved
	all_lack 'journalctl --cursor-file /var/tmp/before -t pacemaker-fenced -t sbd' '[Rr]e(questing|booting)' || fail "a node was fenced"
	arrives 'the mains have failed'
	mend
}
has_ended() { grep -aq 'Reached target.*\(poweroff\|Power Off\)' "$dir/$1.console"; }

needs python3
debian=off scenario "$@"
