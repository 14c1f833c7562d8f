/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A model of three nodes and one volume, whose halves lie on nodes 0 and 1: cables are cut and joined, nodes die and
 * come back, Corosync notices late, Pacemaker joins later still, its configuration spreads only as far as the ring
 * reaches, and the newest one wins where parts meet. Between any two steps of DRBD's handler, which is judged by
 * fence_peer_judge() as on a node, anything else may happen. Every order of events is walked, up to so many faults.
 * In none may a half go on, or begin, that lacks a write which was acknowledged.
 *
 * Left out: the tenths of a second until a configuration is on the disks, and how long a resync takes.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "unit.h"
#include "plan/failover/fence_peer.h"
#include "plan/health/health.h"

#define NODES 3
#define ALL 7

/* Pacemaker's configuration, as far as it matters: its version, and who has claimed the volume. */
struct cib {
	uint8_t term, epoch, holder; /* 0: nobody; else the node, from 1 */
};

/* What the handler has decided, and not done yet. */
enum todo { LOOK, CLAIM, GO_ON, GIVE_UP };

/* DRBD's handler on one node, with what it saw when it last looked. */
struct handler {
	uint8_t runs, todo, new_ring, view, ring;
	int8_t joined, known;
	uint8_t peer, holder;
};

struct world {
	uint8_t part;	       /* whose cables are cut: that node alone; ALL: every node is alone; 0: none */
	uint8_t up;	       /* nodes that run */
	uint8_t torn;	       /* something was sent that not all members can have got: this ring will not go on */
	uint8_t view[NODES];   /* the members that Corosync counts there */
	uint8_t ring[NODES];   /* the number of that membership: a later one has a higher number */
	uint8_t joined[NODES]; /* the nodes with which Pacemaker there shares its configuration; 0: it does not run */
	struct cib cib[NODES];
	uint8_t connected;	/* the halves */
	uint8_t whole;		/* halves that have every acknowledged write */
	uint8_t primary, alone; /* in use; in use without the other */
	struct handler handler[2];
	uint8_t faults, changes;
};

/* --- all worlds that were seen --------------------------------------------------------------- */

struct seen {
	struct world world;
	uint32_t from, next; /* index + 1 */
	const char *event;
};

static struct seen *seen;
static uint32_t seen_count, seen_room, *bucket, buckets;
static uint32_t current;
static const char *event;
static bool broken;

static uint32_t hash(const struct world *w)
{
	uint64_t h = 1469598103934665603U;
	for (const uint8_t *b = (const uint8_t *)w, *end = b + sizeof *w; b < end; b++)
		h = (h ^ *b) * 1099511628211U;
	return (uint32_t)(h ^ h >> 32);
}

static void add(const struct world *w)
{
	uint32_t *slot = &bucket[hash(w) % buckets];
	for (uint32_t i = *slot; i; i = seen[i - 1].next)
		if (memcmp(&seen[i - 1].world, w, sizeof *w) == 0)
			return;
	if (seen_count == seen_room)
		seen = realloc(seen, (seen_room = seen_room ? 2 * seen_room : 1 << 16) * sizeof *seen);
	seen[seen_count] = (struct seen){*w, current + 1, *slot, event};
	*slot = ++seen_count;
}

static void tell(uint32_t index)
{
	if (index)
		tell(seen[index - 1].from);
	if (index) {
		const struct world *w = &seen[index - 1].world;
		printf("%-28s up %x part %x view %x%x%x joined %x%x%x cib", seen[index - 1].event, w->up, w->part,
		       w->view[0], w->view[1], w->view[2], w->joined[0], w->joined[1], w->joined[2]);
		for (int i = 0; i < NODES; i++)
			printf(" %d.%d:%d", w->cib[i].term, w->cib[i].epoch, w->cib[i].holder);
		printf(" whole %x primary %x alone %x%s\n", w->whole, w->primary, w->alone,
		       w->connected ? " connected" : "");
	}
}

/* --- who reaches whom --------------------------------------------------------------------------- */

static unsigned count(unsigned set)
{
	return (set & 1) + (set >> 1 & 1) + (set >> 2 & 1);
}

/* The running nodes that this one reaches, itself among them. */
static uint8_t reaches(const struct world *w, int node)
{
	if (w->part == ALL || w->part == 1 << node)
		return (uint8_t)(1 << node);
	return w->up & (uint8_t)~w->part;
}

static bool newer(const struct cib *a, const struct cib *b)
{
	return a->term != b->term ? a->term > b->term : a->epoch > b->epoch;
}

