/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What is wrong with the cabling as a whole: ports and cables that are missing, and an unknown LAN. Each complaint is
 * one sentence. 'cabling = require' refuses what keeps the ring from being whole. Frames without proof never refuse
 * anything by themselves. What is wrong at a single port: cabling_flaws_port.c.
 */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "plan/ring/cabling_parts.h"

/* ---- the LAN ---- */

/* These are only warnings, because the ring is whole without the LAN. */

/* The port on which the gateway answered, without being believed; SIZE_MAX: none. */
static size_t port_of_gateway(const struct work *work)
{
	for (size_t i = 0; i < work->count; i++)
		if (work->ports[work->order[i]].gateway)
			return work->order[i];
	return SIZE_MAX;
}

static void add_why_lan(struct text *text, const struct work *work)
{
	size_t port = port_of_gateway(work);
	uint32_t gateway = work->cluster->profile->gateway;
	if (work->cluster->profile->vlan)
		text_add(text, "with the tag of VLAN %u, ", work->cluster->profile->vlan);
	text_add(text, "no other node is heard through a switch, and ");
	if (port != SIZE_MAX)
		text_add(text, "the gateway %s answers only on port %s, and nothing proves that it is the real one",
			 ipv4_text(gateway).s, port_name(work, port).s);
	else if (gateway)
		text_add(text, "the gateway %s does not answer", ipv4_text(gateway).s);
	else
		text_add(text, "the profile names no gateway");
}

static const char *reason(enum evidence evidence)
{
	switch (evidence) {
	case EVIDENCE_HELD:
		return "as it has this role already";
	case EVIDENCE_MEMORY:
		return "as it had this role before";
	case EVIDENCE_HINT:
		return "as the profile says";
	default:
		return "by its place on the bus";
	}
}

static void find_lan_unknown(struct flaws *flaws)
{
	const struct work *work = flaws->work;
	const struct wanted *lan = &work->wanted[0];
	struct text text = TEXT_NULL;
	if (cabling_lan_is_known(work) || !work->count)
		return;
	text_add(&text, "cannot tell which port is on the LAN: ");
	add_why_lan(&text, work);
	if (cabling_is_given(lan))
		text_add(&text, "; port %s is used for now%s, %s", port_name(work, lan->port).s,
			 work->ports[lan->port].nic.carrier == 0 ? " though it has no carrier" : "",
			 reason(lan->evidence));
	cabling_complain(flaws, FLAW_LAN, cabling_is_given(lan) ? lan->port : SIZE_MAX, false, &text);
}

static void find_lan_hint(struct flaws *flaws)
{
	const struct work *work = flaws->work;
	const struct lan_hint *hint = cabling_lan_hint_of(work->cluster, work->node);
	struct text text = TEXT_NULL;
	if (hint->kind == LAN_HINT_FIRST || cabling_lan_is_known(work))
		return;
	for (size_t i = 0; i < work->count; i++)
		if (cabling_lan_hint_fits(work, i))
			return;
	text_add(&text, "no port matches the profile's choice for the LAN (lan = %s %s)",
		 hint->kind == LAN_HINT_MAC ? "mac" : "path", hint->text);
	cabling_complain(flaws, FLAW_LAN, SIZE_MAX, false, &text);
}

#define LISTENED_ENOUGH 3.0 /* seconds; a node says hello every second */

void cabling_complain(struct flaws *flaws, enum cabling_flaw flaw, size_t port, bool wrong, struct text *sentence)
{
	struct cabling *c = flaws->cabling;
	*ARRAY_APPEND(c->complaints, c->complaint_count) =
		(struct cabling_complaint){flaw, port, wrong, text_take(sentence)};
	c->wrong |= wrong;
}

/* ---- what all complaints share ---- */

static bool is_heard(const struct wanted *wanted)
{
	return cabling_is_given(wanted) && wanted->evidence == EVIDENCE_HEARD;
}

