# shellcheck shell=bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A round's plan is one line: an operation or "none", and then up to two faults. Seconds are those of the nodes' clocks.
#   drain:node1@0 power-cut:node3@12+60 array-hangs/copy:node2@30+45
#   OPERATION:NODE@START FAULT[/VARIANT]:NODE@START+DURATION...
# A plan follows from seed, round number and NODES alone, as long as the tables in operations.sh and faults.sh stay the same.
node_count=${NODES:-3} operations=() faults=()
declare -A span_of kind_of shortest_of longest_of variants_of

# A row of operations.sh. SPAN: a fault that is meant to hit it begins within so many seconds.
operation() { operations+=("$1") span_of[$1]=$2; } # NAME SPAN
# A row of faults.sh. KIND: "hides" if the node cannot be reached meanwhile, else "stays".
fault() { faults+=("$1") kind_of[$1]=$2 shortest_of[$1]=$3 longest_of[$1]=$4 variants_of[$1]=${*:5}; } # NAME KIND SHORTEST LONGEST [VARIANT...]

# shellcheck source=tests/vm/soak/operations.sh
. tests/vm/soak/operations.sh
# shellcheck source=tests/vm/soak/faults.sh
. tests/vm/soak/faults.sh

# --- making one ------------------------------------------------------------------------------

# Hashes a counter in 32 bits, because $RANDOM differs between versions of bash.
draw() { # VARIABLE LOWEST HIGHEST
	local hash=$((counter = (counter + 0x9e3779b9) & 0xffffffff))
	for _ in 1 2; do hash=$(((hash ^ hash >> 16) * 0x45d9f3b & 0xffffffff)); done
	printf -v "$1" %d $(($2 + (hash ^ hash >> 16) % ($3 - $2 + 1)))
}
choose() { # VARIABLE WORD...
	local index
	draw index 2 $#
	printf -v "$1" %s "${!index}"
}

# Sets $name, $k and $duration, and appends the fault to $steps.
# shellcheck disable=SC2086 # a word for each variant
add_fault() { # START [FIRST-FAULT ITS-NODE]
	local variant=
	choose name "${faults[@]}"
	draw k 1 "$node_count"
	while [ "$k" = "${3-}" ] && ! share_a_node "$2" "$name"; do draw k 1 "$node_count"; done
	[ -z "${variants_of[$name]}" ] || choose variant ${variants_of[$name]}
	draw duration "${shortest_of[$name]}" "${longest_of[$name]}"
	steps+=" $name${variant:+/$variant}:node$k@$1+$duration"
}
# The same fault twice could take both disks of a mirror. A node that shuts down lets nobody in to end the first fault.
share_a_node() { [[ ${kind_of[$1]} = stays && $2 != "$1" && $2 != button ]]; } # FIRST SECOND

# One operation in nine meets no fault. Two in nine begin during a fault, and the others are hit by one.
make_plan() { # SEED ROUND
	local counter=$1 operation target order begins=0 first=0 second pair name k duration steps=
	draw counter 0 0xffffffff
	counter=$((counter + $2))
	draw counter 0 0xffffffff
	choose operation none "${operations[@]}"
	draw target 1 "$node_count"
	draw order 1 9
	draw pair 0 1
	if [ "$operation" = none ] || ((order > 1)); then
		[ "$operation" = none ] || ((order <= 3)) || draw first 1 "${span_of[$operation]}"
		add_fault "$first"
		((order > 3)) || draw begins 1 "$duration"
		draw second $((first + 1)) $((first + duration))
		((!pair)) || add_fault "$second" "$name" "$k"
	fi
	if [ "$operation" = none ]; then echo "none$steps"; else echo "$operation:node$target@$begins$steps"; fi
}

# --- reading one ------------------------------------------------------------------------------

wrong_plan() { echo "soak: $*" >&2 && false; }

# Sets the array $planned_operation (NAME NODE START, or empty), and $planned_faults with "NAME NODE START DURATION [VARIANT]" each.
# shellcheck disable=SC2034 # for the caller
read_plan() { # WORD...
	local word name variant node="(node[1-$node_count])" seconds='(0|[1-9][0-9]{0,3})'
	planned_operation=() planned_faults=()
	if [[ ${1-} =~ ^([a-z-]+):$node@$seconds$ && ${span_of[${BASH_REMATCH[1]}]-} ]]; then
		planned_operation=("${BASH_REMATCH[@]:1}")
	elif [ "${1-}" != none ]; then
		wrong_plan "'${1-}' is neither none nor an operation such as drain:node1@0 on $node_count nodes; there are: ${operations[*]}" || return
	fi
	for word in "${@:2}"; do
		[[ $word =~ ^([a-z-]+)(/([a-z-]+))?:$node@$seconds\+$seconds$ && ${kind_of[${BASH_REMATCH[1]}]-} ]] ||
			wrong_plan "'$word' is no fault such as power-cut:node3@12+60 on $node_count nodes; there are: ${faults[*]}" || return
		name=${BASH_REMATCH[1]} variant=${BASH_REMATCH[3]}
		planned_faults+=("$name ${BASH_REMATCH[*]:4} $variant")
		[[ " ${variants_of[$name]} " = *" $variant "* ]] ||
			wrong_plan "'$word': the variants of $name are: ${variants_of[$name]:-none}" || return
	done
}
