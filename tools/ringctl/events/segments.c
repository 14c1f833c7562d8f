/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "segments.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"

/* 64 MiB for the cluster. Hourly backups of 40 guests take 12 MiB in 90 days. */
static const struct {
	const char *name;
	uint64_t quota;
} streams[STREAMS] = {
	[STREAM_CHANGES] = {"changes", 16 << 20}, [STREAM_HEALTH] = {"health", 12 << 20},
	[STREAM_LOGINS] = {"logins", 4 << 20},	  [STREAM_BACKUPS] = {"backups", 20 << 20},
	[STREAM_REPEATS] = {"repeats", 12 << 20},
};

const char *stream_name(enum stream stream)
{
	return streams[stream].name;
}

enum stream stream_of(const char *kind)
{
	if (strcmp(kind, "command") == 0 || strcmp(kind, "job") == 0 || strcmp(kind, "restore") == 0)
		return STREAM_CHANGES;
	if (strcmp(kind, "login") == 0)
		return STREAM_LOGINS;
	return strcmp(kind, "backup") == 0 ? STREAM_BACKUPS : STREAM_HEALTH;
}

char *segment_name(const struct segment *s, char name[SEGMENT_NAME])
{
	text_fit(name, SEGMENT_NAME, "%s-%u-%" PRIu64 "-%u-%08x.jsonl", stream_name(s->stream), s->node, s->start,
		 s->index, s->writer);
	return name;
}

bool segment_parse(struct segment *s, const char *name, uint64_t size)
{
	char again[SEGMENT_NAME];
	*s = (struct segment){.size = size};
	if (sscanf(name, "%*[a-z]-%3u-%12" SCNu64 "-%9u-%8x", &s->node, &s->start, &s->index, &s->writer) != 4)
		return false;
	for (; s->stream < STREAMS; s->stream++)
		if (strcmp(segment_name(s, again), name) == 0)
			return true;
	return false;
}

void segments_add(struct segments *all, const struct segment *segment)
{
	all->list = xrealloc(all->list, (all->count + 1) * sizeof *all->list);
	all->list[all->count++] = *segment;
}

static int compare(const void *first, const void *second)
{
	const struct segment *a = first, *b = second;
	const uint64_t keys[][2] = {{a->stream, b->stream},
				    {a->node, b->node},
				    {a->start, b->start},
				    {a->index, b->index},
				    {a->writer, b->writer}};
	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
		if (keys[i][0] != keys[i][1])
			return keys[i][0] < keys[i][1] ? -1 : 1;
	return 0;
}

void segments_sort(struct segments *all)
{
	if (all->count)
		qsort(all->list, all->count, sizeof *all->list, compare);
}

void segments_free(struct segments *all)
{
	free(all->list);
	*all = (struct segments){0};
}

uint64_t segments_size_of(const struct segments *all, const struct segment *segment)
{
	const struct segment *found =
		all->count ? bsearch(segment, all->list, all->count, sizeof *segment, compare) : NULL;
	return found ? found->size : 0;
}

static bool same_series(const struct segment *a, const struct segment *b)
{
	return a->stream == b->stream && a->node == b->node;
}

struct segment segments_current(const struct segments *all, enum stream stream, unsigned node, unsigned writer,
				int64_t now)
{
	struct segment next = {stream, node, now > 0 ? (uint64_t)now : 0, .writer = writer};
	const struct segment *last = NULL;
	for (size_t i = 0; i < all->count; i++)
		if (same_series(&all->list[i], &next))
			last = &all->list[i];
	if (last && last->writer == writer && last->size < SEGMENT_BYTES)
		return *last;
	if (last) {
		next.start = next.start > last->start ? next.start : last->start + 1;
		next.index = last->index + 1;
	}
	return next;
}

bool segments_drop(struct segments *all, struct segment *dropped)
{
	uint64_t total[STREAMS] = {0}, most = 0, series = 0;
	size_t oldest = 0;
	for (size_t i = 0; i < all->count; i++)
		total[all->list[i].stream] += all->list[i].size;
	for (size_t i = all->count; i-- > 0;) {
		const struct segment *s = &all->list[i];
		series = (i + 1 < all->count && same_series(s, s + 1) ? series : 0) + s->size;
		if (total[s->stream] > streams[s->stream].quota && series >= most) {
			most = series;
			oldest = i;
		}
	}
	if (!most)
		return false;
	*dropped = all->list[oldest];
	memmove(all->list + oldest, all->list + oldest + 1, (--all->count - oldest) * sizeof *all->list);
	return true;
}

bool segments_gap_before(const struct segments *all, size_t i)
{
	const struct segment *s = &all->list[i];
	return s->index > 0 && (i == 0 || !same_series(s - 1, s) || s[-1].index + 1 < s->index);
}

/* A start that is only one above the last shows a clock that was set back. The day is for smaller steps. */
bool segments_end_before(const struct segments *all, size_t i, int64_t time)
{
	const struct segment *s = &all->list[i];
	return i + 1 < all->count && same_series(s, s + 1) && s[1].start > s->start + 1 &&
	       (int64_t)s[1].start + 24 * 3600 < time;
}
