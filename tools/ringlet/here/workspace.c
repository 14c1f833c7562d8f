/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "workspace.h"

#include <errno.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/conf.h"
#include "base/read_file.h"
#include "newcomer.h"
#include "plan/apply/apply.h"
#include "plan/failover/alone.h"
#include "ringlet/apply/nodes_absent.h"
#include "ringlet/commands.h"
#include "ringlet/media/secrets_store.h"
#include "ringlet/media/secrets_text.h"
#include "sys/os/publish.h"

/* Other values for these would lock the nodes out of each other, or of their backups. */
#define MADE_KEYS "@(cluster/*|volume*|page/*|quorum-device/*|backup/password|*/ssh-host-*)"

/* The least of a profile that is valid and names the nodes. */
#define LOGIN_KEYS "@(cluster/@(name|network|ssh-key|root-password-hash)|cables/network|node[[:blank:]]*/address)"

#define refuse(work, ...) (report_error(&(work)->conn.report, NULL, __VA_ARGS__), 1)

static int put(struct workspace *work, const char *name, const char *suffix, const char *text)
{
	char *flat = stored_file_name(name);
	const int result = publish(path_format("%s/%s%s", work->folder, flat, suffix).s, text, strlen(text), 0600,
				   &work->conn.report);
	free(flat);
	return result;
}

int workspace_write(struct workspace *work)
{
	struct json_object *files = json_member(work->copy, "files", json_type_object);
	const char *name = work->self.cluster;
	json_object_iter it;
	if (!files)
		return refuse(
			work,
			"this node keeps no profile and secrets yet; on the admin PC, run once: ringlet apply PROFILE");
	json_object_object_foreachC (files, it)
		if (put(work, it.key, "", json_string(files, it.key)) < 0)
			return -1;
	return put(work, name, ".conf", json_string(work->copy, "profile")) |
	       put(work, name, ".secrets", json_string(work->copy, "secrets")) |
	       put(work, name, ".base", json_string(work->copy, "base"));
}

static struct path profile_path(const struct workspace *work)
{
	return path_format("%s/%s.conf", work->folder, work->self.cluster);
}

static char *login_profile(const char *profile)
{
	struct text text = TEXT_NULL;
	struct conf conf = conf_begin(profile);
	char *section = xstrdup("");
	while (conf_next(&conf)) {
		if (conf.section) {
			free(section);
			section = xstrdup(conf.section);
			continue;
		}
		char *name = xasprintf("%s/%s", section, conf.key);
		if (fnmatch(LOGIN_KEYS, name, FNM_EXTMATCH | FNM_CASEFOLD) == 0)
			text_add(&text, "[%s]\n%.*s\n", section, (int)conf.raw_length, conf.raw);
		free(name);
	}
	conf_free(&conf);
	free(section);
	return text_take(&text);
}

/*
 * An upgrade stores the later release's profile and secrets before any node has its package. If it stops, this release
 * must still reach the nodes. The nodes keep only what was checked, so nothing unknown in it is a typing error.
 */
static int tolerate_later_release(struct workspace *work)
{
	struct loaded kept;
	struct secrets secrets;
	const struct path path = profile_path(work);
	char *login = login_profile(json_string(work->copy, "profile"));
	work->later_profile = load_profile(&kept, path.s, CLUSTER_ID_NONE) != 0;
	unsetenv(SECRETS_SKIP_UNKNOWN);
	if (kept.profile.name) {
		if (secrets_text_read(&secrets, json_string(work->copy, "secrets"), &kept.profile, path.s, false,
				      &kept.report) != 0)
			setenv(SECRETS_SKIP_UNKNOWN, "1", 1);
		secrets_free(&secrets);
	}
	const int result = work->later_profile ? put(work, work->self.cluster, ".conf", login) : 0;
	load_free(&kept);
	free(login);
	return result;
}

int workspace_connect(struct workspace *work)
{
	if (workspace_write(work) != 0 || tolerate_later_release(work) != 0)
		return 1;
	connection_close(&work->conn);
	report_free(&work->conn.report);
	const int status = connection_open_quietly(&work->conn, profile_path(work).s);
	if (status == EXIT_FINE && access("." ALONE_MARK, F_OK) == 0)
		nodes_alone_find(&work->conn.ssh);
	if (status == EXIT_FINE)
		newcomer_admit(&work->conn.loaded.cluster, &work->conn.report);
	/* No command may take the shortened profile for the cluster's. */
	return status != EXIT_FINE || (work->later_profile && workspace_write(work) != 0);
}

