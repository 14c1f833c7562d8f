/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The second destination is filled from the first, so a slow line never holds a guest's backup job open. It is a
 * repository in its own right, with its own owner, record, retention and checks.
 */
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <time.h>
#include <unistd.h>

#include "base/argv.h"
#include "plan/backup/backup_names.h"
#include "plan/ha/ha_names.h"
#include "repository.h"
#include "restic.h"
#include "sys/backup_notes.h"
#include "sys/publish.h"

/* Adds the ids of the backups that the second destination still needs. Returns their number, or -1. */
static int add_missing(struct argv *words, const struct repository *first, struct report *report)
{
	struct snapshots there;
	const struct snapshots *here = &first->snapshots;
	int count = restic_snapshots(&there, first->self->profile.name, 0, report) == 0 ? 0 : -1;
	for (size_t i = 0; i < here->count && count >= 0; i++)
		if (snapshots_is_to_copy(here, i, &there)) {
			argv_add(words, "%s", here->list[i].id);
			count++;
		}
	snapshots_free(&there);
	return count;
}

/* restic passes over a snapshot that it does not find, so only the list tells. 0; 1: no room; -1: failed otherwise. */
static int transfer(const struct repository *first, struct report *report)
{
	struct argv words = ARGV_NULL;
	struct run r = {0};
	argv_add(&words, "copy");
	int missing = restic_begin_both(first->self, true, report) < 0 ? -1 : add_missing(&words, first, report);
	if (missing > 0)
		missing = restic_run_with(&r, (const char *const *)words.word, "copy",
					  &(struct restic_care){.persists = true}, report) < 0
				  ? -1
				  : add_missing(&words, first, report);
	if (missing > 0)
		report_error(report, NULL, "lacks the last backups of %d guests", missing);
	const int result = !missing ? 0 : r.reason && trouble_of(r.errors) == TROUBLE_FULL ? 1 : -1;
	run_free(&r);
	argv_free(&words);
	return result;
}

/* A prune would delete what an unfinished copy has sent, so only a lack of room allows one then. */
static void copy(const struct repository *first, struct report *report)
{
	const struct self *self = first->self;
	if (!repository_is_ours(first)) {
		report_error(report, NULL, HA_FOREIGN_BACKUPS);
		return;
	}
	if (restic_begin_at(self, "", true, report) < 0 || restic_need_repository(self, report) < 0 ||
	    repository_claim(self, report) < 0)
		return;
	const int result = transfer(first, report);
	if (result < 0)
		return;
	backup_note_time(first->node, result ? NOTE_FULL NOTE_OF_COPY : NOTE_COPIED, "", time(NULL), report);
	if (result == 0)
		printf("%s has the last backup of each guest\n", self->profile.backup_copy_to);
	repository_tend(self, report);
}

int repository_copy(const struct self *self, struct report *report)
{
	struct repository first = {0};
	struct report there = REPORT_NULL;
	const size_t errors = report->errors;
	restic_catch_signals();
	const int lock = make_folders(BACKUP_FOLDER) < 0
				 ? -1
				 : open(BACKUP_FOLDER "/copy.lock", O_RDWR | O_CREAT | O_CLOEXEC, 0600);
	if (lock < 0 || flock(lock, LOCK_EX | LOCK_NB) < 0)
		report_error(&there, NULL, "an earlier copy is still under way");
	else if (restic_begin(self, "", report) == 0 && repository_look(&first, self, report) == 0)
		copy(&first, &there);
	for (size_t i = 0; i < there.count; i++)
		report_add(report, there.messages[i].severity, "second destination", "%s", there.messages[i].text);
	if (lock >= 0)
		close(lock);
	report_free(&there);
	repository_free(&first);
	return report->errors > errors ? -1 : 0;
}
