/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "switchover_walk.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "plan/guest/guest_end.h"
#include "switchover_do.h"
#include "switchover_last.h"
#include "sys/os/await.h"
#include "sys/os/clock.h"

/* Seconds between two looks at this node (files) and at others (ssh), and between two questions to Pacemaker. */
#define LOOK_HERE 0.1
#define LOOK_THERE 1
#define ASK_AT_END 2
#define ASK_ON_THE_WAY 5
#define LOOK_FOR_SHUTDOWNS 30
/* Seconds after which a guest that still shuts down has a process that does not end. */
#define SHUTDOWN_MOST 3600
/* Seconds in which something that failed may still succeed. */
#define TROUBLE 10
/* Seconds after which a guest that does not shut down is named, with the way to end that. */
#define SHUTTING 20
/* Seconds after quorum in which a node's halves of volumes may come back. */
#define HALVES 90

/* --- signals ------------------------------------------------------------------------------ */

/* The terminal may be closed without ending this, as half a switch-over helps nobody. */
static void catch_signals(void)
{
	await_catch_signals();
	signal(SIGHUP, SIG_IGN);
	signal(SIGPIPE, SIG_IGN);
}

/* --- looking ------------------------------------------------------------------------------ */

struct pace {
	double asked; /* when Pacemaker was last asked */
	double looked[NODES_MAX];
};

static void look_at(struct switchover_walk *walk, struct pace *pace, int node)
{
	double wait = node == walk->world->self->node ? LOOK_HERE : LOOK_THERE;
	if (!node || clock_now() - pace->looked[node - 1] < wait)
		return;
	switchover_look(walk->world, node);
	pace->looked[node - 1] = clock_now();
}

static bool ask(struct switchover_walk *walk, struct pace *pace, double wait)
{
	if (clock_now() - pace->asked < wait)
		return false;
	switchover_ask(walk->world);
	pace->asked = clock_now();
	return walk->world->ha.known;
}

/* Pacemaker's agent gives a guest its time while it writes, and ends it within an hour. */
static bool guests_shut_down(struct switchover_walk *walk)
{
	for (int node = 1; node <= walk->facts->cluster->n; node++) {
		const struct node_state *state = &walk->world->state[node - 1];
		if (!walk->facts->node[node - 1].online)
			continue;
		switchover_look(walk->world, node);
		for (size_t i = 0; state->there && i < state->guests; i++)
			if (state->guest[i].running && state->guest[i].busy)
				return true;
	}
	return false;
}

/* Looks at half time, so that the move has the other half left when the last guest has ended. */
static void extend(struct switchover_walk *walk)
{
	const double now = clock_now();
	if (!walk->extends || now < walk->end - walk->limit / 2 || now < walk->extended + LOOK_FOR_SHUTDOWNS)
		return;
	walk->extended = now;
	if ((walk->shutting && now > walk->shutting + SHUTDOWN_MOST) || !guests_shut_down(walk))
		return;
	walk->shutting = walk->shutting ? walk->shutting : now;
	walk->end = now + walk->limit;
}

/* Why to stop waiting; NULL: go on. For the caller to free. */
static char *out_of_patience(struct switchover_walk *walk)
{
	extend(walk);
	if ((unsigned)await_cancelled > walk->signals)
		return xstrdup("cancelled");
	if (!walk->back && switchover_battery_is_spent(walk->world))
		return xstrdup("the battery is nearly empty");
	if (clock_now() > walk->end)
		return xasprintf("not done within %.0f s", walk->limit);
	return NULL;
}

/*
 * Looks at all volumes that move, so that each is timed even while another one is awaited. Returns what this one waits
 * for, or NULL.
 */
static char *look_around(struct switchover_walk *walk, struct pace *pace, int volume)
{
	char *awaited = NULL;
	for (int i = 0; i < walk->facts->cluster->n; i++) {
		struct switchover_passage *p = &walk->passage[i];
		if (!p->volume)
			continue;
		look_at(walk, pace, p->from);
		look_at(walk, pace, p->to);
		char *what = switchover_passage_look(p, walk->world, &walk->facts->volume[i]);
		if (i + 1 == volume)
			awaited = what;
		else
			free(what);
	}
	return awaited;
}

/*
 * Why the volume will not arrive, for the caller to free; NULL: nothing is wrong. Pacemaker tries again what failed, so
 * a failure counts only after some time.
 */
