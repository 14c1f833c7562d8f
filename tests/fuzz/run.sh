#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Each reader of foreign bytes gets a fixed number of arbitrary inputs. They are the same in each run of one build;
# RINGLET_SEED=N chooses others.
# After a change to a reader give it minutes: SECONDS is for each. Such a run goes on from the inputs that reached new code in
# earlier ones, which stay in build/fuzz. An input that does harm is left there, too, and what was seen of it is printed.
#
#   tests/fuzz/run.sh [SECONDS [NAME...]]
#
# NAME: hello, watch, lldp, profile, facts, ports, secrets, pacemaker, volumes, guest, medium, import, archive, sheet.
# fuzz_NAME.c says what each of them reads.
cd "$(dirname "$0")/../.." || exit 1
fuzz=build/fuzz
clang -fsanitize=fuzzer -x c -o /dev/null - 2>/dev/null <<'EOF' || { echo "no clang with libFuzzer"; exit 77; }
int LLVMFuzzerTestOneInput(const unsigned char *bytes, unsigned long length);
int LLVMFuzzerTestOneInput(const unsigned char *bytes, unsigned long length) { return !bytes && length; }
EOF
seconds=$1
[ $# = 0 ] || shift
[ $# = 0 ] && set -- hello watch lldp profile facts ports secrets pacemaker volumes guest medium import archive sheet

programs=
for name; do programs="$programs $fuzz/fuzz_$name"; done
# clang alone takes NULL + 0, the end of an empty list, for a fault.
sanitize="-fsanitize=address,undefined -fno-sanitize=pointer-overflow -fno-sanitize-recover=all"
# shellcheck disable=SC2086
make --no-print-directory -s CC=clang B=$fuzz CFLAGS="-O1 -g $sanitize -fsanitize=fuzzer-no-link" \
	LDFLAGS="$sanitize" $programs $fuzz/seeds_hello || exit 1

seeds() { # NAME: the folders whose files it begins with, those that are made made anew
	case $1 in
	hello) mkdir -p $fuzz/seeds/hello && $fuzz/seeds_hello $fuzz/seeds/hello && echo $fuzz/seeds/hello ;;
	import | archive) tests/fuzz/seeds_import.sh $fuzz/seeds/import && echo $fuzz/seeds/import tests/fuzz/import ;;
	profile) echo profiles ;;
	pacemaker) echo tests/fuzz/pacemaker tests/unit/crm_mon ;;
	*) echo "tests/fuzz/$1" ;;
	esac
}

runs() { # NAME: how many inputs it gets
	case $1 in
	hello) echo 80000 ;;
	archive) echo 5000 ;;
	profile | import) echo 15000 ;;
	*) echo 25000 ;;
	esac
}

# The fuzzer learns from comparisons, also from those of addresses, so these have to be the same each time.
# The size of the environment moves the stack, too.
fixed="setarch -R"
$fixed true 2>/dev/null || fixed=

# libarchive asks for as much memory as a damaged archive says that a name is long, up to 4 GiB. It can do without.
asan=max_allocation_size_mb=100:allocator_may_return_null=1

for name; do
	folders=$(seeds "$name") || exit 1
	if [ "$seconds" ]; then
		corpus=$fuzz/corpus/$name limit=-max_total_time=$seconds
	else
		corpus=$fuzz/fresh/$name limit=-runs=$(runs "$name")
		rm -rf "$corpus"
	fi
	mkdir -p "$corpus"
	# shellcheck disable=SC2086
	env -i PATH=/usr/bin:/bin ASAN_OPTIONS=$asan $fixed "$fuzz/fuzz_$name" "$limit" -seed="${RINGLET_SEED:-1}" \
		-reload=0 -timeout=10 -print_final_stats=1 \
		-verbosity=0 -max_len=8192 -artifact_prefix="$fuzz/$name-" "$corpus" $folders \
		>"$fuzz/$name.log" 2>&1 ||
		{ tail -n 50 "$fuzz/$name.log"; exit 1; }
	echo "$name: $(sed -n 's/^stat::number_of_executed_units: *//p' "$fuzz/$name.log") inputs did no harm"
done
