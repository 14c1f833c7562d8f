#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# tests/run itself: what passes, fails, skips, takes too long, and what gets a second try.
set -eu
unset END GOAL LIMIT ONCE STRICT
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
for t in good:'true' bad:'echo wrong; exit 3' none:'echo no machine; exit 77' long:'sleep 30' \
	slow:'sleep 6' unable:'echo this host has no XFS; exit 77'; do
	printf '#!/bin/sh\n%s\n' "${t#*:}" >"$work/${t%%:*}"
	chmod +x "$work/${t%%:*}"
done

expect() { # TEXT STATUS WHAT: the last run printed so, and ended so
	if ! grep -qF "$1" "$work/out" || [ "$status" != "$2" ]; then
		echo "$3: exit status $status, not $2, or no '$1' in:"
		cat "$work/out"
		exit 1
	fi
}

tests() { # TEST...: into $work/out and $status, with the variables that are set before it
	status=0
	(cd "$work" && "$OLDPWD/tests/run" log "$@") >"$work/out" || status=$?
}

tests ./good ./none
expect '1 passed, 0 failed, 1 skipped' 0 "a pass and a skip"
expect 'skip  ./none: no machine' 0 "the reason of a skip"
STRICT=1 tests ./none ./unable
expect 'FAIL  ./none' 1 "a missing tool in CI"
expect '0 passed, 1 failed, 1 skipped' 1 "what the host cannot do, in CI"
tests ./good --jobs 2 ./bad ./good
expect 'FAIL  ./bad (exit status 3)' 1 "a failure"
tests ./good --jobs 2 ./bad ./good --jobs 1 ./none
expect '2 passed, 1 failed, 1 skipped' 1 "three groups"
expect 'failed: ./bad; see log' 1 "the names of those that failed, at the end"
LIMIT=1 tests ./long
expect 'FAIL  ./long (not at its end after ' 1 "a test that takes too long"
END=$(date +%s) tests ./good
expect '0 passed, 1 failed, 0 skipped' 1 "a test for which no time is left"
END=$(($(date +%s) + 100)) tests --if-left=10 ./good --if-left=200 ./bad
expect '1 passed, 0 failed, 1 skipped' 0 "tests that need more time than is left"
GOAL=$(($(date +%s) + 105)) tests --if-left=100 ./slow ./bad
expect 'skip  ./bad: this host has no time for it' 0 "a test whose turn comes too late for the goal"
GOAL=1 tests ./good
expect '1 passed, 0 failed, 0 skipped' 0 "a test that has to run, after the goal"
END=$(($(date +%s) + 2)) tests ./long
expect 'FAIL  ./long (not at its end after ' 1 "a test that runs at the end of all"

# It fails once, and writes down its seed and its arguments.
mkdir "$work/vm"
# shellcheck disable=SC2016 # the test expands them
printf '#!/bin/sh\necho "$RINGLET_SEED $*" >>tries\n[ "$(wc -l <tries)" = 2 ]\n' | tee "$work/once" >"$work/vm/once"
chmod +x "$work/once" "$work/vm/once"
tests ./once
expect '0 passed, 1 failed' 1 "a test without machines that fails once"
rm "$work/tries"
ONCE=1 tests ./vm/once
expect '0 passed, 1 failed' 1 "the drill, when a test with machines fails once"
rm "$work/tries"
RINGLET_SEED=7 tests ./vm/once:a,b
expect 'passed only at the second try: ./vm/once:a,b' 0 "a test with machines that fails once"
grep -q '^=== ./vm/once:a,b: exit status 0 after [0-9]* s$' "$work/log" || { echo "the log: $(cat "$work/log")"; exit 1; }
[ "$(cat "$work/tries")" = $'7 a b\n7 a b' ] || { echo "the tries had: $(cat "$work/tries")"; exit 1; }
