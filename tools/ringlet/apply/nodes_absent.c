/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "nodes_absent.h"

#include <string.h>

#include "plan/check/finding.h"
#include "plan/failover/alone.h"

#define TIMEOUT 300 /* seconds: an emulated node takes its time */

static unsigned down_as_seen_by(const struct node_ssh *ssh, int observer)
{
	struct run r = {.seconds = TIMEOUT};
	struct findings all;
	unsigned down = 0;
	node_ssh_run(ssh, observer, RUN_ARGV("ringctl", "status", "--json"), &r);
	struct json_object *status = json_tokener_parse(r.output);
	findings_of_status(&all, status);
	FOR_EACH_FINDING (f, &all)
		for (int node = 1; node <= ssh->cluster->n; node++)
			if (f->check == CHECK_NODE_DOWN && strcmp(f->subject, node_ssh_name(ssh, node)) == 0)
				down |= 1U << node;
	findings_free(&all);
	json_object_put(status);
	run_free(&r);
	return down;
}

void nodes_alone_find(struct node_ssh *ssh)
{
	struct run r = {.seconds = TIMEOUT};
	ssh->alone = node_ssh_run(ssh, 1, NODE_SCRIPT(node, "exists", "." ALONE_MARK), &r) == 0 &&
		     strcmp(r.output, "yes\n") == 0;
	for (int node = ALONE_PEER; ssh->alone && node <= ssh->cluster->n; node++)
		ssh->absent |= 1U << node;
	run_free(&r);
}

int nodes_alone_refuse(const struct node_ssh *ssh, const char *what, struct report *report)
{
	report_error(report, node_ssh_name(ssh, ALONE_PEER), "is not installed yet. Until it has joined, %s", what);
	return 1;
}

void nodes_absent_find(struct node_ssh *ssh)
{
	unsigned silent = 0;
	int observer = 0;
	nodes_alone_find(ssh);
	if (ssh->alone)
		return;
	for (int node = 1; node <= ssh->cluster->n; node++)
		if (node_ssh_try(ssh, node, RUN_ARGV("true"), TIMEOUT))
			observer = node;
		else
			silent |= 1U << node;
	if (silent && 2 * __builtin_popcount(silent) <= ssh->cluster->n && !(silent & ~down_as_seen_by(ssh, observer)))
		ssh->absent = silent;
}

int nodes_absent_refuse(const struct node_ssh *ssh, struct report *report)
{
	for (int node = 1; node <= ssh->cluster->n; node++)
		if (node_ssh_is_absent(ssh, node))
			report_error(
				report, node_ssh_name(ssh, node),
				"it cannot be reached, and is not in the cluster. Until it is back, only changes of "
				"ssh-key, root-password-hash and [web] can be applied");
	return -1;
}
