#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Pacemaker's configuration, judged by Pacemaker without a cluster: crm_verify has nothing to say about it, and
# crm_simulate places volumes, copies and guests as tests/cli/pacemaker.expected has it, after every single failure and
# on the way back. tests/cli/pacemaker.sh --update writes what came out.
# A line: what happened, who is fenced, then of each volume the number of the node that it is on, and after a '+' that of
# its copy's ('-': nowhere). The file system and the guest are with it, unless it says where else.
set -u
. tests/lib.sh
cib=$PWD/${BIN:-build/san}/cib expected=$PWD/tests/cli/pacemaker.expected
tests/needs crm_verify crm_simulate cibadmin || exit
make_tmp
cd "$tmp" || exit 1
export CIB_file=$tmp/now.xml

# Only what is Ringlet's own is held against Pacemaker's schema: that takes half of its tools' time.
schema() { sed -i "1s/ validate-with=\"[^\"]*\"/ validate-with=\"$1\"/" now.xml; }
ours() { # ARGUMENT OF CIB...: what it prints goes into the configuration
	schema "$schema"
	succeeds cibadmin --modify --allow-create --scope configuration --xml-text "$("$cib" "$@")"
	schema none
}
put() { succeeds cibadmin --modify --allow-create --scope "$1" --xml-text "$2"; }
lasting() { # NODE NAME VALUE: an attribute that outlives a restart
	put nodes "<node id=\"${1#node}\" uname=\"$1\"><instance_attributes id=\"n-$1\"><nvpair id=\"n-$1-$2\" name=\"$2\" value=\"$3\"/></instance_attributes></node>"
}
state() { # NODE NAME VALUE...: attributes that are gone when the node leaves, as XML
	node=$1
	shift
	echo "<node_state id=\"${node#node}\" uname=\"$node\"><transient_attributes id=\"${node#node}\"><instance_attributes id=\"t-$node\">"
	while [ $# -gt 0 ]; do
		echo "<nvpair id=\"t-$node-${1//#/.}\" name=\"$1\" value=\"$2\"/>"
		shift 2
	done
	echo "</instance_attributes></transient_attributes></node_state>"
}
attribute() { put status "$(state "$@")"; } # NODE NAME VALUE...
score() { attribute "$2" "master-$1-drbd" "$3"; } # VOLUME NODE SCORE: what DRBD's agent gives the copy
whole() { # NUMBER...: the copies of these nodes are whole, their LAN is plugged
	put status "<status>$(for k; do state "node$k" ethmonitor-lan0 1 "master-r$k-drbd" 10000 "master-r$((k % n + 1))-drbd" 10000; done)</status>"
}
send() { ours --home "$1" "$2"; } # VOLUME NODE
allow() { ours --allow "$1" "$2"; } # VOLUME NODE

# after WORDS ARGUMENT...: what crm_simulate, told ARGUMENTs, does with the cluster as it is now; and so it is then.
after() {
	words=$1
	shift
	crm_simulate --xml-file now.xml "$@" --simulate --save-output next.xml >said 2>&1 || fail "$words: $(cat said)"
	mv next.xml now.xml
	awk -v words="$words" '
		/^  \* Fence/ { is_fenced[$4] = 1 }
		/^Revised/ { revised = 1 }
		!revised { next }
		/Clone Set: r/ { v = $4; sub("-clone", "", v); names[++count] = v }
		/ Promoted: \[/ { on[v] = $4 }
		/Unpromoted: \[/ { copy[v] = $4 }
		/Clone Set: lan/ { v = "lan" }
		$2 ~ /^r[1-7]-fs/ { sub("-fs.*", "", $2); fs[$2] = $4 == "Started" || $3 == "Started" ? $NF : "-" }
		$2 ~ /^vm-g[1-7]/ { sub("vm-g", "r", $2); sub("\t.*", "", $2); guest[$2] = /Started/ ? $NF : "-" }
		END {
			for (i = 1; i <= 7; i++) if (("node" i) in is_fenced) fenced = fenced " node" i
			for (i = 1; i <= count; i++) {
				v = names[i]; p = on[v] ? on[v] : "-"
				places = places "  " v " " p "+" (copy[v] ? copy[v] : "-")
				if (fs[v] != p) places = places " (mounted " fs[v] ")"
				if (guest[v] != p) places = places " (guest " guest[v] ")"
			}
			gsub("node", "", places)
			printf "  %-33s %-12s%s\n", words, fenced ? "fenced" fenced : "", places
		}' said
}

# cluster WORDS N LINES: a profile, its configuration without a flaw, and the cluster running: in start.xml.
cluster() {
	n=$2
	echo "$1"
	{
		printf '[cluster]\nname = c\nnetwork = 192.0.2.0/24\ngateway = 192.0.2.1\nroot-password-hash = %s\n' \
			"\$5\$abcdefgh\$yCRyZsKWBzTVQmVpZoVyNYb1sU8OUNJgIMjhkVbOdT9"
		printf '%b' "$3"
		for k in $(seq "$n"); do
			printf '[node node%d]\naddress = 192.0.2.%d\n' "$k" $((k + 10))
			case $1 in *IPMI*) printf 'ipmi = 192.0.2.%d\nipmi-user = ADMIN\n' $((k + 20)) ;; esac
		done
	} >c.conf
	"$cib" c.conf >now.xml || fail "$1: no configuration"
	for_this_pacemaker now.xml
	crm_verify -V --xml-file now.xml >said 2>&1 || fail "$1: crm_verify: $(cat said)"
	[ ! -s said ] || fail "$1: crm_verify: $(cat said)"
	schema=$(sed -n '1s/.* validate-with="\([^"]*\)".*/\1/p' now.xml)
	schema none
	ups=$(seq -f --node-up=node%g "$n")
	# shellcheck disable=SC2086 # words
	after "all start" --quorum=true $ups >/dev/null
	cp now.xml cold.xml
	# shellcheck disable=SC2046 # words
	whole $(seq "$n")
	after "all run"
	cp now.xml start.xml
}
again() { cp start.xml now.xml; }

losses() { for k in $(seq "$n"); do again; after "node$k lost" --node-fail="node$k"; done; }
together() { # NUMBERS...: each word names nodes that are lost at once, as in 2,4
	local set options
	for set; do
		IFS=, read -ra options <<<"$set"
		again; after "nodes $set lost" "${options[@]/#/--node-fail=node}"
	done
}
singles() { # every node lost, drained, without LAN
	losses
	for k in $(seq "$n"); do again; lasting "node$k" ringlet-drain 1; after "node$k drained"; done
	for k in $(seq "$n"); do again; attribute "node$k" ethmonitor-lan0 0; after "node$k without LAN"; done
}

back_home() { # NODE, which is home of r1
	again
	after "$1 lost" --node-fail="$1"
	after "it is back, syncing" --node-up="$1"
	score r1 "$1" 2010
	after "r1 reached over the network"
	whole "${1#node}"
	after "all whole: it stays"
}

# Two nodes that lose each other fence each other: how long each waits for that, beyond what the first node's device adds.
race() { # WORDS
	for k in 1 2; do
		crm_simulate --xml-file now.xml --node-fail="node$k" --simulate --save-graph graph >said 2>&1 || fail "$1: $(cat said)"
		echo "  $1: node$k is fenced after $(sed -n 's/.*priority_fencing_delay="\([0-9]*\)".*/\1/p' graph) s more"
	done
}

only_a_person() { # of two nodes that nothing fences, the one that has r1 is lost to the other
	again; after "node1 lost" --node-fail=node1
	allow r1 node2; after "r1 allowed on node2"
	again; lasting node1 ringlet-drain 1; allow r1 node2; after "node1 drained, r1 moved"
	lasting node1 ringlet-drain 0; after "and no more: it stays"
	cp now.xml moved.xml
	after "node2 lost: r1 may run there" --node-fail=node2
	after "it is back" --node-up=node2; whole 2; after "and whole"
	cp moved.xml now.xml; after "node2 lost" --node-fail=node2
	allow r1 node1; after "r1 allowed on node1"
	cp moved.xml now.xml; after "node1 lost: r1 stays" --node-fail=node1
	cp moved.xml now.xml; send r1 node1; allow r1 node1; after "r1 sent home"
	after "node1 lost: r1 may run there" --node-fail=node1
}

three_with_a_spare() { # node3, so r3 prefers node2
	singles
	back_home node1
	after "then node2 lost: both on the spare" --node-fail=node2
	again; after "node2 lost" --node-fail=node2; after "it is back" --node-up=node2; whole 2; after "all whole: they stay"
	send r2 node2; send r3 node2; after "both sent home"
	cp cold.xml now.xml
	for k in 1 2 3; do attribute node$k "master-r$k-drbd" 2000 "master-r$((k % 3 + 1))-drbd" 2000; done
	after "after a power cut"
	cp cold.xml now.xml; ours --fence r3 node3; send r3 node2; whole 1 2 3; after "r3 is born"
	succeeds cibadmin --delete --xml-text '<rsc_location id="ringlet-fence-r3"/>'; after "its claim ends"
	again; second r3 node2; after "the spare is dropped: r3 stays"
	send r3 node3; after "until it is sent home"
	succeeds cibadmin --delete --xml-text '<rsc_location id="ringlet-home-r3"/>'
	second r3 node3; after "the spare is adopted: r3 stays"
}
second() { succeeds cibadmin --modify --xml-text "<expression id=\"$1-prefers-home-else\" value=\"$2\"/>"; } # VOLUME NODE

stories() {
	cluster "3 nodes" 3 ''
	singles
	back_home node1
	again; lasting node1 ringlet-drain soon; after "node1 to be drained soon"
	lasting node1 ringlet-drain 1; after "node1 drained"
	lasting node1 ringlet-drain 0; after "and no more: it stays"
	attribute node1 ethmonitor-lan0 0
	send r1 node1; after "r1 sent home, without LAN there" --set-datetime=2100-01-01
	after "and node1 lost on the way" --node-fail=node1
	again; lasting node1 ringlet-drain 1; send r1 node1; after "sent home, which is drained"
	lasting node1 ringlet-drain 0; after "taken back"
	again; after "node1 lost" --node-fail=node1; score r1 node3 2000; send r1 node1; after "sent home, which is gone"
	again; for k in 1 2 3; do attribute node$k ethmonitor-lan0 0; done; after "no LAN anywhere"
	again; score r1 node1 2010; after "r1 at home is being synced"
	score r1 node1 10000; score r1 node3 9999; ours --fence-sparing r1 node1; after "r1 has no disk on node3: it stays"
	cp now.xml diskless.xml
	send r1 node1; after "until it is sent away"
	cp diskless.xml now.xml; after "or node1 is lost" --node-fail=node1
	score r1 node3 2000; after "and node3 reads its disk again"
	again; score r1 node3 0; after "r1's copy is no good, node1 lost" --node-fail=node1
	again; score r1 node3 2000; after "it may not be the newest" --node-fail=node1
	again; ours --fence r1 node1
	after "r1 only on node1, says DRBD"; after "and node1 lost" --node-fail=node1
	again; after "node1 leaves" --node-down=node1
	again; after "node1 lost" --node-fail=node1; after "and node2: no majority" --node-fail=node2 --quorum=false
	again; attribute node1 'fail-count-vm-g1#start_0' 3; after "g1 cannot be started"
	again; attribute node1 'fail-count-r1-fs#start_0' 2; after "r1 not mounted at home, twice"
	again; attribute node1 'fail-count-r1-fs#start_0' 3; after "r1 cannot be mounted at home"
	again; ours --guest x r1
	after "a guest that is started by hand"; grep -o 'vm-x.*' said | tail -n 1 | expand
	attribute node1 ringlet-run-x 1; after "was started"; grep -o 'vm-x.*' said | tail -n 1 | expand

	cluster "2 nodes, nothing fences" 2 ''
	singles
	only_a_person
	cluster "2 nodes, a quorum device" 2 '[ha]\nquorum-device = 192.0.2.9\n'
	singles
	cluster "2 nodes, IPMI" 2 ''
	singles
	again; race "each has its volume"
	lasting node2 ringlet-drain 1; after "node2 drained"; race "node1 has both"
	again; lasting node1 ringlet-drain 1; after "node1 drained"; race "node2 has both"
	cluster "2 nodes, IPMI, a quorum device" 2 '[ha]\nquorum-device = 192.0.2.9\n'
	losses
	cluster "3 nodes, IPMI" 3 '[ha]\nwatchdog = 3\n'
	losses
	cluster "4 nodes" 4 ''; singles; together 2,4 3,4
	cluster "4 nodes, a quorum device" 4 '[ha]\nquorum-device = 192.0.2.9\n'; losses
	cluster "5 nodes" 5 ''; losses
	cluster "6 nodes" 6 ''; losses
	cluster "7 nodes" 7 ''; losses; together 2,4 3,4 2,4,6 5,6,7
	cluster "3 nodes, node3 is the spare" 3 '[ha]\nspare = node3\n'; three_with_a_spare
	for last in 4 5 6 7; do
		cluster "$last nodes, node$last is the spare" $last "[ha]\nspare = node$last\n"; losses
	done
	cluster "5 nodes, node1 is the spare" 5 '[ha]\nspare = node1\n'; losses
}

stories >came || { cat came; exit 1; }
if [ "${1-}" = --update ]; then cp came "$expected"; exit; fi
diff -u "$expected" came
