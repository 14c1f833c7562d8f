/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "ports.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "base/read_file.h"
#include "base/text.h"
#include "installer/runtime/modules.h"
#include "installer/runtime/stage.h"
#include "plan/ring/cabling.h"
#include "plan/ring/port_text.h"
#include "sys/host/corosync_key.h"
#include "sys/net/link.h"
#include "sys/net/listen.h"
#include "sys/net/probe_net.h"
#include "sys/os/child.h"
#include "sys/os/clock.h"
#include "sys/os/publish.h"
#include "sys/os/tunable.h"

#define STATE_LIMIT (1U << 20)
/* seconds */
#define TURN 0.5
#define DRIVERS_PAUSE 1.0 /* because disks that are written to send messages all the time */
#define GUESS_AFTER 5.0	  /* without a new port */

static pid_t listening;
static double began;

/* ---- in the process of its own ---- */

struct ears {
	const struct cluster *cluster;
	int node;
	struct listener *listener;
	bool announced; /* a device came or went since the last search for drivers */
	double drivers; /* the time of that search */
	size_t ports;
	double news; /* when their number last changed */
	struct link_socket *link;
	unsigned sized[PORTS_MAX]; /* interfaces that were given the profile's MTU */
};

void ports_silence(void)
{
	static const char *const switches[] = {"/proc/sys/net/ipv6/conf/all/disable_ipv6",
					       "/proc/sys/net/ipv6/conf/default/disable_ipv6"};
	for (size_t i = 0; i < 2; i++)
		if (tunable_write("", switches[i], "1") < 0 && errno != ENOENT)
			stage_note("%s cannot be written", switches[i]);
}

static int read_key(uint8_t key[HELLO_KEY_SIZE], struct report *report)
{
	size_t length = 0;
	char *bytes = corosync_key_read(PLAN_ROOT, &length, report);
	if (!bytes)
		return -1;
	hello_key(key, (const uint8_t *)bytes, length);
	explicit_bzero(bytes, length);
	free(bytes);
	return 0;
}

static struct listener *open_listener(const struct ears *ears, struct report *report)
{
	static uint8_t key[HELLO_KEY_SIZE];
	const struct listener_setup setup = {.cluster = ears->cluster, .node = ears->node, .key = key, .root = ""};
	return read_key(key, report) < 0 ? NULL : listener_open(&setup, report);
}

/* A USB adapter appears after seconds, or when somebody plugs it in. */
static void look_for_drivers(struct ears *ears, double now)
{
	ears->announced |= devices_wait(0);
	if (!ears->announced || now < ears->drivers + DRIVERS_PAUSE)
		return;
	ears->announced = false;
	ears->drivers = now;
	modules_for_hardware(MEDIUM_MODULES, DRIVERS_NETWORK);
}

static bool is_sized(struct ears *ears, unsigned ifindex)
{
	size_t i = 0;
	while (i < PORTS_MAX && ears->sized[i] && ears->sized[i] != ifindex)
		i++;
	bool is = i < PORTS_MAX && ears->sized[i] == ifindex;
	if (i < PORTS_MAX)
		ears->sized[i] = ifindex;
	return is;
}

/*
 * Sets the MTU of the profile on a cable's port, so that hellos can test it. Only once, because it may interrupt the
 * carrier for seconds. If the profile leaves the MTU open, the finished node finds it out.
 */
static void take_mtu(struct ears *ears, const struct port_facts *port, const struct cabling_role *role)
{
	unsigned mtu = ears->cluster->profile->cable_mtu, ifindex = listener_ifindex(ears->listener, role->port);
	if (port->mtu_max && mtu > port->mtu_max)
		mtu = port->mtu_max;
	if (!mtu || port->mtu == mtu || !role->cable || role->evidence != EVIDENCE_HEARD || !ears->link ||
	    is_sized(ears, ifindex))
		return;
	if (link_mtu(ears->link, ifindex, mtu) < 0)
		stage_note("port %s does not take an MTU of %u: %s", port->nic.ifname, mtu, strerror(errno));
}

/* The LAN's port may be guessed, because somebody waits for events. A cable's port must be certain.
 */
static bool is_wanted(const struct cabling_role *role)
{
	return role->cable == 0 || role->evidence >= EVIDENCE_HELD;
}

