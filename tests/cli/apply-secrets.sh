#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# ringlet apply --new-secrets on the files of three nodes as they were stamped, with an ssh that leads to their trees. Before
# each command on a node, all of them can log in on each other; no running Corosync gets a new key; and if the desk
# dies at any command, running it again ends the exchange. Afterwards no node has anything left of the old secrets.
set -eu
tests/needs flock ssh-keygen || exit
. tests/fake/cluster.sh
fake_systems

# state/kill: before which command the desk dies; the command goes on.
on_ssh <<'EOF'
exec 9>>"$FAKE/state/running"
flock -s 9
cd "$FAKE"
awk '
	{ node = FILENAME; sub("/.*", "", node); sub("state.shows.", "", FILENAME) }
	FILENAME ~ /^node.$/ { shows[FILENAME] = $1 }
	FILENAME ~ /id_ed25519/ { id[node] = $2 }
	FILENAME ~ /authorized_keys/ { accepts[node] = accepts[node] $0 }
	FILENAME ~ /known_hosts/ { sub(",.*", "", $1); knows[node, $1] = knows[node, $1] $3 }
	END { for (a in id) for (b in id) {
		if (!index(accepts[b], id[a])) print b " refuses " a
		if (!index(knows[a, b], shows[b])) print a " does not know " b
	} }' state/shows.* node?/root/.ssh/id_ed25519.pub node?/root/.ssh/authorized_keys node?/etc/ssh/ssh_known_hosts >>trouble
# Only for its own node: the others may be changing.
[ ! -e "state/corosync.$NODE" ] || [ -e state/key-by-hand ] || cmp -s "state/corosync.$NODE" "$NODE/etc/corosync/authkey" ||
	echo "$NODE got a key while Corosync ran" >>trouble
exec 8>>state/counting
flock 8
left=$(cat state/kill)
echo $((left - 1)) >state/kill
exec 8>&-
[ "$left" -ne 0 ] || kill -KILL "$(cat state/desk)"
EOF
play systemd-run <<'END'
while :; do case $1 in --*) ;; *) break ;; esac; shift; done
exec flock -n -E 1 "$FAKE/state/unit.$NODE" "$@"
END
play told <<'END'
# Every other program. Services keep their keys until they are told. state/refuse: the node and command that fail.
set -eu
cd "$FAKE"
[ ! -e state/refuse ] || [ "$NODE ${0##*/} $*" != "$(cat state/refuse)" ] || exit 1
case "${0##*/} $*" in
'ringctl status --json')
	[ ! -e state/maintenance-mode ] || echo "health is awaited in maintenance mode" >>trouble
	echo '{"healthy": true, "complaints": [], "nodes": [{"self": true, "drained": false}], "volumes": []}' ;;
'ringctl apply') exec "$RINGCTL" apply --root "$NODE" ;;
'ringctl status --brief --root '*) cd "$NODE" && exec "$RINGCTL" "$@" ;;
'dpkg --audit' | 'systemctl is-active ringlet-update') ;;
dpkg-query*ringlet-node) echo 'installed 1.0' ;;
'systemctl reload ssh.service') cut -d ' ' -f 2 "$NODE/etc/ssh/ssh_host_ed25519_key.pub" >"state/shows.$NODE" ;;
'systemctl restart ringlet-tunnel.service') cp -f "$NODE/etc/corosync/authkey" "state/tunnel.$NODE" ;;
'systemctl restart ringlet-nics.service')
	cp "$NODE/etc/corosync/authkey" "state/hello.$NODE"
	for k in 2 3; do cmp -s "state/hello.$NODE" state/tunnel.node$k || echo "no tunnel leads to node$k" >>trouble; done ;;
'systemctl start corosync.service pacemaker.service')
	[ -e "state/corosync.$NODE" ] || cp "$NODE/etc/corosync/authkey" "state/corosync.$NODE"
	touch "state/pacemaker.$NODE" ;;
'systemctl stop '*pacemaker.service)
	[ -e state/maintenance-mode ] || echo "$NODE stops its guests" >>trouble
	rm -f "state/pacemaker.$NODE" ;;
'systemctl stop corosync.service')
	for other in state/pacemaker.*; do [ ! -e "$other" ] || echo "$other loses its quorum" >>trouble; done
	rm -f "state/corosync.$NODE"
	touch state/restarted ;;
crm_attribute*--update*) [ -e "state/pacemaker.$NODE" ] && echo "$4" >"state/$2" ;;
crm_attribute*--delete) [ -e "state/pacemaker.$NODE" ] && rm -f "state/$2" ;;
crm_mon*)
	for k in 1 2 3; do
		cmp -s state/corosync.node$k "state/corosync.$NODE" || echo "node$k is awaited, but cannot join" >>trouble
		echo "<node name=\"node$k\" id=\"$k\" online=\"true\""
	done ;;
