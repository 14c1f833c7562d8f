/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "apply_walk.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "node_gateway.h"
#include "node_lan.h"
#include "node_tar.h"
#include "plan/cluster/fencing.h"

#define CIB "/etc/ringlet/cib.xml"

#define UNPACK "rm -rf " APPLY_FOLDER "; mkdir -p -m 700 " APPLY_FOLDER "; tar -C " APPLY_FOLDER " -xpmf -"
#define RUN(script) "sh " script " >" APPLY_FOLDER "/log 2>&1 || { cat " APPLY_FOLDER "/log >&2; exit 1; }"
#define RECEIVE NODE_APPLY_UNIT "sh -ec '" UNPACK "; " RUN(APPLY_SCRIPT) "; rm -r " APPLY_FOLDER "'"

static const char *below(const char *path)
{
	return path + strlen(APPLY_FOLDER "/");
}

static void add_text(struct node_tar *tar, const char *path, const char *content)
{
	node_tar_add(tar, below(path), 0600, content, strlen(content), NULL);
}

/* The node's own copy is what Pacemaker was told last. */
static void add_cib(struct node_tar *tar, const struct apply_node *node)
{
	const struct file *old = file_find(&node->now, CIB), *next = file_find(&node->next, CIB);
	struct apply_cib cib;
	apply_cib(&cib, old && old->content ? old->content : "", next->content);
	add_text(tar, APPLY_CIB, cib.merge);
	add_text(tar, APPLY_CIB_REMOVE, cib.remove);
	apply_cib_free(&cib);
}

static void add_script(struct node_tar *tar, const char *path, char *script)
{
	add_text(tar, path, script);
	free(script);
}

static int pack(struct node_tar *tar, const struct cluster *cluster, const struct apply_node *node,
		const struct apply_turn *turn)
{
	struct text paths = TEXT_NULL;
	node_tar_begin(tar);
	add_script(tar, APPLY_SCRIPT, apply_script(&node->changes, turn));
	for (size_t i = 0; i < node->changes.count; i++) {
		const struct apply_change *change = &node->changes.change[i];
		const struct file *file = &change->file;
		if (change->deed == APPLY_KEEP)
			continue;
		text_add(&paths, "%s\n", file->path);
		char *path = xasprintf("%s%s", below(APPLY_NEW), file->path);
		if (change->deed == APPLY_WRITE)
			node_tar_add(tar, path, file->mode, file->content, file->length, file->target);
		free(path);
	}
	if (turn->renumbers)
		text_add(&paths, APPLY_LAN_BOTH "\n");
	text_add(&paths, "%s", apply_together_mark(turn->together));
	add_text(tar, APPLY_PATHS, paths.s);
	if (turn->last)
		add_cib(tar, node);
	if (turn->last && turn->together) {
		add_script(tar, APPLY_TELL, apply_tell_script(&node->changes));
		add_script(tar, APPLY_TOGETHER, apply_together_script(cluster, turn->together));
	}
	text_free(&paths);
	return node_tar_end(tar);
}

/*
 * A profile without the key of whoever runs this would lock that person out. It is noticed at the first node, whose old
 * keys are then put back over the connection that is still open.
 */
static int check_login(const struct node_walk *walk, const struct apply_node *node, struct report *report)
{
	const struct file *old = file_find(&node->now, APPLY_KEYS);
	const struct file *next = file_find(&node->next, APPLY_KEYS);
	int number = node->node->number;
	if (!old || (old->length == next->length && memcmp(old->content, next->content, old->length) == 0) ||
	    node_ssh_lets_in(walk->ssh, number))
		return 0;
	struct text keys = {.s = old->content, .length = old->length};
	if (node_do(walk, number,
		    "cat >" APPLY_KEYS ".old && chmod 600 " APPLY_KEYS ".old && mv " APPLY_KEYS ".old " APPLY_KEYS,
		    &keys, report) == 0)
		report_error(
			report, node->node->name,
			"with the new profile you could no longer log in, so the old keys are back there; add yours "
			"as ssh-key");
	return -1;
}

static int change_files(const struct node_walk *walk, const struct apply_node *node, const struct apply_turn *turn,
			struct report *report)
{
	struct node_tar tar;
	int number = node->node->number;
	int result = pack(&tar, walk->ssh->cluster, node, turn) < 0
			     ? report_error(report, node->node->name, "its files cannot be packed")
			     : 0;
	if (result == 0) {
		node_say(walk, number, "gets its files");
		result = node_do(walk, number, turn->together ? NODE_APPLY_UNIT "sh -ec '" UNPACK "'" : RECEIVE,
				 &tar.bytes, report);
	}
	text_free(&tar.bytes);
	return result == 0 ? check_login(walk, node, report) : result;
}

