/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "sys/virt/node_state.h"

#include <dirent.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/decode.h"
#include "base/num.h"
#include "base/read_file.h"
#include "base/text.h"
#include "plan/cib/ha_names.h"
#include "plan/disk/node_ids.h"
#include "plan/guest/guest_end.h"
#include "sys/host/probe_drbd.h"
#include "sys/log/fault.h"
#include "sys/os/lock.h"
#include "sys/os/xml.h"
#include "sys/virt/guest_filling.h"
#include "sys/virt/guest_process.h"

#define PROC_LIMIT (256U << 10)
#define DOMAIN_LIMIT (1U << 20)

/* --- a guest ------------------------------------------------------------------------------ */

static uint64_t unit_of(const char *unit)
{
	static const struct {
		const char *word;
		uint64_t bytes;
	} units[] = {{"", 1024},      {"k", 1024},	 {"KiB", 1024},	  {"MiB", 1U << 20},
		     {"M", 1U << 20}, {"GiB", 1U << 30}, {"G", 1U << 30}, {"b", 1},
		     {"bytes", 1},    {"KB", 1000},	 {"MB", 1000000}, {"GB", 1000000000}};
	for (size_t i = 0; i < sizeof units / sizeof *units; i++)
		if (strcmp(unit, units[i].word) == 0)
			return units[i].bytes;
	return 0;
}

static uint64_t memory_of(const xmlNode *element)
{
	uint64_t amount = 0;
	xmlChar *unit = xmlGetProp(element, (const xmlChar *)"unit"), *text = xmlNodeGetContent(element);
	if (!text || !num_parse((const char *)text, 0, UINT32_MAX, &amount))
		amount = 0;
	amount *= unit_of(unit ? (const char *)unit : "");
	xmlFree(unit);
	xmlFree(text);
	return amount;
}

/* The list of lent files has a line for each. */
static bool is_on_volume(const char *root, const char *volume, const char *file)
{
	const struct path path = path_format("%s%s", root, file);
	return starts_with(path.s, path_format("%s" VOLUME_FOLDER "/", root, volume).s) && !strchr(file, '\n') &&
	       access(path.s, F_OK) == 0;
}

/*
 * Disks are lent as they are: raw. One that cannot be lent would keep all guests of the volume waiting. A floppy's
 * drive cannot change its file while the guest runs. "": all of them can.
 */
static const char *disk_stays(const char *root, const char *volume, const xmlNode *devices)
{
	char word[16], file[PATH_MAX];
	for (const xmlNode *disk = xml_child(devices, "disk"); disk; disk = xml_next(disk)) {
		if (xml_says(disk, "device", "floppy"))
			return "floppy";
		xml_attribute(word, sizeof word, xml_child(disk, "driver"), "type");
		if (*word && strcmp(word, "raw") != 0)
			return "disk-format";
		if (xml_child(disk, "shareable") && !xml_child(disk, "readonly"))
			return "shared-disk";
		xml_attribute(file, sizeof file, xml_child(disk, "source"), "file");
		if (xml_child(disk, "source") && !is_on_volume(root, volume, file)) /* an empty drive has none */
			return "disk-elsewhere";
	}
	return "";
}

/* UEFI settings are lent like a disk. */
static bool nvram_stays(const char *root, const char *volume, const xmlNode *nvram)
{
	xmlChar *file = nvram ? xmlNodeGetContent(nvram) : NULL;
	bool lent = file && is_on_volume(root, volume, (const char *)file) && !xml_says(nvram, "format", "qcow2");
	xmlFree(file);
	return nvram && !lent;
}

/* Only a TPM as `ringctl guest` makes it can go along. A key that encrypts its state would be on one node only. */
static bool tpm_stays(const char *volume, const char *guest, const xmlNode *tpm)
{
	const xmlNode *backend = xml_child(tpm, "backend"), *source = xml_child(backend, "source");
	bool goes = xml_says(source, "type", "dir") &&
		    xml_says(source, "path", path_format(GUESTS_FOLDER "/%s/" GUEST_TPM, volume, guest).s) &&
		    xml_says(backend, "persistent_state", "yes") && !xml_says(backend, "version", "1.2") &&
		    !xml_child(backend, "encryption");
	return tpm && !goes;
}

