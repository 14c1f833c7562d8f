/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Runs smartctl on each disk, also behind RAID controllers, and names the node's disks that it cannot watch. */
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/read_file.h"
#include "disk/probe_disk.h"
#include "hardware.h"
#include "plan/disk/smart.h"
#include "ringctl/look/disk_look.h"
#include "sys/run.h"

#define CCISS_DISKS 64 /* numbers that are tried behind a Smart Array; enclosures have some of them */

/* A disk as the kernel sees it. */
struct block_device {
	struct disk_facts facts;
	int number;  /* 0: it is not one of the node's */
	bool probed; /* it has shown its counters, or has been reported as hanging */
};

struct scan {
	struct hardware *hardware;
	struct block_device *device;
	size_t devices;
	struct json_object *done; /* a set of serial numbers, since one disk can show up twice, and of controllers */
	bool megaraid;		  /* disks behind one have answered */
};

/* False: it was in the set already. */
static bool first_time(struct scan *scan, const char *key)
{
	return !json_true(scan->done, key) && (json_put_bool(scan->done, key, true), true);
}

/* The first path that matches below a device's folder in sysfs, to be freed; NULL: none. */
static char *device_path(const struct scan *scan, const struct block_device *device, const char *pattern)
{
	char *path = xasprintf("%s/sys/class/block/%s/device/%s", scan->hardware->root, device->facts.name, pattern);
	glob_t all = {0};
	char *first = glob(path, 0, NULL, &all) == 0 ? xstrdup(all.gl_pathv[0]) : NULL;
	globfree(&all);
	free(path);
	return first;
}

/* --- one disk ----------------------------------------------------------------------------- */

/* smartctl names an NVMe disk by its controller. Behind a RAID controller (megaraid,3), path is not the disk's. */
static struct block_device *find_device(const struct scan *scan, const char *path, const char *type, const char *serial)
{
	for (struct block_device *d = scan->device; d < scan->device + scan->devices; d++)
		if ((*serial && strcmp(d->facts.serial, serial) == 0) ||
		    (!strchr(type, ',') && starts_with(path, "/dev/") && strcmp(path + 5, d->facts.name) == 0))
			return d;
	return NULL;
}

/* "disk 2, sdb, bay Slot 03". Only a backplane knows its bays; without one, the port is the best there is. */
static char *describe_place(const struct scan *scan, const struct block_device *device)
{
	struct text text = TEXT_NULL;
	char *bay = device_path(scan, device, "enclosure_device:*");
	if (device->number)
		text_add(&text, "disk %d, ", device->number);
	text_add(&text, "%s", device->facts.name);
	if (bay)
		text_add(&text, ", bay %s", strrchr(bay, ':') + 1);
	else if (*device->facts.path)
		text_add(&text, ", port %s", device->facts.path);
	free(bay);
	return text_take(&text);
}

/* It is kept as a list: changed, total, and the baseline. */
static struct smart_history update_history(struct json_object *disks, const char *serial,
					   const struct smart_facts *disk)
{
	struct smart_history history = {.changed = json_object_get_int64(json_item(disks, serial, 0)),
					.total = json_object_get_int64(json_item(disks, serial, 1))};
	struct json_object *list = json_object_new_array();
	for (size_t i = 0; i < SMART_COUNTERS; i++)
		history.baseline[i] = json_object_get_int64(json_item(disks, serial, 2 + i));
	smart_history_update(&history, disk, time(NULL));
	json_object_array_add(list, json_object_new_int64(history.changed));
	json_object_array_add(list, json_object_new_int64(history.total));
	for (size_t i = 0; i < SMART_COUNTERS; i++)
		json_object_array_add(list, json_object_new_int64(history.baseline[i]));
	json_object_object_add(disks, serial, list);
	return history;
}

static void report_disk(struct hardware *hardware, const struct smart_facts *disk, const char *serial,
			const char *place, int number)
{
	const struct smart_history history = update_history(hardware->disks, serial, disk);
	const enum smart_state state = smart_state(disk, &history);
	char *errors = smart_errors_text(disk, &history),
	     *advice = number ? xasprintf("put a new disk in, then run: ringctl disk replace sdX --number %d", number)
			      : xstrdup("replace it");
	if (state == SMART_DYING)
		finding_line(&hardware->found, CHECK_DISK_ERRORS, serial, "",
			     HARDWARE "the disk with serial %s shows signs of failure (%s: %s); %s", serial, place,
			     errors, advice);
	else if (state == SMART_OLD_ERRORS)
		finding_line(&hardware->found, CHECK_DISK_OLD_ERRORS, serial, "",
			     HARDWARE
			     "the disk with serial %s has a few errors (%s: %s); a warning follows if they grow",
			     serial, place, errors);
	if (disk->wear >= SMART_WORN)
		finding_line(&hardware->found, CHECK_DISK_WORN, serial, "",
			     HARDWARE "the SSD with serial %s is nearly worn out (%s, %d %% used); %s", serial, place,
			     disk->wear, advice);
	free(advice);
	free(errors);
}

static void report_unreadable(struct hardware *hardware, const char *subject, const char *reason)
{
	finding_line(&hardware->found, CHECK_SMART_UNREADABLE, subject, "",
		     HARDWARE "the health of %s is unknown (%s); see dmesg", subject, reason);
}

