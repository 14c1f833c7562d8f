/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "walk.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "array.h"
#include "base/read_file.h"
#include "base/text.h"
#include "countdown.h"
#include "disk/esp.h"
#include "disk/partition.h"
#include "disk/probe_disk.h"
#include "disk/sector.h"
#include "installer/image/copy_tree.h"
#include "installer/runtime/modules.h"
#include "installer/runtime/stage.h"
#include "luks.h"
#include "plan/disk/steps.h"
#include "plan/node/files.h"
#include "sys/os/clock.h"
#include "sys/os/publish.h"
#include "target.h"
#include "base/fd.h"

/* ---- STEP_VERIFY: what was done is looked at again, from the disks, and compared with the plan ---- */

#define LOG_FOLDER TARGET "/var/log/ringlet"
#define LOG_LIMIT (16U << 20)

/* Later lines are only on the consoles, because after this only marks and boot code are written. */
static int keep_log(struct report *report)
{
	size_t length;
	char *log = read_file(STAGE_LOG, &length, LOG_LIMIT);
	int result = log ? publish_with_folders(LOG_FOLDER "/install.log", log, length, 0640, report) : 0;
	free(log);
	return result;
}

/* The first start of the node need not wait as long as a node that may have been fenced a moment ago (files_ha.c). */
static int keep_seconds(struct report *report)
{
	char *text = xasprintf("%u\n", (unsigned)clock_since_start());
	int result = publish_with_folders(TARGET INSTALLER_SECONDS, text, strlen(text), 0644, report);
	free(text);
	return result;
}

static int mount_again(struct installation *it, enum partition part, const char *where)
{
	const char *device = it->plan.array[part - PART_BOOT].content;
	if (mount(device, where, "ext4", MS_RDONLY, NULL) < 0)
		return report_error(&it->report, device, "cannot be mounted again: %s", strerror(errno));
	return 0;
}

/* Mounts again, so that the files are compared from the disks, not from memory. */
static int files_again(struct installation *it)
{
	if (mount_again(it, PART_ROOT, TARGET) < 0 || mount_again(it, PART_BOOT, TARGET_BOOT) < 0)
		return -1;
	return compare_tree(PLAN_ROOT, TARGET, &it->report);
}

/* /boot/vmlinuz may be a link, which must also work below the target. */
static int bootable(struct report *report)
{
	static const char *const needed[] = {"vmlinuz", "initrd.img", "extlinux/extlinux.conf", "extlinux/ldlinux.sys",
					     MEDIUM_ID_FILE};
	int result = 0;
	for (size_t i = 0; i < sizeof needed / sizeof *needed; i++) {
		struct stat st;
		char *path = xasprintf(TARGET_BOOT "/%s", needed[i]);
		if (stat(path, &st) < 0 || st.st_size == 0)
			result = report_error(report, path, "is missing or empty, so nothing would boot");
		free(path);
	}
	return result;
}

static int unmount_again(struct report *report)
{
	if (umount(TARGET_BOOT) < 0 || umount(TARGET) < 0)
		return report_error(report, TARGET, "cannot be unmounted: %s", strerror(errno));
	return 0;
}

static int boot_sector(const struct disk_target *target, struct report *report)
{
	unsigned char sector[SECTOR] = {0};
	char *path = partition_device(target, PART_BOOT);
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd >= 0)
		posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED);
	bool good = fd >= 0 && pread(fd, sector, sizeof sector, 0) == (ssize_t)sizeof sector &&
		    memmem(sector, sizeof sector, "LINUX", 5) && sector[510] == 0x55 && sector[511] == 0xaa;
	fd_close(fd);
	int result = good ? 0 : report_error(report, path, "has no boot sector of extlinux");
	free(path);
	return result;
}

static int disks(const struct installation *it, struct report *report)
{
	int result = 0;
	for (unsigned i = 0; i < it->plan.targets; i++) {
		const struct disk_target *target = &it->plan.target[i];
		char *path = xasprintf("/dev/%s", target->disk->name);
		if (partition_verify(path, target, report) < 0 || boot_sector(target, report) < 0)
			result = -1;
		free(path);
	}
	return result;
}

static int arrays(const struct installation *it, struct report *report)
{
	int result = 0;
	for (unsigned i = 0; i < it->plan.arrays; i++)
		if (array_verify(&it->plan, &it->plan.array[i], report) < 0 ||
		    filesystem_verify(&it->plan.array[i], report) < 0)
			result = -1;
	return result;
}

