/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The questions for a first profile, as any console asks them. tests/plans/init.test has their words. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>
#include <stdlib.h>
#include <string.h>

#include "plan/setup/setup.h"

static struct setup setup;

static int begin(void **state)
{
	static const char *const zones[] = {"America/New_York", "Etc/GMT+1", "CET", "UTC", NULL};
	(void)state;
	setup_free(&setup);
	setup.known.zones = zones;
	setup.known.password_hash = "$5$abcdefgh$yCRyZsKWBzTVQmVpZoVyNYb1sU8OUNJgIMjhkVbOdT9";
	ipv4_net_parse("10.0.3.254/22", &setup.known.gateway);
	return 0;
}

/* Lines with '|' between them. One that begins with '!' has to be asked again. */
static void type(const char *lines)
{
	char *all = xstrdup(lines), *rest = all;
	for (const char *line; (line = strsep(&rest, "|"));) {
		const enum setup_step before = setup.step;
		char *wrong = setup_answer(&setup, line + (*line == '!'));
		if (*line == '!' ? !wrong || setup.step != before : wrong != NULL)
			fail_msg("'%s': %s", line, wrong ? wrong : "taken");
		free(wrong);
	}
	free(all);
}

static void gives(const char *lines)
{
	assert_int_equal(setup.step, SETUP_DONE);
	char *text = setup_profile(&setup);
	if (!strstr(text, lines))
		fail_msg("%s", text);
	free(text);
}

static void the_network_of_this_machine_is_the_default(void **state)
{
	(void)state;
	type("||10.0.1.255||||");
	gives("network = 10.0.0.0/22\ngateway = 10.0.3.254\ntimezone = UTC\nroot-password-hash = $5$");
	gives("[node node3]\naddress = 10.0.2.1\n");
}

static void wrong_answers_are_asked_again(void **state)
{
	(void)state;
	type("!my firm|!a\n[disks]|!\033[A| Firm \r|!1|!8|!three|7");
	type("!|!node1|!127.0.0.1|!192.0.2.0/24|!192.0.2.249|!192.0.2.1/29|!192.0.2.1/|!192.0.2.1 255.0.255.0");
	type("192.0.2.1 255.255.255.128|!|!192.0.2.7|!192.0.2.127|!192.0.2.200|None");
	type("!Mars/Base|!GMT+1|!CET|new york|!0|!27|!a|1|!perhaps|Y");
	gives("name = firm\nnetwork = 192.0.2.0/25\ntimezone = America/New_York\n");
	gives("level = single\n");
}

static void going_back_keeps_the_answers_that_still_fit(void **state)
{
	(void)state;
	type("<|firm|2|192.0.2.253|192.0.2.9|new york|6|<|<|<|<|<");
	assert_int_equal(setup.step, SETUP_NODES);
	type("3|!|198.51.100.11||||no|||||||");
	gives("name = firm\nnetwork = 198.51.100.0/24\ngateway = 198.51.100.1\ntimezone = America/New_York\n");
	gives("count = 6 ");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(the_network_of_this_machine_is_the_default, begin),
		cmocka_unit_test_setup(wrong_answers_are_asked_again, begin),
		cmocka_unit_test_setup(going_back_keeps_the_answers_that_still_fit, begin),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
