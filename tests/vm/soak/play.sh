# shellcheck shell=bash disable=SC2154 # the files that are sourced with it set these variables
# SPDX-License-Identifier: GPL-3.0-or-later
# Plays the plan that read_plan() has read, and records what the judge needs. Nothing is judged here.
recovery_limit=600 quiet_time=120

note() { # WHAT DETAILS...
	echo "$(now) $*" >>"$dir/timeline"
	say "$*"
}
has_noted() { grep -qE "^[^ ]* $1( |$)" "$dir/timeline"; } # WHAT
pause_until() {                                            # SECONDS since 1970
	local left=$(($1 - $(whole_seconds)))
	((left <= 0)) || pause $left
}

# By KILL, because a subshell that is only just forked would run our traps.
end_tree() { # PID
	local child children
	children=$(pgrep -P "$1") || true
	kill -KILL "$1" 2>/dev/null || true
	for child in $children; do end_tree "$child"; done
}

# ssh notices a dead node, but waits for good for a command that hangs. The command gets no input, and its output must not go
# into a pipe: the shared connection would keep that open.
within() { # SECONDS COMMAND...
	local job timer status=0
	"${@:2}" &
	job=$!
	{ pause "$1" && end_tree $job; } >/dev/null 2>&1 &
	timer=$!
	wait $job 2>/dev/null || status=$?
	{ end_tree $timer && wait $timer; } 2>/dev/null || true
	return $status
}

# --- power -----------------------------------------------------------------------------------

runs() { process[$1]=$(<"$dir/$1.pid") && ! is_off "$1"; } # NODE: also in a subshell that began before its last start

switch_on() { # NODE: if it is off, and no fault holds it off
	if runs "$1" || compgen -G "$dir/$1.held.*" >/dev/null; then return; fi
	cat "$dir/$1.console" >>"$dir/$1.earlier-consoles" || true
	start_node "$1"
	echo "${process[$1]}" >"$dir/$1.pid.new"
	mv "$dir/$1.pid.new" "$dir/$1.pid"
	note switched-on "$1"
}

# --- statuses. Each costs a node seconds, so they are asked only when a rule needs them --------------

# Sets $sample to the file.
ask() { # NODE
	local asked said=$dir/said.$BASHPID
	asked=$(now)
	sample=$dir/statuses/$asked-$1.json
	within 60 on "$1" ringctl status --json >"$said" 2>/dev/null || true
	jq -nc --arg node "$1" --argjson asked "$asked" --argjson answered "$(now)" \
		'{node: $node, asked: $asked, answered: $answered, status: (try input catch null)}' <"$said" >"$said.json"
	mv "$said.json" "$sample"
	rm "$said"
}

