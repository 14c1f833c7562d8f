/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What crm_mon of Pacemaker 3.0 writes (and 2.1, whose words differ little):
 *
 *   <pacemaker-result api-version="2.38" request="crm_mon ...">
 *     <summary>
 *       <current_dc present="true" name="node1" id="1" with_quorum="true" .../>
 *       <cluster_options stonith-enabled="true" maintenance-mode="false" .../>
 *     </summary>
 *     <nodes> <node name="node1" online="true" standby="false" .../> </nodes>
 *     <resources>
 *       <clone id="r1-clone" multi_state="true" ...>
 *         <resource id="r1-drbd" role="Promoted" active="true" ...> <node name="node1" .../> </resource>
 *       </clone>
 *       <resource id="r1-fs" role="Started" ...> <node name="node1" .../> </resource>
 *     </resources>
 *     <node_attributes> <node name="node1"> <attribute name="..." value="..."/> </node> </node_attributes>
 *     <failures> <failure .../> </failures>
 *     <status code="0" message="OK"/>
 *   </pacemaker-result>
 *
 * While something is under way, role holds that instead: "Starting", "Demoting".
 */
#include "sys/pacemaker/pacemaker.h"

#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "plan/backup/backup_attrs.h"
#include "plan/cib/ha_names.h"
#include "plan/guest/guest.h"
#include "plan/profile/profile.h"
#include "sys/os/run.h"
#include "sys/os/xml.h"

/* Seconds. On a busy emulated machine crm_mon needed five. */
#define PATIENCE 20

#define FITS(prefix) (sizeof(prefix) - 1 + GUEST_NAME_TEXT <= HA_NAME_TEXT)
_Static_assert(FITS(HA_GUEST) && FITS(HA_ATTR_RUN) && FITS(HA_ATTR_PAUSED) && FITS(HA_ATTR_UNFIT) &&
		       FITS(ATTR_STORED) && FITS(ATTR_DONE) && FITS(ATTR_UPLOAD) && FITS(ATTR_SINCE) &&
		       FITS(ATTR_GONE) && FITS(ATTR_AWAITED) && FITS(ATTR_TESTED) && FITS(ATTR_UNUSUAL) &&
		       FITS(ATTR_FILLING) && FITS(HA_ATTR_LACKS),
	       "the longest name of a guest fits behind each prefix");
_Static_assert(sizeof((struct backup_attr *)NULL)->name == HA_NAME_TEXT,
	       "both readers of attributes see the same names");
_Static_assert(sizeof((struct ha_node *)NULL)->name > NODE_NAME_MAX, "the longest name of a node fits");

static bool yes(const xmlNode *element, const char *name)
{
	return xml_says(element, name, "true");
}

/* Makes room for one more element, all zeros. */
static void *grow(void **array, size_t *count, size_t size)
{
	*array = xrealloc(*array, (*count + 1) * size);
	return memset((char *)*array + (*count)++ * size, 0, size);
}

/* --- the parts of the answer ------------------------------------------------------------------ */

static void parse_summary(struct ha_state *state, const xmlNode *summary)
{
	const xmlNode *dc = xml_child(summary, "current_dc"), *options = xml_child(summary, "cluster_options");
	state->dc = dc && yes(dc, "present");
	state->quorum = dc && yes(dc, "with_quorum");
	state->fencing = options && yes(options, "stonith-enabled");
	state->maintenance = options && yes(options, "maintenance-mode");
}

static void parse_node(struct ha_state *state, const xmlNode *element)
{
	struct ha_node *node = grow((void **)&state->node, &state->nodes, sizeof *node);
	xml_attribute(node->name, sizeof node->name, element, "name");
	node->online = yes(element, "online");
	node->pending = yes(element, "pending");
	node->unclean = yes(element, "unclean");
	node->standby = yes(element, "standby") && !node->pending; /* Pacemaker says that of each node that joins */
	node->maintenance = yes(element, "maintenance");
}

