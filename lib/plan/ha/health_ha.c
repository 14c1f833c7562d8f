/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Judges volumes and guests as Pacemaker sees them, on any node. A volume is healthy when it is promoted and mounted on
 * one of its two nodes. If that is its standby, this is worth a remark.
 */
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "plan/cluster/fencing.h"
#include "plan/ha/ha_names.h"
#include "plan/profile/profile_values.h"
#include "plan/ha/health_parts.h"

static const char *node_name(const struct health_facts *facts, int number)
{
	return facts->cluster->node[number - 1].name;
}

/* --- volumes ------------------------------------------------------------------------------ */

/* Why the volume cannot be in use on that node, as the end of a clause; NULL: no reason is known. */
static const char *hindrance(const struct health_facts *facts, const struct cluster_volume *plan, int half)
{
	int node = half ? plan->standby : plan->home;
	const struct ha_volume *v = &facts->ha.volume[plan->number - 1];
	if (facts->online[node - 1] != FACT_YES)
		return "is offline";
	if (facts->ha.drained[node - 1])
		return "is drained";
	if (facts->ha.standby[node - 1])
		return "is in Pacemaker's standby mode";
	if (v->only && v->only != node)
		return "has an older replica";
	if (!cluster_fails_over(facts->cluster) && !v->allowed[half])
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
	for (int half = 0; half < 2; half++)
		if (!cluster_fails_over(facts->cluster) && !v->promoted && !v->allowed[!half] &&
		    facts->online[node[half] - 1] == FACT_NO && facts->online[node[!half] - 1] == FACT_YES)
			return node[half];
	return 0;
}

static void judge_unused(struct health *health, const struct health_facts *facts, const struct cluster_volume *plan)
{
	struct text text = TEXT_NULL;
	int gone = gone_with_it(facts, plan);
	for (int half = 0; half < 2; half++) {
		const char *why = hindrance(facts, plan, half);
		if (why)
			text_add(&text, "%s %s %s", text.length ? "," : ":",
				 node_name(facts, half ? plan->standby : plan->home), why);
	}
	if (gone)
		health_complain(health,
				"%s is not in use: %s has left the cluster and may still be using it; if you are sure "
				"that %s is off, run: ringctl drain %s --force REASON",
				plan->name, node_name(facts, gone), node_name(facts, gone), node_name(facts, gone));
	else if (text.length)
		health_complain(health, "%s is not in use%s", plan->name, text.s);
	else
		health_complain(health, "%s is not in use on %s or %s", plan->name, node_name(facts, plan->home),
				node_name(facts, plan->standby));
	health_mark(health, health->count - 1, COMPLAINT_STOPPED);
	text_free(&text);
}

static void judge_failed(struct health *health, const struct health_facts *facts, const struct ha_volume *v)
{
	const char *where = v->failed_on ? node_name(facts, v->failed_on) : NULL;
	health_complain(health, "%s %s%s%s%s%s", v->failed, v->blocked ? "is blocked" : "has failed",
			where ? " on " : "", where ? where : "",
			v->blocked ? "; find the cause, then run: crm_resource --cleanup -r " : "",
			v->blocked ? v->failed : "");
	health_mark(health, health->count - 1, COMPLAINT_STOPPED);
}

static bool has_half_here(const struct health_facts *facts, const struct cluster_volume *plan)
{
	return plan->home == facts->node || plan->standby == facts->node;
}

/*
 * For volumes without a half on this node: finds a copy that has no disk or is still being filled. Without a score
 * nothing is known about a copy, and it would not be promoted. That lasts half a minute after Pacemaker's controller on
 * that node has restarted, or longer.
 */
static void judge_far_copies(struct health *health, const struct health_facts *facts, const struct cluster_volume *plan)
{
	const struct ha_volume *v = &facts->ha.volume[plan->number - 1];
	const int node[2] = {plan->home, plan->standby};
	for (int half = 0; half < 2; half++) {
		if (v->good[half] || facts->online[node[half] - 1] != FACT_YES || facts->ha.standby[node[half] - 1])
			continue;
		if (v->scored[half])
			health_complain(health, "%s has no good replica on %s", plan->name,
					node_name(facts, node[half]));
		else if (v->promoted != node[half])
			health_complain(
				health,
				"%s cannot move to %s now: Pacemaker does not know whether the replica there is good",
				plan->name, node_name(facts, node[half]));
	}
}

