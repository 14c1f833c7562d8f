/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Resets of a node, restarts of a volume, and unreadable blocks: every state against what must never happen. */
#include <string.h>

#include "unit.h"
#include "plan/failover/restart.h"
#include "plan/health/bad_block.h"

static const struct drbd_state whole = {DRBD_CONNECTED,	 ROLE_PRIMARY,	 ROLE_SECONDARY, DISK_UP_TO_DATE,
					DISK_UP_TO_DATE, .permille = -1, .left = -1};

/* Returns the longest stall of an hour in which writes always wait, and one ends in each period. Reads go on. */
static double longest(const struct drbd_state *drbd, unsigned period)
{
	struct stall stall = {0};
	double most = 0;
	for (unsigned t = 0; t < 3600; t += 3) {
		stall_update(&stall, drbd, &(struct stall_sample){{t, t / period}, {true, true}}, 3);
		most = stall_seconds(&stall) > most ? stall_seconds(&stall) : most;
	}
	return most;
}

static void load_is_no_stall(void **state)
{
	(void)state;
	struct drbd_state frozen = whole, standby = whole;
	frozen.suspended = true;
	standby.role = ROLE_SECONDARY;
	assert_true(longest(&whole, 30) < STALL_REPORT);
	assert_true(longest(&whole, 190) < STALL_RESET);
	assert_true(longest(&whole, 230) >= STALL_RESET);
	assert_true(longest(&whole, 230) >= stall_limit(30));
	assert_true(longest(&whole, 2 * 180 + 10) < stall_limit(180));
	assert_true(longest(&frozen, 4000) == 0);
	assert_true(longest(&standby, 4000) == 0);
}

static void neither_is_rest_nor_a_paused_machine(void **state)
{
	(void)state;
	struct stall stall = {0};
	for (int i = 0; i < 100; i++)
		stall_update(&stall, &whole, &(struct stall_sample){{0, 0}, {false, false}}, 3);
	assert_true(stall_seconds(&stall) == 0 && stall.idle >= STALL_PROBE);
	for (int i = 0; i < 2; i++)
		stall_update(&stall, &whole, &(struct stall_sample){{0, 0}, {true, true}}, 3600);
	assert_true(stall_seconds(&stall) < STALL_REPORT);
}

/* Returns after how many seconds in this state a restart begins; 0: not within an hour. */
static unsigned restart_after(struct restart_facts f, unsigned blocked)
{
	for (unsigned t = 3; t < 3600; t += 3) {
		stall_update(&f.stall, &f.drbd, &(struct stall_sample){0}, 3);
		f.unblocked = t > blocked ? t - blocked : 0;
		if (restart_decide(&f) == RESTART_BEGIN)
			return t;
	}
	return 0;
}

static void a_stuck_volume_is_restarted(void **state)
{
	(void)state;
	struct restart_facts f = {.drbd = whole};
	assert_int_equal(restart_after(f, 0), 0);
	f.drbd.disk = DISK_DISKLESS;
	assert_int_equal(restart_after(f, 0), 0);
	f.drbd.peer_disk = DISK_DISKLESS; /* thawed by a new connection */
	assert_int_equal(restart_after(f, 0), 3);
	f.drbd = (struct drbd_state){.connection = DRBD_STANDALONE,
				     .role = ROLE_PRIMARY,
				     .disk = DISK_CONSISTENT,
				     .peer_disk = DISK_UNKNOWN,
				     .suspended = true};
	assert_int_equal(restart_after(f, 0), RESTART_NO_PEER);
	f.drbd.disk = DISK_UP_TO_DATE; /* the fence handler gets its time after the fencing */
	assert_int_equal(restart_after(f, 600), 600 + RESTART_FROZEN);
	assert_int_equal(restart_after(f, 3600), 0);
	f.drbd = (struct drbd_state){.connection = DRBD_WF_CONNECTION, .role = ROLE_SECONDARY};
	assert_int_equal(restart_after(f, 0), RESTART_NO_PEER);
	f.unmarked = true; /* its array is dead */
	assert_int_equal(restart_after(f, 0), 0);
}

