/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "rehearse.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/argv.h"
#include "ringlet/apply/node_health.h"
#include "ringlet/commands.h"
#include "sys/os/await.h"
#include "sys/os/child.h"

/* Seconds. A node limits its steps itself, by its own clock, and a restore may take hours. */
#define STEP_SECONDS (72 * 3600)
#define ASK_SECONDS 600
#define UNDO_SECONDS 1800
#define SPARE_SECONDS 600
#define RENEW_SECONDS 20

/* --- asking nodes -------------------------------------------------------------------------- */

static char *why_failed(const struct run *run)
{
	struct text text = TEXT_NULL;
	if (!node_ssh_answered(run))
		return node_ssh_error(run);
	if (run->status == EXIT_USAGE)
		return xstrdup("its release of Ringlet cannot do this; first run: ringlet apply");
	for (char *rest = run->errors, *line; (line = strsep(&rest, "\n"));)
		if (*line)
			text_add(&text, "%s%s", text.length ? "; " : "", line);
	return text.length ? text_take(&text) : xstrdup(run->reason ? run->reason : "its answer is not understood");
}

/*
 * The object that the command prints, with "error" if it has failed. An unhealthy status is no failure. Before the
 * object, the command may say what it waits for.
 */
static struct json_object *ask(const struct rehearse *r, int node, const char *const *argv, struct run run)
{
	struct text heard = TEXT_NULL;
	run.heard = await_relay;
	run.user = &heard;
	int result = node_ssh_run(r->ssh, node, argv, &run);
	text_free(&heard);
	const char *object = run.output;
	while (starts_with(object, AWAIT_LINE) && strchr(object, '\n'))
		object = strchr(object, '\n') + 1;
	struct json_object *answer = json_tokener_parse(object);
	if (!json_object_is_type(answer, json_type_object)) {
		json_object_put(answer);
		answer = json_object_new_object();
		result = -1;
	}
	if (result < 0 && !json_member(answer, "healthy", json_type_boolean)) {
		char *why = why_failed(&run), *error = xasprintf("%s: %s", node_ssh_name(r->ssh, node), why);
		json_put_string(answer, "error", error);
		free(error);
		free(why);
	}
	run_free(&run);
	return answer;
}

/* answer: NULL, or where the caller gets it. 0; -1 with a report. */
static int learn(struct json_object **answer, const struct rehearse *r, int node, const char *const *argv,
		 struct report *report)
{
	struct json_object *said = ask(r, node, argv, (struct run){.seconds = ASK_SECONDS});
	int result = *json_string(said, "error") ? report_error(report, NULL, "%s", json_string(said, "error")) : 0;
	if (answer)
		*answer = said;
	else
		json_object_put(said);
	return result;
}

/* A node lists its own guests for certain, and those of others only if they answer it. */
static int list_guests(struct json_object **guests, const struct rehearse *r, int node, struct report *report)
{
	return learn(guests, r, node, RUN_ARGV("ringctl", "guest", "list", "--json"), report);
}

static int learn_status(struct rehearsal_facts *facts, const struct rehearse *r, struct report *report)
{
	for (int i = 0; i < facts->nodes; i++)
		if (learn(&facts->status[i], r, i + 1, RUN_ARGV("ringctl", "status", "--json"), report) < 0)
			return -1;
	return 0;
}

static void facts_free(struct rehearsal_facts *facts)
{
	for (int i = 0; i < NODES_MAX; i++) {
		json_object_put(facts->machine[i]);
		json_object_put(facts->status[i]);
	}
	json_object_put(facts->guests);
	json_object_put(facts->backups);
}

static bool has_backups(struct json_object *status)
{
	struct json_object *guest;
	for (size_t i = 0; (guest = json_item(status, "guests", i)); i++)
		if (rehearsal_figure(guest, "stored") > 0)
			return true;
	return false;
}

