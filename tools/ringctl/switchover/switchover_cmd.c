/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "switchover_cmd.h"

#include <stdlib.h>
#include <string.h>
#include <syslog.h>
#include <unistd.h>

#include "base/num.h"
#include "base/option.h"
#include "base/read_file.h"
#include "base/text.h"
#include "plan/health/capacity_facts.h"
#include "ringctl/commands.h"
#include "ringctl/node_run.h"
#include "sys/os/await.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"
#include "sys/pacemaker/probe_ha.h"

static const char *options_flaw(const struct switchover_options *o, bool poweroff, bool reboot)
{
	if (poweroff && reboot)
		return "use either --poweroff or --reboot, not both";
	if (o->reason && o->reason[strspn(o->reason, " ")] == '\0')
		return "--force needs a reason";
	if (o->wish.live + o->wish.keep + o->wish.shut_down > 1)
		return "use only one of --live, --keep-running and --shut-down";
	if (o->all && (o->name || o->wish.live || !poweroff))
		return "--all needs --poweroff, and cannot be used with a node's name or --live";
	return NULL;
}

int switchover_options_read(struct switchover_options *o, const struct call *call)
{
	const bool poweroff = call_option(call, "poweroff"), reboot = call_option(call, "reboot");
	*o = (struct switchover_options){
		.reason = call_option(call, "force"), .root = call->root, .name = call->word[0]};
	o->plan = call_option(call, "plan");
	o->json = call_option(call, "json");
	o->all = call_option(call, "all");
	o->wish.keep = call_option(call, "keep-running");
	o->wish.live = call_option(call, "live");
	o->wish.shut_down = call_option(call, "shut-down");
	o->wish.force = o->reason != NULL;
	o->wish.limit = call_number(call, "limit");
	if (poweroff || reboot)
		o->wish.then = poweroff ? SWITCHOVER_THEN_POWEROFF : SWITCHOVER_THEN_REBOOT;
	const char *flaw = options_flaw(o, poweroff, reboot);
	return flaw ? option_wrong("%s", flaw) : -1;
}

int switchover_node(const struct self *self, const char *name)
{
	const struct cluster_node *node =
		name ? cluster_find(&self->cluster, name) : &self->cluster.node[self->node - 1];
	if (!node)
		fprintf(stderr, "ringctl: the cluster has no node %s\n", name);
	return node ? node->number : 0;
}

int switchover_lock(const char *root, struct report *report)
{
	char *path = xasprintf("%s" SWITCHOVER_LOCK, root);
	const int fd = lock_take(path, LOCK_EXCLUSIVE, 1, report); /* a look at it takes it for an instant */
	free(path);
	if (fd == LOCK_BUSY)
		report_error(report, NULL, "another switchover is under way on this node");
	return fd;
}

int switchover_lock_for(const struct switchover_options *o, struct report *report)
{
	const struct path path = path_format("%s" SWITCHOVER_RETURN_LOCK, o->root);
	if (o->wish.force || o->wish.limit > 0)
		return switchover_lock(o->root, report);
	if (lock_is_held(path.s, LOCK_SHARED))
		fputs("waiting for a volume that is coming home by itself (return = auto)\n", stderr);
	const int turn = lock_take(path.s, LOCK_SHARED, INFINITY, NULL), fd = switchover_lock(o->root, report);
	lock_release(turn);
	return fd;
}

#define ANSWER_SECONDS 20

bool switchover_may_run(const struct self *self, const char *root, int node)
{
	if (node == self->node)
		return lock_is_held(path_format("%s" SWITCHOVER_LOCK, root).s, LOCK_SHARED);
	return node_ask(self, node, RUN_ARGV("flock", "--nonblock", "--shared", SWITCHOVER_LOCK, "true"),
			ANSWER_SECONDS, NULL, NULL, NULL) < 0;
}

int switchover_rival(const struct switchover_world *world, const struct switchover_facts *facts)
{
	for (int node = 1; node <= facts->cluster->n; node++)
		if (node != world->self->node && facts->node[node - 1].online &&
		    switchover_may_run(world->self, world->root, node))
			return node;
	return 0;
}

/*
 * Seconds to wait for Pacemaker. A controller that hears no other one looks for others for 20 s (dc-deadtime) before it
 * begins to work.
 */
#define FORMING 90
#define FORMING_LOOK 2

