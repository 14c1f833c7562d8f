#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl volumes fence, DRBD's handler, on captured trees of node1 of three (home of r1, whose standby is node3), with
# tools of Pacemaker that only pretend: its exit status, which DRBD goes by, and whom it asked.
set -eu
. tests/fake/cluster.sh

export TREE="$tmp/root"
# The configuration has at most one claim: the file "holder".
cat >bin/cibadmin <<'END'
#!/bin/sh
[ ! -e "$TREE/../deaf" ] || { echo >"$TREE/../unheard"; exit 102; }
for last; do :; done
[ ! -e "$TREE/../cut-off-$last" ] || exit 102
echo "cibadmin $1" >>"$TREE/../asked"
case $1 in
--create)
	read -r xml || :
	[ ! -e "$TREE/../holder" ] || exit 108
	echo "$xml" >"$TREE/../holder"
	mkdir -p "$TREE/var/lib/pacemaker/cib"
	echo "<cib>$xml</cib>" >"$TREE/var/lib/pacemaker/cib/cib.xml" ;;
--query) cat "$TREE/../holder" 2>/dev/null || exit 105 ;;
esac
END
cat >bin/crm_mon <<'END'
#!/bin/sh
echo crm_mon >>"$TREE/../asked"
cat "$TREE/../crm_mon.xml"
END
cat >bin/journalctl <<'END'
#!/bin/sh
echo journalctl >>"$TREE/../asked"
END
chmod +x bin/*

drbd() { # STATE-OF-R1
	put root/proc/drbd <<-END
		version: 8.4.11 (api:1/proto:86-101)
		 0: $1 C r-----
		 1: cs:Connected ro:Secondary/Primary ds:UpToDate/UpToDate C r-----
	END
}
ring=8
quorum() { # YES-OR-NO MEMBER...: a new membership each time
	ring=$((ring + 1))
	{
		printf 'Quorum information\n---\nRing ID:          1.%s\nQuorate:          %s\n\n' $ring "$1"
		printf 'Membership information\n---\n    Nodeid      Votes Name\n'
		shift
		printf '         %s          1 node\n' "$@"
	} | put root/captured/corosync-quorumtool
}
nodes() { # ONLINE-OF-NODE2 ONLINE-OF-NODE3 UNCLEAN-ARE-BOTH: for Pacemaker
	cat >crm_mon.xml <<-END
		<pacemaker-result><summary><current_dc present="true" with_quorum="true"/></summary><nodes>
		<node name="node1" online="true" pending="false" unclean="false"/>
		<node name="node2" online="$1" pending="false" unclean="$3"/>
		<node name="node3" online="$2" pending="false" unclean="$3"/>
		</nodes><resources/><status code="0"/></pacemaker-result>
	END
}
claimed_by() { # NODE
	echo "<rsc_location id=\"ringlet-fence-r1\"><rule><expression value=\"$1\"/></rule></rsc_location>" >holder
}
# shellcheck disable=SC2120 # most have no further lines
capture() { # [LINES-OF-THE-PROFILE]
	rm -rf root holder asked cut-off-*
	captured_plan root 1 00000000-0000-4000-8000-000000000001 "${1-}"
	line root/proc/net/unix "0000000000000000: 00000002 00000000 00010000 0001 01  9021 @quorum"
	drbd "cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown"
	quorum Yes 1 2
	nodes true false false
}
fence() { # STATUS ASKED...: once each, in this order
	ends "$1" "$ringctl" volumes fence r1 --root root
	shift
	[ "$(tr '\n' ',' <asked)" = "$*" ] || fail "asked: $(cat asked)"
}
start_handler() {
	: >asked
	"$ringctl" volumes fence r1 --root root >said 2>&1 &
	handler=$!
	trap 'kill $handler 2>/dev/null || :' EXIT
}
handler_ends() { # STATUS WHEN
	status=0
	wait "$handler" || status=$?
	trap - EXIT
	[ $status -eq "$1" ] || fail "exit status $status after $2: $(cat said)"
}
asked_in_vain() { [ "$(grep -c crm_mon asked)" -ge 4 ] || ! kill -0 "$handler"; }
fence_later() { # it will have to wait: goes on once it has asked Pacemaker four times
	start_handler
	await "it asks again and again" asked_in_vain
}
apart="cs:WFConnection ro:Secondary/Unknown"
# Who has joined; the claim, which outranks older configurations; and each who has joined is asked whether it has it.
claim="crm_mon,cibadmin --create,cibadmin --modify,"
known="crm_mon,cibadmin --query,cibadmin --query,"

# The standby died: claimed, and on it goes.
test_standby_died() {
	capture
	fence 4 "$claim$known"
	grep -q 'operation="ne" value="node1"' holder || fail "the claim: $(cat holder)"
}

# It died before, and was claimed then.
test_claimed_before() {
	capture
	claimed_by node1
	line root/var/lib/pacemaker/cib/cib.xml '<cib><expression id="ringlet-fence-r1-node" operation="ne" value="node1"/></cib>'
	fence 4 "${claim}cibadmin --query,$known"
}

# The other one has the good copy: a primary stays frozen, another half outdates itself.
test_claimed_by_peer() {
	capture
	claimed_by node3
	fence 1 "${claim}cibadmin --query,"
	drbd "$apart ds:UpToDate/DUnknown"
	rm asked
	fence 6 "${claim}cibadmin --query,"
}

# This node has stood still, and r1 was taken over meanwhile.
test_taken_over() {
	capture
	claimed_by node3
	quorum Yes 1 2 3
	nodes true true false
	both=$(printf '<resource id="r1-drbd" role="Promoted" active="true"><node name="%s"/></resource>' node1 node3)
	sed -i "s|<resources/>|<resources><clone multi_state=\"true\">$both</clone></resources>|" crm_mon.xml
	: >root/proc/sysrq-trigger
	fence 1 "${claim}cibadmin --query,journalctl,"
	[ "$(cat root/proc/sysrq-trigger)" = b ] || fail "it does not reset itself"
}

# Only DRBD's connection is gone: the standby knows of the claim, too.
test_connection_lost() {
	capture
	quorum Yes 1 2 3
	nodes true true false
	fence 4 "$claim${known}cibadmin --query,"
}

# It does not answer, so it or this node was cut off a moment ago: the claim counts in the next membership.
test_peer_cut_off() {
	capture
	quorum Yes 1 2 3
	nodes true true false
	touch cut-off-node3
	fence_later
	kill -0 $handler || fail "it went on before the others knew of the claim: $(cat said)"
	quorum Yes 1 2
	nodes true false false
	handler_ends 4 "node3 had left"
}

# It votes with node2, whose Pacemaker has not started: a claim would lie on this node alone.
test_voter_not_joined() {
	capture
	nodes false false false
	fence_later
	kill -0 $handler || fail "it did not wait for node2: $(cat said)"
	! grep -q cibadmin asked || fail "claimed before node2 has joined: $(cat asked)"
	nodes true false false
	handler_ends 4 "node2 had joined"
}

# Pacemaker is not running: it is asked again and again.
test_no_pacemaker() {
	capture
	touch deaf
	start_handler
	await "it asks Pacemaker" test -e unheard
	kill -0 $handler || fail "it did not wait for Pacemaker: $(cat said)"
	rm deaf
	handler_ends 4 "Pacemaker was there again"
}

test_take_over() {
	capture
	drbd "$apart ds:UpToDate/DUnknown"
	fence 4 "$claim$known"
}

test_after_all_were_off() {
	capture
	drbd "$apart ds:Consistent/DUnknown"
	fence 4 "$claim$known"
}

# Switched on one after the other: node2 makes the majority before its Pacemaker starts, which alone knows that node3 has claimed it.
test_one_after_the_other() {
	capture
	nodes false false false
	drbd "$apart ds:Consistent/DUnknown"
	fence_later
	! grep -q cibadmin asked || fail "claimed before node2 has joined: $(cat asked)"
	kill -0 $handler || fail "it did not wait for node2: $(cat said)"
	claimed_by node3
	nodes true false false
	handler_ends 6 "node2 came with the claim of node3"
}

# Where most nodes have joined, one more whose Pacemaker does not start holds up nothing.
test_most_have_joined() {
	capture
	quorum Yes 1 2 3
	drbd "$apart ds:Consistent/DUnknown"
	fence 4 "$claim$known"
}

# The connection is back before an answer was found.
test_connection_back() {
	capture
	drbd "cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate"
	: >asked
	fence 1
}

# It is this node that was cut off: it waits, and claims nothing, until it has a majority again. Pipes show each of its looks.
answer=root/captured/corosync-quorumtool
finds_minority() { # FILE: takes the place of the pipe
	# shellcheck disable=SC2016 # that shell expands them
	timeout 300 sh -c 'exec >"$0" && mv "$1" "$0" && cat minority' $answer "$1" || fail "it did not wait for quorum: $(cat said)"
}
test_no_quorum() {
	capture
	quorum No 1 && mv $answer minority
	quorum Yes 1 2 && mv $answer majority
	mkfifo $answer second third
	start_handler
	finds_minority second
	finds_minority third
	[ ! -s asked ] || fail "without quorum it asked: $(cat asked)"
	finds_minority majority
	handler_ends 4 "quorum came back"
}

cat >bin/drbdadm <<'END'
#!/bin/sh
echo "drbdadm $*" >>"$TREE/../asked"
END
cat >bin/corosync-quorumtool <<'END'
#!/bin/sh
cat "$TREE/captured/corosync-quorumtool"
END
chmod +x bin/*
care() { # ASKED...
	: >asked
	"$ringctl" care --root root >said 2>&1 || fail "care: $(cat said)"
	[ "$(tr '\n' ',' <asked)" = "$*" ] || fail "care asked: $(cat asked)"
}

# ringctl care: a claim is lifted when both halves are up to date, by the node that has the volume; not before.
test_care_lifts_claim() {
	capture
	line root/var/lib/pacemaker/cib/cib.xml '<cib><rsc_location id="ringlet-fence-r1"/></cib>'
	care ''
	drbd "cs:SyncSource ro:Primary/Secondary ds:UpToDate/Inconsistent"
	care ''
	drbd "cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate"
	care cibadmin --delete,
	grep -q "r1: both replicas are up to date again" said || fail "care said: $(cat said)"
	put root/var/lib/ringlet/births/r1 </dev/null
	care ''
	# Also by two nodes without fencing, which have it from a third node that died and was removed.
	rm root/var/lib/ringlet/births/r1
	sed -i '/^\[node node3\]/,+1d' root/etc/ringlet/profile.conf
	care cibadmin --delete,
}

# This node has stood still, and DRBD has not yet noticed that node3 has taken over: that claim stays.
test_care_keeps_peers_claim() {
	capture
	line root/var/lib/pacemaker/cib/cib.xml '<cib><rsc_location id="ringlet-fence-r1"><expression id="ringlet-fence-r1-node" value="node3"/></rsc_location></cib>'
	drbd "cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate"
	care ''
	drbd "cs:Connected ro:Secondary/Secondary ds:UpToDate/UpToDate"
	care cibadmin --delete,
}

# The other half has lost its disk, and the connection never broke: nobody was asked, so the volume is claimed now, once, and
# until the resync is over.
test_care_peer_diskless() {
	capture
	drbd "cs:Connected ro:Primary/Secondary ds:UpToDate/Diskless"
	quorum No 1
	care ''
	quorum Yes 1 2 3
	care cibadmin --create,cibadmin --modify,
	grep -q 'operation="ne" value="node1"' holder || fail "the claim: $(cat holder)"
	care ''
	drbd "cs:SyncSource ro:Primary/Secondary ds:UpToDate/Inconsistent"
	care ''
	drbd "cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate"
	care cibadmin --delete,
}

# This replica has lost its disk while it is in use: the other one gets the claim, as soon as that cannot demote this one.
test_care_diskless() {
	capture
	drbd "cs:Connected ro:Primary/Secondary ds:Diskless/UpToDate"
	care crm_mon,
	sed -i 's,<resources/>,&<node_attributes><node name="node1"><attribute name="master-r1-drbd" value="9999"/></node></node_attributes>,' crm_mon.xml
	care crm_mon,cibadmin --create,cibadmin --modify,
	grep -q 'operation="ne" value="node3".*"master-r1-drbd" operation="ne" value="9999"' holder || fail "the claim: $(cat holder)"
	care ''
	# Also if this node still has one, from a resync that had just ended.
	sed -i s/node3/node1/ root/var/lib/pacemaker/cib/cib.xml
	care crm_mon,cibadmin --create,cibadmin --replace,cibadmin --modify,
}

# The disks with the only good copy are gone, and blank ones are filled from an older half: that is noted, once.
test_care_notes_older_half() {
	capture
	echo '<cib><rsc_location id="ringlet-fence-r1"><expression id="ringlet-fence-r1-node" value="node3"/></rsc_location></cib>' |
		put root/var/lib/pacemaker/cib/cib.xml
	mkdir -p root/var/lib/ringlet
	drbd "cs:SyncTarget ro:Secondary/Secondary ds:Inconsistent/UpToDate"
	care ''
	[ ! -e root/var/lib/ringlet/older ] || fail "noted, though the good copy is that of node3: $(cat root/var/lib/ringlet/older)"
	sed -i s/node3/node1/ root/var/lib/pacemaker/cib/cib.xml
	drbd "cs:WFSyncUUID ro:Secondary/Secondary ds:Inconsistent/UpToDate"
	care ''
	[ ! -e root/var/lib/ringlet/older ] || fail "noted, though the older half may still refuse"
	drbd "cs:SyncTarget ro:Secondary/Secondary ds:Inconsistent/UpToDate"
	care ''
	care ''
	grep -q "^volume-rolled-back.r1..r1 went back to the older replica of node3 on 20..-..-..: " root/var/lib/ringlet/older || fail "not noted: $(cat said)"
	[ "$(wc -l <root/var/lib/ringlet/older)" -eq 1 ] || fail "noted twice: $(cat root/var/lib/ringlet/older)"
}

# One that stayed frozen goes on when there is an answer.
test_care_resumes() {
	capture
	drbd "cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown"
	sed -i 's,DUnknown C r-----,DUnknown C s-----,' root/proc/drbd
	care "$claim${known}drbdadm resume-io r1,"
	# That takes its time, and the peer of the other volume, up to date before, is lost meanwhile: its claim stays.
	cp bin/drbdadm drbdadm
	# shellcheck disable=SC2016 # it is for the played drbdadm
	echo 'sed -i "/^ 1:/s/.*/ 1: cs:WFConnection ro:Primary\/Unknown ds:UpToDate\/DUnknown C r-----/" "$TREE/proc/drbd"' >>bin/drbdadm
	sed -i '/^ 1:/s,Secondary/Primary,Primary/Secondary,' root/proc/drbd
	echo '<rsc_location id="ringlet-fence-r2"/>' >>root/var/lib/pacemaker/cib/cib.xml
	care "${claim}cibadmin --query,${known}drbdadm resume-io r1,"
}

