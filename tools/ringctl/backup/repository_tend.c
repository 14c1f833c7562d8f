/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Lets old backups go, and makes sure that the others can be read. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/num.h"
#include "base/text.h"
#include "plan/backup/backup_names.h"
#include "plan/ha/ha_names.h"
#include "repository.h"
#include "restic.h"
#include "restore.h"
#include "sys/await.h"
#include "sys/backup_notes.h"

#define REPAIR "to mend that, see \"Repair damaged backups\" in docs/backup.md"

/* When the cluster last saw errors; 0: a check has found none since. */
static int64_t spoiled(const struct repository *r)
{
	const struct note *note = notes_find(&r->notes, NOTE_VERIFIED, "");
	return note && *note->value == '-' ? notes_time(&r->notes, NOTE_VERIFIED, "") : 0;
}

/* --- verifying ------------------------------------------------------------------------------ */

/* 0; 1: there is damage; -1: it could not be done, as with a locked repository. Only the owner locks it. */
static int check(unsigned part, bool ours, struct report *report)
{
	char data[40] = "--read-data";
	struct run r;
	if (part)
		snprintf(data, sizeof data, "--read-data-subset=%u/%d", part, CHECK_PARTS);
	if (ours)
		restic_unlock();
	int result = restic_run(&r, RUN_ARGV("check", "--json", data, ours ? NULL : "--no-lock"), "repository", report);
	struct json_object *summary = restic_message(&r, "summary"),
			   *packs = json_member(summary, "broken_packs", json_type_array);
	if (json_object_get_int(json_member(summary, "num_errors", json_type_int)) > 0 ||
	    strstr(r.errors, "repository contains errors"))
		result = 1;
	for (size_t i = 0; packs && i < json_object_array_length(packs); i++)
		report_error(report, "repository", "this pack is damaged: %s",
			     json_object_get_string(json_object_array_get_idx(packs, i)));
	json_object_put(summary);
	run_free(&r);
	return result;
}

/* Needs no room. restic compares each block with its SHA-256, and a tar archive takes only files of the listed size. */
static int read_back(const struct snapshot *s, struct report *report)
{
	char *folder = xasprintf(BACKUP_GUESTS "%s", s->guest), size[SIZE_TEXT];
	struct run r;
	printf("%s: reading %s back\n", s->guest, size_format(s->bytes, size));
	fflush(stdout);
	int result = restic_run(
		&r, RUN_ARGV("dump", "--json", "--no-lock", "--no-cache", "--target", "/dev/null", s->id, folder),
		s->guest, report);
	run_free(&r);
	free(folder);
	return result == 0 ? restore_is_complete(s, report) : -1;
}

/* Hours may have passed, so the record is read anew. The cluster's note comes first: a full repository takes none. */
static int remember(const struct self *self, const struct record *result, struct report *report)
{
	struct repository r;
	int64_t note = result->damage == DAMAGE_NONE ? result->checked : -result->checked;
	int status = repository_look(&r, self, report);
	backup_notes_drop(&r.notes, NOTE_VERIFIED, "", report);
	if (backup_note_time(r.node, NOTE_VERIFIED, "", note, report) < 0)
		status = -1;
	if (status == 0 && repository_is_ours(&r)) {
		struct record *record = &r.snapshots.record;
		record->checked = result->checked;
		record->part = result->part;
		record->damage = result->damage;
		memcpy(record->read, result->read, sizeof record->read);
		status = repository_record(&r, report);
	}
	repository_free(&r);
	return status == 0 ? 0 : -1;
}

static void say_whole(unsigned part, const struct snapshot *s)
{
	if (part)
		printf("the backups are whole; part %u of %d was read back", part, CHECK_PARTS);
	else
		printf("the backups are whole; all data was read back");
	if (s)
		printf(", and all of guest %s", s->guest);
	printf("%s\n", part ? "; each check takes the next in turn" : "");
}

static int verify(const struct repository *r, struct report *report)
{
	struct record result = r->snapshots.record; /* its lists are not used */
	const struct snapshot *s = snapshots_next_to_read(&r->snapshots);
	unsigned part = record_next_part(&result, spoiled(r), time(NULL));
	int found = check(part, repository_is_ours(r), report);
	if (found < 0 || await_cancelled)
		return -1;
	result.part = part ? part : result.part;
	result.damage = !found ? DAMAGE_NONE : part ? DAMAGE_PART : DAMAGE_ANYWHERE;
	if (!found && s && read_back(s, report) < 0)
		result.damage = DAMAGE_ANYWHERE;
	else if (!found && s)
		memcpy(result.read, s->guest, sizeof result.read);
	if (await_cancelled)
		return -1;
	result.checked = time(NULL);
	if (result.damage != DAMAGE_NONE)
		report_error(report, "repository", "has errors; " REPAIR);
	if (remember(r->self, &result, report) < 0 || result.damage != DAMAGE_NONE)
		return -1;
	say_whole(part, s);
	return 0;
}

int repository_verify(const struct self *self, struct report *report)
{
	struct repository r;
	/* A server that cannot be reached is no damage. */
	int result = repository_look(&r, self, report) == 0 ? verify(&r, report) : -1;
	repository_free(&r);
	return result;
}

/* --- letting go ----------------------------------------------------------------------------- */

/* restic 0.18 ends with 0 although the server has refused. */
static int forget(const char *const *words, struct report *report)
{
	struct run r;
	int result = restic_run(&r, words, "repository", report);
	if (result == 0 && strstr(r.errors, "unable to remove"))
		result = report_error(report, "repository",
				      "refuses to delete old backups; if it is meant to, write 'append-only = on' in "
				      "[backup]");
	run_free(&r);
	return result;
}

static int forget_old(const struct profile *p, struct report *report)
{
	char daily[12], weekly[12], monthly[12], *unconfirmed = xasprintf(BACKUP_UNCONFIRMED, p->name);
	snprintf(daily, sizeof daily, "%u", p->keep_daily);
	snprintf(weekly, sizeof weekly, "%u", p->keep_weekly);
	snprintf(monthly, sizeof monthly, "%u", p->keep_monthly);
	restic_unlock();
	int result = forget(RUN_ARGV("forget", "--quiet", "--host", p->name, "--group-by", "host,paths", "--keep-daily",
				     daily, "--keep-weekly", weekly, "--keep-monthly", monthly),
			    report);
	if (result == 0)
		result = forget(RUN_ARGV("forget", "--quiet", "--host", unconfirmed, "--unsafe-allow-remove-all"),
				report);
	free(unconfirmed);
	return result;
}

/* Nothing is deleted from a damaged repository: its older backups may be the only good ones. */
static void tend(const struct repository *r, struct report *report)
{
	const struct profile *profile = &r->self->profile;
	bool due = record_check_is_due(&r->snapshots.record, time(NULL)),
	     deletes = !profile->backup_append_only && r->snapshots.record.damage == DAMAGE_NONE && !spoiled(r);
	if (deletes && forget_old(profile, report) == 0 && due && !await_cancelled)
		restic_tidy(RUN_ARGV("prune", "--quiet"), report);
	if (due && !await_cancelled)
		repository_verify(r->self, report);
}

void repository_tend(const struct self *self, struct report *report)
{
	struct repository r;
	if (repository_look(&r, self, report) == 0) {
		if (repository_is_ours(&r))
			tend(&r, report);
		else
			report_error(report, "backup", HA_FOREIGN_BACKUPS);
	}
	repository_free(&r);
}
