/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * `ringctl nics`: the daemon that names the Ethernet ports after their cables, and a wait for addresses, for services
 * that need them. Each round of the daemon hears what is new, lets plan/ring/cabling.h judge it, and acts on that. It
 * may be restarted at any time, because the ports' names tell it their roles.
 */
#include "nics.h"

#include <errno.h>
#include <net/if.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>

#include "base/option.h"
#include "base/read_file.h"
#include "base/text.h"
#include "plan/failover/alone.h"
#include "plan/ring/hello.h"
#include "ringctl/commands.h"
#include "ringctl/self.h"
#include "sys/host/corosync_key.h"
#include "sys/net/probe_net.h"
#include "sys/os/await.h"
#include "sys/os/clock.h"
#include "sys/os/lock.h"
#include "sys/os/notify.h"

/* seconds */
#define PATIENCE_NONE 60.0 /* no port yet: drivers are still loading */
#define PATIENCE_SOME 15.0 /* fewer ports than roles, and no new one since */
#define PATIENCE_HEAR 6.0  /* enough ports, but the neighbours are silent */
#define SETTLED 2.5	   /* nothing new for this long: nobody else is there */
#define PATIENCE_LOST 5.0  /* a role has lost its port: its cable may be on the way to another socket */
#define LOOK_AGAIN 0.05	   /* udev is still at work on a port */
#define ROUND 1.0
#define PATIENCE_ADDRESSES 20.0

struct nics {
	const struct self *self;
	struct listener *listener;
	struct link_socket *link;
	struct nics_names names;
	struct nics_memory memory;
	struct nics_networkd networkd;
	struct nics_complaints complaints;
	struct nics_mtu sizes;
	size_t port_count;
	double port_news;     /* when the number of ports last changed */
	double missing_since; /* since when a role has no port without guessing; 0: all have one */
	bool ready;	      /* the names are as good as they get, so other services may start */
	bool quiet;	      /* send no start event: the machine was already running, or this is a test */
};

/* --- start -------------------------------------------------------------------------------- */

/* Without the key no neighbour can be recognised. The names then come from memory or the order on the bus. */
static void read_key(uint8_t key[HELLO_KEY_SIZE], const char *root)
{
	size_t length;
	char *secret = corosync_key_read(root, &length, &report_stderr);
	if (secret) {
		hello_key(key, (const uint8_t *)secret, length);
	} else {
		fputs("without that key no neighbour can be recognised\n", stderr);
		while (getrandom(key, HELLO_KEY_SIZE, 0) != HELLO_KEY_SIZE) {
		}
	}
	free(secret);
}

/*
 * Takes a lock that lasts as long as the process. Two daemons would look like two machines, and each would take the
 * other's frames for recordings.
 */
static bool is_alone(const char *root)
{
	const struct path path = path_format("%s/run/ringlet/nics.lock", root);
	const int lock = lock_take(path.s, LOCK_RECORD, 0, NULL);
	if (lock == LOCK_BUSY)
		fprintf(stderr, "ringctl nics: already running (ringlet-nics.service)\n");
	else if (lock < 0)
		fprintf(stderr, "ringctl nics: %s: %s\n", path.s, strerror(errno));
	return lock >= 0;
}

/* root: where /etc, /run and /var are: "". only: as in listener_setup. */
static int open_all(struct nics *nics, const char *root, const char *only)
{
	static uint8_t key[HELLO_KEY_SIZE];
	read_key(key, root);
	const struct listener_setup setup = {
		.cluster = &nics->self->cluster,
		.node = nics->self->node,
		.key = key,
		.root = "",
		.only = only,
	};
	nics->link = link_open();
	nics->listener = listener_open(&setup, &report_stderr);
	if (!nics->link)
		fprintf(stderr, "cannot open a netlink socket: %s\n", strerror(errno));
	nics_names_init(&nics->names, &nics->self->cluster, nics->self->node);
	nics->names.no_udev = only;
	nics_memory_load(&nics->memory, root);
	nics->quiet = only || nics_memory_state_there(&nics->memory);
	nics->networkd.root = root;
	nics->port_news = clock_now();
	return nics->listener && nics->link ? 0 : -1;
}

/* --- judging ------------------------------------------------------------------------------ */

/* True when waiting longer would not help: roles that still have no port are then guessed. */
static bool is_time_to_guess(const struct nics *nics, const struct port_facts *port, size_t ports, double now)
{
	size_t count = ports_counted(port, ports);
	double since = now - nics->port_news;
	if (nics->ready)
		return now - nics->missing_since >= PATIENCE_LOST;
	if (count < nics->names.role_count)
		return since >= (count ? PATIENCE_SOME : PATIENCE_NONE);
	return since >= PATIENCE_HEAR || listener_settled(nics->listener, SETTLED);
}

/* Fills cabling. True: it is as good as it will be for now. */
static bool judge(struct nics *nics, struct cabling *cabling, const struct port_facts *port, size_t count, double now)
{
	const struct self *self = nics->self;
	const struct nics_memory *memory = &nics->memory;
	cabling_decide(cabling, &self->cluster, self->node, port, count, memory->port, memory->count, false);
	bool missing = cabling->role_count < nics->names.role_count;
	nics->missing_since = !missing ? 0 : nics->missing_since ? nics->missing_since : now;
	if (!missing || !is_time_to_guess(nics, port, count, now))
		return !missing;
	cabling_free(cabling);
	cabling_decide(cabling, &self->cluster, self->node, port, count, memory->port, memory->count, true);
	return true;
}

