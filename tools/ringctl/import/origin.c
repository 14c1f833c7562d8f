/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "origin.h"

#include <ctype.h>
#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/excerpt.h"
#include "base/num.h"
#include "base/text.h"
#include "sys/os/xml.h"

struct origin_disk *origin_add_disk(struct origin *origin, const char *file, const char *bus, unsigned rank)
{
	if (origin->disks == GUEST_DISKS_MAX) {
		if (!origin->report->errors)
			origin_refuse(origin, "has more than the %d disks that a guest can have", GUEST_DISKS_MAX);
		return NULL;
	}
	struct origin_disk *disk = &origin->disk[origin->disks++];
	for (; disk > origin->disk && disk[-1].rank > rank; disk--)
		*disk = disk[-1];
	*disk = (struct origin_disk){.rank = rank, .bus = BUS_SATA}; /* every system has a driver for it */
	text_fit(disk->file, sizeof disk->file, "%s", file);
	if (!guest_bus_parse(&disk->bus, bus))
		text_fit(disk->was, sizeof disk->was, "%s", bus);
	return disk;
}

void origin_add_card(struct origin *origin, const char *mac, const char *model, const char *network, bool unplugged)
{
	if (origin->cards == GUEST_NICS_MAX) {
		report_warning(origin->report, origin->where,
			       "a guest has at most %d network cards; the one on '%s' is left out", GUEST_NICS_MAX,
			       excerpt(network).s);
		return;
	}
	struct origin_card *card = &origin->card[origin->cards++];
	card->model = MODEL_E1000;
	card->unplugged = unplugged;
	if (*mac && !guest_mac_parse(card->mac, mac))
		report_warning(origin->report, origin->where, "'%s' is no MAC address, so card %u gets a new one",
			       excerpt(mac).s, origin->cards);
	if (!guest_model_parse(&card->model, model))
		text_fit(card->was, sizeof card->was, "%s", model);
	text_fit(card->network, sizeof card->network, "%s", network);
}

void origin_tag_next_card(struct origin *origin, const char *tag)
{
	uint64_t number;
	if (origin->cards < GUEST_NICS_MAX && num_parse(tag, 1, 4094, &number))
		origin->card[origin->cards].vlan = (unsigned)number;
}

void origin_drop_disk_modes(struct origin *origin, const char *name, bool shared, bool transient)
{
	if (shared)
		report_warning(origin->report, origin->where,
			       "%s was shared with other machines; the guest gets its own copy", name);
	if (transient)
		report_warning(origin->report, origin->where,
			       "%s forgot its changes at each power-off, and now keeps them", name);
}

void origin_require_x86(struct origin *origin, const char *architecture)
{
	if (*architecture && fnmatch("@(x86|x86_64|amd64|i[3-6]86)", architecture, FNM_EXTMATCH | FNM_CASEFOLD) != 0)
		origin_refuse(origin, ORIGIN_X86_ONLY, architecture);
}

void origin_require_x86_system(struct origin *origin, const char *system)
{
	if (strncasecmp(system, "arm", 3) == 0 || strcasestr(system, "_arm") || strcasestr(system, "-arm"))
		origin_require_x86(origin, "ARM");
}

/* Blanks, dashes and braces may stand anywhere. */
void origin_set_uuid(struct origin *origin, const char *digits)
{
	char uuid[ID_TEXT] = "";
	size_t n = 0;
	for (const char *c = digits; *c && n < ID_TEXT; c++) {
		if (strchr(" -{}", *c))
			continue;
		if (n == 8 || n == 13 || n == 18 || n == 23)
			uuid[n++] = '-';
		uuid[n++] = (char)tolower((unsigned char)*c);
	}
	if (n == ID_TEXT - 1 && id_valid(uuid) && !uuid_is_placeholder(uuid))
		memcpy(origin->uuid, uuid, ID_TEXT);
	else if (*digits)
		report_add(origin->report, SEVERITY_NOTE, origin->where,
			   "its UUID '%s' is not usable, so the guest gets a new one", excerpt(digits).s);
}

