/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/scrub/copied.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/text.h"

/*
 * The kernel writes this (lib/lru_cache.c). A slot that is being changed has the new extent in place of -"-.
 *
 *   v: 0
 *
 *   	act_log: used:0/1237 hits:52 misses:4 starving:0 locked:0 changed:2
 *   	nn: lc_number (new nr) refcnt
 *   	    0:     17 -"-           0
 */
bool activity_log_parse(struct activity_log *log, const char *text)
{
	int length = 0;
	sscanf(text,
	       "v: 0 act_log: used:%*u/%u hits:%*u misses:%*u starving:%*u locked:%*u changed:%" SCNu64
	       " nn: lc_number (new nr) refcnt%n",
	       &log->slots, &log->changes, &length);
	if (!length || log->slots > AL_EXTENTS_MAX)
		return false;
	for (unsigned i = 0, slot; i < log->slots; i++) {
		char line[64] = "";
		text += length;
		memcpy(line, text,
		       strnlen(text, sizeof line - 1)); /* sscanf() would measure the whole text each time */
		length = 0;
		sscanf(line, "%u: %d -\"- %*u%n", &slot, &log->extent[i], &length);
		if (!length || slot != i)
			return false;
	}
	return true;
}

static void add(struct extent_set *set, uint64_t extent)
{
	if (extent / 8 < set->bytes)
		set->bit[extent / 8] |= (uint8_t)(1U << extent % 8);
}

void extents_add_bitmap(struct extent_set *set, uint64_t at, const unsigned char *bitmap, size_t length)
{
	for (size_t i = 0; i < length; i += BITMAP_PER_EXTENT)
		if (!bytes_are_zero(bitmap + i, BITMAP_PER_EXTENT))
			add(set, (at + i) / BITMAP_PER_EXTENT);
}

void extents_add_log(struct extent_set *set, const struct activity_log *log)
{
	for (unsigned i = 0; i < log->slots; i++)
		if (log->extent[i] >= 0)
			add(set, (uint64_t)log->extent[i]);
}

bool extents_have(const struct extent_set *set, uint64_t offset)
{
	const uint64_t extent = offset / EXTENT_BYTES;
	return extent / 8 >= set->bytes || set->bit[extent / 8] >> extent % 8 & 1;
}

const char *copied_decide(struct copied_facts *f)
{
	struct extent_set *all = &f->marked[0];
	uint64_t seen = 0, covered = 0;
	if (f->before.slots != f->after.slots)
		return "DRBD's activity log has changed its size";
	for (unsigned i = 0; i < f->before.slots; i++)
		seen += f->before.extent[i] != f->after.extent[i];
	if (f->after.changes - f->before.changes != seen)
		return "guests have written to too many places meanwhile";
	extents_add_log(all, &f->before);
	extents_add_log(all, &f->after);
	for (size_t i = 0; i < all->bytes; i++) {
		all->bit[i] |= f->marked[1].bit[i];
		covered += EXTENT_BYTES * (unsigned)__builtin_popcount(all->bit[i]);
	}
	return covered < f->announced ? "DRBD has marked more than its metadata show" : NULL;
}
