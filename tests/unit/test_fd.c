/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads and writes that go on until all is done. */
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "unit.h"
#include "base/fd.h"
#include "base/read_file.h"

static char sent[1 << 20], got[sizeof sent + 1];

/* A pipe holds a sixteenth of it at a time. */
static void in_pieces(void **state)
{
	(void)state;
	int ends[2], status;
	for (size_t i = 0; i < sizeof sent; i++)
		sent[i] = (char)(i * 7 + i / 251);
	assert_int_equal(pipe(ends), 0);
	pid_t child = fork();
	if (child == 0)
		_exit(fd_write_all(ends[1], sent, sizeof sent, -1) < 0);
	close(ends[1]);
	assert_int_equal(fd_read_all(ends[0], got, sizeof got, -1), sizeof sent);
	assert_memory_equal(got, sent, sizeof sent);
	assert_int_equal(fd_read_all(ends[0], got, sizeof got, -1), 0);
	close(ends[0]);
	assert_int_equal(waitpid(child, &status, 0), child);
	assert_int_equal(status, 0);
}

static void at_an_offset(void **state)
{
	(void)state;
	FILE *file = tmpfile();
	int fd = fileno(file);
	char bytes[8] = "";
	assert_int_equal(fd_write_all(fd, "abcdef", 6, 2), 0);
	assert_int_equal(fd_read_all(fd, bytes, 3, 4), 3);
	assert_string_equal(bytes, "cde");
	errno = 0;
	assert_int_equal(fd_read_all(fd, bytes, sizeof bytes, 6), 2);
	assert_int_equal(errno, EIO);
	assert_int_equal(fd_read_all(-1, bytes, 1, 0), -1);
	assert_int_equal(fd_write_all(-1, bytes, 1, 0), -1);
	fclose(file);
}

/* Cut to PATH_MAX - 1 bytes, this path would be the root folder. */
static void a_path_that_is_too_long_names_no_file(void **state)
{
	(void)state;
	char slashes[PATH_MAX] = "";
	memset(slashes, '/', sizeof slashes - 1);
	assert_int_equal(access(path_format("%s", slashes).s, F_OK), 0);
	assert_int_equal(access(path_format("%s%s", slashes, "tmp").s, F_OK), -1);
	assert_int_equal(errno, ENAMETOOLONG);
	assert_true(S_ISDIR(path_stat("%s", slashes).st_mode));
	assert_int_equal(path_stat("%s%s", slashes, "tmp").st_mode, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(in_pieces),
		cmocka_unit_test(at_an_offset),
		cmocka_unit_test(a_path_that_is_too_long_names_no_file),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
