/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_CAPACITY_PROBE_H
#define RINGCTL_CAPACITY_PROBE_H

/* capacity_of() for commands that have no facts about the cluster's health. It asks Pacemaker once, and no node. */

#include "plan/health/capacity_facts.h"
#include "self.h"

struct capacity_probe {
	struct capacity_facts facts;
	struct health_facts *health; /* has the names, and all else that Pacemaker has said */
};

/* 0; -1 with a report, which may be NULL: Pacemaker does not answer, so all is unknown. Free it in either case. */
int capacity_probe(struct capacity_probe *probe, const struct self *self, struct report *report);
void capacity_probe_free(struct capacity_probe *probe);

/* Returns guest_host_capacity() of this machine, or of a captured tree; 0: unknown. */
uint64_t capacity_of_this_node(const char *root);
uint64_t memory_of_this_node(const char *root); /* all of it; 0: unknown */

#endif