static void judge_place(struct health *health, const struct health_facts *facts, const struct cluster_volume *plan)
{
	const struct ha_volume *v = &facts->ha.volume[plan->number - 1];
	const char *home = node_name(facts, plan->home), *standby = node_name(facts, plan->standby);
	size_t first = health->count;
	if (v->only && has_half_here(facts, plan))
		health_complain(health,
				"only %s may use %s (ringlet-fence-%s), though both replicas are up to date; that ends "
				"by itself",
				node_name(facts, v->only), plan->name, plan->name);
	else if (v->only)
		health_complain(health, "only %s has a good replica of %s", node_name(facts, v->only), plan->name);
	else if (!has_half_here(facts, plan))
		judge_far_copies(health, facts, plan);
	health_mark(health, first, has_half_here(facts, plan) ? COMPLAINT_PASSING : COMPLAINT_HEARSAY);
	if (v->promoted == plan->standby && !facts->ha.drained[plan->home - 1] &&
	    facts->cluster->profile->return_rule == RETURN_AUTO)
		health_remark(health, "%s is on %s, its standby, and will go home by itself (return = auto)",
			      plan->name, standby);
	else if (v->promoted == plan->standby && !facts->ha.drained[plan->home - 1])
		health_remark(health, "%s is on %s, its standby; to bring it home, run: ringctl home %s", plan->name,
			      standby, plan->name);
	else if (v->promoted == plan->standby)
		health_remark(health, "%s is on %s, its standby, because %s is drained", plan->name, standby, home);
}

/* spoken: there is already a complaint about it, from what DRBD says here. */
static void judge_volume(struct health *health, const struct health_facts *facts, const struct cluster_volume *plan,
			 bool spoken)
{
	const struct ha_volume *v = &facts->ha.volume[plan->number - 1];
	if (*v->stalled) {
		health_complain(health, "%s hangs on %s, so its guests cannot write; %s", plan->name,
				node_name(facts, v->promoted), v->stalled);
		health_mark(health, health->count - 1, COMPLAINT_STOPPED);
	}
	size_t first = health->count;
	if (v->twice)
		health_complain(health, "%s is primary on %s and %s at the same time", plan->name,
				node_name(facts, plan->home), node_name(facts, plan->standby));
	else if (*v->failed)
		judge_failed(health, facts, v);
	else if (*v->pending && !(v->promoted && v->mounted))
		health_complain(health, "%s is not ready yet (%s)", plan->name, v->pending);
	else if (!v->promoted && (!spoken || gone_with_it(facts, plan)))
		judge_unused(health, facts, plan);
	else if (v->promoted && v->mounted != v->promoted)
		health_complain(health, "%s is primary on %s but not mounted there%s", plan->name,
				node_name(facts, v->promoted),
				facts->ha.failed_actions ? "; to see why, run: crm_mon -1" : "");
	else if (v->promoted && !spoken)
		judge_place(health, facts, plan);
	health_mark(health, first, *v->pending && !*v->failed && !v->twice ? COMPLAINT_PASSING : 0);
}

/* --- guests ------------------------------------------------------------------------------- */

static void judge_guest(struct health *health, const struct health_facts *facts, const struct ha_guest *guest)
{
	int at = guest->volume ? facts->ha.volume[guest->volume - 1].mounted : 0;
	const char *where = guest->node ? node_name(facts, guest->node) : NULL;
	bool failed = guest->failed || guest->blocked;
	size_t first = health->count;
	if (failed)
		health_complain(health, "guest %s has failed%s%s", guest->name, where ? " on " : "",
				where ? where : "");
	else if (at && guest->wanted && !guest->node && *guest->pending)
		health_complain(health, "guest %s is not ready yet (%s)", guest->name, guest->pending);
	else if (at && guest->wanted && !guest->node && !facts->ha.halted)
		health_complain(health, "guest %s should run on %s but does not", guest->name, node_name(facts, at));
	else if (*guest->paused && !*guest->pending)
		health_complain(health, "guest %s is paused %s", guest->name, guest->paused);
	else if (guest->unmanaged)
		health_remark(health, "guest %s is not managed by Pacemaker", guest->name);
	health_mark(health, first, !failed && *guest->pending ? COMPLAINT_PASSING : COMPLAINT_STOPPED);
}

