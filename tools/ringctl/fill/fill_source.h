/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_FILL_SOURCE_H
#define RINGCTL_FILL_SOURCE_H

/*
 * One destination of the backups, as `restic mount` shows it. A process of its own mounts it when it is wanted, and
 * again after trouble. That process has no file of the volume, so a restic that hangs cannot hold up the unmount.
 */

#include <stdatomic.h>
#include <stdbool.h>

#include "plan/backup/chunks.h"
#include "sys/virt/guest_filling.h"

struct chunk_path {
	char snapshot[65], chunk[1024]; /* restic's id, and the path in that snapshot */
};

/* In memory that both processes have. */
struct fill_source {
	/* The filler sets these. */
	atomic_bool wanted;
	atomic_bool locks;  /* the repository, against a prune */
	atomic_bool failed; /* a chunk could not be read. A new mount finds data that was moved or mended */
	atomic_bool urgent; /* a person, or a guest that is complete, waits for that mount */
	atomic_int readers;
	atomic_bool doubt;	   /* the filler opens one, the other process ends it */
	struct chunk_path doubted; /* could not be read, which may be damage */
	/* The mounting process sets these. */
	atomic_int pid;	     /* that sees the mount; 0: no new read may begin */
	atomic_uint mounts;  /* so far */
	atomic_uint damaged; /* how many of the latest in a row had failures that the line does not explain */
	atomic_bool down;    /* the last try has failed, for this reason, and no chunk has come since */
	char reason[120];
};

/* Starts the process that mounts the first or second (copy) destination once `wanted`. Before threads. NULL: errno. */
struct fill_source *fill_source_start(bool copy);

/*
 * Opens a chunk in the mount that process `pid` sees. Its name has its fingerprint, so any backup with that name will
 * do. path: its snapshot is tried first; it gets where the chunk was found. Returns a descriptor with O_DIRECT, to be
 * closed, or -1 with errno.
 */
int fill_source_open(int pid, const struct fill_map *map, size_t index, struct fingerprint print,
		     struct chunk_path *path);

#endif
