/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_NICS_H
#define RINGCTL_NICS_H

/*
 * The parts of `ringctl nics run`, the daemon that names a node's Ethernet ports after their cables. nics.c is its
 * loop: it listens to the ports, has lib/plan/ring decide which port is what, and calls the parts below.
 * `ringctl cables` shares the names of the roles.
 *
 * A child does what may take long (writing to a busy disk, running a command), so that the daemon goes on saying hello
 * to its neighbours.
 */

#include <stdbool.h>
#include <sys/types.h>

#include "plan/ring/cabling.h"
#include "sys/net/link.h"
#include "sys/net/listen.h"

/* ---- addresses: nics_networkd.c ---- */

/*
 * systemd-networkd gives ports their addresses by name, so it has to look again when a name moves. Up to systemd 253 it
 * does not; later releases lose a link when two links swap names quickly (tried, and read in the source). So the daemon
 * checks in /run/systemd/netif/links that each renamed link uses the file for its new name, and otherwise runs
 * 'networkctl reconfigure'.
 */
struct nics_networkd {
	const char *root; /* where /run is: "" */
	struct networkd_link {
		unsigned ifindex;
		char name[IFNAME_TEXT]; /* "": nothing to check */
		double renamed, after, pause;
	} link[PORTS_MAX];
	pid_t teller; /* the child that runs networkctl; 0 or less: none */
};

/* A port has a new name: check it soon. */
void nics_networkd_renamed(struct nics_networkd *networkd, unsigned ifindex, const char *name, double now);

/* Does the checks that are due. Returns when to call again (INFINITY: no need). */
double nics_networkd_turn(struct nics_networkd *networkd, const char (*roles)[IFNAME_TEXT], size_t role_count,
			  double now);

/*
 * link_state: networkd's file on a link. True if the link uses the file for this name; for a name that is no role, if
 * it uses no role's file.
 */
bool nics_networkd_right(const char *link_state, const char *name, const char (*roles)[IFNAME_TEXT], size_t role_count);

/* ---- names: nics_names.c ---- */

struct nics_names {
	char role[NODES_MAX + 1][IFNAME_TEXT]; /* this node's roles, "lan0" first */
	size_t role_count;
	bool no_udev; /* tests: do not wait for udev, which does not know their ports */
	struct known_port {
		unsigned ifindex;
		double since;		   /* when it was first seen */
		char neutral[IFNAME_TEXT]; /* its name without a role; "": unknown */
	} known[PORTS_MAX];
	size_t known_count;
	char refused[256]; /* the last message about a failed renaming, so that it is not repeated */
};

void nics_names_init(struct nics_names *names, const struct cluster *cluster, int node);
bool nics_names_is_role(const struct nics_names *names, const char *ifname);

/* Notes new ports and what they are called without a role. */
void nics_names_look(struct nics_names *names, struct listener *listener, double now);

/* True when udev is done with every port, or has had enough time. udev looks a port up by name while it works on it. */
bool nics_names_ready(const struct nics_names *names, double now);

/*
 * Gives each port the name of its role, without taking it down, and says why. A port without a role never keeps a
 * role's name. Returns how many ports were renamed.
 */
size_t nics_names_apply(struct nics_names *names, struct link_socket *link, struct listener *listener,
			const struct cabling *cabling, const struct cluster *cluster, int node,
			struct nics_networkd *networkd, double now);

/*
 * Takes every port but lan0 out of the LAN's bridge: a cable in it would make a loop through another node, a spare port
 * one through the switch. systemd-networkd puts lan0 in, but takes a port out only if it has a file for it, and not at
 * once.
 */
void nics_names_keep_bridge(struct link_socket *link, struct listener *listener);

/* ---- frame sizes: nics_mtu.c ---- */

#define MTU_PLAIN 1500
#define MTU_JUMBO 9000
/* Seconds for which hellos may arrive while frames of the full size do not. */
#define MTU_TIMEOUT 7.0

/* What was tried on a port. */
struct mtu_memo {
	char neighbour[18];	/* MAC of the port at the other end; "": none yet */
	unsigned neighbour_mtu; /* the size it was set to when it was last heard */
	double last_heard;
	double missed;	   /* for how many seconds it has been heard without frames of the full size */
	bool joined;	   /* it was set to our size at some time since we last went up */
	unsigned failures; /* how often we went down; forgotten after a day without a failure */
	double failed_at;
	double raise_at; /* when to go up next; INFINITY: only when the neighbour does */
	bool ours;	 /* the daemon or the profile set the present size */
	unsigned said;	 /* the profile's size when it was last set */
};

/*
 * Returns the MTU to set now; 0: leave it. Pure.
 *
 * profile_mtu: the size the profile asks for; the port gets it, or the most it can do. 0: automatic. The port then goes
 * up to 9000 when it hears a new neighbour or sees its neighbour go up, and back to what gets through. It retries only
 * three times: a failed try stalls the traffic, and some drivers drop the carrier for seconds when the size changes.
 */
unsigned mtu_decide(struct mtu_memo *memo, const struct port_facts *port, bool is_cable, unsigned profile_mtu,
		    double now);

struct nics_mtu {
	struct mtu_memo memo[PORTS_MAX];
	unsigned memo_of[PORTS_MAX]; /* ifindex of the port that each memo is about */
	unsigned refused;	     /* ifindex of the port whose refusal was already reported */
};

/* Sets the sizes that mtu_decide() asks for, and says why. */
void nics_mtu_apply(struct nics_mtu *sizes, struct link_socket *link, struct listener *listener,
		    const struct nics_names *names, unsigned profile_mtu, double now);

/* ---- memory: nics_memory.c ---- */

struct nics_memory {
	char *path, *state_path; /* PORTS_MEMORY and PORTS_STATE below the root */
	struct port_memory port[PORTS_MAX];
	size_t count;
	char *text, *written; /* what the memory is now, and what its file holds (NULL: unknown) */
	pid_t saver;	      /* the child that writes it; 0 or less: none */
	double save_after;    /* do not save before */
	double state_written;
	bool state_due;
};

/* Reads what earlier runs learnt. If the file cannot be read, it says so and goes on without. */
void nics_memory_load(struct nics_memory *memory, const char *root);

void nics_memory_learn(struct nics_memory *memory, const struct cabling *cabling, const struct port_facts *ports,
		       size_t count);

/* Writes the memory when it has changed, and the present state for others: a second after news, else every 5 seconds.
 */
void nics_memory_write(struct nics_memory *memory, const struct port_facts *ports, size_t count, bool news, double now);

/* True if a state was written since the machine started: then only the daemon has started again. */
bool nics_memory_state_there(const struct nics_memory *memory);

/* ---- messages: nics_words.c ---- */

/* Seconds for which a complaint must stand, or be gone, before the journal gets it. Longer than HEARING_FORGET. */
#define WORDS_PATIENCE 4.0

struct nics_complaints {
	struct nics_complaint {
		char *text;
		bool standing, told;
		double since; /* when it came, or went */
	} * said;
	size_t count;
};

/* "eth1 (52:54:00:12:34:56) is now called to-node2: node2 is at the other end". role NULL: it has none. */
void nics_words_renamed(const struct port_facts *port, const char *to, const struct cabling_role *role,
			const struct cluster *cluster, int node);

/* Says each complaint when it comes, and when it is resolved. */
void nics_words_complain(struct nics_complaints *complaints, const struct cabling *cabling, double now);

/* Sends the first event of a node that starts, with the gravest complaint. */
void nics_words_start(const char *node, const struct cabling *cabling);

#endif
