/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/backup/backup_attrs.h"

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

/* Each guest has several attributes, and a status asks for all of them. */
static unsigned chain_of(const char *kind, const char *of)
{
	unsigned hash = 0;
	for (; *kind; kind++)
		hash = 31 * hash + (unsigned char)*kind;
	for (; *of; of++)
		hash = 31 * hash + (unsigned char)*of;
	return hash % ATTR_CHAINS;
}

void backup_attrs_add(struct backup_attrs *attrs, const char *node, const char *name, const char *value)
{
	struct backup_attr *attr = ARRAY_APPEND(attrs->list, attrs->count);
	text_fit(attr->node, sizeof attr->node, "%s", node);
	text_fit(attr->name, sizeof attr->name, "%s", name);
	text_fit(attr->value, sizeof attr->value, "%s", value);
	unsigned *last = &attrs->last[chain_of(attr->name, "")];
	attr->earlier = *last;
	*last = (unsigned)attrs->count;
}

void backup_attrs_free(struct backup_attrs *attrs)
{
	free(attrs->list);
	free(attrs->guest);
	*attrs = (struct backup_attrs){0};
}

static int64_t time_of(const struct backup_attr *attr)
{
	return attr ? strtoll(attr->value + (*attr->value == '-'), NULL, 10) : 0;
}

/* The guest or volume that an attribute of this kind is about; NULL: it is of another kind. */
static const char *subject(const struct backup_attr *attr, const char *kind)
{
	return starts_with(attr->name, kind) ? attr->name + strlen(kind) : NULL;
}

const struct backup_attr *backup_attrs_find(const struct backup_attrs *attrs, const char *kind, const char *of)
{
	const struct backup_attr *found = NULL;
	for (unsigned i = attrs->last[chain_of(kind, of)]; i; i = attrs->list[i - 1].earlier) {
		const struct backup_attr *attr = &attrs->list[i - 1];
		const bool matches = starts_with(attr->name, kind) && strcmp(attr->name + strlen(kind), of) == 0;
		if (matches && (!found || time_of(attr) >= time_of(found)))
			found = attr;
	}
	return found;
}

int64_t backup_attrs_time(const struct backup_attrs *attrs, const char *kind, const char *of)
{
	return time_of(backup_attrs_find(attrs, kind, of));
}

int64_t backup_attrs_guest_time(const struct backup_attrs *attrs, const char *kind, const char *guest)
{
	int64_t time = backup_attrs_time(attrs, kind, guest);
	return time > backup_attrs_time(attrs, ATTR_GONE, guest) ? time : 0;
}

bool backup_attrs_node_reads(const struct backup_attrs *attrs, const char *node, int format)
{
	for (size_t i = 0; i < attrs->count; i++)
		if (strcmp(attrs->list[i].node, node) == 0 && strcmp(attrs->list[i].name, ATTR_READS) == 0)
			return time_of(&attrs->list[i]) >= format;
	return false;
}

const struct backup_attrs_guest *backup_attrs_guest(const struct backup_attrs *attrs, const char *name)
{
	for (size_t i = 0; i < attrs->guests; i++)
		if (strcmp(attrs->guest[i].name, name) == 0)
			return &attrs->guest[i];
	return NULL;
}

static bool needs_backups(const struct backup_attrs *attrs, const char *name)
{
	const struct backup_attrs_guest *guest = backup_attrs_guest(attrs, name);
	return guest && !guest->excepted;
}

static int64_t waits_since(const struct backup_attrs *attrs, const char *guest)
{
	int64_t stored = backup_attrs_guest_time(attrs, ATTR_STORED, guest),
		since = backup_attrs_guest_time(attrs, ATTR_SINCE, guest);
	return stored > since ? stored : since;
}

/* A backup shows the moment at which it began, but the next one cannot be expected to take less time. */
int64_t backup_attrs_waits_since(const struct backup_attrs *attrs, const char *guest)
{
	int64_t since = waits_since(attrs, guest), done = backup_attrs_guest_time(attrs, ATTR_DONE, guest);
	return since && done > since ? done : since;
}

bool backup_attrs_takes_long(const struct backup_attrs *attrs, const char *guest)
{
	return !backup_attrs_guest_time(attrs, ATTR_STORED, guest) ||
	       backup_attrs_time(attrs, ATTR_UPLOAD, guest) > backup_attrs_time(attrs, ATTR_DONE, guest);
}

