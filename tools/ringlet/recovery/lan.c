/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "lan.h"

#include <arpa/inet.h>
#include <errno.h>
#include <net/if.h>
#include <netinet/ether.h>
#include <netpacket/packet.h>
#include <poll.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

#include "base/fd.h"
#include "base/read_file.h"
#include "base/text.h"
#include "plan/ring/port.h"
#include "sys/net/link.h"
#include "sys/os/clock.h"

#define TAGGED "tagged"
#define FIND_ROUNDS 60 /* of a second each; spanning tree may block a switch's port for 50 */
#define TAKEN_ROUNDS 3

static bool read_mac(int fd, unsigned index, uint8_t mac[ETH_ALEN])
{
	struct ifreq own = {0};
	const bool known = if_indextoname(index, own.ifr_name) && ioctl(fd, SIOCGIFHWADDR, &own) == 0;
	memcpy(mac, own.ifr_hwaddr.sa_data, ETH_ALEN);
	return known;
}

/* An ARP probe (RFC 5227) needs no address of its own, and is answered by hosts that drop pings. */
static void probe(int fd, unsigned index, uint32_t address)
{
	struct ether_arp arp = {
		.ea_hdr = {htons(ARPHRD_ETHER), htons(ETHERTYPE_IP), ETH_ALEN, 4, htons(ARPOP_REQUEST)}};
	struct sockaddr_ll all = {AF_PACKET, htons(ETH_P_ARP), (int)index, .sll_halen = ETH_ALEN};
	if (!read_mac(fd, index, arp.arp_sha))
		return;
	memset(all.sll_addr, 0xff, ETH_ALEN);
	memcpy(arp.arp_tpa, &(uint32_t){htonl(address)}, 4);
	sendto(fd, &arp, sizeof arp, MSG_DONTWAIT, (struct sockaddr *)&all, sizeof all);
}

static bool is_among(const uint32_t *list, uint32_t wanted)
{
	while (*list && *list != wanted)
		list++;
	return *list;
}

/* Asks on all ports for all hosts, and listens for a second. Returns the first that answers, and its port; 0: none. */
static uint32_t ask(int fd, const uint32_t *ports, const uint32_t *hosts, const char *mac, unsigned *port)
{
	for (const uint32_t *index = ports; *index; index++)
		for (const uint32_t *host = hosts; *host; host++)
			probe(fd, *index, *host);
	for (long end = clock_milliseconds() + 1000, left; (left = end - clock_milliseconds()) > 0;) {
		struct ether_arp arp;
		struct sockaddr_ll from = {0};
		uint32_t sender;
		if (poll(&(struct pollfd){fd, POLLIN, 0}, 1, (int)left) == 0)
			break;
		if (recvfrom(fd, &arp, sizeof arp, MSG_DONTWAIT, (struct sockaddr *)&from, &(socklen_t){sizeof from}) !=
		    sizeof arp)
			continue;
		if (mac && memcmp(ether_aton(mac), arp.arp_sha, ETH_ALEN) != 0)
			continue;
		memcpy(&sender, arp.arp_spa, sizeof sender);
		if (from.sll_pkttype == PACKET_HOST && is_among(hosts, ntohl(sender)) &&
		    is_among(ports, (uint32_t)from.sll_ifindex)) {
			*port = (unsigned)from.sll_ifindex;
			return ntohl(sender);
		}
	}
	return 0;
}

static size_t list_links(struct link_socket *link, struct link_entry all[PORTS_MAX])
{
	const ptrdiff_t count = link_list(link, all, PORTS_MAX);
	return count < 0 ? 0 : count < PORTS_MAX ? (size_t)count : PORTS_MAX;
}

/* Lists the interfaces on which the LAN may be, up to a 0. */
static void raise_ports(struct link_socket *link, unsigned vlan, uint32_t ports[PORTS_MAX + 1])
{
	struct link_entry all[PORTS_MAX];
	for (size_t i = 0, count = list_links(link, all); i < count; i++) {
		const struct path tagged = path_format(TAGGED "%u", all[i].index);
		if (link_up(link, all[i].index, true) < 0 || strcmp(all[i].name, "lo") == 0 ||
		    (vlan && link_vlan(link, all[i].index, tagged.s, vlan) < 0))
			continue;
		*ports++ = vlan ? if_nametoindex(tagged.s) : all[i].index;
	}
	*ports = 0;
}

static int report_silence(const struct lan *lan, struct report *report)
{
	struct text hosts = TEXT_NULL;
	for (const uint32_t *host = lan->known; *host; host++)
		text_add(&hosts, "%s%s", hosts.s ? " or " : "", ipv4_text(*host).s);
	if (hosts.s)
		report_error(report, NULL, "no answer from %s on any port; check the LAN's cable and the addresses",
			     hosts.s);
	else
		report_error(report, NULL, "the LAN cannot be found without a gateway");
	text_free(&hosts);
	return LAN_SILENT;
}

static int find(struct lan *lan, struct link_socket *link, int fd, struct report *report)
{
	uint32_t ports[PORTS_MAX + 1], taken = 0;
	unsigned port = 0;
	uint8_t m[ETH_ALEN];
	raise_ports(link, lan->vlan, ports);
	for (int i = 0; i < FIND_ROUNDS && *lan->known && !port; i++)
		ask(fd, ports, lan->known, lan->mac, &port);
	for (int i = 0; i < TAKEN_ROUNDS && !taken; i++)
		taken = ask(fd, port ? (const uint32_t[]){port, 0} : ports, lan->unused, NULL, &(unsigned){0});
	if (taken) {
		report_error(report, NULL, "another machine has the address %s already", ipv4_text(taken).s);
		return LAN_TAKEN;
	}
	if (!port)
		return report_silence(lan, report);
	lan->index = port;
	if (read_mac(fd, port, m))
		text_fit(lan->port, sizeof lan->port, "%02x:%02x:%02x:%02x:%02x:%02x", m[0], m[1], m[2], m[3], m[4],
			 m[5]);
	if (link_address(link, port, lan->own.address, lan->own.prefix) < 0 ||
	    (lan->gateway && link_default_route(link, port, lan->gateway) < 0))
		return report_error(report, NULL, "the LAN's port does not take its address: %s", strerror(errno));
	return 0;
}

int lan_join(struct lan *lan, struct report *report)
{
	struct link_socket *link = link_open();
	const int fd = socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC, htons(ETH_P_ARP));
	const int result = link && fd >= 0
				   ? find(lan, link, fd, report)
				   : report_error(report, NULL, "the ports cannot be used: %s", strerror(errno));
	fd_close(fd);
	link_close(link);
	return result;
}

void lan_leave(struct lan *lan)
{
	struct link_entry all[PORTS_MAX];
	struct link_socket *link = link_open();
	if (link && lan->index)
		link_no_address(link, lan->index, lan->own.address, lan->own.prefix);
	for (size_t i = link && lan->vlan ? list_links(link, all) : 0; i-- > 0;)
		if (starts_with(all[i].name, TAGGED))
			link_delete(link, all[i].index);
	link_close(link);
	lan->index = 0;
}