bool workspace_changes_ring(const struct workspace *work)
{
	return newcomer_count_nodes(json_string(work->copy, "profile")) != work->conn.loaded.cluster.n;
}

int workspace_open(struct workspace *work)
{
	char *ini = read_file("etc/ringlet/node.ini", NULL, WORKSPACE_FILE_MAX);
	*work = (struct workspace){.root = realpath(".", NULL), .copy = json_read_file("." STORED_FILE)};
	const bool is_node = ini && node_ini_read(&work->self, ini) == 0;
	free(ini);
	if (!is_node)
		return refuse(work, "this machine is no node of a cluster");
	setenv(NODE_SSH_SELF, work->self.name, 1);
	char folder[] = "run/user/ringlet.XXXXXX"; /* hidden from the same services as /root */
	if (make_folders("run/user") < 0 || !mkdtemp(folder))
		return refuse(work, "no folder can be made in /run/user: %s", strerror(errno));
	work->folder = realpath(folder, NULL);
	return workspace_connect(work);
}

void workspace_close(struct workspace *work)
{
	revision_free(&work->revision);
	connection_close(&work->conn);
	if (work->folder)
		remove_tree(work->folder);
	json_object_put(work->copy);
	free(work->folder);
	free(work->root);
}

/* This node's own is old if it was installed from an old medium. */
int workspace_fetch(struct workspace *work)
{
	if (revision_read(&work->revision, &work->conn.ssh, false, &work->conn.report) < 0)
		return -1;
	struct json_object *newest = work->revision.config;
	if (!newest)
		return refuse(work, "the newest profile is not kept; on the admin PC, run: ringlet apply PROFILE");
	if (json_true(newest, "rotating"))
		return refuse(work, "the secrets are being rotated; end that on the admin PC: ringlet apply PROFILE");
	const bool same = json_object_equal(work->copy, newest);
	json_object_put(work->copy);
	work->copy = NULL;
	json_object_deep_copy(newest, &work->copy, NULL);
	json_put_string(work->copy, "base", history_last_id(work->revision.history));
	return same ? 0 : workspace_connect(work);
}

/* A browser sends a file's name without its folder. */
static int change_file(struct workspace *work, const struct profile *profile, const char *name, const char *content)
{
	const char *named[] = {profile->certificate, profile->certificate_key, profile->cacert, profile->backup_cacert};
	struct text all = TEXT_NULL;
	const char *exact = NULL, *like = NULL;
	bool ambiguous = false;
	for (size_t i = 0; i < sizeof named / sizeof *named; i++) {
		if (!named[i])
			continue;
		char *flat = stored_file_name(named[i]);
		text_add(&all, "%s%s", all.length ? " or " : "; rename it to ", flat);
		if (strcmp(name, named[i]) == 0 || strcmp(name, flat) == 0) {
			exact = named[i];
		} else if (strcmp(name, basename(named[i])) == 0) {
			ambiguous = ambiguous || (like && strcmp(like, named[i]) != 0);
			like = named[i];
		}
		free(flat);
	}
	char *kept = exact || (like && !ambiguous) ? stored_file_name(exact ? exact : like) : NULL;
	const int result =
		kept ? 0
		     : refuse(work, "the profile names %s '%s'%s", ambiguous ? "more than one file" : "no file", name,
			      all.length ? all.s : "; name it there as certificate, certificate-key or cacert");
	if (kept)
		json_put_string(json_member(work->copy, "files", json_type_object), kept, content);
	text_free(&all);
	free(kept);
	return result;
}

/* A profile with errors is refused later, with their lines. */
static int change_files(struct workspace *work, struct json_object *files)
{
	struct profile profile;
	struct report errors = REPORT_NULL;
	json_object_iter it;
	int result = 0;
	if (profile_read_text(&profile, "", json_string(work->copy, "profile"), &errors) == 0)
		json_object_object_foreachC (files, it)
			result |= change_file(work, &profile, it.key, json_string(files, it.key));
	profile_free(&profile);
	report_free(&errors);
	return result;
}

static int change_secrets(struct workspace *work, const char *section, struct json_object *keys)
{
	json_object_iter it;
	if (!json_object_is_type(keys, json_type_object))
		return refuse(work, "the change has no keys for [%s]", section);
	json_object_object_foreachC (keys, it) {
		char *name = xasprintf("%s/%s", section, it.key);
		const bool made = fnmatch(MADE_KEYS, name, FNM_EXTMATCH | FNM_CASEFOLD) == 0;
		free(name);
		if (made)
			return refuse(work, "%s in [%s] is made by Ringlet, and cannot be set", it.key, section);
		char *text = stored_with_value(json_string(work->copy, "secrets"), section, it.key,
					       json_object_get_string(it.val));
		if (!text)
			return refuse(work, "no line of the secrets can hold this value of %s in [%s]", it.key,
				      section);
		json_put_string(work->copy, "secrets", text);
		secret_forget(text);
	}
	return 0;
}

