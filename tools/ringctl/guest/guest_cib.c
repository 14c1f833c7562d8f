/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_cib.h"

#include <libxml/hash.h>
#include <stdlib.h>
#include <string.h>

#include "guest_pacemaker.h"
#include "plan/cib/cib_guest.h"
#include "sys/os/xml.h"
#include "sys/pacemaker/pacemaker.h"

/* Guests in one change. Pacemaker's tools refuse a message that is larger than 128 KiB after compression. */
#define AT_ONCE 50
#define IDS 15 /* of a guest and its parts */

struct guest_cib {
	struct guest_resource *known;
	int count;
	xmlDoc *doc;
	xmlHashTable *by_id; /* its elements; an id is unique in a configuration */
	struct guest_wanted *lacking;
	size_t lacks;
};

/* --- what Pacemaker has --------------------------------------------------------------------- */

static void note_ids(xmlHashTable *by_id, xmlNode *element)
{
	for (xmlNode *c = element->children; c; c = c->next) {
		xmlChar *id = c->type == XML_ELEMENT_NODE ? xmlGetProp(c, (const xmlChar *)"id") : NULL;
		if (id)
			xmlHashAddEntry(by_id, id, c);
		xmlFree(id);
		note_ids(by_id, c);
	}
}

struct guest_cib *guest_cib_open(struct report *report)
{
	char *xml = ha_cib_read("configuration", 30, report);
	if (!xml)
		return NULL;
	struct guest_cib *cib = xcalloc(1, sizeof *cib);
	if ((cib->count = guest_read_resources(&cib->known, xml)) < 0) {
		report_error(report, "pacemaker", "the answer of cibadmin is not understood");
	} else {
		cib->doc = xml_parse(xml);
		cib->by_id = xmlHashCreate(1024);
		note_ids(cib->by_id, xmlDocGetRootElement(cib->doc));
	}
	free(xml);
	if (cib->doc)
		return cib;
	guest_cib_free(cib);
	return NULL;
}

void guest_cib_free(struct guest_cib *cib)
{
	if (!cib)
		return;
	if (cib->by_id)
		xmlHashFree(cib->by_id, NULL);
	xmlFreeDoc(cib->doc);
	free(cib->known);
	free(cib->lacking);
	free(cib);
}

int guest_cib_known(const struct guest_cib *cib, const struct guest_resource **list)
{
	*list = cib->known;
	return cib->count;
}

/* --- the ids of parts ----------------------------------------------------------------------- */

static struct ha_name id_of(const xmlNode *element)
{
	struct ha_name id;
	xml_attribute(id.s, sizeof id.s, element, "id");
	return id;
}

static xmlNode *find(const struct guest_cib *cib, const char *id)
{
	return xmlHashLookup(cib->by_id, (const xmlChar *)id);
}

/* The id that the part with this usual id has, or is to get. */
static struct ha_name part_id(const struct guest_cib *cib, const char *usual)
{
	const struct ha_name aside = ha_name(CIB_ASIDE, usual);
	const xmlNode *holder = find(cib, usual);
	return find(cib, aside.s) || (holder && xml_is(holder, "primitive")) ? aside : ha_name("%s", usual);
}

/*
 * Gives the wanted parts below this element their ids. Returns a part in the configuration that has to give up its id
 * first, because a wanted guest needs it or because that part exists twice; NULL: none.
 */
static xmlNode *choose_ids(const struct guest_cib *cib, xmlNode *wanted)
{
	xmlNode *obstacle = NULL;
	for (xmlNode *c = xmlFirstElementChild(wanted); c; c = xmlNextElementSibling(c)) {
		const struct ha_name usual = id_of(c);
		xmlNode *holder = find(cib, usual.s), *below = choose_ids(cib, c);
		const bool is_guest = xml_is(c, "primitive");
		if (*usual.s && !is_guest)
			xml_set(c, "id", part_id(cib, usual.s).s);
		if (holder && !xml_is(holder, "primitive") && (is_guest || !xml_says(c, "id", usual.s)))
			obstacle = holder;
		obstacle = obstacle ? obstacle : below;
	}
	return obstacle;
}

static void set_aside(xmlNode *element)
{
	if (starts_with(id_of(element).s, ha_name(HA_GUEST, "").s))
		xml_set(element, "id", ha_name(CIB_ASIDE, id_of(element).s).s);
	for (xmlNode *c = xmlFirstElementChild(element); c; c = xmlNextElementSibling(c))
		set_aside(c);
}

