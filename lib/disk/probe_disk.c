/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "disk/probe_disk.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/read_file.h"
#include "base/text.h"
#include "disk/sysfs.h"
#include "base/fd.h"

#define SYSFS_SECTOR 512 /* the unit of sysfs, whatever the disk's own sectors are */

/* ---- one disk ---- */

/* Page 0x80 of a SCSI disk: two bytes, length, then the serial number. SATA disks have it there, too. */
static void scsi_serial(char serial[64], const char *root, const char *disk)
{
	size_t length = 0;
	char *page = read_file(path_format("%s/sys/class/block/%s/device/vpd_pg80", root, disk).s, &length, 4096);
	if (page && length > 4) {
		size_t from = 4;
		while (from < length && page[from] == ' ')
			from++;
		while (length > from && (page[length - 1] == ' ' || page[length - 1] == '\0'))
			length--;
		text_fit(serial, 64, "%.*s", (int)(length - from), page + from);
	}
	free(page);
}

/* Only names that the drive keeps for ever. A name made of model and serial number ("t10.") does not count. */
static void wwn(char name[48], const char *root, const char *disk)
{
	char wwid[256];
	if (!sysfs_text(root, disk, "wwid", wwid, sizeof wwid) &&
	    !sysfs_text(root, disk, "device/wwid", wwid, sizeof wwid))
		return;
	if (starts_with(wwid, "naa.") || starts_with(wwid, "eui.") || starts_with(wwid, "uuid."))
		text_fit(name, 48, "%s", wwid);
}

static void identity(struct disk_facts *disk, const char *root)
{
	char vendor[16] = "", model[48] = "";
	sysfs_text(root, disk->name, "device/vendor", vendor, sizeof vendor);
	sysfs_text(root, disk->name, "device/model", model, sizeof model);
	if (!*model)
		sysfs_text(root, disk->name, "device/name", model, sizeof model); /* memory cards */
	/* "ATA" is a transport; virtio's vendor is a PCI number. */
	if (!*vendor || !*model || strcmp(vendor, "ATA") == 0 || starts_with(vendor, "0x"))
		text_fit(disk->model, sizeof disk->model, "%s", model);
	else
		text_fit(disk->model, sizeof disk->model, "%s %s", vendor, model);
	if (!sysfs_text(root, disk->name, "serial", disk->serial, sizeof disk->serial) &&
	    !sysfs_text(root, disk->name, "device/serial", disk->serial, sizeof disk->serial))
		scsi_serial(disk->serial, root, disk->name);
	wwn(disk->wwn, root, disk->name);
}

void probe_disk(struct disk_facts *disk, const char *root, const char *name)
{
	*disk = (struct disk_facts){0};
	text_fit(disk->name, sizeof disk->name, "%s", name);
	disk->sequence = sysfs_number(root, name, "diskseq");
	disk->size = sysfs_number(root, name, "size") * SYSFS_SECTOR;
	disk->sector = (unsigned)sysfs_number(root, name, "queue/logical_block_size");
	disk->rotational = sysfs_number(root, name, "queue/rotational");
	disk->removable = sysfs_number(root, name, "removable");
	disk->read_only = sysfs_number(root, name, "ro");
	identity(disk, root);
	disk_locate(disk, root);
	disk_busy(disk, root, NULL);
}

bool probe_disk_still(const struct disk_facts *disk, const char *root)
{
	return !disk->sequence || sysfs_number(root, disk->name, "diskseq") == disk->sequence;
}

/* DRBD claims a device without showing that in sysfs. Opening it exclusively reveals it. */
static void claimed(struct disk_facts *disk, const char *path)
{
	int fd = open(path, O_RDONLY | O_EXCL | O_NONBLOCK | O_CLOEXEC);
	if (fd < 0 && errno == EBUSY)
		text_fit(disk->busy, sizeof disk->busy, "%s is in use", disk->name);
	fd_close(fd);
}

static void look_into(struct disk_facts *disk, bool held)
{
	if (disk->size == 0)
		return;
	const struct path path = path_format("/dev/%s", disk->name);
	if (!held && !*disk->busy)
		claimed(disk, path.s);
	if (probe_contents(disk, path.s) < 0)
		/* An unreadable disk is not blank, so it must not be used. */
		text_fit(disk->busy, sizeof disk->busy, DISK_UNREADABLE ": %s", strerror(errno));
}

/* ---- all disks ---- */

/*
 * Linux gives the size 0 to a disk whose format it cannot use, such as sectors of 520 bytes. Unlike an empty drive it
 * is not removable.
 */
static bool has_disk(const char *root, const char *name)
{
	bool fixed = (starts_with(name, "sd") || starts_with(name, "nvme")) && !sysfs_number(root, name, "removable");
	return sysfs_number(root, name, "size") > 0 || fixed;
}

