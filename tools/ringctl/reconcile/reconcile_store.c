/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Has Pacemaker write its configuration to this node's disk again, after it gave that up.
 *
 * Whose fault: Pacemaker 2.1.5 and 3.0.0. If its CIB manager fails to write the configuration once, as on a full disk,
 * it works on but writes nothing until it is restarted. Then this node neither keeps a claim on a volume
 * (fence_peer_handler.h) nor sees one in its file, and never lifts it.
 *
 * When to delete this file: when Pacemaker tries to write again by itself. No release is known that does so.
 *
 * How it helps: SIGPIPE allows the CIB manager to write again (daemons/based/pacemaker-based.c), which it does at the
 * next change of the configuration. So this sets an attribute of the node and removes it.
 */
#include <signal.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>

#include "base/read_file.h"
#include "plan/cib/ha_names.h"
#include "reconcile.h"
#include "sys/log/event_log.h"
#include "sys/os/clock.h"
#include "sys/os/xml.h"
#include "sys/pacemaker/pacemaker.h"
#include "sys/pacemaker/probe_ha.h"

#define SEEN "store"
#define AGAIN 600 /* seconds between two looks, as each runs a command, and between two attempts */
#define WRITING 5 /* seconds that a change may take to be on the disk */

static unsigned long number(const xmlNode *cib, const char *name)
{
	char digits[12];
	xml_attribute(digits, sizeof digits, cib, name);
	return strtoul(digits, NULL, 10);
}

bool reconcile_store_is_behind(const char *memory, const char *file)
{
	xmlDoc *now = xml_parse(memory), *then = xml_parse(file);
	const xmlNode *in_use = now ? xmlDocGetRootElement(now) : NULL,
		      *kept = then ? xmlDocGetRootElement(then) : NULL;
	unsigned long a = number(in_use, "admin_epoch"), b = number(kept, "admin_epoch");
	bool behind = a != b ? a > b : number(in_use, "epoch") > number(kept, "epoch");
	xmlFreeDoc(now);
	xmlFreeDoc(then);
	return behind;
}

/*
 * Asks for the configuration in use first. If it changes in between, the file is newer, which does not count as behind.
 */
static bool is_behind(void)
{
	char *memory = ha_cib_version(RECONCILE_SECONDS), *file = memory ? ha_config_read("") : NULL;
	bool behind = memory && reconcile_store_is_behind(memory, file ? file : "");
	free(file);
	free(memory);
	return behind;
}

void reconcile_store(const struct self *self, struct report *report)
{
	const time_t age = time(NULL) - path_stat("/run/ringlet/" SEEN).st_mtime;
	int pid = age >= AGAIN || age < 0 ? daemon_pid("pacemaker-based", 0) : 0;
	if (pid <= 1)
		return;
	daemon_seen_write(SEEN, (struct daemon_seen){.pid = pid}, report);
	if (!is_behind())
		return;
	clock_pause(WRITING);
	if (!is_behind() || !ha_quorate())
		return;
	event_log_action("", "configuration", NULL,
			 "Pacemaker has stopped writing its configuration to this node's disk, perhaps because it was "
			 "full; telling it to write again");
	kill(pid, SIGPIPE);
	if (ha_node_attribute(self_name(self), HA_ATTR_STORE, "1", report) == 0)
		ha_node_attribute(self_name(self), HA_ATTR_STORE, NULL, report);
}
