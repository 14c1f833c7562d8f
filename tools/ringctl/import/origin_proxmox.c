/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The settings of a virtual machine of Proxmox VE, /etc/pve/qemu-server/ID.conf. Its snapshots follow in sections. */
#include <fnmatch.h>
#include <nettle/base64.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/text.h"
#include "origin.h"

#define VALUE 256

/* Bookkeeping, and what every guest has. A property of a drive or card is "KEY.PROPERTY" here. */
static const char *const known[] = {
	"@(name|meta|digest|parent|lock|vmgenid|rng0|tablet|bootdisk)",
	"boot=!(?(order=|legacy=)n*)", /* a start from the network is lost */
	"agent.@(enabled=*|type=virtio|freeze-fs*=1)",
	"@(kvm|acpi|onboot)=1",
	"@(numa|balloon|protection)=0",
	"machine=*q35*",
	"vga=std",
	"serial0=socket",
	"net*.@(model|macaddr|bridge|tag|link_down|firewall|virtio|e1000*|vmxnet3|rtl8139)",
	"*.@(file|volume|size|format|media|serial|wwn|ro|snapshot|shared|replicate|iothread|aio)",
	"*.@(backup=1|cache=none|discard=ignore|ssd=0)",
	NULL};

/* One of the properties in "local:vm-1-disk-0,size=4G". bare: it may also stand without its name. "": not there. */
static char *property(char value[VALUE], const char *list, const char *name, bool bare)
{
	size_t n = strlen(name);
	*value = '\0';
	for (size_t length; *list; list += length + (list[length] == ',')) {
		list += strspn(list, " \t");
		length = strcspn(list, ",");
		if (strncmp(list, name, n) == 0 && list[n] == '=')
			text_fit(value, VALUE, "%.*s", (int)(length - n - 1), list + n + 1);
		else if (bare && !memchr(list, '=', length))
			text_fit(value, VALUE, "%.*s", (int)length, list);
	}
	value[trimmed_length(value, strlen(value))] = '\0';
	return value;
}

static bool is_no(const char *value)
{
	return strcmp(value, "0") == 0 || strcasecmp(value, "no") == 0 || strcasecmp(value, "off") == 0 ||
	       strcasecmp(value, "false") == 0;
}

static bool is_yes(const char *value)
{
	return *value && !is_no(value);
}

static void leave_properties(struct origin *origin, const char *key, const char *list)
{
	char *copy = xstrdup(list), *rest = copy, name[VALUE];
	for (char *value; (value = strsep(&rest, ","));) {
		const char *own = strsep(&value, "=");
		text_fit(name, sizeof name, "%s.%s", key, own + strspn(own, " \t"));
		if (value)
			origin_leave(origin, known, name, value);
	}
	free(copy);
}

/* Its place in "order=scsi0;ide2;net0", or 0 for the boot disk of older releases; else later. */
static unsigned boot_rank(const struct pairs *conf, const char *key, unsigned later)
{
	char order[VALUE], *rest = property(order, pairs_get(conf, "boot"), "order", false);
	unsigned rank = 1;
	for (const char *word; (word = strsep(&rest, ";")); rank++)
		if (strcmp(word, key) == 0)
			return rank;
	return !*order && strcmp(pairs_get(conf, "bootdisk"), key) == 0 ? 0 : VALUE + later;
}

static void take_drive(struct origin *origin, const struct pairs *conf, const char *key, const char *bus,
		       unsigned later)
{
	const char *list = pairs_get(conf, "%s", key);
	char file[VALUE], value[VALUE], wwn[VALUE];
	if (!*property(file, list, "file", true) && !*property(file, list, "volume", false))
		return;
	if (fnmatch("*[:/]?(vm-+([0-9])-)cloudinit?(.raw|.qcow2|.vmdk)", file, FNM_EXTMATCH) == 0) {
		origin_drop(origin, "the drive for cloud-init", key);
		return;
	}
	if (strcmp(property(value, list, "media", false), "cdrom") == 0) {
		origin_drop_cd(origin, key, file);
		return;
	}
	const char *name = strrchr(file, '/') ?: strrchr(file, ':');
	struct origin_disk *disk = origin_add_disk(origin, name ? name + 1 : file, bus, boot_rank(conf, key, later));
	if (!disk)
		return;
	text_fit(disk->key, sizeof disk->key, "%s", key);
	text_fit(disk->source, sizeof disk->source, "%s", file);
	disk->read_only = is_yes(property(value, list, "ro", false));
	origin_drop_disk_modes(origin, key, false, is_yes(property(value, list, "snapshot", false)));
	leave_properties(origin, key, list);
	disk->no_backup = is_no(property(value, list, "backup", false));
	origin_set_disk_ids(origin, disk, origin_unescape(property(value, list, "serial", false), '%', false),
			    property(wwn, list, "wwn", false));
}

static void take_drives(struct origin *origin, const struct pairs *conf)
{
	const char *controller = pairs_get(conf, "scsihw");
	const char *scsi = starts_with(controller, "virtio-scsi") ? "scsi" : *controller ? controller : "lsi";
	const char *const buses[][2] = {{"ide", "IDE"}, {"scsi", scsi}, {"virtio", "virtio"}, {"sata", "sata"}};
	for (unsigned rank = 0; rank < 4 * 32; rank++) {
		char key[16];
		text_fit(key, sizeof key, "%s%u", buses[rank / 32][0], rank % 32);
		take_drive(origin, conf, key, buses[rank / 32][1], rank);
	}
}