/* The release first, because its programs read the files. */
static int change_node(const struct node_walk *walk, const struct apply_node *node, const struct apply_turn *turn,
		       struct report *report)
{
	int number = node->node->number;
	bool restart = apply_node_restarts(node);
	int result = node_gateway_try(walk, node, report);
	if (result == 0 && restart)
		result = node_drain(walk, number, report);
	if (result == 0 && node->release.comes)
		result = release_install(walk, number, &node->release, report);
	if (result == 0 && apply_any(&node->changes))
		result = change_files(walk, node, turn, report);
	if (result == 0 && restart)
		result = node_restart(walk, number, report);
	if (result == 0 && restart && !turn->renumbers)
		result = node_do(walk, number, "rm -f /" APPLY_UNFINISHED, NULL, report);
	if (result == 0 && restart)
		return node_return(walk, number, report);
	return result == 0 ? node_await_healthy(walk, number, report) : result;
}

/* How things stand after a failure. */
static void add_outlook(const struct apply_nodes *nodes, int failed, struct report *report)
{
	struct text rest = TEXT_NULL;
	for (int i = failed + 1; i < nodes->cluster->n; i++)
		if (apply_node_changes(&nodes->node[i]))
			text_add(&rest, "%s%s", rest.length ? " " : "", nodes->node[i].node->name);
	report_add(report, SEVERITY_NOTE, NULL,
		   "stopped at %s%s%s. To go on, run the same command again; to go back, apply the old profile",
		   nodes->node[failed].node->name, rest.length ? "; nothing has changed yet on " : "",
		   rest.length ? rest.s : "");
	text_free(&rest);
}

/* What may take long, or fail, comes before any node changes. */
static int prepare(const struct node_walk *walk, const struct apply_nodes *nodes, struct report *report)
{
	int result = 0;
	for (int i = 0; i < nodes->cluster->n && result == 0; i++)
		if (nodes->node[i].release.comes)
			result = release_download(walk, i + 1, &nodes->node[i].release, nodes->release, report);
	for (int i = 0; i < nodes->cluster->n && result == 0; i++)
		if (nodes->node[i].release.begun)
			result = node_take_up(walk, i + 1, report);
	return result;
}

static int change_nodes(const struct node_walk *walk, const struct apply_nodes *nodes, bool renumbers,
			struct report *report)
{
	int last = apply_nodes_last(nodes), result = 0;
	for (int i = 0; i < nodes->cluster->n && result == 0; i++) {
		const struct apply_turn turn = {.last = i + 1 == last, .renumbers = renumbers};
		if (apply_node_changes(&nodes->node[i]))
			result = change_node(walk, &nodes->node[i], &turn, report);
		if (result < 0)
			add_outlook(nodes, i, report);
	}
	return result;
}

/*
 * The first node does it for all. It also gets its files first, so a second try is refused before it touches the
 * folders of one that still runs. Without fencing a volume may run only at home, and would restart its guests to get
 * there.
 */
static int change_together(const struct node_walk *walk, const struct apply_nodes *nodes, struct report *report)
{
	int n = nodes->cluster->n, result = 0;
	for (int i = 0; i < n && result == 0 && !nodes->unmanaged; i++)
		if (cluster_fails_over(&nodes->node[i].cluster) && !cluster_fails_over(nodes->cluster))
			result = node_return(walk, i + 1, report);
	for (int i = 0; i < n && result == 0; i++)
		result = change_files(walk, &nodes->node[i],
				      &(struct apply_turn){.last = i == 0, .together = nodes->together}, report);
	if (result < 0)
		return result;
	node_say(walk, 1, "changes all nodes at once");
	result = node_do(walk, 1, NODE_APPLY_UNIT "sh -c '" RUN(APPLY_TOGETHER) "'", NULL, report);
	if (result < 0)
		report_add(report, SEVERITY_NOTE, NULL,
			   "%sTo go on, run the same command again; to go back, apply the old profile",
			   nodes->together == TOGETHER_FENCING
				   ? "guests keep running, but none fails over until this change has ended. "
				   : "not all nodes may have the new MTU. ");
	for (int i = 0; i < n && result == 0; i++)
		result = node_await_healthy(walk, i + 1, report);
	return result;
}

int apply_walk(const struct node_walk *walk, const struct apply_nodes *nodes, struct report *report)
{
	if (nodes->together)
		return change_together(walk, nodes, report);
	bool renumbers = lan_renumbers(nodes);
	int result = prepare(walk, nodes, report);
	if (result == 0 && renumbers)
		result = lan_begin(walk, nodes, report);
	if (result == 0)
		result = change_nodes(walk, nodes, renumbers, report);
	else
		return result;
	if (result == 0 && renumbers && (result = lan_end(walk, nodes, report)) < 0)
		report_add(report, SEVERITY_NOTE, NULL,
			   "all nodes have their new addresses, and some the old ones, too. To go on, run the same "
			   "command again; to go back, apply the old profile");
	return result;
}
