/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/guest/seed.h"

#include <regex.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"

#define CONFIG "#cloud-config\n"
#define NO_CARDS "version: 2\nethernets: {}\n"
#define MAC_KEY "macaddress: "
#define IP_KEY "\n    addresses:\n      - "
#define GATEWAY_KEY "\n        via: "
#define DNS_KEY "\n        - "
#define DHCP "\n    dhcp4: true"
/* systemd-networkd would ask for its lease by /etc/machine-id, which a clone shares with its original. */
#define BY_MAC "\n    dhcp-identifier: mac"

/*
 * cloud-init sets up the network only for a new instance id. But that would also replace the ssh host keys, reset
 * passwords and run the user data again. "updates" has it set up the network at each boot instead. It reads that too
 * late for the present boot, so the guest restarts once, unless the file in /run shows that the work is done.
 */
static const char renew_network[] = "updates:\n  network:\n    when: [boot-new-instance, boot]\n"
				    "bootcmd:\n  - test -e /run/cloud-init/sem/apply_network_config.once ||"
				    " ! mkdir /var/lib/cloud/instance/restarted 2>/dev/null || reboot\n";

void seed_free(struct seed *seed)
{
	for (int i = 0; i < SEED_FILES; i++)
		free(seed->text[i]);
	*seed = (struct seed){0};
}

/* ---- texts ---- */

/* An extended regular expression, in any case of letters. flags: REG_NEWLINE lets ^ match at each line. */
static bool matches(const char *text, const char *pattern, int flags)
{
	regex_t regex;
	if (regcomp(&regex, pattern, REG_EXTENDED | REG_ICASE | REG_NOSUB | flags) != 0)
		abort();
	bool found = regexec(&regex, text, 0, NULL, 0) == 0;
	regfree(&regex);
	return found;
}

static void put(char **text, char *new)
{
	free(*text);
	*text = new;
}

static void replace(char **text, const char *old, const char *new)
{
	const char *at = *text ? strstr(*text, old) : NULL;
	if (at)
		put(text, xasprintf("%.*s%s%s", (int)(at - *text), *text, new, at + strlen(old)));
}

/* Copies the word behind the key, without quotes. Returns where to search on; NULL: there is none, or no text. */
static const char *word_behind(char word[64], const char *text, const char *key)
{
	const char *at = text ? strstr(text, key) : NULL;
	*word = '\0';
	if (!at)
		return NULL;
	at += strlen(key);
	at += *at == '\'' || *at == '"';
	text_fit(word, 64, "%.*s", (int)strcspn(at, "'\" ,}\r\n"), at);
	return at;
}

/* A line with a YAML string in single quotes, where only the quote itself has to be doubled. */
static void add_line(struct text *yaml, const char *before, const char *s)
{
	text_add(yaml, "%s'", before);
	for (; *s; s++)
		text_add(yaml, *s == '\'' ? "''" : "%c", *s);
	text_add(yaml, "'\n");
}

/* ---- the network ---- */

bool seed_ip_parse(struct ipv4_net *ip, const char *word)
{
	if (!ipv4_net_parse(word, ip) || ip->prefix < 1 || ip->prefix > 31)
		return false;
	uint32_t hosts = ~ipv4_net_mask(ip->prefix), host = ip->address & hosts, first = ip->address >> 24;
	return first && first != 127 && first < 224 && (ip->prefix == 31 || (host && host != hosts));
}

void seed_address_inherit(struct seed_address *address, const struct seed_address *other)
{
	if (!other->ip.address || !ipv4_net_contains(other->ip, address->ip.address))
		return;
	if (!address->gateway && ipv4_net_contains(address->ip, other->gateway))
		address->gateway = other->gateway;
	if (!address->dns[0])
		memcpy(address->dns, other->dns, sizeof address->dns);
}

struct seed_address seed_address_of(const struct seed *seed)
{
	struct seed_address address = {0};
	char word[64];
	const char *at = word_behind(word, seed->text[SEED_NETWORK], IP_KEY);
	if (!seed_ip_parse(&address.ip, word))
		return (struct seed_address){0};
	if (word_behind(word, at, GATEWAY_KEY))
		ipv4_parse(word, &address.gateway);
	for (int i = 0; i < SEED_DNS_MAX && (at = word_behind(word, at, DNS_KEY)); i++)
		ipv4_parse(word, &address.dns[i]);
	return address;
}