/* "virtio=BC:24:11:00:00:01,bridge=vmbr0,tag=20", or with model= and macaddr=. */
static void take_card(struct origin *origin, const char *key, const char *list)
{
	char model[VALUE], mac[VALUE], bridge[VALUE], tag[VALUE], down[VALUE];
	if (!*property(model, list, "model", true))
		text_fit(model, sizeof model, "%.*s", (int)strcspn(list, "=,"), list);
	if (!*property(mac, list, "macaddr", false))
		property(mac, list, model, false);
	origin_tag_next_card(origin, property(tag, list, "tag", false));
	leave_properties(origin, key, list);
	char *network = xasprintf("%s%s%s", property(bridge, list, "bridge", false), *tag ? ", VLAN " : "", tag);
	origin_add_card(origin, mac, model, network, is_yes(property(down, list, "link_down", false)));
	if (is_yes(property(down, list, "firewall", false)))
		origin_drop(origin, "the firewall of Proxmox VE", network);
	free(network);
}

static void drop_others(struct origin *origin, const struct pairs *conf)
{
	static const char *const devices[][2] = {
		{"hostpci", "a PCI device of the host"},
		{"usb", ORIGIN_USB},
		{"unused", "an unused disk"},
		{"virtiofs", "a shared folder"},
		{"audio", "the sound card"},
		{"parallel", "the parallel port"},
		{"args", "a line of options for QEMU"},
		{"hookscript", "the hook script"},
		{"cpulimit", "the CPU limit"},
		{"startup", "the order of starting"},
		{"watchdog", "the watchdog"},
	};
	for (struct pair *p = conf->pair; p < conf->pair + conf->count; p++)
		for (size_t i = 0; i < sizeof devices / sizeof *devices; i++)
			if (starts_with(p->key, devices[i][0]))
				origin_drop(origin, devices[i][1], p->key), p->read = true;
}

static void drop_sections(struct origin *origin, const char *text)
{
	char name[VALUE];
	while ((text = strstr(text, "\n["))) {
		text += 2;
		text_fit(name, sizeof name, "%.*s", (int)strcspn(text, "]\n"), text);
		if (!starts_with(name, "special:"))
			origin_drop(origin, "a snapshot or pending change", name);
	}
}

static void take_smbios(struct origin *origin, const char *list)
{
	char value[VALUE];
	const bool encoded = *property(value, list, "base64", false) == '1';
	origin_set_uuid(origin, property(value, list, "uuid", false));
	for (int i = 0; i < GUEST_SMBIOS_FIELDS; i++) {
		struct base64_decode_ctx decoder;
		char plain[VALUE] = "";
		size_t length = sizeof plain - 1;
		property(value, list, guest_smbios_names[i], false);
		base64_decode_init(&decoder);
		if (encoded && !base64_decode_update(&decoder, &length, (uint8_t *)plain, strlen(value), value))
			origin_drop(origin, "a value of SMBIOS that is not base64", guest_smbios_names[i]);
		else
			origin_set_smbios(origin, guest_smbios_names[i], encoded ? plain : value);
	}
}

/* The notes are its comments. A backup adds some of its own. */
static void take_note(struct origin *origin, const char *text)
{
	struct text note = TEXT_NULL;
	for (size_t length; *text && *text != '['; text += length + (text[length] == '\n')) {
		length = strcspn(text, "\n");
		if (*text == '#' && !starts_with(text, "#qmdump#") && !starts_with(text, "#vzdump#"))
			text_add(&note, "%s%.*s", note.length ? "\n" : "", (int)length - 1, text + 1);
	}
	origin_set_note(origin, note.s ? origin_unescape(note.s, '%', true) : "");
	text_free(&note);
}

static unsigned count_of(struct origin *origin, const struct pairs *conf, const char *key)
{
	return (unsigned)(origin_number(origin, key, pairs_get(conf, "%s", key), 1ULL << 44) >> 44);
}

void origin_from_proxmox(struct origin *origin, const char *text)
{
	struct pairs conf = pairs_read(text, ':');
	char value[VALUE];
	property(value, pairs_get(&conf, "memory"), "current", true);
	origin->memory = origin_number(origin, "memory", *value ? value : "512", 1 << 20);
	origin->cpus = count_of(origin, &conf, "vcpus");
	if (!origin->cpus) {
		const unsigned cores = count_of(origin, &conf, "cores"), sockets = count_of(origin, &conf, "sockets");
		origin->cpus = (cores ? cores : 1) * (sockets ? sockets : 1);
	}
	property(value, pairs_get(&conf, "efidisk0"), "pre-enrolled-keys", false);
	origin_set_firmware(origin, pairs_get(&conf, "bios"), *value == '1');
	origin->tpm = *pairs_get(&conf, "tpmstate0");
	origin->windows = *pairs_get(&conf, "ostype") == 'w';
	origin_set_windows_age(origin, pairs_get(&conf, "ostype"));
	origin_require_x86(origin, pairs_get(&conf, "arch"));
	if (*pairs_get(&conf, "localtime"))
		origin->clock = is_no(pairs_get(&conf, "localtime")) ? GUEST_CLOCK_UTC : GUEST_CLOCK_LOCAL;
	take_smbios(origin, pairs_get(&conf, "smbios1"));
	take_note(origin, text);
	take_drives(origin, &conf);
	for (unsigned k = 0; k < 32; k++) {
		snprintf(value, sizeof value, "net%u", k);
		if (*pairs_get(&conf, "%s", value))
			take_card(origin, value, pairs_get(&conf, "%s", value));
	}
	leave_properties(origin, "agent", pairs_get(&conf, "agent"));
	drop_others(origin, &conf);
	origin_leave(origin, known, "boot", pairs_get(&conf, "boot"));
	drop_sections(origin, text);
	origin_leave_pairs(origin, known, &conf);
	pairs_free(&conf);
}
