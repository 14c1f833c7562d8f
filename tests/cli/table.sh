#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# tests/vm/table: which scenarios are chosen, and what is written down. And the real table names only what exists.
set -eu
command -v git >/dev/null || { echo "git is not installed"; exit 77; }
fail() { echo "FAIL: $*"; exit 1; }

while read -r name _ _ test folders; do
	file=tests/vm/${test%%:*}
	[ -x "$file" ] || fail "$name: there is no $file"
	for folder in ${folders#saved}; do [ -e "$folder" ] || fail "$name: there is no $folder"; done
	[[ $test != [12]*:* ]] || for part in $(tr , ' ' <<<"${test#*:}"); do
		[[ $part = [0-9].* ]] || grep -q "^$part() {" "$file" tests/vm/{failures,kernels}.sh || fail "$name: there is no function $part"
	done
done < <(grep '^[a-z]' tests/vm/scenarios)
for file in tests/vm/[0-9]*.sh; do grep -qF " ${file##*/}" tests/vm/scenarios || fail "$file is in no scenario"; done

table=$PWD/tests/vm/table
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
export INSTALLED=$work/saved GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_SYSTEM=/dev/null
commit() { git add -A && git -c user.name=test -c user.email=test@example.com commit -qm "$1"; }
git init -q 2>/dev/null
mkdir -p tests/vm saved
touch ha ring
commit first
c=$(git rev-parse --short=7 HEAD)
cat >tests/vm/scenarios <<END
# a comment
installed 10 $c 10-a.sh ring
killed 8 $c 16-b.sh:killed saved ha
ring 8 $c 12-c.sh saved ring
new - - 16-b.sh:new saved ha
long 50 $c 21-d.sh ha
usb 6 $c 30-e.sh ha
END
echo changed >ha
commit second

chooses() { # WANTED ARGUMENT...
	said=$("$table" "${@:2}" | sed 's|tests/vm/||g')
	[ "$said" = "$1" ] || fail "table ${*:2}: $said"
}
chooses '--jobs 1 10-a.sh 16-b.sh:killed --jobs 2' only killed
chooses '--jobs 1 10-a.sh 16-b.sh:killed 12-c.sh 16-b.sh:new --jobs 2' part 1
chooses '--jobs 1 21-d.sh --jobs 2 30-e.sh' part 2
chooses '--jobs 1 10-a.sh 16-b.sh:killed --jobs 2 30-e.sh' fit 18 6
chooses '--jobs 1 10-a.sh --jobs 2' fit 17 5
touch saved/saved.json
chooses '--jobs 1 16-b.sh:killed --jobs 2' fit 15 0
[[ $("$table" fit 999 0) != *:new* ]] || fail "CI chooses what has never passed"
for wrong in 'part 3' 'only killed nothing' nothing; do
	# shellcheck disable=SC2086 # several words
	"$table" $wrong >/dev/null 2>said && fail "table $wrong is accepted"
	[ -s said ] || fail "table $wrong does not say why"
done

"$table" passed tests/vm/16-b.sh:new 61
grep -qE "^new +2  $(git rev-parse --short=7 HEAD)  16-b.sh:new +saved ha$" tests/vm/scenarios || fail "$(cat tests/vm/scenarios)"
echo again >ha
"$table" passed tests/vm/30-e.sh 61 | grep -q 'not written' || fail "a changed tree is not mentioned"
grep -q "^usb 6 $c " tests/vm/scenarios || fail "a run of a changed tree was written down"
