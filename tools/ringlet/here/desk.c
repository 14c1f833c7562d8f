/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "desk.h"

#include <errno.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "base/read_file.h"
#include "ringlet/commands.h"
#include "ringlet/media/secrets_store.h"
#include "sys/publish.h"

/* Other values for these would lock the nodes out of each other, or of their backups. */
#define MADE_KEYS "@(cluster/*|volume*|page/*|quorum-device/*|backup/password|*/ssh-host-*)"

/* find_package() of release.c looks beside the program. */
#define UNPACK                                                                                                         \
	"mkdir -p \"$1/deb\"; dpkg-deb --fsys-tarfile \"$1.deb\" | tar -xC \"$1\" --strip-components=3 "               \
	"./usr/bin/ringlet; "                                                                                          \
	"ln -f \"$1.deb\" \"$1/deb/ringlet-node_$(dpkg-deb -f \"$1.deb\" Version)_amd64.deb\"; PATH=$1:$PATH; "
#define ENTER "cd \"$2\"; shift 2; exec ringlet \"$@\""

#define refuse(desk, ...) (report_error(&(desk)->reach.report, NULL, __VA_ARGS__), 1)

struct json_object *desk_read(const char *path)
{
	char *text = read_file(path, NULL, DESK_LIMIT);
	struct json_object *object = text ? json_tokener_parse(text) : NULL;
	secret_forget(text);
	if (json_object_is_type(object, json_type_object))
		return object;
	json_object_put(object);
	return NULL;
}

static int put(struct desk *desk, const char *name, const char *suffix, const char *text)
{
	char *flat = kept_file_name(name), *path = xasprintf("%s/%s%s", desk->folder, flat, suffix);
	const int result = publish(path, text, strlen(text), 0600, &desk->reach.report);
	free(path);
	free(flat);
	return result;
}

int desk_lay(struct desk *desk)
{
	struct json_object *files = json_member(desk->copy, "files", json_type_object);
	const char *name = desk->self.cluster;
	json_object_iter it;
	if (!files)
		return refuse(
			desk,
			"this node keeps no profile and secrets yet; on the admin PC, run once: ringlet apply PROFILE");
	json_object_object_foreachC (files, it)
		if (put(desk, it.key, "", json_string(files, it.key)) < 0)
			return -1;
	return put(desk, name, ".conf", json_string(desk->copy, "profile")) |
	       put(desk, name, ".secrets", json_string(desk->copy, "secrets")) |
	       put(desk, name, ".base", json_string(desk->copy, "base"));
}

static char *profile_path(const struct desk *desk)
{
	return xasprintf("%s/%s.conf", desk->folder, desk->self.cluster);
}

static int reach(struct desk *desk)
{
	if (desk_lay(desk) != 0)
		return 1;
	char *path = profile_path(desk);
	nodes_reach_close(&desk->reach);
	report_free(&desk->reach.report);
	const int status = nodes_reach_open_quietly(&desk->reach, path);
	free(path);
	return status != EXIT_FINE;
}

int desk_open(struct desk *desk)
{
	char *ini = read_file("etc/ringlet/node.ini", NULL, DESK_LIMIT);
	*desk = (struct desk){.root = realpath(".", NULL), .copy = desk_read("." KEPT_FILE)};
	const bool is_node = ini && node_ini_read(&desk->self, ini) == 0;
	free(ini);
	if (!is_node)
		return refuse(desk, "this machine is no node of a cluster");
	setenv(NODE_SSH_SELF, desk->self.name, 1);
	char folder[] = "run/user/ringlet.XXXXXX"; /* hidden from the same services as /root */
	if (make_folders("run/user") < 0 || !mkdtemp(folder))
		return refuse(desk, "no folder can be made in /run/user: %s", strerror(errno));
	desk->folder = realpath(folder, NULL);
	return reach(desk);
}

void desk_close(struct desk *desk)
{
	struct run r = {.argv = RUN_ARGV("rm", "-r", desk->folder)};
	revision_free(&desk->revision);
	nodes_reach_close(&desk->reach);
	if (desk->folder)
		run(&r);
	run_free(&r);
	json_object_put(desk->copy);
	free(desk->folder);
	free(desk->root);
}

