#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# make bench-demo OLD=COMMIT: runs the README's `make demo` in a fresh clone of that commit, and then in one of HEAD, each
# with an empty cache and without KVM. Prints a table for docs/reference/measurements.md. It wants an idle host, and takes
# half an hour on two processors. The clones stay in build/bench-demo.
set -euo pipefail
. tests/lib.sh
old=${1:?name the commit to compare with} dir=$PWD/build/bench-demo

emulators() { # DEMO: the processor seconds of its machines so far
	pgrep -P "$1" -f qemu-system | xargs -I {} cat /proc/{}/stat | awk -v hz="$(getconf CLK_TCK)" '{ s += $14 + $15 } END { print s / hz }'
}

# The minute begins when the start has died down. It goes by the node's clock, as its timers do.
idle_minute() { # DEMO FOLDER
	ssh -n -F "$2/ssh_config" node1 'sleep $((110 - $(cut -d . -f 1 /proc/uptime))) && echo && sleep 60 && echo' |
		while read -r; do emulators "$1"; done | awk 'NR == 1 { before = $1 } NR == 2 { print ($1 - before) / 3 } END { exit NR != 2 }'
}

measure() { # NAME COMMIT: its figures into $dir/NAME.figures
	local clone=$dir/$1 log=$dir/$1.log begin built make demo
	git clone -q --no-checkout . "$clone"
	git -C "$clone" checkout -q --detach "$(git rev-parse "$2")"
	begin=$SECONDS
	env -u MAKEFLAGS -u MAKELEVEL -u CACHE XDG_CACHE_HOME="$clone.cache" make -C "$clone" demo DEBIAN=no ARGS='--accel tcg' \
		>"$log" 2>&1 </dev/null &
	make=$!
	until demo=$(pgrep -P $make -x ringlet); do sleep 1; kill -0 $make || fail "the build has failed; see $log"; done
	built=$SECONDS
	trap 'kill "$demo"' EXIT
	until grep -q '^Each node runs a guest' "$log"; do sleep 1; kill -0 $make || fail "the demo has failed; see $log"; done
	{
		echo "the build: seconds|$((built - begin))"
		echo "from power-on to guests: seconds|$((SECONDS - built))"
		echo "from a clean clone to guests: seconds|$((SECONDS - begin))"
		echo "from power-on to guests: processor seconds|$(emulators "$demo")"
		echo "an idle node with a small guest: processor seconds in a minute|$(idle_minute "$demo" "$clone/build/demo")"
	} >"$clone.figures"
	trap - EXIT
	kill "$demo"
	wait $make || true
}

[ ! -e "$dir" ] || $([ "$UID" = 0 ] || echo sudo) rm -r "$dir" # a cache belongs to root
mkdir -p "$dir"
(measure old "$old")
(measure new HEAD)
printf '| | %s | %s | ratio |\n| --- | --- | --- | --- |\n' "$old" "$(git rev-parse --short HEAD)"
paste -d '|' "$dir/old.figures" "$dir/new.figures" |
	awk -F '|' '!$2 || !$4 { exit 1 } { printf "| %s | %.0f | %.0f | %.2f |\n", $1, $2, $4, $4 / $2 }' || fail "a figure is missing"
