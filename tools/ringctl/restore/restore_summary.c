/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Says what a recovery has brought back, from when and where, and what is missing or in doubt. Its attempts may run on
 * two nodes and see different backups, so the volume's mark keeps a line for each guest that has arrived.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/date.h"
#include "base/left_out.h"
#include "base/read_file.h"
#include "plan/backup/backup_names.h"
#include "plan/backup/changes.h"
#include "restore.h"
#include "base/fd.h"

static const char *const ordinals[] = {"first", "second"};

struct summary {
	char *arrivals; /* lines of "GUEST TIME DESTINATION", each after a newline; NULL: none */
	int64_t oldest, newest;
	bool from[2];
	bool filling;		     /* a guest's disks are not complete yet */
	struct text missing, doubts; /* clauses, each after ", " */
};

/* A person who gives up removes the mark, so it is never made here. */
void restore_summary_add(const struct guest_site *site, const struct recovery_guest *r, bool copy,
			 struct report *report)
{
	const struct path mark = path_format("%s" RESTORE_MARKED, site->root, guest_site_volume_name(site, r->volume));
	const int fd = open(mark.s, O_WRONLY | O_APPEND | O_DSYNC | O_CLOEXEC);
	if (fd < 0 || dprintf(fd, "\n%s %lld %d", r->guest, (long long)r->backup->time, 1 + copy) < 0)
		report_warning(report, mark.s, "%s", strerror(errno));
	fd_close(fd);
}

static void add_arrival(struct summary *s, const struct recovery_guest *r)
{
	char *start = xasprintf("\n%s ", r->guest);
	long long time = 0;
	int destination = 0;
	for (const char *line = s->arrivals; line && (line = strstr(line, start)); line++)
		sscanf(line, "%*s %lld %d", &time, &destination);
	free(start);
	if (!time)
		return;
	s->oldest = MIN(s->oldest, time);
	s->newest = MAX(s->newest, time);
	s->from[destination == 2] = true;
	if (r->backup && r->backup->time > time)
		text_add(&s->doubts, ", %s has a newer backup of %s", r->guest,
			 date_format(DATE_MINUTE, r->backup->time).s);
	if (r->backup && r->backup->left_out)
		text_add(&s->missing, ", %s " LEFT_OUT_EMPTY, r->guest, left_out_text("", r->backup->left_out).s);
	if (r->fate == FATE_OLD)
		text_add(&s->doubts, ", %s is switched off as its backup is old", r->guest);
	if (r->fate == FATE_STOPPED)
		text_add(&s->doubts, ", %s is switched off as it was", r->guest);
}

static void add_suspicions(struct summary *s, const struct catalog *all, const struct backup *taken, int64_t at)
{
	const struct backup *latest = at ? taken : catalog_pick(all, taken->guest, INT64_MAX);
	const struct backup *unusual = changes_first_unusual(all, taken, taken->time - HOLD_SECONDS);
	if (unusual)
		text_add(&s->missing, ", unusually much of %s had changed after %s", taken->guest,
			 date_format(DATE_MINUTE, unusual[-1].time).s);
	if (latest != taken || catalog_is_ahead(all, taken))
		text_add(&s->doubts, ", %s has a backup with the doubtful date %s", taken->guest,
			 date_format(DATE_MINUTE, latest->time).s);
}

/* A new cluster's second destination is made only after its first night. */
static void add_destinations(struct summary *s, const struct repository *from)
{
	static const char *const faults[] = {[LISTING_DAMAGED] = "has a damaged snapshot that may be newer",
					     [LISTING_ABSENT] = "has no repository",
					     [LISTING_FAILED] = "could not be read and may have newer backups"};
	const bool young = from->ours[0] && !backup_attrs_find(&from->attrs, ATTR_COPIED, "");
	for (int i = 0; i < 2; i++)
		if (from->listing[i] != LISTING_COMPLETE && !(young && from->listing[i] == LISTING_ABSENT))
			text_add(&s->missing, ", the %s destination %s", ordinals[i], faults[from->listing[i]]);
	if (!from->catalog.count && !from->catalog.record.number)
		text_add(&s->missing, ", the repository has no backups of a cluster named %s",
			 from->self->profile.name);
}

static void add_origin(struct text *text, const struct summary *s, const struct guest_site *site)
{
	const struct date_text oldest = date_format(DATE_MINUTE, s->oldest),
			       newest = date_format(DATE_MINUTE, s->newest);
	text_add(text, " is back from the backup%s, as of %s",
		 s->from[0] && s->from[1] ? ", from both destinations" : restore_source(site, s->from[1]), oldest.s);
	if (strcmp(oldest.s, newest.s) != 0)
		text_add(text, " to %s", newest.s);
	if (s->filling)
		text_add(text, ", by a live restore");
}

char *restore_summary(const struct guest_site *site, int volume, const struct repository *from, int64_t at,
		      const struct recovery_guest *list, size_t count)
{
	const char *name = guest_site_volume_name(site, volume);
	struct summary s = {read_file_at(1 << 20, "%s" RESTORE_MARKED, site->root, name), .oldest = INT64_MAX};
	struct text text = TEXT_NULL;
	add_destinations(&s, from);
	if (at)
		text_add(&s.missing, ", backups after %s were left out as asked", date_format(DATE_MINUTE, at).s);
	for (size_t i = 0; i < count; i++) {
		const struct recovery_guest *r = &list[i];
		if (r->volume != volume)
			continue;
		s.filling |= guest_is_filling(site->root, name, r->guest);
		if (r->fate < FATE_REMOVED)
			add_suspicions(&s, &from->catalog, r->backup, at);
		if (guest_site_has(site, volume, r->guest))
			add_arrival(&s, r);
		else if (r->fate == FATE_NONE)
			text_add(&s.missing, ", %s has no backup", r->guest);
		else if (r->fate == FATE_REMOVED && r->backup->time > (at ? at : from->catalog.now) - HOLD_SECONDS)
			text_add(&s.doubts, ", %s had been removed", r->guest); /* perhaps by an intruder */
	}
	if (s.doubts.length)
		text_add(&s.missing, "%s", s.doubts.s);
	if (s.newest || s.missing.length)
		text_add(&text, "%s%s", name, s.newest ? "" : " has got no guest from the backup");
	if (s.newest)
		add_origin(&text, &s, site);
	if (s.missing.length)
		text_add(&text, "%s%s", s.newest ? ", but" : ":", s.missing.s + 1);
	text_free(&s.missing);
	text_free(&s.doubts);
	free(s.arrivals);
	return text.s;
}
