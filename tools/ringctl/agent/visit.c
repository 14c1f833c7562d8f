/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `ringctl visit`: the parts of a live migration, which `ringctl drain`, the services and the other node call. */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/num.h"
#include "base/option.h"
#include "base/program.h"
#include "drives.h"
#include "lender.h"
#include "migrate.h"
#include "plan/guest/guest_end.h"
#include "power.h"
#include "ringctl/commands.h"
#include "settle.h"
#include "sys/run.h"
#include "tpm.h"

static const char help[] =
	"usage: ringctl visit ACTION VOLUME [WORD...]\n\n"
	"The parts of a live migration. People use 'ringctl drain' and 'ringctl home'.\n\n"
	"On the node that has the volume:\n"
	"  go NODE GUEST...      these guests go ahead to NODE; the first that cannot ends it\n"
	"  try NODE GUEST...     the same, but a guest that cannot go stays, and a line says why\n"
	"  back NODE GUEST...    they come back from NODE\n"
	"  lend                  exports their disks (a service)\n"
	"On the node that they visit:\n"
	"  serve                 leads their requests to that export, or to the volume (a service)\n"
	"  turn                  the volume is here now\n"
	"  there GUEST           ends with 0 if it runs here, 1: it is not here, 2: it is migrating, 3: it is paused\n"
	"  halt GUEST [SECONDS]  shuts it down\n"
	"  leave NODE GUEST      it migrates back to NODE\n"
	"  permit GUEST          once it has arrived: puts its files back into its AppArmor profile\n"
	"  tpm-in GUEST          takes the state of its TPM from standard input\n"
	"  tpm-out GUEST         prints that state\n\n"
	"  --root FOLDER         read a captured tree\n";

/* Each returns the exit status; -1: see the report. */

static int go(const struct place *place, char **words)
{
	return migrate_go(place, words[0], words + 1, true);
}

static int try(const struct place *place, char **words)
{
	return migrate_go(place, words[0], words + 1, false);
}

static int back(const struct place *place, char **words)
{
	return migrate_back(place, words[0], words + 1);
}

/* The state of the visitors' TPMs comes to the volume for as long as their disks are exported. */
static int lend(const struct place *place, char **words)
{
	(void)words;
	if (run_fork_bound(SIGTERM) == 0)
		tpm_mirror(place);
	return lender_lend(place);
}

static int serve(const struct place *place, char **words)
{
	(void)words;
	return lender_serve(place);
}

static int turn(const struct place *place, char **words)
{
	(void)words;
	lender_turn(place);
	return 0;
}

static int there(const struct place *place, char **words)
{
	return (int)settle_copy(place, words[0]);
}

static int halt(const struct place *place, char **words)
{
	uint64_t seconds = GUEST_SHUTDOWN_SECONDS;
	if (words[1] && !num_parse(words[1], 1, GUEST_SHUTDOWN_SECONDS_MAX, &seconds))
		return option_wrong("'%s' is not a number of seconds up to %d", words[1], GUEST_SHUTDOWN_SECONDS_MAX);
	if (power_shut_down(place, words[0], (double)seconds))
		return 0;
	puts(guest_mishap_word(GUEST_UNPLUGGED));
	return power_cut(place, words[0]);
}

static int leave(const struct place *place, char **words)
{
	return migrate_leave(place, words[0], words[1]);
}

static int permit(const struct place *place, char **words)
{
	return drives_permit(words[0], place->report);
}

static int tpm_in(const struct place *place, char **words)
{
	return tpm_receive(place, words[0]);
}

static int tpm_out(const struct place *place, char **words)
{
	return tpm_print(place, words[0]);
}

static const struct action {
	const char *name;
	int (*call)(const struct place *place, char **words);
	int least, most; /* words behind the volume */
} actions[] = {
	{"go", go, 1, INT_MAX}, {"try", try, 1, INT_MAX}, {"back", back, 1, INT_MAX}, {"lend", lend, 0, 0},
	{"serve", serve, 0, 0}, {"turn", turn, 0, 0},	  {"there", there, 1, 1},     {"halt", halt, 1, 2},
	{"leave", leave, 2, 2}, {"permit", permit, 1, 1}, {"tpm-in", tpm_in, 1, 1},   {"tpm-out", tpm_out, 1, 1},
};

struct wish {
	const struct action *action;
	char **words; /* the volume, and the others */
};

static const char *take_words(void *to, int count, char **words)
{
	if (count < 2)
		return "give the action and the volume";
	for (int i = 2; i < count; i++)
		if (!*words[i] || strchr(words[i], '/') || strchr(".-", *words[i]))
			return option_flaw("'%s' is not a name", words[i]);
	for (const struct action *a = actions; a < actions + sizeof actions / sizeof *actions; a++)
		if (strcmp(a->name, words[0]) == 0) {
			*(struct wish *)to = (struct wish){a, words + 1};
			return count - 2 < a->least || count - 2 > a->most ? "the number of words is wrong" : NULL;
		}
	return option_flaw(OPTION_NO_SUBCOMMAND, words[0]);
}

int cmd_visit(int argc, char **argv)
{
	struct report report = REPORT_NULL;
	struct place place;
	struct wish wish;
	const char *root = "";
	const struct option_row rows[] = {{"root", .text = &root}, {0}};
	int status = option_read(&(struct option_line){help, rows, NULL, take_words}, &wish, argc, argv);
	if (status >= 0)
		return status;
	if (strcmp(wish.action->name, "lend") != 0 && strcmp(wish.action->name, "serve") != 0)
		program_outlive_reader();
	/* Not EXIT_UNWELL, which would say that a guest is not here. */
	status = place_init(&place, root, wish.words[0], &report) < 0 ? EXIT_USAGE
								      : wish.action->call(&place, wish.words + 1);
	report_print(&report, stderr, false);
	report_free(&report);
	return status < 0 ? EXIT_UNWELL : status;
}
