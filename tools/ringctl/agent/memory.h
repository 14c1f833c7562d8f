/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_MEMORY_H
#define RINGCTL_MEMORY_H

/*
 * A guest's memory is saved on its volume at a stop, and restored at the next start. That happens at most once: after
 * it the guest has written to its disks, and the old memory would damage them.
 */

#include "agent.h"

/*
 * Saves a guest's memory within that many seconds, and ends its QEMU. The guest pauses meanwhile; if its GUEST_KEEP has
 * a size, only once the file is that large or a third of the time is over. 0; -1: it runs on, see the report.
 */
int memory_save(const struct agent *agent, const char *guest, unsigned seconds);

/* Resumes a guest whose saving was interrupted, and deletes the partial file. Otherwise does nothing. */
void memory_recover(const struct agent *agent, const char *guest);

/* Has memory_recover() resume a guest that starts paused, if this process dies. Returns a lock; negative: failed. */
int memory_hold(const struct agent *agent, const char *guest);
/* Resumes that guest, if it has a QEMU, and releases the lock. 0; -1: see the report; memory_recover() tries again. */
int memory_release(const struct agent *agent, const char *guest, int lock);

/* Deletes the saved memory of a guest if it runs, because that memory is older than its disks. */
void memory_discard(const struct agent *agent, const char *guest);

enum {
	MEMORY_NONE = 1,  /* there was nothing to restore */
	MEMORY_SET_ASIDE, /* this or an earlier restore has failed; the file is now NAME.state.failed */
};
/*
 * Starts a guest from its saved memory, within 55 minutes. If the guest runs already, that memory is only deleted.
 * Returns 0: it runs; -1: see the report, and do not boot it; MEMORY_*, maybe with errors: boot it unless it runs.
 */
int memory_restore(const struct agent *agent, const char *guest, bool paused);

/* True if the guest has saved memory, which its next start will restore. */
bool memory_is_saved(const struct agent *agent, const char *guest);

#endif
