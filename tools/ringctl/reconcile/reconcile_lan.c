/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Has Pacemaker hold back what a node says about its LAN, until all nodes have looked.
 *
 * Each node looks at its LAN at its own time. When the switch restarts, the first node to notice would have its volumes
 * moved to a node that has not looked yet, and back.
 *
 * The agent tells only the value. So each attribute manager is told the delay once, as soon as it has the attribute. It
 * keeps the delay as long as it lives. It also tells the others, but one that starts alone cannot learn it from them.
 */
#include <stdio.h>

#include "plan/cib/cib.h"
#include "plan/cib/ha_names.h"
#include "reconcile.h"
#include "sys/pacemaker/pacemaker.h"

#define SEEN "lan-delay"

void reconcile_lan(const struct self *self, struct report *report)
{
	struct daemon_seen seen = daemon_seen_read(SEEN);
	int pid = daemon_pid("pacemaker-attrd", seen.pid);
	if (pid <= 0 || pid == seen.pid || !ha_attrd_has(HA_ATTR_LAN, RECONCILE_SECONDS))
		return;
	if (ha_attrd_set_delay(HA_ATTR_LAN, cib_lan_delay(&self->cluster), RECONCILE_SECONDS) == 0)
		daemon_seen_write(SEEN, (struct daemon_seen){.pid = pid}, report);
	else
		fprintf(stderr, "attrd_updater failed; volumes may move if the LAN's switch restarts\n");
}