/* Pacemaker has only just started. Until it is ready it calls this node offline, and says that there is no quorum. */
static bool is_forming(const struct switchover_world *world)
{
	const struct ha_node *here = ha_node(&world->ha, world->self->cluster.node[world->self->node - 1].name);
	return world->ha.known && (!world->ha.dc || (here && here->pending));
}

static void ask_when_formed(struct switchover_world *world)
{
	struct await wait = await_begin(FORMING, FORMING_LOOK);
	switchover_ask(world);
	if (is_forming(world))
		fputs("ringctl: note: Pacemaker has only just started here; waiting until it is ready\n", stderr);
	while (is_forming(world) && await_more(&wait))
		switchover_ask(world);
}

static void fill_capacity(struct capacity_facts *capacity, const struct switchover_world *world)
{
	struct health_facts health = self_facts(world->self);
	char *cib = ha_config_read(world->root);
	ha_facts_make(&health, &world->ha, cib);
	capacity_of(capacity, &health);
	for (size_t i = 0; i < capacity->guests; i++)
		capacity->guest[i].name = ""; /* it ends with those facts */
	ha_facts_free(&health.ha);
	free(cib);
}

void switchover_begin(struct switchover_world *world, struct switchover_facts *facts, const struct self *self,
		      const char *root)
{
	switchover_world_init(world, self, root);
	ask_when_formed(world);
	for (int node = 1; node <= self->cluster.n; node++) {
		const struct ha_node *n = ha_node(&world->ha, self->cluster.node[node - 1].name);
		/* Asking an offline node would only cost time. Its neighbours know about its halves. */
		if (node == self->node || (n && n->online))
			switchover_look(world, node);
	}
	switchover_facts_fill(facts, world);
	fill_capacity(&facts->capacity, world);
}

void switchover_finish(struct switchover_world *world, struct switchover_facts *facts)
{
	switchover_facts_free(facts);
	switchover_world_free(world);
}

/* --- estimates ----------------------------------------------------------------------------- */

/*
 * How long a volume was interrupted when it was last moved from this machine: the estimate for the next time. A file
 * for each volume, in milliseconds.
 */
#define MOVES "/var/lib/ringlet/moves"

/* Seconds; below 0: unknown. */
static double read_last(const char *root, const char *volume)
{
	uint64_t milliseconds;
	char *text = read_file_at(64, "%s" MOVES "/%s", root, volume);
	if (text)
		text[strcspn(text, "\n")] = '\0';
	double seconds = text && num_parse(text, 0, UINT32_MAX, &milliseconds) ? (double)milliseconds / 1000 : -1;
	free(text);
	return seconds;
}

static void write_last(const char *root, const char *volume, double seconds)
{
	char *path = xasprintf("%s" MOVES "/%s", root, volume), *text = xasprintf("%.0f\n", seconds * 1000);
	/* If this fails, only the next estimate is missing. */
	publish_with_folders(path, text, strlen(text), 0644, NULL);
	free(text);
	free(path);
}

/* --- at the end --------------------------------------------------------------------------- */

/*
 * "; r1 runs on node3, interruption 6.2 s" for each volume that moved. Also stores the seconds for the next estimate.
 */
static char *what_moved(const struct switchover_walk *walk, const char *root)
{
	struct text text = TEXT_NULL;
	for (int i = 0; i < walk->facts->cluster->n; i++) {
		const struct switchover_passage *p = &walk->passage[i];
		if (!p->volume || !p->arrived)
			continue;
		const char *volume = walk->facts->cluster->volume[i].name;
		text_add(&text, "; %s runs on %s", volume, walk->facts->cluster->node[p->to - 1].name);
		if (!p->gone || !p->back)
			continue;
		text_add(&text, ", interruption %.1f s", p->back - p->gone);
		write_last(root, volume, p->back - p->gone);
	}
	return text_take(&text);
}

/* The journal records who did what, and why: a week later nobody remembers. */
static void log_it(const char *what, const char *reason, const char *outcome)
{
	openlog("ringctl", LOG_PID, LOG_DAEMON);
	syslog(LOG_NOTICE, "%s%s%s%s: %s", what, reason ? " (forced: " : "", reason ? reason : "", reason ? ")" : "",
	       outcome);
	closelog();
}

