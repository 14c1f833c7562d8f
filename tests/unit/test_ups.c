/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A UPS: what it says, when the cluster goes off, and when it may start again. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "unit.h"
#include "plan/apply/apply.h"
#include "plan/check/evaluate.h"
#include "plan/node/files.h"
#include "planned.h"

#define HEAD                                                                                                           \
	"[cluster]\nname = t\nnetwork = 192.168.2.0/24\ngateway = 192.168.2.1\nroot-password-hash = "                  \
	"$6$ringlettest$JNgth.1TqrbDws9yA2GdpDS7nUiOw3Qw/"                                                             \
	"mLToKg1y6o/2HwOzFuV/G.FvW1.Y9KPPlyvveRZawoI4nF9ov7k20\n"                                                      \
	"[node a]\naddress = 192.168.2.11\n[node b]\naddress = 192.168.2.12\n[node c]\naddress = 192.168.2.13\n"

static struct profile profile;
static struct cluster cluster;
static struct ups_outage memory;

static void use(const char *ups)
{
	char text[2048];
	profile_free(&profile);
	snprintf(text, sizeof text, "%s%s", HEAD, ups);
	plan_text(&cluster, &profile, CLUSTER_ID_NONE, text);
	memory = (struct ups_outage){0};
}

static struct ups_facts says(const char *text)
{
	struct ups_facts ups;
	ups_read(&ups, text);
	return ups;
}

static void reads(void **state)
{
	(void)state;
	struct ups_facts ups = says("battery.charge: 83.5\nbattery.charge.low: 10\nbattery.runtime: 1500\n"
				    "ups.model: Smart-UPS 750\nups.status: OL CHRG\n");
	assert_true(ups.known && !ups.battery && !ups.low && !ups.replace && !ups.overload);
	assert_int_equal(ups.charge, 83);
	assert_int_equal(ups.left, 1500);
	assert_string_equal(ups.model, "Smart-UPS 750");
	char *text = ups_text(&ups);
	assert_string_equal(text, "on the mains, 83 %, lasts 25 min");
	free(text);

	ups = says("ups.status: OB LB\n");
	assert_true(ups.known && ups.battery && ups.low && ups.charge == -1 && ups.left == -1);
	ups = says("ups.status: FSD OB");
	assert_true(ups.battery && ups.low);
	ups = says("ups.status: OL LB RB OVER\n"); /* the mains are back, and the battery is still empty */
	assert_true(ups.known && !ups.battery && !ups.low && ups.replace && ups.overload);
	ups = says("ups.status: FSD OL\n"); /* it has not been taken back */
	assert_true(ups.known && !ups.battery && !ups.low);
	ups = says("ups.status: OB CAL LB\n"); /* it measures its battery */
	assert_true(ups.known && !ups.battery && !ups.low);
	const char *const nothing[] = {NULL,
				       "",
				       "Error: Data stale\n",
				       "ups.status: \n",
				       "ups.status: WAIT\n",
				       "ups.status: OBLB\n",
				       "xups.status: OB\n"};
	for (size_t i = 0; i < sizeof nothing / sizeof *nothing; i++)
		assert_false(says(nothing[i]).known);
}

/* The step at that second of the boot. */
static enum ups_step at(long now, const char *status, bool leaving, bool halted, int node)
{
	struct ups_facts ups = says(status);
	const struct ups_context context = {&cluster, node, &ups, now, leaving, halted, {false}};
	return ups_decide(&memory, &context);
}

#define MAINS "ups.status: OL\nbattery.charge: 80\n"
#define FLAT "ups.status: OL\nbattery.charge: 5\n"
#define BATTERY "ups.status: OB\nbattery.charge: 80\n"
#define LOW "ups.status: OB LB\nbattery.charge: 5\n"

