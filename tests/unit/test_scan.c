/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A disk of one piece on a mirror whose two disks differ, and answer in turn. */
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "unit.h"
#include "ringctl/capture/scan.h"

#define BYTES 512

static const char *mirror = "ab";
static unsigned reads;

struct nbd_export *export_open(const char *socket, const char *name, const char *bitmap, struct report *report)
{
	(void)socket, (void)name, (void)bitmap, (void)report;
	return NULL;
}

void export_close(struct nbd_export *e)
{
	(void)e;
}

uint64_t export_bytes(const struct nbd_export *e)
{
	(void)e;
	return BYTES;
}

int export_read(struct nbd_export *e, void *bytes, size_t length, uint64_t at, struct report *report)
{
	(void)e, (void)at, (void)report;
	memset(bytes, mirror[reads++ % 2], length);
	return 0;
}

int export_mark(struct nbd_export *e, bool *mark, size_t first, size_t end, struct report *report)
{
	(void)e, (void)report;
	memset(mark + first, true, end - first);
	return 0;
}

/* True: it has raised the alarm of a change without a write. lost: the kernel has taken its memory back. */
static bool back_up(const struct tracker *tracker, bool lost)
{
	struct scan_progress figures = {0};
	struct scan_corrections corrections = {0};
	struct scan scan = {.tracker = tracker, .figures = &figures, .corrections = &corrections, .folder = "/tmp"};
	struct report report = REPORT_NULL;
	char bytes[BYTES];
	assert_int_equal(scan_disk(&scan, &report), 0);
	assert_int_equal(scan_folder(&scan, 0, &report), 0);
	if (lost)
		assert_int_equal(madvise(scan.held, CHUNK, MADV_DONTNEED), 0);
	const bool again = lost || !scan.held;
	for (int run = 0; run < 3; run++) {
		assert_int_equal(scan_chunk(&scan, 0, bytes, &report), again && run == 0);
		assert_true(fingerprint_equal(fingerprint_of(&scan.key, bytes, BYTES), scan.table->print[0]));
	}
	assert_int_equal(corrections.chunks, again);
	close(scan.corrected_fd);
	free(scan.table);
	free(scan.state);
	return figures.missed;
}

static void either_disk_will_do(void **state)
{
	struct tracker tracker = {.table = "/tmp/ringlet-table-XXXXXX", .previous = "same", .next = "same"};
	(void)state;
	setenv("RESTIC_PASSWORD", "secret", 1);
	close(mkstemp(tracker.table));
	assert_false(back_up(&tracker, true));
	assert_false(back_up(&tracker, false));
	mirror = "cd";
	assert_true(back_up(&tracker, false));
	unlink(tracker.table);
}

static void new_data_are_read_once(void **state)
{
	struct tracker tracker = {.table = "/tmp/ringlet-table-XXXXXX"};
	(void)state;
	setenv("RESTIC_PASSWORD", "secret", 1);
	close(mkstemp(tracker.table));
	reads = 0;
	back_up(&tracker, false);
	assert_int_equal(reads, 1);
	unlink(tracker.table);
}

static void the_table_need_not_be_saved(void **state)
{
	(void)state;
	setenv("RESTIC_PASSWORD", "secret", 1);
	assert_false(back_up(&(struct tracker){.table = "/dev/null/table", .next = "next"}, false));
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(either_disk_will_do),
					   cmocka_unit_test(new_data_are_read_once),
					   cmocka_unit_test(the_table_need_not_be_saved)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
