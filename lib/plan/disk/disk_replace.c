/* SPDX-License-Identifier: GPL-3.0-or-later */
/* May a disk replace another one? The steps that follow are in disk_replace_next.c. */
#include "plan/disk/disk_replace.h"

#include <stdlib.h>
#include <string.h>

#include "base/num.h"
#include "base/text.h"
#include "plan/disk/disk_drive.h"
#include "plan/disk/disk_kin.h"
#include "plan/disk/disk_judge.h"

/* The tables take the first and the last MiB. */
#define EDGE DISK_ALIGN

/* ---- the layout of the siblings ---- */

static const struct disk_content *member_on(const struct disk_facts *disk, const struct replace_facts *facts, int a)
{
	char id[ID_TEXT];
	array_id(id, facts->cluster, facts->node, a);
	for (size_t i = 0; i < disk->content_count; i++) {
		const struct disk_content *c = &disk->contents[i];
		if (disk_content_in_array(c, id) && c->start && c->size)
			return c;
	}
	return NULL;
}

static bool read_layout(struct disk_target *target, const struct replace_facts *facts, const struct disk_facts *sibling)
{
	const struct disk_content *boot = member_on(sibling, facts, 0);
	uint64_t at = boot ? boot->start : 0;
	target->start[PART_ESP] = EDGE;
	target->length[PART_ESP] = at - EDGE;
	if (!esp_size_ours(target->length[PART_ESP]))
		return false;
	for (int a = 0; a < ARRAYS; a++) {
		const struct disk_content *c = member_on(sibling, facts, a);
		if (!c || c->start != at || c->size % DISK_ALIGN)
			return false;
		target->start[PART_BOOT + a] = c->start;
		target->length[PART_BOOT + a] = c->size;
		at += c->size;
	}
	return true;
}

int disk_replace_target(struct disk_target *target, const struct replace_facts *facts, const struct disk_facts *disk,
			int number)
{
	*target = (struct disk_target){.disk = disk, .number = number, .added = true};
	bool found = false;
	for (unsigned i = 0; !found && i < facts->set->count; i++) {
		const struct set_disk *d = &facts->set->disk[i];
		if (d->here && d->members)
			found = read_layout(target, facts, &d->disk);
	}
	disk_id(target->disk_guid, facts->cluster, facts->node, number);
	esp_id(target->esp_id, facts->cluster, facts->node, number);
	for (int p = PART_ESP; p <= PART_COUNT; p++)
		partition_id(target->part_guid[p], facts->cluster, facts->node, number, (enum partition)p);
	return found ? 0 : -1;
}

/* ---- refusals: each adds its error and returns 1 ---- */

static const struct set_disk *set_of(const struct disk_set *set, const struct disk_facts *disk)
{
	for (unsigned i = 0; i < set->count; i++)
		if (set->disk[i].here && strcmp(set->disk[i].disk.name, disk->name) == 0)
			return &set->disk[i];
	return NULL;
}

static char *names_of(const struct replace_facts *facts)
{
	struct text text = TEXT_NULL;
	for (size_t i = 0; i < facts->count; i++)
		text_add(&text, "%s%s", i ? ", " : "", facts->disks[i].name);
	return text_take(&text);
}

static const struct disk_facts *find_disk(const struct replace_facts *facts, const char *name, struct report *report)
{
	for (size_t i = 0; i < facts->count; i++) {
		const struct disk_facts *disk = &facts->disks[i];
		if (strcmp(disk->name, name) == 0)
			return disk;
		if (disk_has_partition(disk->name, name)) {
			report_error(report, name, "is a partition; name the whole disk: %s", disk->name);
			return NULL;
		}
	}
	char *names = names_of(facts);
	report_error(report, name, "there is no such disk; this machine has %s", names);
	free(names);
	return NULL;
}

static int refuse_member(const struct set_disk *d, const char *where, struct report *report)
{
	char *state = disk_set_state_of(d);
	if (d->state == SET_FAULTY)
		report_error(report, where, "is disk %d of this node and %s; put in another disk", d->number, state);
	else
		report_error(report, where, "is already disk %d of this node: %s", d->number, state);
	free(state);
	return 1;
}

