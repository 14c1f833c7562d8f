/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scan.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/param.h>
#include <sys/statvfs.h>
#include <time.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/read_file.h"
#include "sys/os/publish.h"

#define REREADS 8	     /* that may reach the other disk of a mirror */
#define SAMPLES 256	     /* of a disk that is read whole */
#define SAMPLED_MIN 32	     /* chunks */
#define MEMORY_MIN (1 << 20) /* KiB that held chunks leave available */
#define ROOM_MIN (256 << 20) /* bytes that corrected chunks leave free */

enum { CHUNK_ASSUMED, CHUNK_UNREAD, CHUNK_SCANNED, CHUNK_HELD, CHUNK_CORRECTED };

/*
 * A guest's discard can overtake the question for holes, which QEMU answers from the scratch file first and from the
 * disk then. By the second question the old data is in the scratch file.
 */
static int find_data(struct scan *s, bool *data, size_t first, size_t end, struct report *report)
{
	int result = export_mark(s->disk, data, first, end, report);
	return result == 0 && memchr(data + first, false, end - first) ? export_mark(s->disk, data, first, end, report)
								       : result;
}

static int take_print(struct scan *s, size_t i, void *bytes, struct fingerprint *print, struct report *report)
{
	const size_t length = chunk_length(s->table->bytes, i);
	if (export_read(s->disk, bytes, length, i * CHUNK, report) < 0)
		return -1;
	*print = fingerprint_of(&s->key, bytes, length);
	return 0;
}

static int look_at(struct scan *s, size_t i, void *bytes, struct report *report)
{
	if (take_print(s, i, bytes, &s->table->print[i], report) < 0)
		return -1;
	s->figures->read += chunk_length(s->table->bytes, i);
	s->state[i] = CHUNK_SCANNED;
	return 0;
}

/* Finds the holes among the wanted chunks, and marks the others as unread. wanted NULL: all of them. */
static int find_unread(struct scan *s, const bool *wanted, struct report *report)
{
	const size_t count = chunks_in(s->table->bytes);
	bool *data = xcalloc(count + 1, sizeof *data);
	int result = 0;
	for (size_t i = 0, known = 0; i < count && result == 0; s->figures->at = ++i) {
		if (wanted && !wanted[i])
			continue;
		if (i >= known) {
			for (known = i; known < count && known < i + CHUNKS_IN_FOLDER && (!wanted || wanted[known]);)
				known++;
			result = find_data(s, data, i, known, report);
		}
		s->state[i] = data[i] ? CHUNK_UNREAD : CHUNK_SCANNED;
		s->table->print[i] = (struct fingerprint){{data[i]}};
	}
	free(data);
	return result;
}

static bool find_dirty(const struct scan *s, bool *dirty)
{
	const struct changes *earlier = s->tracker->changes;
	if (earlier && earlier->bytes != s->table->bytes)
		return false;
	for (size_t i = 0; earlier && i < chunks_in(earlier->bytes); i++)
		dirty[i] = changes_have(earlier, i);
	if (!*s->tracker->node)
		return true;
	struct nbd_export *bitmap = earlier ? export_open(s->socket, s->tracker->next, earlier->present.s, NULL) : NULL;
	bool known = bitmap && export_bytes(bitmap) == s->table->bytes &&
		     export_mark(bitmap, dirty, 0, chunks_in(s->table->bytes), NULL) == 0;
	export_close(bitmap);
	return known;
}

/* Checks a chunk that the tracker calls unchanged. 0: it is, on one mirror disk at least; 1: not; -1: failed. */
static int compare(struct scan *s, size_t i, struct fingerprint old, void *bytes, struct report *report)
{
	s->figures->at = i + 1;
	for (int reads = 0; s->state[i] == CHUNK_UNREAD || !fingerprint_equal(old, s->table->print[i]); reads++) {
		s->figures->missed = reads > REREADS;
		if (s->figures->missed)
			return 1;
		if (look_at(s, i, bytes, report) < 0)
			return -1;
	}
	return 0;
}

