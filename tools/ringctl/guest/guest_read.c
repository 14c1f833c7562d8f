/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_read.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/num.h"
#include "plan/cib/ha_names.h"
#include "sys/os/xml.h"
#include "base/text.h"

/* --- libxml2, in short -------------------------------------------------------------------- */

static xmlDoc *parse(const char *xml, const char *root)
{
	xmlDoc *doc = xml_parse(xml);
	const xmlNode *top = doc ? xmlDocGetRootElement(doc) : NULL;
	if (top && xml_is(top, root))
		return doc;
	xmlFreeDoc(doc);
	return NULL;
}

static void content(char *to, size_t room, const xmlNode *element)
{
	xmlChar *value = element ? xmlNodeGetContent(element) : NULL;
	const char *s = value ? (const char *)value : "";
	s += strspn(s, " \t\n");
	text_fit(to, room, "%.*s", (int)strcspn(s, " \t\n"), s);
	xmlFree(value);
}

/* --- definitions -------------------------------------------------------------------------- */

static uint64_t number(const xmlNode *element)
{
	char text[24];
	uint64_t value;
	content(text, sizeof text, element);
	return num_parse(text, 0, UINT64_MAX / 1024, &value) ? value : 0;
}

/* libvirt writes KiB, but people use other units. */
static uint64_t memory_of(const xmlNode *element)
{
	static const struct {
		const char *word;
		uint64_t bytes;
	} units[] = {{"", 1 << 10},	{"KiB", 1 << 10}, {"k", 1 << 10}, {"MiB", 1 << 20},
		     {"M", 1 << 20},	{"GiB", 1 << 30}, {"G", 1 << 30}, {"TiB", 1ULL << 40},
		     {"T", 1ULL << 40}, {"b", 1},	  {"bytes", 1}};
	char unit[8];
	xml_attribute(unit, sizeof unit, element, "unit");
	for (size_t i = 0; i < sizeof units / sizeof *units; i++)
		if (strcmp(unit, units[i].word) == 0)
			return number(element) * units[i].bytes;
	return 0;
}

static unsigned logical_sector(const xmlNode *disk)
{
	char text[16];
	uint64_t size;
	xml_attribute(text, sizeof text, xml_child(disk, "blockio"), "logical_block_size");
	return xml_says(disk, "device", "cdrom") ? 0 : num_parse(text, 512, 1 << 21, &size) ? (unsigned)size : 512;
}

static void take_disk(struct guest_facts *facts, const xmlNode *disk)
{
	char type[sizeof facts->foreign];
	const xmlNode *source = xml_child(disk, "source");
	xml_attribute(type, sizeof type, disk, "type");
	xmlChar *path =
		source ? xmlGetProp(source, (const xmlChar *)(strcmp(type, "block") == 0 ? "dev" : "file")) : NULL;
	if (path) {
		facts->source = xrealloc(facts->source, (facts->sources + 1) * sizeof *facts->source);
		facts->written = xrealloc(facts->written, (facts->sources + 1) * sizeof *facts->written);
		facts->thin = xrealloc(facts->thin, (facts->sources + 1) * sizeof *facts->thin);
		facts->sector = xrealloc(facts->sector, (facts->sources + 1) * sizeof *facts->sector);
		facts->sector[facts->sources] = logical_sector(disk);
		facts->thin[facts->sources] = xml_says(xml_child(disk, "driver"), "discard", "unmap");
		facts->written[facts->sources] = !xml_child(disk, "readonly") && !xml_says(disk, "device", "cdrom");
		facts->source[facts->sources++] = xstrdup((const char *)path);
	} else if (source && !*facts->foreign) {
		memcpy(facts->foreign, type, sizeof type);
	}
	xmlFree(path);
}

static void take_interface(struct guest_facts *facts, const xmlNode *interface)
{
	char type[16], mac[24];
	xml_attribute(type, sizeof type, interface, "type");
	xml_attribute(mac, sizeof mac, xml_child(interface, "mac"), "address");
	facts->mac = xrealloc(facts->mac, (facts->macs + 1) * sizeof *facts->mac);
	if (guest_mac_parse(facts->mac[facts->macs], mac))
		facts->macs++;
	if (strcmp(type, "bridge") == 0 && !*facts->bridge)
		xml_attribute(facts->bridge, sizeof facts->bridge, xml_child(interface, "source"), "bridge");
}

