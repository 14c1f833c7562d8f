/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The node's packet filter; ringlet-filter.service loads it. The ring is only on the cables and in the tunnel: its
 * addresses and services cannot be reached from the LAN, whatever MAC address a machine there takes, and none of its
 * packets goes there in clear.
 *
 * A guest cannot pose as a node or reach another VLAN. Only frames for the node itself and for lan0 are judged, so that
 * a router guest can use further bridges as it likes.
 *
 * Whoever breaks out of a guest is the user of all QEMUs. That one reaches neither the screens of other guests nor the
 * ring: QEMU answers to the node's own addresses, but connects to none of the nodes.
 */
#include "plan/cluster/ring_files.h"
#include "plan/node/files_parts.h"

#define QEMU_USER "64055" /* libvirt-qemu: Debian reserves this number for it */
#define NOT_OF_GUESTS "ether type { 0x88b5, 8021q, 8021ad } drop\n"
#define NO_SYN "tcp flags & (syn | ack) != syn"

/* Begins a table that replaces the loaded one, and defines $ring and $addresses in it. */
static void begin_table(struct text *text, const char *family, const struct cluster *cluster)
{
	const struct profile *profile = cluster->profile;
	text_add(text, "table %1$s ringlet\ndelete table %1$s ringlet\ntable %1$s ringlet {\n", family);
	text_add(text, "\tdefine ring = %s/%u\n\tdefine addresses = {", ipv4_text(profile->cable_network.address).s,
		 profile->cable_network.prefix);
	for (int i = 0; i < cluster->n; i++)
		text_add(text, "%s %s", i ? "," : "", ipv4_text(cluster->node[i].address).s);
	if (profile->address)
		text_add(text, ", %s", ipv4_text(profile->address).s);
	text_add(text, " }\n");
}

/* A forged vote of the quorum device would let both halves of a volume go on. */
static void add_trusted(struct text *text, uint32_t address)
{
	if (address)
		text_add(text,
			 "add rule bridge ringlet guest ip saddr %s drop\n"
			 "add rule bridge ringlet guest arp saddr ip %s drop\n",
			 ipv4_text(address).s, ipv4_text(address).s);
}

/*
 * A bridge that sorts by tags puts one on each frame that it takes in, so what a guest has sent shows only before that.
 * A second tag inside the LAN's would lead into a VLAN of guests. Their frames pass the node's bridge on their way to
 * br0.20, and may have any address, because they go no further than br20.
 */
static void add_vlans(struct text *text, const struct cluster *cluster)
{
	text_add(text, "# VLANs: a guest sends no tags, and the node takes nothing from the bridges of guests.\n"
		       "add rule bridge ringlet arriving iifname lan0 ether type 8021ad drop\n"
		       "add rule bridge ringlet arriving iifname lan0 vlan type { 8021q, 8021ad } drop\n"
		       "add rule bridge ringlet arriving meta ibrname " LAN_BRIDGE " iifname != lan0 " NOT_OF_GUESTS);
	for (const struct cluster_network *n = cluster->network + 1; n < cluster->network + cluster->networks; n++)
		text_add(text,
			 "add rule bridge ringlet arriving meta ibrname %s " NOT_OF_GUESTS
			 "insert rule bridge ringlet for_node meta ibrname %s drop\n"
			 "insert rule bridge ringlet for_node iifname lan0 vlan id %u accept\n",
			 n->bridge, n->bridge, n->vlan);
}

