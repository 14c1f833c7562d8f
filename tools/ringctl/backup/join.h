/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_JOIN_H
#define RINGCTL_JOIN_H

/* Makes disks of their pieces (plan/backup/pieces.h). */

#include <stdint.h>

#include "base/report.h"

/*
 * Replaces each folder of pieces below this one by its disk. That needs no room. 0; 1: pieces are missing or damaged,
 * and the disk has zeros there; -1: failed. See the report.
 */
int join_all(const char *folder, struct report *report);

#endif
