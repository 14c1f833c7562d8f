/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/backup/snapshots.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/json.h"
#include "base/text.h"
#include "plan/backup/backup_names.h"

/* "2026-12-23T01:00:00.123456789+01:00"; 0: not understood. */
static int64_t time_of(const char *text)
{
	struct tm tm = {0};
	const char *rest = strptime(text, "%Y-%m-%dT%H:%M:%S", &tm);
	int hours = 0, minutes = 0;
	if (!rest)
		return 0;
	if (*rest == '.')
		rest += 1 + strspn(rest + 1, "0123456789");
	if (*rest == '+' || *rest == '-')
		sscanf(rest + 1, "%2d:%2d", &hours, &minutes);
	int64_t offset = 3600 * hours + 60 * minutes;
	return timegm(&tm) - (*rest == '-' ? -offset : offset);
}

/* The only string in a list; "": there are none or several. */
static const char *only(struct json_object *o, const char *key)
{
	struct json_object *list = json_member(o, key, json_type_array);
	const char *first = list && json_object_array_length(list) == 1
				    ? json_object_get_string(json_object_array_get_idx(list, 0))
				    : NULL;
	return first ? first : "";
}

static bool copy_whole(char *to, size_t room, const char *text)
{
	snprintf(to, room, "%s", text);
	return *text && strlen(text) < room;
}

static bool read_one(struct snapshot *s, struct json_object *o)
{
	struct json_object *bytes =
		json_member(json_member(o, "summary", json_type_object), "total_bytes_processed", json_type_int);
	const char *path = only(o, "paths");
	*s = (struct snapshot){.time = time_of(json_string(o, "time")),
			       .bytes = bytes ? (uint64_t)json_object_get_int64(bytes) : 0};
	return starts_with(path, BACKUP_GUESTS) && !strchr(path + strlen(BACKUP_GUESTS), '/') &&
	       copy_whole(s->guest, sizeof s->guest, path + strlen(BACKUP_GUESTS)) && s->time > 0 &&
	       copy_whole(s->volume, sizeof s->volume, only(o, "tags")) &&
	       copy_whole(s->id, sizeof s->id, json_string(o, "id"));
}

static int by_guest_and_time(const void *a, const void *b)
{
	const struct snapshot *x = a, *y = b;
	int names = strcmp(x->guest, y->guest);
	return names ? names : (x->time > y->time) - (x->time < y->time);
}

int snapshots_parse(struct snapshots *snapshots, const char *json)
{
	struct json_object *all = json_tokener_parse(json);
	*snapshots = (struct snapshots){0};
	if (!json_object_is_type(all, json_type_array)) {
		json_object_put(all);
		return -1;
	}
	size_t length = json_object_array_length(all);
	snapshots->list = xcalloc(length + 1, sizeof *snapshots->list);
	for (size_t i = 0; i < length; i++)
		snapshots->count += read_one(&snapshots->list[snapshots->count], json_object_array_get_idx(all, i));
	json_object_put(all);
	qsort(snapshots->list, snapshots->count, sizeof *snapshots->list, by_guest_and_time);
	return 0;
}

void snapshots_free(struct snapshots *snapshots)
{
	free(snapshots->list);
	*snapshots = (struct snapshots){0};
}

const struct snapshot *snapshots_pick(const struct snapshots *snapshots, const char *guest, int64_t at)
{
	const struct snapshot *found = NULL;
	for (size_t i = 0; i < snapshots->count; i++) {
		const struct snapshot *s = &snapshots->list[i];
		if (strcmp(s->guest, guest) == 0 && (at == 0 || s->time <= at))
			found = s;
	}
	return found;
}

#define REMOVED_SECONDS (7 * 24 * 3600)

static int64_t newest(const struct snapshots *snapshots)
{
	int64_t time = 0;
	for (size_t i = 0; i < snapshots->count; i++)
		time = snapshots->list[i].time > time ? snapshots->list[i].time : time;
	return time;
}

/* "r5" of a cluster that has three: volume 2. 0: no volume. */
static int new_place(const char *volume, int volumes)
{
	int old = atoi(volume + (*volume == 'r'));
	return old > 0 ? (old - 1) % volumes + 1 : 0;
}

size_t snapshots_return(const struct snapshots *snapshots, int volume, int volumes, char *const *first, size_t firsts,
			const struct snapshot **chosen)
{
	size_t count = 0;
	int64_t limit = newest(snapshots) - REMOVED_SECONDS;
	for (size_t turn = 0; turn <= firsts; turn++)
		for (size_t i = 0; i < snapshots->count; i++) {
			const struct snapshot *s = &snapshots->list[i];
			size_t rank = 0;
			while (rank < firsts && strcmp(first[rank], s->guest) != 0)
				rank++;
			if (rank == turn && s == snapshots_pick(snapshots, s->guest, 0) && s->time > limit &&
			    new_place(s->volume, volumes) == volume)
				chosen[count++] = s;
		}
	return count;
}

int64_t snapshot_time(const char *text)
{
	struct tm day = {.tm_isdst = -1}, minute = {.tm_isdst = -1};
	const char *rest = strptime(text, "%Y-%m-%d", &day);
	if (rest && !*rest) {
		day.tm_hour = 23;
		day.tm_min = day.tm_sec = 59;
		return mktime(&day);
	}
	rest = strptime(text, "%Y-%m-%d %H:%M", &minute);
	minute.tm_sec = 59; /* what is shown leaves out the seconds */
	return rest && !*rest ? mktime(&minute) : -1;
}

const char *snapshot_time_format(int64_t time, char text[SNAPSHOT_TIME_TEXT])
{
	struct tm tm;
	time_t t = time;
	localtime_r(&t, &tm);
	strftime(text, SNAPSHOT_TIME_TEXT, "%Y-%m-%d %H:%M", &tm);
	return text;
}
