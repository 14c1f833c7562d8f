/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_HEARING_PARTS_H
#define RINGLET_HEARING_PARTS_H

/*
 * Shared by the hearing_*.c files only: hearing.c keeps the book, hearing_judge.c decides what a frame may change in
 * it, hearing_send.c says hello, hearing_gateway.c asks for the gateway, hearing_vlan.c minds the tags.
 */

#include "plan/ring/hearing.h"

/* Limits how many frames of a sender are looked at: a burst, and then so many a second. */
struct bucket {
	double tokens, at;
};

/* The longest frame that got through in the last minutes. An older one may have come through another cable. */
struct longest {
	unsigned now, before;
	double since; /* start of "now" */
};

struct sender {
	struct port_heard heard;
	uint8_t mac[6];
	uint64_t session;
	uint32_t sequence;
	unsigned back;		/* the longest of our frames that reached it */
	struct longest longest; /* of its frames that reached us */
	double by[2];		/* when it was last heard by each address */
	struct bucket bucket;
	double in_vlan[GUEST_VLANS_MAX]; /* when it was last heard in each VLAN of guests */
};

/* When the next hellos of a port are due. */
struct saying {
	double hello_at, hello_last;
	int hellos;	   /* since the carrier came */
	unsigned ways;	   /* bits: the addresses to which the present hello must still be sent */
	unsigned try_size; /* the MTU to try; 0: there is no neighbour to try it with */
	uint64_t try_with; /* the neighbours' sessions, summed up */
	int try_round, try_step;
	double try_at;
	int vlan; /* the network of the cluster that had the last hello of its own */
	double vlan_at;
};

/* When to ask for the gateway next. */
struct asking {
	bool waiting;
	int asked, missed;
	double at;
};

/* A port. */
struct ear {
	uint8_t mac[6];
	bool speaks; /* it has a valid MAC address, so it may send */
	size_t count;
	struct sender sender[HEARD_MAX];
	struct bucket strangers, in_vlans;
	double lacp_last;
	struct saying saying;
	struct asking asking;
};

/* The session of a node that has proven, on any port, that it hears us now. */
struct peer {
	uint64_t session;
	uint32_t highest; /* its highest sequence */
	uint32_t adopted; /* our sequence when this session replaced the one before */
	double last;
};

struct hearing {
	const struct cluster *cluster;
	int node;
	uint8_t key[HELLO_KEY_SIZE];
	uint64_t session;
	uint32_t sequence; /* of the last frame sent */
	uint32_t mark[2];  /* the sequence at mark_at, and one period before */
	unsigned needs;	   /* as in struct hello */
	double mark_at;
	size_t count;
	struct ear *ear;	  /* for each port, as facts */
	struct port_facts *facts; /* heard[] is filled in by hearing_facts() only */
	struct peer peer[NODES_MAX];
	struct hearing_counts counts;
};

#define HEARING_NEVER (-1e9) /* longer ago than anything is remembered */

/* How many frames of its session may overtake a frame, as they come through other ports. */
#define HEARING_LAG 256

/* False: the frame is one too many. rate: a second. */
bool hearing_bucket_take(struct bucket *bucket, double rate, double burst, double now);

static inline bool has_carrier(const struct port_facts *facts)
{
	return facts->nic.carrier == 1;
}

/* True for a member at the other end of a cable: heard directly, and it hears us. */
static inline bool sender_at_cable(const struct sender *sender)
{
	return sender->heard.kind == HEARD_MEMBER && sender->heard.direct && sender->heard.two_way;
}

/* True for senders that have the cluster's key. */
static inline bool of_the_key(enum heard_kind kind)
{
	return kind == HEARD_MEMBER || kind == HEARD_SELF || kind == HEARD_DUPLICATE;
}

/* Forget what is too old, on all ports or on one. Call this before reading the book. */
void hearing_age(struct hearing *hearing, double now);
void hearing_age_port(struct hearing *hearing, size_t port, double now);

/* True if we sent this sequence in the last seconds. */
bool hearing_recent(const struct hearing *hearing, uint32_t sequence);

unsigned hearing_longest_get(const struct longest *longest);

/* The MTU that is proven to work with this sender; 0: none. */
unsigned hearing_sender_mtu(const struct sender *sender, const struct port_facts *facts);

/* The carrier has come: start saying hello. */
void hearing_saying_begin(struct saying *saying, double now);
/* There is news for those who listen: send the next hello soon. */
void hearing_saying_soon(struct saying *saying, double now);

/* A frame of LACP_ETHERTYPE that has more than its header. */
void hearing_lacp(struct hearing *hearing, size_t port, const uint8_t *frame, double now);

/* hello_vlans() if the port says hello in the VLANs of guests; else 0. */
unsigned hearing_vlans_of(const struct hearing *hearing, size_t port);
/* The VLAN of guests in which a hello is due; 0: none. */
unsigned hearing_vlan_due(struct hearing *hearing, size_t port, double now);
/* An ordinary hello has come, and is not noted yet: finds the VLANs in which its sender is missed. */
void hearing_vlans_note(const struct hearing *hearing, struct sender *sender, const struct hello *hello, double now);

void hearing_asking_begin(struct asking *asking, double now);
/* Writes the ARP request that is due. Returns its length; 0: none is. */
size_t hearing_asking_due(struct hearing *hearing, size_t port, uint8_t *frame, double now);

#endif
