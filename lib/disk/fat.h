/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_FAT_H
#define RINGLET_FAT_H

/*
 * FAT file systems, made and read by mkfs.fat and mtools. A new one is made in an unnamed file in memory; an existing
 * one is read in place. Nothing is mounted, and neither a loop device nor root is needed.
 *
 * The same shape and files always give the same bytes: neither clock nor chance plays a part.
 */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/report.h"

struct fat {
	const char *disk; /* the disk that it is for, as the report names it */
	int fd;
	char path[48];
};

struct fat_file {
	const char *path; /* "EFI/debian/grub.cfg" */
	const void *bytes;
	size_t length;
};

struct fat_shape {
	uint64_t size;	 /* bytes of the partition */
	uint64_t start;	 /* bytes before it on the disk */
	unsigned sector; /* bytes, also of a cluster */
	uint32_t id;	 /* of the volume: 0x1A2B3C4D is shown as 1A2B-3C4D */
};

/* Reserved sectors before its tables; the first one makes it a file system. */
#define FAT_RESERVED 32

/* The next functions return 0; -1: the report says why not. */

/* Makes an empty one. Call fat_free() in either case. */
int fat_make(struct fat *fat, const char *disk, const struct fat_shape *shape, struct report *report);
void fat_free(struct fat *fat);
/* The folder above must exist. */
int fat_add_folder(const struct fat *fat, const char *path, struct report *report);
int fat_add_file(const struct fat *fat, const struct fat_file *file, struct report *report);

/*
 * Its bytes up to the last ones in use, rounded up to a multiple of 4096; the rest is free and may hold anything. From
 * direct_room(), to be freed. NULL: the report says why not.
 */
unsigned char *fat_bytes(const struct fat *fat, size_t *length, struct report *report);

/* Writes the id of this shape into such bytes, which were made for the same shape with any id. */
void fat_set_id(unsigned char *bytes, const struct fat_shape *shape);

/* Is this the first sector of the file system with that id? Nothing else in it is checked. */
bool fat_is_first(const unsigned char *sector, uint32_t id);

enum fat_found {
	FAT_SAME,
	FAT_DIFFERS,
	FAT_MISSING,
	FAT_UNREADABLE, /* there is no FAT file system, or it is damaged */
};

/* Does it hold that file? -1: mtools could not be run; the report says why. */
int fat_find(const char *path, uint64_t at, const struct fat_file *file, struct report *report);

#endif