/* Older releases of cloud-init do not know "to: default". */
static void add_address(struct text *yaml, const struct seed_address *address)
{
	text_add(yaml, IP_KEY "%s/%u", ipv4_text(address->ip.address).s, address->ip.prefix);
	if (address->gateway)
		text_add(yaml, "\n    routes:\n      - to: 0.0.0.0/0" GATEWAY_KEY "%s", ipv4_text(address->gateway).s);
	if (address->dns[0])
		text_add(yaml, "\n    nameservers:\n      addresses:");
	for (int i = 0; i < SEED_DNS_MAX && address->dns[i]; i++)
		text_add(yaml, DNS_KEY "%s", ipv4_text(address->dns[i]).s);
}

/* Cards are found by their MAC addresses, because their names differ between systems. */
static char *network_text(const struct guest *guest, const struct seed_address *address)
{
	struct text yaml = TEXT_NULL;
	text_add(&yaml, guest->nics ? "version: 2\nethernets:\n" : NO_CARDS);
	for (unsigned k = 0; k < guest->nics; k++) {
		text_add(&yaml, "  nic%u:\n    match:\n      " MAC_KEY "'%s'", k + 1, guest->nic[k].mac);
		if (k == 0 && address->ip.address)
			add_address(&yaml, address);
		else
			text_add(&yaml, BY_MAC DHCP);
		text_add(&yaml, "\n");
	}
	return text_take(&yaml);
}

/* ---- logins ---- */

/* A name such as own.yaml is rather that of a missing file. */
bool seed_user_valid(const char *name)
{
	return matches(name, "^[a-z_][a-z0-9_.-]{0,31}$", 0) &&
	       !matches(name, "\\.(ya?ml|cfg|conf|txt|sh)$|^user-?data$", 0);
}

static bool is_config(const char *text)
{
	return matches(text, "^[[:space:]]*(## template[^#]*)?#cloud-config", 0);
}

/* The usual damage from editors and web pages: a tab or no-break space where YAML needs a blank, or a code fence. */
static bool is_broken(const char *text)
{
	return is_config(text) && matches(text, "^(\t+[^\t#]|```| *(-|[a-z_]+:?)?\xc2\xa0)", REG_NEWLINE);
}

static bool has_login(const char *user_data)
{
	static const char logins[] =
		"^([^#]*[ {,\"])?(ssh.authorized.keys|ssh.import.id|(hashed_|plain_text_|ch)?passwd)\"? *:|^password "
		"*:";
	return user_data && matches(user_data, logins, REG_NEWLINE) && !is_broken(user_data);
}

static struct seed_login choose_login(const struct seed_options *options, struct report *report)
{
	struct seed_login login = options->given;
	if (login.keys || has_login(options->user_data))
		return login;
	login.key = options->profile_key;
	login.keys = options->profile_keys;
	if (login.keys && options->user_data)
		report_add(report, SEVERITY_NOTE, options->where,
			   "seems to set up no login, so the profile's ssh keys are added");
	return login;
}

char *seed_find_hash(const struct seed *seed, const char *start)
{
	for (int i = 0; i < SEED_FILES; i++) {
		const char *hash = seed->text[i] ? strstr(seed->text[i], start) : NULL;
		if (hash)
			return xstrndup(hash, strcspn(hash, "'\" ,}\n"));
	}
	return NULL;
}

void seed_replace_hash(struct seed *seed, const char *old, const char *new)
{
	for (int i = 0; i < SEED_FILES && !strstr(new, old); i++)
		while (seed->text[i] && strstr(seed->text[i], old))
			replace(&seed->text[i], old, new);
}

static void add_keys(struct text *yaml, const char *list, const struct seed_login *login)
{
	if (login->keys)
		text_add(yaml, "%s:\n", list);
	for (size_t i = 0; i < login->keys; i++)
		add_line(yaml, "  - ", login->key[i]);
}

