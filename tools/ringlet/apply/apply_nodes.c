/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "apply_nodes.h"

#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "node_tar.h"
#include "plan/node/node_ini.h"

#define INI "/etc/ringlet/node.ini"
#define PROFILE "/etc/ringlet/profile.conf"

/* --- asking -------------------------------------------------------------------------------------- */

/* Adds what the node has of these files. 0; -1 with a report. */
static int fetch(struct apply_nodes *nodes, struct apply_node *node, const char *paths, struct report *report)
{
	char *line = xasprintf("cd / && tar --ignore-failed-read -cf -%s", paths);
	struct run r = {.seconds = 300};
	int result = node_ssh_run(nodes->ssh, node->node->number, line, &r);
	free(line);
	if (result < 0) {
		char *why = node_ssh_why(&r);
		report_error(report, node->node->name, "%s", why);
		free(why);
	} else if (node_tar_read(&node->now, r.output, r.output_length) < 0) {
		result = report_error(report, node->node->name, "its answer was cut off");
	}
	run_free(&r);
	return result;
}

static void add_paths(struct text *paths, const struct file_list *list, const struct file_list *but)
{
	for (size_t i = 0; i < list->count; i++)
		if (!but || !file_find(but, list->files[i].path))
			text_add(paths, " %s", list->files[i].path + 1);
}

static const char *content(const struct apply_node *node, const char *path)
{
	const struct file *file = file_find(&node->now, path);
	return file ? file->content : NULL;
}

/* --- comparing ------------------------------------------------------------------------------------- */

/* Is it this node of this cluster? */
static int identify(const struct apply_nodes *nodes, const struct apply_node *node, struct report *report)
{
	struct node_ini ini;
	const char *text = content(node, INI), *name = node->node->name;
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
static int read_profile(const struct apply_nodes *nodes, struct apply_node *node, struct report *report)
{
	char *where = xasprintf("%s:" PROFILE, node->node->name);
	const char *text = content(node, PROFILE);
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

/* Root's password in the profile, or else what the secrets gave the node. The caller frees it. NULL: none. */
static char *old_hash(const struct apply_node *node)
{
	const char *hash = node->profile.root_password_hash, *given = content(node, FILES_PASSWORD);
	return hash ? xstrdup(hash) : given ? xstrndup(given, strcspn(given, "\n")) : NULL;
}

static const char *next_hash(const struct apply_nodes *nodes)
{
	const char *hash = nodes->cluster->profile->root_password_hash;
	return hash ? hash : nodes->secrets->page_hash;
}

static int judge(const struct apply_node *node, struct report *report)
{
	size_t before = report->errors;
	for (size_t i = 0; i < node->changes.count; i++) {
		const struct apply_change *change = &node->changes.change[i];
		const char *path = change->file.path;
		if (change->follow == APPLY_NEVER && change->deed != APPLY_KEEP)
			report_error(report, node->node->name,
				     "%s cannot change while the node lives, and differs from what the secrets give",
				     path);
		else if (change->follow == APPLY_CLUSTER && change->deed == APPLY_KEEP && change->wanted)
			report_error(report, node->node->name,
				     "%s was edited there, and has to be the same on all nodes; to replace it, add "
				     "--take-back",
				     path);
	}
	return report->errors == before ? 0 : 1;
}

static void find_together(struct apply_nodes *nodes, struct apply_node *node, const char *unfinished)
{
	enum apply_together together = apply_together(&node->cluster, nodes->cluster, unfinished);
	apply_together_rules(&node->changes, together);
	nodes->together = together > nodes->together ? together : nodes->together;
	nodes->unmanaged =
		nodes->unmanaged || (unfinished && strstr(unfinished, apply_together_mark(TOGETHER_FENCING)));
}

static int look(struct apply_nodes *nodes, struct apply_node *node, struct report *report)
{
	struct text paths = TEXT_NULL;
	int number = node->node->number;
	node_files(&node->next, nodes->cluster, nodes->secrets, number, NULL);
	add_paths(&paths, &node->next, NULL);
	text_add(&paths, " " APPLY_UNFINISHED " %s", &APPLY_LAN_BOTH[1]);
	int result = fetch(nodes, node, paths.s, report);
	text_free(&paths);
	if (result < 0)
		return -1;
	if (identify(nodes, node, report) < 0 || read_profile(nodes, node, report) < 0 ||
	    apply_allowed(&node->cluster, nodes->cluster, report) < 0)
		return 1;
	node_files(&node->old, &node->cluster, nodes->before ? nodes->before : nodes->secrets, number, NULL);
	add_paths(&paths, &node->old, &node->next);
	if (paths.length)
		result = fetch(nodes, node, paths.s, report);
	text_free(&paths);
	if (result < 0)
		return -1;
	char *hash = old_hash(node);
	const struct apply_facts facts = {
		.now = &node->now,
		.old = &node->old,
		.next = &node->next,
		.sums = content(node, FILES_SUMS),
		.unfinished = content(node, "/" APPLY_UNFINISHED),
		.old_hash = hash,
		.next_hash = next_hash(nodes),
		.take_back = nodes->take_back,
	};
	apply_compare(&node->changes, &facts);
	free(hash);
	find_together(nodes, node, facts.unfinished);
	result = judge(node, report);
	return result ? result
		      : release_look(&node->release, nodes->release, nodes->ssh, number, nodes->downgrade, report);
}

/* What one node refuses because of the profile, all would. Who does not answer is told of each. */
int apply_nodes_look(struct apply_nodes *nodes, struct report *report)
{
	int result = 0, away = 0;
	for (int i = 0; i < nodes->cluster->n; i++)
		nodes->node[i].node = &nodes->cluster->node[i];
	for (int i = 0; i < nodes->cluster->n && result <= 0; i++) {
		int looked = look(nodes, &nodes->node[i], report);
		away += looked < 0;
		result = looked ? looked : result;
	}
	if (away == nodes->cluster->n && !nodes->ssh->config)
		report_add(report, SEVERITY_NOTE, NULL,
			   "if the profile has new addresses for the nodes, add --at and an address that one of them "
			   "has now");
	return result;
}

void apply_nodes_free(struct apply_nodes *nodes)
{
	for (int i = 0; i < NODES_MAX; i++) {
		struct apply_node *node = &nodes->node[i];
		profile_free(&node->profile);
		file_list_free(&node->now);
		file_list_free(&node->old);
		file_list_free(&node->next);
		apply_changes_free(&node->changes);
		release_node_free(&node->release);
	}
}

bool apply_node_changes(const struct apply_node *node)
{
	return node->release.comes || node->release.restarts || apply_any(&node->changes);
}

bool apply_node_restarts(const struct apply_node *node)
{
	return node->release.restarts || apply_most(&node->changes) == APPLY_RESTART;
}

int apply_nodes_last(const struct apply_nodes *nodes)
{
	int last = 0;
	for (int i = 0; i < nodes->cluster->n; i++)
		for (size_t k = 0; k < nodes->node[i].changes.count; k++) {
			const struct apply_change *change = &nodes->node[i].changes.change[k];
			if (change->follow == APPLY_CLUSTER && change->deed != APPLY_KEEP)
				last = i + 1;
		}
	return last;
}
