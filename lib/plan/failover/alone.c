/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/failover/alone.h"

#include "base/text.h"
#include "plan/cluster/fencing.h"

#define MIB (UINT64_C(1) << 20)

bool alone_is_possible(const struct cluster *cluster, int node)
{
	return node == 1 && cluster->n == 2 && !cluster_fails_over(cluster);
}

/* Only the second node knows whether its replica has data, so only it may advise to erase the first. */
char *alone_advice(const struct health_facts *facts)
{
	const struct drbd_state *r1 = &facts->volume[facts->node == 1 ? MINOR_OWN : MINOR_COPY];
	const char *first = facts->cluster->node[0].name, *second = facts->cluster->node[ALONE_PEER - 1].name;
	if (!alone_is_possible(facts->cluster, 1) || r1->connection != DRBD_STANDALONE || r1->disk <= DISK_INCONSISTENT)
		return NULL;
	if (facts->node == 1)
		return xasprintf("erase nothing yet, because the replica on %s may be too small, or have older guests; "
				 "first run ringctl volumes status there",
				 second);
	return xasprintf(
		"the replica on %s has data; if %s was replaced and then started alone, only %s has the old guests: "
		"back up the new ones, and install %s from scratch while %s runs; otherwise run: ringctl repair r1",
		second, first, second, first, second);
}

/* An answer on the LAN does not count: the server may still run its former system at that address. */
static bool peer_is_there(const struct health_facts *facts)
{
	for (size_t i = 0; i < facts->port_count; i++)
		for (size_t k = 0; k < facts->ports[i].heard_count; k++)
			if (facts->ports[i].heard[k].kind == HEARD_MEMBER)
				return true;
	return facts->member[ALONE_PEER - 1] == FACT_YES || facts->ring_reachable[ALONE_PEER - 1] == FACT_YES;
}

int alone_check_node(const struct health_facts *facts, struct report *report)
{
	const struct cluster *cluster = facts->cluster;
	if (cluster->n != 2 || cluster_fails_over(cluster))
		return report_error(
			report, NULL,
			"starting alone needs a profile of two nodes without ipmi and quorum-device. Install "
			"from such a profile; fencing and more nodes can be added once both servers run");
	if (facts->node != 1)
		return report_error(report, NULL, "only the first node, %s, can start alone", cluster->node[0].name);
	if (peer_is_there(facts))
		return report_error(report, cluster->node[ALONE_PEER - 1].name,
				    "is running or being installed, so this node is not alone");
	return 0;
}

static bool is_waiting(const struct drbd_state *d, enum drbd_disk disk)
{
	return (d->connection == DRBD_UNCONNECTED || d->connection == DRBD_WF_CONNECTION) && d->disk == disk;
}

enum alone_step alone_decide(const struct health_facts *facts, const int fresh[2], struct report *report)
{
	const struct drbd_state *own = &facts->volume[MINOR_OWN];
	const char *peer = facts->cluster->node[ALONE_PEER - 1].name;
	if (alone_check_node(facts, report) < 0)
		return ALONE_REFUSE;
	if (fresh[MINOR_COPY] == FACT_YES && is_waiting(&facts->volume[MINOR_COPY], DISK_INCONSISTENT)) {
		if (fresh[MINOR_OWN] == FACT_YES && is_waiting(own, DISK_INCONSISTENT))
			return ALONE_CREATE;
		if (is_waiting(own, DISK_UP_TO_DATE))
			return ALONE_RESUME;
	}
	if (fresh[MINOR_COPY] == FACT_NO)
		report_error(
			report, peer,
			"has been in this cluster, and may have its newest data. If it is off for good, run: ringctl "
			"drain %s --force REASON",
			peer);
	else
		report_error(report, NULL, "the replicas are not those of a new cluster; see ringctl volumes status");
	return ALONE_REFUSE;
}

bool alone_is_over(const struct health_facts *facts)
{
	const struct drbd_state *copy = &facts->volume[MINOR_COPY];
	return facts->volume[MINOR_OWN].connection >= DRBD_CONNECTED || copy->connection >= DRBD_CONNECTED ||
	       (copy->disk > DISK_INCONSISTENT && copy->disk != DISK_UNKNOWN);
}

uint64_t alone_size(uint64_t replica)
{
	return (replica > 200 * MIB ? replica - replica / 100 - 96 * MIB : replica / 2) / MIB * MIB;
}

/* md takes a thousandth and up to 2 MiB of each member, LUKS 16 MiB, and DRBD one part in 32768. */
uint64_t alone_room(uint64_t usable, unsigned members)
{
	const uint64_t records = usable / 256 + (32 + 2 * members) * MIB;
	return usable > records ? usable - records : 0;
}
