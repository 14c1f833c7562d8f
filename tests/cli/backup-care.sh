#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What ringctl care does for backups, and ringlet-restore.service between its attempts. Both look only at this machine,
# so name spaces make it node1 of three. Pacemaker's configuration is a file; systemd and restic are played.
set -eu
if [ $$ != 1 ]; then
	apart=(unshare --map-root-user --mount --net --pid --fork --kill-child --mount-proc)
	"${apart[@]}" true 2>/dev/null || { echo "no name spaces for users here"; exit 77; }
	exec "${apart[@]}" bash "$0"
fi
tests/needs cibadmin xmllint perl || exit
mount -t tmpfs tmpfs /run
tmp=/run
. tests/fake/cluster.sh
cp "$ringctl" /run/ringctl # it may lie below /srv
export TZ=UTC
now=$(date +%s)
fake_node "[backup]
to = rest:http://192.0.2.9/
at = $(date -d "@$((now - 7200))" +%H:%M)"
line root/etc/ringlet/backup.env "RESTIC_PASSWORD='none'"
cp -a /etc/{passwd,group,ld.so.cache,alternatives} root/etc/
mount --bind root/etc /etc
for folder in /srv /var/lib; do mount -t tmpfs tmpfs $folder; done
mkdir /srv/r1 /srv/r2
mount -t tmpfs /dev/drbd0 /srv/r1
r2_comes() { mount -t tmpfs /dev/drbd1 /srv/r2 && touch /srv/r2/.restore; }
perl -MIO::Socket::UNIX -e '@s = map IO::Socket::UNIX->new(Local => "\0$_", Listen => 1), qw(quorum crmd); sleep' &

real_cibadmin pacemaker-3.9 vm-web vm-db
play systemctl <<<'echo "$*" >>/run/started'
play corosync-quorumtool <<<'printf "Quorum information\nNodes: 3\nQuorate:          Yes\nMembership information\n 1 1 node1\n"'
play crm_mon <<END
echo '<pacemaker-result><nodes><node name="node1" online="true"/></nodes><resources>
$(printf '<resource id="r%s-fs" role="Started"><node name="node1"/></resource>' 1 2 3)</resources><status code="0"/></pacemaker-result>'
END
for tool in virsh drbdsetup; do play $tool <<<'exit 255'; done
show_evidence() { cat said cib.xml; }
care() { # UNIT...: it starts these
	put /var/lib/pacemaker/cib/cib.xml <cib.xml
	: >started
	succeeds ./ringctl care
	[ "$(sed -n 's/^start --no-block ringlet-\(.*\).service/\1/p' started | xargs)" = "$*" ] || fail "started: $(cat started said)"
}
await 'Pacemaker listens' grep -q @crmd /proc/net/unix

# db has its backup, web is new, and another guest is no more.
for name in web db; do
	line /srv/r1/guests/$name/domain.xml "<domain type='qemu'><name>$name</name><memory>65536</memory><devices/></domain>"
done
stored() { crm_attribute --lifetime forever --node node1 --name "ringlet-stored-$1" --update "$2"; }
stored db $((now - 600))
stored former 1
crm_attribute --lifetime forever --node node1 --name ringlet-tested-former --update 1
line /var/lib/ringlet/screens/former.png screen
cibadmin --modify --allow-create --scope nodes --xml-text '<node id="2" uname="node2"/>'
crm_attribute --lifetime forever --node node2 --name ringlet-installation --update abc
care
cibadmin --delete --xml-text '<node id="2"/>'
[ "$(noted installation)" = abc ] || fail "the repository's owner has gone with node2"
[ "$(noted since-web)" -ge "$now" ] || fail "nothing says when web's first backup is overdue: $(cat said)"
[ -z "$(noted since-db)$(noted stored-former)" ] || fail "notes without use: $(cat cib.xml)"
[[ -z $(noted tested-former) && ! -e /var/lib/ringlet/screens/former.png ]] || fail "the screen of a removed guest stays"

