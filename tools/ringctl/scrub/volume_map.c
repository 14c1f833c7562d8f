/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "volume_map.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/read_file.h"
#include "base/text.h"
#include "members.h"
#include "plan/disk/node_ids.h"
#include "sys/host/probe_drbd.h"
#include "sys/os/extents.h"

/* Without the volume, its folder would answer for the root file system. */
static int check_mounted(const struct self *self, int minor, struct report *report)
{
	if (probe_mounted(self->root, self_volume(self, minor)->name, minor))
		return 0;
	return report_error(report, NULL, "it is no longer in use on %s", self_name(self));
}

static struct path folder_of_volume(const struct self *self, int minor)
{
	return path_format("%s" VOLUME_FOLDER, self->root, self_volume(self, minor)->name);
}

static int search_failed(const char *folder, struct report *report)
{
	return report_error(report, folder, "does not tell where its blocks are: %s", strerror(errno));
}

static size_t bit_of(const struct volume_map *map, uint64_t offset)
{
	return (offset - map->range.begin) / BAD_BLOCK;
}

/* A small ext4 has smaller blocks than ours. One that is partly empty counts as empty. */
static void mark(void *user, const struct volume_extent *e)
{
	struct volume_map *map = user;
	const uint64_t end = MIN(e->physical + e->length, map->range.end);
	uint8_t *bits = e->written ? map->has_file : map->empty;
	for (uint64_t at = MAX(e->physical / BAD_BLOCK * BAD_BLOCK, map->range.begin); at < end; at += BAD_BLOCK)
		setbit(bits, bit_of(map, at));
}

int volume_map_load(struct volume_map *map, const struct self *self, int minor, struct byte_range range,
		    struct report *report)
{
	const struct path folder = folder_of_volume(self, minor);
	memset(map, 0, sizeof *map);
	map->range = (struct byte_range){range.begin, MIN(range.end, range.begin + (uint64_t)MAP_BLOCKS * BAD_BLOCK)};
	if (check_mounted(self, minor, report) < 0)
		return -1;
	if (extents_unallocated(folder.s, map->range.begin, map->range.end, mark, map) < 0 ||
	    (volume_map_next(map, map->range.begin).begin < map->range.end &&
	     extents_of_files(folder.s, mark, map) < 0))
		return search_failed(folder.s, report);
	return check_mounted(self, minor, report);
}

struct byte_range volume_map_next(const struct volume_map *map, uint64_t offset)
{
	while (offset < map->range.end && isset(map->empty, bit_of(map, offset)))
		offset += BAD_BLOCK;
	const uint64_t limit = MIN(map->range.end, (offset / MEMBERS_RANGE_MAX + 1) * MEMBERS_RANGE_MAX);
	uint64_t end = offset;
	while (end < limit && isclr(map->empty, bit_of(map, end)))
		end += BAD_BLOCK;
	return (struct byte_range){offset, end};
}

bool volume_map_has_file(const struct volume_map *map, uint64_t offset)
{
	return isset(map->has_file, bit_of(map, offset));
}

struct search {
	struct block_files *files;
	const uint64_t *offset;
	size_t count;
};

static void add_files(void *user, const struct volume_extent *e)
{
	const struct search *s = user;
	size_t low = 0;
	for (size_t high = s->count; low < high;) {
		const size_t middle = (low + high) / 2;
		if (s->offset[middle] < e->physical)
			low = middle + 1;
		else
			high = middle;
	}
	for (; e->written && low < s->count && s->offset[low] + BAD_BLOCK <= e->physical + e->length; low++)
		*ARRAY_APPEND(s->files->file, s->files->count) =
			(struct block_file){low, xstrdup(e->path), e->logical + s->offset[low] - e->physical};
}

static int by_block(const void *one, const void *other)
{
	const struct block_file *a = one, *b = other;
	const int rank = starts_with(b->path, "/guests/") - starts_with(a->path, "/guests/");
	return (a->block > b->block) - (a->block < b->block) ?: rank ?: strcmp(a->path, b->path);
}

int block_files_find(struct block_files *files, const struct self *self, int minor, const uint64_t *offset,
		     size_t count, struct report *report)
{
	const struct path folder = folder_of_volume(self, minor);
	*files = (struct block_files){0};
	if (check_mounted(self, minor, report) < 0)
		return -1;
	if (extents_of_files(folder.s, add_files, &(struct search){files, offset, count}) < 0)
		return search_failed(folder.s, report);
	if (files->count)
		qsort(files->file, files->count, sizeof *files->file, by_block);
	return check_mounted(self, minor, report);
}

const struct block_file *block_files_first(const struct block_files *files, size_t block)
{
	for (size_t i = 0; i < files->count; i++)
		if (files->file[i].block == block)
			return &files->file[i];
	return NULL;
}

void block_files_free(struct block_files *files)
{
	for (size_t i = 0; i < files->count; i++)
		free(files->file[i].path);
	free(files->file);
}
