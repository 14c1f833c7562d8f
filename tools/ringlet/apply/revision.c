/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "revision.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/decode.h"
#include "base/read_file.h"
#include "plan/apply/apply.h"
#include "plan/backup/backup_names.h"
#include "ringlet/load.h"
#include "sys/log/fault.h"
#include "sys/os/publish.h"

#define READ(how, path) NODE_SCRIPT(node, how, "." path)
#define FORGET_BEHIND NODE_SCRIPT(node, "rm", "-f", "." STORED_BEHIND, "." FAULTS "/" CATCH_UP_FAULT)

static void read_local(struct revision *r, const struct profile *profile)
{
	char *real = realpath(profile->path, NULL);
	r->secrets = text_read(secrets_store_path(profile).s, 1 << 20, AS_STORED, &(struct text_error){0});
	r->base = read_file(beside_profile(profile, ".base").s, NULL, 8192);
	r->by = xasprintf("%s:%s", node_ssh_person(), real ? real : profile->path);
	if (r->base) {
		r->base_is_foreign = strchr(r->base, ' ') && !strstr(r->base, r->by);
		r->base[strcspn(r->base, " \r\n")] = '\0';
	}
	free(real);
}

/* NULL: see the report. */
static struct json_object *history_of(const struct node_ssh *ssh, int node, struct report *report)
{
	char *text;
	const int result = node_ssh_output(ssh, node, READ("get", STORED_HISTORY), NULL, &text, report);
	struct json_object *history = result < 0 ? NULL : json_tokener_parse(*text ? text : "[]");
	free(text);
	if (result < 0 || json_object_is_type(history, json_type_array))
		return history;
	report_warning(report, node_ssh_name(ssh, node), STORED_HISTORY " is damaged, and does not count");
	json_object_put(history);
	return json_object_new_array();
}

/* What a node keeps, and since when. */
struct candidate {
	int node;
	struct json_object *config; /* NULL: nothing */
	long long time;
	int weight;
};

static int read_config(struct candidate *c, const struct node_ssh *ssh, struct report *report)
{
	char *text, *json;
	const int result = node_ssh_output(ssh, c->node, READ("get_dated", STORED_FILE), NULL, &text, report);
	c->time = strtoll(text, &json, 10);
	c->config = json_tokener_parse(json);
	secret_forget(text);
	if (!json_member(c->config, "files", json_type_object)) {
		json_object_put(c->config);
		c->config = NULL;
	}
	return result;
}

/* Without a history, a password for backups counts first, then the majority, and then the earlier installation. */
static const struct candidate *elect(struct candidate *all, int count)
{
	const struct candidate *best = all;
	for (struct candidate *c = all; c < all + count; c++) {
		char *password = stored_value(json_string(c->config, "secrets"), "backup", "password");
		c->weight = password ? NODES_MAX : 0;
		secret_forget(password);
		for (int i = 0; c->config && i < count; i++)
			c->weight += json_object_equal(c->config, all[i].config);
		if (c->weight > best->weight || (c->weight == best->weight && c->time < best->time))
			best = c;
	}
	return best;
}

static int find_config(struct revision *r, int newest, struct report *report)
{
	struct candidate all[NODES_MAX] = {0};
	int count = 0, result = 0;
	for (int node = 1; node <= r->ssh->cluster->n && result == 0; node++)
		if (node == newest || (r->of_node[node - 1] && json_object_array_length(r->history) == 0)) {
			all[count].node = node;
			result = read_config(&all[count++], r->ssh, report);
		}
	r->config = json_object_get(elect(all, count)->config);
	while (count)
		json_object_put(all[--count].config);
	if (result == 0 && !r->config)
		return node_ssh_output(r->ssh, newest, READ("cat", APPLY_PROFILE), NULL, &r->profile, report) |
		       node_ssh_output(r->ssh, newest, READ("get_password", BACKUP_ENVIRONMENT), NULL, &r->password,
				       report);
	r->profile = xstrdup(json_string(r->config, "profile"));
	return result;
}

