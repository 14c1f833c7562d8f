/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Locks, as flock(1) and other processes see them. */
#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#include "unit.h"
#include "sys/os/child.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"

static char folder[] = "/tmp/lock.XXXXXX";

static int enter(void **state)
{
	(void)state;
	return mkdtemp(folder) ? chdir(folder) : -1;
}

static int leave(void **state)
{
	(void)state;
	return remove_tree(folder);
}

static bool script_gets(const char *how, const char *path)
{
	return run_checked(RUN_ARGV("flock", "--nonblock", how, path, "true"), 0, NULL, NULL) == 0;
}

static void exclusive_keeps_all_out(void **state)
{
	(void)state;
	struct report report = REPORT_NULL;
	const int lock = lock_take("new/folder/lock", LOCK_EXCLUSIVE, 0, &report);
	assert_true(lock >= 0);
	assert_false(script_gets("--shared", "new/folder/lock"));
	assert_int_equal(lock_take("new/folder/lock", LOCK_SHARED, 0.1, &report), LOCK_BUSY);
	assert_int_equal(errno, EWOULDBLOCK);
	assert_int_equal(report.count, 0);
	lock_release(lock);
	assert_true(script_gets("--exclusive", "new/folder/lock"));
}

static void shared_lets_readers_in(void **state)
{
	(void)state;
	const int lock = lock_take(".", LOCK_SHARED | LOCK_EXISTING, 0, NULL);
	assert_true(script_gets("--shared", "."));
	assert_true(lock_is_held(".", LOCK_EXCLUSIVE));
	assert_false(lock_is_held(".", LOCK_SHARED));
	lock_release(lock);
	assert_false(lock_is_held(".", LOCK_EXCLUSIVE));
}

static void failure_is_an_error(void **state)
{
	(void)state;
	struct report report = REPORT_NULL;
	assert_false(lock_is_held("missing", LOCK_EXCLUSIVE));
	assert_int_equal(lock_owner("missing"), 0);
	assert_int_equal(lock_take("missing", LOCK_EXISTING, INFINITY, &report), -1);
	assert_int_equal(errno, ENOENT);
	assert_int_equal(report.errors, 1);
	assert_string_equal(report.messages[0].text, "cannot be locked: No such file or directory");
	report_free(&report);
}

static void waits_for_the_holder(void **state)
{
	(void)state;
	int lock = lock_take("turn", LOCK_EXCLUSIVE, 0, NULL);
	const pid_t child = child_start(SIGKILL);
	if (child == 0)
		_exit(usleep(100000) < 0 || make_folders("done") < 0);
	lock_release(lock); /* the child still has it */
	lock = lock_take("turn", LOCK_EXCLUSIVE, INFINITY, NULL);
	assert_true(lock >= 0);
	assert_int_equal(access("done", F_OK), 0);
	assert_int_equal(child_wait(child), 0);
	lock_release(lock);
}

static void record_lock_names_its_holder(void **state)
{
	(void)state;
	const int lock = lock_take("record", LOCK_RECORD, 0, NULL);
	const pid_t child = child_start(SIGKILL);
	if (child == 0)
		_exit(lock_owner("record") != getppid() || lock_range(lock, LOCK_SHARED, 7, 1) != LOCK_BUSY);
	assert_int_equal(child_wait(child), 0);
	lock_release(lock);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(exclusive_keeps_all_out),	cmocka_unit_test(shared_lets_readers_in),
		cmocka_unit_test(failure_is_an_error),		cmocka_unit_test(waits_for_the_holder),
		cmocka_unit_test(record_lock_names_its_holder),
	};
	return cmocka_run_group_tests(tests, enter, leave);
}
