/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * After a total loss: newborn volumes get their guests back from the backup, without a person. This is started when
 * such a volume is mounted, so all nodes do it at once. It goes on until all guests are there, through restarts,
 * fail-overs, and a repository that is reachable only later. Until then the cluster is not healthy (NOTE_NEWBORN).
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/date.h"
#include "base/read_file.h"
#include "plan/backup/backup_names.h"
#include "plan/ha/ha_names.h"
#include "repository.h"
#include "restic.h"
#include "restore.h"
#include "ringctl/commands.h"
#include "ringctl/guest/guest_args.h"
#include "ringctl/guest/guest_pacemaker.h"
#include "sys/await.h"
#include "sys/backup_notes.h"
#include "sys/publish.h"

/* Seconds between two attempts; each pause is twice as long as the one before. */
#define PAUSE 30
#define PAUSE_MAX 600
#define FAILURES 3 /* after so many attempts people are told: a network may come late */

struct newborn {
	struct guest_site site;
	struct repository repository;
	struct report report;
	unsigned failures;	   /* attempts in a row that did not bring everything */
	char *said[NODES_MAX + 1]; /* by volume: the last error in the journal */
	bool read[NODES_MAX + 1];  /* by volume: its last attempt could read the repository */
};

/* For `ringctl status` on all nodes. clause NULL: there is nothing to tell any more. 0 or -1. */
static int tell(struct newborn *n, const char *kind, int volume, const char *clause)
{
	char *line = clause ? xstrndup(clause, utf8_cut(clause, sizeof(struct note){0}.value - 1)) : NULL;
	for (char *c = line; c && *c; c++)
		*c = (unsigned char)*c < ' ' ? ' ' : *c;
	int result = backup_note(guest_site_node(&n->site), kind, guest_site_volume_name(&n->site, volume), line,
				 &n->report);
	free(line);
	return result;
}

