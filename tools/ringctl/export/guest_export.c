/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * `ringctl guest export`. It works on a copy of the guest as a clone would, so the guest is locked only for that
 * moment. The files are made in a hidden folder, and leave it when all are verified and synced.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/date.h"
#include "base/fd.h"
#include "base/num.h"
#include "base/program.h"
#include "base/read_file.h"
#include "base/text.h"
#include "ovf.h"
#include "ringctl/guest/guest.h"
#include "ringctl/guest/guest_lock.h"
#include "ringctl/guest/guest_read.h"
#include "ringctl/guest/guest_rewrite.h"
#include "ringctl/import/vhdx.h"
#include "ringctl/snapshot/snapshot.h"
#include "ringctl/storage_files.h"
#include "sys/os/await.h"
#include "sys/os/blocks.h"
#include "sys/os/progress.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"
#include "sys/virt/guest_filling.h"

#define IMAGES "/var/lib/libvirt/images/"	 /* where the definition expects its files on another host */
#define VMDK_MOST (2ULL << 40)			 /* bytes of the file, whose offsets have 32 bits */
#define TABLES(size) ((size) / 4096 + (8 << 20)) /* bytes of a file besides its data */
#define ELSEWHERE "make room, or mount a disk or share on this node and add --to FOLDER"

struct job {
	struct progress progress; /* first, for progress_on_output() */
	const struct guest_args *args;
	struct guest_make make;	     /* has the copy */
	const char *volume, *format; /* that of the disks */
	bool packed;		     /* into an OVA */
	struct ovf_disk *disk;	     /* the VMDKs that have been made, in the order for VMware */
	size_t disks;
	struct path place; /* the guest's own folder */
	char stem[64];	   /* "web-20270104-093000" */
	char *to, *work;   /* folders */
	struct argv made;  /* names of files, the definition last */
	uint64_t reserve;  /* bytes that have to stay free on the volume */
	volatile sig_atomic_t stop;
	struct report *report;
};

/* The copy has holes where nothing was ever written. A twentieth stays free at --to, which may be the system disk. */
static int check_room(struct job *job, const xmlNode *devices)
{
	char path[PATH_MAX];
	const uint64_t spare = guest_make_spare(&job->make);
	const uint64_t room = call_option(job->args->call, "to") ? blocks_available(job->to) / 20 * 19 : spare;
	uint64_t needs = 0, largest = 0; /* an OVA has each disk twice for a moment */
	job->reserve = volume_room(job->make.site->root, job->volume) - spare;
	for (xmlNode *disk = xml_child(devices, "disk"); disk; disk = xml_next(disk)) {
		struct stat st = {0};
		xml_attribute(path, sizeof path, xml_child(disk, "source"), "file");
		if (!guest_disk_number(disk) || stat(path, &st) < 0)
			continue;
		const uint64_t bytes = (uint64_t)st.st_blocks * 512 + TABLES((uint64_t)st.st_size);
		needs += bytes;
		largest = job->packed && bytes > largest ? bytes : largest;
		if (strcmp(job->format, "vmdk") == 0 && (uint64_t)st.st_blocks * 512 > VMDK_MOST)
			return report_error(job->report, "--format", "a VMDK holds at most 2 TiB; use qcow2 or vhdx");
	}
	needs += largest;
	return needs <= room ? 0
			     : report_error(job->report, job->to, "not enough room: %s needed, %s free; " ELSEWHERE,
					    size_text(needs).s, size_text(room).s);
}

/* Only libvirt's definition can tell of large logical sectors. Without them, a system finds no partition. */
static int check_sectors(const struct job *job, const struct guest_site *site, int volume)
{
	char *xml = guest_site_domain(site, volume, job->args->name);
	xmlDoc *doc = xml_parse(xml ?: "");
	int result = 0;
	for (xmlNode *c = xml_child(xml_child(xmlDocGetRootElement(doc), "devices"), "disk"); c; c = xml_next(c))
		if (guest_disk_has_large_sectors(c) && strcmp(job->format, "qcow2") != 0)
			result = report_error(
				job->report, "--format",
				"disk %u has large logical sectors, which cannot be written as %s; use qcow2",
				guest_disk_number(c), job->format);
	xmlFreeDoc(doc);
	free(xml);
	return result;
}

static bool has_large_physical_sectors(const xmlNode *disk)
{
	return xml_says(xml_child(disk, "blockio"), "physical_block_size", "4096");
}

static unsigned long boot_order(xmlNode *disk)
{
	char order[8];
	xml_attribute(order, sizeof order, xml_child(disk, "boot"), "order");
	return guest_disk_number(disk) && *order ? strtoul(order, NULL, 10) : ULONG_MAX;
}

