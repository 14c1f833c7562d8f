#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What ringctl care tells Pacemaker of a guest that is paused or would not start on the standby, and which pauses it ends.
# libvirt, Pacemaker and the standby are played.
# shellcheck disable=SC2016 # the played parts expand their own words
set -eu
. tests/fake/cluster.sh
fake_node
mkdir told
export LD_LIBRARY_PATH=${ringctl%/*}/libvirt

drbd() { printf 'version: 8.4.11\n 0: cs:%s ro:Primary/Secondary ds:UpToDate/UpToDate C r-----\n' "$1" | put root/proc/drbd; }
drbd Connected
web=root/srv/r1/guests/web
put $web/domain.xml <<'END'
<domain type='kvm'><name>web</name><memory unit='GiB'>2</memory><cpu mode='custom' check='none'><model>M</model></cpu>
<devices><interface type='bridge'><source bridge='br7'/></interface></devices></domain>
END
qemu_runs root web
state() { echo "<domstatus state='$1' reason='$2'>${3-}</domstatus>" >root/run/libvirt/qemu/web.xml; }

play virsh <<<'echo "virsh $1" >>calls; [ "$1" != domstate ] || echo "paused (I/O error)"'
on_ssh 'echo ssh >>calls; case $* in *domcapabilities*) cat cpu ;; *) cat look ;; esac; exit'
play attrd_updater <<<'if [ "$5" = --delete ]; then rm "told/$4"; else echo "$6" >"told/$4"; fi'
play crm_mon <<'END'
echo crm_mon >>calls
echo '<pacemaker-result><summary><current_dc present="true" with_quorum="true"/></summary><nodes/><node_attributes><node name="node1">'
for name in $(ls told); do echo "<attribute name='$name' value='$(cat "told/$name")'/>"; done
echo '</node></node_attributes><status code="0"/></pacemaker-result>'
END
standby() { # START BRIDGE MISSING-FEATURE
	printf '%s\nMemTotal: 8388608 kB\n/sys/class/net/%s\nend\n' "$1" "$2" >look
	echo "<domainCapabilities><machine>pc-q35-10.0</machine><cpu><mode name='custom'><model usable='no'>M</model>
		<blockers model='M'>${3:+<feature name=\"$3\"/>}</blockers></mode></cpu></domainCapabilities>" >cpu
}
tells() { # BEGINNING: of all that Pacemaker has after a look
	: >calls
	succeeds "$ringctl" care --root "$tmp/root"
	told=$(cat told/* 2>/dev/null || :)
	[[ $told = "$1"* && ($1 || ! $told) ]] || fail "Pacemaker has '$told', not '$1': $(cat said)"
}
restarts() { drbd WFConnection && tells "$1" && drbd Connected; }

standby 1 br7 ''
state running booted
tells ''
tells ''
[ ! -s calls ] || fail "all is well, yet it has run: $(cat calls)"

state paused user
tells 'by a command; to let it go on, run on node1: virsh resume web'
! grep virsh calls || fail "a person's pause is ended"
"$ringctl" guest list --here --root "$tmp/root" | grep -q '^web .* paused' || fail "the list does not say paused"
state paused ioerror
tells 'after a disk error'
grep -qx 'virsh resume' calls || fail "it is not resumed: $(cat calls)"
for mark in keep away; do
	touch $web/$mark
	tells ''
	! grep virsh calls || fail "resumed in spite of $mark"
	rm -f $web/$mark
done
state paused ioerror "<job type='none' async='snapshot'/>"
tells ''
! grep virsh calls || fail "resumed while it is saved"
state paused migration
tells ''
touch -d '1 hour ago' root/run/libvirt/qemu/web.xml
tells 'by QEMU'
state running unpaused

restarts ''
standby 2 br0 ''
tells '!would not start on node3, which has no bridge br7'
restarts '!would not start'
! grep ssh calls || fail "a node that is away is asked"
standby 3 br7 avx2
tells '!would not start on node3, which lacks features of its CPU (avx2)'
standby 4 br7 ''
tells ''

cp $web/domain.xml good
flawed() { sed "$1" good >$web/domain.xml && tells "$2"; } # SED-SCRIPT BEGINNING
disk() { echo "<disk device='$1'><source file='/srv/r1/gone'/></disk>"; }
flawed 's|</devices>|</device>|' '!would not start again, because its domain.xml is not valid XML'
flawed 's|>web<|>wbe<|' '!would not start again, because its domain.xml has another name'
flawed "s|</devices>|$(disk disk)&|" '!would not start again, because its disk /srv/r1/gone is missing'
flawed "s|</devices>|$(disk cdrom)&|" ''
state running booted "<domain><devices>$(disk disk)</devices></domain>"
flawed '' '!writes to a disk that its domain.xml lacks'
state running booted
echo 'autostart = no' >$web/guest.conf
standby 5 br0 ''
restarts ''
tells 'would not start'
rm root/run/libvirt/qemu/web.pid
tells ''
