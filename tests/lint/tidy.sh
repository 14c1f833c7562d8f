#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# clang-tidy finds nothing in the programs that .clang-tidy has it look for. `tests/lint/tidy.sh FILE...` judges some files
# only. Its analyzer takes minutes.
command -v clang-tidy >/dev/null || { echo "clang-tidy is not installed"; exit 77; }
# shellcheck disable=SC2046 # no path of the tree has a space
[ $# -gt 0 ] || set -- $(git ls-files 'lib/*.c' 'tools/ring*.c' 'installer/*.c' 'tools/lab/debian/*.c' '*slow_clock.c' '*fill-model.c')
# It tells what it counts and leaves out on standard error.
# shellcheck disable=SC2016 # the inner shell expands them
printf '%s\n' "$@" | xargs -P "$(nproc)" -n 8 sh -c 'clang-tidy --quiet "$@" -- \
	-std=gnu11 -D_GNU_SOURCE -D_FILE_OFFSET_BITS=64 -DRINGLET_VERSION=\"0\" -DRINGLET_BUILD=\"0\" -Ilib -Itools -I/usr/include/libxml2 2>/dev/null' sh
