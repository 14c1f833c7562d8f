/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_PARTITION_H
#define RINGLET_PARTITION_H

#include "disk/discard.h"
#include "plan/disk/disk.h"

/*
 * STEP_PARTITION. The order of writes: the mark "newborn", after which the disk can only be installed again; zeros
 * where its ESP begins; old signatures wiped; the table; old signatures wiped from the new partitions. Then an
 * SSD is discarded, unless discard is NULL.
 */
int partition_disk(const struct disk_target *target, discard_progress *discard, struct report *report);

/* Writes only the table, to a device or a file. */
int partition_write_table(const char *path, const struct disk_target *target, struct report *report);

/* Compares every id and place in a disk's table with the plan. 0; -1: the report says what differs. */
int partition_verify(const char *path, const struct disk_target *target, struct report *report);

/* "/dev/sda" + 2 -> "/dev/sda2", "/dev/nvme0n1" -> "/dev/nvme0n1p2"; to be freed. */
char *partition_device(const struct disk_target *target, enum partition part);

/* The GPT type GUID of a partition: EFI system partition, or Linux RAID. */
static inline const char *partition_type(enum partition part)
{
	return part == PART_ESP ? "C12A7328-F81F-11D2-BA4B-00A0C93EC93B" : "A19D880F-05FC-4D3B-A006-743F0F84911E";
}

#define GPT_LEGACY_BOOTABLE (UINT64_C(1) << 2)

#endif
