/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "sys/pacemaker/probe_ha.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/num.h"
#include "base/read_file.h"
#include "base/text.h"
#include "plan/backup/backup_attrs.h"
#include "plan/cib/cib.h"
#include "plan/cib/ha_names.h"
#include "plan/cluster/fencing.h"
#include "sys/os/xml.h"
#include "sys/pacemaker/backup_attrs.h"
#include "sys/pacemaker/probe_memory.h"

#define CONFIG_LIMIT (64U << 20) /* a thousand guests take 2 MB */

/* The volume that this resource of that form belongs to; NULL: none. */
static struct ha_volume *volume_of(struct health_facts *facts, const char *form, const char *id)
{
	for (int i = 0; i < facts->cluster->n; i++)
		if (strcmp(ha_name(form, facts->cluster->volume[i].name).s, id) == 0)
			return &facts->ha.volume[i];
	return NULL;
}

/* --- nodes ---------------------------------------------------------------------------------- */

static bool says_one(const char *value)
{
	return value && strcmp(value, "1") == 0;
}

static void take_nodes(struct health_facts *facts, const struct ha_state *state)
{
	for (int i = 0; i < facts->cluster->n; i++) {
		const char *name = facts->cluster->node[i].name;
		facts->online[i] = FACT_NO;
		facts->ha.drained[i] = says_one(ha_attribute(state, name, HA_ATTR_DRAIN));
		facts->ha.proves[i] = says_one(ha_attribute(state, name, HA_ATTR_PROVES));
		const char *sector = ha_attribute(state, name, HA_ATTR_SECTOR);
		uint64_t bytes;
		if (sector && num_parse(sector, 0, UINT16_MAX, &bytes))
			facts->ha.sector[i] = (unsigned)bytes;
	}
	for (size_t i = 0; i < state->nodes; i++) {
		const struct ha_node *node = &state->node[i];
		int number = cluster_number(facts->cluster, node->name);
		if (!number)
			continue;
		facts->online[number - 1] = node->online && !node->pending && !node->unclean;
		facts->ha.standby[number - 1] = node->standby;
		facts->ha.unclean[number - 1] = node->unclean;
	}
}

/* --- volumes -------------------------------------------------------------------------------- */

/* A monitor operation is no news. */
static void note_pending(char *to, size_t room, const struct ha_resource *r)
{
	if (*r->pending && strcmp(r->pending, "Monitoring") != 0)
		text_fit(to, room, "%s", r->pending);
}

static void note_trouble(struct ha_volume *v, const struct ha_resource *r, int node)
{
	note_pending(v->pending, sizeof v->pending, r);
	if (!r->failed && !r->blocked)
		return;
	text_fit(v->failed, sizeof v->failed, "%s", r->id);
	v->failed_on = node;
	v->blocked = r->blocked;
}

static void take_drbd(struct ha_volume *v, const struct ha_resource *r, int node)
{
	note_trouble(v, r, node);
	if (r->role != HA_PROMOTED || !node)
		return;
	v->twice |= v->promoted && v->promoted != node;
	v->promoted = node;
}

static void take_fs(struct ha_volume *v, const struct ha_resource *r, int node)
{
	note_trouble(v, r, node);
	if (r->role == HA_STARTED && !r->failed)
		v->mounted = node;
}

static long score_of(const struct ha_state *state, const char *volume, const char *node)
{
	uint64_t score;
	const char *value = ha_attribute(state, node, ha_name(HA_ATTR_SCORE, volume).s);
	if (value && strcmp(value, "INFINITY") == 0)
		return 1000000;
	return value && num_parse(value, 0, 1000000, &score) ? (long)score : 0;
}

/*
 * A half that lost its peer calls itself up to date until it learns otherwise. So it only counts as good if no other
 * node uses the volume.
 */
static void take_halves(struct health_facts *facts, const struct ha_state *state)
{
	for (int i = 0; i < facts->cluster->n; i++) {
		const struct cluster_volume *plan = &facts->cluster->volume[i];
		struct ha_volume *v = &facts->ha.volume[i];
		const int half[2] = {plan->home, plan->standby};
		for (int h = 0; h < 2; h++) {
			const char *node = facts->cluster->node[half[h] - 1].name;
			long score = score_of(state, plan->name, node);
			bool elsewhere = v->promoted && v->promoted != half[h];
			v->scored[h] = score > 0;
			v->good[h] =
				score != HA_SCORE_DISKLESS && score >= (elsewhere ? HA_SCORE_WHOLE : HA_SCORE_ALONE);
		}
		ha_allowed(v->allowed, state, plan->name, facts->cluster->node[plan->home - 1].name,
			   facts->cluster->node[plan->standby - 1].name);
	}
}