/* "VMware-56 4d 11 22 33 44 55 66-77 88 99 aa bb cc dd ee" */
static void set_vmware_serial(struct origin *origin, const char *uuid)
{
	struct text serial = TEXT_NULL;
	for (int i = 0; *uuid; i++, uuid += 2 + (uuid[2] == '-'))
		text_add(&serial, "%s%.2s", i == 0 ? "VMware-" : i == 8 ? "-" : " ", uuid);
	origin_set_smbios(origin, "serial", serial.s ? serial.s : "");
	text_free(&serial);
}

/* VMware writes the bytes of SMBIOS. Windows reads them reversed (hardware_id.h), and from hardware 13 on all do. */
void origin_set_vmware_uuid(struct origin *origin, const char *digits, const char *hardware)
{
	char uuid[ID_TEXT];
	origin_set_uuid(origin, digits);
	memcpy(uuid, origin->uuid, ID_TEXT);
	set_vmware_serial(origin, uuid);
	if (*uuid && (origin->windows || strtol(hardware + strcspn(hardware, "0123456789"), NULL, 10) >= 13))
		uuid_swapped(origin->uuid, uuid);
}

void origin_set_firmware(struct origin *origin, const char *word, bool secure)
{
	if (*word && !guest_firmware_parse(&origin->firmware, word))
		origin_refuse(origin, "has the unknown firmware '%s'; write bios or uefi in its place",
			      excerpt(word).s);
	if (origin->firmware && secure)
		origin->firmware = GUEST_SECURE;
}

uint64_t origin_number(struct origin *origin, const char *name, const char *value, uint64_t unit)
{
	uint64_t number = 0;
	if (*value && !num_parse(value, 0, unit > 1 ? (UINT64_MAX >> 8) / unit : UINT64_MAX >> 8, &number))
		origin_refuse(origin, "%s is '%s', which is not a whole number, or too large", name, excerpt(value).s);
	return number * unit;
}

void origin_drop(struct origin *origin, const char *what, const char *name)
{
	report_add(origin->report, SEVERITY_NOTE, origin->where, "%s%s%s%s stays behind%s", what, *name ? " (" : "",
		   excerpt(name).s, *name ? ")" : "",
		   strcmp(what, ORIGIN_USB) == 0 ? "; put a dongle on a USB device server (docs/import.md)" : "");
}

bool origin_is_iso(const char *file)
{
	const char *dot = strrchr(file, '.');
	return dot && strcasecmp(dot, ".iso") == 0;
}

void origin_drop_cd(struct origin *origin, const char *drive, const char *medium)
{
	if (origin_is_iso(medium))
		report_add(origin->report, SEVERITY_NOTE, origin->where,
			   "the CD %s stays behind; if the guest needs it, add --iso FILE", medium);
	else if (*medium && strcmp(medium, "none") != 0 && strcmp(medium, "emptyBackingString") != 0)
		origin_drop(origin, "what the CD drive was connected to", drive);
}

/* ---- lines ---- */

static char *trim(char *s)
{
	s += strspn(s, " \t");
	s[trimmed_length(s, strlen(s))] = '\0';
	return s;
}

struct pairs pairs_read(const char *text, char sign)
{
	struct pairs pairs = {.text = xstrdup(text)};
	size_t room = 0;
	unsigned number = 0;
	for (char *rest = pairs.text, *line; (line = strsep(&rest, "\n")) && *(line = trim(line)) != '[';) {
		char *value = strchr(line, sign);
		number++;
		if (!*line || *line == '#')
			continue;
		if (!value && !pairs.stray_line)
			pairs.stray_line = number;
		pairs.too_many = pairs.count == PAIRS_MAX;
		if (!value || pairs.too_many)
			continue;
		*value++ = '\0';
		value = trim(value);
		if (*value == '"')
			value++, value[strcspn(value, "\"")] = '\0';
		else if (strstr(value, " #"))
			value[trimmed_length(value, (size_t)(strstr(value, " #") - value))] = '\0';
		for (char *c = line; *c; c++)
			*c = (char)tolower((unsigned char)*c);
		if (pairs.count == room)
			pairs.pair = xrealloc(pairs.pair, (room = 2 * room + 64) * sizeof *pairs.pair);
		pairs.pair[pairs.count++] = (struct pair){.key = trim(line), .value = value};
	}
	return pairs;
}

