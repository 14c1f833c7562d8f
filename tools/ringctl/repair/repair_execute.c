/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Carries out the steps of a way. */
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "plan/failover/fence_peer.h"
#include "repair_parts.h"
#include "ringctl/audit.h"
#include "ringctl/node_run.h"
#include "sys/os/await.h"
#include "sys/pacemaker/pacemaker.h"
#include "sys/pacemaker/probe_cluster.h"

/* Seconds. */
#define PATIENCE 600 /* without any progress */
#define PAUSE 3

struct job {
	const struct repair *repair;
	const char *volume, *node; /* that of the step */
	int side;
	struct report *report;
};

/* seconds: without any output. */
static int on_node(const struct job *job, int side, const char *verb, unsigned seconds)
{
	struct run r = {.argv = RUN_ARGV("ringctl", "replica", verb, job->volume),
			.seconds = seconds,
			.from_output = true,
			.heard = run_print,
			.unkept = true};
	const int result = node_run_patiently(job->repair->self, job->repair->node[side], &r);
	if (result < 0)
		report_error(job->report, job->repair->facts.replica[side].node, "%s", r.reason);
	run_free(&r);
	return result;
}

/* node NULL: anywhere. Guests may take long to shut down, and Pacemaker limits each of its actions itself. */
static int await_stop(const struct job *job, const char *resource, const char *node)
{
	struct await wait = await_begin(PATIENCE, PAUSE);
	bool runs, blocked = false;
	do {
		struct ha_state state;
		ha_state_read(&state);
		runs = !state.known;
		for (const struct ha_resource *r = state.resource; r && r < state.resource + state.resources; r++) {
			if (node && strcmp(r->node, node) != 0)
				continue;
			if (*r->pending)
				wait = await_begin(PATIENCE, PAUSE);
			if (strcmp(r->id, resource) == 0) {
				runs |= r->active || *r->pending;
				blocked |= r->blocked;
			}
		}
		ha_state_free(&state);
	} while (runs && !blocked && await_more(&wait));
	return runs ? report_error(job->report, job->volume, "Pacemaker has not stopped %s", resource) : 0;
}

static int hold(const struct job *job, const char *format)
{
	char *id = xasprintf(format, job->volume, job->node);
	char *xml = xasprintf("<rsc_location id=\"%s\" rsc=\"" HA_CLONE "\" node=\"%s\" score=\"-INFINITY\"/>", id,
			      job->volume, job->node);
	int result = ha_cib_put("constraints", xml, job->report);
	if (result == 0)
		result = await_stop(job, ha_name(HA_DRBD, job->volume).s, job->node);
	free(xml);
	free(id);
	return result < 0 ? -1 : on_node(job, job->side, "stop", RUN_ENDLESS);
}

static int lift(const struct job *job, const char *format, int side)
{
	char *id = xasprintf(format, job->volume, job->repair->facts.replica[side].node);
	const int result = ha_cib_remove("constraints", "rsc_location", id, job->report);
	free(id);
	return result;
}

/* Looks until the test holds. seconds: without progress; 0 for a single look. */
static bool await_facts(const struct job *job, bool (*test)(const struct job *, const struct repair_facts *),
			unsigned seconds)
{
	struct repair now = *job->repair;
	struct await wait = await_begin(seconds, PAUSE);
	struct repair_watch watch = {0};
	bool holds;
	now.facts.guest = NULL;
	do {
		repair_probe(&now, false);
		holds = test(job, &now.facts);
		if (seconds && repair_advances(&watch, &now.facts))
			wait = await_begin(seconds, PAUSE);
	} while (!holds && await_more(&wait));
	free(now.facts.guest);
	return holds;
}

static bool is_unchanged(const struct job *job, const struct repair_facts *now)
{
	return !now->obstacle && repair_is_unchanged(&job->repair->facts, now);
}

static bool is_promoted(const struct job *job, const struct repair_facts *now)
{
	return now->replica[job->side].drbd.role == ROLE_PRIMARY;
}

/* Replicas that conflict are connected for a moment too, but then do not know each other's disk. */
static bool is_mirrored(const struct job *job, const struct repair_facts *now)
{
	const struct drbd_state *d = &now->replica[0].drbd;
	(void)job;
	return d->connection >= DRBD_CONNECTED && d->disk >= DISK_INCONSISTENT && d->peer_disk >= DISK_INCONSISTENT &&
	       d->connection != DRBD_WF_BITMAP_S && d->connection != DRBD_WF_BITMAP_T &&
	       d->connection != DRBD_WF_SYNC_UUID;
}

static bool is_used(const struct job *job, const struct repair_facts *now)
{
	(void)job;
	return now->replica[0].mounted || now->replica[1].mounted;
}

static int await_start(const struct job *job, bool (*test)(const struct job *, const struct repair_facts *))
{
	return await_facts(job, test, PATIENCE)
		       ? 0
		       : report_error(job->report, job->volume, "has made no progress for %d minutes", PATIENCE / 60);
}

