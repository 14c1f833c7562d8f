/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * `ringctl backup`: has one node after the other store the guests of the volumes that are in use on its neighbour. So
 * only one volume at a time is without its mirror, and they do not share the way to the repository.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/option.h"
#include "half.h"
#include "plan/profile/profile_values.h"
#include "repository.h"
#include "restic.h"
#include "ringctl/commands.h"
#include "ringctl/look/gather.h"
#include "ringctl/node_run.h"
#include "store.h"
#include "sys/await.h"
#include "sys/probe_ha.h"

#define BUSY 600 /* seconds that Pacemaker may take to answer at night */

/* --- now ------------------------------------------------------------------------------------ */

static void pass_on(void *unused, const char *bytes, size_t length)
{
	(void)unused;
	fwrite(bytes, 1, length, stdout);
	fflush(stdout);
}

static void store_volume(const struct health_facts *facts, const struct self *self, int number, struct report *report)
{
	const struct cluster_volume *volume = &self->cluster.volume[number - 1];
	int used = facts->ha.volume[number - 1].mounted, reader = used == volume->home ? volume->standby : volume->home;
	if (!used) {
		report_error(report, volume->name, "is not in use, so its guests are not stored");
		return;
	}
	printf("%s: %s reads its replica\n", volume->name, self->cluster.node[reader - 1].name);
	fflush(stdout);
	struct run r = {.argv = RUN_ARGV("ringctl", "backup", "half", volume->name),
			.seconds = 24 * 3600,
			.heard = pass_on,
			.stop = &await_cancelled};
	if (node_run(self, reader, &r) < 0) {
		fputs(r.errors, stderr);
		report_error(report, volume->name, "not everything was stored");
	}
	run_free(&r);
}

static void store_all(const struct self *self, struct report *report)
{
	struct health_facts facts;
	health_facts_init(&facts, &self->cluster, self->node);
	gather_cluster(&facts, "");
	if (!facts.pacemaker)
		report_error(report, NULL, "Pacemaker does not answer here; try the command on another node");
	for (int v = 1; v <= self->cluster.n && facts.pacemaker && !await_cancelled; v++)
		store_volume(&facts, self, v, report);
	ha_facts_free(&facts.ha);
}

/* One does it for all. Pacemaker may be too busy to answer, just when a node joins. */
static bool is_first(const struct self *self)
{
	struct health_facts facts;
	int first = 0;
	for (struct await wait = await_begin(BUSY, 5); !await_cancelled;) {
		health_facts_init(&facts, &self->cluster, self->node);
		gather_cluster(&facts, "");
		first = health_first_node(&facts);
		ha_facts_free(&facts.ha);
		if (first || !await_more(&wait))
			break;
	}
	return first == self->node;
}

/* A night without its USB disk is no failure. `ringctl status` complains if there are too many. */
static bool is_due(const struct self *self)
{
	const char *label = backup_label(self->profile.backup_to);
	if (!is_first(self))
		return false;
	if (!label || restic_find_disk(self, label))
		return true;
	printf("no backup this night: no node has the disk %s\n", label);
	return false;
}

static void now(const struct self *self, bool nightly, struct report *report)
{
	restic_catch_signals();
	if ((nightly && !is_due(self)) || restic_begin(self, "", report) < 0 || restic_need_repository(report) < 0 ||
	    repository_claim(self, report) < 0)
		return;
	store_all(self, report);
	if (nightly && !await_cancelled)
		repository_tend(self, report);
}

/* --- the command ---------------------------------------------------------------------------- */

static const char help[] = "usage: ringctl backup now | verify | status | list [GUEST] | take-over\n\n"
			   "Guests are stored every night as [backup] in the profile says. ringctl status\n"
			   "shows when each was stored last; ringctl restore brings one back.\n\n"
			   "  now     store all guests now; Ctrl-C ends that\n"
			   "  list    show all backups, or those of one guest\n"
			   "  status  show where backups go, when the last ones were made, and whether\n"
			   "          they were whole\n"
			   "  restic  run restic on the repository, with the words that follow\n"
			   "  verify  read a part of the backups and one whole guest back, and compare\n"
			   "          them; this also happens once a week\n"
			   "  take-over  back up to a repository that another installation has owned, as\n"
			   "          after a total loss; that one can only read from then on\n\n"
			   "  --json         for list and status: print JSON\n"
			   "  --root FOLDER  use a captured tree instead of this machine\n\n"
			   "Exit status: 0 done, 1 not everything was done, 2 wrong usage, 3 trouble.\n";

