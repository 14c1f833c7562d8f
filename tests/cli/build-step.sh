#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# A step of the build is one line. If it fails, the first error, the last lines and the name of its log are shown.
set -eu
. tests/lib.sh
unset V
step=$PWD/mk/step
make_tmp
cd "$tmp"

export STEP_SECONDS=3600 # however slow the host, these steps are short
succeeds "$step" counting seq 100
equals "$(cat said)" "counting ..."
grep -qx 50 build/log/counting.log || fail "the log lacks the output"

"$step" "going wrong" sh -c 'echo "a.c:1: error: early" >&2; seq 100; exit 3' >said 2>&1 && fail "the failure is lost"
for line in "a.c:1: error: early" 100 "going wrong: FAILED; see build/log/going-wrong.log"; do
	grep -qxF "$line" said || fail "'$line' is missing: $(cat said)"
done
! grep -qx 50 said || fail "it shows the whole log"

[ "$(V=1 "$step" counting seq 100)" = "$(seq 100)" ] || fail "V=1 does not show everything"

# Without a terminal, too, a long step shows that it advances. This one ends only then.
STEP_SECONDS=1 timeout 300 "$step" unpacking sh -c 'echo libc6; until grep -q "^unpacking, [0-9]* s: libc6$" said; do sleep 0.1; done' >said ||
	fail "a long step is silent: $(cat said)"
