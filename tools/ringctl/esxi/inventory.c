/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "inventory.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/read_file.h"
#include "base/text.h"
#include "ringctl/import/source_file.h"

#define PAGES_MAX 1000
#define ALL_VLANS 4095 /* the guest sends and receives the tags itself */
#define COLLECTOR "<_this type=\"PropertyCollector\">ha-property-collector</_this>"
#define PATH(name) "<pathSet>" name "</pathSet>"
#define PROPERTIES(type, paths) "<propSet><type>" type "</type>" paths "</propSet>"
#define FOR_EACH_CHILD(child, parent)                                                                                  \
	for (xmlNode *child = xmlFirstElementChild((xmlNode *)(parent)); child; child = xmlNextElementSibling(child))

/* clang-format off */
static const char wanted[] =
	PROPERTIES("VirtualMachine", PATH("name") PATH("runtime.powerState") PATH("config.files.vmPathName")
		   PATH("config.guestFullName") PATH("config.hardware") PATH("summary.storage"))
	PROPERTIES("Datastore", PATH("summary"))
	PROPERTIES("HostSystem", PATH("config.network.portgroup") PATH("config.network.vnic"));
/* clang-format on */

static const xmlNode *property(const xmlNode *object, const char *name)
{
	FOR_EACH_CHILD (c, object)
		if (xml_is(c, "propSet") && strcmp(esxi_text(xml_child(c, "name")), name) == 0)
			return xml_child(c, "val");
	return NULL;
}

static const char *field(const xmlNode *parent, const char *name)
{
	return esxi_text(xml_child(parent, name));
}

static bool type_has(const xmlNode *element, const char *word)
{
	char type[80];
	xml_attribute(type, sizeof type, element, "type");
	return strstr(type, word);
}

/* ---- names ---- */

/* The API writes %, / and \ in names as %25, %2f and %5c. Returns the sign that s begins with; 0: none of them. */
static char escaped_sign(const char *s)
{
	if (starts_with(s, "%25"))
		return '%';
	if (strncasecmp(s, "%2f", 3) == 0)
		return '/';
	return strncasecmp(s, "%5c", 3) == 0 ? '\\' : '\0';
}

static char *decoded(const char *name)
{
	char *plain = import_printable(name), *to = plain;
	for (const char *c = plain; *c;) {
		const char sign = escaped_sign(c);
		*to++ = (char)(sign ? sign : *c);
		c += sign ? strlen("%25") : 1;
	}
	*to = '\0';
	return plain;
}

/* "Büro (alt)" becomes "Buero-alt". */
static void suggest_name(struct esxi_guest *guest)
{
	static const char accented[] = "äöüÄÖÜßàáâåçèéêíîñóôøú",
			  plain[] = "aeoeueAeOeUessa a a a c e e e i i n o o o u ";
	struct text name = TEXT_NULL;
	bool gap = false;
	for (const char *c = guest->name; *c; c++) {
		const char *known = *c == *accented ? memmem(accented, sizeof accented, c, 2) : NULL;
		const char *letters = known ? plain + (known - accented) : c;
		const bool fits = isalnum((unsigned char)*letters) || (name.length && !gap && strchr("._", *c));
		if (fits)
			text_add(&name, "%s%.*s", gap && name.length ? "-" : "", 1 + (known && letters[1] != ' '),
				 letters);
		gap = !fits;
		c += known != NULL;
	}
	const int most = GUEST_NAME_TEXT - 1;
	text_fit(guest->new_name, sizeof guest->new_name, "%.*s", most, name.s ? name.s : "");
	if (guest_new_name_wrong(guest->new_name))
		text_fit(guest->new_name, sizeof guest->new_name, "vm%.*s", most - 2, name.s ? name.s : guest->id);
	guest->shortened = name.s && !ends_with(guest->new_name, name.s);
	text_free(&name);
}

/* ---- datastores and networks ---- */

const char *esxi_datastore(const struct esxi_inventory *inventory, const char *folder)
{
	const char *found = NULL;
	const struct path end = path_format("/%s", folder), slashed = path_format("/%s/", folder);
	for (size_t i = 0; i < inventory->objects; i++) {
		const xmlNode *summary = property(inventory->object[i], "summary");
		const char *url = field(summary, "url"), *name = field(summary, "name");
		if (summary && (ends_with(url, end.s) || ends_with(url, slashed.s) || strcmp(name, folder) == 0))
			found = name;
	}
	return found;
}

static bool is_on_object_store(const struct esxi_inventory *inventory, const char *path)
{
	bool is = false;
	for (size_t i = 0; i < inventory->objects; i++) {
		const xmlNode *summary = property(inventory->object[i], "summary");
		char *start = xasprintf("[%s] ", field(summary, "name"));
		is |= starts_with(path, start) && (strcasecmp(field(summary, "type"), "vsan") == 0 ||
						   strcasecmp(field(summary, "type"), "vvol") == 0);
		free(start);
	}
	return is;
}