/* 0; 1: the old table is of no use; -1: failed. */
static int update(struct scan *s, const struct chunk_table *old, int64_t age, struct report *report)
{
	const size_t count = chunks_in(old->bytes), checks = chunks_to_check(count, age);
	bool *dirty = xcalloc(2 * count + 1, sizeof *dirty), *wanted = dirty + count;
	void *bytes = xmalloc(CHUNK);
	int result = find_dirty(s, dirty) ? 0 : 1;
	memcpy(s->table->print, old->print, count * sizeof *old->print);
	memcpy(wanted, dirty, count * sizeof *dirty);
	for (size_t i = 0; i < checks; i++)
		wanted[(old->turn + i) % count] = true;
	s->table->turn = old->turn + checks;
	if (result == 0)
		result = find_unread(s, wanted, report);
	for (size_t i = 0; i < count && result == 0; i++)
		if (!dirty[i])
			result = compare(s, i, old->print[i], bytes, report);
	free(bytes);
	free(dirty);
	return result;
}

/* The samples are spread evenly over the unread chunks, at changing places within them. */
static int estimate_random(struct scan *s, struct report *report)
{
	uint8_t bytes[SAMPLE];
	uint64_t taken = 0, random = 0, passed = 0;
	for (size_t i = 0; i < s->table->bytes / CHUNK; i++)
		for (passed += s->state[i] == CHUNK_UNREAD; taken * s->unread < passed * SAMPLES; taken++) {
			const uint64_t at = i * CHUNK + taken * 633 % (CHUNK / SAMPLE) * SAMPLE;
			if (export_read(s->disk, bytes, SAMPLE, at, report) < 0)
				return -1;
			random += sample_is_random(bytes);
		}
	s->figures->random = taken ? s->figures->data / taken * random : 0;
	return 0;
}

/*
 * The table holds even if the backup fails later: whatever has changed since the capture, the next tracker has seen.
 * If the volume is full, the last table stays with its tracker, and the next backup only reads more.
 */
static void save_if_complete(const struct scan *s)
{
	if (!s->unread && !s->distrusted)
		publish_with_folders(s->tracker->table, s->table, chunk_table_size(s->table->bytes), 0600, NULL);
}

int scan_disk(struct scan *s, struct report *report)
{
	const char *path = s->tracker->table, *password = getenv("RESTIC_PASSWORD");
	const uint64_t bytes = s->figures->bytes = export_bytes(s->disk);
	struct stat st;
	size_t length = 0;
	if (!password)
		return report_error(report, NULL, "the repository has no RESTIC_PASSWORD");
	fingerprint_key(&s->key, password);
	s->table = xcalloc(1, chunk_table_size(bytes));
	s->state = xcalloc(chunks_in(bytes) + 1, sizeof *s->state);
	s->corrected_fd = -1;
	s->table->bytes = bytes;
	s->table->key = fingerprint_of(&s->key, "table 1", 7);
	memcpy(s->table->tracker, s->tracker->next, sizeof s->table->tracker);

	struct chunk_table *old = (void *)read_file(path, &length, chunk_table_size(bytes));
	int result = chunk_table_is_valid(old, length, s->table, s->tracker->previous) && stat(path, &st) == 0
			     ? update(s, old, time(NULL) - st.st_mtime, report)
			     : 1;
	free(old);
	const bool whole = result > 0;
	if (whole) {
		unlink(path);
		result = find_unread(s, NULL, report);
	}
	for (size_t i = 0; i < chunks_in(bytes); i++) {
		s->figures->data += fingerprint_is_hole(s->table->print[i]) ? 0 : chunk_length(bytes, i);
		s->unread += s->state[i] == CHUNK_UNREAD;
	}
	if (result == 0 && whole && s->unread >= SAMPLED_MIN)
		result = estimate_random(s, report);
	if (result < 0)
		return -1;
	save_if_complete(s);
	return 0;
}

static char *place_of(const struct scan *s, size_t index)
{
	return s->held + index % CHUNKS_IN_FOLDER * CHUNK;
}

static size_t held_bytes(const struct scan *s)
{
	return MIN(CHUNKS_IN_FOLDER, chunks_in(s->table->bytes)) * CHUNK;
}

/* The kernel can then take any page back, and leaves zeros. It would do so even for its cache, so not before. */
void scan_let_go(const struct scan *s)
{
	if (s->held)
		madvise(s->held, held_bytes(s), MADV_FREE);
}

