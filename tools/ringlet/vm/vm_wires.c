/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "vm_wires.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/in.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/text.h"
#include "plan/ring/vlan_tag.h"

#define FRAME_MAX 65536

/* A datagram socket with this name. If a receiver is busy, sending waits this long. -1: errno. */
static int open_socket(const struct sockaddr_un *address, suseconds_t patience_us)
{
	struct timeval patience = {.tv_usec = patience_us};
	int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
	if (fd < 0)
		return -1;
	unlink(address->sun_path);
	if (bind(fd, (const struct sockaddr *)address, sizeof *address) == 0 &&
	    setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof patience) == 0)
		return fd;
	int error = errno;
	close(fd);
	errno = error;
	return -1;
}

/*
 * Sends a frame to a plug. Returns true if the plug did not take it in time. A plug that is missing or was renamed is
 * no reason to wait.
 */
static bool pass_on(int fd, const struct sockaddr_un *to, bool waits, const uint8_t *frame, size_t length)
{
	int flags = MSG_NOSIGNAL | (waits ? 0 : MSG_DONTWAIT);
	return sendto(fd, frame, length, flags, (const struct sockaddr *)to, sizeof *to) < 0 && errno == EAGAIN;
}

/* --- ring cables ---------------------------------------------------------------------------- */

/*
 * How long a frame waits for a busy receiver before it is lost. After that no frame waits until the receiver takes one
 * again. A running QEMU never leaves its network cards alone for so long, so nothing is lost in a burst.
 */
#define CABLE_PATIENCE_US 500000

static struct sockaddr_un cable_address(const char *format, int cable, int end)
{
	struct sockaddr_un address = {.sun_family = AF_UNIX};
	text_fit(address.sun_path, sizeof address.sun_path, format, cable, end);
	return address;
}

/* A thread. It ends when the socket is shut down, which reads as an empty frame. */
static void *carry(void *argument)
{
	const struct vm_wire *wire = argument;
	uint8_t frame[FRAME_MAX];
	struct sockaddr_un to = cable_address(VM_CABLE_PLUG, wire->cable, !wire->end);
	bool full = false;
	ssize_t length;
	while ((length = recv(wire->fd, frame, sizeof frame, 0)) > 0)
		full = pass_on(wire->fd, &to, !full, frame, (size_t)length);
	return NULL;
}

static int open_wire(struct vm_wire *wire, int cable, int end, struct report *report)
{
	struct sockaddr_un address = cable_address(VM_CABLE_WIRE, cable, end);
	*wire = (struct vm_wire){.cable = cable, .end = end, .fd = open_socket(&address, CABLE_PATIENCE_US)};
	if (wire->fd < 0)
		return report_error(report, address.sun_path, "%s", strerror(errno));
	int error = pthread_create(&wire->thread, NULL, carry, wire);
	if (error == 0)
		return 0;
	close(wire->fd);
	unlink(address.sun_path);
	return report_error(report, address.sun_path, "%s", strerror(error));
}

int vm_cables_open(struct vm_cables *cables, const struct cluster *cluster, struct report *report)
{
	cables->wires = 0;
	for (int i = 0; i < cluster->cables; i++)
		for (int end = 0; end < 2; end++) {
			if (open_wire(&cables->wire[cables->wires], cluster->cable[i].number, end, report) < 0) {
				vm_cables_close(cables);
				return -1;
			}
			cables->wires++;
		}
	return 0;
}

void vm_cables_close(struct vm_cables *cables)
{
	for (int i = 0; i < cables->wires; i++) {
		struct vm_wire *wire = &cables->wire[i];
		struct sockaddr_un address = cable_address(VM_CABLE_WIRE, wire->cable, wire->end);
		shutdown(wire->fd, SHUT_RDWR);
		pthread_join(wire->thread, NULL);
		close(wire->fd);
		unlink(address.sun_path);
	}
	cables->wires = 0;
}

/* --- events for this machine ---------------------------------------------------------------- */

const uint8_t *vm_report_payload(const uint8_t *frame, size_t length, uint32_t address, uint16_t port, size_t *payload)
{
	struct vm_party to = {.address = address};
	if (length < ETHERNET_ADDRESS)
		return NULL;
	memcpy(to.mac, frame, ETHERNET_ADDRESS);
	struct vm_heard heard = vm_frame_read(frame, length, &to);
	if (heard.what != VM_HEARD_UDP || heard.to_port != port)
		return NULL;
	*payload = heard.length;
	return heard.payload;
}

struct vm_report vm_report_open(uint32_t address, uint16_t port)
{
	struct vm_report report = {.fd = -1, .address = address, .port = port};
	if (address)
		report.fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	return report;
}

/* Sends the payload on if the frame has one. */
static void pass_report(const struct vm_report *report, const uint8_t *frame, size_t length)
{
	struct sockaddr_in to = {
		.sin_family = AF_INET,
		.sin_port = htons(report->port),
		.sin_addr.s_addr = htonl(INADDR_LOOPBACK),
	};
	size_t payload;
	const uint8_t *said = NULL;
	if (report->fd >= 0)
		said = vm_report_payload(frame, length, report->address, report->port, &payload);
	if (said)
		(void)!sendto(report->fd, said, payload, MSG_NOSIGNAL, (struct sockaddr *)&to, sizeof to);
}

/* --- the switch of the LAN ------------------------------------------------------------------ */

/*
 * A frame begins with destination, source and type:
 *   0      6      12     14
 *   | dst  | src  | type | ...
 */
#define HEADER 14
#define GATEWAY 0

