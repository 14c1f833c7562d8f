/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_COPIED_H
#define RINGLET_COPIED_H

/*
 * The parts of a volume that a resync may copy. Pure.
 *
 * DRBD 8.4 copies the blocks that either node has marked in its bitmap, which is in memory and which it does not show.
 * But a write marks a block only while its extent is in the activity log, and DRBD stores that part of the bitmap
 * before it takes the extent out. It stores all other marks when the connection ends. So each mark is in the stored
 * bitmap, or in an extent of the log. Marks are cleared only after the handler before-resync-source has returned.
 *
 * The source's guests go on marking until then. So its log is read before the bitmaps, and again after the resync has
 * begun. Each change of a slot is counted. If as many slots differ as there were changes, then no extent has come and
 * gone unseen.
 */

#include "plan/profile/profile.h"

#define EXTENT_BYTES (UINT64_C(4) << 20)
#define BITMAP_PER_EXTENT 128 /* bytes: DRBD has a bit for each 4 KiB */

/* A bit for each extent of a volume, the lowest bit first. */
struct extent_set {
	uint8_t *bit;
	size_t bytes;
};

struct activity_log {
	uint64_t changes;
	unsigned slots;
	int extent[AL_EXTENTS_MAX]; /* by slot; -1: it is free */
};

/* From DRBD's act_log_extents in debugfs. False: the text is not understood, or a slot is being changed. */
bool activity_log_parse(struct activity_log *log, const char *text);

/* Adds the extents that have a mark in this part of DRBD's bitmap. at, length: bytes of it, for whole extents. */
void extents_add_bitmap(struct extent_set *set, uint64_t at, const unsigned char *bitmap, size_t length);
void extents_add_log(struct extent_set *set, const struct activity_log *log);
/* True also for a byte of the volume that lies beyond the set. So a set without bits has them all. */
bool extents_have(const struct extent_set *set, uint64_t offset);

struct copied_facts {
	struct activity_log before, after; /* the source's */
	struct extent_set marked[2];	   /* by stored bitmap and log of each replica; of the same size */
	uint64_t announced;		   /* bytes that DRBD wanted to copy, at some time before the resync */
};

/* Adds all that the resync may copy to marked[0], and returns NULL. Or returns why that cannot be known. */
const char *copied_decide(struct copied_facts *facts);

#endif
