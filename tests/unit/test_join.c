/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The three ways from a backup's pieces to a disk: joined, read where they lie, and filled in by a live restore. */
#include <fcntl.h>
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "unit.h"
#include "base/text.h"
#include "plan/backup/backup_names.h"
#include "ringctl/restore/join.h"
#include "ringctl/restore/restore_live.h"
#include "ringctl/fill/fill_disk.h"
#include "sys/os/publish.h"

/* Two pieces have data. The last one is short, and lies in another folder. */
#define LAST CHUNKS_IN_FOLDER
#define TAIL 5000
#define BYTES (LAST * CHUNK + TAIL)
#define CHUNKS "web/disk" CHUNKS_SUFFIX "/"

static char folder[32], key_id[9], last_path[200];
static uint8_t data[CHUNK], seen[CHUNK];
static struct report report;

static void put(const char *path, const void *bytes, size_t length)
{
	assert_int_equal(publish_with_folders(path, bytes, length, 0600, &report), 0);
}

static void put_chunk(size_t index, size_t length)
{
	struct umac128_ctx key;
	char name[CHUNK_NAME_TEXT];
	fingerprint_key(&key, "word");
	snprintf(last_path, sizeof last_path, CHUNKS CHUNKS_FOLDER "/%s", index / CHUNKS_IN_FOLDER,
		 chunk_name(index, fingerprint_of(&key, data, length), name));
	put(last_path, data, length);
}

static int set_up(void **state)
{
	(void)state;
	if (!mkdtemp(strcpy(folder, "/tmp/ringlet-join-XXXXXX")) || chdir(folder) < 0)
		return -1;
	for (size_t i = 0; i < CHUNK; i++)
		data[i] = i / 4096 % 3 == 2 ? 0 : (uint8_t)(i % 251);
	fingerprint_key_id("word", key_id);
	put(CHUNKS "bytes=1073746824", "", 0);
	put(CHUNKS "count=2", "", 0);
	put_chunk(1, CHUNK);
	put_chunk(LAST, TAIL);
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	const int result = chdir("/") < 0 ? -1 : guest_folder_remove(folder, &report);
	report_free(&report);
	return result;
}

static void assert_disk(const char *path)
{
	const int fd = open(path, O_RDONLY);
	assert_true(pread(fd, seen, CHUNK, 0) == CHUNK && bytes_are_zero(seen, CHUNK));
	assert_true(pread(fd, seen, CHUNK, CHUNK) == CHUNK && memcmp(seen, data, CHUNK) == 0);
	assert_true(pread(fd, seen, CHUNK, LAST * CHUNK) == TAIL && memcmp(seen, data, TAIL) == 0);
	close(fd);
}

/* Makes the empty disk and its map, unless the list of pieces is wrong. */
static int begin_live(void)
{
	const struct backup snapshot = {.guest = "web"};
	const struct guest_make make = {.folder = (char[]){"./web"}};
	struct live_disks live = {0};
	struct stat st;
	glob_t files;
	live_disks_add(&live, &snapshot, "disk");
	assert_int_equal(glob(CHUNKS "{*=*,*/*}", GLOB_BRACE, NULL, &files), 0);
	for (char **file = files.gl_pathv; *file && stat(*file, &st) == 0; file++) {
		char *path = xasprintf(BACKUP_GUESTS "%s", *file);
		live_disks_list(&live, path, (uint64_t)st.st_size);
		free(path);
	}
	globfree(&files);
	const int result = live_disks_check(&live, &report);
	if (result == 0) {
		assert_int_equal(live_disks_create(&live, &make, &report), 0);
		assert_int_equal(live_disks_mark(&live, &make, &snapshot, true, &report), 0);
	}
	live_disks_free(&live);
	return result;
}

static void chunks_are_joined(void **state)
{
	(void)state;
	assert_int_equal(join_all("web", "word", key_id, &report), 0);
	assert_disk("web/disk");
	assert_int_equal(access(CHUNKS, F_OK), -1);
}

static void another_password_is_no_damage(void **state)
{
	(void)state;
	assert_int_equal(join_all("web", "new word", key_id, &report), 0);
	assert_disk("web/disk");
}

static void a_missing_piece_is_not_zeros(void **state)
{
	(void)state;
	unlink(last_path);
	assert_int_equal(begin_live(), 1);
	assert_int_equal(join_all("web", "word", key_id, &report), 1);
}

static void a_short_piece_is_damage(void **state)
{
	(void)state;
	put(last_path, data, TAIL - 1);
	assert_int_equal(begin_live(), 1);
	assert_int_equal(join_all("web", "word", key_id, &report), 1);
}

static void other_bytes_are_damage(void **state)
{
	(void)state;
	put(last_path, data + 1, TAIL);
	assert_int_equal(join_all("web", "word", key_id, &report), 1);
	assert_string_equal(report.messages[0].text,
			    "has a wrong fingerprint in 1 of its pieces, first at byte 1073741824");
}

static void pieces_are_read_in_place(void **state)
{
	(void)state;
	static struct joined *volatile disk; /* is never closed */
	uint64_t bytes = 0;
	disk = join_open("web/disk", &bytes);
	assert_int_equal(bytes, BYTES);
	for (size_t index = 1; index <= LAST; index += LAST - 1) {
		memset(seen, 1, 100 + TAIL);
		assert_int_equal(join_read(disk, seen, 100 + TAIL, index * CHUNK - 100), 0);
		assert_true(bytes_are_zero(seen, 100) && memcmp(seen + 100, data, TAIL) == 0);
	}
}

/* Each piece is stored by a new filler, as after a failover. */
static void a_filler_goes_on_where_the_last_one_ended(void **state)
{
	(void)state;
	assert_int_equal(begin_live(), 0);
	assert_int_equal(access("web/disk", F_OK), -1);
	for (int missing = 2; missing >= 0; missing--) {
		struct fill_disk *disk = fill_disk_open("./web/" GUEST_FILLING "/1.map");
		assert_non_null(disk);
		assert_int_equal(disk->missing, missing);
		for (size_t i = 0, stored = 0; i < disk->count && !stored; stored = disk->state[i++])
			assert_true(!disk->state[i] || fill_disk_store(disk, i, data) == 0);
		fill_disk_free(disk);
	}
	assert_disk("web/disk" FILLING_SUFFIX);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(chunks_are_joined),
		TEST(another_password_is_no_damage),
		TEST(a_missing_piece_is_not_zeros),
		TEST(a_short_piece_is_damage),
		TEST(other_bytes_are_damage),
		TEST(pieces_are_read_in_place),
		TEST(a_filler_goes_on_where_the_last_one_ended),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
