/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "switchover_look.h"

#include <string.h>

#include "base/text.h"
#include "plan/cib/ha_names.h"
#include "plan/cluster/fencing.h"
#include "plan/guest/guest.h"
#include "ringctl/node_run.h"
#include "sys/os/clock.h"
#include "sys/pacemaker/probe_cluster.h"

/* Seconds. */
#define PATIENCE 15
#define SILENCE 5

void switchover_world_init(struct switchover_world *world, const struct self *self, const char *root)
{
	*world = (struct switchover_world){.self = self, .root = root};
}

void switchover_world_free(struct switchover_world *world)
{
	for (int i = 0; i < NODES_MAX; i++)
		node_state_free(&world->state[i]);
	ha_state_free(&world->ha);
}

int switchover_minor(const struct cluster *cluster, int node, int volume)
{
	const struct cluster_node *n = &cluster->node[node - 1];
	return n->own == volume ? MINOR_OWN : n->copy == volume ? MINOR_COPY : -1;
}

void switchover_names(const char *names[2], const struct cluster *cluster, int node)
{
	names[MINOR_OWN] = cluster->volume[cluster->node[node - 1].own - 1].name;
	names[MINOR_COPY] = cluster->volume[cluster->node[node - 1].copy - 1].name;
}

void switchover_look(struct switchover_world *world, int node)
{
	struct node_state *state = &world->state[node - 1];
	node_state_free(state);
	world->looked[node - 1] = clock_now();
	if (node == world->self->node) {
		const char *names[2];
		switchover_names(names, &world->self->cluster, node);
		node_state_look(state, world->root, names);
		return;
	}
	if (clock_now() < world->silent_until[node - 1])
		return;
	struct run r = {.argv = RUN_ARGV("/usr/sbin/ringctl", "drain", "--look"), .seconds = PATIENCE};
	if (node_run(world->self, node, &r) < 0 || node_state_parse(state, r.output) < 0)
		world->silent_until[node - 1] = clock_now() + SILENCE;
	run_free(&r);
}

/* The total of votes would only tell of this node, which may be the one that has lost its LAN. */
static void ask_for_device(struct switchover_world *world)
{
	struct health_facts facts = self_facts(world->self);
	probe_corosync(world->root, &facts);
	for (int i = 0; i < facts.cluster->n; i++)
		world->device_silent[i] = facts.member[i] == FACT_YES && !facts.device_votes[i];
}

void switchover_ask(struct switchover_world *world)
{
	ha_state_free(&world->ha);
	ha_state_read(&world->ha);
	if (world->self->profile.quorum_device)
		ask_for_device(world);
}

/* --- facts -------------------------------------------------------------------------------- */

static bool attribute_is(const struct ha_state *ha, const char *node, const char *name, const char *value)
{
	const char *there = ha_attribute(ha, node, name);
	return there && strcmp(there, value) == 0;
}

static void fill_nodes(struct switchover_facts *facts, const struct ha_state *ha)
{
	for (size_t i = 0; i < ha->nodes; i++) {
		const struct ha_node *n = &ha->node[i];
		int number = cluster_number(facts->cluster, n->name);
		if (!number)
			continue;
		facts->node[number - 1] = (struct switchover_node){
			.online = n->online && !n->pending && !n->unclean && !n->standby && !n->maintenance,
			.drained = attribute_is(ha, n->name, HA_ATTR_DRAIN, "1"),
			.soon = attribute_is(ha, n->name, HA_ATTR_DRAIN, HA_DRAIN_SOON),
			.no_carrier =
				ha_attribute(ha, n->name, HA_ATTR_LAN) && !attribute_is(ha, n->name, HA_ATTR_LAN, "1"),
		};
	}
}

/* Each end knows both halves. Home's answer is preferred. */
static void fill_halves(struct switchover_volume *v, const struct switchover_world *world,
			const struct cluster_volume *plan)
{
	int ends[2] = {plan->home, plan->standby};
	for (int end = 0; end < 2; end++) {
		const struct node_state *state = &world->state[ends[end] - 1];
		const int minor = switchover_minor(&world->self->cluster, ends[end], plan->number);
		const struct drbd_state *d = &state->drbd[minor];
		v->reserved[end] = state->reserved[minor];
		if (!state->there || (v->seen && v->connection >= d->connection))
			continue;
		v->seen = true;
		v->connection = d->connection;
		v->disk[end] = d->disk;
		v->disk[!end] = d->peer_disk;
		v->suspended = d->suspended;
	}
}