int rehearse_probe(struct rehearse *r, struct report *report)
{
	struct rehearsal_facts *facts = &r->facts;
	facts->cluster = r->ssh->cluster;
	facts->nodes = r->ssh->alone ? 1 : facts->cluster->n;
	for (int i = 0; i < facts->nodes; i++)
		if (learn(&facts->machine[i], r, i + 1, RUN_ARGV("ringctl", "rehearsal", "look"), report) < 0)
			return -1;
	if (learn_status(facts, r, report) < 0)
		return -1;
	if (facts->cluster->profile->backup_to && has_backups(facts->status[0])) /* a failure is that step's */
		learn(&facts->backups, r, 1, RUN_ARGV("ringctl", "backup", "list", "--json"), NULL);
	return list_guests(&facts->guests, r, 1, report);
}

void rehearse_free(struct rehearse *r)
{
	facts_free(&r->facts);
	rehearsal_free(&r->plan);
	text_free(&r->image);
}

/* --- the lease ----------------------------------------------------------------------------- */

/* A process for each node, so that one that has crashed holds up no other. It dies with this one, however that ends. */
static pid_t start_renewing(const struct rehearse *r, int node)
{
	pid_t pid = child_start(SIGKILL);
	if (pid != 0)
		return pid;
	while (!sleep(RENEW_SECONDS) && !await_cancelled)
		node_ssh_try(r->ssh, node, RUN_ARGV("touch", "-c", REHEARSAL_LEASE), 3 * RENEW_SECONDS);
	_exit(0);
}

/* Of the first so many nodes. One may have to wait for its neighbour. A node that does not answer does it by itself. */
static int undo(const struct rehearse *r, int nodes, struct report *report)
{
	struct await wait = await_begin(UNDO_SECONDS, 5);
	unsigned open = (1U << nodes) - 1;
	do {
		for (int node = 1; node <= nodes; node++) {
			struct json_object *answer = NULL;
			if (open & 1U << (node - 1) &&
			    (learn(&answer, r, node, RUN_ARGV("ringctl", "rehearsal", "end"), report) < 0 ||
			     json_true(answer, "undone")))
				open &= ~(1U << (node - 1));
			json_object_put(answer);
		}
	} while (open && await_more(&wait));
	if (open)
		report_error(
			report, node_ssh_name(r->ssh, __builtin_ffs((int)open)),
			"has not undone everything yet, and goes on trying; see there: journalctl -u ringlet-care");
	return report->errors ? -1 : 0;
}

/* --- steps --------------------------------------------------------------------------------- */

static int place_guests(const struct rehearse *r, struct report *report)
{
	const struct run run = {.input = r->image.s, .input_length = r->image.length, .seconds = STEP_SECONDS};
	for (int node = 1; node <= r->facts.nodes && !report->errors; node++) {
		struct json_object *answer = ask(r, node, RUN_ARGV("ringctl", "rehearsal", "place"), run);
		if (*json_string(answer, "error"))
			report_error(report, NULL, "%s", json_string(answer, "error"));
		json_object_put(answer);
	}
	return report->errors ? -1 : 0;
}

/*
 * Returns what speaks against the step now, to be freed; NULL: nothing, or the report says who does not answer. Minutes
 * have passed since the plan, in which a disk may have failed, or somebody may have started a guest.
 */
static char *objection(struct rehearse *r, const struct rehearsal_step *step, struct report *report)
{
	struct rehearsal_facts now = {.cluster = r->facts.cluster, .nodes = r->facts.nodes};
	const bool known = learn_status(&now, r, report) == 0;
	char *why = NULL;
	for (int i = 0; known && !why && i < now.nodes; i++) {
		char *blocker = rehearsal_blocker(now.status[i], r->facts.status[i]);
		why = blocker ? xasprintf("%s has a new fault: %s", node_ssh_name(r->ssh, i + 1), blocker) : NULL;
		free(blocker);
	}
	if (known && !why && step->kind == STEP_CRASH && list_guests(&now.guests, r, step->number, report) == 0)
		why = rehearsal_crash_refused(&now, &r->scope, step->number);
	if (!why && step->kind == STEP_END)
		rehearsal_add_warnings(&r->plan, &now);
	facts_free(&now);
	return why;
}

