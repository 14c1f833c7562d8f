#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Each word of tests/lib.sh fails when it should, in sh and in bash. Its own words cannot judge that.
# shellcheck disable=SC2016 # the inner shell expands them
set -eu
library=$PWD/tests/lib.sh tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
cd "$tmp"

script_ends() { # STATUS LAST-LINE SCRIPT [CASE...]
	printf 'set -eu\n. %s\ntmp=$(mktemp -d -p .) && cd "$tmp" && tmp=$PWD\n%s\n' "$library" "$3" >script
	wanted=$1 last=$2 && shift 3
	for shell in sh bash; do
		status=0
		$shell script "$@" >out 2>&1 || status=$?
		case $status:$(tail -n 1 out) in "$wanted:$last"*) ;; *) tail -n +4 script out && echo "$shell: status $status" && exit 1 ;; esac
	done
}
script_ends 0 '' 'succeeds echo "a.c -x"; says a.c -x; lacks abc; matches "^a.c (-x|-y)$"; ends 3 sh -c "exit 3"; equals a a'
script_ends 0 '' 'refused why sh -c "echo why >&2; exit 2"; echo "{\"a\": [1]}" >said; json_is .a "[1]"; await it true'
script_ends 1 'FAIL: false: exit status 1, not 0' 'succeeds false'
script_ends 1 "FAIL: no 'a.c' in said: abc" 'succeeds echo abc; says b a.c'
script_ends 1 "FAIL: 'b' is in said" 'succeeds echo abc; lacks x b'
script_ends 1 'FAIL: there is no said' 'lacks x'
script_ends 1 "FAIL: nothing like '^b'" 'succeeds echo abc; matches ^b'
script_ends 1 "FAIL: .a: '1' instead of '2'" 'echo "{\"a\": 1}" >said; json_is .a 2'
script_ends 1 'FAIL: echo why: not refused' 'refused why echo why'
script_ends 1 "FAIL: no 'why'" 'refused why false'
script_ends 1 'FAIL: crash: not refused, exit status 134' 'crash() { echo why; return 134; }; refused why crash'
script_ends 1 'FAIL: it never came about: it' 'PATIENCE=0; await it false'
script_ends 1 'the log' 'show_evidence() { echo the log; }; fail it'

cases='echo 1 >file
test_spoils() { rm file; touch other; false; echo not reached; }
test_finds() { [ -e file ]; [ ! -e other ]; }
test_unable() { skip no device; }
run_cases "$@"'
script_ends 1 'failed cases: spoils' "$cases"
[ "$(grep -c -e '^ok    finds$' -e 'not reached' out)" = 1 ]
script_ends 0 'ok    finds' "$cases" finds
script_ends 77 'skipped cases: unable' "$cases" finds unable
script_ends 1 "FAIL: there is no case 'x', only: spoils finds unable" "$cases" x
