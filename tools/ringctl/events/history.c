/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "history.h"

#include <ctype.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/id.h"
#include "base/json.h"
#include "base/text.h"
#include "store.h"

#define TIME_MAX 253402000000 /* the year 9999 */
#define BATCH_MAX 4096	      /* events of one second that are compared with each other */
#define SAME_CHANGE 300	      /* seconds within which the nodes report one change */
#define CHANGES_MAX 1024      /* recent changes that wait for the reports of other nodes */

const char *const field_keys[FIELDS] = {"node", "kind", "code", "subject", "person", "state", "urgency", "text", "id"};

struct history_id {
	char digest[16]; /* of id and code */
	int64_t time;
	uint32_t entry;
	bool started;
};

static void *with_room(void *list, size_t count, size_t size)
{
	return count & (count + 1) ? list : xrealloc(list, 2 * (count + 1) * size); /* the room doubles */
}

static void add_id(struct history *history, const char *line)
{
	struct json_object *json = strstr(line, "\"id\":") ? json_tokener_parse(line) : NULL;
	if (*json_string(json, "id")) {
		char digest[DIGEST_TEXT],
			*key = xasprintf("%s\n%s", json_string(json, "id"), json_string(json, "code"));
		struct history_id id = {.time = event_line_time(line),
					.entry = (uint32_t)history->count,
					.started = strcmp(json_string(json, "state"), "started") == 0};
		digest_of(digest, key, strlen(key));
		memcpy(id.digest, digest, sizeof id.digest);
		history->id = with_room(history->id, history->ids, sizeof id);
		history->id[history->ids++] = id;
		free(key);
	}
	json_object_put(json);
}

static bool is_name_part(char c)
{
	return isalnum((unsigned char)c) || c == '-' || c == '_';
}

/* Spares the parser most lines. JSON may spell other characters than those of names differently. */
static bool may_have_word(const char *line, const char *word)
{
	for (const char *c = word; c && *c; c++)
		if (!is_name_part(*c) && *c != '.')
			return true;
	return !word || strcasestr(line, word);
}

/* A start and its end, which have an id, need each other, even if only one of them has the word. */
static bool may_pass(const char *line, const struct history_filter *filter)
{
	return strstr(line, "\"id\":") || (may_have_word(line, filter->subject) && may_have_word(line, filter->person));
}

/* A crash can leave any bytes in a line, NULs too. */
int history_index(struct history *history, FILE *file, const struct history_filter *filter)
{
	struct history_entry entry = {.file = (uint16_t)history->files};
	char *line = NULL;
	size_t size = 0;
	history->file = with_room(history->file, history->files, sizeof(FILE *));
	history->file[history->files++] = file;
	for (ssize_t n; (n = getline(&line, &size, file)) > 0 && line[n - 1] == '\n'; entry.offset += (uint32_t)n) {
		if ((entry.time = event_line_time(line)) < filter->since - SAME_CHANGE || !may_pass(line, filter))
			continue;
		add_id(history, line);
		history->entry = with_room(history->entry, history->count, sizeof entry);
		history->entry[history->count++] = entry;
	}
	free(line);
	return ferror(file) ? -1 : 0;
}

bool history_read(struct history *history, size_t i, struct history_event *event)
{
	const struct history_entry entry = history->entry[i];
	FILE *file = history->file[entry.file];
	char *line = NULL;
	const bool read = fseek(file, entry.offset, SEEK_SET) == 0 && getline(&line, &(size_t){0}, file) > 0;
	if (!read)
		history->error = errno ? errno : EIO;
	struct json_object *json = read ? json_tokener_parse(line) : NULL;
	const int64_t time = json_int(json, "time");
	const bool valid = time > 0 && time < TIME_MAX && *json_string(json, "kind");
	*event = (struct history_event){entry, entry.joined ? entry.time : time, entry.joined ? time : 0,
					json_int(json, "uptime_us"), .cluster_wide = json_true(json, "cluster_wide")};
	for (int f = 0; valid && f < FIELDS; f++)
		event->field[f] = event_log_clean(json_string(json, field_keys[f]));
	json_object_put(json);
	free(line);
	return valid;
}

