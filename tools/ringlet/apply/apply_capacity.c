/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Names the guests that a failover would leave off once a change is applied. Until now they may have booted all the
 * same, in memory that other guests never touch. The questions are those that nodes of any release answer.
 */
#include <stdlib.h>
#include <string.h>

#include "apply_nodes.h"
#include "base/json.h"
#include "base/num.h"
#include "plan/guest/guest_host.h"
#include "plan/guest/start_order.h"

/* The answer, to be freed; "" if there is none. */
static char *ask(const struct node_ssh *ssh, int node, const char *const *argv)
{
	struct run r = {.seconds = 120};
	node_ssh_run(ssh, node, argv, &r);
	char *answer = xstrdup(node_ssh_answered(&r) && r.output ? r.output : "");
	run_free(&r);
	return answer;
}

static uint64_t ask_capacity(const struct node_ssh *ssh, int node)
{
	struct guest_host host = {0};
	char *answer = ask(ssh, node, RUN_ARGV("sh", "-c", "grep -sH . /proc/meminfo /sys/block/drbd?/size"));
	guest_host_read_sizes(&host, answer);
	free(answer);
	return guest_host_capacity(&host);
}

static void add_guests(struct capacity_facts *facts, struct json_object *list)
{
	struct start_link *link = xcalloc(json_length(list, "guests") + 1, sizeof *link);
	struct json_object *guest;
	for (size_t i = 0; (guest = json_item(list, "guests", i)); i++)
		for (int v = 0; v < facts->n; v++) {
			if (strcmp(json_string(guest, "volume"), facts->volume[v].name) != 0 ||
			    !list_has("running paused waiting", ' ', json_string(guest, "state")))
				continue;
			link[facts->guests] =
				(struct start_link){json_string(guest, "name"), json_string(guest, "after"), 0};
			priority_parse(&link[facts->guests].priority, json_string(guest, "priority"));
			capacity_add(facts,
				     (struct capacity_guest){json_string(guest, "name"), v + 1,
							     guest_host_cost((uint64_t)json_int(guest, "memory")),
							     .runs = true, .manual = !json_true(guest, "autostart")});
		}
	start_order_inherit(link, facts->guests);
	for (size_t i = 0; i < facts->guests; i++)
		facts->guest[i].priority = link[i].priority;
	free(link);
}

/* True: there is a warning. */
static bool warn_of_failure(const struct capacity_facts *facts, int node, struct report *report)
{
	struct capacity_failure failure;
	struct text off = TEXT_NULL;
	enum capacity_fate *fate = xcalloc(facts->guests + 1, sizeof *fate);
	capacity_fail(&failure, fate, facts, node);
	for (size_t i = 0; i < facts->guests; i++)
		if (fate[i] == FATE_OFF && facts->guest[i].priority != PRIORITY_LOW)
			text_add(&off, "%s%s", off.length ? ", " : "", facts->guest[i].name);
	if (off.length)
		report_warning(report, facts->node[node - 1].name,
			       "if it fails after this change, %s of memory are missing, and these guests wait: %s",
			       size_text(failure.plan.lacks_above_low).s, off.s);
	free(fate);
	text_free(&off);
	return !failure.fits;
}

static bool changes_failovers(const struct apply_nodes *nodes)
{
	bool changes = false;
	for (int i = 0; i < nodes->cluster->n; i++) {
		const struct apply_node *node = &nodes->node[i];
		changes |=
			node->release.comes || node->profile.overcommit || node->cluster.spare != nodes->cluster->spare;
	}
	return changes && !nodes->cluster->profile->overcommit && !nodes->ring.small;
}

void apply_capacity_warn(const struct apply_nodes *nodes, const struct node_ssh *ssh, struct report *report)
{
	struct capacity_facts facts;
	bool warned = false;
	if (ssh->absent || !changes_failovers(nodes))
		return;
	char *answer = ask(ssh, 1, RUN_ARGV("ringctl", "guest", "list", "--json"));
	struct json_object *list = json_tokener_parse(answer);
	capacity_init(&facts, nodes->cluster);
	add_guests(&facts, list);
	for (int node = 1; facts.guests && node <= facts.n; node++)
		facts.node[node - 1].memory = ask_capacity(ssh, node);
	for (int node = 1; node <= facts.n; node++)
		warned |= warn_of_failure(&facts, node, report);
	if (warned)
		report_add(report, SEVERITY_NOTE, NULL,
			   "to choose which guests wait, run afterwards: ringctl guest set NAME --priority low. To "
			   "boot all "
			   "of them at the risk that some are killed, write 'overcommit = yes' in [ha]");
	capacity_free(&facts);
	json_object_put(list);
	free(answer);
}