static int stop_arrays(struct installation *it, struct report *report)
{
	int result = 0;
	for (unsigned i = 0; i < it->plan.arrays; i++)
		if (luks_close(it, &it->plan.array[i]) < 0 || array_stop(it->plan.array[i].name, report) < 0)
			result = -1;
	return result;
}

/* Everything is unmounted, stopped and synced when it returns 0. */
static int verify(struct installation *it)
{
	struct report *report = &it->report;
	if (keep_log(report) < 0 || keep_seconds(report) < 0 || target_unmount(report) < 0)
		return -1;
	if (files_again(it) < 0 || bootable(report) < 0 || esps_verify(it) < 0 || unmount_again(report) < 0)
		return -1;
	if (arrays(it, report) < 0 || disks(it, report) < 0)
		return -1;
	int result = stop_arrays(it, report);
	sync();
	return result;
}

/* ---- the steps ---- */

#define IMAGE MEDIUM_FOLDER "/ringlet/node.tar.zst"

static void restore_progress(int percent, const char *what)
{
	stage_progress(percent, "%s", what);
}

static int do_restore(struct installation *it, const struct array_plan *array)
{
	struct restore job = {
		.archive = IMAGE,
		.target = array->content,
		.image = &it->image,
		.progress = restore_progress,
	};
	return restore(&job, &it->report);
}

static void show_discard(const char *disk, int percent)
{
	stage_moment(0, "discarding %s: %d %%", disk, percent);
}

/* The discards of the disks before this one may have taken minutes. */
static int do_partition(const struct step *step, struct report *report)
{
	const size_t before = report->count;
	if (!probe_disk_still(step->target->disk, ""))
		return report_error(report, step->target->disk->name,
				    "was pulled or exchanged since it was examined: start again");
	const int result = partition_disk(step->target, step->discard ? show_discard : NULL, report);
	if (result == 0 && report->count > before)
		say_report(&(struct report){.messages = report->messages + before, .count = report->count - before});
	return result;
}

/* An ESP is closed before the mark says that nothing boots, and opened when all disks are complete. */
static int mark(const struct disk_target *target, enum disk_mark mark, struct report *report)
{
	char *path = xasprintf("/dev/%s", target->disk->name);
	int result = 0;
	if (mark == MARK_RENEWING)
		result = esp_close(path, target, report);
	else if (mark == MARK_SEALED)
		result = esp_open(path, target, report);
	if (result > 0) /* completed by an older Ringlet, which had no ESPs */
		report_warning(report, path,
			       "UEFI cannot start from it, because its ESP does not hold Ringlet's files");
	if (result >= 0)
		result = sector_mark(path, mark, report);
	free(path);
	return result;
}

/* 0; -1: it failed; 1: it refuses, and the report says why. */
static int do_step(struct installation *it, const struct step *step)
{
	struct report *report = &it->report;
	switch (step->kind) {
	case STEP_COUNTDOWN:
		return countdown(it);
	case STEP_ASSEMBLE:
		return array_assemble_kept(&it->plan, step->array, report) < 0 ? -1
									       : luks_check_existing(it, step->array);
	case STEP_TPM:
		return luks_prepare(it);
	case STEP_RENEW:
		return mark(step->target, MARK_RENEWING, report);
	case STEP_ADD:
		return array_add(step->target, step->array, report);
	case STEP_PARTITION:
		return do_partition(step, report);
	case STEP_ARRAY:
		return array_create(&it->plan, step->array, report);
	case STEP_ENCRYPT:
		return luks_create(it, step->array);
	case STEP_RESTORE:
		return do_restore(it, step->array);
	case STEP_GROW:
		return filesystem_grow(step->array, report);
	case STEP_MKFS_BOOT:
		return filesystem_make_boot(step->array, report);
	case STEP_MOUNT:
		return target_mount(it);
	case STEP_FILES:
		return target_files(it);
	case STEP_METADATA:
		return target_metadata(it, step->array);
	case STEP_BOOTLOADER:
		return target_bootloader(it);
	case STEP_ESP:
		return esps_write(it);
	case STEP_VERIFY:
		return verify(it);
	case STEP_COMPLETE:
		return mark(step->target, MARK_COMPLETE, report);
	case STEP_SEAL:
		return mark(step->target, MARK_SEALED, report);
	case STEP_ENTRIES:
		return esps_entries(it);
	case STEP_REBOOT:
		return 0;
	}
	return report_error(report, step->text, "is a step that this installer does not know");
}

