#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# C files are formatted as .clang-format says. To format them: clang-format -i FILE...
# It leaves comments as they are, because some contain pictures; that they are no wider than the code is checked here.
command -v clang-format >/dev/null || { echo "clang-format is not installed"; exit 77; }
git ls-files --error-unmatch Makefile >/dev/null 2>&1 || { echo "only a clone has the list of files"; exit 77; }
status=0
files=$(git ls-files '*.[ch]' | while read -r f; do [ ! -f "$f" ] || echo "$f"; done)
echo "$files" | xargs clang-format --dry-run -Werror || status=1
for f in $files; do
	! expand "$f" | LC_ALL=C.UTF-8 grep -nE '^.{121}' || { echo "$f: wider than 120 columns"; status=1; }
done
exit $status
