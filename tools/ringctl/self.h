/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_SELF_H
#define RINGCTL_SELF_H

/*
 * Which node of which cluster this machine is, from /etc/ringlet/profile.conf and node.ini, and the plan derived from
 * them.
 */

#include <stdio.h>

#include "base/option.h"
#include "plan/cluster/cluster.h"

struct health_facts;

struct self {
	struct profile profile;
	struct cluster cluster;
	int node;	  /* number */
	char version[32]; /* of the Ringlet that installed this node */
	const char *root; /* as given to self_load() */
};

/*
 * Reads the files below root ("": those of this machine). 0; -1: the report says why it does not know which node it is.
 */
int self_load(struct self *self, const char *root, struct report *report);
void self_free(struct self *self);

/* The same, but prints on standard error what is wrong. */
int self_load_or_say(struct self *self, const char *root);

const char *self_name(const struct self *self); /* of this node */
/* The facts about this node's health, all still unknown: probe/gather.h fills them in. */
struct health_facts self_facts(const struct self *self);

/* The volume that has this DRBD minor on this node. */
const struct cluster_volume *self_volume(const struct self *self, int minor);
/* The minor of the volume with this name. -1, after printing that: it has no replica on this node. */
int self_minor(const struct self *self, const char *volume);

/* This node has started alone, and the other one has not come yet (plan/failover/alone.h). */
bool self_is_alone(const char *root);
/* The number of nodes, and so of volumes, that exist by now. */
int self_ring_size(const struct self *self, const char *root);

#endif
