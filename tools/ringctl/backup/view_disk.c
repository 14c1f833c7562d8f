/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Each disk has a process that scans it, and then shows it to restic. It ends with the backup, or is killed. */
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/num.h"
#include "base/text.h"
#include "plan/backup/backup_names.h"
#include "ringctl/capture/scan.h"
#include "ringctl/capture/serve.h"
#include "ringctl/restic/restic.h"
#include "sys/os/child.h"
#include "sys/os/clock.h"
#include "sys/os/lock.h"
#include "sys/pacemaker/backup_attrs.h"
#include "view.h"

/* Seconds. */
#define TIMEOUT 1800 /* for one chunk */
#define NEWS 30

/* In memory that both processes have. */
struct shared {
	const char *name;
	struct shared *next;
	volatile struct scan_progress figures;
	volatile bool ready;
	char why[200];
};

/* --- in that process ------------------------------------------------------------------------ */

/* restic can only say "input/output error", so the first reason is printed here. Nothing is read after that. */
static struct report trouble;

static int complete_folder(void *scan, size_t first)
{
	if (trouble.errors)
		return -1;
	const int result = scan_folder(scan, first, &trouble);
	report_print(&trouble, stderr, false);
	return result;
}

static void leave_folder(void *scan)
{
	scan_let_go(scan);
}

static int read_disk(void *scan, void *to, size_t length, uint64_t at)
{
	if (trouble.errors)
		return -1;
	(void)length; /* always a whole chunk */
	const int result = scan_chunk(scan, at / CHUNK, to, &trouble);
	report_print(&trouble, stderr, false);
	return result == 0 ? 0 : -1;
}

static struct nbd_export *open_disk(const struct capture *capture, size_t i, struct report *report)
{
	const struct backup_file *file = &capture->source->facts.file[i];
	if (backup_method(file) == BACKUP_JOB)
		return export_open(capture->socket, file->target, NULL, report);
	const char *socket = xasprintf(CAPTURE_COPY, capture->copies, i);
	return export_image(file->path, file->format, EXPORT_DIRECT, socket, report) < 0
		       ? NULL
		       : export_open(socket, "", NULL, report);
}

static void __attribute__((noreturn))
become_server(const struct view *view, size_t i, const char *at, struct shared *shared)
{
	const struct capture *capture = view->capture;
	struct report report = REPORT_NULL;
	struct scan scan = {.tracker = &capture->tracker[i],
			    .socket = capture->socket,
			    .figures = &shared->figures,
			    .corrections = view->corrections,
			    .folder = capture->source->facts.folder};
	const int lock = open(xasprintf("%s/" BACKUP_DAEMON, capture->copies), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
	if (lock < 0 || lock_range(lock, LOCK_EXCLUSIVE, (off_t)i, 1) < 0)
		report_error(&report, NULL, BACKUP_DAEMON " cannot be locked: %s", strerror(errno));
	else
		scan.disk = open_disk(capture, i, &report);
	if (scan.disk && scan_disk(&scan, &report) == 0)
		serve_disk(&(struct served_disk){export_bytes(scan.disk), scan.table, read_disk, &scan, &shared->ready,
						 complete_folder, leave_folder},
			   at, &report);
	text_fit(shared->why, sizeof shared->why, "%s", report.count ? report.messages[0].text : "");
	_exit(1);
}

/* --- in the backup's ------------------------------------------------------------------------ */

/* NULL: it shows the disk. Else the reason. */
static const char *await_server(struct capture *capture, const char *name, pid_t server, const struct shared *shared)
{
	uint64_t at = 0;
	for (double moved = clock_now(), said = moved; !shared->ready; clock_pause(0.1)) {
		if (child_poll(server) != CHILD_RUNNING)
			return *shared->why ? shared->why : "its reader has ended";
		if (restic_is_cancelled() || !capture_keep_room(capture))
			return "interrupted";
		if (at != shared->figures.at)
			moved = clock_now();
		else if (clock_now() - moved > TIMEOUT)
			return "QEMU does not answer";
		at = shared->figures.at;
		if (at && clock_now() - said > NEWS) {
			printf("%s: looking for changes in %s, %d%%\n", capture->source->facts.guest, name,
			       (int)(100 * at / chunks_in(shared->figures.bytes)));
			fflush(stdout);
			said = clock_now();
		}
	}
	return NULL;
}

/* A job that has ended shows newer data, too, and so does the file of a guest that was started. */
static void warn_of_missed(const struct capture *capture, const char *name, const struct shared *shared)
{
	const char *guest = capture->source->facts.guest;
	if (!shared->figures.missed || !capture_is_valid(capture) || backup_source_changed(capture->source))
		return;
	char *text = xasprintf(
		"%s of %s has changed without the guest writing to it, so its last backups may differ from it; "
		"this one reads the whole disk. The disks of a mirror may differ harmlessly where a guest swaps. "
		"Otherwise check the node's disks, and what else writes to that file",
		name, guest);
	printf("%s\n", text);
	backup_alarm(text);
	free(text);
}

int view_disk(struct view *view, size_t file, const char *at, struct report *report)
{
	const struct backup_source *source = view->capture->source;
	const char *name = source->facts.file[file].name;
	struct shared *shared = mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	if (shared == MAP_FAILED)
		return report_error(report, name, "%s", strerror(errno));
	tracker_export(&view->capture->tracker[file], source);
	fflush(stdout);
	const pid_t server = child_start(SIGKILL);
	if (server == 0)
		become_server(view, file, at, shared);
	const char *why = server < 0 ? strerror(errno) : await_server(view->capture, name, server, shared);
	if (why)
		report_error(report, source->facts.guest, "%s cannot be read: %s", name, why);
	else
		warn_of_missed(view->capture, name, shared);
	view->data += shared->figures.data;
	view->random += shared->figures.random;
	view->holes += shared->figures.bytes - shared->figures.data;
	struct shared **last = &view->disks;
	while (*last)
		last = &(*last)->next;
	shared->name = name;
	*last = shared;
	return why ? -1 : 0;
}

uint64_t view_bytes_read(const struct view *view)
{
	uint64_t bytes = 0;
	for (const struct shared *disk = view->disks; disk; disk = disk->next)
		bytes += disk->figures.read;
	return bytes;
}

void view_print_read(const struct view *view)
{
	for (const struct shared *disk = view->disks; disk; disk = disk->next)
		printf("%s: %s: looked for changes in %s of %s\n", view->capture->source->facts.guest, disk->name,
		       size_text(disk->figures.read).s, size_text(disk->figures.bytes).s);
}
