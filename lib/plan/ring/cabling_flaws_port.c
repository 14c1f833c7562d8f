/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What is wrong at a single port, judged by who was heard there. */
#include <stdint.h>
#include <string.h>

#include "plan/ring/cabling_parts.h"

#define ONE_WAY_PATIENCE 3.0 /* seconds; a node that was only just heard may hear us in a moment */

static struct text begin(const struct flaws *flaws, size_t port)
{
	struct text text = TEXT_NULL;
	text_add(&text, "port %s", port_name(flaws->work, port).s);
	return text;
}

static const char *cluster_name(const struct flaws *flaws)
{
	return flaws->work->cluster->profile->name;
}

static bool is_lan(const struct flaws *flaws, size_t port)
{
	return flaws->work->view[port].lan ||
	       (cabling_lan_is_known(flaws->work) && flaws->work->wanted[0].port == port);
}

/* ---- cabled to the wrong node ---- */

/* Another port with a cable to the same node; SIZE_MAX: none. */
static size_t twin_of(const struct work *work, size_t port)
{
	for (size_t w = 1; w < work->wanted_count; w++)
		if (work->wanted[w].peer == work->view[port].node && cabling_is_given(&work->wanted[w]) &&
		    work->wanted[w].port != port)
			return work->wanted[w].port;
	return SIZE_MAX;
}

static void find_crossed(struct flaws *flaws, size_t port)
{
	const struct work *work = flaws->work;
	const struct port_view *view = &work->view[port];
	if (!view->node || cabling_cable_heard_on(work, port) || is_lan(flaws, port))
		return;
	bool agreed = work->wanted[0].port == port && strcmp(view->peer->port, "lan0") == 0;
	if (agreed || (work->used[port] && !cabling_missing(work)))
		return; /* this is the LAN, behind a switch that passes everything */
	struct text text = begin(flaws, port);
	size_t twin = twin_of(work, port);
	text_add(&text, " is cabled to %s", cabling_node_name(work, view->node));
	if (twin != SIZE_MAX)
		text_add(&text, ", like %s", port_name(work, twin).s);
	bool wrong = cabling_add_what_to_do(flaws, &text, port, false);
	if (!wrong)
		text_add(&text, "; the ring does not need this cable");
	cabling_complain(flaws, wrong ? FLAW_CROSSED : FLAW_SPARE, port, wrong, &text);
}

/* ---- cabled to this machine itself ---- */

static size_t port_of_mac(const struct work *work, const char *mac)
{
	for (size_t i = 0; i < work->count; i++)
		if (*mac && strcmp(work->ports[i].nic.mac, mac) == 0)
			return i;
	return SIZE_MAX;
}

/* If both ends are ports of this machine, only the first of them gets the complaint. */
static void find_loop(struct flaws *flaws, size_t port)
{
	const struct work *work = flaws->work;
	const struct port_heard *loop = work->view[port].loop;
	if (!loop || is_lan(flaws, port))
		return;
	size_t other = port_of_mac(work, loop->mac);
	if (other != SIZE_MAX && (is_lan(flaws, other) || (other < port && work->view[other].loop)))
		return;
	struct text text = TEXT_NULL;
	if (other == port || other == SIZE_MAX) {
		text = begin(flaws, port);
		text_add(&text, " hears itself: its plug or cable is looped back");
	} else {
		text_add(&text, "ports %s and %s of this machine are cabled to each other", port_name(work, port).s,
			 port_name(work, other).s);
	}
	bool two = other != port && other != SIZE_MAX;
	bool wrong = cabling_add_what_to_do(flaws, &text, port, two);
	if (two)
		flaws->misplaced[other] = wrong;
	cabling_complain(flaws, FLAW_LOOP, port, wrong, &text);
}

/* ---- senders that are no proper neighbours ---- */

bool cabling_is_fresh(const struct port_heard *heard)
{
	bool timed = heard->last > 0;
	return heard->kind == HEARD_MEMBER && !heard->two_way && timed && heard->last - heard->since < ONE_WAY_PATIENCE;
}

