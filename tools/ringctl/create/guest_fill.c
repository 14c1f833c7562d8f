/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_fill.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/text.h"
#include "guest_image.h"
#include "guest_seed.h"
#include "plan/disk/node_ids.h"
#include "plan/profile/profile_values.h"
#include "ringctl/guest/guest.h"
#include "ringctl/guest/guest_fit.h"
#include "ringctl/guest/guest_platform.h"
#include "ringctl/guest/guest_read.h"
#include "ringctl/storage/library.h"
#include "sys/os/await.h"
#include "sys/os/publish.h"
#include "base/fd.h"

/* ---- addresses ---- */

static bool mac_taken(const struct guest_site *site, int volume, char **names, int count, const char *mac)
{
	bool taken = false;
	for (int i = 0; i < count && !taken; i++) {
		struct guest_facts facts;
		if (guest_site_facts(&facts, site, volume, names[i]) == 0)
			for (size_t k = 0; k < facts.macs; k++)
				taken |= strcmp(facts.mac[k], mac) == 0;
		guest_facts_free(&facts);
	}
	return taken;
}

/* Looks at the volumes in use here. A clash with a guest elsewhere has a chance of one in sixteen million. */
bool guest_mac_taken(const struct guest_site *site, const char *mac)
{
	bool taken = false;
	for (int v = 1; v <= site->self.cluster.n; v++) {
		char **names;
		int count = site->here[v] ? guest_site_names(site, v, &names, NULL) : -1;
		if (count < 0)
			continue;
		taken |= mac_taken(site, v, names, count, mac);
		guest_names_free(names, count);
	}
	return taken;
}

static void settle_macs(struct guest_wish *wish, const struct guest_site *site)
{
	struct guest *guest = &wish->guest;
	bool given[GUEST_NICS_MAX];
	for (unsigned k = 0; k < GUEST_NICS_MAX; k++)
		given[k] = *guest->nic[k].mac;
	const struct guest_id_base base = guest_id_base(site, guest->name);
	guest_identify(guest, base.id);
	for (unsigned k = 0, try = 1; k < guest->nics; k++) {
		while (!given[k] && guest_mac_taken(site, guest->nic[k].mac))
			guest_mac_next(guest, base.id, k, try++);
	}
}

/* ---- the disks ---- */

static uint64_t size_of(const char *path)
{
	return path ? (uint64_t)path_stat("%s", path).st_size : 0;
}

uint64_t guest_fill_media(const struct guest_wish *wish)
{
	char own[32]; /* a medium in this folder is used where it is */
	snprintf(own, sizeof own, VOLUME_FOLDER "/iso/", wish->guest.volume);
	return (wish->iso && strstr(wish->iso, own) ? 0 : size_of(wish->iso)) +
	       (wish->drivers && strstr(wish->drivers, own) ? 0 : size_of(wish->drivers)) + size_of(wish->kernel) +
	       size_of(wish->initrd);
}

uint64_t guest_fill_room(const struct guest_wish *wish, const struct image *images)
{
	uint64_t room = guest_fill_media(wish) + (8 << 20); /* the rest is small */
	for (unsigned k = 0; k < wish->guest.disks; k++) {
		uint64_t needs = wish->guest.disk[k].thin ? images[k].used : wish->guest.disk[k].size;
		uint64_t has = image_is_ready(&images[k]) ? images[k].used : 0;
		room += needs > has ? needs - has : 0;
	}
	for (unsigned k = 0; k < ORIGIN_CDS; k++)
		room += images[MACHINE_CD + k].size;
	/* A thin copy stops at what guest_make_spare() holds back: a tenth of the free room, at most 1 GiB. */
	if (wish->images && wish->guest.disk[0].thin)
		room += room / 9 < 1 << 30 ? room / 9 : 1 << 30;
	return room;
}

static int make_disks(struct guest_wish *wish, const struct guest_make *make, const struct image *images,
		      struct report *report)
{
	int result = 0;
	for (unsigned k = 0; k < wish->guest.disks && result == 0; k++) {
		const struct path path = guest_make_file(make, path_format(GUEST_DISK, k + 1).s);
		struct guest_disk *disk = &wish->guest.disk[k];
		disk->blank = !images[k].src;
		result = images[k].src ? image_write(&images[k], path.s, disk->thin, guest_make_spare(make), report)
				       : guest_image_new(path.s, disk, report);
		if (result == 0 && images[k].src && disk->size > images[k].size)
			result = guest_image_enlarge(path.s, disk, report);
		if (result == 0 && chmod(path.s, 0600) < 0)
			result = report_error(report, path.s, "%s", strerror(errno));
	}
	return result;
}

/* ---- other files ---- */