# It attaches nothing, for it cannot know whether the peer is just failing at the same block (volume-restart.sh).
test_care_attaches_nothing() {
	capture
	drbd "cs:Connected ro:Primary/Secondary ds:Diskless/UpToDate"
	mkdir -p root/dev/md root/sys/block/md125/md
	ln -s ../md125 root/dev/md/own
	line root/sys/block/md125/md/level raid10
	line root/sys/block/md125/md/raid_disks 4
	line root/sys/block/md125/md/degraded 0
	care crm_mon,
}

# Two nodes with equal votes: the other one has to be fenced.
test_two_nodes() {
	capture
	cat >root/etc/ringlet/profile.conf <<-END
		[cluster]
		name = demo
		network = 192.0.2.0/24
		ssh-key = ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIK0wmN/Cr3JXqmLW7u+g9pTh+wyqDHpSQEIQczXkVx9q admin
		[node node1]
		address = 192.0.2.1
		ipmi = 192.0.2.101
		ipmi-user = admin
		[node node2]
		address = 192.0.2.2
		ipmi = 192.0.2.102
		ipmi-user = admin
	END
	quorum Yes 1
	nodes false false true
	fence_later
	kill -0 $handler || fail "it did not wait until the other one was fenced: $(cat said)"
	nodes false false false
	handler_ends 7 "the other one was fenced"
	# The same after a start: the other one is no member, so nobody is waited for.
	drbd "$apart ds:Consistent/DUnknown"
	rm asked holder
	fence 7 "${claim}crm_mon,cibadmin --query,"
}

