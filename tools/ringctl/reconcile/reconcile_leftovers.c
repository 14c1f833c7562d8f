/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What an interrupted switchover leaves behind would act much later. Its constraint would move the volume when a dead
 * node returns, and restart the guests. Its mark would have a guest's memory saved at a stop that should shut it down.
 * The memory that it has reserved would keep other guests waiting.
 */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/read_file.h"
#include "plan/cib/cib.h"
#include "plan/cib/ha_names.h"
#include "plan/guest/guest_end.h"
#include "reconcile.h"
#include "ringctl/switchover/switchover_cmd.h"
#include "ringctl/switchover/switchover_do.h"
#include "sys/log/event_log.h"
#include "sys/pacemaker/pacemaker.h"
#include "sys/pacemaker/probe_ha.h"

/* No command waits for a new volume that is on its way to its preferred node. */
static bool is_sent(const struct self *self, const char *cib, const struct node_state *state, int minor)
{
	const struct cluster_volume *volume = self_volume(self, minor);
	const struct drbd_state *drbd = &state->drbd[minor];
	const bool arrived = (volume->prefers == self->node ? drbd->role : drbd->peer_role) == ROLE_PRIMARY;
	return cib && strstr(cib, ha_name("\"" HA_HOME "\"", volume->name).s) &&
	       (arrived || !ha_config_hands_over(cib, &self->cluster, volume));
}

/* Pacemaker finishes a move without the command. A switchover that begins meanwhile changes the configuration. */
static bool is_over(const struct self *self, const char *root, const char *cib)
{
	struct ha_state ha;
	ha_state_read(&ha);
	bool over = ha.quorum && cib && ha_is_idle(RECONCILE_SECONDS);
	for (int node = 1; over && node <= self->cluster.n; node++) {
		const struct ha_node *n = ha_node(&ha, self->cluster.node[node - 1].name);
		over = !n || !n->online || !switchover_may_run(self, root, node);
	}
	char *now = over ? ha_config_read(root) : NULL;
	over = now && strcmp(now, cib) == 0;
	free(now);
	ha_state_free(&ha);
	return over;
}

static void unmark(const char *root, const char *volume, const char *guest)
{
	if (!node_state_is_busy(root, volume, guest) &&
	    unlink(path_format("%s" GUESTS_FOLDER "/%s/" GUEST_KEEP, root, volume, guest).s) == 0)
		event_log_action(root, "unmark", guest,
				 "%s: removed the mark --keep-running that an interrupted switchover left behind",
				 guest);
}

/* A migration goes on without the command. Guests that have gone ahead need their memory on both nodes. */
static void unreserve(const struct self *self, const char *root, int minor)
{
	const struct cluster_volume *volume = self_volume(self, minor);
	const int nodes[] = {volume->home, volume->standby};
	struct switchover_world world;
	bool ahead = false;
	switchover_world_init(&world, self, root);
	for (int end = 0; end < 2; end++) {
		const struct node_state *state = &world.state[nodes[end] - 1];
		switchover_look(&world, nodes[end]);
		for (size_t i = 0; i < state->guests; i++)
			ahead |= state->guest[i].away && state->guest[i].minor == (end ? MINOR_COPY : MINOR_OWN);
	}
	switchover_world_free(&world);
	if (!ahead && unlink(path_format("%s" VOLUME_RESERVED, root, volume->name).s) == 0)
		event_log_action(root, "unreserve", volume->name,
				 "%s: freed the memory that an interrupted switchover had reserved", volume->name);
}

void reconcile_leftovers(const struct self *self, const char *root, const char *cib, const struct node_state *state)
{
	const char *volume[2];
	switchover_names(volume, &self->cluster, self->node);
	bool any = is_sent(self, cib, state, MINOR_OWN) || is_sent(self, cib, state, MINOR_COPY);
	for (size_t i = 0; i < state->guests; i++)
		any |= state->guest[i].keep;
	any |= state->reserved[MINOR_OWN] || state->reserved[MINOR_COPY];
	if (!any || !is_over(self, root, cib))
		return;
	for (int minor = 0; minor < 2; minor++)
		if (state->reserved[minor])
			unreserve(self, root, minor);
	for (size_t i = 0; i < state->guests; i++)
		if (state->guest[i].keep)
			unmark(root, volume[state->guest[i].minor], state->guest[i].name);
	for (int minor = 0; minor < 2; minor++)
		if (is_sent(self, cib, state, minor) && switchover_release(volume[minor], &report_stderr) == 0)
			event_log_action(root, "release", volume[minor], "%s: removed the constraint that %s",
					 volume[minor],
					 ha_config_hands_over(cib, &self->cluster, self_volume(self, minor))
						 ? "brought it to its preferred node"
						 : "an interrupted switchover left behind");
}
