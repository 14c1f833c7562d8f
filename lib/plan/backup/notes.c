/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/backup/notes.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/text.h"

#define HOUR 3600
#define DAY (24 * HOUR)
#define GONE_DAYS 35 /* so that each of several USB disks learns of a removal */
#define RESTORED_DAYS 7
#define UNFINISHED_DAYS 7

void notes_add(struct notes *notes, const char *node, const char *name, const char *value)
{
	notes->list = xrealloc(notes->list, (notes->count + 1) * sizeof *notes->list);
	struct note *note = &notes->list[notes->count++];
	snprintf(note->node, sizeof note->node, "%s", node);
	snprintf(note->name, sizeof note->name, "%s", name);
	snprintf(note->value, sizeof note->value, "%s", value);
}

void notes_free(struct notes *notes)
{
	free(notes->list);
	free(notes->guest);
	*notes = (struct notes){0};
}

static int64_t time_of(const struct note *note)
{
	return note ? strtoll(note->value + (*note->value == '-'), NULL, 10) : 0;
}

/* The guest or volume that a note of this kind is about; NULL: it is of another kind. */
static const char *subject(const struct note *note, const char *kind)
{
	return starts_with(note->name, kind) ? note->name + strlen(kind) : NULL;
}

const struct note *notes_find(const struct notes *notes, const char *kind, const char *of)
{
	const struct note *found = NULL;
	for (size_t i = 0; i < notes->count; i++) {
		const struct note *note = &notes->list[i];
		const char *about = subject(note, kind);
		if (about && strcmp(about, of) == 0 && (!found || time_of(note) > time_of(found)))
			found = note;
	}
	return found;
}

int64_t notes_time(const struct notes *notes, const char *kind, const char *of)
{
	return time_of(notes_find(notes, kind, of));
}

int64_t notes_guest_time(const struct notes *notes, const char *kind, const char *guest)
{
	int64_t time = notes_time(notes, kind, guest);
	return time > notes_time(notes, NOTE_GONE, guest) ? time : 0;
}

bool notes_node_reads(const struct notes *notes, const char *node, int format)
{
	for (size_t i = 0; i < notes->count; i++)
		if (strcmp(notes->list[i].node, node) == 0 && strcmp(notes->list[i].name, NOTE_READS) == 0)
			return time_of(&notes->list[i]) >= format;
	return false;
}

const struct notes_guest *notes_guest(const struct notes *notes, const char *name)
{
	for (size_t i = 0; i < notes->guests; i++)
		if (strcmp(notes->guest[i].name, name) == 0)
			return &notes->guest[i];
	return NULL;
}

static bool needs_backups(const struct notes *notes, const char *name)
{
	const struct notes_guest *guest = notes_guest(notes, name);
	return guest && !guest->excepted;
}

static int64_t waits_since(const struct notes *notes, const char *guest)
{
	int64_t stored = notes_guest_time(notes, NOTE_STORED, guest),
		since = notes_guest_time(notes, NOTE_SINCE, guest);
	return stored > since ? stored : since;
}

/* A backup shows the moment at which it began, but the next one cannot be expected to take less time. */
int64_t notes_waits_since(const struct notes *notes, const char *guest)
{
	int64_t since = waits_since(notes, guest), done = notes_guest_time(notes, NOTE_DONE, guest);
	return since && done > since ? done : since;
}

bool notes_takes_long(const struct notes *notes, const char *guest)
{
	return !notes_guest_time(notes, NOTE_STORED, guest) ||
	       notes_time(notes, NOTE_UPLOAD, guest) > notes_time(notes, NOTE_DONE, guest);
}

const char *notes_unfinished(const struct notes *notes, int64_t now)
{
	for (size_t i = 0; i < notes->guests; i++) {
		const char *name = notes->guest[i].name;
		int64_t upload = notes_guest_time(notes, NOTE_UPLOAD, name);
		if (upload > notes_time(notes, NOTE_DONE, name) && now - upload < UNFINISHED_DAYS * DAY)
			return name;
	}
	return NULL;
}

bool notes_is_new(const struct notes *notes, const char *guest)
{
	return needs_backups(notes, guest) && !waits_since(notes, guest);
}

