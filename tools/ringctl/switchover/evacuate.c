/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "evacuate.h"

#include <stdlib.h>

#include "base/text.h"
#include "ringctl/volume/fence_peer_handler.h"
#include "switchover_cmd.h"
#include "sys/log/event_log.h"
#include "sys/log/fault.h"
#include "sys/os/lock.h"

static const char *fault_name(int minor)
{
	return minor == MINOR_OWN ? "diskless-own" : "diskless-copy";
}

void evacuate_forget(const char *root, int minor)
{
	fault_set(root, fault_name(minor), NULL);
}

/* It has no remedy, because a person has to choose when guests pause or reboot. */
static void tell_why(const struct self *self, const char *root, int minor, const char *why)
{
	const char *volume = self_volume(self, minor)->name, *node = self_name(self);
	char *text = xasprintf("%s runs on %s without a disk, and gets it back only after a move; let %s enter and "
			       "exit maintenance, or end what keeps it from moving by itself: %s",
			       volume, node, node, why);
	fault_set_one(root, fault_name(minor), CHECK_VOLUME_DISKLESS, volume, "", text);
	free(text);
}

static enum evacuation move(struct switchover_world *world, const struct switchover_facts *facts,
			    const struct switchover_plan *plan, const struct report *report, int minor)
{
	const struct self *self = world->self;
	const struct cluster_volume *v = self_volume(self, minor);
	const struct switchover_options options = {.root = world->root};
	char *what = xasprintf("move of %s to its good replica", v->name),
	     *done = xasprintf("%s has left %s", v->name, self_name(self));
	const bool moved = switchover_carry_out(world, facts, &options, 0, plan, report, what, done) == EXIT_FINE;
	event_log_action(world->root, "evacuate", v->name, "%s %s live to %s, because it has no disk on %s", v->name,
			 moved ? "has moved" : "has failed to move",
			 self->cluster.node[cluster_peer(v, self->node) - 1].name, self_name(self));
	if (!moved)
		tell_why(self, world->root, minor, "the move has failed; see journalctl -u ringlet-blocks");
	free(done);
	free(what);
	return moved ? EVACUATION_DONE : EVACUATION_FAILED;
}

static enum evacuation try_locked(const struct self *self, const char *root, int minor)
{
	struct switchover_world world;
	struct switchover_facts facts;
	struct switchover_plan plan;
	struct report report = REPORT_NULL;
	enum evacuation result = EVACUATION_REFUSED;
	switchover_begin(&world, &facts, self, root);
	if (switchover_evacuate(&plan, &facts, self_volume(self, minor)->number, &report) != 0) {
		char *why = report_first_error(&report);
		tell_why(self, root, minor, why);
		free(why);
	} else if (switchover_rival(&world, &facts)) {
		tell_why(self, root, minor, "another node runs a switchover, or does not answer");
	} else if (plan.count) {
		evacuate_forget(root, minor);
		result = move(&world, &facts, &plan, &report, minor);
	}
	switchover_finish(&world, &facts);
	report_free(&report);
	return result;
}

/* A claim of this node would bar the other one. ringctl care replaces it. */
enum evacuation evacuate(const struct self *self, const char *root, int minor)
{
	struct report unread = REPORT_NULL;
	const int lock = switchover_lock(root, &unread);
	const bool ready = lock >= 0 && !fence_peer_is_claimed(root, self_volume(self, minor)->name, self_name(self));
	const enum evacuation result = ready ? try_locked(self, root, minor) : EVACUATION_REFUSED;
	lock_release(lock);
	report_free(&unread);
	return result;
}
