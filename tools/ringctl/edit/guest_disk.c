/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_disk.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/left_out.h"
#include "base/num.h"
#include "base/text.h"
#include "plan/backup/backup_names.h"
#include "plan/cib/ha_names.h"
#include "ringctl/create/guest_image.h"
#include "ringctl/guest/guest_make.h"
#include "ringctl/guest/guest_rewrite.h"
#include "ringctl/guest/guest_snapshots.h"
#include "sys/os/publish.h"
#include "sys/os/xml.h"
#include "sys/virt/hypervisor.h"

#define OFF "while a disk is deleted"

/* What the definition says of one disk. */
struct defined {
	bool found, thin, raw, boots;
	char path[PATH_MAX / 2], target[16];
	unsigned others;
};

int guest_disk_parse(struct disk_change *change, const char *word, struct report *report)
{
	char *rest;
	const unsigned long number = strtoul(word, &rest, 10);
	*change = (struct disk_change){.number = (unsigned)number};
	if (number >= 1 && number <= GUEST_DISKS_MAX && *rest == '=' &&
	    (strcmp(rest, "=none") == 0 || (!guest_size_wrong(&change->disk.size, rest + 1) && change->disk.size)))
		return 0;
	return report_error(report, "--disk",
			    "'%s' is not a disk from 1 to %d with its size, such as 1=40G, or 2=none to delete it",
			    word, GUEST_DISKS_MAX);
}

/* Only a file diskK.* in the guest's own folder is ever changed. */
static struct defined find_disk(const char *xml, const char *folder, unsigned number)
{
	struct defined d = {0};
	xmlDoc *doc = xml_parse(xml);
	char *stem = xasprintf("%s/disk%u.", folder, number), path[sizeof d.path];
	for (xmlNode *c = xml_child(xml_child(xmlDocGetRootElement(doc), "devices"), "disk"); c; c = c->next) {
		if (!guest_disk_number(c))
			continue;
		xml_attribute(path, sizeof path, xml_child(c, "source"), "file");
		if (d.found || !starts_with(path, stem)) {
			d.others++;
			continue;
		}
		d.found = true;
		d.boots = xml_child(c, "boot");
		memcpy(d.path, path, sizeof path);
		xml_attribute(d.target, sizeof d.target, xml_child(c, "target"), "dev");
		const xmlNode *driver = xml_child(c, "driver");
		d.thin = xml_says(driver, "discard", "unmap");
		d.raw = xml_says(driver, "type", "") || xml_says(driver, "type", "raw");
	}
	free(stem);
	xmlFreeDoc(doc);
	return d;
}

/* By its stored definition. If that cannot be read, it may. */
bool guest_disk_exists(unsigned number, const struct guest_site *site, int volume, const char *guest)
{
	const struct path folder = guest_place(guest_site_volume_name(site, volume), guest);
	char *xml = guest_site_domain(site, volume, guest);
	const bool exists = !xml || find_disk(xml, folder.s, number).found;
	free(xml);
	return exists;
}

struct resize {
	const char *target;
	uint64_t size;
};

/*
 * After a live migration libvirt knows the disk only by its target. QEMU would also shrink a disk, so the size that
 * it has there is checked.
 */
static int resize(struct hypervisor *h)
{
	const struct resize *r = h->argument;
	virDomainBlockInfo info;
	if (VIR(virDomainGetBlockInfo)(h->domain, r->target, &info, 0) < 0)
		return -1;
	if (info.capacity <= r->size)
		return VIR(virDomainBlockResize)(h->domain, r->target, r->size, VIR_DOMAIN_BLOCK_RESIZE_BYTES);
	text_add(&h->answer, "runs with other disks than its definition has; restart it first");
	return -1;
}

/* A full disk gets its room behind the end of the file, before the guest can write there. */
static int enlarge_running(const struct disk_change *change, const char *guest, struct report *report)
{
	const off_t size = (off_t)change->old_size;
	const int fd = open(change->file, O_WRONLY | O_CLOEXEC);
	const off_t wanted = ((off_t)change->disk.size + 4095) & ~4095; /* or QEMU may refuse a backup job */
	int result = 0;
	if (fd < 0)
		return report_error(report, change->file, "%s", strerror(errno));
	if (!change->disk.thin && fallocate(fd, FALLOC_FL_KEEP_SIZE, size, wanted - size) < 0) {
		result = report_error(report, change->file, "%s", strerror(errno));
		if (ftruncate(fd, size) < 0)
			report_warning(report, change->file, "keeps the room that it has got");
	} else if (hypervisor_do(guest, 4 * HYPERVISOR_SECONDS, resize,
				 &(struct resize){change->target, (uint64_t)wanted}, NULL, report) != 0) {
		result = -1;
	} else if (lseek(fd, 0, SEEK_END) != wanted || fsync(fd) < 0) {
		report_error(report, change->file, "has not grown");
		result = report_remedy(report, "for details", "ringctl status");
	}
	close(fd);
	return result;
}

static int check_growth(struct disk_change *change, const struct defined *d, const char *guest,
			const struct guest_site *site, int volume, struct report *report)
{
	struct stat st;
	if (!d->raw)
		return report_error(report, change->file, "is not raw; shut the guest down, and use qemu-img resize");
	if (stat(change->file, &st) < 0)
		return report_error(report, change->file, "is missing");
	if ((uint64_t)st.st_size > change->disk.size)
		return report_error(report, "--disk", "disk %u has %s already, and a disk can only grow",
				    change->number, size_text((uint64_t)st.st_size).s);
	change->old_size = (uint64_t)st.st_size;
	change->plugs = change->old_size == change->disk.size;
	if (change->plugs)
		return 0;
	if (guest_site_has_file(site, volume, guest, GUEST_AWAY))
		return report_error(report, guest, "is moving to another node; try again afterwards");
	return guest_site_runs(site, guest)
		       ? 0
		       : guest_site_require_off(site, volume, guest, "or running while a disk grows", report);
}