/* Without a path libvirt keeps the state of an emulated TPM in a folder named after the domain's id. */
static void take_tpm(struct guest_facts *facts, const xmlNode *tpm)
{
	char uuid[ID_TEXT];
	const xmlNode *backend = xml_child(tpm, "backend"), *source = xml_child(backend, "source");
	xmlChar *path = source ? xmlGetProp(source, (const xmlChar *)"path") : NULL;
	content(uuid, sizeof uuid, xml_child(tpm->parent->parent, "uuid"));
	if (!xml_says(backend, "type", "emulator"))
		facts->hostdev = true;
	else if (!facts->tpm)
		facts->tpm = path ? xstrdup((const char *)path)
				  : xasprintf("/var/lib/libvirt/swtpm/%s/tpm%s", uuid,
					      xml_says(backend, "version", "1.2") ? "1.2" : "2");
	xmlFree(path);
}

static void take_devices(struct guest_facts *facts, const xmlNode *devices)
{
	for (const xmlNode *c = devices ? devices->children : NULL; c; c = c->next) {
		if (xml_is(c, "disk"))
			take_disk(facts, c);
		else if (xml_is(c, "interface"))
			take_interface(facts, c);
		else if (xml_is(c, "hostdev"))
			facts->hostdev = true;
		else if (xml_is(c, "graphics"))
			facts->screen = true;
		else if (xml_is(c, "tpm"))
			take_tpm(facts, c);
	}
}

/* True if the firmware's feature is set to this state: "yes" or "no". */
static bool feature_is(const xmlNode *os, const char *name, const char *state)
{
	const xmlNode *firmware = xml_child(os, "firmware");
	for (const xmlNode *c = firmware ? firmware->children : NULL; c; c = c->next)
		if (xml_says(c, "name", name))
			return xml_says(c, "enabled", state);
	return false;
}

/* The path is an attribute of <source>, or the element's own text. */
static void take_nvram(struct guest_facts *facts, const xmlNode *nvram)
{
	char type[sizeof facts->foreign];
	const xmlNode *source = xml_child(nvram, "source");
	xml_attribute(type, sizeof type, nvram, "type");
	if (*type && strcmp(type, "file") != 0 && !*facts->foreign)
		strcpy(facts->foreign, type);
	xmlChar *path = source ? xmlGetProp(source, (const xmlChar *)"file") : nvram ? xmlNodeGetContent(nvram) : NULL;
	if (path && *path == '/')
		facts->nvram = xstrdup((const char *)path);
	xmlFree(path);
}

/* libvirt describes a firmware by its features, or by its files. */
static void take_firmware(struct guest_facts *facts, const xmlNode *os)
{
	const xmlNode *loader = xml_child(os, "loader");
	take_nvram(facts, xml_child(os, "nvram"));
	if (!xml_says(os, "firmware", "efi") && !xml_says(loader, "type", "pflash") && !facts->nvram)
		facts->firmware = GUEST_BIOS;
	else if (!xml_says(loader, "secure", "yes") && !feature_is(os, "secure-boot", "yes"))
		facts->firmware = GUEST_UEFI;
	else /* without Microsoft's keys it starts anything */
		facts->firmware = feature_is(os, "enrolled-keys", "no") ? GUEST_UEFI : GUEST_SECURE;
}

static void take_cpu(struct guest_facts *facts, const xmlNode *cpu)
{
	content(facts->cpu, sizeof facts->cpu, xml_child(cpu, "model"));
	if (cpu && !*facts->cpu)
		xml_attribute(facts->cpu, sizeof facts->cpu, cpu, "mode");
}

/* A clock that the guest has set once is "variable", and counts from its basis. */
static bool has_local_time(const xmlNode *domain)
{
	const xmlNode *clock = xml_child(domain, "clock");
	return xml_says(clock, xml_says(clock, "offset", "variable") ? "basis" : "offset", "localtime");
}

bool guest_read_is_windows(const xmlNode *domain)
{
	const xmlNode *features = xml_child(domain, "features");
	return xml_child(features, "hyperv") || (has_local_time(domain) && !xml_child(features, "pvspinlock"));
}

static void take_power(struct guest_facts *facts, const xmlNode *pm)
{
	facts->suspends = !xml_says(xml_child(pm, "suspend-to-mem"), "enabled", "no") ||
			  !xml_says(xml_child(pm, "suspend-to-disk"), "enabled", "no");
}

