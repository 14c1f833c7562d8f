/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "sys/net/wire.h"

#include <arpa/inet.h>
#include <errno.h>
#include <linux/filter.h>
#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <linux/pkt_sched.h>
#include <net/if_arp.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include "base/text.h"
#include "plan/ring/hello.h"
#include "plan/ring/lldp.h"
#include "plan/ring/vlan_tag.h"
#include "sys/net/link.h"
#include "sys/net/probe_net.h"
#include "sys/os/clock.h"
#include "base/fd.h"

/* ---- frames ---- */

#define AT_ONCE 64 /* frames that one call skips at most */

/*
 * The socket takes all protocols, because one for a single protocol hears nothing from the ports of a bridge. So this
 * filter has the kernel drop everything else before it copies a frame or wakes us. The kernel removes VLAN tags but
 * remembers them (0: none, or only a priority).
 */
static int set_filter(int fd, bool tags)
{
	struct sock_filter code[] = {
		BPF_STMT(BPF_LD | BPF_W | BPF_ABS, (unsigned)(SKF_AD_OFF + SKF_AD_VLAN_TAG)),
		BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, tags ? 0 : 0xfff, 8, 0),
		BPF_STMT(BPF_LD | BPF_H | BPF_ABS, 12), /* EtherType */
		BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, LACP_ETHERTYPE, 5, 0),
		BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, HELLO_ETHERTYPE, 4, 0),
		BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, LLDP_ETHERTYPE, 3, 0),
		BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ETH_P_ARP, 0, 3),
		BPF_STMT(BPF_LD | BPF_H | BPF_ABS, 20), /* operation */
		BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ARPOP_REPLY, 0, 1),
		BPF_STMT(BPF_RET | BPF_K, 0xffffffff),
		BPF_STMT(BPF_RET | BPF_K, 0),
	};
	struct sock_fprog program = {.len = sizeof code / sizeof *code, .filter = code};
	return setsockopt(fd, SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof program);
}

/* The filter comes first, or other frames would arrive before it is set. */
static int set_up(int fd, bool tags)
{
	struct sockaddr_ll all = {.sll_family = AF_PACKET, .sll_protocol = htons(ETH_P_ALL)};
	int yes = 1, room = 256 << 10, priority = TC_PRIO_CONTROL;
	if (set_filter(fd, tags) < 0 || setsockopt(fd, SOL_PACKET, PACKET_AUXDATA, &yes, sizeof yes) < 0)
		return -1;
	/* Otherwise the kernel would copy every frame that leaves the machine. */
	if (setsockopt(fd, SOL_PACKET, PACKET_IGNORE_OUTGOING, &yes, sizeof yes) < 0)
		return -1;
	(void)setsockopt(fd, SOL_SOCKET, SO_RCVBUF, &room, sizeof room);
	/* On ports that queue by priority a busy cable must not delay hellos. */
	(void)setsockopt(fd, SOL_SOCKET, SO_PRIORITY, &priority, sizeof priority);
	return bind(fd, (const struct sockaddr *)&all, sizeof all);
}

