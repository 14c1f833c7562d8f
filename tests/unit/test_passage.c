/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How long a volume that moves is said to have been interrupted. */
#include <stdlib.h>

#include "unit.h"
#include "ringctl/switchover/switchover_passage.h"
#include "sys/os/clock.h"

static const struct self self = {
	.cluster = {.n = 2, .node = {{.name = "node1", .own = 1, .copy = 2}, {.name = "node2", .own = 2, .copy = 1}}},
};

/* Both nodes have answered at that time, and r1 was in use on this one. */
static void look(struct switchover_passage *passage, int node, double when)
{
	struct switchover_world world = {
		.self = &self, .state = {{.there = true}, {.there = true}}, .looked = {when, when}};
	int minor = switchover_minor(&self.cluster, node, 1);
	world.state[node - 1].mounted[minor] = true;
	world.state[node - 1].drbd[minor].role = ROLE_PRIMARY;
	free(switchover_passage_look(passage, &world, &(struct switchover_volume){0}));
}

static void test_a_move_between_two_looks_has_taken_time(void **unused)
{
	(void)unused;
	struct switchover_passage passage = {.volume = 1, .from = 1, .to = 2};
	double now = clock_now();
	look(&passage, 1, now - 3);
	look(&passage, 1, now - 2);
	assert_true(!passage.gone && !passage.back);
	look(&passage, 2, now);
	assert_true(passage.gone == now - 2);
	assert_true(passage.back >= now);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(test_a_move_between_two_looks_has_taken_time)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
