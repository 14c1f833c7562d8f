/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "older.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/read_file.h"
#include "base/text.h"
#include "fence_peer_handler.h"
#include "plan/cluster/fencing.h"
#include "plan/disk/node_ids.h"
#include "plan/failover/older.h"
#include "ringctl/commands.h"
#include "sys/host/probe_drbd.h"
#include "sys/log/event_log.h"
#include "sys/os/await.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"
#include "sys/pacemaker/pacemaker.h"

/* Seconds. DRBD gives a handler 600, and Pacemaker a promotion at least 100. */
#define SOURCE_TIMEOUT 240
#define PROMOTION_TIMEOUT 60
#define WRITE_TIMEOUT 300 /* of one block, on disks that may be sick */

static struct path device_of(const struct self *self, int minor)
{
	char *device = content_device(self->profile.encrypt, minor == MINOR_OWN ? "own" : "copy");
	const struct path path = path_format("%s%s", self->root, device);
	free(device);
	return path;
}

bool replica_metadata(const struct self *self, int minor, struct drbd_metadata *metadata, uint64_t *room)
{
	const int64_t size = probe_drbd_metadata(device_of(self, minor).s, metadata);
	if (room)
		*room = size > 0 ? drbd_data_size((uint64_t)size) : 0;
	return size > 0;
}

int replica_set_flags(const struct self *self, int minor, const char *flags, struct report *report)
{
	return run_checked(RUN_ARGV("drbdmeta", "--force", minor ? "1" : "0", "v08", device_of(self, minor).s,
				    "internal", "set-gi", flags),
			   WRITE_TIMEOUT, self_volume(self, minor)->name, report);
}

static struct path mark_of(const struct self *self, int minor)
{
	return path_format("%s" OLDER_MARK, self->root, self_volume(self, minor)->name);
}

bool older_is_marked(const struct self *self, int minor)
{
	struct drbd_metadata metadata;
	const uint64_t marked = read_number("%s", mark_of(self, minor).s);
	return marked && (!replica_metadata(self, minor, &metadata, NULL) || metadata.current == marked);
}

/* It reads the array only in rare states, because one that hangs would hold up the caller. */
void older_note(const struct self *self, int minor)
{
	const struct drbd_state d = probe_drbd_minor(self->root, minor);
	const struct path mark = mark_of(self, minor);
	struct drbd_metadata metadata;
	if (d.role == ROLE_PRIMARY || drbd_peer_is_good(&d)) {
		unlink(mark.s);
	} else if ((d.disk == DISK_OUTDATED || d.connection == DRBD_UNCONFIGURED) &&
		   replica_metadata(self, minor, &metadata, NULL) && metadata.consistent && !metadata.up_to_date &&
		   read_number("%s", mark.s) != metadata.current) {
		char *text = xasprintf("%" PRIu64 "\n", metadata.current);
		publish_with_folders(mark.s, text, strlen(text), 0644, &report_stderr);
		free(text);
	}
}

/* Until this node has joined, it knows only the claims that it has stored. */
static void ask_pacemaker(struct older_facts *f, const struct self *self, int minor)
{
	const struct cluster_volume *v = self_volume(self, minor);
	const struct cluster_node *node = self->cluster.node;
	const char *peer = node[cluster_peer(v, self->node) - 1].name;
	char holder[16];
	f->informed = ha_has_joined(self_name(self));
	if (cluster_fails_over(&self->cluster)) {
		f->informed = f->informed && ha_fence_holder(v->name, holder) >= 0;
		f->theirs = f->informed && strcmp(holder, peer) == 0;
	} else if (f->informed) {
		struct ha_state state;
		bool allowed[2];
		ha_state_read(&state);
		ha_allowed(allowed, &state, v->name, node[v->home - 1].name, node[v->standby - 1].name);
		f->informed = state.known;
		f->theirs = state.known && !allowed[v->home != self->node];
		ha_state_free(&state);
	}
}

/* DRBD now takes this replica for up to date, so Pacemaker needs the claim. */
static int refuse(const struct self *self, int minor)
{
	const char *volume = self_volume(self, minor)->name;
	if (cluster_fails_over(&self->cluster))
		fence_peer_yield(self, self->root, minor);
	event_log_action(self->root, "older-replica", volume,
			 "%s stays down: its newest replica is gone, and the one on %s may be older", volume,
			 self_name(self));
	return EXIT_UNWELL;
}

int older_admit_source(const struct self *self, int minor)
{
	const struct cluster_volume *v = self_volume(self, minor);
	struct older_facts f = {.drbd = probe_drbd_minor(self->root, minor),
				.size = 512 * read_number("%s/sys/block/drbd%d/size", self->root, minor),
				.marked = older_is_marked(self, minor)};
	const struct await wait = await_begin(SOURCE_TIMEOUT, 3);
	while (older_evaluate_source(&f) == OLDER_WAIT) {
		ask_pacemaker(&f, self, minor);
		f.drbd = probe_drbd_minor(self->root, minor);
		if (!f.informed && !await_more(&wait)) {
			const char *peer = self->cluster.node[cluster_peer(v, self->node) - 1].name;
			f.theirs = fence_peer_is_claimed(self->root, v->name, peer);
			f.informed = true;
		}
	}
	return older_evaluate_source(&f) == OLDER_GO ? EXIT_FINE : refuse(self, minor);
}

int older_admit_promotion(const struct self *self, int minor)
{
	struct older_facts f = {.drbd = probe_drbd_minor(self->root, minor), .marked = older_is_marked(self, minor)};
	const struct await wait = await_begin(PROMOTION_TIMEOUT, 0.5);
	while (older_evaluate_promotion(&f) == OLDER_WAIT && await_more(&wait))
		f.drbd = probe_drbd_minor(self->root, minor);
	const enum older_verdict verdict = older_evaluate_promotion(&f);
	return verdict == OLDER_GO ? EXIT_FINE : verdict == OLDER_WAIT ? EXIT_UNWELL : refuse(self, minor);
}
