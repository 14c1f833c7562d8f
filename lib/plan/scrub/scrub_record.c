/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/scrub/scrub_record.h"

#include <stdlib.h>
#include <string.h>

#include "base/text.h"

/* --- JSON --------------------------------------------------------------------------------- */

static uint64_t count_of(struct json_object *o, const char *key)
{
	return (uint64_t)json_int(o, key);
}

static void put_count(struct json_object *o, const char *key, uint64_t count)
{
	json_put_number(o, key, (int64_t)count);
}

struct replica_history replica_history_read(struct json_object *o)
{
	return (struct replica_history){count_of(o, "id"), count_of(o, "resynced"), count_of(o, "uses")};
}

void replica_history_put(struct json_object *o, const struct replica_history *history)
{
	put_count(o, "id", history->id);
	put_count(o, "resynced", history->resynced);
	put_count(o, "uses", history->uses);
}

static void read_histories(struct replica_history history[2], struct json_object *o)
{
	for (size_t i = 0; i < 2; i++)
		history[i] = replica_history_read(json_item(o, "history", i));
}

static void put_histories(struct json_object *o, const struct replica_history history[2])
{
	struct json_object *list = json_put_array(o, "history");
	for (int i = 0; i < 2; i++)
		replica_history_put(json_add_object(list), &history[i]);
}

static struct scrub_pass read_pass(struct json_object *o)
{
	struct scrub_pass pass = {
		.begun = json_int(o, "begun"),
		.ended = json_int(o, "ended"),
		.size = count_of(o, "size"),
		.copies = count_of(o, "copies"),
		.done = {count_of(o, "at"), count_of(o, "compared"), count_of(o, "unread"), count_of(o, "unused")},
		.unlisted = count_of(o, "unlisted"),
		.unsure = json_true(o, "unsure"),
	};
	read_histories(pass.history, o);
	return pass;
}

static void put_pass(struct json_object *o, const struct scrub_pass *pass)
{
	json_put_number(o, "begun", pass->begun);
	json_put_number(o, "ended", pass->ended);
	put_count(o, "size", pass->size);
	put_count(o, "copies", pass->copies);
	put_count(o, "at", pass->done.at);
	put_count(o, "compared", pass->done.compared);
	put_count(o, "unread", pass->done.unread);
	put_count(o, "unused", pass->done.unused);
	put_count(o, "unlisted", pass->unlisted);
	json_put_bool(o, "unsure", pass->unsure);
	put_histories(o, pass->history);
}

static struct scrub_disk read_disk(struct json_object *o)
{
	struct scrub_disk disk = {.number = (int)json_int(o, "disk")};
	text_fit(disk.node, sizeof disk.node, "%s", json_string(o, "node"));
	text_fit(disk.serial, sizeof disk.serial, "%s", json_string(o, "serial"));
	return disk;
}

static void put_disk(struct json_object *o, const struct scrub_disk *disk)
{
	json_put_text(o, "node", disk->node);
	json_put_nonzero(o, "disk", disk->number);
	json_put_text(o, "serial", disk->serial);
}

void scrub_record_read(struct scrub_record *r, struct json_object *o)
{
	struct json_object *baseline = json_member(o, "baseline", json_type_object), *item;
	*r = (struct scrub_record){
		.serial = count_of(o, "serial"),
		.since = json_int(o, "since"),
		.last = read_pass(json_member(o, "last", json_type_object)),
		.current = read_pass(json_member(o, "current", json_type_object)),
		.baseline = {.time = json_int(baseline, "time"), .written = count_of(baseline, "written")},
	};
	read_histories(r->baseline.history, baseline);
	for (size_t i = 0; (item = json_item(o, "differences", i)); i++)
		*ARRAY_APPEND(r->difference, r->differences) = (struct difference){
			.offset = count_of(item, "offset"),
			.decided = json_true(item, "decided"),
			.likely = json_true(item, "likely"),
			.excused = json_true(item, "excused"),
			.disk = read_disk(item),
			.path = xstrdup(json_string(item, "path")),
			.in_file = count_of(item, "in_file"),
		};
	for (size_t i = 0; (item = json_item(o, "strikes", i)); i++)
		*ARRAY_APPEND(r->strike, r->strikes) =
			(struct strike){read_disk(item), json_int(item, "time"), count_of(item, "blocks")};
}

