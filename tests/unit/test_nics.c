/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The parts of the daemon `ringctl nics`: frame sizes, following by systemd-networkd, and what it says when. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "unit.h"
#include "base/read_file.h"
#include "memory_wire.h"
#include "ringctl/ring/nics.h"
#include "sys/os/clock.h"
#include "sys/os/publish.h"

/* --- sizes -------------------------------------------------------------------------------- */

static struct port_facts cable(const char *mac, unsigned mtu, unsigned through)
{
	struct port_facts port = {.role = "to-node2", .mtu = mtu, .mtu_max = 9216, .heard_count = 1};
	port.heard[0] = (struct port_heard){
		.kind = HEARD_MEMBER, .node = 2, .direct = true, .group = true, .two_way = true, .mtu = through};
	strcpy(port.heard[0].mac, mac);
	return port;
}

#define ONE "52:54:00:00:00:01"
#define TWO "52:54:00:00:00:02"

static void test_raised_and_kept(void **unused)
{
	struct mtu_memo memo = {0};
	struct port_facts port = cable(ONE, 1500, 1500);
	(void)unused;
	assert_int_equal(mtu_decide(&memo, &port, true, 0, 10), 9000);
	port.mtu = 9000;
	assert_int_equal(mtu_decide(&memo, &port, true, 0, 11), 0);
	port.heard[0].mtu = 9000;
	for (double t = 12; t < 100; t++)
		assert_int_equal(mtu_decide(&memo, &port, true, 0, t), 0);
}

static void test_another_neighbour(void **unused)
{
	struct mtu_memo memo = {0};
	struct port_facts one = cable(ONE, 1500, 1500), two = cable(TWO, 1500, 1500);
	(void)unused;
	assert_int_equal(mtu_decide(&memo, &one, true, 0, 10), 9000);
	assert_int_equal(mtu_decide(&memo, &one, true, 0, 11), 0);
	assert_int_equal(mtu_decide(&memo, &two, true, 0, 12), 9000);
}

/* It was large before a restart. Neither a silent neighbour nor a long gap between two rounds uses up the timeout. */
static void test_silence_does_not_count(void **unused)
{
	struct mtu_memo memo = {0};
	struct port_facts port = cable(ONE, 9000, 4000);
	(void)unused;
	for (int hello = 1; hello < MTU_TIMEOUT; hello++) {
		port.heard[0].last = 20 * hello;
		for (int t = 0; t < 3; t++)
			assert_int_equal(mtu_decide(&memo, &port, true, 0, 20 * hello + t), 0);
	}
	port.heard[0].last = 200;
	assert_int_equal(mtu_decide(&memo, &port, true, 0, 200), 4000);
}

static void test_left_alone(void **unused)
{
	struct mtu_memo memo = {0};
	struct port_facts port = cable(ONE, 1500, 1500);
	(void)unused;
	port.mtu_max = 1500;
	assert_int_equal(mtu_decide(&memo, &port, true, 0, 10), 0);
	port.mtu_max = 0;
	assert_int_equal(mtu_decide(&memo, &port, true, 0, 10), 0);
	port.mtu_max = 9216;
	port.heard[0].two_way = false;
	assert_int_equal(mtu_decide(&memo, &port, true, 0, 10), 0);
	port.heard[0] = (struct port_heard){.kind = HEARD_FOREIGN, .direct = true, .two_way = true};
	assert_int_equal(mtu_decide(&memo, &port, true, 0, 10), 0);
	assert_int_equal(mtu_decide(&memo, &port, false, 0, 10), 0);
}

static void test_said_by_the_profile(void **unused)
{
	struct mtu_memo memo = {0};
	struct port_facts port = {.role = "to-node2", .mtu = 1500, .mtu_max = 9216};
	(void)unused;
	assert_int_equal(mtu_decide(&memo, &port, true, 4000, 10), 4000);
	assert_int_equal(mtu_decide(&memo, &port, true, 4000, 11), 0); /* who changes it back has his reasons */
	memo = (struct mtu_memo){0};
	assert_int_equal(mtu_decide(&memo, &port, true, 9500, 10), 9216);
}