static void a_restart_ends(void **state)
{
	(void)state;
	struct restart_facts f = {.drbd = whole, .requested = true, .banned = true, .limit = STALL_RESET};
	assert_int_equal(restart_decide(&f), RESTART_BAN); /* guests that can be shut down are not killed */
	f.drbd.disk = f.drbd.peer_disk = DISK_DISKLESS;
	f.drbd.connection = DRBD_WF_CONNECTION; /* the other node has stopped first */
	f.stall.no_data = 3;
	f.drbd.suspended = true;
	assert_int_equal(restart_decide(&f), RESTART_ABORT);
	f.aborted = STALL_RESET;
	assert_int_equal(restart_decide(&f), RESTART_RESET);
	f.drbd.suspended = false; /* Pacemaker is only busy */
	assert_int_equal(restart_decide(&f), RESTART_ABORT);
	f.requested = false;
	assert_int_equal(restart_decide(&f), RESTART_END);
}

static void only_a_replica_that_went_on_alone_is_ahead(void **state)
{
	(void)state;
#define GI(bitmap, flags) "9A1C00000000F0A1:" bitmap ":0000000000000004:0000000000000000:" flags ":1:1:0:0:0\n"
	assert_int_equal(restart_generation(GI("0000000000000000", "1:1")), GENERATION_UNPROVEN);
	assert_int_equal(restart_generation(GI("F000000000000000", "1:1")), GENERATION_AHEAD);
	assert_int_equal(restart_generation(GI("F000000000000000", "1:0")), GENERATION_BEHIND);
	assert_int_equal(restart_generation(GI("F000000000000000", "0:0")), GENERATION_BEHIND);
	assert_int_equal(restart_generation("No valid meta data found\n"), GENERATION_UNKNOWN);
}

static void the_lower_node_resets_first(void **state)
{
	(void)state;
	static struct cluster cluster = {.n = 4};
	static struct health_facts facts = {.cluster = &cluster,
					    .ha.volume = {{.promoted = 1},
							  {.promoted = 2, .stalled = "x"},
							  {.promoted = 3, .stalled = "x"},
							  {.promoted = 4, .stalled = "x"}}};
	unsigned delay[5];
	for (facts.node = 2; facts.node <= 4; facts.node++)
		delay[facts.node] = reset_delay(&facts);
	assert_int_equal(delay[2], 0);
	assert_true(delay[3] > STALL_RESET_SLOW && delay[4] > delay[3] + STALL_RESET_SLOW);
}

static void every_end_of_pacemaker(void **state)
{
	(void)state;
	int resets = 0;
	for (unsigned b = 0; b < 64; b++) {
		const struct pacemaker_end end = {b & 1, b & 2, b & 4, b & 8, b & 16, b & 32};
		if (!reset_at_end(&end))
			continue;
		assert_true(end.watchdog && end.primary);
		assert_true(end.gave_up || b == 2 + 4 + 16 + 32);
		resets++;
	}
	assert_int_equal(resets, 8 + 1);
}

static unsigned take(unsigned *number, unsigned kinds)
{
	const unsigned digit = *number % kinds;
	*number /= kinds;
	return digit;
}

static void every_state_of_a_bad_block(void **state)
{
	(void)state;
	unsigned seen[4] = {0};
	for (unsigned all = 0; all < DRBD_CONNECTIONS * DRBD_ROLES * DRBD_DISKS * DRBD_DISKS * 64; all++) {
		struct bad_block b = {0};
		unsigned n = all;
		b.drbd.connection = take(&n, DRBD_CONNECTIONS);
		b.drbd.role = take(&n, DRBD_ROLES);
		b.drbd.disk = take(&n, DRBD_DISKS);
		b.drbd.peer_disk = take(&n, DRBD_DISKS);
		b.peer = take(&n, 4);
		b.requested = take(&n, 2);
		b.down = take(&n, 2);
		b.ahead = take(&n, 2);
		b.count = take(&n, 2) ? 1 : 128;
		const enum bad_block_step step = bad_block_decide(&b);
		const bool good = b.drbd.connection >= DRBD_CONNECTED && b.drbd.peer_disk == DISK_UP_TO_DATE;
		if (good)
			assert_int_equal(step == BAD_BLOCK_COPY, b.peer == PEER_BLOCK_READ);
		if (step != BAD_BLOCK_WAIT) {
			assert_int_equal(step == BAD_BLOCK_COPY, b.peer == PEER_BLOCK_READ);
			assert_int_equal(step == BAD_BLOCK_COPY_UNVERIFIED, b.peer == PEER_BLOCK_UNVERIFIED);
		}
		if (step == BAD_BLOCK_ZERO || step == BAD_BLOCK_COPY_UNVERIFIED) {
			assert_true(b.down || b.requested);
			assert_int_equal(b.count, 1);
			assert_true(b.down ? b.ahead : good && b.peer == PEER_BLOCK_UNREADABLE);
		}
		seen[step]++;
	}
	assert_true(seen[BAD_BLOCK_WAIT] && seen[BAD_BLOCK_COPY] && seen[BAD_BLOCK_COPY_UNVERIFIED] &&
		    seen[BAD_BLOCK_ZERO]);
}

