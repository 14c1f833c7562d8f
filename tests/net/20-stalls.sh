#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Measures how long a TCP connection between two nodes stands still while cables fail. Like DRBD's protocol C, it
# sends blocks of 4 KiB and waits for the answer to each. In network namespaces, with the node image's bird where
# there is one.
. "$(dirname "$0")/lib.sh"

# The stalls are only printed, since a busy host makes them longer. But none may last until BGP gives up on its neighbour,
# which it does 6 to 9 s after the last word.
too_long=6000

# goes WAY WHAT [DEED...]: after that deed to the wires packets go by WAY, and the same connection answers.
goes() {
	by=$1 what=$2
	shift 2
	"$@"
	await_output "$by" way 1 2
	listen
	printf 'seen: %-44s %5d ms  %s\n' "$what" "$longest" "$by"
	[ "$longest" -lt $too_long ] || fail "$what: it stood still for $longest ms"
	await_output "$by" way 1 2
}
returns() { goes "1 2" "... and is back" "$@"; } # DEED...

# The end that loses its carrier knows at once. Otherwise BFD notices the silence, after so many seconds for each cable.
silence_allowed() { at 1 birdc -s "$tmp/bird1" show bfd sessions | awk '$3 == "Up" { print $NF }' | xargs; }

unplug_node1() { pull 1 "0 1" && pull "$n" "0 1"; }
replug_node1() { push_in 1 "0 1" && push_in "$n" "0 1"; }

stalls_of() { # SIZE [LINE of [cables]]
	net_make "$1" "${2-}"
	round="1 $(seq -s ' ' "$n" -1 2)"
	await_output 0 by_lan
	await_output '0.500 0.500' silence_allowed
	file_has "$tmp/node1/etc/bird/bird.conf" 'check link yes;'
	speak_from_1_to_2
	echo "seen: $n nodes${2+, $2}, node1 to node2: longest stall, and the way taken"
	goes "1 2" "nothing fails"
	goes "$round" "cable pulled, both ends without carrier" pull 1 "0 1"
	returns push_in 1 "0 1"
	goes "$round" "the sender's end without carrier" pull 1 0
	returns push_in 1 0
	goes "$round" "the receiver's end without carrier" pull 1 1
	returns push_in 1 1
	goes "$round" "cable silent, carrier stays" silence 1
	returns speak 1
	goes LAN "both cables of node1 pulled" unplug_node1
	returns replug_node1
	goes "1 2" "LAN pulled" wires link set lan-1 down
	returns wires link set lan-1 up
	goes LAN "routing daemon of node1 stopped" bird_stop 1
	returns bird_start 1
	net_end
}

image_bird
stalls_of 3
stalls_of 5 'mtu = 9000' # but the LAN passes 1500