/* By mail or hook, if the profile has [alarm]. */
static void alert(const struct newborn *n, const char *text)
{
	if (!*n->site.root)
		backup_alarm(text);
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

/* --- one volume ----------------------------------------------------------------------------- */

/*
 * Pacemaker may still know a guest whose volume was lost with both its halves. If the guest had moved there since its
 * backup, that volume is restored without it, and Pacemaker forgets it only then.
 */
static int is_there(struct newborn *n, const struct returning *r)
{
	char known[4] = "";
	if (guest_site_has(&n->site, r->volume, r->guest))
		return 1;
	if (guest_resource_volume(r->guest, known, &n->report) < 0)
		return -1;
	if (!*known || strcmp(known, guest_site_volume_name(&n->site, r->volume)) == 0)
		return 0;
	if (r->fate < FATE_REMOVED && notes_find(&n->repository.notes, NOTE_NEWBORN, known))
		return report_error(&n->report, r->guest, "may be on %s, which is not restored yet", known);
	return 1;
}

/* 0: it is there now, or cannot come; -1: see the report. */
static int bring(struct newborn *n, const struct returning *r, struct text *news)
{
	const struct restore_order order = {r->snapshot, r->guest, r->volume, .off = r->fate != FATE_BACK,
					    .ours = r->snapshot && n->repository.ours[r->snapshot->copy]};
	int there = is_there(n, r);
	if (there < 0 || (!there && r->fate < FATE_REMOVED && restore_one(&n->site, &order, &n->report) < 0))
		return -1;
	if (!there)
		restore_say(&n->site, r);
	if (r->fate == FATE_OLD && guest_site_has(&n->site, r->volume, r->guest))
		text_add(news, ", %s is switched off as its backup is old", r->guest);
	if (r->fate == FATE_STOPPED && guest_site_has(&n->site, r->volume, r->guest))
		text_add(news, ", %s is switched off as it was", r->guest);
	if (r->fate == FATE_LOST && !there)
		text_add(news, ", %s has no backup", r->guest);
	return 0;
}

/* A volume that is stuck at a guest stays so while it is tried again. One that waited for the repository does not. */
static void tell_missing(struct newborn *n, int volume, const struct returning *list, size_t count)
{
	struct text missing = TEXT_NULL;
	for (size_t i = 0; i < count; i++)
		if (list[i].volume == volume && list[i].fate < FATE_REMOVED &&
		    !guest_site_has(&n->site, volume, list[i].guest))
			text_add(&missing, "%s%s", missing.length ? ", " : "", list[i].guest);
	if (missing.length && (n->failures < FAILURES || !n->read[volume])) {
		char *clause = xasprintf("%s gets its guests back from the backup; still missing: %s",
					 guest_site_volume_name(&n->site, volume), missing.s);
		tell(n, NOTE_NEWBORN, volume, clause);
		free(clause);
	}
	text_free(&missing);
}

static int tell_news(struct newborn *n, int volume, const char *news)
{
	char *clause = xasprintf("%lld %s is back from the backup, but%s", (long long)time(NULL),
				 guest_site_volume_name(&n->site, volume), news + 1);
	int result = tell(n, NOTE_RESTORED, volume, clause);
	alert(n, strchr(clause, ' ') + 1);
	free(clause);
	return result;
}

/* The first destination may come back with newer backups, so people have to know how old these are. */
static void add_copies(struct text *news, int volume, const struct returning *list, size_t count)
{
	char when[SNAPSHOT_TIME_TEXT];
	int64_t oldest = INT64_MAX;
	for (const struct returning *r = list; r < list + count; r++)
		if (r->volume == volume && r->fate < FATE_REMOVED && r->snapshot->copy && r->snapshot->time < oldest)
			oldest = r->snapshot->time;
	if (oldest < INT64_MAX)
		text_add(news, ", from the second destination, as of %s", snapshot_time_format(oldest, when));
}

/* Pacemaker has to know exactly the guests of the volume before the cluster may be healthy. */
static int finish(struct newborn *n, int volume, const char *news)
{
	char *mark = mark_of(n, volume);
	int result = guest_site_reconcile(&n->site, &n->report);
	if (result == 0 && news)
		result = tell_news(n, volume, news);
	if (result == 0 && (unlink(mark) < 0 || sync_folder_of(mark) < 0))
		result = report_error(&n->report, mark, "cannot be removed");
	if (result == 0)
		tell(n, NOTE_NEWBORN, volume, NULL); /* or else ringctl care does */
	free(mark);
	return result;
}

/* No later backup counts. 0: all do; -1: see the report. */
static int64_t wanted_time(struct newborn *n)
{
	size_t length;
	char *path = xasprintf("%s" RESTORE_WISH, n->site.root), *chosen = read_file(path, &length, 4096);
	if (chosen)
		chosen[strcspn(chosen, "\n")] = '\0';
	const char *date = chosen && *chosen ? chosen : n->site.self.profile.restore_date;
	const int64_t at = date && strcmp(date, "latest") != 0 ? date_parse(date) : 0;
	if (at < 0)
		report_error(&n->report, path, "'%.40s' is not a date; write one such as 2026-12-23, or latest", date);
	free(chosen);
	free(path);
	return at;
}

static int fill(struct newborn *n, int volume)
{
	const int64_t at = wanted_time(n);
	if (at < 0)
		return -1;
	const struct cluster *cluster = &n->site.self.cluster;
	const struct profile_list *first = &cluster->profile->restore_first;
	struct returning *list;
	struct text news = TEXT_NULL;
	bool lost = false;
	size_t count = snapshots_return(&n->repository.snapshots, at, cluster->n, first->items, first->count, &list),
	       back = 0;
	int result = guest_site_reconcile(&n->site, &n->report);
	add_copies(&news, volume, list, count);
	for (size_t i = 0; i < count && !await_cancelled; i++) {
		if (list[i].volume != volume)
			continue;
		if (list[i].fate < FATE_REMOVED) {
			tell_missing(n, volume, list, count);
			back++;
		}
		lost |= list[i].fate == FATE_LOST && !guest_site_has(&n->site, volume, list[i].guest);
		if (bring(n, &list[i], &news) < 0)
			result = -1;
	}
	result = result < 0 || await_cancelled ? -1 : finish(n, volume, news.s);
	if (result == 0) {
		guest_say(&n->report);
		printf("%s has %s: %zu\n", guest_site_volume_name(&n->site, volume),
		       lost ? "those of its guests that had a backup" : "all its guests from the backup", back);
	}
	text_free(&news);
	free(list);
	return result;
}

/* --- again and again ------------------------------------------------------------------------ */

static char *first_error(const struct report *report)
{
	for (const struct message *m = report->messages; m && m < report->messages + report->count; m++)
		if (m->severity == SEVERITY_ERROR)
			return xasprintf("%s%s%s", m->where ? m->where : "", m->where ? ": " : "", m->text);
	return xstrdup("interrupted");
}

/* Tells the cluster each time, and the journal once. */
static void complain(struct newborn *n, int volume, bool no_repository)
{
	const char *name = guest_site_volume_name(&n->site, volume);
	char *why = first_error(&n->report);
	char *clause = no_repository ? xasprintf("%c%s waits for a backup to get its guests from, but there is no "
						 "repository yet; the first backup ends that",
						 HA_RESTORE_NOTHING, name)
				     : xasprintf("%s%s cannot get all its guests back from the backup: %s",
						 n->failures + 1 < FAILURES ? "" : (char[]){HA_RESTORE_STUCK, '\0'},
						 name, why);
	tell(n, NOTE_NEWBORN, volume, clause);
	if (!n->said[volume] || strcmp(n->said[volume], why) != 0)
		report_print(&n->report, stderr, false);
	free(n->said[volume]);
	n->said[volume] = why;
	free(clause);
}

/* True: the volume has its guests. */
static bool attempt(struct newborn *n, int volume)
{
	bool foreign; /* the first destination has the newer backups, so it gets a second chance */
	int result =
		restore_look(&n->repository, &n->site, n->failures ? FROM_EITHER : FROM_BOTH, &foreign, &n->report);
	if (foreign)
		alert(n, "no backups are made: " HA_FOREIGN_BACKUPS);
	bool read = result == 0;
	if (read)
		result = fill(n, volume);
	n->read[volume] = read;
	if (result != 0)
		complain(n, volume, result > 0);
	fflush(stdout);
	report_free(&n->report);
	n->report = (struct report)REPORT_NULL;
	repository_free(&n->repository);
	return result == 0;
}

/* A bit for each volume that is mounted here and has the mark. */
static uint64_t marks(void)
{
	uint64_t bits = 0;
	for (int v = 1; v <= NODES_MAX; v++) {
		char *mark = xasprintf("/srv/r%d/" RESTORE_MARK, v);
		bits = bits << 1 | (access(mark, F_OK) == 0);
		free(mark);
	}
	return bits;
}

/* The mount of another volume cannot start this service, as it runs already. So that ends the pause. */
static void pause_between(unsigned failures, uint64_t known)
{
	unsigned seconds = PAUSE;
	for (unsigned i = 1; i < failures && seconds < PAUSE_MAX; i++)
		seconds *= 2;
	struct await wait = await_begin(seconds < PAUSE_MAX ? seconds : PAUSE_MAX, 1);
	while (marks() == known && await_more(&wait))
		;
}

/* Profile and volumes are looked at anew each time. False: nothing is left to do here. */
static bool once(struct newborn *n, const char *root, int *status)
{
	bool any = false;
	*status = guest_site_load(&n->site, root) < 0 ? EXIT_TROUBLE : EXIT_FINE;
	if (*status == EXIT_TROUBLE)
		return false;
	for (int v = 1; v <= n->site.self.cluster.n && !await_cancelled; v++) {
		if (!is_newborn(n, v))
			continue;
		any = true;
		if (!attempt(n, v))
			*status = EXIT_UNWELL;
	}
	n->failures = *status == EXIT_FINE ? 0 : n->failures + 1;
	guest_site_free(&n->site);
	return any;
}

int restore_newborn(const char *root)
{
	struct newborn n = {.report = REPORT_NULL};
	int status;
	restic_catch_signals();
	for (uint64_t known = marks(); once(&n, root, &status) && !*root && !await_cancelled; known = marks())
		if (status != EXIT_FINE)
			pause_between(n.failures, known);
	for (int v = 0; v <= NODES_MAX; v++)
		free(n.said[v]);
	return status;
}
