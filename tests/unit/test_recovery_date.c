/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The date of a disaster recovery, from the boot menu or the console. */
#include <stdlib.h>

#include "unit.h"
#include "../../installer/recovery_date.h"

static const char *const *answers;

static const char *person(const char *prompt)
{
	(void)prompt;
	assert_non_null(*answers);
	return *answers++;
}

static void only_a_valid_date_ends_the_question(void **state)
{
	(void)state;
	static const struct {
		const char *given, *typed[6], *date;
	} cases[] = {
		{"latest", {NULL}, "latest"},
		{"2026-12-23T01:00", {NULL}, "2026-12-23T01:00"},
		{"ask", {"", "23.12.2026", "2026-02-30", "23-12-26", "2026-12-23 01:00"}, "2026-12-23 01:00"},
		{"2026-13-01", {"Latest"}, "latest"},
	};
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		answers = cases[i].typed;
		char *date = recovery_date(cases[i].given, person);
		assert_string_equal(date, cases[i].date);
		assert_null(*answers);
		free(date);
	}
	assert_null(recovery_date(NULL, person));
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(only_a_valid_date_ends_the_question)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
