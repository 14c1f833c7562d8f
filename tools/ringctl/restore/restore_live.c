/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "restore_live.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/time.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/num.h"
#include "base/read_file.h"
#include "base/text.h"
#include "plan/backup/backup_names.h"
#include "sys/os/await.h"
#include "sys/os/clock.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"
#include "sys/pacemaker/backup_attrs.h"

#define CHUNKS_MAX (1U << 26) /* 256 TiB */
#define GIVE_UP_SECONDS 120

/* --- what the backup has -------------------------------------------------------------------- */

/* A definition may name one file twice. */
void live_disks_add(struct live_disks *live, const struct backup *s, const char *file)
{
	for (size_t i = 0; i < live->count; i++)
		if (strcmp(live->disk[i].file, file) == 0)
			return;
	if (strlen(file) >= sizeof(struct fill_map){0}.file)
		return;
	live->disk = xrealloc(live->disk, (live->count + 1) * sizeof *live->disk);
	live->disk[live->count++] = (struct live_disk){
		.file = xstrdup(file), .prefix = xasprintf(BACKUP_GUESTS "%s/%s" CHUNKS_SUFFIX "/", s->guest, file)};
}

static void make_room(struct live_disk *disk, size_t prints)
{
	if (prints <= disk->prints)
		return;
	prints = MAX(prints, 2 * disk->prints);
	disk->print = xrealloc(disk->print, prints * sizeof *disk->print);
	memset(disk->print + disk->prints, 0, (prints - disk->prints) * sizeof *disk->print);
	disk->prints = prints;
}

static void list_file(struct live_disk *disk, const char *name, uint64_t bytes)
{
	struct fingerprint print;
	size_t index;
	if (starts_with(name, CHUNKS_BYTES)) {
		disk->sized = num_parse(name + strlen(CHUNKS_BYTES), 0, CHUNKS_MAX * CHUNK, &disk->bytes);
	} else if (starts_with(name, CHUNKS_COUNT)) {
		disk->counted = num_parse(name + strlen(CHUNKS_COUNT), 0, CHUNKS_MAX, &disk->count);
	} else if (chunk_name_parse(name, &index, &print) && index < CHUNKS_MAX) {
		make_room(disk, index + 1);
		disk->print[index] = print;
		disk->listed_bytes += bytes;
	}
}

void live_disks_list(struct live_disks *live, const char *path, uint64_t bytes)
{
	for (size_t i = 0; i < live->count; i++)
		if (starts_with(path, live->disk[i].prefix))
			list_file(&live->disk[i], strrchr(path, '/') + 1, bytes);
}

static void free_disk(struct live_disk *disk)
{
	free(disk->print);
	free(disk->prefix);
	free(disk->file);
}

/* A missing chunk would look like zeros. */
static bool is_whole(struct live_disk *disk, struct report *report)
{
	uint64_t count = 0, bytes = 0;
	make_room(disk, chunks_in(disk->bytes) + 1);
	for (size_t i = 0; i < chunks_in(disk->bytes); i++)
		if (!fingerprint_is_hole(disk->print[i])) {
			count++;
			bytes += chunk_length(disk->bytes, i);
		}
	if (!disk->counted || count != disk->count)
		report_error(report, disk->file, "has %llu of its %llu pieces", (unsigned long long)count,
			     (unsigned long long)disk->count);
	else if (bytes != disk->listed_bytes)
		report_error(report, disk->file, "has pieces of a wrong length");
	return disk->counted && count == disk->count && bytes == disk->listed_bytes;
}

int live_disks_check(struct live_disks *live, struct report *report)
{
	size_t kept = 0;
	bool whole = true;
	for (size_t i = 0; i < live->count; i++) {
		if (live->disk[i].sized) {
			whole &= is_whole(&live->disk[i], report);
			live->disk[kept++] = live->disk[i];
		} else {
			free_disk(&live->disk[i]);
		}
	}
	live->count = kept;
	return !whole;
}

void live_disks_free(struct live_disks *live)
{
	for (size_t i = 0; i < live->count; i++)
		free_disk(&live->disk[i]);
	free(live->disk);
	*live = (struct live_disks){0};
}

/* --- the guest's folder --------------------------------------------------------------------- */

int live_disks_create(const struct live_disks *live, const struct guest_make *make, struct report *report)
{
	int result = 0;
	for (size_t i = 0; i < live->count && result == 0; i++) {
		const struct path path = guest_make_file(make, live->disk[i].file);
		if (mknod(path.s, S_IFREG | 0600, 0) < 0 || truncate(path.s, (off_t)live->disk[i].bytes) < 0)
			result = report_error(report, path.s, "%s", strerror(errno));
	}
	return result;
}

