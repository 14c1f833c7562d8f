/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_wish.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/num.h"
#include "base/option.h"
#include "base/read_file.h"
#include "guest_args.h"
#include "guest_read.h"
#include "plan/profile/profile_values.h"
#include "ringctl/commands.h"

/* ---- single options; each function returns NULL, or says what is wrong ---- */

static const char *wrong(const char *option, const char *value, const char *accepted)
{
	return option_flaw("%s: '%s' is not possible; give %s", option, value, accepted);
}

static const char *too_many(const char *option, int most)
{
	return option_flaw("%s: at most %d can be given", option, most);
}

static const char *take_file(struct guest_wish *wish, const char **file, const char *value)
{
	if (wish->file_count == GUEST_FILES_MAX)
		return too_many("files", GUEST_FILES_MAX);
	*file = value;
	wish->files[wish->file_count++] = file;
	return NULL;
}

static const char *take_size(uint64_t *size, const char *option, const char *value)
{
	return size_parse(value, size) ? NULL : wrong(option, value, "a size, such as 512M or 20G");
}

/* Accepts names that libvirt and the kernel accept. */
static const char *take_bridge(struct guest_wish *wish, const char *value)
{
	static const char good[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_";
	if (wish->bridges == GUEST_NICS_MAX)
		return too_many("--bridge", GUEST_NICS_MAX);
	if (!*value || strlen(value) > 15 || value[strspn(value, good)])
		return wrong("--bridge", value, "the name of a bridge, such as br0");
	snprintf(wish->guest.nic[wish->bridges].bridge, sizeof wish->guest.nic[0].bridge, "%s", value);
	wish->bridges++;
	return NULL;
}

static const char *take_mac(struct guest_wish *wish, const char *value)
{
	if (wish->macs == GUEST_NICS_MAX)
		return too_many("--mac", GUEST_NICS_MAX);
	if (!guest_mac_parse(wish->guest.nic[wish->macs].mac, value))
		return wrong("--mac", value, "the address of a single machine, such as 52:54:00:12:34:56");
	wish->macs++;
	return NULL;
}

static const char *take_virtio_or(const char *other, bool *is_other, const char *option, const char *value)
{
	char accepted[40];
	snprintf(accepted, sizeof accepted, "virtio or %s", other);
	*is_other = strcmp(value, other) == 0;
	return *is_other || strcmp(value, "virtio") == 0 ? NULL : wrong(option, value, accepted);
}

enum option_id {
	MEMORY,
	DISK,
	PASSWORD_HASH,
	APPEND,
	BRIDGE,
	MAC,
	NIC,
	BUS,
	CACHE,
	FIRMWARE,
	CLOUD,
	SSH_KEY,
	ISO,
	DRIVERS,
	USER_DATA,
	KERNEL,
	INITRD,
	NVRAM,
	DEFINITION /* these name files */
};

static const char *set_file(struct guest_wish *wish, int id, const char *value)
{
	const unsigned keys_max = sizeof wish->ssh_key / sizeof *wish->ssh_key;
	const char **single[] = {
		[ISO] = &wish->iso,	    [USER_DATA] = &wish->user_data, [KERNEL] = &wish->kernel,
		[INITRD] = &wish->initrd,   [NVRAM] = &wish->nvram,	    [DEFINITION] = &wish->definition,
		[DRIVERS] = &wish->drivers,
	};
	switch (id) {
	case CLOUD:
		wish->images = 1;
		wish->cloud = true;
		return wish->image[0] ? too_many("--cloud", 1) : take_file(wish, &wish->image[0], value);
	case SSH_KEY:
		return wish->ssh_keys == keys_max ? too_many("--ssh-key", (int)keys_max)
						  : take_file(wish, &wish->ssh_key[wish->ssh_keys++], value);
	default:
		return take_file(wish, single[id], value);
	}
}

static const char *set_option(void *to, int id, const char *value)
{
	struct guest_wish *wish = to;
	struct guest *guest = &wish->guest;
	switch (id) {
	case MEMORY:
		return take_size(&guest->memory, "--memory", value);
	case DISK:
		return guest->disks == GUEST_DISKS_MAX ? too_many("--disk", GUEST_DISKS_MAX)
						       : take_size(&guest->disk[guest->disks++].size, "--disk", value);
	case PASSWORD_HASH:
		wish->password_hash = value;
		return password_hash_flaw(value) ? option_flaw("--password-hash: %s", password_hash_flaw(value)) : NULL;
	case APPEND:
		free(guest->append);
		guest->append = xstrdup(value);
		return NULL;
	case BRIDGE:
		return take_bridge(wish, value);
	case MAC:
		return take_mac(wish, value);
	case NIC:
		return take_virtio_or("e1000e", &guest->e1000e, "--nic", value);
	case BUS:
		return take_virtio_or("sata", &guest->sata, "--bus", value);
	case CACHE:
		return guest_cache_parse(&guest->cache, value)
			       ? NULL
			       : wrong("--cache", value, "none, writeback, directsync or unsafe");
	case FIRMWARE:
		wish->firmware = true;
		return guest_firmware_parse(&guest->firmware, value)
			       ? NULL
			       : wrong("--firmware", value, "bios, uefi or secure");
	default:
		return set_file(wish, id, value);
	}
}

static const char *take_name(struct guest_wish *wish, int count, char **words)
{
	if (!count)
		return "the guest's name is missing";
	if (guest_new_name_wrong(words[0]))
		return option_flaw("'%s': %s", words[0], guest_new_name_wrong(words[0]));
	snprintf(wish->guest.name, sizeof wish->guest.name, "%s", words[0]);
	return NULL;
}

static const char *create_words(void *to, int count, char **words)
{
	struct guest_wish *wish = to;
	if (wish->definition || wish->nvram)
		return "--definition and --nvram are only for import";
	return count > 1 ? option_flaw(OPTION_UNEXPECTED, words[1]) : take_name(wish, count, words);
}

static const char *import_words(void *to, int count, char **words)
{
	struct guest_wish *wish = to;
	if (wish->cloud)
		return "--cloud is only for create";
	const char *flaw = count == 1 ? "the disk images are missing" : take_name(wish, count, words);
	for (int i = 1; i < count && !flaw; i++)
		flaw = wish->images == GUEST_DISKS_MAX ? too_many("images", GUEST_DISKS_MAX)
						       : take_file(wish, &wish->image[wish->images++], words[i]);
	return flaw;
}

/* 0, or the exit status. */
static int read_line(struct guest_wish *wish, bool import)
{
	struct guest *guest = &wish->guest;
	bool thin = false, by_hand = false;
	const struct option_row rows[] = {
		{"memory", .id = MEMORY},
		{"cpus", .number = &guest->cpus, .min = 1, .max = 1000},
		{"disk", .id = DISK},
		{"thin", .flag = &thin},
		{"iso", .id = ISO},
		{"drivers", .id = DRIVERS},
		{"cloud", .id = CLOUD},
		{"ssh-key", .id = SSH_KEY},
		{"password-hash", .id = PASSWORD_HASH},
		{"user-data", .id = USER_DATA},
		{"kernel", .id = KERNEL},
		{"initrd", .id = INITRD},
		{"append", .id = APPEND},
		{"bridge", .id = BRIDGE},
		{"mac", .id = MAC},
		{"nic", .id = NIC},
		{"bus", .id = BUS},
		{"cache", .id = CACHE},
		{"firmware", .id = FIRMWARE},
		{"nvram", .id = NVRAM},
		{"tpm", .flag = &guest->tpm},
		{"no-autostart", .flag = &by_hand},
		{"windows", .flag = &guest->windows},
		{"unprotected", .flag = &guest->unprotected},
		{"emulate", .flag = &wish->emulate},
		{"headless", .flag = &guest->headless},
		{"definition", .id = DEFINITION},
		{"volume", .text = &wish->volume},
		{"here", .flag = &wish->here},
		{"no-wait", .flag = &wish->no_wait},
		{"root", .text = &wish->root},
		{0},
	};
	const struct option_line line = {NULL, rows, set_option, import ? import_words : create_words};
	if (option_read(&line, wish, wish->argc, wish->argv) >= 0)
		return EXIT_USAGE;
	for (int i = 0; i < GUEST_DISKS_MAX; i++)
		guest->disk[i].thin = thin;
	if (by_hand || guest->unprotected)
		guest->autostart = false;
	return 0;
}

/* ---- the definition of a guest from elsewhere ---- */

static bool fits(const char *nvram)
{
	struct stat st;
	return nvram && stat(nvram, &st) == 0 && st.st_size == GUEST_NVRAM_SIZE;
}

/* The definition came from another node, which has looked for the file already and said so if it is missing. */
static bool is_brought(const char *definition)
{
	return strstr(definition, ".incoming/") != NULL;
}

/* The firmware settings are taken only if they are on this machine: elsewhere that path is another guest's. */
static void take_nvram(struct guest_wish *wish, const char *nvram)
{
	if (!wish->guest.firmware || wish->nvram || is_brought(wish->definition))
		return;
	if (fits(nvram) && wish->file_count < GUEST_FILES_MAX) {
		wish->nvram = wish->nvram_found = xstrdup(nvram);
		wish->files[wish->file_count++] = &wish->nvram;
		return;
	}
	fprintf(stderr,
		"%s: note: %s is missing or not usable, so its UEFI firmware starts with default settings; to keep the "
		"old ones: --nvram FILE\n",
		wish->definition, nvram ? nvram : "the file with its firmware settings");
}

static void take_facts(struct guest_wish *wish, const struct guest_facts *facts)
{
	struct guest *guest = &wish->guest;
	guest->memory = guest->memory ? guest->memory : facts->memory;
	guest->cpus = guest->cpus ? guest->cpus : facts->cpus;
	guest->firmware = wish->firmware ? guest->firmware : facts->firmware;
	guest->tpm |= facts->tpm != NULL;
	guest->windows |= facts->windows;
	for (; wish->macs < facts->macs && wish->macs < GUEST_NICS_MAX; wish->macs++)
		memcpy(guest->nic[wish->macs].mac, facts->mac[wish->macs], MAC_TEXT);
	take_nvram(wish, facts->nvram);
}

static int take_definition(struct guest_wish *wish)
{
	struct guest_facts facts = {0};
	char *xml = read_file(wish->definition, NULL, 1 << 20);
	int result = xml ? guest_read(&facts, xml) : -1;
	if (result < 0)
		fprintf(stderr, "%s: %s\n", wish->definition,
			xml ? "is not a libvirt domain definition" : strerror(errno));
	else
		take_facts(wish, &facts);
	guest_facts_free(&facts);
	free(xml);
	return result < 0 ? EXIT_UNWELL : 0;
}

/* ---- the whole ---- */

/* One port for each bridge or address given, else one on br0. "--bridge none" means no port. */
static void settle_nics(struct guest_wish *wish)
{
	struct guest *guest = &wish->guest;
	guest->nics = wish->macs > wish->bridges ? wish->macs : wish->bridges;
	guest->nics = guest->nics ? guest->nics : 1;
	for (unsigned i = 0; i < guest->nics; i++)
		if (!*guest->nic[i].bridge)
			strcpy(guest->nic[i].bridge, "br0");
	if (wish->bridges == 1 && strcmp(guest->nic[0].bridge, "none") == 0)
		guest->nics = 0;
}

static int judge(struct guest_wish *wish)
{
	struct report report = REPORT_NULL;
	struct guest *guest = &wish->guest;
	if (!guest->memory)
		report_error(&report, "--memory", "is missing; give a size, such as --memory 2G");
	if (!guest->cpus)
		guest->cpus = 1;
	if (guest->memory)
		guest_check(guest, &report);
	if (guest->append && plain_text_flaw(guest->append, strlen(guest->append)) >= 0)
		report_error(&report, "--append", "is not plain text in UTF-8");
	if (wish->nvram && !guest->firmware)
		report_error(&report, "--nvram", "needs --firmware uefi or secure, because a BIOS keeps no such file");
	if (!guest->disks && !wish->iso && !wish->kernel)
		report_error(&report, NULL,
			     "the guest has nothing to start from; give --disk, --iso, --cloud or --kernel");
	bool good = !report.errors;
	guest_say(&report);
	return good ? 0 : option_point_to_help();
}

int guest_wish_parse(struct guest_wish *wish, int argc, char **argv, bool import)
{
	*wish = (struct guest_wish){.guest = GUEST_NULL, .root = "", .argc = argc, .argv = argv};
	int result = read_line(wish, import);
	if (result == 0 && wish->definition)
		result = take_definition(wish);
	if (wish->guest.disks < wish->images)
		wish->guest.disks = wish->images;
	wish->guest.kernel = wish->kernel;
	wish->guest.initrd = wish->initrd;
	settle_nics(wish);
	return result ? result : judge(wish);
}

void guest_wish_free(struct guest_wish *wish)
{
	guest_free(&wish->guest);
	free(wish->nvram_found);
}
