/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_ATTACH_H
#define RINGCTL_ATTACH_H

/*
 * Gives a running guest the disks of a backup, read-only, and fetches only what it reads. The guest understands its own
 * file systems, so the node never parses them. Its definition does not change, and backup_job_detach() ends it all.
 */

#include "base/report.h"
#include "plan/backup/catalog.h"

struct attachment {
	const char *volume, *guest; /* "r1", and the guest on it that gets the disks; it must run on this node */
	const struct backup *backup;
	unsigned disk;	  /* only this one, from 1; 0: all */
	const char *bus;  /* "usb" or "scsi"; NULL: by what the guest has */
	bool locks;	  /* lock the repository against a prune */
	const char *node; /* this one's name */
};

/*
 * Starts a daemon that serves the backup's disks from the selected destination (restic.h), and waits until the guest
 * has them. They are detached after 12 idle hours, or a read that hangs for two minutes. 0, or -1 with a report.
 */
int attach_hold(const struct attachment *a, struct report *report);

#endif
