/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Verdicts. A node's answer has the figures of its step, or "error" or "untested"; and what the test guests said. */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "plan/cluster/fencing.h"
#include "rehearsal.h"

#define MIGRATION_SECONDS 30 /* after which guests' systems give a disk up */
#define TAKEOVER_SECONDS 120 /* to promote, mount and start, once the node is fenced */
#define CLOSE 0.8	     /* two speeds count as the same if one is at least this much of the other */

const char *rehearsal_kind_word(enum rehearsal_kind kind)
{
	static const char *const words[] = {"guests",  "array",	    "cable",	 "mirror",  "cut",   "alarm",
					    "restore", "neighbour", "unnoticed", "migrate", "crash", "end"};
	return words[kind];
}

const char *rehearsal_outcome_word(enum rehearsal_outcome outcome)
{
	static const char *const words[] = {"not reached", "passed", "not tested", "failed"};
	return words[outcome];
}

void rehearsal_conclude(struct rehearsal_step *step, enum rehearsal_outcome outcome, const char *format, ...)
{
	va_list args;
	va_start(args, format);
	char *text = xvasprintf(format, args);
	va_end(args);
	free(step->text);
	step->text = text;
	step->outcome = outcome;
}

/* The token says for how long these machines may hang. */
double rehearsal_limit(const struct cluster *cluster, enum rehearsal_kind kind)
{
	double token = cluster->profile->token / 1000.0;
	if (kind == STEP_CRASH)
		return ceil(2.2 * token) + fencing_watchdog_seconds(cluster) + TAKEOVER_SECONDS;
	return ceil(3 * token) + (kind == STEP_MIGRATE ? MIGRATION_SECONDS : 2);
}

/* --- the test guests ----------------------------------------------------------------------- */

static double pause_of(struct json_object *guest)
{
	return fmax(rehearsal_figure(guest, "away"), rehearsal_figure(guest, "waited"));
}

/* False: the step has failed. In a crash, guests on other nodes wait for the dead node's replica. */
static bool evaluate_guest(const struct cluster *cluster, struct rehearsal_step *step, int volume)
{
	struct json_object *guest = json_item(step->figures, "guests", (size_t)volume - 1);
	double limit = rehearsal_limit(cluster, step->kind), lost = rehearsal_figure(guest, "lost");
	const int boots = (int)rehearsal_figure(guest, "boots");
	const bool wanted = step->kind == STEP_CRASH && step->number == cluster->volume[volume - 1].prefers;
	char *flaw = NULL;
	if (!guest)
		flaw = xstrdup("was not watched");
	else if (lost > 0)
		flaw = xasprintf("has lost %.0f acknowledged writes", lost);
	else if (rehearsal_figure(guest, "twice") > 0)
		flaw = xstrdup("ran twice at the same time");
	else if ((boots > 0) != wanted)
		flaw = xstrdup(boots ? "was restarted without need" : "was not restarted");
	else if (pause_of(guest) > limit)
		flaw = xasprintf("stood still for %.1f s; the limit is %.0f s", pause_of(guest), limit);
	if (flaw)
		rehearsal_conclude(step, OUTCOME_FAILED, "the test guest on r%d %s", volume, flaw);
	free(flaw);
	return step->outcome != OUTCOME_FAILED;
}

/* except: 1 << number, for volumes. */
static double longest(struct json_object *figures, const char *key, unsigned except)
{
	struct json_object *guest;
	double most = 0;
	for (int i = 0; (guest = json_item(figures, "guests", (size_t)i)); i++)
		if (i >= NODES_MAX || !(except & 1U << (i + 1)))
			most = fmax(most, key ? rehearsal_figure(guest, key) : pause_of(guest));
	return most;
}

/* --- the steps ----------------------------------------------------------------------------- */

static double speed_of(const struct rehearsal *plan, enum rehearsal_kind kind, int number)
{
	for (const struct rehearsal_step *s = plan->step; s < plan->step + plan->count; s++)
		if (s->kind == kind && s->number == number)
			return rehearsal_figure(s->figures, "write");
	return 0;
}

/*
 * Protocol C acknowledges a write when the disks of both nodes have it, so a mirror is no faster than the slowest of
 * its three parts. That part is the limit only if the mirror comes close to it. If not, the time goes into DRBD's
 * activity log, round trips or the processors, which these figures cannot tell apart, and faster parts help little.
 */
