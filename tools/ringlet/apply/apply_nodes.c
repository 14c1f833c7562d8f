/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "apply_nodes.h"

#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "node_send.h"
#include "plan/node/node_ini.h"

#define INI "/etc/ringlet/node.ini"

/* --- asking -------------------------------------------------------------------------------------- */

/* Adds what the node has of the files in the list, but for those in another. 0; -1 with a report. */
static int fetch(const struct node_ssh *ssh, struct apply_node *node, const struct file_list *list,
		 const struct file_list *but, struct report *report)
{
	struct json_object *manifest = manifest_new(), *paths = json_object_new_array();
	char *why = NULL;
	for (size_t i = 0; i < list->count; i++)
		if (!but || !file_find(but, list->files[i].path))
			json_object_array_add(paths, json_object_new_string(list->files[i].path));
	if (!but) {
		json_object_array_add(paths, json_object_new_string(APPLY_UNFINISHED));
		json_object_array_add(paths, json_object_new_string(APPLY_LAN_BOTH));
	}
	json_object_object_add(manifest_act(manifest, "read"), "paths", paths);
	const struct node_send send = {.node = node->node->number,
				       .program = apply_node_program(node),
				       .manifest = manifest,
				       .seconds = 300,
				       .files = &node->now};
	int result = 0;
	if (json_object_array_length(paths) > 0 && node_send(ssh, &send, &why) != 0)
		result = report_error(report, node->node->name, "%s", why);
	json_object_put(manifest);
	free(why);
	return result;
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
	char *where = xasprintf("%s:" APPLY_PROFILE, node->node->name);
	const char *text = content(node, APPLY_PROFILE);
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

static const char *next_hash(const struct apply_look *look)
{
	const char *hash = look->ssh->cluster->profile->root_password_hash;
	return hash ? hash : look->secrets->page_hash;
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

static int look_at(struct apply_nodes *nodes, struct apply_node *node, const struct apply_look *look,
		   struct report *report)
{
	int number = node->node->number;
	node_files(&node->next, nodes->cluster, look->secrets, number, NULL);
	int result = release_probe(node, look->release, look->ssh, report);
	if (result != 0 || look->only_release)
		return result;
	if (fetch(look->ssh, node, &node->next, NULL, report) < 0)
		return -1;
	if (identify(nodes, node, report) < 0 || read_profile(nodes, node, report) < 0 ||
	    apply_allowed(&node->cluster, nodes->cluster, report) < 0)
		return 1;
	node_files(&node->old, &node->cluster, look->before ? look->before : look->secrets, number, NULL);
	if (fetch(look->ssh, node, &node->old, &node->next, report) < 0)
		return -1;
	char *hash = old_hash(node);
	const struct apply_facts facts = {
		.now = &node->now,
		.old = &node->old,
		.next = &node->next,
		.sums = content(node, FILES_SUMS),
		.unfinished = content(node, APPLY_UNFINISHED),
		.old_hash = hash,
		.next_hash = next_hash(look),
		.take_back = look->take_back,
	};
	apply_compare(&node->changes, &facts);
	free(hash);
	find_together(nodes, node, facts.unfinished);
	return judge(node, report) ? 1 : release_along(node, look->ssh, report);
}

/* What one node refuses because of the profile, all would. Who does not answer is told of each. */
int apply_nodes_look(struct apply_nodes *nodes, const struct apply_look *look, struct report *report)
{
	int result = 0, away = 0;
	*nodes = (struct apply_nodes){.cluster = look->ssh->cluster, .version = look->release->version};
	for (int i = 0; i < nodes->cluster->n; i++)
		nodes->node[i].node = &nodes->cluster->node[i];
	for (int i = 0; i < nodes->cluster->n && result <= 0; i++) {
		int looked = look_at(nodes, &nodes->node[i], look, report);
		away += looked < 0;
		result = looked ? looked : result;
	}
	if (away == nodes->cluster->n && !nodes->node[0].now.count && !look->ssh->config)
		report_add(report, SEVERITY_NOTE, NULL,
			   "if the profile has new addresses for the nodes, add --at and an address that one of them "
			   "has now");
	return result;
}
