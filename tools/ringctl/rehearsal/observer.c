/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "observer.h"

#include <arpa/inet.h>
#include <errno.h>
#include <linux/filter.h>
#include <net/ethernet.h>
#include <net/if.h>
#include <netinet/ip.h>
#include <netinet/udp.h>
#include <netpacket/packet.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "lease.h"
#include "plan/rehearsal/rehearsal.h"
#include "sys/os/await.h"
#include "sys/os/clock.h"
#include "base/json.h"
#include "base/fd.h"

#define ASKER (REHEARSAL_NETWORK + 254) /* the node's own IP stack drops what comes back to it */
#define PORT 7
#define INTERVAL 0.1 /* seconds */

struct datagram {
	struct iphdr ip;
	struct udphdr udp;
	char line[256];
};

void observer_mac(uint8_t mac[6], const struct cluster *cluster, int volume)
{
	char id[ID_TEXT];
	id_derive(id, cluster->id, "r%d/rehearsal", volume);
	mac[0] = 2; /* locally administered */
	sscanf(id + ID_TEXT - 11, "%2hhx%2hhx%2hhx%2hhx%2hhx", mac + 1, mac + 2, mac + 3, mac + 4, mac + 5);
}

static void ask(const struct observer *o, int volume)
{
	const size_t length = offsetof(struct datagram, line);
	struct sockaddr_ll to = {AF_PACKET, htons(ETH_P_IP), o->bridge, .sll_halen = 6};
	struct datagram d = {
		.ip = {.version = 4, .ihl = 5, .tot_len = htons(length), .ttl = 1, .protocol = IPPROTO_UDP},
		.udp = {.source = htons(PORT), .dest = htons(PORT), .len = htons(sizeof d.udp)}};
	d.ip.saddr = htonl(ASKER);
	d.ip.daddr = htonl(REHEARSAL_NETWORK + (uint32_t)volume);
	d.ip.check = htons(ipv4_checksum(&d.ip, sizeof d.ip));
	memcpy(to.sll_addr, o->mac[volume - 1], 6);
	sendto(o->socket, &d, length, MSG_DONTWAIT, (struct sockaddr *)&to, sizeof to);
}

static void receive(struct observer *o)
{
	struct datagram d = {0};
	struct sockaddr_ll from = {0};
	socklen_t size = sizeof from;
	if (recvfrom(o->socket, &d, sizeof d - 1, MSG_DONTWAIT, (struct sockaddr *)&from, &size) < 0)
		return;
	for (int i = 0; i < o->volumes; i++)
		if (memcmp(from.sll_addr, o->mac[i], 6) == 0)
			replies_add(&o->guest[i], d.line, clock_now());
}

static void *observe(void *observer)
{
	struct observer *o = observer;
	for (double next = 0; true;) {
		if (clock_now() >= next) {
			next = clock_now() + INTERVAL;
			for (int volume = 1; volume <= o->volumes; volume++)
				ask(o, volume);
			if (!lease_is_valid(o->root))
				await_cancelled = 1;
		}
		poll(&(struct pollfd){o->socket, POLLIN, 0}, 1, (int)(1000 * clock_later(next - clock_now(), 0)) + 1);
		pthread_mutex_lock(&o->lock);
		receive(o);
		bool ends = o->ends;
		pthread_mutex_unlock(&o->lock);
		if (ends)
			return NULL;
	}
}

/* The kernel hands over only packets to ASKER, because a restore sends much else to this node. */
int observer_start(struct observer *o, const struct self *self, const char *root, struct report *report)
{
	struct sock_filter code[] = {
		BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct iphdr, daddr)),
		BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ASKER, 0, 1),
		BPF_STMT(BPF_RET | BPF_K, sizeof(struct datagram)),
		BPF_STMT(BPF_RET | BPF_K, 0),
	};
	const struct sock_fprog filter = {sizeof code / sizeof *code, code};
	*o = (struct observer){self_ring_size(self, root), root, socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC, 0),
			       (int)if_nametoindex(LAN_BRIDGE), .lock = PTHREAD_MUTEX_INITIALIZER};
	const struct sockaddr_ll at = {
		.sll_family = AF_PACKET, .sll_protocol = htons(ETH_P_IP), .sll_ifindex = o->bridge};
	for (int i = 0; i < o->volumes; i++)
		observer_mac(o->mac[i], &self->cluster, i + 1);
	if (o->socket >= 0 && o->bridge &&
	    setsockopt(o->socket, SOL_SOCKET, SO_ATTACH_FILTER, &filter, sizeof filter) == 0 &&
	    bind(o->socket, (const struct sockaddr *)&at, sizeof at) == 0 &&
	    (errno = pthread_create(&o->thread, NULL, observe, o)) == 0)
		return 0;
	report_error(report, NULL, "cannot listen on " LAN_BRIDGE ": %s", strerror(errno));
	fd_close(o->socket);
	return -1;
}

struct replies observer_replies(struct observer *o, int volume)
{
	pthread_mutex_lock(&o->lock);
	struct replies replies = o->guest[volume - 1];
	pthread_mutex_unlock(&o->lock);
	return replies;
}

/* Two writes, so that one of them has begun after this call. */
int observer_await(struct observer *o, double seconds, struct report *report)
{
	struct await wait = await_begin(seconds, INTERVAL);
	for (int volume = 1; volume <= o->volumes; volume++) {
		struct replies first = observer_replies(o, volume), now;
		while (now = observer_replies(o, volume),
		       first.last == 0 || now.acknowledged < first.acknowledged + 2) {
			if (first.last == 0 || now.boot != first.boot)
				first = now;
			if (!await_more(&wait))
				return report_error(report, NULL, "the test guest on r%d %s", volume,
						    clock_now() - now.last > 2 ? "does not answer on the LAN"
									       : "gets no write acknowledged");
		}
	}
	return 0;
}

void observer_end(struct observer *o, struct json_object *figures)
{
	struct json_object *list = json_put_array(figures, "guests");
	pthread_mutex_lock(&o->lock);
	o->ends = true;
	pthread_mutex_unlock(&o->lock);
	pthread_join(o->thread, NULL);
	close(o->socket);
	for (const struct replies *h = o->guest; h < o->guest + o->volumes; h++) {
		struct json_object *guest = json_add_object(list);
		json_put_tenths(guest, "away", h->away);
		json_put_tenths(guest, "waited", h->waited);
		json_put_number(guest, "acknowledged", h->acknowledged);
		json_put_number(guest, "boots", h->boots);
		json_put_number(guest, "lost", h->lost);
		json_put_number(guest, "twice", h->twice);
	}
}
