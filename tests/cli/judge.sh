#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The judge of tests/vm, on what guests might have said: none of what it is there to find may pass unseen.
set -eu
. tests/lib.sh
export LC_ALL=C
make_tmp
lines=$tmp/observed

# SECONDS BOOT UP FOUND MISSING ACKNOWLEDGED [WAITS [LONGEST]]
heard() { echo "$1 192.168.2.151 name=web boot=$2 up=$3 found=$4 missing=$5 acknowledged=$6 waits=${7:-0.00} longest=${8:-0.10}" >>"$lines"; }

judged() { # WHAT WANTED
	equals "$(awk -v since=100 -v until=130 -f "$project/tests/vm/lib/judge.awk" "$lines")" "$2" "$1"
	: >"$lines"
}

test_counts() {
	heard 99.0 a 10.0 0 0 50
	heard 110.0 a 21.0 0 0 60 1.50
	heard 129.5 a 40.5 0 0 90
	judged 'one that hears little' 'web away 19.5 from 10.0 boots 0 lost 0 stale 0 twice 0 waited 1.5 wrote 30'

	heard 99.0 a 10.0 0 0 50
	heard 120.0 b 0.5 50 0 50
	heard 129.0 b 9.5 50 0 80
	judged 'a new start' 'web away 20.0 from 0.0 boots 1 lost 0 stale 0 twice 0 waited 0.0 wrote 30'

	heard 99.0 a 10.0 0 0 50
	heard 110.0 b 0.5 47 0 47
	heard 129.0 b 9.5 47 0 80
	judged 'three acknowledged numbers are gone' 'web away 19.0 from 10.0 boots 1 lost 3 stale 0 twice 0 waited 0.0 wrote 33'

	heard 99.0 a 10.0 0 0 50
	heard 110.0 b 0.5 52 2 52
	heard 129.0 b 9.5 52 2 80
	judged 'two older ones are gone' 'web away 19.0 from 10.0 boots 1 lost 2 stale 0 twice 0 waited 0.0 wrote 28'

	heard 110.0 a 21.0 0 0 50
	heard 120.0 b 0.5 52 0 52
	heard 121.0 a 32.0 0 0 50
	heard 122.0 b 2.5 52 0 60
	heard 129.0 b 9.5 52 0 80
	judged 'an older copy answers' 'web away 10.0 from 10.0 boots 1 lost 0 stale 1 twice 0 waited 11.0 wrote 28'

	heard 110.0 a 21.0 0 0 50
	heard 120.0 b 0.5 52 0 52
	heard 121.0 a 32.0 0 0 53
	heard 129.0 b 9.5 52 0 80
	judged 'an older copy writes' 'web away 10.0 from 10.0 boots 1 lost 0 stale 1 twice 1 waited 0.0 wrote 31'

	heard 110.0 a 21.0 0 0 50
	heard 120.0 b 0.5 52 0 52
	heard 121.0 a 21.1 0 0 51
	heard 122.0 a 22.1 0 0 52
	heard 129.0 b 9.5 52 0 80
	judged 'an older copy tells of writes that the new one has' 'web away 10.0 from 10.0 boots 1 lost 0 stale 2 twice 0 waited 0.0 wrote 30'

	heard 110.0 a 21.0 0 0 50
	heard 120.0 a 31.0 0 0 60
	heard 121.0 a 22.0 0 0 51
	heard 129.0 a 40.0 0 0 80
	judged 'its memory was restored, and the first one goes on' 'web away 10.0 from 10.0 boots 0 lost 0 stale 1 twice 0 waited 1.0 wrote 30'

	heard 110.0 a 21.0 0 0 50
	heard 140.0 b 0.5 0 0 0
	judged 'what comes later does not count' 'web away 20.0 from 10.0 boots 0 lost 0 stale 0 twice 0 waited 0.0 wrote 0'

	heard 110.0 a 21.0 0 0 50
	heard 129.0 a 40.0 0 0 50
	judged 'each write fails at once' 'web away 19.0 from 10.0 boots 0 lost 0 stale 0 twice 0 waited 19.0 wrote 0'

	heard 110.0 a 21.0 0 0 50
	heard 129.0 a 40.0 0 0 61 0.00 17.00
	judged 'a slow write between two answers' 'web away 19.0 from 10.0 boots 0 lost 0 stale 0 twice 0 waited 17.0 wrote 11'

	heard 110.0 a 21.0 0 0 50
	heard 129.0 a 21.2 0 0 52
	judged 'it was paused, with its clock' 'web away 19.0 from 10.0 boots 0 lost 0 stale 0 twice 0 waited 19.0 wrote 2'

	heard 99.0 a 80.0 0 0 50 60.00
	heard 102.0 a 83.0 0 0 51 0.00 62.50
	printf '103.0 192.168.2.151 name=we' >>"$lines"
	judged 'a wait from before, and half a line' 'web away 28.0 from 2.0 boots 0 lost 0 stale 0 twice 0 waited 2.0 wrote 0'
}