/* Of the disks; a CD may come before it. */
static bool boots_first(xmlNode *disk)
{
	bool first = boot_order(disk) != ULONG_MAX;
	for (xmlNode *other = xml_child(disk->parent, "disk"); other; other = xml_next(other))
		first &= boot_order(other) >= boot_order(disk);
	return first;
}

/* qemu-img writes 512 into every VHDX. */
static int keep_physical_sectors(const struct job *job, const char *path)
{
	const int fd = open(path, O_RDWR | O_CLOEXEC);
	const int error = fd < 0 || vhdx_enlarge_physical_sectors(fd) < 0 ? errno : 0;
	fd_close(fd);
	return error ? report_error(job->report, path, "cannot be written: %s", strerror(error)) : 0;
}

/* A full volume would pause its guests. Even with --to it fills, as the guest writes to blocks that the copy shares. */
static void watch_room(void *user)
{
	struct job *job = user;
	job->stop = await_cancelled || volume_room(job->make.site->root, job->volume) < job->reserve;
}

static bool goes_on(void *user)
{
	struct job *job = user;
	watch_room(job);
	if (job->stop)
		report_error(job->report, job->args->name,
			     await_cancelled ? "interrupted" : "its volume fills up; " ELSEWHERE);
	return !job->stop;
}

/* Returns the path of a new file. */
static struct path new_file(struct job *job, const char *ending)
{
	argv_add(&job->made, "%s%s", job->stem, ending);
	return path_format("%s/%s%s", job->work, job->stem, ending);
}

static int qemu_img(struct job *job, const char *verb, const char *name, const char *const *argv)
{
	job->progress = (struct progress){.verb = verb, .what = name, .every = 10};
	struct run r = {.argv = argv,
			.seconds = RUN_ENDLESS,
			.stop = &job->stop,
			.tick = watch_room,
			.grace = 1, /* so that it dies with this process */
			.heard = job->args->json ? NULL : progress_on_output,
			.user = job};
	const int result = run(&r);
	progress_end(&job->progress);
	if (result < 0 && job->stop)
		report_error(job->report, job->args->name,
			     await_cancelled ? "interrupted" : "its volume fills up; " ELSEWHERE);
	else if (result < 0) /* a comparison that fails prints no error */
		report_error(job->report, name, "%s", r.status == 1 && !*r.errors ? "differs from the disk" : r.reason);
	run_free(&r);
	return result;
}

/*
 * ESXi refuses a VMDK that does not end with a sector of zeros. qemu-img leaves none if the disk is blank, or if its
 * last data cannot be compressed. The header has the number of the disk's sectors at byte 12.
 */
static int finish_vmdk(struct job *job, const char *path, bool boots)
{
	uint8_t sectors[8];
	const off_t size = path_stat("%s", path).st_size + 512;
	const int fd = open(path, O_RDWR | O_CLOEXEC);
	const bool done =
		fd >= 0 && fd_read_all(fd, sectors, sizeof sectors, 12) == sizeof sectors && ftruncate(fd, size) == 0;
	fd_close(fd);
	if (!done)
		return report_error(job->report, path, "cannot be finished");
	const size_t last = job->disks++, at = boots ? 0 : last;
	job->disk = xrealloc(job->disk, job->disks * sizeof *job->disk);
	memmove(job->disk + at + 1, job->disk + at, (last - at) * sizeof *job->disk);
	job->disk[at] = (struct ovf_disk){job->made.word[last], (uint64_t)size, num_little_endian(sectors, 8) * 512};
	return 0;
}

/* Converts a disk, and makes its element name the new file. libvirt has no name for the type of a VHDX. */
static int export_disk(struct job *job, xmlNode *disk)
{
	const char *options = strcmp(job->format, "vmdk") == 0	 ? "subformat=streamOptimized,adapter_type=lsilogic"
			      : strcmp(job->format, "vhdx") == 0 ? "subformat=dynamic,block_size=1M"
								 : "compat=1.1";
	char type[16], ending[32], from[PATH_MAX];
	text_fit(ending, sizeof ending, "-disk%u.%s", guest_disk_number(disk), job->format);
	const struct path to = new_file(job, ending);
	const char *name = strrchr(to.s, '/') + 1;
	xml_attribute(from, sizeof from, xml_child(disk, "source"), "file");
	xml_attribute(type, sizeof type, xml_child(disk, "driver"), "type");
	const char *was = *type ? type : "raw";
	int result = qemu_img(
		job, "writing ", name,
		RUN_ARGV("qemu-img", "convert", "-p", "-f", was, "-O", job->format, "-o", options, from, to.s));
	if (result == 0 && strcmp(job->format, "vhdx") == 0 && has_large_physical_sectors(disk))
		result = keep_physical_sectors(job, to.s);
	if (result == 0 && strcmp(job->format, "vmdk") == 0)
		result = finish_vmdk(job, to.s, boots_first(disk));
	if (result == 0)
		result = qemu_img(job, "verifying ", name,
				  RUN_ARGV("qemu-img", "compare", "-p", "-f", was, "-F", job->format, from, to.s));
	xml_set(xml_child(disk, "source"), "file", path_format(IMAGES "%s%s", job->stem, ending).s);
	xml_set(xml_child(disk, "driver"), "type", strcmp(job->format, "vhdx") == 0 ? NULL : job->format);
	xml_drop(xml_child(disk, "backingStore"));
	return result;
}