/* smartctl's exit status is a set of findings, so only its JSON counts. 1: a disk's data; 0: none; -1: no JSON. */
static int probe_smart(struct scan *scan, const char *path, const char *type)
{
	struct run r = {.argv = RUN_ARGV("smartctl", SMART_OPTIONS, "-n", "standby", "-d", type, path)};
	run(&r);
	struct json_object *answer = json_tokener_parse(r.output);
	const struct smart_facts disk = smart_parse(answer);
	const char *serial = json_string(answer, "serial_number");
	struct block_device *device = find_device(scan, path, type, serial);
	const bool hidden = strchr(type, ',');
	char *place = device ? describe_place(scan, device) : xstrdup(hidden ? type : path);
	const char *name = device ? device->facts.name : hidden ? type : basename(path);
	const int result = answer ? disk.readable : -1;
	if (!*serial && (disk.readable || disk.failed))
		serial = name;
	if (device)
		device->probed |= result != 0;
	if (!answer)
		report_unreadable(scan->hardware, name, r.reason ?: "smartctl: no JSON");
	if (*serial && !hardware_ignores(scan->hardware, serial)) {
		if (hidden && disk.failed) /* smartd reports the verdicts of the others */
			finding_line(&scan->hardware->found, CHECK_DISK_WORN, serial, "",
				     HARDWARE "the disk with serial %s expects to fail soon (SMART, %s); replace it",
				     serial, place);
		if (disk.readable && first_time(scan, serial))
			report_disk(scan->hardware, &disk, serial, place, device ? device->number : 0);
	}
	free(place);
	json_object_put(answer);
	run_free(&r);
	return result;
}

/* --- all disks ---------------------------------------------------------------------------- */

/* smartctl finds the disks behind a MegaRAID by itself. False: it has failed. */
static bool probe_listed(struct scan *scan)
{
	struct run r = {.argv = RUN_ARGV("smartctl", "--json", "--scan-open")};
	run(&r);
	struct json_object *all = json_tokener_parse(r.output), *one;
	const bool listed = all;
	if (!listed)
		report_unreadable(scan->hardware, "disks", r.reason ?: "smartctl: no JSON");
	for (size_t i = 0; (one = json_item(all, "devices", i)); i++)
		if (probe_smart(scan, json_string(one, "name"), json_string(one, "type")) &&
		    strstr(json_string(one, "type"), "megaraid,"))
			scan->megaraid = true;
	json_object_put(all);
	run_free(&r);
	return listed;
}

/* Each volume of a Smart Array leads to all of its disks. True: some have answered. */
static bool probe_cciss(struct scan *scan, const struct block_device *volume)
{
	char *path = xasprintf("/dev/%s", volume->facts.name);
	int result = 0, answers = 0;
	for (int i = 0; i < CCISS_DISKS && result >= 0; i++) {
		char *type = xasprintf("cciss,%d", i);
		result = probe_smart(scan, path, type);
		answers += result != 0;
		free(type);
	}
	free(path);
	return answers;
}

/* True: it is a volume of a RAID controller, and the disks behind that are watched. */
static bool probe_volume(struct scan *scan, const struct block_device *volume)
{
	char *path = device_path(scan, volume, "../../scsi_host/host*/proc_name");
	char *driver = path ? read_file(path, NULL, 4096) : NULL;
	const bool smart_array = driver && (starts_with(driver, "hpsa") || starts_with(driver, "smartpqi"));
	const char *key = volume->facts.controller;
	if (smart_array && !json_member(scan->done, key, json_type_boolean))
		json_put_bool(scan->done, key, probe_cciss(scan, volume));
	const bool watched =
		smart_array ? json_true(scan->done, key) : driver && starts_with(driver, "megaraid") && scan->megaraid;
	free(driver);
	free(path);
	return watched;
}

/* A virtio disk is a file of its host. A disk that once had counters and now has none is worse than one without any. */
static void probe_remaining(struct scan *scan)
{
	struct text names = TEXT_NULL;
	for (const struct block_device *d = scan->device; d < scan->device + scan->devices; d++) {
		if (!d->number || d->probed || (*d->facts.serial && json_true(scan->done, d->facts.serial)) ||
		    strcmp(d->facts.transport, "virtio") == 0 || probe_volume(scan, d) ||
		    hardware_ignores(scan->hardware, d->facts.serial))
			continue;
		if (json_item(scan->hardware->disks, d->facts.serial, 0))
			report_unreadable(scan->hardware, d->facts.name, "it no longer shows SMART data");
		else
			text_add(&names, "%s%s", names.length ? ", " : "", d->facts.name);
	}
	if (names.length)
		finding_line(&scan->hardware->found, CHECK_HARDWARE_UNWATCHED, "disks", "",
			     HARDWARE
			     "disks without SMART data can fail without warning (%s); if they are RAID volumes, "
			     "set up the controller's own alerts",
			     names.s);
	text_free(&names);
}

void hardware_probe_disks(struct hardware *hardware)
{
	struct disk_record record;
	char **names;
	struct scan scan = {hardware, .devices = probe_disk_names(&names, hardware->root),
			    .done = json_object_new_object()};
	scan.device = xcalloc(scan.devices + 1, sizeof *scan.device);
	disk_look_record(&record, hardware->root);
	for (size_t i = 0; i < scan.devices; i++) {
		probe_disk(&scan.device[i].facts, hardware->root, names[i]);
		scan.device[i].number = disk_record_number(&record, &scan.device[i].facts);
	}
	if (probe_listed(&scan))
		probe_remaining(&scan);
	json_object_put(scan.done);
	free(scan.device);
	probe_disk_names_free(names, scan.devices);
}