/* Corosync there has noticed what there is, and so have all its members: until then, nothing that is sent arrives. */
static bool ring_is_formed(const struct world *w, int node)
{
	for (int i = 0; i < NODES; i++)
		if (w->view[node] >> i & 1 && w->view[i] != w->view[node])
			return false;
	return w->view[node] == reaches(w, node);
}

/*
 * A change of the configuration, made by one node, reaches those that share it. The node has it at once; if others
 * cannot be reached, Corosync will notice soon and form another ring.
 */
static void change(struct world *w, int node, uint8_t holder, uint8_t term)
{
	struct cib cib = w->cib[node];
	cib.holder = holder;
	cib.epoch++;
	cib.term = term > cib.term ? term : cib.term;
	for (int i = 0; i < NODES; i++)
		if (w->joined[node] & reaches(w, node) & 1 << i && w->view[i] == w->view[node])
			w->cib[i] = cib;
	w->torn |= !ring_is_formed(w, node);
}

static int compare(const void *a, const void *b)
{
	return **(uint8_t *const *)a - **(uint8_t *const *)b;
}

/* Sorted numbers begin at 0, and no gap between two is larger than that. */
static void close_gaps(uint8_t *number[], size_t n, int largest)
{
	qsort(number, n, sizeof *number, compare);
	for (size_t i = 0, last = 0, value = 0; i < n; i++) {
		size_t gap = i ? *number[i] - last : 0;
		last = *number[i];
		value += gap > (size_t)largest ? (size_t)largest : gap;
		*number[i] = (uint8_t)value;
	}
}

/* Only the order of numbers matters: those that grew without end would make worlds without end. */
static void put(struct world w)
{
	uint8_t *number[2 * NODES + 2];
	for (int i = 0; i < NODES; i++) {
		number[i] = &w.cib[i].term;
		number[NODES + i] = &w.ring[i];
	}
	for (int i = 0; i < 2; i++)
		number[2 * NODES + i] = &w.handler[i].ring;
	close_gaps(number, 2 * NODES + 2, 1);
	for (int term = 0; term < 2 * NODES + 2; term++) {
		size_t n = 0;
		for (int i = 0; i < NODES; i++)
			if (w.cib[i].term == term)
				number[n++] = &w.cib[i].epoch;
		close_gaps(number, n, 2);
	}
	add(&w);
}

/* --- events ------------------------------------------------------------------------------------------ */

/* A half is written to without the other. */
static void write_alone(struct world *w, int node)
{
	if (!(w->whole >> node & 1))
		broken = true;
	w->whole = (uint8_t)(1 << node);
	w->alone |= (uint8_t)(1 << node);
	w->primary |= (uint8_t)(1 << node);
}

static void cables(const struct world *now)
{
	for (uint8_t part = 0; part <= ALL; part++) {
		if (part == now->part || (part && part != ALL && count(part) != 1) || (part && now->faults == 0) ||
		    now->torn)
			continue;
		struct world w = *now;
		w.part = part;
		w.faults -= part != 0;
		event = part ? "cables are cut" : "cables are whole";
		put(w);
	}
}

static void power(const struct world *now)
{
	for (int i = 0; i < NODES; i++) {
		struct world w = *now;
		uint8_t bit = (uint8_t)(1 << i);
		if (w.up & bit) {
			if (w.faults == 0)
				continue;
			w.faults--;
			w.up &= (uint8_t)~bit;
			w.view[i] = w.joined[i] = 0;
			w.primary &= (uint8_t)~bit;
			w.alone &= (uint8_t)~bit;
			if (i < 2) {
				w.connected = 0;
				w.handler[i] = (struct handler){.ring = w.ring[i]};
			}
			event = "a node dies";
		} else {
			w.up |= bit;
			w.view[i] = bit;
			event = "a node starts";
		}
		put(w);
	}
}

static void corosync(const struct world *now)
{
	for (int i = 0; i < NODES; i++) {
		struct world w = *now;
		uint8_t ring = reaches(&w, i);
		if (!(w.up >> i & 1) || ring_is_formed(&w, i))
			continue;
		uint8_t number = 0;
		for (int j = 0; j < NODES; j++)
			if (ring >> j & 1 && w.ring[j] >= number)
				number = w.ring[j] + 1;
		/* Who comes from another ring has left, and is new. */
		for (int j = 0; j < NODES; j++)
			for (int k = 0; k < NODES; k++)
				if (ring >> j & 1 && (!(ring >> k & 1) || now->view[j] != now->view[k]))
					w.joined[j] &= (uint8_t) ~(1 << k);
		for (int j = 0; j < NODES; j++)
			if (ring >> j & 1) {
				w.view[j] = ring;
				w.ring[j] = number;
				if (j < 2 && w.handler[j].runs && w.handler[j].todo <= CLAIM)
					w.handler[j].new_ring = 1;
				else if (j < 2)
					w.handler[j].ring = number;
			}
		w.torn = 0;
		for (int j = 0; j < NODES; j++)
			w.torn |= now->torn && w.up >> j & 1 && !ring_is_formed(&w, j);
		event = "Corosync notices";
		put(w);
	}
}

