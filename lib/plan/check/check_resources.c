/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Volumes and guests as Pacemaker sees them, on any node. A volume is healthy when it is promoted and mounted on one of
 * its two nodes. If that is not the one that it prefers, this is worth a note.
 */
#include <string.h>

#include "base/num.h"
#include "plan/check/evaluation.h"
#include "plan/cib/ha_names.h"
#include "plan/cluster/fencing.h"

#define STEP_STARTING 100000 /* above any number of guests */

/* --- volumes ------------------------------------------------------------------------------ */

/* Why the volume cannot be in use on that node, as the end of a clause; NULL: no reason is known. */
static const char *hindrance(const struct health_facts *facts, const struct cluster_volume *plan, int side)
{
	int node = side ? plan->standby : plan->home;
	const struct ha_volume *v = &facts->ha.volume[plan->number - 1];
	if (facts->online[node - 1] != FACT_YES)
		return "is offline";
	if (facts->ha.drained[node - 1])
		return "is in maintenance";
	if (facts->ha.standby[node - 1])
		return "is in Pacemaker's standby mode";
	if (v->only && v->only != node)
		return "has an older replica";
	if (!cluster_fails_over(facts->cluster) && !v->allowed[side])
		return "needs your permission (there is no automatic failover)";
	return NULL;
}

/*
 * The number of the node that had the volume, if that node is gone, only a person can know whether it is off, and
 * nobody has said so yet. Else 0.
 */
static int gone_with_it(const struct health_facts *facts, const struct cluster_volume *plan)
{
	const struct ha_volume *v = &facts->ha.volume[plan->number - 1];
	const int node[2] = {plan->home, plan->standby};
	for (int side = 0; side < 2; side++)
		if (!cluster_fails_over(facts->cluster) && !v->promoted && !v->allowed[!side] &&
		    facts->online[node[side] - 1] == FACT_NO && facts->online[node[!side] - 1] == FACT_YES)
			return node[side];
	return 0;
}

static struct finding *involve_both(struct evaluation *e, struct finding *f, const struct cluster_volume *plan)
{
	return involve(e, involve(e, f, plan->home), plan->standby);
}

static void found_unused(struct evaluation *e, const struct cluster_volume *plan)
{
	struct text why = TEXT_NULL;
	const int gone = gone_with_it(e->facts, plan);
	const struct ha_volume *v = &e->facts->ha.volume[plan->number - 1];
	const char *stalled = v->stalled;
	for (int side = 0; side < 2; side++)
		if (hindrance(e->facts, plan, side))
			text_add(&why, "%s %s %s", why.length ? "," : ":",
				 node_name(e, side ? plan->standby : plan->home), hindrance(e->facts, plan, side));
	if (!why.length)
		text_add(&why, " on %s or %s", node_name(e, plan->home), node_name(e, plan->standby));
	struct finding *f = found(e, CHECK_VOLUME_UNUSED, plan->name, "%s is not in use%s", plan->name, why.s);
	if (gone) {
		const char *name = node_name(e, gone);
		finding_set(&f->text,
			    "%s is not in use: %s has left the cluster and may still be using it; if you are sure that "
			    "%s is "
			    "off, run: ringctl drain %s --force REASON",
			    plan->name, name, name, name);
		finding_remedy(f, "ringctl drain %s --force", name);
	} else if (*stalled) {
		finding_set(&f->text, "%s; %s", f->text, stalled);
	} else if (v->only || v->failed_before) {
		offer_repair(f);
	}
	involve_both(e, f, plan);
	text_free(&why);
}

static void found_failed(struct evaluation *e, const struct cluster_volume *plan, const struct ha_volume *v)
{
	struct finding *f = found(e, CHECK_VOLUME_FAILED, plan->name, "%s %s%s%s", v->failed,
				  v->blocked ? "is blocked" : "has failed", v->failed_on ? " on " : "",
				  v->failed_on ? node_name(e, v->failed_on) : "");
	offer_repair(f);
	involve(e, f, v->failed_on);
}