void difference_put(struct json_object *o, const struct difference *d)
{
	put_count(o, "offset", d->offset);
	json_put_bool(o, "decided", d->decided);
	json_put_bool(o, "likely", d->likely);
	json_put_bool(o, "excused", d->excused);
	put_disk(o, &d->disk);
	json_put_text(o, "path", d->path);
	put_count(o, "in_file", d->in_file);
}

struct json_object *scrub_record_json(const struct scrub_record *r)
{
	struct json_object *o = json_object_new_object();
	put_count(o, "serial", r->serial);
	json_put_number(o, "since", r->since);
	put_pass(json_put_object(o, "last"), &r->last);
	put_pass(json_put_object(o, "current"), &r->current);
	struct json_object *baseline = json_put_object(o, "baseline"), *differences = json_put_array(o, "differences"),
			   *strikes = json_put_array(o, "strikes");
	json_put_number(baseline, "time", r->baseline.time);
	put_count(baseline, "written", r->baseline.written);
	put_histories(baseline, r->baseline.history);
	for (size_t i = 0; i < r->differences; i++)
		difference_put(json_add_object(differences), &r->difference[i]);
	for (size_t i = 0; i < r->strikes; i++) {
		struct json_object *item = json_add_object(strikes);
		put_disk(item, &r->strike[i].disk);
		json_put_number(item, "time", r->strike[i].time);
		put_count(item, "blocks", r->strike[i].blocks);
	}
	return o;
}

void scrub_record_free(struct scrub_record *r)
{
	for (size_t i = 0; i < r->differences; i++)
		free(r->difference[i].path);
	free(r->difference);
	free(r->strike);
	*r = (struct scrub_record){0};
}

/* --- changes ------------------------------------------------------------------------------ */

/* A pass that began in the future is from a wrong clock. Only a new pass can list what the last one had no room for. */
bool scrub_is_due(const struct scrub_record *r, int64_t now)
{
	return r->current.begun || llabs(now - r->last.begun) >= SCRUB_PERIOD || (r->last.unlisted && !r->differences);
}

void scrub_record_finish(struct scrub_record *r, int64_t now)
{
	size_t kept = 0;
	r->last = r->current;
	r->last.ended = now;
	r->current = (struct scrub_pass){0};
	if (!r->last.unsure && !r->last.done.unread)
		r->baseline = (struct baseline){
			r->last.begun, r->last.done.compared, {r->last.history[0], r->last.history[1]}};
	for (size_t i = 0; i < r->strikes; i++)
		if (now - r->strike[i].time < STRIKE_EXPIRY)
			r->strike[kept++] = r->strike[i];
	r->strikes = kept;
}

struct difference *scrub_record_find(const struct scrub_record *r, uint64_t offset)
{
	for (size_t i = 0; i < r->differences; i++)
		if (r->difference[i].offset == offset)
			return &r->difference[i];
	return NULL;
}

bool scrub_record_list(struct scrub_record *r, const struct difference *difference)
{
	struct difference *entry = scrub_record_find(r, difference->offset);
	for (size_t i = 0; !entry && r->differences >= DIFFERENCES_MAX && i < r->differences; i++)
		if (r->difference[i].excused && !difference->excused) {
			entry = &r->difference[i];
			r->current.unlisted++;
			r->current.unsure = true;
		}
	if (!entry && r->differences >= DIFFERENCES_MAX)
		return false;
	if (entry)
		free(entry->path);
	else
		entry = ARRAY_APPEND(r->difference, r->differences);
	*entry = *difference;
	entry->path = xstrdup(difference->path);
	return true;
}

void scrub_record_forget(struct scrub_record *r, uint64_t offset)
{
	struct difference *entry = scrub_record_find(r, offset);
	if (!entry)
		return;
	free(entry->path);
	memmove(entry, entry + 1, (size_t)(r->difference + --r->differences - entry) * sizeof *entry);
}

void scrub_record_strike(struct scrub_record *r, const struct scrub_disk *disk)
{
	const int64_t time = r->current.begun ?: r->last.begun;
	for (size_t i = 0; i < r->strikes; i++) {
		struct strike *s = &r->strike[i];
		if (s->time == time && s->disk.number == disk->number && strcmp(s->disk.node, disk->node) == 0 &&
		    strcmp(s->disk.serial, disk->serial) == 0) {
			s->blocks++;
			return;
		}
	}
	*ARRAY_APPEND(r->strike, r->strikes) = (struct strike){*disk, time, 1};
}
