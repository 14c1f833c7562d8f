/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_wish.h"

#include <getopt.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/num.h"
#include "base/option.h"
#include "base/text.h"
#include "guest_seed.h"
#include "plan/profile/profile_values.h"
#include "ringctl/guest/guest_args.h"
#include "ringctl/import/source_file.h"

/* ---- single options; each function returns NULL, or says what is wrong ---- */

static const char *wrong(const char *option, const char *value, const char *accepted)
{
	return option_error("%s: '%s' is not possible; give %s", option, value, accepted);
}

static const char *too_many(const char *option, int most)
{
	return option_error("%s: at most %d can be given", option, most);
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
		return option_error(
			"at most %d images can be given; of a VMDK in slices, name only the small file that "
			"describes it",
			GUEST_DISKS_MAX);
	const char **image = &wish->image[wish->images++];
	*image = value;
	return source_file_is_url(value) ? NULL : take_file(wish, image, value);
}

/* It is read from beside its snapshot, and travels to another node with that. */
static const char *take_base(struct guest_wish *wish, const char *value)
{
	if (wish->bases == GUEST_BASES_MAX)
		return too_many("--base", GUEST_BASES_MAX);
	wish->base[wish->bases++] = value;
	return NULL;
}

static const char *take_digest(struct guest_wish *wish, const char *value)
{
	const char *digest = source_file_digits(value);
	if (wish->digests == GUEST_DISKS_MAX)
		return too_many("--sha256", GUEST_DISKS_MAX);
	wish->sha256[wish->digests++] = digest;
	return digest ? NULL : wrong("--sha256 or --sha512", value, SOURCE_DIGEST_WORDS);
}

static const char *take_size(uint64_t *size, const char *option, const char *value)
{
	const char *flaw = guest_size_wrong(size, value);
	return flaw ? option_error("%s: '%s' %s", option, value, flaw) : NULL;
}

