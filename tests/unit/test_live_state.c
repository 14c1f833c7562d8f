/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How a running demo turns what it sees into the text on the screen. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "unit.h"
#include "ringlet/demo/demo_board.h"
#include "ringlet/vm/vm_qmp.h"

static struct cluster cluster;
static struct live_state live;

static void make(int n)
{
	static const char *const names[] = {"node1", "node2", "node3", "node4", "node5", "node6", "node7"};
	cluster = (struct cluster){.n = n};
	for (int i = 0; i < n; i++) {
		cluster.node[i] =
			(struct cluster_node){.number = i + 1, .name = names[i], .address = 0xc0a8028d + (uint32_t)i};
		cluster.volume[i] =
			(struct cluster_volume){.name = {'r', (char)('1' + i)}, .number = i + 1, .prefers = i + 1};
	}
	live_state_init(&live, &cluster, 200);
	for (int i = 0; i < n; i++) {
		char name[] = {'g', 'u', 'e', 's', 't', (char)('1' + i), '\0'};
		live_state_add_guest(&live, name, 0xc0a80290 + (uint32_t)i, i + 1);
		live_state_heard(&live, i, 230 + i);
	}
}

static int begin(void **unused)
{
	(void)unused;
	make(3);
	return 0;
}

static int end(void **unused)
{
	(void)unused;
	live_state_free(&live);
	return 0;
}

static void nodes_are(double now, const char *expected)
{
	struct text out = TEXT_NULL;
	demo_board_nodes(&out, &live, now, &demo_board_plain);
	assert_string_equal(out.s, expected);
	text_free(&out);
}

static void deed_is(double now, const char *expected)
{
	struct text out = TEXT_NULL;
	demo_board_deed(&out, live_state_last(&live), now, 100);
	assert_string_equal(out.s ? out.s : "", expected);
	text_free(&out);
}

static void tell(int node, const char *stage, enum event_state state, double now)
{
	struct demo_event event = {.state = state, .percent = state == EVENT_PROGRESS ? 45 : -1};
	snprintf(event.stage, sizeof event.stage, "%s", stage);
	live_state_event(&live, node, &event, now);
}

static void see(const char *json, double now)
{
	struct demo_seen seen;
	assert_true(demo_seen_parse(&seen, &cluster, json));
	live_state_see(&live, &seen, now, now);
}

/*
 * The status of a node with quorum. nodes: a letter for each: 'm' is a member, 'j' is in Corosync but not yet in
 * Pacemaker, 'u' has left and is unclean, 'l' has left, and 'p' too, but Pacemaker has not noticed. more: other fields.
 */
static struct demo_seen status(int from, const char *nodes, const char *more)
{
	struct demo_seen seen;
	struct text json = TEXT_NULL;
	text_add(&json, "{\"node\":\"node%d\",\"quorum\":{\"quorate\":true},\"nodes\":[", from);
	for (int i = 0; nodes[i]; i++)
		text_add(&json, "%s{\"name\":\"node%d\",\"member\":%s,\"online\":%s,\"unclean\":%s}", i ? "," : "",
			 i + 1, strchr("mj", nodes[i]) ? "true" : "false", strchr("mp", nodes[i]) ? "true" : "false",
			 nodes[i] == 'u' ? "true" : "false");
	text_add(&json, "],%s}", more);
	assert_true(demo_seen_parse(&seen, &cluster, json.s));
	text_free(&json);
	return seen;
}

static void says(int from, const char *nodes, const char *more, double now)
{
	const struct demo_seen seen = status(from, nodes, more);
	live_state_see(&live, &seen, now, now);
}

#define CAN_LOSE(text) "\"can_lose\":{\"nodes\":[],\"nodes_text\":\"" text "\"}"
#define WELL "\"healthy\":true," CAN_LOSE("any one node")
#define UNWELL "\"healthy\":false"

