/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "sys/pacemaker/backup_attrs.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/left_out.h"
#include "base/text.h"
#include "plan/cib/ha_names.h"
#include "sys/os/run.h"
#include "sys/os/xml.h"

/* <node uname="node1"> <instance_attributes> <nvpair name="..." value="..."/> */
static void read_node(struct backup_attrs *attrs, const xmlNode *node)
{
	struct backup_attr attr;
	const xmlNode *set = xml_child(node, "instance_attributes");
	xml_attribute(attr.node, sizeof attr.node, node, "uname");
	for (const xmlNode *c = xml_child(set, "nvpair"); c; c = xml_next(c)) {
		xml_attribute(attr.name, sizeof attr.name, c, "name");
		xml_attribute(attr.value, sizeof attr.value, c, "value");
		backup_attrs_add(attrs, attr.node, attr.name, attr.value);
	}
}

static void read_guest(struct backup_attrs *attrs, const xmlNode *primitive, const struct profile *profile)
{
	char id[72];
	struct backup_attrs_guest guest = {0};
	xml_attribute(id, sizeof id, primitive, "id");
	if (sscanf(id, "vm-%63s", guest.name) != 1 /* HA_GUEST */ || starts_with(guest.name, GUEST_REHEARSAL))
		return;
	guest.excepted = !health_needs_backups(profile, guest.name);
	*ARRAY_APPEND(attrs->guest, attrs->guests) = guest;
}

int backup_attrs_parse(struct backup_attrs *attrs, const char *cib, const struct profile *profile)
{
	xmlDoc *doc = cib ? xml_parse(cib) : NULL;
	const xmlNode *config = xml_child(doc ? xmlDocGetRootElement(doc) : NULL, "configuration"),
		      *nodes = xml_child(config, "nodes"), *resources = xml_child(config, "resources");
	int result = nodes && resources ? 0 : -1;
	*attrs = (struct backup_attrs){0};
	for (const xmlNode *c = xml_child(nodes, "node"); c; c = xml_next(c))
		read_node(attrs, c);
	for (const xmlNode *c = xml_child(resources, "primitive"); c; c = xml_next(c))
		read_guest(attrs, c, profile);
	xmlFreeDoc(doc);
	return result;
}

int backup_attrs_query(struct backup_attrs *attrs, const struct profile *profile, struct report *report)
{
	char *cib = ha_cib_read(NULL, 0, report);
	const int result = backup_attrs_parse(attrs, cib, profile);
	if (cib && result < 0)
		report_error(report, "pacemaker", "its answer is not understood");
	free(cib);
	return result;
}

/* --- facts ---------------------------------------------------------------------------------- */

/* The file may lag behind, so it counts only for the nodes of which crm_mon shows no attributes. */
static void collect(struct backup_attrs *attrs, const struct ha_state *state, const char *cib,
		    const struct profile *profile)
{
	struct backup_attrs file;
	backup_attrs_parse(&file, profile->backup_to ? cib : NULL, profile);
	for (size_t i = 0; i < state->attributes; i++)
		backup_attrs_add(attrs, state->attribute[i].node, state->attribute[i].name, state->attribute[i].value);
	for (size_t i = 0; i < file.count; i++) {
		const struct backup_attr *attr = &file.list[i];
		if (!ha_node_joined(ha_node(state, attr->node)) && !starts_with(attr->name, ATTR_RECOVERY))
			backup_attrs_add(attrs, attr->node, attr->name, attr->value);
	}
	backup_attrs_free(&file);
}

static void take_volume(struct ha_volume *volume, const struct backup_attrs *attrs, const char *name)
{
	const struct backup_attr *newborn = backup_attrs_find(attrs, ATTR_RECOVERY, name),
				 *restored = backup_attrs_find(attrs, ATTR_RESTORED, name);
	const char *clause = restored ? strchr(restored->value, ' ') : NULL;
	text_fit(volume->newborn, sizeof volume->newborn, "%s", newborn ? newborn->value : "");
	text_fit(volume->restored, sizeof volume->restored, "%s", clause ? clause + 1 : "");
}