static const xmlNode *of_host(const struct esxi_inventory *inventory, const char *name)
{
	const xmlNode *found = NULL;
	for (size_t i = 0; !found && i < inventory->objects; i++)
		found = property(inventory->object[i], name);
	return found;
}

static const char *spec_of(const xmlNode *group, const char *name)
{
	return field(xml_child(group, "spec"), name);
}

/* NULL: no standard switch has this port group. */
static const xmlNode *group_named(const struct esxi_inventory *inventory, const char *port_group)
{
	const xmlNode *found = NULL;
	FOR_EACH_CHILD (group, of_host(inventory, "config.network.portgroup")) {
		char *name = decoded(spec_of(group, "name"));
		if (strcmp(name, port_group) == 0 || strcmp(spec_of(group, "name"), port_group) == 0)
			found = group;
		free(name);
	}
	return found;
}

/* Active or standby. A group may use only some of its switch's uplinks, and so be cabled to another network. */
static bool share_uplink(const xmlNode *one, const xmlNode *other)
{
	FOR_EACH_CHILD (a, xml_child(xml_child(xml_child(one, "computedPolicy"), "nicTeaming"), "nicOrder"))
		FOR_EACH_CHILD (b, xml_child(xml_child(xml_child(other, "computedPolicy"), "nicTeaming"), "nicOrder"))
			if (strcmp(esxi_text(a), esxi_text(b)) == 0)
				return true;
	return false;
}

struct esxi_port_group esxi_port_group(const struct esxi_inventory *inventory, const struct cluster *cluster,
				       const char *name)
{
	const xmlNode *group = group_named(inventory, name);
	const unsigned vlan = (unsigned)strtoul(spec_of(group, "vlanId"), NULL, 10);
	const struct cluster_network *same = cluster_vlan(cluster, vlan);
	if (!group)
		return (struct esxi_port_group){name, .reason = "it is on no standard switch of the host"};
	if (!share_uplink(group, group)) /* a lab may repeat the tags of the real networks */
		return (struct esxi_port_group){name, vlan, NULL, "it has no uplink"};
	if (vlan == ALL_VLANS)
		return (struct esxi_port_group){name, 0, NULL, "it carries all VLANs, and a card here carries one"};
	FOR_EACH_CHILD (port, of_host(inventory, "config.network.vnic")) { /* for management, storage or vMotion */
		const xmlNode *its = group_named(inventory, field(port, "portgroup"));
		uint32_t address;
		if (ipv4_parse(field(xml_child(xml_child(port, "spec"), "ip"), "ipAddress"), &address) &&
		    ipv4_net_contains(cluster->profile->network, address) && share_uplink(group, its) &&
		    strcmp(spec_of(group, "vlanId"), spec_of(its, "vlanId")) == 0)
			return (struct esxi_port_group){name, vlan, cluster->network,
							"the host has its LAN address there"};
	}
	if (vlan && same && same->vlan == vlan)
		return (struct esxi_port_group){name, vlan, same, "it has the same tag"};
	return (struct esxi_port_group){
		name, vlan, NULL, vlan ? "the cluster has no VLAN with its tag" : "the host has no LAN address there"};
}

/* ---- guests ---- */

static const char *state_of(const xmlNode *object)
{
	static const char *const states[][2] = {
		{"poweredOff", "off"}, {"poweredOn", "running"}, {"suspended", "suspended"}};
	for (size_t i = 0; i < sizeof states / sizeof *states; i++)
		if (strcmp(esxi_text(property(object, "runtime.powerState")), states[i][0]) == 0)
			return states[i][1];
	return "unknown";
}

static const char *lasting_refusal(const struct esxi_inventory *inventory, const struct esxi_guest *guest,
				   const xmlNode *hardware)
{
	unsigned disks = 0;
	if (!hardware || strcmp(guest->state, "unknown") == 0)
		return "is invalid or inaccessible on its host";
	FOR_EACH_CHILD (device, hardware) {
		const xmlNode *backing = xml_child(device, "backing");
		if (!xml_child(device, "capacityInKB"))
			continue;
		if (type_has(backing, "RawDisk"))
			return ESXI_RAW_DEVICE;
		if (xml_child(backing, "keyId"))
			return ESXI_ENCRYPTED;
		if (is_on_object_store(inventory, field(backing, "fileName")))
			return ESXI_NO_FILES;
		disks++;
	}
	if (!disks || disks > GUEST_DISKS_MAX)
		return disks ? "has more than the 8 disks that a guest can have" : "has no disk";
	return NULL;
}