static void pacemaker(const struct world *now)
{
	for (int i = 0; i < NODES; i++)
		if (now->up >> i & 1 && !now->joined[i]) {
			struct world w = *now;
			w.joined[i] = (uint8_t)(1 << i);
			event = "Pacemaker starts";
			put(w);
		}
	/* Two parts of Pacemaker's cluster meet: the newest configuration is that of all. */
	for (int i = 0; i < NODES; i++)
		for (int j = i + 1; j < NODES; j++) {
			if (!now->joined[i] || !now->joined[j] || now->joined[i] >> j & 1 || !ring_is_formed(now, i) ||
			    !(now->view[i] >> j & 1))
				continue;
			struct world w = *now;
			uint8_t all = w.joined[i] | w.joined[j];
			struct cib best = newer(&w.cib[j], &w.cib[i]) ? w.cib[j] : w.cib[i];
			for (int k = 0; k < NODES; k++)
				if (all >> k & 1) {
					w.joined[k] = all;
					w.cib[k] = best;
				}
			event = "Pacemaker joins";
			put(w);
		}
	/* Somebody changes something else, maybe on a node that has just been cut off and does not know it. */
	for (int i = 0; i < NODES; i++)
		if (now->changes && now->joined[i] && ring_is_formed(now, i)) {
			struct world w = *now;
			w.changes--;
			change(&w, i, w.cib[i].holder, 0);
			event = "another change";
			put(w);
		}
}

static void drbd(const struct world *now)
{
	struct world w = *now;
	bool both_up = (w.up & 3) == 3;
	bool reached = both_up && reaches(&w, 0) & 2;
	if (w.connected) {
		if (!reached || w.faults) {
			w.connected = 0;
			w.faults -= reached;
			event = "DRBD loses its connection";
			put(w);
		}
		for (uint8_t primary = 0; primary < 3; primary++) {
			w = *now;
			w.primary = primary;
			event = "used elsewhere";
			put(w);
		}
	} else if (reached && w.primary != 3) {
		w.connected = 1;
		w.whole = 3;
		w.alone = 0;
		for (int i = 0; i < 2; i++)
			w.handler[i] = (struct handler){.ring = w.ring[i]};
		event = "DRBD connects, and is in step";
		put(w);
	}
	for (int i = 0; i < 2; i++)
		if (now->alone >> i & 1) {
			w = *now;
			write_alone(&w, i);
			event = "a write";
			put(w);
		}
}

/* Both are up to date: the claim is taken out. */
static void lift(const struct world *now)
{
	for (int i = 0; i < 2; i++)
		if (now->connected && now->cib[i].holder && now->joined[i] && ring_is_formed(now, i) &&
		    count(now->view[i]) >= 2) {
			struct world w = *now;
			change(&w, i, 0, 0);
			event = "the claim is lifted";
			put(w);
		}
}

/* --- the handler, as fence_peer_handler.c walks it ------------------------------------------------- */

static void look(const struct world *w, int node, struct handler *h)
{
	if (h->new_ring) {
		h->new_ring = 0;
		h->view = w->view[node];
		h->ring = w->ring[node];
		h->holder = HOLDER_NOBODY;
		h->joined = h->known = FACT_UNKNOWN;
		h->peer = PEER_UNKNOWN;
	}
}

static void ask_holder(const struct world *w, int node, struct handler *h)
{
	uint8_t holder = w->cib[node].holder;
	h->holder = !holder ? HOLDER_NOBODY : holder == node + 1 ? HOLDER_US : HOLDER_PEER;
}

static void ask(const struct world *w, int node, struct handler *h)
{
	uint8_t with = w->joined[node];
	h->joined = with && (count(with) >= 2 || (h->view & ~with) == 0);
	h->peer = !with			    ? PEER_UNKNOWN
		  : !(with >> !node & 1)    ? PEER_DEAD
		  : w->primary >> !node & 1 ? PEER_PROMOTED
					    : PEER_ALIVE;
	if (h->joined != FACT_YES || h->holder != HOLDER_US)
		return;
	h->known = FACT_YES;
	for (int i = 0; i < NODES; i++)
		if (with >> i & 1 && !(reaches(w, node) >> i & 1 && w->joined[i] && w->cib[i].holder == node + 1 &&
				       w->cib[i].term >= h->ring))
			h->known = FACT_NO;
}

