/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The time limits with which one node reaches another. */
#include <stdlib.h>

#include "unit.h"
#include "plan/cluster/ring_ssh.h"

static void check(char *line, const char *expected)
{
	assert_string_equal(line, expected);
	free(line);
}

static void options(void **state)
{
	(void)state;
	check(ring_ssh_line(5, "/run/ringlet/ssh-%C"),
	      "ssh -o BatchMode=yes -o ConnectTimeout=5 -o ServerAliveInterval=2 -o ServerAliveCountMax=3 "
	      "-o ControlMaster=auto -o ControlPersist=60 -o ControlPath=/run/ringlet/ssh-%C");
	check(ring_ssh_line(12, NULL), "ssh -o BatchMode=yes -o ConnectTimeout=12");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(options),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
