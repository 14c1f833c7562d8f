#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Checks that the names of ports follow their cables, whatever happens to cables and ports. Three daemons 'ringctl
# nics run' live in network namespaces, joined by cables and a LAN; ip link judges the names. Prints how long each
# change took.
set -eu
. tests/net/wall.sh
needs_root

jumbo() {
	for e in n1/to-node2 n1/to-node3 n2/to-node1 n2/to-node3 n3/to-node1 n3/to-node2; do
		[ "$(mtu_of ${e%/*} ${e#*/})" = 9000 ] || return 1
	done
}
plain() { # MTUs of the cable between node2 and node3, after a try
	has_logged n2 "larger frames" && has_logged n3 "larger frames" && [ "$(mtu_of n2 to-node3)/$(mtu_of n3 to-node2)" = 1500/1500 ]
}
links() { ip -n "$prefix-$1" -o link; }
unchanged() { [ "$(links "$1")" = "$2" ]; } # MACHINE WHAT WAS
is() { [ "$(name_of "$1" "$2")" = "$3" ]; } # MACHINE NUMBER NAME
ticks() { awk '{print $14 + $15}' "/proc/$1/stat"; } # PROCESS; a hundredth of a second each
has_logged() { grep -q -- "$2" "$tmp/$1.log"; } # MACHINE WHAT

# --- three machines, cabled correctly; the kernel's names are in another order
three_nodes eth2 eth0 eth1 eth3

for n in 1 2 3; do begin n$n; done
timed "three nodes start, and every port has its name" ring
stays 3 "... and keeps it" ring
timed "jumbo frames on all six ends" jumbo
timed "the memory is written" test -s "$tmp/n1/var/lib/ringlet/ports"

# --- cables move
unplug n1.2; plug n1.4 a
timed "a cable in another socket" names n1 lan0 - to-node3 to-node2
unplug n1.4; plug n1.2 a
timed "... and back" ring
unplug n1.2; unplug n1.3; plug n1.3 a; plug n1.2 c
timed "two cables swapped" names n1 lan0 to-node3 to-node2
unplug n1.2; unplug n1.3; plug n1.2 a; plug n1.3 c
timed "... and back" ring
unplug n1.1; unplug n1.3; plug n1.1 c; plug n1.3 lan
timed "the LAN and a cable swapped" names n1 to-node3 to-node2 lan0
unplug n1.1; unplug n1.3; plug n1.3 c; plug n1.1 lan
timed "... and back" ring

# --- a second port on the LAN, for a switch or cable that dies
plug n1.4 lan
stays 3 "a second port on the LAN" ring
unplug n1.1
timed "... takes over when the first one is dark" names n1 - to-node2 to-node3 lan0
plug n1.1 lan
stays 3 "... and stays when that one is back" names n1 - to-node2 to-node3 lan0
unplug n1.4
timed "... until it is dark, too" ring

# --- ports come and go
ip -n "$prefix-n2" link del "$(name_of n2 2)"
timed "a card is pulled" names n2 lan0 "" to-node1
port n2 eth7 5 1500; plug n2.5 b
timed "a card with another MAC address in another slot" is n2 5 to-node3
timed "frames of 9000 bytes do not pass there: both ends go back" plain
ip -n "$prefix-n2" link del to-node3
port n2 eth8 2; plug n2.2 b
timed "... and the old one again" ring
timed "... with jumbo frames" jumbo
port n2 eth9 6
stays 3 "a card too many" ring
is n2 6 eth9 || fail "it has a name: $(name_of n2 6)"

# --- the daemon again
before=$(links n1)
end n1; begin n1
stays 5 "the daemon of node1 starts again: nothing changes" unchanged n1 "$before"

last=$(echo "$pids" | awk '{print $(NF - 1)}') # node3's
refused "already running" on n1 "$ringctl" nics run --root "$tmp/n1" --only '*'
before=$(ticks "$last")
sleep 5
after=$(ticks "$last")
echo "processor time of a daemon at rest, with the sanitizers: $(((after - before) * 2)) ms a second"

# --- silence
deaf n1.2 off
timed "one way: told" has_logged n2 "to-node1.*does not hear"
stays 2 "... and no name changes" ring
deaf n1.2 on
timed "... and told when it is over" has_logged n2 "resolved: .*to-node1.*does not hear"

# --- a machine without the key, on the LAN and on a free port of node1
machine stranger
tree stranger 2 "another key"
port stranger eth0 1; plug stranger.1 lan
port stranger eth1 2; cable d; plug stranger.2 d; plug n1.4 d
begin stranger
timed "somebody without the key is told of" has_logged n1 "key"
stays 5 "... and changes nothing" ring
end stranger; unplug n1.4

# --- another device has taken a name
ip -n "$prefix-n1" -batch - <<END
link set dev to-node2 name mine
link property add dev lo altname to-node2
link set dev to-node3 name other
END
timed "a name that is taken is told of" has_logged n1 "cannot rename mine to to-node2: File exists"
timed "... and keeps no other port from its own" is n1 3 to-node3
ip -n "$prefix-n1" link property del dev lo altname to-node2
timed "... and is taken when it is free" ring

# --- all others are off: the names come from memory. With two cables swapped, no guess would give them
unplug n1.2; unplug n1.3; plug n1.3 a; plug n1.2 c
await "it remembers one cable" grep -q "$(mac n1 3) .*role=to-node2" "$tmp/n1/var/lib/ringlet/ports"
await "it remembers the other" grep -q "$(mac n1 2) .*role=to-node3" "$tmp/n1/var/lib/ringlet/ports"
for n in 1 2 3; do end n$n; done
for n in 2 3; do for k in 1 2 3; do unplug n$n.$k; done; done
for k in 1 2 3 4; do at_wall link del n1.$k; done
rm -r "$tmp/n1/run"
for k in 3 1 2; do port n1 eth1$k $k; done
plug n1.1 lan; plug n1.3 a; plug n1.2 c
begin n1
timed "node1 starts alone, with what it remembers" names n1 lan0 to-node3 to-node2
end n1

# --- two nodes with two cables: both ends take the same one for the first
nodes=2
cable e; unplug n1.3
for n in 4 5; do
	machine n$n
	tree n$n $((n - 3)) "the key of the cluster"
	for k in 1 2 3; do port n$n eth$k $k; done
	plug n$n.1 lan
done
plug n4.2 a; plug n5.2 a; plug n4.3 e; plug n5.3 e
paired() { # NUMBERS of n5's ports to which n4's 2 and 3 are cabled
	case $(name_of n4 2)/$(name_of n5 "$1")/$(name_of n4 3)/$(name_of n5 "$2") in
	to-node2/to-node1/to2-node2/to2-node1 | to2-node2/to2-node1/to-node2/to-node1) ;;
	*) return 1 ;;
	esac
}
begin n4; begin n5
timed "two nodes, two cables" paired 2 3
unplug n4.2; unplug n4.3; plug n4.2 e; plug n4.3 a
timed "... swapped at one end" paired 3 2
stays 3 "... and it stays so" paired 3 2
end n4; end n5
