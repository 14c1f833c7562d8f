/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_CHANGES_H
#define RINGCTL_CHANGES_H

/*
 * What links a disk to the fingerprints of its last backup, when its trackers have taken turns since. The disk differs
 * from its table only in the chunks that are marked here, or that the present tracker has seen. That is a dirty bitmap
 * with a name that was never used before, or the stamp of a file that no QEMU has open. If the bitmap is gone or the
 * stamp is another, nothing is known. So whoever fails to keep this up to date only causes a full read.
 *
 * root: "" or a test's tree. volume: "r1". disk: of its file.
 */

#include <sys/stat.h>

#include "base/json.h"
#include "base/read_file.h"
#include "plan/backup/chunks.h"

#define BITMAP_PREFIX "ringlet-"

struct tracker_name {
	char s[TRACKER_NAME_TEXT];
};

struct changes {
	struct tracker_name first;   /* the one that the table names */
	struct tracker_name present; /* has seen all writes that are not marked */
	uint64_t bytes;		     /* of the disk */
	uint8_t bit[];		     /* for each chunk, the lowest first */
};

/* Returns a name for a new bitmap; "": there is none. */
struct tracker_name changes_new_bitmap(void);
/* Returns the arguments by which QEMU's commands name a bitmap of a block node. */
struct json_object *changes_bitmap_on(const char *node, const char *name);
/* Returns the stamp of a file. Each write gives it another, unless a crash follows (ocf:ringlet:filesystem). */
struct tracker_name changes_stamp(const struct stat *disk);

/* Returns the path of the disk's struct chunk_table. */
struct path changes_table(const char *root, const char *volume, const struct stat *disk);
/* Returns the size of the struct for a disk of so many bytes. */
size_t changes_size(uint64_t bytes);
/* Returns the disk's changes, to be freed; NULL: it has no table that names a tracker. */
struct changes *changes_read(const char *root, const char *volume, const struct stat *disk);
/* Saves them. 0 or -1. */
int changes_write(const char *root, const char *volume, const struct stat *disk, const struct changes *changes);

static inline bool changes_have(const struct changes *changes, size_t chunk)
{
	return changes->bit[chunk / 8] >> chunk % 8 & 1;
}

static inline void changes_add(struct changes *changes, size_t chunk)
{
	changes->bit[chunk / 8] |= 1U << chunk % 8;
}

#endif
