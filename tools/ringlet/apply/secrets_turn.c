/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "secrets_turn.h"

#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "node_tar.h"
#include "plan/apply/apply.h"

#define FOLDER "var/lib/ringlet/secrets"

#define RECEIVE NODE_APPLY_UNIT "sh -ec 'rm -rf " FOLDER "; mkdir -m 700 " FOLDER "; tar -C " FOLDER " -xpmf -; sync'"
#define TURN NODE_APPLY_UNIT "sh " FOLDER "/turn"

/* For each node. */
static const char put[] = "set -eu\n"
			  "for file in $(cd " FOLDER "/new && find . -type f); do\n"
			  "	mv \"" FOLDER "/new/$file\" \"$file\"\n"
			  "done\n"
			  "sync\n";

/*
 * Corosync loads the new key on all nodes beside the old one, then uses it, then forgets the old one. A node without
 * the new file would be cut off, so each has it before the first is told. Each is told, because one that restarted in
 * the middle of an earlier try may be alone.
 *
 * DRBD looks at its secret when two halves connect. The second round reconnects those that lost each other between
 * their changes. When drbdadm fails, it prints the secret.
 */
static const char turn[] =
	"drbd='drbdadm adjust all >/dev/null 2>&1 || { echo DRBD does not take its new secret >&2; exit 1; }'\n"
	"each 'test -e " FOLDER "/put'\n"
	"each 'sh " FOLDER "/put'\n"
	"each 'corosync-cfgtool -R >/dev/null'\n"
	"each \"$drbd\"\n"
	"each \"$drbd; systemctl restart ringlet-nics.service; rm -r " FOLDER "\"\n";

static bool is_shared(const char *path)
{
	return strcmp(path, "/etc/corosync/authkey") == 0 ||
	       (starts_with(path, "/etc/drbd.d/") && ends_with(path, ".res"));
}

static void add_script(struct node_tar *tar, const char *name, const char *text)
{
	node_tar_add(tar, name, 0600, text, strlen(text), NULL);
}

static int send(const struct node_walk *walk, const struct secrets *secrets, int node, const char *script,
		struct report *report)
{
	struct file_list files;
	struct node_tar tar;
	node_files(&files, walk->ssh->cluster, secrets, node, NULL);
	node_tar_begin(&tar);
	add_script(&tar, "put", put);
	add_script(&tar, "turn", script);
	for (size_t i = 0; i < files.count; i++) {
		const struct file *file = &files.files[i];
		char *path = xasprintf("new%s", file->path);
		if (is_shared(file->path))
			node_tar_add(&tar, path, file->mode, file->content, file->length, NULL);
		free(path);
	}
	int result = node_tar_end(&tar);
	if (result < 0)
		report_error(report, walk->ssh->cluster->node[node - 1].name, "its files cannot be packed");
	else
		result = node_do(walk, node, RECEIVE, &tar.bytes, report);
	text_free(&tar.bytes);
	file_list_free(&files);
	return result;
}

/* Without a new password it only looks. */
#define PASSWORD "ringctl backup password"

bool secrets_backup_can_turn(const struct node_walk *walk, struct report *report)
{
	struct report why = REPORT_NULL;
	if (!walk->ssh->cluster->profile->backup_to)
		return false;
	bool can = node_do(walk, 1, PASSWORD " </dev/null", NULL, &why) == 0;
	if (!can)
		report_warning(report, NULL, "the backups keep their password (%s). To try again, add: --only backup",
			       why.messages[0].text);
	report_free(&why);
	return can;
}

/* Now the nodes still have the old password, and the ssh key that the backups' server knows. */
static int turn_backup(const struct node_walk *walk, const struct secrets *secrets, struct report *report)
{
	char *next = secrets->backup_password, *old = secrets->also->backup_password;
	if (!next || !old || strcmp(next, old) == 0)
		return 0;
	return node_do(walk, 1, PASSWORD, &(struct text){.s = next, .length = strlen(next)}, report);
}

int secrets_turn(const struct node_walk *walk, const struct secrets *secrets, struct report *report)
{
	const struct cluster *cluster = walk->ssh->cluster;
	struct text script = TEXT_NULL;
	int result = 0;
	apply_script_each(&script, cluster);
	text_add(&script, "%s", turn);
	for (int node = 1; node <= cluster->n && result == 0; node++)
		result = send(walk, secrets, node, script.s, report);
	if (result == 0)
		result = node_do(walk, 1, TURN, NULL, report);
	for (int node = 1; node <= cluster->n && result == 0; node++)
		result = node_await_healthy(walk, node, report);
	text_free(&script);
	return result == 0 ? turn_backup(walk, secrets, report) : result;
}
