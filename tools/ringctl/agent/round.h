/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_ROUND_H
#define RINGCTL_ROUND_H

/* One look at all guests of the node for one that asks for memory, and the verdict on each. It writes nothing. */

#include "tenants.h"

#define ROUND_LOCK                                                                                                     \
	"/run/ringlet/admission"	   /* held during a round; its time is that of the last start that needed one */
#define ROUND_SEAT "/run/ringlet/seats/%s" /* guest: locked while it boots; has the cost that it held at that time */

struct role {
	const struct tenant *tenant;
	struct guest_settings settings;
	bool holds;  /* it has its memory */
	bool stays;  /* and cannot shut down for another guest now */
	bool asked;  /* Pacemaker has started it, and it has no process yet */
	bool counts; /* it holds memory, or competes for it */
	enum priority priority;
	struct capacity_turn turn;
};

struct round {
	const struct agent *agent;
	struct tenants all;
	struct role *role, *asker; /* one for each tenant; asker: NULL if the guest has no definition */
	struct capacity_facts facts;
	uint64_t held; /* by those that hold memory */
};

#define FOR_EACH_ROLE(p, r) for (struct role *p = (r)->role; p < (r)->role + (r)->all.count; p++)

/* Gathers the facts. False: the guest is no tenant, and there is nothing to decide. End the round in any case. */
bool round_begin(struct round *r, const struct agent *agent, const char *guest);
void round_end(struct round *r);

/* Has the asker compete like a guest without memory, even if it has a seat. */
void round_unseat_asker(struct round *r);

/* Fills each role's turn. */
void round_decide(struct round *r);

/* True if that guest's turn has come, and no low guest still has its memory. */
bool round_may_boot(const struct round *r, const struct role *guest);

#endif