/* What the other node has not while the volume is here, in a word that has no blank. */
static const char *stays(const char *root, const char *volume, const char *guest, const xmlNode *domain)
{
	static const char *const elements[][2] = {{"hostdev", "device"}, {"filesystem", "folder"}};
	const xmlNode *devices = xml_child(domain, "devices");
	const char *disk = disk_stays(root, volume, devices);
	if (*disk)
		return disk;
	for (size_t i = 0; i < sizeof elements / sizeof *elements; i++)
		if (xml_child(devices, elements[i][0]))
			return elements[i][1];
	if (tpm_stays(volume, guest, xml_child(devices, "tpm")))
		return "TPM";
	return nvram_stays(root, volume, xml_child(xml_child(domain, "os"), "nvram")) ? "UEFI" : "";
}

/* <domain><memory unit='KiB'>65536</memory>: the maximum. */
static uint64_t read_domain(const char *root, const char *volume, const char *folder, const char **why)
{
	uint64_t memory = 0;
	*why = "";
	char *xml = read_file_at(DOMAIN_LIMIT, "%s/" GUEST_DOMAIN, folder);
	xmlDoc *doc = xml ? xml_parse(xml) : NULL;
	const xmlNode *domain = doc ? xmlDocGetRootElement(doc) : NULL;
	for (const xmlNode *c = xml_child(domain, "memory"); c; c = xml_next(c))
		memory = memory_of(c);
	if (domain)
		*why = path_exists("%s/" GUEST_FILLING, folder) ? NODE_STATE_FILLING
								: stays(root, volume, strrchr(folder, '/') + 1, domain);
	xmlFreeDoc(doc);
	free(xml);
	return memory;
}

bool node_state_is_busy(const char *root, const char *volume, const char *guest)
{
	return lock_is_held(path_format("%s" GUEST_WORK "/%s", root, volume, guest).s, LOCK_EXCLUSIVE);
}

bool node_state_waits(const char *root, const char *volume, const char *guest)
{
	return (path_exists("%s" FAULTS "/" FAULT_GUEST, root, guest) || path_exists("%s" GUEST_LACKS, root, guest)) &&
	       node_state_is_busy(root, volume, guest) && !guest_process(root, guest, NULL);
}

int64_t node_state_lacks(const char *root, const char *volume, const char *guest)
{
	return path_exists("%s" GUEST_LACKS, root, guest) && node_state_waits(root, volume, guest)
		       ? (int64_t)read_number("%s" GUEST_LACKS, root, guest)
		       : -1;
}

/* What follows the key in a file of /proc, to free; "" if it is not there. */
static char *proc_value(const char *root, const char *file, const char *key)
{
	char *text = read_file_at(4 << 20, "%s/proc/%s", root, file);
	const char *at = text ? strstr(text, key) : NULL;
	at = at ? at + strlen(key) + strspn(at + strlen(key), " \t:") : "";
	char *value = xstrndup(at, strcspn(at, " \n"));
	free(text);
	return value;
}

static void tell_bytes(struct text *text, const char *word, const char *root, const char *file, const char *key)
{
	char *kib = proc_value(root, file, key);
	if (*kib)
		text_add(text, " %s=%llu", word, strtoull(kib, NULL, 10) << 10);
	free(kib);
}

static void tell_machine(struct text *text, const char *root)
{
	char *vendor = proc_value(root, "cpuinfo", "vendor_id");
	const bool shifts = lock_is_held(path_format("%s" NODE_STATE_SHIFT_LOCK, root).s, LOCK_SHARED);
	text_add(text, "machine");
	tell_bytes(text, "available", root, "meminfo", "MemAvailable");
	text_add(text, " vendor=%s%s\n", vendor, shifts ? " shifts" : "");
	free(vendor);
}

