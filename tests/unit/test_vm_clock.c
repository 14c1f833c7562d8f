/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The clock that emulated machines share. This process plays a machine. */
#include <dlfcn.h>
#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

#include "unit.h"
#include "base/text.h"
#include "lab/shared_clock.h"
#include "ringlet/vm/vm_clock.h"
#include "slow_library.h"
#include "sys/os/clock.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"

#define MS INT64_C(1000000)

static char folder[] = "/tmp/ringlet-clock-XXXXXX";

/* In thousandths. */
static int rate_of(double ran, double waited)
{
	return (int)(1000 * vm_clock_rate(&(struct vm_usage){ran, waited}, 1, VM_PACE_REAL, &(double){0}) + 0.5);
}

static void the_rate_follows_the_processor_time(void **state)
{
	(void)state;
	assert_int_equal(rate_of(0, 0), 1000);
	assert_int_equal(rate_of(0.3, 0.1), 1000); /* heartbeats */
	assert_int_equal(rate_of(1, 0), 167);
	assert_int_equal(rate_of(0.3, 0.7), 50);
	assert_int_equal(rate_of(0.3, 1.4), 50); /* two threads wait */
	assert_int_equal(rate_of(4, 0), 167);	 /* four processors */
	assert_int_equal(rate_of(0, 1), 1);
}

static void a_wait_that_is_counted_late_is_no_idle_time(void **state)
{
	(void)state;
	double excess = 0;
	vm_clock_rate(&(struct vm_usage){0.3, 1}, 1, VM_PACE_REAL, &excess);
	assert_float_equal(vm_clock_rate(&(struct vm_usage){0.3, 0.4}, 1, VM_PACE_REAL, &excess), 0.05, 1e-6);
	for (int i = 0; i < 1000; i++)
		vm_clock_rate(&(struct vm_usage){0.3, 3}, 1, VM_PACE_REAL, &excess);
	assert_float_equal(vm_clock_rate(&(struct vm_usage){0, 0}, 1, VM_PACE_REAL, &excess), 1, 1e-6);
}

static void a_busy_host_is_named_without_flicker(void **state)
{
	(void)state;
	assert_int_equal(vm_clock_busy(0, 0, 0), 0);
	assert_int_equal(vm_clock_busy(0, 1.9, 2), 0);
	assert_int_equal(vm_clock_busy(0, 1.4, 2), 0);
	assert_int_equal(vm_clock_busy(0, 0.5, 1), 0);
	assert_int_equal(vm_clock_busy(0, 1, 2), 50);
	assert_int_equal(vm_clock_busy(50, 1.5, 2), 75);
	assert_int_equal(vm_clock_busy(75, 1.9, 2), 0);
	assert_int_equal(vm_clock_busy(0, 0, 2), 1);
}

static void time_stands_still_after_a_period(void **state)
{
	(void)state;
	struct clock_period period = {.begin = 100 * MS, .end = 150 * MS, .time = 7 * MS, .rate = 0.5, .fastest = 1};
	assert_int_equal(clock_period_time(&period, 110 * MS), 12 * MS);
	assert_int_equal(clock_period_time(&period, 9000 * MS), 32 * MS);
	assert_int_equal(clock_period_sleep(&period, 110 * MS, 12 * MS), 0);
	assert_in_range(clock_period_sleep(&period, 110 * MS, 13 * MS), 2 * MS, 2 * MS + 1);
	/* The next period may have the full speed. */
	assert_int_equal(clock_period_sleep(&period, 110 * MS, 42 * MS), 40 * MS);
	assert_int_equal(clock_period_sleep(&period, 110 * MS, 1012 * MS), 1000 * MS);
	assert_in_range(clock_period_sleep(&period, 9000 * MS, 32 * MS + 1), MS / 10, MS);
	period.fastest = 2;
	assert_int_equal(clock_period_sleep(&period, 110 * MS, 1012 * MS), 500 * MS);
}

static void put_file(int id, const char *name, char *text)
{
	struct report report = REPORT_NULL;
	char *task = xasprintf("%s/7/task/%d", folder, id), *path = xasprintf("%s/%s", task, name);
	assert_int_equal(make_folders(task), 0);
	assert_int_equal(publish(path, text, strlen(text), 0644, &report), 0);
	free(task), free(path), free(text);
}

