/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The rows of ringctl: what they accept, what they say, and what goes to the journal. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <wordexp.h>

#include "unit.h"
#include "base/read_file.h"
#include "ringctl/audit.h"
#include "ringctl/command/rows.h"
#include "ringctl/rehearsal/step.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"

static struct call p;

/* The exit status; -1: accepted. */
static int parse(const char *line)
{
	static wordexp_t words;
	char *plain = xstrndup(line, strcspn(line, ">"));
	call_free(&p);
	wordfree(&words);
	assert_int_equal(wordexp(plain, &words, WRDE_NOCMD), 0);
	free(plain);
	return row_parse(&p, &ringctl_program, words.we_wordv);
}

static void test_examples_and_help(void **unused)
{
	(void)unused;
	FOR_EACH_ROW (row, &ringctl_program) {
		char *help = help_row(&ringctl_program, row), *example = strstr(help, "Example:\n  ringctl ");
		int options = 0, lines = 0;
		FOR_EACH_OPTION (option, row)
			options++;
		const struct guest_action *action = row->extra;
		assert_true(!row->run != !action);
		assert_true(!action || row->read_only == !action->lock);
		for (const char *line = help; *line; line = strchr(line, '\n') + 1, lines++)
			assert_in_range(strcspn(line, "\n"), 0, row->group ? 80 : 100);
		assert_in_range(lines, 3, 18 + 2 * options);
		if (row->group) {
			help[strlen(help) - 1] = '\0';
			assert_int_equal(parse(example + strlen("Example:\n  ringctl ")), -1);
			assert_ptr_equal(p.row, row);
		}
		free(help);
	}
}

static void expect(const char *line, const char *option, const char *value)
{
	assert_int_equal(parse(line), -1);
	assert_string_equal(call_option(&p, option), value);
}

static void test_subcommands(void **unused)
{
	(void)unused;
	expect("guest --json", "json", "");
	expect("backup --root list status", "root", "list");
	assert_string_equal(p.name, "status");
	assert_int_equal(parse("backup restic --json ls --help"), -1);
	assert_string_equal(p.word[0], "--json");
	assert_null(p.word[3]);
}

static void test_lines_of_the_last_release(void **unused)
{
	(void)unused;
	char *text = read_file("tests/released/0.6.0/ringctl.lines", NULL, 1 << 20), *rest = text;
	assert_non_null(text);
	for (char *line; (line = strsep(&rest, "\n")) && *line;)
		if (parse(line) != -1)
			fail_msg("ringctl %s is no longer accepted", line);
	free(text);
}

static void test_audit(void **unused)
{
	(void)unused;
	for (const char *const *line =
		     RUN_ARGV("backup now web", "backup restic forget", "kernel accept", "volumes stop", "scrub",
			      "guest stop web --root /tree", "drain --force 'no --plan'", "boot sync");
	     *line; line++)
		assert_true(parse(*line) < 0 && !p.read_only);
	for (const char *const *line = RUN_ARGV("status --json", "guest", "drain --look", "drain node1 --plan", "disk");
	     *line; line++)
		assert_true(parse(*line) < 0 && p.read_only);
}

static void check(const char *const *words, const char *connection, const char *session, const char *expected)
{
	char *line = audit_line(words, false, "root", connection, session);
	assert_string_equal(line, expected);
	free(line);
}