/* UEFI settings or a TPM's state. Returns 1 if there is no such file, as before the first start. */
static int export_state(struct job *job, const char *path, const char *within, const char *ending)
{
	if (!path || job->packed)
		return 1;
	size_t length;
	char *bytes = read_file(path_format("%s%s", path, within).s, &length, 16 << 20);
	int result = bytes ? publish(new_file(job, ending).s, bytes, length, 0600, job->report) : 1;
	if (!bytes && errno != ENOENT && errno != ENOTDIR)
		result = report_error(job->report, path, "%s", strerror(errno));
	free(bytes);
	return result;
}

/* Leaves no path of this cluster in the definition, but those of a kernel. */
static int export_devices(struct job *job, const xmlNode *domain, const struct guest_facts *facts)
{
	const xmlNode *devices = xml_child(domain, "devices"), *os = xml_child(domain, "os");
	int result = check_room(job, devices);
	for (xmlNode *disk = xml_child(devices, "disk"); disk && result == 0; disk = xml_next(disk))
		if (guest_disk_number(disk))
			result = export_disk(job, disk);
		else
			xml_drop(xml_child(disk, "source"));
	if (result < 0 || export_state(job, facts->nvram, "", EXPORT_NVRAM) < 0 ||
	    (result = export_state(job, facts->tpm, "/" GUEST_TPM_STATE, EXPORT_TPM)) < 0)
		return -1;
	xmlNodeSetContent(xml_child(os, "nvram"), BAD_CAST path_format(IMAGES "%s" EXPORT_NVRAM, job->stem).s);
	xml_drop(xml_child(xml_child(xml_child(devices, "tpm"), "backend"), "source"));
	if (xml_child(os, "kernel"))
		report_warning(job->report, facts->name, "boots a kernel of its folder, which is not exported");
	if (facts->windows && strcmp(job->format, "vmdk") == 0 &&
	    has_large_physical_sectors(xml_child(devices, "disk")))
		report_warning(job->report, facts->name,
			       "gets smaller physical sectors on VMware; databases such as Active Directory survive "
			       "that only if Windows was shut down before the export");
	if (facts->tpm)
		report_warning(job->report, facts->name, "%s, so have BitLocker's recovery key",
			       result && !job->packed ? "its TPM has no state to export"
						      : "other hypervisors do not import its TPM");
	return 0;
}

/* An OVA takes the place of all other files. */
static int describe_for_vmware(struct job *job, const char *xml)
{
	struct argv disks = ARGV_NULL;
	char *ovf = ovf_describe(xml, job->disk, job->disks, &job->make.site->self.cluster);
	int result = publish(new_file(job, ".ovf").s, ovf, strlen(ovf), 0600, job->report);
	for (size_t i = 0; i < job->disks; i++)
		argv_add(&disks, "%s", job->disk[i].file);
	if (result == 0 && job->packed) {
		argv_free(&job->made);
		new_file(job, ".ova");
		result = ova_pack(&(struct ova){job->work, job->stem, &disks, goes_on, job}, job->report);
	}
	argv_free(&disks);
	free(ovf);
	return result;
}

/* The definition is read with its paths led into the copy. Only what is never written may lie outside that. */
static int export_files(struct job *job)
{
	char *stored = guest_site_domain(job->make.site, job->make.volume, strrchr(job->make.folder, '/') + 1);
	char *xml = stored ? guest_domain_moved(stored, job->place.s, job->make.folder) : NULL;
	xmlDoc *doc = xml ? xml_parse(xml) : NULL;
	struct guest_facts facts = {0};
	int result = doc && guest_read(&facts, xml) == 0
			     ? export_devices(job, xmlDocGetRootElement(doc), &facts)
			     : report_error(job->report, job->args->name, "its definition cannot be read");
	char *changed = result == 0 ? xml_text(doc, xmlDocGetRootElement(doc)) : NULL;
	char *text = changed ? guest_domain_moved(changed, job->make.folder, job->place.s) : NULL;
	result = !text ? -1 : strcmp(job->format, "vmdk") == 0 ? describe_for_vmware(job, text) : 0;
	if (result == 0 && !job->packed)
		result = publish(new_file(job, ".xml").s, text, strlen(text), 0600, job->report);
	free(text);
	free(changed);
	free(xml);
	free(stored);
	guest_facts_free(&facts);
	xmlFreeDoc(doc);
	return result;
}