/* The words in role, and the state of an instance during each. */
static enum ha_role role_of(const char *role, bool promotable, bool *under_way)
{
	static const struct {
		const char *word;
		enum ha_role role, of_promotable;
		bool under_way;
	} words[] = {
		{"Stopped", HA_STOPPED, HA_STOPPED, false},	     {"Started", HA_STARTED, HA_UNPROMOTED, false},
		{"Unpromoted", HA_UNPROMOTED, HA_UNPROMOTED, false}, {"Promoted", HA_PROMOTED, HA_PROMOTED, false},
		{"Slave", HA_UNPROMOTED, HA_UNPROMOTED, false},	     {"Master", HA_PROMOTED, HA_PROMOTED, false},
		{"Starting", HA_STOPPED, HA_STOPPED, true},	     {"Stopping", HA_STARTED, HA_UNPROMOTED, true},
		{"Promoting", HA_UNPROMOTED, HA_UNPROMOTED, true},   {"Demoting", HA_PROMOTED, HA_PROMOTED, true},
		{"Migrating", HA_STARTED, HA_STARTED, true},
	};
	for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
		if (strcmp(role, words[i].word) != 0)
			continue;
		*under_way = words[i].under_way;
		return promotable ? words[i].of_promotable : words[i].role;
	}
	*under_way = false;
	return HA_STOPPED;
}

static void add_instance(struct ha_state *state, const xmlNode *element, const xmlNode *node, bool promotable)
{
	char role[sizeof((struct ha_resource *)NULL)->pending];
	bool under_way;
	struct ha_resource *r = grow((void **)&state->resource, &state->resources, sizeof *r);

	xml_attribute(r->id, sizeof r->id, element, "id");
	xml_attribute(r->node, sizeof r->node, node, "name");
	xml_attribute(role, sizeof role, element, "role");
	r->role = role_of(role, promotable, &under_way);
	if (under_way)
		text_fit(r->pending, sizeof r->pending, "%s", role);
	else
		xml_attribute(r->pending, sizeof r->pending, element, "pending");
	r->active = yes(element, "active");
	r->failed = yes(element, "failed");
	r->blocked = yes(element, "blocked");
	r->managed = !xml_says(element, "managed", "false");
}

/* A resource that runs on several nodes, which is an error, has an instance for each. */
static void parse_resource(struct ha_state *state, const xmlNode *element, bool promotable)
{
	const xmlNode *node = xml_child(element, "node");
	if (!node)
		add_instance(state, element, NULL, promotable);
	for (; node; node = xml_next(node))
		add_instance(state, element, node, promotable);
}

static void parse_resources(struct ha_state *state, const xmlNode *list, bool promotable)
{
	for (const xmlNode *c = list ? list->children : NULL; c; c = c->next) {
		if (xml_is(c, "resource"))
			parse_resource(state, c, promotable);
		else if (xml_is(c, "clone"))
			parse_resources(state, c, yes(c, "multi_state"));
		else if (xml_is(c, "group"))
			parse_resources(state, c, promotable);
	}
}

static void parse_attributes(struct ha_state *state, const xmlNode *node)
{
	for (const xmlNode *c = xml_child(node, "attribute"); c; c = xml_next(c)) {
		struct ha_attribute *a = grow((void **)&state->attribute, &state->attributes, sizeof *a);
		xml_attribute(a->node, sizeof a->node, node, "name");
		xml_attribute(a->name, sizeof a->name, c, "name");
		xml_attribute(a->value, sizeof a->value, c, "value");
	}
}

/* "r1-fs_start_0": an operation on a resource, and its interval. */
static void parse_failure(struct ha_state *state, const xmlNode *element)
{
	struct ha_failure *f = grow((void **)&state->failure, &state->failed_actions, sizeof *f);
	char key[sizeof f->id + 32], *end;
	xml_attribute(key, sizeof key, element, "op_key");
	for (int i = 0; i < 2; i++)
		if ((end = strrchr(key, '_')))
			*end = '\0';
	text_fit(f->id, sizeof f->id, "%s", key);
	xml_attribute(f->node, sizeof f->node, element, "node");
	xml_attribute(f->when, sizeof f->when, element, "last-rc-change");
}

static void parse_answer(struct ha_state *state, const xmlNode *root)
{
	const xmlNode *nodes = xml_child(root, "nodes"), *attributes = xml_child(root, "node_attributes"),
		      *failures = xml_child(root, "failures"), *status = xml_child(root, "status");

	/* crm_mon also answers without a cluster, with a status other than 0 or with crm-mon-disconnected. */
	state->known = nodes && status && xml_says(status, "code", "0");
	if (!state->known)
		return;
	parse_summary(state, xml_child(root, "summary"));
	for (const xmlNode *c = xml_child(nodes, "node"); c; c = xml_next(c))
		parse_node(state, c);
	parse_resources(state, xml_child(root, "resources"), false);
	for (const xmlNode *c = xml_child(attributes, "node"); c; c = xml_next(c))
		parse_attributes(state, c);
	for (const xmlNode *c = xml_child(failures, "failure"); c; c = xml_next(c))
		parse_failure(state, c);
}

