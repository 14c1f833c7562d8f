/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "connection.h"

#include <stdlib.h>
#include <string.h>

#include "node_steps.h"
#include "ringlet/commands.h"
#include "ringlet/media/secrets_store.h"

/* Keys that are made now fit no cluster that runs, so all have to be there. */
static int find_keys(const struct connection *conn, const char *path, struct report *report)
{
	const struct secrets *secrets = &conn->secrets;
	for (int i = 0; i < secrets->node_count; i++)
		if (!secrets->node[i].ssh_host_private || !secrets->drbd_secret[i]) {
			report_error(report, path,
				     "has no keys for %s. If it is a new node, make its medium with 'ringlet iso', and "
				     "install it first. Nodes cannot be renamed",
				     conn->loaded.profile.nodes[i].name);
			return 1;
		}
	return 0;
}

/* The second look finds passwords that the profile needs now, and a person has to enter. */
static int get_secrets(struct connection *conn, bool only_login)
{
	const struct profile *profile = &conn->loaded.profile;
	const struct path path = secrets_store_path(profile);
	struct report first = REPORT_NULL; /* the second look repeats its warnings */
	int result = secrets_store_look(&conn->secrets, profile, &first);
	if (result != 0 || only_login)
		report_append(&conn->report, &first);
	report_free(&first);
	if (result == 2)
		report_error(&conn->report, path.s,
			     "is missing; only with the secrets that made the media can the cluster be reached");
	if (result == 0)
		result = find_keys(conn, path.s, &conn->report);
	if (result == 0 && !only_login) {
		secrets_free(&conn->secrets);
		result = secrets_store_get(&conn->secrets, profile, &conn->report);
	}
	if (result == 0)
		result = secrets_renew_read(&conn->rotation, &conn->other, profile, &conn->report);
	if (conn->rotation == ROTATION_COMMITTED)
		conn->secrets.also = &conn->other;
	return result;
}

int connection_begin_rotation(struct connection *conn, unsigned kinds)
{
	conn->rotation = ROTATION_BEGUN;
	return secrets_renew_begin(&conn->other, &conn->secrets, kinds, &conn->loaded.profile, &conn->report);
}

int connection_commit_rotation(struct connection *conn)
{
	struct secrets old = conn->secrets;
	const struct node_ssh was = conn->ssh;
	if (secrets_renew_commit(&conn->loaded.profile, &conn->report) < 0)
		return -1;
	conn->rotation = ROTATION_COMMITTED;
	conn->secrets = conn->other;
	conn->other = old;
	conn->secrets.also = &conn->other;
	conn->other.also = NULL;
	explicit_bzero(&old, sizeof old);
	/* The nodes will show other host keys. */
	node_ssh_close(&conn->ssh);
	const int result = node_ssh_open(&conn->ssh, &conn->loaded.cluster, &conn->secrets, was.config, &conn->report);
	conn->ssh.tick = was.tick;
	return result;
}

static int open_loaded(struct connection *conn, const char *ssh_config, bool only_login)
{
	struct report said_before = REPORT_NULL;
	if (only_login) { /* so these files are not read */
		free(conn->loaded.profile.certificate);
		free(conn->loaded.profile.backup_cacert);
		free(conn->loaded.profile.cacert);
		conn->loaded.profile.cacert = NULL;
		conn->loaded.profile.certificate = conn->loaded.profile.backup_cacert = NULL;
	}
	int result = get_secrets(conn, only_login);
	if (result == 0)
		result = cluster_plan(&conn->loaded.cluster, &conn->loaded.profile, conn->secrets.cluster_id,
				      &said_before);
	report_free(&said_before);
	if (result == 0)
		result = node_ssh_open(&conn->ssh, &conn->loaded.cluster, &conn->secrets, ssh_config, &conn->report);
	return result == 0 ? EXIT_FINE : say_and_end(&conn->report, result);
}

int connection_open(struct connection *conn, const char *profile, const char *ssh_config, bool only_login)
{
	*conn = (struct connection){0};
	const int status = load_or_say(&conn->loaded, profile, CLUSTER_ID_NONE);
	return status == EXIT_FINE ? open_loaded(conn, ssh_config, only_login) : status;
}

int connection_open_quietly(struct connection *conn, const char *profile)
{
	*conn = (struct connection){0};
	return load_profile(&conn->loaded, profile, CLUSTER_ID_NONE) == 0 ? open_loaded(conn, NULL, true)
									  : say_and_end(&conn->loaded.report, 1);
}

int connection_finish(struct connection *conn, int result)
{
	run_event_end(&conn->ssh, result, &conn->report);
	const int status = say_and_end(&conn->report, result);
	return result == NODE_OWN_TURN ? EXIT_OWN_TURN : status;
}

/* The profile by which the node at ssh->address[0] lives. false: it does not answer, or not as a node. */
static bool ask_profile(struct profile *profile, struct connection *conn, const char *address)
{
	struct run r = {.seconds = 300};
	struct report said = REPORT_NULL;
	int result = node_ssh_run(&conn->ssh, 0, NODE_SCRIPT(node, "cat", "." APPLY_PROFILE), &r);
	if (result < 0) {
		char *why = node_ssh_error(&r);
		report_add(&conn->report, SEVERITY_NOTE, NULL, "--at %s: %s", address, why);
		free(why);
	} else {
		result = profile_read_text(profile, address, r.output, &said);
	}
	report_free(&said);
	run_free(&r);
	return result == 0;
}

void connection_locate(struct connection *conn, const char *address)
{
	struct profile old = {0};
	const struct node_ssh *ssh = &conn->ssh;
	const struct cluster *cluster = &conn->loaded.cluster;
	ipv4_parse(address, &ssh->address[0]);
	bool known = ask_profile(&old, conn, address);
	for (int i = 0; known && i < cluster->n && i < old.node_count; i++) {
		uint32_t next = cluster->node[i].address;
		if (old.nodes[i].address == next)
			continue;
		node_ssh_set_address(ssh, i + 1, old.nodes[i].address);
		if (!node_ssh_try(ssh, i + 1, RUN_ARGV("true"), 300))
			node_ssh_set_address(ssh, i + 1, next);
	}
	profile_free(&old);
}

void connection_close(struct connection *conn)
{
	run_lock_end(&conn->ssh);
	node_ssh_close(&conn->ssh);
	secrets_free(&conn->secrets);
	secrets_free(&conn->other);
	load_free(&conn->loaded);
}
