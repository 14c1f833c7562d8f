/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `ringctl restore`: a guest as it was, in its place or beside the one that runs; or all that are lost. */
#include "restore.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/argv.h"
#include "base/option.h"
#include "restic.h"
#include "ringctl/commands.h"
#include "ringctl/guest/guest_args.h"
#include "ringctl/guest/guest_away.h"
#include "ringctl/guest/guest_pacemaker.h"
#include "sys/await.h"

struct wish {
	const char *guest, *at, *as, *volume;
	const char *root; /* "": this machine; else a captured tree */
	bool here, all;
	bool newborn; /* for ringlet-restore.service, see restore.h */
};

static const char help[] = "usage: ringctl restore GUEST [--at TIME] [--as NAME] [--volume rK]\n"
			   "       ringctl restore --all\n\n"
			   "Brings a guest back from its last backup. If the guest still exists, give the\n"
			   "copy another name: it lies beside the running one, has its own network\n"
			   "addresses, and starts only by hand. All backups: ringctl backup list.\n\n"
			   "  --at TIME    the last backup up to then: '2026-12-23' or '2026-12-23 01:00'\n"
			   "  --as NAME    restore it under this name\n"
			   "  --volume rK  put it on this volume; default: the one that it was on\n"
			   "  --all        bring back every guest that has a backup and does not exist\n\n"
			   "  --root FOLDER  use a captured tree instead of this machine\n\n"
			   "Exit status: 0 done, 1 failed, and nothing is left behind, 2 wrong usage,\n"
			   "3 trouble.\n";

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
	if (wish->volume)
		argv_pair(&words, "--volume", "%s", wish->volume);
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
	if (restore_one(site, volume, snapshot, name, report) < 0)
		return -1;
	printf("%s is back as of %s, on %s%s%s\n", name, snapshot_time_format(snapshot->time, when),
	       guest_site_volume_name(site, volume), wish->as ? "; to start it, run: ringctl guest start " : "",
	       wish->as ? name : "");
	fflush(stdout);
	return 0;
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
		     struct report *report)
{
	int64_t at = wish->at ? snapshot_time(wish->at) : 0;
	const struct snapshot *s = snapshots_pick(snapshots, wish->guest, at);
	if (at < 0)
		return report_error(report, wish->at, "is not a time; write '2026-12-23' or '2026-12-23 01:00'");
	if (!s)
		return report_error(report, wish->guest, "has no backup%s%s; to see all, run: ringctl backup list",
				    wish->at ? " of that time or before: " : "", wish->at ? wish->at : "");
	if (check_name(wish->as ? wish->as : wish->guest, wish, report) < 0)
		return -1;
	return bring(site, wish, s, report);
}

/* The newest backup of each guest that Pacemaker does not know. */
static int bring_all(const struct guest_site *site, const struct wish *wish, const struct snapshots *snapshots,
		     struct report *report)
{
	int result = 0;
	for (size_t i = 0; i < snapshots->count && !await_cancelled; i++) {
		const struct snapshot *s = &snapshots->list[i];
		char volume[4] = "";
		if (i + 1 < snapshots->count && strcmp(s[1].guest, s->guest) == 0)
			continue;
		if (guest_resource_volume(s->guest, volume, report) < 0 ||
		    (!*volume && bring(site, wish, s, report) < 0))
			result = -1;
	}
	return result;
}

/* -1: go on; else the exit status. */
static int parse(struct wish *wish, int argc, char **argv)
{
	const struct option_row rows[] = {
		{"at", .text = &wish->at},	   {"as", .text = &wish->as},
		{"volume", .text = &wish->volume}, {"here", .flag = &wish->here},
		{"all", .flag = &wish->all},	   {"newborn", .flag = &wish->newborn},
		{"root", .text = &wish->root},	   {0},
	};
	struct option_words words = {.most = 1};
	*wish = (struct wish){.root = ""};
	int status = option_read_words(help, rows, &words, argc, argv);
	if (status >= 0)
		return status;
	wish->guest = words.word[0];
	wish->all |= wish->newborn;
	if (wish->all && (wish->guest || wish->at || wish->as || wish->volume))
		return option_wrong("--all cannot be used with a guest's name, --at, --as or --volume");
	return wish->all || wish->guest ? -1 : option_wrong("give the name of a guest, or --all");
}

int cmd_restore(int argc, char **argv)
{
	struct wish wish;
	struct guest_site site;
	struct snapshots snapshots = {0};
	struct report report = REPORT_NULL;
	int status = parse(&wish, argc, argv);
	if (status >= 0)
		return status;
	if (wish.newborn)
		return restore_newborn(wish.root);
	if (guest_site_load(&site, wish.root) < 0)
		return EXIT_TROUBLE;
	int result = restic_begin(&site.self, wish.root, &report);
	if (result == 0)
		result = restic_snapshots(&snapshots, site.self.profile.name, &report);
	if (result == 0)
		result = (wish.all ? bring_all : bring_one)(&site, &wish, &snapshots, &report);
	guest_say(&report);
	snapshots_free(&snapshots);
	guest_site_free(&site);
	return result == 0 ? EXIT_FINE : EXIT_UNWELL;
}
