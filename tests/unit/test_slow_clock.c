/* SPDX-License-Identifier: GPL-3.0-or-later */
/* tools/lab/slow_clock.c: no wait ends before its time by the slow clock. A busy host only makes waits longer. */
#include <dlfcn.h>
#include <errno.h>
#include <poll.h>
#include <pthread.h>
#include <stdlib.h>
#include <sys/time.h>
#include <unistd.h>

#include "unit.h"
#include "slow_library.h"
#include "sys/os/clock.h"

#define SLOWER 20
#define SLOW(function) ((typeof(function) *)dlsym(library, #function))

static void *library;

static double slow_now(void)
{
	struct timespec t;
	SLOW(clock_gettime)(CLOCK_MONOTONIC, &t);
	return (double)t.tv_sec + (double)t.tv_nsec / 1e9;
}

static void both_clocks_are_slow(void **state)
{
	(void)state;
	struct timeval day[2];
	double begin = clock_now(), slow = slow_now();
	SLOW(gettimeofday)(&day[0], NULL);
	clock_pause(0.1);
	SLOW(gettimeofday)(&day[1], NULL);
	slow = slow_now() - slow;
	timersub(&day[1], &day[0], &day[0]);
	const uintmax_t most = (uintmax_t)((clock_now() - begin) * 1e6 / SLOWER) + 2;
	assert_in_range(slow * 1e6, 99000 / SLOWER, most);
	assert_in_range(day[0].tv_sec * 1000000 + day[0].tv_usec, 99000 / SLOWER, most);
}

static void short_waits_are_stretched(void **state)
{
	(void)state;
	double begin = slow_now();
	assert_int_equal(SLOW(ppoll)(NULL, 0, &(struct timespec){.tv_nsec = 500000}, NULL), 0);
	assert_true(slow_now() - begin >= 0.0005);
	begin = slow_now();
	assert_int_equal(SLOW(poll)(NULL, 0, 2), 0);
	assert_true(slow_now() - begin >= 0.002);
}

static void deadlines_are_those_of_the_slow_clock(void **state)
{
	(void)state;
	const clockid_t clocks[] = {CLOCK_REALTIME, CLOCK_MONOTONIC};
	pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
	pthread_mutex_lock(&mutex);
	for (int i = 0; i < 2; i++) {
		pthread_condattr_t attributes;
		pthread_cond_t condition;
		struct timespec deadline;
		pthread_condattr_init(&attributes);
		pthread_condattr_setclock(&attributes, clocks[i]);
		pthread_cond_init(&condition, &attributes);
		double begin = slow_now();
		SLOW(clock_gettime)(clocks[i], &deadline);
		deadline.tv_nsec += 3000000;
		assert_int_equal(SLOW(pthread_cond_timedwait)(&condition, &mutex, &deadline), ETIMEDOUT);
		assert_true(slow_now() - begin >= 0.003);
	}
}

/* QEMU waits for up to 68 years. */
static void a_long_wait_does_not_overflow(void **state)
{
	(void)state;
	struct pollfd ready = {.fd = STDOUT_FILENO, .events = POLLOUT};
	for (time_t seconds = INT32_MAX; seconds > 0; seconds /= 2)
		assert_int_equal(SLOW(ppoll)(&ready, 1, &(struct timespec){.tv_sec = seconds}, NULL), 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(both_clocks_are_slow),
		cmocka_unit_test(short_waits_are_stretched),
		cmocka_unit_test(deadlines_are_those_of_the_slow_clock),
		cmocka_unit_test(a_long_wait_does_not_overflow),
	};
	setenv("RINGLET_SLOWER", "20", 1);
	library = slow_library_open();
	return cmocka_run_group_tests(tests, NULL, NULL);
}