/* `work` has been open since before the first write, so syncfs() reports every failed one. */
static int deliver(const struct job *job, int work)
{
	int result = await_cancelled	? report_error(job->report, job->args->name, "interrupted")
		     : syncfs(work) < 0 ? report_error(job->report, job->to, "cannot be written: %s", strerror(errno))
					: 0;
	for (size_t i = 0; i < job->made.count && result == 0; i++) {
		const struct path from = path_format("%s/%s", job->work, job->made.word[i]);
		const struct path to = path_format("%s/%s", job->to, job->made.word[i]);
		if (publish_rename(from.s, to.s, 0) < 0)
			result = report_error(job->report, to.s, "%s", strerror(errno));
	}
	return result;
}

/* On the volume, what a killed export leaves is swept away with its copy. Elsewhere the next export deletes it. */
static int copy_and_export(struct job *job, struct point_copy *point)
{
	const bool elsewhere = call_option(job->args->call, "to");
	job->work = elsewhere ? xasprintf("%s/.%s", job->to, job->make.name)
			      : xstrdup(guest_make_file(&job->make, ".export").s);
	int result = point_copy_take(point, job->args->name, "export", &job->make, job->report), work = -1;
	free(guest_lock_holder(job->make.site->root, job->args->name)); /* asking ends this command's lock */
	umask(077);
	if (result == 0 && ((!elsewhere && make_folders(job->to) < 0) || remove_tree(job->work) < 0 ||
			    mkdir(job->work, 0700) < 0 || (work = open(job->work, O_RDONLY | O_CLOEXEC)) < 0))
		result = report_error(job->report, job->to, "cannot be written on %s: %s",
				      guest_site_node(job->make.site), strerror(errno));
	if (result == 0)
		result = export_files(job) < 0 ? -1 : deliver(job, work);
	fd_close(work);
	remove_tree(job->work);
	return result;
}

static void print_result(const struct job *job, const struct point_copy *point)
{
	const char *node = guest_site_node(job->make.site);
	if (!job->args->json) {
		printf("%s is exported to %s:%s/%s%s", job->args->name, node, job->to, job->stem,
		       job->packed ? ".ova" : "*");
		snapshot_print_state(point);
		return;
	}
	struct json_object *answer = job->args->answer;
	snapshot_answer(job->args, NULL, point);
	json_put_string(answer, "node", node);
	json_put_string(answer, "folder", job->to);
	json_put_strings(answer, "files", job->made.word, job->made.count);
}

int guest_cmd_export(const struct guest_args *args, const struct guest_site *site, int volume, struct report *report)
{
	const char *to = call_option(args->call, "to"), *on = guest_site_volume_name(site, volume);
	if (to && *to != '/')
		return option_wrong("--to needs the full path of a folder on %s", guest_site_node(site));
	const bool packed = call_option_is(args->call, "format", "ova");
	char name[64];
	text_fit(name, sizeof name, "%s+export", args->name); /* no guest can have it */
	struct job job = {.args = args,
			  .volume = on,
			  .format = packed ? "vmdk" : call_option_or(args->call, "format", "qcow2"),
			  .packed = packed,
			  .place = guest_site_folder(site, volume, args->name),
			  .to = to ? xstrdup(to) : xasprintf("%s" STORAGE_FOLDER, site->root, on),
			  .report = report};
	struct point_copy point;
	text_fit(job.stem, sizeof job.stem, "%s-%s", args->name, date_format("%Y%m%d-%H%M%S", time(NULL)).s);
	program_outlive_reader();
	const int result =
		check_sectors(&job, site, volume) < 0 || guest_make_begin(&job.make, site, volume, name, report) < 0
			? -1
			: copy_and_export(&job, &point);
	if (job.made.count && !await_cancelled && snapshot_discard(args, site, volume, job.make.folder, report) == 0) {
		free(job.make.folder); /* the next export may have taken its name */
		job.make.folder = NULL;
	}
	guest_say(report);
	if (result == 0)
		print_result(&job, &point);
	guest_make_end(&job.make, report);
	argv_free(&job.made);
	free(job.disk);
	free(job.work);
	free(job.to);
	return result;
}