/* A cable's port that becomes the LAN's gets back the LAN's size; one that was never ours does not. */
static void test_from_cable_to_lan(void **unused)
{
	struct mtu_memo memo = {0};
	struct port_facts port = cable(ONE, 1500, 1500), lan = {.role = "lan0", .mtu = 9000, .mtu_max = 9216};
	(void)unused;
	assert_int_equal(mtu_decide(&memo, &lan, false, 0, 9), 0);
	mtu_decide(&memo, &port, true, 0, 10);
	assert_int_equal(mtu_decide(&memo, &lan, false, 0, 11), 1500);
	assert_int_equal(mtu_decide(&memo, &lan, false, 0, 12), 0);
	/* Also what the profile says of cables, found as it was set before; and by way of a port without a role. */
	port.mtu = 9000;
	assert_int_equal(mtu_decide(&memo, &port, true, 9000, 13), 0);
	*port.role = '\0';
	assert_int_equal(mtu_decide(&memo, &port, false, 9000, 14), 0);
	assert_int_equal(mtu_decide(&memo, &lan, false, 9000, 15), 1500);
}

/* --- sizes, with a daemon at each end of a cable in memory -------------------------------- */

#define PROFILE                                                                                                        \
	"[cluster]\nname=demo\nnetwork=10.0.0.0/24\n"                                                                  \
	"root-password-hash=$5$abcdefgh$yCRyZsKWBzTVQmVpZoVyNYb1sU8OUNJgIMjhkVbOdT9\n"                                 \
	"[node a]\naddress=10.0.0.11\n[node b]\naddress=10.0.0.12\n[node c]\naddress=10.0.0.13\n"
#define CABLE 1
#define TICK 0.25
#define HOURS_3 (3 * 3600)

static struct profile profile;
static struct cluster cluster;
static struct world world;
static struct end {
	struct listener *listener;
	struct mtu_memo memo;
	bool stopped, unnamed; /* its daemon does not run; it does not know yet that the port is on a cable */
	double dark;	       /* seconds for which its driver drops the carrier when the size changes */
	double dark_until;
	unsigned tries;
} ends[2];

static int ends_open(void **unused)
{
	static const uint8_t key[HELLO_KEY_SIZE] = "of the cluster";
	struct report report = REPORT_NULL;
	(void)unused;
	assert_int_equal(profile_read_text(&profile, "t", PROFILE, &report), 0);
	assert_int_equal(cluster_plan(&cluster, &profile, "5f1c3a0e-1111-8222-9333-444455556666", &report), 0);
	world = (struct world){.now = 1000};
	for (int i = 0; i < 2; i++) {
		world_add(&world, i, "eth1", CABLE);
		struct wire wire = world_wire(&world, i);
		const struct listener_setup setup = {
			.cluster = &cluster, .node = i + 1, .key = key, .root = "", .wire = &wire};
		ends[i] = (struct end){.listener = listener_open(&setup, &report)};
	}
	report_free(&report);
	return 0;
}

static int ends_close(void **unused)
{
	(void)unused;
	for (int i = 0; i < 2; i++)
		listener_close(ends[i].listener);
	world_free(&world);
	profile_free(&profile);
	return 0;
}

static void turn(int i)
{
	struct end *end = &ends[i];
	size_t count;
	if (!world.port[i].cable && world.now >= end->dark_until)
		world_plug(&world, i + 1, CABLE);
	listener_turn(end->listener, 0);
	const struct port_facts *port = listener_ports(end->listener, &count);
	unsigned mtu = mtu_decide(&end->memo, port, !end->unnamed, 0, world.now);
	if (!mtu)
		return;
	end->tries += mtu > port->mtu;
	end->dark_until = world.now + end->dark;
	world.port[i].mtu = mtu;
	world.changes++;
	if (end->dark)
		world_plug(&world, i + 1, 0);
}

