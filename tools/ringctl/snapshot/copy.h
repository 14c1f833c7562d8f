/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_COPY_H
#define RINGCTL_COPY_H

/*
 * Copies a guest's folder, or a snapshot, within a volume. On XFS large files share their blocks with the copy; on ext4
 * their data are copied, and holes stay holes. Marks of running work and saved memory are left out. Nothing is synced.
 * Functions with a report return 0 or -1, and give up when await_cancelled is set.
 */

#include "base/report.h"

#define SNAPSHOT_FACTS "snapshot.json" /* in a snapshot's folder, beside the guest's files; it is left out, too */

/*
 * For files that are being written: shares them in pieces, each of which delays the writer only for a moment. The
 * result is of no single moment, but leaves copy_folder() little to do.
 */
int copy_ahead(const char *from, const char *to, struct report *report);

/* Into an existing folder. Nobody may write to the files meanwhile. */
int copy_folder(const char *from, const char *to, struct report *report);

#endif
