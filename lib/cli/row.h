/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_ROW_H
#define RINGLET_ROW_H

/*
 * A program's command table. Each command or subcommand is one row, from which its parsing, --help, shell completion
 * and entry in the manual page follow.
 *
 * Long options may follow the arguments; "--" ends them. -h is --help, and -o is --output.
 */

#include "base/option.h"
#include "base/text.h"
#include "cli/call.h"

struct row_value {
	const struct row_option *option;
	const char *text; /* the value that was given for the option */
	const char *next; /* the word after it, or "" */
};

/* Validates an option's value. Returns 0, or what option_wrong() returns. */
typedef int row_check(const struct row_value *value);

struct row_option {
	const char *name;
	const char *value; /* its form: "SIZE", or choices such as "on|off", which only check enforces; NULL: none */
	const char *help;  /* NULL: it is hidden, as only programs use it */
	unsigned min, max; /* of a number; max 0: the value need not be one */
	row_check *check;  /* may be NULL */
	bool read_only;	   /* with it the command changes nothing */
	const void *extra; /* for the program's own use */
};

#define GROUP_INTERNAL 0 /* commands that only programs call; --help and completion hide them */

struct row {
	const char *command;
	const char *name;  /* of its subcommand, or of several: "start|stop"; NULL: it has none */
	const char *words; /* its arguments: "NAME on|off", "[NAME]", "FILE...", or ""; never NULL */
	int group;	   /* the index of its heading in the program's groups */
	call_handler *run;
	const void *extra;   /* for the program's own use */
	bool is_default;     /* the subcommand may be left out, if no argument follows */
	bool read_only;	     /* it changes nothing */
	bool cancellable;    /* SIGINT ends it at any time, and it cleans up */
	bool no_task;	     /* it changes something, but is not listed among the tasks */
	bool verbatim;	     /* its words are for another program, so none is an option */
	const char *usage;   /* NULL, or what is shown in place of words: a line for each way to call it */
	const char *purpose; /* a short line */
	const char *more;    /* NULL, or paragraphs before the options */
	const char *after;   /* NULL, or paragraphs at the end */
	const char *example; /* what follows the subcommand; NULL: nothing */
	const struct row_option *options;
	/* NULL, or a second list after the options. The function gives entry i, or returns false after the last. */
	const char *list_title;
	bool (*list)(size_t i, const char **name, const char **words, const char **help);
};

struct cli {
	const char *name;
	const char *manual;	     /* its page: "ringlet(1)" */
	const char *groups[6];	     /* the headings of --help, ending with NULL */
	const struct row *tables[3]; /* ending with NULL; each ends with {0} */
};

/* clang-format off */
#define OPTIONS(...) .options = (const struct row_option[]){__VA_ARGS__, {0}}
#define JSON {"json", .help = "print JSON"}
/* clang-format on */

#define FOR_EACH_ROW(row, program)                                                                                     \
	for (const struct row *const *table = (program)->tables; *table; table++)                                      \
		for (const struct row *row = *table; row->command; row++)
#define FOR_EACH_OPTION(option, row)                                                                                   \
	for (const struct row_option *option = (row)->options; option && option->name; option++)

/* --- parse.c. typed: the words after the program's name, ending with NULL --- */

/*
 * Parses a command line of at least one word (help_answer() takes an empty one) into *call, which always needs
 * call_free(). Returns -1 if the caller is to run call->row->run. Else it has printed help or an error, and returns the
 * exit status. It calls option_begin().
 */
int row_parse(struct call *call, const struct cli *program, char **typed);
/* Finds the row that a line of one word or more names, or NULL. *at: the subcommand's index in typed; 0: none. */
const struct row *row_find(const struct cli *program, char *const *typed, int *at);
/* True if the word is an option of that command, or -o, which takes the next word as its value. */
bool row_value_follows(const struct cli *program, const char *command, const char *word);
/* Refuses a value that is none of the choices in its option's form, such as "on|off". Set it as the option's check. */
row_check row_check_choice;

/* --- help.c --- */

/* Prints the answer to an empty line, help, --help or --version (build). Returns the exit status; -1: none of those. */
int help_answer(const struct cli *program, char *const *typed, const char *build);
/*
 * Returns a list of commands with their purposes, to be freed. command: NULL for the public ones, "--internal" for the
 * others, or a command's name for its subcommands. An unknown name gives "".
 */
char *help_overview(const struct cli *program, const char *command);
/* Returns the text of one command's --help, to be freed. */
char *help_row(const struct cli *program, const struct row *row);
/* Prints all commands in roff, for the section COMMANDS of the manual page. */
void help_manual(const struct cli *program);
/*
 * Prints candidates for the last word of typed, which must exist but may be "", and sets it to NULL. The shell filters
 * them. Returns the form of what belongs there, such as "NAME on|off" or "", so that the program can add its own.
 */
const char *help_complete(const struct cli *program, char **typed);

#endif
