/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "sizing.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/text.h"
#include "plan/guest/guest_host.h"

#define GIB (UINT64_C(1) << 30)
#define ROUNDS 10    /* of the search; it counts them and no time, so that the result is always the same */
#define ROUNDS_FEW 2 /* for advice, and for a placement that fits already */
#define ROUND 10000  /* changes that are tried, from hot to cold */
#define COOLING 0.005
#define DISK_WEIGHT 2
#define MEMORY_MOST (16384 * GIB)

uint64_t sizing_memory(uint64_t built_in)
{
	return built_in - built_in / 64 - MIN(built_in / 16, GIB / 2);
}

/* A search for the placement. The guests of a volume count as two, the low ones and the others. */
struct search {
	struct sizing *sizing;
	struct capacity_facts facts;
	struct capacity_guest sum[2 * NODES_MAX];
	struct score {
		uint64_t disks, memory, low; /* bytes that lack, summed over all failures; the first counts most */
		uint64_t moved;		     /* and bytes that are sent in live moves */
		uint64_t worst;		     /* the largest part of memory */
		unsigned seconds;	     /* of the longest moves */
	} score;			     /* of the best placement */
	unsigned short seed[3];
};

static uint64_t cost_of(const struct listed_guest *guest)
{
	return guest->off ? 0 : guest_host_cost(guest->memory);
}

static uint64_t beyond(uint64_t wanted, uint64_t room)
{
	return wanted > room ? wanted - room : 0;
}

static void put(struct search *s, size_t i, int volume)
{
	const struct listed_guest *guest = &s->sizing->list->guest[i];
	const int from = s->sizing->volume[i], low = guest->priority == PRIORITY_LOW;
	if (from) {
		s->sum[2 * (from - 1) + low].cost -= cost_of(guest);
		s->sizing->used[from - 1] -= guest->disk;
	}
	s->sum[2 * (volume - 1) + low].cost += cost_of(guest);
	s->sizing->used[volume - 1] += guest->disk;
	s->sizing->volume[i] = volume;
}

static uint64_t disks_lack(const struct sizing *sizing)
{
	uint64_t lack = 0;
	for (int v = 0; v < sizing->cluster->n; v++)
		lack += sizing->size[v] ? beyond(sizing->used[v], sizing->size[v]) : 0;
	return lack;
}

static struct score score_of(const struct search *s)
{
	struct score score = {.disks = disks_lack(s->sizing)};
	for (int node = 1; node <= s->facts.n; node++) {
		struct capacity_failure failure;
		capacity_fail(&failure, NULL, &s->facts, node);
		const uint64_t now = beyond(capacity_used(&s->facts, 0, node), s->facts.node[node - 1].memory);
		const uint64_t then = failure.plan.lacks_above_low;
		score.memory += now + then;
		score.low += failure.plan.lacks;
		for (int i = 0; i < failure.plan.moves; i++)
			score.moved += failure.plan.move[i].memory;
		score.seconds = MAX(score.seconds, failure.plan.seconds);
		score.worst = MAX(score.worst, MAX(now, then));
	}
	return score;
}

/* ---- the first placement: the largest guest first, each where a running cluster would propose it ---- */

struct ranked {
	size_t guest;
	double share; /* of all memory or of all disks, whichever is more */
};

static int by_share(const void *a, const void *b)
{
	const struct ranked *x = a, *y = b;
	return x->share != y->share ? (x->share < y->share ? 1 : -1) : (x->guest > y->guest) - (x->guest < y->guest);
}

/* The volumes that have room for a disk, or else the one with the most. */
static unsigned with_room(const struct sizing *sizing, uint64_t disk)
{
	unsigned among = 0;
	int most = 0;
	for (int v = 0; v < sizing->cluster->n; v++) {
		among |= !sizing->size[v] || sizing->used[v] + disk <= sizing->size[v] ? 1U << v : 0;
		most = sizing->size[v] + sizing->used[most] > sizing->size[most] + sizing->used[v] ? v : most;
	}
	return among ?: 1U << most;
}