/* --- acting on it ------------------------------------------------------------------------- */

static void get_ready(struct nics *nics, const struct cabling *cabling, const struct port_facts *port, size_t count)
{
	struct text text = TEXT_NULL;
	text_add(&text, "READY=1\nSTATUS=");
	for (size_t i = 0; i < count; i++)
		if (nics_names_is_role(&nics->names, port[i].nic.ifname))
			text_add(&text, "%s %s; ", port[i].nic.ifname, port[i].nic.mac);
	nics->ready = true;
	if (!nics->quiet)
		nics_words_start(nics->self->cluster.node[nics->self->node - 1].name, cabling);
	if (notify(text.s) < 0)
		fprintf(stderr, "cannot tell systemd that the ports are ready: %s\n", strerror(errno));
	text_free(&text);
}

/* A port's role is its name. So others see the same role, and a restart changes nothing. */
static void tell_roles(struct nics *nics)
{
	size_t count;
	char name[IF_NAMESIZE];
	listener_ports(nics->listener, &count);
	for (size_t i = 0; i < count; i++) {
		bool named = if_indextoname(listener_ifindex(nics->listener, i), name) &&
			     nics_names_is_role(&nics->names, name);
		listener_role(nics->listener, i, named ? name : "");
	}
}

static void look_at_ports(struct nics *nics, double now)
{
	size_t count;
	listener_ports(nics->listener, &count);
	if (count != nics->port_count)
		nics->port_news = now;
	nics->port_count = count;
	nics_names_look(&nics->names, nics->listener, now);
	nics_names_keep_bridge(nics->link, nics->listener);
	tell_roles(nics);
}

/* Returns within how many seconds the next round has to be. */
static double do_round(struct nics *nics, bool news)
{
	const struct self *self = nics->self;
	struct cabling cabling = CABLING_NULL;
	size_t count;
	double now = clock_now();
	look_at_ports(nics, now);
	const struct port_facts *port = listener_ports(nics->listener, &count);
	bool judged = judge(nics, &cabling, port, count, now), udev_done = nics_names_ready(&nics->names, now);
	size_t renamed = !udev_done ? 0
				    : nics_names_apply(&nics->names, nics->link, nics->listener, &cabling,
						       &self->cluster, self->node, &nics->networkd, now);
	if (renamed == 0 && udev_done && !nics->ready && judged)
		get_ready(nics, &cabling, port, count);
	if (renamed == 0)
		nics_mtu_apply(&nics->sizes, nics->link, nics->listener, &nics->names, self->profile.cable_mtu, now);
	nics_memory_learn(&nics->memory, &cabling, port, count);
	nics_memory_write(&nics->memory, port, count, news, now);
	nics_words_complain(&nics->complaints, &cabling, now);
	double next = nics_networkd_turn(&nics->networkd, nics->names.role, nics->names.role_count, now) - now;
	cabling_free(&cabling);
	return !udev_done || renamed ? LOOK_AGAIN : clock_later(LOOK_AGAIN, clock_sooner(next, ROUND));
}

/* Returns only if it cannot start. */
static int run_daemon(const struct self *self, const char *root, const char *only)
{
	static struct nics state;
	struct nics *nics = &state;
	double next = 0;
	nics->self = self;
	if (!is_alone(root) || open_all(nics, root, only) < 0) {
		nics->self = NULL; /* it ends with the caller */
		return EXIT_TROUBLE;
	}
	for (;;) {
		listener_needs(nics->listener, (unsigned)(read_number("%s" ALONE_MARK, root) >> 20));
		bool news = listener_turn(nics->listener, next);
		next = do_round(nics, news);
	}
}

/* --- the command ---------------------------------------------------------------------------- */

/* Waits until systemd-networkd has given the bridge its address on the LAN, and lo its address on the ring. */
static int wait_for_addresses(const struct self *self)
{
	const struct cluster_node *node = &self->cluster.node[self->node - 1];
	struct await wait = await_begin(PATIENCE_ADDRESSES, 0.05);
	bool lan, ring;
	do {
		lan = probe_address(LAN_BRIDGE, node->address);
		ring = probe_address("lo", node->ring);
	} while (!(lan && ring) && await_more(&wait));
	if (!lan)
		fputs("ringctl nics: " LAN_BRIDGE " still has no address\n", stderr);
	if (!ring)
		fputs("ringctl nics: lo still has no address on the ring\n", stderr);
	return lan && ring ? EXIT_FINE : EXIT_UNWELL;
}

int cmd_nics(struct call *call)
{
	const bool wait = call_option(call, "wait");
	if (wait ? call->typed[2] != NULL : !call->word[0] || strcmp(call->word[0], "run") != 0)
		return option_wrong("give either 'run' or --wait alone");
	return wait ? wait_for_addresses(call_self(call))
		    : run_daemon(call_self(call), call->root, call_option(call, "only"));
}