/* Says in a few words what the finished stage has done. */
static void done(const struct installation *it, const struct step *last, unsigned steps)
{
	const char *stage = last->stage;
	enum step_kind kind = last->kind;
	if (strcmp(stage, "erase") == 0)
		stage_done("nobody stopped it");
	else if (kind == STEP_TPM)
		stage_done("it has the disk key");
	else if (kind == STEP_RENEW)
		stage_done("%u disks keep their data", it->plan.targets);
	else if (kind == STEP_ASSEMBLE || kind == STEP_ADD)
		stage_done("own and copy %s", kind == STEP_ADD ? "have new members" : "are unchanged");
	else if (strcmp(stage, "partition") == 0)
		stage_done("%u disks", it->plan.targets);
	else if (strcmp(stage, "arrays") == 0)
		stage_done("%u arrays over %u disks%s", it->plan.arrays, it->plan.targets,
			   kind == STEP_ENCRYPT ? ", all but boot encrypted" : "");
	else if (strcmp(stage, "restore") == 0)
		stage_done("%s written, checked and read back; file system grown", size_text(it->image.used).s);
	else if (strcmp(stage, "files") == 0)
		stage_done("this machine is now %s", installation_node(it)->name);
	else if (strcmp(stage, "bootloader") == 0)
		stage_done("extlinux, shim and GRUB are on every disk; none can boot yet");
	else if (strcmp(stage, "verify") == 0)
		stage_done("everything is as planned");
	else if (strcmp(stage, "seal") == 0)
		stage_done("every disk can boot");
	else
		stage_done("%u steps", steps);
}

static const char *disk_name(const struct step *step)
{
	return step->target ? step->target->disk->name : NULL;
}

/* Tells a person who has to pull a disk which one is which. */
static void name_disks(const struct installation *it)
{
	for (unsigned i = 0; i < it->plan.targets; i++) {
		char *text = disk_describe(it->plan.target[i].disk);
		say("  disk %d: %s", it->plan.target[i].number, text);
		free(text);
	}
}

static int failed(struct installation *it, const struct step *step)
{
	report_add(&it->report, SEVERITY_NOTE, disk_name(step), "it happened at this step: %s", step->text);
	stage_failed(&it->report);
	name_disks(it);
	return -1;
}

/* These steps come before the first write. If one does not succeed, the disks are unchanged. */
static bool writes_nothing(enum step_kind kind)
{
	return kind == STEP_COUNTDOWN || kind == STEP_ASSEMBLE || kind == STEP_TPM;
}

static int refused(struct installation *it)
{
	stage_refused(&it->report);
	if (it->plan.renew) { /* so that the shell finds the disks as they were */
		array_stop("own", NULL);
		array_stop("copy", NULL);
	}
	return -1;
}

/* Between the plan and the first write there may be an hour of waiting, with a person at the machine. */
static bool exchanged(struct installation *it)
{
	bool any = false;
	for (unsigned i = 0; i < it->plan.targets; i++) {
		const struct disk_facts *disk = it->plan.target[i].disk;
		if (probe_disk_still(disk, ""))
			continue;
		char *text = disk_describe(disk);
		report_error(&it->report, text,
			     "was pulled or exchanged since it was examined: start again; nothing was written");
		free(text);
		any = true;
	}
	return any;
}

static int try_step(struct installation *it, const struct step *step, bool untouched)
{
	bool harmless = untouched && writes_nothing(step->kind);
	if (untouched && !harmless && exchanged(it))
		return refused(it);
	if (do_step(it, step) == 0)
		return 0;
	return harmless ? refused(it) : failed(it, step);
}

int walk(struct installation *it)
{
	struct step_list list;
	int result = 0;
	unsigned steps = 0;
	bool untouched = true;
	install_steps(&list, &it->area.cluster, it->area.node, &it->plan);
	for (size_t i = 0; result == 0 && i < list.count; i++) {
		const struct step *step = &list.steps[i];
		if (step->kind == STEP_REBOOT)
			break; /* main's, after the last word */
		if (strcmp(stage_current(), step->stage) != 0) {
			stage_begin(step->stage, "%s", step->text);
			steps = 0;
		}
		steps++;
		long begin = clock_milliseconds();
		result = try_step(it, step, untouched);
		untouched = untouched && writes_nothing(step->kind);
		stage_note("%ld ms: step: %s", clock_milliseconds() - begin, step->text);
		bool last = i + 1 == list.count || strcmp(list.steps[i + 1].stage, step->stage) != 0;
		if (result == 0 && last)
			done(it, step, steps);
	}
	step_list_free(&list);
	return result;
}
