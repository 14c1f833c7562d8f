/* SPDX-License-Identifier: GPL-3.0-or-later */
/* ringlet pull: replaces a profile by the one that its cluster runs on. */
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/decode.h"
#include "base/read_file.h"
#include "ringlet/apply/connection.h"
#include "ringlet/apply/revision.h"
#include "ringlet/media/secrets_store.h"
#include "rows.h"
#include "sys/os/publish.h"

static int replace(const char *path, const char *what, const char *fetched, struct report *report)
{
	struct stat st = {.st_mode = 0600};
	char *kept = NULL, *real = realpath(path, NULL);
	size_t length;
	char *own = read_file(path, &length, 1 << 20);
	if (!own)
		report_error(report, path, "cannot be read");
	stat(path, &st);
	for (unsigned number = 1; !kept || access(kept, F_OK) == 0; number++) {
		free(kept);
		kept = xasprintf("%s.%u", path, number);
	}
	const bool done = own && publish(kept, own, length, st.st_mode & 0777, report) == 0 &&
			  publish(real ? real : path, fetched, strlen(fetched), st.st_mode & 0777, report) == 0;
	if (done)
		printf("%s is now the cluster's %s; your copy is kept as %s\n", path, what, kept);
	secret_forget(own);
	free(real);
	free(kept);
	return done ? 0 : -1;
}

/* The nodes have only the hash of root's password, so the password is carried over. */
static int pull_secrets(const struct revision *revision, const struct connection *conn, struct report *report)
{
	const struct secrets *own = &conn->secrets;
	const char *fetched = json_string(revision->config, "secrets");
	if (!*fetched || json_true(revision->config, "rotating") || conn->rotation != ROTATION_NONE)
		return report_error(report, NULL,
				    "your secrets are outdated, and cannot be fetched before the last 'ringlet apply' "
				    "is run to its end"),
		       1;
	char *text = stored_with_value(fetched, "page", "password",
				       own->page_hash && strstr(fetched, own->page_hash) ? own->page_password : NULL);
	const int result =
		replace(secrets_store_path(&conn->loaded.profile).s, "secrets", text ? text : fetched, report);
	secret_forget(text);
	return result;
}

/* Where this copy has the file that the nodes keep under this name, or is to have it. */
static char *own_path(const struct profile *profile, const char *kept)
{
	static const char *const keys[][2] = {{"cluster", "certificate"},
					      {"cluster", "certificate-key"},
					      {"cluster", "cacert"},
					      {"backup", "cacert"}};
	char *flat = stored_file_name(kept), *path = NULL;
	for (size_t i = 0; i < sizeof keys / sizeof *keys && !path; i++) {
		char *name = stored_value(profile->text, keys[i][0], keys[i][1]),
		     *own = name ? stored_file_name(name) : NULL;
		if (own && strcmp(own, flat) == 0)
			path = secrets_store_named_path(profile, name);
		free(own);
		free(name);
	}
	path = path ? path : secrets_store_named_path(profile, flat);
	free(flat);
	return path;
}

static int pull_files(const struct revision *revision, const struct connection *conn, struct report *report)
{
	struct json_object *files = json_member(revision->config, "files", json_type_object);
	json_object_iter it;
	int result = 0;
	json_object_object_foreachC (files, it) {
		const char *text = json_string(files, it.key);
		char *path = own_path(&conn->loaded.profile, it.key);
		char *own = text_read(path, 1 << 20, "UTF-8", &(struct text_error){0});
		char *setting = xasprintf(HISTORY_FILE "%s =", it.key);
		struct history_missing lacks = revision_lacks(revision, &conn->secrets, setting);
		if (access(path, F_OK) < 0)
			result |= publish(path, text, strlen(text), 0600, report);
		else if (lacks.lines.length && (!own || strcmp(own, text) != 0))
			result |= replace(path, "certificate", text, report);
		text_free(&lacks.lines);
		free(setting);
		secret_forget(own);
		free(path);
	}
	return result;
}

/* That is never a change to be applied. */
static bool has_other_disk_key(const struct revision *revision, const struct secrets *own)
{
	char *key = stored_value(json_string(revision->config, "secrets"), "cluster", "disk-key");
	const bool other = key && (!own->disk_key || strcmp(key, own->disk_key) != 0);
	secret_forget(key);
	return other;
}

static int pull(const struct revision *revision, const struct connection *conn, struct report *report)
{
	const struct profile *profile = &conn->loaded.profile;
	struct text keys = TEXT_NULL;
	struct history_missing lacks = revision_lacks(revision, &conn->secrets, HISTORY_SECRETS);
	int result = lacks.lines.length || (revision->config && revision_drops_password(revision)) ||
				     has_other_disk_key(revision, &conn->secrets)
			     ? pull_secrets(revision, conn, report)
			     : 0;
	revision_show_keys(&keys, profile->text, revision->profile);
	fputs(keys.s ? keys.s : "", stdout);
	if (strcmp(profile->text, revision->profile + mark_length(revision->profile)) == 0)
		printf("%s is the cluster's profile already\n", profile->path);
	else if (result == 0)
		result = replace(profile->path, "profile", revision->profile, report);
	if (result == 0 && revision->config)
		result = pull_files(revision, conn, report);
	if (result == 0) {
		revision_write_base(revision, report);
		revision_mark_fetched(&conn->ssh);
	}
	text_free(&keys);
	text_free(&lacks.lines);
	return result;
}

int cmd_pull(struct call *call)
{
	const char *config = call_option(call, "ssh-config"), *at = call_option(call, "at");
	struct connection conn;
	struct revision revision = {0};
	if (at && (config || !ipv4_parse(at, &(uint32_t){0})))
		return option_wrong("--at needs an IPv4 address, and excludes --ssh-config");
	int status = connection_open(&conn, call->word[0], config, true);
	if (status == EXIT_FINE && at)
		connection_locate(&conn, at);
	if (status == EXIT_FINE) {
		const int result = revision_read(&revision, &conn.ssh, false, &conn.report);
		status = say_and_end(&conn.report, result ? result : pull(&revision, &conn, &conn.report));
	}
	revision_free(&revision);
	connection_close(&conn);
	return status;
}
