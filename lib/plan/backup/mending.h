/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_MENDING_H
#define RINGLET_MENDING_H

/*
 * Decides how a damaged repository is repaired. Pure.
 *
 * restic takes each block that its index names for sound. So damaged blocks first leave the index. A block that is then
 * stored again, from wherever, makes all backups whole that share it. Only what lacks blocks after that is deleted, and
 * only if a person says so, because the rest of it can still be restored.
 */

#include "base/argv.h"
#include "plan/backup/catalog.h"

struct mending_facts {
	bool noted;	   /* a check or a restore has met damage */
	bool errors;	   /* restic finds some without reading the data */
	size_t unreadable; /* snapshots whose own file is damaged */
	unsigned unread;   /* a bit for each part of the data that was not read since the damage was met */
	bool copy;	   /* this is the second destination */
	bool two;	   /* there is another one */
	bool deletes;	   /* a person allows that */
};

/* In their order. */
enum mending_step {
	MEND_SET_ASIDE,
	MEND_INDEX,
	MEND_READ,
	MEND_FETCH,
	MEND_STORE,
	MEND_DELETE,
	MEND_VERIFY,
	MEND_STEPS
};

/* Returns a bit for each step that is to be taken; 0: no damage is known. */
unsigned mending_steps(const struct mending_facts *facts);
const char *mending_name(enum mending_step step);  /* for JSON: "read" */
const char *mending_words(enum mending_step step); /* for a person */

/* Returns the parts that are still to be read; at least one. spoiled: as for record_next_part(). */
unsigned mending_unread(const struct record *record, int64_t spoiled);

/*
 * What lacks blocks, by the output of `restic repair snapshots --dry-run`. That has no fields, but nothing else covers
 * all snapshots in one pass. So it only names suspects: a deletion needs restic_lacks(), and "repaired" needs a check.
 * Begin with all zeros.
 */
struct lacking {
	struct argv snapshots; /* the first digits of their ids */
	struct argv records;   /* likewise, for those of BACKUP_RECORD */
	struct argv files;     /* paths; restic names each only for the first snapshot that has it */
	bool wants_files;      /* set by the caller */
	char current[9];
	bool is_record;
};
/* Takes the next line into `user`, a struct lacking. */
void lacking_feed(void *user, const char *line);
bool lacking_has(const struct lacking *lacking, const char *id); /* among its snapshots */
void lacking_free(struct lacking *lacking);

/* Returns the same backup as s in this catalog, but under another id, as a copy has; NULL: there is none. */
const struct backup *mending_twin(const struct catalog *catalog, const struct backup *s);

#endif
