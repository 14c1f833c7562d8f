/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "catch_up.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/program.h"
#include "base/read_file.h"
#include "job.h"
#include "plan/apply/apply_catch_up.h"
#include "plan/cluster/oldest_release.h"
#include "ringlet/apply/apply_nodes.h"
#include "ringlet/commands.h"
#include "sys/log/event_log.h"
#include "sys/log/fault.h"

#define TIMEOUT 120 /* seconds for a node's first answer */

struct catch_up {
	struct workspace *work;
	struct target {
		bool behind, locked_out;
		char *obstacle; /* why it lacks a part of the profile; NULL: it lacks none */
	} node[NODES_MAX];
};

/* Takes the text. */
static void set_obstacle(struct target *target, char *text)
{
	free(target->obstacle);
	target->obstacle = text;
}

/* --- who is behind ----------------------------------------------------------------------------------- */

/* Otherwise an apply has stopped before this node's turn, perhaps because its profile is no good. */
static bool runs_stored_profile(const struct workspace *work)
{
	char *own = read_file("." APPLY_PROFILE, NULL, WORKSPACE_FILE_MAX);
	const bool same = own && history_digest(own, "") == history_digest(json_string(work->copy, "profile"), "");
	free(own);
	return (same && access("." APPLY_UNFINISHED, F_OK) < 0) || access("." STORED_BEHIND, F_OK) == 0;
}

static bool may_lead(const struct workspace *work)
{
	struct json_object *job = job_state(), *config = json_read_file("." STORED_FILE);
	const bool may = strcmp(json_string(job, "state"), "running") != 0 && json_object_equal(config, work->copy) &&
			 !json_true(config, "rotating") && access("." STORED_HISTORY, F_OK) == 0 &&
			 runs_stored_profile(work);
	json_object_put(config);
	json_object_put(job);
	return may;
}

static void greet(struct target *target, struct node_ssh *ssh, int node)
{
	struct run r = {.seconds = TIMEOUT};
	if (node_ssh_run(ssh, node, NODE_SCRIPT(node, "get", "." STORED_BEHIND), &r) < 0)
		ssh->absent |= 1U << node;
	else if (*r.output)
		set_obstacle(target, xstrdup(r.output));
	target->locked_out = node_ssh_wrong_host_key(&r);
	run_free(&r);
}

/* False: this node has nothing to give to any. */
static bool find_behind(struct catch_up *all)
{
	struct workspace *work = all->work;
	struct revision *r = &work->revision;
	bool any = false;
	revision_free(r);
	if (revision_read(r, &work->conn.ssh, true, &work->conn.report) < 0 ||
	    revision_state(r, work->self.index) != REVISION_CURRENT)
		return false;
	for (int i = 0; i < r->ssh->cluster->n; i++) {
		const enum revision_state standing = revision_state(r, i + 1);
		any |= all->node[i].behind = standing == REVISION_BEHIND;
		if (standing == REVISION_DIVERGED)
			set_obstacle(&all->node[i], xstrdup("it has changes of its own, which an apply would undo"));
	}
	return any;
}

/* --- one node ---------------------------------------------------------------------------------------- */

/* 0; 1: refused; -1: failed. */
static int bring_scope(struct target *target, const struct connection *conn, int node, enum apply_scope scope,
		       struct report *report)
{
	const struct release release = {.version = RINGLET_VERSION, .keep = true};
	const struct apply_probe probe = {.ssh = &conn->ssh, .secrets = &conn->secrets, .release = &release};
	struct apply_nodes nodes;
	struct apply_steps steps = {0};
	int result = apply_nodes_probe_one(&nodes, node, &probe, report) == 0 ? 0 : -1;
	if (result == 0)
		result = target->locked_out = !apply_shares_secrets(&nodes.node[node - 1], &conn->secrets);
	if (result == 0)
		result = apply_catch_up(&steps, &nodes, node, scope, &conn->secrets, report);
	if (result == 0)
		result = apply_check(&conn->ssh, &steps, report);
	if (result == 0)
		result = apply_execute(&(struct rollout){.ssh = &conn->ssh}, &nodes, &steps, report);
	apply_steps_free(&steps);
	apply_nodes_free(&nodes);
	return result;
}