static int copy_into(const struct guest_make *make, const char *name, const char *from, mode_t mode,
		     struct report *report)
{
	const struct path path = guest_make_file(make, name);
	int result = from ? guest_image_copy_file(path.s, from, &await_cancelled, report) : 0;
	if (from && result == 0 && chmod(path.s, mode) < 0)
		result = report_error(report, path.s, "%s", strerror(errno));
	return result;
}

/* libvirt gives these files to their users when the guest starts. */
static int copy_exported(const struct guest_make *make, const char *name, const struct source_file *from,
			 struct report *report)
{
	const struct path path = guest_make_file(make, name);
	char *bytes = source_file_bytes(&(struct import){.report = report}, from);
	const int result = bytes ? publish_with_folders(path.s, bytes, from->size, 0600, report) : -1;
	free(bytes);
	return result;
}

/* Settings that a guest brings stay as they are, because its TPM or its system may depend on them. */
static int make_nvram(const struct guest_wish *wish, const struct guest_make *make, struct report *report)
{
	if (wish->exported_nvram)
		return copy_exported(make, GUEST_NVRAM, wish->exported_nvram, report);
	if (wish->nvram || wish->guest.firmware != GUEST_SECURE)
		return copy_into(make, GUEST_NVRAM, wish->nvram, 0600, report);
	return guest_certificates_new(guest_make_file(make, GUEST_NVRAM).s, wish->guest.name, report);
}

/*
 * A medium that is on the volume already moves with it, so it is used where it is. One whose name a definition cannot
 * hold, because it is not UTF-8, is copied like those from elsewhere.
 */
static char *medium_on_volume(const struct guest_wish *wish, const char *iso, const struct guest_site *site, int volume)
{
	char real[PATH_MAX];
	const struct path point = path_format("%s" VOLUME_FOLDER "/", site->root, guest_site_volume_name(site, volume));
	bool on = realpath(iso, real) && starts_with(real, point.s) &&
		  (!wish->here || library_find(site, real, NULL)) && plain_text_flaw(real, strlen(real)) < 0;
	return on ? xstrdup(real + strlen(site->root)) : NULL;
}

/*
 * From the medium's label (ISO 9660, in sector 16): Microsoft names itself as the publisher of all media of Windows.
 * The other is the medium with drivers for Windows.
 */
static bool is_for_windows(const char *iso)
{
	char label[2048] = "";
	int fd = open(iso, O_RDONLY | O_CLOEXEC);
	bool whole = fd >= 0 && pread(fd, label, sizeof label, 16 * sizeof label) == sizeof label;
	fd_close(fd);
	return whole && memcmp(label + 1, "CD001", 5) == 0 &&
	       (strncasecmp(label + 318, "MICROSOFT CORPORATION", 21) == 0 ||
		strncasecmp(label + 40, "virtio-win", 10) == 0);
}

/* name: of its copy in the guest's folder. *drive: the path for the definition. */
static int make_medium(struct guest_wish *wish, const struct guest_make *make, const char *iso, const char *name,
		       char **drive, struct report *report)
{
	if (!iso)
		return 0;
	wish->guest.windows |= is_for_windows(iso);
	*drive = medium_on_volume(wish, iso, make->site, make->volume);
	if (*drive)
		return 0;
	*drive = xasprintf("%s/%s", guest_place(wish->guest.volume, wish->guest.name).s, name);
	return copy_into(make, name, iso, 0644, report);
}

/* An imported disk or a kernel decides the firmware by itself. The copies take room, so that is checked again. */
static int prepare_media(struct guest_wish *wish, const struct image *images, const struct guest_make *make,
			 struct report *report)
{
	const char **media[] = {&wish->iso, &wish->drivers}, *label = wish->iso;
	bool uefi_only = false;
	for (int k = 0; k < 2; k++) {
		if (*media[k])
			wish->media[k] = library_medium(make->site, *media[k], make->volume, wish->plan,
							k ? NULL : &uefi_only, report);
		if (*media[k] && !(*media[k] = wish->media[k]))
			return -1;
	}
	uefi_only &= !wish->guest.firmware && !wish->images && !wish->kernel;
	if (uefi_only && wish->firmware) {
		report_warning(report, label, "cannot start by BIOS; it needs --firmware uefi");
	} else if (uefi_only) {
		report_add(report, SEVERITY_NOTE, label, "cannot start by BIOS, so the guest gets UEFI");
		wish->guest.firmware = GUEST_UEFI;
	}
	return guest_make_room(make, guest_fill_room(wish, images), report);
}