/* On a terminal of 80 columns. */
static void narrow_is(double now, const char *expected)
{
	struct text out = TEXT_NULL;
	demo_board_nodes(&out, &live, now, &(struct demo_screen){.columns = 80, .rows = 24});
	assert_string_equal(out.s, expected);
	text_free(&out);
}

/* The first so many guests answer all the time. */
static void hear(int guests, double from, double to)
{
	for (double now = from; now < to; now += 0.25) {
		for (int i = 0; i < guests; i++)
			live_state_heard(&live, i, now);
		live_state_tick(&live, now);
	}
}

#define R3_ON_2 "\"volumes\":[{\"name\":\"r3\",\"peer\":\"node3\",\"role\":\"Primary\",\"peer_role\":\"Unknown\"}]"

static void test_before_any_command(void **unused)
{
	(void)unused;
	nodes_are(232, "node1        192.168.2.141    healthy                       r1        guest1\n"
		       "node2        192.168.2.142    healthy                       r2        guest2\n"
		       "node3        192.168.2.143    healthy                       r3        guest3\n");
	deed_is(232, "    30.0 s  guest1 answers\n    31.0 s  guest2 answers\n    32.0 s  guest3 answers\n");
}

/* The one for which all this was built. */
static void test_a_node_is_killed(void **unused)
{
	(void)unused;
	hear(3, 290, 300);
	size_t deed = live_state_command(&live, "kill node3", 300);
	live_state_power(&live, 3, false, "", 300.1);
	live_state_end(&live, deed, 0, NULL);
	hear(2, 300, 310);
	narrow_is(310, "node1        on                            r1        guest1\n"
		       "node2        on                            r2        guest2\n"
		       "node3        off, 10 s\n"
		       "(on no node)                               r3        guest3 (silent for 10 s)\n");
	says(1, "mmu", UNWELL, 305);
	says(2, "mml", UNWELL "," R3_ON_2 "," CAN_LOSE("no node: r3 is up to date only on node2"), 314);
	hear(2, 310, 321.3);
	live_state_heard(&live, 2, 321.3);
	hear(3, 321.5, 325);
	nodes_are(325, "node1        192.168.2.141    in the cluster                r1        guest1\n"
		       "node2        192.168.2.142    in the cluster                r2 r3     guest2, guest3\n"
		       "node3        192.168.2.143    off, 25 s\n"
		       "node2 said 11 s ago: the cluster can lose no node: r3 is up to date only on node2\n");
	deed_is(325, "kill node3, 25 s ago\n"
		     "     0.0 s  guest3 stops answering\n"
		     "     0.1 s  node3 is off\n"
		     "     5.0 s  node3 left the cluster\n"
		     "    14.0 s  node3 counts as fenced\n"
		     "    14.0 s  r3 is now on node2\n"
		     "    21.3 s  guest3 answers again, after 21.6 s\n"
		     "    21.3 s  all volumes and guests are available again, without node3\n");
}

static void test_nobody_has_left_for_a_node_that_starts(void **unused)
{
	(void)unused;
	live_state_power(&live, 3, false, "", 299);
	live_state_end(&live, live_state_command(&live, "start node3", 300), 0, NULL);
	live_state_power(&live, 3, true, "", 301);
	see("{\"node\":\"node3\",\"nodes\":[{\"name\":\"node1\",\"member\":true,\"online\":false,\"unclean\":false},"
	    "{\"name\":\"node3\",\"member\":true,\"online\":false,\"unclean\":false}]}",
	    310);
	deed_is(311, "start node3, 11 s ago\n     1.0 s  node3 is switched on\n");
}