static char *trouble(struct switchover_walk *walk, int volume)
{
	const struct ha_state *ha = &walk->world->ha;
	if (walk->back)
		return NULL;
	if (!switchover_ha_failed(ha, walk->facts, volume, walk->passage[volume - 1].to, walk->before, walk->failed))
		walk->trouble = 0;
	else if (!walk->trouble)
		walk->trouble = clock_now();
	char *why = NULL, *id = switchover_ha_blocked(ha, walk->facts, volume);
	if (id)
		why = xasprintf("%s is blocked (see crm_mon -1)", id);
	else if (walk->trouble && clock_now() - walk->trouble > TROUBLE)
		why = xstrdup("something has failed in Pacemaker (see crm_mon -1)");
	free(id);
	return why;
}

/* --- waiting ------------------------------------------------------------------------------ */

/* Adds what Pacemaker shows, if the time is over. Somebody who pressed ^C knows the reason. */
static void add_state(char **why, const struct switchover_walk *walk, int volume)
{
	if (!walk->world->ha.known || clock_now() <= walk->end)
		return;
	char *state = switchover_ha_text(&walk->world->ha, walk->facts, volume),
	     *both = xasprintf("%s: %s", *why, state);
	free(*why);
	free(state);
	*why = both;
}

/* Once for each step. Pacemaker's agent waits minutes for a guest, and one without a system ignores that. */
static void name_slow(const struct switchover_walk *walk, const struct switchover_step *step, double *since)
{
	if (!step->from || !*since || clock_now() - *since < SHUTTING)
		return;
	char *names = switchover_passage_shutting(walk->world, step->volume, step->from);
	if (*names) {
		switchover_show_say(
			walk->show, "note",
			"still shutting down: %s; each is switched off when it has been idle for its timeout (three "
			"minutes by default); to do that now, "
			"run on %s: virsh destroy NAME",
			names, walk->facts->cluster->node[step->from - 1].name);
		*since = 0;
	}
	free(names);
}

/* 0; -1: *why says why, for the caller to free. What the nodes show counts only after Pacemaker has confirmed it. */
static int await(struct switchover_walk *walk, const struct switchover_step *step, char **why)
{
	struct pace pace = {.asked = clock_now() - ASK_AT_END}; /* Pacemaker is asked at once if nothing moves */
	double since = clock_now();
	walk->trouble = 0; /* from the volume before */
	for (;;) {
		char *awaited = look_around(walk, &pace, step->volume);
		bool news = ask(walk, &pace, awaited && !walk->trouble ? ASK_ON_THE_WAY : ASK_AT_END);
		bool arrived =
			news && !awaited && switchover_ha_well(&walk->world->ha, walk->facts, step->volume, step->node);
		switchover_show_await(walk->show, awaited ? awaited : "waiting for Pacemaker to confirm");
		free(awaited);
		walk->passage[step->volume - 1].arrived = arrived;
		if (arrived)
			return 0;
		*why = news ? trouble(walk, step->volume) : NULL;
		if (!*why && (*why = out_of_patience(walk)))
			add_state(why, walk, step->volume);
		if (*why)
			return -1;
		name_slow(walk, step, &since);
		clock_pause(LOOK_HERE);
	}
}

static int await_stop(struct switchover_walk *walk, const struct switchover_step *step, char **why)
{
	struct pace pace = {0};
	double since = clock_now();
	for (;;) {
		look_at(walk, &pace, step->from);
		if (switchover_passage_left(walk->world, step->volume, step->from))
			return 0;
		switchover_show_await(walk->show, "its guests are shutting down");
		if ((*why = out_of_patience(walk)))
			return -1;
		name_slow(walk, step, &since);
		clock_pause(LOOK_HERE);
	}
}

/*
 * What a step still waits for, by the latest answers; NULL: nothing. The text is valid until Pacemaker is asked again.
 */
typedef const char *what_is_awaited(struct switchover_walk *walk, const struct switchover_step *step);

static int await_that(struct switchover_walk *walk, const struct switchover_step *step, what_is_awaited *awaited,
		      char **why)
{
	struct pace pace = {0};
	walk->trouble = 0; /* from the step before */
	for (;;) {
		look_at(walk, &pace, step->node);
		bool news = ask(walk, &pace, ASK_AT_END);
		const char *what = awaited(walk, step);
		if (news && !what)
			return 0;
		if (what)
			switchover_show_await(walk->show, what);
		/* A failure does not end it: a guest that shut itself down is one, too. */
		char *end = out_of_patience(walk);
		if (end) {
			*why = what ? xasprintf("%s, still waiting for %s", end, what) : xstrdup(end);
			free(end);
			return -1;
		}
		clock_pause(LOOK_HERE);
	}
}

/*
 * The id of a resource that still runs on node (NULL: on any): a promoted half, a file system or a guest, but not a
 * half that is only kept up to date.
 */
