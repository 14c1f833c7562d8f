/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_BACKUP_H
#define RINGCTL_BACKUP_H

/* The parts of `ringctl backup`. Unless they say otherwise, call restic_begin() first, to select a repository. */

#include "base/argv.h"
#include "ringctl/restic/repository.h"

#define STORE_BUSY 75 /* exit status: nothing failed, but a guest was left to another backup, or to its live restore */

/*
 * Runs `ringctl backup store rK [GUEST...]` for a volume that is in use here, one guest after the other. It has its own
 * restic_begin(). volume: K. No guests: all but those that the profile excepts. plan: only says what would be done.
 * Waits up to five minutes for each lock on a guest. Each guest's errors are printed at once. Returns the exit status,
 * which may be 0 despite other errors in the report.
 */
int store_volume(int volume, const struct argv *guests, bool plan, struct report *report);

/*
 * Expires old backups, after each night's. Once a week also verifies, and prunes the data that no backup needs unless
 * an upload is unfinished; a full repository is pruned at once. Deletes nothing if it is damaged or append-only, or if
 * repository_is_held(). Does nothing during a live restore, or if it is in use. Errors, also for another cluster's
 * repository, are in the report.
 */
void repository_maintain(const struct self *self, struct report *report);

/*
 * Checks the repository, and reads a thirteenth of its data and one whole guest back, each in turn; no guest at the
 * second destination. Errors are remembered until the same data was read without any: all data, if their place is
 * unknown. 0; 1: the repository is in use; -1: failed. See the report.
 */
int repository_verify(const struct self *self, struct report *report);

/* Notes a check's result in Pacemaker and in the repository's record. before: as it was read before. 0 or -1. */
int repository_remember(const struct repository *before, struct record *result, struct report *report);

/*
 * Copies each guest's newest backup to the second destination, and maintains that. Needs no restic_begin(), changes the
 * selected repository, and catches signals. If an earlier copy is under way, it has that one repeat, and returns at
 * once: with an error, unless nightly. Returns 0, or -1 with a report.
 */
int repository_copy(const struct self *self, bool nightly, struct report *report);

#endif
