/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "apply_nodes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/argv.h"
#include "base/text.h"
#include "node_send.h"
#include "plan/node/node_ini.h"
#include "sys/os/await.h"

#define INI "/etc/ringlet/node.ini"
#define EARLIER_SECONDS 3600

/* --- asking -------------------------------------------------------------------------------------- */

/* Adds what the node has of the files in the list, but for those in another. 0; -1 with a report. */
static int fetch(const struct node_ssh *ssh, struct apply_node *node, const struct file_list *list,
		 const struct file_list *but, struct report *report)
{
	struct argv paths = ARGV_NULL;
	for (size_t i = 0; i < list->count; i++)
		if (!but || !file_find(but, list->files[i].path))
			argv_add(&paths, "%s", list->files[i].path);
	if (!but) {
		argv_add(&paths, APPLY_UNFINISHED);
		argv_add(&paths, APPLY_LAN_BOTH);
		argv_add(&paths, FILES_RING);
	}
	int result = paths.count ? node_read(ssh, node, (const char *const *)paths.word, &node->now, report) : 0;
	argv_free(&paths);
	return result;
}

/* The first node goes on with a change of all nodes when ringlet is killed. Until it ends, no answer would count. */
static int await_earlier(const struct node_ssh *ssh, const struct apply_node *node, struct report *report)
{
	struct await wait = await_begin(EARLIER_SECONDS, 2);
	for (bool said = false; node->node->number == 1; said = true) {
		struct file_list unit = FILE_LIST_NULL;
		int result = node_read(ssh, node, RUN_ARGV(NODE_SEND_UNIT_FILE), &unit, report);
		bool runs = unit.count;
		file_list_free(&unit);
		if (result < 0 || !runs)
			return result;
		if (!said)
			fprintf(stderr, "%s: waiting: an earlier 'ringlet apply' still works there\n",
				node->node->name);
		if (!await_more(&wait))
			return report_error(report, node->node->name,
					    "is still busy; see there: systemctl status " NODE_SEND_UNIT);
	}
	return 0;
}

/* --- comparing ------------------------------------------------------------------------------------- */

/* Is it this node of this cluster? */
static int identify(const struct apply_nodes *nodes, const struct apply_node *node, struct report *report)
{
	struct node_ini ini;
	const char *text = apply_node_file(node, INI), *name = node->node->name;
	if (!text || node_ini_read(&ini, text) != 0 || !*ini.id)
		return report_error(report, name, "has no " INI ": it was not installed by Ringlet");
	if (strcmp(ini.id, nodes->cluster->id) != 0)
		return report_error(report, name, "belongs to another cluster %s, with the id %s", ini.cluster, ini.id);
	if (strcmp(ini.name, name) != 0)
		return report_error(report, name, "is %s of this cluster; the addresses in the profile are mixed up",
				    ini.name);
	return 0;
}

/* The plan that the node lives by. */
static int read_profile(const struct apply_nodes *nodes, struct apply_node *node, const char *text,
			struct report *report)
{
	char *where = xasprintf("%s:" APPLY_PROFILE, node->node->name);
	struct report said = REPORT_NULL;
	int result = profile_read_text(&node->profile, where, text ? text : "", &said);
	if (cluster_plan(&node->cluster, &node->profile, nodes->cluster->id, &said) < 0)
		result = -1;
	for (size_t i = 0; i < said.count && result < 0; i++)
		if (said.messages[i].severity == SEVERITY_ERROR)
			report_error(report, said.messages[i].where, "%s", said.messages[i].text);
	report_free(&said);
	free(where);
	return result;
}