/* Refuses disks that no option allows. The keys of [disks] only pick among many disks, and here a person has picked. */
static int refuse_kind(const struct disk_facts *disk, const struct profile *profile, const char *where,
		       struct report *report)
{
	const enum verdict verdict = disk_judge_place(disk, profile, true);
	struct text why = TEXT_NULL;
	if (verdict == VERDICT_TAKE)
		return *disk->busy ? -report_error(report, where, "is in use: %s", disk->busy) : 0;
	disk_uncounted_text(&why, disk, profile, verdict);
	report_error(report, where, "cannot be used: %s", why.s);
	text_free(&why);
	return 1;
}

static bool replaceable(const struct set_disk *d)
{
	return d->state == SET_MISSING || d->state == SET_FAULTY;
}

/* Adds their names, and returns how many there are. */
static unsigned lost_numbers(const struct disk_set *set, struct text *names, int *last)
{
	unsigned n = 0;
	for (unsigned i = 0; i < set->count; i++)
		if (replaceable(&set->disk[i]) && set->disk[i].number) {
			char *name = disk_set_name_of(&set->disk[i]);
			text_add(names, "%s%s", n++ ? ", " : "", name);
			free(name);
			*last = set->disk[i].number;
		}
	return n;
}

/* Otherwise md would use the new disk to fill a gap, or two replacements would get mixed up. */
static bool can_hand_over(const struct replace_facts *facts)
{
	for (const struct array_facts *a = facts->array; a < facts->array + ARRAYS; a++)
		if (!a->there || a->degraded || a->members != a->raid_disks || strcmp(a->level, "raid0") == 0)
			return false;
	return !disk_replace_pending(facts->record, 0);
}

static int refuse_number(int number, const struct replace_facts *facts, struct report *report)
{
	for (unsigned i = 0; i < facts->set->count; i++) {
		const struct set_disk *d = &facts->set->disk[i];
		if (d->number != number || !set_state_ours(d->state))
			continue;
		if (replaceable(d) || can_hand_over(facts))
			return 0;
		char *name = disk_set_name_of(d), *state = disk_set_state_of(d);
		report_error(report, NULL,
			     "%s is not missing: %s; it can be replaced in service only while all arrays are complete, "
			     "and not in a RAID0",
			     name, state);
		free(name);
		free(state);
		return 1;
	}
	report_error(report, NULL, "there is no disk %d: this node has %u", number, facts->set->disks);
	return 1;
}

static int choose_number(struct replace_grant *grant, const struct replace_facts *facts, int wished,
			 struct report *report)
{
	struct text names = TEXT_NULL;
	int last = 0, result = 0;
	unsigned lost = lost_numbers(facts->set, &names, &last), count = facts->set->disks;
	if (wished)
		result = refuse_number(wished, facts, report);
	else if (lost == 0)
		result = -report_error(
			report, NULL,
			count == 1 ? "nothing is missing: the disk is there; to replace it, add: --number 1"
				   : "nothing is missing: all %u disks are there; to replace one, add: --number K",
			count);
	else if (lost > 1)
		result = -report_error(report, NULL, "%u disks are missing: %s; say which one to replace: --number K",
				       lost, names.s);
	grant->number = wished ? wished : last;
	text_free(&names);
	return result;
}

static int refuse_content(const struct set_disk *d, const char *where, bool erase, struct report *report)
{
	const struct disk_facts *disk = &d->disk;
	if (disk->content_count == 0)
		return 0;
	enum severity severity = erase ? SEVERITY_WARNING : SEVERITY_ERROR;
	struct text contents = TEXT_NULL;
	disk_contents_text(&contents, disk);
	if (d->state == SET_STALE)
		report_add(report, severity, where, "not blank; it was a disk of this node and holds old data: %s",
			   contents.s);
	else
		report_add(report, severity, where, "not blank%s: %s",
			   d->state == SET_SIBLING ? "; it belongs to another node of this cluster" : "", contents.s);
	text_free(&contents);
	if (!erase)
		report_add(report, SEVERITY_NOTE, NULL,
			   "--erase would erase it and use it; everything on it would be lost");
	return !erase;
}

