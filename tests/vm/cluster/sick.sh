#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Nodes and guests that are sick, not dead. Arguments: the functions below.
# shellcheck disable=SC2016 # it is the nodes that expand it
dir=build/sick
# shellcheck source=../lib/lib.sh
. "$(dirname "$0")/../lib/lib.sh"
# shellcheck source=../lib/scenario.sh
. tests/vm/lib/scenario.sh
# shellcheck source=../lib/failures.sh
. tests/vm/lib/failures.sh

names() { on "$1" ringctl status --brief | grep -E "$2" || [ "${PIPESTATUS[1]}" = 0 ]; } # NODE PATTERN
logged_at() { on "$1" "journalctl -q -o short-unix -g '$2' -n 1" | grep -o '^[0-9]*'; }  # NODE PATTERN: the last time

volume_hangs() {
	local hung named
	off_at_a_reset node1
	mark "r1 hangs on node1"
	hung=$(with_array node1 own 'cat ../size >suspend_hi && date +%s')
	until_true 300 "node2 says that r1 hangs" names node2 'r1 hangs on node1'
	named=$(($(logged_at node1 'Setting ringlet-stalled-r1') - hung))
	echo "seen: $what: it was named after $named s"
	((named <= 60)) || fail "that is more than a minute"
	r1_guests_restart
	echo "seen: $what: guest1 ran again after $(elapsed) s"
	at_most "$(elapsed)" 300 || fail "that is more than five minutes"
	is_off node1 || fail "node1 was not reset"
	is_at r1 node3 || fail "r1 is not on node3"
	all_write
	blocked=270 judge guest1 "$failover"
}

# Guests go where the LAN is, although the port keeps its carrier.
lan_deaf() {
	mark "node1's LAN passes nothing"
	mv "$dir/lan1.switch" "$dir/deaf"
	r1_guests_restart
	is_at r1 node3 || fail "r1 is not on node3"
	on node3 "ssh node1-ring ringctl status --brief | grep 'lan0 has a link, but nobody answers'" || fail "node1 does not say why"
	judge guest1 "$switchover"
	mv "$dir/deaf" "$dir/lan1.switch"
	until_true 300 "node1 has its LAN again" has_attribute node1 ethmonitor-lan0 1
	mend
}

# A guest with a blank disk ignores its power button. The coordinator's death would end any wait, so another node is to die. The
# guest is on the node that has no part in that failover.
create_slow_guest() {
	coordinator=$(on node2 crmadmin -q -D) victim=node1 holder=node2
	[ "$coordinator" != node1 ] || victim=node3 holder=node1
	on $holder 'ringctl guest create slow --memory 32M --disk 1M --firmware bios --headless &&
		ringctl guest set slow --shutdown-timeout 900' || fail "there is no slow guest"
}
fails_over_at_once() {
	local waited
	cut_power "$victim"
	until_true 600 "its guest answers from elsewhere" starts_again "guest${victim#node}"
	waited=$(($(logged_at "$coordinator" 'Requesting fencing') - $(logged_at "$coordinator" 'A new membership.*left')))
	echo "seen: $what: fencing began $waited s after the node was missed"
	((waited <= 10)) || fail "the failover has waited"
}
slow_guest() {
	create_slow_guest
	mark "a guest ignores its power button"
	on $holder ringctl guest set slow --shutdown-timeout 10
	on $holder ringctl guest stop slow && fail "its plug was pulled"
	until_true 120 "Pacemaker has it back" on $holder 'crm_resource --locate --resource vm-slow | grep "is running on"'
	on $holder 'ringctl guest start slow && ringctl guest set slow --shutdown-timeout 900 && ringctl guest stop slow --no-wait'
	until_true 120 "its stop has begun" on $holder 'grep -qa stop /run/ringlet/work-r?/slow'
	mark "$victim is killed while a guest shuts down"
	fails_over_at_once
	on $holder virsh domstate slow | grep -x running || fail "the slow guest did not get its time"
	on $holder ringctl guest stop slow --force || fail "it cannot be powered off"
	judge "guest${victim#node}" "$failover"
}
slow_drain() {
	create_slow_guest
	mark "$victim is killed while a volume waits for a guest"
	on $holder systemd-run --unit drain ringctl drain --shut-down
	until_true 120 "the unmount waits" on $holder 'pgrep -f "^ringctl agent finish"'
	fails_over_at_once
	logged_at $holder 'slow was powered off, because' || fail "the journal does not say why"
	on $holder 'systemctl kill -s KILL drain; ringctl undrain'
	all_write
	slack=$failover judge
}

# --- guests that would not survive a failover -------------------------------------------------------

# This one and the next ask node2, which has no replica of those guests.
paused() {
	on node1 virsh suspend guest1 || fail "guest1 is not paused"
	until_true 300 "status names the paused guest" names node2 'guest guest1 is paused by a command'
	on node1 virsh resume guest1 || fail "guest1 did not stay paused"
	until_true 300 "all are healthy" all_healthy
}

stranded() {
	on node1 ip link add br7 up type bridge || fail "node1 has no br7"
	import_guest guest4 node1 192.168.2.154 '' '--bridge br7'
	until_true 600 "status names the guest" names node2 'guest guest4 would not start on node3, which has no bridge br7'
	status_has node2 '.can_lose.text | test("except node1: guest guest4 needs node1")' || fail "node1 is said to be dispensable"
	fails_on node1 ringctl drain --plan || fail "node1 could be drained"
	on node3 ip link add br7 up type bridge || fail "node3 has no br7"
	until_true 300 "all are healthy" all_healthy
}

definitions() {
	local words
	on node1 "cp /srv/r1/guests/guest1/domain.xml /run && sed -i 's|</devices>|</device>|' /srv/r1/guests/guest1/domain.xml"
	on node2 "cp /srv/r2/guests/guest2/domain.xml /run && sed -i \"s/bus='virtio'/bus='vitrio'/\" /srv/r2/guests/guest2/domain.xml"
	on node3 virsh snapshot-create-as guest3 before --disk-only --no-metadata
	for words in 'guest1 would not start again' 'guest2 would not start again, because libvirt.*vitrio' 'guest3 writes to a disk'; do
		until_true 300 "node1 says: $words" names node1 "$words"
	done
	on node3 "ringctl guest snapshot guest3 now 2>&1 | grep 'writes to a disk'" || fail "a snapshot takes the old disk"
	on node3 virsh blockcommit guest3 vda --active --pivot
	on node1 cp /run/domain.xml /srv/r1/guests/guest1/
	on node2 cp /run/domain.xml /srv/r2/guests/guest2/
	on node3 'ringctl guest create w11 --memory 128M --disk 1M --windows --firmware secure --tpm --emulate && virsh suspend w11 &&
		sleep 1 && touch /srv/r3/guests/w11/domain.xml && ringctl care' || fail "there is no guest with UEFI and a TPM"
	output_lacks node3 'crm_mon -1 -A' unfit-w11 || fail "its good definition is taken for a bad one"
	on node3 ringctl guest stop w11 --force
	until_true 300 "all are healthy" all_healthy
}

debian=off scenario "$@"
