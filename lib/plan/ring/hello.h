/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_HELLO_H
#define RINGLET_HELLO_H

/*
 * The hello: a frame that a node sends on each of its Ethernet ports, so that the machine at the other end of the cable
 * learns who is there. Here are its encoder and its decoder. hello.c has the picture of its bytes.
 *
 * A frame is believed only if its HMAC-SHA-256 fits the cluster's key. It also lists what its sender heard. That proves
 * that it is no recording: a neighbour that names our session, and a frame that we sent in the last seconds, hears us
 * now.
 */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/id.h"
#include "plan/cluster/cluster.h"

#define HELLO_ETHERTYPE 0x88B5 /* IEEE Std 802, local experimental */
#define HELLO_VERSION 1
#define HELLO_KEY_SIZE 32
#define HELLO_SEEN_MAX 8      /* at most this many senders are listed */
#define HELLO_HEADER 14	      /* bytes of the Ethernet header, which the MTU does not count */
#define HELLO_LENGTH_MAX 9216 /* bytes after the header: the largest MTU that is tried */
#define HELLO_NEEDS_MAX 0x7fffffffU
#define HELLO_FRAME_MAX (HELLO_HEADER + HELLO_LENGTH_MAX)

/* The address: one that no bridge passes on (IEEE 802.1Q, nearest bridge), or one that every bridge passes on. */
enum hello_way { HELLO_DIRECT, HELLO_GROUP };
extern const uint8_t hello_address[2][6]; /* 01:80:c2:00:00:0e, 03:52:4e:47:4c:54 */

/* A sender that was heard on the port. */
struct hello_seen {
	int node;
	uint64_t session;
	uint32_t sequence; /* of the last frame heard; a recent one proves that the listener is alive */
	unsigned frame;	   /* the longest frame that got through, bytes after the header */
	bool direct;	   /* heard by HELLO_DIRECT */
};

struct hello {
	enum hello_way way;
	unsigned length;       /* bytes after the header; set only by the decoder */
	char cluster[ID_TEXT]; /* its id */
	char cluster_name[CLUSTER_NAME_MAX + 1];
	int node;		/* 1.. */
	uint64_t session;	/* random, another for each start; never 0 */
	uint32_t sequence;	/* rises with each frame of the session */
	uint8_t mac[6];		/* of the sending port */
	char port[IFNAME_TEXT]; /* its name */
	unsigned cable;		/* 1 or 2: which of two cables to the same neighbour this is; 0: not said */
	unsigned speed;		/* Mbit/s; 0: unknown */
	unsigned mtu;		/* set on the port now; 0: unknown */
	unsigned vlans;		/* hello_vlans(), if the port says hello in those; else 0 */
	unsigned needs;		/* MiB that a node which has started alone needs for its mirror; else 0 */
	size_t seen_count;
	struct hello_seen seen[HELLO_SEEN_MAX]; /* on this port */
};

/* A number that stands for the cluster's VLANs of guests; 0: it has none. */
#define HELLO_VLANS_MAX 0x7fffffffU
unsigned hello_vlans(const struct cluster *cluster);

/* Writes the frame, padded with zeros to length bytes after the header; 0: as short as possible. Returns all its bytes.
 */
size_t hello_encode(uint8_t frame[HELLO_FRAME_MAX], const struct hello *hello, const uint8_t key[HELLO_KEY_SIZE],
		    size_t length);

enum hello_verdict {
	HELLO_FINE = 0, /* from this cluster, with the right HMAC */
	HELLO_NOT_ONE,	/* no hello: another type or magic */
	HELLO_BROKEN,	/* too short, or with impossible fields */
	HELLO_VERSION_UNKNOWN,
	HELLO_OTHER_CLUSTER, /* has another cluster's id */
	HELLO_FORGED,	     /* has this cluster's id, but the wrong HMAC */
};

/*
 * Decodes a frame; any bytes may be given. cluster: the id of our own. HELLO_FINE fills in all of hello.
 * HELLO_OTHER_CLUSTER and HELLO_FORGED fill in only way, length, mac, cluster, cluster_name and node, and none of that
 * is proven. Other verdicts fill in nothing.
 */
enum hello_verdict hello_decode(struct hello *hello, const uint8_t *frame, size_t length, const char *cluster,
				const uint8_t key[HELLO_KEY_SIZE]);

/* True if decoding this frame takes an HMAC, because it has our cluster's id. Such frames are limited in a flood. */
bool hello_costs(const uint8_t *frame, size_t length, const char *cluster);

/* Derives the key of the hellos from the Corosync key, which every node has. */
void hello_key(uint8_t key[HELLO_KEY_SIZE], const uint8_t *corosync_key, size_t length);

#endif
