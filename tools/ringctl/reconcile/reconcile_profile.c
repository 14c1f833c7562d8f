/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Starts `ringlet here catch-up` when a node may have missed changes of the profile. That command decides; this only
 * spares the logins while the proofs show that all nodes agree.
 */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/read_file.h"
#include "plan/apply/history.h"
#include "reconcile.h"
#include "ringctl/probe/gather.h"
#include "sys/log/fault.h"
#include "sys/log/proof_file.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"

#define TURNS "/run/ringlet/catch-up" /* "NODES TURNS": who is in doubt, a bit each, and for how many turns of care */
#define EAGER_TURNS 10		      /* after these, only every tenth turn asks */
#define PING_TIMEOUT 1000	      /* ms */

/* Of the nodes with the same revision, the first one acts. */
static unsigned nodes_in_doubt(const struct self *self, const char *root)
{
	unsigned doubted = 0;
	struct health_facts facts = self_facts(self);
	proofs_read(facts.proof, root);
	const struct node_proof *own = &facts.proof[self->node - 1];
	for (int node = 1; node <= self->cluster.n; node++) {
		const struct node_proof *other = &facts.proof[node - 1];
		if (!proof_is_fresh(other) || !other->profile_time || other->profile_time != own->profile_time)
			doubted |= 1U << node;
		else if (node < self->node && !other->applying)
			return 0;
	}
	if (doubted)
		gather_echo(&facts, root, PING_TIMEOUT);
	for (int node = 1; node <= self->cluster.n; node++)
		if (facts.ring_reachable[node - 1] == FACT_NO && !proof_is_fresh(&facts.proof[node - 1]))
			doubted &= ~(1U << node);
	return doubted;
}

static bool is_due(const char *root, unsigned doubted)
{
	const struct path path = path_format("%s" TURNS, root);
	char *before = read_file(path.s, NULL, 64), *rest = NULL;
	const unsigned long turns = before && strtoul(before, &rest, 10) == doubted ? strtoul(rest, NULL, 10) + 1 : 0;
	char *line = xasprintf("%u %lu\n", doubted, turns);
	if (doubted)
		publish_with_folders(path.s, line, strlen(line), 0644, NULL); /* then each turn is the first */
	else
		unlink(path.s);
	free(line);
	free(before);
	return doubted && (turns < EAGER_TURNS || turns % EAGER_TURNS == 0);
}

void reconcile_profile(const struct self *self, const char *root)
{
	if (!path_exists("%s" STORED_HISTORY, root))
		return;
	const unsigned doubted = nodes_in_doubt(self, root);
	if (!doubted)
		fault_set(root, CATCH_UP_FAULT, NULL);
	if (!is_due(root, doubted))
		return;
	/* systemd refuses a second one while the first runs. */
	run_checked(RUN_ARGV("systemd-run", "--quiet", "--collect", "--unit=ringlet-catch-up",
			     "--property=KillMode=mixed", "ringlet", "here", "catch-up"),
		    0, NULL, NULL);
}