/*
 * Keys are for root and for the first user, because some images do not let root in. A password works at the console
 * only. The user gets no group of that name: useradd fails if the image has one, such as "admin".
 */
static void add_users(struct text *yaml, const char *user, const struct seed_login *login)
{
	if (login->keys)
		text_add(yaml, "disable_root: false\n");
	if (user && strcmp(user, "root") != 0) {
		add_line(yaml, "user:\n  no_user_group: true\n  name: ", user);
		if (login->password_hash)
			add_line(yaml, "  lock_passwd: false\n  hashed_passwd: ", login->password_hash);
	}
	if (login->password_hash)
		add_line(yaml, "users:\n  - default\n  - name: root\n    lock_passwd: false\n    hashed_passwd: ",
			 login->password_hash);
}

/* ---- a person's user data ---- */

/* cloud-init tells the format by the first line, and ignores what it does not know. */
static char *tidy_user_data(const char *raw, const char *where, struct report *report)
{
	static const char formats[] = "^[[:space:]]*(#(!|cloud-config|cloud-boothook|include|part-handler|# template: "
				      "*jinja))|(^|\n)mime-version:";
	char *text = xstrdup(raw), *to = text;
	for (const char *c = raw; *c; c++)
		if (*c != '\r' || c[1] != '\n')
			*to++ = (char)(*c == '\r' ? '\n' : *c);
	*to = '\0';
	if (matches(text, formats, 0))
		return text;
	if (matches(text, "^ *[a-z_][a-z0-9_-]* *:( |$)", REG_NEWLINE)) {
		report_add(report, SEVERITY_NOTE, where, "lacks the first line #cloud-config, which is added");
		put(&text, xasprintf(CONFIG "%s", text));
	} else {
		report_warning(report, where, "begins with neither #cloud-config nor #!, so cloud-init will ignore it");
	}
	return text;
}

static void check_user_data(const struct seed_options *options, const struct seed_login *login, struct report *report)
{
	const char *text = options->user_data;
	if (!is_config(text))
		return;
	if (is_broken(text))
		report_warning(report, options->where,
			       "has tabs, no-break spaces or ``` where YAML forbids them, so cloud-init may ignore it");
	if (matches(text, "^network *:", REG_NEWLINE))
		report_warning(
			report, options->where,
			"cloud-init ignores 'network:' in user data; for a fixed address, give --ip ADDRESS/BITS");
	if (login->password_hash && matches(text, "^users *:", REG_NEWLINE))
		report_warning(report, options->where,
			       "has its own 'users:', so root gets a password only if it is set there");
	if (options->user && matches(text, "^user *:", REG_NEWLINE))
		report_warning(report, options->where, "has its own 'user:', which overrides --user");
}

/* ---- the whole ---- */

bool seed_lacks_login(const struct seed_options *options)
{
	struct report unsaid = REPORT_NULL; /* seed_make() says it */
	char *text = options->user_data ? tidy_user_data(options->user_data, options->where, &unsaid) : NULL;
	const bool has =
		options->given.keys || options->given.password_hash || options->profile_keys || has_login(text);
	report_free(&unsaid);
	free(text);
	return !has;
}

#define IDENTITY "instance-id: %s\nlocal-hostname: '%s'\n"

/* A list in user data replaces the same list in vendor data, but keys in meta data are added to those in user data. */
struct seed seed_make(const struct guest *guest, const struct seed_options *options, struct report *report)
{
	struct seed seed = {.text[SEED_NETWORK] = network_text(guest, &options->address)};
	struct seed_options tidy = *options;
	struct text meta = TEXT_NULL, own = TEXT_NULL;
	if (options->user_data)
		tidy.user_data = seed.text[SEED_USER] = tidy_user_data(options->user_data, options->where, report);
	const struct seed_login login = choose_login(&tidy, report);
	text_add(&meta, IDENTITY, guest->uuid, guest->name);
	add_users(&own, options->user, &login);
	if (options->user_data) {
		check_user_data(&tidy, &login, report);
		add_keys(&meta, "public-keys", &login);
	} else {
		add_line(&own, "hostname: ", guest->name);
		add_keys(&own, "ssh_authorized_keys", &login);
	}
	seed.text[options->user_data ? SEED_VENDOR : SEED_USER] = own.s ? xasprintf(CONFIG "%s", own.s) : NULL;
	text_free(&own);
	seed.text[SEED_META] = text_take(&meta);
	return seed;
}