static void pass(double seconds)
{
	for (double until = world.now + seconds; world.now < until; world.now += TICK)
		for (int i = 0; i < 2; i++)
			if (!ends[i].stopped)
				turn(i);
}

/* After these seconds both ends have this size, and each has gone up this often. */
#define EXPECT(seconds, size, first, second)                                                                           \
	do {                                                                                                           \
		pass(seconds);                                                                                         \
		assert_int_equal(world.port[0].mtu, size);                                                             \
		assert_int_equal(world.port[1].mtu, size);                                                             \
		assert_int_equal(ends[0].tries, first);                                                                \
		assert_int_equal(ends[1].tries, second);                                                               \
	} while (0)

/* In a stall of about 3 s, one end forgets the proof while the other notices nothing. */
static void test_stalls_cost_nothing(void **unused)
{
	(void)unused;
	EXPECT(20, 9000, 1, 1);
	for (double stall = 2; stall < 15; stall += TICK) {
		ends[1].stopped = true;
		pass(stall);
		ends[1].stopped = false;
		EXPECT(20, 9000, 1, 1);
	}
}

static void test_late_neighbour(void **unused)
{
	for (double late = 5; late < 12; late += TICK) {
		ends[1].unnamed = true;
		pass(late);
		ends[1].unnamed = false;
		pass(15);
		assert_int_equal(world.port[0].mtu, 9000);
		assert_int_equal(world.port[1].mtu, 9000);
		ends_close(unused);
		ends_open(unused);
	}
}

static void test_lost_for_a_while(void **unused)
{
	(void)unused;
	world.largest[CABLE] = 1500;
	EXPECT(30, 1500, 1, 1);
	world.largest[CABLE] = 0;
	EXPECT(45, 9000, 2, 2);
	EXPECT(600, 9000, 2, 2);
}

static void test_bad_cable(void **unused)
{
	(void)unused;
	world.largest[CABLE] = 1500;
	EXPECT(60, 1500, 1, 1);
	EXPECT(600, 1500, 2, 2);
	EXPECT(6000, 1500, 3, 3);
	EXPECT(HOURS_3, 1500, 4, 4);
}

static void test_bad_cable_and_slow_drivers(void **unused)
{
	ends[0].dark = 4;
	ends[1].dark = 9;
	test_bad_cable(unused);
}

static void test_neighbour_with_a_small_card(void **unused)
{
	(void)unused;
	world.port[1].mtu_max = 4000;
	EXPECT(1000, 4000, 1, 1);
}

static void test_old_failures_are_forgotten(void **unused)
{
	EXPECT(5, 9000, 1, 1);
	ends[0].memo.failures = ends[1].memo.failures = 3;
	world.now += 2 * 24 * 3600;
	test_lost_for_a_while(unused);
}

#define ON_A_CABLE(test) cmocka_unit_test_setup_teardown(test, ends_open, ends_close)

/* --- networkd ----------------------------------------------------------------------------- */

static const char roles[][IFNAME_TEXT] = {"lan0", "to-node2", "to-node3"};

#define STATE(file) "# This is private data. Do not parse.\nADMIN_STATE=configured\n" file "OPER_STATE=routable\n"
#define FILE_OF(name) "NETWORK_FILE=/etc/systemd/network/10-" name ".network\n"

