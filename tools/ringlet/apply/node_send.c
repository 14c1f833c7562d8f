/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "node_send.h"

#include <stdlib.h>
#include <string.h>

static int take_files(struct file_list *list, struct json_object *answer)
{
	struct json_object *files = json_member(answer, "files", json_type_array);
	int result = files ? 0 : -1;
	for (size_t i = 0; result == 0 && i < json_object_array_length(files); i++)
		result = manifest_file_read(list, json_object_array_get_idx(files, i));
	return result;
}

static char *why_not(const struct run *r, struct json_object *answer)
{
	if (node_ssh_answered(r) && *json_string(answer, "error"))
		return xstrdup(json_string(answer, "error"));
	if (r->status == 0)
		return xstrdup("its answer is no JSON of 'ringctl apply'; does a login there print something?");
	return node_ssh_error(r);
}

int node_send(const struct node_ssh *ssh, const struct apply_step *step, unsigned seconds, struct file_list *files,
	      char **why)
{
	const char *manifest = json_object_to_json_string_ext(step->manifest, JSON_C_TO_STRING_PLAIN);
	const char *const *as_unit = RUN_ARGV(NODE_SSH_AS_UNIT(NODE_SEND_UNIT), step->program, "apply");
	struct run r = {.input = manifest, .input_length = strlen(manifest), .seconds = seconds};
	node_ssh_run(ssh, step->node, step->kind == APPLY_STEP_CHANGE ? as_unit : RUN_ARGV(step->program, "apply"), &r);
	struct json_object *answer = json_tokener_parse(r.output);
	bool done = r.status == 0 && json_true(answer, "done") && (!files || take_files(files, answer) == 0);
	bool away = !node_ssh_answered(&r);
	*why = done ? NULL : why_not(&r, answer);
	json_object_put(answer);
	run_free(&r);
	return done ? 0 : away ? -1 : 1;
}

int node_read(const struct node_ssh *ssh, const struct apply_node *node, const char *const *paths,
	      struct file_list *list, struct report *report)
{
	struct json_object *manifest = manifest_new(), *all = json_put_array(manifest_act(manifest, "read"), "paths");
	char *why;
	for (; *paths; paths++)
		json_object_array_add(all, json_object_new_string(*paths));
	const struct apply_step step = {APPLY_STEP_SEND, node->node->number, .program = apply_node_program(node),
					.manifest = manifest};
	int result =
		node_send(ssh, &step, 300, list, &why) == 0 ? 0 : report_error(report, node->node->name, "%s", why);
	json_object_put(manifest);
	free(why);
	return result;
}
