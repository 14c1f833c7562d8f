/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_NOTES_H
#define RINGLET_NOTES_H

/*
 * What the cluster remembers of its backups, so that its health needs no look into the repository. A note is a
 * permanent attribute of the node that made it. Of several with one name, the latest counts. Pure; all times are
 * seconds since 1970.
 */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* For each guest, with its name appended: a time. */
#define NOTE_STORED "ringlet-stored-"	/* of its last backup */
#define NOTE_DONE "ringlet-done-"	/* that backup was complete */
#define NOTE_UPLOAD "ringlet-upload-"	/* restic was at work on it; noted only if that takes long, or fails */
#define NOTE_SINCE "ringlet-since-"	/* it appeared, and needs backups from then on */
#define NOTE_GONE "ringlet-gone-"	/* a person removed it */
#define NOTE_AWAITED "ringlet-awaited-" /* Pacemaker forgot it, as its volume was new; then a blank, and that volume */

/* Likewise: a backup with unusual changes; then a blank, and a clause. No backup expires for HOLD_SECONDS. */
#define NOTE_UNUSUAL "ringlet-unusual-"
#define HOLD_SECONDS (14L * 24 * 3600)
#define NOTE_ACCEPTED "ringlet-accepted" /* time up to which a person has called all such changes harmless */

/* Likewise: its disks are still being restored, so no backup is deleted. The fields follow the time, with blanks. */
#define NOTE_FILLING "ringlet-filling-"
#define FILL_NOTE_SECONDS 300 /* after which it is renewed at the latest */
struct fill_note {
	int64_t time; /* 0: there is no such note */
	int percent;
	int64_t seconds;     /* that were left at that time; -1: unknown */
	uint64_t unreadable; /* pieces that a person may give up */
	char trouble[160];   /* why it does not get on; "" */
};

/* For each volume, with its name appended. */
#define NOTE_NEWBORN "ringlet-newborn-"	  /* it waits for its guests: struct ha_volume has the values */
#define NOTE_RESTORED "ringlet-restored-" /* a time, a blank, and what has come back */

#define NOTE_VERIFIED "ringlet-verified"	 /* time of the last check; negative if errors were found */
#define NOTE_READS "ringlet-reads"		 /* the highest BACKUP_FORMAT that this node can restore */
#define NOTE_FULL "ringlet-full"		 /* time at which the repository had no room; until the next prune */
#define NOTE_TRIED "ringlet-tried"		 /* time at which the last backup began */
#define NOTE_FOREIGN "ringlet-foreign"		 /* time at which the repository had another owner */
#define NOTE_INSTALLATION "ringlet-installation" /* random; tells this cluster from others of the same media */

#define NOTE_MISDATED "ringlet-misdated" /* the latest time of the backups that are dated in the future */
#define NOTE_OFTEN "ringlet-often"	 /* time at which the last backup of the profile's `often` guests began */

/* The second destination. */
#define NOTE_OF_COPY "-copy"	       /* appended to NOTE_VERIFIED, NOTE_FULL, NOTE_MISDATED and NOTE_FOREIGN */
#define NOTE_COPIED "ringlet-copied"   /* time at which it had all newest backups */
#define NOTE_COPYING "ringlet-copying" /* time since which the profile has it */

struct note {
	char node[16], name[64], value[240];
};

struct notes {
	struct note *list;
	size_t count;
	struct notes_guest {
		char name[64];
		bool excepted; /* it gets no backups */
	} * guest;	       /* all that the cluster has */
	size_t guests;
};

void notes_add(struct notes *notes, const char *node, const char *name, const char *value);
void notes_free(struct notes *notes);

/* The latest note of this kind. of: the guest or volume, else "". NULL: there is none. */
const struct note *notes_find(const struct notes *notes, const char *kind, const char *of);
/* Its time; 0: there is none. */
int64_t notes_time(const struct notes *notes, const char *kind, const char *of);
/* The same for NOTE_STORED and NOTE_SINCE, without what is known of a removed guest of the same name. */
int64_t notes_guest_time(const struct notes *notes, const char *kind, const char *guest);

/* This node can restore that format. */
bool notes_node_reads(const struct notes *notes, const char *node, int format);

/* From when the guest waits for its next backup; 0: unknown. */
int64_t notes_waits_since(const struct notes *notes, const char *guest);
/* It has no backup yet, or its last upload was cut off. */
bool notes_takes_long(const struct notes *notes, const char *guest);
/* A guest whose upload was cut off within the last week, and would have to begin anew after a prune; NULL: none. */
const char *notes_unfinished(const struct notes *notes, int64_t now);

struct fill_note notes_filling(const struct notes *notes, const char *guest);
const char *fill_note_format(const struct fill_note *note, char value[240]);
/* A guest that is being filled; NULL: none. */
const char *notes_any_filling(const struct notes *notes);

/* A NOTE_UNUSUAL that still holds; NULL: none. */
const struct note *notes_hold(const struct notes *notes, int64_t now);

/* NULL: the cluster has no such guest. */
const struct notes_guest *notes_guest(const struct notes *notes, const char *name);

/* The guest needs backups, but neither has one nor NOTE_SINCE. So nothing says yet when one is overdue. */
bool notes_is_new(const struct notes *notes, const char *guest);
/* The note is of no use any more. */
bool notes_is_spent(const struct notes *notes, const struct note *note, int64_t now);
/* This cluster has itself made a backup of one of its guests, and has not only restored one. */
bool notes_have_stored(const struct notes *notes);

/*
 * The backup that was due last, at this time of day ("01:00"), has not begun for an hour: the nodes were off, or the
 * hour was skipped for summer time.
 */
bool notes_night_is_missed(const struct notes *notes, const char *at, int64_t now);

/* A backup by day is due: they follow that time of day at intervals of so many hours. */
bool notes_often_is_due(const struct notes *notes, const char *at, unsigned hours, int64_t now);

#endif
