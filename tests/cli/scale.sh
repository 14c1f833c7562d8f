#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What must not grow with the cluster, its age or its dead nodes, by the number of calls; and the highest number of guests.
# shellcheck disable=SC2016 # played programs expand their own words
set -eu
tests/needs jq qemu-img || exit
. tests/fake/cluster.sh
fake_node
on_node1() { "$ringctl" "$@" --root "$tmp/root"; }
create() { on_node1 guest create "$@" --memory 64M --disk 1M --emulate; }
pacemaker_has() { # COUNT: the guests g1 ... on r2, which node2 has in use
	for i in $(seq "$1"); do
		echo "<primitive id='vm-g$i' provider='ringlet' type='guest'><instance_attributes><nvpair name='name' value='g$i'/>
			<nvpair name='volume' value='r2'/></instance_attributes></primitive>"
	done >resources
	play cibadmin 'echo cibadmin >>"$FAKE/calls"; [ "$1" != --query ] ||
		echo "<configuration><resources>$(cat "$FAKE/resources")</resources><constraints/></configuration>"'
	play crm_mon <<-'END'
		echo crm_mon >>"$FAKE/calls"
		echo '<pacemaker-result><nodes/><resources><clone multi_state="true"><resource id="r2-drbd" role="Promoted">
			<node name="node2"/></resource></clone></resources><status code="0"/></pacemaker-result>'
	END
}

# ssh takes the first value of an option.
test_dead_node() {
	on_ssh 'first=${options#*ConnectTimeout=}; echo "$NODE ${first%% *}" >>"$FAKE/waits"; exit 255'
	waits() { : >waits && ends "$1" on_node1 "${@:2}" && sort -u waits | xargs; }
	equals "$(waits 0 guest list)" 'node2 5 node3 5' 'without Corosync'
	line root/proc/net/unix '0: 2 0 1 1 1 9021 @quorum'
	printf 'Quorum information\nMembership information\n 1 1 node1\n 2 1 node2\n' | put root/captured/corosync-quorumtool
	equals "$(waits 0 guest list)" 'node2 5 node3 1'
	equals "$(waits 1 tasks)" 'node2 5 node3 1'
}

test_many_guests_are_found_at_once() {
	pacemaker_has 9
	on_ssh 'echo ssh >>"$FAKE/calls"; exit'
	succeeds on_node1 guest stop g{1..9}
	equals "$(xargs <calls)" 'cibadmin crm_mon ssh'
}

test_highest_number() {
	local full='a cluster can have 200 guests, and this one has 200; remove at least 1 first'
	pacemaker_has 199
	succeeds create web
	pacemaker_has 200
	qemu-img create -q -f qcow2 disk.qcow2 1M
	refused "$full" create db
	refused "$full" create db --plan
	refused "$full" on_node1 guest import db disk.qcow2 --memory 64M
	refused "$full" on_node1 guest clone web db
	refused "$full" on_node1 guest adopt db
	play rsync ': >"$FAKE/copied"'
	refused "$full" on_node1 guest import db disk.qcow2 --memory 64M --volume r2
	equals "$(ls -A $guests)" web
	[ ! -e copied ] || fail "the disk was copied"
	pacemaker_has 230
	play crm_resource ''
	succeeds on_node1 guest rename web db
}

# The first segment has an event of now, so that the list shows whether it was read.
test_old_events_are_not_read() {
	segment() { line "root/var/lib/ringlet/events/health-$1-00000001.jsonl" "{\"time\":$(date +%s),\"kind\":\"node\",\"text\":\"$2\"}"; }
	segment 1-1000-0 old
	segment 1-2000-1 last
	segment 2-1000-0 'before the clock was set back'
	segment 2-1001-1 next
	succeeds on_node1 events --json
	json_is '[.events[].text] | sort' '["before the clock was set back","last","next"]'
	succeeds on_node1 events OLD --json
	json_is '[.events[].text]' '["old"]'
}
run_cases "$@"
