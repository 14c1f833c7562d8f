# shellcheck shell=bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What the machine tests share. A test sets $dir (its run folder) and $profile, then plugs machines in. For another ring
# than the demo's it first sets $node_count. The last of four nodes is a spare, unless the test has set $spare.
# Times are limits that end a hang, never waits. Emulation on a busy machine is slow, so whatever includes a boot has 900 s
# or more, and nothing has less than $shortest.
set -euo pipefail
# shellcheck source=tests/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/../../lib.sh"
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
export LC_ALL=C.UTF-8 # awk may write decimal commas otherwise
ringlet=build/ringlet
profile=profiles/demo.conf
node_count=${node_count:-3}
nodes=$(seq -s ' ' -f node%g "$node_count")
if ((node_count == 4)); then spare=${spare-node4}; else spare=${spare-}; fi
lan_options=() # of "ringlet vm --lan"
qemu_options=() # for each machine, beside those of "ringlet vm"
emulator=$PWD/build/qemu/qemu-system-x86_64
clock=          # the file of the machines' clock, if that is slower than ours
with_clock=(env) # runs a program by that clock
declare -A hardware_of # options of "ringlet vm" that a node has at each start
declare -A tpm_of      # the name of the TPM in a node's machine, if it has one
dir=${dir:?the test names its run folder first}
said=$dir/said
pids=()
shortest=300
declare -A process # of a machine that was started here
installed=${INSTALLED:-$(tests/vm/lib/saved "$node_count")} # the folder of cluster/cluster.sh
demo_is_ours= # a demo in $dir ends with the test
if [[ $node_count != 3 || $spare ]]; then
	profile=$dir.conf
	mkdir -p build
	tests/vm/lib/profile "$node_count" "$spare" >"$profile"
fi
if ((node_count > 4)); then for node in $nodes; do hardware_of[$node]='--memory 1024'; done; fi

say() { echo "[$SECONDS s] $*"; }

# From now on the machines share a slower clock, as with "ringlet demo --clock". CLOCK overrides the argument.
# shellcheck disable=SC2120 # scenarios pass it
slow_clock() { # [FACTOR]; default: auto
	[ -z "$clock" ] || return 0
	clock=$(mktemp -d)/clock
	cp build/slow-clock.so "$clock.so" # LD_PRELOAD takes no path with a blank
	cp build/bad-sectors.so "$clock.sectors"
	with_clock=(env "LD_PRELOAD=$clock.so:$clock.sectors" "RINGLET_CLOCK=$clock")
	read -r clock_process < <(exec build/clock "$clock" run "${CLOCK:-${1:-auto}}") || fail "the clock does not start"
}

# Seconds since 1970 by the machines' clock, with a fraction.
now() { if [ "$clock" ]; then build/clock "$clock" now; else date +%s.%N; fi; }
whole_seconds() { now | cut -d . -f 1; }

# To see that nothing happens takes time: SECONDS by the machines' clock.
pause() { if [ "$clock" ]; then build/clock "$clock" sleep "$1"; else sleep "$1"; fi; }