static void place(struct search *s)
{
	const struct guest_list *list = s->sizing->list;
	struct ranked *order = xcalloc(list->guests + 1, sizeof *order);
	for (size_t i = 0; i < list->guests; i++) {
		const struct listed_guest *guest = &list->guest[i];
		const double memory = (double)cost_of(guest) / (double)s->facts.node[0].memory;
		const double disk = s->sizing->size[0] ? (double)guest->disk / (double)s->sizing->size[0] : 0;
		order[i] = (struct ranked){i, guest->volume ? INFINITY : fmax(memory, disk)};
	}
	qsort(order, list->guests, sizeof *order, by_share);
	for (size_t i = 0; i < list->guests; i++) {
		const struct listed_guest *guest = &list->guest[order[i].guest];
		put(s, order[i].guest,
		    guest->volume
			    ?: capacity_propose(&s->facts, cost_of(guest), with_room(s->sizing, guest->disk), NULL));
	}
	free(order);
	s->score = score_of(s);
}

/* ---- better ones, by simulated annealing: a change for the worse is kept ever more rarely ---- */

static bool is_better(const struct score *a, const struct score *b)
{
	if (a->disks != b->disks)
		return a->disks < b->disks;
	if (a->memory != b->memory)
		return a->memory < b->memory;
	return a->low != b->low ? a->low < b->low : a->moved < b->moved;
}

/* What lacks, in volumes and nodes. */
static double badness(const struct search *s, const struct score *score)
{
	return (double)score->disks / (double)MAX(s->sizing->size[0], 1) * DISK_WEIGHT +
	       ((double)score->memory + (double)score->low / 20 + (double)score->moved / 200) /
		       (double)s->facts.node[0].memory;
}

/* Moves a guest to another volume. Mostly another one takes its place, and sometimes two do. */
static void try_change(struct search *s, struct score *score, double heat)
{
	const struct guest_list *list = s->sizing->list;
	const int *volume = s->sizing->volume;
	size_t moved[3], count = 0;
	const size_t first = (size_t)nrand48(s->seed) % list->guests, wanted = 1 + (size_t)nrand48(s->seed) % 3;
	const int from = volume[first], to = 1 + (from + (int)(nrand48(s->seed) % (s->facts.n - 1))) % s->facts.n;
	if (list->guest[first].volume)
		return;
	for (int tries = 0; count + 1 < wanted && tries < 4 * s->facts.n; tries++) {
		const size_t other = (size_t)nrand48(s->seed) % list->guests;
		if (volume[other] == to && !list->guest[other].volume)
			put(s, moved[count++] = other, from);
	}
	put(s, first, to);
	const struct score now = score_of(s);
	if (badness(s, &now) - badness(s, score) <= -heat * log(1 - erand48(s->seed))) {
		*score = now;
		return;
	}
	put(s, first, from);
	while (count)
		put(s, moved[--count], to);
}

static void improve(struct search *s, int rounds)
{
	const size_t guests = s->sizing->list->guests;
	int *best = memcpy(xcalloc(guests + 1, sizeof *best), s->sizing->volume, guests * sizeof *best);
	struct score score = s->score;
	for (int i = 0;
	     i < (s->score.disks || s->score.memory ? rounds : ROUNDS_FEW) * ROUND && badness(s, &s->score) > 0; i++) {
		/* At first, a lack of one average guest is often accepted. */
		try_change(s, &score, s->facts.n / (double)guests * pow(COOLING, i % ROUND / (double)ROUND));
		if (is_better(&score, &s->score)) {
			s->score = score;
			memcpy(best, s->sizing->volume, guests * sizeof *best);
		}
	}
	for (size_t i = 0; i < guests; i++)
		put(s, i, best[i]);
	free(best);
}