/* Tells the neighbours the role of each port; lan.c finds the LAN by it, too. */
static void take_roles(struct ears *ears, double now)
{
	struct cabling cabling = CABLING_NULL;
	const char *role[PORTS_MAX] = {NULL};
	size_t count;
	const struct port_facts *ports = listener_ports(ears->listener, &count);
	if (count != ears->ports)
		ears->news = now;
	ears->ports = count;
	cabling_decide(&cabling, ears->cluster, ears->node, ports, count, NULL, 0, now > ears->news + GUESS_AFTER);
	for (size_t i = 0; i < cabling.role_count; i++) {
		const struct cabling_role *given = &cabling.role[i];
		if (!is_wanted(given))
			continue;
		role[given->port] = given->ifname;
		if (strcmp(ports[given->port].role, given->ifname) != 0)
			stage_note("port %s is %s (%s)", ports[given->port].nic.ifname, given->ifname,
				   evidence_name(given->evidence));
		take_mtu(ears, &ports[given->port], given);
	}
	for (size_t i = 0; i < count; i++)
		listener_role(ears->listener, i, role[i] ? role[i] : "");
	cabling_free(&cabling);
}

static void write_state(const struct ears *ears)
{
	struct text text = TEXT_NULL;
	size_t count;
	const struct port_facts *ports = listener_ports(ears->listener, &count);
	port_facts_format(&text, ports, count);
	/* if memory is full, others will report it */
	publish(PORTS_STATE, text.s ? text.s : "", text.length, 0644, NULL);
	text_free(&text);
}

_Noreturn static void listen_for_ever(const struct installation *it)
{
	struct ears ears = {.cluster = &it->area.cluster, .node = it->area.node};
	struct report report = REPORT_NULL;
	prctl(PR_SET_NAME, "ringlet-hello");
	ports_silence();
	devices_listen(); /* its own socket: sharing one, each process would miss what the other reads */
	modules_for_hardware(MEDIUM_MODULES, DRIVERS_NETWORK);
	if (it->area.profile.vlan && it->area.profile.report_to) /* lan.c says what it cannot do without */
		modules_load(MEDIUM_MODULES, (const char *const[]){"8021q", NULL}, NULL);
	ears.drivers = ears.news = clock_now();
	ears.link = link_open();
	ears.listener = open_listener(&ears, &report);
	if (!ears.listener) {
		stage_note("cannot send discovery frames on the ports: %s: %s", report.messages[0].where,
			   report.messages[0].text);
		_exit(1);
	}
	for (;;) {
		listener_turn(ears.listener, TURN);
		look_for_drivers(&ears, clock_now());
		take_roles(&ears, clock_now());
		write_state(&ears);
	}
}

/* ---- outside ---- */

void ports_listen(const struct installation *it)
{
	began = clock_now();
	listening = child_start(CHILD_OUTLIVES);
	if (listening == 0)
		listen_for_ever(it);
	if (listening < 0)
		stage_note("cannot send discovery frames on the ports: %s", strerror(errno));
}

bool ports_listening(void)
{
	const int status = child_poll(listening);
	if (status >= 0) {
		stage_note("the process that sends discovery frames has ended, status %d", status);
		listening = 0;
	}
	return listening > 0;
}

double ports_listened(void)
{
	return clock_now() - began;
}

size_t ports_known(struct port_facts ports[PORTS_MAX])
{
	struct report unheard = REPORT_NULL;
	char *text = read_file(PORTS_STATE, NULL, STATE_LIMIT);
	int count = text ? port_file_parse(ports, PORTS_MAX, PORTS_STATE, text, &unheard) : 0;
	if (count < 0)
		stage_note("%s: %s", unheard.messages[0].where, unheard.messages[0].text);
	report_free(&unheard);
	free(text);
	return count > 0 ? (size_t)count : 0;
}

size_t ports_seen(struct port_facts ports[PORTS_MAX])
{
	size_t count = ports_known(ports);
	if (count)
		return count;
	struct nic_facts *nics = xcalloc(PORTS_MAX, sizeof *nics);
	count = probe_nics("", nics, PORTS_MAX);
	count = count < PORTS_MAX ? count : PORTS_MAX;
	nic_sort(nics, count);
	for (size_t i = 0; i < count; i++)
		ports[i].nic = nics[i];
	free(nics);
	return count;
}
