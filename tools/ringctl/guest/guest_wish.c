/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_wish.h"

#include <getopt.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/num.h"
#include "base/option.h"
#include "guest_args.h"
#include "plan/profile/profile_values.h"
#include "ringctl/commands.h"
#include "ringctl/import/piece.h"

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

/* The node that has the volume downloads a URL itself. */
static const char *take_image(struct guest_wish *wish, const char *value)
{
	if (wish->images == GUEST_DISKS_MAX)
		return option_flaw("at most %d images can be given; of a VMDK in slices, name only the small file that "
				   "describes it",
				   GUEST_DISKS_MAX);
	const char **image = &wish->image[wish->images++];
	*image = value;
	return piece_is_url(value) ? NULL : take_file(wish, image, value);
}

static const char *take_digest(struct guest_wish *wish, const char *value)
{
	const char *digest = value + (strncasecmp(value, "sha256:", 7) == 0 ? 7 : 0);
	if (wish->digests == GUEST_DISKS_MAX)
		return too_many("--sha256", GUEST_DISKS_MAX);
	wish->sha256[wish->digests++] = digest;
	return strlen(digest) == 64 && strspn(digest, "0123456789abcdefABCDEF") == 64
		       ? NULL
		       : wrong("--sha256", value, "the 64 hexadecimal digits that sha256sum prints");
}

static const char *take_size(const struct guest_wish *wish, uint64_t *size, const char *option, const char *value)
{
	const char *flaw = guest_size_wrong(size, value), *next = optind < wish->argc ? wish->argv[optind] : "";
	char joined[32];
	snprintf(joined, sizeof joined, "%s %s", value, next);
	if (flaw && size_parse(joined, size))
		return option_flaw("%s: '%s' is a word of its own here; write %s%s", option, next, value, next);
	return flaw ? option_flaw("%s: '%s' %s", option, value, flaw) : NULL;
}

static const char *take_bridge(struct guest_wish *wish, const char *value)
{
	if (wish->bridges == GUEST_NICS_MAX)
		return too_many("--bridge", GUEST_NICS_MAX);
	if (!guest_bridge_valid(value))
		return wrong("--bridge", value, "the name of a bridge, such as br0");
	snprintf(wish->guest.nic[wish->bridges].bridge, sizeof wish->guest.nic[0].bridge, "%s", value);
	wish->bridges++;
	return NULL;
}

/* "2=dmz" is for card 2 alone. Without a number it is for the next card. */
static const char *take_network(struct guest_wish *wish, const char *value)
{
	if (*value >= '1' && *value < '1' + GUEST_NICS_MAX && value[1] == '=') {
		wish->network[*value - '1'] = value + 2;
		return strcmp(value + 2, "none") == 0 ? wrong("--network", value, "none alone, for no card at all")
						      : NULL;
	}
	if (wish->bridges == GUEST_NICS_MAX)
		return too_many("--network", GUEST_NICS_MAX);
	wish->network[wish->bridges] = value;
	return take_bridge(wish, strcmp(value, "none") == 0 ? value : LAN_BRIDGE);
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

static const char *take_bus(struct guest_wish *wish, const char *value)
{
	wish->bus = true;
	for (int k = 0; k < GUEST_DISKS_MAX; k++)
		if (!guest_bus_parse(&wish->guest.disk[k].bus, value))
			return wrong("--bus", value, GUEST_BUS_WORDS);
	return NULL;
}

static const char *take_model(struct guest_wish *wish, const char *value)
{
	wish->model = true;
	for (int k = 0; k < GUEST_NICS_MAX; k++)
		if (!guest_model_parse(&wish->guest.nic[k].model, value))
			return wrong("--nic", value, GUEST_MODEL_WORDS);
	return NULL;
}

enum option_id {
	MEMORY,
	DISK,
	PASSWORD_HASH,
	APPEND,
	BRIDGE,
	NETWORK,
	MAC,
	NIC,
	BUS,
	CACHE,
	FIRMWARE,
	FORMAT,
	SHA256,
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
		wish->cloud = true;
		return wish->images ? too_many("--cloud", 1) : take_image(wish, value);
	case SSH_KEY:
		return wish->ssh_keys == keys_max ? too_many("--ssh-key", (int)keys_max)
						  : take_file(wish, &wish->ssh_key[wish->ssh_keys++], value);
	default:
		return piece_is_url(value) ? "only disk images can come from a URL; download the other files first"
					   : take_file(wish, single[id], value);
	}
}