/*
 * Takes its usual id from a part. Pacemaker restarts nothing for that, as all values stay. A constraint is added anew
 * before it is removed. Afterwards the cib is out of date.
 */
static int make_way(struct guest_cib *cib, xmlNode *part, struct report *report)
{
	const struct ha_name id = id_of(part);
	xmlNode *top = part;
	while (top->parent->parent && !xml_is(top->parent->parent, "configuration"))
		top = top->parent;
	const char *section = (const char *)top->parent->name;
	const bool inner = top != part;
	if (inner && find(cib, ha_name(CIB_ASIDE, id.s).s))
		xml_drop(part);
	else
		set_aside(part);
	char *xml = xml_text(cib->doc, top);
	const int result = ha_cib_put(section, xml, report);
	free(xml);
	return result < 0 || inner ? result : ha_cib_remove(section, (const char *)top->name, id.s, report);
}

static int remove_constraint(const struct guest_cib *cib, const char *tag, const char *id, const char *name,
			     struct report *report)
{
	const struct ha_name usual = ha_name(id, name), has = part_id(cib, usual.s);
	const xmlNode *twin = strcmp(usual.s, has.s) != 0 ? find(cib, usual.s) : NULL;
	if (twin && xml_is(twin, tag) && ha_cib_remove("constraints", tag, usual.s, report) < 0)
		return -1;
	return ha_cib_remove("constraints", tag, has.s, report);
}

/* --- what it lacks -------------------------------------------------------------------------- */

/* The resources and constraints of these guests, as one change of the configuration. *obstacle: see choose_ids(). */
static xmlDoc *change_for(const struct guest_cib *cib, const struct guest_wanted *list, size_t count,
			  xmlNode **obstacle)
{
	struct text xml = TEXT_NULL;
	text_add(&xml, "<configuration>\n<resources>\n");
	for (size_t i = 0; i < count; i++)
		cib_guest_resource(&xml, list[i].name, list[i].volume, list[i].needs);
	text_add(&xml, "</resources>\n<constraints>\n");
	for (size_t i = 0; i < count; i++)
		cib_guest_constraints(&xml, list[i].name, list[i].volume, list[i].autostart);
	text_add(&xml, "</constraints>\n</configuration>\n");
	xmlDoc *doc = xml_parse(xml.s);
	text_free(&xml);
	*obstacle = choose_ids(cib, xmlDocGetRootElement(doc));
	return doc;
}

static int merge(xmlDoc *change, struct report *report)
{
	char *xml = xml_text(change, xmlDocGetRootElement(change));
	const int result = ha_cib_merge(xml, report);
	free(xml);
	return result;
}

static bool has_attributes(const xmlNode *has, const xmlNode *wanted)
{
	bool same = has && xmlStrEqual(has->name, wanted->name);
	for (const xmlAttr *a = wanted->properties; same && a; a = a->next) {
		xmlChar *now = xmlGetProp(has, a->name), *then = xmlGetProp(wanted, a->name);
		same = xmlStrEqual(now, then);
		xmlFree(then);
		xmlFree(now);
	}
	return same;
}

/* A merge would change nothing. What is there beside the wanted elements does not count, like a person's target-role.
 */
static bool has_all(const struct guest_cib *cib, const xmlNode *wanted)
{
	for (const xmlNode *c = wanted->children; c; c = c->next) {
		xmlChar *id = c->type == XML_ELEMENT_NODE ? xmlGetProp(c, (const xmlChar *)"id") : NULL;
		bool same = !id || has_attributes(xmlHashLookup(cib->by_id, id), c);
		xmlFree(id);
		if (!same || !has_all(cib, c))
			return false;
	}
	return true;
}

static bool has_run_rule(const struct guest_cib *cib, const char *name)
{
	return find(cib, part_id(cib, ha_name(CIB_GUEST_RUN, name).s).s) != NULL;
}

