/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Has the guests of a newborn volume brought back, if the profile or the boot menu wants that: `restore = latest`. */
#include <stdlib.h>
#include <unistd.h>

#include "base/text.h"
#include "reconcile.h"
#include "plan/backup/backup_names.h"
#include "sys/run.h"

static bool waits(const struct self *self, const struct node_state *state, int minor)
{
	const struct cluster_node *node = &self->cluster.node[self->node - 1];
	int volume = minor == MINOR_OWN ? node->own : node->copy;
	char *mark = xasprintf(RESTORE_MARKED, self->cluster.volume[volume - 1].name);
	bool marked = state->mounted[minor] && access(mark, F_OK) == 0;
	free(mark);
	return marked;
}

void reconcile_newborn(const struct self *self, const struct node_state *state)
{
	if (!waits(self, state, MINOR_OWN) && !waits(self, state, MINOR_COPY))
		return;
	/* Changes nothing while it runs. */
	struct run start = {.argv = RUN_ARGV("systemctl", "start", "--no-block", "ringlet-restore.service"),
			    .seconds = 10};
	run(&start);
	run_free(&start);
}
