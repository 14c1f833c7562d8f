/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The filler of a live restore, with its threads and real files. Its two destinations and the clock are played. */
#include <endian.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "unit.h"
#include "base/fd.h"
#include "base/text.h"
#include "ringctl/fill/filler.h"
#include "sys/os/clock.h"
#include "sys/os/publish.h"

#define AWAIT(condition)                                                                                               \
	for (const long end = clock_milliseconds() + 60000; filler_scan(), !(condition); usleep(2000))                 \
	assert_true(clock_milliseconds() < end)

static char folder[] = "/tmp/ringlet-filler-XXXXXX", guests[64];
static struct fill_source source[2];
static struct fill_disk *taken[26], **taken_end = taken; /* by this test */
static atomic_int milliseconds = 100000;
static atomic_int asked, answered; /* reads are answered in their order, up to this number */
static atomic_int asked_by[26];	   /* by the guests a to z */
static atomic_int errors[2];	   /* with which each destination fails */
static atomic_int syncs, sync_error, watched = -1;

static double played_now(const void *context)
{
	(void)context;
	return milliseconds / 1000.0;
}

static bool after(int more)
{
	milliseconds += more;
	return true;
}

/* NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): the C library's name is reserved */
int fdatasync(int fd)
{
	syncs += fd == watched;
	errno = sync_error;
	return fd == watched && sync_error ? -1 : 0;
}

int fill_source_open(int pid, const struct fill_map *map, size_t index, struct fingerprint print,
		     struct chunk_path *path)
{
	(void)index, (void)print, (void)path;
	asked_by[*map->guest - 'a']++;
	for (const int number = asked++; number >= answered;)
		usleep(1000);
	if ((errno = errors[pid - 1]))
		return -1;
	const int fd = memfd_create(map->guest, 0);
	return ftruncate(fd, CHUNK) == 0 && write(fd, "x", 1) == 1 ? fd : -1;
}

/* Guests rank by the alphabet. */
static struct fill_disk *restore(const char *guest, size_t chunks, size_t missing)
{
	char path[128];
	const size_t size = sizeof(struct fill_map) + chunks * sizeof(struct fingerprint);
	struct fill_map *map = xcalloc(size, 1);
	*map = (struct fill_map){.magic = FILL_MAGIC, .bytes = chunks * CHUNK, .began = *guest, .file = "disk"};
	strcpy(map->guest, guest);
	memset(map + 1, 0xff, missing * sizeof(struct fingerprint));
	sprintf(path, "%s/%s/disk" FILLING_SUFFIX, guests, guest);
	assert_int_equal(publish_with_folders(path, "", 0, 0600, NULL) | truncate(path, (off_t)map->bytes), 0);
	sprintf(path, "%s/%s/" GUEST_FILLING "/1.map", guests, guest);
	assert_int_equal(publish_with_folders(path, map, size, 0600, NULL), 0);
	free(map);
	sprintf(path, "%s/%s/disk", guests, guest);
	struct fill_disk *disk = filler_take(path);
	assert_non_null(disk);
	return *taken_end++ = disk;
}

static int start(void **state)
{
	(void)state;
	if (!mkdtemp(folder) || chdir(folder) < 0)
		return -1;
	sprintf(guests, "/srv/..%s/guests", folder);
	clock_follow(played_now, NULL);
	return filler_start(strndupa(guests + 5, strlen(folder) + 2), (struct fill_source *[]){source, source + 1},
			    "word") ||
	       nbd_server_start("socket");
}

static int end(void **state)
{
	(void)state;
	return remove_tree(folder);
}

static int lose_guests(void **state)
{
	(void)state;
	remove_tree(guests);
	filler_scan();
	answered = INT32_MAX;
	while (taken_end > taken) { /* a worker that still stores its chunk would mark the next test's source as up */
		const struct fill_disk *disk = *--taken_end;
		AWAIT(after(1000) && disk->users == 1);
	}
	source[0].pid = source[1].pid = asked = answered = errors[0] = errors[1] = 0;
	source[0].down = source[1].down = false;
	return 0;
}

/* --- as QEMU ---------------------------------------------------------------------------------- */

static void exchange(int server, const void *bytes, size_t length, void *answer, size_t answer_length)
{
	assert_int_equal(fd_write_all(server, bytes, length, -1), 0);
	assert_int_equal(fd_read_all(server, answer, answer_length, -1), answer_length);
}

static int connect_to(const struct fill_disk *disk)
{
	char answer[104];
	const struct sockaddr_un address = {AF_UNIX, "socket"};
	const int server = socket(AF_UNIX, SOCK_STREAM, 0);
	const uint32_t length = (uint32_t)strlen(disk->path), go[] = {htobe32(7), htobe32(length + 4), htobe32(length)};
	assert_int_equal(connect(server, (const struct sockaddr *)&address, sizeof address), 0);
	exchange(server, "\0\0\0\3IHAVEOPT", 12, answer, 18);
	exchange(server, go, sizeof go, answer, 0);
	exchange(server, disk->path, length, answer, 86);
	return server;
}

/* Returns NBD's error. */
static uint32_t write_to(int server)
{
	uint32_t request[8] = {htobe32(0x25609513), htobe32(1), [6] = htobe32(4)}, reply[4];
	exchange(server, request, sizeof request, reply, sizeof reply);
	return be32toh(reply[1]);
}

