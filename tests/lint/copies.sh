#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The shell tests have one language: no script defines a word of tests/lib.sh again, or one of their usual synonyms, and no
# two scripts have the same function, under whatever names. `tests/lint/copies.sh FILE...` judges some files only.
# shellcheck disable=SC2046 # no path has a space
[ $# -gt 0 ] || set -- $(find tests -path tests/released -prune -o -type f \( -name '*.sh' -o ! -name '*.*' \) -print | sort)
exec perl - "$@" <<'END'
use strict;
sub functions { # of a file: [name, body without comments and blanks]
	open my $in, "<", $_[0] or die "$_[0]: $!\n";
	my ($text, @found) = do { local $/; <$in> };
	while ($text =~ /^(\t*)(\w+)\(\) *[{(](?:(?!\s*(?:#|$))(.*)[})] *(?:#.*)?$|(?: *#.*)?\n((?s:.*?))^\1[})])/gm) {
		my ($name, $body) = ($2, $3 // $4);
		push @found, [$name, $body =~ s/(^|\s)#\s.*//gmr =~ s/[\s;]+//gr];
	}
	@found;
}
my @library = functions("tests/lib.sh") or die "no function found in tests/lib.sh: the search itself is broken\n";
my %word = (refuses => "refused", said => "says", die => "fail", wait_for => "await", map { $_->[0] => $_->[0] } @library);
my %home = map { $_->[1] => "$_->[0]() of tests/lib.sh" } @library;
my @errors;
for my $file (grep { $_ ne "tests/lib.sh" } @ARGV) {
	for (functions($file)) {
		my ($name, $body) = @$_;
		if ($word{$name}) { push @errors, "$file: $name() is a second $word{$name}(); use that of tests/lib.sh" }
		elsif (length $body < 60) { } # a short one only gives a name to a command line
		elsif ($home{$body}) { push @errors, "$file: $name() is a copy of $home{$body}; move it to a file that both source" }
		else { $home{$body} = "$name() of $file" }
	}
}
print "$_\n" for @errors;
exit !!@errors;
END
