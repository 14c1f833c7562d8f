/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Whether a port counts, whether it has changed, and which roles to remember for a start while the other nodes are off.
 */
#include "plan/ring/port.h"

#include <string.h>

#include "plan/ring/cabling.h"

bool port_counts(const struct port_facts *port)
{
	bool network = port->gateway || port->heard_count || port->lldp.seconds || *port->role;
	return network || !nic_is_usb_link(&port->nic);
}

size_t ports_counted(const struct port_facts *ports, size_t count)
{
	size_t counted = 0;
	for (size_t i = 0; i < count; i++)
		counted += port_counts(&ports[i]);
	return counted;
}

bool port_heard_same(const struct port_heard *a, const struct port_heard *b)
{
	return a->kind == b->kind && a->node == b->node && strcmp(a->cluster, b->cluster) == 0 &&
	       strcmp(a->mac, b->mac) == 0 && strcmp(a->port, b->port) == 0 && a->cable == b->cable &&
	       a->direct == b->direct && a->group == b->group && a->two_way == b->two_way && a->speed == b->speed &&
	       a->port_mtu == b->port_mtu && a->mtu == b->mtu && a->vlans == b->vlans && a->lacks == b->lacks &&
	       a->needs == b->needs;
}

static bool same_nic(const struct nic_facts *a, const struct nic_facts *b)
{
	return strcmp(a->ifname, b->ifname) == 0 && strcmp(a->path, b->path) == 0 && strcmp(a->mac, b->mac) == 0 &&
	       a->carrier == b->carrier && a->speed == b->speed && strcmp(a->driver, b->driver) == 0;
}

static bool same_lldp(const struct lldp *a, const struct lldp *b)
{
	return a->seconds == b->seconds && strcmp(a->chassis, b->chassis) == 0 && strcmp(a->port, b->port) == 0 &&
	       strcmp(a->description, b->description) == 0 && strcmp(a->system, b->system) == 0;
}

bool port_same(const struct port_facts *a, const struct port_facts *b)
{
	bool same = same_nic(&a->nic, &b->nic) && strcmp(a->role, b->role) == 0 && a->mtu == b->mtu &&
		    a->mtu_max == b->mtu_max && a->gateway == b->gateway && a->answered == b->answered &&
		    a->lacp == b->lacp && a->carrier_since == b->carrier_since && same_lldp(&a->lldp, &b->lldp) &&
		    a->heard_count == b->heard_count;
	for (size_t i = 0; same && i < a->heard_count; i++)
		same = port_heard_same(&a->heard[i], &b->heard[i]);
	return same;
}

/* ---- memory ---- */

static bool is_present(const struct port_memory *m, const struct port_facts *ports, size_t count)
{
	for (size_t i = 0; i < count; i++)
		if (strcmp(ports[i].nic.mac, m->mac) == 0 && strcmp(ports[i].nic.path, m->path) == 0)
			return true;
	return false;
}

/*
 * True if this port's role, which is now known, replaces the memory m. That includes a port that is gone and had the
 * same MAC (this card was moved) or the same place (this card replaced it).
 */
static bool is_outdated(const struct port_memory *m, const struct port_facts *port, const char *role,
			const struct port_facts *ports, size_t count)
{
	bool mac = strcmp(m->mac, port->nic.mac) == 0, path = strcmp(m->path, port->nic.path) == 0;
	if (strcmp(m->role, role) == 0 || (mac && path))
		return true;
	return (mac || path) && !is_present(m, ports, count);
}

static size_t forget(struct port_memory *memory, size_t count, size_t index)
{
	memmove(&memory[index], &memory[index + 1], (count - index - 1) * sizeof *memory);
	return count - 1;
}

static bool is_known(const struct port_memory *memory, size_t count, const struct port_facts *port, const char *role)
{
	for (size_t i = 0; i < count; i++)
		if (strcmp(memory[i].mac, port->nic.mac) == 0 && strcmp(memory[i].path, port->nic.path) == 0 &&
		    strcmp(memory[i].role, role) == 0)
			return true;
	return false;
}

/* Behind a switch that passes everything, and without a gateway, the best proof of the LAN is that both ends say so. */
static bool is_agreed_lan(const struct cabling_role *role, const struct port_facts *port)
{
	const struct port_heard *heard = &port->heard[0];
	return role->cable == 0 && role->evidence == EVIDENCE_HELD && port->heard_count &&
	       heard->kind == HEARD_MEMBER && heard->two_way && strcmp(heard->port, "lan0") == 0;
}

static bool is_sure(const struct cabling_role *role, const struct port_facts *port)
{
	return role->evidence >= EVIDENCE_GATEWAY || is_agreed_lan(role, port);
}

size_t port_memory_learn(struct port_memory *memory, size_t count, size_t room, const struct cabling *cabling,
			 const struct port_facts *ports, size_t port_count)
{
	for (size_t r = 0; r < cabling->role_count; r++) {
		const struct cabling_role *role = &cabling->role[r];
		const struct port_facts *port = &ports[role->port];
		if (!is_sure(role, port) || is_known(memory, count, port, role->ifname))
			continue;
		for (size_t i = count; i-- > 0;)
			if (is_outdated(&memory[i], port, role->ifname, ports, port_count))
				count = forget(memory, count, i);
		if (count == room) /* the oldest */
			count = forget(memory, count, 0);
		struct port_memory *m = &memory[count++];
		memcpy(m->mac, port->nic.mac, sizeof m->mac);
		memcpy(m->path, port->nic.path, sizeof m->path);
		memcpy(m->role, role->ifname, sizeof m->role);
	}
	return count;
}
