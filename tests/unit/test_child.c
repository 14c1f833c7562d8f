/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Only a child that exits with 0 is a success. */
#include <signal.h>
#include <stdio_ext.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "unit.h"
#include "sys/os/child.h"

static void status_comes_once(void **state)
{
	(void)state;
	const pid_t child = child_start(CHILD_OUTLIVES);
	if (child == 0)
		_exit(255);
	assert_int_equal(child_wait(child), 255);
	assert_int_equal(child_wait(child), CHILD_NONE);
}

static void killed_is_no_exit(void **state)
{
	(void)state;
	const pid_t child = child_start(SIGKILL);
	if (child == 0)
		_exit(pause());
	assert_int_equal(child_poll(child), CHILD_RUNNING);
	assert_int_equal(child_poll(-1), CHILD_NONE); /* to waitpid(), these two mean any child */
	assert_int_equal(child_poll(0), CHILD_NONE);
	const int status = child_stop(child, SIGKILL);
	assert_int_equal(status, CHILD_KILLED + SIGKILL);
	assert_false(child_exited(status));
}

static void ends_with_its_parent(void **state)
{
	(void)state;
	int ready[2], status;
	char byte;
	assert_int_equal(pipe(ready), 0);
	assert_int_equal(prctl(PR_SET_CHILD_SUBREAPER, 1), 0);
	const pid_t parent = child_start(SIGKILL);
	if (parent == 0 && child_start(SIGKILL) == 0)
		_exit(write(ready[1], "", 1) != 1 || sleep(30));
	if (parent == 0)
		_exit(read(ready[0], &byte, 1) != 1);
	assert_int_equal(child_wait(parent), 0);
	assert_true(child_collect(true, &status) > 0);
	assert_int_equal(status, CHILD_KILLED + SIGKILL);
}

static void buffered_output_stays_with_the_parent(void **state)
{
	(void)state;
	putchar(' ');
	const pid_t child = child_start(SIGKILL);
	if (child == 0)
		_exit(__fpending(stdout) != 0);
	assert_true(__fpending(stdout) > 0);
	assert_int_equal(child_wait(child), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(status_comes_once),
		cmocka_unit_test(killed_is_no_exit),
		cmocka_unit_test(ends_with_its_parent),
		cmocka_unit_test(buffered_output_stays_with_the_parent),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
