#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Things really break, and the alarms arrive at a mail server and a web hook on the LAN. The mains fail, as NUT's dummy says: for
# a moment, until the middle of the shutdown, and for long. Arguments: its functions.
dir=build/alarms
# shellcheck source=desk.sh
. "$(dirname "$0")/desk.sh"

equip() {
	[ ! -e "$desk/ready" ] || return 0
	tests/net/alarm-servers "$desk" "$desk_address" &
	pids+=($!)
	section alarm 'mail = admin@example.com' "server = $desk_address:2525" "hook = http://$desk_address:8080/" \
		"heartbeat = http://$desk_address:8080/ping"
	section ups 'node = node1' 'driver = dummy-ups' 'minutes = 1'
	# No guest may become overdue: a node that restarts brings today's date into a cluster that was saved days ago.
	section backup "to = sftp:nobody@$desk_address:/nothing" 'except = '{guest1,guest2,guest3,debian}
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
is_well() { tail -n +2 "$desk/hook" | jq -e '.kind == "well"'; }

broken() {
	equip
	mark "a disk is pulled, a cable is cut, and the server for backups is gone"
	"$ringlet" vm "$profile" node2 --dir "$dir" --medium none --pull 3
	unplug node2 to-node3
	unplug node3 to-node2
	on node1 systemctl start ringlet-backup.service
	arrives 'node2: disk 3 .*is missing'
	arrives 'cable to-node3 has no carrier'
	arrives 'could be backed up'
	plug node2 to-node3
	plug node3 to-node2
	another_disk node2 3
	until_true 60 "node2 sees a blank disk" on node2 'ringctl disk | grep blank'
	on node2 ringctl disk replace "$(on node2 ringctl disk --json | jq -r '.[] | select(.state == "blank").name')" ||
		fail "the disk is not replaced"
	judge
	mend
}

# It is the one that speaks for all, and just then nobody takes messages.
speaker_killed() {
	equip
	mark "node1 is killed"
	echo '451 not now' >"$desk/refuse"
	cut_power node1
	until_true 1500 "node2 could not deliver" on node2 'ringctl alarm | grep "says why"'
	rm "$desk/refuse"
	arrives 'node1 is not in the cluster'
	mark "node1 is back"
	node1_returns
	until_true 3000 "all is said to be well" is_well
	arrives 'node1.* restarted without a shutdown'
	grep '^Subject' "$desk/mail.all" | sed 's/^/seen: /'
}

# The sender cannot reach the LAN's servers, so another node delivers for it.
cut_off() {
	equip
	mark "node1 has no route to the servers"
	on node1 "ip rule add to $desk_address ipproto tcp dport 2525-8080 unreachable && ringctl alarm note 'sent by a neighbour'"
	arrives 'sent by a neighbour'
	until_true 300 "node1 has logged its helper" on node1 'journalctl -u ringlet-alarm | grep "by mail through node"'
	on node1 "ip rule del to $desk_address ipproto tcp dport 2525-8080 unreachable"
}

ups() { on node1 "printf 'ups.status: %s\nbattery.charge: %s\n' '$1' $2 >/etc/nut/ups.dev && sync"; } # STATUS CHARGE
boots() { all_have cat /proc/sys/kernel/random/boot_id; }
nothing_moved() {
	local k
	for k in 1 2 3; do is_at r$k node$k || fail "r$k has moved"; done
}

mains_short() {
	equip
	mark "the mains fail for a moment"
	ups OB 95
	until_true 60 "node1 counts the time" on node1 'grep -v "^0 " /run/ringlet/ups'
	says node2 'on battery' || fail "node2 does not know"
	ups OL 94
	until_true 60 "node1 has stopped counting" on node1 'grep "^0 " /run/ringlet/ups'
	slack=$others ran_on guest1 guest2 guest3 debian
}

mains_back() {
	local before
	equip
	before=$(boots)
	mark "the mains fail, and are back while the guests shut down"
	on node1 'pkill -STOP -f ^/usr/bin/qemu-system' # one of them takes its time
	ups 'OB LB' 50
	until_true 900 "guest2 is off" on node2 '! pgrep qemu-system'
	ups OL 50
	until_true 300 "the shutdown is called off" on node1 '! systemctl is-active ringlet-ups-off.service'
	on node1 'pkill -CONT -f ^/usr/bin/qemu-system'
	until_true 900 "guest2 was started again" starts_again guest2
	until_true 900 "all are healthy again" recovered
	until_true 900 "all guests answer" all_answer
	[ "$(boots)" = "$before" ] || fail "a node has restarted"
	nothing_moved
	slack=100000 judge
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
	until_true 900 "the cluster waits for the mains" says node1 'no guest starts before the mains'
	ups OL 20
	until_true 300 "the cluster waits for the battery" says node2 'it has 20 % of 30'
	all_have 'ringctl care && ! grep /srv/r /proc/mounts' || fail "a volume is in use"
	mark "the battery is charged"
	ups OL 40
	until_true 900 "all guests answer" all_answer
	slack=100000 judge
	nothing_moved
	all_have '! journalctl --cursor-file /var/tmp/before -t pacemaker-fenced -t sbd | grep -iE "requesting|rebooting"' || fail "a node was fenced"
	arrives 'the mains have failed'
	mend
}
has_ended() { grep -aq 'Reached target.*\(poweroff\|Power Off\)' "$dir/$1.console"; }

needs python3
scenario "$@"