static struct fence_peer_verdict judge(const struct world *w, int node, const struct handler *h)
{
	struct fence_peer_facts facts = {
		.volume = "r1",
		.peer_name = "peer",
		.primary = w->primary >> node & 1,
		.quorate = count(h->view) >= 2,
		.member = h->view >> !node & 1,
		.joined = h->joined,
		.peer = h->peer,
		.holder = h->holder,
		.stored = h->holder == HOLDER_US,
		.known = h->known,
	};
	struct fence_peer_verdict verdict;
	fence_peer_judge(&verdict, &facts);
	return verdict;
}

static void claim(struct world *w, int node, struct handler *h)
{
	if (!w->cib[node].holder || w->cib[node].holder == node + 1)
		change(w, node, (uint8_t)(node + 1), h->ring);
	ask_holder(w, node, h);
	h->known = FACT_UNKNOWN;
}

/* What it saw when it decided may be old by now. */
static void act(const struct world *now, int node)
{
	struct world w = *now;
	struct handler *h = &w.handler[node];
	enum todo todo = h->todo;

	h->todo = LOOK;
	if (todo == CLAIM) {
		if (!w.joined[node])
			return; /* there is no answer yet */
		claim(&w, node, h);
		event = "claims";
	} else {
		*h = (struct handler){.ring = w.ring[node]};
		event = "gives up";
		if (todo == GO_ON) {
			write_alone(&w, node);
			event = "goes on alone";
		}
	}
	put(w);
}

static void decide(const struct world *now, int node)
{
	struct world w = *now;
	struct handler *h = &w.handler[node];

	look(&w, node, h);
	struct fence_peer_verdict v = judge(&w, node, h);
	static const char *const steps[] = {"wait", "ask", "claim", "end"};
	event = steps[v.step];
	if (v.step == FENCE_PEER_WAIT) {
		h->joined = h->known = FACT_UNKNOWN;
		h->peer = PEER_UNKNOWN;
	} else if (v.step == FENCE_PEER_ASK) {
		ask(&w, node, h);
	} else if (v.step == FENCE_PEER_CLAIM) {
		h->todo = CLAIM;
	} else {
		*h = (struct handler){.runs = 1, .ring = w.ring[node]};
		h->todo = v.status == FENCE_PEER_OUTDATED ? GO_ON : GIVE_UP;
	}
	put(w);
}

static void handler(const struct world *now, int node)
{
	struct world w = *now;

	if (!(w.up >> node & 1) || w.connected || w.alone >> node & 1)
		return;
	if (now->handler[node].todo) {
		act(now, node);
	} else if (now->handler[node].runs) {
		decide(now, node);
	} else {
		w.handler[node] = (struct handler){.runs = 1, .new_ring = 1, .ring = w.ring[node]};
		event = w.primary >> node & 1 ? "the peer is lost" : "to be promoted alone";
		put(w);
	}
}

static void walk(struct world first)
{
	buckets = 1 << 22;
	bucket = calloc(buckets, sizeof *bucket);
	seen_count = current = 0;
	broken = false;
	event = "all is well";
	current = (uint32_t)-1;
	add(&first);
	for (current = 0; current < seen_count && !broken; current++) {
		struct world now = seen[current].world;
		cables(&now);
		power(&now);
		corosync(&now);
		pacemaker(&now);
		drbd(&now);
		lift(&now);
		handler(&now, 0);
		handler(&now, 1);
	}
	if (broken)
		tell(seen_count);
	printf("%u worlds\n", seen_count);
	free(bucket);
}

/* With one fault in make check; tests/fuzz/fence-model.sh has two. */
static void nothing_acknowledged_is_missing(void **state)
{
	(void)state;
	const char *faults = getenv("RINGLET_FAULTS");
	struct world first = {.up = ALL,
			      .view = {ALL, ALL, ALL},
			      .ring = {1, 1, 1},
			      .joined = {ALL, ALL, ALL},
			      .connected = 1,
			      .whole = 3,
			      .primary = 1,
			      .faults = faults ? (uint8_t)atoi(faults) : 1,
			      .changes = 1};
	walk(first);
	assert_false(broken);
	assert_true(seen_count > 40000);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(nothing_acknowledged_is_missing)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
