/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_CABLING_H
#define RINGLET_CABLING_H

/*
 * Decides which port has which role (the LAN, or a cable to a neighbour) from what was heard on each port, and finds
 * what is wrong with the cabling. The installer, the node's daemon, `ringctl cables` and `ringlet plan --facts` all use
 * this, so they all say the same.
 *
 * The evidence, the strongest first:
 *   1. A member is heard directly and both ways: this is the cable to it.
 *   2. Members are heard only by the group address, or several on one port: this is the LAN.
 *   3. The gateway answers ARP: this is the LAN, if nothing better says where it is.
 *   4. The port has the role already.
 *   5. The same hardware had the role before.
 *   6. Guesses, if the caller allows them: the profile's 'lan', similar hardware had the role before, order on the bus.
 *
 * A guess never takes a role from a port that has it. A sender without the key neither gives nor takes a role.
 * For people: docs/internals/ring.md.
 */

#include "base/report.h"
#include "base/text.h"
#include "plan/ring/port.h"

/* From the weakest to the strongest. */
enum evidence {
	EVIDENCE_NONE,
	EVIDENCE_ORDER,
	EVIDENCE_HINT,
	EVIDENCE_MEMORY,
	EVIDENCE_HELD, /* the port has the role already, and nothing speaks for another port */
	EVIDENCE_GATEWAY,
	EVIDENCE_HEARD,
};

struct cabling_role {
	size_t port;		  /* index into the facts */
	char ifname[IFNAME_TEXT]; /* "lan0", "to-node2", "to2-node2" */
	int cable;		  /* number of the cable; 0: the LAN */
	enum evidence evidence;
};

enum cabling_flaw {
	FLAW_PORTS,	/* fewer ports than roles */
	FLAW_MISSING,	/* no port hears the neighbour */
	FLAW_CROSSED,	/* cabled to the wrong node, or twice to one while the cable to another is missing */
	FLAW_LOOP,	/* both ends are in this machine */
	FLAW_ONE_WAY,	/* this port hears a node that does not hear it */
	FLAW_FOREIGN,	/* a node of another cluster is on a cable */
	FLAW_DUPLICATE, /* another machine is this node too */
	FLAW_FORGED,	/* a machine lacks the key */
	FLAW_SLOW,	/* slower than the other cable, or than the profile asks for */
	FLAW_MTU,	/* passes smaller frames than the other cable, or than the profile asks for */
	FLAW_SPARE,	/* a cable that the ring does not need */
	FLAW_LAN,	/* the LAN's port is unknown, two ports are on the LAN, or a cable leads through a bridge */
	FLAW_VLAN,	/* the switch does not carry a VLAN of guests between two nodes */
	FLAW_LACP,	/* the switch expects a bond */
};

struct cabling_complaint {
	enum cabling_flaw flaw;
	size_t port; /* index; SIZE_MAX: of no single port */
	bool wrong;  /* 'cabling = require' refuses it; otherwise it is only a warning */
	char *text;  /* one sentence without a full stop: "port enp3s0 is cabled to node3; connect ..." */
};

struct cabling {
	struct cabling_role role[NODES_MAX + 1];
	size_t role_count;
	struct cabling_complaint *complaints; /* the gravest first */
	size_t complaint_count;
	bool complete; /* each cable was heard, and the LAN was heard or has the gateway */
	bool wrong;    /* one of the complaints is wrong */
	bool newcomer; /* cabling_is_newcomer(); its cables are not judged then */
};

#define CABLING_NULL                                                                                                   \
	{                                                                                                              \
		0                                                                                                      \
	}

/*
 * guess: whether to guess where nothing is known; say true after waiting long enough. memory may be NULL.
 * Free the result in the end.
 */
void cabling_decide(struct cabling *cabling, const struct cluster *cluster, int node, const struct port_facts *ports,
		    size_t count, const struct port_memory *memory, size_t memory_count, bool guess);
void cabling_free(struct cabling *cabling);

/*
 * True if the others run with a profile that lacks this node, as before it is added or after it was removed. They
 * ignore its frames then. So it is the last node, and hears several of them, of which none hears it.
 */
bool cabling_is_newcomer(const struct cluster *cluster, int node, const struct port_facts *ports, size_t count);
#define CABLING_NEWCOMER "%s waits to be added to the cluster; use Add a node in the browser, or ringlet apply --plan"

bool cabling_lacks_ports(const struct cabling *cabling); /* this node has fewer than it needs */

/* The role of that port; NULL: none. */
const struct cabling_role *cabling_role_of(const struct cabling_role *roles, size_t count, size_t port);

const char *evidence_name(enum evidence evidence); /* "heard", "gateway", "held", "memory", "hint", "order", "none" */
const char *flaw_name(enum cabling_flaw flaw);	   /* "ports", "missing", "crossed", "loop", "one-way", ... "lan" */

/* ---- for people ---- */

/* Why a port has its role: "node2 is at the other end", "the gateway answers", "guess: had this role before". */
void cabling_evidence_text(struct text *text, const struct cabling_role *role, const struct cluster *cluster, int node);

/* Who was heard: "node2 (to-node1)", "node 4 of cluster shop", "a machine without the key". */
void cabling_heard_text(struct text *text, const struct port_heard *heard, const struct cluster *cluster);

/* Draws this node and its ports in plain ASCII, at most 78 columns wide: role, carrier, speed, and the other end. */
void cabling_drawing(struct text *text, const struct cabling *cabling, const struct cluster *cluster, int node,
		     const struct port_facts *ports, size_t count);

/*
 * Reports the complaints, the gravest first. With 'cabling = require' those that are wrong become errors, and a note
 * names the profile's line; all others are warnings. 0; 1: refused.
 */
int cabling_report(const struct cabling *cabling, const struct profile *profile, struct report *report);

#endif
