#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The restart of a stuck volume, by both of its daemons on a captured node1. DRBD and Pacemaker are played; drbdmeta is the real one.
# shellcheck disable=SC2016 # the played parts expand their own words
set -eu
PATH=$PATH:/usr/sbin:/sbin
tests/needs drbdmeta jq || exit
meta="$(command -v drbdmeta) --force" hasty=yes
. tests/fake/cluster.sh
captured_plan root 1 $cluster_id
mkdir -p root/{run/ringlet/events,dev/md,sys/block/drbd0}
: >root/dev/kmsg
truncate -s 40M root/dev/md/own
printf "0000000000000000: 00000002 00000000 00010000 0001 01  9021 @%s\n" quorum crmd | put root/proc/net/unix
printf '%s\n' 'Quorum information' 'Quorate:          Yes' | put root/captured/corosync-quorumtool
pacemaker() { # NODE3-IS-UNCLEAN
	put root/captured/crm_mon <<-END
		<pacemaker-result><summary><current_dc present="true" with_quorum="true"/></summary><nodes>
		<node name="node1" online="true"/><node name="node3" online="false" unclean="$1"/>
		</nodes><resources/><status code="0"/></pacemaker-result>
	END
}
drbd() { printf 'version: 8.4.11\n%s\n' "${1:+ 0: $1-----}" >state && mv state root/proc/drbd; } # [STATE]
# With a minor, the real one would take a lock of the host.
play drbdmeta "[ ! -e dead ] && [ \"\$1\" = 0 ] && shift && exec $meta - \"\$@\""
# The daemon's minutes fly. So it is held until the volume is stopped, or it would go on to reset the node.
held='while [ "$1" = resume-io ] && [ -e root/sys/block/drbd0 ]; do sleep 0.05; done'
play drbdadm 'echo "drbdadm $*" >>asked; '"$held"
for tool in systemctl journalctl; do play $tool "echo \"$tool \$*\" >>asked"; done
play attrd_updater 'echo "attrd_updater $*" >>asked'
play corosync-quorumtool 'printf "Nodes: 3\nQuorate:          Yes\n"'
play cibadmin 'echo "cibadmin $* $(cat)" >>asked'
on_ssh 'echo "$NODE: $line" >>asked'
metadata() { drbdmeta 0 v08 root/dev/md/own internal "$@" 2>/dev/null; }
metadata create-md >/dev/null

daemons=()
trap 'kill "${daemons[@]}"; until rm -rf "$tmp" 2>/dev/null; do sleep 0.1; done' EXIT # their children may still write
start() { "$ringctl" monitor "$1" --root "$tmp/root" >>said 2>&1 & daemons+=($!); }
show_evidence() { cat asked said; }
soon() { await "$*" "$@"; }
asked() { grep -qE -e "$1" asked; }
banned() { asked 'attrd_updater .*ringlet-restart-r1.*--update'; }
lifted() { asked 'attrd_updater .*ringlet-restart-r1.*--delete'; }
stopped() { drbd && rmdir root/sys/block/drbd0; } # by Pacemaker
anew() { # BITMAP-UUID STATE
	soon test ! -e root/run/ringlet/banned-0
	metadata set-gi "A0:$1:0:0:1:1:1:1:0:0:0" >/dev/null
	mkdir -p root/sys/block/drbd0
	: >asked
	drbd "$2"
}
is_outdated() { [ "$(metadata get-gi | cut -d : -f 6)" = 0 ]; }

