/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "store.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/json.h"
#include "base/read_file.h"
#include "sys/log/event_log.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"

#define DAY (24 * 3600)
#define REPEATS_PER_DAY 12 /* further events of the same kind, code, subject, person and state count as repeats */

/* --- reading -------------------------------------------------------------------------------- */

static struct path path_of(const struct event_store *store, const struct segment *segment)
{
	char name[SEGMENT_NAME];
	return path_format("%s" EVENT_STORE "/%s", store->root, segment_name(segment, name));
}

struct segments event_store_list(const struct event_store *store)
{
	struct segments all = {0};
	DIR *folder = opendir(path_format("%s" EVENT_STORE, store->root).s);
	for (const struct dirent *entry; folder && (entry = readdir(folder));) {
		struct segment segment;
		struct stat st;
		if (fstatat(dirfd(folder), entry->d_name, &st, 0) == 0 && st.st_size > 0 &&
		    segment_parse(&segment, entry->d_name, (uint64_t)st.st_size))
			segments_add(&all, &segment);
	}
	if (folder)
		closedir(folder);
	segments_sort(&all);
	return all;
}

char *event_store_read(const struct event_store *store, const struct segment *segment, size_t *length)
{
	return read_file(path_of(store, segment).s, length, 16 * (size_t)SEGMENT_BYTES);
}

FILE *event_store_open(const struct event_store *store, const struct segment *segment)
{
	return fopen(path_of(store, segment).s, "re");
}

int64_t event_line_time(const char *line)
{
	static const char start[] = "{\"time\":";
	return starts_with(line, start) ? strtoll(line + strlen(start), NULL, 10) : 0;
}

/* --- writing -------------------------------------------------------------------------------- */

/* Returns the locked folder; negative: see errno. */
static int lock_store(const struct event_store *store)
{
	const struct path path = path_format("%s" EVENT_STORE, store->root);
	if (mkdir(path.s, 0700) == 0)
		sync_folder_of(path.s);
	return lock_take(path.s, LOCK_EXISTING, INFINITY, NULL);
}

static int unlock_store(const struct event_store *store, int folder, int result)
{
	const int why = errno;
	struct segments all = event_store_list(store);
	char name[SEGMENT_NAME];
	for (struct segment dropped; segments_drop(&all, &dropped);)
		unlinkat(folder, segment_name(&dropped, name), 0);
	segments_free(&all);
	close(folder);
	errno = why;
	return result;
}

