/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/guest/operation.h"

#define OP(name) (1U << OPERATION_##name)

/* Backups and restores take hours, so everyday commands go on beside them. A stop is almost never held up. */
static const struct {
	const char *name;
	bool brief;
	unsigned beside, interrupts;
} operations[GUEST_OPERATIONS] = {
	[OPERATION_START] = {"start", true, OP(START) | OP(ON_SNAPSHOT) | OP(RESTORE), OP(BACKUP)},
	[OPERATION_STOP] = {"shutdown", true, ~(OP(DISK) | OP(RENAME) | OP(RESUME)),
			    OP(START) | OP(SNAPSHOT) | OP(CLONE) | OP(BACKUP) | OP(MOVE)},
	[OPERATION_EDIT] = {"change of settings", true, OP(STOP) | OP(ON_SNAPSHOT) | OP(BACKUP), 0},
	[OPERATION_DISK] = {"change of disks", true, OP(ON_SNAPSHOT), 0},
	[OPERATION_SNAPSHOT] = {"snapshot", true, OP(ON_SNAPSHOT), 0},
	[OPERATION_CLONE] = {"clone", true, OP(ON_SNAPSHOT), 0},
	[OPERATION_ON_SNAPSHOT] = {"clone or deletion of a snapshot", true,
				   ~(OP(ROLLBACK) | OP(MOVE) | OP(RENAME) | OP(REMOVE)), 0},
	[OPERATION_BACKUP] = {"backup", false, OP(EDIT) | OP(ON_SNAPSHOT) | OP(RESTORE), 0},
	[OPERATION_ROLLBACK] = {"rollback", false, OP(STOP), OP(BACKUP)},
	[OPERATION_RESTORE] = {"restore", false, OP(STOP) | OP(ON_SNAPSHOT), OP(BACKUP)},
	[OPERATION_MOVE] = {"move", false, 0, OP(BACKUP)},
	[OPERATION_RENAME] = {"rename", true, 0, 0},
	[OPERATION_REMOVE] = {"removal", false, OP(STOP), OP(BACKUP)},
	[OPERATION_RESUME] = {"start", true, OP(ON_SNAPSHOT), OP(BACKUP)},
};

enum operation_verdict operation_conflict(enum guest_operation wanted, enum guest_operation held)
{
	if (operations[wanted].interrupts & 1U << held)
		return OPERATION_INTERRUPT;
	if (operations[wanted].beside & 1U << held)
		return OPERATION_PROCEED;
	return operations[held].brief || wanted == OPERATION_BACKUP ? OPERATION_WAIT : OPERATION_REFUSE;
}

bool operation_needs_disks(enum guest_operation operation)
{
	return 1U << operation & ~(OP(START) | OP(STOP) | OP(EDIT) | OP(ON_SNAPSHOT) | OP(RESTORE) | OP(REMOVE));
}

const char *operation_name(enum guest_operation operation)
{
	return operations[operation].name;
}