static void test_journal_line(void **unused)
{
	(void)unused;
	check(RUN_ARGV("guest", "remove", "web"), "192.168.2.5 51234 192.168.2.141 22", "12",
	      "root from 192.168.2.5 port 51234: ringctl guest remove web");
	check(RUN_ARGV("https://u:s@e/c@host/a?t=secret", "http://u:sec?ret@host/a", "http://host/a@2.iso"), NULL, NULL,
	      "root: ringctl https:// http:// http://");
	check(RUN_ARGV("--cloud=https://u:it's@host/a?t=secret", "http://u:two words@host/a"), NULL, NULL,
	      "root: ringctl --cloud=https://host/a http://");
	check(RUN_ARGV("drain"), NULL, "12", "root in session 12: ringctl drain");
	check(RUN_ARGV("drain", "--force", "the mains fail"), "?", NULL,
	      "root: ringctl drain --force 'the mains fail'");
	check(RUN_ARGV("guest", "--password-hash", "$6$salt$hash"), NULL, NULL,
	      "root: ringctl guest --password-hash ...");
	check(RUN_ARGV("guest", "--password-hash=$6$salt$hash"), NULL, NULL, "root: ringctl guest ...");
	check(RUN_ARGV("guest", "--password", "plain", "web"), NULL, NULL, "root: ringctl guest --password ... web");
}

/* A row for each wanted operation, a column for each holder: proceed, interrupt, wait or refuse. */
static void test_every_pair_of_operations(void **unused)
{
	static const char *const verdicts[GUEST_OPERATIONS] = {
		[OPERATION_START] = "pwwwwwpirprwrw",	    [OPERATION_STOP] = "ippwiipippiwpw",
		[OPERATION_EDIT] = "wpwwwwpprrrwrw",	    [OPERATION_DISK] = "wwwwwwprrrrwrw",
		[OPERATION_SNAPSHOT] = "wwwwwwprrrrwrw",    [OPERATION_CLONE] = "wwwwwwprrrrwrw",
		[OPERATION_ON_SNAPSHOT] = "pppppppprprwrp", [OPERATION_BACKUP] = "wwpwwwpwwpwwww",
		[OPERATION_ROLLBACK] = "wpwwwwwirrrwrw",    [OPERATION_RESTORE] = "wpwwwwpirrrwrw",
		[OPERATION_MOVE] = "wwwwwwwirrrwrw",	    [OPERATION_RENAME] = "wwwwwwwrrrrwrw",
		[OPERATION_REMOVE] = "wpwwwwwirrrwrw",	    [OPERATION_RESUME] = "wwwwwwpirrrwrw",
	};
	(void)unused;
	for (int wanted = 1; wanted < GUEST_OPERATIONS; wanted++)
		for (int held = 1; held < GUEST_OPERATIONS; held++)
			if ("piwr"[operation_conflict(wanted, held)] != verdicts[wanted][held - 1])
				fail_msg("%s during %s", operation_name(wanted), operation_name(held));
}

/* ssh is played: it answers once, and is gone then. This test replaces PATH, so it comes last. */
static void test_silent_neighbour(void **unused)
{
	static const char ssh[] = "#!/bin/sh\n/bin/rm $0; echo MemTotal: 9999999 kB /sys/class/net/br0";
	static struct step_context step = {.site = {.self.node = 1, .root = "."}, .number = 1};
	char folder[] = "/tmp/ringlet.XXXXXX";
	(void)unused;
	step.site.self.cluster = (struct cluster){.profile = &step.site.self.profile, .node[1].name = "node2"};
	step.site.self.cluster.volume[0] = (struct cluster_volume){.name = "r1", .home = 1, .standby = 2, .prefers = 1};
	step.figures = json_object_new_object();
	assert_true(mkdtemp(folder) && chdir(folder) == 0 && setenv("PATH", "srv/r1", 1) == 0);
	publish_with_folders("srv/r1/ssh", ssh, strlen(ssh), 0700, NULL);
	const int answering = step_neighbour(&step), silent = step_neighbour(&step);
	remove_tree(folder);
	assert_true(answering == 0 && silent == -1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_examples_and_help),
		cmocka_unit_test(test_subcommands),
		cmocka_unit_test(test_lines_of_the_last_release),
		cmocka_unit_test(test_audit),
		cmocka_unit_test(test_journal_line),
		cmocka_unit_test(test_every_pair_of_operations),
		cmocka_unit_test(test_silent_neighbour),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
