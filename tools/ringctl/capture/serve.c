/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "serve.h"

#define FUSE_USE_VERSION 31
#include <dlfcn.h>
#include <errno.h>
#include <fuse3/fuse.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/text.h"

static const struct served_disk *shown;
static char facts[2][32]; /* the names of the two empty files */

static void name_facts(void)
{
	size_t count = 0;
	for (size_t i = 0; shown->table && i < chunks_in(shown->bytes); i++)
		count += !fingerprint_is_hole(shown->table->print[i]);
	snprintf(facts[0], sizeof facts[0], CHUNKS_BYTES "%llu", (unsigned long long)shown->bytes);
	snprintf(facts[1], sizeof facts[1], CHUNKS_COUNT "%zu", count);
}

/* The chunk of a path such as "/00003/00000770.FINGERPRINT". */
static bool find_chunk(const char *path, size_t *index)
{
	char name[CHUNK_NAME_TEXT];
	const char *last = strrchr(path, '/') + 1;
	*index = strtoull(last, NULL, 10);
	return shown->table && *index < chunks_in(shown->bytes) &&
	       strcmp(last, chunk_name(*index, shown->table->print[*index], name)) == 0;
}

/* Times and inode numbers are the same in every backup, or restic would read the chunks again. */
static int get_attributes(const char *path, struct stat *st, struct fuse_file_info *file)
{
	size_t index;
	(void)file;
	*st = (struct stat){.st_mode = S_IFREG | 0600, .st_nlink = 1, .st_ino = 1};
	if (!shown->table)
		st->st_size = (off_t)shown->bytes;
	else if (find_chunk(path, &index))
		st->st_size = (off_t)chunk_length(shown->bytes, index);
	else if (!path[1 + strspn(path + 1, "0123456789")])
		st->st_mode = S_IFDIR | 0700;
	else if (strcmp(path + 1, facts[0]) != 0 && strcmp(path + 1, facts[1]) != 0)
		return -ENOENT;
	return 0;
}

static int list(const char *path, void *to, fuse_fill_dir_t add, off_t at, struct fuse_file_info *file,
		enum fuse_readdir_flags flags)
{
	const struct stat st = {.st_ino = 1};
	const bool top = !path[1];
	const size_t first = strtoull(path + 1, NULL, 10) * CHUNKS_IN_FOLDER, count = chunks_in(shown->bytes);
	char name[CHUNK_NAME_TEXT];
	(void)at, (void)file, (void)flags;
	if (top) /* a read may have corrected the table since restic's last run */
		name_facts();
	else if (shown->complete(shown->user, first) < 0)
		return -EIO;
	bool full = top && (add(to, facts[0], &st, 0, 0) || add(to, facts[1], &st, 0, 0));
	for (size_t i = first; i < (top ? count : MIN(count, first + CHUNKS_IN_FOLDER)) && !full; i++) {
		if (fingerprint_is_hole(shown->table->print[i]))
			continue;
		if (top) {
			snprintf(name, sizeof name, CHUNKS_FOLDER, i / CHUNKS_IN_FOLDER);
			i |= CHUNKS_IN_FOLDER - 1;
		} else {
			chunk_name(i, shown->table->print[i], name);
		}
		full = add(to, name, &st, 0, 0);
	}
	return full ? -ENOMEM : 0;
}

static int close_folder(const char *path, struct fuse_file_info *file)
{
	(void)path, (void)file;
	shown->leave(shown->user);
	return 0;
}

static char *content(const struct fuse_file_info *file)
{
	return (char *)(uintptr_t)file->fh; /* NOLINT(performance-no-int-to-ptr): libfuse keeps a number */
}

/* Nothing is read twice, so the page cache would only displace what is of use. */
static int open_file(const char *path, struct fuse_file_info *file)
{
	size_t index;
	file->direct_io = 1;
	if (!find_chunk(path, &index))
		return 0;
	file->fh = (uintptr_t)xmalloc(CHUNK);
	if (shown->read(shown->user, content(file), chunk_length(shown->bytes, index), index * CHUNK) == 0)
		return 0;
	free(content(file));
	return -EIO;
}

static int read_bytes(const char *path, char *to, size_t length, off_t at, struct fuse_file_info *file)
{
	struct stat st;
	if (get_attributes(path, &st, file) < 0 || at >= st.st_size)
		return 0;
	length = MIN(length, (size_t)(st.st_size - at));
	if (shown->table)
		memcpy(to, content(file) + at, length);
	else if (shown->read(shown->user, to, length, (uint64_t)at) < 0)
		return -EIO;
	return (int)length;
}

static int release(const char *path, struct fuse_file_info *file)
{
	(void)path;
	free(content(file));
	return 0;
}

static void *begin(struct fuse_conn_info *connection, struct fuse_config *config)
{
	(void)connection;
	config->use_ino = 1;
	if (shown->ready)
		*shown->ready = true;
	return NULL;
}

void serve_disk(const struct served_disk *disk, const char *at, struct report *report)
{
	static const struct fuse_operations operations = {.init = begin,
							  .getattr = get_attributes,
							  .readdir = list,
							  .releasedir = close_folder,
							  .open = open_file,
							  .read = read_bytes,
							  .release = release};
	char *words[] = {"ringctl", "-f", "-s", "-oro", (char *)at, NULL};
	void *library = dlopen("libfuse3.so.4", RTLD_LAZY);
	int (*loop)(int, char **, const struct fuse_operations *, size_t, void *) =
		library ? dlsym(library, "fuse_main_real") : NULL;
	shown = disk;
	name_facts();
	if (!loop)
		report_error(report, at, "%s", dlerror());
	else if (loop(5, words, &operations, sizeof operations, NULL) != 0)
		report_error(report, at, "cannot be mounted by FUSE");
	shown = NULL;
}
