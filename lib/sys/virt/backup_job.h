/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_BACKUP_JOB_H
#define RINGLET_BACKUP_JOB_H

/*
 * Locks, aborts and undoes backups on this node. During one, libvirt neither saves nor migrates the guest, and the
 * volume cannot be unmounted. So whoever needs to do that aborts the backup first, which then stores nothing.
 * A snapshot or clone of a running guest takes the same lock and ends the same way; it may also have paused the guest.
 *
 * Everything that a backup sets up can be undone by another process, from what the files say. root: "" or a test's
 * tree. volume: "r1". Functions with a report return 0, or -1 if something is left that a later call has to undo.
 */

#include "base/report.h"

/*
 * Aborts a guest's backup: ends its process and libvirt's job, thaws the guest, and unplugs attached disks of a backup.
 * No new backup of the guest begins while this process lives. Call this before a guest is stopped, saved or migrated,
 * and go on whatever it returns. Without a backup it starts no process and does not ask libvirt.
 */
int backup_job_end(const char *root, const char *volume, const char *guest, struct report *report);

/* Unplugs a backup's disks (`ringctl guest attach`) without asking the guest. Bars new ones until this process ends. */
int backup_job_detach(const char *root, const char *volume, const char *guest, struct report *report);

/* Before an unmount: backup_job_end() for all guests. Also deletes what is outdated in BACKUP_TABLES. */
int backup_job_end_volume(const char *root, const char *volume, struct report *report);

/*
 * Undoes what backups that were killed have left, here or on the volume's last node. Those of other processes stay. The
 * caller's own locks on guests do not count and may be lost, also those of backup_job_end().
 */
int backup_job_sweep(const char *root, const char *volume, struct report *report);

/* Removes the mark that a backup has frozen the guest's file systems, because a guest that boots is not frozen. */
void backup_job_before_boot(const char *root, const char *volume, const char *guest);

/*
 * Adds a guest's disks to its AppArmor profile again; a failure is a warning. libvirt rewrites the profile whenever it
 * takes a file away, also a CD, and after a live migration to this node the result lacks the disks. Does nothing unless
 * the volume has an EXPORT_LIST or a FILL_SOCKET on this node.
 */
void backup_job_permit_disks(const char *root, const char *volume, const char *guest, struct report *report);

/* --- for the backup itself --- */

/*
 * Takes a guest's backup lock without waiting, or a share in the volume's (guest NULL), until close(). Whoever aborts
 * the backup kills the holder. Returns a descriptor, or -1 with errno, which is EAGAIN if the lock is held.
 */
int backup_job_lock(const char *volume, const char *guest);

/* Takes the lock of the process that serves a guest's attached disks. Returns like backup_job_lock(). */
int backup_job_lock_attached(const char *volume, const char *guest);

/* Thaws the guest if it has the mark BACKUP_FROZEN. 0: thawed; 1: not frozen, or not running; -1: it may still be. */
int backup_job_thaw(const char *root, const char *volume, const char *guest, struct report *report);

/* Resumes and thaws the guest, ends libvirt's job, and removes the work files. The caller has the guest's lock. */
int backup_job_undo(const char *root, const char *volume, const char *guest, struct report *report);

#endif
