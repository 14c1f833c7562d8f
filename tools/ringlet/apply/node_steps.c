/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "node_steps.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/argv.h"
#include "base/json.h"
#include "sys/os/await.h"

#define RESTART_SECONDS 3600 /* a server's firmware takes its time */
#define POLL_SECONDS 2

#define BEGIN_CHANGE RUN_ARGV("install", "-D", "-m", "644", "/dev/null", NODE_CHANGING)
#define END_CHANGE RUN_ARGV("rm", "-f", NODE_CHANGING)

void node_print(const struct rollout *rollout, int node, const char *what)
{
	printf("%s: %s\n", node_ssh_name(rollout->ssh, node), what);
	fflush(stdout);
}

/* --- commands ------------------------------------------------------------------------------------- */

/* The script comes on standard input, where systemd does not look for variables. */
int node_apt(const struct rollout *rollout, int node, const char *const *words, struct report *report)
{
	struct argv argv = ARGV_NULL;
	argv_extend(&argv, RUN_ARGV(NODE_SSH_AS_UNIT(NODE_APT_UNIT), "sh", "-s", "--"));
	argv_extend(&argv, words);
	const struct text script = {.s = (char *)node_script_apt, .length = strlen(node_script_apt)};
	char *said;
	int result = node_ssh_output(rollout->ssh, node, (const char *const *)argv.word, &script, &said, report);
	if (result < 0 && *said)
		report_add(report, SEVERITY_NOTE, node_ssh_name(rollout->ssh, node), "apt's last lines:\n%.*s",
			   (int)strlen(said) - 1, said);
	free(said);
	argv_free(&argv);
	return result;
}

/* The id of the node's present start; NULL: it does not answer. For the caller to free. */
static char *boot_id(const struct rollout *rollout, int node)
{
	struct run r = {.seconds = 150};
	int result = node_ssh_run(rollout->ssh, node, RUN_ARGV("cat", "/proc/sys/kernel/random/boot_id"), &r);
	char *id = result == 0 ? xstrdup(r.output) : NULL;
	run_free(&r);
	return id;
}

/* --- steps ------------------------------------------------------------------------------------------ */

int node_undrain(const struct rollout *rollout, int node, struct report *report)
{
	return node_ssh_checked(rollout->ssh, node, RUN_ARGV("ringctl", "undrain"), report);
}

/* Prints the steps of a move that have failed, and what guests have suffered. */
static void print_events(const struct rollout *rollout, int node, char *lines)
{
	for (char *line; (line = strsep(&lines, "\n"));) {
		struct json_object *event = json_tokener_parse(line);
		if (json_true(event, "disrupted"))
			node_print(rollout, node, json_string(event, "text"));
		else if (strcmp(json_string(event, "state"), "failed") == 0)
			printf("%s: %.1f s  %s: FAILED: %s\n", node_ssh_name(rollout->ssh, node),
			       json_object_get_double(json_object_object_get(event, "seconds")),
			       json_string(event, "text"), json_string(event, "why"));
		json_object_put(event);
	}
	fflush(stdout);
}

/* Runs `ringctl drain` or `home`, and passes on its notes, such as which guests could not migrate. */
static int move(const struct rollout *rollout, int node, const char *const *command, struct report *report)
{
	struct argv argv = ARGV_NULL;
	struct run r = {.seconds = NODE_SSH_LONGEST, .from_output = true};
	argv_extend(&argv, command);
	if (rollout->keep_running || rollout->shut_down)
		argv_add(&argv, rollout->keep_running ? "--keep-running" : "--shut-down");
	int result = node_ssh_run(rollout->ssh, node, (const char *const *)argv.word, &r);
	/* A move that has begun says in its last event how or where it ended. Else the last of its errors does. */
	const char *newline = *r.output ? memrchr(r.output, '\n', strlen(r.output) - 1) : NULL;
	struct json_object *last = json_tokener_parse(newline ? newline : r.output);
	const bool ended = node_ssh_answered(&r) && *json_string(last, "text");
	char *why = result < 0 && !ended ? node_ssh_error(&r) : NULL, *save = NULL;
	if (result < 0)
		report_error(report, node_ssh_name(rollout->ssh, node), "%s", why ? why : json_string(last, "text"));
	for (char *line = strtok_r(r.errors, "\n", &save), *next; line; line = next)
		if ((next = strtok_r(NULL, "\n", &save)) || !why)
			node_print(rollout, node, line);
	print_events(rollout, node, r.output);
	json_object_put(last);
	run_free(&r);
	argv_free(&argv);
	free(why);
	return result;
}