void backup_attrs_to_facts(struct health_facts *facts, const struct ha_state *state, const char *cib)
{
	struct ha_facts *ha = &facts->ha;
	struct backup_attrs attrs = {0};
	collect(&attrs, state, cib, facts->cluster->profile);
	const struct backup_attr *verified = backup_attrs_find(&attrs, ATTR_VERIFIED, "");
	ha->verified = backup_attrs_time(&attrs, ATTR_VERIFIED, "");
	ha->spoiled = verified && *verified->value == '-';
	ha->foreign = backup_attrs_find(&attrs, ATTR_FOREIGN, "");
	ha->misdated[0] = backup_attrs_find(&attrs, ATTR_MISDATED, "");
	ha->misdated[1] = backup_attrs_find(&attrs, ATTR_MISDATED, ATTR_OF_COPY);
	verified = backup_attrs_find(&attrs, ATTR_VERIFIED, ATTR_OF_COPY);
	ha->copy = (struct ha_copy){
		backup_attrs_time(&attrs, ATTR_COPYING, ""), backup_attrs_time(&attrs, ATTR_COPIED, ""),
		backup_attrs_time(&attrs, ATTR_VERIFIED, ATTR_OF_COPY), verified && *verified->value == '-',
		backup_attrs_find(&attrs, ATTR_FOREIGN, ATTR_OF_COPY)};
	for (int i = 0; i < facts->cluster->n; i++)
		take_volume(&ha->volume[i], &attrs, facts->cluster->volume[i].name);
	for (size_t i = 0; i < ha->guests; i++) {
		const struct backup_attr *unusual = backup_attrs_find(&attrs, ATTR_UNUSUAL, ha->guest[i].name);
		const char *clause = unusual ? strchr(unusual->value, ' ') : NULL;
		text_fit(ha->guest[i].unusual, sizeof ha->guest[i].unusual, "%s", clause ? clause + 1 : "");
		ha->guest[i].filling = backup_attrs_filling(&attrs, ha->guest[i].name);
		ha->guest[i].test = sandbox_record_of(&attrs, ha->guest[i].name);
		ha->guest[i].stored = backup_attrs_guest_time(&attrs, ATTR_STORED, ha->guest[i].name);
		const char *stored =
			ha->guest[i].stored ? backup_attrs_find(&attrs, ATTR_STORED, ha->guest[i].name)->value : "";
		ha->guest[i].left_out = left_out_parse(stored + strcspn(stored, " "));
		ha->guest[i].since = backup_attrs_waits_since(&attrs, ha->guest[i].name);
	}
	backup_attrs_free(&attrs);
}

/* --- changes -------------------------------------------------------------------------------- */

int backup_attrs_set(const char *node, const char *kind, const char *subject, const char *value, struct report *report)
{
	char *name = xasprintf("%s%s", kind, subject);
	int result = ha_node_attribute(node, name, value, report);
	free(name);
	return result;
}

int backup_attrs_set_time(const char *node, const char *kind, const char *subject, int64_t time, struct report *report)
{
	char value[24];
	snprintf(value, sizeof value, "%lld", (long long)time);
	return backup_attrs_set(node, kind, subject, value, report);
}

int backup_attrs_delete(const struct backup_attrs *attrs, const char *kind, const char *subject, struct report *report)
{
	char *name = xasprintf("%s%s", kind, subject);
	int result = 0;
	for (size_t i = 0; i < attrs->count && result == 0; i++)
		if (strcmp(attrs->list[i].name, name) == 0)
			result = ha_node_attribute(attrs->list[i].node, name, NULL, report);
	free(name);
	return result;
}

void backup_alarm(const char *text)
{
	run_checked(RUN_ARGV("ringctl", "alarm", "note", text), 0, NULL, NULL);
}