const char *backup_attrs_unfinished(const struct backup_attrs *attrs, int64_t now)
{
	for (size_t i = 0; i < attrs->guests; i++) {
		const char *name = attrs->guest[i].name;
		int64_t upload = backup_attrs_guest_time(attrs, ATTR_UPLOAD, name);
		if (upload > backup_attrs_time(attrs, ATTR_DONE, name) && now - upload < UNFINISHED_DAYS * DAY)
			return name;
	}
	return NULL;
}

bool backup_attrs_is_new(const struct backup_attrs *attrs, const char *guest)
{
	return needs_backups(attrs, guest) && !waits_since(attrs, guest);
}

bool backup_attrs_is_obsolete(const struct backup_attrs *attrs, const struct backup_attr *attr, int64_t now)
{
	const char *stored = subject(attr, ATTR_STORED), *since = subject(attr, ATTR_SINCE);
	stored = stored ? stored : subject(attr, ATTR_DONE);
	stored = stored ? stored : subject(attr, ATTR_UPLOAD);
	stored = stored ? stored : subject(attr, ATTR_TESTED);
	if (!stored && llabs(now - time_of(attr)) > FILL_ATTR_SECONDS) /* it is written before the guest is known */
		stored = subject(attr, ATTR_FILLING);
	int64_t days = (now - time_of(attr)) / DAY;
	return (stored && !backup_attrs_guest(attrs, stored)) || (since && !needs_backups(attrs, since)) ||
	       ((subject(attr, ATTR_GONE) || subject(attr, ATTR_AWAITED)) && days >= GONE_DAYS) ||
	       (subject(attr, ATTR_UNUSUAL) && llabs(now - time_of(attr)) >= HOLD_SECONDS) ||
	       (subject(attr, ATTR_RESTORED) && days >= RESTORED_DAYS);
}

struct fill_attr backup_attrs_filling(const struct backup_attrs *attrs, const char *guest)
{
	const struct backup_attr *attr = backup_attrs_find(attrs, ATTR_FILLING, guest);
	struct fill_attr fill = {.seconds = -1};
	if (attr)
		sscanf(attr->value, "%" SCNd64 " %d %" SCNd64 " %" SCNu64 " %159[^\n]", &fill.time, &fill.percent,
		       &fill.seconds, &fill.unreadable, fill.trouble);
	return fill;
}

const char *fill_attr_format(const struct fill_attr *attr, char value[240])
{
	text_fit(value, 240, "%" PRId64 " %d %" PRId64 " %" PRIu64 " %s", attr->time, attr->percent, attr->seconds,
		 attr->unreadable, attr->trouble);
	for (char *c = value; *c; c++)
		*c = (unsigned char)*c < ' ' ? ' ' : *c;
	return value;
}

const char *backup_attrs_any_filling(const struct backup_attrs *attrs)
{
	for (size_t i = 0; i < attrs->guests; i++)
		if (backup_attrs_find(attrs, ATTR_FILLING, attrs->guest[i].name))
			return attrs->guest[i].name;
	return NULL;
}

const struct backup_attr *backup_attrs_hold(const struct backup_attrs *attrs, int64_t now)
{
	for (size_t i = 0; i < attrs->count; i++)
		if (subject(&attrs->list[i], ATTR_UNUSUAL) && !backup_attrs_is_obsolete(attrs, &attrs->list[i], now))
			return &attrs->list[i];
	return NULL;
}

bool backup_attrs_have_stored(const struct backup_attrs *attrs)
{
	for (size_t i = 0; i < attrs->guests; i++) {
		const char *name = attrs->guest[i].name;
		if (!attrs->guest[i].excepted &&
		    backup_attrs_time(attrs, ATTR_STORED, name) > backup_attrs_time(attrs, ATTR_SINCE, name))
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

bool backup_attrs_night_missed(const struct backup_attrs *attrs, const char *at, int64_t now)
{
	int64_t due = last_due(at, now), tried = backup_attrs_time(attrs, ATTR_TRIED, "");
	if (now - due < HOUR || (tried >= due && tried <= now + HOUR))
		return false;
	for (size_t i = 0; i < attrs->guests; i++) {
		int64_t since = waits_since(attrs, attrs->guest[i].name);
		if (!attrs->guest[i].excepted && since && since < due)
			return true;
	}
	return false;
}

bool backup_attrs_often_due(const struct backup_attrs *attrs, const char *at, unsigned hours, int64_t now)
{
	int64_t night = last_due(at, now), due = now - (now - night) % ((int64_t)hours * HOUR),
		tried = backup_attrs_time(attrs, ATTR_OFTEN, "");
	return due > night && (tried < due || tried > now + HOUR);
}