static int refuse_size(const struct disk_target *target, const char *where, struct report *report)
{
	uint64_t needed = target->start[PART_COPY] + target->length[PART_COPY] + EDGE;
	if (target->disk->size >= needed)
		return 0;
	report_error(report, where, "is too small: it has %s (%llu bytes), but the others use %s (%llu bytes)",
		     size_text(target->disk->size).s, (unsigned long long)target->disk->size, size_text(needed).s,
		     (unsigned long long)needed);
	return 1;
}

/* An array has the largest sectors of its disks, and DRBD cannot mirror between halves that differ. */
static int refuse_sectors(const struct disk_facts *disk, const struct disk_set *set, const char *where,
			  struct report *report)
{
	unsigned others = 0;
	for (unsigned i = 0; i < set->count; i++) {
		const struct set_disk *d = &set->disk[i];
		if (!d->here || !d->members)
			continue;
		if (d->disk.sector == disk->sector)
			return 0;
		others = d->disk.sector;
	}
	if (!others)
		return 0;
	return -report_error(
		report, where,
		"has sectors of %u bytes, but the other disks have %u: a volume cannot be mirrored between "
		"the two sizes",
		disk->sector, others);
}

static int refuse_all_but_content(struct replace_grant *grant, const struct replace_facts *facts,
				  const struct replace_wish *wish, const char *where, struct report *report)
{
	struct disk_target target;
	const struct set_disk *d = set_of(facts->set, grant->disk);
	if (d && set_state_ours(d->state))
		return refuse_member(d, where, report);
	if (refuse_kind(grant->disk, facts->cluster->profile, where, report) ||
	    choose_number(grant, facts, wish->number, report))
		return 1;
	if (disk_replace_target(&target, facts, grant->disk, grant->number) < 0)
		return -report_error(
			report, NULL,
			"no disk of this node has a complete partition table that the new disk could copy");
	return refuse_size(&target, where, report) || refuse_sectors(grant->disk, facts->set, where, report);
}

static void warn(const struct replace_grant *grant, const struct disk_set *set, const char *where,
		 struct report *report)
{
	bool ssd = false, hard = false; /* among the other disks */
	for (unsigned i = 0; i < set->count; i++) {
		const struct set_disk *d = &set->disk[i];
		if (!d->here || !d->members || d->number == grant->number)
			continue;
		ssd |= !d->disk.rotational;
		hard |= d->disk.rotational;
		if (disk_one_drive(&d->disk, grant->disk))
			report_warning(
				report, where,
				"has the same serial number as disk %d (%s): if both are parts of one drive, they "
				"fail together",
				d->number, d->disk.name);
	}
	if (grant->disk->rotational && ssd && !hard)
		report_warning(report, where, "is a hard disk among SSDs, so it will set the pace for all guests");
	if (grant->disk->sector != SECTOR)
		report_warning(report, where,
			       "has sectors of %u bytes: a BIOS cannot start from it, only from the other disks",
			       grant->disk->sector);
}

int disk_replace(struct replace_grant *grant, const struct replace_facts *facts, const struct replace_wish *wish,
		 struct report *report)
{
	*grant = (struct replace_grant){0};
	const char *name = starts_with(wish->name, "/dev/") ? wish->name + strlen("/dev/") : wish->name;
	grant->disk = find_disk(facts, name, report);
	if (!grant->disk)
		return 1;
	char *where = disk_describe(grant->disk);
	const struct set_disk *d = set_of(facts->set, grant->disk);
	int result = refuse_all_but_content(grant, facts, wish, where, report);
	if (result == 0 && d)
		result = refuse_content(d, where, wish->erase, report);
	grant->erase = grant->disk->content_count > 0;
	if (result == 0)
		warn(grant, facts->set, where, report);
	free(where);
	return result;
}

int disk_replace_pending(const struct disk_record *record, int after)
{
	for (int k = after + 1; k <= DISKS_MAX; k++)
		if (record->disk[k].size && record->disk[k].mark != MARK_SEALED)
			return k;
	return 0;
}
