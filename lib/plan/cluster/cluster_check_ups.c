/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks whether the nodes can watch the UPS. */
#include <string.h>

#include "plan/cluster/cluster_check.h"
#include "plan/profile/profile_values.h"

static bool is_node(const struct profile *p, const char *name)
{
	for (int i = 0; i < p->node_count; i++)
		if (strcmp(p->nodes[i].name, name) == 0)
			return true;
	return false;
}

static void alone(struct check *c, int line, const char *key)
{
	if (line)
		flaw(c, line,
		     "'%s' is of no use without a UPS; add 'node = ...', which has its USB cable, 'server = ...' or "
		     "'card = ...' to [ups]",
		     key);
}

/* One UPS has power for all nodes, or each node has one of its own. In between, some would drop dead. */
static void check_nodes(struct check *c)
{
	const struct profile *p = c->profile;
	const struct profile_list *list = &p->ups_node;
	size_t flaws = list->refused;
	for (size_t i = 0; i < list->count; i++) {
		if (!is_node(p, list->items[i])) {
			flaw(c, list->lines[i], "there is no [node %s]; name the node that has the UPS's USB cable",
			     list->items[i]);
			flaws++;
		}
		for (size_t k = 0; k < i; k++)
			if (strcmp(list->items[i], list->items[k]) == 0) {
				flaw(c, list->lines[i], "node '%s' is there already (line %d); remove one of the lines",
				     list->items[i], list->lines[k]);
				flaws++;
				break;
			}
	}
	if (!flaws && list->count > 1 && list->count != (size_t)p->node_count)
		flaw(c, list->lines[1],
		     "%zu of %d nodes have a UPS; name one node if its UPS is for all of them, or every node if each "
		     "has "
		     "its own",
		     list->count, p->node_count);
}

void cluster_check_ups(struct check *c)
{
	const struct profile *p = c->profile;
	bool node = p->ups_node.count || p->ups_node.refused;
	if (p->ups_community_line && !p->ups_card_line)
		flaw(c, p->ups_community_line, "'community' is only for a UPS with 'card = ...'");
	if (p->ups_option.count && !node)
		flaw(c, p->ups_option.lines[0],
		     "settings of a driver are only for a UPS on a node's cable, with 'node = ...'");
	if (!node && !p->ups_server_line && !p->ups_card_line) {
		alone(c, p->ups_driver_line, "driver");
		alone(c, p->ups_minutes_line, "minutes");
		alone(c, p->ups_charge_line, "charge");
		return;
	}
	check_nodes(c);
	if (p->ups_node.count && p->ups_server_line)
		flaw(c, p->ups_server_line,
		     "the UPS is on a node's USB cable (line %d) or on another machine, not on both; keep only one of "
		     "the lines",
		     p->ups_node.lines[0]);
	else if (p->ups_server && p->ups_driver_line)
		flaw(c, p->ups_driver_line, "the server has the driver; remove this line, or name a 'node' instead");
	int other = p->ups_node.count ? p->ups_node.lines[0] : p->ups_server_line;
	if (p->ups_card_line && other)
		flaw(c, p->ups_card_line,
		     "the nodes reach the UPS by its network card or as line %d says, not both ways; keep only one of "
		     "the lines",
		     other);
	else if (p->ups_card && p->ups_driver_line)
		flaw(c, p->ups_driver_line, "a network card needs no driver here; remove this line");
	if (p->ups_card)
		check_other_machine(c, p->ups_card_line, "card", p->ups_card, "name the UPS's own address");
	if (p->ups_server && ups_server_address(p->ups_server))
		check_other_machine(c, p->ups_server_line, "server", ups_server_address(p->ups_server),
				    "if the UPS hangs on that node, write 'node = ...' instead");
}
