/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The acts that reach beyond this node: Pacemaker, and the other nodes. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "acts.h"
#include "base/read_file.h"
#include "base/text.h"
#include "ringctl/node_run.h"
#include "sys/os/await.h"
#include "sys/os/child.h"
#include "sys/os/publish.h"
#include "sys/pacemaker/pacemaker.h"

#define PACEMAKER_SECONDS 900
#define QUERY_SECONDS 300

/* --- Pacemaker --------------------------------------------------------------------------------------- */

/* *found: NULL if nothing fits; else for the caller to free. */
static int query(const char *xpath, char **found, struct report *report)
{
	return ha_cib_find(xpath, found, QUERY_SECONDS) < 0 ? report_error(report, NULL, "Pacemaker does not answer")
							    : 0;
}

/* Pacemaker 3 accepts changes without quorum, and they might win over the majority's. */
int act_cib(struct json_object *act, struct report *report)
{
	const char *merge = json_string(act, "merge");
	if (!ha_quorate())
		return report_error(report, NULL, "the cluster has lost its majority");
	if (*merge && ha_cib_modify(merge, ACT_SECONDS, report) < 0)
		return -1;
	char *ids = xstrdup(json_string(act, "remove")), *save = NULL;
	int result = 0;
	for (char *id = strtok_r(ids, "\n", &save); id && result == 0; id = strtok_r(NULL, "\n", &save)) {
		char *xpath = xasprintf("//*[@id='%s']", id), *found;
		result = query(xpath, &found, report);
		if (found)
			result = ha_cib_delete(xpath, ACT_SECONDS, report);
		free(found);
		free(xpath);
	}
	free(ids);
	return result;
}

/* A node that is on its way in holds up Pacemaker, also if nobody waits for it. */
static bool have_joined(struct json_object *act)
{
	struct json_object *names = json_member(act, "names", json_type_array);
	char *xml = ha_nodes_xml(QUERY_SECONDS);
	bool joined = xml && !strstr(xml, "pending=\"true\"");
	for (size_t i = 0; joined && i < json_object_array_length(names); i++) {
		char *online = xasprintf("<node name=\"%s\" id=\"%zu\" online=\"true\"",
					 json_object_get_string(json_object_array_get_idx(names, i)), i + 1);
		joined = strstr(xml, online);
		free(online);
	}
	free(xml);
	return joined;
}

static bool rests(struct json_object *act)
{
	(void)act;
	return ha_is_idle(QUERY_SECONDS);
}

static int await_that(bool (*is_so)(struct json_object *act), struct json_object *act, const char *failure,
		      struct report *report)
{
	struct await wait = await_begin(PACEMAKER_SECONDS, 2);
	while (!is_so(act))
		if (!await_more(&wait))
			return report_error(report, NULL, "%s", failure);
	return 0;
}

int act_join(struct json_object *act, struct report *report)
{
	return await_that(have_joined, act, "not all nodes have joined Pacemaker again", report);
}

int act_rest(struct json_object *act, struct report *report)
{
	return await_that(rests, act, "Pacemaker does not come to rest", report);
}

/* What an earlier try has noted stays: Pacemaker may have forgotten it since. */
int act_remember(struct json_object *act, struct report *report)
{
	static const char key[] = " name=\"";
	const char *node = json_string(act, "name");
	char *xpath = xasprintf("//node_state[@uname='%s']//nvpair[@value='1']", node), *found;
	char *before = read_file("." APPLY_STARTED, NULL, 1 << 20);
	struct text text = TEXT_NULL;
	text_add(&text, "%s", before ? before : "");
	int result = query(xpath, &found, report);
	for (const char *at = found; at && (at = strstr(at, key));)
		if (starts_with(at += strlen(key), "ringlet-run-"))
			text_add(&text, "%s %.*s\n", node, (int)strcspn(at, "\""), at);
	if (result == 0)
		result = publish("." APPLY_STARTED, text.s, text.length, 0644, report);
	text_free(&text);
	free(before);
	free(found);
	free(xpath);
	return result;
}

int act_recall(struct json_object *act, struct report *report)
{
	char *text = read_file("." APPLY_STARTED, NULL, 1 << 20), *rest = text;
	int result = text ? 0 : report_error(report, APPLY_STARTED, "cannot be read: %s", strerror(errno));
	(void)act;
	for (char *name; result == 0 && (name = strsep(&rest, "\n"));) {
		const char *node = strsep(&name, " ");
		if (name)
			result = ha_attrd_set(node, name, "1", ACT_SECONDS, report);
	}
	free(text);
	return result;
}

/* --- other nodes ------------------------------------------------------------------------------------- */

struct outcome {
	bool done;
	char why[512];
};

static void send_to(struct json_object *node, struct outcome *outcome)
{
	const char *manifest = json_object_to_json_string(json_member(node, "manifest", json_type_object));
	struct run r = {.argv = RUN_ARGV(json_string(node, "program"), "apply"),
			.input = manifest,
			.input_length = strlen(manifest),
			.seconds = ACT_SECONDS};
	outcome->done = node_run_by(json_string(node, "name"), 60, "/run/ringlet/turn-%h", &r) == 0;
	struct json_object *answer = json_tokener_parse(r.output);
	const char *error = json_string(answer, "error");
	if (!outcome->done)
		text_fit(outcome->why, sizeof outcome->why, "%s", *error ? error : r.reason);
	json_object_put(answer);
	run_free(&r);
}

/* A process for each node. All are awaited, also if one fails. */
static void send_at_once(struct json_object *nodes, struct outcome *outcomes)
{
	pid_t child[NODES_MAX];
	size_t count = json_object_array_length(nodes);
	for (size_t i = 0; i < count; i++) {
		strcpy(outcomes[i].why, "the process that speaks to it has died");
		if ((child[i] = child_start(CHILD_OUTLIVES)) == 0) {
			send_to(json_object_array_get_idx(nodes, i), &outcomes[i]);
			_exit(0);
		}
	}
	for (size_t i = 0; i < count; i++)
		child_wait(child[i]);
}

int act_on(struct json_object *act, struct report *report)
{
	struct json_object *nodes = json_member(act, "nodes", json_type_array);
	bool at_once = json_true(act, "at_once");
	size_t size = NODES_MAX * sizeof(struct outcome);
	struct outcome *outcomes = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	int result = 0;
	if (outcomes == MAP_FAILED)
		return report_error(report, NULL, "%s", strerror(errno));
	if (at_once)
		send_at_once(nodes, outcomes);
	for (size_t i = 0; i < json_object_array_length(nodes) && result == 0; i++) {
		struct json_object *node = json_object_array_get_idx(nodes, i);
		if (!at_once)
			send_to(node, &outcomes[i]);
		if (!outcomes[i].done)
			result = report_error(report, NULL, "on %s: %s", json_string(node, "name"), outcomes[i].why);
	}
	munmap(outcomes, size);
	return result;
}