struct guest_wanted guest_cib_wanted(const struct guest_site *site, int volume, const char *name, bool autostart)
{
	struct guest_wanted wanted = {.volume = guest_site_volume_name(site, volume), .autostart = autostart};
	struct guest_settings settings;
	const uint64_t memory = guest_site_memory(site, volume, name);
	text_fit(wanted.name, sizeof wanted.name, "%s", name);
	if (memory && guest_site_settings(&settings, site, volume, name, NULL) == 0)
		text_fit(wanted.needs, sizeof wanted.needs, "%llu %s%s%s", (unsigned long long)((memory - 1) >> 20) + 1,
			 priority_name(settings.priority), *settings.after ? " " : "", settings.after);
	return wanted;
}

void guest_cib_want(struct guest_cib *cib, const struct guest_wanted *wanted)
{
	xmlNode *obstacle;
	xmlDoc *change = change_for(cib, wanted, 1, &obstacle);
	if (obstacle || !has_all(cib, xmlDocGetRootElement(change)) ||
	    (wanted->autostart && has_run_rule(cib, wanted->name)))
		*ARRAY_APPEND(cib->lacking, cib->lacks) = *wanted;
	xmlFreeDoc(change);
}

/* Several guests in one change. False: Pacemaker refuses it, maybe for one of them. */
static bool tell_together(const struct guest_cib *cib, const struct guest_wanted *list, size_t count)
{
	xmlNode *obstacle;
	xmlDoc *change = change_for(cib, list, count, &obstacle);
	const bool told = !obstacle && merge(change, NULL) == 0;
	xmlFreeDoc(change);
	return told;
}

static int put_alone(const struct guest_wanted *wanted, struct report *report);

int guest_cib_tell(struct guest_cib *cib, struct report *report)
{
	int result = 0;
	for (size_t from = 0, count; from < cib->lacks; from += count) {
		const struct guest_wanted *list = &cib->lacking[from];
		count = cib->lacks - from < AT_ONCE ? cib->lacks - from : AT_ONCE;
		const bool together = tell_together(cib, list, count);
		for (const struct guest_wanted *w = list; w < list + count; w++) {
			if (!together)
				result |= put_alone(w, report);
			else if (w->autostart && has_run_rule(cib, w->name))
				result |= remove_constraint(cib, "rsc_location", CIB_GUEST_RUN, w->name, report);
		}
	}
	return result;
}

/* --- one guest ------------------------------------------------------------------------------ */

/* 1: a part had to make way first. */
static int put(struct guest_cib *cib, const struct guest_wanted *wanted, struct report *report)
{
	xmlNode *obstacle;
	xmlDoc *change = change_for(cib, wanted, 1, &obstacle);
	const int result = obstacle ? make_way(cib, obstacle, report) : merge(change, report);
	xmlFreeDoc(change);
	if (result < 0 || obstacle)
		return result < 0 ? -1 : 1;
	/* A merge keeps what it does not mention, so the old rule has to be deleted. */
	return wanted->autostart ? remove_constraint(cib, "rsc_location", CIB_GUEST_RUN, wanted->name, report) : 0;
}

static int put_alone(const struct guest_wanted *wanted, struct report *report)
{
	int result = 1;
	for (int round = 0; result > 0 && round <= IDS; round++) {
		struct guest_cib *cib = guest_cib_open(report);
		result = cib ? put(cib, wanted, report) : -1;
		guest_cib_free(cib);
	}
	return result > 0 ? report_error(report, wanted->name, "its ids in Pacemaker do not come free") : result;
}

int guest_resource_put(const struct guest_site *site, int volume, const char *name, bool autostart,
		       struct report *report)
{
	const struct guest_wanted wanted = guest_cib_wanted(site, volume, name, autostart);
	return put_alone(&wanted, report);
}

/*
 * The constraints go first, because they must not refer to a missing resource. Without them the guest could start
 * elsewhere, so it is stopped before.
 */
int guest_resource_remove(const char *name, struct report *report)
{
	const struct ha_name id = ha_name(HA_GUEST, name);
	ha_meta(id.s, "target-role", "Stopped", NULL); /* fails if it is gone, which is fine */
	struct guest_cib *cib = guest_cib_open(report);
	const bool loose = cib && remove_constraint(cib, "rsc_location", CIB_GUEST_RUN, name, report) == 0 &&
			   remove_constraint(cib, "rsc_order", CIB_GUEST_AFTER, name, report) == 0 &&
			   remove_constraint(cib, "rsc_colocation", CIB_GUEST_WITH, name, report) == 0;
	guest_cib_free(cib);
	return loose ? ha_cib_remove("resources", "primitive", id.s, report) : -1;
}