int packet_open(bool tags)
{
	int fd = socket(AF_PACKET, SOCK_RAW | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (fd >= 0 && set_up(fd, tags) == 0)
		return fd;
	fd_close(fd);
	return -1;
}

/* Ends an earlier membership first, because the kernel counts them. address NULL: all frames. */
static int become_member(int fd, unsigned ifindex, const uint8_t *address)
{
	struct packet_mreq request = {.mr_ifindex = (int)ifindex, .mr_type = PACKET_MR_PROMISC};
	if (address) {
		request.mr_type = PACKET_MR_MULTICAST;
		request.mr_alen = ETH_ALEN;
		memcpy(request.mr_address, address, ETH_ALEN);
	}
	(void)setsockopt(fd, SOL_PACKET, PACKET_DROP_MEMBERSHIP, &request, sizeof request);
	return setsockopt(fd, SOL_PACKET, PACKET_ADD_MEMBERSHIP, &request, sizeof request);
}

int packet_join(int fd, unsigned ifindex, bool tags)
{
	static const uint8_t lacp[ETH_ALEN] = {0x01, 0x80, 0xc2, 0x00, 0x00, 0x02};
	bool failed = become_member(fd, ifindex, hello_address[HELLO_DIRECT]) < 0 ||
		      become_member(fd, ifindex, hello_address[HELLO_GROUP]) < 0 ||
		      become_member(fd, ifindex, lacp) < 0 || (tags && become_member(fd, ifindex, NULL) < 0);
	return failed ? -1 : 0;
}

/* The VLAN of the tag that the kernel has taken out of the frame; 0: none. */
static unsigned vlan_of(struct msghdr *message)
{
	struct tpacket_auxdata aux = {0};
	const struct cmsghdr *c = CMSG_FIRSTHDR(message);
	if (c && c->cmsg_level == SOL_PACKET && c->cmsg_type == PACKET_AUXDATA)
		memcpy(&aux, CMSG_DATA(c), sizeof aux);
	return aux.tp_status & TP_STATUS_VLAN_VALID ? aux.tp_vlan_tci & 0xfffU : 0;
}

size_t packet_receive(int fd, unsigned *ifindex, uint8_t *frame, size_t room)
{
	for (int i = 0; i < AT_ONCE; i++) {
		struct sockaddr_ll from = {0};
		struct iovec bytes = {frame, room};
		_Alignas(struct cmsghdr) char aux[CMSG_SPACE(sizeof(struct tpacket_auxdata))];
		struct msghdr message = {.msg_name = &from,
					 .msg_namelen = sizeof from,
					 .msg_iov = &bytes,
					 .msg_iovlen = 1,
					 .msg_control = aux,
					 .msg_controllen = sizeof aux};
		ssize_t n = recvmsg(fd, &message, MSG_TRUNC);
		if (n < 0 && (errno == EAGAIN || errno == EBADF))
			return 0;
		/* Other errors (ENETDOWN, ENOBUFS, EINTR) are reported once, and more frames may follow. */
		if (n <= 0 || (size_t)n + VLAN_TAG_SIZE > room || from.sll_pkttype == PACKET_OUTGOING)
			continue;
		*ifindex = (unsigned)from.sll_ifindex;
		return vlan_tag_insert(frame, (size_t)n, vlan_of(&message));
	}
	return 0;
}

int packet_send(int fd, unsigned ifindex, const uint8_t *frame, size_t length)
{
	struct sockaddr_ll to = {
		.sll_family = AF_PACKET,
		.sll_ifindex = (int)ifindex,
		.sll_halen = 6,
	};
	if (length < 14) {
		errno = EINVAL;
		return -1;
	}
	memcpy(to.sll_addr, frame, 6);
	memcpy(&to.sll_protocol, frame + 12, 2);
	return sendto(fd, frame, length, 0, (const struct sockaddr *)&to, sizeof to) == (ssize_t)length ? 0 : -1;
}

/* ---- the machine's own wire ---- */

struct machine {
	char *root, *only;
	int packets;
	struct link_socket *link, *watch;
	struct link_entry *links; /* interfaces of all kinds, because guests have some, too */
	size_t room;		  /* for so many */
	struct nic_facts nics[PORTS_MAX];
	unsigned joined[PORTS_MAX]; /* by their indices; 0: free */
	bool looked, tags;
};

static int machine_fds(void *self, int fds[2])
{
	const struct machine *m = self;
	fds[0] = m->packets;
	fds[1] = link_watch_fd(m->watch);
	return 2;
}

static double machine_now(void *self)
{
	(void)self;
	return clock_now();
}

static bool machine_changed(void *self)
{
	struct machine *m = self;
	bool changed = link_watch_changed(m->watch) || !m->looked;
	m->looked = true;
	return changed;
}

static const struct link_entry *find_link(const struct machine *m, size_t count, const char *name)
{
	for (size_t i = 0; i < count; i++)
		if (strcmp(m->links[i].name, name) == 0)
			return &m->links[i];
	return NULL;
}

/* Reads all interfaces, however many there are. Returns their number; -1: errno. */
static ptrdiff_t list_links(struct machine *m)
{
	ptrdiff_t count;
	while ((count = link_list(m->link, m->links, m->room)) > (ptrdiff_t)m->room) {
		m->room = (size_t)count + 16;
		m->links = xrealloc(m->links, m->room * sizeof *m->links);
	}
	return count;
}

/* If a port came, went or changed its name between the two looks, they must be repeated. */
static ptrdiff_t machine_ports(void *self, struct wire_port *ports, size_t room)
{
	struct machine *m = self;
	size_t nics = probe_nics_only(m->root, m->only, m->nics, PORTS_MAX);
	ptrdiff_t links = list_links(m);
	size_t count = 0;
	for (size_t i = 0; links >= 0 && i < nics && i < PORTS_MAX && count < room; i++) {
		const struct link_entry *link = find_link(m, (size_t)links, m->nics[i].ifname);
		if (!link)
			return -1;
		ports[count++] = (struct wire_port){
			.ifindex = link->index,
			.up = link->up,
			.nic = m->nics[i],
			.mtu = link->mtu,
			.mtu_max = link->mtu_max,
			.flaps = link->flaps,
		};
	}
	return links < 0 ? -1 : (ptrdiff_t)count;
}

static int machine_up(void *self, unsigned ifindex)
{
	const struct machine *m = self;
	return link_up(m->link, ifindex, true);
}

static size_t machine_receive(void *self, unsigned *ifindex, uint8_t *frame, size_t room)
{
	const struct machine *m = self;
	return packet_receive(m->packets, ifindex, frame, room);
}

/* A port on which we say hello must also receive. The place of a port that is gone is used again. */
static void join(struct machine *m, unsigned ifindex)
{
	size_t room = PORTS_MAX;
	for (size_t i = 0; i < PORTS_MAX; i++) {
		if (m->joined[i] == ifindex)
			return;
		if (m->joined[i] == 0)
			room = i;
	}
	if (packet_join(m->packets, ifindex, m->tags) == 0 && room < PORTS_MAX)
		m->joined[room] = ifindex;
}

static void forget(struct machine *m, unsigned ifindex)
{
	for (size_t i = 0; i < PORTS_MAX; i++)
		if (m->joined[i] == ifindex)
			m->joined[i] = 0;
}

static int machine_send(void *self, unsigned ifindex, const uint8_t *frame, size_t length)
{
	struct machine *m = self;
	join(m, ifindex);
	if (packet_send(m->packets, ifindex, frame, length) == 0)
		return 0;
	if (errno == ENODEV || errno == ENXIO)
		forget(m, ifindex);
	return -1;
}

static void machine_close(void *self)
{
	struct machine *m = self;
	fd_close(m->packets);
	link_close(m->watch);
	link_close(m->link);
	free(m->links);
	free(m->root);
	free(m->only);
	free(m);
}

int wire_open(struct wire *wire, const char *root, const char *only, bool tags)
{
	struct machine *m = xcalloc(1, sizeof *m);
	m->root = xstrdup(root);
	m->only = only ? xstrdup(only) : NULL;
	m->tags = tags;
	m->packets = packet_open(tags);
	m->watch = m->packets < 0 ? NULL : link_watch_open();
	m->link = m->watch ? link_open() : NULL;
	if (!m->link) {
		int error = errno;
		machine_close(m);
		errno = error;
		return -1;
	}
	*wire = (struct wire){
		.self = m,
		.fds = machine_fds,
		.now = machine_now,
		.changed = machine_changed,
		.ports = machine_ports,
		.up = machine_up,
		.receive = machine_receive,
		.send = machine_send,
		.close = machine_close,
	};
	return 0;
}