static int write_at(int folder, const struct segment *segment, uint64_t offset, const char *bytes, size_t length)
{
	char name[SEGMENT_NAME];
	const int fd = openat(folder, segment_name(segment, name), O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
	if (fd < 0)
		return -1;
	const bool failed = fd_write_all(fd, bytes, length, (off_t)offset) < 0 || fdatasync(fd) < 0 ||
			    (offset == 0 && fsync(folder) < 0);
	return close(fd) < 0 || failed ? -1 : 0;
}

int event_store_copy(const struct event_store *store, const struct segment *segment, uint64_t offset, const char *bytes,
		     size_t length)
{
	char name[SEGMENT_NAME];
	struct stat st;
	const int folder = lock_store(store);
	if (folder < 0)
		return -1;
	const uint64_t size = fstatat(folder, segment_name(segment, name), &st, 0) == 0 ? (uint64_t)st.st_size : 0;
	const bool fits = offset <= size && size - offset < length;
	return unlock_store(store, folder,
			    fits ? write_at(folder, segment, size, bytes + (size - offset), length - (size - offset))
				 : 0);
}

/* A reinstalled node gets its old segments back, and must not add to them: some node may have a longer copy. */
static int find_writer(const struct event_store *store, unsigned *writer)
{
	const struct path path = path_format("%s" EVENT_STORE "/writer", store->root);
	char text[16];
	int result = 0;
	if (!(*writer = (unsigned)read_number("%s", path.s))) {
		result = getrandom(writer, sizeof *writer, 0) < 0 ? -1 : 0;
		snprintf(text, sizeof text, "%u\n", *writer |= 1);
		result |= publish(path.s, text, strlen(text), 0600, NULL);
	}
	return result;
}

/* The segment that this node adds to. Its first segment.size bytes are on the disk. */
struct tail {
	struct segment segment;
	struct text content;
	bool loaded;
};

struct appender {
	const struct event_store *store;
	int folder;
	unsigned writer;
	struct tail tail[STREAMS];
};

static struct tail *tail_of(struct appender *a, enum stream stream)
{
	struct tail *tail = &a->tail[stream];
	if (tail->loaded)
		return tail;
	struct segments all = event_store_list(a->store);
	size_t length = 0;
	tail->segment = segments_current(&all, stream, (unsigned)a->store->self->node, a->writer, time(NULL));
	segments_free(&all);
	char *bytes = tail->segment.size ? event_store_read(a->store, &tail->segment, &length) : xstrdup("");
	if (!bytes)
		return NULL;
	text_add_bytes(&tail->content, bytes, length);
	if (length && bytes[length - 1] != '\n') /* torn */
		text_add(&tail->content, "\n");
	tail->loaded = true;
	free(bytes);
	return tail;
}

static int write_tail(const struct appender *a, struct tail *tail)
{
	const uint64_t size = tail->segment.size;
	const int result =
		tail->loaded && tail->content.length > size
			? write_at(a->folder, &tail->segment, size, tail->content.s + size, tail->content.length - size)
			: 0;
	text_free(&tail->content);
	tail->loaded = false;
	return result;
}

static bool is_repeat(const struct text *earlier, const char *line)
{
	const char *key = strchr(line, ','), *key_end = strstr(line, ",\"uptime_us\":");
	const int64_t time = event_line_time(line);
	int count = 0;
	if (!key || !key_end || !earlier->length)
		return false;
	for (const char *at = earlier->s, *end = at + earlier->length;
	     (at = memmem(at, (size_t)(end - at), key, (size_t)(key_end - key) + strlen(",\"up"))); at++) {
		const char *newline = memrchr(earlier->s, '\n', (size_t)(at - earlier->s));
		const int64_t then = event_line_time(newline ? newline + 1 : earlier->s);
		count += fabs((double)then - (double)time) < DAY;
	}
	return count >= REPEATS_PER_DAY;
}

static int add_line(struct appender *a, const char *line)
{
	struct json_object *json = json_tokener_parse(line);
	const bool valid = *json_string(json, "kind");
	const enum stream stream = stream_of(json_string(json, "kind"));
	json_object_put(json);
	if (!valid)
		return 0;
	struct tail *tail = tail_of(a, stream);
	if (tail && stream != STREAM_BACKUPS && is_repeat(&tail->content, line))
		tail = tail_of(a, STREAM_REPEATS);
	if (!tail)
		return -1;
	text_add(&tail->content, "%s\n", line);
	return tail->content.length >= SEGMENT_BYTES ? write_tail(a, tail) : 0;
}

int event_store_add(const struct event_store *store, const char *lines)
{
	struct appender a = {store, .folder = lock_store(store)};
	if (a.folder < 0)
		return -1;
	char *copy = xstrdup(lines), *rest = copy;
	int result = find_writer(store, &a.writer);
	while (rest && result == 0)
		result = add_line(&a, strsep(&rest, "\n"));
	for (int stream = 0; stream < STREAMS; stream++)
		result |= write_tail(&a, &a.tail[stream]);
	free(copy);
	return unlock_store(store, a.folder, result);
}

/* --- the spool ------------------------------------------------------------------------------ */

void spool_read(struct spooled *spooled, const struct event_store *store)
{
	const char *node = self_name(store->self);
	glob_t found = {0};
	*spooled = (struct spooled){0};
	path_glob(&found, 0, "%s" EVENT_SPOOL "/*", store->root);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		char *line = read_file(found.gl_pathv[i], NULL, 64 << 10);
		if (line && ends_with(line, "}\n"))
			text_add(&spooled->lines, "%.*s,\"node\":\"%s\"}\n", (int)strlen(line) - 2, line, node);
		argv_add(&spooled->paths, "%s", found.gl_pathv[i]);
		free(line);
	}
	globfree(&found);
}

void spool_end(struct spooled *spooled, bool done)
{
	for (size_t i = 0; done && i < spooled->paths.count; i++)
		remove(spooled->paths.word[i]);
	argv_free(&spooled->paths);
	text_free(&spooled->lines);
}

/* --- notes ---------------------------------------------------------------------------------- */

void event_gap_set(const struct event_store *store, int node, const char *text)
{
	const struct path path = path_format("%s" EVENT_STATE "/node-%d", store->root, node);
	if (text)
		publish(path.s, text, strlen(text), 0600, NULL);
	else
		unlink(path.s);
}

char *event_gap_reason(const struct event_store *store, int node)
{
	return read_file_at(4096, "%s" EVENT_STATE "/node-%d", store->root, node);
}
