/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_PLAN_BACKUP_ATTRS_H
#define RINGLET_PLAN_BACKUP_ATTRS_H

/*
 * What the cluster remembers of its backups, so that a health check need not open the repository. Each fact is a
 * permanent Pacemaker attribute of the node that set it. Of several with one name, the latest counts. Pure; times are
 * seconds since 1970, and times of day are local. `kind` is one of ATTR_*, and `of` is what follows it in the name: a
 * guest, a volume, ATTR_OF_COPY or "". Returned attributes and names point into attrs, until that changes.
 */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* For each guest, with its name appended: a time. */
#define ATTR_STORED "ringlet-stored-"	/* of its last backup; then a blank and the disks left out, if any */
#define ATTR_DONE "ringlet-done-"	/* that backup was complete */
#define ATTR_UPLOAD "ringlet-upload-"	/* restic was at work on it; noted only if that takes long, or fails */
#define ATTR_SINCE "ringlet-since-"	/* it appeared, and needs backups from then on */
#define ATTR_GONE "ringlet-gone-"	/* a person removed it */
#define ATTR_AWAITED "ringlet-awaited-" /* Pacemaker forgot it, as its volume was new; then a blank, and that volume */
#define ATTR_TESTED "ringlet-tested-"	/* it was booted; then the rest of sandbox_format() */

/* Per guest: the time of a backup with unusual changes, a blank, and a clause. None expires for HOLD_SECONDS. */
#define ATTR_UNUSUAL "ringlet-unusual-"
#define HOLD_SECONDS (14L * 24 * 3600)
#define ATTR_ACCEPTED "ringlet-accepted" /* time up to which a person has called all such changes harmless */

/* Per guest: a live restore is filling its disks, so no backup is deleted. Holds struct fill_attr, with blanks. */
#define ATTR_FILLING "ringlet-filling-"
#define FILL_ATTR_SECONDS 300 /* after which it is renewed at the latest */
struct fill_attr {
	int64_t time; /* 0: there is no such attribute */
	int percent;
	int64_t seconds;     /* that were left at that time; -1: unknown */
	uint64_t unreadable; /* chunks that a person may give up */
	char trouble[160];   /* why it makes no progress, or "" */
};

/* For each volume, with its name appended. */
#define ATTR_RECOVERY "ringlet-newborn-"  /* it waits for its guests: struct ha_volume has the values */
#define ATTR_RESTORED "ringlet-restored-" /* a time, a blank, and what has come back */

#define ATTR_VERIFIED "ringlet-verified" /* time of the last check; negative if errors were found */
#define ATTR_READS "ringlet-reads"	 /* the highest BACKUP_FORMAT that it can restore; nodes of 0.6.0 ask for it */
#define ATTR_FULL "ringlet-full"	 /* time at which the repository had no room; until the next prune */
#define ATTR_TRIED "ringlet-tried"	 /* time at which the last backup began */
#define ATTR_FOREIGN "ringlet-foreign"	 /* time at which the repository had another owner */
#define ATTR_INSTALLATION "ringlet-installation" /* random; tells this cluster from others of the same media */

#define ATTR_MISDATED "ringlet-misdated" /* the latest time of the backups that are dated in the future */
#define ATTR_OFTEN "ringlet-often"	 /* time at which the last backup of the profile's `often` guests began */

/* The second destination. */
#define ATTR_OF_COPY "-copy"	       /* appended to ATTR_VERIFIED, ATTR_FULL, ATTR_MISDATED and ATTR_FOREIGN */
#define ATTR_COPIED "ringlet-copied"   /* time at which it had all newest backups */
#define ATTR_COPYING "ringlet-copying" /* time since which the profile has it */

struct backup_attr {
	char node[16], name[64], value[240];
	unsigned earlier; /* the entry before it in its chain */
};

#define ATTR_CHAINS 512