bool notes_is_spent(const struct notes *notes, const struct note *note, int64_t now)
{
	const char *stored = subject(note, NOTE_STORED), *since = subject(note, NOTE_SINCE);
	stored = stored ? stored : subject(note, NOTE_DONE);
	stored = stored ? stored : subject(note, NOTE_UPLOAD);
	if (!stored && llabs(now - time_of(note)) > FILL_NOTE_SECONDS) /* it is written before the guest is known */
		stored = subject(note, NOTE_FILLING);
	int64_t days = (now - time_of(note)) / DAY;
	return (stored && !notes_guest(notes, stored)) || (since && !needs_backups(notes, since)) ||
	       ((subject(note, NOTE_GONE) || subject(note, NOTE_AWAITED)) && days >= GONE_DAYS) ||
	       (subject(note, NOTE_UNUSUAL) && llabs(now - time_of(note)) >= HOLD_SECONDS) ||
	       (subject(note, NOTE_RESTORED) && days >= RESTORED_DAYS);
}

struct fill_note notes_filling(const struct notes *notes, const char *guest)
{
	const struct note *note = notes_find(notes, NOTE_FILLING, guest);
	struct fill_note fill = {.seconds = -1};
	if (note)
		sscanf(note->value, "%" SCNd64 " %d %" SCNd64 " %" SCNu64 " %159[^\n]", &fill.time, &fill.percent,
		       &fill.seconds, &fill.unreadable, fill.trouble);
	return fill;
}

const char *fill_note_format(const struct fill_note *note, char value[240])
{
	snprintf(value, 240, "%" PRId64 " %d %" PRId64 " %" PRIu64 " %.159s", note->time, note->percent, note->seconds,
		 note->unreadable, note->trouble);
	for (char *c = value; *c; c++)
		*c = (unsigned char)*c < ' ' ? ' ' : *c;
	return value;
}

const char *notes_any_filling(const struct notes *notes)
{
	for (size_t i = 0; i < notes->guests; i++)
		if (notes_find(notes, NOTE_FILLING, notes->guest[i].name))
			return notes->guest[i].name;
	return NULL;
}

const struct note *notes_hold(const struct notes *notes, int64_t now)
{
	for (size_t i = 0; i < notes->count; i++)
		if (subject(&notes->list[i], NOTE_UNUSUAL) && !notes_is_spent(notes, &notes->list[i], now))
			return &notes->list[i];
	return NULL;
}

bool notes_have_stored(const struct notes *notes)
{
	for (size_t i = 0; i < notes->guests; i++) {
		const char *name = notes->guest[i].name;
		if (!notes->guest[i].excepted &&
		    notes_time(notes, NOTE_STORED, name) > notes_time(notes, NOTE_SINCE, name))
			return true;
	}
	return false;
}

/* mktime() moves a time of day that does not exist by an hour. */
static int64_t last_due(const char *at, int64_t now)
{
	time_t t = now, due = 0;
	for (int back = 0; back < 2 && (!due || due > now); back++) {
		struct tm tm;
		localtime_r(&t, &tm);
		sscanf(at, "%d:%d", &tm.tm_hour, &tm.tm_min);
		tm.tm_sec = 0;
		tm.tm_mday -= back;
		tm.tm_isdst = -1;
		due = mktime(&tm);
	}
	return due;
}

bool notes_night_is_missed(const struct notes *notes, const char *at, int64_t now)
{
	int64_t due = last_due(at, now), tried = notes_time(notes, NOTE_TRIED, "");
	if (now - due < HOUR || (tried >= due && tried <= now + HOUR))
		return false;
	for (size_t i = 0; i < notes->guests; i++) {
		int64_t since = waits_since(notes, notes->guest[i].name);
		if (!notes->guest[i].excepted && since && since < due)
			return true;
	}
	return false;
}

bool notes_often_is_due(const struct notes *notes, const char *at, unsigned hours, int64_t now)
{
	int64_t night = last_due(at, now), due = now - (now - night) % ((int64_t)hours * HOUR),
		tried = notes_time(notes, NOTE_OFTEN, "");
	return due > night && (tried < due || tried > now + HOUR);
}
