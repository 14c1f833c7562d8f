/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The support report as the installer makes it. tests/cli/support.sh has that of a cluster. */
#include <stdlib.h>
#include <string.h>

#include "unit.h"
#include "base/read_file.h"
#include "sys/log/support.h"
#include "sys/os/publish.h"

static void check(struct support *support, const char *expected)
{
	char *text = support_finish(support, 0);
	assert_string_equal(strstr(text, "\n===="), expected);
	free(text);
}

static void put(const char *folder, const char *path, mode_t mode, const char *text)
{
	assert_int_equal(publish_with_folders(path_format("%s/%s", folder, path).s, text, strlen(text), mode, NULL), 0);
}

/* A medium has the tree of one node, or those of all. */
static void reads_the_secrets_of_all_plans(void **state)
{
	(void)state;
	char folder[] = "/tmp/test_support.XXXXXX";
	struct support support = {0};
	assert_non_null(mkdtemp(folder));
	put(folder, "root/etc/ringlet/ipmi/oak", 0600, "[first]");
	put(folder, "nodes/elm/root/root/.ringlet/kept.json", 0600,
	    "{\"secrets\": \"[alarm]\\npassword = second #2\\n\"}");
	put(folder, "root/etc/ringlet/governor", 0644, "performance\n");
	support_read_secrets(&support, path_format("{%s/root,%s/nodes/*/root}", folder, folder).s);
	support_add(&support, "log", "[first], second #2, second, performance");
	check(&support, "\n==== log\n<secret>, <secret>, <secret>, performance\n");
	assert_int_equal(remove_tree(folder), 0);
}

static void never_cuts_a_line(void **state)
{
	(void)state;
	struct support support = {0};
	char *line = xasprintf("%100000s", "end"), *lines = xasprintf("first\n%s\nlast\n", line);
	support_add(&support, "one", line);
	support_add(&support, "three", lines);
	support_add(&support, "none", "");
	check(&support, "\n==== one\n\n[lines left out: 1]\n"
			"\n==== three\nfirst\n[lines left out: 1]\nlast\n"
			"\n==== none\n(nothing)\n");
	free(lines);
	free(line);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(reads_the_secrets_of_all_plans),
		cmocka_unit_test(never_cuts_a_line),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
