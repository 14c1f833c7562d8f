/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "disk/probe_smart.h"

#include <glob.h>
#include <stdlib.h>
#include <string.h>

#include "base/read_file.h"
#include "base/text.h"
#include "sys/os/run.h"

#define CCISS_DISKS 64 /* numbers that are tried behind a Smart Array; enclosures have some of them */

struct scan {
	const struct smart_probe *options;
	struct smart_disks found;
	struct json_object *smart_arrays; /* by PCI address: whether disks behind it have answered */
	bool megaraid;			  /* disks behind one have answered */
};

/* The first path that matches below a device's folder in sysfs, to be freed; NULL: none. */
static char *device_path(const struct scan *scan, const struct disk_facts *device, const char *pattern)
{
	glob_t all = {0};
	path_glob(&all, 0, "%s/sys/class/block/%s/device/%s", scan->options->root, device->name, pattern);
	char *first = all.gl_pathc ? xstrdup(all.gl_pathv[0]) : NULL;
	globfree(&all);
	return first;
}

/* --- one disk ----------------------------------------------------------------------------- */

/* smartctl names an NVMe disk by its controller, and one behind a RAID controller by a number (megaraid,3). */
static const struct disk_facts *find_device(const struct scan *scan, const char *name, const char *serial)
{
	const struct disk_facts *found = NULL;
	for (size_t i = 0; scan->options->disks && i < scan->options->count; i++) {
		const struct disk_facts *d = &scan->options->disks[i];
		if (strcmp(name, d->name) == 0 || (!found && *serial && strcmp(d->serial, serial) == 0))
			found = d;
	}
	return found;
}

/* Only a backplane knows its bays; without one, the port is the best there is. */
static char *describe_location(const struct scan *scan, const struct disk_facts *device)
{
	char *bay = device_path(scan, device, "enclosure_device:*");
	char *location = bay ? xasprintf("%s, bay %s", device->name, strrchr(bay, ':') + 1)
			     : xasprintf("%s%s%s", device->name, *device->path ? ", port " : "", device->path);
	free(bay);
	return location;
}

/* One drive can show up twice: by two cables, as two namespaces, or both directly and behind its controller. */
static bool is_listed(const struct scan *scan, const struct disk_facts *device, const char *serial)
{
	for (size_t i = 0; i < scan->found.count; i++) {
		const struct smart_disk *d = &scan->found.disk[i];
		if ((d->device && d->device == device) || (d->facts.readable && strcmp(d->serial, serial) == 0))
			return true;
	}
	return false;
}

/* address: names a disk that has no device. */
static void add(struct scan *scan, struct smart_disk disk, const char *address, const char *serial)
{
	struct smart_disks *all = &scan->found;
	disk.name = xstrdup(disk.device ? disk.device->name : basename(address));
	disk.serial = xstrdup(*serial ? serial : disk.device && *disk.device->serial ? disk.device->serial : disk.name);
	disk.location = disk.device ? describe_location(scan, disk.device) : xstrdup(address);
	*ARRAY_APPEND(all->disk, all->count) = disk;
}

/* Its exit status is a set of findings, so only its JSON counts. NULL: there is none, and the list says why. */
static struct json_object *smartctl(struct scan *scan, const char *address, const char *const *argv)
{
	struct run r = {.argv = argv, .abandon = true};
	if (scan->options->progress)
		scan->options->progress(basename(address));
	run(&r);
	struct json_object *answer = json_tokener_parse(r.output);
	if (!answer) {
		const struct smart_disk disk = {.device = find_device(scan, basename(address), ""),
						.error = xstrdup(r.reason ?: "smartctl: no JSON")};
		add(scan, disk, address, "");
	}
	run_free(&r);
	return answer;
}

/* 1: a disk's data; 0: none; -1: no answer. */
static int probe_one(struct scan *scan, const char *path, const char *type)
{
	const bool hidden = strchr(type, ',');
	const char *address = hidden ? type : path, *skip = scan->options->wake ? "never" : "standby";
	const struct disk_facts *named = find_device(scan, basename(address), "");
	if (named && named->boot_medium) /* some USB bridges hang at such a question */
		return 0;
	struct json_object *answer =
		smartctl(scan, address, RUN_ARGV("smartctl", SMART_OPTIONS, "-n", skip, "-d", type, path));
	if (!answer)
		return -1;
	const char *serial = json_string(answer, "serial_number");
	const struct smart_disk disk = {
		.device = find_device(scan, basename(address), serial), .hidden = hidden, .facts = smart_parse(answer)};
	if ((disk.facts.readable || disk.facts.failed) && !is_listed(scan, NULL, serial))
		add(scan, disk, address, serial);
	json_object_put(answer);
	return disk.facts.readable;
}

/* --- all disks ---------------------------------------------------------------------------- */

/* Each volume of a Smart Array leads to all of its disks. True: some have answered. */
static bool probe_cciss(struct scan *scan, const struct disk_facts *volume)
{
	const struct path path = path_format("/dev/%s", volume->name);
	int result = 0, answers = 0;
	for (int i = 0; i < CCISS_DISKS && result >= 0; i++) {
		char *type = xasprintf("cciss,%d", i);
		result = probe_one(scan, path.s, type);
		answers += result != 0;
		free(type);
	}
	return answers;
}

/* True: it is a volume of a RAID controller, and the disks behind that are watched. */
static bool probe_volume(struct scan *scan, const struct disk_facts *volume)
{
	char *path = device_path(scan, volume, "../../scsi_host/host*/proc_name");
	char *driver = path ? read_file(path, NULL, 4096) : NULL;
	const bool smart_array = driver && (starts_with(driver, "hpsa") || starts_with(driver, "smartpqi"));
	if (smart_array && !json_member(scan->smart_arrays, volume->controller, json_type_boolean))
		json_put_bool(scan->smart_arrays, volume->controller, probe_cciss(scan, volume));
	const bool watched = smart_array ? json_true(scan->smart_arrays, volume->controller)
					 : driver && starts_with(driver, "megaraid") && scan->megaraid;
	free(driver);
	free(path);
	return watched;
}

/* smartctl finds the disks behind a MegaRAID by itself. */
struct smart_disks probe_smart(const struct smart_probe *options)
{
	struct scan scan = {options, .smart_arrays = json_object_new_object()};
	struct json_object *all = smartctl(&scan, "disks", RUN_ARGV("smartctl", "--json", "--scan-open")), *one;
	for (size_t i = 0; (one = json_item(all, "devices", i)); i++)
		if (probe_one(&scan, json_string(one, "name"), json_string(one, "type")) &&
		    strstr(json_string(one, "type"), "megaraid,"))
			scan.megaraid = true;
	for (size_t i = 0; all && options->disks && i < options->count; i++) {
		const struct disk_facts *d = &options->disks[i];
		if (smart_expected(d) && !is_listed(&scan, d, d->serial) && !probe_volume(&scan, d))
			add(&scan, (struct smart_disk){.device = d}, "", "");
	}
	json_object_put(all);
	json_object_put(scan.smart_arrays);
	return scan.found;
}
