/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The verdict on one server's disks. It has no rules about them, and only tells what the installer has decided. */
#include "plan/setup/fitness_parts.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "plan/disk/disk_drive.h"
#include "plan/setup/setup_parts.h"

/* --- the controller ----------------------------------------------------------------------- */

/*
 * A controller gives a volume its own name, and a WWN of type 6, whereas drives have type 5. An Adaptec's volumes are
 * named by their owner, but are on channel 0. A MegaRAID's channels tell nothing: newer ones put plain disks on any.
 */
static bool is_raid_volume(const struct disk_facts *disk, const char *driver)
{
	static const char names[] = "@(*raid*|*perc*|*logical*|*volume*|* vd|*boss*|*ns204i*|@(dell|lsi)*virtual*)";
	return fnmatch(names, disk->model, FNM_EXTMATCH | FNM_CASEFOLD) == 0 ||
	       (*driver && starts_with(disk->wwn, "naa.6")) ||
	       (strcmp(driver, "aacraid") == 0 && fnmatch("*-scsi-0:0:*", disk->path, 0) == 0);
}

const char *setup_controller_advice(const struct facts *facts)
{
	const char *driver = facts->machine.raid;
	if (starts_with(driver, "megaraid") || strcmp(driver, "mpi3mr") == 0)
		return "delete the PERC's or MegaRAID's volumes with their data, and use HBA mode or Non-RAID";
	if (strcmp(driver, "hpsa") == 0 || strcmp(driver, "smartpqi") == 0)
		return "delete the Smart Array's logical drives with their data, and use HBA mode";
	return "set the controller from RAID to AHCI or HBA mode";
}

/* Not the medium, a stick or a card. */
static bool is_on_controller(const struct candidate *c)
{
	return c->verdict != VERDICT_MEDIUM && c->verdict != VERDICT_USB && c->verdict != VERDICT_CARD &&
	       !disk_is_empty_drive(c->disk);
}

/* An idle volume may hide the server's best disks, unless it is as small as a boot card. */
static bool matters(const struct candidate *c, const struct disk_kind *pool)
{
	return verdict_counted(c->verdict) || (is_on_controller(c) && c->verdict != VERDICT_SAN && pool->count &&
					       c->disk->size > pool->member[0]->disk->size);
}

/*
 * Disks that it hides or cannot serve have a line of their own, with their own remedy. But nothing tells of the disks
 * that a RAID controller keeps to itself because they are in no volume. It shows all its disks as SCSI disks.
 */
static void check_controller(struct report *lines, const struct facts *facts, const struct candidates *all)
{
	const char *advice = setup_controller_advice(facts), *raid = facts->machine.raid;
	const struct disk_kind pool = disk_kind_of_all(all);
	struct text volumes = TEXT_NULL;
	unsigned shown = 0, scsi = 0, unusable = 0, count = 0;
	for (const struct candidate *c = all->items; c < all->items + all->count; c++) {
		if (c->verdict == VERDICT_SAN || (is_on_controller(c) && !c->disk->size))
			unusable++;
		else if (is_on_controller(c))
			shown++;
		scsi += is_on_controller(c) && strcmp(c->disk->transport, "scsi") == 0;
		if (matters(c, &pool) && is_raid_volume(c->disk, raid))
			text_add(&volumes, "%s%s", count++ ? ", " : "", c->disk->name);
	}
	if (count)
		report_add(lines, NOTE, "controller", "%s %s. That works, but better %s", volumes.s,
			   count > 1 ? "are RAID volumes" : "is a RAID volume", advice);
	else if (!unusable && !shown)
		report_add(lines, CHANGE, "controller", "no disks: %s", advice);
	else if (*raid && scsi < 2)
		report_add(lines, NOTE, "controller", "the RAID controller shows %s: %s",
			   scsi ? "one disk. If it has more" : "no disks. If it has any", advice);
	else if (!unusable)
		report_add(lines, GOOD, "controller", "shows %u disk%s", shown, shown > 1 ? "s" : "");
	text_free(&volumes);
}

/* --- each disk ---------------------------------------------------------------------------- */

/* Returns why the disk is left out or stands in the way, to be freed; "": there is nothing to say. */
static char *reason_of(const struct candidates *all, const struct candidate *c)
{
	struct text text = TEXT_NULL;
	if (c->verdict == VERDICT_TWICE) /* one line for all of them */
		text_add(&text, "each disk is seen twice, over two paths; connect it only once");
	else if (verdict_objects(c->verdict))
		candidate_text(&text, all, c);
	else if (!verdict_counted(c->verdict) && c->verdict != VERDICT_MEDIUM && !disk_is_empty_drive(c->disk))
		disk_uncounted_text(&text, c->disk, all->cluster->profile, c->verdict);
	return text_take(&text);
}

