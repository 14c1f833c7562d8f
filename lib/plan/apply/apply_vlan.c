/* SPDX-License-Identifier: GPL-3.0-or-later */
/* VLANs of guests that come and go. systemd-networkd makes their devices when it reloads, but deletes none. */
#include <stdio.h>

#include "base/read_file.h"
#include "plan/apply/apply_parts.h"

/* Files of plan/node/files_vlan.c. */
#define OF_BRIDGE "/etc/systemd/network/20-vlan%u.netdev"
#define FILTERING "/etc/systemd/network/10-" LAN_BRIDGE ".netdev.d/vlan.conf"
#define TAGS "/etc/systemd/network/10-" LAN_BRIDGE ".network.d/vlan.conf"

/* Without this, a reload takes the cluster's address away, which Pacemaker has put there. */
#define KEEP "/run/systemd/network/10-" LAN_BRIDGE ".network.d/keep.conf"

/* The VLAN whose bridge this change makes or removes; 0: none. */
static unsigned vlan_of(const struct apply_change *change, enum apply_action action)
{
	unsigned vlan = 0;
	int length = 0;
	sscanf(change->file.path, OF_BRIDGE "%n", &vlan, &length);
	return length && change->action == action ? vlan : 0;
}

void apply_vlan_check(struct apply_job *job)
{
	for (int i = 0; i < job->nodes->cluster->n; i++) {
		const struct apply_changes *changes = &job->nodes->node[i].changes;
		for (size_t k = 0; k < changes->count; k++) {
			unsigned vlan = vlan_of(&changes->change[k], APPLY_REMOVE);
			if (vlan)
				json_put_number(manifest_act(apply_step(job, APPLY_STEP_CHECK, i + 1, NULL)->manifest,
							     "unused"),
						"vlan", vlan);
		}
	}
}

void apply_vlan_begin(struct json_object *manifest, const struct apply_node *node)
{
	if (apply_node_change(node, TAGS))
		manifest_put_text(manifest, KEEP, 0644, "[Network]\nKeepConfiguration=static\n");
}

static void await_uplink(struct json_object *manifest, unsigned vlan)
{
	json_put_format(manifest_run(manifest, "ip -o link show " LAN_BRIDGE ".%u", vlan), "has", " master br%u ",
			vlan);
}

static void delete_device(struct json_object *manifest, const char *prefix, unsigned vlan)
{
	json_put_string(manifest_run(manifest, "ip link delete %s%u", prefix, vlan), "if",
			path_format("/sys/class/net/%s%u", prefix, vlan).s);
}

void apply_vlan_end(struct json_object *manifest, const struct apply_node *node)
{
	const struct apply_change *filtering = apply_node_change(node, FILTERING);
	for (size_t k = 0; k < node->changes.count; k++) {
		unsigned comes = vlan_of(&node->changes.change[k], APPLY_WRITE);
		unsigned goes = vlan_of(&node->changes.change[k], APPLY_REMOVE);
		if (comes)
			await_uplink(manifest, comes);
		if (goes) {
			delete_device(manifest, LAN_BRIDGE ".", goes);
			delete_device(manifest, "br", goes);
		}
	}
	if (filtering && filtering->action == APPLY_REMOVE)
		manifest_run(manifest, "ip link set " LAN_BRIDGE " type bridge vlan_filtering 0");
	if (apply_node_change(node, TAGS))
		manifest_remove(manifest, KEEP);
}
