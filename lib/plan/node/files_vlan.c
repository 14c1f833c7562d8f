/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * VLANs, for systemd-networkd. The LAN's bridge then sorts frames by their tags. Each VLAN of guests is a bridge of its
 * own, in which the node has no address:
 *
 *     switch --- lan0 --- br0 --- br0.20 --- br20 --- cards of guests
 *                          |
 *                          the node, and cards of guests on the LAN
 *
 * br0.20 hangs on br0 and not on lan0, because that name moves to a spare port. All that is here is added to the files
 * of files_network.c, and has "vlan" in its path.
 */
#include "base/read_file.h"
#include "plan/node/files_parts.h"

/* untagged: the LAN's frames have no tag at this port of the bridge. */
static void add_tags(struct text *text, const struct cluster *cluster, bool untagged)
{
	unsigned lan = profile_lan_vlan(cluster->profile);
	text_add(text, "[BridgeVLAN]\n");
	if (untagged)
		text_add(text, "PVID=%u\nEgressUntagged=%u\n", lan, lan);
	else
		text_add(text, "PVID=no\nVLAN=%u\n", lan);
	for (int i = 1; i < cluster->networks; i++)
		text_add(text, "VLAN=%u\n", cluster->network[i].vlan);
}

/* A guest's card that joins the bridge gets the default, and so is on the LAN and nowhere else. */
static void lan_bridge(const struct files_job *job)
{
	const struct cluster *cluster = job->cluster;
	struct text text = TEXT_NULL;
	file_add_text(job, "/etc/systemd/network/10-" LAN_BRIDGE ".netdev.d/vlan.conf", 0644, SHOWN,
		      "[Bridge]\nVLANFiltering=yes\nDefaultPVID=%u\n", profile_lan_vlan(cluster->profile));

	for (int i = 1; i < cluster->networks; i++)
		text_add(&text, "%sVLAN=" LAN_BRIDGE ".%u\n%s", i == 1 ? "[Network]\n" : "", cluster->network[i].vlan,
			 i == cluster->networks - 1 ? "\n" : "");
	add_tags(&text, cluster, true);
	file_add(job, "/etc/systemd/network/10-" LAN_BRIDGE ".network.d/vlan.conf", 0644, SHOWN, &text);

	add_tags(&text, cluster, !cluster->profile->vlan);
	file_add(job, "/etc/systemd/network/10-lan0.network.d/vlan.conf", 0644, SHOWN, &text);
}

static struct path path_of(unsigned vlan, const char *ending)
{
	return path_format("/etc/systemd/network/20-vlan%u%s", vlan, ending);
}

static void guest_vlan(const struct files_job *job, const struct cluster_network *network)
{
	unsigned vlan = network->vlan;
	file_add_text(job, path_of(vlan, ".netdev").s, 0644, SHOWN,
		      "[NetDev]\nName=%s\nKind=bridge\n\n"
		      "[Bridge]\nSTP=no\nForwardDelaySec=0\nMulticastSnooping=no\n",
		      network->bridge);
	file_add_text(job, path_of(vlan, ".network").s, 0644, SHOWN,
		      "[Match]\nName=%s\n\n[Link]\nRequiredForOnline=no\nARP=no\n\n[Network]\n" SILENT_PORT,
		      network->bridge);
	file_add_text(job, path_of(vlan, "-uplink.netdev").s, 0644, SHOWN,
		      "[NetDev]\nName=" LAN_BRIDGE ".%u\nKind=vlan\n\n[VLAN]\nId=%u\n", vlan, vlan);
	file_add_text(job, path_of(vlan, "-uplink.network").s, 0644, SHOWN,
		      "[Match]\nName=" LAN_BRIDGE
		      ".%u\n\n[Link]\nRequiredForOnline=no\n\n[Network]\nBridge=%s\n" SILENT_PORT,
		      vlan, network->bridge);
}

void files_vlan(const struct files_job *job)
{
	if (cluster_has_vlans(job->cluster))
		lan_bridge(job);
	for (int i = 1; i < job->cluster->networks; i++)
		guest_vlan(job, &job->cluster->network[i]);
}
