#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# ringlet apply gives three nodes other addresses on the LAN, and Corosync does not lose any of them. Real are the network,
# systemd-networkd and Corosync; ssh leads into a node's namespaces if the desk can reach its address. One bridge stands for
# the cables.
set -eu
net=rn$$
PATH=$PATH:/usr/sbin:/sbin
tests/needs xorriso cpio dbus-daemon networkctl /lib/systemd/systemd-networkd unshare nsenter corosync arping ping || exit
if [ "$(id -u)" != 0 ] || ! ip netns add "$net-lan" 2>/dev/null; then echo "wants root, to make network namespaces"; exit 77; fi

. tests/fake/cluster.sh
export net
tidy() {
	for name in node1 node2 node3 desk router lan; do
		ip netns pids "$net-$name" 2>/dev/null | xargs -r kill -9 2>/dev/null || : # some end with others
		ip netns del "$net-$name" 2>/dev/null || :
	done
	rm -rf "$FAKE"
}
trap tidy EXIT
trap 'exit 1' INT TERM
show_evidence() { links && tail -n 5 "$FAKE"/*.log; }
fake_systems
export TIMERS=yes
rm bin/corosync-cfgtool bin/corosync-quorumtool
on_ssh <<'END'
to=$NODE
ip netns exec "$net-desk" ping -qc 1 -W 2 "$to" >/dev/null || no_route "$to"
for NODE in node1 node2 node3; do
	enter="nsenter -m -n -w. -t $(cat "$FAKE/$NODE.pid")"
	! ip -n "$net-$NODE" -o address | grep -qF " $to/" || there
done
no_route "$to"
END

three_nodes me '[ha]' 'token = 10000' 'watchdog = 20'

# --- the machines -----------------------------------------------------------------------------------------------------

for bridge in lan ring; do ip -n "$net-lan" link add $bridge type bridge && ip -n "$net-lan" link set $bridge up; done
machine() { ip netns add "$net-$1" && ip -n "$net-$1" link set lo up; }
plug() { # MACHINE PORT [BRIDGE]
	ip -n "$net-$1" link add "$2" type veth peer name "$1-${3-lan}" netns "$net-lan"
	ip -n "$net-lan" link set "$1-${3-lan}" master "${3-lan}" up
	ip -n "$net-$1" link set "$2" up
}
machine desk
machine router
plug desk eth0
plug router eth0
for machine in desk:9 router:1; do
	for network in 192.0.2 198.51.100; do ip -n "$net-${machine%:*}" address add "$network.${machine#*:}/24" dev eth0; done
done

# A /run, an /etc/systemd/network and an /etc/corosync of its own; networkd waits for no udev if /sys is read-only.
cat >start <<'END'
mount --make-rprivate /
cd "$FAKE/$1"
mkdir -p run/dbus run/corosync run/systemd/netif/links run/systemd/netif/leases run/systemd/netif/lldp
chown -R systemd-network:systemd-network run/systemd/netif
mount --bind run /run
mount --bind etc/systemd/network /etc/systemd/network
mount --bind etc/corosync /etc/corosync
mount -t tmpfs tmpfs /dev/shm
mount -t tmpfs tmpfs /var/lib/corosync
mount -o remount,bind,ro /sys
rm -f "$FAKE/$1/run/dbus/system_bus_socket"
dbus-daemon --system --nofork --nopidfile &
until [ -S /run/dbus/system_bus_socket ]; do sleep 0.05; done
SYSTEMD_LOG_TARGET=console /lib/systemd/systemd-networkd &
until ip address show dev br0 2>/dev/null | grep -q 192.0.2.1; do sleep 0.1; done
exec corosync -f
END
for node in node1 node2 node3; do
	machine $node
	plug $node lan0
	plug $node cables ring
	ip -n "$net-$node" address add "10.254.254.$((16 + ${node#node}))/27" dev cables
	ip netns exec "$net-$node" unshare -m sh start $node >$node.log 2>&1 &
	echo $! >$node.pid
done
links() { # how many ways Corosync has from each node to the others, and by which addresses
	for node in node1 node2 node3; do
		nsenter -m -n -t "$(cat $node.pid)" corosync-cfgtool -n 2>/dev/null
	done | sed -n 's/.*udp (\([0-9.]*\)\.[0-9]*->.*) enabled connected.*/\1/p' | sort | uniq -c | xargs
}
are_linked() { [ "$(links)" = "6 10.254.254 6 $1" ]; } # LAN
await "all are linked" are_linked 192.0.2
are_three() { nsenter -m -n -t "$(cat node1.pid)" corosync-quorumtool -s | grep -qx 'Nodes: *3'; }
await "all are members" are_three
# Says how many nodes there are whenever Corosync looks for them anew.
for node in node1 node2 node3; do
	nsenter -m -n -t "$(cat $node.pid)" stdbuf -oL corosync-quorumtool -m >$node.seen 2>&1 &
	await "$node is watched" grep -qs ^Nodes: $node.seen
done
addresses() { for node in node1 node2 node3; do ip -n "$net-$node" -4 -o address show dev br0; done | sed 's/.*inet \([^ ]*\) .*/\1/' | xargs; }

# --- new addresses ----------------------------------------------------------------------------------------------------

apply() { # STATUS OPTION...
	status=$1 && shift
	ends "$status" "$ringlet" apply c.conf "$@"
	least=$(sed -n 's/^Nodes: *//p' node?.seen | sort -n | head -n 1)
	[ "$least" = 3 ] || fail "apply $*: only $least nodes were left for a moment; $(cat said)"
}
sed -i 's/192\.0\.2/198.51.100/' c.conf

# One of the new addresses is taken; then this machine has no way to them.
ip -n "$net-desk" address add 198.51.100.12/24 dev eth0
apply 1 --at 192.0.2.11
grep -q '^node2: error: another machine .* 198.51.100.12$' said || fail "the address is free: $(cat said)"
for address in 12 9; do ip -n "$net-desk" address del 198.51.100.$address/24 dev eth0; done
apply 3 --at 192.0.2.11
grep -q '^node1: error: at its new address' said || fail "the desk has a way to the new addresses: $(cat said)"
[ "$(addresses)" = '192.0.2.11/24 192.0.2.12/24 192.0.2.13/24' ] || fail "the nodes have not only the old addresses: $(addresses)"

ip -n "$net-desk" address add 198.51.100.9/24 dev eth0
apply 0 --at 192.0.2.11
[ "$(addresses)" = '198.51.100.11/24 198.51.100.12/24 198.51.100.13/24' ] || fail "the nodes have other addresses: $(addresses)"
await "all are linked by the new addresses" are_linked 198.51.100
apply 0
grep -qx 'the nodes of c are as the profile says' said || fail "there is still something to do: $(cat said)"
