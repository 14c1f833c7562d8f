/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_DISK_LAYOUT_H
#define RINGLET_DISK_LAYOUT_H

/* Calculates how disks are divided, and what RAID levels need. The disk plan (disk.h) builds on it. */

#include "plan/cluster/cluster.h"

#define DISK_ALIGN (UINT64_C(1) << 20) /* every start and length is a multiple of it */
#define ESP_SIZE (UINT64_C(64) << 20)
/*
 * With sectors of 4096 bytes. UEFI wants a FAT32, which has at least 65525 clusters, and none is smaller than a sector.
 * Nodes that an older release installed have ESP_SIZE there, too. Root gives up the difference, because own and copy
 * must not be smaller than theirs: DRBD would refuse to mirror between an old node and a new one.
 */
#define ESP_SIZE_4KN (UINT64_C(272) << 20)
#define BOOT_SIZE (UINT64_C(512) << 20)
#define ROOT_TARGET (UINT64_C(16) << 30) /* usable size of the root array, unless ROOT_SHARE of the disk is less */
#define ROOT_SHARE 40			 /* per cent */
#define ROOT_MIN (UINT64_C(2560) << 20)	 /* usable; the installer checks what the node image really needs */
#define DATA_MIN (UINT64_C(256) << 20)	 /* usable; for own and for copy */

enum partition { PART_ESP = 1, PART_BOOT, PART_ROOT, PART_OWN, PART_COPY, PART_COUNT = PART_COPY };

struct disk_layout {
	uint64_t start[PART_COUNT + 1]; /* bytes; the index is an enum partition */
	uint64_t length[PART_COUNT + 1];
};

/*
 * Usable bytes of an array whose members have this size. md itself uses about a thousandth of it (superblock, bitmap),
 * which is not subtracted.
 */
uint64_t level_usable(enum level level, unsigned members, uint64_t member_size);
/* How many members the level needs, and how many it can lose at most. */
unsigned level_members_min(enum level level);
unsigned level_missing_max(enum level level, unsigned members);
bool level_has_parity(enum level level); /* RAID5 and RAID6 */
/* Whether the members that are left have all data. there[]: by their place in the array; layout: of raid10. */
bool level_survives(enum level level, enum layout layout, const bool there[], unsigned members);

/*
 * md does not start a parity array that is dirty and degraded, and the node has to boot all the same. So with those
 * levels root is a RAID10 that survives as many dead disks. Returns its copies of each block; 0: root has the level
 * itself, for that has no parity, or the mirror would have less than ROOT_MIN.
 *
 * Root's partitions stay as large as the level needs them, so the mirror is smaller than root-size. Larger ones would
 * leave a replacement server less for own and copy than its neighbours have, and DRBD would refuse it.
 */
unsigned root_copies(enum level level, unsigned members, uint64_t member_size);

bool esp_size_ours(uint64_t bytes); /* does Ringlet make ESPs of this size? */

/*
 * Divides count disks with such sectors, the smallest of which has this size. root_size 0: chosen here.
 * 0: done; 1: root, own and copy do not fit. needed is the size that the smallest disk must have.
 */
int disk_layout(struct disk_layout *layout, enum level level, unsigned count, unsigned sector, uint64_t smallest,
		uint64_t root_size, uint64_t *needed);

#endif
