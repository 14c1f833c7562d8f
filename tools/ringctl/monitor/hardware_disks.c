/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Turns the disks' SMART data and their history into findings, and names the node's disks that cannot be watched. */
#include <stdlib.h>
#include <time.h>

#include "disk/probe_disk.h"
#include "disk/probe_smart.h"
#include "hardware.h"
#include "ringctl/probe/disk_look.h"
#include "base/text.h"

/* It is kept as a list: changed, total, and the baseline. */
static struct smart_history update_history(struct json_object *disks, const char *serial,
					   const struct smart_facts *disk)
{
	struct smart_history history = {.changed = json_object_get_int64(json_item(disks, serial, 0)),
					.total = json_object_get_int64(json_item(disks, serial, 1))};
	for (size_t i = 0; i < SMART_COUNTERS; i++)
		history.baseline[i] = json_object_get_int64(json_item(disks, serial, 2 + i));
	smart_history_update(&history, disk, time(NULL));
	struct json_object *list = json_put_array(disks, serial);
	json_object_array_add(list, json_object_new_int64(history.changed));
	json_object_array_add(list, json_object_new_int64(history.total));
	for (size_t i = 0; i < SMART_COUNTERS; i++)
		json_object_array_add(list, json_object_new_int64(history.baseline[i]));
	return history;
}

/* number 0: it is not known as one of the node's disks. */
static void report_counters(struct hardware_scan *hardware, const struct smart_disk *d, int number)
{
	const struct smart_history history = update_history(hardware->disks, d->serial, &d->facts);
	const enum smart_state state = smart_state(&d->facts, &history);
	char *errors = smart_errors_text(&d->facts, &history);
	char *location = number ? xasprintf("disk %d, %s", number, d->location) : xstrdup(d->location);
	char *advice = number ? xasprintf("put a new disk in, then run: ringctl disk replace sdX --number %d", number)
			      : xstrdup("replace it");
	if (state == SMART_DYING)
		finding_line(&hardware->found, CHECK_DISK_ERRORS, d->serial, "", SMART_TEXT_DYING "; %s", d->serial,
			     location, errors, advice);
	else if (state == SMART_OLD_ERRORS)
		finding_line(&hardware->found, CHECK_DISK_OLD_ERRORS, d->serial, "",
			     SMART_TEXT_OLD "; a warning follows if they grow", d->serial, location, errors);
	if (d->facts.wear >= SMART_WORN)
		finding_line(&hardware->found, CHECK_DISK_WORN, d->serial, "", SMART_TEXT_WORN "; %s", d->serial,
			     location, d->facts.wear, advice);
	free(advice);
	free(location);
	free(errors);
}

/* The serial number is the kernel's if possible, as in the status. */
static void note_wear(struct json_object *drive, const struct smart_disk *d)
{
	char *errors = smart_errors_text(&d->facts, NULL);
	json_put_string(drive, "serial", d->device && *d->device->serial ? d->device->serial : d->serial);
	json_put_bool(drive, "ssd", d->facts.ssd);
	json_object_object_add(drive, "wear", d->facts.wear < 0 ? NULL : json_object_new_int(d->facts.wear));
	json_put_nonzero(drive, "hours", d->facts.hours);
	json_put_text(drive, "errors", d->facts.failed && !*errors ? "expects to fail soon" : errors);
	free(errors);
}

/* A disk that once had counters and now has none is worse than one without any. */
static void report_disk(struct hardware_scan *hardware, const struct smart_disk *d, int number, struct text *unwatched)
{
	/* smartd reports the verdicts of the others. A worn SSD gets the same finding below. */
	if (d->hidden && d->facts.failed && d->facts.wear < SMART_WORN)
		finding_line(&hardware->found, CHECK_DISK_WORN, d->serial, "", SMART_TEXT_FAILED "; replace it",
			     d->serial, d->location);
	const bool unreadable = d->error || (number && json_item(hardware->disks, d->serial, 0));
	if (d->facts.readable)
		report_counters(hardware, d, number);
	else if (unreadable && hardware_failed_again(hardware, d->name))
		finding_line(&hardware->found, CHECK_SMART_UNREADABLE, d->name, "", SMART_TEXT_UNKNOWN "; see dmesg",
			     d->name, d->error ?: "it no longer shows SMART data");
	else if (!unreadable && number)
		text_add(unwatched, "%s%s", unwatched->length ? ", " : "", d->name);
}

static void report_disks(struct hardware_scan *hardware, const struct smart_disks *all)
{
	struct disk_record record;
	struct text unwatched = TEXT_NULL;
	disk_look_record(&record, hardware->root);
	for (size_t i = 0; i < all->count; i++) {
		const struct smart_disk *d = &all->disk[i];
		if (d->facts.readable)
			note_wear(json_add_object(hardware->smart), d);
		if ((d->error && !d->device) || !hardware_ignores(hardware, d->serial))
			report_disk(hardware, d, d->device ? disk_record_number(&record, d->device) : 0, &unwatched);
	}
	if (unwatched.length)
		finding_line(&hardware->found, CHECK_HARDWARE_UNWATCHED, "disks", "",
			     "disks without SMART data can fail without warning (%s); if they are RAID volumes, "
			     "set up the controller's own alerts",
			     unwatched.s);
	text_free(&unwatched);
}

void hardware_probe_disks(struct hardware_scan *hardware)
{
	char **names;
	const size_t count = probe_disk_names(&names, hardware->root);
	struct disk_facts *disks = xcalloc(count + 1, sizeof *disks);
	for (size_t i = 0; i < count; i++)
		probe_disk(&disks[i], hardware->root, names[i]);
	struct smart_disks all =
		probe_smart(&(struct smart_probe){.root = hardware->root, .disks = disks, .count = count});
	report_disks(hardware, &all);
	smart_disks_free(&all);
	free(disks);
	strings_free(names, count);
}
