/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "revision.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/read_file.h"
#include "node_steps.h"
#include "ringlet/media/secrets_store.h"
#include "sys/publish.h"

#define HISTORY "/var/lib/ringlet/history.json"
/* By the shell, because nodes of any release keep it. */
#define READ "[ ! -e " HISTORY " ] || cat " HISTORY
#define WRITE                                                                                                          \
	"umask 077 && cat > " HISTORY ".new && [ $(wc -c < " HISTORY ".new) = %zu ] && sync " HISTORY                  \
	".new && mv " HISTORY ".new " HISTORY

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
	r->base = read_file(base, NULL, 256);
	if (r->base)
		r->base[strcspn(r->base, " \r\n")] = '\0';
	r->by = xasprintf("%s:%s", node_ssh_person(), real ? real : profile->path);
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
	return newest ? node_ask(&(struct node_walk){.ssh = ssh}, newest, "cd / && cat ." APPLY_PROFILE, NULL,
				 &r->profile, report)
		      : -1;
}

char *revision_lacks(const struct revision *r, const char *prefix)
{
	const struct cluster *cluster = r->ssh->cluster;
	const struct history_copy copy = {history_settings(cluster->profile->text, r->secrets, cluster->id), r->base,
					  r->by};
	struct text lines = TEXT_NULL;
	history_lacks(&lines, r->history, &copy, prefix);
	json_object_put(copy.settings);
	return text_take(&lines);
}

void revision_note_base(const struct revision *r, struct report *report)
{
	struct report why = REPORT_NULL;
	const char *id = history_last_id(r->history);
	char *path = base_path(r->ssh->cluster->profile), *line = xasprintf("%s\n", id);
	if (strcmp(r->base ? r->base : "", id) != 0 && publish(path, line, strlen(line), 0644, &why) < 0)
		report_warning(report, path, "%s; so this copy may later be taken for an old one",
			       why.messages[0].text);
	report_free(&why);
	free(line);
	free(path);
}

static void add(struct revision *r, const char *profile, const char *by)
{
	struct json_object *settings = history_settings(profile, r->secrets, r->ssh->cluster->id);
	history_add(r->history, settings, by, time(NULL));
	json_object_put(settings);
}

int revision_record(struct revision *r, struct report *report)
{
	struct text text = TEXT_NULL;
	int result = 0;
	if (json_object_array_length(r->history) == 0)
		add(r, r->profile, "");
	add(r, r->ssh->cluster->profile->text, r->by);
	text_add(&text, "%s\n",
		 json_object_to_json_string_ext(r->history, JSON_C_TO_STRING_PRETTY | JSON_C_TO_STRING_NOSLASHESCAPE));
	char *line = xasprintf(WRITE, text.length);
	for (int i = 0; i < r->ssh->cluster->n && result == 0; i++) {
		if (r->length[i] != json_object_array_length(r->history))
			result = node_do(&(struct node_walk){.ssh = r->ssh}, i + 1, line, &text, report);
		if (i == 0 && result == 0)
			revision_note_base(r, report);
	}
	free(line);
	text_free(&text);
	return result;
}

void revision_free(struct revision *r)
{
	json_object_put(r->history);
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
