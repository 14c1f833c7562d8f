/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Filter of the frames that reach a node's bridge from its guests and from the LAN; ringlet-filter.service loads it. A
 * guest cannot pose as a node or reach another VLAN, and only nodes reach the ring's addresses and the services that
 * nodes have for each other. Only frames for the node itself and for lan0 are judged, so that a router guest can use
 * further bridges as it likes.
 *
 * Whoever breaks out of a guest is the user of all QEMUs. That one reaches neither the screens of other guests nor the
 * ring: QEMU answers to the node's own addresses, but connects to none of the nodes.
 */
#include "plan/node/files_parts.h"

#define QEMU_USER "64055" /* libvirt-qemu: Debian reserves this number for it */
#define NOT_OF_GUESTS "ether type { 0x88b5, 8021q, 8021ad } drop\n"

static void add_addresses(struct text *text, const struct files_job *job)
{
	for (int i = 0; i < job->cluster->n; i++)
		text_add(text, "%s %s", i ? "," : "", ipv4_text(job->cluster->node[i].address).s);
}

static void add_nodes(struct text *text, const struct files_job *job)
{
	char mac[18];
	text_add(text, "\tset nodes {\n\t\ttype ether_addr\n\t\telements = {");
	for (int i = 0; i < job->cluster->n; i++) {
		bridge_mac(mac, job->cluster, &job->cluster->node[i]);
		text_add(text, "%s %s", i ? "," : "", mac);
	}
	text_add(text, " }\n\t}\n\tset addresses {\n\t\ttype ipv4_addr\n\t\telements = {");
	add_addresses(text, job);
	text_add(text, " }\n\t}\n");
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

void files_filter(const struct files_job *job)
{
	const struct profile *profile = job->cluster->profile;
	const struct ipv4_text network = ipv4_text(profile->cable_network.address);
	struct text text = TEXT_NULL;
	text_add(&text, "# Keeps guests and the LAN away from what is between the nodes. After a change:\n"
			"# systemctl restart ringlet-filter\n"
			"table bridge ringlet\n"
			"delete table bridge ringlet\n"
			"table ip ringlet\n"
			"delete table ip ringlet\n"
			"table bridge ringlet {\n");
	add_nodes(&text, job);
	text_add(&text,
		 "	define ring = %s/%u\n"
		 "	# Before the bridge learns the address.\n"
		 "	chain arriving {\n"
		 "		type filter hook prerouting priority -300\n"
		 "		iifname != lan0 ether saddr @nodes drop\n"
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
		 "		iifname lan0 ether saddr @nodes accept\n"
		 "		iifname != lan0 jump guest\n"
		 "		ip saddr $ring drop\n"
		 "		ip daddr $ring drop\n"
		 "		arp saddr ip $ring drop\n"
		 "		arp daddr ip $ring drop\n"
		 "		# BFD and Corosync, BGP\n"
		 "		ip daddr @addresses udp dport { 3784, 3785, 4784, 5405-5412 } drop\n"
		 "		ip daddr @addresses tcp dport 179 drop\n"
		 "	}\n"
		 "	# A guest is no node, says no hello, and stays in the network that its card is in.\n"
		 "	chain guest {\n"
		 "%s"
		 "		ip saddr @addresses drop\n"
		 "		arp saddr ip @addresses drop\n"
		 "	}\n"
		 "}\n"
		 "# QEMU connects to nothing on a node.\n"
		 "table ip ringlet {\n"
		 "	chain leaving {\n"
		 "		type filter hook output priority 0\n"
		 "		meta skuid " QEMU_USER " ip daddr { 127.0.0.0/8, %s/%u,",
		 network.s, profile->cable_network.prefix,
		 cluster_has_vlans(job->cluster) ? ""
						 : "		ether type 0x88b5 drop\n"
						   "		ether type { 8021q, 8021ad } drop\n",
		 network.s, profile->cable_network.prefix);
	add_addresses(&text, job);
	text_add(&text, " } goto qemu\n"
			"	}\n"
			"	chain qemu {\n"
			"		tcp flags & (syn | ack) != syn accept\n"
			"		drop\n"
			"	}\n"
			"}\n");
	add_trusted(&text, profile->quorum_device);
	if (cluster_has_vlans(job->cluster))
		add_vlans(&text, job->cluster);
	file_add(job, "/etc/ringlet/filter.nft", 0644, SHOWN, &text);
}
