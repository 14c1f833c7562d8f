/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What run() must never mistake for success. */
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "unit.h"
#include "base/text.h"
#include "sys/os/child.h"
#include "sys/os/run.h"

static void output_and_input(void **state)
{
	(void)state;
	struct run r = {.argv = RUN_ARGV("cat"), .input = "a ring\n", .input_length = 7};
	assert_int_equal(run(&r), 0);
	assert_string_equal(r.output, "a ring\n");
	assert_null(r.reason);
	run_free(&r);
}

static void no_shell_in_between(void **state)
{
	(void)state;
	struct run r = {.argv = RUN_ARGV("printf", "%s", "$HOME; ls `x` *")};
	assert_int_equal(run(&r), 0);
	assert_string_equal(r.output, "$HOME; ls `x` *");
	run_free(&r);
}

static void exit_status_and_last_words(void **state)
{
	(void)state;
	struct run r = {.argv = RUN_ARGV("sh", "-c", "echo one >&2; echo two >&2; echo >&2; exit 3")};
	assert_int_equal(run(&r), -1);
	assert_int_equal(r.status, 3);
	assert_string_equal(r.reason, "sh: exit status 3: two");
	run_free(&r);
}

static void settings_of_its_own(void **state)
{
	(void)state;
	setenv("RING", "ours", 1);
	struct run r = {.argv = RUN_ARGV("sh", "-c", "echo $RING $CABLE"),
			.settings = RUN_ARGV("RING=another", "CABLE=a copper one")};
	assert_int_equal(run(&r), 0);
	assert_string_equal(r.output, "another a copper one\n");
	assert_string_equal(getenv("RING"), "ours");
	assert_null(getenv("CABLE"));
	run_free(&r);
}

static void a_killed_helper_is_no_success(void **state)
{
	(void)state;
	struct run r = {.argv = RUN_ARGV("sh", "-c", "kill -9 $$")};
	assert_int_equal(run(&r), -1);
	assert_int_equal(r.status, -1);
	assert_string_equal(r.reason, "sh: killed by signal 9");
	run_free(&r);
}

static void an_abandoned_command_is_not_waited_for(void **state)
{
	(void)state;
	struct run r = {.argv = RUN_ARGV("sleep", "1000"), .seconds = 1, .abandon = true};
	assert_int_equal(run(&r), -1);
	assert_string_equal(r.reason, "sleep: no answer in 1 s");
	assert_int_equal(waitpid(r.pid, NULL, 0), r.pid);
	run_free(&r);
}

static void absent_command(void **state)
{
	(void)state;
	/* A folder that this user may not enter, in another PATH, would be another error. */
	setenv("PATH", "/usr/bin:/bin", 1);
	struct run r = {.argv = RUN_ARGV("no-such-command")};
	assert_int_equal(run(&r), -1);
	assert_string_equal(r.reason, "no-such-command: cannot be started: No such file or directory");
	run_free(&r);
}

static void time_limit(void **state)
{
	(void)state;
	time_t begin = time(NULL);
	struct run r = {.argv = RUN_ARGV("sh", "-c", "sleep 100 & sleep 100"), .seconds = 1};
	assert_int_equal(run(&r), -1);
	assert_string_equal(r.reason, "sh: no answer in 1 s");
	assert_true(time(NULL) - begin < 20);
	run_free(&r);
}

static void time_limit_with_closed_output(void **state)
{
	(void)state;
	struct run r = {.argv = RUN_ARGV("sh", "-c", "exec >&- 2>&-; sleep 100"), .seconds = 1};
	assert_int_equal(run(&r), -1);
	assert_string_equal(r.reason, "sh: no answer in 1 s");
	run_free(&r);
}

static void much_of_everything_at_once(void **state)
{
	(void)state;
	size_t length = 3 << 20;
	char *input = xmalloc(length);
	memset(input, 'x', length);
	struct run r = {.argv = RUN_ARGV("tee", "/dev/stderr"), .input = input, .input_length = length};
	assert_int_equal(run(&r), 0);
	assert_int_equal(r.output_length, length);
	assert_int_equal(strlen(r.errors), length);
	run_free(&r);
	free(input);
}

static void count(void *sum, const char *bytes, size_t length)
{
	(void)bytes;
	*(size_t *)sum += length;
}

static void output_is_never_cut_in_silence(void **state)
{
	(void)state;
	size_t sum = 0;
	struct run r = {.argv = RUN_ARGV("head", "-c", "16777217", "/dev/zero"), .heard = count, .user = &sum};
	assert_int_equal(run(&r), -1);
	assert_string_equal(r.reason, "head: printed more than 16 MiB");
	run_free(&r);
	r.unkept = true;
	assert_int_equal(run(&r), 0);
	assert_int_equal(sum, 2 * 16777217);
	run_free(&r);
}

static void input_nobody_reads(void **state)
{
	(void)state;
	size_t length = 1 << 20;
	char *input = xcalloc(1, length);
	struct run r = {.argv = RUN_ARGV("true"), .input = input, .input_length = length};
	assert_int_equal(run(&r), 0);
	run_free(&r);
	free(input);
}

static pid_t hasty_parent;

static void outlive_parent(void)
{
	while (getppid() == hasty_parent)
		usleep(1000);
}

/* Whether the child still says something, if its parent ends before the child's first step, or later. */
static bool orphan_speaks(bool late)
{
	int words[2], begun[2];
	char byte;
	assert_int_equal(pipe(words) | pipe(begun), 0);
	if (fork() == 0) {
		hasty_parent = getpid();
		if (late)
			pthread_atfork(NULL, NULL, outlive_parent);
		if (child_start(SIGKILL) == 0) {
			close(begun[1]);
			outlive_parent();
			sleep(1);
			_exit(write(words[1], "!", 1) < 0);
		}
		close(begun[1]);
		_exit(!late && read(begun[0], &byte, 1) < 0);
	}
	close(words[1]);
	close(begun[1]);
	const bool speaks = read(words[0], &byte, 1) != 0;
	close(words[0]);
	close(begun[0]);
	wait(NULL);
	return speaks;
}

static void no_child_outlives_its_parent(void **state)
{
	(void)state;
	assert_false(orphan_speaks(false));
	assert_false(orphan_speaks(true));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(output_and_input),
		cmocka_unit_test(no_shell_in_between),
		cmocka_unit_test(exit_status_and_last_words),
		cmocka_unit_test(a_killed_helper_is_no_success),
		cmocka_unit_test(an_abandoned_command_is_not_waited_for),
		cmocka_unit_test(absent_command),
		cmocka_unit_test(time_limit),
		cmocka_unit_test(time_limit_with_closed_output),
		cmocka_unit_test(much_of_everything_at_once),
		cmocka_unit_test(output_is_never_cut_in_silence),
		cmocka_unit_test(input_nobody_reads),
		cmocka_unit_test(settings_of_its_own),
		cmocka_unit_test(no_child_outlives_its_parent),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
