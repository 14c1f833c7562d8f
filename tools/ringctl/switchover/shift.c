/* SPDX-License-Identifier: GPL-3.0-or-later */
/* ringctl shift, and the moves before and after a drain or a way home. */
#include "shift.h"

#include <stdlib.h>

#include "base/read_file.h"
#include "base/text.h"
#include "sys/log/event_log.h"
#include "sys/os/await.h"
#include "sys/os/lock.h"

#define RIVAL_SECONDS 60 /* for a switchover that only looks, as return = auto does while its volume does not fit */

struct series {
	const struct shift_order *order;
	struct switchover_options options;
	struct switchover_world *world;
	struct switchover_facts *facts;
	struct switchover_plan *plan;
	struct report *report;
	bool refused, tried;
	struct text shifted;
};

static void look_again(struct series *s)
{
	const struct self *self = s->world->self;
	switchover_finish(s->world, s->facts);
	switchover_begin(s->world, s->facts, self, s->options.root);
	report_free(s->report);
}

static void decide_again(struct series *s)
{
	look_again(s);
	s->refused = s->order->decide(s->plan, s->facts, s->order->number, &s->options.wish, s->report) != 0;
}

/* Of two shifts that see each other, that of the lower node goes on. */
static bool goes_first(struct switchover_world *world, int rival)
{
	switchover_look(world, rival);
	return rival < world->self->node && world->state[rival - 1].shifts;
}

/*
 * Returns the lock that tells other nodes of the shift, or -1 with a report. A switchover that begins later sees it,
 * and one that has begun earlier is seen here.
 */
static int lead(const struct series *s)
{
	const struct await wait = await_begin(RIVAL_SECONDS, 2);
	const struct path path = path_format("%s" NODE_STATE_SHIFT_LOCK, s->options.root);
	const int lock = lock_take(path.s, LOCK_EXCLUSIVE, 5, s->report); /* a look takes it for an instant */
	int rival = 0;
	if (lock == LOCK_BUSY)
		return report_error(s->report, NULL, "another shift is under way on this node");
	while (lock >= 0 && (rival = switchover_rival(s->world, s->facts)) && !goes_first(s->world, rival) &&
	       await_more(&wait))
		;
	if (!rival)
		return lock;
	lock_release(lock);
	return report_error(s->report, s->facts->cluster->node[rival - 1].name,
			    "runs a switchover, or does not answer; volumes shift only while nothing else moves");
}

static int carry_out(struct series *s, const struct switchover_options *options, const char *done)
{
	s->tried |= !s->refused;
	return switchover_carry_out(s->world, s->facts, options, s->refused, s->plan, s->report, s->order->what, done);
}

static void note_move(struct series *s, int volume, int to)
{
	text_add(&s->shifted, "; %s runs on %s", s->facts->cluster->volume[volume - 1].name,
		 s->facts->cluster->node[to - 1].name);
	s->options.shifted = s->shifted.s;
}

static void plan_aside(struct series *s, struct capacity_move move)
{
	report_free(s->report);
	s->refused = switchover_move(s->plan, s->facts, move.volume, move.to, s->report) != 0;
}

/* why: the end of a sentence. */
static int move_aside(struct series *s, struct capacity_move move, const char *why)
{
	const struct cluster *cluster = s->facts->cluster;
	const char *volume = cluster->volume[move.volume - 1].name;
	const struct switchover_options options = {
		.root = s->options.root, .json = s->options.json, .shifted = s->shifted.s, .more = true, .side = true};
	char *done = xasprintf("%s has left %s %s", volume, cluster->node[move.from - 1].name, why);
	const int status = carry_out(s, &options, done);
	char *event =
		xasprintf("%s %s to %s %s (%s)", volume, status == EXIT_FINE ? "has moved live" : "has failed to move",
			  cluster->node[move.to - 1].name, why, s->order->what);
	if (!s->refused)
		event_log_action_quiet(options.root, "shift", volume, event);
	if (status == EXIT_FINE)
		note_move(s, move.volume, move.to);
	free(event);
	free(done);
	return status;
}

static int make_room(struct series *s)
{
	for (int moves = 0; !s->refused && s->plan->before.moves; moves++) {
		const struct capacity_move move = s->plan->before.move[0];
		plan_aside(s, move);
		if (moves == CAPACITY_MOVES_MAX)
			s->refused = report_error(s->report, NULL, "%d moves have not made room", moves) < 0;
		const int status = move_aside(s, move, "to make room");
		if (status != EXIT_FINE)
			return status;
		decide_again(s);
	}
	return EXIT_FINE;
}

/* The command has done what it was asked for, so a volume that cannot follow now is only worth a warning. */
static int bring_followers(struct series *s, struct capacity_plan after)
{
	int status = EXIT_FINE;
	for (int i = 0; i < after.moves && status == EXIT_FINE; i++) {
		look_again(s);
		plan_aside(s, after.move[i]);
		if (s->refused)
			break;
		status = move_aside(s, after.move[i], "to come home");
	}
	if (status != EXIT_FINE)
		return status;
	char *why = s->refused ? report_first_error(s->report) : NULL;
	report_free(s->report);
	if (why)
		report_warning(s->report, NULL, "not all shifted volumes have come home: %s", why);
	free(why);
	*s->plan = (struct switchover_plan){0};
	s->refused = s->options.more = false;
	return carry_out(s, &s->options, s->order->done);
}

static int walk_series(struct series *s)
{
	decide_again(s); /* another switchover may have ended meanwhile */
	int status = make_room(s);
	if (status != EXIT_FINE)
		return status;
	const struct capacity_plan after = s->plan->after;
	s->options.more = after.moves > 0;
	status = carry_out(s, &s->options, s->order->done);
	if (status != EXIT_FINE || !after.moves)
		return status;
	note_move(s, s->order->number, s->facts->cluster->volume[s->order->number - 1].prefers);
	return bring_followers(s, after);
}

int shift_carry_out(const struct shift_order *order, struct switchover_world *world, struct switchover_facts *facts,
		    bool *refused, struct switchover_plan *plan, struct report *report)
{
	struct series s = {order, *order->options, world, facts, plan, report, *refused, false, TEXT_NULL};
	const bool shifts = !s.refused && !s.options.plan && (plan->before.moves || plan->after.moves);
	const int lock = shifts ? lead(&s) : -1;
	s.refused |= shifts && lock < 0;
	const int status = lock >= 0 ? walk_series(&s) : carry_out(&s, &s.options, order->done);
	*refused = !s.tried;
	lock_release(lock);
	text_free(&s.shifted);
	return status;
}

int shift_obey(const struct shift_order *order, const struct self *self, bool *refused)
{
	struct switchover_world world;
	struct switchover_facts facts;
	struct switchover_plan plan;
	struct report report = REPORT_NULL;
	switchover_begin(&world, &facts, self, order->options->root);
	*refused = order->decide(&plan, &facts, order->number, &order->options->wish, &report) != 0;
	const int status = shift_carry_out(order, &world, &facts, refused, &plan, &report);
	switchover_finish(&world, &facts);
	report_free(&report);
	return status;
}

int cmd_shift(struct call *call)
{
	const struct switchover_options o = {
		.root = call->root, .plan = call_option(call, "plan"), .json = call_option(call, "json")};
	const struct shift_order order = {&o, switchover_shift, 0, "shift", "no guest has to wait for memory"};
	const struct self *self = call_self(call);
	bool refused;
	if (!o.plan && switchover_lock_for(&o, &call->report) < 0)
		return EXIT_UNWELL;
	return shift_obey(&order, self, &refused);
}
