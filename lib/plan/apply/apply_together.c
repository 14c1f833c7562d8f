/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Changes that cannot wait for one node after the other. Both ends of a cable need the same MTU. And nodes that
 * disagree about who is fenced, how and when would risk the data.
 */
#include <fnmatch.h>
#include <string.h>

#include "base/id.h"
#include "plan/apply/apply_parts.h"
#include "plan/cluster/fencing.h"
#include "plan/cluster/ring_files.h"

const char *apply_together_mark(enum apply_together together)
{
	static const char *const marks[] = {"", "together: mtu\n", "together: fencing\n", ""};
	return marks[together];
}

static bool fencing_differs(const struct cluster *old, const struct cluster *next)
{
	return old->profile->quorum_device != next->profile->quorum_device ||
	       old->profile->quorum_tls != next->profile->quorum_tls ||
	       cluster_fails_over(old) != cluster_fails_over(next) ||
	       (cluster_has_watchdog(next) && old->profile->watchdog != next->profile->watchdog);
}

static bool was_begun(const char *unfinished, enum apply_together together)
{
	return unfinished && strstr(unfinished, apply_together_mark(together));
}

enum apply_together apply_together(const struct cluster *old, const struct cluster *next, const char *unfinished)
{
	if (fencing_differs(old, next) || was_begun(unfinished, TOGETHER_FENCING))
		return TOGETHER_FENCING;
	if (old->profile->cable_mtu != next->profile->cable_mtu || was_begun(unfinished, TOGETHER_MTU))
		return TOGETHER_MTU;
	return TOGETHER_NOTHING;
}

static bool take_rule(struct apply_change *change, const struct apply_rule *rules, size_t count)
{
	for (size_t k = 0; k < count; k++)
		if (fnmatch(rules[k].path, change->file.path, 0) == 0) {
			change->rule = &rules[k];
			change->effect = rules[k].effect;
			return true;
		}
	return false;
}

void apply_together_rules(struct apply_changes *changes, enum apply_together together)
{
	static const struct apply_rule rules[] = {
		{"/etc/systemd/network/10-to*.network", APPLY_CLUSTER,
		 "networkctl reload; systemctl restart ringlet-nics.service", "has the MTU of a cable"},
		{"/etc/default/sbd", APPLY_CLUSTER, NULL, "has the time of the watchdog"},
		{"/etc/systemd/system/*/sbd.service", APPLY_CLUSTER, NULL, "starts the watchdog"},
		{"/etc/systemd/system/*/corosync-qdevice.service", APPLY_CLUSTER, NULL, "asks the quorum device"},
	};
	static const struct apply_rule ring[] = {
		{"/etc/systemd/network/10-to*.network", APPLY_CLUSTER,
		 "networkctl reload; systemctl restart ringlet-nics.service", "is for a cable"},
		{"/etc/hosts", APPLY_SERVICE, "networkctl reload; systemctl restart ringlet-nics.service",
		 "has the other nodes, which the ports and the tunnel learn anew"},
		{"/etc/drbd.d/global_common.conf", APPLY_CLUSTER, NULL, "DRBD reads it anew"},
	};
	static const struct apply_rule apart[] = {
		{"/etc/drbd.d/*.res", APPLY_CLUSTER, NULL, "says where a volume has its replicas"},
		{APPLY_COROSYNC, APPLY_CLUSTER, NULL, "has the list of nodes"},
	};
	size_t count = together >= TOGETHER_FENCING ? sizeof rules / sizeof *rules : together == TOGETHER_MTU;
	for (size_t i = 0; i < changes->count; i++) {
		struct apply_change *change = &changes->change[i];
		take_rule(change, rules, count);
		if (together != TOGETHER_RING)
			continue;
		take_rule(change, ring, sizeof ring / sizeof *ring);
		change->apart = take_rule(change, apart, sizeof apart / sizeof *apart);
	}
}

/* --- before ------------------------------------------------------------------------------------------ */

const char *apply_needs_rolling(const struct apply_job *job, const struct apply_node *node, bool other_keys)
{
	if (node->release.comes)
		return "a new release";
	if (job->renumbers || node->profile.gateway != job->nodes->cluster->profile->gateway)
		return "a change of the LAN";
	if (apply_node_restarts(node))
		return "a restart";
	return other_keys ? "a change of the ssh keys" : NULL;
}

