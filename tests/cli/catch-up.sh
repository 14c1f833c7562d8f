#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Nodes that have missed changes: from an old medium, or down while logins changed.
# shellcheck disable=SC2015,SC2016 # whichever part is false, the test fails; on_ssh expands its own words
set -eu
tests/needs jq || exit
hasty=yes
. tests/fake/cluster.sh
fake_systems
fake_here
three_nodes admin "ssh-key = ${ssh_key%q}w fired"
mkdir first && cp -a node? c.conf c.secrets first/
keys=root/.ssh/authorized_keys history=root/.ringlet/history.json findings=run/ringlet/faults/catch-up
apply() { ends "$1" "$ringlet" apply "${copy-.}/c.conf" --ssh-config none "${@:2}"; } # STATUS OPTION...
here() { NODE=$2 ends "$1" ringlet here "${@:3}"; }                                    # STATUS NODE WORD...
rests() { here 0 "$1" catch-up && [ ! -s said ] || fail "$1 has acted: $(cat said)"; }
replace() { rm -r "$1" && cp -a "first/$1" .; }
cp state/status.node1 healthy
down() {
	touch "state/mute.$1"
	jq -n --arg node "$1" '{healthy: false, findings: [{code: "node-down", subject: $node, urgency: "warning", text: "\($node) is not in the cluster"}]}' |
		tee state/status.node? >/dev/null
}
up() { rm "state/mute.$1" && tee state/status.node? <healthy >/dev/null; }
care_starts_it() { # NODE TIME TIME TIME: of the revisions in the proofs
	jq -n '{proofs: $ARGS.positional | to_entries | map({node: (.key + 1), age: 0, profile_time: .value})}' --jsonargs "${@:2}" |
		put "$1/run/ringlet/proofs"
	NODE=$1 PATH=$tmp/noting:$PATH "$ringctl" care --root "$tmp/$1" >said 2>&1 || fail "care: $(cat said)"
	grep -qs 'ringlet here catch-up' started && rm started
}
printf '#!/bin/sh\necho "$*" >>"$FAKE/started"\n' | put noting/systemd-run && chmod +x noting/systemd-run

! care_starts_it node1 0 0 0 || fail "it starts in a new cluster"
rests node1

sed -i '/ fired$/d' c.conf
printf '%s\n' '[backup]' 'to = rest:https://192.0.2.9/' '[alarm]' 'hook = https://example.org/' \
	'[web]' 'admin = anna' 'admin = ben' 'root-login = off' >>c.conf
for name in anna ben; do
	printf '[user %s]\npassword-hash = %s\ntotp = %s\n' $name "$(openssl passwd -6 secret)" ABCDEFGHABCDEFGHABCDEFGHABCDEFGH
done >>c.secrets
apply 0
mkdir second && cp -a node? second/
care_starts_it node2 0 7 7 && ! care_starts_it node3 0 7 7 && ! care_starts_it node1 7 7 7 || fail "not just one node acts"

# All are replaced, one after the other. The first try waits for an apply, and the second fails on the way.
replace node1
rests node1
echo 'elsewhere 1: ben' >node3/run/ringlet/run.lock
here 1 node2 catch-up && grep -q fired node1/$keys || fail "it does not wait for an apply"
rm node3/run/ringlet/run.lock
echo 'systemctl restart ringlet-backup.timer' >state/refuse
here 3 node2 catch-up
! grep fired node1/$keys && grep -qx root node1/etc/ringlet/login/denied || fail "the logins did not come first"
rm state/refuse log
here 0 node2 catch-up
grep -q 'node1: systemctl restart ringlet-backup.timer' log && [ ! -e node2/$findings ] || fail "it is not done again"
replace node2 && replace node3
printf 'installed 0.6.0 other' >state/release.node3
here 0 node1 catch-up
cp state/release.{new,node3}
for folder in node?/{etc,root}; do diff -r --no-dereference "second/$folder" "$folder"; done
rests node1

# An older release has other settings for DRBD. The rest comes all the same, and the remedy brings the release.
replace node1
printf 'installed 0.6.0 other' >state/release.node1
common=/etc/drbd.d/global_common.conf
sums=$(grep -rl "  $common\$" node1)
sed -i /before-resync-source/d node1$common
sed -i "s|.*  $common\$|$(sha256sum <node1$common | cut -c -64)  $common|" "$sums"
here 3 node2 catch-up && says "$common"
for file in $keys etc/ringlet/{login,backup.env,profile.conf} etc/systemd; do diff -r --no-dereference {second/,}"node1/$file"; done
here 1 node2 apply --plan
grep -q 'here apply --release' node2/$findings || fail "the remedy would be refused: $(cat node2/$findings)"
cp state/release.{new,node1}
apply 0 && cmp {second/,}node1$common