/* A folder has a gibibyte, which the guests may need, as after a failover. */
static void spare_memory(const struct scan *s)
{
	char *text = read_file_at(8192, "/proc/meminfo");
	const char *field = text ? strstr(text, "MemAvailable:") : NULL;
	if (!field || strtoull(strchr(field, ':') + 1, NULL, 10) < MEMORY_MIN)
		scan_let_go(s);
	free(text);
}

static int hold(struct scan *s, size_t index, struct report *report)
{
	if (!s->held) {
		const size_t room = held_bytes(s);
		void *memory =
			mmap(NULL, room, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
		if (memory == MAP_FAILED)
			return report_error(report, s->folder, "%s", strerror(errno));
		madvise(memory, room, MADV_HUGEPAGE);
		s->held = memory;
	}
	if (look_at(s, index, place_of(s, index), report) < 0)
		return -1;
	spare_memory(s);
	s->state[index] = CHUNK_HELD;
	if (fingerprint_is_hole(s->table->print[index]))
		s->corrections->emptied += chunk_length(s->table->bytes, index);
	s->unread--;
	save_if_complete(s);
	return 0;
}

int scan_folder(struct scan *s, size_t first, struct report *report)
{
	for (size_t i = first; i < MIN(first + CHUNKS_IN_FOLDER, chunks_in(s->table->bytes)); i++)
		if (s->state[i] == CHUNK_UNREAD && hold(s, i, report) < 0)
			return -1;
	return 0;
}

/* A guest's swap can have hundreds of such chunks, which is too much for the node's memory. */
static int keep(struct scan *s, size_t index, const void *bytes, struct report *report)
{
	const size_t length = chunk_length(s->table->bytes, index);
	struct statvfs fs;
	errno = ENOSPC;
	if (s->corrected_fd < 0)
		s->corrected_fd = open(s->folder, O_TMPFILE | O_RDWR | O_CLOEXEC, 0600);
	if (s->corrected_fd < 0 || fstatvfs(s->corrected_fd, &fs) < 0 ||
	    (uint64_t)fs.f_bavail * fs.f_frsize < ROOM_MIN ||
	    pwrite(s->corrected_fd, bytes, length, (off_t)(index * CHUNK)) != (ssize_t)length)
		return report_error(report, s->folder,
				    "piece %zu reads differently each time, and cannot be set aside: %s", index,
				    strerror(errno));
	s->state[index] = CHUNK_CORRECTED;
	return 0;
}

/* If this backup had only assumed the fingerprint, others may be wrong too, and the next one reads the whole disk. */
static void correct(struct scan *s, size_t index, struct fingerprint print)
{
	s->table->print[index] = print;
	s->distrusted |= s->state[index] == CHUNK_ASSUMED;
	if (s->unread && !s->distrusted)
		return;
	const int saved = s->distrusted ? -1 : open(s->tracker->table, O_WRONLY | O_CLOEXEC);
	if (saved < 0 || pwrite(saved, &print, sizeof print,
				(off_t)(offsetof(struct chunk_table, print) + index * sizeof print)) != sizeof print)
		unlink(s->tracker->table);
	fd_close(saved);
}

int scan_chunk(struct scan *s, size_t index, void *bytes, struct report *report)
{
	const size_t length = chunk_length(s->table->bytes, index);
	struct fingerprint print;
	if (s->state[index] == CHUNK_CORRECTED)
		return fd_read_all(s->corrected_fd, bytes, length, (off_t)(index * CHUNK)) == (ssize_t)length
			       ? 0
			       : report_error(report, s->folder, "%s", strerror(errno));
	spare_memory(s);
	if (s->state[index] == CHUNK_HELD &&
	    fingerprint_equal(fingerprint_of(&s->key, memcpy(bytes, place_of(s, index), length), length),
			      s->table->print[index]))
		return 0;
	if (take_print(s, index, bytes, &print, report) < 0)
		return -1;
	if (fingerprint_equal(print, s->table->print[index]))
		return 0;
	correct(s, index, print);
	if (keep(s, index, bytes, report) < 0)
		return -1;
	s->corrections->emptied += fingerprint_is_hole(print) ? length : 0;
	s->corrections->chunks++;
	return 1;
}