bool cabling_lan_is_known(const struct work *work)
{
	return cabling_is_given(&work->wanted[0]) && work->wanted[0].evidence >= EVIDENCE_GATEWAY;
}

const struct wanted *cabling_cable_heard_on(const struct work *work, size_t port)
{
	for (size_t w = 1; w < work->wanted_count; w++)
		if (is_heard(&work->wanted[w]) && work->wanted[w].port == port)
			return &work->wanted[w];
	return NULL;
}

const char *cabling_node_name(const struct work *work, int node)
{
	return node >= 1 && node <= work->cluster->n ? work->cluster->node[node - 1].name : "an unknown node";
}

size_t cabling_missing(const struct work *work)
{
	size_t missing = 0;
	for (size_t w = 1; w < work->wanted_count; w++)
		missing += !is_heard(&work->wanted[w]);
	return missing;
}

/* Names the neighbour whose cable this port had, or else each one that is not heard. */
bool cabling_add_what_to_do(struct flaws *flaws, struct text *text, size_t port, bool two)
{
	const struct work *work = flaws->work;
	const struct wanted *before = NULL;
	const char *ports = !two ? "this port" : cabling_missing(work) > 1 ? "them" : "one of them";
	int last = 0;
	for (size_t w = 1; w < work->wanted_count && !two; w++)
		if (!is_heard(&work->wanted[w]) && cabling_is_held(work, port, &work->wanted[w]))
			before = &work->wanted[w];
	for (size_t w = 1; w < work->wanted_count; w++) {
		const struct wanted *wanted = &work->wanted[w];
		if (is_heard(wanted) || (before && wanted != before) || wanted->peer == last)
			continue;
		if (last)
			text_add(text, two ? " and " : " or ");
		else
			text_add(text, "; connect %s to ", ports);
		text_add(text, "%s", cabling_node_name(work, wanted->peer));
		last = wanted->peer;
	}
	if (!last)
		return false;
	text_add(text, " instead");
	flaws->misplaced[port] = true;
	return true;
}

/* ---- too few ports ---- */

/* Adds before and then "eth0, eth1 and eth2"; nothing if no port is chosen. Returns how many are. */
static size_t list_names(struct text *text, const struct work *work, const char *before, const bool *chosen)
{
	size_t count = 0, n = 0;
	for (size_t i = 0; i < work->count; i++)
		count += chosen[i];
	if (count)
		text_add(text, "%s", before);
	for (size_t i = 0; i < work->count; i++)
		if (chosen[work->order[i]])
			text_add(text, "%s%s", list_joint(n++, count, " and "), port_name(work, work->order[i]).s);
	return count;
}

/* The last roles are the ones that get no port. */
static void add_roles_left_over(struct text *text, const struct work *work)
{
	size_t open = 0, too_many = work->wanted_count - work->count;
	const char *before = "; no port is left for ";
	for (size_t w = 0; w < work->wanted_count; w++)
		open += !cabling_is_given(&work->wanted[w]);
	for (size_t w = 0; w < work->wanted_count; w++) {
		if (cabling_is_given(&work->wanted[w]) || open-- > too_many)
			continue;
		text_add(text, "%s%s", before, work->wanted[w].ifname);
		before = ", ";
	}
}

static void find_too_few(struct flaws *flaws)
{
	const struct work *work = flaws->work;
	struct text text = TEXT_NULL;
	if (work->count >= work->wanted_count)
		return;
	text_add(&text, "this node needs %zu Ethernet ports but has ", work->wanted_count);
	if (work->count)
		text_add(&text, "only %zu", work->count);
	else
		text_add(&text, "none");
	for (size_t i = 0; i < work->count; i++) {
		const struct nic_facts *nic = &work->ports[work->order[i]].nic;
		text_add(&text, "%s%s (%s)", i ? ", " : ": ", nic->ifname, nic->mac);
	}
	add_roles_left_over(&text, work);
	if (work->left_out)
		text_add(&text,
			 "; %s does not count, as it leads by USB to a computer, such as the management controller",
			 work->left_out->nic.ifname);
	cabling_complain(flaws, FLAW_PORTS, SIZE_MAX, true, &text);
}

