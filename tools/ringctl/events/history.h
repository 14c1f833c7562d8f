/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_HISTORY_H
#define RINGCTL_HISTORY_H

/*
 * Makes the events that a person sees from the lines that the nodes have stored. The lines stay in their files, and are
 * read again when they are needed. Memory holds only an index, with 16 bytes for each.
 */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

enum field {
	FIELD_NODE,
	FIELD_KIND,
	FIELD_CODE,
	FIELD_SUBJECT,
	FIELD_PERSON,
	FIELD_STATE,
	FIELD_URGENCY,
	FIELD_TEXT,
	FIELD_ID,
	FIELDS
};
extern const char *const field_keys[FIELDS];

struct history_entry {
	int64_t time; /* at which it is listed: for the end of some work, that of its start */
	uint32_t offset;
	uint16_t file;
	bool joined; /* it is such an end */
};

struct history_event {
	struct history_entry entry;
	int64_t time, ended; /* ended: 0, unless it had a start and an end */
	int64_t uptime;	     /* orders a node's events within a second */
	char *field[FIELDS]; /* "": none */
	bool cluster_wide, hidden;
};

struct history {
	struct history_entry *entry;
	struct history_id *id; /* of the entries that have one */
	FILE **file;
	size_t count, ids, files;
	size_t backups; /* that the filter has only counted */
	int error;	/* the errno of a line that could not be read again */
};

struct history_filter {
	int64_t since, until;		      /* seconds since 1970, both included; until 0 lets nothing pass */
	const char *kinds, *person, *subject; /* NULL: any. kinds: with commas */
	bool counts_backups;		      /* those that succeeded are not listed */
};

/* Indexes the lines of a file that the filter may need. The history then owns the file. 0, or -1 with errno. */
int history_index(struct history *history, FILE *file, const struct history_filter *filter);
/*
 * Filters the entries and sorts them by time. Joins a start with its end, and all nodes' reports of one change.
 * Drops copies, and an alarm that repeats the event before it. `subject` also matches code, state, node, or a word of
 * the text. A joined event passes if any part of its span is within the filter's time.
 */
void history_select(struct history *history, const struct history_filter *filter);
/* Reads the event of entry i. False: its line is no event. Otherwise free it with history_event_free(). */
bool history_read(struct history *history, size_t i, struct history_event *event);
void history_event_free(struct history_event *event);
void history_free(struct history *history);

/* True: the text has the word, and not just as a part of a name such as web-old. Case is ignored. */
bool has_word(const char *text, const char *word);

#endif
