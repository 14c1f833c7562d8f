/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "revision.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/read_file.h"
#include "node_steps.h"
#include "ringlet/media/secrets_store.h"
#include "sys/publish.h"

#define HISTORY KEPT_FOLDER "/history.json"
/* By the shell, because nodes of any release keep it. */
#define READ "cd / && [ ! -e ." HISTORY " ] || cat ." HISTORY
#define READ_KEPT "cd / && [ ! -e ." KEPT_FILE " ] || cat ." KEPT_FILE

static char *base_path(const struct profile *profile)
{
	char *path = secrets_store_path(profile);
	memcpy(strrchr(path, '.'), ".base", sizeof ".base");
	return path;
}

static void look_here(struct revision *r, const struct profile *profile)
{
	char *secrets = secrets_store_path(profile), *base = base_path(profile), *real = realpath(profile->path, NULL);
	r->secrets = read_file(secrets, NULL, 1 << 20);
	r->base = read_file(base, NULL, 8192);
	r->by = xasprintf("%s:%s", node_ssh_person(), real ? real : profile->path);
	if (r->base) {
		r->base_is_foreign = strchr(r->base, ' ') && !strstr(r->base, r->by);
		r->base[strcspn(r->base, " \r\n")] = '\0';
	}
	free(real);
	free(base);
	free(secrets);
}

/* NULL: see the report. */
static struct json_object *history_of(const struct node_ssh *ssh, int node, struct report *report)
{
	char *text;
	const int result = node_ask(&(struct node_walk){.ssh = ssh}, node, READ, NULL, &text, report);
	struct json_object *history = result < 0 ? NULL : json_tokener_parse(*text ? text : "[]");
	free(text);
	if (result < 0 || json_object_is_type(history, json_type_array))
		return history;
	report_warning(report, ssh->cluster->node[node - 1].name, HISTORY " is damaged, and does not count");
	json_object_put(history);
	return json_object_new_array();
}

static int ask_kept(struct revision *r, int node, struct report *report)
{
	const struct node_walk walk = {.ssh = r->ssh};
	char *text;
	const int result = node_ask(&walk, node, READ_KEPT, NULL, &text, report);
	r->kept = json_tokener_parse(text);
	secret_forget(text);
	if (result == 0 && !json_member(r->kept, "files", json_type_object)) {
		json_object_put(r->kept);
		r->kept = NULL;
		return node_ask(&walk, node, "cd / && cat ." APPLY_PROFILE, NULL, &r->profile, report);
	}
	r->profile = xstrdup(json_string(r->kept, "profile"));
	return result;
}

int revision_look(struct revision *r, const struct node_ssh *ssh, bool all, struct report *report)
{
	struct report silent = REPORT_NULL;
	int newest = 0;
	*r = (struct revision){.ssh = ssh};
	look_here(r, ssh->cluster->profile);
	for (int i = 0; i < ssh->cluster->n; i++) {
		struct json_object *history =
			history_of(ssh, i + 1, all || (!newest && i + 1 == ssh->cluster->n) ? report : &silent);
		if (!history && all)
			return -1;
		r->length[i] = history ? json_object_array_length(history) : 0;
		if (history && (!newest || r->length[i] > r->length[newest - 1])) {
			json_object_put(r->history);
			r->history = json_object_get(history);
			newest = i + 1;
		}
		json_object_put(history);
	}
	report_free(&silent);
	return newest ? ask_kept(r, newest, report) : -1;
}

/* NAME.base may travel with the profile, as in git, while the secrets do not. Then it says nothing about them. */
char *revision_lacks(const struct revision *r, const struct secrets *secrets, const char *prefix)
{
	const struct cluster *cluster = r->ssh->cluster;
	struct history_copy copy = {history_settings(cluster->profile->text, r->secrets, cluster->id), r->base, r->by};
	struct json_object *files = kept_files(cluster->profile, secrets);
	struct text lines = TEXT_NULL;
	history_add_files(copy.settings, files, cluster->id);
	history_lacks(&lines, r->history, &copy, prefix);
	copy.base = NULL;
	if (r->base_is_foreign && starts_with(HISTORY_SECRETS, prefix))
		history_lacks(&lines, r->history, &copy, HISTORY_SECRETS);
	json_object_put(copy.settings);
	json_object_put(files);
	return text_take(&lines);
}