/* It is installed anew and joins; only when it says itself that it is healthy, and the others too, all is well. */
static void test_it_is_rebuilt(void **unused)
{
	(void)unused;
	live_state_power(&live, 3, false, "", 299);
	says(2, "mml", UNWELL "," R3_ON_2, 299);
	size_t deed = live_state_command(&live, "rebuild node3", 300);
	live_state_power(&live, 3, true, "", 301);
	live_state_end(&live, deed, 0, NULL);
	nodes_are(304, "node1        192.168.2.141    on                            r1        guest1\n"
		       "node2        192.168.2.142    on                            r2 r3     guest2, guest3\n"
		       "node3        192.168.2.143    starting: boot loader, 3 s\n");
	tell(3, "start", EVENT_START, 307);
	tell(3, "restore", EVENT_PROGRESS, 330);
	says(1, "mml", UNWELL, 330);
	nodes_are(331, "node1        192.168.2.141    in the cluster                r1        guest1\n"
		       "node2        192.168.2.142    in the cluster                r2 r3     guest2, guest3\n"
		       "node3        192.168.2.143    installing: restore 45 %, 30 s\n");
	tell(3, "seal", EVENT_DONE, 350);
	tell(3, "system", EVENT_START, 360);
	says(1, "mmm", UNWELL, 372);
	tell(3, "healthy", EVENT_DONE, 380);
	see("{\"node\":\"node1\",\"healthy\":true}", 381);
	see("{\"node\":\"node2\",\"healthy\":true}", 382);
	deed_is(400, "rebuild node3, 100 s ago\n"
		     "     1.0 s  node3 is switched on\n"
		     "     7.0 s  node3 is being installed\n"
		     "    60.0 s  node3 is installed and now starts from its disks\n"
		     "    72.0 s  node3 joined the cluster\n"
		     "    80.0 s  node3 says that it is healthy\n"
		     "    82.0 s  all nodes are healthy\n");
}

static void test_its_own_watchdog_resets_it(void **unused)
{
	(void)unused;
	live_state_end(&live, live_state_command(&live, "panic node1", 300), 0, NULL);
	see("{\"node\":\"node2\",\"nodes\":[{\"name\":\"node1\",\"member\":false}]}", 306);
	tell(1, "system", EVENT_DONE, 330);
	tell(1, "network", EVENT_START, 331);
	deed_is(331, "panic node1, 31 s ago\n"
		     "     6.0 s  node1 left the cluster\n"
		     "    30.0 s  node1 restarts\n");
	tell(1, "volumes", EVENT_FAILED, 340);
	nodes_are(341, "node1        192.168.2.141    failed: volumes, 11 s\n"
		       "node2        192.168.2.142    on                            r2        guest2\n"
		       "node3        192.168.2.143    on                            r3        guest3\n"
		       "(on no node)                                                r1        guest1\n");
}

/* QEMU sees at once what nobody else can. */
static void test_a_reset_that_qemu_saw(void **unused)
{
	(void)unused;
	live_state_end(&live, live_state_command(&live, "panic node1", 300), 0, NULL);
	live_state_reset(&live, 1, "is reset by its watchdog", 309.5);
	live_state_reset(&live, 1, "restarts itself", 309.6);
	nodes_are(312, "node1        192.168.2.141    starting: boot loader, 2 s\n"
		       "node2        192.168.2.142    on                            r2        guest2\n"
		       "node3        192.168.2.143    on                            r3        guest3\n"
		       "(on no node)                                                r1        guest1\n");
	tell(1, "system", EVENT_START, 330);
	tell(1, "healthy", EVENT_START, 340);
	says(1, "mmm", UNWELL ",\"complaints\":[\"r1 is syncing\",\"and more\"]", 341);
	nodes_are(342, "node1        192.168.2.141    in the cluster\n"
		       "node2        192.168.2.142    in the cluster                r2        guest2\n"
		       "node3        192.168.2.143    in the cluster                r3        guest3\n"
		       "(on no node)                                                r1        guest1\n"
		       "node1 said 1 s ago: r1 is syncing\n");
	tell(1, "healthy", EVENT_DONE, 350);
	live_state_reset(&live, 1, "restarts itself", 360);
	deed_is(361, "panic node1, 61 s ago\n"
		     "     9.5 s  node1 is reset by its watchdog\n"
		     "    50.0 s  node1 says that it is healthy\n"
		     "    60.0 s  node1 restarts itself\n");
}