static void put_thread(int id, char letter, int policy, int ran_ms, int waited_ms)
{
	put_file(id, "schedstat", xasprintf("%d000000 %d000000 12\n", ran_ms, waited_ms));
	put_file(id, "stat",
		 xasprintf("%d (CPU 0/TCG) R) %c 1 7 7 0 -1 4194368 9 0 0 0 4 5 0 0 20 0 4 0 88 4096 1 2 3 4 5 0 0 0 0 "
			   "0 0 0 0 0 "
			   "-1 1 0 %d 0 0 0 1 2 3 4 5 6 7 0\n",
			   id, letter, policy));
}

static void has_used(struct vm_counters *counters, double ran, double waited)
{
	struct vm_usage usage;
	assert_true(vm_usage_read(&usage, counters, folder, 7, 0.05));
	assert_float_equal(usage.ran, ran, 1e-6);
	assert_float_equal(usage.waited, waited, 1e-6);
}

static void usage_is_the_sum_of_the_threads(void **state)
{
	(void)state;
	struct vm_counters counters = {0};
	put_thread(7, 'S', SCHED_OTHER, 5, 1);
	put_thread(8, 'R', SCHED_OTHER, 20, 10);
	has_used(&counters, 0.025, 0.011);
	put_thread(8, 'S', SCHED_OTHER, 22, 13);
	has_used(&counters, 0.002, 0.003);
	put_thread(8, 'R', SCHED_OTHER, 22, 13); /* starved, and not counted yet */
	has_used(&counters, 0, 0.05);
	put_thread(8, 'D', SCHED_OTHER, 22, 13); /* in the swap */
	has_used(&counters, 0, 0.05);
	put_thread(8, 'R', SCHED_IDLE, 23, 900); /* a node that is meant to hang */
	has_used(&counters, 0, 0);
	assert_false(vm_usage_read(&(struct vm_usage){0}, &counters, folder, 9, 0.05));
	vm_counters_free(&counters);
}

static double time_of(void *library)
{
	struct timespec t;
	((typeof(clock_gettime) *)dlsym(library, "clock_gettime"))(CLOCK_MONOTONIC, &t);
	return (double)t.tv_sec + (double)t.tv_nsec / 1e9;
}

static void a_follower_that_works_slows_the_clock(void **state)
{
	(void)state;
	struct report report = REPORT_NULL;
	char *path = xasprintf("%s/clock", folder);
	struct vm_clock *clock = vm_clock_start(path, VM_CLOCK_STEERED, VM_PACE_REAL, &report);
	assert_non_null(clock);
	const int fd = open(path, O_RDONLY | O_CLOEXEC);
	const struct shared_clock *shared = mmap(NULL, sizeof *shared, PROT_READ, MAP_SHARED, fd, 0);
	assert_true(shared != MAP_FAILED && close(fd) == 0);
	setenv(SHARED_CLOCK_VARIABLE, path, 1);
	void *library = slow_library_open();

	/* Time that the host's own hypervisor takes looks idle, so not every period is a slow one. */
	double last = time_of(library);
	const double hung = clock_now() + 300, first = last;
	while (last < first + 0.1 || shared_clock_period(shared).rate >= 0.5) {
		const double before = vm_clock_now(clock), now = time_of(library);
		assert_true(now >= last && now >= before - 1e-6 && vm_clock_now(clock) >= now - 1e-6);
		assert_true(clock_now() < hung);
		last = now;
	}

	assert_int_equal(((typeof(poll) *)dlsym(library, "poll"))(NULL, 0, 30), 0);
	assert_true(time_of(library) >= last + 0.03);

	vm_clock_stop(clock);
	clock_pause(0.06);
	last = time_of(library);
	clock_pause(0.02);
	assert_true(time_of(library) == last);
	free(path);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_rate_follows_the_processor_time),
		cmocka_unit_test(a_wait_that_is_counted_late_is_no_idle_time),
		cmocka_unit_test(a_busy_host_is_named_without_flicker),
		cmocka_unit_test(time_stands_still_after_a_period),
		cmocka_unit_test(usage_is_the_sum_of_the_threads),
		cmocka_unit_test(a_follower_that_works_slows_the_clock),
	};
	assert_non_null(mkdtemp(folder));
	int failed = cmocka_run_group_tests(tests, NULL, NULL);
	remove_tree(folder);
	return failed;
}