/* QEMU confirms a flush of the file without a sync, unless it has itself written there. */
static void no_write_is_left_unsynced_for_the_switch(void **state)
{
	(void)state;
	struct fill_disk *disk = restore("a", 1, 0);
	const int server = connect_to(disk);
	watched = disk->fd;
	assert_true(write_to(server) == 0 && syncs == 0);
	assert_true(filler_write_through("a") && syncs == 1);
	assert_true(write_to(server) == 0 && syncs == 2);
	sync_error = EIO;
	assert_int_equal(write_to(server), EIO);
	sync_error = 0;
	assert_false(filler_write_through("a"));
	watched = -1;
	close(server);

	assert_int_equal(rename("guests/a/disk" FILLING_SUFFIX, "guests/a/disk"), 0);
	disk = fill_disk_open(disk->map_path); /* by the next filler */
	assert_true(disk->write_through);
	fill_disk_free(disk);
}

/* Ten guests wait, and twelve reads can run at once. Those after the urgent one take turns at a quarter of them. */
static void the_urgent_guest_goes_first(void **state)
{
	(void)state;
	for (char name[] = "b"; *name <= 'k'; ++*name) {
		struct fill_disk *disk = restore(name, 12, 12);
		disk->starved = 1; /* so the request does not wait */
		assert_false(filler_need(disk, 0, 12 * CHUNK));
	}
	source[0].pid = 1;
	AWAIT(asked == 12);
	assert_in_range(asked_by['b' - 'a'], 8, 10);
}

#define SLOTS 15 /* as measured: one of QEMU's 16 stays unused for long */
static atomic_size_t requests, failures;

static void *send_requests(void *disk)
{
	for (size_t index; !failures && (index = requests++) < 200;)
		failures += !filler_need(disk, index * CHUNK, 1);
	return NULL;
}

/* Each request is answered in 4 s, but the last of them would wait in QEMU for 50 s. */
static void a_long_queue_pauses_the_guest(void **state)
{
	(void)state;
	pthread_t slot[SLOTS];
	struct fill_disk *disk = restore("a", 200, 200);
	for (int i = 0; i < SLOTS; i++)
		pthread_create(&slot[i], NULL, send_requests, disk);
	AWAIT(disk->waiting == SLOTS);
	source[0].pid = 1;
	for (; !failures && answered < 60; after(250)) {
		const size_t sent = SLOTS + (size_t)++answered;
		AWAIT(failures || (requests >= sent && disk->waiting == SLOTS && asked == 12 + answered));
	}
	assert_in_range(answered * 250, 10000, 11000);
	for (int i = 0; i < SLOTS; i++)
		pthread_join(slot[i], NULL);

	after(60000); /* its restore is not stuck for as long as its chunks arrive */
	answered++;
	AWAIT(filler_progress("a").starved < 1);
}

/* The destination fails the disk's only chunk, not because of the line, and is mounted again. */
static void fails(int s, const struct fill_disk *disk)
{
	answered = INT32_MAX;
	errors[s] = EIO;
	source[s].pid = s + 1;
	AWAIT(disk->state[0] & CHUNK_FAILED << s);
	source[s].pid = 0;
	source[s].damaged++;
	source[s].mounts++;
	AWAIT(!(disk->state[0] & CHUNK_FAILED << s));
}

static void an_outage_is_no_damage(void **state)
{
	(void)state;
	const struct fill_disk *disk = restore("a", 1, 1);
	source[0].down = true;
	for (int i = 0; i < 3; i++)
		fails(1, disk);
	assert_int_equal(filler_progress("a").unreadable, 0);
	assert_int_equal(filler_give_up("a"), 0);
}

static void nothing_is_given_up_without_another_try(void **state)
{
	(void)state;
	struct fill_disk *disk = restore("a", 1, 1);
	disk->starved = 1;
	assert_false(filler_need(disk, 0, 1));
	for (int round = 0; round < 2; round++) {
		fails(0, disk);
		fails(1, disk);
		assert_int_equal(filler_progress("a").retries, round);
		fails(0, disk);
		assert_true(filler_progress("a").unreadable == 1 && filler_progress("a").retries == 0);
		filler_retry("a", true);
	}
	errors[0] = 0; /* it was mended */
	source[0].pid = 1;
	AWAIT(!filler_progress("a").retries);
	assert_true(filler_give_up("a") == 0 && filler_progress("a").missing == 0);
}

/* The disk is complete then, so nothing would read the first destination again. */
static void a_failure_that_the_other_destination_covers_is_looked_into(void **state)
{
	(void)state;
	answered = INT32_MAX;
	source[0].doubt = false;
	errors[0] = EIO;
	source[0].pid = 1;
	source[1].pid = 2;
	restore("a", 1, 1);
	AWAIT(!filler_progress("a").missing);
	assert_true(source[0].doubt);
}

#define TEST(name) cmocka_unit_test_teardown(name, lose_guests)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(the_urgent_guest_goes_first),
		TEST(a_long_queue_pauses_the_guest),
		TEST(an_outage_is_no_damage),
		TEST(nothing_is_given_up_without_another_try),
		TEST(a_failure_that_the_other_destination_covers_is_looked_into),
		TEST(no_write_is_left_unsynced_for_the_switch),
	};
	return access("/srv", X_OK) == 0 ? cmocka_run_group_tests(tests, start, end) : 77;
}
