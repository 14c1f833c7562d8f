/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_RESTIC_H
#define RINGCTL_RESTIC_H

/*
 * Runs restic on this node, with the repository and the keys that the profile and the secrets name. Calls are about the
 * selected destination: the first, or with `copy` the second. An int is 0, or -1 with a report, unless stated.
 */

#include <signal.h>

#include "base/argv.h"
#include "base/json.h"
#include "base/report.h"
#include "plan/backup/catalog.h"
#include "plan/backup/failure.h"
#include "plan/backup/mending.h"
#include "ringctl/self.h"
#include "sys/os/run.h"

/*
 * Selects the first destination: exports BACKUP_ENVIRONMENT below root, and makes its disk or share ready. Call it
 * first. It refuses a folder on the node's root file system, but does not open the repository. root: "", or a captured
 * tree, for which nothing is mounted. With a share, mounts that this process makes from then on are seen only by itself
 * and its children.
 */
int restic_begin(const struct self *self, const char *root, struct report *report);

/* Selects the first or the second destination, like restic_begin(), until the next call. */
int restic_begin_at(const struct self *self, const char *root, bool copy, struct report *report);
/* Exports the settings with that destination's login, but selects nothing. That is enough for restic_password(). */
int restic_load_settings(const struct self *self, const char *root, bool copy, struct report *report);
/* Selects a destination, and the other as the source for `restic copy` and `init`; run those with options.both. */
int restic_begin_both(const struct self *self, bool copy, struct report *report);
/*
 * Appends to `settings` the NAME=VALUE words for one run that opens two S3 destinations with different logins. Returns
 * the pipe from which restic reads them, to be closed afterwards; -1: nothing was added, because no S3 login was saved
 * (the usual case) or pipe() failed.
 */
int restic_login_both(struct argv *settings);
/* Returns the suffix of Pacemaker attributes about the selected destination: "" or ATTR_OF_COPY. */
const char *restic_attr_suffix(void);
/* Returns the repository's password; "": it has none. */
const char *restic_password(void);

/* Has the node with the USB disk of this label mount it. Returns its number, from 1; 0: no node could. */
int restic_find_disk(const struct self *self, const char *label);

/* Some of restic's exit statuses. */
enum { RESTIC_INCOMPLETE = 3, RESTIC_NO_REPOSITORY = 10, RESTIC_LOCKED = 11, RESTIC_WRONG_PASSWORD = 12 };

/*
 * Runs restic with `words`, which end with NULL; give "--json" wherever its answer is read. what: the guest or thing
 * for messages; its progress is printed twice a minute. RESTIC_NO_REPOSITORY gives -1 without a report. r: NULL, or
 * gets status and output; run_free() it in any case. restic may take any time, but is ended after half an hour without
 * progress. It waits up to ten minutes for a lock. restic_is_cancelled() ends it, and it then removes its own lock.
 */
int restic_run(struct run *r, const char *const *words, const char *what, struct report *report);

#define RESTIC_ONE_OF_TWO 60 /* the timeout for a destination that may be gone, where there is another */

/* All of it is optional. */
struct restic_options {
	bool (*go_on)(void *user);				     /* asked twice a second; false interrupts restic */
	void (*line)(void *user, const char *line);		     /* gets the output by lines, in place of r */
	void (*bytes)(void *user, const char *bytes, size_t length); /* or as it comes */
	void *user;
	uint64_t total;	     /* bytes, where restic does not count them first */
	unsigned timeout;    /* seconds without progress; 0: half an hour */
	const bool *resting; /* while true, nothing is asked of it, so it need make no progress */
	bool persists;	     /* it is run again after a lost connection, for up to ten minutes of outage */
	bool sends;	     /* it uploads data, and so keeps the profile's limit (throttle.h) */
	bool prunes;	     /* likewise, for it writes packs anew */
	bool both;	     /* it opens both destinations, after restic_begin_both() */
};
/* Runs restic like restic_run(), with these options, which must not be NULL. */
int restic_run_with(struct run *r, const char *const *words, const char *what, const struct restic_options *options,
		    struct report *report);

/* Classifies a failed run. An unclear one is FAILURE_NETWORK if it was cut short, or not restic_finds(snapshot). */
enum failure restic_failure(const struct run *r, const char *snapshot);
/* True if the selected destination answers, and has this snapshot unless it is NULL. Other USB disks do not. */
bool restic_finds(const char *snapshot);
/* Reads a file that a mount could not. 0: it is sound; with a report, 1: it is damaged; -1: the cause is another. */
int restic_diagnose(const char *snapshot, const char *path, struct report *report);

/* Finds what needs blocks that the index lacks, in this snapshot or (NULL) in all. It reads no data. */
int restic_find_lacking(struct lacking *lacking, const char *snapshot, struct report *report);
/* Proves that of one snapshot by an exit status. 0: it is whole; 1: it lacks blocks; -1 with a report. */
int restic_lacks(const char *snapshot, struct report *report);

/* True if the repository can be locked now: it is writable, and no prune or check has it for itself. */
bool restic_can_lock(void);

/* Deletes the oldest folder listings in restic's cache if they take over an eighth of its file system. */
void restic_trim_cache(void);

/* Returns the last JSON message of the type "summary" in a run's output, for json_object_put(); NULL: none. */
struct json_object *restic_summary(const struct run *r);

/* Removes the locks of processes that are gone. Call it before a command that needs the repository for itself. */
void restic_unlock(void);

/* Creates the repository if there is none, and removes stale locks. timeout: as in the options. */
int restic_need_repository(const struct self *self, unsigned timeout, struct report *report);

/*
 * Lists the backups of the cluster with this name. timeout: as in the options. 0; with a report, 1: no repository yet;
 * -1: failed, or incomplete (catalog->damaged: it has the readable ones). Call catalog_free() in any case.
 */
int restic_catalog(struct catalog *catalog, const char *cluster, unsigned timeout, struct report *report);

/* True if the repository has a backup whose id begins so, and which was made from the snapshot `original`. */
bool restic_is_copy(const char *id, const char *original);

/* Makes a signal to end, or an output that nobody reads any more, set await_cancelled and end restic. */
void restic_catch_signals(void);
/* True if a signal to end has come, or standard output has lost its reader. */
bool restic_is_cancelled(void);

#endif
