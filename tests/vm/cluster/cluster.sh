#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# cluster.sh [NODES]: the demo's three nodes, or more, from empty disks to healthy, with the small guests and, up to four nodes,
# the Debian guest. Then the cluster is saved as it runs, in the cache (tests/vm/lib/saved): the other scenarios go on from there.
dir=build/vm node_count=${1:-3}
# shellcheck source=../lib/lib.sh
. "$(dirname "$0")/../lib/lib.sh"
rm -rf "$dir"

read -ra options <<<"${hardware_of[node1]-}"
debians=$((node_count <= 4))
((!debians)) || options+=(--debian build/debian.qcow2)
"$ringlet" demo "$profile" --emulator "$emulator" --accel tcg --clock auto "${options[@]}" --keep --dir "$dir" \
	>"$dir.demo" 2>&1 &
demo=$!
demo_is_ours=1
ready() { grep -qs '"finished": *true' "$dir/result.json" || ! kill -0 "$demo"; }
until ready; do sleep 1; done # the demo has its own limits, by the machines' clock
cat "$dir.demo"
grep -q '"finished": *true' "$dir/result.json" || fail "the demo did not finish"
jq -e ".guests | length == $node_count + $debians and all(.seconds)" "$dir/result.json" || fail "not all guests answer"
jq -r '"seen: healthy after \(.seconds) s; guests after \([.guests[].seconds] | join(", ")) s"' "$dir/result.json"
say "the demo is finished"

# They were; but where guests boot on a busy machine, a cable may be missed for a moment, or a node its watchdog.
until_true 900 "all are healthy" all_healthy
if [ "$spare" ]; then # or a volume might be saved on its way there
	all_home
	until_true 900 "all are healthy" all_healthy
fi
on node1 ssh -o BatchMode=yes node2 ssh -o BatchMode=yes node3 hostname | grep -qx node3 ||
	fail "node1 does not reach node3 by way of node2 with no question"
for node in $nodes; do
	on "$node" corosync-quorumtool -s | grep -q 'Quorate: *Yes' || fail "$node has no quorum"
done
on node1 "ss -Htulpn" >"$dir/ports"
awk -f tests/vm/lib/ports.awk docs/security.md "$dir/ports" || fail "node1 has ports open that docs/security.md does not know"
on node1 "grep -c . /proc/mdstat; cat /proc/drbd"
on node1 "man ringctl | grep -q 'ringctl drain' && man drbdadm >/dev/null" || fail "node1 has no manual pages"
if grep -a cockpit.socket "$dir/node1.console"; then fail "the login asks to switch on what is on"; fi
identity node1 >"$dir/identity"
on node1 'cat /sys/class/net/lan0/address; ls /sys/block' >"$dir/hardware"
((!debians)) || on node1 "virsh dumpxml debian | grep \"<domain type='kvm'\"" || fail "the Debian guest does not run with KVM"
forget_logins
"$ringlet" demo --dir "$dir" --tell save || fail "the cluster cannot be saved"
if tail -c 100k "$dir/node1.memory" | grep -a '"cpu/svn_npt"' >/dev/null; then fail "node1 was saved within a guest"; fi
wait "$demo" || fail "the demo ended with status $?"
demo_is_ours=
cp build/deb/ringlet-node_*.deb "$dir/ringlet-node.deb"
tests/vm/lib/saved "$node_count" --keep "$dir"
