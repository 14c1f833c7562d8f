/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The limit for backups: what people write, what holds when, and how several runs share it. */
#include <stdio.h>
#include <string.h>

#include "unit.h"
#include "base/text.h"
#include "plan/backup/turns.h"
#include "plan/profile/rate_limit.h"

enum { SUN, MON, TUE, WED, THU, FRI, SAT };

static struct rate_limit at(const char *const *lines, int day, int hour, int minute)
{
	struct profile_list list = {.items = (char **)lines};
	for (; lines[list.count]; list.count++)
		if (rate_limit_error(lines[list.count]))
			fail_msg("'%s' %s", lines[list.count], rate_limit_error(lines[list.count]));
	return rate_limit_at(&list, &(struct tm){.tm_wday = day, .tm_hour = hour, .tm_min = minute});
}
#define LINES(...) ((const char *const[]){__VA_ARGS__, NULL})

static void is(const char *const *lines, int day, int hour, int minute, const char *expected)
{
	const struct rate_limit limit = at(lines, day, hour, minute);
	if (strcmp(limit.text, expected) != 0)
		fail_msg("'%s': %s, not %s", *lines ? *lines : "", limit.text, expected);
}

static void test_office_hours_as_people_write_them(void **unused)
{
	(void)unused;
	for (const char *const *line =
		     LINES("10 Mbit/s Mon-Fri 08:00-18:00", "10Mbit Mo-Fr 8-18", "10 mbps, weekdays, 8am - 6pm",
			   "Monday to Friday from 8:00 to 18:00: 10 MBit/s", "10 Mb/s on working days 8.00–18.00 h",
			   "1,25 MB/s mon,tue,wed,thurs,fri 8h-18h", "10000 kbit/s (Mo.-Fr. 8 a.m. until 6 p.m.)",
			   "8-18 mon..fri 0.01 Gbps", "10 Mbit/s Mon-Fri 8-12, 12-18",
			   "10 Mbit/s 08:00-17:59 Mon-Thu,Fri", "10 Mbit/s weekdays 8-6pm");
	     *line; line++) {
		is(LINES(*line), MON, 7, 59, "unlimited until Mon 08:00");
		is(LINES(*line), MON, 8, 0, "10 Mbit/s until Mon 18:00");
		is(LINES(*line), FRI, 17, 59, "10 Mbit/s until Fri 18:00");
		is(LINES(*line), FRI, 18, 0, "unlimited until Mon 08:00");
	}
}

static void test_bits_and_bytes(void **unused)
{
	(void)unused;
	assert_int_equal(at(LINES("2 MB/s"), SUN, 0, 0).bits, 16000000);
	assert_int_equal(at(LINES("2 MBps"), SUN, 0, 0).bits, 16000000);
	assert_int_equal(at(LINES("2 mbyte/sec"), SUN, 0, 0).bits, 16000000);
	assert_int_equal(at(LINES("2 MiB/s"), SUN, 0, 0).bits, 16 << 20);
	assert_int_equal(at(LINES("2 MBIT/S"), SUN, 0, 0).bits, 2000000);
	assert_int_equal(at(LINES("500 kb/s"), SUN, 0, 0).bits, 500000);
	is(LINES("2.5 Mbit"), SUN, 0, 0, "2.5 Mbit/s");
	is(LINES("256 kbps"), SUN, 0, 0, "256 kbit/s");
	is(LINES(NULL), SUN, 0, 0, "unlimited");
}

static void test_a_night_belongs_to_the_day_before(void **unused)
{
	const char *const *lines = LINES("5 Mbit/s Sat-Sun 22-6");
	(void)unused;
	is(lines, SAT, 5, 0, "unlimited until Sat 22:00");
	is(lines, SUN, 23, 0, "5 Mbit/s until Mon 06:00");
	is(lines, MON, 5, 59, "5 Mbit/s until Mon 06:00");
	is(LINES("5 Mbit/s Fri-Mon"), SUN, 12, 0, "5 Mbit/s until Tue 00:00");
	is(LINES("5 Mbit/s 18:00-24:00"), SUN, 18, 0, "5 Mbit/s until Mon 00:00");
	is(LINES("5 Mbit/s 0-24"), SUN, 18, 0, "5 Mbit/s");
	is(LINES("5 Mbit/s 00:00-23:59"), SUN, 18, 0, "5 Mbit/s");
	is(LINES("5 Mbit/s 10pm-6"), SUN, 23, 0, "5 Mbit/s until Mon 06:00");
}

