/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The .vmx of ESXi, Workstation and Fusion. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "origin.h"

static bool is_true(const char *value)
{
	return strcasecmp(value, "true") == 0 || strcasecmp(value, "yes") == 0 || strcmp(value, "1") == 0;
}

/* "|7C" stands for the byte 0x7c. Free it. */
static char *unescaped(const char *value)
{
	struct text text = TEXT_NULL;
	for (unsigned byte; *value; value++)
		if (*value == '|' && isxdigit((unsigned char)value[1]) && isxdigit((unsigned char)value[2]) &&
		    sscanf(value + 1, "%2x", &byte) == 1 && byte >= ' ')
			text_add(&text, "%c", (int)byte), value += 2;
		else
			text_add_bytes(&text, value, 1);
	return text_take(&text);
}

/* place: "scsi0:1" */
static void take_drive(struct origin *origin, const struct pairs *vmx, const char *place, const char *bus,
		       unsigned rank)
{
	const char *type = pairs_get(vmx, "%s.devicetype", place);
	char *file = unescaped(pairs_get(vmx, "%s.filename", place));
	if (strcasestr(type, "cdrom") || strcasestr(type, "atapi") || strcasestr(file, ".iso"))
		origin_drop_cd(origin, place, file);
	else if (strcasestr(type, "passthru") || !*file)
		origin_drop(origin, "a device of the host", place);
	else
		origin_add_disk(origin, file, bus,
				strncasecmp(pairs_get(vmx, "bios.hddorder"), place, strlen(place)) ? rank : 0);
	free(file);
}

static void take_drives(struct origin *origin, const struct pairs *vmx)
{
	static const char *const buses[][2] = {
		{"scsi", "VMware's SCSI"}, {"nvme", "NVMe"}, {"sata", "sata"}, {"ide", "IDE"}};
	for (unsigned rank = 0; rank < 4 * 4 * 64; rank++) {
		const char *const *bus = buses[rank / 256];
		char place[16];
		snprintf(place, sizeof place, "%s%u:%u", bus[0], rank / 64 % 4, rank % 64);
		if (is_true(pairs_get(vmx, "%s.present", place)))
			take_drive(origin, vmx, place, bus[1], rank + 1);
	}
}

/* ESXi names a port group, or has its id on a distributed switch; Workstation has a type of connection. */
static void take_card(struct origin *origin, const struct pairs *vmx, unsigned k)
{
	const char *type = pairs_get(vmx, "ethernet%u.connectiontype", k),
		   *model = pairs_get(vmx, "ethernet%u.virtualdev", k);
	const char *names[] = {pairs_get(vmx, "ethernet%u.dvs.portgroupid", k),
			       pairs_get(vmx, "ethernet%u.networkname", k),
			       strcasecmp(type, "pvn") == 0 ? pairs_get(vmx, "ethernet%u.pvnid", k) : "",
			       strcasecmp(type, "custom") == 0 ? pairs_get(vmx, "ethernet%u.vnet", k) : "",
			       type,
			       "bridged"};
	const char *own = pairs_get(vmx, "ethernet%u.address", k),
		   *made = pairs_get(vmx, "ethernet%u.generatedaddress", k);
	bool fixed = strcasecmp(pairs_get(vmx, "ethernet%u.addresstype", k), "static") == 0;
	const char *const *network = names, *connected = pairs_get(vmx, "ethernet%u.startconnected", k);
	while (!**network)
		network++;
	origin_add_card(origin, fixed || !*made ? own : made, *model ? model : "vlance", *network,
			*connected && !is_true(connected));
}

static void drop_others(struct origin *origin, const struct pairs *vmx)
{
	static const char *const devices[][2] = {
		{"pcipassthru", "a PCI device of the host"},
		{"sharedfolder", "a shared folder"},
		{"sound", "the sound card"},
		{"parallel", "the parallel port"},
		{"serial", "what a serial port was connected to"},
		{"floppy", "the floppy drive"},
	};
	for (const struct pair *p = vmx->pair; p < vmx->pair + vmx->count; p++) {
		for (size_t i = 0; i < sizeof devices / sizeof *devices; i++)
			if (starts_with(p->key, devices[i][0]) && ends_with(p->key, ".present") && is_true(p->value))
				origin_drop(origin, devices[i][1], "");
		if (starts_with(p->key, "usb") && strstr(p->key, ".autoconnect.device") && *p->value)
			origin_drop(origin, "a USB device of the host", p->value);
	}
	if (*pairs_get(vmx, "checkpoint.vmstate"))
		report_warning(origin->report, origin->where,
			       "the machine is suspended, and its memory stays behind; it starts as after a power cut");
}

void origin_from_vmx(struct origin *origin, const char *text)
{
	struct pairs vmx = pairs_read(text, '=');
	origin->memory = origin_number(origin, "memSize", pairs_get(&vmx, "memsize"), 1 << 20);
	origin->cpus = (unsigned)(origin_number(origin, "numvcpus", pairs_get(&vmx, "numvcpus"), 1ULL << 32) >> 32);
	origin_set_firmware(origin, pairs_get(&vmx, "firmware"), is_true(pairs_get(&vmx, "uefi.secureboot.enabled")));
	origin->tpm = is_true(pairs_get(&vmx, "vtpm.present"));
	origin->windows = strncasecmp(pairs_get(&vmx, "guestos"), "win", 3) == 0 ||
			  strncasecmp(pairs_get(&vmx, "guestos"), "longhorn", 8) == 0;
	origin_set_vmware_uuid(origin, pairs_get(&vmx, "uuid.bios"), pairs_get(&vmx, "virtualhw.version"));
	take_drives(origin, &vmx);
	for (unsigned k = 0; k < 20; k++)
		if (is_true(pairs_get(&vmx, "ethernet%u.present", k)))
			take_card(origin, &vmx, k);
	drop_others(origin, &vmx);
	pairs_free(&vmx);
}
