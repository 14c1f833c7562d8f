# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2034 # tests use the variables
# The words of all shell tests, for sh and bash. A test sources this at the top of the project (docs/development.md, "Add a test").
# Each assertion ends the test, or its case, with what was expected and what was there. Their variables begin with "lib_".
said=${said:-said} # the file with the output of the last command
lib_script=$(realpath "$0") project=$PWD PATH=$PATH:/usr/sbin:/sbin
# Set hasty=yes before, for programs that skip their pauses (tests/cli/hasty_clock.c).
ringlet=$(realpath -m "${RINGLET:-${BIN:-build/san}/ringlet${hasty:+-hasty}}")
ringctl=$(realpath -m "${RINGCTL:-${BIN:-build/san}/ringctl${hasty:+-hasty}}")

make_tmp() { tmp=$(mktemp -d) && trap 'rm -rf "$tmp"' EXIT; } # the folder $tmp, until the test ends

# A test that defines show_evidence has it called, to print its logs.
fail() { # TEXT...
	lib_line=
	# shellcheck disable=SC3044 # only bash is asked
	[ -z "${BASH-}" ] || lib_line=$(for depth in 0 1 2 3 4 5; do caller $depth || break; done |
		awk '$3 !~ /tests\/lib\.sh$/ { sub(/.*\//, "", $3); printf "%s %s:%s", n++ ? "," : "", $3, $1 }')
	printf 'FAIL: %s\n' "$*${lib_line:+ (at$lib_line)}" >&2
	! command -v show_evidence >/dev/null || show_evidence >&2 || :
	exit 1
}
skip() { echo "$*"; exit 77; } # REASON

# --- Run a command, with both its outputs in $said

ends() { # STATUS COMMAND...
	lib_wanted=$1 lib_status=0
	shift
	"$@" >"$said" 2>&1 || lib_status=$?
	[ $lib_status = "$lib_wanted" ] || fail "$*: exit status $lib_status, not $lib_wanted: $(cat "$said")"
}
succeeds() { ends 0 "$@"; } # COMMAND...
# It ends with an error that has this text. A crash, a missing program and a time-out are no refusal.
refused() { # TEXT COMMAND...
	lib_reason=$1 lib_status=0
	shift
	"$@" >"$said" 2>&1 || lib_status=$?
	[ $((0 < lib_status && lib_status < 124)) = 1 ] || fail "$*: not refused, exit status $lib_status: $(cat "$said")"
	file_has "$said" "$lib_reason"
	lacks 'Sanitizer' ': runtime error: '
}

# --- Judge. A TEXT is taken literally, and a PATTERN is an extended regular expression

file_has() { # FILE TEXT...
	lib_file=$1 && shift
	for lib_text; do grep -qaF -e "$lib_text" "$lib_file" || fail "no '$lib_text' in $lib_file: $(cat "$lib_file")"; done
}
file_lacks() { # FILE TEXT...: the file must be there
	lib_file=$1 && shift
	[ -e "$lib_file" ] || fail "there is no $lib_file"
	for lib_text; do ! grep -qaF -e "$lib_text" "$lib_file" || fail "'$lib_text' is in $lib_file: $(cat "$lib_file")"; done
}
file_matches() { # FILE PATTERN...
	lib_file=$1 && shift
	for lib_text; do grep -qaE -e "$lib_text" "$lib_file" || fail "nothing like '$lib_text' in $lib_file: $(cat "$lib_file")"; done
}
says() { file_has "$said" "$@"; }        # TEXT...
lacks() { file_lacks "$said" "$@"; }     # TEXT...
matches() { file_matches "$said" "$@"; } # PATTERN...
equals() { [ "$1" = "$2" ] || fail "${3:+$3: }'$1' instead of '$2'"; } # FOUND EXPECTED [WHAT]
json_is() { equals "$(jq -c "$1" "${3:-$said}")" "$2" "$1"; }          # FILTER COMPACT-JSON [FILE]

# Waits for an event. The limit only ends a hang: it is far beyond what the slowest host needs.
await() { # WHAT COMMAND...
	lib_what=$1 lib_end=$(($(date +%s) + ${PATIENCE:-300}))
	shift
	until "$@"; do
		[ "$(date +%s)" -lt $lib_end ] || fail "it never came about: $lib_what"
		sleep 0.1
	done
}

# --- Cases

# The last line of a script with functions test_NAME: runs the cases named, or all, and goes on after a failure. Each has a
# subshell, and finds the folder $tmp as the script's top has left it.
run_cases() { # [NAME...]
	lib_cases=$(sed -n 's/^test_\([a-z0-9_]*\)() .*/\1/p' "$lib_script" | xargs) lib_failed='' lib_skipped=''
	[ "$lib_cases" ] || fail "$0 has no function test_NAME"
	for lib_case; do
		case " $lib_cases " in *" $lib_case "*) ;; *) fail "there is no case '$lib_case', only: $lib_cases" ;; esac
	done
	cd "${tmp:?}" || exit
	mkdir .start && find . -mindepth 1 -maxdepth 1 ! -name .start -exec cp -a -t .start {} + || exit
	[ $# = 0 ] || lib_cases=$*
	for lib_case in $lib_cases; do
		set +e # in a condition, the subshell would ignore its own -e
		(set -e; "test_$lib_case")
		case $? in
		0) echo "ok    $lib_case" ;;
		77) lib_skipped="$lib_skipped $lib_case" ;;
		*) echo "FAIL  $lib_case" && lib_failed="$lib_failed $lib_case" ;;
		esac
		set -e
		find . -mindepth 1 -maxdepth 1 ! -name .start -exec rm -rf --one-file-system {} +
		find .start -mindepth 1 -maxdepth 1 -exec cp -a -t . {} +
	done
	[ -z "$lib_failed" ] || { echo "failed cases:$lib_failed"; exit 1; }
	[ -z "$lib_skipped" ] || skip "skipped cases:$lib_skipped"
}

# Pacemaker 2.1, which this machine may have, does not know the nodes' schema. tests/cli/node-daemons.sh judges by that one.
for_this_pacemaker() { sed -i '1s/ validate-with="pacemaker-4.0"/ validate-with="pacemaker-3.9"/' "$1"; } # CIB