/* For a disk that the setup's choice leaves out, as judged without any choice: it may be no use in another either. */
static char *idle_reason(const struct candidates *all, const struct candidate *c)
{
	if (c->verdict == VERDICT_TAKE || c->verdict == VERDICT_ERASE || c->verdict == VERDICT_SECTOR_SIZE ||
	    c->verdict == VERDICT_REMOVABLE)
		return xstrdup("idle, as a server has one pool of like disks; the setup lets you choose");
	return reason_of(all, c);
}

/* Disks with the same reason share a line. Frees the reasons. */
static void add_reasons(struct report *lines, const struct candidates *all, char **reason)
{
	for (size_t i = 0; i < all->count; i++) {
		const enum verdict verdict = all->items[i].verdict;
		struct text names = TEXT_NULL;
		uint64_t size = 0;
		if (!*reason[i])
			continue;
		for (size_t k = i; k < all->count; k++)
			if (strcmp(reason[k], reason[i]) == 0) {
				text_add(&names, "%s%s", k > i ? ", " : "", all->items[k].disk->name);
				size += all->items[k].disk->size;
				if (k > i)
					*reason[k] = '\0';
			}
		if (size && !verdict_counted(verdict))
			text_add(&names, " (%s)", size_text(size).s);
		report_add(lines, verdict_objects(verdict) ? CHANGE : NOTE,
			   verdict_counted(verdict) ? "disks" : "unused disks", "%s: %s", names.s, reason[i]);
		text_free(&names);
	}
	strings_free(reason, all->count);
}

/* Returns the index of the disk that the message is about; all->count: none. */
static size_t subject_of(const struct message *message, const struct candidates *all)
{
	for (size_t i = 0; message->where && i < all->count; i++) {
		char *where = disk_describe(all->items[i].disk);
		const bool same = strcmp(where, message->where) == 0;
		free(where);
		if (same)
			return i;
	}
	return all->count;
}

static void check_each(struct report *lines, const struct facts *facts, const struct disk_trial *trial)
{
	const struct candidates *all = &trial->disks;
	char **reason = xcalloc(all->count + 1, sizeof *reason);
	struct disk_trial plain; /* it has the same disks in the same order */
	disk_trial_choose(&plain, &(struct disk_choice){0}, facts);
	for (size_t i = 0; i < all->count; i++)
		reason[i] = trial->chosen && all->items[i].verdict == VERDICT_UNMEANT
				    ? idle_reason(&plain.disks, &plain.disks.items[i])
				    : reason_of(all, &all->items[i]);
	disk_trial_free(&plain);
	for (size_t i = 0; i < trial->report.count; i++) {
		const struct message *message = &trial->report.messages[i];
		if (message->severity != SEVERITY_WARNING)
			continue;
		const size_t disk = subject_of(message, all);
		if (disk < all->count && !*reason[disk]) {
			free(reason[disk]);
			reason[disk] = xstrdup(message->text);
		} else {
			report_add(lines, NOTE, "disks", "%s", message->text);
		}
	}
	add_reasons(lines, all, reason);
}

/* --- all of them -------------------------------------------------------------------------- */

static void check_room(struct report *lines, const struct disk_trial *trial)
{
	const unsigned disks = trial->disks.counted;
	char *refusal = report_first_error(&trial->report);
	if (trial->volume)
		report_add(lines, disks > 1 ? GOOD : NOTE, "room", "%s for guests on %u disk%s, alone or in a ring%s",
			   size_text(trial->volume).s, disks, disks > 1 ? "s" : "",
			   disks > 1 ? "" : "; a second such disk would give RAID");
	else if (trial->disks.objected)
		report_add(lines, CHANGE, "room", "none, until those disks are mended or taken out");
	else if (trial->chosen) /* its refusal would name a line of a profile that nobody has */
		report_add(lines, CHANGE, "room", "none: the server needs 2 to %d usable disks of its own", DISKS_MAX);
	else
		report_add(lines, CHANGE, "room", "none: %s", refusal ? refusal : "these disks do not fit together");
	free(refusal);
}

void fitness_disks(struct report *lines, const struct facts *facts, const struct disk_trial *trial)
{
	check_controller(lines, facts, &trial->disks);
	check_each(lines, facts, trial);
	check_room(lines, trial);
}