is_any_silent() { awk -v least=80 -v until="$(now)" -f tests/vm/soak/silences.awk "$dir/observed" | grep ' -$' >/dev/null; }
is_undisturbed() { [ ${#planned_faults[@]} = 0 ] && ! has_noted operation-settled && ! has_noted recovered; }
follow_guests() {
	while :; do
		if is_undisturbed || is_any_silent; then : >"$dir/alert"; else rm -f "$dir/alert"; fi
		pause 8
	done
}
follow_node() { # NODE
	while :; do
		if [ -e "$dir/alert" ]; then ask "$1" && pause 10; else sleep 2; fi
	done
}

# --- faults and operation ---------------------------------------------------------------------

play_fault() { # NAME NODE START DURATION [VARIANT]
	local fault=${1//-/_} what="$1${5:+/$5} $2" end
	pause_until $((zero + $3))
	note fault-begins "$what"
	within $(($4 + 60)) "begin_$fault" "$2" "$4" "${5-}" || note fault-missed "$what"
	pause_until $((zero + $3 + $4))
	end=$(($(whole_seconds) + recovery_limit))
	while declare -F "end_$fault" >/dev/null && ! within 60 "end_$fault" "$2" "$4" "${5-}"; do
		(($(whole_seconds) < end)) || { note fault-stuck "$what" && return; }
		pause 2
	done
	note fault-ends "$what"
}

play_operation() { # NAME NODE START
	local name=${1//-/_} status=0
	pause_until $((zero + $3))
	note operation-begins "$1" "$2"
	"do_$name" "$2" || status=$?
	note operation-ends $status
	until has_noted faults-over; do sleep 1; done
	if declare -F "after_$name" >/dev/null; then
		until "after_$name" "$2"; do pause 15; done
	elif [ $status != 0 ]; then
		until "do_$name" "$2"; do pause 15; done
	fi
	note operation-settled
}

# --- recovery --------------------------------------------------------------------------------

# The cluster gets a minute to end a finding by itself, but a new disk is put to use at once. A remedy may take long.
declare -A remedy_due
apply_remedy() { # SAMPLE
	local time id node command status
	time=$(whole_seconds)
	while read -r id node command; do
		[[ $id != */disk-@(missing|failed)/* ]] || : "${remedy_due[$id]:=$time}"
		((time >= ${remedy_due[$id]:=$((time + 60))})) || continue
		remedy_due[$id]=$((time + 120))
		[[ $command != *"'--erase'" ]] || command+=' --yes' # a person types the serial number
		note remedy "$id" on "$node:" "$command"
		{ on "$node" "$command" && status=0 || status=$?; note remedy-ends "$id" $status; } </dev/null &
		return
	done < <(jq -r '.node as $asked | .status.findings[]? | select(.urgency != "note" and .remedy and (.self_healing | not)) |
		"\(.id) \(.run_on // $asked) \(.remedy | @sh)"' "$1")
}

# Beside guests that never rest, md would take most of an hour.
hurry() { # NODE SAMPLE
	if grep -q '"code":"replica-syncing"' "$2"; then within 30 hurry_resyncs || true; fi
	if grep -q '"code":"array-\(rebuilding\|degraded\)"' "$2"; then
		within 30 on "$1" 'echo 100000 >/proc/sys/dev/raid/speed_limit_min' || true
	fi
}

# Stops at the first node that is not healthy. Each call begins at another one, since only its own node knows of some findings.
turn=0
has_recovered() {
	local since settled=1 node i
	since=$(now) turn=$((turn + 1))
	[ -z "${planned_operation-}" ] || has_noted operation-settled || settled=
	for ((i = 0; i < node_count; i++)); do
		node=node$(((turn + i) % node_count + 1))
		ask $node
		if ! jq -e .status.healthy "$sample" >/dev/null; then
			apply_remedy "$sample"
			hurry $node "$sample"
			return 1
		fi
		[ "$settled" ] || return 1
	done
	# Beside a spare, volumes return by themselves after two minutes. That would be in the quiet ones, so a person is faster.
	if [ "$spare" ] && ! within 300 are_in_place 'ringctl home'; then
		note volumes-away
		return 1
	fi
	pause 1 # a guest has to answer twice
	all_wrote "$since"
}

take_inventories() { # first|last
	local node taking=()
	for node in $nodes; do
		within 120 inventory_of "$node" >"$dir/$node.$1" &
		taking+=($!)
	done
	wait "${taking[@]}" || true
}
inventory_of() { feed "$1" sh <tests/vm/soak/inventory; } # NODE

# A guest finds lost writes only when it boots, and the reset costs no time here.
keep_quiet() {
	local end=$(($(whole_seconds) + quiet_time + 1)) node asking=()
	take_inventories first
	note guests-reset
	within 90 on node1 ringctl guest reset "${guests[@]}" || true
	pause_until $end
	take_inventories last
	for node in $nodes; do
		ask "$node" &
		asking+=($!)
	done
	wait "${asking[@]}"
	note quiet-ends
}

tell_story() {
	local zero step playing=() end
	zero=$(whole_seconds)
	[ -z "${planned_operation-}" ] || play_operation "${planned_operation[@]}" &
	for step in "${planned_faults[@]}"; do
		# shellcheck disable=SC2086 # its words
		play_fault $step &
		playing+=($!)
	done
	for step in "${playing[@]}"; do wait "$step"; done
	pause_until $((zero + ${planned_operation[2]:-0}))
	note faults-over
	end=$(($(whole_seconds) + recovery_limit))
	[ ${#playing[@]} = 0 ] || pause 20 # what a short fault brings may be yet to come
	until has_recovered; do
		(($(whole_seconds) < end)) || { note given-up && return; }
		pause 8
	done
	note recovered
	keep_quiet
}

play_plan() {
	local node story
	note nodes "$nodes"
	note guests "${guests[@]}"
	follow_guests &
	background+=($!)
	for node in $nodes; do
		follow_node "$node" &
		background+=($!)
	done
	tell_story &
	story=$! background+=($!)
	while kill -0 $story 2>/dev/null; do
		for node in $nodes; do switch_on "$node"; done
		sleep 1
	done
	wait $story
}
