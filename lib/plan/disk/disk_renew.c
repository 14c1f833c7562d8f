/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/disk/disk_judge.h"

#include <stdlib.h>
#include <string.h>

#include "base/text.h"

/* --- how the disks are divided -------------------------------------------------------------- */

/* 0; 1: this member has another place than those of earlier disks. */
static int take_place(struct disk_layout *layout, int part, const struct disk_content *member)
{
	if (layout->length[part] == 0) {
		layout->start[part] = member->start;
		layout->length[part] = member->size;
	}
	return layout->start[part] != member->start || layout->length[part] != member->size;
}

static int take_places(struct disk_layout *layout, const struct candidates *all, const struct disk_facts *disk)
{
	char id[ID_TEXT];
	int differs = 0;
	for (int a = 0; a < ARRAYS; a++) {
		array_id(id, all->cluster, all->node, a);
		for (size_t i = 0; i < disk->content_count; i++) {
			const struct disk_content *c = &disk->contents[i];
			if (disk_content_in_array(c, id) && c->start)
				differs |= take_place(layout, PART_BOOT + a, c);
		}
	}
	return differs;
}

/* Boot and root have no members for a moment while a renewal creates them again. They follow each other without gaps,
 * so their places can be computed. */
static void fill_gaps(struct disk_layout *layout, uint64_t esp)
{
	if (!layout->length[PART_BOOT]) {
		layout->start[PART_BOOT] = DISK_ALIGN + (esp ? esp : ESP_SIZE);
		layout->length[PART_BOOT] = BOOT_SIZE;
	}
	if (!layout->length[PART_ROOT]) {
		layout->start[PART_ROOT] = layout->start[PART_BOOT] + layout->length[PART_BOOT];
		layout->length[PART_ROOT] = layout->start[PART_OWN] - layout->start[PART_ROOT];
	}
	layout->start[PART_ESP] = DISK_ALIGN;
	layout->length[PART_ESP] = layout->start[PART_BOOT] - DISK_ALIGN;
}

static bool makes_sense(const struct disk_layout *layout)
{
	uint64_t end = DISK_ALIGN;
	for (int p = PART_ESP; p <= PART_COUNT; p++) {
		uint64_t start = layout->start[p], length = layout->length[p];
		if (length == 0 || start < end || start > UINT64_MAX - length || (start | length) % DISK_ALIGN)
			return false;
		end = start + length;
	}
	return true;
}

int disks_layout(struct disk_layout *layout, const struct candidates *all, const struct candidate **odd)
{
	uint64_t esp = 0;
	*layout = (struct disk_layout){0};
	*odd = NULL;
	for (size_t i = 0; i < all->count; i++) {
		const struct candidate *c = &all->items[i];
		if (c->kinship.kin != KIN_OWN || !c->kinship.number || c->disk->mark == MARK_NEWBORN ||
		    !verdict_counted(c->verdict))
			continue;
		if (take_places(layout, all, c->disk)) {
			*odd = c;
			return 1;
		}
		esp = c->disk->esp_size ? c->disk->esp_size : esp;
	}
	if (!layout->length[PART_OWN] || !layout->length[PART_COPY])
		return 1;
	fill_gaps(layout, esp);
	return makes_sense(layout) ? 0 : 1;
}

/* --- the set of disks ----------------------------------------------------------------------- */

struct renewal {
	struct candidates *all;
	const struct profile *profile;
	struct candidate *by_number[DISKS_MAX + 1];
	struct disk_layout layout;
	struct report *report;
};

/* Writes the first line of a refusal, and what was found on each disk. */
__attribute__((format(printf, 2, 3))) static int refuse(const struct renewal *r, const char *format, ...)
{
	char *why = FORMATTED(format);
	profile_say(r->profile, r->report, SEVERITY_ERROR, r->profile->existing_line,
		    "existing = own cannot keep this node's data: %s; nothing was written", why);
	free(why);
	disk_report_refusal(r->all, r->report);
	return -1;
}

static unsigned take_numbers(struct renewal *r, struct candidate **twice)
{
	unsigned kept = 0;
	for (size_t i = 0; i < r->all->count; i++) {
		struct candidate *c = &r->all->items[i];
		if (c->verdict != VERDICT_KEEP)
			continue;
		if (r->by_number[c->kinship.number])
			*twice = c;
		r->by_number[c->kinship.number] = c;
		kept++;
	}
	return kept;
}

/* A disk of this node that may hold data, but is not counted. */
static const struct candidate *left_out(const struct candidates *all)
{
	for (size_t i = 0; i < all->count; i++) {
		const struct candidate *c = &all->items[i];
		if (c->kinship.kin == KIN_OWN && c->disk->mark != MARK_NEWBORN && !verdict_counted(c->verdict))
			return c;
	}
	return NULL;
}

/* If the profile leaves the count open, the disks must tell it. */
static int check_count(const struct renewal *r)
{
	const struct profile *profile = r->profile;
	unsigned count = r->all->set;
	char asked[DISK_COUNT_TEXT];
	if (!count)
		return refuse(r, "no disk tells how many disks it was installed on, and the profile asks for %s",
			      disk_count_format(profile, asked));
	if (!disk_count_exact(profile) && (count < profile->disk_least || count > profile->disk_most))
		return refuse(r,
			      "it was installed on %u disks and can only be reinstalled on as many, but "
			      "the profile asks for %s",
			      count, disk_count_format(profile, asked));
	return 0;
}

