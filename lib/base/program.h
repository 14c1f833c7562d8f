/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_PROGRAM_H
#define RINGLET_PROGRAM_H

/* A program with several commands, such as `ringlet check`: the first word selects one. */

#include <stdbool.h>
#include <stddef.h>

struct command {
	const char *name;
	int (*call)(int argc, char **argv); /* argv[0] is the command's own name; returns the exit status */
	const char *purpose;		    /* one line */
};

struct program {
	const char *name;
	const char *manual; /* its page: "ringlet(1)" */
	const struct command *commands;
	size_t count;
};

/* The exit statuses of program_run() itself; commands may use the same numbers. */
#define PROGRAM_USAGE 2	  /* there is no such command */
#define PROGRAM_TROUBLE 3 /* the command succeeded, but not all of its output could be written */

/* Calls the command that argv names, or answers --help and --version. Returns the exit status. */
int program_run(const struct program *program, int argc, char **argv);

/* Its parts, for a program with a table of its own. The second checks the output, and returns the exit status. */
bool program_asks_help(const char *word);
int program_finish(const char *name, int status);

/* What --version says: the release, and which commit it was built from. */
const char *program_build(void);

/*
 * For commands that change something: whoever reads what they print may leave early, as head does, and the work is
 * still done to its end. Otherwise SIGPIPE would end it in the middle.
 */
void program_outlive_reader(void);

#endif
