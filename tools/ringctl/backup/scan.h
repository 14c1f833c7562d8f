/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_SCAN_H
#define RINGCTL_SCAN_H

/* Finds the fingerprints of a disk. It reads what may have changed since the last time, and a few pieces more. */

#include "export.h"
#include "witness.h"

/* For the process that watches. */
struct scan_figures {
	uint64_t at;	/* pieces that it has passed; it may begin a second time */
	uint64_t bytes; /* of the disk */
	uint64_t read;	/* bytes, so far */
	uint64_t data;	/* in the end: bytes of the pieces that are not zeros */
	bool missed;	/* a piece had changed without the witness, so all were read */
};

struct scan {
	struct exported *disk;
	const struct witness *witness;
	const char *socket; /* of the witness's bitmap */
	volatile struct scan_figures *figures;
	/* results */
	struct umac128_ctx key;
	struct pieces *table; /* to be freed */
};

/* Also saves the table for the next time. 0 or -1. */
int scan_disk(struct scan *scan, struct report *report);

/* Reads a piece again. 0; -1: that failed, or it does not have its fingerprint; then the saved table is deleted. */
int scan_piece(struct scan *scan, size_t index, void *bytes, struct report *report);

#endif
