#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# tests/run itself: what passes, fails, skips, takes too long, and what gets a second try.
set -eu
. tests/lib.sh
unset LIMIT ONCE STRICT
runner=$PWD/tests/run
make_tmp
cd "$tmp"
mkdir vm
# The last two fail once, and write down their arguments.
# shellcheck disable=SC2016 # the test expands them
for t in good:'true' bad:'echo wrong; exit 3' none:'echo no machine; exit 77' long:'sleep infinity' \
	{,vm/}once:'echo "$*" >>tries; [ "$(wc -l <tries)" = 2 ]'; do
	printf '#!/bin/sh\n%s\n' "${t#*:}" >"${t%%:*}"
	chmod +x "${t%%:*}"
done

test_skip() {
	succeeds "$runner" log ./good ./none
	says '1 passed, 0 failed, 1 skipped' 'skip  ./none: no machine'
	equals "$(tail -n 1 log)" '1 passed, 0 failed, 1 skipped'
	ends 1 env STRICT=1 "$runner" log ./none
	says 'FAIL  ./none' '0 passed, 1 failed, 0 skipped'
}
test_failure() {
	ends 1 "$runner" log ./good --jobs 2 ./bad ./good --jobs 1 ./none
	says 'FAIL  ./bad (exit status 3)' '2 passed, 1 failed, 1 skipped' 'failed: ./bad; see log'
}
test_hang() {
	ends 1 env LIMIT=1 "$runner" log ./long
	says 'FAIL  ./long (not at its end after '
}
test_one_try() {
	refused '0 passed, 1 failed' "$runner" log ./once
	rm tries
	refused '0 passed, 1 failed' env ONCE=1 "$runner" log ./vm/once
}
test_second_try() {
	succeeds "$runner" log ./vm/once:a,b
	says 'passed only at the second try: ./vm/once:a,b'
	file_matches log '^=== ./vm/once:a,b: exit status 0 after [0-9]+ s$'
	equals "$(cat tries)" $'a b\na b'
}
run_cases "$@"
