/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_PROBE_MD_H
#define RINGLET_PROBE_MD_H

/* Linux md arrays, as sysfs and their superblocks show them. No command is run. */

#include "plan/health/health.h"

/*
 * Fills *array for the array that ROOT/dev/md/NAME leads to; array->there is false if none runs.
 * root "": this machine.
 */
void probe_array(const char *root, const char *name, struct array_facts *array);

/* Reads this partition of every disk, and returns how many are members of the array with that id, of metadata 1.2. */
unsigned probe_superblocks(const char *root, enum partition part, const char *id,
			   struct superblock_facts member[SUPERBLOCKS_MAX]);

#endif