static const char *set_option(void *to, int id, const char *value)
{
	struct guest_wish *wish = to;
	struct guest *guest = &wish->guest;
	switch (id) {
	case MEMORY:
		return take_size(wish, &guest->memory, "--memory", value);
	case DISK:
		return guest->disks == GUEST_DISKS_MAX
			       ? too_many("--disk", GUEST_DISKS_MAX)
			       : take_size(wish, &guest->disk[guest->disks++].size, "--disk", value);
	case PASSWORD_HASH:
		wish->password_hash = value;
		return password_hash_flaw(value) ? option_flaw("--password-hash: %s", password_hash_flaw(value)) : NULL;
	case APPEND:
		free(guest->append);
		guest->append = xstrdup(value);
		return NULL;
	case BRIDGE:
		return take_bridge(wish, value);
	case NETWORK:
		return take_network(wish, value);
	case MAC:
		return take_mac(wish, value);
	case NIC:
		return take_model(wish, value);
	case BUS:
		return take_bus(wish, value);
	case FORMAT:
		wish->raw = strcasecmp(value, "raw") == 0;
		return wish->raw ? NULL
				 : wrong("--format", value, "raw, or leave it out: other formats are recognised");
	case SHA256:
		return take_digest(wish, value);
	case CACHE:
		return guest_cache_parse(&guest->cache, value)
			       ? NULL
			       : wrong("--cache", value, "none, writeback, directsync or unsafe");
	case FIRMWARE:
		wish->firmware = true;
		return guest_firmware_parse(&guest->firmware, value) ? NULL
								     : wrong("--firmware", value, GUEST_FIRMWARE_WORDS);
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
	if (wish->definition || wish->nvram || wish->plan)
		return "--definition, --nvram and --plan are only for import";
	return count > 1 ? option_flaw(OPTION_UNEXPECTED, words[1]) : take_name(wish, count, words);
}

static const char *import_words(void *to, int count, char **words)
{
	struct guest_wish *wish = to;
	if (wish->cloud)
		return "--cloud is only for create";
	const char *flaw = count == 1 ? "the disk images are missing" : take_name(wish, count, words);
	for (int i = 1; i < count && !flaw; i++)
		flaw = take_image(wish, words[i]);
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
		{"network", .id = NETWORK},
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
		{"format", .id = FORMAT},
		{"sha256", .id = SHA256},
		{"plan", .flag = &wish->plan},
		{"json", .flag = &wish->json},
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

/* ---- the whole ---- */

/* One port for each bridge or address given, else one on br0. "--bridge none" means no port. */
static void settle_nics(struct guest_wish *wish)
{
	struct guest *guest = &wish->guest;
	guest->nics = wish->macs > guest->nics ? wish->macs : guest->nics;
	guest->nics = wish->bridges > guest->nics ? wish->bridges : guest->nics;
	for (unsigned i = guest->nics; i < GUEST_NICS_MAX; i++)
		guest->nics = wish->network[i] ? i + 1 : guest->nics;
	guest->nics = guest->nics ? guest->nics : 1;
	for (unsigned i = 0; i < guest->nics; i++)
		if (!*guest->nic[i].bridge)
			strcpy(guest->nic[i].bridge, "br0");
	if (wish->bridges == 1 && strcmp(guest->nic[0].bridge, "none") == 0)
		guest->nics = 0;
}

/* early: the images have not been looked into, and may still tell what is missing. */
static int judge(struct guest_wish *wish, bool early)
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
	if (wish->digests && wish->digests != wish->images)
		report_error(&report, "--sha256", "give it once for each image, in their order");
	if (wish->json && !wish->plan)
		report_error(&report, "--json", "needs --plan");
	if (wish->nvram && !guest->firmware && !early)
		report_error(&report, "--nvram", "needs --firmware uefi or secure, because a BIOS keeps no such file");
	if (!guest->disks && !wish->images && !wish->iso && !wish->kernel)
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
	wish->guest.kernel = wish->kernel;
	wish->guest.initrd = wish->initrd;
	if (result || !wish->images)
		return result ? result : guest_wish_settle(wish);
	struct guest_wish so_far = *wish; /* a typing error must not cost a download */
	if (import && !so_far.guest.memory)
		so_far.guest.memory = 1 << 30;
	settle_nics(&so_far);
	return judge(&so_far, true);
}

const char *guest_network_bridge(const struct cluster *cluster, const char *word, struct report *report)
{
	const struct cluster_network *network = cluster_network(cluster, word);
	if (network || strcmp(word, "none") == 0)
		return network ? network->bridge : word;
	char *names = cluster_network_names(cluster);
	report_error(report, "--network",
		     "this cluster has no network '%s'; use %s, or add a guest-vlan to the profile", word, names);
	free(names);
	return NULL;
}

int guest_wish_networks(struct guest_wish *wish, const struct cluster *cluster)
{
	struct report report = REPORT_NULL;
	for (unsigned k = 0; k < GUEST_NICS_MAX; k++) {
		const char *bridge = wish->network[k] ? guest_network_bridge(cluster, wish->network[k], &report) : NULL;
		if (bridge && strcmp(bridge, "none") == 0 && wish->bridges > 1)
			report_error(&report, "--network", "none means no card at all; give it alone");
		else if (bridge)
			snprintf(wish->guest.nic[k].bridge, sizeof wish->guest.nic[k].bridge, "%s", bridge);
	}
	bool good = !report.errors;
	guest_say(&report);
	return good ? 0 : option_point_to_help();
}

int guest_wish_settle(struct guest_wish *wish)
{
	settle_nics(wish);
	return judge(wish, false);
}

void guest_wish_free(struct guest_wish *wish)
{
	guest_free(&wish->guest);
	free(wish->nvram_found);
}
