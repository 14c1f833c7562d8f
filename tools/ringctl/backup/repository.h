/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_REPOSITORY_H
#define RINGCTL_REPOSITORY_H

/* Keeps the repository in order, and says how the backups are. */

#include "base/report.h"
#include "ringctl/self.h"

/* After each night's backup: lets old ones go. On Sundays also deletes what no backup needs any more, and verifies. */
void repository_tend(const struct self *self, struct report *report);

/*
 * Checks the repository, reads a thirteenth of it back and compares that. So all of it is compared within a quarter of
 * a year. The cluster remembers the result. 0; -1: see the report.
 */
int repository_verify(const struct self *self, struct report *report);

/* Gives the repository the password on standard input, unless it has that. Without one, only says if it could not. */
void repository_password(const struct self *self, struct report *report);

/* The cluster remembers when this guest was stored last, in seconds since 1970. */
void repository_note(const char *node, const char *guest, int64_t time, struct report *report);

/* What the cluster knows of its backups, without asking the repository. */
void repository_show(const struct self *self, const char *root);

#endif
