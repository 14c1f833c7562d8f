#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Messages use the terms of the glossary (docs/internals/design.md), not the private words of the code. A message is a string
# with a blank. Names of commands and files, and comments in generated files, are not judged.
# shellcheck disable=SC2016 # perl's variables
git ls-files 'lib/*.[ch]' 'installer/*.[ch]' 'tools/*.[ch]' | xargs perl -0777 -ne '
	my $private = "(other|that|whose|its|each|which) half(?! minute)|(both|two) halves|(new)?born|birth|wish(es)?|deeds?|lender|lent|" .
		"visit(s|ors?|ing)|patience|luggage|(good|older) copy|(fail|switch)-overs?";
	while (m{/\*.*?\*/|\x27(?:\\.|.)\x27|((?:"(?:\\.|[^"\\])*"\s*)+)}gs) {
		for my $line (split /\\n/, ($1 // "") =~ s/"\s+"//gr) {
			next if $line !~ /\w \w+ / || $line =~ /^("|\s|\\t)*#/ || $line !~ m{(?<![\w/-])($private)(?![\w/])}i;
			print "$ARGV: \"$1\" is not a term of the glossary: $line\n";
			$found = 1;
		}
	}
	END { exit $found }'
