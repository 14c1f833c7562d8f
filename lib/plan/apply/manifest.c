/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/apply/manifest.h"

#include <nettle/base64.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "base/json.h"

/* --- files ------------------------------------------------------------------------------------------- */

void manifest_file_write(struct json_object *object, const struct file *file)
{
	json_put_string(object, "path", file->path);
	if (file->target) {
		json_put_string(object, "target", file->target);
		return;
	}
	char *content = xcalloc(1, BASE64_ENCODE_RAW_LENGTH(file->length) + 1);
	base64_encode_raw(content, file->length, (const uint8_t *)file->content);
	json_put_number(object, "mode", file->mode);
	json_put_string(object, "content", content);
	free(content);
}

static bool is_path(const char *path)
{
	return path[0] == '/' && path[1] && path[1] != '/' && !strstr(path, "/../") && !ends_with(path, "/..");
}

int manifest_file_read(struct file_list *list, struct json_object *object)
{
	struct json_object *mode = json_member(object, "mode", json_type_int);
	const char *target = json_string(object, "target"), *content = json_string(object, "content");
	struct base64_decode_ctx base64;
	struct file *file = ARRAY_APPEND(list->files, list->count);
	*file = (struct file){.path = xstrdup(json_string(object, "path")),
			      .mode = (mode_t)json_object_get_int(mode) & 07777,
			      .target = *target ? xstrdup(target) : NULL};
	if (!is_path(file->path))
		return -1;
	if (*target)
		return 0;
	file->content = xcalloc(1, strlen(content) + 1);
	base64_decode_init(&base64);
	bool whole = base64_decode_update(&base64, &file->length, (uint8_t *)file->content, strlen(content), content) &&
		     base64_decode_final(&base64);
	return whole && mode && json_member(object, "content", json_type_string) ? 0 : -1;
}

/* --- writing ----------------------------------------------------------------------------------------- */

struct json_object *manifest_new(void)
{
	struct json_object *manifest = json_object_new_object();
	json_put_number(manifest, "format", MANIFEST_FORMAT);
	json_put_array(manifest, "acts");
	return manifest;
}

struct json_object *manifest_act(struct json_object *manifest, const char *name)
{
	struct json_object *act = json_add_object(json_member(manifest, "acts", json_type_array));
	json_put_string(act, "act", name);
	return act;
}

void manifest_put(struct json_object *manifest, const struct file *file)
{
	manifest_file_write(manifest_act(manifest, "put"), file);
}

void manifest_put_text(struct json_object *manifest, const char *path, mode_t mode, const char *text)
{
	manifest_put(
		manifest,
		&(struct file){.path = (char *)path, .mode = mode, .content = (char *)text, .length = strlen(text)});
}

void manifest_remove(struct json_object *manifest, const char *path)
{
	json_put_string(manifest_act(manifest, "remove"), "path", path);
}

struct json_object *manifest_run(struct json_object *manifest, const char *format, ...)
{
	struct json_object *act = manifest_act(manifest, "run"), *argv = json_put_array(act, "argv");
	char *save = NULL;
	char *line = FORMATTED(format);
	for (char *word = strtok_r(line, " ", &save); word; word = strtok_r(NULL, " ", &save))
		json_object_array_add(argv, json_object_new_string(word));
	free(line);
	return act;
}

struct json_object *manifest_rule(struct json_object *manifest, const char *command)
{
	struct json_object *act = NULL;
	char *copy = xstrdup(command), *rest = copy;
	for (char *line; (line = strsep(&rest, ";"));) {
		line += strspn(line, " ");
		const char *sign = strchr("?!", *line) ? strsep(&line, " ") : NULL;
		act = manifest_run(manifest, "%s", line + (*line == '-'));
		if (sign)
			json_put_string(act, *sign == '?' ? "if" : "unless", sign + 1);
		if (*line == '-')
			json_put_bool(act, "may_fail", true);
	}
	free(copy);
	return act;
}

/* --- checking ---------------------------------------------------------------------------------------- */

static bool has_text(struct json_object *act, const char *key)
{
	return json_member(act, key, json_type_string);
}

static bool has_words(struct json_object *act, const char *key, bool paths)
{
	const size_t count = json_length(act, key);
	for (size_t i = 0; i < count; i++) {
		struct json_object *word = json_item(act, key, i);
		if (!json_object_is_type(word, json_type_string) || (paths && !is_path(json_object_get_string(word))))
			return false;
	}
	return count > 0;
}

static bool is_file(struct json_object *act)
{
	struct file_list list = FILE_LIST_NULL;
	int result = manifest_file_read(&list, act);
	file_list_free(&list);
	return result == 0;
}

static bool has_nodes(struct json_object *act, struct report *report) /* NOLINT(misc-no-recursion) */
{
	const size_t count = json_length(act, "nodes");
	for (size_t i = 0; i < count; i++) {
		struct json_object *node = json_item(act, "nodes", i);
		if (!has_text(node, "name") || !has_text(node, "program") ||
		    manifest_check(json_member(node, "manifest", json_type_object), report) < 0)
			return false;
	}
	return count > 0 && count <= NODES_MAX;
}

static bool is_whole(struct json_object *act, const char *name, struct report *report) /* NOLINT(misc-no-recursion) */
{
	if (strcmp(name, "read") == 0)
		return has_words(act, "paths", true);
	if (strcmp(name, "profile") == 0)
		return has_text(act, "text");
	if (strcmp(name, "put") == 0)
		return is_file(act);
	if (strcmp(name, "remove") == 0)
		return is_path(json_string(act, "path"));
	if (strcmp(name, "run") == 0)
		return has_words(act, "argv", false);
	if (strcmp(name, "unused") == 0)
		return json_member(act, "vlan", json_type_int);
	if (strcmp(name, "cib") == 0)
		return has_text(act, "merge") && has_text(act, "remove");
	if (strcmp(name, "on") == 0)
		return has_nodes(act, report);
	if (strcmp(name, "remember") == 0)
		return has_text(act, "name");
	if (strcmp(name, "vacant") == 0)
		return has_text(act, "volume");
	if (strcmp(name, "join") == 0)
		return has_words(act, "names", false);
	return strcmp(name, "rest") == 0 || strcmp(name, "recall") == 0;
}

int manifest_check(struct json_object *manifest, struct report *report) /* NOLINT(misc-no-recursion) */
{
	struct json_object *acts = json_member(manifest, "acts", json_type_array);
	if (!acts || json_int(manifest, "format") != MANIFEST_FORMAT)
		return report_error(report, NULL, "this is not a whole manifest of format %d", MANIFEST_FORMAT);
	for (size_t i = 0; i < json_object_array_length(acts); i++) {
		struct json_object *act = json_object_array_get_idx(acts, i);
		if (!is_whole(act, json_string(act, "act"), report))
			return report_error(report, NULL, "act %zu of the manifest, '%s', is unknown or incomplete",
					    i + 1, json_string(act, "act"));
	}
	return 0;
}