static void test_words_of_qemu(void **unused)
{
	(void)unused;
	assert_int_equal(
		vm_event_parse("{\"timestamp\": {\"seconds\": 1}, \"event\": \"WATCHDOG\", \"data\": {\"action\": "
			       "\"reset\"}}"),
		VM_EVENT_WATCHDOG);
	assert_int_equal(
		vm_event_parse("{\"event\": \"RESET\", \"data\": {\"guest\": true, \"reason\": \"guest-reset\"}}"),
		VM_EVENT_RESTART);
	assert_int_equal(vm_event_parse("{\"event\": \"RESET\", \"data\": {\"guest\": false}}"), VM_EVENT_RESET);
	assert_int_equal(vm_event_parse("{\"event\": \"STOP\"}"), VM_EVENT_NONE);
	assert_int_equal(vm_event_parse("{\"return\": {}}"), VM_EVENT_NONE);
	assert_int_equal(vm_event_parse("\r"), VM_EVENT_NONE);
}

/* Cut off it would say that all others are gone. */
static void test_who_has_no_quorum_is_not_believed(void **unused)
{
	(void)unused;
	live_state_end(&live, live_state_command(&live, "cut node3 lan", 300), 0, NULL);
	see("{\"node\":\"node3\",\"quorum\":{\"quorate\":false},\"nodes\":[{\"name\":\"node1\",\"member\":false}]}",
	    304);
	see("{\"node\":\"node3\",\"quorum\":{\"quorate\":false},\"nodes\":[{\"name\":\"node1\",\"member\":false}]}",
	    308);
	deed_is(310, "cut node3 lan, 10 s ago\n     4.0 s  node3 has no quorum\n");
	narrow_is(310, "node1        on                            r1        guest1\n"
		       "node2        on                            r2        guest2\n"
		       "node3        has no quorum                 r3        guest3\n");
}

static void test_a_frozen_one(void **unused)
{
	(void)unused;
	live_state_end(&live, live_state_command(&live, "freeze node2", 300), 0, NULL);
	live_state_freeze(&live, 2, true, 300);
	live_state_freeze(&live, 2, true, 301);
	narrow_is(310, "node1        on                            r1        guest1\n"
		       "node2        frozen                        r2        guest2\n"
		       "node3        on                            r3        guest3\n");
	live_state_freeze(&live, 2, false, 312);
	for (int node = 1; node <= 3; node++)
		says(node, "mmm", WELL, 313);
	deed_is(315, "freeze node2, 15 s ago\n"
		     "     0.0 s  node2 is frozen\n"
		     "    12.0 s  node2 runs again\n"
		     "    12.0 s  all volumes and guests are available again\n"
		     "    13.0 s  all nodes are healthy\n");
}

static void test_all_off_can_lose_nothing(void **unused)
{
	(void)unused;
	says(1, "mmm", WELL, 290);
	narrow_is(292, "node1        healthy                       r1        guest1\n"
		       "node2        healthy                       r2        guest2\n"
		       "node3        healthy                       r3        guest3\n"
		       "node1 said 2 s ago: the cluster can lose any one node\n");
	for (int node = 1; node <= 3; node++)
		live_state_power(&live, node, false, "", 300);
	tell(3, "healthy", EVENT_DONE, 300.1); /* it was still in the file */
	narrow_is(301, "node1        off, 1 s\n"
		       "node2        off, 1 s\n"
		       "node3        off, 1 s\n"
		       "(on no node)                               r1 r2 r3  guest1, guest2, guest3\n");
	assert_null(strstr(live.news.s, "healthy"));
}

#define ALL_ON                                                                                                         \
	"node1        on                            r1        guest1\n"                                                \
	"node2        on                            r2        guest2\n"                                                \
	"node3        on                            r3        guest3\n"