/* Nothing here may stop a healthy cluster. */
static void healthy(void **state)
{
	(void)state;
	use("[ups]\nnode = a\n");
	for (long now = 1; now < 100000; now += 1000)
		assert_int_equal(at(now, now % 3 ? MAINS : NULL, false, false, 1), UPS_NOTHING);
	/* short failures, one after the other */
	for (long now = 1; now < 100000; now += 200)
		assert_int_equal(at(now, now / 200 % 2 ? MAINS : BATTERY, false, false, 1), UPS_NOTHING);
	/* a single wrong look */
	at(200000, MAINS, false, false, 1);
	assert_int_equal(at(200010, LOW, false, false, 1), UPS_NOTHING);
	assert_int_equal(at(200020, MAINS, false, false, 1), UPS_NOTHING);
	assert_int_equal(memory.since, 0);
	/* a measurement of the battery takes hours */
	for (long now = 300000; now < 310000; now += 10)
		assert_int_equal(at(now, "ups.status: OB LB CAL\n", false, false, 1), UPS_NOTHING);
}

static void goes_off(void **state)
{
	(void)state;
	use("[ups]\nnode = a\nminutes = 3\n");
	assert_int_equal(at(100, BATTERY, false, false, 1), UPS_NOTHING);
	assert_int_equal(at(279, BATTERY, false, false, 1), UPS_NOTHING);
	assert_int_equal(at(280, BATTERY, false, false, 1), UPS_CLUSTER_OFF);
	assert_int_equal(at(290, BATTERY, true, false, 1), UPS_NOTHING); /* it does */
	assert_int_equal(at(300, BATTERY, false, false, 1),
			 UPS_CLUSTER_OFF);				 /* that failed, and everything runs again */
	assert_int_equal(at(310, BATTERY, false, true, 1), UPS_NOTHING); /* nothing runs any more */

	use("[ups]\nnode = a\n");
	assert_int_equal(at(100, BATTERY, false, false, 1), UPS_NOTHING);
	assert_int_equal(at(110, LOW, false, false, 1), UPS_CLUSTER_OFF);
}

/* Many UPSes lose their USB connection when the mains fail. */
static void falls_silent(void **state)
{
	(void)state;
	use("[ups]\nnode = a\n");
	assert_int_equal(at(100, BATTERY, false, false, 1), UPS_NOTHING);
	assert_int_equal(at(390, NULL, false, false, 1), UPS_NOTHING);
	assert_int_equal(at(400, NULL, false, false, 1), UPS_CLUSTER_OFF);
	assert_int_equal(at(410, MAINS, false, false, 1), UPS_NOTHING);
	assert_int_equal(at(1000, NULL, false, false, 1), UPS_NOTHING);
}

static void comes_back(void **state)
{
	(void)state;
	use("[ups]\nnode = a\n");
	at(100, BATTERY, false, false, 1);
	assert_int_equal(at(400, BATTERY, false, false, 1), UPS_CLUSTER_OFF);
	assert_int_equal(at(410, MAINS, true, true, 1), UPS_CANCEL);
	assert_int_equal(at(420, MAINS, false, true, 1), UPS_NOTHING); /* it is being undone */
	assert_int_equal(memory.since, 0);
	/* With an empty battery it goes off all the same, and waits after its start. */
	at(500, LOW, false, false, 1);
	assert_int_equal(at(510, LOW, false, false, 1), UPS_CLUSTER_OFF);
	assert_int_equal(at(520, FLAT, true, true, 1), UPS_NOTHING);
}

/* All nodes watch a server. If the first one does nothing, the next one does. */
static void in_turn(void **state)
{
	(void)state;
	use("[ups]\nserver = ups@192.168.2.5\n");
	assert_true(ups_watches(&cluster, 1) && ups_watches(&cluster, 3));
	at(100, BATTERY, false, false, 3);
	assert_int_equal(at(400, BATTERY, false, false, 3), UPS_NOTHING);
	assert_int_equal(at(519, BATTERY, false, false, 3), UPS_NOTHING);
	assert_int_equal(at(520, BATTERY, false, true, 3), UPS_NOTHING); /* the first one has begun */
	assert_int_equal(at(520, BATTERY, false, false, 3), UPS_CLUSTER_OFF);
}