/*
 * For volumes without a replica on this node: finds one that has no disk or is still being filled. Without a score
 * nothing is known about a replica, and it would not be promoted. That lasts half a minute after Pacemaker's controller
 * on that node has restarted, or longer.
 */
static void check_far_replicas(struct evaluation *e, const struct cluster_volume *plan)
{
	const struct health_facts *facts = e->facts;
	const struct ha_volume *v = &facts->ha.volume[plan->number - 1];
	for (int side = 0; side < 2; side++) {
		const int node = side ? plan->standby : plan->home;
		if (v->good[side] || facts->online[node - 1] != FACT_YES || facts->ha.standby[node - 1])
			continue;
		if (v->scored[side])
			found_with(e, node, CHECK_REPLICA_UNCONFIRMED, plan->name, "%s has no good replica on %s",
				   plan->name, node_name(e, node));
		else if (v->promoted != node)
			found_with(e, node, CHECK_REPLICA_UNCONFIRMED, plan->name,
				   "%s cannot move to %s now: Pacemaker does not know whether the replica there is "
				   "good",
				   plan->name, node_name(e, node));
	}
}

static void check_replica_use(struct evaluation *e, const struct cluster_volume *plan, const struct ha_volume *v)
{
	const bool here = plan->home == e->facts->node || plan->standby == e->facts->node;
	const char *name = plan->name, *only = v->only ? node_name(e, v->only) : NULL;
	if (only && here)
		found(e, CHECK_REPLICA_FENCED, name,
		      "only %s may use %s (ringlet-fence-%s), though both replicas are up to date; that ends by itself",
		      only, name, name);
	else if (only)
		found_with(e, cluster_peer(plan, v->only), CHECK_REPLICA_UNCONFIRMED, name,
			   "only %s has a good replica of %s", only, name);
	else if (!here)
		check_far_replicas(e, plan);
}

/* Guests migrate only between nodes that can fence each other. Other obstacles show when the move is planned. */
static bool may_return(const struct health_facts *facts, const struct cluster_volume *plan)
{
	bool guests = false;
	if (facts->ha.volume[plan->number - 1].held_back)
		return false;
	for (size_t i = 0; i < facts->ha.guests; i++)
		guests |= facts->ha.guest[i].volume == plan->number && facts->ha.guest[i].node;
	return facts->cluster->profile->return_rule == RETURN_AUTO && (!guests || cluster_fails_over(facts->cluster));
}

/* Nothing comes home while its preferred node is gone, so then there is no remedy. */
static void found_away(struct evaluation *e, const struct cluster_volume *plan)
{
	const char *on = node_name(e, cluster_peer(plan, plan->prefers)), *preferred = node_name(e, plan->prefers);
	const bool drained = e->facts->ha.drained[plan->prefers - 1], joined = health_joined(e->facts, plan->prefers);
	const bool returns = !drained && may_return(e->facts, plan);
	if (e->facts->ha.volume[plan->number - 1].handed_over && joined && !drained) {
		involve_both(e,
			     found(e, CHECK_VOLUME_STARTING, plan->name, "%s is not ready yet (on its way to %s)",
				   plan->name, preferred),
			     plan);
		return;
	}
	struct finding *f = found(e, CHECK_VOLUME_AWAY, plan->name, "%s is on %s, its standby", plan->name, on);
	if (plan->prefers != plan->home)
		finding_set(&f->text, "%s is on %s, but prefers %s", plan->name, on, preferred);
	if (returns)
		finding_set(&f->text, "%s, and goes home by itself unless guests would reboot (return = auto)",
			    f->text);
	if (drained)
		finding_set(&f->text, "%s, because %s is in maintenance; it can go home afterwards", f->text,
			    preferred);
	else if (joined)
		finding_offer(f, returns ? "if it stays" : "to bring it home", "ringctl home %s", plan->name);
	else
		finding_set(&f->text, "%s; it can go home when %s is back", f->text, preferred);
	involve(e, f, plan->prefers);
}

