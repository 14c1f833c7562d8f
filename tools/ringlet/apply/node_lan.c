/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "node_lan.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "sys/await.h"

#define UNIT "ringlet-lan"
#define MINUTES 5		  /* until a node that nobody reaches takes its old address back */
#define PATIENCE 60		  /* seconds to reach a node at its new address alone */
#define BOTH APPLY_LAN_BOTH	  /* with this, the node has both addresses */
#define OFF APPLY_LAN_BOTH ".off" /* systemd-networkd does not read it */

/* For a shell in the root folder. addresses: on the LAN, " 192.0.2.11/24 " in each line; await: a command, for 20 s. */
static const char functions[] = "cd / && f=." BOTH " && "
				"addresses() { ip -4 -o address show dev " LAN_BRIDGE "; } && "
				"await() { for i in $(seq 200); do ! \"$@\" || return 0; sleep 0.1; done; "
				"echo \"in vain: $*\" >&2; return 1; } && ";

static bool moves(const struct apply_node *node, const struct cluster *next)
{
	return apply_lan_moves(&node->cluster, next, node->node->number);
}

bool lan_renumbers(const struct apply_nodes *nodes)
{
	for (int i = 0; i < nodes->cluster->n; i++) {
		const struct file *unfinished = file_find(&nodes->node[i].now, "/" APPLY_UNFINISHED);
		if (moves(&nodes->node[i], nodes->cluster) || file_find(&nodes->node[i].now, BOTH) ||
		    (unfinished && strstr(unfinished->content, BOTH "\n")))
			return true;
	}
	return false;
}

/* --- before ------------------------------------------------------------------------------------------ */

int lan_is_free(const struct apply_nodes *nodes, struct report *report)
{
	int result = 0;
	for (int i = 0; i < nodes->cluster->n && result >= 0; i++) {
		const struct apply_node *node = &nodes->node[i];
		char address[IPV4_TEXT];
		if (node->cluster.node[i].address == node->node->address)
			continue;
		/* -D: a question without a sender, which is not answered by the node itself; 1: somebody else does. */
		char *line = xasprintf("arping -D -q -f -w 3 -I " LAN_BRIDGE " %s",
				       ipv4_format(node->node->address, address));
		struct run r = {.seconds = 300};
		if (node_ssh_run(nodes->ssh, i + 1, line, &r) < 0) {
			bool away = r.status < 0 || r.status == NODE_SSH_AWAY;
			char *why = away ? node_ssh_why(&r)
				    : r.status == 1
					    ? xasprintf("another machine on the LAN has its new address %s", address)
					    : run_last_line(&r);
			report_error(report, node->node->name, "%s", why);
			result = away ? -1 : 1;
			free(why);
		}
		run_free(&r);
		free(line);
	}
	return result;
}

/* --- both addresses ------------------------------------------------------------------------------------ */

static int add_new_address(const struct node_walk *walk, const struct apply_node *node, struct report *report)
{
	const struct cluster *next = walk->ssh->cluster;
	int number = node->node->number;
	struct text both = TEXT_NULL;
	char *address = apply_lan_address(next, number), *content = apply_lan_both(&node->cluster, next, number);
	char *line = xasprintf("%smkdir -p ${f%%/*} && cat >$f && networkctl reload && has() { addresses | grep -qF "
			       "' %s '; } && await has",
			       functions, address);
	text_add(&both, "%s", content);
	node_say(walk, number, "takes its new address beside the old one");
	int result = node_do(walk, number, line, &both, report);
	text_free(&both);
	free(line);
	free(content);
	free(address);
	return result;
}

/* By a new connection. */
static int reach(const struct node_walk *walk, const struct apply_node *node, struct report *report)
{
	const struct cluster *next = walk->ssh->cluster;
	char address[IPV4_TEXT], network[IPV4_TEXT];
	struct run r = {.seconds = 300};
	node_ssh_move(walk->ssh, node->node->number, node->node->address);
	int result = node_ssh_run(walk->ssh, node->node->number, "true", &r);
	if (result < 0) {
		char *why = node_ssh_why(&r);
		report_error(report, node->node->name,
			     "at its new address %s %s. So the nodes keep their old ones. This machine needs a way to "
			     "%s/%u, for example an address there beside its own",
			     ipv4_format(node->node->address, address), why,
			     ipv4_format(next->profile->network.address, network), next->profile->network.prefix);
		free(why);
	}
	run_free(&r);
	return result;
}

static void take_back(const struct node_walk *walk, const struct apply_nodes *nodes)
{
	char *line = xasprintf("%srm -f $f && networkctl reload", functions);
	for (int i = 0; i < nodes->cluster->n; i++) {
		struct run r = {.seconds = 120};
		if (!moves(&nodes->node[i], nodes->cluster))
			continue;
		node_ssh_move(walk->ssh, i + 1, nodes->node[i].cluster.node[i].address);
		node_ssh_run(walk->ssh, i + 1, line, &r);
		run_free(&r);
	}
	free(line);
}

