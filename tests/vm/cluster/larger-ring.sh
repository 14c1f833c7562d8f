#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# larger-ring.sh NODES FUNCTION...: what only a ring of four to seven nodes can suffer, on the saved cluster of that size
# (cluster.sh NODES). node1 is always left, so half of the nodes are enough for quorum. Expected outcomes: docs/repair.md.
[[ ${1-} = [4-7] ]] || { echo "usage: $0 NODES FUNCTION...; NODES is a number from 4 to 7" >&2; exit 2; }
dir=build/larger node_count=$1
# shellcheck source=../lib/lib.sh
. "$(dirname "$0")/../lib/lib.sh"
# shellcheck source=../lib/scenario.sh
. tests/vm/lib/scenario.sh
# shellcheck source=../lib/failures.sh
. tests/vm/lib/failures.sh

# The two parts of a ring that is cut: the near one has node1, and at least half of the nodes.
near=$(seq -s ' ' -f node%g $(((node_count + 1) / 2)))
far=${nodes#"$near "}

is_among() { [[ " ${*:2} " = *" $1 "* ]]; } # WORD WORD...
has_votes() { status_has node1 ".quorum | .quorate and .votes == $1"; } # NUMBER

# NODE...: these are lost. Each volume stays where it is, or fails over to its other node, or is down if both are among them.
carry_on_without() {
	local k place other limits=() unmoved=()
	until_true 300 "node1 has quorum without ${*:-anybody}" has_votes $((node_count - $#))
	for k in ${nodes//node/}; do
		place=$(place_of "$k") other=$(other_place_of "$k")
		if ! is_among "$place" "$@"; then
			unmoved+=("$k")
		elif ! is_among "$other" "$@"; then
			until_true 900 "guest$k answers from elsewhere" starts_again "guest$k"
			until_true 60 "r$k is on $other" is_at "r$k" "$other"
			limits+=("guest$k" "$failover")
		else
			until_true 300 "node1 says that r$k is down" status_has node1 \
				"any(.findings[]; .id == \"volume-unused/r$k\" and .urgency == \"critical\" and .guests[0])"
			if answers "guest$k"; then fail "$what: guest$k answers, though both nodes of r$k are lost"; fi
			limits+=("guest$k" 100000)
		fi
	done
	pause 45 # for whatever else might move
	for k in "${unmoved[@]}"; do
		is_at "r$k" "$(place_of "$k")" || fail "$what: r$k has moved"
		if starts_again "guest$k"; then fail "$what: guest$k was started anew"; fi
	done
	has_votes $((node_count - $#)) || fail "$what: node1 no longer counts $((node_count - $#)) votes"
	judge "${limits[@]}"
	on node1 ringctl status | sed -n '3,/^NODE/p' | sed -e '$d' -e '/^$/d' -e 's/^/seen: /' || true
}
come_back() { # NODE...
	local node
	for node; do start_node "$node"; done
	mend
}

# --- nodes die ---------------------------------------------------------------------------------

lose_power() { # NODE...
	local node
	mark "killed: $*"
	for node; do cut_power "$node"; done
	carry_on_without "$@"
	come_back "$@"
}
one_killed() { lose_power node2; }
two_apart() { lose_power node2 node4; } # node3 has no ring cable left, and reaches the others over the LAN
two_neighbours() { lose_power node3 node4; } # r4 has no replica left

# --- cables are cut -----------------------------------------------------------------------------

cable() { "$1" "$2" "to-$(next_of "$2")" && "$1" "$(next_of "$2")" "to-$2"; } # plug|unplug NODE: the one to the next node
r1_goes_by() { status_has node1 ".volumes[0] | .way == \"$1\" and .connection == \"Connected\" and .peer_disk == \"UpToDate\""; } # WAY

# r1 is mirrored from node1 to the last node. The LAN stands in for the cables, so a ring in two parts is still one cluster.
cut_in_two() {
	mark "the cable of r1 is cut"
	cable unplug "node$node_count"
	until_true 120 "r1 is mirrored through all other nodes" r1_goes_by ring
	carry_on_without
	mark "a second cable is cut, between $near and $far"
	cable unplug "${near##* }"
	until_true 120 "r1 is mirrored over the LAN" r1_goes_by lan
	carry_on_without
	cable plug "node$node_count"
	cable plug "${near##* }"
	until_true 120 "r1 is mirrored over its cable" r1_goes_by direct
	mend
}

ignore_on_the_lan() { # NODES NODES: the first ones drop what the others send there
	local node addresses=${2//node/192.168.2.14}
	for node in $1; do
		on "$node" "nft 'table inet apart { chain arriving { type filter hook input priority 0
			ip saddr { ${addresses// /, } } drop; }; }'" || fail "$node takes no filter"
	done
}

# The parts lose each other on the LAN too. The observer still hears the guests of both, so it would notice one that runs twice.
split_in_two() {
	local node
	mark "$near lose $far, on the LAN and on both cables"
	for node in $far; do off_at_a_reset "$node"; done
	ignore_on_the_lan "$near" "$far"
	ignore_on_the_lan "$far" "$near"
	cable unplug "node$node_count"
	cable unplug "${near##* }"
	for node in $far; do until_true 300 "$node has reset itself" is_off "$node"; done
	# shellcheck disable=SC2086 # a word for each node
	carry_on_without $far
	for node in $near; do on "$node" nft delete table inet apart || fail "$node keeps its filter"; done
	plug node1 "to-node$node_count" # a machine that is switched on has all its plugs in
	plug "${near##* }" "to-${far%% *}"
	# shellcheck disable=SC2086 # likewise
	come_back $far
}

((node_count > 4)) || debian=off # the larger ones have none
scenario "${@:2}"
