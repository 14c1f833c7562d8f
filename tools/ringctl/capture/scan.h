/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_SCAN_H
#define RINGCTL_SCAN_H

/*
 * Computes the fingerprints of a disk's chunks. It reads those that may have changed, and a few as a spot check. restic
 * needs the names of a whole folder before it opens a chunk, so a folder's chunks wait in memory, and are read once.
 */

#include "capture.h"
#include "export.h"

/* For the process that watches. */
struct scan_progress {
	uint64_t at;	 /* chunks that it has passed; it may begin a second time */
	uint64_t bytes;	 /* of the disk */
	uint64_t read;	 /* bytes that it has looked for changes in, so far */
	uint64_t data;	 /* after scan_disk(): bytes of the chunks that are not known to be zeros */
	uint64_t random; /* of those, about so many cannot be compressed; 0 unless the disk is read whole */
	bool missed;	 /* a chunk had changed unseen by the tracker, so all are read */
};

/* Of all disks of a guest, in memory that their processes share. */
struct scan_corrections {
	_Atomic uint64_t chunks;
	_Atomic uint64_t emptied; /* bytes that were counted as data, and have turned out to be zeros */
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
	size_t unread;		   /* chunks that are left to scan_folder() */
	bool distrusted;	   /* the table is not to be saved */
	char *held;		   /* the chunks of the last folder, unless the kernel has needed that memory */
};

/*
 * Makes the spot check, and fills scan->table. Chunks that may have new data have no true fingerprint there until
 * scan_folder(). Needs the fields before the results, and RESTIC_PASSWORD in the environment. 0, or -1 with a report.
 */
int scan_disk(struct scan *scan, struct report *report);

/*
 * Completes the fingerprints of the folder that begins with the chunk `first`. The table is saved for the next backup
 * as soon as it has all. 0, or -1 with a report.
 */
int scan_folder(struct scan *scan, size_t first, struct report *report);
/* Offers the memory of that folder's chunks to the kernel. That happens by itself if memory gets scarce. */
void scan_let_go(const struct scan *scan);

/*
 * Gets a chunk into `bytes`, which has room for CHUNK, after scan_folder(). If it is not in memory, it is read, and the
 * disks of a mirror differ where a guest has changed a page while it was being written. 0: it matches its fingerprint;
 * 1: it was different, so the table has a new fingerprint, and later calls give these very bytes; -1: see the report.
 */
int scan_chunk(struct scan *scan, size_t index, void *bytes, struct report *report);

#endif
