#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl guest create, set and move with --plan refuse what the real run refuses, and change nothing. --revision refuses
# a change to a guest that is no longer as it was shown. A running guest tells what waits for its reboot.
# shellcheck disable=SC2015 # whichever part is false, the test fails
set -eu
tests/needs jq qemu-img xz || exit
. tests/fake/cluster.sh
fake_node
ln -s "$ringctl" bin/ringctl
line root/proc/meminfo 'MemTotal: 16777216 kB'
on_ssh <<'END'
echo "$NODE" >>asked
case $line in
*domcapabilities*) exec virsh ;;
*meminfo* | *--look) exec cat "look-$NODE" ;;
true | test*) [ -e "look-$NODE" ] && exit ;;
esac
no_route "$NODE"
END
printf '1\nMemTotal: 8388608 kB\nend\n' >look-node3
guest() { ringctl guest "$@" --root "$PWD/root" </dev/null; }
fact() { guest show "$1" --json | jq -cr "$2"; }
files() { find root/srv -printf '%p %s %T@\n' | sort; }
plans() { # FILTER VALUE WORD...
	files >before
	guest "${@:3}" --plan --json >plan 2>said || fail "$*: $(cat said)"
	[ "$(jq -cr "$1" plan)" = "$2" ] || fail "$*: $(cat plan said)"
	files | diff before - || fail "$*: the plan has changed files"
}
both_refuse() { # TEXT WORD...: the plan and the real run
	refused "$1" guest "${@:2}" --plan
	refused "$1" guest "${@:2}"
}
# A node keeps 2 GiB, and a guest takes 64 MiB and 1/256 more than it has.
outlook='.afterwards | [(.nodes[] | .name, .spare_memory / 1048576), .failover]'
plans "$outlook" '["node1",13244,"node3",5052,true]' create web --memory 1G --disk 1M
succeeds guest create web --memory 1G --disk 1M
plans "$outlook" '["node1",8040,"node3",-152,false]' create db --memory 5G --disk 1M
says 'db: warning: too little memory if node1 fails: r1 starts on node3; web stays off, for lack of 152 MiB'
plans "$outlook" '["node1",9132,"node3",940,true]' set web --memory 5G
plans .text $'disk 2 of web has 1 MiB\ndisk 2 of web is on sata\nweb has 60 s to shut down' \
	set web --disk 2=1M --bus 2=sata --shutdown-timeout 60
plans .text $'disk 1 of web has 3 MiB\nweb has the firmware uefi' set web --disk 1=3M --firmware uefi
guest set web --memory 7G --plan >said 2>&1
grep -qx 'after a failover, node3 lacks 1.0 GiB of memory' said && grep -qx 'a failover to node3 does not fit' said || fail "$(cat said)"

# Nothing is unpacked or stored for a cloud image. Its size is unknown, but --disk says what the guest takes.
qemu-img create -q -f qcow2 cloud.qcow2 1M && xz -k cloud.qcow2
for image in cloud.qcow2 cloud.qcow2.xz; do
	plans "$outlook" '["node1",8040,"node3",-152,false]' create db --memory 5G --disk 2M --cloud $image --user anna
done

both_refuse 'is more than the 16.0 GiB that node1 has' create db --memory 512G --disk 1M
both_refuse 'not enough room' create db --memory 1G --disk 60T
both_refuse 'already exists' create web --memory 1G --disk 1M
both_refuse 'already has this address' create db --memory 1G --disk 1M --mac "$(fact web '.cards[0].mac')"
both_refuse lost.iso create db --memory 1G --iso lost.iso
both_refuse 'is more than the 16.0 GiB' set web --memory 512G
both_refuse 'not enough room' set web --disk 1=60T
both_refuse 'not enough room' set web --disk 2=60T
both_refuse 'there is no disk 4' set web --disk 4=1M

# Two people add a disk. The second one must not enlarge that of the first.
shown=$(fact web .revision)
guest set web --disk 2=1M --revision "$shown" >/dev/null
both_refuse 'has been changed meanwhile' set web --disk 2=2M --revision "$shown"
[ "$(fact web '.disks[1].size')" = 1048576 ] || fail "the other's disk has grown"
plans .text 'disk 2 of web is deleted' set web --disk 2=none
for change in --disk=2=2M --note=mine --freeze=off --network=2=lan; do
	shown=$(fact web .revision)
	guest set web "$change" >/dev/null 2>&1
	both_refuse 'has been changed meanwhile' set web --note other --revision "$shown"
