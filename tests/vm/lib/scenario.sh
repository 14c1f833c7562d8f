# shellcheck shell=bash disable=SC2154 # the files that are sourced with it set these variables
# SPDX-License-Identifier: GPL-3.0-or-later
# What the failure tests share, behind lib.sh: a finished cluster with its guests, started from layers over the disks that
# cluster/cluster.sh left (nothing of what happens here gets into those), deeds, and a judgement of what was seen from outside.
# Expected outcomes: docs/repair.md.
observer=build/observer
guest_addresses=()
debian=on  # a scenario that asks the Debian guest nothing sets "off", because each of its boots takes minutes
last_part= # of the scenario: no other one follows
# shellcheck source=tests/vm/lib/judge.sh
. tests/vm/lib/judge.sh

# --- the cluster ---------------------------------------------------------------------------

start_node() { # NODE OPTION...
	forget_logins "$1"
	machine "$1" --medium none "${@:2}"
}

# Machines that were saved go on together, as soon as all have read their memory; others are switched on.
start_all() {
	local node
	for node in $nodes; do
		if [ -e "$dir/$node.memory" ]; then machine "$node" --resume; else start_node "$node"; fi
	done
	[ -e "$dir/node1.memory" ] || return 0
	for node in $nodes; do
		until_true 300 "$node has read its memory" has_read "$node"
		! is_off "$node" || fail "$node cannot go on from where it was saved"
	done
	if declare -F cables >/dev/null; then cables; fi # of a test that has moved plugs
	for node in $nodes; do thaw "$node"; done
}
# Saves them for that, and switches them off.
save_all() {
	local node qmp=("$ringlet" vm "$profile" --dir "$dir")
	stop_watching
	forget_logins
	until_true 300 "all stop outside of their guests" all_stop_outside
	for node in $nodes; do
		rm -f "$dir/$node.memory" # it may be a link into the cluster that was resumed
		"${qmp[@]}" "$node" --qmp migrate-set-parameters --arguments '{"max-bandwidth": 10000000000}'
		"${qmp[@]}" "$node" --qmp migrate --arguments "{\"uri\": \"exec:cat >$node.memory\"}"
		until_true 300 "$node is saved" is_saved "$node"
		power_off "$node"
	done
	echo '{}' >"$dir/saved.json"
}
# See vm_saved_in_a_guest(). All stop or none, since the others would miss a node that stands still alone.
all_stop_outside() {
	local node inside=
	for node in $nodes; do freeze "$node"; done
	for node in $nodes; do
		"$ringlet" vm "$profile" "$node" --dir "$dir" --qmp xen-save-devices-state --arguments '{"filename": "devices", "live": false}'
		if grep -q cpu/svn_npt "$dir/devices"; then inside=1 && break; fi
	done
	[ "$inside" ] || return 0
	for node in $nodes; do thaw "$node"; done
	false
}
is_saved() { "$ringlet" vm "$profile" "$1" --dir "$dir" --qmp query-migrate | grep -q '"completed"'; }
has_read() { is_off "$1" || "$ringlet" vm "$profile" "$1" --dir "$dir" --qmp query-status | grep -q '"paused"'; }

# The saved cluster may be older than the tree: its nodes get today's package. Nobody needs man's index, which takes long.
renew_package() {
	local node package=(build/deb/ringlet-node_*.deb) working=()
	[ -e "$installed/ringlet-node.deb" ] && ! cmp -s "$installed/ringlet-node.deb" "${package[0]}" || return 0
	for node in $nodes; do
		feed "$node" 'cat >/run/new.deb && rm -f /var/lib/man-db/auto-update && dpkg -i /run/new.deb' \
			<"${package[0]}" >"$dir/$node.dpkg" 2>&1 &
		working+=($!)
	done
	for node in "${working[@]}"; do wait "$node" || fail "today's package is not installed: $(cat "$dir"/*.dpkg)"; done
	say "the nodes have ${package[0]##*/}"
}

