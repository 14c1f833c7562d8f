/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/backup/backup_rules.h"

#include <fnmatch.h>
#include <string.h>

#include "base/num.h"

#define MOST_RESERVE (1ULL << 30) /* more than a guest overwrites between two looks, which are half a second apart */

const char *const backup_left_out[] = {"keep", "away", "away.new", "*.state", "*.state.failed", "restoring", NULL};

bool backup_leaves_out(const char *name)
{
	for (size_t i = 0; backup_left_out[i]; i++)
		if (fnmatch(backup_left_out[i], name, FNM_PATHNAME | FNM_LEADING_DIR) == 0)
			return true;
	return false;
}

/* An image may lean on a backing file, which could be anywhere. The raw disk that it shows is complete. */
enum backup_method backup_method(const struct backup_file *file)
{
	if (!file->disk)
		return BACKUP_FILE;
	return *file->target ? BACKUP_JOB : strcmp(file->format, "raw") == 0 ? BACKUP_FILE : BACKUP_CONVERT;
}

size_t backup_count(const struct backup_facts *facts, enum backup_method method)
{
	size_t count = 0;
	for (size_t i = 0; i < facts->files; i++)
		count += backup_method(&facts->file[i]) == method;
	return count;
}

static void check_file(const struct backup_facts *facts, const struct backup_file *file, struct report *report)
{
	if (file->disk && file->missing)
		report_error(report, facts->guest, "is not stored: its disk %s is missing", file->path);
	else if (file->disk && !file->name)
		report_error(report, facts->guest,
			     "is not stored: its disk %s is not a file in %s; stop the guest, move the disk there, and "
			     "correct domain.xml",
			     file->path, facts->folder);
	else if (file->disk && backup_leaves_out(file->name))
		report_error(report, facts->guest, "is not stored: its disk %s has a name that backups leave out",
			     file->path);
	else if (!file->name && !file->missing)
		report_warning(report, facts->guest, "its backup lacks %s, which is not in %s", file->path,
			       facts->folder);
}

int backup_validate(const struct backup_facts *facts, struct report *report)
{
	size_t errors = report->errors;
	if (facts->away)
		return report_error(report, facts->guest, "is not stored: it is moving to another node");
	for (size_t i = 0; i < facts->files; i++)
		check_file(facts, &facts->file[i], report);
	if (backup_count(facts, BACKUP_JOB) && facts->free < BACKUP_LEAST_FREE)
		report_error(report, facts->guest,
			     "is not stored: its volume has %s free, and the backup of a running guest needs %s",
			     size_text(facts->free).s, size_text(BACKUP_LEAST_FREE).s);
	return report->errors > errors ? -1 : 0;
}

void backup_describe(struct text *text, const struct backup_facts *facts)
{
	static const char *const ways[] = {
		[BACKUP_FILE] = "is read directly",
		[BACKUP_JOB] = "is read by libvirt's backup job",
		[BACKUP_CONVERT] = "is read by QEMU",
	};
	text_add(text, "%s: %s\n", facts->guest,
		 !facts->running ? "is off"
		 : facts->agent	 ? "is frozen for a moment by its guest agent, and runs on"
				 : "runs on; no guest agent freezes it, so its backup is crash-consistent");
	for (size_t i = 0; i < facts->files; i++) {
		const struct backup_file *file = &facts->file[i];
		if (file->disk)
			text_add(text, "  %s %s%s\n", file->name, ways[backup_method(file)],
				 strcmp(file->format, "raw") == 0 ? "" : ", and stored as a raw disk");
		else if (file->left_out)
			text_add(text, "  %s is left out\n", file->name);
	}
}

uint64_t backup_reserve(const struct backup_facts *facts)
{
	size_t disks = backup_count(facts, BACKUP_JOB);
	uint64_t share = facts->free / 4 / (disks ? disks : 1);
	return share < MOST_RESERVE ? share : MOST_RESERVE;
}

/* The rest is for thin disks, of this guest and of others. */
bool backup_may_take(uint64_t bytes, uint64_t free)
{
	return free >= bytes + BACKUP_LEAST_FREE / 2;
}

char *backup_error(const struct backup_outcome *o)
{
	if (o->full)
		return xstrdup("its volume is running out of room for what the guest overwrites meanwhile");
	if (o->cancelled)
		return xstrdup("the backup was interrupted, or gave way to a stop or a move");
	if (o->job_lost)
		return xstrdup("the guest or libvirt's backup job ended meanwhile");
	if (o->changed)
		return xasprintf("%s was changed while it was read; was the guest started?", o->changed);
	if (!o->saved)
		return xstrdup("");
	if (o->bytes < o->disk_bytes)
		return xasprintf("restic has read %llu bytes, but its disks have %llu", (unsigned long long)o->bytes,
				 (unsigned long long)o->disk_bytes);
	return NULL;
}
