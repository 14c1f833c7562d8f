/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_ROW_H
#define RINGCTL_ROW_H

/*
 * Each subcommand of ringctl is one row. Its parsing, help, completion, section of the manual page, audit and guest
 * lock follow from that.
 */

#include "base/text.h"
#include "ringctl/guest/guest_args.h"

struct row_option {
	const char *name;
	const char *value;	   /* "SIZE", or choices such as "on|off"; NULL: it has none */
	const char *help;	   /* NULL: only programs use it */
	unsigned min, max;	   /* of a number */
	int since;		   /* 4: added in 0.4.0. An abbreviation that also fits an older option means that */
	bool read_only;		   /* with it the command changes nothing */
	enum guest_operation lock; /* in place of the row's */
};

enum row_group { GROUP_INTERNAL, GROUP_STATE, GROUP_GUESTS, GROUP_BACKUPS, GROUP_NODES, ROW_GROUPS };

struct row {
	const char *command;
	const char *name;  /* of its subcommand, or of several: "start|stop"; NULL: it has none */
	const char *words; /* its arguments: "GUEST on|off", "[NODE]", "FILE..." */
	enum row_group group;
	call_handler *run;
	guest_handler *guest;	   /* in place of run: is called on the node that has the guest's volume */
	enum guest_operation lock; /* which that guest is locked for meanwhile */
	bool is_default;	   /* the subcommand may be left out */
	bool read_only;		   /* all others are audited */
	bool verbatim;		   /* its words are for another program */
	const char *purpose;	   /* a short line */
	const char *more;	   /* NULL, or paragraphs */
	const char *example;	   /* what follows the subcommand; NULL: nothing */
	const struct row_option *options;
};

/* clang-format off */
#define OPTIONS(...) .options = (const struct row_option[]){__VA_ARGS__, {0}}
#define JSON {"json", .help = "print JSON"}
#define ROOT {"root", .value = "FOLDER"}
/* clang-format on */

extern const struct row rows_guest[];

/* The first row for NULL, and NULL after the last. */
const struct row *row_next(const struct row *row);
#define FOR_EACH_ROW(row) for (const struct row *row = row_next(NULL); row; row = row_next(row))
#define FOR_EACH_OPTION(option, row)                                                                                   \
	for (const struct row_option *option = (row)->options; option && option->name; option++)

/* --- parse.c --- */

struct parsed {
	const struct row *row;
	struct call call;
	enum guest_operation lock;
	bool audited;
};

/* typed: what follows "ringctl". NULL: there is no such row. *at: the subcommand's index; 0: none was typed. */
const struct row *row_find(char *const *typed, int *at);
/* The word is an option of that command, and the next one is its value. */
bool row_value_follows(const char *command, const char *word);
/* -1: go on; else help or an error was printed, and this is the exit status. */
int row_parse(struct parsed *parsed, char **typed);
void parsed_free(struct parsed *parsed);

/* --- help.c; the texts are to be freed --- */

char *help_overview(const char *command); /* NULL: all commands */
char *help_row(const struct row *row);
call_handler cmd_complete, cmd_manual;

#endif