static bool is_local_primary(const struct health_facts *facts, const struct cluster_volume *plan)
{
	return facts->volume[plan->home == facts->node ? MINOR_OWN : MINOR_COPY].role == ROLE_PRIMARY;
}

/* known: there is already a complaint about it, from what DRBD says here. */
static void check_volume(struct evaluation *e, const struct cluster_volume *plan, bool known)
{
	const struct ha_volume *v = &e->facts->ha.volume[plan->number - 1];
	const char *name = plan->name;
	bool needed = false;
	for (size_t i = 0; i < e->facts->ha.guests; i++)
		needed |= e->facts->ha.guest[i].volume == plan->number && e->facts->ha.guest[i].wanted;
	/* After a failure, a start is still a part of the outage. */
	const bool recovers = needed && (*v->stalled || health_is_lost(e->facts, plan->home) ||
					 health_is_lost(e->facts, plan->standby));
	if (*v->stalled && v->promoted)
		found_with(e, v->promoted, CHECK_VOLUME_HANGS, name, "%s hangs on %s, so its guests cannot write; %s",
			   name, node_name(e, v->promoted), v->stalled);
	if (v->twice) {
		found(e, CHECK_VOLUME_DUAL_PRIMARY, name, "%s is primary on %s and %s at the same time", name,
		      node_name(e, plan->home), node_name(e, plan->standby));
	} else if (*v->failed) {
		found_failed(e, plan, v);
	} else if (*v->pending && !(v->promoted && v->mounted) && !recovers) {
		struct finding *f = found(e, CHECK_VOLUME_STARTING, name, "%s is not ready yet (%s)", name, v->pending);
		involve_both(e, f, plan)->step = needed;
	} else if (v->promoted ? health_is_lost(e->facts, v->promoted)
			       : !known || *v->stalled || gone_with_it(e->facts, plan)) {
		found_unused(e, plan);
	} else if (v->promoted && v->mounted != v->promoted) {
		struct finding *f = found(e, CHECK_VOLUME_UNMOUNTED, name, "%s is primary on %s but not mounted there",
					  name, node_name(e, v->promoted));
		if (v->failed_before)
			offer_repair(f);
		involve_both(e, f, plan);
	} else if (v->promoted && !*v->stalled && !health_volume_works(e->facts, plan->number)) {
		if (!findings_by_check(e->all, CHECK_VOLUME_FROZEN, name) &&
		    !findings_by_check(e->all, CHECK_VOLUME_NO_DATA, name))
			involve_both(
				e, found(e, CHECK_VOLUME_NO_DATA, name, "%s has no good replica on either node", name),
				plan);
	} else if (v->promoted && !known) {
		check_replica_use(e, plan, v);
		if (v->promoted == cluster_peer(plan, plan->prefers))
			found_away(e, plan);
	} else if (!v->promoted && (needed || !is_local_primary(e->facts, plan))) {
		/* DRBD's words alone would make it a warning. */
		involve_both(e, found(e, CHECK_VOLUME_UNUSED, name, "%s is not in use", name), plan);
	}
}

static void check_repair(struct evaluation *e, const struct cluster_volume *plan)
{
	const struct ha_volume *v = &e->facts->ha.volume[plan->number - 1];
	if (v->held[0] || v->held[1] || v->stopped)
		finding_offer(found(e, CHECK_VOLUME_REPAIR, plan->name, "the repair of %s is not finished", plan->name),
			      "if it was cut off", "ringctl repair %s", plan->name);
	else if (v->aside[0] || v->aside[1])
		finding_offer(found(e, CHECK_VOLUME_REPAIR, plan->name,
				    "%s is repaired, but not mirrored until you have checked its guests", plan->name),
			      "to accept or undo the repair", "ringctl repair %s", plan->name);
}

/* --- guests ------------------------------------------------------------------------------- */

