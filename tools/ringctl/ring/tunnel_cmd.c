/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `ringctl tunnel`: sets up the ring's route of last resort (plan/ring/tunnel.h). It may be repeated at any time. */
#include <errno.h>
#include <net/if.h>
#include <stdlib.h>
#include <string.h>

#include "base/num.h"
#include "plan/ring/tunnel.h"
#include "ringctl/commands.h"
#include "sys/host/corosync_key.h"
#include "sys/net/link.h"
#include "sys/net/wireguard.h"

/* After the routing daemon's routes (32), and before those in an edited 10-br0.network of release 0.6.0 (4000). */
#define METRIC 1000

/* The device gets the node's ring address once more, as the source of its packets. 0, or -1 with errno. */
static int set_up(struct link_socket *link, const struct tunnel *tunnel, uint32_t address, bool replace)
{
	if (link_create(link, RING_TUNNEL, "wireguard") < 0 && errno != EEXIST)
		return -1;
	const unsigned index = if_nametoindex(RING_TUNNEL);
	if (!index || wireguard_set(tunnel, replace) < 0 || link_address(link, index, address, RING_PREFIX) < 0)
		return -1;
	int result = link_up(link, index, true);
	for (int i = 0; i < tunnel->peers && result == 0; i++)
		result = link_host_route(link, index, tunnel->peer[i].ring, METRIC);
	return result;
}

int cmd_tunnel(struct call *call)
{
	uint32_t newcomer = 0;
	if (call->word[0] && !ipv4_parse(call->word[0], &newcomer))
		return option_wrong("'%s' is no IPv4 address", call->word[0]);
	const struct self *self = call_self(call);
	struct tunnel tunnel;
	size_t length;
	char *key = corosync_key_read(call->root, &length, &report_stderr);
	if (!key)
		return EXIT_TROUBLE;
	tunnel_plan(&tunnel, &self->cluster, self->node, newcomer, (const uint8_t *)key, length);
	free(key);

	struct link_socket *link = link_open();
	const int result = link ? set_up(link, &tunnel, self->cluster.node[self->node - 1].ring, !newcomer) : -1;
	if (result < 0)
		report_error(&report_stderr, RING_TUNNEL, "WireGuard cannot be set up: %s", strerror(errno));
	link_close(link);
	return result < 0 ? EXIT_TROUBLE : EXIT_FINE;
}