/* The media that an appliance brings. The options have left their drives empty. */
static int make_own_media(struct guest *guest, const struct guest_make *make, const struct image *cds,
			  const char *folder, struct report *report)
{
	int result = 0;
	for (unsigned k = 0; k < ORIGIN_CDS && result == 0; k++) {
		if (!cds[k].src)
			continue;
		const char *name = k ? GUEST_DRIVERS : GUEST_CDROM;
		char **drive = k ? &guest->drivers : &guest->cdrom;
		*drive = xasprintf("%s/%s", folder, name);
		result = image_write(&cds[k], guest_make_file(make, name).s, false, 0, report);
	}
	return result;
}

/* Only Windows 11 needs a TPM, so a guest that installs Windows and has one is taken for that. */
static void judge_windows(const struct guest *guest, struct report *report)
{
	if (guest->windows && guest->tpm && guest->cdrom &&
	    (guest->memory < 4ULL << 30 || guest->cpus < 2 || !guest->disks || guest->disk[0].size < 64ULL << 30))
		report_warning(report, guest->name,
			       "is too small for the setup of Windows 11, which needs 4 GiB of memory, 2 CPUs and a "
			       "disk of 64 GiB");
}

/* ---- all of it ---- */

static int make_texts(struct guest_wish *wish, const struct guest_make *make, const char *pinned, const char *folder,
		      struct report *report)
{
	struct guest_settings settings = {.autostart = wish->guest.autostart,
					  .protect = !wish->guest.unprotected,
					  .stays_off = true,
					  .priority = wish->guest.priority};
	struct text xml = TEXT_NULL;
	text_fit(settings.pinned, sizeof settings.pinned, "%s", pinned);
	guest_domain(&xml, &wish->guest, folder);
	int result = guest_make_texts(make, xml.s, &settings, report);
	text_free(&xml);
	return result;
}

int guest_fill_check(struct guest_wish *wish, const struct image *images, const struct guest_make *make,
		     char pinned[32], struct report *report)
{
	struct guest *guest = &wish->guest;
	if (guest_fit_memory(make->site, guest->memory, report) < 0 ||
	    guest_make_room(make, guest_fill_room(wish, images), report) < 0)
		return -1;
	for (const struct guest_nic *nic = guest->nic; nic < guest->nic + guest->nics; nic++)
		if (*nic->mac && guest_mac_taken(make->site, nic->mac))
			return report_error(report, nic->mac, "another guest already has this address");
	if ((wish->iso || wish->drivers) && prepare_media(wish, images, make, report) < 0)
		return -1;
	if (wish->plan && !guest->firmware) /* libvirt is slow to answer, and could refuse only UEFI */
		return 0;
	if (guest_platform_ask(&guest->platform, pinned, make->site, make->volume, wish->emulate, report) < 0)
		return -1;
	if (guest->firmware && !guest->platform.uefi)
		return report_error(report, "--firmware",
				    "UEFI for guests is not installed on all of these nodes: %s; to install it "
				    "there: apt install ovmf",
				    pinned);
	return 0;
}

int guest_fill(struct guest_wish *wish, const struct image *images, const struct guest_make *make,
	       struct report *report)
{
	const struct path folder = guest_place(wish->guest.volume, wish->guest.name);
	char pinned[32];
	int result = guest_fill_check(wish, images, make, pinned, report);
	if (result == 0)
		settle_macs(wish, make->site);
	for (unsigned k = 0; k < wish->guest.disks; k++) /* an imported system may know its disks as they were */
		if (!images[k].src || wish->cloud)
			guest_disk_serial(wish->guest.disk[k].serial, wish->guest.uuid, k + 1);
	if (result == 0)
		result = guest_seed_make(wish, make, report);
	if (result == 0)
		result = make_disks(wish, make, images, report);
	if (result == 0)
		result = make_medium(wish, make, wish->iso, GUEST_CDROM, &wish->guest.cdrom, report);
	if (result == 0)
		result = make_medium(wish, make, wish->drivers, GUEST_DRIVERS, &wish->guest.drivers, report);
	if (result == 0)
		result = make_own_media(&wish->guest, make, images + MACHINE_CD, folder.s, report);
	if (result == 0)
		result = copy_into(make, GUEST_KERNEL, wish->kernel, 0644, report);
	if (result == 0)
		result = copy_into(make, GUEST_INITRD, wish->initrd, 0644, report);
	if (result == 0)
		result = make_nvram(wish, make, report);
	if (result == 0 && wish->exported_tpm)
		result = copy_exported(make, GUEST_TPM "/" GUEST_TPM_STATE, wish->exported_tpm, report);
	if (result == 0)
		result = make_texts(wish, make, pinned, folder.s, report);
	if (result == 0)
		judge_windows(&wish->guest, report);
	return result;
}
