#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Which node boots a backup, what the cluster remembers of it, and the tests of a night. The sandboxes are played;
# tests/net/78-sandbox.sh has real ones.
# shellcheck disable=SC2154,SC2016
set -eu
tests/needs perl jq || exit
. tests/fake/backups.sh
pacemaker_runs ''
anew
cibadmin --create --scope nodes --xml-text '<node id="3" uname="node3"/>'
for guest in web db; do
	cibadmin --create --scope resources --xml-text "<primitive id='vm-$guest' class='ocf' provider='ringlet' type='guest'>
		<instance_attributes id='$guest'><nvpair id='$guest-1' name='name' value='$guest'/><nvpair id='$guest-2' name='volume' value='r1'/>
		</instance_attributes></primitive>"
	crm_attribute --lifetime forever --node node1 --name ringlet-stored-$guest --update 1
done
play ringctl '[ "$2" != try ] || { echo "${NODE-node1} ${*:3}" >>/run/asked; . "/run/${NODE-node1}.does"; }'
mkdir node3
on_ssh :
nodes() { echo "$1" >/run/node1.does && echo "$2" >/run/node3.does && : >/run/asked; } # what home and standby do
sees() { echo "echo 'waiting: it runs'; echo \"result: 0 0 86400 0 $1 7 0 \${NODE-node1} ${2-}\""; } # EVIDENCE [HINDRANCE]
full='echo "result: 0 0 0 0 none 0 0 node1 node1: has too little spare memory"'
asked() { [ "$(cut -d ' ' -f 1,2 /run/asked | xargs)" = "$1" ] || fail "asked were: $(cat /run/asked said)"; }
forget() { for node in 1 3; do for guest in web db; do crm_attribute -q --lifetime forever --node node$node --name ringlet-tested-$guest --delete; done; done >/dev/null; }

# The standby stands in for a home without memory, or one whose command fails.
for home in "$full" 'exit 2'; do
	nodes "$home" "$(sees agent)"
	answers 0 '^web: booted: its guest agent answered.*backup of 1970-01-02' backup try web
	grep -q 'screens/web.png on node3' said || fail "it does not name the picture: $(cat said)"
	note_matches tested-web ' agent 7 0 node3'
done
nodes "$full" 'exit 2'
answers 3 'not tested: node1: has too little' backup try web
nodes 'exit 2' 'exit 2'
answers 3 'not tested: node1: .*exit' backup try web

# A node that dies in a test leaves the other one to its failover.
nodes 'echo "waiting: it runs"; exit 255' "$(sees agent)"
answers 3 'not tested' backup try web
asked 'node1 web'

# Only the newest backup counts for the guest.
forget
nodes "$(sees panic)" ''
answers 1 failed backup try web --at '2026-12-23 01:00'
grep -q -e '--at 2026-12-23 01:00' /run/asked || fail "the time is lost"
answers 1 failed backup try web --copy
answers 1 failed backup try removed
[ -z "$(noted tested-web)$(noted tested-removed)" ] || fail "another backup counts"
crm_attribute --lifetime forever --node node1 --name ringlet-gone-web --update 2
answers 1 failed backup try web
[ -z "$(noted tested-web)" ] || fail "the backup of a removed guest counts for its namesake"
crm_attribute -q --lifetime forever --node node1 --name ringlet-gone-web --delete
nodes "$(sees silence)" ''
answers 4 '' backup try web --json
json_is '[.verdict, .backup, .booted]' '["unclear",86400,null]'
answers 2 'is not a time' backup try web --at yesterday
answers 2 "a guest's name" backup try ../web

# A night tests what is due, and stops when a test had to give way. None of that fails the backup.
take_over
forget
nodes "$(sees none 'it gave way')" ''
answers 0 'web: not tested: it gave way' backup nightly
asked 'node1 web'
note_matches tested-db '^[0-9]* [1-9].* its turn has not come'
nodes "$(sees agent)" ''
answers 0 'db: booted' backup nightly
asked 'node1 db node1 web'
nodes '' ''
answers 0 '' backup nightly
forget
key 'boot-test = off'
answers 0 '' backup nightly
asked ''
