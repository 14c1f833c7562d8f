/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_RECONCILE_DAEMON_H
#define RINGCTL_RECONCILE_DAEMON_H

/*
 * Remembers which process of a daemon was found in order, so that it is not asked again each half minute, but only
 * after a restart.
 */

#include "base/report.h"

#define RECONCILE_SECONDS 20 /* time limit of the commands that ask */

struct daemon_seen {
	int pid;   /* of the process that was in order; 0: none yet */
	int times; /* how often a repair was needed since the machine started */
};

/* Its process id; 0: it is not running. known: the one that it had, or 0. */
int daemon_pid(const char *program, int known);

/* /run/ringlet/NAME: "PID TIMES". */
struct daemon_seen daemon_seen_read(const char *name);
void daemon_seen_write(const char *name, struct daemon_seen seen, struct report *report);

#endif
