/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_CLUSTER_H
#define RINGLET_CLUSTER_H

/*
 * The cluster plan: ring, cables, addresses and volumes, derived from a profile and the cluster's id. It is pure data:
 * the same profile and id give the same plan on the build host, in the installer and on a node. Nodes, cables and
 * volumes are numbered from 1, and number 1 is at [0] of its array.
 */

#include "base/id.h"
#include "plan/profile/profile.h"

#define IFNAME_TEXT 16

/* The bridge that has the node's address on the LAN. Its ports are lan0 and the network cards of the guests. */
#define LAN_BRIDGE "br0"

/*
 * How [cables] network is divided: the cables' /31s are at its start, and node K has the address 16 + K. So node 3 of
 * the default network has 10.254.254.19.
 */
#define RING_ADDRESSES 16
#define RING_PREFIX 28 /* of the network that begins there */

/* The WireGuard device by which ring addresses reach each other over the LAN, and its UDP port. */
#define RING_TUNNEL "wg-ring"
#define RING_TUNNEL_PORT 7787

struct cluster_node {
	int number;	  /* 1..n */
	const char *name; /* of the profile */
	uint32_t address; /* on the LAN */
	uint32_t ring;	  /* its address on the ring, a /32; any cable leads to it, or else the LAN */
	int next, previous;
	int own;  /* the volume whose home this node is; the same number */
	int copy; /* the volume whose standby it is */
};

/* Cable k leads from node k to the next one. */
struct cluster_cable {
	int number;
	int node[2];		     /* numbers of the nodes at its ends: k and the next one */
	uint32_t address[2];	     /* /31, [0] is the even one */
	char ifname[2][IFNAME_TEXT]; /* its port on either node: "to-node2", or "to2-node2" for a second cable */
};

/* The volume rK: one DRBD resource. */
struct cluster_volume {
	int number;
	char name[4];	   /* "r1" */
	int home, standby; /* hold its replicas: as MINOR_OWN, and as MINOR_COPY */
	int prefers;	   /* of these two, the node on which it should run: its home, unless there is a spare */
	int cable;	   /* the cable that mirrors it */
	unsigned port;	   /* TCP: 7788 + number */
};

/* A network that a guest's card can be in. */
struct cluster_network {
	char name[VLAN_NAME_MAX + 1]; /* "lan"; of the profile, or else "vlan20" */
	unsigned vlan;		      /* its tag at the switch; 0: none */
	char bridge[IFNAME_TEXT];     /* LAN_BRIDGE, "br20" */
};

struct cluster {
	const struct profile *profile; /* must outlive the plan */
	char id[ID_TEXT];
	int n;
	struct cluster_node node[NODES_MAX];
	int cables;
	struct cluster_cable cable[NODES_MAX];
	struct cluster_volume volume[NODES_MAX]; /* n of them */
	int spare;				 /* the node that no volume prefers; 0: none */
	int light;				 /* with a spare: the volume that should have few guests */
	int networks;
	struct cluster_network network[1 + GUEST_VLANS_MAX]; /* the LAN, then the VLANs of guests by their tags */
};

/* Used as the cluster's id until its secrets are made. */
#define CLUSTER_ID_NONE "00000000-0000-0000-0000-000000000000"

/* DRBD's minors: a node's own volume is /dev/drbd0, the copy of its neighbour's is /dev/drbd1. */
#define MINOR_OWN 0
#define MINOR_COPY 1

/*
 * Checks the profile as a whole and makes the plan. 0: done; -1: the report says why not. It is worth calling after
 * errors of profile_read(), too, because it reports what else is wrong.
 */
int cluster_plan(struct cluster *cluster, const struct profile *profile, const char *id, struct report *report);

/* The node with this name or, in digits, this number; NULL: there is none. */
const struct cluster_node *cluster_find(const struct cluster *cluster, const char *name);

/* The number of the node with this name; 0: there is none. */
int cluster_number(const struct cluster *cluster, const char *name);

/* The network with this name, tag or bridge, in upper or lower case; NULL: there is none. */
const struct cluster_network *cluster_network(const struct cluster *cluster, const char *word);
/* The network with this tag; NULL: there is none. */
const struct cluster_network *cluster_vlan(const struct cluster *cluster, unsigned tag);
/* "lan, dmz (20) or vlan21", for a message. To be freed. */
char *cluster_network_names(const struct cluster *cluster);

/* The LAN has a tag, or guests have VLANs. */
static inline bool cluster_has_vlans(const struct cluster *cluster)
{
	return cluster->network[0].vlan || cluster->networks > 1;
}

/* Switches and Linux's bridges count frames without a tag as VLAN 1. */
static inline unsigned profile_lan_vlan(const struct profile *profile)
{
	return profile->vlan ? profile->vlan : 1;
}

/* Of the two nodes that mirror the volume, the one that is not this one. */
int cluster_peer(const struct cluster_volume *volume, int node);

/* Finds the volumes that prefer this node, its own first, and returns their count: 1, or with a spare also 0 or 2. */
int cluster_preferring(const struct cluster *cluster, int node, const struct cluster_volume *volume[2]);

/* The end of the cable (0 or 1) that is plugged into the node; -1: neither. */
int cable_end(const struct cluster_cable *cable, int node);

#endif
