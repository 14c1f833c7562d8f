/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How a node is: by its own `ringctl status`. */
#include "node_health.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/argv.h"
#include "base/json.h"
#include "base/text.h"
#include "node_script.h"
#include "plan/ha/health.h"
#include "sys/await.h"

#define PATIENCE 300 /* seconds: an emulated node takes its time */
#define HEALTHY_SECONDS 3600
#define LOOK_SECONDS 2

/* What each node has said during this run of the program. */
static struct heard {
	bool begun;		       /* nodes_ready() has heard it */
	struct argv accepted;	       /* its complaints then, if the work was forced */
	bool lasting, backups, alarms; /* its last answer had one of those, or one about backups or alarms */
	bool certificate, hardware, job;
} heard[NODES_MAX];

static bool is_accepted(const struct heard *node, const char *complaint)
{
	for (size_t i = 0; i < node->accepted.count; i++)
		if (strcmp(node->accepted.word[i], complaint) == 0)
			return true;
	return false;
}

/* Takes the first complaint that is a reason to wait. Backups, alarms and certificate are none: the change
 * may mend them. */
static void take_complaint(struct node_health *state, struct heard *node, struct json_object *status, bool accept)
{
	struct json_object *all = json_member(status, "complaints", json_type_array);
	const char *first = NULL;
	node->lasting = node->backups = node->alarms = node->certificate = node->hardware = node->job = false;
	for (size_t i = 0; all && i < json_object_array_length(all); i++) {
		const char *text = json_object_get_string(json_object_array_get_idx(all, i));
		if (!text)
			continue;
		if (accept)
			argv_add(&node->accepted, "%s", text);
		if (starts_with(text, HEALTH_ALARMS_FAIL))
			node->alarms = true;
		else if (starts_with(text, HEALTH_CERTIFICATE))
			node->certificate = true;
		else if (starts_with(text, HEALTH_HARDWARE))
			node->hardware = true;
		else if (starts_with(text, HEALTH_JOB))
			node->job = true;
		else if (health_allows_work(text))
			node->backups = true;
		else if (is_accepted(node, text))
			node->lasting = true;
		else if (!first)
			first = text;
	}
	state->healthy =
		json_true(status, "healthy") ||
		((node->backups || node->alarms || node->certificate || node->hardware || node->job || node->lasting) &&
		 !first);
	state->complaint = xstrdup(first ? first : "");
}

const char *node_health_done(void)
{
	bool backups = false, alarms = false, certificate = false;
	for (int i = 0; i < NODES_MAX; i++) {
		if (heard[i].lasting)
			return "done; the cluster is still not healthy, as at the start; for details: ringctl status";
		if (heard[i].job)
			return "done; but an earlier job has stopped; to forget it, run on a node: ringlet here "
			       "dismiss";
		if (heard[i].hardware)
			return "done; but hardware of the cluster needs a repair; for details: ringctl status";
		backups = backups || heard[i].backups;
		alarms = alarms || heard[i].alarms;
		certificate = certificate || heard[i].certificate;
	}
	if (certificate && !alarms && !backups)
		return "done; the cluster is in order but for its certificate; for details: ringctl status";
	if (alarms)
		return backups ? "done; the cluster is in order but for backups and alarms; for details: ringctl status"
			       : "done; the cluster is in order but for its alarms; for details: ringctl status";
	return backups ? "done; the cluster is in order but for its backups; for details: ringctl status"
		       : "done; the cluster is healthy";
}

static void parse(struct node_health *state, int node, const char *text, bool accept)
{
	int packages = 0, busy = 0, read = 0;
	struct json_object *status = NULL;
	if (sscanf(text, " %u %d %d %n", &state->free_mib, &packages, &busy, &read) == 3)
		status = json_tokener_parse(text + read);
	state->busy = busy > 0;
	state->half_package = packages > 0 && !busy;
	if (json_member(status, "healthy", json_type_boolean))
		take_complaint(state, &heard[node - 1], status, accept);
	else
		state->complaint = xstrdup("'ringctl status' does not say how it is");
	json_object_put(status);
}

static void ask(struct node_health *state, const struct node_ssh *ssh, int node, bool accept)
{
	struct run r = {.seconds = PATIENCE};
	*state = (struct node_health){0};
	char *line = node_script_line(node_script_probe, "health");
	node_ssh_run(ssh, node, line, &r);
	free(line);
	state->answers = r.status >= 0 && r.status != NODE_SSH_AWAY;
	if (state->answers)
		parse(state, node, r.output, accept);
	else
		state->complaint = node_ssh_why(&r);
	run_free(&r);
}

void node_health_free(struct node_health *state)
{
	free(state->complaint);
	*state = (struct node_health){0};
}

int nodes_ready(const struct node_ssh *ssh, unsigned need_mib, bool force, struct report *report)
{
	size_t before = report->errors;
	for (int i = 0; i < ssh->cluster->n; i++) {
		const char *name = ssh->cluster->node[i].name;
		struct node_health state;
		ask(&state, ssh, i + 1, force && !heard[i].begun);
		heard[i].begun = true;
		if (!state.answers)
			report_error(report, name, "%s", state.complaint);
		else if (!state.healthy && !force)
			report_error(report, name, "is not healthy: %s. Repair that first, or add --force",
				     state.complaint);
		if (state.answers && state.free_mib < need_mib)
			report_error(report, name, "has only %u MiB free on its system's disks; needed are %u MiB",
				     state.free_mib, need_mib);
		if (state.busy)
			report_error(report, name, "still installs packages; wait until that is done");
		if (state.half_package)
			report_error(report, name,
				     "the installation of a package was cut off there; run: dpkg --configure -a");
		node_health_free(&state);
	}
	return report->errors == before ? 0 : 1;
}

/* The first of these nodes that is not healthy, with its complaint for the caller to free; 0: all are. */
static int find_ill(const struct node_ssh *ssh, int first, int last, char **complaint)
{
	for (int node = first; node <= last; node++) {
		struct node_health state;
		ask(&state, ssh, node, false);
		if (!state.healthy) {
			*complaint = state.complaint;
			return node;
		}
		node_health_free(&state);
	}
	return 0;
}

/* Of "r1 is syncing to node3 (43 %, 2 h 5 min left)"; -1: it has none. */
static int percent_of(const char *complaint)
{
	const char *at = complaint && strstr(complaint, " %") ? strrchr(complaint, '(') : NULL;
	return at ? atoi(at + 1) : -1;
}

int nodes_await(const struct node_ssh *ssh, int node, struct report *report)
{
	struct await wait = await_begin(HEALTHY_SECONDS, LOOK_SECONDS);
	char *last = NULL, *complaint;
	int ill;
	while ((ill = find_ill(ssh, node ? node : 1, node ? node : ssh->cluster->n, &complaint))) {
		if (!await_cancelled && (!last || strncmp(last, complaint, strcspn(complaint, "%")) != 0)) {
			printf("%s: waiting: %s\n", ssh->cluster->node[ill - 1].name, complaint);
			fflush(stdout);
		}
		if (percent_of(complaint) > percent_of(last)) /* a resync of terabytes takes longer than any limit */
			wait = await_begin(HEALTHY_SECONDS, LOOK_SECONDS);
		free(last);
		last = complaint;
		if (!await_more(&wait))
			break;
	}
	if (ill && await_cancelled)
		report_error(report, ssh->cluster->node[ill - 1].name, "interrupted");
	else if (ill)
		report_error(report, ssh->cluster->node[ill - 1].name, "is not healthy: %s", last);
	free(last);
	return ill ? -1 : 0;
}
