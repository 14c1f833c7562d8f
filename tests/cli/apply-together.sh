#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Two pretended nodes without fencing get a quorum device, TLS with it, IPMI in its place, then neither. Each time they have the
# files of new ones, and Pacemaker's own tools have made the configuration of a new cluster of the old one.
set -eu
tests/needs cibadmin crm_attribute || exit
hasty=yes
. tests/fake/cluster.sh
fake_systems crm_mon crmadmin crm_attribute nc

printf '%s\n' '[cluster]' 'name = c' 'network = 192.0.2.0/24' 'gateway = 192.0.2.1' "ssh-key = $ssh_key me" \
	'[node node1]' 'address = 192.0.2.11' '[node node2]' 'address = 192.0.2.12' | tee first.conf >c.conf
succeeds "$ringlet" iso c.conf -o out --base base.iso
for node in node1 node2; do plan_of out/c-$node.iso && pretend $node plan/root; done

run() { # STATUS WORDS: it says them
	: >log
	ends "$1" "$ringlet" apply c.conf --ssh-config none
	says "$2"
}
elements() { sed 1d "$1" | grep -o '<[^/].*' | sort; }
as_new() {
	run 0 'done; the cluster is healthy'
	rm -r out
	succeeds "$ringlet" iso c.conf node1 -o out --base base.iso
	plan_of out/c-node1.iso
	find node1/etc -type d -empty -delete
	diff -r --no-dereference plan/root/etc node1/etc || fail "other files than those of a new node"
	elements cib.xml >live
	elements node1/etc/ringlet/cib.xml | diff - live || fail "Pacemaker has another configuration"
	[ -z "$(find node?/var/lib/ringlet -mindepth 1)" ] || fail "left behind: $(find node?/var/lib/ringlet)"
}

printf '[ha]\nquorum-device = 192.0.2.5\n' >>c.conf
run 1 'a new quorum device needs TLS'
echo 'quorum-tls = off' >>c.conf
sed -i 's/ me$/ you/' c.conf
run 1 'a change of the ssh keys needs one node after the other'
sed -i 's/ you$/ me/' c.conf
echo 'nc -z -w 20 192.0.2.5 5403' >state/refuse
run 1 'the quorum device 192.0.2.5 does not answer'

# Another change that was cut off is no reason to begin on a cluster that is not healthy.
echo /etc/hosts >node1/var/lib/ringlet/unfinished
echo '{"healthy": false, "findings": [{"code": "cable-down", "urgency": "warning", "text": "cable 2 is dead"}], "nodes": []}' >state/status.node1
run 1 'is not healthy: cable 2 is dead'
sed -i 's/{"code"/{"code": "backup-damaged", "urgency": "warning", "text": "the backups have errors"}, &/' state/status.node1
run 1 'is not healthy: cable 2 is dead'
cp state/status.node2 state/status.node1

# Cut off when the files have changed, it ends as it began.
echo 'drbdadm adjust all' >state/refuse
run 3 'none fails over until this change has ended'
rm state/refuse
as_new
order=$(grep -oE 'maintenance-mode --[a-z]*|stop .*(pacemaker|corosync)|adjust|start corosync|--modify' log | uniq | xargs)
[ "$order" = "start corosync maintenance-mode --update stop --job-mode=ignore-dependencies pacemaker stop corosync adjust \
start corosync --modify maintenance-mode --delete" ] || fail "in this order: $order"

# TLS begins on both at once. Another certificate only restarts what asks the device.
certificate() { # WORD
	sed -i '/^\[quorum-device\]/,$d' c.secrets
	echo '[quorum-device]' >>c.secrets
	for pem in 'key:PRIVATE KEY' certificate:CERTIFICATE ca-certificate:CERTIFICATE; do
		printf '%s\n' "-----BEGIN ${pem#*:}-----" "$1" "-----END ${pem#*:}-----" | sed "s/^/${pem%:*} = /"
	done >>c.secrets
}
sed -i 's/^quorum-tls = off/quorum-tls = on/' c.conf
run 1 'run: ringlet quorum-device c.conf'
certificate first
as_new
grep -q 'stop corosync' log || fail "Corosync goes on without TLS"
certificate second
as_new
[ "$(grep -oE 'stop corosync|restart corosync-qdevice' log | uniq)" = 'restart corosync-qdevice' ] || fail "$(cat log)"

sed 's/^address.*\(.\)$/&\nipmi = 192.0.2.2\1\nipmi-user = ADMIN/' first.conf >c.conf
sed -i '/^\[node /a ipmi-password = secret' c.secrets
as_new

cp first.conf c.conf
as_new
grep -q '^node2: ringctl home r2' log || fail "a volume may be left where it must not run"

# Bad backups hold up nothing: the change may be what mends them.
for k in 1 2; do
	sed -i 's/"healthy": *true/"healthy": false/; s/"complaints": *\[/"findings": [{"code": "backup-overdue", "urgency": "warning"}/' state/status.node$k
done
sed -i '/^network/a timezone = Europe/Berlin' c.conf
run 0 'done; the cluster is in order but for its backups'
sed -i 's/backup-overdue/alarms-fail/' state/status.node?
sed -i 's|Europe/Berlin|Europe/Paris|' c.conf
run 0 'done; the cluster is in order but for its alarms'

# Nor does a certificate near its end.
sed -i s/alarms-fail/certificate-expires/ state/status.node[12]
sed -i 's|Europe/Paris|Europe/Rome|' c.conf
run 0 'done; the cluster is in order but for its certificate'
