/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_HUNG_DISKS_H
#define RINGLET_HUNG_DISKS_H

/*
 * Names the disks that have requests open and finish none. Whoever waits for such a disk sleeps in the kernel, in any
 * stage, and can say nothing. So another process looks, and reads only sysfs.
 */

#include <stdint.h>

#include "base/text.h"

#define HUNG_AFTER 30 /* seconds: a hard disk or a CD has spun up by then */
#define HUNG_AGAIN 120

struct busy_disk {
	char name[32];
	uint64_t finished; /* requests of all kinds */
	double since;	   /* when that number was first seen */
	double due;	   /* when to name the disk */
};

/* Begins as {0}. */
struct hung_disks {
	struct busy_disk *busy; /* at the last look; to be freed */
	size_t count;
};

/* Looks at all disks below root, and appends lines for those that are due, without a last newline. now: seconds. */
void hung_disks_probe(struct hung_disks *disks, const char *root, double now, struct text *lines);

#endif
