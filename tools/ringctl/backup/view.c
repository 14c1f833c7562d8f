/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "view.h"

#include <errno.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/sysmacros.h>

#include "base/argv.h"
#include "base/json.h"
#include "plan/backup/backup_names.h"
#include "plan/ha/ha_names.h"
#include "sys/publish.h"
#include "sys/run.h"

#define READ_AHEAD "4096" /* KiB; the daemon reads past every cache, and answers one request at a time */

static int command(const char *const *argv, const struct cut *cut, struct report *report)
{
	struct run r = {.argv = argv};
	int result = run(&r) < 0 ? report_error(report, cut->source->facts.guest, "%s", r.reason) : 0;
	run_free(&r);
	return result;
}

static int lay_over(const char *from, const char *to, struct report *report)
{
	return mount(from, to, NULL, MS_BIND, NULL) < 0
		       ? report_error(report, to, "cannot be mounted: %s", strerror(errno))
		       : 0;
}

/* --- disks ---------------------------------------------------------------------------------- */

/* A string as JSON writes it, to be freed. */
static char *quoted(const char *text)
{
	struct json_object *string = json_object_new_string(text);
	char *json = xstrdup(json_object_to_json_string_ext(string, JSON_C_TO_STRING_NOSLASHESCAPE));
	json_object_put(string);
	return json;
}

/* QEMU's options for reading a disk. An image is not locked, because its guest may start at any time. */
static char *origin(const struct cut *cut, const struct backup_file *file)
{
	char *path = quoted(file->path), *format = quoted(file->format);
	char *json = backup_way(file) == BACKUP_JOB
			     ? xasprintf("{\"driver\":\"nbd\",\"read-only\":true,\"export\":\"%s\","
					 "\"server\":{\"type\":\"unix\",\"path\":\"%s\"}}",
					 file->target, cut->socket)
			     : xasprintf("{\"driver\":%s,\"read-only\":true,\"force-share\":true,"
					 "\"file\":{\"driver\":\"file\",\"filename\":%s}}",
					 format, path);
	free(format);
	free(path);
	return json;
}

/*
 * A read-only export has mode 0400, which a restore would keep. So what is exported is an empty, writable overlay of
 * the disk.
 */
static int add_export(struct argv *daemon, const struct cut *cut, size_t i, const char *at, struct report *report)
{
	const struct backup_file *file = &cut->source->facts.file[i];
	char *overlay = xasprintf(CUT_COPY, cut->copies, i), *from = origin(cut, file),
	     *backing = xasprintf("json:%s", from), *point = quoted(at);
	int result = command(RUN_ARGV("qemu-img", "create", "-q", "-f", "qcow2", "-b", backing, "-F",
				      backup_way(file) == BACKUP_JOB ? "nbd" : file->format, overlay),
			     cut, report);
	argv_pair(daemon, "--blockdev",
		  "{\"driver\":\"qcow2\",\"node-name\":\"d%zu\",\"file\":{\"driver\":\"file\",\"filename\":\"%s\"},"
		  "\"backing\":%s}",
		  i, overlay, from);
	argv_pair(daemon, "--export",
		  "{\"type\":\"fuse\",\"id\":\"d%zu\",\"node-name\":\"d%zu\",\"mountpoint\":%s,\"writable\":true,"
		  "\"allow-other\":\"off\"}",
		  i, i, point);
	free(point);
	free(backing);
	free(from);
	free(overlay);
	return result;
}

/* It only makes reading faster. */
static void read_ahead(dev_t device)
{
	char *path = xasprintf("/sys/class/bdi/%u:%u/read_ahead_kb", major(device), minor(device));
	FILE *setting = fopen(path, "we");
	if (setting) {
		fputs(READ_AHEAD, setting);
		fclose(setting);
	}
	free(path);
}

static int measure(const char *path, const struct backup_facts *facts, uint64_t *bytes, struct report *report)
{
	int result = 0;
	for (size_t i = 0; i < facts->files && result == 0; i++) {
		struct stat st = {0};
		if (!facts->file[i].disk)
			continue;
		char *at = xasprintf("%s/%s", path, facts->file[i].name);
		if (stat(at, &st) < 0)
			result = report_error(report, at, "%s", strerror(errno));
		else if (backup_way(&facts->file[i]) != BACKUP_FILE)
			read_ahead(st.st_dev);
		*bytes += (uint64_t)st.st_size;
		free(at);
	}
	return result;
}

/* --- all of it ------------------------------------------------------------------------------ */

static int lay_files(const char *path, const struct cut *cut, struct argv *daemon, struct report *report)
{
	const struct backup_facts *facts = &cut->source->facts;
	char *from = xasprintf("%s/" GUEST_DOMAIN, cut->copies), *at = xasprintf("%s/" GUEST_DOMAIN, path);
	int result = lay_over(from, at, report);
	for (size_t i = 0; i < facts->files && result == 0; i++) {
		const struct backup_file *file = &facts->file[i];
		if (!file->name)
			continue;
		free(from);
		free(at);
		from = xasprintf(CUT_COPY, cut->copies, i);
		at = xasprintf("%s/%s", path, file->name);
		if (file->state)
			result = lay_over(from, at, report);
		else if (backup_way(file) != BACKUP_FILE)
			result = add_export(daemon, cut, i, at, report);
	}
	free(from);
	free(at);
	return result;
}

/* In a slave namespace, the volume goes when the node unmounts it. */
int view_make(const char *path, const struct cut *cut, uint64_t *disk_bytes, struct report *report)
{
	const struct backup_facts *facts = &cut->source->facts;
	struct argv daemon = ARGV_NULL;
	if (make_folders(path) < 0 || unshare(CLONE_NEWNS) < 0 || mount("none", "/", NULL, MS_REC | MS_SLAVE, NULL) < 0)
		return report_error(report, path, "%s", strerror(errno));
	argv_pair(&daemon, "qemu-storage-daemon", "--daemonize");
	argv_pair(&daemon, "--pidfile", "%s/" BACKUP_DAEMON, cut->copies);
	int result = lay_over(facts->folder, path, report);
	if (result == 0)
		result = lay_files(path, cut, &daemon, report);
	if (result == 0 && backup_count(facts, BACKUP_FILE) < facts->files)
		result = command((const char *const *)daemon.word, cut, report);
	argv_free(&daemon);
	return result == 0 ? measure(path, facts, disk_bytes, report) : -1;
}