# For fail(). A test adds what it knows by explain().
show_evidence() {
	say "the evidence"
	if declare -F explain >/dev/null; then explain; fi
	for console in "$dir"/*.console; do
		[ -s "$console" ] || continue
		echo "--- end of $console"
		tail -n 30 "$console" | tr -d '\r' | sed 's/\x1b\[[0-9;?]*[A-Za-z]//g'
	done
}

needs() { tests/needs "$@" || exit; } # PROGRAM...

# A QEMU that was about to write to an SD card may hang instead of ending: it has five seconds.
end_process() { # PID
	kill "$1" 2>/dev/null || return 0
	for _ in {1..50}; do
		kill -0 "$1" 2>/dev/null || return 0
		sleep 0.1
	done
	kill -KILL "$1" 2>/dev/null || true
}

# Everything that makes a machine this node, whatever it is built of.
identity() { # NODE
	on "$1" 'hostname; cat /etc/machine-id; findmnt -n -o SOURCE /; ip -br -4 address show br0
		 cat /sys/class/net/to-node?/operstate'
}

# Ends what this test started, and nothing else.
finish() {
	local status=$?
	if [[ $status = 0 && ${observing-} ]]; then (last_judgement) || status=1; fi
	forget_logins
	for pid in "${pids[@]}"; do end_process "$pid"; done
	for pid in "${pids[@]}"; do wait "$pid" 2>/dev/null || true; done
	[ -z "$demo_is_ours" ] || "$ringlet" demo --stop --dir "$dir" || true
	[ -z "$clock" ] || { end_process "$clock_process"; rm -r "${clock%/*}"; }
	exit $status
}
trap finish EXIT
trap 'exit 130' INT TERM HUP # or finish would see status 0, and wait for the guests
[ -z "${CLOCK-}" ] || slow_clock

prepare() { # fills a fresh run folder: ISOs, key, empty disks
	rm -rf "$dir"
	mkdir -p "$dir"
	"$ringlet" vm "$profile" --prepare --dir "$dir" "$@"
}

# Its own profile, beside its run folder: the demo's with other lines in [disks], "KEY = VALUE" each.
with_disks() {
	profile=$dir.conf
	mkdir -p build
	{
		sed '/^\[disks\]/,/^$/d' profiles/demo.conf
		printf '\n[disks]\n'
		printf '%s\n' "$@"
	} >"$profile"
}

# Another medium of node1, by the profile in the run folder and what SED-SCRIPT makes of it: into $iso. Like the first one, it has
# the key with which tests log in without a line in the profile.
stamp_again() { # SED-SCRIPT
	local conf
	conf=$(echo "$dir"/*.conf)
	sed -i -e '/^; again$/d; s/^name .*/&\n; again/' -e "$1" "$conf"
	rm -rf "$dir/again"
	"$ringlet" iso "$conf" node1 -o "$dir/again" --add-ssh-key "$dir/id_ed25519.pub" || fail "no other medium"
	# shellcheck disable=SC2034 # for the caller
	iso=$(echo "$PWD/$dir"/again/*.iso)
}

lan() { # the LAN, until the test ends
	rm -f "$dir/ssh_config"
	"$ringlet" vm "$profile" --lan "${lan_options[@]}" --dir "$dir" &
	pids+=($!)
	until_true 30 "the LAN is there" test -s "$dir/ssh_config"
}

command_line() { # NODE OPTION...: into $argv
	local options
	read -ra options <<<"${hardware_of[$1]:-}"
	mapfile -t argv < <("$ringlet" vm "$profile" "$1" --dir "$dir" --emulator "$emulator" "${options[@]}" "${@:2}")
	[ "${#argv[@]}" -gt 0 ] || fail "no command line for $1"
	argv=("${with_clock[@]}" "${argv[@]}" "${qemu_options[@]}")
}

# For machine(). A TPM loses its power together with its machine.
add_tpm() { # NAME
	local tpm=tpm-$1
	# shellcheck disable=SC2015 # either may fail
	if [ "${process[$tpm]-}" ]; then kill -KILL "${process[$tpm]}" && wait "${process[$tpm]}" || true; fi 2>/dev/null
	mkdir -p "$dir/$tpm"
	rm -f "$dir/$tpm/socket"
	(cd "$dir/$tpm" && exec swtpm socket --tpm2 --tpmstate dir=. --ctrl type=unixio,path=socket) &
	pids+=($!) process[$tpm]=$!
	until_true 30 "$tpm is there" test -S "$dir/$tpm/socket"
	argv+=(-chardev "socket,id=swtpm,path=$tpm/socket" -tpmdev 'emulator,id=tpm,chardev=swtpm' -device 'tpm-tis,tpmdev=tpm')
}

machine() { # NODE OPTION...: switches it on; its events and console begin anew
	local argv
	command_line "$@"
	[ -z "${tpm_of[$1]-}" ] || add_tpm "${tpm_of[$1]}"
	rm -f "$dir/$1.events" "$dir/$1.console"
	(cd "$dir" && exec "${argv[@]}") </dev/null &
	machine=$!
	pids+=($!)
	# shellcheck disable=SC2034 # scenario.sh ends machines by it
	process[$1]=$!
}

switch_off() { # the machine that was started last loses its power
	forget_logins
	end_process "$machine"
	wait "$machine" 2>/dev/null || true
}

# A cluster that was saved with a factor, or with KVM, had the host's time stamp counter. Its kernels would lose their time.
can_go_on() { jq -e '(.clock // 0) == 0' "$installed/saved.json" >/dev/null 2>&1; }

# The run folder, anew: keys and media of the installed cluster, and layers over its disks.
layers() {
	local disk file
	can_go_on || fail "$installed has no cluster that was saved with the shared clock; make drill ONLY=installed${node_count#3} makes it"
	slow_clock
	rm -rf "$dir"
	mkdir -p "$dir"
	for file in "$installed"/*; do
		case ${file##*/} in
		id_* | known_hosts | *.conf | *.secrets | result.json | backup) cp -r "$file" "$dir/" ;;
		*.iso | *.memory) ln -s "$(realpath "$file")" "$dir/" ;;
		esac
	done
	for disk in "$installed"/node*-disk*.{qcow2,raw}; do # a resumed cluster that was saved again has only layers
		file=${disk##*/}
		[ ! -e "$disk" ] || qemu-img create -q -f qcow2 -F "${file##*.}" -b "$(realpath "$disk")" "$dir/${file%.*}.qcow2"
	done
}

