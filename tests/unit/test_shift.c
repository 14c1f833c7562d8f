/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Drains, failures and the way home on full rings of four to seven nodes, move by move. No node is ever overfilled. */
#include <string.h>

#include "unit.h"
#include "plan/failover/switchover.h"

#define NODE (UINT64_C(100) << 30)
#define LIGHT (UINT64_C(1) << 30)

static const struct profile profile = {.token = 1000};
static struct cluster cluster;
static struct switchover_facts facts;
static struct switchover_guest guest = {.name = "guest", .memory = LIGHT};
static struct switchover_plan plan;
static int moves;

/* The last node is the spare. All volumes but the light one fill a node, less the light one. */
static void full(int n)
{
	static const char *const names[] = {"node1", "node2", "node3", "node4", "node5", "node6", "node7"};
	const int light = n - (n - 1) / 2;
	capacity_free(&facts.capacity);
	cluster = (struct cluster){.n = n, .profile = &profile};
	facts = (struct switchover_facts){.cluster = &cluster, .failover = true, .known = true, .quorum = true};
	for (int k = 1; k <= n; k++) {
		cluster.node[k - 1] =
			(struct cluster_node){.number = k, .name = names[k - 1], .own = k, .copy = k % n + 1};
		cluster.volume[k - 1] = (struct cluster_volume){
			k, {'r', (char)('0' + k)}, .home = k, .standby = k > 1 ? k - 1 : n, .prefers = k - (k > light)};
		facts.node[k - 1] = (struct switchover_node){.online = true, .answers = true};
		facts.volume[k - 1] = (struct switchover_volume){.on = cluster.volume[k - 1].prefers,
								 .seen = true,
								 .connection = DRBD_CONNECTED,
								 .disk = {DISK_UP_TO_DATE, DISK_UP_TO_DATE},
								 .looked = true,
								 .guest = &guest,
								 .guests = 1};
	}
	capacity_init(&facts.capacity, &cluster);
	for (int k = 1; k <= n; k++) {
		facts.capacity.node[k - 1].memory = NODE;
		capacity_add(&facts.capacity,
			     (struct capacity_guest){"guest", k, .cost = k == light ? LIGHT : NODE - LIGHT});
	}
	moves = 0;
}

static uint64_t load_of(int node)
{
	uint64_t load = 0;
	for (int i = 0; i < cluster.n; i++)
		load += facts.volume[i].on == node ? facts.capacity.guest[i].cost : 0;
	return load;
}

/* Memory is reserved before guests leave, and until their volume has arrived. */
static void walk(const struct switchover_plan *steps)
{
	bool reserved[NODES_MAX] = {false};
	for (const struct switchover_step *s = steps->step; s < steps->step + steps->count; s++) {
		if (s->what == SWITCHOVER_RESERVE || s->what == SWITCHOVER_UNRESERVE)
			reserved[s->volume - 1] = s->what == SWITCHOVER_RESERVE;
		if (s->what == SWITCHOVER_GO || s->what == SWITCHOVER_AWAIT)
			assert_true(reserved[s->volume - 1]);
		if (s->what == SWITCHOVER_DRAIN)
			facts.node[s->node - 1].drained = true;
		if (s->what != SWITCHOVER_AWAIT)
			continue;
		facts.volume[s->volume - 1].on = s->node;
		assert_true(load_of(s->node) <= NODE);
	}
	assert_null(memchr(reserved, true, sizeof reserved));
}

static void move(struct capacity_move m)
{
	struct switchover_plan steps;
	assert_int_equal(switchover_move(&steps, &facts, m.volume, m.to, NULL), 0);
	walk(&steps);
	assert_true(++moves < CAPACITY_MOVES_MAX);
}

/* As ringctl does it. */
static int obey(switchover_decision *decide, int number, struct switchover_wish wish)
{
	int refused;
	while (!(refused = decide(&plan, &facts, number, &wish, NULL)) && plan.before.moves)
		move(plan.before.move[0]);
	walk(&plan);
	for (int i = 0; i < plan.after.moves; i++)
		move(plan.after.move[i]);
	return refused;
}

static const struct switchover_wish plain, alone = {.no_shift = true};

static int away(void)
{
	int count = 0;
	for (int i = 0; i < cluster.n; i++)
		count += facts.volume[i].on != cluster.volume[i].prefers;
	return count;
}

