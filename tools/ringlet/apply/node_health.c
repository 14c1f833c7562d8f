/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How a node is: by its own `ringctl status`. */
#include "node_health.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/json.h"
#include "base/text.h"
#include "plan/ha/health.h"

/* Three numbers, a line each, then the JSON. ringctl ends with 1 if the node is not healthy. */
#define QUESTION                                                                                                       \
	"df --output=avail -m / | tail -n 1; dpkg --audit | wc -l; "                                                   \
	"systemctl is-active " NODE_APT_UNIT " | grep -cx active; ringctl status --json"
#define PATIENCE 300 /* seconds: an emulated node takes its time */

static bool is_true(struct json_object *object, const char *key)
{
	return json_object_get_boolean(json_member(object, key, json_type_boolean));
}

/* Whether a node has complained of the backups, the last time that one was asked. */
static bool backups_are_wrong;

/* Takes the first complaint that is a reason to wait. Bad backups are none: the change may be what mends them. */
static void take_complaint(struct node_health *state, struct json_object *status)
{
	struct json_object *all = json_member(status, "complaints", json_type_array);
	const char *first = NULL;
	backups_are_wrong = false;
	for (size_t i = 0; all && i < json_object_array_length(all); i++) {
		const char *text = json_object_get_string(json_object_array_get_idx(all, i));
		if (text && health_is_about_backups(text))
			backups_are_wrong = true;
		else if (!first)
			first = text;
	}
	state->healthy = is_true(status, "healthy") || (backups_are_wrong && !first);
	state->complaint = xstrdup(first ? first : "");
}

const char *node_health_done(void)
{
	return backups_are_wrong ? "done; the cluster is in order but for its backups; for details: ringctl status"
				 : "done; the cluster is healthy";
}

static void parse(struct node_health *state, const char *text)
{
	int packages = 0, busy = 0, read = 0;
	struct json_object *status = NULL;
	if (sscanf(text, " %u %d %d %n", &state->free_mib, &packages, &busy, &read) == 3)
		status = json_tokener_parse(text + read);
	state->busy = busy > 0;
	state->half_package = packages > 0 && !busy;
	if (json_member(status, "healthy", json_type_boolean))
		take_complaint(state, status);
	else
		state->complaint = xstrdup("'ringctl status' does not say how it is");
	json_object_put(status);
}

void node_health_ask(struct node_health *state, const struct node_ssh *ssh, int node)
{
	struct run r = {.seconds = PATIENCE};
	*state = (struct node_health){0};
	node_ssh_run(ssh, node, QUESTION, &r);
	state->answers = r.status >= 0 && r.status != NODE_SSH_AWAY;
	if (state->answers)
		parse(state, r.output);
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
		node_health_ask(&state, ssh, i + 1);
		if (!state.answers)
			report_error(report, name, "%s", state.complaint);
		else if (!state.healthy && !force)
			report_error(report, name, "is not healthy: %s. Mend that first, or add --force",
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
