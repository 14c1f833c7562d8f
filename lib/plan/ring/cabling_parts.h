/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_CABLING_PARTS_H
#define RINGLET_CABLING_PARTS_H

/* Shared by the cabling_*.c files only. Others include cabling.h. */

#include "plan/ring/cabling.h"

#define WANTED_MAX 3 /* the LAN, the cable to the next node, the cable to the previous one */

/* What a port looks like, from those who were heard on it. */
struct port_view {
	int node;			 /* the node at the other end of the cable; 0: the port is no cable */
	const struct port_heard *peer;	 /* what was heard of that node; NULL */
	unsigned members;		 /* how many members were heard both ways */
	bool lan;			 /* members were heard through a switch, or several of them */
	const struct port_heard *behind; /* the only member, heard through a switch; NULL */
	bool bridged;			 /* that switch is taken for the cable to the member */
	const struct port_heard *loop;	 /* this machine itself, heard directly; NULL */
};

/* A role that this node has, and the port that gets it. */
struct wanted {
	char ifname[IFNAME_TEXT];
	int cable, peer; /* number of the cable, and of the node at its other end; 0: the LAN */
	unsigned which;	 /* first or second cable to that node: 1 or 2, as in a hello */
	size_t port;	 /* SIZE_MAX: none yet */
	enum evidence evidence;
};

struct work {
	const struct cluster *cluster;
	int node;
	const struct port_facts *ports; /* those that count */
	size_t count;
	const struct port_facts *left_out; /* one that does not; NULL */
	const struct port_memory *memory;
	size_t memory_count;
	bool guess;
	struct port_view view[PORTS_MAX];
	size_t order[PORTS_MAX]; /* the ports by their place on the bus */
	bool used[PORTS_MAX];
	struct wanted wanted[WANTED_MAX]; /* [0] is the LAN */
	size_t wanted_count;
};

void port_look(struct port_view *view, const struct port_facts *port);

/* How sentences name a port: "enp3s0", "eth1 (0000:00:04.0)", "eth1 (52:54:00:12:34:56)". */
struct port_name {
	char s[sizeof(struct nic_facts)];
};
struct port_name port_name(const struct work *work, size_t port);

/* ---- giving roles ---- */

/* The rules, in the order of cabling.c. Each gives roles that are still free. */
void cabling_lan_give_known(struct work *work);
void cabling_lan_give_likely(struct work *work);
void cabling_cables_give_heard(struct work *work);
void cabling_cables_give_likely(struct work *work);
void cabling_lan_give_guessed(struct work *work);
void cabling_cables_give_guessed(struct work *work);

/* What the rules ask and do. */
void cabling_give(struct work *work, struct wanted *wanted, size_t port, enum evidence evidence);
bool cabling_is_given(const struct wanted *wanted);
bool cabling_is_held(const struct work *work, size_t port, const struct wanted *wanted); /* has the role already */
bool cabling_may_be_guessed(const struct work *work, size_t port);
int cabling_surplus(const struct work *work, int node); /* free ports that hear that node, less the cables to it */
bool cabling_is_remembered(const struct work *work, size_t port, const char *role); /* same MAC in the same place */
bool cabling_is_remembered_weakly(const struct work *work, size_t port, const char *role); /* one of the two */
const struct lan_hint *cabling_lan_hint_of(const struct cluster *cluster, int node);
bool cabling_lan_hint_fits(const struct work *work, size_t port);

/* ---- complaints ---- */

struct flaws {
	struct cabling *cabling;
	const struct work *work;
	bool misplaced[PORTS_MAX]; /* the port is cabled to something else while a cable of the ring is missing */
};

void cabling_find_flaws(struct cabling *cabling, const struct work *work);
void cabling_find_flaws_of_port(struct flaws *flaws, size_t port);
void cabling_find_flaws_of_switch(struct flaws *flaws);

/* Adds a complaint, and takes the sentence. */
void cabling_complain(struct flaws *flaws, enum cabling_flaw flaw, size_t port, bool wrong, struct text *sentence);

/*
 * Adds "; connect this port to node2 instead", or "them" if two ports are cabled to each other, and marks the port as
 * misplaced. Returns false and adds nothing if no cable of the ring is missing.
 */
bool cabling_add_what_to_do(struct flaws *flaws, struct text *text, size_t port, bool two);

bool cabling_is_fresh(const struct port_heard *heard); /* heard for so short a time that it may not hear us yet */
size_t cabling_missing(const struct work *work);       /* how many cables are not heard */
bool cabling_lan_is_known(const struct work *work);
const struct wanted *cabling_cable_heard_on(const struct work *work, size_t port); /* NULL: none */
const char *cabling_node_name(const struct work *work, int node);

#endif