/*
 * How long a frame waits for a busy receiver. Meanwhile all others wait too. A plug may hold only ten frames
 * (net.unix.max_dgram_qlen), fewer than the pings of one round of proofs. So this has to outlast a QEMU's wait for a
 * processor, or many machines on few processors would report a lossy LAN.
 */
#define SWITCH_PATIENCE_US 100000

/* So many frames are taken from one port before the others get their turn. */
#define TURN 16

static struct vm_switch_station *find(struct vm_switch_table *table, const uint8_t *mac)
{
	for (size_t i = 0; i < table->count; i++)
		if (memcmp(table->station[i].mac, mac, ETHERNET_ADDRESS) == 0)
			return &table->station[i];
	return NULL;
}

static void learn(struct vm_switch_table *table, const uint8_t *mac, int port)
{
	struct vm_switch_station *station = find(table, mac);
	if (mac[0] & 1)
		return;
	if (!station && table->count < VM_SWITCH_STATIONS)
		station = &table->station[table->count++];
	if (!station) {
		station = &table->station[table->oldest];
		table->oldest = (table->oldest + 1) % VM_SWITCH_STATIONS;
	}
	memcpy(station->mac, mac, ETHERNET_ADDRESS);
	station->port = port;
}

/* 01:80:c2:00:00:00 to :0f reach only the other end of a cable: no bridge passes them on. */
static bool stays_on_the_cable(const uint8_t *mac)
{
	static const uint8_t link_local[ETHERNET_ADDRESS - 1] = {0x01, 0x80, 0xc2, 0, 0};
	return memcmp(mac, link_local, sizeof link_local) == 0 && mac[ETHERNET_ADDRESS - 1] <= 0x0f;
}

unsigned vm_switch_decide(struct vm_switch_table *table, int ports, int from, const uint8_t *frame, size_t length)
{
	unsigned all = (1U << ports) - 1;
	if (length < HEADER)
		return 0;
	learn(table, frame + ETHERNET_ADDRESS, from);
	if (stays_on_the_cable(frame))
		return 0;
	const struct vm_switch_station *to = find(table, frame);
	bool multicast = frame[0] & 1;
	unsigned targets = multicast ? all : to ? 1U << to->port : all & ~(1U << GATEWAY);
	return targets & ~(1U << from);
}

int vm_switch_open(struct vm_switch *vswitch, int ports, int observers, struct report *report)
{
	*vswitch = (struct vm_switch){.observers = observers, .report = {.fd = -1}};
	for (; vswitch->ports < ports; vswitch->ports++) {
		struct sockaddr_un address = vm_switch_address(vswitch->ports, "switch");
		vswitch->fd[vswitch->ports] = open_socket(&address, SWITCH_PATIENCE_US);
		if (vswitch->fd[vswitch->ports] >= 0)
			continue;
		report_error(report, "switch", "port %d: %s", vswitch->ports, strerror(errno));
		vm_switch_close(vswitch);
		return -1;
	}
	return 0;
}

/* After a port was too slow once, no frame waits for it until it takes one again: a frozen machine delays nobody. */
static void switch_frame(struct vm_switch *vswitch, int from, int to, const uint8_t *frame, size_t length)
{
	struct sockaddr_un plug = vm_switch_address(to, "plug");
	bool waits = to < vswitch->ports - vswitch->observers && !vswitch->full[to];
	vswitch->full[to] = pass_on(vswitch->fd[from], &plug, waits, frame, length);
}

static unsigned lan_tag(const struct vm_switch *vswitch, int port)
{
	return port == GATEWAY || port >= vswitch->ports - vswitch->observers ? 0 : vswitch->vlan;
}

/* For a VLAN other than the LAN. */
static bool carries(int port, unsigned vlan)
{
	char name[32];
	snprintf(name, sizeof name, "lan%d.lacks%u", port, vlan);
	return vlan && port != GATEWAY && access(name, F_OK) < 0;
}

/* The frame has room for a tag. */
static void take_frame(struct vm_switch *vswitch, int from, uint8_t *frame, size_t length)
{
	unsigned vlan = vlan_tag_strip(frame, &length);
	bool lan = vlan == lan_tag(vswitch, from);
	if (!lan && !carries(from, vlan))
		return;
	if (lan && from != GATEWAY)
		pass_report(&vswitch->report, frame, length);
	unsigned targets = vm_switch_decide(&vswitch->table, vswitch->ports, from, frame, length);
	for (int to = 0; to < vswitch->ports; to++) {
		if (!(targets & 1U << to) || (!lan && !carries(to, vlan)))
			continue;
		size_t tagged = vlan_tag_insert(frame, length, lan ? lan_tag(vswitch, to) : vlan);
		switch_frame(vswitch, from, to, frame, tagged);
		if (tagged > length)
			vlan_tag_strip(frame, &tagged);
	}
}

void vm_switch_serve(struct vm_switch *vswitch, int port)
{
	static uint8_t frame[FRAME_MAX + VLAN_TAG_SIZE];
	for (int turn = 0; turn < TURN; turn++) {
		ssize_t length = recv(vswitch->fd[port], frame, FRAME_MAX, MSG_DONTWAIT);
		if (length < 0)
			return;
		take_frame(vswitch, port, frame, (size_t)length);
	}
}

void vm_switch_close(struct vm_switch *vswitch)
{
	for (int i = 0; i < vswitch->ports; i++) {
		struct sockaddr_un address = vm_switch_address(i, "switch");
		close(vswitch->fd[i]);
		unlink(address.sun_path);
	}
	vswitch->ports = 0;
	fd_close(vswitch->report.fd);
	vswitch->report.fd = -1;
}
