/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Backups with a wrong date or unusual changes. People are told, and such backups displace no good ones meanwhile. */
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <time.h>

#include "base/date.h"
#include "base/text.h"
#include "plan/backup/changes.h"
#include "repository.h"
#include "restic.h"
#include "sys/pacemaker/backup_attrs.h"

/* 0: none is dated in the future. */
static int64_t furthest_ahead(const struct catalog *all)
{
	int64_t time = 0;
	for (size_t i = 0; i < all->count; i++)
		if (catalog_is_ahead(all, &all->list[i]))
			time = MAX(time, all->list[i].time);
	return time;
}

void repository_warn_misdated(const struct catalog *all, const char *guest, struct report *report)
{
	for (size_t i = 0; i < all->count; i++) {
		const struct backup *s = &all->list[i];
		if ((s->misdated || catalog_is_ahead(all, s)) && (!guest || strcmp(guest, s->guest) == 0))
			report_warning(report, s->guest, "its backup %.8s is dated %s, so a clock is or was wrong%s",
				       s->id, date_format(DATE_MINUTE, s->time).s,
				       s->misdated ? "; it does not count as the newest" : "");
	}
}

static void note_unusual(const struct repository *r, const struct backup *last, struct report *report)
{
	const struct catalog *all = &r->catalog;
	const int64_t accepted = backup_attrs_time(&r->attrs, ATTR_ACCEPTED, "");
	const int64_t since = MAX(all->now - HOLD_SECONDS, accepted <= all->now + 3600 ? accepted : 0);
	const struct backup *s = changes_first_unusual(all, last, since);
	if (!s || backup_attrs_time(&r->attrs, ATTR_UNUSUAL, s->guest) > since)
		return;
	char *value =
		xasprintf("%lld %d%% of guest %s changed between its backups of %s and %s, as ransomware would "
			  "cause; no backups expire until %.10s",
			  (long long)s->time, changes_percent(all, s), s->guest, date_format(DATE_MINUTE, s[-1].time).s,
			  date_format(DATE_MINUTE, s->time).s, date_format(DATE_MINUTE, s->time + HOLD_SECONDS).s);
	backup_attrs_set(r->node, ATTR_UNUSUAL, s->guest, value, report);
	free(value);
}

/* The second destination has only some of the backups, so it cannot tell what is usual. */
void repository_flag_suspects(const struct repository *r, struct report *report)
{
	const int64_t ahead = furthest_ahead(&r->catalog);
	if (!ahead)
		backup_attrs_delete(&r->attrs, ATTR_MISDATED, restic_attr_suffix(), report);
	else if (!backup_attrs_find(&r->attrs, ATTR_MISDATED, restic_attr_suffix()))
		backup_attrs_set_time(r->node, ATTR_MISDATED, restic_attr_suffix(), ahead, report);
	for (size_t i = 0; i < r->catalog.count && !*restic_attr_suffix(); i++)
		if (catalog_is_last(&r->catalog, i, 0))
			note_unusual(r, &r->catalog.list[i], report);
}

bool repository_is_held(const struct repository *r)
{
	const struct backup_attr *unusual = backup_attrs_hold(&r->attrs, r->catalog.now);
	const bool ahead = furthest_ahead(&r->catalog);
	if (unusual)
		printf("no backups expire, because unusually much of %s has changed; if that is harmless, run: ringctl "
		       "backup accept\n",
		       unusual->name + strlen(ATTR_UNUSUAL));
	if (ahead)
		printf("no backups expire, because some are dated in the future; to see them, run: ringctl backup "
		       "list%s\n",
		       *restic_attr_suffix() ? " --copy" : "");
	return unusual || ahead;
}

void repository_accept(const struct self *self, struct report *report)
{
	struct backup_attrs attrs;
	size_t count = 0;
	if (backup_attrs_query(&attrs, &self->profile, report) == 0 &&
	    backup_attrs_delete(&attrs, ATTR_ACCEPTED, "", report) == 0)
		backup_attrs_set_time(self_name(self), ATTR_ACCEPTED, "", time(NULL), report);
	for (size_t i = 0; i < attrs.count && !report->errors; i++) {
		const struct backup_attr *note = &attrs.list[i];
		if (starts_with(note->name, ATTR_UNUSUAL) &&
		    backup_attrs_set(note->node, note->name, "", NULL, report) == 0) {
			printf("the changes of %s are accepted\n", note->name + strlen(ATTR_UNUSUAL));
			count++;
		}
	}
	if (!count && !report->errors)
		printf("no guest has unusual changes\n");
	backup_attrs_free(&attrs);
}