const char *pairs_get(const struct pairs *pairs, const char *format, ...)
{
	char key[64];
	va_list args;
	va_start(args, format);
	text_vfit(key, sizeof key, format, args);
	va_end(args);
	const char *value = "";
	for (struct pair *p = pairs->pair; p < pairs->pair + pairs->count; p++)
		if (strcmp(p->key, key) == 0)
			p->read = true, value = p->value;
	return value;
}

void pairs_skip(const struct pairs *pairs, const char *key, size_t length)
{
	for (struct pair *p = pairs->pair; p < pairs->pair + pairs->count; p++)
		p->read |= strncmp(p->key, key, length) == 0;
}

void pairs_free(struct pairs *pairs)
{
	free(pairs->text);
	free(pairs->pair);
}

/* ---- the whole ---- */

const char *origin_without_declaration(const char *text)
{
	text += strspn(text, " \t\n");
	return starts_with(text, "<?xml") && strstr(text, "?>") ? strstr(text, "?>") + 2 : text;
}

#define ATTRIBUTES_MAX 1000

/* libxml2 compares each attribute of an element with all others, and cannot be interrupted. A value has no '<'. */
static bool has_wide_element(const char *text)
{
	unsigned attributes = 0;
	while (attributes <= ATTRIBUTES_MAX && (text = strchr(text, '<'))) {
		if (*++text == '!') /* a comment, or text */
			continue;
		for (attributes = 0; *(text += strcspn(text, "<>'\"")) == '"' || *text == '\''; attributes++) {
			const char quote = *text++;
			text += strcspn(text, quote == '"' ? "<\"" : "<'");
			text += *text == quote;
		}
	}
	return attributes > ATTRIBUTES_MAX;
}

/* Entities can only be declared in a DOCTYPE. */
static void read_xml(struct origin *origin, enum kind kind, const char *text)
{
	if (strstr(text, "<!DOCTYPE")) {
		origin_refuse(origin, "has a DOCTYPE, which could read other files; no hypervisor writes one");
		return;
	}
	if (has_wide_element(text)) {
		origin_refuse(origin, "has an element with more than %d attributes; no hypervisor writes one",
			      ATTRIBUTES_MAX);
		return;
	}
	xmlDoc *doc = xml_parse(origin_without_declaration(text));
	const xmlNode *top = doc && !doc->intSubset ? xmlDocGetRootElement(doc) : NULL;
	if (top && kind == KIND_OVF && xml_is(top, "Envelope"))
		origin_from_ovf(origin, top);
	else if (top && kind == KIND_LIBVIRT && xml_is(top, "domain"))
		origin_from_libvirt(origin, top);
	else
		origin_refuse(origin, "is not %s: its XML is cut off or damaged",
			      kind == KIND_OVF ? "an OVF description" : "a libvirt domain definition");
	xmlFreeDoc(doc);
}

int origin_read(struct origin *origin, enum kind kind, const char *text, const char *where, struct report *report)
{
	size_t before = report->errors;
	*origin = (struct origin){.where = where, .report = report};
	if (kind == KIND_VMX)
		origin_from_vmx(origin, text);
	else if (kind == KIND_PROXMOX)
		origin_from_proxmox(origin, text);
	else
		read_xml(origin, kind, text);
	if (report->errors == before)
		origin_report_unread(origin);
	argv_free(&origin->unread);
	return report->errors == before ? 0 : -1;
}