static const char *still_there(const struct ha_state *ha, const char *node)
{
	for (size_t i = 0; i < ha->resources; i++) {
		const struct ha_resource *r = &ha->resource[i];
		if ((node && strcmp(r->node, node) != 0) || !r->active)
			continue;
		if (*r->pending || r->role == HA_PROMOTED || ends_with(r->id, "-fs") || starts_with(r->id, "vm-"))
			return r->id;
	}
	return NULL;
}

static const char *on_the_node(struct switchover_walk *walk, const struct switchover_step *step)
{
	const struct cluster_node *n = &walk->facts->cluster->node[step->node - 1];
	const char *id = still_there(&walk->world->ha, n->name);
	bool left = !walk->world->state[step->node - 1].there ||
		    (switchover_passage_left(walk->world, n->own, step->node) &&
		     switchover_passage_left(walk->world, n->copy, step->node));
	return id || left ? id : "a volume";
}

static const char *anywhere(struct switchover_walk *walk, const struct switchover_step *step)
{
	(void)step;
	return still_there(&walk->world->ha, NULL);
}

/* A volume that was in use before and is not yet in use again. */
static const char *not_back(struct switchover_walk *walk, const struct switchover_step *step)
{
	const struct switchover_facts *f = walk->facts;
	(void)step;
	for (int i = 0; i < f->cluster->n; i++) {
		const struct cluster_volume *v = &f->cluster->volume[i];
		if (f->volume[i].on && !switchover_ha_well(&walk->world->ha, f, i + 1, v->home) &&
		    !switchover_ha_well(&walk->world->ha, f, i + 1, v->standby))
			return v->name;
	}
	return NULL;
}

static bool is_attached(const struct drbd_state *half)
{
	return half->disk > DISK_NEGOTIATING && half->disk != DISK_UNKNOWN;
}

/*
 * For a node that had no quorum. Without it Pacemaker stops the halves of volumes, and may still be doing so. When the
 * node's own volume is in use, Pacemaker has started them again. A node that has lost an array, too, goes on with what
 * it has.
 */
static const char *quorum_and_halves(struct switchover_walk *walk, const struct switchover_step *step)
{
	const struct cluster *cluster = walk->facts->cluster;
	const struct cluster_node *node = &cluster->node[step->node - 1];
	const struct node_state *state = &walk->world->state[step->node - 1];
	const char *on = ha_promoted(&walk->world->ha, cluster->volume[node->own - 1].name);
	if (!walk->world->ha.quorum || !state->there)
		return "quorum";
	if (on && strcmp(on, node->name) == 0 && is_attached(&state->drbd[MINOR_OWN]) &&
	    is_attached(&state->drbd[MINOR_COPY]))
		return NULL;
	if (!walk->trouble)
		walk->trouble = clock_now();
	return clock_now() - walk->trouble > HALVES ? NULL : "its replicas of the volumes";
}

/* --- walking ------------------------------------------------------------------------------ */

static char *first_error(const struct report *report)
{
	char *error = report_first_error(report);
	return error ? error : xstrdup("it failed");
}

/* What did not go as the plan has said, for the guests that have just arrived. */
static void note_mishaps(const struct switchover_walk *walk, const struct switchover_step *step, struct report *report)
{
	const struct node_state *state = &walk->world->state[step->node - 1];
	const struct switchover_volume *before = &walk->facts->volume[step->volume - 1];
	for (const struct node_state_guest *g = state->guest; g && g < state->guest + state->guests; g++)
		for (size_t i = 0; i < before->guests; i++)
			for (unsigned k = 0; k < GUEST_MISHAPS && strcmp(before->guest[i].name, g->name) == 0; k++)
				if (g->mishaps & 1U << k)
					report_warning(report, NULL, "%s %s", g->name, guest_mishap_text(k));
}

/* The report gets notes of what was done. */
static int do_step(struct switchover_walk *walk, const struct switchover_step *step, char **why, struct report *report)
{
	switch (step->what) {
	case SWITCHOVER_AWAIT:
		if (await(walk, step, why) < 0)
			return -1;
		if (step->from && !walk->back)
			note_mishaps(walk, step, report);
		return 0;
	case SWITCHOVER_AWAIT_STOP:
		return await_stop(walk, step, why);
	case SWITCHOVER_SETTLE:
		return await_that(walk, step, on_the_node, why);
	default:
		break;
	}
	if (switchover_do(walk->world, walk->facts, step, report) < 0) {
		*why = first_error(report);
		return -1;
	}
	switch (step->what) {
	case SWITCHOVER_ALONE:
		return await_that(walk, step, quorum_and_halves, why);
	case SWITCHOVER_HALT:
		return await_that(walk, step, anywhere, why);
	case SWITCHOVER_RESUME:
		return await_that(walk, step, not_back, why);
	default:
		return 0;
	}
}