# A quorum device's vote is no copy of the configuration: a half that may be the older one is not claimed on it alone.
test_quorum_device() {
	capture
	cp root/etc/ringlet/profile.conf three.conf
	awk '/node3/ {exit} {print}' three.conf >root/etc/ringlet/profile.conf
	printf '[ha]\nquorum-device = 192.0.2.9\n' >>root/etc/ringlet/profile.conf
	quorum Yes 1
	nodes false false false
	drbd "$apart ds:Consistent/DUnknown"
	fence_later
	! grep -q cibadmin asked || fail "claimed on the vote of a quorum device: $(cat asked)"
	kill $handler || fail "it did not wait for the other node: $(cat said)"
	[ "$(grep -c crm_mon asked)" -ge 4 ] || fail "it did not ask who has joined: $(cat asked)"
	wait $handler 2>/dev/null || true
	trap - EXIT
	# What was in use here until now is the newest, and is claimed.
	drbd "$apart ds:UpToDate/DUnknown"
	rm asked
	fence 4 "${claim}crm_mon,cibadmin --query,"
}

# Four nodes. node2 and node4 have gone on alone, and claimed r1. After a power cut, node2 votes with node1 and node3, and dies
# before its Pacemaker has told them. The tie breaker leaves them their quorum.
test_tie_breaker() {
	capture
	printf '[node node4]\naddress = 192.0.2.44\n' >>root/etc/ringlet/profile.conf
	quorum Yes 1 3
	nodes false true false
	drbd "$apart ds:Consistent/DUnknown"
	fence_later
	! grep -q cibadmin asked || fail "claimed by half of the nodes: $(cat asked)"
	kill $handler || fail "it did not wait for a third node: $(cat said)"
	wait $handler 2>/dev/null || true
	trap - EXIT
	# A half that has just lost the other one fails over.
	drbd "$apart ds:UpToDate/DUnknown"
	rm asked
	fence 4 "$claim$known"
}

# What is no answer must not be one of DRBD's: 3 would call the peer's half worthless.
test_no_answer() {
	capture
	rm root/etc/ringlet/node.ini
	: >asked
	fence 1
	ends 1 env DRBD_RESOURCE=r9 "$ringctl" volumes fence --root nowhere
}

run_cases "$@"