/* --- a volume ----------------------------------------------------------------------------- */

static void tell_stop(struct text *text, const char *folder)
{
	struct guest_settings settings;
	char *conf =
		text_read(path_format("%s/" GUEST_SETTINGS, folder).s, 64U << 10, AS_STORED, &(struct text_error){0});
	char *last = read_file_at(64U << 10, "%s/" GUEST_LAST_STOP, folder);
	if (conf && guest_settings_read(&settings, GUEST_SETTINGS, conf, NULL) == 0 && settings.shutdown_seconds)
		text_add(text, " shutdown=%u", settings.shutdown_seconds);
	for (unsigned i = 0; i < GUEST_MISHAPS; i++)
		if (guest_mishaps(last) & 1U << i)
			text_add(text, " %s", guest_mishap_word(i));
	free(last);
	free(conf);
}

static void tell_guest(struct text *text, const char *root, int minor, const char *volume, const char *name)
{
	char *folder = xasprintf("%s" GUESTS_FOLDER "/%s", root, volume, name);
	const char *why;
	if (path_exists("%s/" GUEST_DOMAIN, folder)) {
		bool away = path_exists("%s/" GUEST_AWAY, folder), running = away || guest_process(root, name, NULL);
		uint64_t memory = read_domain(root, volume, folder, &why);
		text_add(text, "guest %d %s%s%s%s memory=%llu%s%s", minor, name, running ? " running" : "",
			 away ? " away" : "", path_exists("%s/" GUEST_KEEP, folder) ? " keep" : "",
			 (unsigned long long)memory, *why ? " stays=" : "", why);
		text_add(text, "%s",
			 node_state_waits(root, volume, name)	  ? " waits"
			 : node_state_is_busy(root, volume, name) ? " busy"
								  : "");
		tell_bytes(text, "used", root, path_format("%d/status", guest_process(root, name, NULL)).s, "RssAnon");
		tell_stop(text, folder);
		const int64_t lacks = node_state_lacks(root, volume, name);
		if (lacks > 0)
			text_add(text, " lacks=%lld", (long long)lacks);
		text_add(text, "\n");
	}
	free(folder);
}

static int is_guest(const struct dirent *entry)
{
	return entry->d_name[0] != '.' && !strpbrk(entry->d_name, " \n") &&
	       strlen(entry->d_name) < sizeof((struct node_state_guest *)NULL)->name;
}

static void tell_volume(struct text *text, const char *root, int minor, const char *volume)
{
	struct dirent **entry = NULL;
	text_add(text, "mounted %d free=%llu\n", minor, (unsigned long long)volume_room(root, volume));
	int count = scandir(path_format("%s" GUESTS_FOLDER, root, volume).s, &entry, is_guest, alphasort);
	for (int i = 0; i < count; i++) {
		tell_guest(text, root, minor, volume, entry[i]->d_name);
		free(entry[i]);
	}
	free(entry);
}

char *node_state_text(const char *root, const char *const volume[2])
{
	struct text text = TEXT_NULL;
	char *drbd = read_file_at(PROC_LIMIT, "%s/proc/drbd", root);
	text_add(&text, "%s", drbd ? drbd : "");
	for (int minor = 0; minor < 2; minor++)
		if (probe_mounted(root, volume[minor], minor))
			tell_volume(&text, root, minor, volume[minor]);
	for (int minor = 0; minor < 2; minor++)
		if (path_exists("%s" VOLUME_RESERVED, root, volume[minor]))
			text_add(&text, "reserved %d\n", minor);
	tell_machine(&text, root);
	text_add(&text, "visits 2\nend\n"); /* nodes of 0.6.0 migrate guests only to one that says "visits 2" */
	free(drbd);
	return text_take(&text);
}

/* --- reading it --------------------------------------------------------------------------- */

static const char *value_of(const char *word, const char *key)
{
	size_t length = strlen(key);
	return strncmp(word, key, length) == 0 && word[length] == '=' ? word + length + 1 : NULL;
}

