/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_SEGMENTS_H
#define RINGCTL_SEGMENTS_H

/*
 * The event log is a set of files, its segments. Only one installation of one node ever writes a segment, and only at
 * its end, so a copy is up to date when it has the same size. This file decides about segments and touches none. No
 * deletion depends on an event's age: a wrong clock must not delete the history.
 */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define SEGMENT_BYTES (256 << 10) /* a segment of this size is not added to */
#define SEGMENT_NAME 80

/* Each stream has its own quota, so that frequent events cannot push out the rare ones. */
enum stream { STREAM_CHANGES, STREAM_HEALTH, STREAM_LOGINS, STREAM_BACKUPS, STREAM_REPEATS, STREAMS };

struct segment {
	enum stream stream;
	unsigned node;
	uint64_t start;	 /* orders a node's segments: the time of its creation, but above that of any earlier one */
	unsigned index;	 /* one more than that of its predecessor; 0: it has none */
	unsigned writer; /* a random number for each installation */
	uint64_t size;
};

struct segments {
	struct segment *list;
	size_t count;
};

const char *stream_name(enum stream stream); /* as in file names: "changes" */
/* Returns the stream for events of this kind, such as "login", unless they are repeats. Unknown: STREAM_HEALTH. */
enum stream stream_of(const char *kind);

/* Writes the segment's file name, such as "changes-1-1797984000-0-5f3a9c01.jsonl", to name, and returns name. */
char *segment_name(const struct segment *segment, char name[SEGMENT_NAME]);
/* Fills the segment from its file's name and size. False: that is no name of a segment. */
bool segment_parse(struct segment *segment, const char *name, uint64_t size);

void segments_add(struct segments *all, const struct segment *segment); /* appends a copy; start with zeros */
/* Sorts by stream, node and start. The functions below need that order. */
void segments_sort(struct segments *all);
void segments_free(struct segments *all);

/* Returns the size of the listed segment that has the same name as this one; 0: there is none. */
uint64_t segments_size_of(const struct segments *all, const struct segment *segment);
/* Returns the segment that this writer appends to: its last one, or a new one with the size 0, which is not added. */
struct segment segments_current(const struct segments *all, enum stream stream, unsigned node, unsigned writer,
				int64_t now);
/* If a stream is over its quota, moves the oldest segment of the node with most to *dropped. Repeat while true. */
bool segments_drop(struct segments *all, struct segment *dropped);
/* True if the list lacks the predecessor of segment i, so events are missing before it. */
bool segments_gap_before(const struct segments *all, size_t i);
/* True if the successor of segment i was begun well before this time, so that a reader of later events can skip it. */
bool segments_end_before(const struct segments *all, size_t i, int64_t time);

#endif
