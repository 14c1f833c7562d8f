/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The second destination is filled from the first, so a slow line never holds a guest's backup job open. It is a
 * repository in its own right, with its own owner, record, retention and checks.
 */
#include <time.h>
#include <unistd.h>

#include "backup.h"
#include "plan/backup/backup_names.h"
#include "plan/cib/ha_names.h"
#include "ringctl/restic/restic.h"
#include "sys/os/await.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"
#include "sys/pacemaker/backup_attrs.h"

#define COPY_LOCK BACKUP_FOLDER "/copy.lock"
#define COPY_AGAIN BACKUP_FOLDER "/copy.again" /* left by a copy that met a running one */

/* Returns why it has failed; FAILURE_OTHER also if it has not. What a copy reads is the first destination's data. */
static enum failure send_one(const struct repository *first, const struct backup *s, struct report *report)
{
	struct run r;
	restic_run_with(&r, RUN_ARGV("copy", s->id), s->guest,
			&(struct restic_options){.persists = true, .sends = true, .both = true}, report);
	const enum failure failure = r.reason ? restic_failure(&r, NULL) : FAILURE_OTHER;
	run_free(&r);
	if (failure == FAILURE_MISSING && (restic_begin(first->self, "", report) < 0 || !restic_finds(s->id) ||
					   restic_begin_both(first->self, true, report) < 0))
		return FAILURE_NETWORK;
	if (failure >= FAILURE_MISSING) {
		report_error(report, NULL, "%s cannot be read from the first destination", s->guest);
		report_remedy(report, "run", "ringctl backup verify");
		backup_attrs_delete(&first->attrs, ATTR_VERIFIED, "", report);
		backup_attrs_set_time(first->node, ATTR_VERIFIED, "", -time(NULL), report);
	}
	return failure;
}

/* Guest by guest, so that a damaged one holds up no other. First copies can take days, and come last. */
static enum failure send_all(const struct repository *first, const struct catalog *there, struct report *report)
{
	const struct catalog *here = &first->catalog;
	for (int known = 1; known >= 0; known--)
		for (size_t i = 0; i < here->count && !await_cancelled; i++) {
			if (!catalog_is_to_copy(here, i, there) ||
			    (bool)catalog_nearest(there, &here->list[i]) != known)
				continue;
			const enum failure failure = send_one(first, &here->list[i], report);
			if (failure == FAILURE_FULL || failure == FAILURE_NETWORK)
				return failure;
		}
	return FAILURE_OTHER;
}

/* restic passes over a snapshot that it does not find, so only the list tells. 0 or -1. */
static int check_arrival(const struct repository *first, struct report *report)
{
	struct catalog there;
	const bool listed = restic_catalog(&there, first->self->profile.name, 0, report) == 0;
	int result = listed ? 0 : -1;
	for (size_t i = 0; listed && i < first->catalog.count; i++)
		if (catalog_is_to_copy(&first->catalog, i, &there))
			result =
				report_error(report, NULL, "lacks the last backup of %s", first->catalog.list[i].guest);
	catalog_free(&there);
	return result;
}

/*
 * The record is renewed last: it may call a renamed guest removed only when the new name has a backup there.
 * 0; 1: no room; -1: failed otherwise.
 */
static int transfer(const struct repository *first, struct report *report)
{
	const struct self *self = first->self;
	struct repository second;
	enum failure failure = FAILURE_NETWORK;
	if (repository_read(&second, self, 0, report) == 0 &&
	    ((second.catalog.record.number && repository_is_ours(&second)) || repository_claim(self, report) == 0) &&
	    restic_begin_both(self, true, report) == 0)
		failure = send_all(first, &second.catalog, report);
	repository_free(&second);
	if (failure == FAILURE_FULL)
		return 1;
	return failure == FAILURE_NETWORK || check_arrival(first, report) < 0 ? -1 : repository_claim(self, report);
}

/* A prune would delete what an unfinished copy has sent, so only a lack of room allows one then. */
static void copy(const struct repository *first, struct report *report)
{
	const struct self *self = first->self;
	if (!repository_is_ours(first)) {
		report_error(report, NULL, HA_FOREIGN_BACKUPS);
		return;
	}
	if (restic_begin_at(self, "", true, report) < 0 || restic_need_repository(self, 0, report) < 0)
		return;
	const int result = transfer(first, report);
	if (result < 0)
		return;
	backup_attrs_set_time(first->node, result ? ATTR_FULL ATTR_OF_COPY : ATTR_COPIED, "", time(NULL), report);
	if (result == 0)
		printf("%s has the last backup of each guest\n", self->profile.backup_copy_to);
	repository_maintain(self, report);
}

/* True: repeat the copy. Its errors are then only printed, because what it was to send may have expired. */
static bool copy_once(const struct self *self, struct report *report)
{
	struct repository first = {0};
	struct report there = REPORT_NULL;
	unlink(COPY_AGAIN);
	if (restic_begin(self, "", report) == 0 && repository_read(&first, self, 0, report) == 0)
		copy(&first, &there);
	const bool again = access(COPY_AGAIN, F_OK) == 0 && !await_cancelled;
	repository_warn_misdated(&first.catalog, NULL, report);
	if (again)
		report_print(&there, stderr, false);
	for (size_t i = 0; i < there.count && !again; i++)
		report_add(report, there.messages[i].severity, "second destination", "%s", there.messages[i].text);
	report_free(&there);
	repository_free(&first);
	return again;
}

int repository_copy(const struct self *self, bool nightly, struct report *report)
{
	const size_t errors = report->errors;
	restic_catch_signals();
	const int lock = lock_take(COPY_LOCK, LOCK_EXCLUSIVE, 0, report);
	if (lock >= 0)
		while (copy_once(self, report))
			printf("newer backups were made meanwhile, and are copied now\n");
	else if (lock == LOCK_BUSY && publish(COPY_AGAIN, "", 0, 0600, report) == 0)
		report_add(report, nightly ? SEVERITY_NOTE : SEVERITY_ERROR, "second destination",
			   "an earlier copy is still under way; it takes the newest backups afterwards");
	lock_release(lock);
	return report->errors > errors ? -1 : 0;
}