static bool is_disk(const char *root, const char *name)
{
	static const char *const never[] = {".",  "loop", "ram",      "zram", "md",	"dm-", "sr",
					    "fd", "nbd",  "mtdblock", "drbd", "bcache", "pmem"};
	for (size_t i = 0; i < sizeof never / sizeof *never; i++)
		if (starts_with(name, never[i]))
			return false;
	if (starts_with(name, "mmcblk") && (strstr(name, "boot") || strstr(name, "rpmb") || strstr(name, "gp")))
		return false; /* small areas beside the disk itself */
	return !sysfs_has(root, name, "partition") && has_disk(root, name) &&
	       sysfs_number(root, name, "hidden") == 0; /* the single paths of a multipath NVMe disk */
}

static int by_version(const void *a, const void *b)
{
	return strverscmp(*(char *const *)a, *(char *const *)b);
}

size_t probe_disk_names(char ***names, const char *root)
{
	DIR *dir = opendir(path_format("%s/sys/class/block", root).s);
	struct dirent *entry;
	size_t count = 0;
	*names = NULL;
	while (dir && (entry = readdir(dir))) {
		if (!is_disk(root, entry->d_name))
			continue;
		*ARRAY_APPEND(*names, count) = xstrdup(entry->d_name);
	}
	if (count)
		qsort(*names, count, sizeof **names, by_version);
	if (dir)
		closedir(dir);
	return count;
}

/* Of the NVMe disks that a BIOS in RAID mode hides behind its SATA controller, only the number is known. */
static unsigned hidden_behind(const char *device, struct disk_facts *disk)
{
	enum { RAID = 0x0104, SATA = 0x0106, SAS = 0x0107, NVME = 0x0108 }; /* PCI classes */
	const unsigned long long remapped = read_number("%s/remapped_nvme", device);
	char line[16];
	if (remapped) {
		strcpy(disk->transport, "nvme");
		strcpy(disk->busy, "hidden by the BIOS; switch it from RAID to AHCI mode");
		return (unsigned)MIN(remapped, DISKS_MAX);
	}
	read_line_into(line, sizeof line, "%s/class", device);
	const unsigned long class = strtoul(line, NULL, 16) >> 8;
	if (path_exists("%s/driver", device) || path_exists("%s/physfn", device))
		return 0;
	if (class == NVME) /* its driver lets go of a drive that does not get ready */
		text_fit(disk->busy, sizeof disk->busy, "the NVMe disk at %s does not start; replace it",
			 disk->controller);
	else if (class == RAID || class == SATA || class == SAS)
		text_fit(disk->busy, sizeof disk->busy, "controller %s has no driver; try AHCI or HBA mode",
			 disk->controller);
	return *disk->busy != '\0';
}

size_t probe_hidden_disks(struct disk_facts **facts, size_t count, const char *root)
{
	glob_t devices = {0};
	unsigned hidden = 0;
	path_glob(&devices, 0, "%s/sys/bus/pci/devices/*", root);
	for (size_t i = 0; i < devices.gl_pathc; i++) {
		struct disk_facts disk = {.sector = SECTOR};
		text_fit(disk.controller, sizeof disk.controller, "%s", basename(devices.gl_pathv[i]));
		for (unsigned n = hidden_behind(devices.gl_pathv[i], &disk); n > 0; n--) {
			snprintf(disk.name, sizeof disk.name, "hidden%u", ++hidden);
			*ARRAY_APPEND(*facts, count) = disk;
		}
	}
	globfree(&devices);
	return count;
}

size_t probe_disks(struct disk_facts **facts, const char *boot_medium)
{
	char **names;
	size_t count = probe_disk_names(&names, "");
	*facts = xcalloc(count ? count : 1, sizeof **facts);
	for (size_t i = 0; i < count; i++) {
		struct disk_facts *disk = &(*facts)[i];
		probe_disk(disk, "", names[i]);
		disk->boot_medium = boot_medium && strcmp(names[i], boot_medium) == 0;
		look_into(disk, false);
	}
	strings_free(names, count);
	return probe_hidden_disks(facts, count, "");
}

size_t probe_disks_of_node(struct disk_facts **facts, const char *const *ours)
{
	char **names;
	size_t count = probe_disk_names(&names, "");
	*facts = xcalloc(count ? count : 1, sizeof **facts);
	for (size_t i = 0; i < count; i++) {
		struct disk_facts *disk = &(*facts)[i];
		probe_disk(disk, "", names[i]);
		bool held = *disk->busy;
		disk_busy(disk, "", ours);
		look_into(disk, held);
	}
	strings_free(names, count);
	return count;
}

size_t probe_disk_count(const char *boot_medium)
{
	char **names;
	size_t count = probe_disk_names(&names, "");
	size_t others = 0;
	for (size_t i = 0; i < count; i++)
		others += strcmp(names[i], boot_medium) != 0 && sysfs_number("", names[i], "size") > 0;
	strings_free(names, count);
	return others;
}