/* A battery that is low, or lasts only for a shutdown, leaves no time for turns or for slow guests. */
static void hurries(void **state)
{
	(void)state;
	use("[ups]\nserver = ups@192.168.2.5\n");
	at(100, BATTERY, false, false, 3);
	assert_int_equal(at(110, "ups.status: OB\nbattery.runtime: 241\n", false, false, 3), UPS_NOTHING);
	assert_int_equal(at(120, "ups.status: OB\nbattery.runtime: 0\n", false, false, 3), UPS_NOTHING);
	assert_int_equal(at(130, "ups.status: OB\nbattery.runtime: 240\n", false, false, 3), UPS_CLUSTER_OFF);
	struct ups_facts ups = says("ups.status: OB LB\nbattery.runtime: 61\n");
	assert_true(!ups_is_spent(&ups, 179) && ups_is_spent(&ups, 180));
	ups = says("ups.status: FSD OB\nbattery.runtime: 1200\n");
	assert_true(!ups_is_spent(&ups, 59) && ups_is_spent(&ups, 60));
	ups = says(LOW);
	assert_true(!ups_is_spent(&ups, 59) && ups_is_spent(&ups, 60));
	ups = says("ups.status: OL LB\nbattery.runtime: 20\n");
	assert_false(ups_is_spent(&ups, 500));
}

static void is_asked(void **state)
{
	(void)state;
	const char *const where[] = {"ups@10.254.254.18", "ups@127.0.0.1", "ups@10.254.254.18"};
	use("[ups]\nnode = b\n");
	for (int node = 1; node <= 3; node++) {
		char *source = ups_source(&cluster, node, node);
		assert_string_equal(source, where[node - 1]);
		assert_int_equal(ups_watches(&cluster, node), node == 2);
		free(source);
	}
}

static void complains(const char *status, bool halted, int node, const char *wanted)
{
	struct health_facts facts;
	struct findings all;
	health_facts_init(&facts, &cluster, node);
	facts.ups = says(status);
	facts.ha.halted = halted;
	evaluate(&all, &facts, NULL);
	char *line = findings_line(&all);
	bool found = strstr(line, wanted);
	if (!found)
		print_message("not said: '%s', but: %s\n", wanted, line);
	assert_true(found);
	free(line);
	findings_free(&all);
}

/* A UPS with a network card: each node has its own driver, and the first one acts. */
static void by_network(void **state)
{
	(void)state;
	use("[ups]\ncard = 192.168.2.6\n");
	assert_true(ups_watches(&cluster, 1) && ups_watches(&cluster, 3));
	char *source = ups_source(&cluster, 2, 2);
	assert_string_equal(source, "ups@127.0.0.1");
	free(source);
	at(100, BATTERY, false, false, 2);
	assert_int_equal(at(459, BATTERY, false, false, 2), UPS_NOTHING);
	assert_int_equal(at(460, BATTERY, false, false, 2), UPS_CLUSTER_OFF);
	complains(NULL, false, 2, "the UPS's network card 192.168.2.6 does not answer");
}

/* Each node has a UPS. mains: the letters of the others that have power. */
static enum ups_step alone(const char *mains, int node, long seconds)
{
	struct ups_facts ups = says(BATTERY);
	struct ups_context context = {&cluster, node, &ups, 1000, false, false, {false}};
	for (; *mains; mains++)
		context.mains[*mains - 'a'] = true;
	memory = (struct ups_outage){1000 - seconds, false};
	return ups_decide(&memory, &context);
}

static void one_for_each(void **state)
{
	(void)state;
	use("[ups]\nnode = a\nnode = b\nnode = c\n");
	assert_true(ups_watches(&cluster, 1) && ups_watches(&cluster, 3));
	char *source = ups_source(&cluster, 1, 3);
	assert_string_equal(source, "ups@10.254.254.19");
	free(source);
	assert_int_equal(alone("ab", 3, 299), UPS_NOTHING);
	assert_int_equal(alone("ab", 3, 300), UPS_NODE_OFF);
	assert_int_equal(alone("bc", 1, 300), UPS_NODE_OFF);
	/* One node would have no majority. The first one on battery acts, and the next one a minute later. */
	assert_int_equal(alone("a", 2, 300), UPS_CLUSTER_OFF);
	assert_int_equal(alone("a", 3, 359), UPS_NOTHING);
	assert_int_equal(alone("a", 3, 360), UPS_CLUSTER_OFF);
	assert_int_equal(alone("", 1, 300), UPS_CLUSTER_OFF);
	assert_int_equal(alone("", 3, 419), UPS_NOTHING);

	/* Three of five are a majority, but a volume has both of its halves on two neighbours. */
	use("[node d]\naddress = 192.168.2.14\n[node e]\naddress = 192.168.2.15\n"
	    "[ups]\nnode = a\nnode = b\nnode = c\nnode = d\nnode = e\n");
	assert_int_equal(alone("bde", 1, 300), UPS_NODE_OFF);
	assert_int_equal(alone("cde", 1, 300), UPS_CLUSTER_OFF);
	assert_int_equal(alone("bd", 1, 300), UPS_CLUSTER_OFF);
}