static char *mirror_text(const struct rehearsal *plan, const struct rehearsal_step *step)
{
	const struct cluster_volume *v = &plan->cluster->volume[step->number - 1];
	const int node[] = {v->home, v->standby};
	double write = rehearsal_figure(step->figures, "write"), most = speed_of(plan, STEP_CABLE, v->cable);
	char slowest[96];
	snprintf(slowest, sizeof slowest, "cable %d", v->cable);
	for (int i = 0; i < 2; i++) {
		if (speed_of(plan, STEP_ARRAY, node[i]) >= most)
			continue;
		most = speed_of(plan, STEP_ARRAY, node[i]);
		text_fit(slowest, sizeof slowest, "the array of %s", plan->cluster->node[node[i] - 1].name);
	}
	if (most <= 0) /* the step for that part has failed */
		return xasprintf("writes %.0f MB/s; the speed of %s is unknown", write, slowest);
	const char *verdict = write < CLOSE * most   ? "latency or processors limit it before that"
			      : most < CLOSE * write ? "that must have been busy, so the limit is unknown"
						     : "that is the limit";
	return xasprintf(
		"writes %.0f MB/s, and a flushed write takes %.1f ms. Its slowest part is %s, with %.0f MB/s; %s",
		write, rehearsal_figure(step->figures, "flush_ms"), slowest, most, verdict);
}

static char *crash_text(const struct rehearsal *plan, const struct rehearsal_step *step)
{
	struct json_object *f = step->figures;
	const struct cluster_volume *volume[2];
	const int volumes = cluster_preferring(plan->cluster, step->number, volume);
	struct text text = TEXT_NULL;
	unsigned crashed = 0;
	double away = 0;
	for (int i = 0; i < volumes; i++) {
		crashed |= 1U << volume[i]->number;
		away = fmax(away, rehearsal_figure(json_item(f, "guests", (size_t)volume[i]->number - 1), "away"));
	}
	if (volumes)
		text_add(&text, "its test %s back after %.1f s, and lost no write; the others",
			 volumes == 1 ? "guest was" : "guests were", away);
	else
		text_add(&text, "it is the spare; the test guests");
	text_add(&text, " paused for up to %.1f s; the node was reset, and its kernel started after %.0f s",
		 longest(f, NULL, crashed), rehearsal_figure(f, "reset"));
	return text_take(&text);
}

static char *passed_text(const struct rehearsal *plan, const struct rehearsal_step *step)
{
	struct json_object *f = step->figures;
	switch (step->kind) {
	case STEP_GUESTS:
		return plan->nodes == 1 ? xstrdup("the one on r1 acknowledges writes, and answers on the LAN")
					: xasprintf("all %d acknowledge writes, and answer on the LAN", plan->nodes);
	case STEP_ARRAY:
		return xasprintf("writes %.0f MB/s, reads %.0f MB/s", rehearsal_figure(f, "write"),
				 rehearsal_figure(f, "read"));
	case STEP_CABLE:
		return xasprintf("carries %.0f MB/s", rehearsal_figure(f, "write"));
	case STEP_MIRROR:
		return mirror_text(plan, step);
	case STEP_CABLE_DOWN:
		return xasprintf("traffic went %s; longest pause %.1f s", json_string(f, "way"), longest(f, NULL, 0));
	case STEP_RESTORE:
		return xasprintf("after %.0f s without a network, %s", rehearsal_figure(f, "booted"),
				 json_string(f, "said"));
	case STEP_MIGRATE:
		return xasprintf("longest pause %.1f s, slowest write %.1f s; no restart", longest(f, "away", 0),
				 longest(f, "waited", 0));
	case STEP_CRASH:
		return crash_text(plan, step);
	default:
		return xstrdup(json_string(f, "said"));
	}
}

void rehearsal_evaluate(struct rehearsal *plan, struct rehearsal_step *step, struct json_object *answer)
{
	const char *error = json_string(answer, "error"), *untested = json_string(answer, "untested");
	step->figures = answer;
	if (*error) {
		rehearsal_conclude(step, OUTCOME_FAILED, "%s", error);
		return;
	}
	for (int volume = 1; volume <= plan->nodes; volume++)
		if (!evaluate_guest(plan->cluster, step, volume))
			return;
	char *text = passed_text(plan, step);
	if (*untested)
		rehearsal_conclude(step, OUTCOME_NOT_TESTED, "%s", untested);
	else if (step->kind == STEP_CRASH && rehearsal_figure(answer, "reset") >= REHEARSAL_PANIC_SECONDS)
		rehearsal_conclude(step, OUTCOME_FAILED,
				   "neither watchdog nor IPMI has reset the node; it booted only after %.0f s. "
				   "Enable the watchdog in the firmware, or blacklist its driver so that the node "
				   "takes the next one: see \"A watchdog does not reset\" in the manual",
				   rehearsal_figure(answer, "reset"));
	else
		rehearsal_conclude(step, OUTCOME_PASSED, "%s", text);
	free(text);
}