static void verify(const struct self *self, struct report *report)
{
	restic_catch_signals();
	if (restic_begin(self, "", report) == 0)
		repository_verify(self, report);
}

static void show(const struct self *self, const char *root, bool json, struct report *report)
{
	if (self->profile.backup_to)
		repository_show(self, root, json);
	else
		restic_begin(self, root, report); /* says that there is none */
}

/* The words with their number of arguments. Services and other nodes use those that the help does not name. */
enum word { NOW, NIGHTLY, VERIFY, STATUS, LIST, HALF, FREEZE, PASSWORD, TAKE_OVER, WORDS };
static const struct {
	const char *name;
	int least, most;
	bool root; /* takes --root and --json */
} words[WORDS] = {
	{"now", 0, 0, false},	 {"nightly", 0, 0, false},  {"verify", 0, 0, false},
	{"status", 0, 0, true},	 {"list", 0, 1, true},	    {"half", 1, 1, false},
	{"freeze", 1, 1, false}, {"password", 0, 0, false}, {"take-over", 0, 0, false},
};

/* argument: what follows the word; NULL: nothing. -1: go on; else the exit status. */
static int parse(enum word *word, const char **argument, const char **root, bool *json, int argc, char **argv)
{
	struct option_words given = {.most = 2, .needs = {"the subcommand"}};
	const struct option_row rows[] = {{"root", .text = root}, {"json", .flag = json}, {0}};
	int status = option_read_words(help, rows, &given, argc, argv);
	if (status >= 0)
		return status;
	while (*word < WORDS && strcmp(given.word[0], words[*word].name) != 0)
		++*word;
	*argument = given.word[1];
	if (*word == WORDS)
		return option_wrong(OPTION_NO_SUBCOMMAND, given.word[0]);
	if (*argument && !words[*word].most)
		return option_wrong(OPTION_UNEXPECTED, *argument);
	if (!*argument && words[*word].least)
		return option_wrong("the volume is missing");
	if (*json && !words[*word].root)
		return option_wrong("--json is only for status and list");
	return *root && !words[*word].root ? option_wrong("--root is only for status and list") : -1;
}

static int act(const struct self *self, enum word word, const char *argument, const char *root, bool json,
	       struct report *report)
{
	switch (word) {
	case HALF:
		return store_half(self, argument);
	case FREEZE:
		return half_freeze(self, argument);
	case LIST:
		if (restic_begin(self, root, report) == 0)
			repository_list(self, argument, json, report);
		break;
	case STATUS:
		show(self, root, json, report);
		break;
	case TAKE_OVER:
		repository_take_over(self, report);
		break;
	case PASSWORD:
		repository_password(self, report);
		break;
	case VERIFY:
		verify(self, report);
		break;
	default:
		now(self, word == NIGHTLY, report);
	}
	return EXIT_FINE;
}

int cmd_backup(int argc, char **argv)
{
	if (argc > 1 && strcmp(argv[1], "restic") == 0)
		return restic_by_hand(argc - 2, argv + 2);
	struct self self;
	struct report report = REPORT_NULL;
	const char *argument = NULL, *root = NULL;
	enum word word = 0;
	bool json = false;
	int status = parse(&word, &argument, &root, &json, argc, argv);
	if (status >= 0)
		return status;
	root = root ? root : "";
	if (self_load_or_say(&self, root) < 0)
		return EXIT_TROUBLE;
	int result = act(&self, word, argument, root, json, &report);
	report_print(&report, stderr, false);
	result = report.errors || await_cancelled ? EXIT_UNWELL : result;
	report_free(&report);
	self_free(&self);
	return result;
}
