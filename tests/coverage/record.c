/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The hook of -finstrument-functions. The file RECORD has a byte for each address of the program, which is set when a
 * function there is entered. All processes of the program map that one file. Unlike gcov they write nothing at their
 * end, so nothing is lost by _exit, exec or a signal.
 */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

extern char __executable_start[], etext[];

static char *entered;

__attribute__((constructor, no_instrument_function)) static void map_record(void)
{
	int fd = open(RECORD, O_RDWR);
	if (fd < 0) /* outside of tests/coverage/run */
		return;
	entered = mmap(NULL, etext - __executable_start, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	if (entered == MAP_FAILED) {
		perror(RECORD);
		abort();
	}
	close(fd);
}

__attribute__((no_instrument_function)) void __cyg_profile_func_enter(void *function, void *caller)
{
	(void)caller;
	char *at = function;
	if (entered && at >= __executable_start && at < etext && !entered[at - __executable_start])
		entered[at - __executable_start] = 1;
}
