/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_VM_STATION_H
#define RINGLET_VM_STATION_H

/*
 * A station on the LAN of the virtual machines that is not a machine. It is connected to a port of the switch
 * (vm_wires.h) after those of the nodes, has a MAC and an IPv4 address, answers ARP requests, and asks machines whether
 * they are there, by ICMP echo or UDP. It never waits: poll fd for reading.
 *
 *     struct vm_station station = VM_STATION_NULL;
 *     vm_station_open(&station, vm_switch_observer(nodes, 0), address, &report);
 *     vm_station_ping(&station, guest, sequence++);              every 100 ms or so
 *     while (vm_station_hear(&station, &heard))                  whenever fd is readable
 *             if (heard.what == VM_HEARD_ECHO_REPLY) ...         heard.from.address, .sequence
 *
 * If a machine was silent for a second, every question also asks for its address by ARP. So a guest that has moved is
 * found as soon as it answers, because the switch learns from the answer where it is.
 */

#include <stdbool.h>

#include "base/report.h"
#include "vm_frame.h"

#define VM_STATION_PEERS 32

struct vm_peer {
	struct vm_party party; /* its MAC is valid once it was heard */
	double heard;	       /* clock; 0: never */
	unsigned vlan;	       /* 0: it is on the LAN */
};

struct vm_station {
	int fd;
	int port; /* of the switch */
	struct vm_party me;
	struct vm_peer peer[VM_STATION_PEERS];
	int peers;
	uint8_t frame[VM_FRAME_MAX]; /* the last one that was heard */
};

#define VM_STATION_NULL                                                                                                \
	{                                                                                                              \
		.fd = -1                                                                                               \
	}

/*
 * Connects the station in the current folder, which must be the run folder. The switch may start later. 0; -1 with a
 * report.
 */
int vm_station_open(struct vm_station *station, int port, uint32_t address, struct report *report);

/* Safe if it was never opened. */
void vm_station_close(struct vm_station *station);

/* That machine is in a VLAN of guests. From now on it is asked and heard only there. */
void vm_station_expect(struct vm_station *station, uint32_t whom, unsigned vlan);

/* Sends an ICMP echo request, with the station's port as identifier. */
void vm_station_ping(struct vm_station *station, uint32_t whom, uint16_t sequence);

/*
 * Sends a UDP packet. If the receiver's Ethernet address is not known yet, this only asks for it: so call it again.
 */
void vm_station_tell(struct vm_station *station, uint32_t whom, uint16_t from_port, uint16_t to_port,
		     const void *payload, size_t length);

/* Asks by ARP who has the address. If two machines have it, both answer. */
void vm_station_look_for(struct vm_station *station, uint32_t whom);

/*
 * Returns the next frame for the station, never VM_HEARD_NOTHING. Its payload is valid until the next call. ARP
 * requests have been answered already. Returns false if there is none.
 */
bool vm_station_hear(struct vm_station *station, struct vm_heard *heard);

#endif