static int walk_step(struct switchover_walk *walk, const struct switchover_step *step)
{
	char *why = NULL;
	struct report report = REPORT_NULL;
	double begun = clock_now();
	switchover_show_begin(walk->show, step);
	int result = do_step(walk, step, &why, &report);
	switchover_show_end(walk->show, result < 0 ? why : NULL);
	for (size_t i = 0; i < report.count && result == 0; i++)
		switchover_show_say(walk->show, "disrupted", "%s", report.messages[i].text);
	/* Nobody misses a guest that is on its way, however long that takes. */
	if (step->what == SWITCHOVER_GO || step->what == SWITCHOVER_COME_BACK)
		walk->end += clock_now() - begun;
	report_free(&report);
	free(why);
	return result;
}

/*
 * Notes which volumes will move, and where they are before the first step. A volume that was never seen at its old
 * place could not be seen to leave.
 */
static void note_passages(struct switchover_walk *walk, const struct switchover_plan *plan)
{
	memset(walk->passage, 0, sizeof walk->passage);
	for (size_t i = 0; i < plan->count; i++) {
		const struct switchover_step *s = &plan->step[i];
		if (s->what == SWITCHOVER_AWAIT)
			walk->passage[s->volume - 1] =
				(struct switchover_passage){.volume = s->volume, .from = s->from, .to = s->node};
	}
}

static void note_failures(struct switchover_walk *walk)
{
	const struct ha_state *ha = &walk->world->ha;
	walk->failed = ha->failed_actions;
	walk->before = xcalloc(walk->failed + 1, sizeof *walk->before);
	if (walk->failed)
		memcpy(walk->before, ha->failure, walk->failed * sizeof *walk->before);
}

/*
 * Tries each step, even if the one before it failed: the more is as before, the better. But memory stays reserved while
 * guests may be on either node.
 */
static enum switchover_end_of take_back(struct switchover_walk *walk, const struct switchover_plan *plan, size_t begun)
{
	struct switchover_plan undo;
	enum switchover_end_of result = SWITCHOVER_UNDONE;
	switchover_undo(&undo, plan, begun);
	walk->end = clock_now() + walk->limit;
	walk->back = true;
	walk->signals = (unsigned)await_cancelled + 1; /* the next signal is ignored, the one after it ends this */
	note_passages(walk, &undo);
	switchover_show_say(walk->show, "undo", "undoing everything%s",
			    await_cancelled ? "; press ^C twice to leave things as they are" : "");
	for (size_t i = 0; i < undo.count; i++)
		if ((result == SWITCHOVER_UNDONE || undo.step[i].what != SWITCHOVER_UNRESERVE) &&
		    walk_step(walk, &undo.step[i]) < 0)
			result = SWITCHOVER_LEFT;
	return result;
}

static enum switchover_end_of walk_steps(struct switchover_walk *walk, const struct switchover_plan *plan)
{
	enum switchover_end_of result = SWITCHOVER_DONE;
	for (size_t i = 0; i < plan->count; i++) {
		enum switchover_what what = plan->step[i].what;
		/* No machine is switched off unless its volumes are known to be elsewhere, nor after ^C. */
		if ((what == SWITCHOVER_POWEROFF || what == SWITCHOVER_REBOOT) &&
		    (result != SWITCHOVER_DONE || await_cancelled))
			return SWITCHOVER_LEFT;
		if (walk_step(walk, &plan->step[i]) < 0) {
			result = SWITCHOVER_LEFT;
			walk->migration_failed = what == SWITCHOVER_GO && !await_cancelled;
		}
		/* To undo it would start everything again on an empty battery. */
		if (result == SWITCHOVER_LEFT && walk->world->hurry && !await_cancelled && what != SWITCHOVER_LAST &&
		    what != SWITCHOVER_POWEROFF) {
			const struct switchover_step last = {SWITCHOVER_LAST, 0, plan->step[plan->count - 1].node, 0,
							     false};
			return walk_step(walk, &last) == 0 ? SWITCHOVER_DONE : SWITCHOVER_LEFT;
		}
		if (i < plan->settled && (result == SWITCHOVER_LEFT || await_cancelled))
			return take_back(walk, plan, i + 1);
	}
	return result;
}

enum switchover_end_of switchover_walk(struct switchover_walk *walk, const struct switchover_plan *plan)
{
	catch_signals();
	note_failures(walk);
	walk->end = clock_now() + walk->limit;
	note_passages(walk, plan);
	enum switchover_end_of result = walk_steps(walk, plan);
	free(walk->before);
	return result;
}