void ha_state_parse(struct ha_state *state, const char *xml)
{
	*state = (struct ha_state){0};
	xmlDoc *doc = xml_parse(xml);
	const xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL;
	if (root && xml_is(root, "pacemaker-result"))
		parse_answer(state, root);
	xmlFreeDoc(doc);
}

/* Asks only for what is parsed above, because the history of fencing, for instance, needs another daemon. */
void ha_state_read(struct ha_state *state)
{
	struct run r = {.argv = RUN_ARGV("crm_mon", "--one-shot", "--output-as=xml", "--inactive", "--exclude=all",
					 "--include=dc,options,nodes,resources,attributes,failures"),
			.seconds = PATIENCE};
	ha_state_parse(state, run(&r) == 0 ? r.output : "");
	run_free(&r);
}

void ha_state_free(struct ha_state *state)
{
	free(state->node);
	free(state->resource);
	free(state->attribute);
	free(state->failure);
	*state = (struct ha_state){0};
}

int ha_fence_holder_parse(const char *xml, char node[16])
{
	xmlDoc *doc = xml_parse(xml);
	const xmlNode *root = doc ? xmlDocGetRootElement(doc) : NULL,
		      *expression = xml_child(xml_child(root, "rule"), "expression");
	xml_attribute(node, 16, expression, "value");
	xmlFreeDoc(doc);
	return *node ? 0 : -1;
}

/* --- asking ------------------------------------------------------------------------------------ */

const struct ha_node *ha_node(const struct ha_state *state, const char *name)
{
	for (size_t i = 0; i < state->nodes; i++)
		if (strcmp(state->node[i].name, name) == 0)
			return &state->node[i];
	return NULL;
}

bool ha_has_joined(const char *name)
{
	struct ha_state state;
	ha_state_read(&state);
	const struct ha_node *node = ha_node(&state, name);
	bool joined = state.known && state.dc && state.quorum && ha_node_joined(node);
	ha_state_free(&state);
	return joined;
}

const struct ha_resource *ha_find(const struct ha_state *state, const char *id, const char *node)
{
	for (size_t i = 0; i < state->resources; i++) {
		const struct ha_resource *r = &state->resource[i];
		if (strcmp(r->id, id) == 0 && (node ? strcmp(r->node, node) == 0 : r->active))
			return r;
	}
	return NULL;
}

const char *ha_promoted(const struct ha_state *state, const char *volume)
{
	const struct ha_name id = ha_name(HA_DRBD, volume);
	for (size_t i = 0; i < state->resources; i++) {
		const struct ha_resource *r = &state->resource[i];
		if (strcmp(r->id, id.s) == 0 && r->role == HA_PROMOTED && *r->node)
			return r->node;
	}
	return NULL;
}

/* attrd_updater --delete may leave an empty value behind. */
bool ha_failover_waits(const struct ha_state *state)
{
	for (size_t i = 0; state->quorum && state->fencing && i < state->resources; i++) {
		const struct ha_node *node = ha_node(state, state->resource[i].node);
		if (node && node->unclean && starts_with(state->resource[i].id, "vm-"))
			return true;
	}
	return false;
}

const char *ha_attribute(const struct ha_state *state, const char *node, const char *name)
{
	for (size_t i = 0; i < state->attributes; i++) {
		const struct ha_attribute *a = &state->attribute[i];
		if (strcmp(a->node, node) == 0 && strcmp(a->name, name) == 0)
			return *a->value ? a->value : NULL;
	}
	return NULL;
}

void ha_allowed(bool allowed[2], const struct ha_state *state, const char *volume, const char *home,
		const char *standby)
{
	const struct ha_name name = ha_name(HA_ATTR_ALLOW, volume);
	const char *at_home = ha_attribute(state, home, name.s), *at_standby = ha_attribute(state, standby, name.s);
	allowed[0] = !at_home || strcmp(at_home, "0") != 0;
	allowed[1] = at_standby && strcmp(at_standby, "1") == 0;
}
