/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_FILLER_H
#define RINGCTL_FILLER_H

/*
 * Fetches the missing chunks of all live restores on one volume, in threads: first those that a guest waits for, then
 * the rest. In both, guests rank by the start of their restores. A process has one filler, which ends with it. Any
 * thread may call these functions, after filler_start(). Chunks count from 0, and must lie within the disk.
 */

#include "fill_disk.h"
#include "fill_source.h"

/* Starts the threads, idle until filler_scan(). volume: "r1". source[1] may be NULL. password: restic's. 0 or errno. */
int filler_start(const char *volume, struct fill_source *const source[2], const char *password);

/* Takes up new guests, lets go of gone ones, and wakes all waits, which have no timer. Call it a few times a second. */
void filler_scan(void);

/* Finds a disk by the path that it will have when complete, and holds it until filler_release(); NULL: none. */
struct fill_disk *filler_take(const char *path);
void filler_release(struct fill_disk *disk);
/* Clears the guest's pending requests and errors on this disk: its QEMU has ended, and the next may want others. */
void filler_forget_guest(struct fill_disk *disk);

/*
 * Has these bytes fetched first, and waits. False: the guest should pause. It is starved already, or this request has
 * waited for 10 s, or QEMU's slots for requests have been full for that long.
 */
bool filler_need(struct fill_disk *disk, uint64_t at, uint64_t length);
/* True if chunk `index` is in the disk already. */
bool filler_has(struct fill_disk *disk, size_t index);
/* Syncs the guest's disks, and from now on each write to them. False: writes may be lost. */
bool filler_write_through(const char *guest);

/* Of all disks of a guest. */
struct fill_progress {
	size_t disks;
	size_t chunks, missing, unreadable; /* chunks: those that were missing when the restore began */
	size_t retries;			    /* unreadable chunks whose last try has not ended */
	size_t queue;			    /* missing chunks of it, and of those before it */
	double starved; /* seconds for which it has been paused without a chunk; 0: it has all that it wants */
	int error;	/* errno of a chunk that could not be written */
	bool flush_failed;
	bool copy; /* it is read from the second destination, where that has the chunk */
};
/* Returns how far the filling of this guest's disks has got. All zeros: it has none that are being filled. */
struct fill_progress filler_progress(const char *guest);
/* Returns how many chunks the filler has written since its start, for all guests. */
uint64_t filler_stored(void);

/* Begins or cancels a last try, at both destinations, of the guest's CHUNK_UNREADABLE chunks. */
void filler_retry(const char *guest, bool on);
/* Leaves zeros for good in place of the guest's CHUNK_UNREADABLE chunks, and prints each. Returns their number. */
size_t filler_give_up(const char *guest);

/* After filler_start(): serves NBD in threads, which call filler_scan(). Replaces the socket `path`. 0 or an errno. */
int nbd_server_start(const char *path);

#endif
