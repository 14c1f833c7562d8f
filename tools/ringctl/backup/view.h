/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_VIEW_H
#define RINGCTL_VIEW_H

/*
 * Shows a guest's folder as it was at a cut, at BACKUP_GUESTS NAME, to this process and its children. It is the real
 * folder, with the copies of the small files mounted over theirs, and over each disk a file that qemu-storage-daemon
 * serves by FUSE. backup_job_undo() removes it.
 */

#include "cut.h"

/* path: the view. disk_bytes: the size of all disks in it. 0; -1: see the report. */
int view_make(const char *path, const struct cut *cut, uint64_t *disk_bytes, struct report *report);

#endif
