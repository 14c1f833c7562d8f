/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_VIEW_H
#define RINGCTL_VIEW_H

/*
 * The folder that restic backs up: a guest's files as they were captured, at BACKUP_GUESTS NAME, for this process and
 * its children. It consists of mounts: real files, copies of the small ones, and disks. backup_job_undo() removes it.
 */

#include "ringctl/capture/capture.h"
#include "ringctl/capture/scan.h"

struct view {
	const char *path;
	struct capture *capture;
	/* results, for all disks together */
	uint64_t data;	 /* bytes that are shown */
	uint64_t holes;	 /* bytes that are left out */
	uint64_t random; /* of data, about so many cannot be compressed */
	uint64_t files;	 /* bytes of the other files in the guest's folder */
	struct scan_corrections *corrections;
	struct shared *disks; /* with their processes */
};

/*
 * Mounts the view in a new mount namespace, in which this process stays; set path and capture first. It
 * spot-checks the disks, maybe for hours, and calls capture_keep_room() meanwhile. 0, or -1 with a report.
 */
int view_make(struct view *view, struct report *report);

/*
 * True if restic has to run again, because sizes or names have changed since the last call. Updates data and holes.
 * *chunks: how many fingerprints were corrected.
 */
bool view_take_corrections(struct view *view, uint64_t *chunks);

/* The disks are scanned while restic lists them. These tell how much was read for that so far: in all, and of each. */
uint64_t view_bytes_read(const struct view *view);
void view_print_read(const struct view *view);

/* For view_make(): a child mounts the disk facts.file[file] on the existing `at`. 0 once it has; -1 with a report. */
int view_disk(struct view *view, size_t file, const char *at, struct report *report);

#endif