static void search(struct sizing *sizing, const struct cluster *cluster, const struct server_size *server,
		   const struct guest_list *list, int rounds)
{
	*sizing = (struct sizing){cluster, list, .volume = xcalloc(list->guests + 1, sizeof *sizing->volume)};
	capacity_init(&sizing->facts, cluster);
	for (int k = 0; k < cluster->n; k++) {
		const struct cluster_volume *volume = &cluster->volume[k];
		const uint64_t array = MIN(server[volume->home - 1].array, server[volume->standby - 1].array);
		const struct guest_host host = {.memory = server[k].memory, .volumes = 2 * server[k].array};
		sizing->size[k] = array - array / 50; /* md, DRBD and XFS keep records, and XFS a reserve */
		sizing->facts.node[k].memory = MAX(guest_host_capacity(&host), 1);
		sizing->facts.volume[k].mbit = cluster->profile->cable_speed;
	}
	struct search s = {sizing, sizing->facts, .seed = {1}};
	s.facts.guest = s.sum;
	s.facts.guests = 2 * (size_t)cluster->n;
	for (int i = 0; i < 2 * cluster->n; i++)
		s.sum[i] = (struct capacity_guest){"", 1 + i / 2, .priority = i % 2 ? PRIORITY_LOW : PRIORITY_NORMAL,
						   .runs = true};
	place(&s);
	improve(&s, rounds);
	sizing->disks_lack = s.score.disks;
	sizing->seconds = s.score.seconds;
	sizing->memory_lack = s.score.worst;
}

/* ---- advice ---- */

/* A search with fewer rounds is the beginning of one with more, so what fits here also fits when it is planned. */
static bool would_fit(const struct sizing *sizing, const struct cluster *cluster, const struct server_size *server,
		      unsigned *seconds)
{
	struct sizing other;
	search(&other, cluster, server, sizing->list, ROUNDS_FEW);
	*seconds = other.seconds;
	sizing_free(&other);
	return !other.memory_lack && other.disks_lack <= sizing->disks_lack;
}

static void try_spare(struct sizing *sizing, const struct server_size *server)
{
	struct profile profile = *sizing->cluster->profile;
	struct cluster cluster;
	struct report unread = REPORT_NULL;
	profile.spare = (char *)sizing->cluster->node[sizing->cluster->n - 1].name;
	if (cluster_plan(&cluster, &profile, CLUSTER_ID_NONE, &unread) == 0 &&
	    would_fit(sizing, &cluster, server, &sizing->spare_seconds) && sizing->spare_seconds <= sizing->seconds / 2)
		sizing->spare = profile.spare;
	report_free(&unread);
}

/* Tries the sizes that servers are sold with: 16, 24, 32, 48, 64 GiB and so on. */
static uint64_t helpful_memory(const struct sizing *sizing, const struct server_size *server)
{
	const int n = sizing->cluster->n;
	struct server_size larger[NODES_MAX];
	uint64_t all = 0, least = UINT64_MAX;
	memcpy(larger, server, (size_t)n * sizeof *server);
	for (size_t i = 0; i < sizing->list->guests; i++)
		all += sizing->list->guest[i].priority == PRIORITY_LOW ? 0 : cost_of(&sizing->list->guest[i]);
	for (int k = 0; k < n; k++)
		least = MIN(least, server[k].memory);
	for (uint64_t size = 16 * GIB; size <= MEMORY_MOST; size += size % 3 ? size / 2 : size / 3) {
		for (int k = 0; k < n; k++)
			larger[k].memory = sizing_memory(size);
		if (larger->memory > MAX(least, all / (uint64_t)MAX(n - 1, 1)) &&
		    would_fit(sizing, sizing->cluster, larger, &(unsigned){0}))
			return size;
	}
	return 0;
}

void sizing_make(struct sizing *sizing, const struct cluster *cluster, const struct server_size *server,
		 const struct guest_list *list)
{
	search(sizing, cluster, server, list, ROUNDS);
	for (size_t i = 0; i < list->guests; i++)
		if (!list->guest[i].off)
			capacity_add(&sizing->facts, (struct capacity_guest){list->guest[i].name, sizing->volume[i],
									     cost_of(&list->guest[i]),
									     list->guest[i].priority, .runs = true});
	if (sizing->memory_lack)
		sizing->memory_needed = helpful_memory(sizing, server);
	else if (sizing->seconds && !cluster->spare)
		try_spare(sizing, server);
}

void sizing_free(struct sizing *sizing)
{
	capacity_free(&sizing->facts);
	free(sizing->volume);
	sizing->volume = NULL;
}
