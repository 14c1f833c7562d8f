/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * `ringctl backup`: has each node store the guests of the volumes that it uses. One volume comes after the other, so
 * they do not share the way to the repository.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/option.h"
#include "plan/profile/profile_values.h"
#include "repository.h"
#include "restic.h"
#include "ringctl/commands.h"
#include "ringctl/look/gather.h"
#include "ringctl/node_run.h"
#include "store.h"
#include "sys/await.h"
#include "sys/backup_job.h"
#include "sys/probe_ha.h"

#define BUSY 600 /* seconds that Pacemaker may take to answer at night */

/* --- now ------------------------------------------------------------------------------------ */

static void pass_on(void *unused, const char *bytes, size_t length)
{
	(void)unused;
	fwrite(bytes, 1, length, stdout);
	fflush(stdout);
}

/* What `ringctl backup now` is to do. */
struct wish {
	const char *guest; /* NULL: all */
	bool plan;
};

/* Returns its exit status, or -1. EXIT_USAGE is the answer of a node that has 0.2.0; errors are printed otherwise. */
static int ask(const struct self *self, int node, const char *const *words)
{
	struct run r = {.argv = words, .seconds = 48 * 3600, .heard = pass_on, .stop = &await_cancelled, .grace = 60};
	fflush(stdout);
	node_run(self, node, &r);
	if (r.status != EXIT_USAGE)
		fputs(r.errors, stderr);
	run_free(&r);
	return r.status;
}

/* Two nodes that both have 0.2.0 still do it their way: the one that does not use the volume reads its replica. */
static void ask_for_volume(const struct self *self, const struct cluster_volume *volume, int used,
			   const struct wish *wish, struct report *report)
{
	int other = cluster_peer(volume, used);
	const char *name = self->cluster.node[used - 1].name;
	printf("%s: on %s\n", volume->name, name);
	int status = ask(self, used,
			 wish->plan ? RUN_ARGV("ringctl", "backup", "store", "--plan", volume->name, wish->guest)
				    : RUN_ARGV("ringctl", "backup", "store", volume->name, wish->guest));
	if (status == EXIT_USAGE && other != self->node && !wish->plan && !wish->guest)
		status = ask(self, other, RUN_ARGV("ringctl", "backup", "half", volume->name));
	if (status == EXIT_USAGE)
		report_error(report, volume->name, "%s has an older release; upgrade it with ringlet apply", name);
	else if (status != EXIT_FINE)
		report_error(report, volume->name, "not everything %s stored", wish->plan ? "would be" : "was");
}

/* 0: there is no such guest. */
static int volume_of(const struct ha_facts *ha, const char *guest)
{
	for (size_t i = 0; i < ha->guests; i++)
		if (strcmp(ha->guest[i].name, guest) == 0)
			return ha->guest[i].volume;
	return 0;
}

/* Hours pass between one volume and the next, so each is looked for when its turn has come. -1: no more. */
static int store_one(const struct self *self, const struct cluster_volume *volume, const struct wish *wish,
		     struct report *report)
{
	struct health_facts facts;
	health_facts_init(&facts, &self->cluster, self->node);
	gather_cluster(&facts, "");
	int used = facts.ha.volume[volume->number - 1].mounted, result = 0;
	int wanted = wish->guest ? volume_of(&facts.ha, wish->guest) : volume->number;
	if (!facts.pacemaker)
		result = report_error(report, NULL, "Pacemaker does not answer here; try the command on another node");
	else if (!wanted)
		result = report_error(report, wish->guest, "there is no such guest; ringctl guest list shows them");
	else if (wanted == volume->number && !used)
		report_error(report, volume->name, "is not in use, so its guests are not stored");
	else if (wanted == volume->number)
		ask_for_volume(self, volume, used, wish, report);
	ha_facts_free(&facts.ha);
	return wish->guest && wanted == volume->number ? -1 : result;
}

