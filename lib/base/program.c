/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "base/program.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/option.h"

static void usage(const struct program *program, FILE *to)
{
	fprintf(to, "usage: %s COMMAND [ARGUMENT...]\n\n", program->name);
	for (size_t i = 0; i < program->count; i++)
		fprintf(to, "  %-9s %s\n", program->commands[i].name, program->commands[i].purpose);
	fprintf(to, "\nFor more, run '%s COMMAND --help' or read the manual page %s.\n", program->name,
		program->manual);
}

/* A reader such as head may stop early; that is no error. Without SIGPIPE only poll() tells. */
static bool reader_has_left(void)
{
	struct pollfd out = {.fd = STDOUT_FILENO};
	return poll(&out, 1, 0) > 0 && out.revents & POLLERR;
}

/*
 * On a full disk the output is cut off, and perhaps only the last flush fails. If standard output was closed from the
 * start, as for programs that the kernel calls, nobody expects any.
 */
int program_finish(const char *name, int status)
{
	if (fcntl(STDOUT_FILENO, F_GETFD) < 0 || (fflush(stdout) == 0 && !ferror(stdout)) || reader_has_left())
		return status;
	fprintf(stderr, "%s: not all of the output could be written; is the disk full?\n", name);
	return status ? status : PROGRAM_TROUBLE;
}

bool program_asks_help(const char *word)
{
	return strcmp(word, "--help") == 0 || strcmp(word, "-h") == 0 || strcmp(word, "help") == 0;
}

static int run(const struct program *program, int argc, char **argv)
{
	if (argc < 2) {
		usage(program, stderr);
		return PROGRAM_USAGE;
	}
	if (program_asks_help(argv[1])) {
		usage(program, stdout);
		return 0;
	}
	if (strcmp(argv[1], "--version") == 0) {
		printf("%s %s\n", program->name, RINGLET_BUILD);
		return 0;
	}
	for (size_t i = 0; i < program->count; i++)
		if (strcmp(argv[1], program->commands[i].name) == 0) {
			option_begin(program->name, argv[1]);
			return program->commands[i].call(argc - 1, argv + 1);
		}
	fprintf(stderr, "%s: there is no command '%s'\n", program->name, argv[1]);
	usage(program, stderr);
	return PROGRAM_USAGE;
}

const char *program_build(void)
{
	return RINGLET_BUILD;
}

int program_run(const struct program *program, int argc, char **argv)
{
	return program_finish(program->name, run(program, argc, argv));
}

void program_outlive_reader(void)
{
	signal(SIGPIPE, SIG_IGN);
}