/* --- the real guests ----------------------------------------------------------------------- */

static struct json_object *guest_named(struct json_object *list, const char *name)
{
	struct json_object *guest;
	for (size_t i = 0; (guest = json_item(list, "guests", i)); i++)
		if (strcmp(json_string(guest, "name"), name) == 0)
			break;
	return guest;
}

/* A migration or a crash gives a guest a new process, so its start counts only before those. */
void rehearsal_compare_guests(const struct rehearsal *plan, struct rehearsal_step *step, struct json_object *before,
			      struct json_object *now)
{
	struct json_object *was;
	int running = 0;
	for (size_t i = 0; (was = json_item(before, "guests", i)); i++) {
		const char *name = json_string(was, "name"), *node = json_string(was, "node");
		struct json_object *is = guest_named(now, name);
		if (strcmp(json_string(was, "state"), "running") != 0)
			continue;
		running++;
		if (strcmp(json_string(is, "state"), "running") != 0 || strcmp(json_string(is, "node"), node) != 0)
			rehearsal_conclude(step, OUTCOME_FAILED, "guest %s no longer runs on %s", name, node);
		else if (step->kind != STEP_END && rehearsal_figure(is, "started") != rehearsal_figure(was, "started"))
			rehearsal_conclude(step, OUTCOME_FAILED, "guest %s was restarted", name);
	}
	if (step->outcome == OUTCOME_FAILED)
		return;
	if (step->kind == STEP_END)
		rehearsal_conclude(step, OUTCOME_PASSED, "%s; test guests removed; all else runs where it ran",
				   plan->warnings.count ? "in order but for the warnings" : "healthy");
	else if (running)
		rehearsal_conclude(step, OUTCOME_PASSED, "%d running; none was stopped, restarted or moved", running);
	else
		rehearsal_conclude(step, OUTCOME_NOT_TESTED, "no real guest runs");
	step->waived = !running;
}

/* --- all of it ----------------------------------------------------------------------------- */

static int count(const struct rehearsal *plan, enum rehearsal_outcome outcome)
{
	int found = 0;
	for (int i = 0; i < plan->count; i++)
		found += plan->step[i].outcome == outcome;
	return found;
}

/* Measurements and checks change nothing, so they are harmless, unless a test guest has come to harm meanwhile. */
bool rehearsal_goes_on(struct rehearsal *plan, const struct rehearsal_step *step)
{
	const unsigned harmless = 1 << STEP_ARRAY | 1 << STEP_CABLE | 1 << STEP_MIRROR | 1 << STEP_ALARM |
				  1 << STEP_RESTORE | 1 << STEP_NEIGHBOUR;
	struct json_object *f = step->figures;
	if (step->outcome != OUTCOME_FAILED)
		return true;
	for (struct rehearsal_step *s = plan->step; step->kind == STEP_NEIGHBOUR && s < plan->step + plan->count; s++)
		if (s->kind >= STEP_MIGRATE && s->number == step->node && s->outcome == OUTCOME_NOT_REACHED)
			rehearsal_conclude(s, OUTCOME_NOT_TESTED, "its standby may be unable to run its guests");
	const double harm = longest(f, "lost", 0) + longest(f, "twice", 0) + longest(f, "boots", 0);
	return harmless & 1U << step->kind && harm == 0;
}

bool rehearsal_passed(const struct rehearsal *plan)
{
	for (const struct rehearsal_step *s = plan->step; s < plan->step + plan->count; s++)
		if (s->outcome != OUTCOME_PASSED && !(s->outcome == OUTCOME_NOT_TESTED && s->waived))
			return false;
	return true;
}

const char *rehearsal_verdict(const struct rehearsal *plan)
{
	if (count(plan, OUTCOME_FAILED) || count(plan, OUTCOME_NOT_REACHED))
		return "failed";
	return rehearsal_passed(plan) ? "passed" : "incomplete";
}

char *rehearsal_summary(const struct rehearsal *plan)
{
	struct text text = TEXT_NULL;
	for (int i = 0; i < plan->count && !text.length; i++)
		if (plan->step[i].outcome == OUTCOME_FAILED)
			text_add(&text, "at \"%s\"; ", plan->step[i].title);
	text_add(&text, "%d steps as promised", count(plan, OUTCOME_PASSED));
	for (int outcome = OUTCOME_FAILED; outcome >= OUTCOME_NOT_REACHED; outcome--)
		if (outcome != OUTCOME_PASSED && count(plan, outcome))
			text_add(&text, ", %d %s", count(plan, outcome), rehearsal_outcome_word(outcome));
	return text_take(&text);
}