/*
 * How far the start of a guest is whose volume is mounted on that node. Pacemaker starts a few guests at a time, so
 * each one that runs there is a step for those that wait. 0: the guest has failed before, or nothing will start it.
 */
static unsigned start_step(const struct health_facts *facts, const struct ha_guest *guest, int node)
{
	unsigned running = 0;
	if (guest->failed_before || guest->unmanaged || facts->ha.maintenance || facts->quorate != FACT_YES ||
	    !health_joined(facts, node))
		return 0;
	for (size_t i = 0; i < facts->ha.guests; i++)
		running += facts->ha.guest[i].node == node;
	return *guest->pending ? STEP_STARTING : running + 1;
}

/* A low guest is meant to be off while memory is short. */
static struct finding *found_no_memory(struct evaluation *e, const struct ha_guest *guest)
{
	const struct cluster *cluster = e->facts->cluster;
	const struct cluster_volume *foreign = NULL;
	struct finding *f = found(e, CHECK_GUEST_NO_MEMORY, guest->name, "guest %s waits for memory on %s", guest->name,
				  node_name(e, guest->node));
	if (!guest->lacks || guest->priority == PRIORITY_LOW)
		f->urgency = URGENCY_WARNING;
	if (!guest->lacks) {
		finding_set(&f->text, "%s, until guests of low priority have shut down", f->text);
		return f;
	}
	finding_set(&f->text, "%s, which lacks %s for it; stop a guest there", f->text, size_text(guest->lacks).s);
	for (int i = 0; i < cluster->n; i++)
		if (e->facts->ha.volume[i].mounted == guest->node && cluster->volume[i].prefers != guest->node)
			foreign = &cluster->volume[i];
	if (foreign && health_joined(e->facts, foreign->prefers) && !e->facts->ha.drained[foreign->prefers - 1])
		finding_offer(f, "to make room otherwise", "ringctl home %s", foreign->name);
	else if (foreign)
		finding_set(&f->text, "%s, or bring %s home when %s is back", f->text, foreign->name,
			    node_name(e, foreign->prefers));
	return f;
}

static void check_guest(struct evaluation *e, const struct ha_guest *guest)
{
	const struct health_facts *facts = e->facts;
	const int at = guest->volume ? facts->ha.volume[guest->volume - 1].mounted : 0;
	const char *name = guest->name;
	struct finding *f = NULL;
	if (guest->failed || guest->blocked)
		f = found(e, CHECK_GUEST_FAILED, name, "guest %s has failed%s%s", name, guest->node ? " on " : "",
			  guest->node ? node_name(e, guest->node) : "");
	else if (at && guest->wanted && !guest->node && *guest->pending)
		f = found(e, CHECK_GUEST_STARTING, name, "guest %s is not ready yet (%s)", name, guest->pending);
	else if (at && guest->wanted && !guest->node && !facts->ha.halted)
		f = found(e, CHECK_GUEST_STOPPED, name, "guest %s should run on %s but does not", name,
			  node_name(e, at));
	else if (guest->waits && !*guest->pending && health_joined(facts, guest->node))
		f = found_no_memory(e, guest);
	else if (*guest->paused && !*guest->pending && !*guest->filling.trouble) /* that finding says it */
		f = found(e, CHECK_GUEST_PAUSED, name, "guest %s is paused %s", name, guest->paused);
	else if (guest->unmanaged && !facts->ha.maintenance && facts->quorate == FACT_YES)
		finding_offer(found(e, CHECK_GUEST_UNMANAGED, name, "guest %s is not managed by Pacemaker", name),
			      "to have it fail over again", "crm_resource -m -d is-managed -r %s",
			      ha_name(HA_GUEST, name).s);
	if (f && (f->check == CHECK_GUEST_STARTING || f->check == CHECK_GUEST_STOPPED))
		f->step = start_step(facts, guest, at);
	if (f && guest->node)
		involve(e, f, guest->node);
	else if (f && guest->volume)
		involve_both(e, f, &facts->cluster->volume[guest->volume - 1]);
}