/* --- guests --------------------------------------------------------------------------------- */

static const char *guest_name(const char *resource)
{
	static const char prefix[] = "vm-"; /* HA_GUEST */
	return starts_with(resource, prefix) ? resource + sizeof prefix - 1 : NULL;
}

/* NULL: the resource is no guest, or none that is known. */
static struct ha_guest *find_guest(struct ha_facts *ha, const char *resource)
{
	const char *name = guest_name(resource);

	for (size_t i = 0; name && i < ha->guests; i++)
		if (strcmp(ha->guest[i].name, name) == 0)
			return &ha->guest[i];
	return NULL;
}

static void take_guest(struct ha_facts *ha, const struct ha_resource *r, const char *name, int node)
{
	struct ha_guest *guest = find_guest(ha, r->id);
	if (!guest) {
		guest = ARRAY_APPEND(ha->guest, ha->guests);
		*guest = (struct ha_guest){.wanted = true};
		text_fit(guest->name, sizeof guest->name, "%s", name);
	}
	if (r->role != HA_STOPPED)
		guest->node = node;
	guest->failed |= r->failed;
	guest->blocked |= r->blocked;
	guest->unmanaged |= !r->managed;
	note_pending(guest->pending, sizeof guest->pending, r);
}

static void take_failures(struct health_facts *facts, const struct ha_state *state)
{
	for (size_t i = 0; state->failure && i < state->failed_actions; i++) {
		const char *id = state->failure[i].id;
		struct ha_guest *guest = find_guest(&facts->ha, id);
		if (guest)
			guest->failed_before = true;
		for (int k = 0; k < facts->cluster->n; k++) {
			const char *name = facts->cluster->volume[k].name;
			facts->ha.volume[k].failed_before |=
				strcmp(id, ha_name(HA_DRBD, name).s) == 0 || strcmp(id, ha_name(HA_FS, name).s) == 0;
		}
	}
}

static void take_clause(char clause[240], const struct ha_state *state, const char *node, const char *format,
			const char *guest)
{
	text_fit(clause, 240, "%s", ha_attribute(state, node, ha_name(format, guest).s) ?: "");
}

/* Only the node that has a volume or a guest now is believed. Of a volume that is down, both of its nodes are. */
static void take_clauses(struct health_facts *facts, const struct ha_state *state)
{
	for (int i = 0; i < facts->cluster->n; i++) {
		struct ha_volume *v = &facts->ha.volume[i];
		const struct cluster_volume *plan = &facts->cluster->volume[i];
		for (int node = 1; node <= facts->cluster->n && !*v->stalled; node++)
			if (v->promoted ? node == v->promoted : node == plan->home || node == plan->standby)
				take_clause(v->stalled, state, facts->cluster->node[node - 1].name, HA_ATTR_STALLED,
					    plan->name);
	}
	for (size_t i = 0; i < facts->ha.guests; i++) {
		struct ha_guest *guest = &facts->ha.guest[i];
		if (!guest->node)
			continue;
		const char *node = facts->cluster->node[guest->node - 1].name;
		take_clause(guest->paused, state, node, HA_ATTR_PAUSED, guest->name);
		take_clause(guest->unfit, state, node, HA_ATTR_UNFIT, guest->name);
		const char *lacks = ha_attribute(state, node, ha_name(HA_ATTR_LACKS, guest->name).s);
		guest->waits = lacks && num_parse(lacks, 0, INT64_MAX, &guest->lacks);
	}
}

static int compare_guests(const void *a, const void *b)
{
	const struct ha_guest *x = a, *y = b;
	return x->volume != y->volume ? x->volume - y->volume : strcmp(x->name, y->name);
}

/* --- the configuration ---------------------------------------------------------------------- */

/* <rsc_colocation rsc="vm-web" with-rsc="r1-fs">: the volume that the guest is on. */
static void read_colocation(struct health_facts *facts, const xmlNode *element)
{
	char rsc[72], with[72];
	xml_attribute(rsc, sizeof rsc, element, "rsc");
	xml_attribute(with, sizeof with, element, "with-rsc");
	struct ha_guest *guest = find_guest(&facts->ha, rsc);
	const struct ha_volume *volume = volume_of(facts, HA_FS, with);
	if (guest && volume)
		guest->volume = (int)(volume - facts->ha.volume) + 1;
}

