#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A night's work does not grow with the square of the guests, with the restic of the nodes.
# shellcheck disable=SC2016,SC1091,SC2154 # what is in quotes is for the players
set -eu
. "$(dirname "$0")/backup-node"
names=(g{1..8})
for name in "${names[@]}"; do
	define "$name" disk1.raw
	head -c 4k /dev/urandom >"$guests/$name/disk1.raw"
done
each() { local name && for name in "${@:2}"; do echo "${1//NAME/$name}"; done; } # TEXT GUEST...

# All but g1 have had a backup.
put /var/lib/pacemaker/cib/cib.xml <<END
<cib><configuration><nodes><node uname='node1'><instance_attributes><nvpair name='ringlet-installation' value='1'/>
$(each "<nvpair name='ringlet-stored-NAME' value='1'/>" "${names[@]:1}")</instance_attributes></node></nodes><resources>
$(each "<primitive id='vm-NAME' class='ocf' provider='ringlet' type='guest'><instance_attributes>
<nvpair name='name' value='NAME'/><nvpair name='volume' value='r1'/></instance_attributes></primitive>" "${names[@]}")
</resources><constraints>
$(each "<rsc_colocation id='with-NAME' rsc='vm-NAME' with-rsc='r1-fs' score='INFINITY'/>" "${names[@]}")
</constraints></configuration></cib>
END
play cibadmin <<<'case $* in *--scope*) sed "s|</*cib>||" ;; *) cat ;; esac </var/lib/pacemaker/cib/cib.xml'
play crm_mon <<END
echo '<pacemaker-result><nodes><node name="node1" online="true"/></nodes><resources>
<resource id="r1-fs" role="Started"><node name="node1"/></resource>
$(each '<resource id="vm-NAME" role="Stopped"/>' "${names[@]}")</resources><status code="0"/></pacemaker-result>'
END
play corosync-quorumtool <<<'printf "Quorum information\nNodes: 3\nQuorate:          Yes\nMembership information\n 1 1 node1\n"'
perl -MIO::Socket::UNIX -e '@s = map IO::Socket::UNIX->new(Local => "\0$_", Listen => 9), qw(quorum crmd); sleep' &
await 'Pacemaker listens' grep -q @crmd /proc/net/unix
play restic <<<'echo "$*" >>/t/runs; exec /usr/bin/restic "$@"'
mv bin/ringctl bin/this
play ringctl <<<'echo "$*" >>/t/asked; [ ! -e /t/outdated ] || [ $# -le 4 ] || exit 2; exec this "$@"'
night() {
	: >runs && : >asked
	this backup now >out 2>&1 || fail "the night fails: $(cat out)"
	[ "$(sed -n 's/: stored$//p' out | xargs)" = "${names[*]:1} g1" ] || fail "not all are stored, or g1 is not the last: $(cat out)"
}

# The leader lists before and after, and the node once in each round.
night
[ "$(grep -c ' snapshots .*--host' runs)" = 4 ] || fail "it lists more often: $(grep snapshots runs)"
[ "$(grep -c 'backup store' asked)" = 2 ] || fail "the node is asked more often: $(cat asked)"
[ "$(count)" = 9 ] || fail "there are $(count) snapshots, not one for each guest and the record"

# A node of 0.6.0 refuses a list of guests.
touch outdated
night
[ "$(grep -c ' backup .*--parent=' runs)" = 8 ] || fail "a last backup is not the parent: $(cat runs)"
rm outdated

# Another backup stores g2 while g1 has its turn, and the one that was listed expires.
play restic <<'END'
case $* in *' backup '*/g1) [ -e /t/done ] || {
	: >/t/done
	/usr/bin/restic -q forget --host demo --path /run/ringlet/backup/guests/g2 latest
	sed -i "s/stored-g2' value='1/&2/" /var/lib/pacemaker/cib/cib.xml
} ;; esac
exec /usr/bin/restic "$@"
END
succeeds this backup store r1 g1 g2