# The nodes go on from the time at which they were saved, but one that boots has today's.
set_clocks() {
	local node working=()
	(($(whole_seconds) - $(on node1 date +%s) > 60)) || return 0
	for node in $nodes; do
		on "$node" date -s "@$(whole_seconds)" &
		working+=($!)
	done
	wait "${working[@]}"
}

# The saved cluster runs, with today's time and package.
resume() {
	local node
	layers
	lan
	if declare -F beside >/dev/null; then beside; fi
	start_all
	for node in $nodes; do until_true 300 "$node answers" on "$node" true; done
	set_clocks
	renew_package
}

# All there is, healthy, its volumes at home, its guests answering.
begin() {
	resume
	until_true 900 "all are healthy" all_healthy
	[ $debian = on ] || on node1 ringctl guest stop debian --force || fail "the Debian guest does not stop"
	mapfile -t guest_addresses < <(jq -r --arg debian $debian '.guests[] | select(.name != "debian" or $debian == "on").address' \
		"$dir/result.json")
	watch_guests
	all_home
	until_true 900 "all guests answer" all_answer
}

scenario() { # FUNCTION...: one after the other, on one cluster
	local part
	for part; do declare -F "$part" >/dev/null || fail "there is no scenario $part"; done
	[ $# -gt 0 ] || fail "name a scenario; tests/vm/scenarios lists them"
	begin
	play "$@"
	rm -f "$dir"/*.qcow2
}
play() { # FUNCTION...
	while [ $# -gt 0 ]; do
		[ $# -gt 1 ] || last_part=1
		"$1"
		shift
	done
}

# --- the guests, from outside -----------------------------------------------------------------

watch_guests() {
	[ -z "${observing:-}" ] || end_process "$observing"
	"${with_clock[@]}" $observer "$dir" "$(wc -w <<<"$nodes")" 192.168.2.248 "${guest_addresses[@]}" >>"$dir/observed" &
	observing=$!
	pids+=($!)
}

# For a scenario that goes on to switch its guests off.
stop_watching() {
	[ "${observing-}" ] || return 0
	last_judgement
	end_process "$observing"
	observing=
}

# A small guest on the volume of a node.
import_guest() { # NAME NODE ADDRESS [SETTING [OPTION]]
	tools/lab/guest/stamp build/guest.raw "$1" "$3" "$dir/$1.raw" "${4-}"
	local lan='--bridge br0' # which every release understands
	[[ ! ${5-} =~ --(bridge|network) ]] || lan=
	feed "$2" "cat >/var/tmp/$1.raw && ringctl guest import $1 /var/tmp/$1.raw --volume r${2#node} \
		--memory 64M --headless --no-wait $lan ${5-}" <"$dir/$1.raw" || fail "$1 is not imported"
}
# One for each node: guest1 at 192.168.2.151, and so on.
import_guests() { # [OPTION]
	local k working=()
	for k in ${nodes//node/}; do
		import_guest "guest$k" "node$k" "192.168.2.15$k" '' "${1-}" &
		working+=($!) guest_addresses+=("192.168.2.15$k")
	done
	for k in "${working[@]}"; do wait "$k"; done
	watch_guests
	until_true 1800 "all guests answer" all_answer
}

has_debian() { grep -qs ' name=debian ' "$dir/observed"; }
in_guest() { # ADDRESS COMMAND: by ssh, through node2. A guest that goes off may not close the connection.
	ssh -F none -i "$dir/id_ed25519" -o BatchMode=yes -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null \
		-o ServerAliveInterval=5 -o ServerAliveCountMax=12 \
		-o LogLevel=ERROR -o "ProxyCommand=ssh -F $dir/ssh_config -o ControlPath=$dir/node2.login node2 nc %h %p" \
		"root@$1" "$2" </dev/null
}
in_debian() { in_guest "$(jq -r '.guests[] | select(.name == "debian").address' "$dir/result.json")" "$1"; } # COMMAND
# SQLite itself is asked: the database is whole, and has each commit that the observer has heard acknowledged.
check_database() {
	local heard said
	heard=$(sed -n 's/.* name=debian .* acknowledged=\([0-9]*\) .*/\1/p' "$dir/observed" | sort -n | tail -n 1)
	said=$(in_debian "sqlite3 -cmd '.timeout 60000' /var/lib/ledger.db 'PRAGMA integrity_check;
		SELECT count(*) FROM ledger WHERE number <= $heard'" | xargs) || fail "the Debian guest does not answer by ssh"
	[[ $heard -gt 0 && $said = "ok $heard" ]] || fail "$heard commits were acknowledged, but SQLite says: $said"
	echo "seen: the Debian guest's database is whole, with all of its $heard acknowledged commits"
}

# Those that have answered within the last two seconds of the machines.
answering() { tail -n 400 "$dir/observed" | awk -v since="$(now)" '$1 > since - 2 { print $3 }' | sort -u; }
all_answer() { [ "$(answering | wc -l)" = ${#guest_addresses[@]} ]; }
answers() { grep -qx "name=$1" <<<"$(answering)"; } # GUEST

# By the kernels' messages of all boots: no split brain, and no primary has attached its disk.
no_split() {
	local node
	for node in $nodes; do
		on "$node" 'journalctl -q -o cat _TRANSPORT=kernel' >"$dir/kernel" || fail "$node does not show its journal"
		grep -q '^drbd' "$dir/kernel" || fail "the journal of $node has nothing of DRBD"
		if grep -i 'split-brain' "$dir/kernel"; then fail "$node has seen a split brain"; fi
		awk '/^Linux version|^drbd: initialized/ { split("", primary) }
			/^drbd r.* role\(/ { primary[substr($2, 1, 2)] = /role\( [A-Za-z]* -> Primary/ }
			/^drbd r.* disk\( Diskless -> Attaching/ && primary[substr($2, 1, 2)] { print; exit 1 }' "$dir/kernel" ||
			fail "$node has attached a replica while it was primary"
	done
}

# Where the seconds went, by the journals of those who live.
where_time_goes() {
	local node theirs
	for node in "$@"; do
		theirs=$(on "$node" date +%s.%N) || continue # a saved node has gone on from the day on which it was saved
		theirs=$(awk "BEGIN { printf \"%.2f\", $theirs - $(elapsed) }")
		on "$node" "journalctl -o short-unix --no-pager --since @${theirs%.*}" 2>/dev/null |
			awk -v node="$node" -v since="$theirs" -f tests/vm/lib/time.awk || true
	done | sort -n | sed "s/^/seen: $what: /"
}

# Kernels that panicked without being told to: an emulated processor may be the reason, not the failure that is tried.
own_panics() {
	grep -a 'Kernel panic' "$dir"/*.console | grep -v 'sysrq triggered' | tr -d '\r' | sed 's/^/seen: /' || true
}

# What those that live say of it, when something is not as expected.
explain() {
	local node
	own_panics
	for node in $nodes; do
		echo "--- $node"
		on "$node" 'ringctl status; crm_mon -1 -r -f; drbdadm status; virsh list --all
			journalctl -q -o short-precise --no-pager -p notice -n 80' 2>&1 || true
	done
}

# As if each node had run for half an hour. Its third reset within less would be a finding for that long.
forget_resets() {
	local node
	for node in $nodes; do
		on "$node" ': >/var/lib/ringlet/up && sync /var/lib/ringlet/up' || fail "$node does not forget its resets"
	done
}

# Healthy again, and nothing split. If another failure follows, it finds the volumes at home, and no earlier reset counts.
mend() {
	until_true 900 "all are healthy again" recovered
	if [ -z "$last_part" ]; then
		all_home
		forget_resets
	fi
	all_write
	if has_debian; then check_database; fi
	no_split
	own_panics
	judge_all_time
}

# --- findings and events ---------------------------------------------------------------------------

# By "input", since jq takes no answer at all for success.
status_has() { jq -en "input | $2" <<<"$(on "$1" ringctl status --json)" >/dev/null; }             # NODE FILTER
has_headline() { status_has "$1" ".findings[0].id == \"$2\""; }                           # NODE ID
has_events() { jq -en "input.events | $2" <<<"$(on "$1" ringctl events --json)" >/dev/null; } # NODE FILTER

one_headline_and_events() { # DEAD VOLUME ASKED
	until_true 300 "$3 has one headline: $1 is down" status_has "$3" "[.findings[] | select(.urgency != \"note\" and (.cause | not))] |
		length == 1 and .[0].id == \"node-down/$1\" and .[0].since and (.[0].effect | test(\"runs? on\"))"
	on "$3" ringctl status | sed -n '3,/^NODE/p' | sed -e '$d' -e '/^$/d' -e 's/^/seen: /' || true
	until_true 300 "the events have its death and the failover, once each" has_events "$3" "
		map(select(.code == \"node-down\" and .subject == \"$1\" or .kind == \"failover\" and .subject == \"$2\")) | length == 2"
}

# --- deeds ---------------------------------------------------------------------------------------

cut_power() { # NODE: its process is gone between two instructions
	kill -KILL "${process[$1]}"
	wait "${process[$1]}" 2>/dev/null || true
	forget_logins "$1"
}
with_array() { on "$1" "cd /sys/block/\$(basename \$(readlink /dev/md/$2))/md && $3"; } # NODE ARRAY COMMAND
# Each try to read the 4 KiB from there on then takes the disks seven seconds, and fails (bad_sectors.c).
ruin_sector() { # NODE ARRAY SECTOR
	on "$1" "head -c 4k /dev/zero | tr '\\0' '\\272' | dd of=/dev/md/$2 bs=4k seek=$(($3 / 8)) iflag=fullblock oflag=direct status=none"
}
# md drops a member at times when two requests meet that sector. The disk is sound, and stands for its own replacement.
# shellcheck disable=SC2016 # the node expands it
readd_members() { on "$1" 'for array in own copy; do mdadm /dev/md/$array --re-add faulty; done; ! grep "(F)" /proc/mdstat'; } # NODE
in_a_moment() { on "$1" "nohup setsid sh -c 'sleep 1; $2' >/dev/null 2>&1 </dev/null &"; } # NODE COMMAND: ssh has ended by then
panic() { in_a_moment "$1" 'echo c >/proc/sysrq-trigger'; }
# Each processor in a loop that nothing of the same priority gets past, so that the watchdog is not fed. The loops get only
# what the other machines leave of this one's processors: a node that hangs slows nobody else down.
hang() {
	in_a_moment "$1" "echo -1 >/proc/sys/kernel/sched_rt_runtime_us
		for cpu in \$(seq \$(nproc)); do chrt -f 99 taskset -c \$((cpu - 1)) sh -c \"while :; do :; done\" & done"
	pause 2
	chrt --all-tasks --idle --pid 0 "${process[$1]}"
}
# A server's firmware takes minutes. This machine would be back before its volumes are taken over.
off_at_a_reset() { "$ringlet" vm "$profile" "$1" --dir "$dir" --qmp set-action --arguments '{"reboot": "shutdown"}'; }
freeze() { "$ringlet" vm "$profile" "$1" --dir "$dir" --qmp stop; }
thaw() { "$ringlet" vm "$profile" "$1" --dir "$dir" --qmp cont; }
press_button() { "$ringlet" vm "$profile" "$1" --dir "$dir" --qmp system_powerdown; }
lose_frames() { # NODE PORT PERCENT: of those that arrive
	on "$1" "nft 'table netdev lossy_${2//-/_} { chain in { type filter hook ingress device $2 priority 0
		numgen random mod 100 < $3 drop; }; }'"
}
pass_frames() { on "$1" "nft add table netdev lossy_${2//-/_} && nft delete table netdev lossy_${2//-/_}"; } # NODE PORT
is_off() { ! kill -0 "${process[$1]}" 2>/dev/null; } # NODE
