/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What the cluster can afford to lose, as far as this node can tell. DRBD tells about its own two volumes. For the
 * others it uses the promotion scores of both halves, which Pacemaker may have had for half a minute.
 */
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "plan/cluster/fencing.h"
#include "plan/ha/ha_names.h"
#include "plan/ha/health.h"

/* For one of this node's volumes: DRBD knows the other half while the two are connected. */
static void take_own(struct afford_volume *v, const struct health_facts *facts, const struct cluster_volume *plan,
		     int minor)
{
	const struct drbd_state *d = &facts->volume[minor];
	const struct ha_volume *ha = &facts->ha.volume[plan->number - 1];
	int here = plan->home == facts->node ? 0 : 1;
	bool connected = d->connection >= DRBD_CONNECTED;
	bool behind = !connected && ha->promoted && ha->promoted != facts->node;
	v->good[here] = d->disk == DISK_UP_TO_DATE && !behind && (!ha->only || ha->only == facts->node || connected);
	v->good[!here] = connected ? d->peer_disk == DISK_UP_TO_DATE : ha->good[!here];
	v->syncing = drbd_syncs(d) && d->permille >= 0;
	v->left = d->left;
}

static void take_volume(struct afford_volume *v, const struct health_facts *facts, const struct cluster_volume *plan)
{
	*v = (struct afford_volume){.name = plan->name, .home = plan->home, .standby = plan->standby, .left = -1};
	if (plan->home == facts->node || plan->standby == facts->node)
		take_own(v, facts, plan, plan->home == facts->node ? MINOR_OWN : MINOR_COPY);
	else
		memcpy(v->good, facts->ha.volume[plan->number - 1].good, sizeof v->good);
}

static bool can_be_fenced(const struct health_facts *facts, int node)
{
	const enum fencing fencing = cluster_fencing(facts->cluster, node);
	return facts->ha.fencing && ((fencing & FENCING_IPMI && !facts->ha.fencer_down[node - 1]) ||
				     (fencing & FENCING_WATCHDOG && !facts->ha.no_watchdog_timeout));
}

void health_afford(struct afford_facts *afford, const struct health_facts *facts)
{
	*afford = (struct afford_facts){
		.n = facts->cluster->n,
		.quorate = facts->corosync && facts->quorate == FACT_YES,
		.votes = facts->votes,
		.expected = facts->expected,
		.two_node = facts->two_node,
		.tie_breaker = facts->tie_breaker,
		.fails_over = cluster_fails_over(facts->cluster),
	};
	for (int i = 0; i < facts->cluster->n; i++) {
		afford->name[i] = facts->cluster->node[i].name;
		afford->member[i] = health_joined(facts, i + 1);
		afford->closed[i] = facts->ha.drained[i] || facts->ha.standby[i];
		afford->unfenced[i] = afford->fails_over && !can_be_fenced(facts, i + 1);
		take_volume(&afford->volume[i], facts, &facts->cluster->volume[i]);
	}
	for (size_t i = 0; i < facts->ha.guests; i++) {
		const struct ha_guest *guest = &facts->ha.guest[i];
		if (strspn(guest->unfit, HA_UNFIT_SURELY HA_UNFIT_PERHAPS) && !afford->stranded[guest->node - 1])
			afford->stranded[guest->node - 1] = guest->name;
	}
}

bool health_afford_cable(const struct health_facts *facts)
{
	int ways = facts->lan.there && facts->lan.carrier == FACT_YES && facts->bridged, cables = 0;
	for (int i = 0; i < facts->cluster->cables; i++)
		if (cable_end(&facts->cluster->cable[i], facts->node) >= 0 && facts->cable[i].carrier == FACT_YES &&
		    facts->cable_answers[i] != FACT_NO)
			cables++;
	return cables > 0 && ways + cables > 1;
}

static bool spares_a_disk(const struct array_facts *a)
{
	unsigned most = strcmp(a->level, "raid1") == 0					    ? a->raid_disks - 1
			: strcmp(a->level, "raid6") == 0				    ? 2
			: strcmp(a->level, "raid10") == 0 || strcmp(a->level, "raid5") == 0 ? 1
											    : 0;
	return a->there && a->degraded + array_has_bad_blocks(a) < most;
}

bool health_afford_disk(const struct health_facts *facts)
{
	bool any = true;
	for (int i = 0; i < ARRAYS; i++)
		any = any && spares_a_disk(&facts->array[i]);
	return any;
}

char *health_can_lose(const struct health_facts *facts)
{
	struct afford_facts afford;
	if (health_is_newcomer(facts))
		return xstrdup("unknown: this node is not in the cluster");
	if (!facts->corosync || !facts->pacemaker)
		return xasprintf("unknown: %s",
				 !facts->corosync ? "Corosync is not running" : "Pacemaker does not answer");
	health_afford(&afford, facts);
	char *nodes = afford_text(&afford);
	char *text = xasprintf("%s; %s cable of this node; %s disk of this node", nodes,
			       health_afford_cable(facts) ? "any one" : "no",
			       health_afford_disk(facts) ? "any one" : "not every");
	free(nodes);
	return text;
}
