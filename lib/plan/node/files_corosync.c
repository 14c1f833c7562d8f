/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Corosync: all nodes and the key are known when the medium is made, so nobody has to create or join a cluster by hand.
 */
#include "plan/cluster/ring_files.h"
#include "plan/node/files_parts.h"

#include "plan/cluster/fencing.h"

static void add_nodes(struct text *text, const struct cluster *cluster)
{
	text_add(text, "nodelist {\n");
	for (int i = 0; i < cluster->n; i++)
		text_add(text,
			 "\tnode {\n"
			 "\t\tname: %s\n"
			 "\t\tnodeid: %d\n"
			 "\t\tring0_addr: %s\n"
			 "\t\tring1_addr: %s\n"
			 "\t}\n",
			 cluster->node[i].name, cluster->node[i].number, ipv4_text(cluster->node[i].ring).s,
			 ipv4_text(cluster->node[i].address).s);
	text_add(text, "}\n\n");
}

/*
 * Link 0 is the ring, which has its own ways round a dead cable, and the LAN as the last one. Link 1 is the LAN itself,
 * for the case that routing fails. Corosync uses the living link with the highest priority. The times of knet's pings
 * derive from the token: a link is given up after half of it, so the other link takes over before a node is missed.
 */
static void add_links(struct text *text)
{
	for (int link = 0; link < 2; link++)
		text_add(text,
			 "\tinterface {\n"
			 "\t\tlinknumber: %d\n"
			 "\t\tknet_link_priority: %d\n"
			 "\t}\n",
			 link, link == 0 ? 10 : 1);
}

/*
 * Corosync asks for the device's vote when the membership changes. The vote has to arrive before the watchdogs act on a
 * missing quorum; SBD refuses a sync_timeout longer than its own. The device gives up a dead node after 1.2 times
 * "timeout", so that is set to what is left. A forged vote can cost data. Corosync's "tls: on" would also believe a
 * device that offers no TLS, so it is "required". Without TLS it helps that no guest may use the device's address
 * (files_filter.c).
 */
static void add_device(struct text *text, const struct cluster *cluster)
{
	const struct profile *profile = cluster->profile;
	text_add(text,
		 "\tdevice {\n"
		 "\t\tmodel: net\n"
		 "\t\tvotes: 1\n"
		 "\t\ttimeout: %u\n"
		 "\t\tsync_timeout: %u\n"
		 "\t\tnet {\n"
		 "\t\t\thost: %s\n"
		 "\t\t\talgorithm: ffsplit\n"
		 "\t\t\ttls: %s\n"
		 "\t\t}\n"
		 "\t}\n",
		 profile->watchdog * 600, fencing_sync_ms(cluster), ipv4_text(profile->quorum_device).s,
		 profile->quorum_tls ? "required" : "off");
}

/*
 * Two nodes: with two_node the survivor of a running cluster goes on. It implies wait_for_all, so a node that is
 * switched on alone waits for the other.
 *
 * An even number of nodes, cut into halves: the half with the lowest node of the last majority goes on. Nodes that
 * start know of no such majority, so they wait for more than half, but not for all: a cluster comes up after a power
 * cut even if a machine does not.
 */
static void add_quorum(struct text *text, const struct cluster *cluster)
{
	text_add(text, "quorum {\n\tprovider: corosync_votequorum\n");
	if (cluster->profile->quorum_device)
		add_device(text, cluster);
	else if (cluster->n == 2)
		text_add(text, "\ttwo_node: 1\n");
	else if (cluster->n % 2 == 0)
		text_add(text, "\tauto_tie_breaker: 1\n\tauto_tie_breaker_node: lowest\n");
	text_add(text, "}\n\n");
}

/*
 * Corosync's parser accepts nothing after an opening brace. The token is that of the profile: without the coefficient
 * it does not grow with the number of nodes. A node is out after 2.2 tokens.
 *
 * After each message the token goes round at full speed until it has found nothing to do for seqno_unchanged_const
 * rounds. The default is 30, and every monitor of a volume sends a message.
 */
static void conf(const struct files_job *job)
{
	const struct cluster *cluster = job->cluster;
	struct text text = TEXT_NULL;
	text_add(&text,
		 "totem {\n"
		 "\tversion: 2\n"
		 "\tcluster_name: %s\n"
		 "\ttransport: knet\n"
		 "\tcrypto_cipher: aes256\n"
		 "\tcrypto_hash: sha256\n"
		 "\ttoken: %u\n"
		 "\ttoken_coefficient: 0\n"
		 "\tseqno_unchanged_const: 4\n"
		 "\tlink_mode: passive\n",
		 cluster->profile->name, cluster->profile->token);
	add_links(&text);
	text_add(&text, "}\n\n");
	add_nodes(&text, cluster);
	add_quorum(&text, cluster);
	text_add(&text, "logging {\n\tto_logfile: no\n\tto_stderr: no\n\tto_syslog: yes\n}\n");
	file_add(job, "/etc/corosync/corosync.conf", 0644, SHOWN, &text);
}

/* node/tree/usr/lib/ringlet/quorum-certificate puts them where corosync-qdevice reads them. */
static void certificates(const struct files_job *job)
{
	const struct secrets *secrets = job->secrets;
	bool known = secrets && secrets->quorum_ca;
	file_add_text(job, "/etc/ringlet/quorum/cluster.pem", 0600, SECRET, "%s%s",
		      known ? secrets->quorum_private : SECRET_PLACEHOLDER "\n",
		      known ? secrets->quorum_certificate : "");
	file_add_secret(job, "/etc/ringlet/quorum/ca.crt", 0644, SHOWN, known ? secrets->quorum_ca : NULL);
}

void files_corosync(const struct files_job *job)
{
	conf(job);
	if (job->cluster->profile->quorum_tls)
		certificates(job);
	struct text key = TEXT_NULL;
	if (job->secrets)
		text_add_bytes(&key, job->secrets->corosync_key, COROSYNC_KEY_SIZE);
	else
		text_add(&key, SECRET_PLACEHOLDER "\n");
	file_add(job, COROSYNC_KEY, 0400, SECRET, &key);
}
