#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The manual pages are well formed for mandoc and groff, whichever is there. For each command ringlet(1) has the options that
# its --help has, and no other, in the same words. It asks the programs of make check.
PATH=${BIN:-build/san}:$PATH
[ -x "${BIN:-build/san}/ringlet" ] || { echo "ringlet is not built: make sanitized"; exit 1; } # an installed one must not answer
has_mandoc=$(command -v mandoc) has_man=$(command -v man && command -v groff)
[ -n "$has_mandoc$has_man" ] || { echo "neither mandoc nor man and groff are installed"; exit 77; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
status=0

complain() {
	echo "$*"
	status=1
}

# The page as it is read, without overstrikes, each paragraph one line.
render() {
	if [ -n "$has_mandoc" ]; then mandoc -T utf8 -O width=1000 "$1"; else MANWIDTH=1000 man -E UTF-8 -l "$1"; fi | col -bx
}

# The long options in a text, one a line. Every program has --help and --version.
options() {
	grep -oE -e '(^|[^[:alnum:]-])--[a-z][a-z-]+' | sed 's/^[^-]*//' | grep -vx -e --help -e --version | sort -u
}

# Each entry of a help text as one line: what is typed, and what that does.
entries() {
	awk '/^  [^ ]/ { if (entry) print entry; entry = $0; next }
		/^      / && entry { entry = entry " " $0; next }
		{ if (entry) print entry; entry = "" }
		END { if (entry) print entry }'
}

# Texts are compared by their words, whatever the blanks, quotation marks and capitals.
# shellcheck disable=SC1112 # these quotation marks are meant
words() {
	tr -d "'" | sed 's/["‘’“”]//g' | tr -s '[:blank:]' ' ' | tr '[:upper:]' '[:lower:]' | sed 's/^ //; s/ $//'
}

for file in docs/man/ringlet.1 "${BIN:-build/san}/ringctl.8"; do
	tool=$(basename "${file%.*}")
	if [ -n "$has_mandoc" ]; then
		mandoc -T lint -W warning "$file" || status=1
	fi
	if [ -n "$has_man" ]; then
		MANWIDTH=80 man --warnings -E UTF-8 -l "$file" 2>"$work/said" >/dev/null
		[ ! -s "$work/said" ] || complain "$(cat "$work/said")"
	fi
	[ "$tool" = ringlet ] || continue # the commands of the other page are generated
	commands=$("$tool" --help | sed -n 's/^  \([a-z][a-z-]*\)  *[^ ].*/\1/p')
	[ -n "$commands" ] || complain "$tool --help names no command"
	render "$file" >"$work/page"
	for command in $commands; do
		"$tool" "$command" --help | options >"$work/known"
		# What the page has of a command: its lines of the synopsis, and its section.
		grep -E "^ +$tool $command( |$)" "$work/page" >"$work/synopsis" || complain "$file: there is no '$tool $command'"
		awk -v head="   $tool $command" '/^( {3})?[^ ]/ {in_it = $0 == head; next} in_it' "$work/page" >"$work/section"
		[ -s "$work/section" ] || complain "$file: there is no section '$tool $command'"
		[ "$command" != vm ] || continue # a tool for tests, whose section points to its --help
		cat "$work/synopsis" "$work/section" | options >"$work/told"
		for option in $(comm -23 "$work/known" "$work/told"); do
			complain "$file: $tool $command has $option, and the page does not say so"
		done
		# Within sentences a page tells of other programs' options too; what begins a paragraph is the command's own.
		{
			cat "$work/synopsis"
			grep -E '^ +(-[a-z]( [A-Z]+)?, )?--[a-z]' "$work/section"
		} | options >"$work/own"
		for option in $(comm -13 "$work/known" "$work/own"); do
			complain "$file: $tool $command has no $option"
		done
		tr '\n' ' ' <"$work/section" | words >"$work/text"
		"$tool" "$command" --help | entries | words >"$work/entries"
		while read -r entry; do
			grep -qF -e "$entry" "$work/text" ||
				complain "$file: '$tool $command --help' says it in other words: $entry"
		done <"$work/entries"
	done
done
exit $status