static void test_the_narrower_line_counts(void **unused)
{
	const char *const *lines =
		LINES("10 Mbit/s Mon-Fri 8-18", "30 Mbit/s", "unlimited weekends", "20 Mbit/s Fri 12-18");
	(void)unused;
	is(lines, THU, 13, 0, "10 Mbit/s until Thu 18:00");
	is(lines, FRI, 13, 0, "20 Mbit/s until Fri 18:00");
	is(lines, FRI, 19, 0, "30 Mbit/s until Sat 00:00");
	is(lines, SAT, 19, 0, "unlimited until Mon 00:00");
	is(LINES("unlimited", "20 Mbit/s", "10 Mbit/s", "none"), MON, 0, 0, "10 Mbit/s");
}

static void test_what_is_unclear_is_refused(void **unused)
{
	static const char *const cases[][2] = {
		{"10", "has a number that is neither a rate nor hours"},
		{"10M", "has a number that is neither"},
		{"10 mb/s", "has a number that is neither"},
		{"10 MBPS", "has a number that is neither"},
		{"1,000 Mbit/s", "has a number that is neither"},
		{"99999999999 Gbit", "has a number that is neither"},
		{"0 Mbit/s 8-18", "is out of range"},
		{"101 Gbit/s", "is out of range"},
		{"Mon-Fri 8-18", "has no rate"},
		{"10 Mbit/s 8-18, 20 Mbit/s", "has more than one rate"},
		{"10 Mbit/s 9-5", "has hours that would end the next morning"},
		{"10 Mbit/s 08:00-6:00", "has hours that would end the next morning"},
		{"10 Mbit/s 6-10pm", "has am or pm at only one end"},
		{"10 Mbit/s 1pm-5", "has am or pm at only one end"},
		{"10 Mbit/s 10-6am", "has am or pm at only one end"},
		{"10 Mbit/s 8-25", "has hours that are not valid"},
		{"10 Mbit/s 8-17:5", "has hours that are not valid"},
		{"10 Mbit/s 8-", "has hours that are not valid"},
		{"10 Mbit/s 8-8", "has hours that end when they begin"},
		{"10 Mbit/s 1-2 3-4 5-6 7-8 9-10", "has more than four spans"},
		{"10 Mbit/s Mon-Fri 8-18, Sat 8-12", "has more days after its hours"},
		{"10 Mbit/s 8-18 Mon-Fri, 8-12 Sat", "has more days after its hours"},
		{"10 Mbit/s Mo-Do", "is not understood"},
		{"10 Mbit/s office hours", "is not understood"},
		{"-10 Mbit/s", "is not understood"},
	};
	(void)unused;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		const char *wrong = rate_limit_error(cases[i][0]);
		if (!wrong || !starts_with(wrong, cases[i][1]))
			fail_msg("'%s' %s", cases[i][0], wrong ? wrong : "is taken");
	}
}

/*
 * Plays a first backup of so many GB, which reads 100 MB/s and sends at most 20, minute by minute from a Monday's
 * midnight. Returns its hours, or -1 after a year.
 */
static int hours_of(const char *const *lines, double gigabytes)
{
	struct rate_restarts restarts = {0};
	struct rate_limit wanted = {0};
	uint64_t bits = 0;
	double sent = 0, done = 0;
	for (int minute = 0, began = 0; minute < 365 * 24 * 60; minute++) {
		if (!minute || (wanted.seconds && !(wanted.seconds -= 60)))
			wanted = at(lines, (MON + minute / (24 * 60)) % 7, minute / 60 % 24, minute % 60);
		if (rate_limit_for_run(wanted, bits, &restarts).bits != bits) {
			rate_restarts_add(&restarts, (uint64_t)done, 60 * (minute - began));
			bits = rate_limit_for_run(wanted, bits, &restarts).bits;
			began = minute;
			done = 0;
		}
		if (wanted.bits)
			assert_in_range(bits, 1, wanted.bits);
		done += 60 * (done < sent ? 100e6 : bits ? (double)bits / 8 : 20e6);
		sent = done > sent ? done : sent;
		if (sent >= gigabytes * 1e9)
			return minute / 60;
	}
	return -1;
}