/* A node that has just come back is healthy before its quorum device votes, or its neighbour's IPMI is watched. */
static int await_no_objection(struct rehearse *r, const struct rehearsal_step *step, struct report *report)
{
	struct await wait = await_begin(SPARE_SECONDS, 10);
	char *why = objection(r, step, report);
	if (why)
		printf(AWAIT_LINE "%s\n", why);
	fflush(stdout);
	while (why && await_more(&wait)) {
		free(why);
		why = objection(r, step, report);
	}
	if (why)
		report_error(report, step->kind == STEP_END ? NULL : "not begun", "%s", why);
	free(why);
	return report->errors ? -1 : 0;
}

static void compare_guests(const struct rehearse *r, struct rehearsal_step *step, struct report *report)
{
	struct json_object *now;
	if (list_guests(&now, r, 1, report) == 0)
		rehearsal_compare_guests(&r->plan, step, r->facts.guests, now);
	json_object_put(now);
}

static void run_on_node(struct rehearse *r, struct rehearsal_step *step)
{
	struct argv argv = ARGV_NULL;
	argv_extend(&argv, RUN_ARGV("ringctl", "rehearsal", rehearsal_kind_word(step->kind)));
	if (step->number)
		argv_add(&argv, "%d", step->number);
	if (step->kind == STEP_RESTORE)
		argv_pair(&argv, step->guest, "%llu", (unsigned long long)step->bytes);
	rehearsal_evaluate(&r->plan, step,
			   ask(r, step->node, (const char *const *)argv.word, (struct run){.seconds = STEP_SECONDS}));
	argv_free(&argv);
	if (step->kind == STEP_CRASH)
		node_ssh_disconnect(r->ssh, step->number);
}

static void run_step(struct rehearse *r, struct rehearsal_step *step)
{
	struct report report = REPORT_NULL;
	printf("%s ...\n", step->title);
	fflush(stdout);
	if (step->kind == STEP_END) {
		if (undo(r, r->facts.nodes, &report) == 0 &&
		    nodes_await(r->ssh, r->ssh->alone ? 1 : NODES_ALL, &report) == 0 &&
		    await_no_objection(r, step, &report) == 0)
			compare_guests(r, step, &report);
	} else if (step->kind == STEP_UNNOTICED) {
		compare_guests(r, step, &report);
	} else if (step->kind == STEP_CABLE_DOWN || step->kind >= STEP_MIGRATE) {
		if (await_no_objection(r, step, &report) == 0)
			run_on_node(r, step);
		if (step->outcome == OUTCOME_PASSED)
			nodes_await(r->ssh, NODES_ALL, &report);
	} else if (step->kind != STEP_GUESTS || place_guests(r, &report) == 0) {
		run_on_node(r, step);
	}
	char *error = report_first_error(&report);
	if (error)
		rehearsal_conclude(step, OUTCOME_FAILED, "%s", error);
	free(error);
	printf("  %s: %s\n", rehearsal_outcome_word(step->outcome), step->text);
	fflush(stdout);
	report_free(&report);
}

/* After ^C the cluster is tidied up from here. A second one leaves that to the nodes. */
static void run_steps(struct rehearse *r)
{
	struct rehearsal_step *step = r->plan.step, *last = step + r->plan.count - 1;
	for (; step < last; step++) {
		if (step->outcome == OUTCOME_NOT_REACHED)
			run_step(r, step);
		if (await_cancelled || !rehearsal_goes_on(&r->plan, step))
			break;
	}
	bool interrupted = await_cancelled;
	await_cancelled = 0;
	run_step(r, last);
	const char *outcome = rehearsal_verdict(&r->plan);
	char *summary = rehearsal_summary(&r->plan);
	for (int node = 1; node <= r->facts.nodes && !interrupted; node++) /* one that is not told says "interrupted" */
		learn(NULL, r, node, RUN_ARGV("ringctl", "rehearsal", "note", outcome, summary), NULL);
	free(summary);
}

int rehearse_execute(struct rehearse *r, struct report *report)
{
	pid_t renewing[NODES_MAX];
	int begun = 0, n = r->facts.nodes;
	for (; begun < n && learn(NULL, r, begun + 1, RUN_ARGV("ringctl", "rehearsal", "begin"), report) == 0; begun++)
		renewing[begun] = start_renewing(r, begun + 1);
	if (begun == n)
		run_steps(r);
	else
		undo(r, begun, report);
	for (int i = 0; i < begun; i++)
		child_stop(renewing[i], SIGKILL);
	return begun < n;
}
