/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Changes that cannot wait for one node after the other. Both ends of a cable need the same MTU. And nodes that
 * disagree about who is fenced, how and when would risk the data.
 */
#include "plan/apply/apply.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "plan/cluster/fencing.h"
#include "plan/cluster/ring_ssh.h"

const char *apply_together_mark(enum apply_together together)
{
	static const char *const marks[] = {"", "together: mtu\n", "together: fencing\n"};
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

void apply_together_rules(struct apply_changes *changes, enum apply_together together)
{
	static const struct apply_rule rules[] = {
		{"/etc/systemd/network/10-to*.network", APPLY_CLUSTER,
		 "networkctl reload; systemctl restart ringlet-nics.service", "has the MTU of a cable"},
		{"/etc/default/sbd", APPLY_CLUSTER, NULL, "has the time of the watchdog"},
		{"/etc/systemd/system/*/sbd.service", APPLY_CLUSTER, NULL, "starts the watchdog"},
		{"/etc/systemd/system/*/corosync-qdevice.service", APPLY_CLUSTER, NULL, "asks the quorum device"},
	};
	size_t count = together == TOGETHER_FENCING ? sizeof rules / sizeof *rules : together == TOGETHER_MTU;
	for (size_t i = 0; i < changes->count; i++)
		for (size_t k = 0; k < count; k++)
			if (fnmatch(rules[k].path, changes->change[i].file.path, 0) == 0) {
				changes->change[i].rule = &rules[k];
				changes->change[i].follow = rules[k].follow;
			}
}

/* --- the script ------------------------------------------------------------------------------ */

void apply_script_each(struct text *text, const struct cluster *cluster)
{
	char *ssh = ring_ssh_line(60, "/run/ringlet/turn-%h");
	text_add(text, "set -eu\nnodes='");
	for (int i = 0; i < cluster->n; i++)
		text_add(text, "%s%s", i ? " " : "", cluster->node[i].name);
	text_add(text,
		 "'\n"
		 "each() {\n"
		 "	jobs= status=0\n"
		 "	for node in $nodes; do\n"
		 "		%s -n \\\n"
		 "			\"" RING_SSH_HOST "\" \"cd / && $1\" &\n"
		 "		if [ \"${2-}\" = at-once ]; then jobs=\"$jobs $!\"; else wait $! || return; fi\n"
		 "	done\n"
		 "	for job in $jobs; do wait $job || status=1; done\n"
		 "	return $status\n"
		 "}\n",
		 ssh, "$node");
	free(ssh);
}

/*
 * In maintenance mode Pacemaker leaves volumes and guests as they are, also when it stops. It stops on all nodes before
 * Corosync does on any, because a watchdog resets a node whose Pacemaker has lost the majority. It would not start with
 * a stonith-watchdog-timeout that does not fit the new watchdog. And it forgets which guests were started by hand.
 *
 * An earlier try may have been cut off anywhere, so this begins with a start.
 */
#define STARTED "var/lib/ringlet/started"
static const char let_go[] =
	"join() {\n"
	"	each 'systemctl daemon-reload && systemctl start corosync.service pacemaker.service' at-once\n"
	"	for try in $(seq 300); do\n"
	"		state=$(crm_mon --one-shot --output-as=xml --include=none,nodes) &&\n"
	"			case $state in *'online=\"false\"'* | *'pending=\"true\"'*) ;; *) return ;; esac\n"
	"		sleep 2\n"
	"	done\n"
	"	echo 'not all nodes have joined Pacemaker again'; exit 1\n"
	"}\n"
	"rest() {\n" /* crm_resource --wait does not wait for probes */
	"	for try in $(seq 300); do\n"
	"		crmadmin --status \"$(crmadmin --quiet --dc_lookup)\" 2>&1 | grep -q S_IDLE && return\n"
	"		sleep 2\n"
	"	done\n"
	"	echo 'Pacemaker does not come to rest'; exit 1\n"
	"}\n"
	"join\n"
	"crm_attribute --name maintenance-mode --update true\n"
	"crm_attribute --name stonith-watchdog-timeout --delete\n"
	"rest\n"
	"for node in $nodes; do\n"
	"	cibadmin --query --xpath \"//node_state[@uname='$node']//nvpair[@value='1']\" 2>/dev/null |\n"
	"		sed -n \"s/.* name=.\\(ringlet-run-[^\\\"]*\\).*/$node \\1/p\"\n"
	"done >>" STARTED "\n"
	"each 'systemctl stop --job-mode=ignore-dependencies pacemaker.service' at-once\n"
	"each 'systemctl stop corosync.service' at-once\n";

/* Before Pacemaker acts again, it has found out what runs, and how good each half is. */
static const char take_over[] = "while read -r node name; do\n"
				"	attrd_updater --node \"$node\" --name \"$name\" --update 1\n"
				"done <" STARTED "\n"
				"rest\n"
				"crm_attribute --name maintenance-mode --delete\n"
				"rm " STARTED "\n";

char *apply_together_script(const struct cluster *cluster, enum apply_together together)
{
	struct text text = TEXT_NULL;
	bool fencing = together == TOGETHER_FENCING;
	apply_script_each(&text, cluster);
	text_add(&text,
		 "each 'cp " APPLY_PATHS " " APPLY_UNFINISHED " && sync " APPLY_UNFINISHED "' at-once\n"
		 "%s"
		 "each 'sh " APPLY_SCRIPT "' at-once\n"
		 "%s\n"
		 "sh " APPLY_TELL "\n",
		 fencing ? let_go : "", fencing ? "join" : "corosync-cfgtool -R");
	if (fencing && cluster_has_watchdog(cluster))
		text_add(&text, "crm_attribute --name stonith-watchdog-timeout --update %us\n",
			 fencing_watchdog_seconds(cluster));
	text_add(&text, "%seach 'rm -r " APPLY_UNFINISHED " " APPLY_FOLDER "' at-once\n", fencing ? take_over : "");
	return text_take(&text);
}
