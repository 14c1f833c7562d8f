/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The rules that find out which port is on the LAN. Many of them are there for cheap switches, which pass on the direct
 * address although they should not. A port of the LAN then looks like a cable. It can still be found if more ports hear
 * a node directly than there are cables to it.
 */
#include <fnmatch.h>
#include <stdint.h>
#include <string.h>

#include "base/text.h"
#include "plan/ring/cabling_parts.h"

#define LAN_OF(work) (&(work)->wanted[0]) /* the LAN is the first of the wanted roles */

const struct lan_hint *cabling_lan_hint_of(const struct cluster *cluster, int node)
{
	const struct lan_hint *own = &cluster->profile->nodes[node - 1].lan;
	return own->line ? own : &cluster->profile->lan;
}

bool cabling_lan_hint_fits(const struct work *work, size_t port)
{
	const struct lan_hint *hint = cabling_lan_hint_of(work->cluster, work->node);
	const struct nic_facts *nic = &work->ports[port].nic;
	char place[sizeof nic->path + 4];
	if (hint->kind == LAN_HINT_MAC)
		return strcmp(nic->mac, hint->text) == 0;
	if (hint->kind != LAN_HINT_PATH)
		return false;
	char bus[sizeof nic->path];
	text_fit(place, sizeof place, "pci-%s", nic_place(bus, sizeof bus, nic));
	return fnmatch(hint->text, nic->path, 0) == 0 || fnmatch(hint->text, place, 0) == 0;
}

/* Ranks the ports that may be it; the highest rank wins, and the first on the bus among equals. */
static unsigned rank(const struct work *work, size_t port)
{
	const struct port_facts *facts = &work->ports[port];
	const struct port_view *view = &work->view[port];
	bool held = cabling_is_held(work, port, LAN_OF(work)) && facts->nic.carrier == 1;
	return (unsigned)(view->members > 1) << 17 | (unsigned)held << 16 | (unsigned)facts->gateway << 15 |
	       (unsigned)!view->node << 14 | view->members << 8 |
	       (unsigned)cabling_is_remembered(work, port, "lan0") << 2 |
	       (unsigned)cabling_lan_hint_fits(work, port) << 1;
}

static void give_best(struct work *work, bool (*fits)(const struct work *work, size_t port), enum evidence evidence)
{
	size_t best = SIZE_MAX;
	if (cabling_is_given(LAN_OF(work)))
		return;
	for (size_t i = 0; i < work->count; i++) {
		size_t port = work->order[i];
		if (!work->used[port] && fits(work, port) && (best == SIZE_MAX || rank(work, port) > rank(work, best)))
			best = port;
	}
	if (best != SIZE_MAX)
		cabling_give(work, LAN_OF(work), best, evidence);
}

/* ---- known ---- */

/* True if the LAN's cable was moved here: its old port has no carrier, and neither end takes this port for a cable. */
static bool is_moved_here(const struct work *work, size_t port)
{
	const struct port_heard *behind = work->view[port].behind;
	if (!behind || behind->cable || *work->ports[port].role)
		return false;
	for (size_t i = 0; i < work->count; i++)
		if (cabling_is_held(work, i, LAN_OF(work)) && work->ports[i].nic.carrier == 0)
			return true;
	return false;
}

/*
 * A single member behind a switch may be at the end of a cable that leads through a bridge (cabling.c). So this port is
 * the LAN only if something else says so, too, or if waiting longer would not help.
 */
static bool hears_members(const struct work *work, size_t port)
{
	const struct port_view *view = &work->view[port];
	bool more = view->members > 1 || work->ports[port].gateway || work->guess || is_moved_here(work, port);
	return view->lan &&
	       (more || cabling_is_held(work, port, LAN_OF(work)) || cabling_is_remembered(work, port, "lan0"));
}

/* True if the neighbour takes this port for a cable. Both ends must agree, and the lower node decides. */
static bool is_told_a_cable(const struct work *work, size_t port)
{
	const struct port_view *view = &work->view[port];
	return view->node && view->node < work->node && view->peer->cable;
}

/* True if the port was not heard to be a cable, or is one cable too many. */
static bool may_be_lan(const struct work *work, size_t port)
{
	int node = work->view[port].node;
	return !node || (cabling_surplus(work, node) > 0 && !is_told_a_cable(work, port));
}

static bool was_cable(const struct work *work, size_t port)
{
	for (size_t w = 1; w < work->wanted_count; w++)
		if (cabling_is_remembered(work, port, work->wanted[w].ifname))
			return true;
	return false;
}

/*
 * The gateway is never at the end of a cable. If it answers on a port that also hears a member directly, there must be
 * a switch that passes everything. But an ARP answer is no proof, so it never takes away a cable whose neighbour is
 * proven.
 */
static bool hears_gateway(const struct work *work, size_t port)
{
	const struct port_facts *facts = &work->ports[port];
	bool cable = *facts->role || was_cable(work, port) || is_told_a_cable(work, port);
	return facts->gateway && (may_be_lan(work, port) || !cable || cabling_is_held(work, port, LAN_OF(work)));
}

/* The LAN stays where members or the gateway have answered, as long as the carrier does, even if ARP answers elsewhere.
 */
static bool is_moored(const struct work *work)
{
	for (size_t i = 0; i < work->count; i++)
		if (cabling_is_held(work, i, LAN_OF(work)) && work->ports[i].nic.carrier == 1 &&
		    work->ports[i].answered && !work->ports[i].gateway && may_be_lan(work, i))
			return true;
	return false;
}