static void is_found(const char *level, enum layout layout, unsigned n, uint64_t chunk_of_array, uint64_t row)
{
	const uint64_t chunk = 512 << 10, at = row * chunk + 8192;
	struct array_facts array = {.raid_disks = n};
	strcpy(array.level, level);
	const struct byte_range range =
		bad_block_range(&array, layout, 30000001 * chunk, chunk, (struct byte_range){at, at + 4096});
	assert_in_range(chunk_of_array * chunk + 8192, range.begin, range.end - 4096);
	assert_true(range.end - range.begin < 5 * n * chunk);
}

/* By the layouts in md(4), on members of 16 TB. */
static void a_members_block_is_found_in_its_array(void **state)
{
	(void)state;
	for (unsigned n = 4; n < 28; n++)
		for (uint64_t c = 0; c < 29000000; c += c < 99 ? 1 : 999983)
			for (uint64_t copy = 0; copy < 2; copy++) {
				is_found("raid10", LAYOUT_NEAR, n, c, (2 * c + copy) / n);
				is_found("raid10", LAYOUT_OFFSET, n, c, c / n * 2 + copy);
				is_found("raid10", LAYOUT_FAR, n, c, c / n + copy * 15000000);
				is_found("raid5", LAYOUT_NEAR, n, c, c / (n - 1));
				is_found("raid6", LAYOUT_NEAR, n, c, c / (n - 2));
				is_found("raid1", LAYOUT_FAR, n, c, c);
			}
}

static void the_kernels_words(void **state)
{
	(void)state;
	struct byte_range at;
	assert_int_equal(bad_block_logged("4,9,7,-;drbd r2/0 drbd1: read: error=10 s=31250000000s\n", &at), 1);
	assert_true(at.begin == 16000000000000 && at.end == at.begin + BAD_WINDOW);
	assert_int_equal(bad_block_logged("4,9,7,-;block drbd0: local READ IO error sector 8+8 on md125\n", &at), 0);
	assert_true(at.begin == 4096 && at.end == 8192);
	assert_int_equal(bad_block_logged("4,9,7,-;drbd r2/0 drbd1: write: error=10 s=8s\n", &at), -1);
	assert_int_equal(bad_block_logged("4,9,7,-;drbd x/0 drbd7: read: error=10 s=8s\n", &at), -1);
}

static void a_resync_keeps_a_third(void **state)
{
	(void)state;
	assert_int_equal(drbd_resync_floor(&(struct resync_facts){700 << 20, 1000, 4, true, false}), 40);
	assert_int_equal(drbd_resync_floor(&(struct resync_facts){700 << 20, 10000, 4, true, true}), 50);
	assert_int_equal(drbd_resync_floor(&(struct resync_facts){700 << 20, 10000, 8, false, false}), 400);
	assert_int_equal(drbd_resync_floor(&(struct resync_facts){5 << 20, 10000, 8, false, false}), 5);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(load_is_no_stall),
		cmocka_unit_test(neither_is_rest_nor_a_paused_machine),
		cmocka_unit_test(a_stuck_volume_is_restarted),
		cmocka_unit_test(a_restart_ends),
		cmocka_unit_test(only_a_replica_that_went_on_alone_is_ahead),
		cmocka_unit_test(the_lower_node_resets_first),
		cmocka_unit_test(every_end_of_pacemaker),
		cmocka_unit_test(every_state_of_a_bad_block),
		cmocka_unit_test(a_members_block_is_found_in_its_array),
		cmocka_unit_test(the_kernels_words),
		cmocka_unit_test(a_resync_keeps_a_third),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