static void store_all(const struct self *self, const struct wish *wish, struct report *report)
{
	for (int v = 0; v < self->cluster.n && !await_cancelled; v++)
		if (store_one(self, &self->cluster.volume[v], wish, report) < 0)
			break;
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

static void now(const struct self *self, bool nightly, const struct wish *wish, struct report *report)
{
	restic_catch_signals();
	if ((nightly && !is_due(self)) || restic_begin(self, "", report) < 0 || restic_need_repository(report) < 0 ||
	    repository_claim(self, report) < 0)
		return;
	store_all(self, wish, report);
	if (!report->errors && !await_cancelled && !wish->guest)
		printf("the backup is complete\n");
	if (nightly && !await_cancelled)
		repository_tend(self, report);
}

/* --- for nodes that have 0.2.0 --------------------------------------------------------------- */

/* This node is asked to detach its replica and read it. It asks the volume's other node instead. */
static int for_older_asker(const struct self *self, const struct cluster_volume *volume)
{
	int status = ask(self, cluster_peer(volume, self->node), RUN_ARGV("ringctl", "backup", "store", volume->name));
	return status == EXIT_FINE || status == EXIT_USAGE ? status : EXIT_UNWELL;
}

/* The neighbour is about to detach its replica, and does not if this fails. It would not wait for a whole backup. */
static void for_older_reader(const char *volume, struct report *report)
{
	struct run r = {
		.argv = RUN_ARGV("systemd-run", "--collect", "--nice=10", "ringctl", "backup", "store", volume)};
	if (run(&r) < 0)
		report_error(report, volume, "%s", r.reason);
	else
		report_error(report, volume, "is stored by its own node, in the background; see ringctl backup status");
	run_free(&r);
}

/* --- the command ---------------------------------------------------------------------------- */

static const char help[] = "usage: ringctl backup now [GUEST] | verify | status | list [GUEST] | take-over\n\n"
			   "Guests are stored every night as [backup] in the profile says. ringctl status\n"
			   "shows when each was stored last; ringctl restore brings one back.\n\n"
			   "  now     store all guests now, or one; Ctrl-C ends that\n"
			   "  list    show all backups, or those of one guest\n"
			   "  status  show where backups go, when the last ones were made, and whether\n"
			   "          they were whole\n"
			   "  restic  run restic on the repository, with the words that follow\n"
			   "  verify  read a part of the backups and one whole guest back, and compare\n"
			   "          them; this also happens once a week\n"
			   "  take-over  back up to a repository that another installation has owned, as\n"
			   "          after a total loss; that one can only read from then on\n\n"
			   "  --plan         for now: only say how each guest would be stored\n"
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
enum word { NOW, NIGHTLY, VERIFY, STATUS, LIST, STORE, END, HALF, FREEZE, PASSWORD, TAKE_OVER, TEND, WORDS };
static const struct {
	const char *name;
	int least, most;
	bool root, json, plan; /* takes that option */
} words[WORDS] = {
	[NOW] = {"now", 0, 1, .plan = true},
	[NIGHTLY] = {.name = "nightly"},
	[VERIFY] = {.name = "verify"},
	[STATUS] = {"status", .root = true, .json = true},
	[LIST] = {"list", 0, 1, .root = true, .json = true},
	[STORE] = {"store", 1, 2, .plan = true},
	[END] = {"end", 1, 1, .root = true},
	[HALF] = {.name = "half", .least = 1, .most = 1},
	[FREEZE] = {.name = "freeze", .least = 1, .most = 1},
	[PASSWORD] = {.name = "password"},
	[TAKE_OVER] = {.name = "take-over"},
	[TEND] = {.name = "tend"},
};

struct command {
	enum word word;
	const char *argument[2]; /* NULL: not given */
	const char *root;
	bool json, plan;
};

static const char *take_words(void *to, int count, char **given)
{
	struct command *c = to;
	if (!count)
		return "the subcommand is missing";
	while (c->word < WORDS && strcmp(given[0], words[c->word].name) != 0)
		c->word++;
	if (c->word == WORDS)
		return option_flaw(OPTION_NO_SUBCOMMAND, given[0]);
	if (count - 1 > words[c->word].most)
		return option_flaw(OPTION_UNEXPECTED, given[words[c->word].most + 1]);
	if (count - 1 < words[c->word].least)
		return "the volume is missing";
	for (int i = 1; i < count; i++)
		c->argument[i - 1] = given[i];
	if (c->json && !words[c->word].json)
		return "--json is only for status and list";
	if (c->plan && !words[c->word].plan)
		return "--plan is only for now";
	return *c->root && !words[c->word].root ? "--root is only for status and list" : NULL;
}

/* The subcommands that need an argument begin with a volume. */
static int act(const struct self *self, const struct command *c, struct report *report)
{
	const struct wish wish = {c->argument[0], c->plan};
	const struct cluster_volume *volume = self->cluster.volume, *end = volume + self->cluster.n;
	while (words[c->word].least && strcmp(volume->name, c->argument[0]) != 0)
		if (++volume == end)
			return report_error(report, c->argument[0], "the cluster has no such volume");
	switch (c->word) {
	case STORE:
		return store_volume(volume->number, c->argument[1], c->plan, report);
	case END:
		backup_job_end_volume(c->root, volume->name, report);
		break;
	case HALF:
		return for_older_asker(self, volume);
	case FREEZE:
		for_older_reader(volume->name, report);
		break;
	case LIST:
		if (restic_begin(self, c->root, report) == 0)
			repository_list(self, c->argument[0], c->json, report);
		break;
	case STATUS:
		show(self, c->root, c->json, report);
		break;
	case TEND: /* all that a night does, but store */
		if (restic_begin(self, "", report) == 0 && repository_claim(self, report) == 0)
			repository_tend(self, report);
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
		if (c->plan)
			store_all(self, &wish, report);
		else
			now(self, c->word == NIGHTLY, &wish, report);
	}
	return EXIT_FINE;
}

int cmd_backup(int argc, char **argv)
{
	if (argc > 1 && strcmp(argv[1], "restic") == 0)
		return restic_by_hand(argc - 2, argv + 2);
	struct self self;
	struct report report = REPORT_NULL;
	struct command command = {.root = ""};
	const struct option_row rows[] = {
		{"root", .text = &command.root}, {"json", .flag = &command.json}, {"plan", .flag = &command.plan}, {0}};
	const struct option_line line = {.help = help, .rows = rows, .take_words = take_words};
	int status = option_read(&line, &command, argc, argv);
	if (status >= 0)
		return status;
	if (self_load_or_say(&self, command.root) < 0)
		return EXIT_TROUBLE;
	int result = act(&self, &command, &report);
	report_print(&report, stderr, false);
	result = report.errors || await_cancelled ? EXIT_UNWELL : result;
	report_free(&report);
	self_free(&self);
	return result;
}