next_of() { echo "node$((${1#node} % node_count + 1))"; } # NODE
standby_of() { echo "node$(((${1#node} + node_count - 2) % node_count + 1))"; } # NODE: of its volume
# K: the node that rK prefers. The volumes from the spare backwards, half of the others in number, prefer their standby.
place_of() {
	if [ "$spare" ] && (((${spare#node} - $1 + node_count) % node_count < (node_count - 1) / 2)); then
		standby_of "node$1"
	else
		echo "node$1"
	fi
}
other_place_of() { if [ "$(place_of "$1")" = "node$1" ]; then standby_of "node$1"; else echo "node$1"; fi; } # K
are_in_place() { # [COMMAND]: it is run for each volume that is not, on the node that this prefers
	local k status=0
	for k in ${nodes//node/}; do
		is_at "r$k" "$(place_of "$k")" || { status=1 && on "$(place_of "$k")" "${1:-true} r$k"; }
	done
	return $status
}

# After a power cut a volume may have come up on its standby, when its home was the last to be there.
# Beside a spare, volumes also return by themselves, and the command is refused meanwhile.
all_home() {
	local k
	[ -z "$spare" ] || { until_true 1800 "all volumes are where they prefer to be" are_in_place 'ringctl home' && return; }
	for k in ${nodes//node/}; do is_at "r$k" "node$k" || home "r$k" "node$k"; done
}

all_healthy() { for node in $nodes; do on "$node" ringctl status || return 1; done; }
# Beside guests that write, a resync gets only 40 MB/s, which slow clocks make minutes.
hurry_resyncs() {
	local node
	for node in $nodes; do
		on "$node" "sed -n 's/^ *\([01]\): cs:Sync.*/\1/p' /proc/drbd | xargs -I N drbdsetup disk-options N --c-min-rate=80M" || return
	done
}
recovered() { hurry_resyncs && all_healthy; }

is_at() { on "$2" "grep -qs ' /srv/$1 ' /proc/mounts"; } # VOLUME NODE

# A volume goes to its standby, as a person would have it, and comes back. move_option: for guests that cannot migrate.
away() { # VOLUME HOME STANDBY
	on "$2" "ringctl drain ${move_option-}" || fail "ringctl drain on $2 ended with $?"
	until_true 120 "$1 is at $3" is_at "$1" "$3"
}
home() { # VOLUME HOME
	on "$2" ringctl undrain || fail "ringctl undrain on $2 ended with $?"
	is_at "$1" "$2" || on "$2" "ringctl home $1 ${move_option-}" || fail "ringctl home $1 ended with $?"
	until_true 120 "$1 is at home" is_at "$1" "$2"
}

power_off() { # NODE: at once, whoever started it
	forget_logins "$1"
	"$ringlet" vm "$profile" "$1" --dir "$dir" --qmp quit
	until_true 20 "$1 is off" runs_not "$1"
}
runs_not() { ! "$ringlet" vm "$profile" "$1" --dir "$dir" --qmp query-status; }

ask_qemu() { "$ringlet" vm "$profile" "$1" --dir "$dir" --qmp "$2" --arguments "$3" >/dev/null; } # NODE COMMAND JSON

# Cables. Cable K joins the plugs K.0, on node K, and K.1, on the next one. A plug pulled is no carrier at its end.
unplug() { "$ringlet" vm "$profile" "$1" --dir "$dir" --unplug "$2"; } # NODE PORT
plug() { "$ringlet" vm "$profile" "$1" --dir "$dir" --plug "$2"; }

# What is sent to these plugs is lost, and the carrier stays: a cable looks for the plug by its name at every frame.
block() { for end in "$@"; do mv "$dir/cable$end" "$dir/blocked$end"; done; } # PLUG...
unblock() { for end in "$@"; do mv "$dir/blocked$end" "$dir/cable$end"; done; }

# Two plugs trade places, wherever they are: both ends of both cables have to know. The plugs of one cable cannot.
swap_plugs() { # PLUG PLUG
	local one two
	for end in 0 1; do
		one=${1%.*}.$(((${1#*.} + end) % 2)) two=${2%.*}.$(((${2#*.} + end) % 2))
		mv "$dir/cable$one" "$dir/swapped"
		mv "$dir/cable$two" "$dir/cable$one"
		mv "$dir/swapped" "$dir/cable$two"
	done
}

# Another card in the place of the one that has this plug: it is pulled, which the guest has to allow, and the new one put in.
replace_card() { # NODE PORT SLOT MAC
	"$ringlet" vm "$profile" "$1" --dir "$dir" --qmp device_del --arguments "{\"id\": \"card-$2\"}"
	until_true 60 "$1 has another card for $2" put_card "$@"
}
put_card() { # refused as long as the old one is there
	"$ringlet" vm "$profile" "$1" --dir "$dir" --qmp device_add --arguments "{\"driver\": \"virtio-net-pci\",
		\"id\": \"card-$2\", \"netdev\": \"$2\", \"addr\": \"$3\", \"mac\": \"$4\", \"romfile\": \"\"}"
}

# A limit is over when half of it has passed for the machines, too: a slow clock makes their timers take longer.
deadline() { # SECONDS
	local limit=$(($1 > shortest ? $1 : shortest))
	echo "$((SECONDS + limit)) $(($(whole_seconds) + limit / 2))"
}
in_time() { ((SECONDS < ${1% *})) || (($(whole_seconds) < ${1#* })); } # DEADLINE

# Asks again after as long as the answer took, so that slow machines do not do nothing but answer.
until_true() { # SECONDS WHAT COMMAND...: waits for COMMAND to be true
	local what=$2 end asked
	end=$(deadline "$1")
	shift 2
	while asked=$SECONDS && ! "$@" >/dev/null 2>&1; do
		in_time "$end" || fail "not within its time: $what"
		sleep $((SECONDS - asked + 1))
	done
	say "$what"
}

has_event() { grep -qs "\"stage\":\"$2\",\"state\":\"$3\"" "$dir/$1.events"; }

# NODE: a number that grows with each new stage and each new per cent, and not with what is said again.
progress() { grep -os '"stage":"[a-z]*","state":"[a-z]*"\(,"percent":[0-9]*\)\?' "$dir/$1.events" | sort -u | wc -l || true; }

event() { # NODE STAGE STATE SECONDS without progress: waits for it; another end than the wished one is not waited out
	local end before=0 reached
	end=$(deadline "$4")
	until has_event "$1" "$2" "$3"; do
		kill -0 "$machine" 2>/dev/null || fail "$1: QEMU ended before $2 $3"
		# asked again: the wished end may have come since
		if has_event "$1" '[a-z]*' '\(failed\|refused\)' && ! has_event "$1" "$2" "$3"; then
			fail "$1: wanted $2 $3, but: $(grep -E '"(failed|refused)"' "$dir/$1.events")"
		fi
		reached=$(progress "$1")
		[ "$reached" = "$before" ] || before=$reached end=$(deadline "$4")
		in_time "$end" || fail "$1: no $2 $3, and no progress for $4 s; last: $(tail -n 1 "$dir/$1.events" 2>/dev/null)"
		sleep 1
	done
	say "$1: $2 $3"
}

# By SSH from outside, as the person at the desk would. To log in costs seconds under emulation: so once, and what follows
# goes the same way. A way whose end lost its power is given up in the end.
feed() { # NODE COMMAND: it reads our standard input
	ssh -F "$dir/ssh_config" -o BatchMode=yes -o ConnectTimeout=30 -o ControlMaster=auto -o "ControlPath=$dir/%n.login" \
		-o ControlPersist=600 -o ServerAliveInterval=5 -o ServerAliveCountMax=12 "$@"
}
on() { feed "$@" </dev/null; } # NODE COMMAND

# Use these two where something must not be so. With "!", a node that does not answer would pass, and so would a mistyped command.
fails_on() { # NODE COMMAND: it ends with status 1
	local status=0
	on "$@" || status=$?
	[ $status = 1 ]
}
output_lacks() { # NODE COMMAND PATTERN: the command works, and no line of its output matches
	local output
	output=$(on "$1" "$2") && ! grep -E -- "$3" <<<"$output"
}

# About node1, for tests of one machine. The verdict is the last line of its status.
verdict_has() { on node1 ringctl status >"$dir/status"; tail -n 1 "$dir/status" | grep -qF -- "$1"; } # TEXT
types() { { printf '%s\r' "$1" && sleep 3; } | socat - "UNIX-CONNECT:$dir/node1.serial" >/dev/null; } # LINE: on the serial line
is_watched_by() { on node1 'ringctl status --json; true' | jq -e ".fencing | .watchdog == \"$1\" and .watchdog_active"; } # WATCHDOG

# Waits until a node that starts lets people log in. A connection that began before the node had a network is tried again
# only after many seconds, so this begins new ones; each has a second more, for a slow node.
comes_up() { # NODE
	local port patience=3 end
	end=$(deadline 900)
	port=$(ssh -T -F "$dir/ssh_config" -G "$1" | sed -n 's/^port //p')
	until timeout $((patience++)) bash -c "read -r greeting </dev/tcp/127.0.0.1/$port" 2>/dev/null; do
		in_time "$end" || fail "$1 does not greet by SSH within 900 s"
		sleep 1
	done
	until_true 300 "$1 answers" on "$1" true
}

forget_logins() { # NODE; nobody: all
	local end
	for end in "$dir"/${1:-*}.login; do
		[ ! -S "$end" ] || ssh -o ControlPath="$end" -O exit any 2>/dev/null || true
		rm -f "$end"
	done
}

# FILE: of its content. A copy first, in which every block of zeros is a hole: then holes take no time, and how the
# host's file system happens to keep the blocks of the original does not matter.
digest() {
	cp --sparse=always "$1" "$dir/digest" && sync "$dir/digest"
	tar -C "$dir" -cS --mtime=@0 digest | sha256sum
	rm "$dir/digest"
}

digests() { # of all disks
	local disk
	for disk in "$dir"/*-disk*.raw; do digest "$disk"; done
}

extent() { # ISO PATH: byte offset and length of a file in it, as xorriso sees it
	xorriso -indev "$1" -find "$2" -exec report_lba 2>/dev/null |
		awk -F, '/^File data lba/ {print $2 * 2048, $4 + 0}'
}

# What mdadm sees of partition PART of a disk's image: its first and last MiB, where md keeps its records, at their
# places in a file of the partition's size.
member() { # IMAGE PART
	local start size file=$dir/member
	read -r start size < <(/sbin/sfdisk -d "$1" |
		sed -n "s/.*raw$2 : start= *\([0-9]*\), size= *\([0-9]*\),.*/\1 \2/p")
	[ -n "$size" ] || fail "$1 has no partition $2"
	rm -f "$file"
	truncate -s $((size * 512)) "$file"
	dd if="$1" of="$file" bs=512 skip="$start" count=2048 conv=notrunc status=none
	dd if="$1" of="$file" bs=512 skip=$((start + size - 2048)) seek=$((size - 2048)) count=2048 conv=notrunc status=none
	/sbin/mdadm --examine "$file"
}

# The images of a machine that is switched off, as sfdisk and mdadm see them: the same table on each, and the arrays
# of so many members with none missing: boot a mirror of all, the others of the level.
arrays_hold() { # NODE MEMBERS LEVEL [ROOT'S-LEVEL]
	local image part wanted
	for image in "$dir/$1"-disk*.raw; do
		/sbin/sfdisk -d "$image" | sed -n 's/.*raw\([1-5]\) : \(.*\), uuid=[^,]*\(.*\)/\1 \2\3/p'
	done >"$dir/tables"
	[ "$(wc -l <"$dir/tables")" -eq $((5 * $2)) ] || fail "not every disk has five partitions"
	[ "$(sort -u "$dir/tables" | wc -l)" -eq 5 ] || fail "the tables are not the same: $(sort -u "$dir/tables")"
	for part in 2 3 4 5; do
		wanted=$3
		[ $part != 2 ] || wanted=raid1
		[ $part != 3 ] || wanted=${4-$3}
		for image in "$dir/$1"-disk*.raw; do member "$image" $part; done >"$dir/members"
		grep -E '^ *(Array UUID|Raid Level|Raid Devices|Array State) :' "$dir/members" | sort | uniq -c |
			tr -s ' ' >"$dir/array"
		[ "$(wc -l <"$dir/array")" -eq 4 ] || fail "partition $part: not of one array: $(cat "$dir/array")"
		grep -q "^ $2 Raid Level : $wanted$" "$dir/array" || fail "partition $part: $(cat "$dir/array")"
		grep -q "^ $2 Raid Devices : $2$" "$dir/array" || fail "partition $part: $(cat "$dir/array")"
		grep -qE "^ $2 Array State : A{$2} " "$dir/array" || fail "partition $part: $(cat "$dir/array")"
	done
	rm "$dir/member" "$dir/members" "$dir/array" "$dir/tables"
	say "$1: $2 disks, the same table on each, boot of raid1, root of ${4-$3} and the others of $3, no member missing"
}
