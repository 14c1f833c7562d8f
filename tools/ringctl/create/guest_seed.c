/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_seed.h"

#include <archive.h>
#include <archive_entry.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/decode.h"
#include "base/read_file.h"
#include "base/text.h"
#include "guest_password.h"
#include "plan/profile/profile_values.h"
#include "plan/profile/ssh_keys.h"
#include "ringctl/guest/guest_read.h"
#include "sys/os/publish.h"

#define TEXT_LIMIT (1 << 20)
#define MADE_HASH "$6$" GUEST_PASSWORD_MARK

/* ---- the image ---- */

static const char *const file_names[SEED_FILES] = {"user-data", "meta-data", "network-config", "vendor-data"};

/* libarchive adds the extensions by which Linux and Windows can read a name like "user-data". */
static bool put(struct archive *archive, const char *name, const char *text)
{
	struct archive_entry *entry = archive_entry_new();
	size_t length = strlen(text);
	archive_entry_set_pathname(entry, name);
	archive_entry_set_mode(entry, S_IFREG | 0444);
	archive_entry_set_size(entry, (la_int64_t)length);
	archive_entry_set_mtime(entry, 0, 0);
	bool fine = archive_write_header(archive, entry) == ARCHIVE_OK &&
		    archive_write_data(archive, text, length) == (la_ssize_t)length;
	archive_entry_free(entry);
	return fine;
}

static la_ssize_t collect(struct archive *archive, void *image, const void *bytes, size_t length)
{
	(void)archive;
	text_add_bytes(image, bytes, length);
	return (la_ssize_t)length;
}

static int store(const struct seed *seed, const struct guest_site *site, int volume, const char *folder,
		 struct report *report)
{
	const struct path path = guest_site_file(site, volume, folder, GUEST_SEED);
	struct text image = TEXT_NULL;
	struct archive *archive = archive_write_new();
	bool fine = archive_write_set_format_iso9660(archive) == ARCHIVE_OK &&
		    archive_write_set_format_option(archive, "iso9660", "volume-id", "CIDATA") == ARCHIVE_OK &&
		    archive_write_open(archive, &image, NULL, collect, NULL) == ARCHIVE_OK;
	for (int i = 0; i < SEED_FILES && fine; i++)
		fine = !seed->text[i] || put(archive, file_names[i], seed->text[i]);
	int result = archive_write_close(archive) == ARCHIVE_OK && fine
			     ? publish(path.s, image.s, image.length, 0600, report)
			     : report_error(report, path.s, "cannot be written: %s",
					    archive_error_string(archive) ?: "unknown");
	archive_write_free(archive);
	text_free(&image);
	return result;
}

/* False: it is no text of a seed, and would be lost if the seed were written again. */
static bool take(struct seed *seed, struct archive *archive, struct archive_entry *entry)
{
	const size_t size = (size_t)archive_entry_size(entry);
	for (int i = 0; i < SEED_FILES && size / 4 <= TEXT_LIMIT; i++)
		if (!seed->text[i] && strcmp(archive_entry_pathname(entry) ?: "", file_names[i]) == 0) {
			seed->text[i] = xcalloc(1, size + 1);
			return archive_read_data(archive, seed->text[i], size) >= 0 && strlen(seed->text[i]) == size;
		}
	return archive_entry_filetype(entry) == AE_IFDIR;
}

/* False: the guest has no seed, or one that cannot be changed, of which a report is warned. */
static bool load(struct seed *seed, const struct guest_site *site, int volume, const char *folder,
		 struct report *report)
{
	const struct path path = guest_site_file(site, volume, folder, GUEST_SEED);
	struct archive *archive = archive_read_new();
	struct archive_entry *entry;
	*seed = (struct seed){0};
	archive_read_support_format_iso9660(archive);
	int status = archive_read_open_filename(archive, path.s, 1 << 16);
	while (status == ARCHIVE_OK && (status = archive_read_next_header(archive, &entry)) == ARCHIVE_OK)
		status = take(seed, archive, entry) ? ARCHIVE_OK : ARCHIVE_FATAL;
	bool whole = status == ARCHIVE_EOF && seed->text[SEED_USER];
	if (!whole && report && access(path.s, F_OK) == 0)
		report_warning(report, GUEST_SEED,
			       "is damaged or was not made by Ringlet, and stays as it is; check the guest's network "
			       "settings on its console");
	if (!whole)
		seed_free(seed);
	archive_read_free(archive);
	return whole;
}

/* ---- fixed addresses ---- */