static void test_an_answer_from_before_a_command(void **unused)
{
	const struct demo_seen seen = status(1, "mmm", WELL);
	(void)unused;
	live_state_end(&live, live_state_command(&live, "cut 1", 300), 0, NULL);
	live_state_doubt(&live, 300);
	live_state_see(&live, &seen, 299, 301);
	narrow_is(302, ALL_ON);
	for (int node = 1; node <= 3; node++)
		says(node, "mmm", WELL, 303);
	assert_true(live.well);
	deed_is(304, "cut 1, 4 s ago\n"); /* nothing was seen to be wrong, so nothing is well again */
}

static void test_answers_grow_old(void **unused)
{
	(void)unused;
	says(1, "mmm", WELL, 240);
	hear(3, 240, 240 + LIVE_STALE);
	assert_true(live.well);
	hear(3, 240 + LIVE_STALE, 241 + LIVE_STALE);
	narrow_is(241 + LIVE_STALE, ALL_ON);
}

static void test_a_node_that_has_not_noticed_yet(void **unused)
{
	(void)unused;
	live_state_end(&live, live_state_command(&live, "reset node3", 300), 0, NULL);
	live_state_reset(&live, 3, "is reset", 300);
	says(1, "mmm", WELL ",\"guests\":[{\"volume\":\"r3\",\"on\":\"node3\"}]", 302);
	narrow_is(303, "node1        in the cluster                r1        guest1\n"
		       "node2        in the cluster                r2        guest2\n"
		       "node3        starting: boot loader, 3 s\n"
		       "(on no node)                               r3        guest3\n");
	tell(3, "system", EVENT_START, 320);
	says(1, "mmu", UNWELL ",\"guests\":[{\"volume\":\"r3\",\"on\":\"node3\"}]", 321);
	deed_is(322, "reset node3, 22 s ago\n     0.0 s  node3 is reset\n    21.0 s  node3 left the cluster\n");
}

static void test_one_complaint_ends_all_health(void **unused)
{
	(void)unused;
	says(2, "mmm",
	     UNWELL ",\"complaints\":[\"a disk is missing\"],\"can_lose\":{\"nodes\":null,\"nodes_text\":\"unknown\"}",
	     300);
	narrow_is(301, "node1        in the cluster                r1        guest1\n"
		       "node2        in the cluster                r2        guest2\n"
		       "node3        in the cluster                r3        guest3\n"
		       "node2 said 1 s ago: a disk is missing\n");
}

/* In its last stage, too, it may still be on its way into Pacemaker. */
static void test_a_joining_node_has_not_left(void **unused)
{
	(void)unused;
	live_state_power(&live, 3, false, "", 280);
	says(2, "mmu", UNWELL "," R3_ON_2, 290);
	live_state_end(&live, live_state_command(&live, "start node3", 300), 0, NULL);
	live_state_power(&live, 3, true, "", 300);
	tell(3, "healthy", EVENT_START, 320);
	see("{\"node\":\"node3\",\"nodes\":[{\"name\":\"node3\",\"member\":true,\"online\":null}]}", 321);
	says(3, "jjj", UNWELL, 322);
	says(1, "mmj", UNWELL, 323);
	narrow_is(323, "node1        in the cluster                r1        guest1\n"
		       "node2        in the cluster                r2 r3     guest2, guest3\n"
		       "node3        on\n");
	says(1, "mmm", UNWELL, 324);
	says(3, "jjm", UNWELL, 325);
	deed_is(326, "start node3, 26 s ago\n     0.0 s  node3 is switched on\n    24.0 s  node3 joined the cluster\n");
}

