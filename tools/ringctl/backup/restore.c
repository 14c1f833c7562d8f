/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `ringctl restore`: a guest as it was, in its place or beside the one that runs; or all that are lost. */
#include "restore.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/argv.h"
#include "base/option.h"
#include "plan/ha/ha_names.h"
#include "restic.h"
#include "ringctl/commands.h"
#include "ringctl/guest/guest_args.h"
#include "ringctl/guest/guest_away.h"
#include "ringctl/guest/guest_pacemaker.h"
#include "sys/await.h"
#include "sys/backup_notes.h"

struct wish {
	const char *guest, *at, *as, *volume;
	const char *root; /* "": this machine; else a captured tree */
	bool here, all, partial, replace;
	bool off;     /* for another node: the guest starts only by hand */
	bool newborn; /* for ringlet-restore.service, see restore.h */
};

static const char help[] = "usage: ringctl restore GUEST [--at TIME] [--as NAME] [--volume rK] [--partial]\n"
			   "       ringctl restore GUEST [--at TIME] --replace\n"
			   "       ringctl restore --all [--at TIME]\n\n"
			   "Brings a guest back from its last backup. If the guest still exists, give the\n"
			   "copy another name: it lies beside the running one, has its own network\n"
			   "addresses, and starts only by hand. All backups: ringctl backup list.\n\n"
			   "  --at TIME    the last backup up to then: '2026-12-23' or '2026-12-23 01:00'\n"
			   "  --as NAME    restore it under this name\n"
			   "  --volume rK  put it on this volume; default: the one that it was on\n"
			   "  --partial    keep what can be read of a damaged backup, switched off\n"
			   "  --replace    when all is read, shut the guest down, put the backup in its\n"
			   "               place, and start it if it ran; its present disks are deleted\n"
			   "  --all        bring back every guest that has a backup and does not exist,\n"
			   "               unless a person has removed it; names all that it leaves out\n\n"
			   "  --root FOLDER  use a captured tree instead of this machine\n\n"
			   "Exit status: 0 done, 1 failed, and nothing is left behind without --partial,\n"
			   "2 wrong usage, 3 trouble.\n";

/* On the node that has the volume in use. */
static int elsewhere(const struct guest_site *site, int node, const struct wish *wish, const char *guest)
{
	struct argv words = ARGV_NULL;
	argv_add(&words, "ringctl");
	argv_add(&words, "restore");
	argv_add(&words, "%s", guest);
	if (wish->at)
		argv_pair(&words, "--at", "%s", wish->at);
	if (wish->as)
		argv_pair(&words, "--as", "%s", wish->as);
	if (wish->volume && !wish->replace)
		argv_pair(&words, "--volume", "%s", wish->volume);
	if (wish->partial)
		argv_add(&words, "--partial");
	if (wish->replace)
		argv_add(&words, "--replace");
	if (wish->off)
		argv_add(&words, "--off");
	argv_add(&words, "--here");
	int result = guest_away_do(site, node, (const char *const *)words.word);
	argv_free(&words);
	return result == EXIT_FINE ? 0 : -1;
}

/* 0; -1: that was said, or is in the report. */
static int bring(const struct guest_site *site, const struct wish *wish, const struct snapshot *snapshot,
		 struct report *report)
{
	const char *name = wish->as ? wish->as : snapshot->guest;
	char when[SNAPSHOT_TIME_TEXT];
	int volume = guest_volume(site, wish->volume ? wish->volume : snapshot->volume);
	int node = volume ? guest_holder(site, volume, wish->here) : 0;
	if (!node)
		return -1;
	if (node != site->self.node)
		return elsewhere(site, node, wish, snapshot->guest);
	const struct restore_order order = {snapshot, name, volume, wish->off, wish->partial, wish->replace};
	int result = restore_one(site, &order, report);
	if (result < 0)
		return -1;
	printf("%s is %sback as of %s, on %s", name, result ? "only partly " : "",
	       snapshot_time_format(snapshot->time, when), guest_site_volume_name(site, volume));
	if (result)
		printf("; it is switched off, and lacks what is named below");
	else if (wish->as || wish->off)
		printf("%s; to start it, run: ringctl guest start %s", wish->off ? ", switched off as that is old" : "",
		       name);
	printf("\n");
	fflush(stdout);
	return result ? -1 : 0;
}

static int check_name(const char *name, const struct wish *wish, struct report *report)
{
	char volume[4] = "";
	const char *wrong = guest_name_wrong(name);
	if (wrong)
		return report_error(report, name, "%s", wrong);
	if (guest_resource_volume(name, volume, report) < 0)
		return -1;
	if (!*volume)
		return 0;
	return report_error(report, name,
			    "exists on %s and is left as it is; to have the backup beside it, run: ringctl restore %s "
			    "--as %s-old",
			    volume, wish->guest, wish->guest);
}