void history_event_free(struct history_event *event)
{
	for (int f = 0; f < FIELDS; f++)
		free(event->field[f]);
}

void history_free(struct history *history)
{
	for (size_t i = 0; i < history->files; i++)
		fclose(history->file[i]);
	free(history->file);
	free(history->entry);
	free(history->id);
	*history = (struct history){0};
}

/* --- each thing once ------------------------------------------------------------------------ */

static bool is(const struct history_event *event, enum field field, const char *value)
{
	return strcmp(event->field[field], value) == 0;
}

static bool agree(const struct history_event *a, const struct history_event *b, enum field field)
{
	return is(a, field, b->field[field]);
}

static int by_time(const void *first, const void *second)
{
	const struct history_event *a = first, *b = second;
	if (a->time != b->time)
		return a->time < b->time ? -1 : 1;
	if (agree(a, b, FIELD_NODE) && a->uptime != b->uptime)
		return a->uptime < b->uptime ? -1 : 1;
	int order = 0;
	for (int i = 0; i < FIELDS && !order; i++)
		order = strcmp(a->field[i], b->field[i]);
	return order;
}

/* The start comes first, even if the clock was set back before the end. */
static int by_id(const void *first, const void *second)
{
	const struct history_id *a = first, *b = second;
	const int order = memcmp(a->digest, b->digest, sizeof a->digest) ?: b->started - a->started;
	return order ?: (a->time > b->time) - (a->time < b->time);
}

/* Lists the first end of some work, and its copies, at the time of the last start. */
static void place_ends(struct history *history)
{
	const struct history_id *start = NULL, *end = history->id + history->ids;
	qsort(history->id, history->ids, sizeof *history->id, by_id);
	for (const struct history_id *id = history->id; id < end; id++)
		if (id->started) {
			start = id;
		} else if (start && memcmp(start->digest, id->digest, sizeof id->digest) == 0 &&
			   id->time == start[1].time) {
			history->entry[id->entry].time = start->time;
			history->entry[id->entry].joined = true;
		}
}

static int by_place(const void *first, const void *second)
{
	const struct history_entry *a = first, *b = second;
	return (a->time > b->time) - (a->time < b->time);
}

/* Sorts the events of one second. An end takes the place of its start. */
static void sort_batch(struct history_event *batch, size_t count)
{
	for (struct history_event *end = batch; end < batch + count; end++)
		for (struct history_event *start = batch; end->ended && start < batch + count; start++)
			if (is(start, FIELD_STATE, "started") && agree(start, end, FIELD_ID) &&
			    agree(start, end, FIELD_CODE)) {
				end->uptime = start->uptime;
				start->hidden = true;
			}
	qsort(batch, count, sizeof *batch, by_time);
	/* A line is stored twice if its node was interrupted before it emptied its spool, or has handed it over. */
	for (size_t i = 1; i < count; i++)
		batch[i].hidden |= by_time(&batch[i - 1], &batch[i]) == 0;
}

/* The latest changes that concern the whole cluster, as a ring. */
struct changes {
	struct change {
		int64_t time;
		char digest[DIGEST_TEXT]; /* of kind, code, subject and state */
		struct text nodes;	  /* that have reported it */
	} list[CHANGES_MAX];
	size_t first, end;
};

/* An event stands for one report of each other node. If a node reports the change again, it has happened again. */
static bool is_other_report(struct changes *changes, const struct history_event *event)
{
	char *const *field = event->field;
	char *key = xasprintf("%s\n%s\n%s\n%s", field[FIELD_KIND], field[FIELD_CODE], field[FIELD_SUBJECT],
			      field[FIELD_STATE]);
	struct change new = {.time = event->time};
	digest_of(new.digest, key, strlen(key));
	free(key);
	for (size_t i = changes->first; i < changes->end; i++) {
		struct change *known = &changes->list[i % CHANGES_MAX];
		if (new.time - known->time > SAME_CHANGE) {
			changes->first = i + 1;
		} else if (strcmp(known->digest, new.digest) == 0 && !has_word(known->nodes.s, field[FIELD_NODE])) {
			text_add(&known->nodes, " %s", field[FIELD_NODE]);
			return true;
		}
	}
	changes->first += changes->end - changes->first == CHANGES_MAX;
	text_add(&new.nodes, "%s", field[FIELD_NODE]);
	text_free(&changes->list[changes->end % CHANGES_MAX].nodes);
	changes->list[changes->end++ % CHANGES_MAX] = new;
	return false;
}