crmadmin*) echo S_IDLE ;;
'systemctl daemon-reload' | cibadmin*node_state*) ;;
'drbdadm adjust all') cat "$NODE"/etc/drbd.d/*.res >"state/drbd.$NODE" ;;
'ringctl backup password')
	[ ! -e state/no-store ] || { echo 'the server is off' >&2; exit 1; }
	password=$(cat)
	[ ! "$password" ] || echo "$password" >state/repository ;;
chpasswd*) cat >"state/password.$NODE" ;;
'systemctl try-restart cockpit.service' | 'ringctl event-log job') ;;
*) echo "$NODE was told: ${0##*/} $*" >>trouble ;;
esac
END
for tool in ringctl dpkg systemctl corosync-cfgtool drbdadm chpasswd dpkg-query cibadmin apt-get crm_attribute crm_mon crmadmin; do
	cp bin/told bin/$tool
done
boot() { NODE=$1 bin/systemctl start corosync.service pacemaker.service; }

cat >c.conf <<END
[cluster]
name = c
network = 192.0.2.0/24
gateway = 192.0.2.1
ssh-key = ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIK0wmN/Cr3JXqmLW7u+g9pTh+wyqDHpSQEIQczXkVx9q me
[backup]
to = s3:https://192.0.2.9/c
[node node1]
address = 192.0.2.11
ipmi = 192.0.2.21
ipmi-user = ADMIN
[node node2]
address = 192.0.2.12
[node node3]
address = 192.0.2.13
END
refused "error: the password of node1's management controller is missing" "$ringlet" iso c.conf -o out --base base.iso
sed -i '/^\[node node1/a ipmi-password = controller' c.secrets
printf '[alarm]\npassword = of the mail server\n[backup]\nAWS_ACCESS_KEY_ID = of the store\nAWS_SECRET_ACCESS_KEY = "its key\n' >>c.secrets
printf '[cluster]\ndisk-key = %s\n' "$(seq -s - 100001 100008)" >>c.secrets
sed -i 's/^format = 2/format = 1/' c.secrets # format 2 would warn of that quote
succeeds "$ringlet" iso c.conf -o out --base base.iso
for node in node1 node2 node3; do
	plan_of out/c-$node.iso
	mv plan/root $node
	mkdir -p $node/var/lib/ringlet
	cut -d ' ' -f 2 $node/etc/ssh/ssh_host_ed25519_key.pub >state/shows.$node
	boot $node
done

# run KILL OPTION...: the exit status of ringlet apply; KILL: before which command it dies.
run() {
	echo "$1" >state/kill
	shift
	status=0
	sh -c 'echo $$ >state/desk && exec "$@"' sh "$ringlet" apply c.conf --ssh-config none --keep-release "$@" >said 2>&1 || status=$?
	flock state/running true # what was under way on the nodes ends by itself
	[ ! -s trouble ] || fail "$(sort trouble | uniq -c)"
}

# old FILE: the secrets in it open nothing any more, and those in c.secrets count everywhere.
old() {
	[ -z "$(find node?/var/lib/ringlet -mindepth 1)" ] || fail "left behind: $(find node?/var/lib/ringlet)"
	grep -q "name=\"stonith-watchdog-timeout\" value=\"$(cat state/stonith-watchdog-timeout)\"" node1/etc/ringlet/cib.xml ||
		fail "Pacemaker does not wait for the watchdog"
	if [ -e c.secrets.new ] || [ -e c.secrets.old ]; then fail "left behind: $(ls c.secrets*)"; fi
	sed -n 's/^ca-certificate = //p' c.secrets | cmp - c-ca.crt || fail "browsers would know only the old authority"
	for file in "$1" c.secrets; do sed '/^\[page\]/,/^$/d' "$file" | sed -n -E 's/^(id|format|disk-key|ipmi-password|password|AWS_[A-Z_]*) *= */\1 /p' | grep -vE ' [0-9a-f]{48}$' | sort >"$file.kept"; done
	[ "$(wc -l <c.secrets.kept)" -eq 7 ] || fail "a password is lost"
	cmp "$1.kept" c.secrets.kept || fail "other id or passwords"
	grep -qx "password = $(cat state/repository)" c.secrets || fail "the backups have another password than the secrets"
	grep -E '^(ssh-|shared-|ca-key|password)' "$1" | sed 's/^[^=]*= //' | grep -v '^-----' | awk 'length > 30 && !/^b3BlbnNzaC1rZXk/' >lines
	[ "$(wc -l <lines)" -gt 10 ] || fail "too little to look for"
	found=$(grep -rlFf lines node? state 2>&1 || :) # an error would hide a match in grep's exit status
	[ -z "$found" ] || fail "nodes still have something of $1: $found"
	key=$(sed -n 's/^corosync-key = //p' c.secrets | tr -d '\n')
	[ "$key" != "$(sed -n 's/^corosync-key = //p' "$1" | tr -d '\n')" ] || fail "Corosync's key is the old one"
	for node in node1 node2 node3; do
		for file in state/corosync.$node state/hello.$node; do
			[ "$(od -An -v -tx1 "$file" | tr -d ' \n')" = "$key" ] || fail "$file has another key"
		done
	done
	run 999
	[ "$status $(cat said)" = "0 the nodes of c are as the profile says" ] || fail "afterwards: $status $(cat said)"
}