# --- the limits, in a scenario without machines. Its guest answers for 200 s, and its disk is frozen in between.
frozen() { # FROM UNTIL
	local t count=0
	: >"$lines"
	for t in {100..300}; do
		((t > $1 && t <= $2)) || count=$((count + 1))
		heard "$t.0" a "$t.0" 0 0 $count
	done
}
scenario() { # STATUS COMMANDS
	# shellcheck disable=SC2016 # the scenario expands it
	ends "$1" env -C "$project" dir="$tmp" INSTALLED="$tmp" bash -c '. tests/vm/lib/lib.sh; . tests/vm/lib/judge.sh
		now() { echo $((290 + 10 * ${later:-0})); }
		until_true() { later=1 "${@:3}" || fail "never: $2"; }
		guest_addresses=(web) since=100 what=trial observing=1; '"$2"
}

test_limits() {
	frozen 110 259
	scenario 1 judge && says 'trial: web completed no write for 149.0 s; the limit is 30'
	scenario 1 'judge web 360' && says 'trial: web completed no write for 149.0 s; the limit is 90'
	scenario 1 true && says 'from start to end: web completed no write for 149.0 s'
	scenario 0 'blocked=150 judge; judge_all_time' && says 'the slowest write took 149.0 s'
	frozen 110 150
	scenario 1 judge && says 'the limit is 30'
	scenario 0 'judge web 360' && says 'all guests write at the end'
	frozen 285 300
	scenario 1 judge && says 'never: all guests complete new writes'
	# shellcheck disable=SC2016 # likewise
	scenario 130 'kill -TERM $$'
}

# A node that does not answer proves nothing.
test_silent_node() {
	frozen 0 0
	scenario 0 'on() { return 255; }; ! output_lacks node1 crm_mon failed && ! fails_on node1 ringctl status'
	scenario 0 'on() { echo fine; }; output_lacks node1 crm_mon failed && ! output_lacks node1 crm_mon fine'
}

# A slow installation may take its time; one that only repeats itself may not. Each look at it takes 100 s here.
test_slow_installation() {
	installs() { # STEP [SLOWER]: the per cent that it gains between two looks, and the factor of its clock
		rm -f "$tmp/node1.events"
		cat <<-END
			sleep() {
				SECONDS=\$((SECONDS + 100)) percent=\$((percent + $1))
				[ \$percent -lt 100 ] || state=done
				printf '{"t":%s,"stage":"restore","state":"%s","percent":%s}\n' \$SECONDS \$state \$percent >>"$tmp/node1.events"
			}
			now() { echo \$((SECONDS / ${2:-1})); }
			observing= machine=\$\$ percent=0 state=progress
			event node1 restore done 300
		END
	}
	scenario 0 "$(installs 10)" && says 'node1: restore done'
	scenario 1 "$(installs 0)" && says 'no progress for 300 s'
	scenario 1 "$(installs 0 10)" && says '[16' # the first event comes at 100 s, and the machine has 150 s more
}

run_cases "$@"
