/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The facts for a repair: from Pacemaker, and from the two nodes' answers (replica_probe.c). */
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "plan/cluster/fencing.h"
#include "plan/failover/restart.h"
#include "repair_parts.h"
#include "ringctl/node_run.h"
#include "sys/host/probe_drbd.h"
#include "sys/pacemaker/probe_ha.h"

#define LOOK_SECONDS 120

static void take_cluster(struct repair *repair, const struct health_facts *h)
{
	struct repair_facts *f = &repair->facts;
	const struct ha_volume *v = &h->ha.volume[repair->volume->number - 1];
	f->obstacle = h->pacemaker && h->ha.halted ? "the cluster is being switched off" : restart_obstacle(h);
	f->failures = v->failed_before;
	f->blocked = v->blocked && v->failed_on ? h->cluster->node[v->failed_on - 1].name : NULL;
	f->stopped = v->stopped;
	for (int side = 0; side < 2; side++) {
		struct repair_replica *r = &f->replica[side];
		const int node = repair->node[side];
		r->online = h->online[node - 1] == FACT_YES;
		r->drained = h->ha.drained[node - 1];
		r->claimed = v->only == node;
		r->allowed = v->allowed[side];
		r->held = v->held[side];
		r->aside = v->aside[side];
		repair->spare[side] = NULL;
		for (int i = 0; i < h->cluster->n; i++)
			if (h->ha.volume[i].mounted && &h->ha.volume[i] != v &&
			    (!repair->spare[side] || h->ha.volume[i].mounted == node))
				repair->spare[side] = h->cluster->volume[i].name;
	}
	for (const struct ha_guest *g = h->ha.guest; g && g < h->ha.guest + h->ha.guests; g++)
		if (g->volume == repair->volume->number)
			repair_guest(f, g->name)->backup = g->stored;
}

/* Not from the stored configuration, which may lack the step before. */
static void ask_pacemaker(struct repair *repair)
{
	struct health_facts h = self_facts(repair->self);
	struct ha_state state;
	ha_state_read(&state);
	char *cib = ha_cib_read(NULL, 0, NULL);
	ha_facts_make(&h, &state, cib);
	h.pacemaker = h.pacemaker && h.ha.config;
	h.quorate = !state.known || state.quorum;
	take_cluster(repair, &h);
	ha_facts_free(&h.ha);
	ha_state_free(&state);
	free(cib);
}

static void take_blocks(struct repair_blocks *b, struct json_object *o)
{
	b->undecided = (unsigned)json_int(o, "undecided");
	b->outvoted = (unsigned)json_int(o, "outvoted");
	b->metadata = (unsigned)json_int(o, "metadata");
	text_fit(b->where, sizeof b->where, "%s", json_string(o, "where"));
	text_fit(b->running, sizeof b->running, "%s", json_string(o, "running"));
}

static void take_answer(struct repair_facts *f, int side, struct json_object *o)
{
	struct repair_replica *r = &f->replica[side];
	struct json_object *guests = json_member(o, "guests", json_type_object);
	struct drbd_state drbd[2];
	drbd_parse(json_string(o, "drbd"), drbd, 2);
	r->answers = true;
	r->drbd = drbd[side ? MINOR_COPY : MINOR_OWN];
	r->mounted = json_true(o, "mounted");
	r->readable = json_true(o, "readable");
	r->metadata = (struct drbd_metadata){
		.size = (uint64_t)json_int(o, "size"),
		.current = (uint64_t)json_int(o, "current"),
		.bitmap = (uint64_t)json_int(o, "bitmap"),
		.history = {(uint64_t)json_int(o, "history1"), (uint64_t)json_int(o, "history2")},
		.consistent = json_true(o, "consistent"),
		.up_to_date = json_true(o, "up_to_date")};
	r->room = (uint64_t)json_int(o, "room");
	r->older = json_true(o, "older");
	r->files = json_true(o, "damaged") ? FILES_DAMAGED : json_true(o, "sound") ? FILES_SOUND : FILES_UNCHECKED;
	r->listed = guests;
	r->used = json_int(o, "used");
	r->dropped = json_int(o, "dropped");
	r->refillable = json_true(o, "refillable");
	text_fit(r->members, sizeof r->members, "%s", json_string(o, "members"));
	if (r->mounted)
		take_blocks(&f->blocks, json_member(o, "blocks", json_type_object));
	if (!guests)
		return;
	json_object_object_foreach(guests, name, written)
	{
		repair_guest(f, name)->written[side] = json_object_get_int64(written);
	}
}

static void ask_node(struct repair *repair, int side, bool deep)
{
	struct run look = {
		.argv = RUN_ARGV("ringctl", "replica", "probe", repair->volume->name, deep ? "--deep" : NULL),
		.seconds = deep ? RUN_ENDLESS : LOOK_SECONDS};
	const int result = (deep ? node_run_patiently : node_run)(repair->self, repair->node[side], &look);
	struct json_object *answer = result == 0 ? json_tokener_parse(look.output) : NULL;
	if (answer)
		take_answer(&repair->facts, side, answer);
	if (deep && *look.errors)
		fprintf(stderr, "%s: %s", repair->facts.replica[side].node, look.errors);
	json_object_put(answer);
	run_free(&look);
}

/* Of two replicas that are equal, one is enough. */
static bool needs_depth(const struct repair_facts *f, int side)
{
	const struct repair_replica *r = &f->replica[side], *other = &f->replica[!side];
	if (repair_kind(r) != REPLICA_COMPLETE)
		return false;
	if (r->mounted || !drbd_peer_is_good(&r->drbd))
		return true;
	return !other->mounted && !other->listed && other->files == FILES_UNCHECKED;
}

void repair_probe(struct repair *repair, bool deep)
{
	struct repair_facts *f = &repair->facts;
	const struct cluster *cluster = &repair->self->cluster;
	free(f->guest);
	*f = (struct repair_facts){.volume = repair->volume->name,
				   .fenced = cluster_fails_over(cluster),
				   .parity = level_has_parity(cluster->profile->level),
				   .restores =
					   cluster->profile->backup_to && cluster->profile->restore != RESTORE_NEVER,
				   .suspected = f->suspected};
	for (int side = 0; side < 2; side++)
		f->replica[side] = (struct repair_replica){.node = cluster->node[repair->node[side] - 1].name,
							   .drbd = DRBD_STATE_NULL};
	ask_pacemaker(repair);
	for (int side = 0; side < 2; side++)
		ask_node(repair, side, false);
	repair_decide(&repair->plan, f);
	for (int side = 0; deep && repair->plan.trouble != TROUBLE_UNKNOWN && side < 2; side++)
		if (needs_depth(f, side))
			ask_node(repair, side, true);
	repair_decide(&repair->plan, f);
}