static void parse_mounted(struct node_state *state, int minor, char **save)
{
	state->mounted[minor] = true;
	for (char *word; (word = strtok_r(NULL, " ", save));) {
		uint64_t bytes;
		const char *value = value_of(word, "free");
		if (value && num_parse(value, 0, INT64_MAX, &bytes))
			state->free[minor] = (int64_t)bytes;
	}
}

static void parse_guest(struct node_state *state, int minor, char **save)
{
	const char *name = strtok_r(NULL, " ", save);
	if (!name || strlen(name) >= sizeof state->guest->name)
		return;
	struct node_state_guest *g = ARRAY_APPEND(state->guest, state->guests);
	*g = (struct node_state_guest){.minor = minor};
	text_fit(g->name, sizeof g->name, "%s", name);
	for (char *word; (word = strtok_r(NULL, " ", save));) {
		const char *value = value_of(word, "memory");
		g->running = g->running || strcmp(word, "running") == 0;
		g->away = g->away || strcmp(word, "away") == 0;
		g->waits = g->waits || strcmp(word, "waits") == 0;
		g->busy = g->busy || strcmp(word, "busy") == 0;
		g->keep = g->keep || strcmp(word, "keep") == 0;
		if (value && !num_parse(value, 0, INT64_MAX, &g->memory))
			g->memory = 0;
		if ((value = value_of(word, "used")) && !num_parse(value, 0, INT64_MAX, &g->used))
			g->used = 0;
		if ((value = value_of(word, "stays")))
			text_fit(g->stays, sizeof g->stays, "%s", value);
		if ((value = value_of(word, "lacks")) && !num_parse(value, 0, INT64_MAX, &g->lacks))
			g->lacks = 0;
		uint64_t seconds;
		if ((value = value_of(word, "shutdown")) && num_parse(value, 0, GUEST_SHUTDOWN_SECONDS_MAX, &seconds))
			g->shutdown = (unsigned)seconds;
		g->mishaps |= guest_mishaps(word);
	}
}

static void parse_machine(struct node_state *state, char *line)
{
	char *save = NULL;
	for (char *word = strtok_r(line, " ", &save); word; word = strtok_r(NULL, " ", &save)) {
		const char *value = value_of(word, "available");
		state->shifts |= strcmp(word, "shifts") == 0;
		if (value && !num_parse(value, 0, INT64_MAX, &state->available))
			state->available = 0;
		if ((value = value_of(word, "vendor")))
			text_fit(state->vendor, sizeof state->vendor, "%s", value);
	}
}

static void parse_line(struct node_state *state, char *line)
{
	char *save = NULL;
	bool guest = starts_with(line, "guest "), reserved = starts_with(line, "reserved ");
	if (starts_with(line, "machine "))
		parse_machine(state, line);
	if (!guest && !reserved && !starts_with(line, "mounted "))
		return;
	strtok_r(line, " ", &save);
	const char *minor = strtok_r(NULL, " ", &save);
	if (!minor || (strcmp(minor, "0") != 0 && strcmp(minor, "1") != 0))
		return;
	if (guest)
		parse_guest(state, *minor - '0', &save);
	else if (reserved)
		state->reserved[*minor - '0'] = true;
	else
		parse_mounted(state, *minor - '0', &save);
}

int node_state_parse(struct node_state *state, const char *text)
{
	*state = (struct node_state){.free = {-1, -1}};
	drbd_parse(text, state->drbd, 2); /* none: DRBD is not loaded there */
	char *copy = xstrdup(text), *save = NULL;
	for (char *line = strtok_r(copy, "\n", &save); line; line = strtok_r(NULL, "\n", &save)) {
		state->there = strcmp(line, "end") == 0;
		parse_line(state, line);
	}
	free(copy);
	return state->there ? 0 : -1;
}

void node_state_look(struct node_state *state, const char *root, const char *const volume[2])
{
	char *text = node_state_text(root, volume);
	node_state_parse(state, text);
	free(text);
}

void node_state_free(struct node_state *state)
{
	free(state->guest);
	*state = (struct node_state){0};
}