static int bring_one(const struct guest_site *site, const struct wish *wish, const struct snapshots *snapshots,
		     int64_t at, struct report *report)
{
	const struct snapshot *s = snapshots_pick(snapshots, wish->guest, at);
	if (!s)
		return report_error(report, wish->guest, "has no backup%s%s; to see all, run: ringctl backup list",
				    wish->at ? " of that time or before: " : "", wish->at ? wish->at : "");
	char volume[4] = "";
	struct wish there = *wish;
	there.volume = volume;
	if (wish->replace && guest_resource_volume(wish->guest, volume, report) < 0)
		return -1;
	if (wish->replace && !*volume)
		return report_error(report, wish->guest, "does not exist; leave out --replace");
	if (wish->replace)
		return bring(site, &there, s, report);
	if (check_name(wish->as ? wish->as : wish->guest, wish, report) < 0)
		return -1;
	return bring(site, wish, s, report);
}

void restore_say(const struct guest_site *site, const struct returning *r)
{
	const char *volume = guest_site_volume_name(site, r->volume);
	char when[SNAPSHOT_TIME_TEXT];
	if (r->fate == FATE_BACK)
		printf("%s is back on %s\n", r->guest, volume);
	else if (r->fate == FATE_OLD)
		printf("%s is back on %s, switched off: its last backup is of %s\n", r->guest, volume,
		       snapshot_time_format(r->snapshot->time, when));
	else if (r->fate == FATE_REMOVED)
		printf("%s is left out, as it had been removed; to have it, run: ringctl restore %s\n", r->guest,
		       r->guest);
	else
		printf("%s is left out: the cluster had it, but it has no backup\n", r->guest);
	fflush(stdout);
}

bool restore_note_foreign(const struct repository *r, struct report *report)
{
	return !repository_is_ours(r) && !notes_find(&r->notes, NOTE_FOREIGN, "") &&
	       backup_note_time(r->node, NOTE_FOREIGN, "", time(NULL), report) == 0;
}

/* Each guest that Pacemaker does not know. */
static int bring_all(const struct guest_site *site, const struct wish *wish, const struct snapshots *snapshots,
		     int64_t at, struct report *report)
{
	const struct profile_list *first = &site->self.profile.restore_first;
	struct returning *list;
	size_t count = snapshots_return(snapshots, at, site->self.cluster.n, first->items, first->count, &list);
	int result = 0;
	for (size_t i = 0; i < count && !await_cancelled; i++) {
		struct wish one = {.at = wish->at,
				   .volume = guest_site_volume_name(site, list[i].volume),
				   .here = wish->here,
				   .off = list[i].fate == FATE_OLD};
		char known[4] = "";
		if (guest_resource_volume(list[i].guest, known, report) < 0)
			result = -1;
		else if (!*known && list[i].fate >= FATE_REMOVED)
			restore_say(site, &list[i]);
		else if (!*known && bring(site, &one, list[i].snapshot, report) < 0)
			result = report_error(report, list[i].guest, "is still missing");
	}
	free(list);
	return await_cancelled ? report_error(report, NULL, "interrupted") : result;
}

static int restore(const struct guest_site *site, const struct wish *wish, struct report *report)
{
	struct repository repository;
	int64_t at = wish->at ? snapshot_time(wish->at) : 0;
	if (at < 0)
		return report_error(report, wish->at, "is not a time; write '2026-12-23' or '2026-12-23 01:00'");
	if (restic_begin(&site->self, wish->root, report) < 0)
		return -1;
	int result = repository_look(&repository, &site->self, report);
	if (result == 0 && restore_note_foreign(&repository, report))
		report_warning(report, NULL, "no backups are made: " HA_FOREIGN_BACKUPS);
	if (result == 0)
		result = (wish->all ? bring_all : bring_one)(site, wish, &repository.snapshots, at, report);
	repository_free(&repository);
	return result;
}

/* -1: go on; else the exit status. */
static int parse(struct wish *wish, int argc, char **argv)
{
	const struct option_row rows[] = {
		{"at", .text = &wish->at},
		{"as", .text = &wish->as},
		{"volume", .text = &wish->volume},
		{"here", .flag = &wish->here},
		{"all", .flag = &wish->all},
		{"newborn", .flag = &wish->newborn},
		{"root", .text = &wish->root},
		{"partial", .flag = &wish->partial},
		{"off", .flag = &wish->off},
		{"replace", .flag = &wish->replace},
		{0},
	};
	struct option_words words = {.most = 1};
	*wish = (struct wish){.root = ""};
	int status = option_read_words(help, rows, &words, argc, argv);
	if (status >= 0)
		return status;
	wish->guest = words.word[0];
	wish->all |= wish->newborn;
	if (wish->replace && (wish->all || wish->as || wish->volume || wish->partial))
		return option_wrong("--replace cannot be used with --all, --as, --volume or --partial");
	if (wish->all && (wish->guest || wish->as || wish->volume || wish->partial))
		return option_wrong("--all cannot be used with a guest's name, --as, --volume or --partial");
	return wish->all || wish->guest ? -1 : option_wrong("give the name of a guest, or --all");
}

int cmd_restore(int argc, char **argv)
{
	struct wish wish;
	struct guest_site site;
	struct report report = REPORT_NULL;
	int status = parse(&wish, argc, argv);
	if (status >= 0)
		return status;
	if (wish.newborn)
		return restore_newborn(wish.root);
	if (guest_site_load(&site, wish.root) < 0)
		return EXIT_TROUBLE;
	int result = restore(&site, &wish, &report);
	guest_say(&report);
	guest_site_free(&site);
	return result == 0 ? EXIT_FINE : EXIT_UNWELL;
}
