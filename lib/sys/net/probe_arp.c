/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * arping(8) for several hosts at once, which also tells at which port of the LAN's bridge each answer came in. A packet
 * socket sees a frame there, before the bridge does.
 */
#include <arpa/inet.h>
#include <net/if.h>
#include <netinet/if_ether.h>
#include <poll.h>
#include <string.h>
#include <sys/ioctl.h>

#include "base/fd.h"
#include "base/text.h"
#include "plan/ring/vlan_tag.h"
#include "sys/net/probe_net.h"
#include "sys/net/wire.h"
#include "sys/os/clock.h"

#define TRIES 3 /* requests to a silent host, spread over the time limit */

struct arp_frame {
	struct ether_header ethernet;
	struct ether_arp arp;
	uint8_t padding[ETH_ZLEN - sizeof(struct ether_header) - sizeof(struct ether_arp)];
};

/* Without its target. False: there is no bridge. */
static bool make_request(struct arp_frame *request, int fd, uint32_t from)
{
	struct ifreq bridge = {.ifr_name = LAN_BRIDGE};
	if (ioctl(fd, SIOCGIFHWADDR, &bridge) < 0)
		return false;
	*request = (struct arp_frame){
		.ethernet.ether_type = htons(ETHERTYPE_ARP),
		.arp.ea_hdr = {htons(ARPHRD_ETHER), htons(ETHERTYPE_IP), ETH_ALEN, 4, htons(ARPOP_REQUEST)}};
	memset(request->ethernet.ether_dhost, 0xff, ETH_ALEN);
	memcpy(request->ethernet.ether_shost, bridge.ifr_hwaddr.sa_data, ETH_ALEN);
	memcpy(request->arp.arp_sha, bridge.ifr_hwaddr.sa_data, ETH_ALEN);
	memcpy(request->arp.arp_spa, &(uint32_t){htonl(from)}, 4);
	return true;
}

/* Returns how many are silent. A request that cannot be sent counts as lost. */
static size_t ask(int fd, struct arp_frame *request, const struct neighbour *neighbours, size_t count)
{
	const unsigned bridge = if_nametoindex(LAN_BRIDGE);
	size_t silent = 0;
	for (const struct neighbour *n = neighbours; n < neighbours + count; n++)
		if (n->address && n->answer == NEIGHBOUR_SILENT) {
			memcpy(request->arp.arp_tpa, &(uint32_t){htonl(n->address)}, 4);
			packet_send(fd, bridge, (const uint8_t *)request, sizeof *request);
			silent++;
		}
	return silent;
}

/* Takes one frame, and returns how many it has answered. */
static size_t take_answer(int fd, const struct arp_frame *request, struct neighbour *neighbours, size_t count)
{
	uint8_t frame[256] = {0};
	char port[IF_NAMESIZE];
	struct arp_frame answer;
	unsigned index;
	size_t length = packet_receive(fd, &index, frame, sizeof frame), answered = 0;
	vlan_tag_strip(frame, &length);
	memcpy(&answer, frame, sizeof answer);
	if (length < offsetof(struct arp_frame, padding) || answer.ethernet.ether_type != htons(ETHERTYPE_ARP) ||
	    answer.arp.arp_op != htons(ARPOP_REPLY) || /* requests still arrive if the port only fails to send */
	    memcmp(answer.arp.arp_tha, request->arp.arp_sha, ETH_ALEN) != 0 || !if_indextoname(index, port) ||
	    !probe_bridged("", LAN_BRIDGE, port))
		return 0;
	for (struct neighbour *n = neighbours; n < neighbours + count; n++)
		if (n->address && n->answer == NEIGHBOUR_SILENT &&
		    memcmp(answer.arp.arp_spa, &(uint32_t){htonl(n->address)}, 4) == 0) {
			n->answer = strcmp(port, "lan0") == 0 ? NEIGHBOUR_OUTSIDE : NEIGHBOUR_GUEST;
			answered++;
		}
	return answered;
}

int probe_arp(struct neighbour *neighbours, size_t count, uint32_t from, unsigned milliseconds)
{
	struct arp_frame request;
	struct pollfd pfd = {.fd = packet_open(true), .events = POLLIN};
	const bool ready = pfd.fd >= 0 && make_request(&request, pfd.fd, from);
	const long start = clock_milliseconds();
	for (long try = 1, left; ready && try <= TRIES; try++) {
		const long end = start + (long)milliseconds * try / TRIES;
		size_t silent = ask(pfd.fd, &request, neighbours, count);
		while (silent && (left = end - clock_milliseconds()) > 0 && poll(&pfd, 1, (int)left) > 0)
			silent -= take_answer(pfd.fd, &request, neighbours, count);
	}
	fd_close(pfd.fd);
	return ready ? 0 : -1;
}
