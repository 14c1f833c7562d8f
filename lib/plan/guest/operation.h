/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_OPERATION_H
#define RINGLET_OPERATION_H

/* Which operations on one guest may run at the same time. tools/ringctl/guest/guest_lock.h enforces that. */

#include <stdbool.h>

/* Processes of two releases meet during an upgrade, so new ones go at the end. */
enum guest_operation {
	OPERATION_NONE,
	OPERATION_START,
	OPERATION_STOP,
	OPERATION_EDIT, /* of its definition or settings */
	OPERATION_DISK, /* one is added, enlarged or deleted */
	OPERATION_SNAPSHOT,
	OPERATION_CLONE,
	OPERATION_ON_SNAPSHOT, /* one is cloned or deleted */
	OPERATION_BACKUP,
	OPERATION_ROLLBACK,
	OPERATION_RESTORE,
	OPERATION_MOVE,
	OPERATION_RENAME,
	OPERATION_REMOVE,
	OPERATION_RESUME, /* ringctl care starts it; unlike a person's start, this must not overtake a stop */
	GUEST_OPERATIONS
};

enum operation_verdict {
	OPERATION_PROCEED,   /* beside the holder */
	OPERATION_INTERRUPT, /* likewise, but the holder fails once the guest is stopped, started or moved */
	OPERATION_WAIT,	     /* the holder usually ends soon */
	OPERATION_REFUSE,
};

/* Decides what becomes of the wanted operation while another one holds the lock. Neither may be OPERATION_NONE. */
enum operation_verdict operation_conflict(enum guest_operation wanted, enum guest_operation held);
/* True if it has to wait for a live restore to end: all but START, STOP, EDIT, ON_SNAPSHOT, RESTORE and REMOVE. */
bool operation_needs_disks(enum guest_operation operation);
/* Returns the operation's name for messages, such as "change of disks"; NULL for OPERATION_NONE. */
const char *operation_name(enum guest_operation operation);

#endif
