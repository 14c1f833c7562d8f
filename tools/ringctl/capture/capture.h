/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_CAPTURE_H
#define RINGCTL_CAPTURE_H

/*
 * A point-in-time view of a guest's disks, by libvirt's backup job in pull mode: QEMU copies each block to a scratch
 * file before the guest overwrites it, and serves the disks of that moment by NBD. The guest's own writes go to its
 * disks and their mirror as always. backup_job_undo() ends all of it.
 */

#include "backup_source.h"
#include "changes.h"

/*
 * A change tracker (tracker.c) tells which chunks of a disk have changed since its last backup. For a running guest it
 * is a dirty bitmap in its QEMU; for a stopped one, the file's stamp. changes.h has what earlier ones have seen. It is
 * only a shortcut: whatever fails here, the disk is read whole.
 */
struct tracker {
	char table[96];			  /* path of the disk's struct chunk_table */
	char previous[TRACKER_NAME_TEXT]; /* counts only if the table names it; "": read the whole disk */
	char next[TRACKER_NAME_TEXT];	  /* starts before the capture, for the next backup; "": none */
	char node[32];			  /* QEMU's block node that has both bitmaps */
	struct changes *changes;	  /* since `previous` began; NULL: none are known */
};

/* Fills the tracker of the disk facts.file[file]: finds the previous, starts the next. Call it before libvirt's job. */
void tracker_begin(struct tracker *tracker, const struct backup_source *source, size_t file);

/* Exports the present bitmap, if any, as `next` on the running job's NBD server. A failure clears `previous`. */
void tracker_export(struct tracker *tracker, const struct backup_source *source);

struct capture {
	const struct backup_source *source;
	char *scratch;		 /* folder on the volume */
	char *copies;		 /* folder on this node, with the small files of that moment */
	char *socket;		 /* of the NBD server; each export has the name of its disk's target */
	struct tracker *tracker; /* for each file of the facts */
	int64_t time;		 /* seconds since 1970 */
	bool frozen;		 /* the guest's file systems were frozen at that time */
	bool full;		 /* the job was ended for lack of room */
};

#define CAPTURE_COPY "%s/%zu" /* what stands for a file: the folder of the copies, its index in the facts */

/*
 * Captures the guest as it is now, frozen for a moment if facts.agent is set. A stopped guest gets no job, so nothing
 * holds its disks still. The caller has backup_job_lock(), and has called backup_job_undo(). 0; -1: see the report,
 * which may be empty if `full` is set or the program was cancelled. In any case call capture_free() and
 * backup_job_undo(). source must outlive it.
 */
int capture_begin(struct capture *capture, const struct backup_source *source, struct report *report);
void capture_free(struct capture *capture);

/* Reserves room for the scratch files; call it twice a second. False: the volume is too full, so the job was ended. */
bool capture_keep_room(void *capture);

/* True if libvirt's job still runs, or none is needed. For disks without a job, also ask backup_source_changed(). */
bool capture_is_valid(const struct capture *capture);

/*
 * Freezes the guest's file systems by its guest agent. Its folder in BACKUP_SCRATCH has to exist. what: "backup",
 * "snapshot" or "clone", for messages. 0: frozen until capture_thaw(); 1: it runs on unfrozen, with a warning; -1: it
 * may be stuck frozen, see the report.
 */
int capture_freeze(const struct backup_source *source, const char *what, struct report *report);
/* Tries backup_job_thaw() for five minutes, and returns like it. Unless cancelled, -1 has an alarm and a report. */
int capture_thaw(const struct backup_source *source, const char *what, struct report *report);

#endif
