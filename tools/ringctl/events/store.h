/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_EVENTS_STORE_H
#define RINGCTL_EVENTS_STORE_H

/*
 * This node's copy of the event log, and its spool. Nothing is ever rewritten: a line that a crash has torn stays, and
 * readers skip it. Functions that change the store wait without limit for its lock, sync what they write, and delete
 * old segments that are over the quotas. Those return 0, or -1 with errno. root: "" or a test's tree. Nodes count from
 * 1.
 */

#include <stdio.h>

#include "base/argv.h"
#include "base/text.h"
#include "ringctl/self.h"
#include "segments.h"
#include "sys/log/event_log.h"

#define EVENT_STORE "/var/lib/ringlet/events"

struct event_store {
	const struct self *self;
	const char *root;
};

/* Returns the segments (files) on this node, sorted. Free them with segments_free(). */
struct segments event_store_list(const struct event_store *store);
/* Returns the contents of a segment, to be freed, and sets *length; NULL: it is gone or unreadable. */
char *event_store_read(const struct event_store *store, const struct segment *segment, size_t *length);
/* Opens a segment for reading; NULL: errno. */
FILE *event_store_open(const struct event_store *store, const struct segment *segment);
/* Appends events, a line of JSON each, to this node's own segments. Skips lines without a "kind". */
int event_store_add(const struct event_store *store, const char *lines);
/* Extends or creates a segment with bytes from this offset. Known bytes, or any after a hole, are ignored: 0. */
int event_store_copy(const struct event_store *store, const struct segment *segment, uint64_t offset, const char *bytes,
		     size_t length);

/* Returns an event's time without parsing its line; 0: the line does not begin with exactly {"time":. */
int64_t event_line_time(const char *line);

struct spooled {
	struct argv paths;
	struct text lines; /* with this node's name added; s is NULL if there are none */
};

/* Fills *spooled with the new events in the spool folder, a file each. A torn file gives a path, but no line. */
void spool_read(struct spooled *spooled, const struct event_store *store);
/* Frees what spool_read() has read. done: the events are safe elsewhere, so their files are removed too. */
void spool_end(struct spooled *spooled, bool done);

/* Stores the reason why the listing may lack events of that node, this one included. NULL clears it. */
void event_gap_set(const struct event_store *store, int node, const char *text);
/* Returns what event_gap_set() has stored for that node, to be freed, or NULL. */
char *event_gap_reason(const struct event_store *store, int node);

/*
 * sync.c brings events from the spool to this node's disk, and keeps the copies of all nodes equal, by ssh. If this
 * node cannot store its spool, the others get it. A node too old for an event log is skipped. Failures of event_sync()
 * show only in event_gap_reason().
 */

/* Syncs until all nodes have everything and 10 s were quiet, so for ever while one is away. once: a single pass. */
void event_sync(const struct event_store *store, bool once);

/* Gives the spool to all other nodes, without touching this node's disks. For a node that is about to reset. */
void event_sync_hand_over(const struct event_store *store);

/* Serves another node's event_sync(): stores its events, and prints those that it lacks. 0, or -1 with errno. */
int event_sync_answer(const struct event_store *store, const char *message, size_t length);

#endif