/* Too little memory is no complaint, because guests may never use all of theirs. */
static void judge_fit(struct health *health, const struct ha_guest *guest)
{
	const char *clause = guest->unfit + strspn(guest->unfit, HA_UNFIT_SURELY HA_UNFIT_PERHAPS);
	if (starts_with(guest->unfit, HA_UNFIT_SURELY))
		health_complain(health, "guest %s %s", guest->name, clause);
	else if (*clause)
		health_remark(health, "guest %s %s", guest->name, clause);
}

/* --- the cluster -------------------------------------------------------------------------- */

/* The others wait for that. Only where a controller fences can it fail: a watchdog's time always passes. */
static void judge_unclean(struct health *health, const char *name, enum fencing fencing)
{
	if (fencing == FENCING_IPMI)
		health_complain(
			health,
			"%s must be fenced before others can take over from it; if that does not happen and you "
			"are sure that %s is off, run: stonith_admin --confirm %s",
			name, name, name);
	else
		health_complain(health, "%s must be fenced before others can take over from it", name);
}

/* Adds this node's neighbours whose halves of the same volumes have smaller sectors. */
static void smaller_neighbours(struct text *names, const struct health_facts *facts, int node)
{
	const unsigned *sector = facts->ha.sector;
	int last = 0;
	for (int i = 0; i < facts->cluster->n; i++) {
		const struct cluster_volume *v = &facts->cluster->volume[i];
		int other = v->home == node ? v->standby : v->standby == node ? v->home : 0;
		if (!other || other == last || !sector[other - 1] || sector[other - 1] >= sector[node - 1])
			continue;
		text_add(names, "%s%s", last ? " and " : "", node_name(facts, other));
		last = other;
	}
}

/* Installations refuse such disks now, but older releases took them. */
static void judge_sectors(struct health *health, const struct health_facts *facts)
{
	for (int node = 1; node <= facts->cluster->n; node++) {
		struct text others = TEXT_NULL;
		smaller_neighbours(&others, facts, node);
		if (others.length)
			health_remark(health,
				      "%s has disks with sectors of %u bytes, unlike %s: a small write of a guest can "
				      "end the mirroring between them; replace those disks of %s with ones of 512 "
				      "bytes",
				      node_name(facts, node), facts->ha.sector[node - 1], others.s,
				      node_name(facts, node));
		text_free(&others);
	}
}

static void judge_nodes(struct health *health, const struct health_facts *facts)
{
	for (int i = 0; i < facts->cluster->n; i++) {
		const char *name = facts->cluster->node[i].name;
		if (facts->ha.standby[i])
			health_complain(health,
					"%s is in Pacemaker's standby mode, so nothing runs there; to end that, run: "
					"crm_standby -D -N %s",
					name, name);
		if (facts->ha.unclean[i])
			judge_unclean(health, name, cluster_fencing(facts->cluster, i + 1));
		if (facts->ha.drained[i])
			health_remark(health, "%s is drained; to end that, run: ringctl undrain %s", name, name);
	}
}

/* Some drivers round up what SBD asks for, and say no word about it. */
static void judge_watchdog(struct health *health, const struct ha_facts *ha, unsigned wanted)
{
	if (!*ha->watchdog)
		health_remark(health, "this node has no watchdog: if it hangs, nothing resets it");
	else if (!ha->watchdog_active)
		health_complain(
			health,
			"the watchdog (%s) is not in use, because SBD is not running; to see why, run: systemctl "
			"status sbd",
			ha->watchdog);
	else if (strcmp(ha->watchdog, SOFTDOG) == 0)
		health_remark(health, "the watchdog is softdog, which cannot reset a kernel that hangs: give this "
				      "machine a hardware watchdog or IPMI");
	if (ha->watchdog_active && ha->watchdog_seconds > wanted)
		health_remark(
			health,
			"the watchdog (%s) resets this node only after %u s, but the others count on %u s and may "
			"take over before that; give this machine IPMI, or all nodes 'watchdog = %u' in [ha]",
			ha->watchdog, ha->watchdog_seconds, wanted, ha->watchdog_seconds);
}

/* That a node cannot be fenced does no harm until the node fails. So it is only a remark. */
static void judge_controllers(struct health *health, const struct health_facts *facts)
{
	for (int i = 0; i < facts->cluster->n; i++) {
		const char *name = facts->cluster->node[i].name;
		enum fencing fencing = cluster_fencing(facts->cluster, i + 1);
		if (facts->ha.fencer_down[i] && fencing & FENCING_IPMI)
			health_remark(health,
				      "%s's management controller does not answer or refuses the login (ipmi-%s): %s",
				      name, name,
				      fencing == FENCING_IPMI
					      ? "if that node fails, nothing can fence it, and its volumes stay down"
					      : "only the watchdog can fence that node");
	}
}