static struct esxi_guest guest_of(const struct esxi_inventory *inventory, const xmlNode *object)
{
	const xmlNode *hardware = property(object, "config.hardware");
	struct esxi_guest guest = {.id = field(object, "obj"),
				   .name = decoded(esxi_text(property(object, "name"))),
				   .vmx = esxi_text(property(object, "config.files.vmPathName")),
				   .system = esxi_text(property(object, "config.guestFullName")),
				   .state = state_of(object),
				   .memory = strtoull(field(hardware, "memoryMB"), NULL, 10) << 20,
				   .used = strtoull(field(property(object, "summary.storage"), "committed"), NULL, 10)};
	FOR_EACH_CHILD (device, hardware)
		guest.size += strtoull(field(device, "capacityInKB"), NULL, 10) << 10;
	guest.refusal = lasting_refusal(inventory, &guest, hardware); /* first, so that nobody shuts it down in vain */
	guest.plannable = !guest.refusal;
	if (guest.plannable && strcmp(guest.state, "off") != 0)
		guest.refusal = strcmp(guest.state, "suspended") == 0
					? "is suspended; resume it on ESXi, and shut it down"
					: "is running; shut it down on ESXi first";
	suggest_name(&guest);
	return guest;
}

static int by_name(const void *a, const void *b)
{
	const struct esxi_guest *one = a, *other = b;
	return strcasecmp(one->name, other->name) ?: strcmp(one->id, other->id);
}

static xmlDoc *first_page(struct esxi_client *client)
{
	xmlDoc *view = esxi_call(client, "CreateContainerView",
				 "<_this type=\"ViewManager\">ViewManager</_this>"
				 "<container type=\"Folder\">ha-folder-root</container><type>VirtualMachine</type>"
				 "<type>Datastore</type><type>HostSystem</type><recursive>true</recursive>");
	if (!view)
		return NULL;
	xmlDoc *page =
		esxi_call(client, "RetrievePropertiesEx",
			  COLLECTOR "<specSet>%s<objectSet><obj type=\"ContainerView\">%s</obj><skip>true</skip>"
				    "<selectSet xsi:type=\"TraversalSpec\"><type>ContainerView</type><path>view</path>"
				    "<skip>false</skip></selectSet></objectSet></specSet><options/>",
			  wanted, esxi_text(esxi_result(view)));
	xmlFreeDoc(view);
	return page;
}

static int read_pages(struct esxi_inventory *inventory, struct esxi_client *client)
{
	inventory->page = xcalloc(PAGES_MAX, sizeof(xmlDoc *));
	for (xmlDoc *page = first_page(client); page;) {
		const char *token = field(esxi_result(page), "token");
		inventory->page[inventory->pages++] = page;
		FOR_EACH_CHILD (object, esxi_result(page)) {
			inventory->object = xrealloc(inventory->object, (inventory->objects + 1) * sizeof(xmlNode *));
			inventory->object[inventory->objects++] = object;
		}
		if (!*token)
			return 0;
		if (inventory->pages == PAGES_MAX)
			return report_error(client->report, client->host, "its list of guests does not end");
		page = esxi_call(client, "ContinueRetrievePropertiesEx", COLLECTOR "<token>%s</token>", token);
	}
	return -1;
}

int esxi_inventory_read(struct esxi_inventory *inventory, struct esxi_client *client)
{
	*inventory = (struct esxi_inventory){0};
	if (esxi_login(client) < 0 || read_pages(inventory, client) < 0)
		return -1;
	inventory->guest = xcalloc(inventory->objects + 1, sizeof *inventory->guest);
	for (size_t i = 0; i < inventory->objects; i++)
		if (type_has(xml_child(inventory->object[i], "obj"), "VirtualMachine"))
			inventory->guest[inventory->guests++] = guest_of(inventory, inventory->object[i]);
	qsort(inventory->guest, inventory->guests, sizeof *inventory->guest, by_name);
	return 0;
}

void esxi_inventory_free(struct esxi_inventory *inventory)
{
	for (size_t i = 0; i < inventory->guests; i++)
		free(inventory->guest[i].name);
	for (size_t i = 0; i < inventory->pages; i++)
		xmlFreeDoc(inventory->page[i]);
	free(inventory->guest);
	free(inventory->object);
	free(inventory->page);
}

int esxi_require_off(struct esxi_client *client, const struct esxi_guest *guest)
{
	xmlDoc *answer = esxi_call(client, "RetrievePropertiesEx",
				   COLLECTOR "<specSet>%s<objectSet><obj type=\"VirtualMachine\">%s</obj></objectSet>"
					     "</specSet><options/>",
				   PROPERTIES("VirtualMachine", PATH("runtime.powerState")), guest->id);
	if (!answer)
		return -1;
	const bool off = strcmp(state_of(xml_child(esxi_result(answer), "objects")), "off") == 0;
	xmlFreeDoc(answer);
	return off ? 0 : report_error(client->report, guest->name, "is no longer off on ESXi; shut it down there");
}