static int replace(char **xml, char *changed, struct report *report)
{
	if (!changed)
		return report_error(report, "--disk", "the guest has no disk that a new one could be like");
	free(*xml);
	*xml = changed;
	return 0;
}

/* A new disk is like the first one. */
static int add(struct disk_change *change, char **xml, const char *folder, const char *root, struct report *report)
{
	if (snprintf(change->file, sizeof change->file, "%s%s/" GUEST_DISK, root, folder, change->number) >= PATH_MAX)
		return report_error(report, folder, "%s", strerror(ENAMETOOLONG));
	if (access(change->file, F_OK) == 0)
		return report_error(report, change->file, "is there already, but is no disk of the guest");
	if (!*change->disk.serial)
		guest_disk_serial(change->disk.serial, *xml, change->number);
	if (replace(xml, guest_rewrite_disk(*xml, change->file + strlen(root), change->disk.serial), report) < 0)
		return -1;
	change->disk.thin = find_disk(*xml, folder, change->number).thin;
	change->plugs = true;
	return 0;
}

/* So a rollback asks before it puts a deleted disk of this number in its place. */
static int note_added(const struct disk_change *change, struct report *report)
{
	char *now = xasprintf("%lld\n", (long long)time(NULL));
	const int result = publish(path_format("%s" GUEST_DISK_ADDED, change->file).s, now, strlen(now), 0644, report);
	free(now);
	return result;
}

static int detach(const struct defined *d, char **xml, const struct guest_args *args, const struct guest_site *site,
		  int volume, struct report *report)
{
	if (!d->others)
		return report_error(report, args->name, "has no other disk; add one first, or remove the guest");
	char *action = xasprintf("deletes %s of %s with all its data", strrchr(d->path, '/') + 1, args->name);
	const bool confirmed = args->yes || args->plan || guest_confirmed(args->name, action);
	free(action);
	if (!confirmed || guest_site_require_off(site, volume, args->name, OFF, report) < 0)
		return -1;
	if (d->boots)
		report_warning(report, args->name, "booted from this disk; choose another by --boot");
	return replace(xml, guest_rewrite_source(*xml, d->path, NULL), report);
}

int guest_disk_plan(struct disk_change *change, char **xml, const struct guest_args *args,
		    const struct guest_site *site, int volume, struct report *report)
{
	const struct path folder = guest_place(guest_site_volume_name(site, volume), args->name);
	const struct defined d = find_disk(*xml, folder.s, change->number);
	const bool is_next = find_disk(*xml, folder.s, change->number - 1).found ||
			     find_disk(*xml, folder.s, change->number + 1).found;
	int result;
	change->disk.thin = d.thin;
	change->exists = d.found;
	memcpy(change->target, d.target, sizeof d.target);
	text_fit(change->file, sizeof change->file, "%s%s", site->root, d.path);
	if (d.found && change->disk.size)
		result = check_growth(change, &d, args->name, site, volume, report);
	else if (!d.found && !(change->disk.size && is_next))
		result = report_error(report, "--disk", "there is no disk %u; see: ringctl guest show %s",
				      change->number, args->name);
	else if ((!d.found && guest_site_runs(site, args->name)) ||
		 (result = guest_site_require_off(site, volume, args->name,
						  d.found ? OFF : "or running while a disk is added", report)) == 0)
		result = d.found ? detach(&d, xml, args, site, volume, report)
				 : add(change, xml, folder.s, site->root, report);
	change->room = change->disk.thin ? 0 : change->disk.size - change->old_size;
	return result < 0 ? -1 : guest_make_room_there(site, volume, site->self.node, change->room, report);
}

int guest_disk_apply(struct disk_change *change, const char *guest, const struct guest_site *site, int volume,
		     struct report *report)
{
	if (change->exists && change->disk.size)
		return change->plugs		      ? 0
		       : guest_site_runs(site, guest) ? enlarge_running(change, guest, report)
						      : guest_image_enlarge(change->file, &change->disk, report);
	if (!change->exists) {
		const mode_t mask = umask(077);
		change->created = guest_image_new(change->file, &change->disk, report) == 0;
		umask(mask);
		if (!change->created || (guest_has_snapshots(site, volume, guest) && note_added(change, report) < 0))
			return -1;
	}
	/* A later disk of this number has to get backups. */
	return guest_site_leave_out(site, volume, guest, 1U << change->number, false, report);
}

int guest_disk_parse_backup(const char *xml, const struct guest_args *args, const struct guest_site *site, int volume,
			    struct report *report)
{
	const char *word = call_option(args->call, "backup");
	if (*word < '1' || *word > '8' || (strcmp(word + 1, "=on") != 0 && strcmp(word + 1, "=off") != 0))
		return report_error(report, "--backup", "'%s' is not a disk with on or off, such as 2=off", word);
	const int number = *word - '0';
	const struct path folder = guest_place(guest_site_volume_name(site, volume), args->name);
	const struct defined d = find_disk(xml, folder.s, (unsigned)number);
	if (!d.found || !d.raw || !left_out_bit(strrchr(d.path, '/') + 1))
		return report_error(report, "--backup", "%s has no raw disk " GUEST_DISK " in its folder", args->name,
				    number);
	return number;
}

int guest_disk_finish(const struct disk_change *change, struct report *report)
{
	if (!change->disk.size && ((unlink(change->file) < 0 && errno != ENOENT) || sync_folder_of(change->file) < 0))
		return report_error(report, change->file, "is detached, but not deleted: %s", strerror(errno));
	return 0;
}