/* Without a mark, the guest would not fail over anyway, or only cannot migrate live. */
static void check_fit(struct evaluation *e, const struct ha_guest *guest)
{
	const char *clause = guest->unfit + strspn(guest->unfit, HA_UNFIT_SURELY HA_UNFIT_PERHAPS);
	if (*clause)
		found(e, starts_with(guest->unfit, HA_UNFIT_SURELY) ? CHECK_GUEST_STRANDED : CHECK_GUEST_AT_RISK,
		      guest->name, "guest %s %s", guest->name, clause)
			->urgency = clause == guest->unfit ? URGENCY_NOTE : URGENCY_WARNING;
}

/* A volume may work in spite of a critical finding, as when its standby has failed. */
void name_guests(const struct health_facts *facts, struct finding *f)
{
	const char *kind = checks[f->check].subject;
	struct text stopped = TEXT_NULL;
	if (strcmp(kind, "guest") == 0 && *f->subject)
		argv_add(&f->guests, "%s", f->subject);
	for (const struct ha_guest *g = facts->ha.guest; g && g < facts->ha.guest + facts->ha.guests; g++)
		if (strcmp(kind, "volume") == 0 && g->volume && (g->wanted || g->node) &&
		    strcmp(f->subject, facts->cluster->volume[g->volume - 1].name) == 0 &&
		    !health_volume_works(facts, g->volume)) {
			text_add(&stopped, "%s%s", stopped.length ? ", " : "", g->name);
			argv_add(&f->guests, "%s", g->name);
		}
	if (stopped.length)
		finding_set(&f->effect, "that stops the guest%s %s", f->guests.count > 1 ? "s" : "", stopped.s);
	text_free(&stopped);
}

/* --- sectors ------------------------------------------------------------------------------ */

/* Adds this node's neighbours whose replicas of the same volumes have smaller sectors. */
static void smaller_neighbours(struct text *names, const struct health_facts *facts, int node)
{
	const unsigned *sector = facts->ha.sector;
	int last = 0;
	for (int i = 0; i < facts->cluster->n; i++) {
		const struct cluster_volume *v = &facts->cluster->volume[i];
		int other = v->home == node ? v->standby : v->standby == node ? v->home : 0;
		if (!other || other == last || !sector[other - 1] || sector[other - 1] >= sector[node - 1])
			continue;
		text_add(names, "%s%s", last ? " and " : "", facts->cluster->node[other - 1].name);
		last = other;
	}
}

/* Installations refuse such disks, but older releases took them. */
static void check_sectors(struct evaluation *e, int node)
{
	struct text others = TEXT_NULL;
	const char *name = node_name(e, node);
	smaller_neighbours(&others, e->facts, node);
	if (others.length)
		found(e, CHECK_SECTORS_DIFFER, name,
		      "%s has disks with sectors of %u bytes, unlike %s: a small write of a guest can end the "
		      "mirroring "
		      "between them; replace those disks of %s with ones of 512 bytes",
		      name, e->facts->ha.sector[node - 1], others.s, name);
	text_free(&others);
}

void check_resources(struct evaluation *e)
{
	const struct health_facts *facts = e->facts;
	if (!facts->pacemaker)
		return;
	if (!facts->ha.config)
		found(e, CHECK_PACEMAKER_UNREADABLE, "",
		      "Pacemaker's configuration cannot be read, so it is unknown which guests should run");
	for (int i = 0; i < facts->cluster->n; i++) {
		const struct cluster_volume *plan = &facts->cluster->volume[i];
		check_volume(e, plan,
			     (plan->home == facts->node && e->volume_found[MINOR_OWN]) ||
				     (plan->standby == facts->node && e->volume_found[MINOR_COPY]));
		check_repair(e, plan);
		check_sectors(e, i + 1);
	}
	for (size_t i = 0; i < facts->ha.guests; i++) {
		check_guest(e, &facts->ha.guest[i]);
		check_fit(e, &facts->ha.guest[i]);
	}
}