/* The node's files and its plan. */
static int ask_node(struct apply_nodes *nodes, struct apply_node *node, const struct apply_probe *probe,
		    struct report *report)
{
	node_files(&node->next, nodes->cluster, probe->secrets, node->node->number, NULL);
	int result = release_probe(node, probe->release, probe->ssh, report);
	if (result != 0)
		return result;
	if (await_earlier(probe->ssh, node, report) < 0 || fetch(probe->ssh, node, &node->next, NULL, report) < 0)
		return -1;
	return identify(nodes, node, report) < 0 ||
	       read_profile(nodes, node, apply_node_file(node, APPLY_PROFILE), report) < 0;
}

/* A node that is down counts as if it had the new profile. */
static int admit_node(struct apply_nodes *nodes, struct apply_node *node, const struct apply_probe *probe,
		      struct report *report)
{
	if (node_ssh_is_absent(probe->ssh, node->node->number))
		return read_profile(nodes, node, nodes->cluster->profile->text, report);
	const int result = ask_node(nodes, node, probe, report);
	return result != 0 ? result : apply_allowed(&node->cluster, nodes->cluster, report) < 0;
}

static int ask_old_files(struct apply_nodes *nodes, struct apply_node *node, const struct apply_probe *probe,
			 struct report *report)
{
	const int number = node->node->number;
	node_files(&node->old, apply_ring_old(nodes, number), probe->before ? probe->before : probe->secrets, number,
		   NULL);
	return fetch(probe->ssh, node, &node->old, &node->next, report);
}

static int compare_node(struct apply_nodes *nodes, struct apply_node *node, const struct apply_probe *probe,
			struct report *report)
{
	const char *hash = nodes->cluster->profile->root_password_hash;
	if (node_ssh_is_absent(probe->ssh, node->node->number))
		return 0;
	if (ask_old_files(nodes, node, probe, report) < 0)
		return -1;
	if (apply_node_compare(nodes, node, hash ? hash : probe->secrets->page_hash, probe->take_back, report) != 0)
		return 1;
	return release_probe_packages(node, probe->ssh, report);
}

static void init(struct apply_nodes *nodes, const struct apply_probe *probe)
{
	*nodes = (struct apply_nodes){.cluster = probe->ssh->cluster,
				      .version = probe->release->version,
				      .absent = probe->ssh->absent,
				      .alone = probe->ssh->alone};
	for (int i = 0; i < nodes->cluster->n; i++)
		nodes->node[i].node = &nodes->cluster->node[i];
}

int apply_nodes_probe_one(struct apply_nodes *nodes, int number, const struct apply_probe *probe, struct report *report)
{
	init(nodes, probe);
	const int result = ask_node(nodes, &nodes->node[number - 1], probe, report);
	return result != 0 ? result : ask_old_files(nodes, &nodes->node[number - 1], probe, report);
}

/* What one node refuses because of the profile, all would. Who does not answer is told of each. */
int apply_nodes_probe(struct apply_nodes *nodes, const struct apply_probe *probe, struct report *report)
{
	int result = 0, away = 0;
	init(nodes, probe);
	for (int i = 0; i < nodes->cluster->n && result <= 0; i++) {
		int looked = admit_node(nodes, &nodes->node[i], probe, report);
		away += looked < 0;
		result = looked ? looked : result;
	}
	if (away == nodes->cluster->n && !nodes->node[0].now.count && !probe->ssh->config)
		report_add(report, SEVERITY_NOTE, NULL,
			   "if the profile has new addresses for the nodes, add --at and an address that one of them "
			   "has now");
	if (result < 0 && nodes->node[0].cluster.n == nodes->cluster->n - 1)
		report_add(report, SEVERITY_NOTE, NULL,
			   "%s is new in the profile: install it from its medium first, and plug it into the LAN",
			   nodes->cluster->node[nodes->cluster->n - 1].name);
	if (result != 0 || probe->no_compare)
		return result;
	result = apply_ring_find(nodes, report);
	for (int i = 0; i < nodes->cluster->n && result == 0; i++)
		result = compare_node(nodes, &nodes->node[i], probe, report);
	return result == 0 && nodes->ring.small ? ring_change_probe(nodes, probe->ssh, report) : result;
}