struct backup_attrs {
	struct backup_attr *list;
	size_t count;
	unsigned last[ATTR_CHAINS]; /* of the entries whose names have this hash; counted from 1, and 0 is none */
	struct backup_attrs_guest {
		char name[64];
		bool excepted; /* it gets no backups */
	} * guest;	       /* all that the cluster has */
	size_t guests;
};

/* Appends copies of the strings to the list in memory. It replaces no entry, and Pacemaker is not told. */
void backup_attrs_add(struct backup_attrs *attrs, const char *node, const char *name, const char *value);
void backup_attrs_free(struct backup_attrs *attrs);

/* Returns the attribute of this kind with the latest time, from any node; NULL: there is none. */
const struct backup_attr *backup_attrs_find(const struct backup_attrs *attrs, const char *kind, const char *of);
/* Returns the time in the latest attribute of this kind, without its sign (see ATTR_VERIFIED); 0: there is none. */
int64_t backup_attrs_time(const struct backup_attrs *attrs, const char *kind, const char *of);
/* Returns the time in a guest's attribute; 0: none, or it is of an earlier, removed guest of the same name. */
int64_t backup_attrs_guest_time(const struct backup_attrs *attrs, const char *kind, const char *guest);

/* True if the named node has announced that it can restore this BACKUP_FORMAT. Without ATTR_READS, false even for 1. */
bool backup_attrs_node_reads(const struct backup_attrs *attrs, const char *node, int format);

/* Returns when the guest's last backup ended, or since when it needs backups if that is later; 0: unknown. */
int64_t backup_attrs_waits_since(const struct backup_attrs *attrs, const char *guest);
/* True if the guest's next backup may take long: it has none yet, or its last upload was cut off. */
bool backup_attrs_takes_long(const struct backup_attrs *attrs, const char *guest);
/* Names a guest whose upload was cut off within the last week, and would begin anew after a prune; NULL: none. */
const char *backup_attrs_unfinished(const struct backup_attrs *attrs, int64_t now);

/* Returns the progress of the guest's live restore, parsed from ATTR_FILLING. */
struct fill_attr backup_attrs_filling(const struct backup_attrs *attrs, const char *guest);
/* Formats the progress of a live restore as a value for ATTR_FILLING. Returns `value`. */
const char *fill_attr_format(const struct fill_attr *attr, char value[240]);
/* Names a guest whose live restore is still filling its disks; NULL: none. */
const char *backup_attrs_any_filling(const struct backup_attrs *attrs);

/* Returns an ATTR_UNUSUAL that is recent enough to keep all backups from expiring; NULL: none. */
const struct backup_attr *backup_attrs_hold(const struct backup_attrs *attrs, int64_t now);

/* Finds a guest by its name; NULL: the cluster has no such guest. */
const struct backup_attrs_guest *backup_attrs_guest(const struct backup_attrs *attrs, const char *name);

/* True if the guest needs backups, but has neither one nor ATTR_SINCE. So nothing says yet when one is overdue. */
bool backup_attrs_is_new(const struct backup_attrs *attrs, const char *guest);
/* True if the attribute can be deleted: it is too old, or its guest is gone or no longer needs it. */
bool backup_attrs_is_obsolete(const struct backup_attrs *attrs, const struct backup_attr *attr, int64_t now);
/* True if this cluster has itself made a backup of one of its guests, and has not only restored one. */
bool backup_attrs_have_stored(const struct backup_attrs *attrs);

/*
 * True if the nightly backup, due at the time of day `at` ("01:00"), is an hour late and has not begun, and a guest has
 * waited since before then. Either the nodes were off, or the hour was skipped for summer time.
 */
bool backup_attrs_night_missed(const struct backup_attrs *attrs, const char *at, int64_t now);

/*
 * True if a daytime backup is due and has not begun. These follow the nightly one, at the time of day `at`, every
 * `hours` hours, which must not be 0.
 */
bool backup_attrs_often_due(const struct backup_attrs *attrs, const char *at, unsigned hours, int64_t now);

#endif