# Both replicas have detached, and the other one may be newer. The guest ends before its requests do.
(exec -a guest=web tail -f /dev/null) &
qemu=$!
line root/run/libvirt/qemu/web.pid $qemu
printf 'guest=web\0/srv/r1/guests/web/disk1.raw\0' | put root/proc/$qemu/cmdline
pacemaker false
anew 0 'cs:Connected ro:Primary/Secondary ds:Diskless/Diskless C s'
start stalls
soon asked 'drbdadm resume-io r1'
wait $qemu 2>/dev/null && fail "the guest was not killed"
rm -r root/run/libvirt
[[ $(<asked) = *'node3: '*'volumes restart r1 --here'*ringlet-restart-r1*'disconnect --force r1'*resume-io* ]] || fail "$(<asked)"
# It stays down until its metadata say so.
touch dead
stopped
start blocks
soon grep -q drbdmeta said
! lifted || fail "a replica that may be older could be used alone"
rm dead
soon lifted
is_outdated || fail "it is not outdated"
asked 'ringlet-fence-r1.*value="node3"' || fail "a connection to a peer without a disk would make it usable"
jq -se 'any(.code == "volume-restart" and (.text | contains("because no replica")))' root/run/ringlet/events/* >/dev/null

# One that went on alone starts alone.
anew B0 'cs:WFConnection ro:Primary/Unknown ds:Diskless/Outdated C s'
soon banned
stopped
soon lifted
if is_outdated || asked cibadmin; then fail "the newest replica is barred"; fi

# A freeze is left alone until the lost node is fenced. Then a good replica is detached, and stays good.
pacemaker true
anew 0 'cs:WFConnection ro:Primary/Unknown ds:UpToDate/DUnknown C s'
soon asked 'ringlet-stalled-r1.*not fenced yet'
! "$ringctl" volumes restart r1 --root root 2>>said || fail "a person could restart it"
! banned || fail "it is restarted"
# Only the detach writes the state. The later commands are repeated, and would undo the stop below.
play drbdadm 'echo "drbdadm $*" >>asked; [ "$1" != detach ] || sed -i s,ds:UpToDate,ds:Failed, root/proc/drbd; '"$held"
pacemaker false
soon asked 'drbdadm resume-io r1'
[[ $(<asked) = *'detach --force r1'*resume-io* ]] || fail "$(<asked)"
stopped
soon lifted
if is_outdated || asked cibadmin; then fail "a replica that has missed nothing is barred"; fi

# With a good peer, a secondary is attached again. But that peer may yet fail at the same block: so the attach waits a minute,
# which is 60 pauses of 2 ms here, and the replica cannot pass for up to date.
play drbdadm 'date +%s%3N >attached; drbdmeta 0 v08 root/dev/md/own internal get-gi >gi
	sed -i s,ds:Diskless,ds:UpToDate, root/proc/drbd; echo "drbdadm $*" >>asked'
detach() { # BITMAP-UUID [ROLES]
	anew "$1" "cs:Connected ro:${2-Secondary/Primary} ds:UpToDate/UpToDate C r"
	touch root/run/ringlet/detached-0 # goes when the daemon has seen that state
	soon test ! -e root/run/ringlet/detached-0
	detached=$(date +%s%3N)
	drbd "cs:Connected ro:${2-Secondary/Primary} ds:Diskless/UpToDate C r"
}
is_attached_with() { # FLAGS
	soon asked 'drbdadm attach r1'
	(($(<attached) - detached >= 118)) || fail "it is attached at once"
	[[ $(<gi) = 00000000000000A?:*:$1:1:1:0:0:0 ]] || fail "it is attached as $(<gi)"
	! banned || fail "it is restarted"
}
# Without a failed read, only once its array is complete.
mkdir -p root/sys/block/md125/md
mv root/dev/md/own root/dev/md125
ln -s ../md125 root/dev/md/own
line root/sys/block/md125/md/level raid10
line root/sys/block/md125/md/raid_disks 4
line root/sys/block/md125/md/degraded 1
detach 0
sleep 1
! asked attach || fail "it would meet the same error again"
line root/sys/block/md125/md/degraded 0
is_attached_with 0:0
detach 0
is_attached_with 0:0
# One that is newer than a peer which a person has forced into use is left for DRBD to refuse.
detach B0
is_attached_with 1:1
# After a failed read, also with a disk missing.
line root/sys/block/md125/md/degraded 1
detach 0
echo '4,9,7,-;drbd r1/0 drbd0: local READ IO error sector 8+8 on md125' >>root/dev/kmsg
is_attached_with 0:0
