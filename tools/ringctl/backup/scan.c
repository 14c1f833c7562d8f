/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scan.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/read_file.h"
#include "sys/publish.h"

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
	const size_t length = piece_length(s->table->bytes, i);
	if (export_read(s->disk, bytes, length, i * PIECE, report) < 0)
		return -1;
	*print = fingerprint_of(&s->key, bytes, length);
	s->figures->read += length;
	return 0;
}

/* wanted NULL: all of them. */
static int take_prints(struct scan *s, const bool *wanted, struct report *report)
{
	const size_t count = pieces_in(s->table->bytes);
	bool *data = xcalloc(count + 1, sizeof *data);
	void *bytes = xmalloc(PIECE);
	int result = 0;
	for (size_t i = 0, known = 0; i < count && result == 0; s->figures->at = ++i) {
		if (wanted && !wanted[i])
			continue;
		if (i >= known) {
			for (known = i; known < count && known < i + PIECES_IN_FOLDER && (!wanted || wanted[known]);)
				known++;
			result = find_data(s, data, i, known, report);
		}
		s->table->print[i] = (struct fingerprint){{0}};
		if (result == 0 && data[i])
			result = take_print(s, i, bytes, &s->table->print[i], report);
	}
	free(bytes);
	free(data);
	return result;
}

static bool find_dirty(const struct scan *s, bool *dirty)
{
	if (!*s->witness->node)
		return true;
	struct report ignored = REPORT_NULL;
	struct exported *bitmap = export_open(s->socket, s->witness->last, s->witness->last, &ignored);
	bool known = bitmap && export_bytes(bitmap) == s->table->bytes &&
		     export_mark(bitmap, dirty, 0, pieces_in(s->table->bytes), &ignored) == 0;
	export_close(bitmap);
	report_free(&ignored);
	return known;
}

/* 0; 1: the old table is of no use; -1: failed. */
static int update(struct scan *s, const struct pieces *old, int64_t age, struct report *report)
{
	const size_t count = pieces_in(old->bytes), checks = pieces_to_check(count, age);
	bool *dirty = xcalloc(2 * count + 1, sizeof *dirty), *wanted = dirty + count;
	int result = find_dirty(s, dirty) ? 0 : 1;
	memcpy(s->table->print, old->print, count * sizeof *old->print);
	memcpy(wanted, dirty, count * sizeof *dirty);
	for (size_t i = 0; i < checks; i++)
		wanted[(old->turn + i) % count] = true;
	s->table->turn = old->turn + checks;
	if (result == 0)
		result = take_prints(s, wanted, report);
	for (size_t i = 0; i < count && result == 0; i++)
		if (!dirty[i] && !fingerprint_equal(old->print[i], s->table->print[i]))
			result = s->figures->missed = true;
	free(dirty);
	return result;
}

/* The table holds even if the backup fails later: whatever has changed since the cut, the next witness has seen. */
int scan_disk(struct scan *s, struct report *report)
{
	const char *path = s->witness->table, *password = getenv("RESTIC_PASSWORD");
	const uint64_t bytes = s->figures->bytes = export_bytes(s->disk);
	struct stat st;
	size_t length = 0;
	if (!password)
		return report_error(report, NULL, "the repository has no RESTIC_PASSWORD");
	fingerprint_key(&s->key, password);
	s->table = xcalloc(1, pieces_size(bytes));
	s->table->bytes = bytes;
	s->table->key = fingerprint_of(&s->key, "table 1", 7);
	memcpy(s->table->witness, s->witness->next, sizeof s->table->witness);

	struct pieces *old = (void *)read_file(path, &length, pieces_size(bytes));
	int result = pieces_still_hold(old, length, s->table, s->witness->last) && stat(path, &st) == 0
			     ? update(s, old, time(NULL) - st.st_mtime, report)
			     : 1;
	free(old);
	if (result > 0) {
		unlink(path);
		result = take_prints(s, NULL, report);
	}
	for (size_t i = 0; i < pieces_in(bytes); i++)
		s->figures->data += fingerprint_is_hole(s->table->print[i]) ? 0 : piece_length(bytes, i);
	return result < 0 ? -1 : publish_with_folders(path, s->table, pieces_size(bytes), 0600, report);
}

int scan_piece(struct scan *s, size_t index, void *bytes, struct report *report)
{
	struct fingerprint print;
	if (take_print(s, index, bytes, &print, report) < 0)
		return -1;
	if (fingerprint_equal(print, s->table->print[index]))
		return 0;
	unlink(s->witness->table);
	return report_error(report, NULL, "piece %zu has changed unnoticed; the next backup reads the whole disk",
			    index);
}