static void test_only_an_unclean_node_is_fenced(void **unused)
{
	(void)unused;
	says(1, "mmm", WELL, 290);
	live_state_end(&live, live_state_command(&live, "button node3", 300), 0, NULL);
	says(1, "mmj", UNWELL, 305);
	says(1, "mml", UNWELL, 310);
	says(1, "mpl", UNWELL, 320);
	says(1, "mul", UNWELL, 321);
	narrow_is(321, "node1        in the cluster                r1        guest1\n"
		       "node2        being fenced                  r2        guest2\n"
		       "node3        not in the cluster            r3        guest3\n");
	says(1, "mll", UNWELL, 330);
	deed_is(331, "button node3, 31 s ago\n"
		     "    10.0 s  node3 left the cluster\n"
		     "    20.0 s  node2 left the cluster\n"
		     "    30.0 s  node2 counts as fenced\n");
}

static void test_a_guest_that_never_answered_is_not_available(void **unused)
{
	(void)unused;
	live_state_add_guest(&live, "debian", 0xc0a802a0, 1);
	live_state_end(&live, live_state_command(&live, "kill node3", 300), 0, NULL);
	live_state_power(&live, 3, false, "", 300);
	says(2, "mml", UNWELL "," R3_ON_2, 310);
	assert_non_null(strstr(live.news.s, "  all volumes are available again, without node3\n"));
}

static void test_a_guest_answers_before_its_volume_is_found(void **unused)
{
	(void)unused;
	live_state_power(&live, 3, false, "", 300);
	hear(2, 300, 310);
	live_state_heard(&live, 2, 310);
	narrow_is(310, "node1        on                            r1        guest1\n"
		       "node2        on                            r2        guest2\n"
		       "node3        off, 10 s\n"
		       "(not known where)                          r3        guest3\n");
	says(2, "mml", UNWELL "," R3_ON_2, 312);
	assert_non_null(strstr(live.news.s, "  r3 is now on node2\n"));
}

static void test_a_saved_cluster_is_asked_first(void **unused)
{
	(void)unused;
	text_free(&live.news);
	live_state_know_nothing(&live, 240);
	narrow_is(240, "node1        on\nnode2        on\nnode3        on\n"
		       "(not known where)                          r1 r2 r3  guest1, guest2, guest3\n");
	says(2, "mmm", UNWELL "," R3_ON_2, 242);
	assert_int_equal(live.place[2], 2);
	assert_null(live.news.s);
}

static void test_five_nodes_in_80_columns(void **unused)
{
	(void)unused;
	make(5);
	live_state_power(&live, 3, false, "", 300);
	hear(2, 300, 303);
	live_state_power(&live, 3, true, "", 303);
	tell(3, "bootloader", EVENT_PROGRESS, 400);
	says(2, "mmlmm",
	     UNWELL "," R3_ON_2
		    "," CAN_LOSE("node1 or node5: r3 is up to date only on node2; r4 is up to date only on node4"),
	     420);
	narrow_is(423, "node1        in the cluster                r1        guest1\n"
		       "node2        in the cluster                r2 r3     guest2, guest3 (silent f...\n"
		       "node3        installing: bootloader 45 %\n"
		       "node4        in the cluster                r4        guest4 (silent for 190 s)\n"
		       "node5        in the cluster                r5        guest5 (silent for 189 s)\n"
		       "node2 said 3 s ago: the cluster can lose node1 or node5: r3 is up to date only\n"
		       "on node2; r4 is up to date only on node4\n");
}

static void test_seven_nodes_in_80_columns(void **unused)
{
	(void)unused;
	make(7);
	for (int node = 1; node <= 7; node++)
		live_state_power(&live, node, false, "", 300);
	narrow_is(301, "node1        off, 1 s\nnode2        off, 1 s\nnode3        off, 1 s\nnode4        off, 1 s\n"
		       "node5        off, 1 s\nnode6        off, 1 s\nnode7        off, 1 s\n"
		       "(on no node)                   r1 r2 r3 r4 r5 r6 r7  guest1, guest2, guest3, ...\n");
}