static int64_t time_of(struct json_object *history, size_t index)
{
	return json_int(json_object_array_get_idx(history, index), "time");
}

/* The longer one counts. Not so one that a node from an old medium has begun anew, while it was alone. */
static bool outranks(struct json_object *one, struct json_object *other)
{
	const size_t length = json_object_array_length(one), other_length = json_object_array_length(other);
	if (length && other_length && time_of(one, 0) != time_of(other, 0))
		return time_of(one, 0) < time_of(other, 0);
	return length > other_length;
}

int revision_read(struct revision *r, const struct node_ssh *ssh, bool all, struct report *report)
{
	int newest = 0;
	*r = (struct revision){.ssh = ssh};
	read_local(r, ssh->cluster->profile);
	for (int i = 0; i < ssh->cluster->n; i++) {
		const bool last_hope = !newest && i + 1 == ssh->cluster->n;
		if (node_ssh_is_absent(ssh, i + 1) && !last_hope)
			continue;
		r->of_node[i] = history_of(ssh, i + 1, all || last_hope ? report : NULL);
		if (!r->of_node[i] && all)
			return -1;
		if (r->of_node[i] && (!newest || outranks(r->of_node[i], r->of_node[newest - 1])))
			newest = i + 1;
	}
	if (!newest)
		return -1;
	r->history = json_object_get(r->of_node[newest - 1]);
	return find_config(r, newest, report);
}

/* Each id derives from the one before. */
enum revision_state revision_state(const struct revision *r, int node)
{
	struct json_object *own = r->of_node[node - 1];
	if (!own)
		return REVISION_UNKNOWN;
	const size_t length = json_object_array_length(own);
	if (length &&
	    strcmp(history_last_id(own), json_string(json_object_array_get_idx(r->history, length - 1), "id")) != 0)
		return REVISION_DIVERGED;
	return length < json_object_array_length(r->history) ? REVISION_BEHIND : REVISION_CURRENT;
}

void revision_warn_unconfirmed(const struct revision *r, struct report *report)
{
	int answers = 0;
	for (int i = 0; i < r->ssh->cluster->n; i++)
		answers += r->of_node[i] != NULL;
	if (json_object_array_length(r->history) == 0 && 2 * answers <= r->ssh->cluster->n && !r->ssh->alone)
		report_warning(report, NULL,
			       "profile and secrets are those of an installation medium; nodes that do not answer may "
			       "have newer ones");
}

/* RESTIC_PASSWORD is a person's, who may change it. A rotation has both passwords until its end. */
bool revision_drops_password(const struct revision *r)
{
	const char *config = json_string(r->config, "secrets"), *own = r->secrets ? r->secrets : "";
	char *made = r->password ? xstrndup(r->password, strcspn(r->password, "\n"))
				 : stored_value(config, "backup", "password");
	char *given = stored_value(config, "backup", "RESTIC_PASSWORD"),
	     *next = stored_value(own, "backup", "RESTIC_PASSWORD");
	const bool drops = (made && !strstr(own, made)) || (given && !next && !strstr(own, given));
	secret_forget(next);
	secret_forget(given);
	secret_forget(made);
	return drops && !json_true(r->config, "rotating");
}

/* NAME.base may travel with the profile, as in git, while the secrets do not. Then it says nothing about them. */
struct history_missing revision_lacks(const struct revision *r, const struct secrets *secrets, const char *prefix)
{
	const struct cluster *cluster = r->ssh->cluster;
	struct history_copy copy = {history_settings(cluster->profile->text, r->secrets, cluster->id), r->base, r->by};
	struct json_object *files = stored_files(cluster->profile, secrets);
	struct history_missing missing = {0};
	history_add_files(copy.settings, files, cluster->id);
	history_lacks(&missing, r->history, &copy, prefix);
	copy.base = NULL;
	if (r->base_is_foreign && starts_with(HISTORY_SECRETS, prefix))
		history_lacks(&missing, r->history, &copy, HISTORY_SECRETS);
	json_object_put(copy.settings);
	json_object_put(files);
	return missing;
}