done

# What Ringlet does by itself is no change: a backup forgets the names from before a rename, and a live restore ends.
echo 'renamed-from = www' >>$guests/web/guest.conf
mv $guests/web/disk1.raw{,.filling}
shown=$(fact web .revision)
sed -i /^renamed-from/d $guests/web/guest.conf
mv $guests/web/disk1.raw{.filling,}
plans .text 'web has no note' set web --note= --revision "$shown"

# To r2, which node2 has in use. What a move has left half copied stays.
play crm_mon "echo '<pacemaker-result><nodes/><resources><clone id=\"r2-clone\"><resource id=\"r2\" role=\"Promoted\" active=\"true\">
	<node name=\"node2\"/></resource></clone></resources><status code=\"0\"/></pacemaker-result>'"
drbd() { printf '%s\n' 'version: 8.4.11 (api:1/proto:86-101)' " $1 C r-----"; }
line root/proc/drbd "$(drbd '1: cs:Connected ro:Secondary/Primary ds:UpToDate/UpToDate')"
both_refuse 'No route to host' move web r2
printf '1\nMemTotal: 8388608 kB\nmounted 0 free=1073741824\nend\n' >look-node2
plans "[.volume, .afterwards.free / 1048576, ($outlook)]" '["r2",1013,["node2",5052,"node1",13244,true]]' move web r2
endless_restore $guests/web/.filling/1.map
both_refuse restore move web r2
rm -r $guests/web/.filling
mkdir -p root/srv/r1/snapshots/web/old && echo '{}' >root/srv/r1/snapshots/web/old/snapshot.json
both_refuse 'its snapshots cannot move' move web r2

# A silent node promises nothing. One whose replica is away is not even asked.
rm look-node3
plans .afterwards.failover null set web --memory 2G
line root/proc/drbd "$(drbd '0: cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown')"
rm bin/ringctl && play ringctl "case \$* in *--root*) exec '$ringctl' \"\$@\" ;; esac; exec '$ringctl' \"\$@\" --root root"
: >asked
plans .afterwards.failover false create db --memory 1G --disk 1M
plans .afterwards.failover false set web --memory 2G
[ ! -s asked ] || fail "it has waited for $(cat asked)"

qemu_runs root web
{ echo "<domstatus state='running'>" && sed '/^<?xml/d' $guests/web/domain.xml && echo '</domstatus>'; } >root/run/libvirt/qemu/web.xml
[ "$(fact web .at_reboot)" = '{}' ] || fail "nothing waits: $(fact web .)"
guest set web --memory 2G --cpus 3 --boot disk2,disk1 >/dev/null 2>&1
[ "$(guest list --here --json | jq -c '.guests[0] | [.memory, .at_reboot[][]]')" = \
	'[2147483648,1073741824,2147483648,1,3,["disk1"],["disk2","disk1"]]' ] || fail "$(fact web .)"
for words in 'list --here' 'show web'; do
	# shellcheck disable=SC2086 # two words
	guest $words >out 2>said
	[ "$(grep -c '^web: note: reboot due' said)" = 3 ] && ! grep -q due out || fail "$words: $(cat out said)"
done

# libvirt sorts the drives by their targets. After a migration, they are exports without files.
drive() { echo "<disk type='$1' device='cdrom'><target dev='$2' bus='sata'/>${3-}</disk>"; }
domain() { echo "<domain><name>web</name><memory>1024</memory><vcpu>1</vcpu><devices>$*</devices></domain>"; }
first="<boot order='1'/>"
echo "<domstatus>$(domain "$(drive network sda)" "$(drive network sdb "$first")")</domstatus>" >root/run/libvirt/qemu/web.xml
domain "$(drive file sdb "$first")" "$(drive file sda)" >$guests/web/domain.xml
[ "$(fact web .at_reboot)" = '{}' ] || fail "it has the same order: $(fact web .)"
domain "$(drive file sdb)" "$(drive file sda "$first")" >$guests/web/domain.xml
[ "$(fact web .at_reboot)" = '{"boot":{"now":["cd1"],"next":["cd2"]}}' ] || fail "it has another order: $(fact web .)"
rm root/run/libvirt/qemu/web.pid
[ "$(fact web .at_reboot)" = '{}' ] || fail "it is off: $(fact web .)"
