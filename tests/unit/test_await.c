/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A wait ends at its time limit, or at once when the program is cancelled. */
#include <errno.h>
#include <unistd.h>

#include "unit.h"
#include "sys/os/await.h"
#include "sys/os/clock.h"

static void ends_at_its_limit(void **state)
{
	(void)state;
	double begun = clock_now();
	int looks = 1;
	for (struct await wait = await_begin(0.05, 0.01); await_more(&wait);)
		looks++;
	assert_true(clock_now() - begun >= 0.05);
	assert_in_range(looks, 1, 7);
}

static void without_time_it_keeps_errno_and_does_not_pause(void **state)
{
	(void)state;
	struct await wait = await_begin(0, 3600);
	errno = EBUSY;
	assert_false(await_more(&wait));
	assert_int_equal(errno, EBUSY);
}

static void interrupt(int number)
{
	(void)number;
	raise(SIGINT);
}

static void a_signal_ends_this_wait_and_all_later_ones(void **state)
{
	(void)state;
	struct await wait = await_begin(3600, 60);
	double begun = clock_now();
	await_catch_signals();
	signal(SIGALRM, interrupt);
	alarm(1);
	assert_false(await_more(&wait));
	await_catch_signals();
	wait = await_begin(3600, 60);
	assert_false(await_more(&wait));
	assert_true(clock_now() - begun < 30);
	raise(SIGTERM);
	raise(SIGHUP);
	assert_int_equal(await_cancelled, 3);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(ends_at_its_limit),
		cmocka_unit_test(without_time_it_keeps_errno_and_does_not_pause),
		cmocka_unit_test(a_signal_ends_this_wait_and_all_later_ones),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