/* ---- missing cables ---- */

/* True if nobody is known to be at the other end. */
static bool is_open(const struct work *work, size_t port)
{
	return !cabling_cable_heard_on(work, port) && !(cabling_lan_is_known(work) && work->wanted[0].port == port);
}

/* True if a member has only just been heard, and may hear us in a moment. */
static bool hears_fresh(const struct port_facts *port)
{
	for (size_t h = 0; h < port->heard_count; h++)
		if (cabling_is_fresh(&port->heard[h]))
			return true;
	return false;
}

static bool was_listened_to(const struct port_facts *port)
{
	if (hears_fresh(port))
		return false;
	return port->nic.carrier == 0 || port->heard_count || port->gateway || port->listened >= LISTENED_ENOUGH;
}

/* Says so if a port was not listened to long enough: until then, no cable can be called missing. */
static bool find_unheard(struct flaws *flaws)
{
	const struct work *work = flaws->work;
	bool deaf[PORTS_MAX] = {false}, any = false;
	struct text text = TEXT_NULL;
	for (size_t i = 0; i < work->count; i++)
		any |= deaf[i] = is_open(work, i) && !was_listened_to(&work->ports[i]);
	if (!any || !cabling_missing(work))
		return false;
	text_add(&text, "not yet known what is at the other end of ");
	list_names(&text, work, "", deaf);
	text_add(&text, ": nobody has listened there for long enough");
	cabling_complain(flaws, FLAW_MISSING, SIZE_MAX, true, &text);
	return true;
}

/* Adds the ports to look at: " (no carrier: eth1; carrier but silent: eth2)". */
static void add_open_ports(struct text *text, const struct work *work)
{
	bool dark[PORTS_MAX] = {false}, silent[PORTS_MAX] = {false};
	for (size_t i = 0; i < work->count; i++) {
		dark[i] = is_open(work, i) && work->ports[i].nic.carrier == 0;
		silent[i] = is_open(work, i) && !dark[i] && !work->ports[i].heard_count && !work->ports[i].gateway;
	}
	bool any = list_names(text, work, " (no carrier: ", dark);
	any |= list_names(text, work, any ? "; carrier but silent: " : " (carrier but silent: ", silent);
	text_add(text, any ? ")" : "");
}

/* The port that hears that node on the LAN; SIZE_MAX: none. */
static size_t heard_by_lan(const struct work *work, int node)
{
	for (size_t i = 0; i < work->count; i++)
		for (size_t h = 0; work->view[i].lan && h < work->ports[i].heard_count; h++)
			if (work->ports[i].heard[h].kind == HEARD_MEMBER && work->ports[i].heard[h].node == node)
				return i;
	return SIZE_MAX;
}

/* True if the node is heard over a cable but does not hear us. Its port has a complaint of its own. */
static bool is_one_way(const struct work *work, int node)
{
	for (size_t i = 0; i < work->count; i++)
		for (size_t h = 0; h < work->ports[i].heard_count; h++) {
			const struct port_heard *heard = &work->ports[i].heard[h];
			if (heard->kind == HEARD_MEMBER && heard->node == node && heard->direct && !heard->two_way)
				return true;
		}
	return false;
}

