/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Writes this node's attributes into Pacemaker's configuration again, after Pacemaker has lost them.
 *
 * Whose fault: Pacemaker 3.0.0. When a node's controller ends, the other nodes delete that node's transient attributes,
 * promotion scores among them. If only the controller ended (killed, or found hanging by pacemakerd), the attribute
 * manager lives on, believes that they are still written, and never writes them again. Then no volume can be promoted
 * on that node, whichever node dies. A node that resumes after a pause deletes the others' attributes in the same way.
 *
 * When to delete this file: when the nodes have a Pacemaker whose attribute manager deletes the attributes itself
 * (github.com/ClusterLabs/pacemaker/pull/3801).
 *
 * How it notices: each controller has "#feature-set" written when it joins, always with the same value. If that is
 * missing, the others are, too.
 */
#include <stdio.h>
#include <stdlib.h>

#include "base/read_file.h"
#include "reconcile.h"
#include "sys/log/event_log.h"
#include "sys/os/xml.h"
#include "sys/pacemaker/pacemaker.h"

#define CANARY "#feature-set"

static bool has_canary(const xmlNode *state)
{
	const xmlNode *set = xml_child(xml_child(state, "transient_attributes"), "instance_attributes");
	for (const xmlNode *c = xml_child(set, "nvpair"); c; c = xml_next(c))
		if (xml_says(c, "name", CANARY))
			return true;
	return false;
}

enum attributes_seen reconcile_attributes_seen(const char *node_state)
{
	xmlDoc *doc = xml_parse(node_state);
	const xmlNode *state = doc ? xmlDocGetRootElement(doc) : NULL;
	enum attributes_seen seen = !xml_says(state, "join", "member") ? ATTRIBUTES_NOT_YET
				    : has_canary(state)		       ? ATTRIBUTES_THERE
								       : ATTRIBUTES_GONE;
	xmlFreeDoc(doc);
	return seen;
}

void reconcile_attributes(const struct self *self)
{
	char *xml = NULL;
	const bool gone = ha_cib_find(path_format("//node_state[@uname='%s']", self_name(self)).s, &xml,
				      RECONCILE_SECONDS) == 0 &&
			  reconcile_attributes_seen(xml) == ATTRIBUTES_GONE;
	free(xml);
	if (!gone)
		return;
	struct report report = REPORT_NULL;
	if (ha_attrd_refresh(RECONCILE_SECONDS, &report) == 0)
		event_log_action("", "attributes", NULL,
				 "Pacemaker has lost this node's attributes; they are written again");
	else
		fprintf(stderr,
			"Pacemaker has lost this node's attributes, and attrd_updater cannot write them again: %s\n",
			report.messages[0].text);
	report_free(&report);
}