# A missed night is caught up once.
stored db $((now - 86400))
care backup
care

# An upload of days keeps the timer from starting its service.
crm_attribute --lifetime forever --node node1 --name ringlet-tried --update 1
echo 'echo active' >>bin/systemctl
play systemd-run <<<'echo "$*" >>/run/started'
care
grep -q 'ringctl backup nightly' started || fail "the other guests have no night: $(cat started)"

# Chosen guests are stored once in each interval.
sed -i '/^to =/a often = db\nevery = 2\ncopy-to = usb:far' /etc/ringlet/profile.conf
for times in 1 0; do
	care
	[ "$(grep -c 'ringctl backup often' started)" = $times ] || fail "started: $(cat started)"
done
[[ $(noted copying) && $(noted reads) = 3 ]] || fail "a note is missing: $(cat cib.xml)"
sed -i '/^copy-to/d' /etc/ringlet/profile.conf

# db has had a backup, so it does not wait for the first one of web.
play restic 'echo []'
play ringctl "echo \$4 >>/run/order"
sed -i "s|</resources>|$(printf '<resource id="vm-%s" role="Started"><node name="node1"/></resource>' web db)&|" bin/crm_mon
cibadmin --create --scope resources --xml-text '<primitive id="r1-fs" class="ocf" provider="heartbeat" type="Dummy"/>'
for name in web db; do
	cibadmin --create --scope constraints --xml-text "<rsc_colocation id='$name' rsc='vm-$name' with-rsc='r1-fs' score='INFINITY'/>"
done
put /var/lib/pacemaker/cib/cib.xml <cib.xml
./ringctl backup now && ./ringctl backup often
[ "$(xargs <order)" = 'db web db' ] || fail "they are stored in another order: $(cat order)"

# Another node may be busy for a while.
play ssh 'echo "$*" >/run/login'
sed -i.here '/r1-fs/s/node1/node3/g' bin/crm_mon
./ringctl backup now db
grep -q 'ConnectTimeout=30 .*ControlPath=none root@node3-ring' login || fail "a short stall ends the backup: $(cat login)"
mv bin/crm_mon.here bin/crm_mon

touch /srv/r1/.restore
care restore
[ "$(noted newborn-r1)" = 'r1 waits for its guests from the backup' ] || fail "a newborn volume is healthy: $(cat cib.xml)"

# The restore has told its result, but care has read the configuration before that.
crm_attribute --lifetime forever --node node1 --name ringlet-newborn-r1 --update '?no repository'
./ringctl care >said 2>&1
[ "$(noted newborn-r1)" = '?no repository' ] || fail "care wrote over the result: $(noted newborn-r1)"
rm /srv/r1/.restore
care
[ -z "$(noted newborn-r1)" ] || fail "a person cannot give up"

# No repository is no complaint. The service pauses for minutes then, but not if a volume comes or goes.
play restic <<'END'
case $* in *' snapshots '*) echo >>/run/asked; cat /run/snapshots || exit 10 ;; *) sleep 600 ;; esac
END
newborn_is() { [[ $(noted "newborn-$1") = $2* ]]; }
asked() { [ "$(wc -l <asked)" -ge "$1" ]; }
touch /srv/r1/.restore asked
./ringctl restore --newborn >said 2>&1 &
await 'r1 waits' newborn_is r1 '[?]r1 waits for a backup'
r2_comes
await 'r2 waits' newborn_is r2 '[?]r2 waits for a backup'
umount --lazy /srv/r2
await 'a fourth look' asked 4

# However late the repository comes: from then on the cluster is not healthy until the guests are back.
echo '[{"id": "ab", "time": "2026-12-23T01:00:00Z", "tags": ["r1"], "paths": ["/run/ringlet/backup/guests/mail"]}]' >next
mv next snapshots
r2_comes
await 'the restore begins' newborn_is r1 'r1 gets its guests back from the backup; still missing: mail'