void revision_note_base(const struct revision *r, struct report *report)
{
	struct report why = REPORT_NULL;
	const char *id = history_last_id(r->history);
	char *path = base_path(r->ssh->cluster->profile), *line = xasprintf("%s %s\n", id, r->by);
	if ((r->base_is_foreign || strcmp(r->base ? r->base : "", id) != 0) &&
	    publish(path, line, strlen(line), 0644, &why) < 0)
		report_warning(report, path, "%s; so this copy may later be taken for an old one",
			       why.messages[0].text);
	report_free(&why);
	free(line);
	free(path);
}

void revision_note_fetched(const struct node_ssh *ssh)
{
	for (int node = 1; node <= ssh->cluster->n; node++) {
		struct run r = {0};
		node_ssh_run(ssh, node, "rm -f " KEPT_UNFETCHED, &r);
		run_free(&r);
	}
}

static void add(struct revision *r, const char *profile, const char *secrets, const char *by)
{
	struct json_object *settings = history_settings(profile, secrets, r->ssh->cluster->id);
	if (r->kept)
		history_add_files(settings, json_member(r->kept, "files", json_type_object), r->ssh->cluster->id);
	history_add(r->history, settings, by, time(NULL));
	json_object_put(settings);
}

void revision_begin(struct revision *r)
{
	if (json_object_array_length(r->history) == 0)
		add(r, r->profile, r->kept ? json_string(r->kept, "secrets") : r->secrets, "");
}

/* The history is last, because it says whose files count. */
static int store_on(const struct revision *r, int node, bool remind, struct report *report)
{
	char *kept = json_text(json_object_get(r->kept));
	char *history = json_text(json_object_get(r->history));
	int result = node_put(r->ssh, node, KEPT_FILE, kept, strlen(kept), report);
	if (result == 0 && remind)
		result = node_put(r->ssh, node, KEPT_UNFETCHED, "", 0, report);
	if (result == 0)
		result = node_put(r->ssh, node, HISTORY, history, strlen(history), report);
	secret_forget(kept);
	free(history);
	return result;
}

int revision_store(struct revision *r, struct report *report)
{
	const size_t before = json_object_array_length(r->history);
	int result = 0;
	add(r, json_string(r->kept, "profile"), json_string(r->kept, "secrets"), r->by);
	for (int node = 1; node <= r->ssh->cluster->n && result == 0; node++) {
		result = store_on(r, node, node_ssh_self() && json_object_array_length(r->history) > before, report);
		if (node == 1 && result == 0)
			revision_note_base(r, report);
	}
	if (result == 0 && !node_ssh_self())
		revision_note_fetched(r->ssh);
	return result;
}

int revision_record(struct revision *r, const struct secrets *secrets, struct report *report)
{
	if (!r->secrets)
		return report_error(report, r->ssh->cluster->profile->path, "its secrets cannot be read any more");
	revision_begin(r);
	json_object_put(r->kept);
	r->kept = kept_make(r->ssh->cluster->profile, r->secrets, secrets);
	return revision_store(r, report);
}

void revision_free(struct revision *r)
{
	json_object_put(r->history);
	json_object_put(r->kept);
	secret_forget(r->secrets);
	free(r->profile);
	free(r->base);
	free(r->by);
}

struct json_object *revision_keys(const char *old, const char *next)
{
	struct json_object *before = history_settings(old, NULL, ""), *after = history_settings(next, NULL, "");
	struct json_object *keys = history_difference(before, after, true);
	json_object_put(before);
	json_object_put(after);
	return keys;
}

void revision_show_keys(struct text *text, const char *old, const char *next)
{
	struct json_object *keys = revision_keys(old, next), *setting;
	if (!keys)
		return;
	text_add(text, "changes of the profile\n");
	for (const char *sign = "-+"; *sign; sign++) {
		struct json_object *list = json_member(keys, *sign == '-' ? "removed" : "added", json_type_array);
		for (size_t i = 0; (setting = json_object_array_get_idx(list, i)); i++)
			text_add(text, "  %c %s\n", *sign, json_object_get_string(setting));
	}
	text_add(text, "\n");
	json_object_put(keys);
}