/* <primitive id="vm-web"> <meta_attributes> <nvpair name="target-role" value="Stopped"/>: a person has stopped it. */
static void read_primitive(struct health_facts *facts, const xmlNode *element)
{
	char id[72];
	xml_attribute(id, sizeof id, element, "id");
	struct ha_guest *guest = find_guest(&facts->ha, id);
	struct ha_volume *volume = volume_of(facts, HA_FS, id);
	bool stopped = false;
	for (const xmlNode *meta = xml_child(element, "meta_attributes"); meta; meta = xml_next(meta))
		for (const xmlNode *c = xml_child(meta, "nvpair"); c; c = xml_next(c))
			stopped |= xml_says(c, "name", "target-role") && xml_says(c, "value", "Stopped");
	if (guest && stopped)
		guest->wanted = false;
	if (volume)
		volume->stopped = stopped;
}

/* <rsc_location rsc="vm-web"> with a rule on HA_ATTR_RUN: the guest runs only where a person started it. */
static void read_run_rule(struct health_facts *facts, const struct ha_state *state, const xmlNode *element)
{
	char rsc[72], attribute[72];
	xml_attribute(rsc, sizeof rsc, element, "rsc");
	struct ha_guest *guest = find_guest(&facts->ha, rsc);
	const xmlNode *expression = xml_child(xml_child(element, "rule"), "expression");
	if (!guest || !expression)
		return;
	xml_attribute(attribute, sizeof attribute, expression, "attribute");
	const struct ha_name wanted = ha_name(HA_ATTR_RUN, guest->name);
	int at = guest->volume ? facts->ha.volume[guest->volume - 1].mounted : 0;
	guest->manual |= strcmp(attribute, wanted.s) == 0;
	if (strcmp(attribute, wanted.s) == 0)
		guest->wanted &= at && says_one(ha_attribute(state, facts->cluster->node[at - 1].name, wanted.s));
}

/* <rsc_location id="ringlet-fence-r1"> with a rule that names the one node that may. */
static void read_fence(struct health_facts *facts, const xmlNode *element)
{
	char id[72], node[16];
	xml_attribute(id, sizeof id, element, "id");
	struct ha_volume *volume = volume_of(facts, HA_FENCE, id);
	const xmlNode *expression = volume ? xml_child(xml_child(element, "rule"), "expression") : NULL;
	if (!expression)
		return;
	xml_attribute(node, sizeof node, expression, "value");
	volume->only = cluster_number(facts->cluster, node);
}

static bool has_constraint(const char *cib, const char *format, const char *volume, const char *node)
{
	char *id = xasprintf(format, volume, node), *quoted = xasprintf("\"%s\"", id);
	const bool has = cib && strstr(cib, quoted);
	free(quoted);
	free(id);
	return has;
}

bool ha_config_repairs(const char *cib, const char *volume, const char *node)
{
	return has_constraint(cib, HA_HOLD, volume, node) || has_constraint(cib, HA_ASIDE, volume, node);
}

static void read_holds(struct health_facts *facts, const char *cib)
{
	for (int i = 0; i < facts->cluster->n; i++)
		for (int side = 0; side < 2; side++) {
			const struct cluster_volume *plan = &facts->cluster->volume[i];
			const char *node = facts->cluster->node[(side ? plan->standby : plan->home) - 1].name;
			facts->ha.volume[i].held[side] = has_constraint(cib, HA_HOLD, plan->name, node);
			facts->ha.volume[i].aside[side] = has_constraint(cib, HA_ASIDE, plan->name, node);
		}
}

static void read_properties(struct health_facts *facts, const xmlNode *set)
{
	char value[16];
	bool has = false;
	if (!xml_says(set, "id", HA_OPTIONS))
		return;
	for (const xmlNode *c = set->children; c; c = c->next) {
		xml_attribute(value, sizeof value, c, "value");
		has |= xml_says(c, "name", "stonith-watchdog-timeout") && strtol(value, NULL, 10) != 0;
	}
	facts->ha.no_watchdog_timeout = !has && cluster_has_watchdog(facts->cluster);
}