int node_drain(const struct rollout *rollout, int node, struct report *report)
{
	if (rollout->ssh->alone)
		return node_ssh_checked(rollout->ssh, node, BEGIN_CHANGE, report);
	if (nodes_await(rollout->ssh, NODES_ALL, report) < 0)
		return -1;
	if (node_ssh_self() && strcmp(node_ssh_self(), node_ssh_name(rollout->ssh, node)) == 0) {
		node_print(rollout, node, "has to restart, so another node must go on");
		return NODE_OWN_TURN;
	}
	node_print(rollout, node, "its volumes move away");
	if (node_ssh_checked(rollout->ssh, node, BEGIN_CHANGE, report) < 0)
		return -1;
	return move(rollout, node, RUN_ARGV("ringctl", "drain", "--json"), report);
}

static int restart(const struct rollout *rollout, int node, struct report *report)
{
	char *before = boot_id(rollout, node);
	if (!before)
		return report_error(report, node_ssh_name(rollout->ssh, node), "does not answer any more");
	node_print(rollout, node, "restarts");
	int result = node_ssh_checked(rollout->ssh, node, RUN_ARGV("ringctl", "drain", "--reboot"), report);
	struct await wait = await_begin(RESTART_SECONDS, POLL_SECONDS);
	bool back = false;
	while (result == 0 && !back && await_more(&wait)) {
		char *now = boot_id(rollout, node);
		back = now && strcmp(now, before) != 0;
		free(now);
	}
	if (result == 0 && !back)
		result = report_error(report, node_ssh_name(rollout->ssh, node), "has not come back from its restart");
	free(before);
	return result;
}

/*
 * A kernel that has passed its trial is started once more, by the firmware. So no node serves guests after a kexec, and
 * a fault of the boot files shows on one node, not on all after the next power cut.
 */
int node_restart(const struct rollout *rollout, int node, struct report *report)
{
	struct node_kernel kernel = {0};
	int result = 0;
	if (rollout->ssh->alone)
		return 0; /* see restart_last() */
	for (int round = 0; result == 0 && round <= kernel.by_trial && round < 2; round++)
		if (restart(rollout, node, report) < 0 || node_kernel_await(&kernel, rollout->ssh, node, report) < 0 ||
		    nodes_await(rollout->ssh, node, report) < 0)
			result = -1;
	return result;
}

/* No other node could finish a job, so a node that is alone restarts only after its end. */
static int restart_last(const struct rollout *rollout, int node, struct report *report)
{
	node_print(rollout, node, "restarts in half a minute; then see ringctl status");
	const char *const *later = RUN_ARGV("systemd-run", "--quiet", "--on-active=30",
					    "--timer-property=AccuracySec=1", "systemctl", "reboot");
	if (node_ssh_checked(rollout->ssh, node, later, report) < 0)
		return -1;
	return node_ssh_checked(rollout->ssh, node, END_CHANGE, report);
}

int node_return(const struct rollout *rollout, int node, struct report *report)
{
	if (rollout->ssh->alone)
		return restart_last(rollout, node, report);
	const struct cluster_volume *volume[2];
	const int volumes = cluster_preferring(rollout->ssh->cluster, node, volume);
	node_print(rollout, node, apply_return_words(rollout->ssh->cluster, node));
	int result = node_undrain(rollout, node, report);
	for (int i = 0; result == 0 && i < volumes; i++)
		result = move(rollout, node, RUN_ARGV("ringctl", "home", volume[i]->name, "--json"), report);
	if (result == 0)
		result = nodes_await(rollout->ssh, NODES_ALL, report);
	return result == 0 ? node_ssh_checked(rollout->ssh, node, END_CHANGE, report) : result;
}