/* Without its vote, two nodes would be worse off than before: the loss of one would reset the other. */
void apply_check_qdevice(struct apply_job *job)
{
	const struct ipv4_text address = ipv4_text(job->nodes->cluster->profile->quorum_device);
	for (int node = 1; node <= job->nodes->cluster->n; node++) {
		struct json_object *manifest = apply_step(job, APPLY_STEP_CHECK, node, NULL)->manifest;
		json_put_format(manifest_run(manifest, "nc -z -w 20 %s 5403", address.s), "else",
				"the quorum device %s does not answer it on port 5403; start corosync-qnetd there",
				address.s);
	}
}

int apply_together_check(struct apply_job *job, struct report *report)
{
	const struct profile *profile = job->nodes->cluster->profile;
	bool fencing = job->nodes->together == TOGETHER_FENCING;
	for (int i = 0; i < job->nodes->cluster->n; i++) {
		const struct apply_node *node = &job->nodes->node[i];
		const char *other = apply_needs_rolling(job, node, apply_node_change(node, APPLY_KEYS));
		if (!other)
			continue;
		report_error(report, profile->path,
			     "all nodes change %s at the same moment, but %s needs one node after the other. "
			     "Apply the profile with the old %s first, then this one",
			     fencing ? "their fencing" : "the MTU", other,
			     fencing ? "watchdog, quorum-device, quorum-tls and ipmi" : "mtu");
		return 1;
	}
	if (fencing && profile->quorum_device)
		apply_check_qdevice(job);
	return 0;
}

/* --- the steps --------------------------------------------------------------------------------------- */

static void lead(struct json_object *leader, const struct apply_job *job)
{
	const struct apply_nodes *nodes = job->nodes;
	bool fencing = nodes->together == TOGETHER_FENCING;
	int n = nodes->cluster->n;
	struct apply_each each = apply_on(leader, nodes, 1, n, true);
	for (int i = 0; i < each.n; i++)
		apply_files_begin(each.manifest[i], job, &nodes->node[i]);
	if (fencing) {
		apply_begin_maintenance(leader, nodes, n);
		apply_prepare_stop(leader, nodes);
		apply_stop(leader, nodes, 1, n);
	}
	each = apply_on(leader, nodes, 1, n, true);
	for (int i = 0; i < each.n; i++)
		apply_files_put(each.manifest[i], &nodes->node[i], i == 0);
	if (fencing)
		apply_join(leader, nodes, 1, n);
	else
		manifest_run(leader, "corosync-cfgtool -R");
	apply_files_put_cib(leader, &nodes->node[0]);
	if (fencing)
		apply_end_maintenance(leader, nodes->cluster);
	each = apply_on(leader, nodes, 1, n, true);
	for (int i = 0; i < each.n; i++)
		manifest_remove(each.manifest[i], APPLY_UNFINISHED);
}

/* Without fencing a volume may run only at home, and would restart its guests to get there. */
void apply_together_steps(struct apply_job *job)
{
	const struct apply_nodes *nodes = job->nodes;
	for (int i = 0; i < nodes->cluster->n && !nodes->unmanaged; i++)
		if (cluster_fails_over(&nodes->node[i].cluster) && !cluster_fails_over(nodes->cluster))
			apply_step(job, APPLY_STEP_RETURN, i + 1, "its volume comes home");
	job->advice = nodes->together == TOGETHER_FENCING
			      ? "guests keep running, but none fails over until this change has ended. " APPLY_AGAIN
			      : "not all nodes may have the new MTU. " APPLY_AGAIN;
	lead(apply_step(job, APPLY_STEP_CHANGE, 1, "changes all nodes at once")->manifest, job);
	job->advice = NULL;
}

/* --- secrets ----------------------------------------------------------------------------------------- */

/* The content of APPLY_UNFINISHED. With the second, maintenance mode is set, and the nodes may have different keys. */
#define KEY_BEGUN "together: key\n"
#define KEY_MIXED "together: mixed keys\n"

static bool file_contains(const struct apply_node *node, const char *path, const char *text)
{
	const char *content = apply_node_file(node, path);
	return content && strstr(content, text);
}

/*
 * The file alone is no proof, because the change may have been cut off before Corosync had it. The sums are: they
 * change only in the next step of the rotation.
 */
static bool key_is_in_use(const struct apply_nodes *nodes)
{
	const struct file *key = file_find(&nodes->node[0].next, COROSYNC_KEY);
	char digest[DIGEST_TEXT];
	bool recorded = false;
	digest_of(digest, key->content, key->length);
	for (int i = 0; i < nodes->cluster->n; i++) {
		const struct apply_node *node = &nodes->node[i];
		const struct file *now = file_find(&node->now, COROSYNC_KEY);
		if (!now || now->length != key->length || memcmp(now->content, key->content, key->length) != 0)
			return false;
		recorded = recorded || file_contains(node, FILES_SUMS, digest) ||
			   file_contains(node, APPLY_UNFINISHED, FILES_SUMS);
	}
	return recorded;
}

