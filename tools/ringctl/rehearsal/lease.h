/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_LEASE_H
#define RINGCTL_LEASE_H

/*
 * Ends a rehearsal (a test with deliberate failures) without the admin PC. No step runs on a node without its lease, a
 * file that the PC renews and that outlives a reset. Once it expires, `ringctl care` undoes the rehearsal there. root:
 * "" or a test's tree.
 */

#include "ringctl/guest/guest_site.h"
#include "sys/os/run.h"

#define REHEARSAL_IMAGE "/run/ringlet/rehearsal.raw" /* a test guest, while it is imported */

/* True if this node has a lease, even an expired one, or an undo that is not finished. */
bool lease_is_taken(const char *root);
bool lease_is_valid(const char *root); /* there is a lease; it cannot expire in the first 5 min after a boot */

/* Creates the lease, and holds its lock until this process ends. 0; -1 with a report, as during another rehearsal. */
int lease_take(const char *root, struct report *report);
/* Takes a lock that keeps lease_undo() away until this process ends. 0; -1 with a report, as without a valid lease. */
int lease_hold(const char *root, struct report *report);

/* Records that the node is about to be drained, or else crashed, for lease_return(). 0, or -1 with a report. */
int lease_mark_away(const char *root, bool drained, struct report *report);
/*
 * Undrains, and brings its volumes home, if lease_mark_away() ran; after a crash only once no new fault stands. 0;
 * with a report 1: call again; -1: given up for good, after a failed move or an hour after the lease's end.
 */
int lease_return(const struct guest_site *site, struct report *report);

/*
 * Ends the lease at once, with the outcome "interrupted". Once it has the lock, it raises cables, removes test guests,
 * and calls lease_return(). 0: over, even if that gave up; 1: repeat.
 */
int lease_undo(const struct guest_site *site, struct report *report);
/* Calls lease_undo() if this node's lease has expired, and prints the result. For `ringctl care`. */
void lease_reconcile(const char *root);

/* Records the last rehearsal for ringctl status. outcome: one word. 0; -1 with a report. */
int lease_save_outcome(const char *root, const char *outcome, const char *text, struct report *report);

/* Runs the argv `words` on the node of this number, for up to four hours. 0; -1 with its errors in the report. */
int rehearsal_run(const struct self *self, int node, const char *const *words, struct report *report);

#endif
