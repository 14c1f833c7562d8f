/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/guest/guest.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/conf.h"
#include "base/left_out.h"
#include "base/num.h"
#include "base/text.h"

/* Kernels of today need at least this much memory to start. */
#define MEMORY_MIN (32ULL << 20)
#define MEMORY_MAX (4ULL << 40)
#define CPUS_MAX 255
#define DISK_MIN (1ULL << 20)

void guest_free(struct guest *guest)
{
	free(guest->cdrom);
	free(guest->drivers);
	free(guest->append);
	free(guest->note);
	free(guest->platform.cpu);
	*guest = (struct guest){0};
}

/* It is stored in XML, which has no U+FFFE and U+FFFF, and printed on terminals. */
const char *guest_note_wrong(const char *note)
{
	const char *end = note + strlen(note);
	if (end - note > 8192)
		return "has more than 8192 bytes";
	for (size_t length; note < end; note += length) {
		const unsigned char *c = (const unsigned char *)note;
		length = utf8_length(note, (size_t)(end - note));
		if (!length || (c[0] == 0xef && c[1] == 0xbf && c[2] >= 0xbe))
			return "is not text in UTF-8";
		if ((*c < ' ' && !strchr("\t\r\n", *c)) || *c == 0x7f || (c[0] == 0xc2 && c[1] < 0xa0))
			return "has control characters other than tabs and line ends";
	}
	return NULL;
}

