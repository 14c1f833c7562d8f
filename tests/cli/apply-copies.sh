#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Several copies of a profile, and two runs at once.
# shellcheck disable=SC2015,SC2016 # whichever part is false, the test fails; on_ssh expands its own words
set -eu
hasty=yes
. tests/fake/cluster.sh
fake_systems
three_nodes old "ssh-key = ${ssh_key%q}w fired"
copy() { mkdir "$2" && cp -p "$1"/c.{conf,secrets} "$2"; }
on_copy() { "$ringlet" "$1" "$2/c.conf" --ssh-config none "${@:3}"; } # COMMAND FOLDER OPTION...
apply() { on_copy apply "$@"; }
pull() { on_copy pull "$@"; }
copy . anna && copy . ben

sed -i '/ fired$/d; /^gateway/a dns = 192.0.2.9' anna/c.conf
printf '[alarm]\nhook = https://example.org/token4711\n' >>anna/c.conf
succeeds apply anna
says '- [cluster] ssh-key = ssh-ed25519 ...czXkVx9w fired' '+ [cluster] dns = 192.0.2.9' '+ [alarm] hook = (secret)'
! grep -F -e token4711 -e "$(sed -n 's/^ssh-key = //p' c.secrets | sed -n 3p)" said node1/root/.ringlet/history.json || fail "a secret shows"

# Also if the first node was reinstalled since.
rm node1/root/.ringlet/history.json
sed -i '/^gateway/a keyboard = de' ben/c.conf
ends 1 apply ben --new-secrets
ends 1 apply ben
says 'removed [cluster] ssh-key' 'set [cluster] dns' 'ringlet pull ben/c.conf'
! grep fired node?/root/.ssh/authorized_keys && [ ! -e ben/c.secrets.new ] || fail "something has changed"
succeeds pull ben
cmp anna/c.conf ben/c.conf && grep -q keyboard ben/c.conf.1 || fail "a profile is lost"

# Whoever has seen a change may undo it. A fresh checkout may give a key a new value.
sed -i '/^\[alarm/,$d' ben/c.conf
succeeds apply ben
ends 1 apply anna --plan
copy ben script
sed -i 's/^dns.*/DNS = "192.0.2.10" # new/; s/$/\r/' script/c.conf
succeeds apply script --plan
succeeds apply anna --overwrite

printf '[alarm]\npassword = new\n' >>anna/c.secrets
succeeds apply anna
ends 1 apply ben
says 'set secrets [alarm] password = (secret)'
succeeds pull ben
diff <(grep '^password' anna/c.secrets | sort) <(grep '^password' ben/c.secrets | sort) || fail "a password is lost"

# What is fetched after a run that was cut off has that run's change.
sed -i 's/^dns.*/dns = 192.0.2.8/' anna/c.conf
on_ssh 'case $line in *systemd-run*) exit 255 ;; esac'
ends 3 apply anna
succeeds pull ben
cmp anna/c.conf ben/c.conf

# A lease that cannot be written is no lease.
rm -f on-ssh node2/run/ringlet/run.lock && mkdir node2/run/ringlet/run.lock
ends 1 apply anna
grep -q 'node2: error: cannot lock.*Is a directory' said || fail "it goes on without the lock: $(cat said)"
rmdir node2/run/ringlet/run.lock

TMPDIR=$tmp/absent ends 3 apply anna
says "absent: error: no folder can be made there"

# On a share without locks, secrets and media are written with a warning.
echo 'int flock(void) { errno = ENOLCK; return -1; }' | cc -shared -fPIC -include errno.h -xc -o nolock.so -
ASAN_OPTIONS=${ASAN_OPTIONS-}:verify_asan_link_order=0 LD_PRELOAD=$tmp/nolock.so "$ringlet" iso anna/c.conf -o share --base base.iso >said 2>&1
grep -q 'anna: warning: cannot be locked' said && grep -q 'partial: warning: cannot be locked' said || fail "no warning: $(cat said)"

# A run that is killed on this machine frees its lock at once; one from elsewhere, when its lease is over.
on_ssh 'case ${HOLD-}$line in 1*" ringlet release "*) touch held; while [ -e held ]; do sleep 0.1; done; exit 255 ;; esac'
HOLD=1 TMPDIR=$tmp "$ringlet" apply anna/c.conf --ssh-config none &
server=$!
await 'the first run holds the lock' test -e held
rm node1/run/ringlet/run.lock # it has restarted
ends 1 on_copy update anna
says "has been running 'ringlet apply' since"
[ ! -s node1/run/ringlet/run.lock ] || fail "the refused run has displaced the holder on node1"
kill -KILL $server && rm held
wait $server || server=
succeeds apply anna
echo 'elsewhere 1: ben' >node3/run/ringlet/run.lock
ends 1 apply anna
touch -d '4 minutes ago' node3/run/ringlet/run.lock
succeeds apply anna

# Two copies set up backups, and each makes a password. The cluster's stays, also after --overwrite and pull.
copy anna carl
printf '[backup]\nto = rest:https://192.0.2.9/\n' | tee -a {anna,carl}/c.conf >/dev/null
succeeds apply anna
cp node1/etc/ringlet/backup.env first
ends 1 apply carl
ends 1 apply carl --overwrite
says 'set secrets [backup] password' 'That cannot be skipped'
succeeds pull carl
succeeds apply carl
cmp first node1/etc/ringlet/backup.env

# Profile and base come by git, but the secrets are old.
cp anna/c.{conf,base} ben/
ends 1 apply ben
says 'set secrets [backup] password' 'That cannot be skipped'
succeeds pull ben

# A certificate is renewed from another copy.
renew() { openssl req -x509 -newkey ed25519 -nodes -keyout /dev/null -out "$1" -subj /CN=nas 2>/dev/null; }
mkdir ben/tls && renew ben/tls/nas.crt
echo 'cacert = tls/nas.crt' >>ben/c.conf
succeeds apply ben
succeeds pull anna
renew anna/tls_nas.crt
succeeds apply anna
ends 1 apply ben
says 'set file tls_nas.crt'
succeeds pull ben
cmp anna/tls_nas.crt ben/tls/nas.crt