static void find_one_way(struct flaws *flaws, size_t port, const struct port_heard *heard)
{
	bool cable = heard->direct && !is_lan(flaws, port);
	if (heard->two_way || cabling_is_fresh(heard))
		return;
	struct text text = begin(flaws, port);
	const char *name = cabling_node_name(flaws->work, heard->node);
	text_add(&text, " hears %s, but %s does not hear this port", name, name);
	if (cable)
		text_add(&text, ": is a wire or fibre of the cable broken?");
	cabling_complain(flaws, FLAW_ONE_WAY, port, cable, &text);
}

static void find_duplicate(struct flaws *flaws, size_t port, const struct port_heard *heard)
{
	struct text text = begin(flaws, port);
	text_add(&text, " hears another machine (%s) that is also %s (were both started from the same medium?)",
		 heard->mac, cabling_node_name(flaws->work, flaws->work->node));
	if (heard->direct && !is_lan(flaws, port))
		cabling_add_what_to_do(flaws, &text, port, false);
	cabling_complain(flaws, FLAW_DUPLICATE, port, true, &text);
}

static void find_foreign(struct flaws *flaws, size_t port, const struct port_heard *heard)
{
	if (!heard->direct || is_lan(flaws, port) || cabling_cable_heard_on(flaws->work, port))
		return;
	struct text text = begin(flaws, port);
	bool namesake = strcmp(heard->cluster, cluster_name(flaws)) == 0;
	bool beyond = namesake && heard->node > flaws->work->cluster->n;
	if (beyond)
		text_add(&text, " is cabled to node %d, which is not in the cluster", heard->node);
	else if (namesake)
		text_add(&text,
			 " is cabled to node %d of another cluster that is also named %s (stamped with other secrets)",
			 heard->node, heard->cluster);
	else
		text_add(&text, " is cabled to node %d of another cluster, %s", heard->node, heard->cluster);
	bool wrong = cabling_add_what_to_do(flaws, &text, port, false);
	if (beyond)
		text_add(&text, "%s add that node by 'ringlet apply'", wrong ? ", or" : ";");
	cabling_complain(flaws, FLAW_FOREIGN, port, wrong, &text);
}

static void find_forged(struct flaws *flaws, size_t port, const struct port_heard *heard)
{
	bool cable = heard->direct && !is_lan(flaws, port) && !cabling_cable_heard_on(flaws->work, port);
	struct text text = begin(flaws, port);
	text_add(&text,
		 " hears a machine that claims to be %s of cluster %s but lacks its key"
		 " (one of the two may have a medium from before a rotation of the secrets)",
		 cabling_node_name(flaws->work, heard->node), cluster_name(flaws));
	bool wrong = cable && cabling_add_what_to_do(flaws, &text, port, false);
	cabling_complain(flaws, FLAW_FORGED, port, wrong, &text);
}

static void find_by_sender(struct flaws *flaws, size_t port, const struct port_heard *heard)
{
	switch (heard->kind) {
	case HEARD_MEMBER:
		find_one_way(flaws, port, heard);
		return;
	case HEARD_SELF:
		return; /* find_loop() */
	case HEARD_DUPLICATE:
		find_duplicate(flaws, port, heard);
		return;
	case HEARD_FOREIGN:
		find_foreign(flaws, port, heard);
		return;
	case HEARD_FORGED:
		find_forged(flaws, port, heard);
		return;
	}
}

/* ---- what the cable can do ---- */

/* Another cable of the ring with a higher value; SIZE_MAX: none. */
static size_t better(const struct work *work, size_t port, unsigned (*value)(const struct work *work, size_t port))
{
	for (size_t w = 1; w < work->wanted_count; w++) {
		size_t other = work->wanted[w].port;
		if (other != port && cabling_is_given(&work->wanted[w]) && work->wanted[w].evidence == EVIDENCE_HEARD &&
		    value(work, other) > value(work, port))
			return other;
	}
	return SIZE_MAX;
}