/* The name is used for a folder, a libvirt domain, an XML id and a node attribute, so it must suit all of these. */
const char *guest_name_wrong(const char *name)
{
	if (strlen(name) >= GUEST_NAME_TEXT || !*name)
		return "a guest's name has 1 to 32 characters";
	if (!isalnum((unsigned char)name[0]))
		return "a guest's name begins with a letter or digit";
	if (name[strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_")])
		return "a guest's name consists of letters, digits, '.', '-' and '_'";
	return NULL;
}

/* Existing guests are not checked for this: a guest whose name is refused would be stopped and forgotten. */
const char *guest_new_name_wrong(const char *name)
{
	if (*name && !name[strspn(name, "0123456789")])
		return "a guest's name cannot be a number, because libvirt would take it for the id of a running "
		       "guest; use a name such as vm101";
	if (strcmp(name, "driver") == 0) /* /run/libvirt/qemu/driver.pid */
		return "libvirt keeps this name for a file of its own; choose another";
	return guest_name_wrong(name);
}

static const char *const cache_names[GUEST_CACHES + 1] = {"none", "writeback", "directsync", "unsafe"};

bool guest_cache_parse(enum guest_cache *cache, const char *word)
{
	int i = word_index(cache_names, word);

	*cache = i < 0 ? *cache : (enum guest_cache)i;
	return i >= 0;
}

const char *guest_cache_name(enum guest_cache cache)
{
	return cache_names[cache];
}

/* The first name of each is its own, and the last is NULL. */
#define NAMES 4
static const char *const firmware_names[GUEST_FIRMWARES][NAMES] = {
	{"bios", "seabios", "legacy"}, {"uefi", "efi", "ovmf"}, {"secure", "secure-boot", "secureboot"}};
static const char *const bus_names[GUEST_BUSES][NAMES] = {
	{"virtio", "virtio-blk"}, {"sata", "ahci"}, {"scsi", "virtio-scsi"}};
static const char *const model_names[GUEST_MODELS][NAMES] = {
	{"virtio", "virtio-net", "virtio-net-pci"}, {"e1000e"}, {"e1000"}, {"vmxnet3"}, {"rtl8139"}};

/* -1: none of them. */
static int find_name(const char *const names[][NAMES], int count, const char *word)
{
	for (int i = 0; i < count; i++)
		if (word_index_nocase(names[i], word) >= 0)
			return i;
	return -1;
}

bool guest_firmware_parse(enum guest_firmware *firmware, const char *word)
{
	int i = find_name(firmware_names, GUEST_FIRMWARES, word);
	*firmware = i < 0 ? *firmware : (enum guest_firmware)i;
	return i >= 0;
}

bool guest_bus_parse(enum guest_bus *bus, const char *word)
{
	int i = find_name(bus_names, GUEST_BUSES, word);
	*bus = i < 0 ? *bus : (enum guest_bus)i;
	return i >= 0;
}

bool guest_model_parse(enum guest_model *model, const char *word)
{
	int i = find_name(model_names, GUEST_MODELS, word);
	*model = i < 0 ? *model : (enum guest_model)i;
	return i >= 0;
}

const char *guest_firmware_name(enum guest_firmware firmware)
{
	return firmware_names[firmware][0];
}

const char *guest_bus_name(enum guest_bus bus)
{
	return bus_names[bus][0];
}

const char *guest_model_name(enum guest_model model)
{
	return model_names[model][0];
}

bool guest_bridge_valid(const char *name)
{
	return *name && strlen(name) <= 15 &&
	       !name[strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_")];
}

/* A bare number counts bytes. Whoever types a small one means MiB or GiB, and other programs differ in which. */
const char *guest_size_wrong(uint64_t *bytes, const char *word)
{
	bool bare = *word && !word[strspn(word, "0123456789.")], read = size_parse(word, bytes);
	if (bare && (!read || (*bytes && *bytes < DISK_MIN)))
		return "lacks its unit; add M or G, as in 512M or 20G";
	return read ? NULL : "is not a size, such as 512M, 1.5G or 20GB";
}

bool guest_mac_parse(char mac[MAC_TEXT], const char *word)
{
	char read[MAC_TEXT];
	/* The lowest bit of the first byte marks group addresses. */
	if (!mac_read(read, word) || !strchr("02468ace", read[1]))
		return false;
	memcpy(mac, read, MAC_TEXT);
	return true;
}

/* 52:54:00 is the usual beginning for QEMU's guests; the rest comes from a digest. */
static void derive_mac(char mac[MAC_TEXT], const char *cluster_id, const char *name, unsigned k, unsigned try)
{
	char id[ID_TEXT];
	if (try)
		id_derive(id, cluster_id, "guest/%s/nic/%u/%u", name, k + 1, try);
	else
		id_derive(id, cluster_id, "guest/%s/nic/%u", name, k + 1);
	snprintf(mac, MAC_TEXT, "52:54:00:%.2s:%.2s:%.2s", id, id + 2, id + 4);
}

void guest_identify(struct guest *guest, const char *cluster_id)
{
	if (!*guest->uuid)
		id_derive(guest->uuid, cluster_id, "guest/%s", guest->name);
	for (unsigned k = 0; k < guest->nics; k++)
		if (!*guest->nic[k].mac)
			derive_mac(guest->nic[k].mac, cluster_id, guest->name, k, 0);
}

void guest_mac_next(struct guest *guest, const char *cluster_id, unsigned k, unsigned try)
{
	derive_mac(guest->nic[k].mac, cluster_id, guest->name, k, try);
}

void guest_disk_serial(char serial[GUEST_SERIAL_TEXT], const char *unique, unsigned number)
{
	char digest[DIGEST_TEXT];
	digest_of(digest, unique, strlen(unique));
	snprintf(serial, GUEST_SERIAL_TEXT, "disk%u-%.14s", number % 10, digest);
}

int guest_check_sizes(const struct guest *guest, struct report *report)
{
	size_t before = report->errors;
	if (guest->memory < MEMORY_MIN || guest->memory > MEMORY_MAX)
		report_error(report, "--memory", "%s is out of range; a guest can have 32M to 4T, for example 2G",
			     size_text(guest->memory).s);
	if (guest->cpus < 1 || guest->cpus > CPUS_MAX)
		report_error(report, "--cpus", "%u is out of range; a guest can have 1 to %d CPUs", guest->cpus,
			     CPUS_MAX);
	for (unsigned i = 0; i < guest->disks; i++)
		if (guest->disk[i].size && (guest->disk[i].size < DISK_MIN || guest->disk[i].size % 512))
			report_error(report, "--disk",
				     "%llu bytes is not possible; a disk has at least 1M, in whole sectors of 512 "
				     "bytes, for example 20G",
				     (unsigned long long)guest->disk[i].size);
	return report->errors == before ? 0 : -1;
}

static void check_nics(const struct guest *guest, struct report *report)
{
	for (unsigned i = 0; i < guest->nics; i++)
		for (unsigned k = i + 1; k < guest->nics; k++)
			if (*guest->nic[i].mac && strcmp(guest->nic[i].mac, guest->nic[k].mac) == 0)
				report_error(report, "--mac", "%s is given twice", guest->nic[i].mac);
}

int guest_check(const struct guest *guest, struct report *report)
{
	size_t before = report->errors;
	const char *wrong = guest_new_name_wrong(guest->name);
	if (wrong)
		report_error(report, NULL, "'%s': %s", guest->name, wrong);
	guest_check_sizes(guest, report);
	check_nics(guest, report);
	if (guest->cache == CACHE_UNSAFE && !guest->unprotected)
		report_error(report, "--cache",
			     "unsafe can lose data when the power fails, even data that the guest has flushed; it "
			     "needs --unprotected, and such a guest is not started again after a failure");
	if (guest->initrd && !guest->kernel)
		report_error(report, "--initrd", "needs --kernel");
	if (guest->kernel && guest->firmware == GUEST_SECURE)
		report_error(report, "--kernel",
			     "cannot start with --firmware secure, because it is not signed with Microsoft's keys; use "
			     "--firmware uefi");
	if (guest->append && !guest->kernel)
		report_error(report, "--append", "needs --kernel");
	return report->errors == before ? 0 : -1;
}

/* The version behind the last dash: "pc-q35-10.0". */
static unsigned version_of(const char *machine)
{
	const char *dash = strrchr(machine, '-');
	unsigned major = 0, minor = 0;
	if (!dash || sscanf(dash + 1, "%3u.%3u", &major, &minor) < 1)
		return 0;
	return major * 1000 + minor;
}

const char *guest_machine_older(const char *a, const char *b)
{
	return version_of(b) < version_of(a) ? b : a;
}

/* ---- guest.conf ---- */

char *guest_settings_text(const struct guest_settings *settings)
{
	struct text text = TEXT_NULL;
	text_add(&text, "autostart = %s\nprotected = %s\n", settings->autostart ? "yes" : "no",
		 settings->protect ? "yes" : "no");
	if (*settings->pinned)
		text_add(&text, "pinned = %s\n", settings->pinned);
	if (settings->priority != PRIORITY_NORMAL)
		text_add(&text, "priority = %s\n", priority_name(settings->priority));
	if (settings->stays_off)
		text_add(&text, "on-shutdown = stay-off\n");
	if (settings->shutdown_seconds)
		text_add(&text, "shutdown-timeout = %u\n", settings->shutdown_seconds);
	if (*settings->after)
		text_add(&text, "after = %s\nstart-delay = %u\n", settings->after, settings->start_delay);
	if (*settings->old_names)
		text_add(&text, "renamed-from = %s\n", settings->old_names);
	if (settings->never_frozen)
		text_add(&text, "freeze = off\n");
	if (settings->left_out)
		text_add(&text, "left-out = %s\n", left_out_text("", settings->left_out).s);
	return text_take(&text);
}

unsigned guest_shutdown_seconds(const struct guest_settings *settings)
{
	return settings->shutdown_seconds ? settings->shutdown_seconds : GUEST_SHUTDOWN_SECONDS;
}

static bool take_seconds(unsigned *seconds, const char *value, unsigned least, unsigned most)
{
	uint64_t number;
	const bool fine = num_parse(value, least, most, &number);
	*seconds = fine ? (unsigned)number : *seconds;
	return fine;
}

static bool take_either(bool *first, const char *value, const char *one, const char *other)
{
	*first = strcasecmp(value, one) == 0;
	return *first || strcasecmp(value, other) == 0;
}

/* Unknown keys are accepted, because a later version may have written them. */
const char *guest_settings_set(struct guest_settings *s, const char *key, const char *value)
{
	if ((strcasecmp(key, "autostart") == 0 && !take_either(&s->autostart, value, "yes", "no")) ||
	    (strcasecmp(key, "protected") == 0 && !take_either(&s->protect, value, "yes", "no")))
		return "is neither yes nor no";
	if (strcasecmp(key, "on-shutdown") == 0 && !take_either(&s->stays_off, value, "stay-off", "restart"))
		return "is neither stay-off nor restart";
	if (strcasecmp(key, "freeze") == 0 && !take_either(&s->never_frozen, value, "off", "on") &&
	    !take_either(&s->never_frozen, value, "no", "yes"))
		return "is neither on nor off";
	if (strcasecmp(key, "priority") == 0 && !priority_parse(&s->priority, value))
		return "is not high, normal or low";
	if (strcasecmp(key, "left-out") == 0 && !(s->left_out = left_out_parse(value)))
		return "is not a list of disks, such as 2, 3";
	if (strcasecmp(key, "shutdown-timeout") == 0 &&
	    !take_seconds(&s->shutdown_seconds, value, GUEST_SHUTDOWN_SECONDS_MIN, GUEST_SHUTDOWN_SECONDS_MAX))
		return "is not a number of seconds from 10 to 3000";
	if (strcasecmp(key, "start-delay") == 0 && !take_seconds(&s->start_delay, value, 0, 600))
		return "is not a number of seconds from 0 to 600";
	if (strcasecmp(key, "after") == 0 && guest_name_wrong(value))
		return "is neither the name of one guest nor none";
	if (strcasecmp(key, "after") == 0)
		text_fit(s->after, sizeof s->after, "%s", strcmp(value, "none") == 0 ? "" : value);
	if (strcasecmp(key, "renamed-from") == 0)
		text_fit(s->old_names, sizeof s->old_names, "%s", value);
	if (strcasecmp(key, "pinned") == 0)
		text_fit(s->pinned, sizeof s->pinned, "%s", value);
	return NULL;
}

int guest_settings_read(struct guest_settings *settings, const char *where, const char *text, struct report *report)
{
	*settings = (struct guest_settings)GUEST_SETTINGS_NULL;
	const char *wrong = conf_line_end_error(text);
	if (wrong)
		return report_error(report, where, "%s", wrong);
	struct conf conf = conf_begin(text);
	while (!wrong && conf_next(&conf) && !conf.section) /* sections are for later versions, too */
		wrong = conf.value ? guest_settings_set(settings, conf.key, conf.value) : "is missing";
	const bool fine = !wrong && !conf.error;
	if (!fine)
		report_error(report, where, "line %d is not understood; %s%s", conf.line,
			     wrong ? "its value " : "write KEY = VALUE", wrong ? wrong : "");
	conf_free(&conf);
	if (!fine)
		return -1;
	if (!settings->protect && settings->autostart)
		return report_error(report, where, "a guest that is not protected cannot have autostart = yes");
	return 0;
}
