#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# A switch-over whose volume does not come into use on the other node, in the pretended cluster: everything is taken back,
# and what cannot be is said.
set -eu
hasty=yes
. tests/fake/cluster.sh
fake_pacemaker

# Its file system does not start on the other node: undoing everything. Guests that have gone ahead come back.
cluster ""
echo "r1-fs node3" >state/broken
run 1 drain <<'END'
r1: note: can run only on node3 while node1 is in maintenance
r2: note: can run only on node2 while node1 is in maintenance
r1: no estimate yet of the interruption; its guests will migrate live, and their disk I/O will block meanwhile
S  guests of r1 migrate live to node3
S  node1 takes no more volumes
          promoted on node3, not mounted yet
S  r1 moves from node1 to node3: FAILED: something has failed in Pacemaker (see crm_mon -1)
undoing everything
S  r1 is sent to node1
S  node1 may take volumes again
          waiting for Pacemaker to confirm
S  r1 moves from node3 to node1
S  r1 is no longer tied to one node
S  guests of r1 migrate back to node1
drain node1: undone, everything is back where it was
END
did <<'END'
systemd-run --quiet --wait --pipe --collect /usr/lib/ringlet/visit try r1 node3 db web
node1 ringlet-drain=soon
node1 ringlet-drain=1
r1 sent to node1
node1 ringlet-drain=
r1 sent nowhere
systemd-run --quiet --wait --pipe --collect /usr/lib/ringlet/visit back r1 node3 db web
END
uses r1 node1

# What cannot be taken back is said.
echo "node1 ringlet-drain=" >state/refuse
run 3 drain --shut-down --limit 10 <<'END'
r1: note: can run only on node3 while node1 is in maintenance
r2: note: can run only on node2 while node1 is in maintenance
r1: no estimate yet of the interruption; its guests will shut down and boot again
S  node1 takes no more volumes
          promoted on node3, not mounted yet
S  r1 moves from node1 to node3: FAILED: not done within 10 s: r1-fs is nowhere, vm-db is nowhere, vm-web is nowhere; scores of its replicas: node1 10000, node3 10000
undoing everything
S  r1 is sent to node1
S  node1 may take volumes again: FAILED: pacemaker: crm_attribute: exit status 76: Call failed: told so
          unmounted on node3 but still promoted there
S  r1 moves from node3 to node1: FAILED: not done within 10 s: r1-fs is nowhere, vm-db is nowhere, vm-web is nowhere; scores of its replicas: node1 10000, node3 10000
S  r1 is no longer tied to one node
drain node1: not completed; see above and the status
END

# A claim that has done its work does not hold a volume up. One that was made on the way, as the other node died, stays: it is
# what keeps the old half from being promoted.
cluster ""
claim r1 node1
: >state/frozen
: >log
cp node1/var/lib/pacemaker/cib/cib.xml claim
meanwhile <<'END'
if grep -q ringlet-drain=1 "$FAKE/log"; then
	rm "$state/at-each-look"
	mkdir -p "$state/cs" "$state/disk"
	echo WFConnection >"$state/cs/r1"
	echo DUnknown >"$state/disk/r1.node3"
	: >"$state/offline/node3"
	"$FAKE/bin/render"
	cp "$FAKE/claim" "$FAKE/node1/var/lib/pacemaker/cib/cib.xml"
fi
END
"$RINGCTL" drain --shut-down --limit 10 --root node1 >shown 2>&1 && fail "drained, though the other node has died: $(cat shown)"
grep -q 'undone' shown || fail "it did not end by undoing the drain: $(cat shown)"
[ ! -e state/at-each-look ] || fail "the other node has not died"
did <<'END'
claim of r1: --delete
node1 ringlet-drain=soon
node1 ringlet-drain=1
r1 sent to node1
node1 ringlet-drain=
r1 sent nowhere
END

# What fails elsewhere meanwhile is none of its business, however long it takes.
cluster ""
: >state/frozen
: >log
# Asked eight times it has waited for 14 s at least, and a failure of its own counts after 10.
meanwhile <<'END'
if grep -q ringlet-drain=1 "$FAKE/log"; then
	echo '<failure op_key="vm-mail_monitor_30000" node="node2" last-rc-change="now"/>' >"$state/failures"
	echo >>"$FAKE/looks"
	if [ "$(wc -l <"$FAKE/looks")" -eq 8 ]; then
		rm "$state/frozen" "$state/at-each-look"
		"$FAKE/bin/render"
	fi
fi
END
"$RINGCTL" drain --root node1 >shown 2>&1 || fail "another guest's failure: $(cat shown)"
[ ! -e state/at-each-look ] || fail "it did not wait"
uses r1 node3
