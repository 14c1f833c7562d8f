#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# node1's stick has an ssh key and no backups. Backups are set up, node1 burns, and the key is revoked without it. A blank
# machine is installed from that stick, and gets the cluster's profile by itself.
dir=build/old-stick
# shellcheck source=../lib/desk.sh
. "$(dirname "$0")/../lib/desk.sh"

explain() {
	local node
	own_panics
	for node in $nodes; do
		echo "--- $node"
		on "$node" 'ringctl status; cat /proc/drbd; ls -l /root/.ringlet
			tail -n 20 /run/ringlet/catch-up /run/ringlet/proofs /run/ringlet/run.lock /var/lib/ringlet/unfinished
			journalctl -q --no-pager -n 80 -u ringlet-catch-up -u ringlet-apply -u ringlet-care -u "ringlet-backup*"
			journalctl -q --no-pager -n 30 -p warning' 2>&1 || true
	done
}
try_key() { # K: prints what the login on that node says
	ssh -F none -i "$desk/fired" -o IdentitiesOnly=yes -o IdentityAgent=none -o BatchMode=yes -o StrictHostKeyChecking=no \
		-o UserKnownHostsFile=/dev/null -o LogLevel=ERROR -o ConnectTimeout=120 "root@192.168.2.14$1" echo welcome </dev/null 2>&1
}

# Guests that write would only slow the resync down.
resume
until_true 900 "all are healthy" all_healthy
for guest in debian guest2 guest3; do on node1 ringctl guest stop $guest --force || fail "$guest does not stop"; done

ssh-keygen -q -t ed25519 -N '' -C fired -f "$desk/fired"
stamp_again "/^name /a ssh-key = $(cat "$desk/fired.pub")"
cp "$dir/demo.conf" "$desk/"
section backup 'to = rest:http://192.168.2.251:8000/' "$(late_night)"
until_true 300 "all are healthy" all_healthy
apply
[[ $(try_key 1) = *welcome* ]] || fail "the key does not open node1: $(try_key 1)"

say "node1 burns, and the key is revoked"
cut_power node1
until_true 600 "r1 is on node3" is_at r1 node3
until_true 300 "node3 misses node1" status_has node3 'any(.findings[]; .id == "node-down/node1")'
sed -i '/ fired$/d' "$desk/demo.conf"
apply
[[ $(try_key 2) = *'Permission denied'* ]] || fail "node2 does not refuse the key: $(try_key 2)"

say "a blank machine starts from the old stick"
blank_disks node1
machine node1 --mac-seed 9 --iso "$iso"
until_true 1500 "node1 answers" on node1 true
mark "node1 catches up"
until_true 1500 "node1 has the history" on node1 test -s /root/.ringlet/history.json
echo "seen: node1 had caught up $(elapsed) s after its first login"
on node2 journalctl -q -o cat -u ringlet-catch-up | grep '^node1' | sed 's/^/seen: /' || true
ip neighbour flush dev desk
[[ $(try_key 1) = *'Permission denied'* ]] || fail "node1 does not refuse the key: $(try_key 1)"
on node1 cat /etc/ringlet/profile.conf | diff - "$desk/demo.conf" || fail "node1 has another profile"
on node1 'systemctl is-active ringlet-backup.timer && systemctl show -P TimersCalendar ringlet-backup.timer' |
	grep -F " $(sed -n 's/^at = //p' "$desk/demo.conf"):00" || fail "node1 would not start the nightly backup"

# In place of that timer.
until_true 1800 "all are healthy" recovered
home r1 node1
until_true 300 "all are healthy" all_healthy
on node1 ringctl backup now guest1 || fail "node1 does not back up its guest"
on node2 ringctl backup list guest1 --json | jq -en 'input.backups | length > 0' || fail "node2 finds no backup of guest1"
rm -f "$dir"/*.qcow2