static void note_resource(struct switchover_volume *v, const struct ha_state *ha, const char *id)
{
	for (size_t i = 0; i < ha->resources; i++) {
		const struct ha_resource *r = &ha->resource[i];
		if (strcmp(r->id, id) != 0)
			continue;
		if (r->blocked || (!r->managed && r->active))
			text_fit(v->stuck, sizeof v->stuck, "%s", id);
		else if (r->failed)
			text_fit(v->failed, sizeof v->failed, "%s", id);
	}
}

static bool is_by_hand(const struct switchover_world *world, int node, const char *guest)
{
	return attribute_is(&world->ha, world->self->cluster.node[node - 1].name, ha_name(HA_ATTR_RUN, guest).s, "1");
}

static void add_guest(struct switchover_volume *v, const struct switchover_world *world,
		      const struct node_state_guest *guest)
{
	const char *node = world->self->cluster.node[v->on - 1].name;
	const struct ha_name id = ha_name(HA_GUEST, guest->name);
	const char *unfit = ha_attribute(&world->ha, node, ha_name(HA_ATTR_UNFIT, guest->name).s);
	const struct ha_resource *r = ha_find(&world->ha, id.s, node);
	v->guest = xrealloc(v->guest, (v->guests + 1) * sizeof *v->guest);
	struct switchover_guest *g = &v->guest[v->guests++];
	*g = (struct switchover_guest){
		.by_hand = is_by_hand(world, v->on, guest->name),
		.outside = !r || !r->active,
		.memory = guest->memory,
		.used = guest->away ? 0 : guest->used,
		.busy = guest->busy,
		.unfit = unfit && starts_with(unfit, HA_UNFIT_SURELY),
		.slower = guest->shutdown > GUEST_SHUTDOWN_SECONDS ? guest->shutdown - GUEST_SHUTDOWN_SECONDS : 0,
	};
	text_fit(g->name, sizeof g->name, "%s", guest->name);
	text_fit(g->stays, sizeof g->stays, "%s", guest->stays);
	note_resource(v, &world->ha, id.s);
}

static void fill_guests(struct switchover_volume *v, const struct switchover_world *world, int volume)
{
	const struct node_state *state = &world->state[v->on - 1];
	int minor = switchover_minor(&world->self->cluster, v->on, volume);
	v->looked = state->there && minor >= 0;
	v->free = v->looked ? state->free[minor] : -1;
	/* A guest that was started by hand and still waits would stay off, unless it is allowed to follow. */
	for (const struct node_state_guest *g = state->guest; v->looked && g && g < state->guest + state->guests; g++)
		if (g->minor == minor && (g->running || (g->waits && is_by_hand(world, v->on, g->name))))
			add_guest(v, world, g);
}

static void fill_volume(struct switchover_facts *facts, const struct switchover_world *world,
			const struct cluster_volume *plan)
{
	struct switchover_volume *v = &facts->volume[plan->number - 1];
	const char *on = ha_promoted(&world->ha, plan->name);
	const struct ha_name drbd = ha_name(HA_DRBD, plan->name), fs = ha_name(HA_FS, plan->name);
	*v = (struct switchover_volume){.on = on ? cluster_number(facts->cluster, on) : 0, .free = -1};
	ha_allowed(v->allowed, &world->ha, plan->name, facts->cluster->node[plan->home - 1].name,
		   facts->cluster->node[plan->standby - 1].name);
	fill_halves(v, world, plan);
	note_resource(v, &world->ha, drbd.s);
	note_resource(v, &world->ha, fs.s);
	if (v->on)
		fill_guests(v, world, plan->number);
}

void switchover_facts_fill(struct switchover_facts *facts, const struct switchover_world *world)
{
	const struct cluster *cluster = &world->self->cluster;
	*facts = (struct switchover_facts){
		.cluster = cluster,
		.failover = cluster_fails_over(cluster),
		.device = cluster->profile->quorum_device != 0,
		.returns = cluster->profile->return_rule == RETURN_AUTO,
		.alone = self_is_alone(world->root),
		.known = world->ha.known,
		.quorum = world->ha.quorum,
		.maintenance = world->ha.maintenance,
	};
	fill_nodes(facts, &world->ha);
	for (int i = 0; i < cluster->n; i++) {
		facts->node[i].device_silent = world->device_silent[i];
		facts->node[i].answers = world->state[i].there;
		facts->node[i].available = world->state[i].available;
		facts->node[i].shifts = world->state[i].shifts && i + 1 != world->self->node;
		memcpy(facts->node[i].vendor, world->state[i].vendor, sizeof facts->node[i].vendor);
	}
	for (int i = 0; i < cluster->n; i++)
		fill_volume(facts, world, &cluster->volume[i]);
}
