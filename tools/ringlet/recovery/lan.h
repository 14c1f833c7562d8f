/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_RECOVERY_LAN_H
#define RINGLET_RECOVERY_LAN_H

/* Puts a server that is no node yet on the LAN for a while. It has no plan by which it could hear its ports' roles. */

#include "base/hardware_id.h"
#include "base/num.h"
#include "base/report.h"

#define LAN_HOSTS_MAX 16

struct lan {
	struct ipv4_net own;
	uint32_t gateway;		/* 0: none */
	unsigned vlan;			/* 0: untagged */
	uint32_t known[LAN_HOSTS_MAX];	/* the LAN's port is the one on which any of these answers; up to a 0 */
	uint32_t unused[LAN_HOSTS_MAX]; /* these must not answer; up to a 0 */
	const char *mac;     /* only this card's answer counts for the known; NULL: any. Read only by lan_join() */
	unsigned index;	     /* of the interface that has the address; 0: none */
	char port[MAC_TEXT]; /* that interface's MAC address; "": none */
};

enum { LAN_SILENT = 1, LAN_TAKEN };

/* Finds the port, and gives it address and route. Returns 0, or with a report one of the above or -1. */
int lan_join(struct lan *lan, struct report *report);
/* Takes all of that back. Call it in any case. */
void lan_leave(struct lan *lan);

#endif