int lan_begin(const struct node_walk *walk, const struct apply_nodes *nodes, struct report *report)
{
	int result = 0;
	for (int i = 0; i < nodes->cluster->n && result == 0; i++)
		if (moves(&nodes->node[i], nodes->cluster))
			result = add_new_address(walk, &nodes->node[i], report);
	for (int i = 0; i < nodes->cluster->n && result == 0; i++)
		if (moves(&nodes->node[i], nodes->cluster))
			result = reach(walk, &nodes->node[i], report);
	if (result < 0)
		take_back(walk, nodes);
	return result;
}

/* --- only the new one ------------------------------------------------------------------------------------- */

/*
 * Corosync changes no address of a link that it uses. So all nodes take away the link over the LAN, and then add it
 * with the new addresses. The link over the ring serves them meanwhile.
 */
static int change_links(const struct node_walk *walk, const struct apply_nodes *nodes, struct report *report)
{
	static const char one[] = "cd / && f=." APPLY_COROSYNC " && sed '/^\\tinterface {/{N;N;N;/linknumber: 1/d};"
				  "/ring1_addr/d' $f >$f.new && mv $f.new $f",
			  tell[] = "corosync-cfgtool -R";
	char *both = xasprintf("%sf=." APPLY_COROSYNC " && one() { [ \"$(corosync-cfgtool -s | grep -c '^LINK ID')\" "
			       "= 1 ]; } && await one && cat >$f.new && mv $f.new $f",
			       functions);
	int n = nodes->cluster->n, result = 0;
	node_say(walk, 1, "has Corosync use the new addresses, on all nodes");
	for (int i = 0; i < n && result == 0; i++)
		result = node_do(walk, i + 1, one, NULL, report);
	if (result == 0)
		result = node_do(walk, 1, tell, NULL, report);
	for (int i = 0; i < n && result == 0; i++) {
		const struct file *file = file_find(&nodes->node[i].next, APPLY_COROSYNC);
		struct text whole = {.s = file->content, .length = file->length};
		result = node_do(walk, i + 1, both, &whole, report);
	}
	if (result == 0)
		result = node_do(walk, 1, tell, NULL, report);
	free(both);
	return result;
}

/*
 * The way back is ready before the old address goes, and forgotten by a command over a new connection. The old one may
 * have broken, so the result of the first command says nothing.
 */
static int give_up(const struct node_walk *walk, const struct apply_node *node, struct report *report)
{
	int number = node->node->number;
	char *line = xasprintf("%s[ -e $f ] || exit 0; systemctl stop " UNIT ".timer 2>/dev/null; "
			       "systemd-run --quiet --collect --working-directory=/ --unit=" UNIT
			       " --on-active=%dm sh -c 'mv ." OFF " ." BOTH " && networkctl reload' && "
			       "before=$(addresses) && mv $f ." OFF " && networkctl reload && "
			       "fewer() { [ \"$(addresses)\" != \"$before\" ]; } && await fewer",
			       functions, MINUTES);
	struct run r = {.seconds = 120};
	node_say(walk, number, "gives up its old address");
	node_ssh_run(walk->ssh, number, line, &r);
	run_free(&r);
	free(line);
	struct await wait = await_begin(PATIENCE, 1);
	int result;
	/* For a moment the node may have no address at all, which this machine notices before ssh loses patience. */
	do {
		struct run forget = {.seconds = 150};
		node_ssh_leave(walk->ssh, number);
		result = node_ssh_run(walk->ssh, number, "systemctl stop " UNIT ".timer; cd / && rm -f ." OFF, &forget);
		run_free(&forget);
	} while (result < 0 && await_more(&wait));
	if (result < 0)
		report_error(report, node->node->name,
			     "cannot be reached without its old address, and takes that back by itself within %d "
			     "minutes%s%s",
			     MINUTES + 1, walk->ssh->config ? ". Its new address belongs in " : "",
			     walk->ssh->config ? walk->ssh->config : "");
	return result;
}

int lan_end(const struct node_walk *walk, const struct apply_nodes *nodes, struct report *report)
{
	int n = nodes->cluster->n, result = change_links(walk, nodes, report);
	for (int i = 0; i < n && result == 0; i++)
		result = give_up(walk, &nodes->node[i], report);
	for (int i = 0; i < n && result == 0; i++)
		result = node_do(walk, i + 1, "cd / && rm -f " APPLY_UNFINISHED, NULL, report);
	for (int i = 0; i < n && result == 0; i++)
		result = node_await_healthy(walk, i + 1, report);
	return result;
}