static const char *take_bridge(struct guest_wish *wish, const char *value)
{
	if (wish->bridges == GUEST_NICS_MAX)
		return too_many("--bridge", GUEST_NICS_MAX);
	if (!guest_bridge_valid(value))
		return wrong("--bridge", value, "the name of a bridge, such as br0");
	text_fit(wish->guest.nic[wish->bridges].bridge, sizeof wish->guest.nic[0].bridge, "%s", value);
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

static const char *take_memory(struct guest_wish *wish, const char *value)
{
	return take_size(&wish->guest.memory, "--memory", value);
}

static const char *take_disk(struct guest_wish *wish, const char *value)
{
	if (wish->guest.disks == GUEST_DISKS_MAX)
		return too_many("--disk", GUEST_DISKS_MAX);
	return take_size(&wish->guest.disk[wish->guest.disks++].size, "--disk", value);
}

static const char *take_cloud(struct guest_wish *wish, const char *value)
{
	wish->cloud = true;
	return wish->images ? too_many("--cloud", 1) : take_image(wish, value);
}

static const char *take_key(struct guest_wish *wish, const char *value)
{
	const unsigned most = sizeof wish->ssh_key / sizeof *wish->ssh_key;
	if (wish->ssh_keys == most)
		return too_many("--ssh-key", (int)most);
	const char **key = &wish->ssh_key[wish->ssh_keys++];
	*key = value;
	return guest_seed_is_key(value) ? NULL : take_file(wish, key, value);
}

static const char *take_user(struct guest_wish *wish, const char *value)
{
	wish->user = value;
	return seed_user_valid(value) ? NULL
				      : wrong("--user", value, "a name such as anna, or --user-data with a file");
}

static const char *take_ip(struct guest_wish *wish, const char *value)
{
	if (wish->address.ip.address)
		return too_many("--ip", 1);
	return seed_ip_parse(&wish->address.ip, value) ? NULL : wrong("--ip", value, GUEST_IP_WORDS);
}

static const char *take_address(uint32_t *address, const char *option, const char *value)
{
	return ipv4_parse(value, address) && *address ? NULL : wrong(option, value, "one address, such as 192.168.2.1");
}

static const char *take_gateway(struct guest_wish *wish, const char *value)
{
	return take_address(&wish->address.gateway, "--gateway", value);
}

static const char *take_dns(struct guest_wish *wish, const char *value)
{
	for (int i = 0; i < SEED_DNS_MAX; i++)
		if (!wish->address.dns[i])
			return take_address(&wish->address.dns[i], "--dns", value);
	return too_many("--dns", SEED_DNS_MAX);
}

static const char *take_priority(struct guest_wish *wish, const char *value)
{
	return priority_parse(&wish->guest.priority, value) ? NULL : wrong("--priority", value, "high, normal or low");
}

/* Options that name a file, or whose order counts. */
static const char *take_option(struct guest_wish *wish, const struct call_option *option)
{
	const struct {
		const char *name, *(*take)(struct guest_wish *wish, const char *value), **file;
	} takers[] = {
		{"memory", .take = take_memory},
		{"disk", .take = take_disk},
		{"cloud", .take = take_cloud},
		{"ssh-key", .take = take_key},
		{"user", .take = take_user},
		{"ip", .take = take_ip},
		{"gateway", .take = take_gateway},
		{"dns", .take = take_dns},
		{"bridge", .take = take_bridge},
		{"network", .take = take_network},
		{"mac", .take = take_mac},
		{"nic", .take = take_model},
		{"bus", .take = take_bus},
		{"priority", .take = take_priority},
		{"base", .take = take_base},
		{"sha256", .take = take_digest},
		{"sha512", .take = take_digest},
		{"iso", .file = &wish->iso},
		{"drivers", .file = &wish->drivers},
		{"kernel", .file = &wish->kernel},
		{"initrd", .file = &wish->initrd},
		{"nvram", .file = &wish->nvram},
		{"user-data", .file = &wish->user_data},
		{"definition", .file = &wish->definition},
	};
	for (size_t i = 0; i < sizeof takers / sizeof *takers; i++) {
		if (strcmp(takers[i].name, option->name) != 0)
			continue;
		if (takers[i].take)
			return takers[i].take(wish, option->value);
		return source_file_is_url(option->value)
			       ? "only disk images can come from a URL; download the other files first"
			       : take_file(wish, takers[i].file, option->value);
	}
	return NULL;
}

static const char *take_values(struct guest_wish *wish, const struct call *call)
{
	const char *format = call_option(call, "format"), *cache = call_option(call, "cache");
	const char *firmware = call_option(call, "firmware"), *flaw = guest_new_name_wrong(call->word[0]);
	if (flaw)
		return option_error("'%s': %s", call->word[0], flaw);
	if (wish->password_hash && password_hash_flaw(wish->password_hash))
		return option_error("--password-hash: %s", password_hash_flaw(wish->password_hash));
	if (format && strcasecmp(format, "raw") != 0)
		return wrong("--format", format, "raw, or leave it out: other formats are recognised");
	if (cache && !guest_cache_parse(&wish->guest.cache, cache))
		return wrong("--cache", cache, "none, writeback, directsync or unsafe");
	if (firmware && !guest_firmware_parse(&wish->guest.firmware, firmware))
		return wrong("--firmware", firmware, GUEST_FIRMWARE_WORDS);
	for (const struct call_option *option = call->option; option->name && !flaw; option++)
		flaw = take_option(wish, option);
	for (char **word = call->word + 1; *word && !flaw; word++)
		flaw = take_image(wish, *word);
	return flaw;
}

/* 0, or the exit status. */
static int read_line(struct guest_wish *wish, const struct call *call)
{
	struct guest *guest = &wish->guest;
	*wish = (struct guest_wish){.guest = GUEST_NULL, .volume = call_option(call, "volume"), .typed = call->typed};
	wish->here = call_option(call, "here");
	wish->emulate = call_option(call, "emulate");
	wish->delete_export = call_option(call, "delete-export");
	wish->no_wait = call_option(call, "no-wait");
	wish->plan = call_option(call, "plan");
	wish->json = call_option(call, "json");
	wish->raw = call_option(call, "format");
	wish->firmware = call_option(call, "firmware");
	wish->password_hash = call_option(call, "password-hash");
	text_fit(guest->name, sizeof guest->name, "%s", call->word[0]);
	guest->cpus = call_number(call, "cpus");
	guest->append = call_option(call, "append") ? xstrdup(call_option(call, "append")) : NULL;
	guest->tpm = call_option(call, "tpm");
	guest->windows = call_option(call, "windows");
	guest->headless = call_option(call, "headless");
	guest->unprotected = call_option(call, "unprotected");
	guest->autostart = !call_option(call, "no-autostart") && !guest->unprotected;
	for (int i = 0; i < GUEST_DISKS_MAX; i++)
		guest->disk[i].thin = call_option(call, "thin");
	const char *flaw = take_values(wish, call);
	return flaw ? option_wrong("%s", flaw) : 0;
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
	if (wish->address.ip.address && !guest->nics)
		report_error(&report, "--ip", "needs a network card");
	if (wish->nvram && !guest->firmware && !early)
		report_error(&report, "--nvram", "needs --firmware uefi or secure, because a BIOS keeps no such file");
	if (!guest->disks && !wish->images && !wish->iso && !wish->kernel)
		report_error(&report, NULL,
			     "the guest has nothing to start from; give --disk, --iso, --cloud or --kernel");
	bool good = !report.errors;
	guest_say(&report);
	return good ? 0 : option_point_to_help();
}

int guest_wish_parse(struct guest_wish *wish, const struct call *call)
{
	int result = read_line(wish, call);
	if (!result && wish->json && !wish->plan && !call_is(call, "create"))
		result = option_wrong("--json needs --plan");
	wish->guest.kernel = wish->kernel;
	wish->guest.initrd = wish->initrd;
	if (result || !wish->images)
		return result ? result : guest_wish_settle(wish);
	struct guest_wish so_far = *wish; /* a typing error must not cost a download */
	if (call_is(call, "import") && !so_far.guest.memory)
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
			text_fit(wish->guest.nic[k].bridge, sizeof wish->guest.nic[k].bridge, "%s", bridge);
	}
	guest_seed_complete(&wish->address, cluster->profile, &report);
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
	free(wish->media[0]);
	free(wish->media[1]);
}