static void test_what_a_status_says(void **unused)
{
	struct demo_seen seen;
	(void)unused;
	assert_false(demo_seen_parse(&seen, &cluster, ""));
	assert_false(demo_seen_parse(&seen, &cluster, "ssh: connect to host 127.0.0.1: refused"));
	assert_false(demo_seen_parse(&seen, &cluster, "{\"node\":\"node7\"}"));
	assert_true(demo_seen_parse(
		&seen, &cluster,
		"61 1\n{\"node\":\"node2\",\"volumes\":[7,{\"name\":\"r9\"},"
		"{\"name\":\"r1\",\"role\":\"Secondary\",\"peer_role\":\"Secondary\"},"
		"{\"name\":\"r2\",\"role\":\"Secondary\",\"peer_role\":\"Primary\",\"peer\":\"node1\"}],"
		"\"guests\":[{\"name\":\"b\",\"volume\":\"r2\",\"on\":\"node2\"},{\"name\":\"c\",\"volume\":\"r3\","
		"\"on\":\"node3\"},"
		"{\"name\":\"d\",\"volume\":\"r3\",\"on\":null},4],"
		"\"complaints\":[\"r1 is\\u001b[31m nowhere\"],\"healthy\":\"no\"}"));
	assert_int_equal(seen.from, 2);
	assert_int_equal(seen.healthy, DEMO_UNKNOWN);
	assert_int_equal(seen.member[0], DEMO_UNKNOWN);
	assert_int_equal(seen.place[0], 0);
	assert_int_equal(seen.place[1], 1);
	assert_int_equal(seen.place[2], 3);
	assert_string_equal(seen.complaint, "r1 is [31m nowhere");
	assert_string_equal(seen.afford, "");
}

static void test_as_a_file(void **unused)
{
	(void)unused;
	live_state_end(&live, live_state_command(&live, "kill node3", 300.04), 0, NULL);
	live_state_power(&live, 3, false, "", 300.1);
	live_state_end(&live, live_state_command(&live, "on node1 false", 310), 3, "exit status 1\n");
	live_state_command(&live, "drain node1", 320);
	char *json = live_state_json(&live);
	assert_non_null(strstr(json, "\"command\": \"kill node3\",\n      \"at\": 300.0,\n      \"status\": 0,\n"
				     "      \"said\": null,\n      \"happened\": [\n        {\n"
				     "          \"after\": 0.1,\n          \"text\": \"node3 is off\"\n"));
	assert_non_null(strstr(json, "\"status\": 3,\n      \"said\": \"exit status 1\\n\","));
	assert_non_null(strstr(json, "\"command\": \"drain node1\",\n      \"at\": 320.0,\n      \"status\": null,"));
	free(json);
}

static void test_a_screen(void **unused)
{
	struct demo_screen screen = {.columns = 80, .rows = 17};
	struct text out = TEXT_NULL;
	(void)unused;
	live_state_end(&live, live_state_command(&live, "cut 1", 280), 0, NULL);
	live_state_end(&live, live_state_command(&live, "kill node3", 300), 0, NULL);
	live_state_power(&live, 3, false, "", 300.1);
	assert_int_equal(
		demo_board(&out, &live, "Ringlet",
			   "kill: 'node9' is not a node; choose node1, node2, node3, node4, node5, node6 or node7\n",
			   "start nod", 301, &screen),
		15);
	assert_string_equal(out.s, "Ringlet\n"
				   "\n"
				   "node         condition                     volumes   guests\n"
				   "node1        on                            r1        guest1\n"
				   "node2        on                            r2        guest2\n"
				   "node3        off, 1 s\n"
				   "(on no node)                               r3        guest3\n"
				   "\n"
				   "cut 1, 21 s ago\n"
				   "\n"
				   "kill node3, 1 s ago\n"
				   "     0.1 s  node3 is off\n"
				   "\n"
				   "kill: 'node9' is not a node; choose node1, node2, node3, node4, node5, node6 or\n"
				   "node7\n"
				   "> start nod");
	text_free(&out);
}

