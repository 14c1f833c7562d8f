/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_DISK_SET_H
#define RINGLET_DISK_SET_H

/*
 * The disks of a finished node as a person sees them: the number of each, its state in the arrays, and which ones are
 * missing.
 *
 * The GUID of a disk's table tells its number. If the disk was not opened or cannot be read, the node's record does
 * (disk_record.h).
 */

#include "plan/disk/array_facts.h"
#include "plan/disk/disk.h"
#include "plan/disk/disk_record.h"

enum set_state {
	/* Of this node: */
	SET_IN_SYNC,	/* in all arrays that are there */
	SET_REBUILDING, /* in all of them, but not in sync in some */
	SET_PARTLY,	/* in some of them */
	SET_FAULTY,	/* it failed in an array */
	SET_MISSING,
	/* In no array: */
	SET_STALE,   /* it was a disk of this node, but failed or was pulled, so its data are old */
	SET_SIBLING, /* of another node of this cluster */
	SET_BLANK,
	SET_FOREIGN,
	SET_UNOPENED, /* its content was not read */
};

struct set_disk {
	int number; /* 0: none, or not known */
	enum set_state state;
	bool here;
	struct disk_facts disk; /* of a missing disk: what the record knows; contents are borrowed */
	bool failing;		/* it expects to fail soon (SMART) */
	bool write_error;	/* a write has failed, and md has kept it */
	int leaves;		/* the number that it is handing over to a new disk; 0: none */
	unsigned unreadable;	/* bit a: it has bad blocks there */
	int permille;		/* how far it is rebuilt; -1: it is not being rebuilt */
	unsigned members;	/* bit a: it is a working member of array a */
	unsigned synced;	/* bit a */
	unsigned failed;	/* bit a */
};

#define SET_MAX 256 /* a node's own disks and the missing ones are always among them */

struct disk_set {
	struct set_disk disk[SET_MAX]; /* those with numbers first, in order */
	unsigned count;
	unsigned disks; /* how many the node should have: they are numbered from 1 to this */
};

/* array: boot, root, own, copy. */
void disk_set_make(struct disk_set *set, const struct cluster *cluster, int node, const struct disk_facts *facts,
		   size_t count, const struct array_facts array[ARRAYS], const struct disk_record *record);

/* Is it, or should it be, a member of this node's arrays? */
static inline bool set_state_ours(enum set_state state)
{
	return state <= SET_MISSING;
}

/* Is the block device this disk, or a partition of it? "sda3" of "sda", "nvme0n1p3" of "nvme0n1". */
bool disk_has_partition(const char *disk, const char *name);

/* "in sync", "rebuilding 42 %", "in boot and root only", "failed in root", "missing"... For the caller to free. */
char *disk_set_state_of(const struct set_disk *disk);

/* One word for programs: "in-sync", "rebuilding", "partly", "faulty", "missing", "stale", "sibling", "blank"... */
const char *disk_set_state_word(enum set_state state);

/* "disk 2 (sdb, serial X)", "disk 2 (serial X)", "disk 2", "sde (serial Y)". For the caller to free. */
char *disk_set_name_of(const struct set_disk *disk);

/* "boot, root and copy", of bits; for the caller to free. */
char *arrays_named(unsigned bits);

#endif
