/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_HALF_H
#define RINGCTL_HALF_H

/*
 * Cuts the half of a volume that is not in use from its mirror, to be read here in peace while the guests work on the
 * other one, and connects it again.
 *
 * The half stays attached, as DRBD's secondary. So Pacemaker sees nothing that it would repair, and DRBD has marked the
 * half as outdated on its disk: nobody can promote it without force, also not after a restart. It is read past DRBD, by
 * a device that cannot write. Should the halves meet again meanwhile, because the other node restarted, the backup is
 * lost, but no guest waits for it.
 */

#include "ringctl/self.h"

struct half {
	const struct self *self;
	int minor;	    /* MINOR_OWN, MINOR_COPY */
	const char *volume; /* "r1" */
	int peer;	    /* number of the node that has the volume in use */
	int lock;
	int64_t cut; /* when; seconds since 1970 */
};

/* 0: it is mounted at BACKUP_FOLDER, for this process and its children; -1: see the report. Then half_end(). */
int half_begin(struct half *half, const struct self *self, const char *volume, struct report *report);

/* True: nothing was written to it since then. */
bool half_is_still(const struct half *half);

/* Connects the halves, and waits until they are equal. 0; -1: ringctl care tries again. */
int half_end(struct half *half, struct report *report);

/* For ringctl care: connects what a process that is gone has left cut off. */
void half_reconcile(const struct self *self);

/* `ringctl backup freeze rK`, on the node that has it in use: all writes stop until the other half is cut off. */
int half_freeze(const struct self *self, const char *volume);
#define HALF_FROZEN "frozen\n" /* what that prints, when it is time to cut */

#endif
