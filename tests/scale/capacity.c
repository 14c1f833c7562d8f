/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * make bench-capacity: the share of all nodes' memory that guests can use, if any one node may fail. Guests of mixed
 * sizes arrive one by one, go to the volume that capacity_propose() names, and stay there. A run ends at the first
 * guest that fits nowhere. It fails if a median is below its goal.
 */
#include <stdio.h>
#include <stdlib.h>

#include "base/text.h"
#include "plan/capacity/capacity_report.h"
#include "plan/guest/guest_host.h"
#include "sys/os/clock.h"

#define RUNS 1001
#define NODE_MEMORY (UINT64_C(126) << 30) /* for guests, of 128 GiB */

static const int goal[NODES_MAX + 1] = {[3] = 62, [5] = 73, [7] = 76};

static uint64_t draw(unsigned short seed[3])
{
	static const struct {
		uint64_t gib;
		long percent;
	} sizes[] = {{2, 15}, {4, 30}, {8, 30}, {16, 18}, {32, 7}};
	int i = 0;
	for (long left = nrand48(seed) % 100; left >= sizes[i].percent; i++)
		left -= sizes[i].percent;
	return guest_host_cost(sizes[i].gib << 30);
}

/* The spare, if any, is the last node. */
static void plan(struct cluster *cluster, struct profile *profile, int n, bool spare)
{
	struct text text = TEXT_NULL;
	struct report report = REPORT_NULL;
	text_add(&text, "[cluster]\nname=t\nnetwork=192.0.2.0/24\n"
			"root-password-hash=$5$abcdefgh$yCRyZsKWBzTVQmVpZoVyNYb1sU8OUNJgIMjhkVbOdT9\n");
	if (spare)
		text_add(&text, "[ha]\nspare=node%d\n", n);
	for (int k = 1; k <= n; k++)
		text_add(&text, "[node node%d]\naddress=192.0.2.%d\n", k, k);
	if (profile_read_text(profile, "bench.conf", text.s, &report) != 0 ||
	    cluster_plan(cluster, profile, CLUSTER_ID_NONE, &report) != 0) {
		report_print(&report, stderr, false);
		exit(2);
	}
	report_free(&report);
	text_free(&text);
}

static void begin(struct capacity_facts *facts, const struct cluster *cluster)
{
	capacity_init(facts, cluster);
	for (int i = 0; i < facts->n; i++)
		facts->node[i].memory = NODE_MEMORY;
}

/* Returns the per cent. *moves: raised to the most that any failure then needs. */
static double fill(const struct cluster *cluster, unsigned short seed[3], int *moves)
{
	struct capacity_facts facts;
	begin(&facts, cluster);
	for (bool fits = true; fits;) {
		const uint64_t cost = draw(seed);
		const int volume = capacity_propose(&facts, cost, 0, &fits);
		if (fits)
			capacity_add(&facts, (struct capacity_guest){"", volume, cost, .runs = true});
	}
	for (int node = 1; node <= facts.n; node++) {
		struct capacity_failure failure;
		capacity_fail(&failure, NULL, &facts, node);
		if (failure.plan.lacks)
			abort();
		*moves = failure.plan.moves > *moves ? failure.plan.moves : *moves;
	}
	const double share = 100.0 * (double)capacity_used(&facts, 0, 0) / (double)NODE_MEMORY / facts.n;
	capacity_free(&facts);
	return share;
}

static int by_size(const void *a, const void *b)
{
	return (*(const double *)a > *(const double *)b) - (*(const double *)a < *(const double *)b);
}

/* Prints a cell and the moves, and returns the median. */
static double measure(int n, bool spare)
{
	static double share[RUNS];
	struct profile profile;
	struct cluster cluster;
	unsigned short seed[3] = {1, 2, (unsigned short)n};
	int moves = 0;
	plan(&cluster, &profile, n, spare);
	for (int run = 0; run < RUNS; run++)
		share[run] = fill(&cluster, seed, &moves);
	qsort(share, RUNS, sizeof *share, by_size);
	printf(" %.1f %% (%.0f to %.0f) | %d |", share[RUNS / 2], share[RUNS / 10], share[RUNS - 1 - RUNS / 10], moves);
	profile_free(&profile);
	return share[RUNS / 2];
}

static void time_report(void)
{
	struct profile profile;
	struct cluster cluster;
	struct capacity_facts facts;
	plan(&cluster, &profile, NODES_MAX, true);
	begin(&facts, &cluster);
	for (int i = 0; i < 200; i++)
		capacity_add(&facts, (struct capacity_guest){"guest", capacity_propose(&facts, 3U << 30, 0, NULL),
							     3U << 30, .runs = true});
	const double since = clock_now();
	for (int i = 0; i < 20; i++)
		json_object_put(capacity_json(&facts, CAPACITY_USUAL_COST));
	printf("\nthe whole report on seven nodes with 200 guests: %.1f ms\n", (clock_now() - since) * 1000 / 20);
	capacity_free(&facts);
	profile_free(&profile);
}

int main(void)
{
	bool reached = true;
	puts("| nodes | without a spare | moves | with a spare | moves |\n| --- | --- | --- | --- | --- |");
	for (int n = 2; n <= NODES_MAX; n++) {
		printf("| %d |", n);
		measure(n, false);
		if (n > 2)
			reached &= measure(n, true) >= goal[n];
		puts(n > 2 ? "" : " | |");
	}
	time_report();
	puts(reached ? "all goals are reached" : "a goal is missed");
	return !reached;
}