/* NULL: the profile does not know this address. */
static const char *owner_of(uint32_t ip, const struct profile *profile)
{
	for (int i = 0; i < NODES_MAX; i++)
		if (ip == profile->nodes[i].address || ip == profile->nodes[i].ipmi)
			return profile->nodes[i].name;
	return ip == profile->address ? "the cluster" : NULL;
}

int guest_seed_complete(struct seed_address *address, const struct profile *profile, struct report *report)
{
	struct seed_address lan = {.ip = profile->network, .gateway = profile->gateway};
	const uint32_t ip = address->ip.address;
	if (!ip)
		return address->gateway || address->dns[0]
			       ? report_error(report, address->gateway ? "--gateway" : "--dns", "needs --ip")
			       : 0;
	for (size_t i = 0; i < profile->dns.count && i < SEED_DNS_MAX; i++)
		ipv4_parse(profile->dns.items[i], &lan.dns[i]);
	seed_address_inherit(address, &lan);
	address->dns[0] = address->dns[0] ?: address->gateway;
	const char *owner = ip == address->gateway ? "the gateway" : owner_of(ip, profile);
	if (owner)
		return report_error(report, "--ip", "%s belongs to %s", ipv4_text(ip).s, owner);
	if (address->gateway && !ipv4_net_contains(address->ip, address->gateway))
		return report_error(report, "--gateway", "%s is not in the network of --ip",
				    ipv4_text(address->gateway).s);
	return 0;
}

/* False: the guest has no seed. */
static bool address_of(struct seed_address *address, const struct guest_site *site, int volume, const char *name)
{
	struct seed seed;
	bool has = load(&seed, site, volume, name, NULL);
	*address = seed_address_of(&seed);
	seed_free(&seed);
	return has;
}

/* Looks only at the same volume. The other guest may be about to be replaced, so this is no error. */
static void check_address(const struct seed_address *address, const struct guest_make *make, struct report *report)
{
	char **names;
	struct seed_address other;
	int count = address->ip.address ? guest_site_names(make->site, make->volume, &names, report) : -1;
	if (count < 0)
		return;
	for (int i = 0; i < count; i++)
		if (address_of(&other, make->site, make->volume, names[i]) && other.ip.address == address->ip.address)
			report_warning(report, "--ip", "%s was given to %s too; do not run both in one network",
				       ipv4_text(other.ip.address).s, names[i]);
	guest_names_free(names, count);
	if (!address->gateway)
		report_add(report, SEVERITY_NOTE, make->name, "has no gateway, so it reaches only its own network");
}

int guest_seed_address(struct seed_address *address, const char *word, const struct guest_site *site, int volume,
		       const char *name, struct report *report)
{
	struct seed_address old;
	if (!seed_ip_parse(&address->ip, word))
		return report_error(report, "--ip", "'%s' is not possible; give " GUEST_IP_WORDS, word);
	if (!address_of(&old, site, volume, name))
		return report_error(report, "--ip", "%s is no cloud guest; set the clone's address on its console",
				    name);
	seed_address_inherit(address, &old);
	return guest_seed_complete(address, &site->self.profile, report);
}

/* ---- a new seed ---- */

/* Free it. NULL: see the report. */
static char *read_user_data(const char *path, struct report *report)
{
	struct text_error wrong;
	char *text = text_read(path, TEXT_LIMIT, "UTF-8", &wrong);
	if (!text)
		text_error_report(&wrong, path, report);
	return text;
}

bool guest_seed_is_key(const char *value)
{
	return strchr(value, ' ') && (strstr(value, "AAAA") || strstr(value, "KEY--")) && access(value, F_OK) < 0;
}

static int add_keys(struct argv *keys, const char *value, struct report *report)
{
	const int result = guest_seed_is_key(value) ? ssh_keys_parse(keys, value, "--ssh-key", report)
						    : ssh_keys_read(keys, value, report);
	return result == 0 ? 0 : -1;
}

static const char *folder_name(const struct guest_make *make)
{
	return strrchr(make->folder, '/') + 1;
}

