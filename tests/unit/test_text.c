/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The growing string, reports, and suggestions for misspelt words. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "unit.h"
#include "base/report.h"
#include "base/suggest.h"
#include "base/text.h"

static void grows(void **state)
{
	(void)state;
	struct text text = TEXT_NULL;
	for (int i = 0; i < 1000; i++)
		text_add(&text, "%d ", i);
	text_add_bytes(&text, "a\0b", 3);
	assert_int_equal(text.length, strlen(text.s) + 2);
	assert_true(starts_with(text.s, "0 1 2 ") && ends_with(text.s, "998 999 a"));
	char *s = text_take(&text);
	assert_null(text.s);
	free(s);
	s = text_take(&text);
	assert_string_equal(s, "");
	free(s);
	text_free(&text);
}

static void characters(void **state)
{
	static const struct {
		const char *s;
		size_t length;
	} cases[] = {
		{"", 0},
		{"a", 1},
		{"\xc2\xa0", 2},
		{"\xe2\x80\x8b", 3},
		{"\xed\x9f\xbf", 3},
		{"\xf0\x9f\x98\x80", 4},
		{"\xf4\x8f\xbf\xbf", 4},
		{"\x80", 0},
		{"\xc1\xbf", 0},
		{"\xc2", 0},
		{"\xc2x", 0},
		{"\xe0\x9f\xbf", 0},
		{"\xed\xa0\x80", 0},
		{"\xe2\x80", 0},
		{"\xf0\x8f\xbf\xbf", 0},
		{"\xf4\x90\x80\x80", 0},
		{"\xf5\x80\x80\x80", 0},
		{"\xff", 0},
	};
	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		assert_int_equal(utf8_length(cases[i].s, strlen(cases[i].s)), cases[i].length);
}

static void cuts(void **state)
{
	(void)state;
	assert_int_equal(utf8_cut("abc", 2), 2);
	assert_int_equal(utf8_cut("abc", 3), 3);
	assert_int_equal(utf8_cut("abc", 500), 3);
	assert_int_equal(utf8_cut("a\xe2\x80\x8b", 4), 4);
	assert_int_equal(utf8_cut("a\xe2\x80\x8b", 3), 1);
	assert_int_equal(utf8_cut("a\xe2\x80\x8b", 1), 1);
	assert_int_equal(utf8_cut("\x80\x80", 1), 0);
}

static void ends_and_starts(void **state)
{
	(void)state;
	assert_true(starts_with("abc", "") && ends_with("abc", ""));
	assert_false(starts_with("ab", "abc"));
	assert_false(ends_with("bc", "abc"));
}

static void reports(void **state)
{
	(void)state;
	struct report report = REPORT_NULL;
	char *printed;
	size_t length;
	report_warning(&report, NULL, "%d%%", 5);
	assert_int_equal(report_error(&report, "a.conf:3", "no"), -1);
	assert_int_equal(report.errors, 1);
	assert_int_equal(report.warnings, 1);
	FILE *f = open_memstream(&printed, &length);
	report_print(&report, f, false);
	fclose(f);
	assert_string_equal(printed, "warning: 5%\na.conf:3: error: no\n");
	free(printed);
	report_free(&report);
	assert_int_equal(report.count, 0);
}

static void folders(void **state)
{
	(void)state;
	static const char *const paths[][2] = {
		{"/etc/hosts", "/etc"}, {"a/b/c", "a/b"}, {"hosts", "."}, {"/hosts", "/"}, {"a/", "a"}, {"", "."},
	};
	for (size_t i = 0; i < sizeof paths / sizeof *paths; i++) {
		char *folder = folder_of(paths[i][0]);
		assert_string_equal(folder, paths[i][1]);
		free(folder);
	}
}

static void suggestions(void **state)
{
	(void)state;
	static const char *const words[] = {"name", "network", "gateway", "dns", "ntp", "existing", NULL};
	assert_string_equal(suggest("gatway", words), "gateway");
	assert_string_equal(suggest("Gateway", words), "gateway");
	assert_string_equal(suggest("netwrok", words), "network");
	assert_string_equal(suggest("nmae", words), "name");
	assert_string_equal(suggest("exsiting", words), "existing");
	assert_string_equal(suggest("dsn", words), "dns");
	assert_null(suggest("", words));
	assert_null(suggest("x", words));
	assert_null(suggest("colour", words));
	assert_null(suggest("a-word-that-is-longer-than-any-of-them", words));
	assert_null(suggest("name", (const char *const[]){NULL}));
}

static void lists(void **state)
{
	(void)state;
	assert_true(list_has("in_sync,blocked", ',', "in_sync") && list_has("in_sync,blocked", ',', "blocked"));
	assert_true(list_has(" node10  node1 ", ' ', "node1"));
	assert_false(list_has("node10 anode1", ' ', "node1") || list_has("", ' ', "node1"));
}

static void shows_what_does_not_fit(void **state)
{
	char field[10], tiny[3];
	(void)state;
	assert_true(text_fit(field, sizeof field, "%s-%d", "server", 12));
	assert_string_equal(field, "server-12");
	assert_false(text_fit(field, sizeof field, "%s-%d", "server", 123));
	assert_string_equal(field, "serv[...]");
	assert_false(text_fit(field, sizeof field, "%s", "Gehäusetür"));
	assert_string_equal(field, "Geh[...]");
	assert_false(text_fit(tiny, sizeof tiny, "%s", "r10"));
	assert_string_equal(tiny, "[.");
}

static void no_report(void **state)
{
	(void)state;
	assert_int_equal(report_error(NULL, "here", "nobody reads this"), -1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(grows),       cmocka_unit_test(characters),
		cmocka_unit_test(cuts),	       cmocka_unit_test(ends_and_starts),
		cmocka_unit_test(reports),     cmocka_unit_test(folders),
		cmocka_unit_test(suggestions), cmocka_unit_test(lists),
		cmocka_unit_test(no_report),   cmocka_unit_test(shows_what_does_not_fit),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
