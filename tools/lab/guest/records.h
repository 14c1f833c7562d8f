/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef GUEST_RECORDS_H
#define GUEST_RECORDS_H

/*
 * The guest writes numbered records, one sector each, in a ring, and flushes after each, like fsync. A record counts as
 * acknowledged when the disk has confirmed both the write and the flush. At the start the records of the last run are
 * checked.
 */

#include "machine.h"

struct records {
	uint32_t boot;	       /* this start's number, in each of its records */
	uint32_t found;	       /* the highest record number found at the start */
	uint32_t missing;      /* records below it that should be there but are not */
	uint32_t acknowledged; /* the highest record number that the disk has confirmed */
	uint32_t asked;	       /* tick at which the current write began; only valid while writing */
	uint32_t longest;      /* the longest time that a confirmed write took, in ticks */
	bool writing;
};

/* Reads the records and the sector with the settings. Gives up if there is no disk. */
void records_open(struct records *records, char settings[512]);
/* Checks whether the disk is done, and begins the next write or flush. Never waits. */
void records_step(struct records *records);

#endif