/* <cluster_property_set id="ringlet-mute-KEY"> <nvpair value="TIME"/> */
static void read_mute(struct health_facts *facts, const xmlNode *set)
{
	struct ha_facts *ha = &facts->ha;
	char id[sizeof HA_MUTE + ID_TEXT - 1], until[24];
	xml_attribute(id, sizeof id, set, "id");
	if (!starts_with(id, HA_MUTE))
		return;
	xml_attribute(until, sizeof until, xml_child(set, "nvpair"), "value");
	struct ha_mute *mute = ARRAY_APPEND(ha->mute, ha->mutes);
	text_fit(mute->key, sizeof mute->key, "%s", id + strlen(HA_MUTE));
	mute->until = strtoll(until, NULL, 10);
}

static void each(const xmlNode *list, const char *name, struct health_facts *facts,
		 void (*read)(struct health_facts *facts, const xmlNode *element))
{
	for (const xmlNode *c = xml_child(list, name); c; c = xml_next(c))
		read(facts, c);
}

static void take_config(struct health_facts *facts, const struct ha_state *state, const char *cib)
{
	xmlDoc *doc = xml_parse(cib);
	const xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL, *config = xml_child(root, "configuration"),
		      *constraints = xml_child(config, "constraints");
	facts->ha.config = constraints != NULL;
	each(xml_child(config, "crm_config"), "cluster_property_set", facts, read_properties);
	each(xml_child(config, "crm_config"), "cluster_property_set", facts, read_mute);
	each(xml_child(config, "resources"), "primitive", facts, read_primitive);
	each(constraints, "rsc_colocation", facts, read_colocation);
	each(constraints, "rsc_location", facts, read_fence);
	for (const xmlNode *c = xml_child(constraints, "rsc_location"); c; c = xml_next(c))
		read_run_rule(facts, state, c);
	read_holds(facts, cib);
	probe_memory(facts, config);
	xmlFreeDoc(doc);
}

/* --- all of it ------------------------------------------------------------------------------ */

static void take_resources(struct health_facts *facts, const struct ha_state *state)
{
	for (size_t i = 0; i < state->resources; i++) {
		const struct ha_resource *r = &state->resource[i];
		assert(r);
		int node = cluster_number(facts->cluster, r->node);
		struct ha_volume *drbd = volume_of(facts, HA_DRBD, r->id), *fs = volume_of(facts, HA_FS, r->id);
		if (drbd)
			take_drbd(drbd, r, node);
		else if (fs)
			take_fs(fs, r, node);
		else if (guest_name(r->id))
			take_guest(&facts->ha, r, guest_name(r->id), node);
	}
}

/* The fencer of a node says nothing if no other node is there to use it. */
static void take_fencers(struct health_facts *facts, const struct ha_state *state)
{
	for (int i = 0; i < facts->cluster->n; i++) {
		const struct ha_resource *r = ha_find(state, ha_name(HA_IPMI, facts->cluster->node[i].name).s, "");
		bool others = false;
		for (int k = 0; k < facts->cluster->n; k++)
			others |= k != i && facts->online[k] == FACT_YES;
		facts->ha.fencer_down[i] = r && others && r->role == HA_STOPPED && !*r->pending;
	}
}

/* A half that may not be promoted is not the good one, whatever it reports. */
static void take_only(struct health_facts *facts)
{
	for (int i = 0; i < facts->cluster->n; i++) {
		struct ha_volume *v = &facts->ha.volume[i];
		v->good[0] &= !v->only || v->only == facts->cluster->volume[i].home;
		v->good[1] &= !v->only || v->only == facts->cluster->volume[i].standby;
	}
}

void ha_facts_make(struct health_facts *facts, const struct ha_state *state, const char *cib)
{
	struct ha_facts *ha = &facts->ha;
	char watchdog[sizeof ha->watchdog];
	bool active = ha->watchdog_active;
	unsigned seconds = ha->watchdog_seconds;
	memcpy(watchdog, ha->watchdog, sizeof watchdog);
	ha_facts_free(ha);
	*ha = (struct ha_facts){.watchdog_active = active, .watchdog_seconds = seconds};
	memcpy(ha->watchdog, watchdog, sizeof watchdog);
	facts->pacemaker = state->known;
	if (!state->known)
		return;
	ha->fencing = state->fencing;
	ha->maintenance = state->maintenance;
	ha->failed_actions = state->failed_actions;
	take_nodes(facts, state);
	take_resources(facts, state);
	take_failures(facts, state);
	take_fencers(facts, state);
	take_halves(facts, state);
	take_clauses(facts, state);
	if (cib)
		take_config(facts, state, cib);
	ha->halted = ha_config_halted(cib);
	for (int i = 0; i < facts->cluster->n; i++) {
		ha->volume[i].held_back = ha_config_holds_back(cib, facts->cluster, &facts->cluster->volume[i]);
		ha->volume[i].handed_over = ha_config_hands_over(cib, facts->cluster, &facts->cluster->volume[i]);
	}
	take_only(facts);
	backup_attrs_to_facts(facts, state, cib);
	if (ha->guests)
		qsort(ha->guest, ha->guests, sizeof *ha->guest, compare_guests);
}

