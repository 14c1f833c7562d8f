/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_RESTIC_H
#define RINGCTL_RESTIC_H

/* Runs restic on this node, with the repository and the keys that the profile and the secrets name. */

#include <signal.h>

#include "base/report.h"
#include "plan/backup/snapshots.h"
#include "ringctl/self.h"
#include "sys/run.h"

/* Reads BACKUP_ENVIRONMENT below root. Call it first. 0 or -1. */
int restic_begin(const struct self *self, const char *root, struct report *report);

/* The node that has the USB disk with this label, which is then ready; 0: it is plugged in nowhere. */
int restic_find_disk(const struct self *self, const char *label);

/* Some of its exit statuses. */
enum { RESTIC_INCOMPLETE = 3, RESTIC_NO_REPOSITORY = 10, RESTIC_WRONG_PASSWORD = 12 };

/*
 * words: what follows "restic", ending with NULL. what: the guest or thing that it is about; its progress is printed
 * twice a minute. 0; -1: the report says why. r: results, for run_free() in any case.
 */
int restic_run(struct run *r, const char *const *words, const char *what, struct report *report);

/* The same for a command that needs the repository for itself: first removes locks of processes that are gone. */
void restic_tidy(const char *const *words, struct report *report);

/* Makes the repository if there is none. 0 or -1. */
int restic_need_repository(struct report *report);

/* All backups of this cluster. 0; 1: there is no repository yet; -1: failed. See the report. */
int restic_snapshots(struct snapshots *snapshots, const char *cluster, struct report *report);

/* From now on a signal to end, or an output that nobody reads any more, sets await_cancelled and ends restic. */
void restic_catch_signals(void);

#endif
