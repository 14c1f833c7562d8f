/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "changes.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>

#include "base/fd.h"
#include "base/text.h"
#include "plan/backup/backup_names.h"
#include "sys/os/publish.h"

#define CHANGES "%s.changes" /* the table's path */

struct tracker_name changes_new_bitmap(void)
{
	struct tracker_name name = {""};
	unsigned long long bits;
	if (getrandom(&bits, sizeof bits, 0) == sizeof bits)
		snprintf(name.s, sizeof name.s, BITMAP_PREFIX "%016llx", bits);
	return name;
}

struct json_object *changes_bitmap_on(const char *node, const char *name)
{
	struct json_object *bitmap = json_object_new_object();
	json_put_string(bitmap, "node", node);
	json_put_string(bitmap, "name", name);
	return bitmap;
}

/* Nobody can set a ctime. The mtime tells of a write in the same tick of the clock as libvirt's last chown. */
struct tracker_name changes_stamp(const struct stat *disk)
{
	struct tracker_name name = {""};
	text_fit(name.s, sizeof name.s, "%lld.%09ld-%lld.%09ld", (long long)disk->st_ctime, disk->st_ctim.tv_nsec,
		 (long long)disk->st_mtime, disk->st_mtim.tv_nsec);
	return name;
}

struct path changes_table(const char *root, const char *volume, const struct stat *disk)
{
	return path_format("%s" BACKUP_TABLES "/%llu", root, volume, (unsigned long long)disk->st_ino);
}

size_t changes_size(uint64_t bytes)
{
	return sizeof(struct changes) + (chunks_in(bytes) + 7) / 8;
}

static bool read_head(struct chunk_table *head, const char *path)
{
	struct stat st;
	const int fd = open(path, O_RDONLY | O_CLOEXEC);
	const bool whole = fd >= 0 && fd_read_all(fd, head, sizeof *head, 0) == sizeof *head && fstat(fd, &st) == 0 &&
			   (size_t)st.st_size == chunk_table_size(head->bytes);
	fd_close(fd);
	return whole && *head->tracker && memchr(head->tracker, '\0', sizeof head->tracker);
}

/* A file that belongs to an earlier table does not count. The table's own tracker is then the present one. */
struct changes *changes_read(const char *root, const char *volume, const struct stat *disk)
{
	const struct path table = changes_table(root, volume, disk);
	struct chunk_table head;
	size_t length = 0;
	if (!read_head(&head, table.s))
		return NULL;
	const size_t size = changes_size(head.bytes);
	struct changes *changes = (void *)read_file(path_format(CHANGES, table.s).s, &length, size);
	if (changes && length == size && changes->bytes == head.bytes &&
	    strncmp(changes->first.s, head.tracker, sizeof head.tracker) == 0 &&
	    memchr(changes->present.s, '\0', sizeof changes->present.s))
		return changes;
	free(changes);
	changes = xcalloc(1, size);
	memcpy(changes->first.s, head.tracker, sizeof head.tracker);
	changes->present = changes->first;
	changes->bytes = head.bytes;
	return changes;
}

int changes_write(const char *root, const char *volume, const struct stat *disk, const struct changes *changes)
{
	return publish(path_format(CHANGES, changes_table(root, volume, disk).s).s, changes,
		       changes_size(changes->bytes), 0600, NULL);
}