/* A thin disk has holes within its chunks, too. The backup knows only how much the whole guest took. */
static uint64_t room_of(const struct live_disk *disk, const struct backup *s)
{
	const uint64_t data = s->bytes - s->holes;
	if (!s->allocated || s->allocated >= data)
		return disk->listed_bytes;
	return (uint64_t)((double)disk->listed_bytes * (double)s->allocated / (double)data);
}

static int write_map(const char *path, const struct live_disk *disk, const struct backup *s, bool ours,
		     struct report *report)
{
	struct timeval now;
	const size_t length = chunks_in(disk->bytes) * sizeof *disk->print;
	struct fill_map *map = xmalloc(sizeof *map + length);
	gettimeofday(&now, NULL);
	*map = (struct fill_map){.magic = FILL_MAGIC,
				 .bytes = disk->bytes,
				 .chunks = disk->count,
				 .room = room_of(disk, s),
				 .began = now.tv_sec * 1000000 + now.tv_usec,
				 .copy = s->copy,
				 .ours = ours};
	text_fit(map->snapshot, sizeof map->snapshot, "%s", s->id);
	text_fit(map->guest, sizeof map->guest, "%s", s->guest);
	text_fit(map->key, sizeof map->key, "%s", s->key);
	text_fit(map->file, sizeof map->file, "%s", disk->file);
	memcpy(map + 1, disk->print, length);
	const int result = publish_with_folders(path, map, sizeof *map + length, 0600, report);
	free(map);
	return result;
}

int live_disks_mark(const struct live_disks *live, const struct guest_make *make, const struct backup *s, bool ours,
		    struct report *report)
{
	int result = 0;
	for (size_t i = 0; i < live->count && result == 0; i++) {
		const struct path path = guest_make_file(make, live->disk[i].file);
		const struct path map = path_format("%s/" GUEST_FILLING "/%zu.map", make->folder, i + 1);
		result = publish_rename(path.s, path_format("%s" FILLING_SUFFIX, path.s).s, 0) < 0
				 ? report_error(report, path.s, "%s", strerror(errno))
				 : write_map(map.s, &live->disk[i], s, ours, report);
	}
	return result;
}

/* --- the filler ----------------------------------------------------------------------------- */

void restore_live_begin(const struct guest_site *site, int volume, const char *guest, struct report *report)
{
	struct report why = REPORT_NULL;
	char value[sizeof(struct backup_attr){0}.value];
	fill_attr_format(&(struct fill_attr){.time = time(NULL), .seconds = -1}, value);
	backup_attrs_set(guest_site_node(site), ATTR_FILLING, guest, value, &why);
	filling_start(site->root, guest_site_volume_name(site, volume), &why);
	for (size_t i = 0; i < why.count; i++)
		report_warning(report, guest, "%s; that is tried again", why.messages[i].text);
	report_free(&why);
}

/* Whoever deletes the mark decides. */
static void ask_filler(const struct guest_site *site, int volume, const char *guest, struct report *report)
{
	const struct path mark = guest_site_file(site, volume, guest, FILLING_PARTIAL);
	char outcome[400] = "";
	const int fd = open(mark.s, O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0600), error = errno;
	await_catch_signals();
	printf("%s: its unreadable pieces are tried once more\n", guest);
	fflush(stdout);
	for (struct stat st; stat(mark.s, &st) == 0 && time(NULL) - st.st_mtime < GIVE_UP_SECONDS && !await_cancelled;)
		clock_pause(0.2);
	if (fd < 0)
		report_error(report, mark.s, "%s", strerror(error));
	else if (unlink(mark.s) == 0)
		report_error(report, guest, "nothing is given up: %s",
			     await_cancelled ? "interrupted" : "ringlet-fill does not answer");
	else if (lock_fd(fd, LOCK_EXCLUSIVE, GIVE_UP_SECONDS) == 0 && read(fd, outcome, sizeof outcome - 1) > 0)
		report_error(report, guest, "%s", outcome);
	else
		report_error(report, guest, "may go on with zeros; the events say what was given up");
	fd_close(fd);
}

void restore_live_give_up(const struct guest_site *site, int volume, const char *guest, struct report *report)
{
	struct backup_attrs attrs;
	const int asked = backup_attrs_query(&attrs, &site->self.profile, report);
	const struct fill_attr note = backup_attrs_filling(&attrs, guest);
	backup_attrs_free(&attrs);
	if (asked < 0)
		return;
	if (!note.unreadable || !guest_is_filling(site->root, guest_site_volume_name(site, volume), guest))
		report_error(report, guest, "nothing is given up: no live restore has found its backup damaged");
	else
		ask_filler(site, volume, guest, report);
}