/* What happens to most of the volume's guests. */
static const char *fate_of_guests(const struct switchover_plan *plan, int volume)
{
	const char *fate = "shut down and boot again";
	for (size_t i = 0; i < plan->count; i++) {
		if (plan->step[i].volume != volume)
			continue;
		if (plan->step[i].what == SWITCHOVER_GO)
			return "migrate live, and their disk I/O will block meanwhile";
		if (plan->step[i].what == SWITCHOVER_KEEP)
			fate = "pause meanwhile";
	}
	return fate;
}

static void say_estimates(struct switchover_show *show, const struct switchover_plan *plan,
			  const struct switchover_options *o)
{
	for (size_t i = 0; i < plan->count; i++) {
		if (plan->step[i].what != SWITCHOVER_AWAIT)
			continue;
		const char *volume = show->cluster->volume[plan->step[i].volume - 1].name;
		double seconds = read_last(o->root, volume);
		if (seconds >= 0)
			switchover_show_say(show, "note", "%s: the last move interrupted it for %.1f s", volume,
					    seconds);
		else
			switchover_show_say(show, "note", "%s: no estimate yet of the interruption; its guests will %s",
					    volume, fate_of_guests(plan, plan->step[i].volume));
	}
}

static int walk_it(struct switchover_walk *walk, const struct switchover_options *o, const struct switchover_plan *plan,
		   const char *what, const char *done)
{
	say_estimates(walk->show, plan, o);
	log_it(what, o->reason, "begins");
	enum switchover_end_of end = switchover_walk(walk, plan);
	char *moved = end == SWITCHOVER_UNDONE ? NULL : what_moved(walk, o->root), *line = NULL;
	const bool offers = end == SWITCHOVER_UNDONE && walk->migration_failed && !o->side;
	const char *shifted = o->shifted ?: "";
	if (end == SWITCHOVER_DONE)
		line = xasprintf("%s%s%s", done, o->more ? "" : shifted, moved);
	else if (offers)
		line = xasprintf("%s: undone, and the guests run on where they were%s", what, shifted);
	else if (end == SWITCHOVER_UNDONE && *shifted)
		line = xasprintf("%s: the last move is undone, but not those before it%s", what, shifted);
	else if (end == SWITCHOVER_UNDONE)
		line = xasprintf("%s: undone, everything is back where it was", what);
	else
		line = xasprintf("%s: not completed; see above and the status%s%s", what, shifted, moved);
	if (offers)
		switchover_show_offer(walk->show, line);
	else
		switchover_show_say(walk->show, end == SWITCHOVER_DONE && o->more ? "note" : "end", "%s", line);
	log_it(what, NULL, line);
	free(line);
	free(moved);
	return end == SWITCHOVER_DONE ? EXIT_FINE : end == SWITCHOVER_UNDONE ? EXIT_UNWELL : EXIT_TROUBLE;
}

int switchover_carry_out(struct switchover_world *world, const struct switchover_facts *facts,
			 const struct switchover_options *o, int refused, const struct switchover_plan *plan,
			 const struct report *report, const char *what, const char *done)
{
	struct switchover_show show;
	int result = EXIT_FINE;
	report_print(report, stderr, isatty(STDERR_FILENO));
	switchover_show_init(&show, facts->cluster, o->json);
	if (refused) {
		if (plan->forcible && o->plan && o->json)
			switchover_show_say(&show, "forcible", SWITCHOVER_FORCE_HINT);
		if (plan->reboots && !o->plan && !o->side && o->json)
			switchover_show_offer(&show, "the guests cannot migrate live, and run on");
		if (o->shifted)
			switchover_show_say(&show, "end", "%s: refused after the first moves%s", what, o->shifted);
		else
			fputs("refused; nothing was changed\n", stderr);
		return EXIT_UNWELL;
	}
	if (plan->count == 0 && plan->before.moves == 0) {
		switchover_show_say(&show, o->more ? "note" : "end", "%s%s", done, o->shifted ?: ": nothing to do");
	} else if (o->plan) {
		switchover_show_plan(&show, plan);
	} else {
		struct switchover_walk walk = {.world = world,
					       .facts = facts,
					       .show = &show,
					       .extends = o->wish.limit <= 0,
					       .limit = o->wish.limit > 0 ? o->wish.limit
									  : switchover_seconds(plan, facts)};
		result = walk_it(&walk, o, plan, what, done);
	}
	switchover_show_free(&show);
	return result;
}
