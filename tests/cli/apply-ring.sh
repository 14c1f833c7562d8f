#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Three pretended nodes become two, and three again. Each time they have the files of new ones, and Pacemaker's own tools have made
# the configuration of a new cluster of the old one. tests/unit/test_apply_ring.c has the other sizes, and the cuts.
set -eu
tests/needs cibadmin crm_attribute || exit
hasty=yes
. tests/fake/cluster.sh
fake_systems crm_mon crmadmin crm_attribute nc ip networkctl drbdsetup drbdmeta wipefs umount
three_nodes me
cp c.conf three.conf
for node in node1 node2 node3; do
	mkdir -p $node/dev/md $node/srv/r3/guests
	ln -s ../md126 $node/dev/md/own
	ln -s ../md125 $node/dev/md/copy
	printf '%s\n' 'major minor  #blocks  name' '' '   9  126  1048576 md126' '   9  125  1048576 md125' ' 147  0  1048508 drbd0' \
		>$node/proc/partitions
	printf '%s\n' 'version: 8.4.11 (api:1/proto:86-101)' ' 0: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----' \
		>$node/proc/drbd
done
sed -i 's/"nodes": \[/&{}, {}, {"ring_reachable": true}, /' state/status.node1

run() { # STATUS WORDS OPTION...: it says them
	wanted=$1 words=$2
	shift 2
	: >log
	ends "$wanted" "$ringlet" apply c.conf --ssh-config none "$@"
	says "$words"
}
elements() { sed 1d "$1" | grep -o '<[^/].*' | sort; }
as_new() {
	rm -r out
	succeeds "$ringlet" iso c.conf -o out --base base.iso
	for node; do
		plan_of "out/c-$node.iso"
		find "$node/etc" -type d -empty -delete
		for folder in etc root; do diff -r --no-dereference -x history.json plan/root/$folder "$node/$folder" || fail "$node has other files"; done
		[ -z "$(find "$node/var/lib/ringlet" -mindepth 1)" ] || fail "left behind: $(find "$node/var/lib/ringlet")"
	done
	elements cib.xml >live
	elements node1/etc/ringlet/cib.xml | diff - live || fail "Pacemaker has another configuration"
}

sed -i '/^\[node node2\]/,+1d' c.conf
run 1 'add or remove the last node'
sed '/^\[node node3\]/,$d' three.conf >c.conf
mkdir node3/srv/r3/iso
touch node3/srv/r3/.ringlet node3/srv/r3/iso/w.iso
run 1 'on node3: /srv/r3 is not empty: it has /srv/r3/iso/w.iso'
[ ! -s log ] || fail "a refusal has changed something: $(cat log)"
rm node3/srv/r3/iso/w.iso

# A plug that was moved is no reason to wait, and a constraint on the volume that ends goes with it.
cp state/status.node2 healthy
echo '{"healthy": false, "findings": [{"code": "cable-down", "urgency": "warning", "text": "no carrier"}]}' >state/status.node2
run 0 '"unplug the port of node3 whose cable leads to node2, and put that plug into node1"' --plan --json
cp healthy state/status.node2
CIB_file=cib.xml /usr/sbin/cibadmin --create --scope constraints \
	--xml-text '<rsc_location id="ringlet-fence-r3" rsc="r3-clone" node="node3" score="-INFINITY"/>'
run 0 'The disks of node3 still have data'
as_new node1 node2
if ls node3/etc/drbd.d/*.res node3/etc/corosync/corosync.conf 2>/dev/null; then fail "node3 could still join"; fi

cp three.conf c.conf
touch node3/etc/drbd.d/r3.res
run 1 'has an old r3 from an earlier time' --take-back
rm node3/etc/drbd.d/r3.res
sed -i 's/1048576 md125/1048572 md125/' node3/proc/partitions
run 1 'Give it larger disks first'
sed -i 's/1048572/1048576/' node3/proc/partitions
echo 'wipefs --all /dev/md/own' >state/refuse
run 3 'none fails over until this change has ended'
"$RINGCTL" status --root node2 | grep -q 'a node is being added or removed' || fail "the status does not say so"
rm state/refuse

# A sync that stands still is given up after 15 minutes, or 180 polls. One that crawls for longer is awaited.
cp node1/proc/drbd synced
syncs() { # KIB-PER-POLL: of 16 TB. The first begins with the new ring. After 200 polls it is complete
	: >polls
	on_ssh <<-END
		if [ "\$NODE" = node1 ] && { [ $1 != 0 ] || grep -q 'gives all nodes the new ring' "$tmp/said"; }; then
			echo >>"$tmp/polls" && polls=\$(wc -l <"$tmp/polls")
			sed "s/Connected/SyncSource/; s,/UpToDate,/Inconsistent,; 2a\\  lo:0 oos:\$((16000000000 - $1 * polls))" \\
				"$tmp/synced" >"$tmp/node1/proc/drbd"
			[ \$polls -lt 200 ] || cp "$tmp/synced" "$tmp/node1/proc/drbd"
		fi
	END
}
syncs 0
run 3 'r1 is not being copied to node3 (SyncSource)'
syncs 4
run 0 'done; the cluster is healthy'
[ "$(wc -l <polls)" -ge 200 ] || fail "the sync was not awaited"
rm on-ssh
as_new node1 node2 node3
grep -q 'admin_epoch="2"' cib.xml || fail "the configuration of node3 might have won"
run 0 'are as the profile says'