void revision_write_base(const struct revision *r, struct report *report)
{
	struct report why = REPORT_NULL;
	const char *id = history_last_id(r->history);
	const struct path path = beside_profile(r->ssh->cluster->profile, ".base");
	char *line = xasprintf("%s %s\n", id, r->by);
	if ((r->base_is_foreign || strcmp(r->base ? r->base : "", id) != 0) &&
	    publish(path.s, line, strlen(line), 0644, &why) < 0)
		report_warning(report, path.s, "%s; so this copy may later be taken for an old one",
			       why.messages[0].text);
	report_free(&why);
	free(line);
}

void revision_mark_fetched(const struct node_ssh *ssh)
{
	for (int node = 1; node <= ssh->cluster->n; node++)
		node_ssh_try(ssh, node, RUN_ARGV("rm", "-f", STORED_UNFETCHED), 0);
}

static void add(struct revision *r, const char *profile, const char *secrets, const char *by)
{
	struct json_object *settings = history_settings(profile, secrets, r->ssh->cluster->id);
	if (r->config)
		history_add_files(settings, json_member(r->config, "files", json_type_object), r->ssh->cluster->id);
	history_add(r->history, settings, by, time(NULL));
	json_object_put(settings);
}

void revision_begin(struct revision *r)
{
	if (json_object_array_length(r->history) == 0)
		add(r, r->profile, r->config ? json_string(r->config, "secrets") : r->secrets, "");
}

/* The history is last, because it says whose files count. */
static int store_on(const struct revision *r, int node, bool remind, const char *obstacle, struct report *report)
{
	char *config = json_text(json_object_get(r->config));
	char *history = json_text(json_object_get(r->history));
	int result = node_ssh_put(r->ssh, node, STORED_FILE, config, strlen(config), report);
	if (result == 0)
		result = obstacle ? node_ssh_put(r->ssh, node, STORED_BEHIND, obstacle, strlen(obstacle), report)
				  : node_ssh_checked(r->ssh, node, FORGET_BEHIND, report);
	if (result == 0 && remind)
		result = node_ssh_put(r->ssh, node, STORED_UNFETCHED, "", 0, report);
	if (result == 0)
		result = node_ssh_put(r->ssh, node, STORED_HISTORY, history, strlen(history), report);
	secret_forget(config);
	free(history);
	return result;
}

int revision_store_on(const struct revision *r, int node, const char *obstacle, struct report *report)
{
	return r->config ? store_on(r, node, false, obstacle, report) : report_error(report, STORED_FILE, "is damaged");
}

int revision_store(struct revision *r, struct report *report)
{
	const size_t before = json_object_array_length(r->history);
	int result = 0;
	add(r, json_string(r->config, "profile"), json_string(r->config, "secrets"), r->by);
	const bool changed = json_object_array_length(r->history) > before;
	if (r->ssh->absent && !changed) /* that node may have died between the record and its turn */
		history_repeat(r->history, r->by, time(NULL));
	for (int node = 1, stored = 0; node <= r->ssh->cluster->n && result == 0; node++) {
		if (node_ssh_is_absent(r->ssh, node))
			continue;
		result = store_on(r, node, node_ssh_self() && changed, NULL, report);
		if (!stored++ && result == 0)
			revision_write_base(r, report);
	}
	if (result == 0 && !node_ssh_self())
		revision_mark_fetched(r->ssh);
	return result;
}

int revision_record(struct revision *r, const struct secrets *secrets, struct report *report)
{
	if (!r->secrets)
		return report_error(report, r->ssh->cluster->profile->path, "its secrets cannot be read any more");
	revision_begin(r);
	json_object_put(r->config);
	r->config = stored_config(r->ssh->cluster->profile, r->secrets, secrets);
	return revision_store(r, report);
}

void revision_free(struct revision *r)
{
	json_object_put(r->history);
	json_object_put(r->config);
	for (int i = 0; i < NODES_MAX; i++)
		json_object_put(r->of_node[i]);
	secret_forget(r->password);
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
