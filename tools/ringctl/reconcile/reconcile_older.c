/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Notes for a person that the newest copy of a volume is lost: this node had the only good one, and is back with blank
 * disks, which DRBD fills from the older half. plan/failover/older.h prevents that, unless the other node has an
 * earlier release, or has not learnt of the claim in time. That claim is removed soon, so the loss is noted here.
 */
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/date.h"
#include "base/read_file.h"
#include "base/text.h"
#include "plan/check/evaluate.h"
#include "reconcile.h"
#include "ringctl/probe/gather.h"
#include "ringctl/volume/fence_peer_handler.h"
#include "ringctl/volume/older.h"
#include "ringctl/volume/refill.h"
#include "sys/log/event_log.h"
#include "sys/os/publish.h"

/* In the states before these, the other node may still refuse. */
static bool is_filled(const struct drbd_state *d)
{
	return d->connection == DRBD_SYNC_TARGET || d->connection == DRBD_PAUSED_SYNC_T;
}

/* Writes one note for each volume, until a person removes the file. */
static void note(const char *root, const char *volume, const char *peer)
{
	const struct path path = path_format("%s" GATHER_OLDER, root);
	char *before = read_file(path.s, NULL, 64 << 10);
	char *begin = xasprintf("%s went back", volume);
	if (!before || !strstr(before, begin)) {
		struct text lines = TEXT_NULL;
		char *text = xasprintf("%s to the older replica of %s on %s: the newest was on this node's former "
				       "disks; check its guests, and to end this finding, run: rm " GATHER_OLDER,
				       begin, peer, date_format("%Y-%m-%d", time(NULL)).s);
		text_add(&lines, "%s", before ? before : "");
		finding_line(&lines, CHECK_VOLUME_ROLLED_BACK, volume, "", "%s", text);
		if (publish(path.s, lines.s, lines.length, 0644, &report_stderr) == 0)
			event_log_action(root, "older-replica", volume, "%s", text);
		text_free(&lines);
		free(text);
	}
	free(begin);
	free(before);
}

void reconcile_older(const struct self *self, const char *root, const struct node_state *state)
{
	for (int minor = 0; minor < 2; minor++) {
		const struct cluster_volume *v = self_volume(self, minor);
		int peer = cluster_peer(v, self->node);
		older_note(self, minor);
		refill_note(self, minor);
		if (is_filled(&state->drbd[minor]) && fence_peer_is_claimed(root, v->name, self_name(self)))
			note(root, v->name, self->cluster.node[peer - 1].name);
	}
}
