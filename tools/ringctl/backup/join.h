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

/* Reads a disk where it lies, as pieces or as one file. path: without PIECES_SUFFIX. NULL: errno. */
struct joined *join_open(const char *path, uint64_t *bytes);
/* 0 or -1. */
int join_read(struct joined *j, void *to, size_t length, uint64_t at);

#endif
