/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_START_ORDER_H
#define RINGLET_START_ORDER_H

/*
 * When a guest with "after = OTHER" boots. Pacemaker knows nothing of this. Its own ordering would have to wait within
 * an action, and while any action runs it fences nobody and moves nothing.
 */

#include <stdbool.h>

#include "plan/capacity/capacity.h"

#define START_ORDER_ABSENT 300 /* seconds that the other guest may take to get a process */
#define START_ORDER_MAX 1800   /* seconds in all, for long chains, and for circles that were made by hand */

/* The state of OTHER. */
enum predecessor {
	PREDECESSOR_ABSENT, /* it should run and does not, or nobody can tell */
	PREDECESSOR_WAITS,  /* for its own predecessor */
	PREDECESSOR_RUNS,
	PREDECESSOR_UNWANTED, /* it is stopped on purpose, or does not exist */
};

/* One guest's wait. Times are seconds since it began. Set only the delay, which counts from the other's start. */
struct start_order {
	unsigned delay;
	double last_waiting; /* when the other last waited itself */
	double due;	     /* when to boot; 0: the other has not been seen running */
};

/*
 * Updates the wait with the other guest's state. True: boot now, because the delay or a limit is over, or the other is
 * unwanted. uptime: seconds that the other has run, if it does, by a clock that may be wrong. waited: seconds so far.
 */
bool start_order_is_due(struct start_order *order, enum predecessor other, double uptime, double waited);

struct start_link {
	const char *name, *after; /* after: "" if it waits for no other */
	enum priority priority;
};

/* Raises each guest's priority to that of the guests which start after it, also by way of others. */
void start_order_inherit(struct start_link *guest, size_t count);

#endif
