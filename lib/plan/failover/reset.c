/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/failover/reset.h"

#include <string.h>

#include "plan/cluster/fencing.h"
#include "plan/health/tolerance.h"

#define LONGEST_GAP 10 /* seconds; after a longer gap, the whole machine may have stood still */

/* While DRBD holds requests on purpose, the volume does not hang. */
void stall_update(struct stall *stall, const struct drbd_state *drbd, const struct stall_sample *sample, double passed)
{
	const bool primary = drbd->role == ROLE_PRIMARY, serves = primary && !drbd->suspended;
	passed = passed < LONGEST_GAP ? passed : LONGEST_GAP;
	const bool lacks = primary ? drbd->disk != DISK_UP_TO_DATE
				   : drbd->disk == DISK_DISKLESS && drbd->connection > DRBD_UNCONFIGURED;
	stall->no_data = lacks && !drbd_peer_is_good(drbd) ? stall->no_data + passed : 0;
	stall->frozen = primary && drbd->suspended ? stall->frozen + passed : 0;
	stall->idle = serves && sample->completed[1] == stall->completed[1] ? stall->idle + passed : 0;
	for (int i = 0; i < 2; i++) {
		const bool stuck =
			stall->waiting[i] && sample->waiting[i] && sample->completed[i] == stall->completed[i];
		stall->stuck[i] = serves && stuck ? stall->stuck[i] + passed : 0;
		stall->completed[i] = sample->completed[i];
		stall->waiting[i] = sample->waiting[i];
	}
}

double stall_seconds(const struct stall *stall)
{
	return stall->stuck[0] > stall->stuck[1] ? stall->stuck[0] : stall->stuck[1];
}

unsigned stall_limit(unsigned disk_timeout)
{
	return disk_timeout > 90 ? STALL_RESET_SLOW : STALL_RESET;
}

unsigned reset_delay(const struct health_facts *facts)
{
	unsigned lower = 0;
	for (const struct ha_volume *v = facts->ha.volume; v < facts->ha.volume + facts->cluster->n; v++)
		if (*v->stalled && v->promoted < facts->node)
			lower |= 1U << v->promoted;
	return (unsigned)__builtin_popcount(lower) * (STALL_RESET_SLOW + 60);
}

const char *reset_obstacle(const struct health_facts *facts, int minor)
{
	struct tolerance_facts tolerance;
	if (!cluster_fails_over(facts->cluster))
		return "this cluster has no automatic failover";
	if (!drbd_peer_is_good(&facts->volume[minor]))
		return "its other replica is not up to date";
	if (!facts->pacemaker || !facts->ha.config || facts->ha.maintenance || facts->ha.halted)
		return "Pacemaker would not take it over now";
	tolerance_of(&tolerance, facts);
	/* One guest that cannot follow does not keep the others. Nor does a missing proof, since they all hang now. */
	memset(tolerance.stranded, 0, sizeof tolerance.stranded);
	memset(tolerance.no_memory, 0, sizeof tolerance.no_memory);
	memset(tolerance.unproven, 0, sizeof tolerance.unproven);
	return tolerance_nodes(&tolerance) & 1U << (facts->node - 1) ? NULL : "the cluster cannot lose that node now";
}

bool reset_at_end(const struct pacemaker_end *end)
{
	return end->watchdog && end->primary && (end->gave_up || (end->crashed && end->stopping && !end->maintenance));
}
