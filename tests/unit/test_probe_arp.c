/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which frames count as the gateway's answer. The bridge and its socket are played, so nothing is sent. */
#include <arpa/inet.h>
#include <fcntl.h>
#include <net/if.h>
#include <netinet/if_ether.h>
#include <stdarg.h>
#include <string.h>
#include <sys/ioctl.h>

#include "unit.h"
#include "sys/net/probe_net.h"
#include "sys/net/wire.h"

static struct {
	struct ether_header ethernet;
	struct ether_arp arp;
} asked;
static uint16_t operation; /* of what the gateway sends */

int ioctl(int fd, unsigned long request, ...)
{
	va_list args;
	(void)fd;
	va_start(args, request);
	memset(va_arg(args, struct ifreq *)->ifr_hwaddr.sa_data, 2, ETH_ALEN);
	va_end(args);
	return 0;
}

unsigned if_nametoindex(const char *ifname)
{
	return *ifname != '\0';
}

char *if_indextoname(unsigned ifindex, char ifname[IF_NAMESIZE])
{
	(void)ifindex;
	return strcpy(ifname, "lan0");
}

bool probe_bridged(const char *root, const char *bridge, const char *ifname)
{
	(void)root, (void)bridge, (void)ifname;
	return true;
}

int packet_open(bool tags)
{
	(void)tags;
	return open("/dev/zero", O_RDONLY | O_CLOEXEC);
}

int packet_send(int fd, unsigned ifindex, const uint8_t *frame, size_t length)
{
	(void)fd, (void)ifindex, (void)length;
	memcpy(&asked, frame, sizeof asked);
	return 0;
}

/* From the address that was asked for, and with the node's MAC address as its target. */
size_t packet_receive(int fd, unsigned *ifindex, uint8_t *frame, size_t room)
{
	struct ether_arp arp = asked.arp;
	(void)fd, (void)room;
	arp.arp_op = htons(operation);
	memcpy(arp.arp_spa, asked.arp.arp_tpa, sizeof arp.arp_spa);
	memcpy(arp.arp_tha, asked.arp.arp_sha, ETH_ALEN);
	memcpy(mempcpy(frame, &asked.ethernet, sizeof asked.ethernet), &arp, sizeof arp);
	*ifindex = 2;
	return sizeof asked;
}

static void only_a_reply_counts(void **state)
{
	struct neighbour gateway = {.address = 0xc0000201};
	(void)state;
	operation = ARPOP_REQUEST;
	assert_int_equal(probe_arp(&gateway, 1, 0xc000020b, 100), 0);
	assert_int_equal(gateway.answer, NEIGHBOUR_SILENT);
	operation = ARPOP_REPLY;
	assert_int_equal(probe_arp(&gateway, 1, 0xc000020b, 100000), 0);
	assert_int_equal(gateway.answer, NEIGHBOUR_OUTSIDE);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_a_reply_counts),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
