#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Checks that a node with 126 more ports than it needs, as a card with virtual functions has them, still finds its own
# three. Three nodes live in network namespaces, with real daemons.
set -eu
. tests/net/wall.sh
needs_root

three_nodes eth1 eth2 eth3
for i in $(seq 126); do
	ip -n "$prefix-n1" link add "ens5v$i" type veth peer name "v$i" netns "$wall"
	ip -n "$prefix-n1" link set "ens5v$i" alias "/devices/pci0000:00/0000:01:$(printf %02x $((i / 8))).$((i % 8))"
done
for n in 1 2 3; do begin n$n; done
timed "every port has its name" ring
[ "$(grep -c ^port "$tmp/n1/run/ringlet/ports")" = 129 ] || fail "not all ports are known"
for n in 1 2 3; do end n$n; done
