/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_REPLICA_H
#define RINGCTL_REPLICA_H

/*
 * Reads this node's replica of a volume from its array, below DRBD, which would detach the whole replica at the first
 * error. Unreadable blocks are rewritten, as plan/ha/bad_block.h decides; that makes a disk use a spare sector.
 */

#include "plan/ha/bad_block.h"
#include "ringctl/self.h"

struct replica {
	const struct self *self;
	const char *root;
	const struct cluster_volume *volume;
	const char *array; /* "own", "copy" */
	int minor, fd;
	uint64_t size;		       /* bytes, without DRBD's metadata */
	unsigned char *buffer;	       /* BAD_WINDOW bytes */
	unsigned copied, zeroed, left; /* unreadable blocks so far, by what became of them */
};

/* 0; -1: printed why not. */
int replica_open(struct replica *replica, const struct self *self, const char *root, int minor);
void replica_close(struct replica *replica);
struct drbd_state replica_state(const struct replica *replica);

/* Reads the windows that the range touches. detached: DRBD has just met an error there. */
void replica_check(struct replica *replica, struct byte_range range, bool detached);

/* Records that a block is about to be given up. 0; -1: printed why not. */
int lost_note(const struct replica *replica, uint64_t offset);
/* Finds out whose the recorded blocks were. It does nothing unless the volume is mounted here, and works. */
void lost_name(const struct replica *replica);
#define UNNAMED ".unnamed" /* ends the name of a record whose guest is not known yet */

#endif
