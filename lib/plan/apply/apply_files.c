/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * How a node changes its files. It may be cut off anywhere: APPLY_UNFINISHED then still names all its paths, and the
 * next `ringlet apply` does them all again.
 */
#include <string.h>

#include "plan/apply/apply_parts.h"

/*
 * What Pacemaker was told. The node that tells it gets this file last, so that a change that was cut off before is
 * still a difference.
 */
#define CIB "/etc/ringlet/cib.xml"

void apply_files_read_profile(struct json_object *manifest, const struct apply_node *node)
{
	json_put_string(manifest_act(manifest, "profile"), "text", file_find(&node->next, APPLY_PROFILE)->content);
}

void apply_files_begin(struct json_object *manifest, const struct apply_job *job, const struct apply_node *node)
{
	struct text paths = TEXT_NULL;
	for (size_t i = 0; i < node->changes.count; i++)
		if (node->changes.change[i].deed != APPLY_KEEP)
			text_add(&paths, "%s\n", node->changes.change[i].file.path);
	text_add(&paths, "%s%s", job->renumbers ? APPLY_LAN_BOTH "\n" : "", apply_together_mark(job->nodes->together));
	manifest_put_text(manifest, APPLY_UNFINISHED, 0600, paths.s);
	text_free(&paths);
}

static const char *command_of(const struct apply_change *change)
{
	bool runs = change->deed != APPLY_KEEP && change->follow != APPLY_NOTHING && change->rule->command;
	return runs ? change->rule->command : "";
}

/* Each command once, in the order of the files. */
static void add_commands(struct json_object *manifest, const struct apply_changes *changes)
{
	for (size_t i = 0; i < changes->count; i++) {
		const struct apply_change *change = &changes->change[i];
		size_t first = 0;
		while (strcmp(command_of(&changes->change[first]), command_of(change)) != 0)
			first++;
		if (first < i || !*command_of(change))
			continue;
		struct json_object *act = manifest_rule(manifest, command_of(change));
		if (strcmp(change->file.path, APPLY_PASSWORD) == 0)
			json_put_string(act, "input", change->file.content);
	}
}

void apply_files_put(struct json_object *manifest, const struct apply_node *node, bool tells)
{
	for (size_t i = 0; i < node->changes.count; i++) {
		const struct apply_change *change = &node->changes.change[i];
		if (strcmp(change->file.path, APPLY_PASSWORD) == 0 || (tells && strcmp(change->file.path, CIB) == 0))
			continue;
		if (change->deed == APPLY_WRITE)
			manifest_put(manifest, &change->file);
		else if (change->deed == APPLY_REMOVE)
			manifest_remove(manifest, change->file.path);
	}
	apply_vlan_begin(manifest, node);
	add_commands(manifest, &node->changes);
	apply_vlan_end(manifest, node);
}

void apply_files_tell(struct json_object *manifest, const struct apply_node *node)
{
	const struct apply_change *change = apply_node_change(node, CIB);
	const struct file *old = file_find(&node->now, CIB);
	struct apply_cib cib;
	if (!change)
		return;
	apply_cib(&cib, old && old->content ? old->content : "", change->file.content);
	struct json_object *act = manifest_act(manifest, "cib");
	json_put_string(act, "merge", cib.merge);
	json_put_string(act, "remove", cib.remove);
	manifest_put(manifest, &change->file);
	apply_cib_free(&cib);
}