static void judge_quorum_device(struct health *health, const struct health_facts *facts)
{
	uint32_t device = facts->cluster->profile->quorum_device;
	unsigned members = 0;
	char address[IPV4_TEXT];
	for (int i = 0; i < facts->cluster->n; i++)
		members += facts->member[i] == FACT_YES;
	if (device && facts->quorate == FACT_YES && facts->votes <= members)
		health_remark(health, "the quorum device %s does not vote", ipv4_format(device, address));
}

static void judge_fencing(struct health *health, const struct health_facts *facts)
{
	bool fails_over = cluster_fails_over(facts->cluster);
	if (!fails_over)
		health_remark(health,
			      "no automatic failover: this cluster of two nodes has neither IPMI nor a quorum device");
	if (facts->pacemaker && fails_over && !facts->ha.fencing) {
		health_complain(health, "fencing is switched off in Pacemaker, so a node that hangs is not fenced; to "
					"switch it on, run: crm_attribute -n stonith-enabled -v true");
		health_mark(health, health->count - 1, COMPLAINT_SHARED);
	}
	if (facts->pacemaker && facts->ha.no_watchdog_timeout && !facts->ring_changes) {
		char *repair = xasprintf("crm_attribute -n stonith-watchdog-timeout -v %us",
					 fencing_watchdog_seconds(facts->cluster));
		health_complain(health, "fencing by watchdog is switched off in Pacemaker; to switch it on, run: %s",
				facts->unfinished ? "ringlet apply" : repair);
		health_mark(health, health->count - 1, COMPLAINT_SHARED);
		free(repair);
	}
	if (facts->pacemaker && cluster_has_watchdog(facts->cluster))
		judge_watchdog(health, &facts->ha, facts->cluster->profile->watchdog);
	if (facts->pacemaker)
		judge_controllers(health, facts);
	judge_quorum_device(health, facts);
	if (facts->pacemaker && facts->ha.maintenance) {
		health_complain(health,
				"Pacemaker is in maintenance mode and does nothing by itself; to end that, "
				"run: %s",
				facts->unfinished || facts->ring_changes ? "ringlet apply"
									 : "crm_attribute -n maintenance-mode -D");
		health_mark(health, health->count - 1, COMPLAINT_SHARED);
	}
	if (facts->pacemaker && facts->ha.failed_actions)
		health_remark(health,
			      "Pacemaker remembers %zu failed action%s; to see them, run: crm_mon -1; to clear them, "
			      "run: crm_resource --cleanup",
			      facts->ha.failed_actions, facts->ha.failed_actions == 1 ? "" : "s");
}

void health_judge_ha(struct health *health, const struct health_facts *facts, const bool spoken[2])
{
	judge_fencing(health, facts);
	if (!facts->pacemaker)
		return;
	if (!facts->ha.config)
		health_complain(health,
				"Pacemaker's configuration cannot be read, so it is unknown which guests should run");
	size_t first = health->count;
	for (int i = 0; i < facts->cluster->n; i++) {
		const struct cluster_volume *plan = &facts->cluster->volume[i];
		bool said = (plan->home == facts->node && spoken[MINOR_OWN]) ||
			    (plan->standby == facts->node && spoken[MINOR_COPY]);
		judge_volume(health, facts, plan, said);
	}
	for (size_t i = 0; i < facts->ha.guests; i++)
		judge_guest(health, facts, &facts->ha.guest[i]);
	for (size_t i = 0; i < facts->ha.guests; i++)
		judge_fit(health, &facts->ha.guest[i]);
	health_judge_backups(health, facts);
	judge_nodes(health, facts);
	judge_sectors(health, facts);
	health_mark(health, first, COMPLAINT_SHARED);
}

bool health_joined(const struct health_facts *facts, int node)
{
	return facts->member[node - 1] == FACT_YES && facts->online[node - 1] == FACT_YES;
}

/*
 * With or without quorum: of a cluster that has lost most of its nodes, nobody else could tell. If the cluster is
 * split, the smaller part is reset before it has anything to tell.
 */
int health_first_node(const struct health_facts *facts)
{
	for (int node = 1; facts->corosync && facts->pacemaker && node <= facts->cluster->n; node++)
		if (health_joined(facts, node))
			return node;
	return 0;
}
