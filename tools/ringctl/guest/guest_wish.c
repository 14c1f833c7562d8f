/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_wish.h"

#include <errno.h>
#include <getopt.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/num.h"
#include "base/read_file.h"
#include "guest_args.h"
#include "guest_read.h"
#include "plan/profile/profile_values.h"
#include "ringctl/commands.h"

static int wrong(const char *option, const char *value, const char *accepted)
{
	fprintf(stderr, "%s: '%s' is not possible; give %s\n", option, value, accepted);
	return EXIT_USAGE;
}

static int too_many(const char *option, int most)
{
	fprintf(stderr, "%s: at most %d can be given\n", option, most);
	return EXIT_USAGE;
}

/* ---- single options; each takes optarg, and returns 0 or the exit status ---- */

static int take_file(struct guest_wish *wish, const char **file)
{
	if (wish->file_count == GUEST_FILES_MAX)
		return too_many("files", GUEST_FILES_MAX);
	*file = optarg;
	wish->files[wish->file_count++] = file;
	return 0;
}

static int take_size(uint64_t *size, const char *option)
{
	return size_parse(optarg, size) ? 0 : wrong(option, optarg, "a size, such as 512M or 20G");
}

static int take_memory(struct guest_wish *wish)
{
	return take_size(&wish->guest.memory, "--memory");
}

static int take_disk(struct guest_wish *wish)
{
	if (wish->guest.disks == GUEST_DISKS_MAX)
		return too_many("--disk", GUEST_DISKS_MAX);
	return take_size(&wish->guest.disk[wish->guest.disks++].size, "--disk");
}

static int take_thin(struct guest_wish *wish)
{
	for (int i = 0; i < GUEST_DISKS_MAX; i++)
		wish->guest.disk[i].thin = true;
	return 0;
}

static int take_cpus(struct guest_wish *wish)
{
	uint64_t value;
	if (!num_parse(optarg, 1, 1000, &value))
		return wrong("--cpus", optarg, "a number, such as 2");
	wish->guest.cpus = (unsigned)value;
	return 0;
}

static int take_ssh_key(struct guest_wish *wish)
{
	if (wish->ssh_keys == sizeof wish->ssh_key / sizeof *wish->ssh_key)
		return too_many("--ssh-key", sizeof wish->ssh_key / sizeof *wish->ssh_key);
	return take_file(wish, &wish->ssh_key[wish->ssh_keys++]);
}

static int take_hash(struct guest_wish *wish)
{
	const char *flaw = password_hash_flaw(optarg);
	if (flaw)
		fprintf(stderr, "--password-hash: %s\n", flaw);
	wish->password_hash = optarg;
	return flaw ? EXIT_USAGE : 0;
}