static void rename_host(char **text, const char *from, const char *to)
{
	static const char *const quotes[] = {"", "'", "\""};
	for (size_t i = 0; i < sizeof quotes / sizeof *quotes; i++) {
		char *old = xasprintf("\nhostname: %s%s%s\n", quotes[i], from, quotes[i]);
		char *new = xasprintf("\nhostname: '%s'\n", to);
		replace(text, old, new);
		free(new);
		free(old);
	}
}

/*
 * The original may have been renamed, so its host name comes from the seed. The copy may get a name, and so a UUID,
 * that its disk has had before; therefore its instance id also depends on the old one.
 */
void seed_copy(struct seed *seed, const struct guest *guest, const struct seed_address *address)
{
	const char *meta = seed->text[SEED_META], *keys = meta ? strstr(meta, "\npublic-keys:") : NULL;
	char host[64], old[64], id[ID_TEXT];
	word_behind(host, meta, "local-hostname: ");
	word_behind(old, meta, "instance-id: ");
	id_derive(id, guest->uuid, "seed/%s", old);
	rename_host(&seed->text[SEED_USER], host, guest->name);
	keys = keys && !strstr(keys, "\ninstance-id:") && !strstr(keys, "\nlocal-hostname:") ? keys + 1 : "";
	put(&seed->text[SEED_META], xasprintf(IDENTITY "%s", id, guest->name, keys));
	put(&seed->text[SEED_NETWORK], network_text(guest, address));
}

/* The first MAC address in the text that the guest does not have; NULL: none. */
static const char *lost_mac(const char *network, const struct guest *guest)
{
	char word[64], mac[MAC_TEXT];
	while ((network = word_behind(word, network, MAC_KEY))) {
		bool lost = strlen(word) == MAC_TEXT - 1 && mac_read(mac, word);
		for (unsigned k = 0; k < guest->nics && lost; k++)
			lost = strcmp(guest->nic[k].mac, mac) != 0;
		if (lost)
			break;
	}
	return network;
}

static bool follow_cards(char **network, const struct guest *guest)
{
	bool changed = guest->nics && strcmp(*network, NO_CARDS) == 0;
	if (changed)
		put(network, network_text(guest, &(struct seed_address){0}));
	for (unsigned k = 0; k < guest->nics; k++) {
		const char *lost = strcasestr(*network, guest->nic[k].mac) ? NULL : lost_mac(*network, guest);
		if (!lost)
			continue;
		const char *rest = lost + MAC_TEXT - 1;
		bool old = starts_with(rest, "'" DHCP); /* as up to 0.3.0 */
		put(network, xasprintf("%.*s%s%s%s", (int)(lost - *network), *network, guest->nic[k].mac,
				       old ? "'" BY_MAC : "", rest + old));
		changed = true;
	}
	return changed;
}

bool seed_update_cards(struct seed *seed, const struct guest *guest, struct report *report)
{
	const char *vendor = seed->text[SEED_VENDOR] ?: CONFIG;
	if (!seed->text[SEED_NETWORK] || !follow_cards(&seed->text[SEED_NETWORK], guest))
		return false;
	if (strstr(vendor, renew_network))
		return true;
	if (!starts_with(vendor, CONFIG) || matches(vendor, "^(bootcmd|updates) *:", REG_NEWLINE)) {
		report_warning(report, guest->name,
			       "has vendor data of its own for cloud-init, so set up the new card on its console");
		return true;
	}
	put(&seed->text[SEED_VENDOR], xasprintf("%s\n%s", vendor, renew_network));
	bool by_hand = matches(seed->text[SEED_USER], "^bootcmd *:", REG_NEWLINE); /* that replaces ours */
	report_add(report, by_hand ? SEVERITY_WARNING : SEVERITY_NOTE, guest->name,
		   "from now on, cloud-init rewrites its network settings at each boot; if it has run before, %s",
		   by_hand ? "it has no network at its next start, so restart it once"
			   : "it restarts once during its next start");
	return true;
}