# An emergency login ends with the next apply. A stopped apply is not continued, unless a node has died in it.
sed -i /^root/d node1/etc/ringlet/login/denied
sed -i "/^gateway/a ssh-key = ${ssh_key%q}x carl" c.conf
on_ssh 'case $NODE$line in node2*systemd-run*) exit 255 ;; esac'
apply 3
rm on-ssh
grep -qx root node1/etc/ringlet/login/denied || fail "root's login stays open"
rests node1
touch state/mute.node3 && apply 3 # the cluster still has it
down node3 && apply 0 && says 'node3 is down'
up node3 && here 0 node1 catch-up
grep -q carl node3/$keys || fail "node3 lacks the key"

# With a node down, the browser changes logins, and nothing else.
change() { jq -n --rawfile was c.conf --rawfile profile <(sed "$1" c.conf) '{$was, $profile}'; }
down node3
here 3 node1 apply --change < <(change '/= ben/d; s/example.org/example.com/') && says 'only changes of'
here 0 node1 apply --change < <(change '/= ben/d; / carl$/d')
no_job_runs() { ! compgen -G 'state/job.*' >/dev/null; }
await 'the job ends' no_job_runs
here 0 node1 job && says '"state": "done"'
up node3 && rests node3 && here 0 node2 catch-up
! grep -e ^ben -e carl node?/{etc/ringlet/login/admins,$keys} || fail "a revoked login stays"
succeeds "$ringlet" pull c.conf --ssh-config none

# A medium for a server with other disks keeps those lines.
mkdir other && cp c.secrets other/
sed "/^gateway/a ssh-key = ${ssh_key%q}w fired" c.conf | sed '$a [disks]\ncount = 4-6' >other/c.conf
succeeds "$ringlet" iso other/c.conf node3 -o other --base base.iso
mv node3 other/ && plan_of other/c-node3.iso && pretend node3 plan/root
here 0 node1 catch-up
! grep fired node3/$keys && grep -q 4-6 node3/etc/ringlet/profile.conf || fail "node3 has the key, or other disks"
rm -r node3 && mv other/node3 .

# A restart is left to a person. Logins, backups and alarms do not wait for it, and such a node can pass them on.
sed -i '/^gateway/a kernel-options = quiet' c.conf
apply 0
replace node1 && rm log
here 3 node2 catch-up && says 'has to restart'
replace node2 && here 3 node1 catch-up
! grep -e fired -e drain -e kernel-options log node2/{$keys,etc/ringlet/profile.conf} && cmp node[23]/etc/ringlet/backup.env &&
	grep -q ^hook node2/etc/ringlet/profile.conf || fail "node2 has too much, or too little"
"$ringctl" status --json --root node1 | jq -e '.findings[] | select(.code == "catch-up-stopped" and .subject == "node2").remedy' >said
apply 0 && says 'node2: restarts'
! grep edited said && [ ! -e node1/$findings ] || fail "something is left over"
rests node1

# A medium from before a rotation learns nothing.
for spoil in 'echo old >node1/etc/corosync/authkey' 'sed -i /secret/d node1/etc/drbd.d/r1.res' \
	'echo Host key verification failed. >state/mute.node1'; do
	replace node1 && chmod -R u+w node1 && eval "$spoil"
	here 3 node2 catch-up
	grep -q ^secrets-older node2/$findings && diff -r {first/,}node1/root || fail "it is let in after: $spoil"
done
rm state/mute.node1

# Nor does a history count that such a node has begun by itself, however long.
jq -n '[range(20) | {id: tostring, time: (now + 99 | floor)}]' >node1/$history
rests node1
here 3 node2 catch-up && says 'changes of its own'

# Without any history, the old state does not win, and the password of the backups stays.
rm node?/$history
here 0 node1 profile && cmp said c.conf
copy=first apply 1 --overwrite && says "lack the password of the cluster's backups"
succeeds "$ringlet" pull first/c.conf --ssh-config none
copy=first apply 0 --plan
touch state/mute.node{2,3}
here 0 node1 export && says 'may have newer ones'