/* A night of 14 hours reads 5 TB, and a weekend 22. */
static void test_a_backup_that_outlasts_each_limit_ends(void **unused)
{
	(void)unused;
	assert_in_range(hours_of(LINES("20 Mbit/s 8-18"), 1000), 14, 32);
	assert_in_range(hours_of(LINES("20 Mbit/s 8-18"), 8000), 111, 40 * 24);
	assert_in_range(hours_of(LINES("20 Mbit/s Mon-Fri 8-18"), 8000), 111, 14 * 24);
	assert_in_range(hours_of(LINES("20 Mbit/s 8-18", "40 Mbit/s"), 16000), 888, 100 * 24);
}

static void test_a_higher_limit_for_good_always_counts(void **unused)
{
	const struct rate_restarts restarts = {.wasted = 1e6};
	(void)unused;
	assert_int_equal(rate_limit_for_run(at(LINES(NULL), MON, 0, 0), 20000000, &restarts).bits, 0);
	assert_string_equal(rate_limit_for_run(at(LINES("20 Mbit/s 8-18"), MON, 0, 0), 20000000, &restarts).text,
			    "20 Mbit/s");
}

/* Each start of a turn is worth a second more, which restic has saved up. */
static void test_turns_add_up_to_the_limit(void **unused)
{
	(void)unused;
	for (int runs = 2; runs <= 10; runs++) {
		const int round = runs <= 6 ? 120 : 20 * runs; /* tenths of a second */
		int tenths[10] = {0};
		for (int t = 0; t < round; t++) {
			int sending = 0;
			for (int rank = 0; rank < runs; rank++) {
				const double now = 1800000000.05 + t / 10.0;
				const struct turn turn = {rank, runs};
				sending += turn_is_now(turn, now);
				tenths[rank] += turn_is_now(turn, now) * (turn_is_now(turn, now - 0.1) ? 1 : 11);
			}
			assert_in_range(sending, 0, 1);
		}
		for (int rank = 0; rank < runs; rank++)
			assert_int_equal(tenths[rank], round / runs);
	}
	assert_true(turn_is_now((struct turn){0, 1}, 1800000000));
}

static void test_each_run_has_its_own_rank(void **unused)
{
	const int runs[] = {2, 0, 2, 1};
	(void)unused;
	assert_int_equal(turn_of(runs, 4, 1, 1).rank, 1);
	assert_int_equal(turn_of(runs, 4, 3, 0).rank, 2);
	assert_int_equal(turn_of(runs, 4, 4, 0).rank, 4);
	assert_int_equal(turn_of(runs, 4, 4, 0).runs, 5);
}

static void test_killed_runs_stop_counting(void **unused)
{
	(void)unused;
	assert_int_equal(turns_runs("2 1000", 1060, TURNS_LEASE), 2);
	assert_int_equal(turns_runs("2 1000", 1061, TURNS_LEASE), 0);
	assert_int_equal(turns_runs("2 9000", 1000, TURNS_LEASE), 0);
	assert_int_equal(turns_runs("2", 0, TURNS_LEASE), 0);
	assert_int_equal(turns_runs("", 0, TURNS_LEASE), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_office_hours_as_people_write_them),
		cmocka_unit_test(test_bits_and_bytes),
		cmocka_unit_test(test_a_night_belongs_to_the_day_before),
		cmocka_unit_test(test_the_narrower_line_counts),
		cmocka_unit_test(test_what_is_unclear_is_refused),
		cmocka_unit_test(test_a_backup_that_outlasts_each_limit_ends),
		cmocka_unit_test(test_a_higher_limit_for_good_always_counts),
		cmocka_unit_test(test_turns_add_up_to_the_limit),
		cmocka_unit_test(test_each_run_has_its_own_rank),
		cmocka_unit_test(test_killed_runs_stop_counting),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