/* The update and the rehearsal name only the volumes that prefer the node. */
static void each_node_is_updated(void **unused)
{
	(void)unused;
	for (int n = 4; n <= NODES_MAX; n++)
		for (int node = 1; node <= n; node++) {
			full(n);
			assert_int_equal(obey(switchover_drain, node, plain), 0);
			assert_int_equal(load_of(node), 0);
			assert_true(moves <= 2);
			for (int k = 1; k <= n; k++) /* the shift is still needed */
				if (facts.volume[k - 1].on != cluster.volume[k - 1].prefers)
					assert_int_equal(obey(switchover_home, k, plain), 1);
			facts.node[node - 1].drained = false;
			for (int k = 1; k <= n; k++)
				if (cluster.volume[k - 1].prefers == node)
					assert_int_equal(obey(switchover_home, k, plain), 0);
			assert_int_equal(away(), 0);
		}
}

static void set_alive(int node, bool alive)
{
	facts.node[node - 1] = (struct switchover_node){.online = alive, .answers = alive};
	for (int i = 0; i < cluster.n; i++) {
		if (switchover_end(&cluster.volume[i], node) >= 0)
			facts.volume[i].connection = alive ? DRBD_CONNECTED : DRBD_WF_CONNECTION;
		if (!alive && facts.volume[i].on == node)
			facts.volume[i].on = cluster_peer(&cluster.volume[i], node);
	}
}

/* With return = auto, each volume tries by itself, in any order. */
static void each_node_fails_and_returns(void **unused)
{
	(void)unused;
	for (int n = 4; n <= NODES_MAX; n++)
		for (int node = 1; node <= n; node++) {
			full(n);
			set_alive(node, false);
			assert_int_equal(obey(switchover_shift, 0, plain), 0);
			for (int k = 1; k <= n; k++)
				assert_true(load_of(k) <= NODE);
			const int needed = away();
			for (int round = 0; round < 4; round++) {
				for (int k = 1; k <= n; k++)
					obey(switchover_home, k, alone);
				assert_true(round > 0 || away() == needed);
				set_alive(node, true);
			}
			assert_int_equal(away(), 0);
		}
}

static void only_sound_volumes_are_shifted(void **unused)
{
	(void)unused;
	static struct switchover_guest busy = {.name = "busy", .busy = true};
	for (int fault = 0; fault < 8; fault++) {
		full(4);
		set_alive(2, false);
		struct switchover_volume *r1 = facts.volume;
		r1->connection = fault == 0 ? DRBD_STANDALONE : r1->connection;
		r1->disk[1] = fault == 1 ? DISK_INCONSISTENT : r1->disk[1];
		r1->disk[0] = fault == 2 ? DISK_INCONSISTENT : r1->disk[0];
		r1->suspended = fault == 3;
		r1->guest = fault == 4 ? &busy : r1->guest;
		facts.node[3].drained = fault == 5;
		facts.node[3].answers = fault != 6;
		facts.volume[3].reserved[0] = fault == 7;
		assert_int_equal(obey(switchover_shift, 0, plain), 1);
		assert_int_equal(moves, 0);
	}
}

static void a_volume_that_was_away_before_stays(void **unused)
{
	(void)unused;
	full(7);
	facts.volume[0].on = 7;
	facts.volume[3].on = 3;
	assert_int_equal(obey(switchover_home, 4, plain), 0);
	assert_int_equal(facts.volume[0].on, 7);
}

/* Each of these lets r1 go to node1, whose memory is too small for all that its guests have. */
static void what_is_touched_has_to_fit(void **unused)
{
	(void)unused;
	for (int excuse = 0; excuse < 3; excuse++) {
		full(4);
		facts.volume[0].on = 4;
		facts.node[0].available = NODE / 2;
		facts.capacity.node[0].memory = excuse == 1 ? 0 : NODE / 2;
		facts.capacity.partial = excuse == 1;
		facts.capacity.overcommit = excuse == 2;
		switchover_decision *decide = excuse ? switchover_drain : switchover_home;
		guest.used = NODE / 2 + 1;
		assert_int_equal(decide(&plan, &facts, excuse ? 4 : 1, &plain, NULL), 1);
		assert_true(plan.forcible);
		guest.used = NODE / 2;
		assert_int_equal(decide(&plan, &facts, excuse ? 4 : 1, &plain, NULL), 0);
	}
	full(4); /* a backup that has the memory for now gives way */
	facts.node[3].available = 1;
	assert_int_equal(obey(switchover_drain, 1, plain), 0);
	guest.used = 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_node_is_updated),		  cmocka_unit_test(each_node_fails_and_returns),
		cmocka_unit_test(only_sound_volumes_are_shifted), cmocka_unit_test(a_volume_that_was_away_before_stays),
		cmocka_unit_test(what_is_touched_has_to_fit),
	};
	const int failed = cmocka_run_group_tests(tests, NULL, NULL);
	capacity_free(&facts.capacity);
	return failed;
}