static void test_networkd_right(void **unused)
{
	(void)unused;
	assert_true(nics_networkd_right(STATE(FILE_OF("to-node2")), "to-node2", roles, 3));
	assert_false(nics_networkd_right(STATE(FILE_OF("to-node3")), "to-node2", roles, 3));
	assert_false(nics_networkd_right(STATE(""), "to-node2", roles, 3));
	assert_false(nics_networkd_right("ADMIN_STATE=failed\n" FILE_OF("to-node2"), "to-node2", roles, 3));
	assert_true(nics_networkd_right("ADMIN_STATE=pending\n", "to-node2", roles, 3));
	assert_true(nics_networkd_right(STATE(""), "eth4", roles, 3));
	assert_false(nics_networkd_right(STATE(FILE_OF("to-node2")), "eth4", roles, 3));
	assert_true(nics_networkd_right(STATE("NETWORK_FILE=/etc/systemd/network/my.network\n"), "eth4", roles, 3));
	assert_false(nics_networkd_right("", "lan0", roles, 3));
}

/* --- what is kept, and what is said ------------------------------------------------------- */

/* The first try fails, because a folder is in the file's place. */
static void test_memory_is_saved_again(void **unused)
{
	char root[] = "/tmp/test_nics.XXXXXX";
	static struct nics_memory memory;
	(void)unused;
	nics_memory_load(&memory, mkdtemp(root));
	memory.text = xstrdup("what it has learnt\n");
	assert_int_equal(make_folders(memory.path), 0);
	for (nics_memory_write(&memory, NULL, 0, false, 1); memory.saver; clock_pause(0.01))
		nics_memory_write(&memory, NULL, 0, false, 1);
	assert_null(memory.written);
	assert_int_equal(remove_tree(memory.path), 0);
	for (nics_memory_write(&memory, NULL, 0, false, 31); memory.saver; clock_pause(0.01))
		nics_memory_write(&memory, NULL, 0, false, 31);
	char line[32];
	read_line_into(line, sizeof line, "%s", memory.path);
	assert_string_equal(line, "what it has learnt");
	remove_tree(root);
}

/* Standing for a while it is told once, and its end once; what comes and goes faster is not. */
static void test_complaints(void **unused)
{
	struct nics_complaints complaints = {0};
	struct cabling_complaint one = {.text = "something"};
	struct cabling wrong = {.complaints = &one, .complaint_count = 1}, fine = CABLING_NULL;
	(void)unused;
	nics_words_complain(&complaints, &wrong, 10);
	assert_int_equal(complaints.count, 1);
	assert_false(complaints.said[0].told);
	nics_words_complain(&complaints, &wrong, 10 + WORDS_PATIENCE);
	assert_true(complaints.said[0].told);
	nics_words_complain(&complaints, &fine, 20);
	nics_words_complain(&complaints, &wrong, 21); /* a moment without it is no end of it */
	nics_words_complain(&complaints, &fine, 22);
	assert_int_equal(complaints.count, 1);
	nics_words_complain(&complaints, &fine, 22 + WORDS_PATIENCE);
	assert_int_equal(complaints.count, 0);
	nics_words_complain(&complaints, &wrong, 40);
	nics_words_complain(&complaints, &fine, 41);
	nics_words_complain(&complaints, &fine, 41 + WORDS_PATIENCE);
	assert_int_equal(complaints.count, 0);
	free(complaints.said);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_raised_and_kept),
		cmocka_unit_test(test_another_neighbour),
		cmocka_unit_test(test_silence_does_not_count),
		cmocka_unit_test(test_left_alone),
		cmocka_unit_test(test_said_by_the_profile),
		cmocka_unit_test(test_from_cable_to_lan),
		ON_A_CABLE(test_stalls_cost_nothing),
		ON_A_CABLE(test_late_neighbour),
		ON_A_CABLE(test_lost_for_a_while),
		ON_A_CABLE(test_bad_cable),
		ON_A_CABLE(test_bad_cable_and_slow_drivers),
		ON_A_CABLE(test_neighbour_with_a_small_card),
		ON_A_CABLE(test_old_failures_are_forgotten),
		cmocka_unit_test(test_networkd_right),
		cmocka_unit_test(test_memory_is_saved_again),
		cmocka_unit_test(test_complaints),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
