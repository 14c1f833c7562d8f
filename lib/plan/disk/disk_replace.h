/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_DISK_REPLACE_H
#define RINGLET_DISK_REPLACE_H

/*
 * Replacing a disk: which number the new one takes, whether it may, and what to do next. This only decides.
 *
 * disk_replace() allows a replacement once, and the node's record keeps it. From then on disk_replace_next() finds the
 * next step by looking at the record, the disk and the arrays. So a replacement can be interrupted at any point, and
 * two processes that work on it at the same time do it only once.
 *
 * The order: the mark "newborn" and the table; then its partitions join boot, root, own and copy; and when boot and
 * root are complete on it, the boot code. So a disk that is not filled never boots.
 *
 * An old disk that still works stays in each array until md has copied it. But Linux 6.12 must not be asked for that in
 * a RAID10: after a read error it leaves a hole in the new member, unlisted (raid10.c, fix_recovery_read_error). There
 * md first checks the array, which mends the mirror's bad sectors from the old disk, and then rebuilds from the mirror.
 */

#include "plan/disk/disk_set.h"

struct replace_facts {
	const struct cluster *cluster;
	int node;
	const struct disk_facts *disks; /* all disks of the machine, with their contents */
	size_t count;
	const struct array_facts *array; /* ARRAYS */
	const struct disk_record *record;
	const struct disk_set *set; /* made from the same facts */
};

struct replace_wish {
	const char *name; /* "sde" or "/dev/sde" */
	int number;	  /* 0: the one disk that is missing */
	bool erase;	  /* it may be used even if it is not blank */
};

struct replace_grant {
	int number;
	const struct disk_facts *disk;
	bool erase; /* its content will be lost */
};

/*
 * 0: allowed, though the report may hold warnings; 1: refused, and the report says why and what would change it. To be
 * asked before anything is written.
 */
int disk_replace(struct replace_grant *grant, const struct replace_facts *facts, const struct replace_wish *wish,
		 struct report *report);

enum replace_step {
	REPLACE_DONE,	   /* done, though arrays may still be rebuilding */
	REPLACE_STUCK,	   /* only a person can help: text says why */
	REPLACE_WAIT,	   /* until an array is rebuilt: text says which */
	REPLACE_PARTITION, /* target */
	REPLACE_CLEAN,	   /* array: remove members that failed or are gone */
	REPLACE_ADD,	   /* array, target: add the disk's partition to the array */
	REPLACE_HAND_OVER, /* array, member: md is to copy this member to the new one */
	REPLACE_CHECK,	   /* array: its check was cut off, and begins again */
	REPLACE_FAIL,	   /* array, member: it has done its part in the check */
	REPLACE_SEAL,
};

struct replace_next {
	enum replace_step step;
	int array;
	struct disk_target target;
	char member[32]; /* of the old disk */
	bool check;	 /* with REPLACE_ADD: begin a check of the array first */
	char text[160];	 /* one line */
};

/* For a number whose entry in the record is not sealed. erase: true only for the caller that has just been allowed to
 * erase the disk. */
void disk_replace_next(struct replace_next *next, const struct replace_facts *facts, int number, bool erase);

/*
 * The layout of the new disk, copied from one that is there. 0; -1: none of them shows all its partitions, or they are
 * not where this Ringlet puts them.
 */
int disk_replace_target(struct disk_target *target, const struct replace_facts *facts, const struct disk_facts *disk,
			int number);

/* The next number after this one whose replacement is not finished; 0: none. */
int disk_replace_pending(const struct disk_record *record, int after);

#endif
