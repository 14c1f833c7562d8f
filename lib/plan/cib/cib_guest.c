/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/cib/cib_guest.h"

#include "plan/cib/cib_parts.h"
#include "plan/cib/ha_names.h"

/* An agent needs only moments, unless it cannot detach its work, and saves or restores memory within the action. */
#define MEMORY_SECONDS 3600
/* A dead guest is noticed after half of this, on average. Each look costs an emulated node a quarter of a second. */
#define LOOK_SECONDS 30
/* A guest that runs must not be restarted because its node was too busy to answer. */
#define ANSWER_SECONDS 120

void cib_guest_resource(struct text *xml, const char *name, const char *volume, const char *needs)
{
	const struct ha_name id = ha_name(HA_GUEST, name);
	text_add(xml,
		 "      <primitive id=\"%s\" class=\"ocf\" provider=\"ringlet\" type=\"guest\">\n"
		 "        <instance_attributes id=\"%s-parameters\">\n",
		 id.s, id.s);
	cib_nvpair(xml, 10, id.s, "name", "%s", name);
	cib_nvpair(xml, 10, id.s, "volume", "%s", volume);
	text_add(xml, "        </instance_attributes>\n");
	if (*needs) {
		text_add(xml, "        <meta_attributes id=\"%s-notes\">\n", id.s);
		cib_nvpair(xml, 10, id.s, HA_META_NEEDS, "%s", needs);
		text_add(xml, "        </meta_attributes>\n");
	}
	text_add(xml, "        <operations>\n");
	cib_op(xml, 10, id.s, &(struct cib_op){.name = "start", .timeout = MEMORY_SECONDS});
	cib_op(xml, 10, id.s, &(struct cib_op){.name = "stop", .timeout = MEMORY_SECONDS});
	cib_op(xml, 10, id.s, &(struct cib_op){.name = "monitor", .interval = LOOK_SECONDS, .timeout = ANSWER_SECONDS});
	text_add(xml, "        </operations>\n      </primitive>\n");
}

void cib_guest_constraints(struct text *xml, const char *name, const char *volume, bool autostart)
{
	const struct ha_name fs = ha_name(HA_FS, volume);
	text_add(xml,
		 "      <rsc_colocation id=\"" CIB_GUEST_WITH "\" rsc=\"" HA_GUEST
		 "\" with-rsc=\"%s\" score=\"INFINITY\""
		 " influence=\"false\"/>\n"
		 "      <rsc_order id=\"" CIB_GUEST_AFTER "\" first=\"%s\" then=\"" HA_GUEST "\"/>\n",
		 name, name, fs.s, name, fs.s, name);
	if (!autostart)
		text_add(xml,
			 "      <rsc_location id=\"" CIB_GUEST_RUN "\" rsc=\"" HA_GUEST "\">\n"
			 "        <rule id=\"" CIB_GUEST_RUN "-rule\" score=\"-INFINITY\" boolean-op=\"or\">\n"
			 "          <expression id=\"" CIB_GUEST_RUN "-unsaid\" attribute=\"" HA_ATTR_RUN
			 "\" operation=\"not_defined\"/>\n"
			 "          <expression id=\"" CIB_GUEST_RUN "-no\" attribute=\"" HA_ATTR_RUN
			 "\" operation=\"ne\" value=\"1\"/>\n"
			 "        </rule>\n"
			 "      </rsc_location>\n",
			 name, name, name, name, name, name, name);
}