/* True if the neighbour takes its end for the LAN. Both ends must agree, and the lower node decides. */
static bool is_told(const struct work *work, size_t port)
{
	const struct port_view *view = &work->view[port];
	return view->node && view->node < work->node && strcmp(view->peer->port, "lan0") == 0 &&
	       cabling_surplus(work, view->node) > 0;
}

void cabling_lan_give_known(struct work *work)
{
	give_best(work, hears_members, EVIDENCE_HEARD);
	if (!is_moored(work))
		give_best(work, hears_gateway, EVIDENCE_GATEWAY);
	give_best(work, is_told, EVIDENCE_HEARD);
}

/* ---- likely ---- */

/* The present role of the port, or the remembered one; "": unknown. */
static const char *role_here(const struct work *work, size_t port)
{
	if (*work->ports[port].role)
		return work->ports[port].role;
	for (size_t w = 0; w < work->wanted_count; w++)
		if (cabling_is_remembered(work, port, work->wanted[w].ifname))
			return work->wanted[w].ifname;
	return "";
}

/* True if the port hears the gateway or members behind a switch, or is the LAN already without a node at its end. */
static bool speaks_for_lan(const struct work *work, size_t port)
{
	const struct port_view *view = &work->view[port];
	bool stays = cabling_is_held(work, port, LAN_OF(work)) && work->ports[port].nic.carrier == 1 && !view->node;
	return work->ports[port].gateway || view->lan || stays;
}

/*
 * True if one end takes this port for the LAN, neither end takes it for a cable, and no other port looks more like the
 * LAN. Then there is a cheap switch, even if fewer cables are heard than there should be. Otherwise a cut cable could
 * be looked for in the port that guests use.
 */
static bool is_agreed(const struct work *work, size_t port)
{
	const struct port_view *view = &work->view[port];
	const char *role = role_here(work, port);
	if (!view->node || view->peer->cable || strcmp(*role ? role : view->peer->port, "lan0") != 0)
		return false;
	for (size_t i = 0; i < work->count; i++)
		if (i != port && speaks_for_lan(work, i))
			return false;
	return true;
}

static bool is_held_here(const struct work *work, size_t port)
{
	return cabling_is_held(work, port, LAN_OF(work)) && may_be_lan(work, port);
}

static bool is_remembered_here(const struct work *work, size_t port)
{
	return cabling_is_remembered(work, port, "lan0") && cabling_may_be_guessed(work, port) &&
	       may_be_lan(work, port);
}

static bool is_hinted(const struct work *work, size_t port)
{
	return cabling_lan_hint_fits(work, port) && cabling_may_be_guessed(work, port) && may_be_lan(work, port);
}

static bool is_open(const struct work *work, size_t port)
{
	return work->ports[port].nic.carrier == 1 && !work->used[port] && !work->view[port].node &&
	       !work->view[port].loop;
}

/*
 * True if every port with a carrier hears a node, and one more port hears this node than there are cables to it. One of
 * them must be the LAN. Waiting for more evidence would turn it into a cable.
 */
static bool is_spare_alone(const struct work *work, size_t port)
{
	for (size_t i = 0; i < work->count; i++)
		if (is_open(work, i))
			return false;
	return work->view[port].node && cabling_may_be_guessed(work, port) && may_be_lan(work, port);
}

/*
 * A person who writes lan = mac or lan = path means that port. So the profile counts more than the memory of similar
 * hardware, but less than the memory of this very port.
 */
void cabling_lan_give_likely(struct work *work)
{
	give_best(work, is_agreed, EVIDENCE_HELD);
	give_best(work, is_held_here, EVIDENCE_HELD);
	give_best(work, is_remembered_here, EVIDENCE_MEMORY);
	if (work->guess)
		give_best(work, is_hinted, EVIDENCE_HINT);
	give_best(work, is_spare_alone, EVIDENCE_ORDER);
}

/* ---- guessed ---- */

static bool is_remembered_nearly(const struct work *work, size_t port)
{
	return cabling_is_remembered_weakly(work, port, "lan0") && cabling_may_be_guessed(work, port);
}

static bool is_free(const struct work *work, size_t port)
{
	return cabling_may_be_guessed(work, port) && !work->view[port].node;
}

static bool is_lit(const struct work *work, size_t port)
{
	return is_free(work, port) && work->ports[port].nic.carrier == 1;
}

/* Gives the LAN the first port on the bus that fits. */
static void give_first(struct work *work, bool (*fits)(const struct work *work, size_t port), enum evidence evidence)
{
	for (size_t i = 0; i < work->count && !cabling_is_given(LAN_OF(work)); i++)
		if (fits(work, work->order[i]))
			cabling_give(work, LAN_OF(work), work->order[i], evidence);
}

void cabling_lan_give_guessed(struct work *work)
{
	const struct lan_hint *hint = cabling_lan_hint_of(work->cluster, work->node);
	enum evidence first = hint->line && hint->kind == LAN_HINT_FIRST ? EVIDENCE_HINT : EVIDENCE_ORDER;
	give_best(work, is_remembered_nearly, EVIDENCE_MEMORY);
	if (first == EVIDENCE_ORDER)
		give_first(work, is_lit, first);
	give_first(work, is_free, first);
	/* All cables have their ports. One more port that hears a node is a spare, or on a cheap switch. */
	give_first(work, cabling_may_be_guessed, first);
}
