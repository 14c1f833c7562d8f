# shellcheck shell=bash disable=SC2154,SC2034 # the files that are sourced with it set and read these variables
# SPDX-License-Identifier: GPL-3.0-or-later
# A running cluster of three makes node3 its spare, and is then filled; behind desk.sh. Afterwards node1 has r1, and node2 has
# r3 and the light r2. Each volume has its small guest; `filled` adds full1 and full3.
# shellcheck source=tests/vm/lib/full.sh
. tests/vm/lib/full.sh
percent=${PERCENT:-62} # of the memory that all nodes have for guests
refill=900             # seconds that a full guest may be away: it writes all its memory before it answers
guests='guest1 guest2 guest3'

# The system takes about 480 MiB of an idle node. On the demo's 1536 MiB, full guests would leave it short of memory.
choose_large_nodes() { # from their next start
	local node
	for node in $nodes; do hardware_of["$node"]='--memory 2048'; done
}
name_spare() { sed -i '/^\[ha\]/a spare = node3' "$desk/demo.conf"; }
capacity() { on node1 ringctl capacity --json | jq -en "input | $1"; } # FILTER
# shellcheck disable=SC2086 # words
all_ran_on() { ran_on $guests; }

# Only for nodes of an older release.
spare_refused() {
	local status=0
	use_archive
	"$ringlet" pull "$desk/demo.conf" || fail "ringlet pull ended with $?"
	name_spare
	"$ringlet" apply "$desk/demo.conf" >"$said" 2>&1 || status=$?
	{ [ $status = 1 ] && grep 'still needs this release' "$said"; } || fail "a spare is not refused: status $status, $(cat "$said")"
	all_lack 'cat /etc/ringlet/profile.conf' '^spare' || fail "a node has the new profile"
	sed -i '/^spare/d' "$desk/demo.conf"
}

adopted() {
	apply # a saved cluster may have older files
	all_home
	name_spare
	apply --plan | tee "$dir/plan"
	grep -q 'r3 will prefer node2: ringctl home r3' "$dir/plan" || fail "the plan does not name r3"
	mark "node3 becomes the spare"
	apply
	pause 200 # return = auto would have begun by now
	is_at r3 node3 || fail "r3 has moved by itself"
	slack=$others all_ran_on
	status_has node1 'any(.remarks[]; startswith("r3 is on node3, but prefers node2; to bring it home"))' ||
		fail "the status does not say what is left to do"

	mark "a person sends r3 to node2"
	spare=node3
	on node1 ringctl home r3 || fail "ringctl home r3 ended with $?"
	are_in_place || fail "not all volumes are where they prefer to be"
	all_ran_on
	until_true 120 "r3 no longer waits for a person" output_lacks node1 'cibadmin --query --scope crm_config' ringlet-stay
	until_true 300 "all are healthy" all_healthy
}

# Each of the two guests takes half of what is missing. It costs 64 MiB and a 256th more than its memory.
filled() {
	local mib
	until_true 300 "the memory of all nodes and guests is known" capacity .known
	mib=$(capacity "((.memory * $percent / 100 - .used) / 2 / 1048576 - 64) * 256 / 257 | ceil + 1")
	mark "two guests of $mib MiB fill r1 and r3"
	import_full full1 node1 192.168.2.161 "$mib"
	import_full full3 node2 192.168.2.163 "$mib" '--volume r3'
	guests+=' full1 full3'
	watch_full
	{ is_full full1 node1 "$mib" && is_full full3 node2 "$mib"; } || fail "the guests do not use their memory"
	on node1 ringctl capacity | sed 's/^/seen: /'
	capacity ".used * 100 >= .memory * $percent" || fail "guests have less than $percent % of the memory"
	capacity 'all(.nodes[].failure; .verdict == "fits" and .moves == [])' || fail "not every failover would fit at once"
	until_true 300 "all are healthy" all_healthy
	status_has node3 '.can_lose.nodes == ["node1", "node2", "node3"]' || fail "it cannot lose each node"
	none_killed
}

are_back() { hurry_resyncs && are_in_place; }

# Only its own guests boot, on the other nodes of their volumes. When it is back, the volumes come home by themselves.
lost() { # NODE
	local guest k limits=()
	mark "$1 is killed"
	cut_power "$1"
	for guest in $guests; do
		k=${guest: -1}
		[ "$(place_of "$k")" = "$1" ] || continue
		until_true $refill "$guest answers from elsewhere" starts_again "$guest"
		is_at "r$k" "$(other_place_of "$k")" || fail "r$k is not on $(other_place_of "$k")"
		if [[ $guest = full* ]]; then limits+=("$guest" "$refill"); else limits+=("$guest" "$failover"); fi
	done
	until_true 300 "$1 is fenced" status_has "$(next_of "$1")" ".nodes[] | select(.name == \"$1\") | .online == false and .unclean == false"
	all_write
	for guest in $guests; do
		if [ "$(place_of "${guest: -1}")" != "$1" ] && starts_again "$guest"; then fail "$guest was started anew"; fi
	done
	blocked=$disturbed_write judge "${limits[@]}" # also beside the spare, whose replicas are missed
	none_killed "$(next_of "$1")" "$(standby_of "$1")"

	mark "$1 is back, and gets its volumes by itself"
	start_node "$1"
	until_true 3600 "all volumes are where they prefer to be" are_back
	until_true 900 "all are healthy again" recovered
	all_ran_on
	mend
	none_killed
}
node1_lost() { lost node1; } # r1 goes to the spare
node2_lost() { lost node2; } # r3 goes to the spare, and r2 to node1
spare_lost() { lost node3; }

# Only where Debian has updates: after `updated` of cluster/released.sh.
still_full() {
	all_ran_on
	are_in_place || fail "the update has left a volume away"
	none_killed
}

# A node that comes late loses its volumes to the others, and gets them back by itself.
blackout() {
	local node guest
	mark "all nodes lose their power"
	for node in $nodes; do cut_power "$node"; done
	for node in $nodes; do start_node "$node"; done
	for guest in $guests; do until_true 1800 "$guest is back" starts_again "$guest"; done
	until_true 3600 "all volumes are where they prefer to be" are_back
	slack=100000 judge
	mend
	none_killed
}

# For the saved cluster, between `adopted` and `filled`.
enlarged() {
	local before
	before=$(capacity '[.nodes[].memory] | max')
	choose_large_nodes
	blackout
	until_true 300 "all nodes have told their new memory" capacity "all(.nodes[]; .memory > $before)"
}

# Before `filled`, because the test guests need room. Each node is drained; those with two volumes and with none also crash.
rehearsed() {
	local node
	mark "a rehearsal drains each node"
	"$ringlet" rehearse "$desk/demo.conf" -o "$dir/drains" --migrate </dev/null || fail "ringlet rehearse ended with $?"
	all_ran_on
	for node in node2 node3; do
		mark "a rehearsal crashes $node"
		"$ringlet" rehearse "$desk/demo.conf" -o "$dir/$node-crash" --crash --only $node <<<$node ||
			fail "ringlet rehearse ended with $?"
		forget_logins
		all_write
		if [ $node = node2 ]; then judge guest2 "$failover" guest3 "$failover"; else blocked=$disturbed_write judge; fi
		are_in_place || fail "the rehearsal has left a volume away"
	done
	mend
}