int guest_read(struct guest_facts *facts, const char *xml)
{
	*facts = (struct guest_facts){0};
	xmlDoc *doc = parse(xml, "domain");
	if (!doc)
		return -1;
	const xmlNode *domain = xmlDocGetRootElement(doc), *os = xml_child(domain, "os");
	facts->kvm = xml_says(domain, "type", "kvm");
	content(facts->name, sizeof facts->name, xml_child(domain, "name"));
	content(facts->uuid, sizeof facts->uuid, xml_child(domain, "uuid"));
	xmlChar *note = xmlNodeGetContent(xml_child(domain, "description"));
	facts->note = note && *note ? xstrdup((const char *)note) : NULL;
	xmlFree(note);
	facts->generation = xml_child(domain, "genid");
	facts->memory = memory_of(xml_child(domain, "memory"));
	facts->cpus = (unsigned)number(xml_child(domain, "vcpu"));
	xml_attribute(facts->machine, sizeof facts->machine, xml_child(os, "type"), "machine");
	take_firmware(facts, os);
	take_cpu(facts, xml_child(domain, "cpu"));
	facts->local_time = has_local_time(domain);
	facts->windows = guest_read_is_windows(domain);
	take_power(facts, xml_child(domain, "pm"));
	take_devices(facts, xml_child(domain, "devices"));
	xmlFreeDoc(doc);
	return *facts->name ? 0 : -1;
}

void guest_facts_free(struct guest_facts *facts)
{
	strings_free(facts->source, facts->sources);
	free(facts->written);
	free(facts->thin);
	free(facts->sector);
	free(facts->mac);
	free(facts->note);
	free(facts->nvram);
	free(facts->tpm);
	*facts = (struct guest_facts){0};
}

/* --- hosts -------------------------------------------------------------------------------- */

bool guest_read_machine(char machine[32], const char *xml)
{
	xmlDoc *doc = parse(xml, "domainCapabilities");
	machine[0] = '\0';
	if (doc)
		content(machine, 32, xml_child(xmlDocGetRootElement(doc), "machine"));
	xmlFreeDoc(doc);
	/* it is copied into a definition */
	return *machine && !machine[strspn(machine, "abcdefghijklmnopqrstuvwxyz0123456789.-_")];
}

bool guest_read_uefi(const char *xml)
{
	xmlDoc *doc = parse(xml, "domainCapabilities");
	const xmlNode *firmware = doc ? xml_child(xml_child(xmlDocGetRootElement(doc), "os"), "enum") : NULL;
	bool has = false;
	for (const xmlNode *c = firmware ? firmware->children : NULL; c; c = c->next) {
		char value[8];
		content(value, sizeof value, c);
		has |= xml_is(c, "value") && strcmp(value, "efi") == 0;
	}
	xmlFreeDoc(doc);
	return has;
}

/* --- Pacemaker ---------------------------------------------------------------------------- */

static void take_meta(struct guest_resource *guest, const xmlNode *nvpair)
{
	char value[96], priority[8];
	xml_attribute(value, sizeof value, nvpair, "value");
	guest->stopped |= xml_says(nvpair, "name", "target-role") && strcmp(value, "Stopped") == 0;
	if (xml_says(nvpair, "name", HA_META_RESUME))
		text_fit(guest->resume, sizeof guest->resume, "%s", value);
	if (xml_says(nvpair, "name", HA_META_NEEDS) && sscanf(value, "%*s %7s %32s", priority, guest->after) >= 1)
		priority_parse(&guest->priority, priority);
}

static bool take_resource(struct guest_resource *guest, const xmlNode *primitive)
{
	if (!xml_says(primitive, "type", "guest") || !xml_says(primitive, "provider", "ringlet"))
		return false;
	*guest = (struct guest_resource){0};
	const xmlNode *parameters = xml_child(primitive, "instance_attributes");
	for (const xmlNode *c = xml_child(parameters, "nvpair"); c; c = xml_next(c))
		if (xml_says(c, "name", "name"))
			xml_attribute(guest->name, sizeof guest->name, c, "value");
		else if (xml_says(c, "name", "volume"))
			xml_attribute(guest->volume, sizeof guest->volume, c, "value");
	for (const xmlNode *meta = xml_child(primitive, "meta_attributes"); meta; meta = xml_next(meta))
		for (const xmlNode *c = xml_child(meta, "nvpair"); c; c = xml_next(c))
			take_meta(guest, c);
	return *guest->name && *guest->volume;
}

int guest_read_resources(struct guest_resource **list, const char *xml)
{
	int count = 0;
	*list = NULL;
	xmlDoc *doc = xml_parse(xml);
	const xmlNode *top = doc ? xmlDocGetRootElement(doc) : NULL;
	if (top && xml_is(top, "cib"))
		top = xml_child(top, "configuration");
	if (top && xml_is(top, "configuration"))
		top = xml_child(top, "resources");
	if (!top || !xml_is(top, "resources")) {
		xmlFreeDoc(doc);
		return -1;
	}
	for (const xmlNode *c = xml_child(top, "primitive"); c; c = xml_next(c)) {
		struct guest_resource guest;
		if (!take_resource(&guest, c))
			continue;
		*list = xrealloc(*list, (size_t)(count + 1) * sizeof **list);
		(*list)[count++] = guest;
	}
	xmlFreeDoc(doc);
	return count;
}