/* This node's own is old if it was installed from an old medium. */
int desk_fetch(struct desk *desk)
{
	if (revision_look(&desk->revision, &desk->reach.ssh, false, &desk->reach.report) < 0)
		return -1;
	struct json_object *newest = desk->revision.kept;
	if (!newest)
		return refuse(desk, "the newest profile is not kept; on the admin PC, run: ringlet apply PROFILE");
	if (json_true(newest, "rotating"))
		return refuse(desk, "the secrets are being rotated; end that on the admin PC: ringlet apply PROFILE");
	const bool same = json_object_equal(desk->copy, newest);
	json_object_put(desk->copy);
	desk->copy = NULL;
	json_object_deep_copy(newest, &desk->copy, NULL);
	json_put_string(desk->copy, "base", history_last_id(desk->revision.history));
	return same ? 0 : reach(desk);
}

static int change_secrets(struct desk *desk, const char *section, struct json_object *keys)
{
	json_object_iter it;
	if (!json_object_is_type(keys, json_type_object))
		return refuse(desk, "the change has no keys for [%s]", section);
	json_object_object_foreachC (keys, it) {
		char *name = xasprintf("%s/%s", section, it.key);
		const bool made = fnmatch(MADE_KEYS, name, FNM_EXTMATCH | FNM_CASEFOLD) == 0;
		free(name);
		if (made)
			return refuse(desk, "%s in [%s] is made by Ringlet, and cannot be set", it.key, section);
		char *text =
			kept_with(json_string(desk->copy, "secrets"), section, it.key, json_object_get_string(it.val));
		if (!text)
			return refuse(desk, "no line of the secrets can hold this value of %s in [%s]", it.key,
				      section);
		json_put_string(desk->copy, "secrets", text);
		secret_forget(text);
	}
	return 0;
}

int desk_change(struct desk *desk, struct json_object *change)
{
	struct json_object *secrets = json_member(change, "secrets", json_type_object),
			   *files = json_member(change, "files", json_type_object);
	json_object_iter it;
	if (!change)
		return refuse(desk, "standard input has no JSON object");
	if (json_member(change, "profile", json_type_string)) {
		if (strcmp(json_string(change, "was"), json_string(desk->copy, "profile")) != 0)
			return refuse(
				desk,
				"the profile has changed since you opened it; open it again, and repeat your edit");
		json_put_string(desk->copy, "profile", json_string(change, "profile"));
	}
	if (files)
		json_object_object_foreachC (files, it)
			json_put_string(json_member(desk->copy, "files", json_type_object), it.key,
					json_string(files, it.key));
	if (secrets)
		json_object_object_foreachC (secrets, it)
			if (change_secrets(desk, it.key, it.val) != 0)
				return 1;
	return 0;
}

static bool has_same_nodes(const struct cluster *one, const struct cluster *other)
{
	for (int i = 0; i < one->n && i < other->n; i++)
		if (one->node[i].address != other->node[i].address ||
		    strcmp(one->node[i].name, other->node[i].name) != 0)
			return false;
	return one->n == other->n;
}

/* Warnings are left to the command that follows. */
int desk_complete(struct desk *desk, bool same_nodes)
{
	struct loaded next = {0};
	struct secrets secrets = {0};
	char *path = profile_path(desk);
	int result = desk_lay(desk) != 0 || load_profile(&next, path, CLUSTER_ID_NONE) != 0;
	if (result == 0 && same_nodes && !has_same_nodes(&next.cluster, &desk->reach.loaded.cluster))
		result = refuse(desk, "other nodes or addresses " NODE_SSH_NEEDS_PC);
	if (result == 0)
		result = secrets_store_get(&secrets, &next.profile, &next.report);
	if (result == 0 && secrets.page_password && !desk->reach.secrets.page_hash)
		result = refuse(desk, "without root-password-hash, root would get a password that nobody knows");
	if (result == 0)
		json_put_string(desk->copy, "secrets", secrets.text);
	for (size_t i = 0; i < next.report.count; i++) {
		const struct message *said = &next.report.messages[i];
		if (said->severity == SEVERITY_ERROR)
			report_error(&desk->reach.report, said->where ? basename(said->where) : NULL, "%s", said->text);
	}
	secrets_free(&secrets);
	load_free(&next);
	free(path);
	return result;
}

void desk_command(struct argv *argv, const struct desk *desk, struct json_object *words, bool release)
{
	argv_add(argv, "sh");
	argv_pair(argv, "-ec", "exec 2>&1; %s" ENTER, release ? UNPACK : "");
	argv_pair(argv, "sh", "%s" KEPT_FOLDER "/release", desk->root);
	argv_add(argv, "%s", desk->folder);
	for (size_t i = 0; i < json_object_array_length(words); i++) {
		argv_add(argv, "%s", json_object_get_string(json_object_array_get_idx(words, i)));
		if (i == 0)
			argv_add(argv, "%s.conf", desk->self.cluster);
	}
}