static int check_set(const struct renewal *r)
{
	const struct candidate *out = left_out(r->all);
	unsigned most = DISKS_MAX, count = r->all->set;
	while (!r->by_number[most])
		most--;
	if (most > count)
		return refuse(r, "it was installed on at least %u disks and cannot be reinstalled on %u", most, count);
	if (out)
		return refuse(r, "%s is one of its disks, but is not counted", out->disk->name);
	return 0;
}

static int check_survivors(const struct renewal *r)
{
	const struct profile *profile = r->profile;
	struct text missing = TEXT_NULL;
	bool there[DISKS_MAX] = {false};
	unsigned n = 0;
	for (unsigned k = 1; k <= r->all->set; k++) {
		there[k - 1] = r->by_number[k] != NULL;
		if (!there[k - 1])
			text_add(&missing, "%s%u", n++ ? ", " : "", k);
	}
	if (level_survives(profile->level, profile->layout, there, r->all->set)) {
		text_free(&missing);
		return 0;
	}
	bool raid10 = profile->level == LEVEL_RAID10;
	int result =
		refuse(r, "disk%s %s of %u %s missing, and %s%s%s cannot work without %s", n == 1 ? "" : "s", missing.s,
		       r->all->set, n == 1 ? "is" : "are", level_name(profile->level), raid10 ? " with layout " : "",
		       raid10 ? layout_name(profile->layout) : "", n == 1 ? "it" : "them");
	text_free(&missing);
	return result;
}

static int check_layout(struct renewal *r)
{
	const struct candidate *odd;
	if (disks_layout(&r->layout, r->all, &odd) == 0)
		return 0;
	if (odd)
		return refuse(r, "%s is not divided like the other disks", odd->disk->name);
	return refuse(r, "the place and size of own and copy are unknown, or make no sense");
}

/* --- disks in the place of lost ones -------------------------------------------------------- */

static int check_room(const struct renewal *r, const struct disk_facts *disk)
{
	uint64_t least = r->layout.start[PART_COPY] + r->layout.length[PART_COPY] + DISK_ALIGN;
	if (disk->size >= least)
		return 0;
	return refuse(r, "%s is too small to replace a lost disk: it has %s (%llu MiB), but needs %s (%llu MiB)",
		      disk->name, size_text(disk->size).s, (unsigned long long)(disk->size >> 20), size_text(least).s,
		      (unsigned long long)(least >> 20));
}

static int place_added(struct renewal *r)
{
	unsigned k = 1;
	for (size_t i = 0; i < r->all->count; i++) {
		struct candidate *c = &r->all->items[i];
		if (c->verdict != VERDICT_TAKE)
			continue;
		if (check_room(r, c->disk))
			return -1;
		while (r->by_number[k])
			k++;
		c->kinship.number = (int)k;
		r->by_number[k] = c;
	}
	return 0;
}

static void warn_layout(const struct renewal *r)
{
	const struct profile *profile = r->profile;
	struct disk_layout fresh = {0};
	uint64_t smallest = UINT64_MAX, needed;
	for (unsigned k = 1; k <= r->all->set; k++)
		if (r->by_number[k]->disk->size < smallest)
			smallest = r->by_number[k]->disk->size;
	if (disk_layout(&fresh, profile->level, r->all->set, profile_sector(profile), smallest, profile->root_size,
			&needed) == 0 &&
	    memcmp(&fresh, &r->layout, sizeof fresh) == 0)
		return;
	profile_say(profile, r->report, SEVERITY_WARNING,
		    profile->root_size ? profile->root_size_line : profile->existing_line,
		    "the disks stay divided as they are (each has %s for root, and %s each for own and copy); a new "
		    "installation would divide them differently",
		    size_text(r->layout.length[PART_ROOT]).s, size_text(r->layout.length[PART_OWN]).s);
}

int disks_to_renew(struct disk_plan *plan, struct candidates *all, struct report *report)
{
	struct renewal r = {.all = all, .profile = all->cluster->profile, .report = report};
	struct candidate *twice = NULL;
	if (take_numbers(&r, &twice) == 0)
		return 0;
	if (twice)
		return refuse(&r, "%s is not the only disk %d; one of them may be a copy", twice->disk->name,
			      twice->kinship.number);
	if (check_count(&r) || check_set(&r) || check_survivors(&r) || check_layout(&r) || place_added(&r))
		return -1;
	warn_layout(&r);
	candidates_by_number(all);
	plan->renew = true;
	return 1;
}

void renewal_warn_mirrors(const struct disk_plan *plan, const struct profile *profile, struct report *report)
{
	for (unsigned i = 0; i < plan->mirrors; i++) {
		const struct disk_target *a = &plan->target[plan->mirror[i].a], *b = &plan->target[plan->mirror[i].b];
		if (!a->group || !b->group || strcmp(a->group, b->group) == 0)
			profile_say(profile, report, SEVERITY_WARNING, profile->mirror_across_line,
				    "mirror-across = %s is not met: %s and %s hold copies of the same data",
				    mirror_across_name(profile->mirror_across), a->disk->name, b->disk->name);
	}
}