/* Everything starts when all of them have power. */
static void the_worst(void **state)
{
	(void)state;
	struct ups_facts all = says("ups.status: OL\nbattery.charge: 90\n"),
			 one = says("ups.status: OB LB\nbattery.charge: 20\nbattery.runtime: 60\n"), none = says(NULL);
	ups_join(&all, &one);
	assert_true(all.known && all.battery && all.low && all.charge == 20 && all.left == 60);
	ups_join(&all, &none);
	assert_true(!all.known && all.charge == 20);
}

static bool bears(const char *status, double up)
{
	struct ups_facts ups = says(status);
	return ups_may_resume(&ups, &profile, up);
}

static void starts(void **state)
{
	(void)state;
	use("");
	assert_true(bears(NULL, 1));
	use("[ups]\nnode = a\n");
	assert_true(bears(MAINS, 1));
	assert_true(bears("ups.status: OL\n", 1)); /* it does not tell its charge */
	assert_true(bears("ups.status: OL\nbattery.charge: 30\n", 1));
	assert_false(bears("ups.status: OL\nbattery.charge: 29\n", 100000));
	assert_false(bears(BATTERY, 100000));
	assert_false(bears(NULL, 599));
	assert_true(bears(NULL, 600));
}

static void is_judged(void **state)
{
	(void)state;
	use("[ups]\nnode = a\n");
	complains(BATTERY, false, 2,
		  "the mains have failed and the UPS is on battery (80 %); after 5 min, or when that is low, the whole "
		  "cluster goes off");
	complains(FLAT, true, 2,
		  "no guest starts before the UPS could bridge another outage (it has 5 % of 30 %); to start them now, "
		  "run: ringctl ups start");
	complains(LOW, true, 2, "no guest starts before the mains are back");
	use("[ups]\nnode = a\nnode = b\nnode = c\n");
	complains(BATTERY, false, 2,
		  "the UPS is on battery (80 %); after 5 min, or when that is low, this node goes off");
	use("[ups]\nnode = a\n");
	complains(NULL, true, 2, "no guest starts before the UPS answers, or until 10 min after the start");
	complains(NULL, false, 1, "the UPS does not answer; check its USB cable");
	complains("ups.status: OL RB", false, 2, "the UPS asks for a new battery");
	complains("ups.status: OL OVER", false, 2, "the UPS is overloaded");
}

/* Its files, and only they, are new on a node, and running nodes take them without a restart. */
static void is_applied(void **state)
{
	(void)state;
	struct file_list with, without;
	size_t more = 0;
	use("");
	node_files(&without, &cluster, NULL, 1, NULL);
	use("[ups]\nnode = a\n");
	node_files(&with, &cluster, NULL, 1, NULL);
	for (size_t i = 0; i < with.count; i++) {
		const char *path = with.files[i].path;
		if (file_find(&without, path))
			continue;
		more++;
		assert_int_equal(apply_rule(path)->effect, APPLY_SERVICE);
		assert_true(strstr(apply_rule(path)->command, "ringlet-ups.timer"));
	}
	assert_int_equal(more, 6);
	assert_int_equal(with.count, without.count + more);
	file_list_free(&with);
	file_list_free(&without);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(reads),	cmocka_unit_test(healthy),    cmocka_unit_test(goes_off),
		cmocka_unit_test(falls_silent), cmocka_unit_test(comes_back), cmocka_unit_test(in_turn),
		cmocka_unit_test(is_asked),	cmocka_unit_test(starts),     cmocka_unit_test(is_judged),
		cmocka_unit_test(one_for_each), cmocka_unit_test(the_worst),  cmocka_unit_test(by_network),
		cmocka_unit_test(is_applied),	cmocka_unit_test(hurries),
	};
	int result = cmocka_run_group_tests(tests, NULL, NULL);
	profile_free(&profile);
	return result;
}
