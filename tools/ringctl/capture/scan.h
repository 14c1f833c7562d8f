/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_SCAN_H
#define RINGCTL_SCAN_H

/* Computes the fingerprints of a disk's chunks. It reads those that may have changed, and a few as a spot check. */

#include "capture.h"
#include "export.h"

/* For the process that watches. */
struct scan_progress {
	uint64_t at;	/* chunks that it has passed; it may begin a second time */
	uint64_t bytes; /* of the disk */
	uint64_t read;	/* bytes, so far */
	uint64_t data;	/* in the end: bytes of the chunks that are not zeros */
	bool missed;	/* a chunk had changed unseen by the tracker, so all were read */
};

/* Of all disks of a guest, in memory that their processes share. */
struct scan_corrections {
	_Atomic uint64_t chunks;
	_Atomic uint64_t emptied; /* bytes of those that have become holes */
};

struct scan {
	struct nbd_export *disk;
	const struct tracker *tracker;
	const char *socket; /* of the tracker's bitmap */
	volatile struct scan_progress *figures;
	struct scan_corrections *corrections;
	const char *folder; /* on the volume, for a file without a name */
	/* results */
	struct umac128_ctx key;
	struct chunk_table *table; /* to be freed */
	uint8_t *state;		   /* of each chunk; likewise */
	int corrected_fd;	   /* the file with the corrected chunks; -1: none */
};

/*
 * Fills scan->table with the disk's fingerprints, and saves it for the next backup. Needs the fields before the
 * results, and RESTIC_PASSWORD in the environment. 0, or -1 with a report.
 */
int scan_disk(struct scan *scan, struct report *report);

/*
 * Reads a chunk into `bytes`, which has room for CHUNK, after the scan. The disks of a mirror differ where a guest has
 * changed a page while it was being written, and either may answer. 0: it matches its fingerprint; 1: it was different,
 * so the table has a new fingerprint, and later calls give these very bytes; -1: see the report.
 */
int scan_chunk(struct scan *scan, size_t index, void *bytes, struct report *report);

#endif
