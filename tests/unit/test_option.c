/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The forms of a command line that both commands accept, and what they say about a wrong one. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "unit.h"
#include "base/text.h"
#include "cli/row.h"

#define POINTER "For help, run 'ringctl try --help'.\n"
#define HELP "0 usage: ringctl try NAME [MORE] [OPTION...]\n\nThe help.\n\n  --limit N             at most\n"

/* clang-format off */
static const struct row rows[] = {
{"try", NULL, "NAME [MORE]", .purpose = "the help", OPTIONS({.name = "here"}, {"output", .value = "FILE"},
	{"limit", "N", .help = "at most", .min = 10, .max = 99}, {.name = "list"},
	{"bus", "usb|scsi|sata", .check = row_check_choice})},
{0},
};
/* clang-format on */

/* expected: what the line has set if it is accepted; else the exit status and what was printed. */
static void check(const char *line, const char *expected)
{
	struct call call;
	int argc = 0;
	char *copy = xasprintf("try %s", line), *rest = copy, *argv[16] = {0}, *said;
	while ((argv[argc] = strtok_r(NULL, " ", &rest)))
		argc++;
	size_t length;
	FILE *out = stdout, *err = stderr, *both = open_memstream(&said, &length);
	stdout = stderr = both;
	int status = row_parse(&call, &(struct cli){"ringctl", .tables = {rows}}, argv);
	stdout = out;
	stderr = err;
	fclose(both);
	char *got = status >= 0 ? xasprintf("%d %s", status, said)
				: xasprintf("%s%s,%s here=%d output=%s limit=%u list=%d", said, call.word[0],
					    call.word[1] ? call.word[1] : "", !!call_option(&call, "here"),
					    call_option_or(&call, "output", ""), call_number(&call, "limit"),
					    !!call_option(&call, "list"));
	call_free(&call);
	assert_string_equal(got, expected);
	free(got);
	free(said);
	free(copy);
}

static void accepted(void **state)
{
	(void)state;
	check("a", "a, here=0 output= limit=0 list=0");
	check("a --limit 10 b --output=x", "a,b here=0 output=x limit=10 list=0");
	check("--limit=99 -ox a", "a, here=0 output=x limit=99 list=0");
	check("-o --help a", "a, here=0 output=--help limit=0 list=0");
	check("- -o x --bus sata -o=y", "-, here=0 output==y limit=0 list=0");
	assert_true(row_value_follows(&(struct cli){"ringctl", .tables = {rows}}, "try", "-o"));
	check("--list a", "a, here=0 output= limit=0 list=1");
	check("--here -- --json -h", "--json,-h here=1 output= limit=0 list=0");
}

static void help(void **state)
{
	(void)state;
	check("--help", HELP);
	check("a -h", HELP);
}

static void refused(void **state)
{
	(void)state;
	check("", "2 ringctl try: NAME is missing\n" POINTER);
	check("a b c", "2 ringctl try: unexpected word 'c'\n" POINTER);
	check("a b https://u:secret@host/c", "2 ringctl try: unexpected word 'https://host/c'\n" POINTER);
	check("a --bus s --bus usb", "2 ringctl try: --bus must be usb, scsi or sata\n" POINTER);
	check("a --yes", "2 ringctl try: unknown option '--yes'\n" POINTER);
	check("a --pasword=secret", "2 ringctl try: unknown option '--pasword'\n" POINTER);
	check("a -xy", "2 ringctl try: unknown option '-x'\n" POINTER);
	check("a --li=10", "2 ringctl try: unknown option '--li'; did you mean '--limit'?\n" POINTER);
	check("a --limti 10", "2 ringctl try: unknown option '--limti'; did you mean '--limit'?\n" POINTER);
	check("a --he", "2 ringctl try: unknown option '--he'; did you mean '--help'?\n" POINTER);
	check("a --limit", "2 ringctl try: --limit needs a value\n" POINTER);
	check("a -o", "2 ringctl try: -o needs a value\n" POINTER);
	check("a --here=1", "2 ringctl try: --here takes no value\n" POINTER);
	check("a --limit 9", "2 ringctl try: --limit takes a number from 10 to 99, not '9'\n" POINTER);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(accepted),
		cmocka_unit_test(help),
		cmocka_unit_test(refused),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