int workspace_change(struct workspace *work, struct json_object *change)
{
	struct json_object *secrets = json_member(change, "secrets", json_type_object),
			   *files = json_member(change, "files", json_type_object);
	json_object_iter it;
	if (!change)
		return refuse(work, "standard input has no JSON object");
	if (json_member(change, "profile", json_type_string)) {
		if (strcmp(json_string(change, "was"), json_string(work->copy, "profile")) != 0)
			return refuse(
				work,
				"the profile has changed since you opened it; open it again, and repeat your edit");
		json_put_string(work->copy, "profile", json_string(change, "profile"));
	}
	if (files && change_files(work, files) != 0)
		return 1;
	if (secrets)
		json_object_object_foreachC (secrets, it)
			if (change_secrets(work, it.key, it.val) != 0)
				return 1;
	return 0;
}

/* Only the last node may come or go. Keys that were made now would fit no installed server. */
static int validate_nodes(struct workspace *work, const struct cluster *next)
{
	const struct cluster *old = &work->conn.loaded.cluster;
	for (int i = 0; i < old->n && i < next->n; i++)
		if (old->node[i].address != next->node[i].address || strcmp(old->node[i].name, next->node[i].name) != 0)
			return refuse(work, "other names or addresses " NODE_SSH_NEEDS_PC);
	if (old->n == next->n)
		return 0;
	if (abs(old->n - next->n) > 1)
		return refuse(work, "add or remove one node at a time");
	if (work->self.index > next->n)
		return refuse(work, "%s cannot remove itself; log in to %s", work->self.name, next->node[0].name);
	const char *last = next->node[next->n - 1].name;
	char *section = xasprintf("node %s", last);
	char *key = stored_value(json_string(work->copy, "secrets"), section, "ssh-host-public");
	const int result =
		key ? 0 : refuse(work, "%s has no medium yet; make one, and install the server from it", last);
	free(key);
	free(section);
	return result;
}

/* No refusal, because the medium may be meant for a disaster recovery. */
static void warn_of_misfit(struct workspace *work, const struct cluster *next)
{
	struct report why = REPORT_NULL;
	apply_allowed(&work->conn.loaded.cluster, next, &why);
	for (size_t i = 0; i < why.count; i++)
		report_warning(&work->conn.report, NULL, "this medium does not fit the running cluster: %s",
			       why.messages[i].text);
	report_free(&why);
}

/* Other warnings are left to the command that follows. */
int workspace_complete(struct workspace *work, bool for_medium)
{
	struct loaded next = {0};
	struct secrets secrets = {0};
	int result = workspace_write(work) != 0 || load_profile(&next, profile_path(work).s, CLUSTER_ID_NONE) != 0;
	if (result == 0 && !for_medium)
		result = validate_nodes(work, &next.cluster);
	if (result == 0 && for_medium && !work->later_profile)
		warn_of_misfit(work, &next.cluster);
	if (result == 0)
		result = secrets_store_get(&secrets, &next.profile, &next.report);
	if (result == 0 && secrets.page_password && !work->conn.secrets.page_hash)
		result = refuse(work, "without root-password-hash, root would get a password that nobody knows");
	if (result == 0)
		json_put_string(work->copy, "secrets", secrets.text);
	for (size_t i = 0; i < next.report.count; i++) {
		const struct message *said = &next.report.messages[i];
		if (said->severity == SEVERITY_ERROR)
			report_error(&work->conn.report, said->where ? basename(said->where) : NULL, "%s", said->text);
	}
	secrets_free(&secrets);
	load_free(&next);
	return result;
}

void workspace_command(struct argv *argv, const struct workspace *work, struct json_object *words, bool release)
{
	const struct path unpacked = path_format("%s" STORED_FOLDER "/release", work->root);
	argv_extend(argv, NODE_SCRIPT(enter, release ? unpacked.s : "", work->folder));
	for (size_t i = 0; i < json_object_array_length(words); i++) {
		argv_add(argv, "%s", json_object_get_string(json_object_array_get_idx(words, i)));
		if (i == 0)
			argv_add(argv, "%s.conf", work->self.cluster);
	}
}