void ha_facts_free(struct ha_facts *ha)
{
	free(ha->guest);
	free(ha->mute);
	ha->guest = NULL;
	ha->mute = NULL;
	ha->guests = ha->mutes = 0;
}

char *ha_config_read(const char *root)
{
	return read_file_at(CONFIG_LIMIT, "%s" HA_CIB_FILE, root);
}

bool ha_config_halted(const char *cib)
{
	return cib && strstr(cib, "\"" HA_HALT "-stop-all-resources\"");
}

bool ha_is_halted(const char *root)
{
	char *cib = ha_config_read(root);
	const bool halted = ha_config_halted(cib);
	free(cib);
	return halted;
}

/* Looks for the words, which are about the volume, before the value that names its preferred node. */
static bool names_preferred(const char *cib, const char *words, const struct cluster *cluster,
			    const struct cluster_volume *volume)
{
	char *text = xasprintf("%s value=\"%s\"", words, cluster->node[volume->prefers - 1].name);
	const bool found = cib && strstr(cib, text);
	free(text);
	return found;
}

bool ha_config_stays(const char *cib, const struct cluster *cluster, const struct cluster_volume *volume)
{
	return names_preferred(cib, ha_name("name=\"" HA_STAY "\"", volume->name).s, cluster, volume);
}

bool ha_config_holds_back(const char *cib, const struct cluster *cluster, const struct cluster_volume *volume)
{
	const struct ha_name second =
		ha_name("\"%s-prefers-home-else\" attribute=\"#uname\" operation=\"eq\"", volume->name);
	return ha_config_stays(cib, cluster, volume) || names_preferred(cib, second.s, cluster, volume);
}

bool ha_config_hands_over(const char *cib, const struct cluster *cluster, const struct cluster_volume *volume)
{
	const struct ha_name sent = ha_name("\"" HA_HOME "-node\" attribute=\"#uname\" operation=\"ne\"", volume->name);
	return volume->prefers != volume->home && names_preferred(cib, sent.s, cluster, volume) &&
	       !strstr(cib, ha_name("with-rsc=\"" HA_FS "\"", volume->name).s);
}

bool ha_config_is_new(const char *cib)
{
	return cib && strstr(cib, "\"" HA_OPTIONS "-" HA_DEADTIME "\"");
}

bool ha_config_claimed(const char *cib)
{
	return cib && strstr(cib, ha_name("\"" HA_FENCE, "").s);
}

bool ha_config_restoring(const char *cib)
{
	char mark;
	for (const char *at = cib; at && (at = strstr(at, " name=\"" ATTR_RECOVERY)); at++)
		if (sscanf(at, " name=\"%*[^\"]\" value=\"%c", &mark) == 1 && mark != HA_RESTORE_NOTHING)
			return true;
	return false;
}

bool ha_config_elected(const char *cib)
{
	return cib && strstr(cib, " name=\"dc-version\"");
}

/* --- the watchdog ----------------------------------------------------------------------------- */

void probe_watchdog(const char *root, struct ha_facts *ha)
{
	char state[16], timeout[16];
	uint64_t seconds = 0;
	read_line_into(ha->watchdog, sizeof ha->watchdog, "%s/sys/class/watchdog/watchdog0/identity", root);
	read_line_into(state, sizeof state, "%s/sys/class/watchdog/watchdog0/state", root);
	read_line_into(timeout, sizeof timeout, "%s/sys/class/watchdog/watchdog0/timeout", root);
	ha->watchdog_active = strcmp(state, "active") == 0;
	ha->watchdog_seconds = num_parse(timeout, 0, UINT32_MAX, &seconds) ? (unsigned)seconds : 0;
	/* IPMI's driver has no such folder. Its module is in use while SBD has the device open. */
	if (!*ha->watchdog && (seconds = read_number("%s/sys/module/ipmi_watchdog/parameters/timeout", root))) {
		strcpy(ha->watchdog, "IPMI");
		ha->watchdog_active = read_number("%s/sys/module/ipmi_watchdog/refcnt", root);
		ha->watchdog_seconds = (unsigned)seconds;
	}
}