static void add_bridge_table(struct text *text, const struct cluster *cluster)
{
	char mac[18];
	begin_table(text, "bridge", cluster);
	text_add(text, "\tdefine macs = {");
	for (int i = 0; i < cluster->n; i++) {
		bridge_mac(mac, cluster, &cluster->node[i]);
		text_add(text, "%s %s", i ? "," : "", mac);
	}
	text_add(text,
		 " }\n"
		 "	# Before the bridge learns the address.\n"
		 "	chain arriving {\n"
		 "		type filter hook prerouting priority -300\n"
		 "		iifname != lan0 ether saddr $macs drop\n"
		 "	}\n"
		 "	chain for_node {\n"
		 "		type filter hook input priority -300\n"
		 "		jump sender\n"
		 "	}\n"
		 "	chain for_lan {\n"
		 "		type filter hook forward priority -300\n"
		 "		oifname lan0 jump sender\n"
		 "	}\n"
		 "	chain sender {\n"
		 "		iifname != lan0 jump guest\n"
		 "		ip saddr $ring drop\n"
		 "		ip daddr $ring drop\n"
		 "		arp saddr ip $ring drop\n"
		 "		arp daddr ip $ring drop\n"
		 "		# Corosync's second link, which it encrypts itself\n"
		 "		ip daddr $addresses udp dport 5405-5412 ether saddr != $macs drop\n"
		 "	}\n"
		 "	# A guest is no node, says no hello, and stays in the network that its card is in.\n"
		 "	chain guest {\n"
		 "%s"
		 "		ip saddr $addresses drop\n"
		 "		arp saddr ip $addresses drop\n"
		 "	}\n"
		 "}\n",
		 cluster_has_vlans(cluster) ? ""
					    : "		ether type 0x88b5 drop\n"
					      "		ether type { 8021q, 8021ad } drop\n");
}

/*
 * This judges by the port, because Linux takes a packet for any of its addresses from any other port, too. There
 * is no connection tracking, and outgoing connections also use the ports of migrations: so only a SYN is dropped.
 * WireGuard's packets keep the user of the connection that they carry. So the table of release 0.6.0, which a node has
 * until it restarts, would drop those of a migration.
 */
static void add_inet_table(struct text *text, const struct cluster *cluster)
{
	text_add(text, "table ip ringlet\ndelete table ip ringlet\n");
	begin_table(text, "inet", cluster);
	text_add(text, "\tdefine members = %s-%s\n", ipv4_text(cluster->node[0].ring).s,
		 ipv4_text(cluster->node[cluster->n - 1].ring).s);
	text_add(text,
		 "	chain arriving {\n"
		 "		type filter hook prerouting priority -300\n"
		 "		iifname \"to-*\" accept\n"
		 "		iifname \"to2-*\" accept\n"
		 "		iifname lo accept\n"
		 "		iifname " RING_TUNNEL " ip saddr $members accept\n"
		 "		# A server that waits to be added may only answer a login.\n"
		 "		iifname " RING_TUNNEL " tcp sport 22 " NO_SYN " accept\n"
		 "		ip saddr $ring drop\n"
		 "		ip daddr $ring drop\n"
		 "		ip daddr != $addresses accept\n"
		 "		# BFD, Corosync; BGP, migrations\n"
		 "		udp dport { 3784, 3785, 4784 } drop\n"
		 "		iifname != " LAN_BRIDGE " udp dport 5405-5412 drop\n"
		 "		" NO_SYN " accept\n"
		 "		tcp dport { 179, 49152-49215 } drop\n"
		 "	}\n"
		 "	chain leaving {\n"
		 "		type filter hook postrouting priority 0\n"
		 "		oifname \"to-*\" goto to_node\n"
		 "		oifname \"to2-*\" goto to_node\n"
		 "		oifname { lo, " RING_TUNNEL " } goto to_node\n"
		 "		ip saddr $ring drop\n"
		 "		ip daddr $ring drop\n"
		 "		udp sport %1$d udp dport %1$d accept\n"
		 "		ip daddr $addresses goto to_node\n"
		 "	}\n"
		 "	# QEMU connects to nothing on a node.\n"
		 "	chain to_node {\n"
		 "		" NO_SYN " accept\n"
		 "		meta skuid " QEMU_USER " drop\n"
		 "	}\n"
		 "}\n",
		 RING_TUNNEL_PORT);
}

void files_filter(const struct files_job *job)
{
	struct text text = TEXT_NULL;
	text_add(&text, "# Keeps guests and the LAN away from what is between the nodes. After a change:\n"
			"# systemctl restart ringlet-filter\n");
	add_bridge_table(&text, job->cluster);
	add_trusted(&text, job->cluster->profile->quorum_device);
	if (cluster_has_vlans(job->cluster))
		add_vlans(&text, job->cluster);
	file_add(job, "/etc/ringlet/filter.nft", 0644, SHOWN, &text);

	/* People edit the first file to allow tags, and it then gets no new rules. */
	text_add(&text, "# Keeps the ring on the cables and in the tunnel. It is loaded after filter.nft.\n");
	add_inet_table(&text, job->cluster);
	file_add(job, RING_FILTER, 0644, SHOWN, &text);
}