/* A refusal is final, and the node gets the history with it. After a failure it stays behind, for another try. */
static void bring(struct catch_up *all, const struct connection *conn, int node)
{
	struct target *target = &all->node[node - 1];
	const char *name = node_ssh_name(&conn->ssh, node);
	struct report report = REPORT_NULL;
	bool whole = false, failed = false;
	for (enum apply_scope scope = 0; scope < SCOPES && !whole && !target->locked_out; scope++) {
		const int result = bring_scope(target, conn, node, scope, &report);
		whole = scope == SCOPE_ALL && result == 0;
		failed = !whole && (failed || result < 0 || target->locked_out);
	}
	set_obstacle(target, whole || !report.count ? NULL : xstrdup(report.messages[0].text));
	if (!failed && revision_store_on(&all->work->revision, node, target->obstacle, &all->work->conn.report) == 0) {
		char *text =
			xasprintf("%s has caught up with %sthe cluster's profile", name, whole ? "" : "a part of ");
		puts(text);
		EVENT_LOG(all->work->root, .kind = "job", .code = "catch-up", .subject = name, .state = "ok",
			  .text = text);
		free(text);
	}
	report_free(&report);
}

/* --- all --------------------------------------------------------------------------------------------- */

/* The workspace has only what a login needs. An apply may have ended just before the lock, so this looks again. */
static int bring_all(struct catch_up *all)
{
	struct workspace *work = all->work;
	struct connection conn;
	char *path = xasprintf("%s/%s.conf", work->folder, work->self.cluster);
	int result = connection_open(&conn, path, NULL, false) == EXIT_FINE ? 0 : -1;
	conn.ssh.absent = work->conn.ssh.absent;
	if (result == 0)
		result = run_lock_take(&conn.ssh, "here catch-up", &work->conn.report);
	if (result == 0 && may_lead(work) && find_behind(all))
		for (int node = 1; node <= conn.ssh.cluster->n; node++)
			if (all->node[node - 1].behind)
				bring(all, &conn, node);
	connection_close(&conn);
	report_free(&conn.report);
	free(path);
	return result;
}

/*
 * A plain apply refuses a node of another release, because no node has the package. No apply helps one that is too old.
 */
static const char *remedy_for(const struct node_ssh *ssh, int node)
{
	const struct release release = {.version = program_build(), .keep = true};
	struct apply_nodes nodes = {.cluster = ssh->cluster, .node[0].node = &ssh->cluster->node[node - 1]};
	const bool answers = release_probe(nodes.node, &release, ssh, NULL) >= 0; /* else the apply will say it */
	const char *has = nodes.node[0].release.has, *remedy = "ringlet here apply";
	if (answers && strcmp(has, release.version) != 0)
		remedy = release_is_too_old(has) ? "" : "ringlet here apply --release";
	apply_nodes_free(&nodes);
	return remedy;
}

static void add_finding(struct text *lines, const struct target *target, const struct node_ssh *ssh, int node,
			struct report *report)
{
	const char *name = node_ssh_name(ssh, node);
	if (!target->locked_out && !target->obstacle)
		return;
	char *text = target->locked_out
			     ? xasprintf("%s is locked out, because its medium is from before a rotation of "
					 "the secrets; reinstall it from a new medium",
					 name)
			     : xasprintf("%s cannot get the whole profile by itself; %s", name, target->obstacle);
	finding_line(lines, target->locked_out ? CHECK_SECRETS_OLDER : CHECK_CATCH_UP_STOPPED, name,
		     target->locked_out ? "" : remedy_for(ssh, node), "%s", text);
	report_error(report, NULL, "%s", text);
	free(text);
}

int catch_up(struct workspace *work)
{
	struct node_ssh *ssh = &work->conn.ssh;
	struct catch_up all = {.work = work};
	struct text findings = TEXT_NULL;
	if (!may_lead(work))
		return 0;
	for (int i = 0; i < ssh->cluster->n; i++)
		greet(&all.node[i], ssh, i + 1);
	const int result = find_behind(&all) ? bring_all(&all) : 0;
	for (int i = 0; i < ssh->cluster->n; i++) {
		add_finding(&findings, &all.node[i], ssh, i + 1, &work->conn.report);
		free(all.node[i].obstacle);
	}
	if (result == 0)
		fault_set(work->root, CATCH_UP_FAULT, findings.s);
	text_free(&findings);
	return result ? result : work->conn.report.errors ? -1 : 0;
}