/* Nodes with different keys cannot join. Where Pacemaker still runs, a person may have ended maintenance mode since. */
static void hold_for_key(struct json_object *leader, const struct apply_nodes *nodes)
{
	bool mixed = file_contains(&nodes->node[0], APPLY_UNFINISHED, KEY_MIXED);
	struct apply_each each = apply_on(leader, nodes, 1, nodes->cluster->n, false);
	for (int i = 0; i < each.n; i++)
		if (mixed)
			manifest_rule(each.manifest[i], "-crm_attribute --name maintenance-mode --update true");
		else
			manifest_put_text(each.manifest[i], APPLY_UNFINISHED, 0600, KEY_BEGUN);
	if (mixed)
		return;
	apply_begin_maintenance(leader, nodes, each.n);
	apply_prepare_stop(leader, nodes);
	manifest_put_text(leader, APPLY_UNFINISHED, 0600, KEY_MIXED);
}

/* A running Corosync that reloads its key may lose a member, which would be fenced. So all of them restart. */
static void change_key(struct json_object *leader, const struct apply_nodes *nodes)
{
	int n = nodes->cluster->n;
	hold_for_key(leader, nodes);
	apply_stop(leader, nodes, 1, n);
	struct apply_each each = apply_on(leader, nodes, 1, n, true);
	for (int i = 0; i < each.n; i++)
		manifest_put(each.manifest[i], file_find(&nodes->node[i].next, COROSYNC_KEY));
	apply_join(leader, nodes, 1, n);
	manifest_put_text(leader, APPLY_UNFINISHED, 0600, KEY_BEGUN);
	apply_end_maintenance(leader, &nodes->node[0].cluster); /* the profile may have another watchdog by now */
	/* The tunnel's keys change with the ports'. Without a cable, the leader could then tell no other node. */
	each = apply_on(leader, nodes, 2, n, false);
	for (int i = 0; i < each.n; i++)
		manifest_run(each.manifest[i], "systemd-run --on-active=10 --timer-property=AccuracySec=1s "
					       "systemctl restart ringlet-tunnel.service");
	each = apply_on(leader, nodes, 1, n, false);
	for (int i = 0; i < each.n; i++) {
		manifest_run(each.manifest[i], "systemctl restart ringlet-nics.service");
		manifest_remove(each.manifest[i], APPLY_UNFINISHED);
	}
}

static void put_resources(struct json_object *manifest, const struct file_list *files)
{
	for (size_t i = 0; i < files->count; i++)
		if (fnmatch("/etc/drbd.d/*.res", files->files[i].path, 0) == 0)
			manifest_put(manifest, &files->files[i]);
}

/*
 * Nobody can accept two of these secrets, so nothing begins before the first node has reached all.
 *
 * DRBD looks at its secret when two replicas connect. The second round reconnects those that lost each other between
 * their changes. When drbdadm fails, it prints the secret.
 */
void apply_steps_secrets(struct apply_steps *steps, const struct apply_nodes *nodes)
{
	struct apply_job job = {.steps = steps, .nodes = nodes};
	*steps = (struct apply_steps){0};
	struct json_object *leader = apply_step(&job, APPLY_STEP_CHANGE, 1, NULL)->manifest;
	int n = nodes->cluster->n;
	apply_on(leader, nodes, 1, n, false);
	struct apply_each files = apply_on(leader, nodes, 1, n, false), drbd[2];
	for (int round = 0; round < 2; round++)
		drbd[round] = apply_on(leader, nodes, 1, n, false);
	for (int i = 0; i < files.n; i++) {
		put_resources(files.manifest[i], &nodes->node[i].next);
		for (int round = 0; round < 2; round++)
			json_put_string(manifest_run(drbd[round].manifest[i], "drbdadm adjust all"), "else",
					"DRBD does not take its new secret");
	}
	if (!key_is_in_use(nodes)) {
		job.advice = "guests keep running, but none fails over until this change has ended. To go on, run the "
			     "same command again";
		leader = apply_step(&job, APPLY_STEP_CHANGE, 1, "restarts Corosync and Pacemaker on all nodes")
				 ->manifest;
		change_key(leader, nodes);
		job.advice = NULL;
	}
	apply_step(&job, APPLY_STEP_AWAIT, 0, NULL);
}
