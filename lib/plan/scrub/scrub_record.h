/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_SCRUB_RECORD_H
#define RINGLET_SCRUB_RECORD_H

/*
 * What the comparisons of a volume's copies have found, and how far the present one is. Both of the volume's nodes keep
 * it, as JSON. Pure. Times are seconds since 1970; sizes and offsets are bytes of the volume.
 */

#include "base/json.h"
#include "plan/scrub/vote.h"

#define SCRUB_PERIOD (30 * 24 * 3600L)	/* from the beginning of one pass to that of the next */
#define SCRUB_OVERDUE (45 * 24 * 3600L) /* since the end of the last one */
#define STRIKE_EXPIRY (365 * 24 * 3600L)
#define DIFFERENCES_MAX 1000 /* further ones are only counted */

struct scrub_progress {
	uint64_t at;
	uint64_t compared;
	uint64_t unread; /* of these, a copy was unreadable */
	uint64_t unused; /* blocks that differ, but that nobody has written */
};

struct scrub_pass {
	int64_t begun; /* 0: there is no such pass */
	int64_t ended;
	uint64_t size;
	uint64_t copies; /* of each block */
	struct scrub_progress done;
	uint64_t unlisted; /* blocks that differ, beyond DIFFERENCES_MAX */
	bool unsure;	   /* a later vote may need the history of such a block, so the pass is no baseline */
	struct replica_history history[2]; /* when it began */
};

struct scrub_disk {
	char node[NODE_NAME_MAX + 1]; /* "": no single disk is meant */
	int number;		      /* 0: not known */
	char serial[64];
};

/* A block whose copies differ. */
struct difference {
	uint64_t offset;
	bool decided, likely, excused; /* see struct vote */
	struct scrub_disk disk;	       /* with the odd copy */
	char *path; /* one of the files that have it, below the volume: "/guests/web/disk1.raw"; "": none */
	uint64_t in_file;
};

/* In one pass, a disk has had so many copies that are wrong, or probably so, without an excuse. */
struct strike {
	struct scrub_disk disk;
	int64_t time; /* when that pass began */
	uint64_t blocks;
};

struct scrub_record {
	uint64_t serial; /* counts its changes, so the newer of two is known */
	int64_t since;	 /* when it was begun; 0: there is no record */
	struct scrub_pass last, current;
	struct baseline baseline;
	struct difference *difference;
	size_t differences;
	struct strike *strike;
	size_t strikes;
};

/* Overwrites the record. o may be NULL, which gives an empty one. */
void scrub_record_read(struct scrub_record *record, struct json_object *o);
struct json_object *scrub_record_json(const struct scrub_record *record);
void scrub_record_free(struct scrub_record *record);

struct replica_history replica_history_read(struct json_object *o);
void replica_history_put(struct json_object *o, const struct replica_history *history);
void difference_put(struct json_object *o, const struct difference *difference);

/* ---- changes ---- */

bool scrub_is_due(const struct scrub_record *record, int64_t now); /* a pass is to begin, or to go on */
/* The current pass becomes the last one, and the baseline if it has seen all copies. Old strikes expire. */
void scrub_record_finish(struct scrub_record *record, int64_t now);

struct difference *scrub_record_find(const struct scrub_record *record, uint64_t offset); /* NULL: it is not listed */
/*
 * Lists a copy of the difference, in place of an earlier one at its offset. In a full list, one without an excuse
 * displaces one that has it, which then counts as unlisted. False: there is no room.
 */
bool scrub_record_list(struct scrub_record *record, const struct difference *difference);
void scrub_record_forget(struct scrub_record *record, uint64_t offset);
void scrub_record_strike(struct scrub_record *record, const struct scrub_disk *disk);

/* ---- scrub_report.c: for people. Texts are to be freed ---- */

size_t scrub_count(const struct scrub_record *record, bool decided); /* of the listed differences */
/* True if each block that differs is listed, and a guest may have caused it. The findings are only notes then. */
bool scrub_is_harmless(const struct scrub_record *record);
/* "4 copies of 1.2 TiB were compared on 2027-01-10, and agree", "its copies have never been compared". */
char *scrub_summary(const struct scrub_record *record);
/* The same as the object "scrub" of docs/reference/formats.md; with all, it has the differences too. */
struct json_object *scrub_summary_json(const struct scrub_record *record, bool all);
/* Before a disk or a server is given up: what is known of the copies that remain, and what to do first. */
char *scrub_before_replacement(const struct scrub_record *record, const char *volume, int64_t now);

char *difference_guest(const struct difference *difference); /* "": it is in no guest's folder */
/* "disk1.raw of guest web", "/srv/r1/iso/a.iso", "the file system's own data". */
char *difference_where(const struct difference *difference, const char *volume);
char *scrub_disk_name(const struct scrub_disk *disk); /* "disk 2 of node1" */

#endif
