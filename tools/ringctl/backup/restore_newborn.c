/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * After a total loss: newborn volumes get their guests back from the backup, without a person. ringctl care starts this
 * on the node that has such a volume in use, so all nodes do it at once. It goes on until all guests are there, through
 * restarts, fail-overs, and a repository that is reachable only later.
 */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "plan/backup/backup_names.h"
#include "plan/ha/ha_names.h"
#include "repository.h"
#include "restic.h"
#include "restore.h"
#include "ringctl/commands.h"
#include "ringctl/guest/guest_args.h"
#include "ringctl/guest/guest_pacemaker.h"
#include "sys/await.h"
#include "sys/pacemaker.h"
#include "sys/publish.h"

/* Seconds between two attempts; each pause is twice as long as the one before. */
#define PAUSE 30
#define PAUSE_MAX 600
#define FAILURES 3 /* after so many attempts the cluster is not healthy: a network may come late */

struct newborn {
	struct guest_site site;
	struct snapshots snapshots;
	struct report report;
	unsigned failures; /* attempts in a row that did not bring everything */
	char *said;	   /* the last error in the journal */
};

/* For `ringctl status` on all nodes. NULL: nothing is going on. */
static void tell(const struct newborn *n, const char *clause)
{
	struct report ignored = REPORT_NULL; /* it is told again soon */
	ha_transient_attribute(guest_site_node(&n->site), HA_ATTR_RESTORE, clause, &ignored);
	report_free(&ignored);
}

static void tell_progress(const struct newborn *n, const char *volume, size_t there, size_t count)
{
	char *clause = xasprintf("%s gets its guests back from the backup: %zu of %zu are there", volume, there, count);
	tell(n, clause);
	free(clause);
}

static char *mark_of(const struct newborn *n, int volume)
{
	return xasprintf("%s" RESTORE_MARKED, n->site.root, guest_site_volume_name(&n->site, volume));
}

/* The volume is in use here, and waits for its guests. */
static bool is_newborn(const struct newborn *n, int volume)
{
	char *mark = mark_of(n, volume);
	bool newborn = n->site.here[volume] && access(mark, F_OK) == 0;
	free(mark);
	return newborn;
}

/* The first one; 0: none is left. */
static int find(const struct newborn *n)
{
	for (int v = 1; v <= n->site.self.cluster.n; v++)
		if (is_newborn(n, v))
			return v;
	return 0;
}

/* A new cluster does not know yet that the guest has a backup, nor from when. */
static void tell_stored(const struct newborn *n, const struct snapshot *snapshot)
{
	struct report ignored = REPORT_NULL; /* the next backup tells it */
	repository_note(guest_site_node(&n->site), snapshot->guest, snapshot->time, &ignored);
	report_free(&ignored);
}

/* Pacemaker may still know a guest whose volume was lost with both its halves. */
static int bring(struct newborn *n, int volume, const struct snapshot *snapshot)
{
	const char *name = snapshot->guest;
	char known[4] = "";
	if (guest_site_has(&n->site, volume, name))
		return 0;
	if (guest_resource_volume(name, known, &n->report) < 0)
		return -1;
	if (*known && strcmp(known, guest_site_volume_name(&n->site, volume)) != 0)
		return 0;
	if (restore_one(&n->site, volume, snapshot, name, &n->report) < 0)
		return -1;
	tell_stored(n, snapshot);
	printf("%s is back on %s\n", name, guest_site_volume_name(&n->site, volume));
	fflush(stdout);
	return 0;
}

static int forget_mark(struct newborn *n, int volume)
{
	char *mark = mark_of(n, volume);
	int result = unlink(mark) == 0 ? sync_folder_of(mark) : report_error(&n->report, mark, "cannot be removed");
	free(mark);
	return result;
}

static int fill(struct newborn *n, int volume)
{
	const struct cluster *cluster = &n->site.self.cluster;
	const struct profile_list *first = &cluster->profile->restore_first;
	const struct snapshot **list = xcalloc(n->snapshots.count + 1, sizeof *list);
	const char *name = guest_site_volume_name(&n->site, volume);
	size_t count = snapshots_return(&n->snapshots, volume, cluster->n, first->items, first->count, list), there = 0;
	for (size_t i = 0; i < count && !await_cancelled; i++) {
		tell_progress(n, name, there, count);
		there += bring(n, volume, list[i]) == 0;
	}
	free(list);
	if (there < count)
		return -1;
	printf("%s has all its guests from the backup: %zu\n", name, count);
	return forget_mark(n, volume);
}

/* 0; 1: there is no repository yet; -1: see the report. */
static int attempt(struct newborn *n)
{
	int result = restic_begin(&n->site.self, n->site.root, &n->report);
	if (result == 0)
		result = restic_snapshots(&n->snapshots, n->site.self.profile.name, &n->report);
	for (int v = 1; v <= n->site.self.cluster.n && !await_cancelled && result == 0; v++)
		if (is_newborn(n, v) && fill(n, v) < 0)
			result = -1;
	snapshots_free(&n->snapshots);
	return result;
}

/* The first error, on one line. */
static char *reason(const struct report *report)
{
	const struct message *m = report->count ? &report->messages[0] : NULL;
	char *text = m ? xasprintf("%s%s%s", m->where ? m->where : "", m->where ? ": " : "", m->text)
		       : xstrdup("interrupted");
	for (char *c = text; *c; c++)
		*c = (unsigned char)*c < ' ' ? ' ' : *c;
	return text;
}

/* Tells the cluster each time, and the journal once. */
static void complain(struct newborn *n, int volume, bool no_repository)
{
	char *why = reason(&n->report), *name = xstrdup(guest_site_volume_name(&n->site, volume));
	char *clause = no_repository
			       ? xasprintf("%s waits for a backup to get its guests from, but there is no "
					   "repository yet; the first backup ends that",
					   name)
			       : xasprintf("%s%s cannot get all its guests back from the backup: %s",
					   n->failures < FAILURES ? "" : (char[]){HA_RESTORE_STUCK, '\0'}, name, why);
	tell(n, clause);
	if (!n->said || strcmp(n->said, why) != 0)
		report_print(&n->report, stderr, false);
	free(n->said);
	n->said = why;
	free(clause);
	free(name);
}

static void pause_between(unsigned failures)
{
	unsigned seconds = PAUSE;
	for (unsigned i = 1; i < failures && seconds < PAUSE_MAX; i++)
		seconds *= 2;
	struct await wait = await_begin(seconds < PAUSE_MAX ? seconds : PAUSE_MAX, 1);
	while (await_more(&wait))
		;
}

/* Profile and volumes are looked at anew each time. False: nothing is left to do here. */
static bool once(struct newborn *n, const char *root, int *status)
{
	if (guest_site_load(&n->site, root) < 0) {
		*status = EXIT_TROUBLE;
		return false;
	}
	int volume = find(n), result = volume ? attempt(n) : 0;
	n->failures = result == 0 ? 0 : n->failures + 1;
	if (result != 0)
		complain(n, volume, result > 0);
	else
		tell(n, NULL);
	*status = result == 0 ? EXIT_FINE : EXIT_UNWELL;
	report_free(&n->report);
	n->report = (struct report)REPORT_NULL;
	guest_site_free(&n->site);
	return volume != 0;
}

int restore_newborn(const char *root)
{
	struct newborn n = {.report = REPORT_NULL};
	int status;
	restic_catch_signals();
	while (once(&n, root, &status) && !*root && !await_cancelled)
		if (status != EXIT_FINE)
			pause_between(n.failures);
	free(n.said);
	return status;
}