static unsigned speed_of(const struct work *work, size_t port)
{
	return work->ports[port].nic.speed > 0 ? (unsigned)work->ports[port].nic.speed : 0;
}

static void find_slow(struct flaws *flaws, size_t port, const struct wanted *wanted)
{
	const struct work *work = flaws->work;
	unsigned speed = speed_of(work, port), wish = work->cluster->profile->cable_speed;
	size_t other = better(work, port, speed_of);
	if (!speed || (speed >= wish && other == SIZE_MAX))
		return;
	struct text text = begin(flaws, port);
	text_add(&text, " to %s runs at %u Mbit/s", cabling_node_name(work, wanted->peer), speed);
	if (speed < wish)
		text_add(&text, ", but the profile asks for %u", wish);
	else
		text_add(&text, ", but port %s runs at %u", port_name(work, other).s, speed_of(work, other));
	cabling_complain(flaws, FLAW_SLOW, port, true, &text);
}

static unsigned mtu_of(const struct work *work, size_t port)
{
	return work->view[port].peer->mtu;
}

static void find_mtu(struct flaws *flaws, size_t port, const struct wanted *wanted)
{
	const struct work *work = flaws->work;
	const struct profile *profile = work->cluster->profile;
	unsigned mtu = mtu_of(work, port), most = work->ports[port].mtu_max;
	size_t other = better(work, port, mtu_of);
	if (most && most < profile->cable_mtu) {
		struct text text = begin(flaws, port);
		text_add(&text, " supports frames of at most %u bytes, but the profile asks for mtu = %u", most,
			 profile->cable_mtu);
		cabling_complain(flaws, FLAW_MTU, port, true, &text);
	} else if (mtu && (mtu < profile->cable_mtu || (!profile->cable_mtu && other != SIZE_MAX))) {
		struct text text = begin(flaws, port);
		text_add(&text, " to %s passes frames of at most %u bytes", cabling_node_name(work, wanted->peer), mtu);
		if (profile->cable_mtu)
			text_add(&text, ", but the profile asks for mtu = %u", profile->cable_mtu);
		else
			text_add(&text, ", but port %s passes %u", port_name(work, other).s, mtu_of(work, other));
		cabling_complain(flaws, FLAW_MTU, port, profile->cable_mtu > 0, &text);
	}
}

/* ---- the LAN or a switch, where a cable should be ---- */

static void find_second_lan(struct flaws *flaws, size_t port)
{
	const struct work *work = flaws->work;
	bool here = work->view[port].lan || (work->ports[port].gateway && !work->view[port].node);
	if (!here || !cabling_lan_is_known(work) || work->wanted[0].port == port)
		return;
	struct text text = begin(flaws, port);
	text_add(&text, " is on the LAN, like %s", port_name(work, work->wanted[0].port).s);
	bool wrong = cabling_add_what_to_do(flaws, &text, port, false);
	cabling_complain(flaws, FLAW_LAN, port, wrong, &text);
}

static void find_bridge(struct flaws *flaws, size_t port, const struct wanted *cable)
{
	if (!flaws->work->view[port].bridged)
		return;
	struct text text = begin(flaws, port);
	text_add(&text, " hears %s through a switch or bridge; use a plain cable if you can",
		 cabling_node_name(flaws->work, cable->peer));
	cabling_complain(flaws, FLAW_LAN, port, false, &text);
}

void cabling_find_flaws_of_port(struct flaws *flaws, size_t port)
{
	const struct port_facts *facts = &flaws->work->ports[port];
	const struct wanted *cable = cabling_cable_heard_on(flaws->work, port);
	find_crossed(flaws, port);
	find_loop(flaws, port);
	find_second_lan(flaws, port);
	for (size_t i = 0; i < facts->heard_count; i++)
		find_by_sender(flaws, port, &facts->heard[i]);
	if (cable) {
		find_slow(flaws, port, cable);
		find_mtu(flaws, port, cable);
		find_bridge(flaws, port, cable);
	}
}
