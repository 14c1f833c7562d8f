/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_SERVE_H
#define RINGCTL_SERVE_H

/* Shows a disk by FUSE, read-only: as one file, or as a folder of chunks. libfuse is loaded only when it is needed. */

#include "base/report.h"
#include "plan/backup/chunks.h"

struct served_disk {
	uint64_t bytes;
	const struct chunk_table *table;			       /* NULL: it is one file */
	int (*read)(void *user, void *to, size_t length, uint64_t at); /* 0 or -1; with a table, always a whole chunk */
	void *user;
	volatile bool *ready;			   /* NULL, or set once it is mounted */
	int (*complete)(void *user, size_t first); /* the table, before the folder with that chunk is listed; 0 or -1 */
	void (*leave)(void *user);		   /* a folder was closed */
};

/* Mounts the disk on the existing `at` (with a table a folder, else a file). Serves until an unmount or an error. */
void serve_disk(const struct served_disk *disk, const char *at, struct report *report);

#endif