/* Without fencing, the node that may not use it learns so first, or both might. */
static int claim(const struct job *job)
{
	const struct repair_facts *f = &job->repair->facts;
	if (!f->fenced) {
		const struct ha_name allow = ha_name(HA_ATTR_ALLOW, job->volume);
		if (ha_node_attribute(f->replica[!job->side].node, allow.s, job->side ? "0" : NULL, job->report) < 0)
			return -1;
		return ha_node_attribute(job->node, allow.s, job->side ? "1" : NULL, job->report);
	}
	struct health_facts health = self_facts(job->repair->self);
	probe_corosync(job->repair->self->root, &health);
	char *xml = fence_peer_constraint(job->volume, job->node);
	const int result =
		ha_cib_put("constraints", xml, job->report) < 0 ? -1 : ha_cib_outrank(health.ring, job->report);
	free(xml);
	return result;
}

static int unmount(const struct job *job)
{
	const struct ha_name fs = ha_name(HA_FS, job->volume);
	return ha_meta(fs.s, "target-role", "Stopped", job->report) < 0 ? -1 : await_stop(job, fs.s, NULL);
}

static bool has_failed(const struct ha_state *state, const char *resource)
{
	for (size_t i = 0; i < state->failed_actions; i++)
		if (strcmp(state->failure[i].id, resource) == 0)
			return true;
	return false;
}

/* Old failures would keep the volume or its guests down for minutes. Those of others may still be needed. */
static int retry(const struct job *job)
{
	const struct repair_facts *f = &job->repair->facts;
	struct ha_state state;
	if (ha_cleanup(ha_name(HA_CLONE, job->volume).s, job->report) < 0 ||
	    ha_cleanup(ha_name(HA_FS, job->volume).s, job->report) < 0)
		return -1;
	int result = 0;
	ha_state_read(&state);
	for (size_t i = 0; i < f->guests && result == 0; i++) {
		const struct ha_name guest = ha_name(HA_GUEST, f->guest[i].name);
		result = has_failed(&state, guest.s) ? ha_cleanup(guest.s, job->report) : 0;
	}
	ha_state_free(&state);
	return result;
}

static int release(const struct job *job)
{
	for (int side = 0; side < 2; side++)
		if (job->repair->facts.replica[side].answers && on_node(job, side, "ready", RUN_ENDLESS) < 0)
			return -1;
	if (retry(job) < 0 || lift(job, HA_HOLD, 0) < 0 || lift(job, HA_HOLD, 1) < 0)
		return -1;
	return ha_meta(ha_name(HA_FS, job->volume).s, "target-role", NULL, job->report);
}

static int take(const struct job *job, enum repair_verb verb)
{
	switch (verb) {
	case REPAIR_HOLD:
		return hold(job, HA_HOLD);
	case REPAIR_SET_ASIDE:
		return hold(job, HA_ASIDE);
	case REPAIR_VERIFY:
		return await_facts(job, is_unchanged, 0)
			       ? 0
			       : report_error(job->report, job->volume,
					      "has changed since it was shown; nothing was discarded");
	case REPAIR_CLAIM:
		return claim(job);
	case REPAIR_UNMOUNT:
		return unmount(job);
	case REPAIR_PROMOTE:
		return lift(job, HA_HOLD, job->side) < 0 || retry(job) < 0 ? -1 : await_start(job, is_promoted);
	case REPAIR_TAKE_BACK:
		return lift(job, HA_ASIDE, job->side);
	case REPAIR_RELEASE:
		return release(job);
	case REPAIR_RETRY:
		return retry(job);
	case REPAIR_AWAIT_MIRROR:
		return await_start(job, is_mirrored);
	case REPAIR_AWAIT_USE:
		return await_start(job, is_used);
	case REPAIR_BLOCKS:
		return on_node(job, job->repair->facts.replica[1].mounted,
			       job->repair->facts.replica[job->side].mounted ? "own-blocks" : "peer-blocks",
			       RUN_ENDLESS);
	default:
		return on_node(job, job->side, repair_verb_name(verb),
			       verb == REPAIR_INITIALISE ? PATIENCE : RUN_ENDLESS);
	}
}

int repair_execute(const struct repair *repair, const struct repair_way *way, struct report *report)
{
	for (size_t i = 0; i < way->steps; i++) {
		const struct repair_step step = way->step[i];
		const struct job job = {repair, repair->volume->name, repair->facts.replica[step.side].node, step.side,
					report};
		char *text = repair_step_text(step, &repair->facts);
		printf("%zu/%zu %s\n", i + 1, way->steps, text);
		fflush(stdout);
		audit_step("%s", text);
		free(text);
		if (take(&job, step.verb) < 0)
			return -1;
	}
	return 0;
}
