/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What is wrong with the settings of the LAN's switch. The ring is whole all the same, so none of it refuses a node. */
#include <stdint.h>

#include "plan/ring/cabling_parts.h"
#include "plan/ring/hello.h"

/* True if it says hello in the VLANs of this profile. The facts may be older than the profile. */
static bool is_compared(const struct work *work, const struct port_heard *heard)
{
	return heard->vlans && heard->vlans == hello_vlans(work->cluster);
}

/* The VLANs in which the port hears nobody. *nodes: how many it should hear. */
static uint64_t silent_vlans(const struct work *work, size_t port, unsigned *nodes)
{
	const struct port_facts *facts = &work->ports[port];
	uint64_t silent = UINT64_MAX;
	*nodes = 0;
	for (size_t i = 0; i < facts->heard_count; i++)
		if (is_compared(work, &facts->heard[i])) {
			silent &= facts->heard[i].lacks;
			++*nodes;
		}
	return *nodes ? silent : 0;
}

/* "VLAN 20 does not reach ", "VLANs 20 and 21 do not reach ". */
static struct text begin(const struct cluster *cluster, uint64_t vlans)
{
	struct text text = TEXT_NULL;
	bool several = vlans & (vlans - 1);
	text_add(&text, several ? "VLANs" : "VLAN");
	for (int k = 0, said = 0; k < cluster->networks - 1; k++)
		if (vlans >> k & 1)
			text_add(&text, "%s %u",
				 !said++	  ? ""
				 : vlans >> k > 1 ? ","
						  : " and",
				 cluster->network[1 + k].vlan);
	text_add(&text, several ? " do not reach " : " does not reach ");
	return text;
}

/* Of only two nodes, either may be the one. */
static void find_unheard(struct flaws *flaws, size_t port, const struct port_heard *heard, uint64_t vlans, bool alone)
{
	const struct work *work = flaws->work;
	if (!vlans || !is_compared(work, heard))
		return;
	struct text text = begin(work->cluster, vlans);
	text_add(&text, "%s from %s; check the tagged VLANs of %s", cabling_node_name(work, heard->node),
		 cabling_node_name(work, work->node),
		 alone ? "both their ports at the switch" : "its port at the switch");
	cabling_complain(flaws, FLAW_VLAN, port, false, &text);
}

static void find_silent(struct flaws *flaws, size_t port, uint64_t vlans, bool spare)
{
	const struct work *work = flaws->work;
	if (!vlans)
		return;
	struct text text = begin(work->cluster, vlans);
	if (spare)
		text_add(&text, "the spare port %s of ", port_name(work, port).s);
	text_add(&text, "%s from any other node; check the tagged VLANs of its port at the switch",
		 cabling_node_name(work, work->node));
	cabling_complain(flaws, FLAW_VLAN, port, false, &text);
}

static void find_vlans(struct flaws *flaws, size_t lan)
{
	const struct work *work = flaws->work;
	const struct port_facts *facts = &work->ports[lan];
	unsigned nodes;
	uint64_t silent = silent_vlans(work, lan, &nodes), own = nodes > 1 ? silent : 0;
	find_silent(flaws, lan, own, false);
	for (size_t i = 0; i < facts->heard_count; i++)
		find_unheard(flaws, lan, &facts->heard[i], facts->heard[i].lacks & ~own, nodes == 1);
	for (size_t port = 0; port < work->count; port++)
		if (!work->used[port])
			find_silent(flaws, port, silent_vlans(work, port, &nodes) & ~silent, true);
}

static void find_lacp(struct flaws *flaws, size_t port)
{
	struct text text = TEXT_NULL;
	if (!flaws->work->ports[port].lacp)
		return;
	text_add(&text,
		 "the switch expects LACP on port %s, and may block it; take the port out of its LAG there. A second "
		 "port needs no LACP to take over",
		 port_name(flaws->work, port).s);
	cabling_complain(flaws, FLAW_LACP, port, false, &text);
}

void cabling_find_flaws_of_switch(struct flaws *flaws)
{
	const struct work *work = flaws->work;
	if (cabling_is_given(&work->wanted[0]))
		find_vlans(flaws, work->wanted[0].port);
	for (size_t port = 0; port < work->count; port++)
		find_lacp(flaws, port);
}