static void find_missing_peer(struct flaws *flaws, const struct wanted *wanted)
{
	const struct work *work = flaws->work;
	const char *name = cabling_node_name(work, wanted->peer);
	size_t lan = heard_by_lan(work, wanted->peer), port = SIZE_MAX;
	struct text text = TEXT_NULL;
	for (size_t w = 1; w < work->wanted_count; w++)
		if (work->wanted[w].peer == wanted->peer && is_heard(&work->wanted[w]))
			port = work->wanted[w].port;
	if (port != SIZE_MAX)
		text_add(&text, "check the second cable to %s: only the one on port %s works", name,
			 port_name(work, port).s);
	else if (lan != SIZE_MAX)
		text_add(&text, "check the cable to %s: port %s hears %s on the LAN, but no port hears it over a cable",
			 name, port_name(work, lan).s, name);
	else
		text_add(&text, "no port hears %s: is it off, or is its cable missing?", name);
	add_open_ports(&text, work);
	cabling_complain(flaws, FLAW_MISSING, SIZE_MAX, true, &text);
}

static void find_missing(struct flaws *flaws)
{
	const struct work *work = flaws->work;
	size_t missing = 0, misplaced = 0; /* ports that do not exist count as misplaced, too */
	int last = 0;
	for (size_t w = 1; w < work->wanted_count; w++)
		missing += !is_heard(&work->wanted[w]) && !is_one_way(work, work->wanted[w].peer);
	for (size_t i = 0; i < work->count || i < work->wanted_count; i++)
		misplaced += i >= work->count || flaws->misplaced[i];
	if (missing <= misplaced) /* the complaints about those ports explain it */
		return;
	for (size_t w = 1; w < work->wanted_count; w++) {
		const struct wanted *wanted = &work->wanted[w];
		if (is_heard(wanted) || is_one_way(work, wanted->peer) || wanted->peer == last)
			continue;
		find_missing_peer(flaws, wanted);
		last = wanted->peer;
	}
}

/* ---- a node that the others do not know ---- */

bool cabling_is_newcomer(const struct cluster *cluster, int node, const struct port_facts *ports, size_t count)
{
	int deaf = 0;
	bool several = false;
	for (const struct port_facts *port = ports; port < ports + count; port++)
		for (const struct port_heard *heard = port->heard; heard < port->heard + port->heard_count; heard++) {
			if (heard->kind == HEARD_DUPLICATE || (heard->kind == HEARD_MEMBER && heard->two_way))
				return false;
			if (heard->kind != HEARD_MEMBER || cabling_is_fresh(heard))
				continue;
			several |= deaf && deaf != heard->node;
			deaf = heard->node;
		}
	return several && node == cluster->n;
}

static bool find_newcomer(struct flaws *flaws)
{
	const struct work *work = flaws->work;
	struct text text = TEXT_NULL;
	if (!cabling_is_newcomer(work->cluster, work->node, work->ports, work->count))
		return false;
	text_add(&text, CABLING_NEWCOMER, cabling_node_name(work, work->node));
	cabling_complain(flaws, FLAW_ONE_WAY, SIZE_MAX, false, &text);
	return true;
}

/* ---- all ---- */

static int compare(const void *a, const void *b)
{
	const struct cabling_complaint *x = a, *y = b;
	if (x->wrong != y->wrong)
		return x->wrong ? -1 : 1;
	if (x->flaw != y->flaw)
		return x->flaw < y->flaw ? -1 : 1;
	if (x->port != y->port)
		return x->port < y->port ? -1 : 1;
	return strcmp(x->text, y->text);
}

void cabling_find_flaws(struct cabling *cabling, const struct work *work)
{
	struct flaws flaws = {.cabling = cabling, .work = work};
	cabling->newcomer = find_newcomer(&flaws);
	for (size_t i = 0; i < work->count && !cabling->newcomer; i++)
		cabling_find_flaws_of_port(&flaws, work->order[i]);
	find_too_few(&flaws);
	if (cabling->newcomer) {
		find_lan_unknown(&flaws);
	} else if (!find_unheard(&flaws)) {
		find_missing(&flaws);
		find_lan_unknown(&flaws);
	}
	find_lan_hint(&flaws);
	cabling_find_flaws_of_switch(&flaws);
	if (cabling->complaint_count > 1)
		qsort(cabling->complaints, cabling->complaint_count, sizeof *cabling->complaints, compare);
}