/* Columns that a line takes, without what only paints. */
static int columns_of(const char *line, size_t length)
{
	int columns = 0;
	for (size_t i = 0; i < length; i++) {
		if (line[i] == '\033')
			i += strcspn(line + i, "m");
		else
			columns += ((unsigned char)line[i] & 0xc0) != 0x80;
	}
	return columns;
}

static void test_it_fits_every_terminal(void **unused)
{
	(void)unused;
	live_state_end(&live, live_state_command(&live, "kill node3", 300), 0, NULL);
	live_state_power(&live, 3, false, "", 300);
	for (int i = 0; i < 20; i++)
		live_state_note(&live, 300 + i,
				"something is said of node%d that is rather long, so that it has no room", i);
	for (int columns = 1; columns < 130; columns += 3)
		for (int rows = 3; rows < 40; rows += 2) {
			struct demo_screen screen = {columns, rows, rows % 4 == 1, true, NULL};
			struct text out = TEXT_NULL;
			int lines = demo_board(&out, &live, "Ringlet, the title", "said\nmore\n", "some words typed",
					       400, &screen);
			if (lines > rows - 1)
				fail_msg("%d lines in %d rows", lines, rows);
			for (const char *s = out.s; *s; s += strcspn(s, "\n") + (strchr(s, '\n') != NULL))
				if (columns >= 3 && columns_of(s, strcspn(s, "\n")) > columns)
					fail_msg("a line of %d in %d columns: %s", columns_of(s, strcspn(s, "\n")),
						 columns, s);
			text_free(&out);
		}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(test_before_any_command, begin, end),
		cmocka_unit_test_setup_teardown(test_a_node_is_killed, begin, end),
		cmocka_unit_test_setup_teardown(test_nobody_has_left_for_a_node_that_starts, begin, end),
		cmocka_unit_test_setup_teardown(test_it_is_rebuilt, begin, end),
		cmocka_unit_test_setup_teardown(test_its_own_watchdog_resets_it, begin, end),
		cmocka_unit_test_setup_teardown(test_a_reset_that_qemu_saw, begin, end),
		cmocka_unit_test(test_words_of_qemu),
		cmocka_unit_test_setup_teardown(test_who_has_no_quorum_is_not_believed, begin, end),
		cmocka_unit_test_setup_teardown(test_a_frozen_one, begin, end),
		cmocka_unit_test_setup_teardown(test_all_off_can_lose_nothing, begin, end),
		cmocka_unit_test_setup_teardown(test_an_answer_from_before_a_command, begin, end),
		cmocka_unit_test_setup_teardown(test_answers_grow_old, begin, end),
		cmocka_unit_test_setup_teardown(test_a_node_that_has_not_noticed_yet, begin, end),
		cmocka_unit_test_setup_teardown(test_one_complaint_ends_all_health, begin, end),
		cmocka_unit_test_setup_teardown(test_a_joining_node_has_not_left, begin, end),
		cmocka_unit_test_setup_teardown(test_only_an_unclean_node_is_fenced, begin, end),
		cmocka_unit_test_setup_teardown(test_a_guest_that_never_answered_is_not_available, begin, end),
		cmocka_unit_test_setup_teardown(test_a_guest_answers_before_its_volume_is_found, begin, end),
		cmocka_unit_test_setup_teardown(test_a_saved_cluster_is_asked_first, begin, end),
		cmocka_unit_test_setup_teardown(test_what_a_status_says, begin, end),
		cmocka_unit_test_teardown(test_five_nodes_in_80_columns, end),
		cmocka_unit_test_teardown(test_seven_nodes_in_80_columns, end),
		cmocka_unit_test_setup_teardown(test_as_a_file, begin, end),
		cmocka_unit_test_setup_teardown(test_a_screen, begin, end),
		cmocka_unit_test_setup_teardown(test_it_fits_every_terminal, begin, end),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