int guest_seed_make(struct guest_wish *wish, const struct guest_make *make, struct report *report)
{
	const struct profile *profile = &make->site->self.profile;
	wish->guest.seed = wish->cloud || wish->ssh_keys || wish->password_hash || wish->user_data || wish->user ||
			   wish->address.ip.address;
	if (!wish->guest.seed)
		return 0;
	char *text = wish->user_data ? read_user_data(wish->user_data, report) : NULL;
	struct seed_options wanted = {
		.given = {.password_hash = wish->password_hash},
		.profile_key = profile->ssh_keys.items,
		.profile_keys = profile->ssh_keys.count,
		.user = wish->user,
		.user_data = text,
		.where = wish->user_data,
		.address = wish->address,
	};
	int result = wish->user_data && !text ? -1 : 0;
	if (text && plain_text_flaw(text, strlen(text)) >= 0)
		result = report_error(report, wish->user_data,
				      "is not plain text in UTF-8, so cloud-init cannot read it");
	struct argv keys = ARGV_NULL;
	for (unsigned i = 0; i < wish->ssh_keys && result == 0; i++)
		result = add_keys(&keys, wish->ssh_key[i], report);
	wanted.given.key = keys.word;
	wanted.given.keys = keys.count;
	char *own_hash = NULL;
	if (result == 0 && !wish->plan && seed_lacks_login(&wanted)) {
		wanted.given.password_hash = own_hash = guest_password_make(make->site, report);
		result = own_hash ? 0 : -1;
	}
	if (result == 0) {
		struct seed seed = seed_make(&wish->guest, &wanted, report);
		check_address(&wish->address, make, report);
		result = wish->plan ? 0 : store(&seed, make->site, make->volume, folder_name(make), report);
		seed_free(&seed);
	}
	argv_free(&keys);
	free(own_hash);
	free(text);
	return result;
}

bool guest_seed_has_hash(const struct guest_site *site, int volume, const char *name, const char *hash)
{
	struct seed seed;
	load(&seed, site, volume, name, NULL);
	char *found = seed_find_hash(&seed, hash);
	const bool has = found;
	free(found);
	seed_free(&seed);
	return has;
}

char *guest_seed_made_hash(const struct guest_site *site, int volume, const char *folder)
{
	struct seed seed;
	load(&seed, site, volume, folder, NULL);
	char *hash = seed_find_hash(&seed, MADE_HASH);
	seed_free(&seed);
	return hash;
}

/* ---- changing one ---- */

/* As much of the guest in this folder as a seed depends on. */
static struct guest defined(const struct guest_site *site, int volume, const char *folder, const char *name)
{
	struct guest guest = GUEST_NULL;
	struct guest_facts facts;
	guest_site_facts(&facts, site, volume, folder);
	text_fit(guest.name, sizeof guest.name, "%s", name);
	for (; guest.nics < facts.macs && guest.nics < GUEST_NICS_MAX; guest.nics++)
		mac_read(guest.nic[guest.nics].mac, facts.mac[guest.nics]);
	guest_identify(&guest, site->self.cluster.id);
	guest_facts_free(&facts);
	return guest;
}

/* Releases up to 0.6.0 put the hash of the nodes' password into seeds. */
static int renew_password(struct seed *seed, const struct guest_site *site, struct report *report)
{
	const char *nodes = site->self.profile.root_password_hash;
	char *old = seed_find_hash(seed, MADE_HASH);
	if (!old && nodes)
		old = seed_find_hash(seed, nodes);
	char *new = old ? guest_password_make(site, report) : NULL;
	const int result = old && !new ? -1 : 0;
	if (new)
		seed_replace_hash(seed, old, new);
	free(new);
	free(old);
	return result;
}

int guest_seed_copy(const struct guest_make *make, const struct seed_address *address, struct report *report)
{
	struct seed seed;
	const struct guest guest = defined(make->site, make->volume, folder_name(make), make->name);
	if (address->ip.address && !guest.nics)
		return report_error(report, "--ip", "needs a network card");
	if (!load(&seed, make->site, make->volume, folder_name(make), report))
		return address->ip.address ? report_error(report, "--ip", "is only for cloud guests") : 0;
	const uint32_t old = seed_address_of(&seed).ip.address;
	if (old && !address->ip.address)
		report_warning(report, make->name,
			       "uses DHCP, because %s belongs to its original; a clone can be given its own address",
			       ipv4_text(old).s);
	check_address(address, make, report);
	seed_copy(&seed, &guest, address);
	int result = renew_password(&seed, make->site, report);
	if (result == 0)
		result = store(&seed, make->site, make->volume, folder_name(make), report);
	seed_free(&seed);
	return result;
}

int guest_seed_update_cards(const struct guest_site *site, int volume, const char *name, struct report *report)
{
	struct seed seed;
	if (!load(&seed, site, volume, name, report))
		return 0;
	const struct guest guest = defined(site, volume, name, name);
	int result = seed_update_cards(&seed, &guest, report) ? store(&seed, site, volume, name, report) : 0;
	seed_free(&seed);
	return result;
}
