/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_RUN_H
#define RINGLET_RUN_H

/*
 * Every command is run by this one function. It takes an argv, never a shell string, and sets a time limit. Standard
 * input is /dev/null or the given bytes, and the output is captured.
 */

#include <signal.h>
#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

#include "base/report.h"

struct run {
	const char *const *argv;     /* NULL-terminated; argv[0] is looked up in PATH */
	const char *chroot;	     /* NULL: none */
	const char *const *settings; /* NULL, or additions to its environment: "NAME=value", ending with NULL */
	const char *input;	     /* NULL: /dev/null */
	size_t input_length;
	unsigned seconds; /* time limit; 0: 60 */
	bool from_output; /* the limit counts from its last output, not from its start */
	void (*heard)(void *user, const char *bytes,
		      size_t length); /* NULL, or a function that also gets standard output as it comes */
	bool unkept;		      /* only that function gets the output, which may then be of any length */
	void (*heard_errors)(void *user, const char *bytes, size_t length); /* like heard, for standard error */
	void *user;
	const volatile sig_atomic_t *stop; /* NULL, or a flag: when it is not 0, the command is killed */
	void (*tick)(void *user);	   /* NULL, or a function that is called at least twice a second meanwhile */
	unsigned grace;			   /* seconds that it gets after SIGINT, before it is killed; 0: no SIGINT */
	bool abandon; /* once it is killed, its end is not waited for: it may hang in a driver. It stays a zombie */
	int (*prepare)(const struct run *run); /* NULL, or the child's last step; -1 with errno: it does not start */
	const void *context;		       /* for prepare */

	/* results */
	pid_t pid;    /* for tick */
	char *output; /* standard output, NUL-terminated; free with run_free */
	size_t output_length;
	char *errors; /* standard error, likewise */
	char *reason; /* after a return of -1: one line, "mdadm: exit status 1: <last line of its standard error>",
			 "mdadm: killed by signal 9", "mdadm: no answer in 60 s", "mdadm: interrupted" */
	int status;   /* exit status; -1: it did not exit by itself */
};

#define RUN_ENDLESS (~0U) /* as seconds, where somebody else watches the progress */

/* 0: it exited with 0; -1: anything else happened, such as more than 16 MiB of output, and reason says what. */
int run(struct run *run);
void run_free(struct run *run);

/*
 * Runs a command whose output is of no interest. seconds: as in struct run. 0; -1: it failed, and the reason is an
 * error at `where` in the report. Both may be NULL.
 */
int run_checked(const char *const *argv, unsigned seconds, const char *where, struct report *report);
/* Like run_checked(), but returns its standard output, to be freed; NULL: it failed. */
char *run_output(const char *const *argv, unsigned seconds, const char *where, struct report *report);
/* Like those two, with all options of struct run. They free its results, but for the status. */
int run_checked_with(struct run *command, const char *where, struct report *report);
char *run_output_with(struct run *command, const char *where, struct report *report);

/* Prints a command's output as it comes; for heard and heard_errors. */
void run_print(void *unused, const char *bytes, size_t length);

/* The last line that is not blank of its standard error, or else of its output. The caller frees it. */
char *run_last_line(const struct run *run);

/* True if PATH has this program. */
bool run_finds(const char *program);

/* run() for a plain command: RUN_ARGV("mdadm", "--stop", device) */
#define RUN_ARGV(...) ((const char *const[]){__VA_ARGS__, NULL})

#endif
