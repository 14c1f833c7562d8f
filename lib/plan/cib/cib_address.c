/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The address of the cluster: Pacemaker keeps it on one node that lives, by its own agent. It stays where it is until
 * that node leaves, is drained, or loses the LAN.
 */
#include "plan/cib/cib_parts.h"
#include "plan/cib/ha_names.h"

#define STAYS "100"

void cib_address_resource(struct text *xml, const struct cluster *cluster)
{
	const char *id = HA_ADDRESS;
	const struct profile *profile = cluster->profile;
	unsigned look = cib_look_seconds(cluster);
	if (!profile->address)
		return;
	text_add(xml,
		 "      <primitive id=\"%s\" class=\"ocf\" provider=\"heartbeat\" type=\"IPaddr2\">\n"
		 "        <instance_attributes id=\"%s-parameters\">\n",
		 id, id);
	cib_nvpair(xml, 10, id, "ip", "%s", ipv4_text(profile->address).s);
	cib_nvpair(xml, 10, id, "cidr_netmask", "%u", profile->network.prefix);
	cib_nvpair(xml, 10, id, "nic", LAN_BRIDGE);
	text_add(xml, "        </instance_attributes>\n        <meta_attributes id=\"%s-meta\">\n", id);
	cib_nvpair(xml, 10, id, "resource-stickiness", STAYS);
	text_add(xml, "        </meta_attributes>\n        <operations>\n");
	const struct cib_op ops[] = {
		{"start", NULL, 0, 60}, {"stop", NULL, 0, 60}, {"monitor", NULL, look, cib_answer_seconds(look)}};
	for (size_t i = 0; i < sizeof ops / sizeof *ops; i++)
		cib_op(xml, 10, id, &ops[i]);
	text_add(xml, "        </operations>\n      </primitive>\n");
}

void cib_address_constraint(struct text *xml, const struct cluster *cluster)
{
	if (cluster->profile->address)
		text_add(xml, "      <rsc_location id=\"" HA_ADDRESS "-where\" rsc=\"" HA_ADDRESS "\">\n"
			      "        <rule id=\"" HA_ADDRESS "-not\" score=\"-1000\" boolean-op=\"or\">\n"
			      "          <expression id=\"" HA_ADDRESS "-not-drained\" attribute=\"" HA_ATTR_DRAIN
			      "\" operation=\"eq\" value=\"1\"/>\n"
			      "          <expression id=\"" HA_ADDRESS "-not-cut\" attribute=\"" HA_ATTR_LAN
			      "\" operation=\"eq\" value=\"0\"/>\n"
			      "        </rule>\n"
			      "      </rsc_location>\n");
}
