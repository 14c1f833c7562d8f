/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "lan.h"

#include <errno.h>
#include <net/if.h>
#include <string.h>

#include "base/num.h"
#include "hung_disks.h"
#include "installer/runtime/stage.h"
#include "ports.h"
#include "sys/log/event_report.h"
#include "sys/net/link.h"
#include "sys/net/probe_net.h"
#include "sys/os/clock.h"

/* seconds */
#define PATIENCE_NONE 60 /* no port yet */
#define PATIENCE_LINK 15 /* no carrier yet: it is noted */
#define LOOK_PAUSE 1
#define DISKS_PAUSE 5
#define LINGER 86400 /* a machine that refused may wait long until somebody comes or plugs in its cable */

#define TAGGED "tagged0" /* has the address if the LAN has a tag */

static struct lan {
	const struct cluster *cluster;
	const struct cluster_node *node;
	char port[IFNAME_TEXT]; /* the one with the address; "": none */
	bool works;		/* nothing went wrong with it */
	double begun, looked;	/* clock */
	bool noted_none, noted_link;
} lan;

/* Returns what could not be done, or NULL. */
static const char *set_up(struct link_socket *link, unsigned index)
{
	const struct profile *profile = lan.cluster->profile;
	if (!link || !index)
		return "cannot be reached by netlink";
	if (link_up(link, index, true) < 0)
		return "cannot be brought up";
	if (profile->vlan && (link_vlan(link, index, TAGGED, profile->vlan) < 0 || !(index = if_nametoindex(TAGGED))))
		return "does not accept the LAN's tag";
	if (link_address(link, index, lan.node->address, profile->network.prefix) < 0)
		return "does not accept its address";
	if (profile->gateway && link_default_route(link, index, profile->gateway) < 0)
		return "does not accept a route";
	return NULL;
}

/* The port that had the address before was only guessed. */
static void take_back(struct link_socket *link)
{
	const struct profile *profile = lan.cluster->profile;
	unsigned index = if_nametoindex(profile->vlan ? TAGGED : lan.port);
	if (!link || !index)
		return;
	if ((profile->vlan ? link_delete(link, index)
			   : link_no_address(link, index, lan.node->address, profile->network.prefix)) < 0)
		stage_note("LAN: %s keeps its address: %s", lan.port, strerror(errno));
}

static void move_to(const struct nic_facts *nic)
{
	const struct profile *profile = lan.cluster->profile;
	struct link_socket *link = link_open();
	if (*lan.port)
		take_back(link);
	const char *wrong = set_up(link, if_nametoindex(nic->ifname));
	if (wrong)
		stage_note("LAN: %s (%s) %s: %s; no events by UDP", nic->ifname, nic->mac, wrong, strerror(errno));
	else
		stage_note("LAN: %s (%s, %s) is %s/%u; events go to %s:%u", nic->ifname, nic->mac, nic->path,
			   ipv4_text(lan.node->address).s, profile->network.prefix, ipv4_text(profile->report_to).s,
			   (unsigned)profile->report_port);
	link_close(link);
	memcpy(lan.port, nic->ifname, sizeof lan.port);
	lan.works = !wrong;
	lan.noted_link = false;
}

/* It becomes clearer with time which port leads to the LAN (ports.h), so the first guess may have been wrong. */
static void look(double now)
{
	static struct port_facts ports[PORTS_MAX];
	if (now < lan.looked + LOOK_PAUSE)
		return;
	lan.looked = now;
	size_t count = ports_known(ports);
	for (size_t i = 0; i < count; i++) {
		if (strcmp(ports[i].role, "lan0") != 0)
			continue;
		if (strcmp(ports[i].nic.ifname, lan.port) != 0)
			move_to(&ports[i].nic);
		return;
	}
	if (!*lan.port && !lan.noted_none && now > lan.begun + PATIENCE_NONE) {
		stage_note("LAN: it is not known yet which Ethernet port leads to the LAN; events wait");
		lan.noted_none = true;
	}
}

/* In the sender's process. */
static bool ready(void *unused)
{
	struct link_facts link;
	double now = clock_now();
	(void)unused;
	look(now);
	if (!lan.works)
		return false;
	probe_link("", lan.port, &link);
	if (link.carrier != FACT_YES && !lan.noted_link && now > lan.begun + PATIENCE_LINK) {
		stage_note("LAN: %s has no carrier; events wait for it", lan.port);
		lan.noted_link = true;
	}
	return link.carrier == FACT_YES;
}

/* In the sender's process too, since the installer itself may be waiting for that disk. */
static char *name_hung_disks(void)
{
	static struct hung_disks disks;
	static double due;
	struct text lines = TEXT_NULL;
	const double now = clock_now();
	if (now >= due) {
		due = now + DISKS_PAUSE;
		hung_disks_probe(&disks, "", now, &lines);
	}
	return lines.s;
}

void lan_report(const struct installation *it)
{
	const struct profile *profile = &it->area.profile;
	if (!profile->report_to)
		return;
	lan.cluster = &it->area.cluster;
	lan.node = installation_node(it);
	lan.begun = clock_now();
	const struct event_report report = {
		.address = profile->report_to,
		.port = profile->report_port,
		.cluster = profile->name,
		.node = lan.node->name,
		.ready = ready,
		.delay = name_hung_disks,
		.crash = "the installer crashed: nothing boots from these disks unless 'seal' was done",
		.linger = LINGER,
	};
	if (!event_report_to(&report))
		stage_note("no events by UDP: %s", strerror(errno));
}
