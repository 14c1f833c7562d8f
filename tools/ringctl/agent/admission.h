/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_ADMISSION_H
#define RINGCTL_ADMISSION_H

/*
 * A guest boots only into memory that is free, as plan/capacity decides it. Pacemaker knows nothing of this, and takes
 * a guest that waits for running. Its own accounting would hand out the memory of guests that still shut down.
 */

#include "agent.h"

#define ADMISSION_REFUSED (-2)

/*
 * Takes memory for a guest that is about to boot, and does not wait. Returns a lock that keeps the memory until the
 * guest has a process, for lock_release(); -1: it may boot without one; or ADMISSION_REFUSED.
 */
int admission_take(const struct agent *agent, const char *guest);

/* Marks a guest as one that waits for memory, before it shuts down for a higher one. */
void admission_queue(const struct agent *agent, const char *guest);

/*
 * Waits, within a detached start, until the guest fits, and has low guests shut down if that helps. True: the memory is
 * kept for its admission_take(). False: Pacemaker has asked for a stop meanwhile, or the volume has to go.
 */
bool admission_await(const struct agent *agent, const char *guest);

/* Checks that a guest with the mark GUEST_ARRIVING fits, while no other gives way. 0; -1: see the report. */
int admission_receive(const struct agent *agent, const char *guest);

#endif