/* --- the filter ----------------------------------------------------------------------------- */

bool has_word(const char *text, const char *word)
{
	for (const char *at = text; *word && (at = strcasestr(at, word)); at++)
		if ((at == text || !is_name_part(at[-1])) && !is_name_part(at[strlen(word)]))
			return true;
	return false;
}

/* anna is also anna@laptop, and whoever logs in as root with a key of that name. */
static bool is_by(const struct history_event *event, const char *person)
{
	const char *own = event->field[FIELD_PERSON];
	return (starts_with(own, person) && strchr("@", own[strlen(person)])) ||
	       (is(event, FIELD_KIND, "login") && has_word(event->field[FIELD_TEXT], person));
}

static bool is_about(const struct history_event *event, const char *subject)
{
	return has_word(event->field[FIELD_SUBJECT], subject) || has_word(event->field[FIELD_TEXT], subject) ||
	       is(event, FIELD_CODE, subject) || is(event, FIELD_STATE, subject) ||
	       (!event->cluster_wide && is(event, FIELD_NODE, subject));
}

static bool passes(const struct history_event *event, const struct history_filter *filter)
{
	return (event->time >= filter->since || event->ended >= filter->since) && event->time <= filter->until &&
	       (!filter->kinds || has_word(filter->kinds, event->field[FIELD_KIND])) &&
	       (!filter->person || is_by(event, filter->person)) &&
	       (!filter->subject || is_about(event, filter->subject));
}

/* A reset, for example, is an event of its own and is then sent as an alarm in the same words. */
static bool is_its_alarm(const struct history_event *event, const struct history_event *next)
{
	return is(next, FIELD_KIND, "alarm") && !is(event, FIELD_KIND, "alarm") && agree(event, next, FIELD_NODE) &&
	       agree(event, next, FIELD_TEXT) && next->time - event->time <= 1;
}

struct selection {
	const struct history_filter *filter;
	struct history_event batch[BATCH_MAX], previous; /* previous: the last one that has passed the filter */
	struct changes changes;
	size_t kept; /* entries; they overwrite those that have been read */
};

/* Keeps the event's entry if it is to be listed, and frees the event. */
static void select_event(struct history *history, struct selection *s, struct history_event *event)
{
	if (event->hidden || (event->cluster_wide && is_other_report(&s->changes, event)) ||
	    !passes(event, s->filter)) {
		history_event_free(event);
		return;
	}
	if (s->filter->counts_backups && is(event, FIELD_KIND, "backup") && is(event, FIELD_STATE, "ok"))
		history->backups++;
	else if (!s->previous.time || !is_its_alarm(&s->previous, event))
		history->entry[s->kept++] = event->entry;
	history_event_free(&s->previous);
	s->previous = *event;
}

void history_select(struct history *history, const struct history_filter *filter)
{
	if (!history->count)
		return;
	struct selection *s = xcalloc(1, sizeof *s);
	s->filter = filter;
	if (history->ids)
		place_ends(history);
	qsort(history->entry, history->count, sizeof *history->entry, by_place);
	for (size_t i = 0; i < history->count && history->entry[i].time <= filter->until;) {
		const int64_t second = history->entry[i].time;
		size_t count = 0;
		for (; i < history->count && history->entry[i].time == second && count < BATCH_MAX; i++)
			count += history_read(history, i, &s->batch[count]);
		sort_batch(s->batch, count);
		for (size_t k = 0; k < count; k++)
			select_event(history, s, &s->batch[k]);
	}
	history->count = s->kept;
	for (size_t i = 0; i < CHANGES_MAX; i++)
		text_free(&s->changes.list[i].nodes);
	history_event_free(&s->previous);
	free(s);
}