/* Accepts names that libvirt and the kernel accept. */
static int take_bridge(struct guest_wish *wish)
{
	static const char good[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_";
	if (wish->bridges == GUEST_NICS_MAX)
		return too_many("--bridge", GUEST_NICS_MAX);
	if (!*optarg || strlen(optarg) > 15 || optarg[strspn(optarg, good)])
		return wrong("--bridge", optarg, "the name of a bridge, such as br0");
	snprintf(wish->guest.nic[wish->bridges].bridge, sizeof wish->guest.nic[0].bridge, "%s", optarg);
	wish->bridges++;
	return 0;
}

static int take_mac(struct guest_wish *wish)
{
	if (wish->macs == GUEST_NICS_MAX)
		return too_many("--mac", GUEST_NICS_MAX);
	if (!guest_mac_parse(wish->guest.nic[wish->macs].mac, optarg))
		return wrong("--mac", optarg, "the address of a single machine, such as 52:54:00:12:34:56");
	wish->macs++;
	return 0;
}

static int take_either(bool *second, const char *option, const char *first_word, const char *second_word)
{
	char accepted[40];
	snprintf(accepted, sizeof accepted, "%s or %s", first_word, second_word);
	*second = strcmp(optarg, second_word) == 0;
	return *second || strcmp(optarg, first_word) == 0 ? 0 : wrong(option, optarg, accepted);
}

static int take_nic(struct guest_wish *wish)
{
	return take_either(&wish->guest.e1000e, "--nic", "virtio", "e1000e");
}

static int take_bus(struct guest_wish *wish)
{
	return take_either(&wish->guest.sata, "--bus", "virtio", "sata");
}

static int take_cloud(struct guest_wish *wish)
{
	wish->images = 1;
	wish->cloud = true;
	return wish->image[0] ? too_many("--cloud", 1) : take_file(wish, &wish->image[0]);
}

static int take_append(struct guest_wish *wish)
{
	free(wish->guest.append);
	wish->guest.append = xstrdup(optarg);
	return 0;
}

static int take_cache(struct guest_wish *wish)
{
	return guest_cache_parse(&wish->guest.cache, optarg)
		       ? 0
		       : wrong("--cache", optarg, "none, writeback, directsync or unsafe");
}

static int take_firmware(struct guest_wish *wish)
{
	wish->firmware = true;
	return guest_firmware_parse(&wish->guest.firmware, optarg)
		       ? 0
		       : wrong("--firmware", optarg, "bios, uefi or secure");
}

static int take_no_autostart(struct guest_wish *wish)
{
	wish->guest.autostart = false;
	return 0;
}

static int take_unprotected(struct guest_wish *wish)
{
	wish->guest.unprotected = true;
	return take_no_autostart(wish);
}

/* FLAG, WORD and PATH set one member of the wish; VALUE and DEED call a function, with and without an argument. */
enum kind { FLAG, WORD, PATH, VALUE, DEED };

static const struct {
	const char *name;
	enum kind kind;
	size_t member;
	int (*take)(struct guest_wish *wish);
} options[] = {
#define MEMBER(m) offsetof(struct guest_wish, m), NULL
	{"memory", VALUE, 0, take_memory},
	{"cpus", VALUE, 0, take_cpus},
	{"disk", VALUE, 0, take_disk},
	{"thin", DEED, 0, take_thin},
	{"iso", PATH, MEMBER(iso)},
	{"cloud", VALUE, 0, take_cloud},
	{"ssh-key", VALUE, 0, take_ssh_key},
	{"password-hash", VALUE, 0, take_hash},
	{"user-data", PATH, MEMBER(user_data)},
	{"kernel", PATH, MEMBER(kernel)},
	{"initrd", PATH, MEMBER(initrd)},
	{"append", VALUE, 0, take_append},
	{"bridge", VALUE, 0, take_bridge},
	{"mac", VALUE, 0, take_mac},
	{"nic", VALUE, 0, take_nic},
	{"bus", VALUE, 0, take_bus},
	{"cache", VALUE, 0, take_cache},
	{"firmware", VALUE, 0, take_firmware},
	{"nvram", PATH, MEMBER(nvram)},
	{"tpm", FLAG, MEMBER(guest.tpm)},
	{"no-autostart", DEED, 0, take_no_autostart},
	{"windows", FLAG, MEMBER(guest.windows)},
	{"unprotected", DEED, 0, take_unprotected},
	{"emulate", FLAG, MEMBER(emulate)},
	{"headless", FLAG, MEMBER(guest.headless)},
	{"definition", PATH, MEMBER(definition)},
	{"volume", WORD, MEMBER(volume)},
	{"here", FLAG, MEMBER(here)},
	{"no-wait", FLAG, MEMBER(no_wait)},
	{"root", WORD, MEMBER(root)},
#undef MEMBER
};
#define OPTIONS (sizeof options / sizeof *options)
#define FIRST 256 /* what getopt_long returns for the first option; no letter is that high */

static int set_option(struct guest_wish *wish, size_t i)
{
	void *member = (char *)wish + options[i].member;
	switch (options[i].kind) {
	case FLAG:
		*(bool *)member = true;
		return 0;
	case WORD:
		*(const char **)member = optarg;
		return 0;
	case PATH:
		return take_file(wish, member);
	default:
		return options[i].take(wish);
	}
}

static int take_options(struct guest_wish *wish, int argc, char **argv)
{
	struct option longs[OPTIONS + 1] = {0};
	for (size_t i = 0; i < OPTIONS; i++) {
		bool bare = options[i].kind == FLAG || options[i].kind == DEED;
		longs[i] =
			(struct option){options[i].name, bare ? no_argument : required_argument, NULL, FIRST + (int)i};
	}
	int i, result = 0;
	while (result == 0 && (i = getopt_long(argc, argv, "", longs, NULL)) != -1)
		result = i < FIRST ? EXIT_USAGE : set_option(wish, (size_t)(i - FIRST));
	return result;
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

static int take_images(struct guest_wish *wish, int argc, char **argv)
{
	for (int i = optind + 1; i < argc; i++) {
		if (wish->images == GUEST_DISKS_MAX)
			return too_many("images", GUEST_DISKS_MAX);
		optarg = argv[i];
		int result = take_file(wish, &wish->image[wish->images++]);
		if (result)
			return result;
	}
	return 0;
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
	int result = report.errors ? EXIT_USAGE : 0;
	guest_say(&report);
	return result;
}

int guest_wish_parse(struct guest_wish *wish, int argc, char **argv, bool import)
{
	*wish = (struct guest_wish){.guest = GUEST_NULL, .root = "", .argc = argc, .argv = argv};
	int result = take_options(wish, argc, argv);
	if (result || optind == argc)
		return result ? result : EXIT_USAGE;
	if (import ? optind + 1 == argc || wish->images : optind + 1 != argc || wish->definition || wish->nvram)
		return EXIT_USAGE;
	if (guest_new_name_wrong(argv[optind])) {
		fprintf(stderr, "'%s': %s\n", argv[optind], guest_new_name_wrong(argv[optind]));
		return EXIT_USAGE;
	}
	snprintf(wish->guest.name, sizeof wish->guest.name, "%s", argv[optind]);
	result = import ? take_images(wish, argc, argv) : 0;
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
