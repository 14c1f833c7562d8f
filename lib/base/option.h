/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_OPTION_H
#define RINGLET_OPTION_H

/*
 * Reads the command lines of all commands of ringlet and ringctl. Long options may be abbreviated and may follow the
 * other words; "--" ends them. A wrong command line gets one line that says what is wrong, and one that points to
 * --help.
 */

#include <stdbool.h>
#include <stdint.h>

#define OPTION_UNKNOWN "unknown option"
#define OPTION_UNEXPECTED "unexpected word '%s'"
#define OPTION_NO_SUBCOMMAND "there is no subcommand '%s'"

/* An option has one of the four pointers; with none, its value is given to take(). --output can also be called -o. */
struct option_row {
	const char *name;
	bool *flag;
	int *choice; /* is set to id; the last of such options counts */
	const char **text;
	unsigned *number, min, max;
	int id;	     /* for take() or choice */
	bool absent; /* this command does not have it, though others with the same rows do */
};

/* What a command accepts, besides --help. The functions fill *to. They return NULL, or say what is wrong. */
struct option_line {
	const char *help;	       /* text of --help; NULL: option_subcommand() has it */
	const struct option_row *rows; /* ends with {0} */
	const char *(*take)(void *to, int id, const char *value);
	const char *(*take_words)(void *to, int count, char **words); /* the words after the options */
};

/* Reads a command line; argv[0] is the command's name. Returns -1 if the command can go on, else the exit status. */
int option_read(const struct option_line *line, void *to, int argc, char **argv);

/* The same for a command that needs no functions of its own. rows NULL: no options. words NULL: no other words. */
struct option_words {
	int most;	      /* at most 2 */
	const char *needs[2]; /* what each word is, if it must be given: "the guest's name" */
	const char *word[2];  /* the result; unchanged if not given */
};
int option_read_words(const char *help, const struct option_row *rows, struct option_words *words, int argc,
		      char **argv);

/* Answers --help, or calls the subcommand that argv[1] names, by default the first. Returns the exit status. */
struct option_subcommand {
	const char *name; /* NULL ends the list */
	int (*call)(int argc, char **argv);
};
int option_subcommand(const char *help, const struct option_subcommand *list, int argc, char **argv);

/* Names the running command for the messages below. */
void option_begin(const char *program, const char *command);

/* For what a command finds wrong itself. Both print the pointer to --help, and return the exit status. */
int option_wrong(const char *format, ...) __attribute__((format(printf, 1, 2)));
int option_point_to_help(void);

/* Formats what take() or take_words() return. Valid until the next call. */
const char *option_flaw(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* For commands that take one path and --json. */
struct option_path {
	const char *path;
	bool json;
};
int option_read_path(struct option_path *to, const char *help, int argc, char **argv) __attribute__((nonnull(1)));
/* take_words() for commands that take more options; to: a struct option_path. */
const char *option_take_path(void *to, int count, char **words);

/* Values that several commands take. They return NULL, or say what is wrong. */
const char *option_number(const char *value, uint64_t min, uint64_t max, unsigned *number, const char *wrong);
const char *option_memory(const char *value, unsigned *mib);
const char *option_disk_size(const char *value, uint64_t *bytes);

#endif
