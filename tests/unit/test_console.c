/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The installer's output, on a pseudo-terminal. */
#include <stdlib.h>
#include <string.h>

#include <fcntl.h>
#include <termios.h>
#include <unistd.h>

#include "unit.h"
#include "installer/runtime/console.h"

static void a_stopped_console_holds_nothing_up_and_comes_back(void **state)
{
	(void)state;
	char path[64], shown[16] = "";
	int master = posix_openpt(O_RDWR | O_NOCTTY | O_CLOEXEC);
	assert_true(master >= 0 && grantpt(master) == 0 && unlockpt(master) == 0);
	assert_int_equal(ptsname_r(master, path, sizeof path), 0);
	int terminal = open(path, O_RDWR | O_NOCTTY | O_CLOEXEC);
	console_add(path + strlen("/dev/"));

	alarm(60); /* ends a hang */
	assert_int_equal(tcflow(terminal, TCOOFF), 0);
	for (int i = 0; i < 1000; i++)
		console_say("missed");
	assert_int_equal(tcflow(terminal, TCOON), 0);
	console_say("again");
	assert_true(read(master, shown, sizeof shown - 1) > 0);
	assert_string_equal(shown, "again");
	close(terminal);
	close(master);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(a_stopped_console_holds_nothing_up_and_comes_back)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