# --- the exchange -----------------------------------------------------------------------------------------------------

echo "backup ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIaddedByHand" >>node2/etc/ssh/ssh_known_hosts
echo "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIalsoByHand admin" >>node2/root/.ssh/authorized_keys
cp c.secrets first
run 999 --new-secrets --plan
[ $status -eq 0 ] || fail "--plan: $(cat said)"
cmp first c.secrets || fail "--plan has made new secrets"
run 999 --new-secrets
[ $status -eq 0 ] || fail "exit status $status: $(cat said)"
calls=$((999 - $(cat state/kill)))
cat said
old first
grep -q addedByHand node2/etc/ssh/ssh_known_hosts || fail "a host that somebody added is lost"
grep -q alsoByHand node2/root/.ssh/authorized_keys || fail "a key that somebody added is lost"

# Only what has leaked. Backups that cannot be reached keep their password, and hold up nothing.
sort -u c.secrets >before
touch state/no-store
rm state/restarted
run 999 --new-secrets --only drbd,backup
rm state/no-store
[ $status -eq 0 ] || fail "--only: $(cat said)"
says 'the backups keep their password (the server is off)'
changed=$(sort -u c.secrets | comm -13 before - | cut -d ' ' -f 1 | xargs)
[ "$changed" = 'shared-secret shared-secret shared-secret' ] || fail "--only has changed: $changed"
[ ! -e state/restarted ] || fail "Corosync has restarted for the key that it had"
run 999 --new-secrets --only drbd,sh
[ $status -eq 2 ] || fail "an unknown kind is accepted"

# The desk dies: once in each part of the exchange. What follows is an ordinary run.
for at in ${KILL:-$((calls / 6)) $((calls / 2)) $((calls * 4 / 5)) $((calls * 9 / 10))}; do
	cp c.secrets before
	run "$at" --new-secrets
	[ $status -eq 137 ] || fail "killed at $at of $calls: exit status $status"
	run 999
	[ $status -eq 0 ] || fail "after a death at $at of $calls: $status $(cat said)"
	cmp -s before c.secrets || old before
done

# One rotation is cut off again and again on the nodes.
fails_at() { # NODE COMMAND...
	echo "$*" >state/refuse
	run 999 --new-secrets
	rm state/refuse
	[ $status -eq 3 ] || fail "$*: exit status $status: $(cat said)"
}
cp c.secrets before
cp node3/etc/corosync/authkey old-key
fails_at node2 systemctl stop --job-mode=ignore-dependencies pacemaker.service
says 'none fails over until this change has ended'
rm state/maintenance-mode # by hand
fails_at node3 systemctl daemon-reload
cp -f old-key node3/etc/corosync/authkey # as if it had lost its power before it got the new one
boot node3
fails_at node1 crm_attribute --name maintenance-mode --delete
fails_at node2 systemctl restart ringlet-nics.service
fails_at node1 systemctl reload ssh.service
rm state/restarted
run 999
[ ! -e state/restarted ] || fail "Corosync has restarted again in a later step"
old before

# All nodes have the file, but no Corosync has read it.
cp c.secrets before
fails_at node1 drbdadm adjust all
touch state/key-by-hand
sed -n 's/^corosync-key = //p' c.secrets | tr a-f A-F | basenc -d --base16 >new-key
for node in node1 node2 node3; do install -m 400 new-key $node/etc/corosync/authkey; done
run 999
rm state/key-by-hand
old before

# A password that a person gave stays, and that is said.
printf '[backup]\nRESTIC_PASSWORD = mine\n' >>c.secrets
run 999 --new-secrets --only backup
[ $status -eq 0 ] || fail "RESTIC_PASSWORD: $(cat said)"
says 'keep their password, as it is RESTIC_PASSWORD'
grep -qx "password = $(cat state/repository)" c.secrets || fail "the secrets have a new password"
[ "$(grep ^RESTIC_PASSWORD node1/etc/ringlet/backup.env | tail -n 1)" = "RESTIC_PASSWORD='mine'" ] || fail "node1 lacks it"
