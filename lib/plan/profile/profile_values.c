/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/profile/profile_values.h"

#include <fnmatch.h>
#include <nettle/base64.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/num.h"
#include "base/text.h"
#include "plan/profile/profile.h"

#define LOWER "abcdefghijklmnopqrstuvwxyz"
#define UPPER "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define DIGITS "0123456789"
#define IPMI_USER_MAX 16

static bool only(const char *s, const char *allowed)
{
	return s[strspn(s, allowed)] == '\0';
}

static bool is_one_of(char c, const char *allowed)
{
	return c && strchr(allowed, c);
}

/* Also those of word processors and chats. */
static bool begins_with_quote(const char *s)
{
	static const char *const quotes[] = {"\"",     "'",	 "\u201c", "\u201d", "\u201e",
					     "\u2018", "\u2019", "\u201a", "\u00ab"};
	for (size_t i = 0; i < sizeof quotes / sizeof *quotes; i++)
		if (starts_with(s, quotes[i]))
			return true;
	return false;
}

long plain_text_flaw(const char *bytes, size_t length)
{
	for (size_t i = 0, here; i < length; i += here) {
		unsigned char c = (unsigned char)bytes[i];
		here = utf8_length(bytes + i, length - i);
		if (here == 0 || c == 0x7f || (c < 0x20 && !is_one_of(bytes[i], "\t\r\n")))
			return (long)i;
		if (c == 0xc2 && (unsigned char)bytes[i + 1] < 0xa0) /* control characters, too, for some terminals */
			return (long)i;
	}
	return -1;
}

/* --- names ------------------------------------------------------------------------------ */

/* Apart from them the name is fine. */
static bool has_capitals(const char *s)
{
	return strcspn(s, UPPER) < strlen(s) && only(s, LOWER UPPER DIGITS "-");
}

const char *cluster_name_flaw(const char *s)
{
	if (has_capitals(s))
		return "has capital letters; write it in lower case";
	if (strlen(s) > CLUSTER_NAME_MAX)
		return "is longer than 15 characters";
	if (!is_one_of(*s, LOWER))
		return "must begin with a letter from a to z";
	if (!only(s, LOWER DIGITS "-"))
		return "may contain only a-z, 0-9 and '-'";
	return NULL;
}

/* Stricter than RFC 1123: only lower case, because DRBD compares names letter by letter, and not a number. */
const char *node_name_flaw(const char *s)
{
	size_t length = strlen(s);
	if (length == 0)
		return "is empty; write [node NAME]";
	if (strchr(s, '.'))
		return "has a domain; write only the part before the first dot";
	if (has_capitals(s))
		return "has capital letters; write it in lower case";
	if (length > NODE_NAME_MAX)
		return "is longer than 11 characters; the interface \"to2-NAME\" can have no more than 15";
	if (!only(s, LOWER DIGITS "-"))
		return "may contain only a-z, 0-9 and '-'";
	if (s[0] == '-' || s[length - 1] == '-')
		return "must not begin or end with '-'";
	if (only(s, DIGITS))
		return "is only a number; add a letter";
	if (strcmp(s, "localhost") == 0)
		return "is what every machine calls itself; choose another";
	return NULL;
}

const char *spare_flaw(const char *s)
{
	return strpbrk(s, ", \t") ? "is more than one name; a ring has one spare" : NULL;
}

static bool label_valid(const char *s, size_t length)
{
	return length >= 1 && length <= 63 && strspn(s, LOWER UPPER DIGITS "-") >= length && s[0] != '-' &&
	       s[length - 1] != '-';
}

const char *dns_flaw(const char *s)
{
	uint32_t address;
	return ipv4_parse(s, &address) ? NULL : "is not an IPv4 address; write one address per line";
}

const char *ntp_flaw(const char *s)
{
	static const char flaw[] = "is neither an IPv4 address nor a host name; write one server per line";
	uint32_t address;
	if (ipv4_parse(s, &address))
		return NULL;
	if (strlen(s) > 253 || only(s, DIGITS "."))
		return flaw;
	for (const char *label = s;;) {
		size_t length = strcspn(label, ".");
		if (!label_valid(label, length))
			return flaw;
		if (!label[length])
			return NULL;
		label += length + 1;
	}
}

/* --- ssh keys --------------------------------------------------------------------------- */

/* A public key consists of strings, each a length in four bytes and then its bytes. The first one is the type. */
static const struct key_type {
	const char *name;
	unsigned strings;
} key_types[] = {
	{"ssh-ed25519", 2},
	{"ssh-rsa", 3},
	{"ecdsa-sha2-nistp256", 3},
	{"ecdsa-sha2-nistp384", 3},
	{"ecdsa-sha2-nistp521", 3},
	{"sk-ssh-ed25519@openssh.com", 3},
	{"sk-ecdsa-sha2-nistp256@openssh.com", 4},
};

#define KEY_TYPES (sizeof key_types / sizeof *key_types)
#define KEY_SIZE_MAX 2112 /* bytes: RSA of 16384 bits, sshd's own limit */

static const struct key_type *key_type_at(const char *s)
{
	size_t length = strcspn(s, " \t");
	for (size_t i = 0; i < KEY_TYPES; i++)
		if (strlen(key_types[i].name) == length && memcmp(key_types[i].name, s, length) == 0)
			return &key_types[i];
	return NULL;
}

/* Options end at the first blank outside of double quotes. */
static const char *behind_options(const char *s)
{
	bool quoted = false;
	for (; *s && (quoted || !is_one_of(*s, " \t")); s++) {
		if (*s == '\\' && s[1] == '"')
			s++;
		else if (*s == '"')
			quoted = !quoted;
	}
	return s + strspn(s, " \t");
}

const char *ssh_key_start(const char *s)
{
	if (key_type_at(s))
		return s;
	s = behind_options(s);
	return key_type_at(s) ? s : NULL;
}

/*
 * Decodes base64 up to a blank or the end. Returns the number of bytes; 0: it is not base64, or too long for a key.
 * nettle does not get the padding, or it would refuse spare bits before it that a stored profile may have.
 */
static size_t key_blob(const char *s, uint8_t bytes[KEY_SIZE_MAX])
{
	const size_t word = strcspn(s, " \t"), digits = strspn(s, UPPER LOWER DIGITS "+/");
	const size_t padding = strspn(s + digits, "=");
	if (word % 4 || padding > 2 || digits + padding != word || BASE64_DECODE_LENGTH(digits) > KEY_SIZE_MAX)
		return 0;
	size_t length;
	struct base64_decode_ctx base64;
	base64_decode_init(&base64);
	return base64_decode_update(&base64, &length, bytes, digits, s) ? length : 0;
}

static const char *key_blob_flaw(const struct key_type *type, const uint8_t *bytes, size_t length)
{
	static const char broken[] = "is cut off or damaged; copy the whole line from the .pub file";
	size_t at = 0;
	for (unsigned i = 0; i < type->strings; i++) {
		if (length - at < 4)
			return broken;
		uint32_t part = (uint32_t)bytes[at] << 24 | (uint32_t)bytes[at + 1] << 16 |
				(uint32_t)bytes[at + 2] << 8 | bytes[at + 3];
		at += 4;
		if (part == 0 || part > length - at)
			return broken;
		if (i == 0 && (part != strlen(type->name) || memcmp(bytes + at, type->name, part) != 0))
			return "is not of the type that its first word says; copy the whole line from the .pub file";
		at += part;
	}
	return at == length ? NULL : broken;
}

/* What people copy instead of the line of a .pub file. */
static const char *no_key_flaw(const char *s)
{
	if (starts_with(s, "ssh-dss") || strstr(s, " ssh-dss "))
		return "is a DSA key, which ssh no longer accepts; make a new one with 'ssh-keygen -t ed25519'";
	if (strstr(s, "SSH2 PUBLIC KEY"))
		return "is in the format in which PuTTYgen saves public keys; copy the line from the box in PuTTYgen's "
		       "window, or the one that 'ssh-keygen -i -f FILE' prints";
	if (starts_with(s, "AAAA"))
		return "is only the middle of a public key; copy the whole line, which begins with the key's type: "
		       "ssh-ed25519 AAAA... name";
	if (begins_with_quote(s))
		return "must not be in quotes; write it as in a .pub file: ssh-ed25519 AAAA... name";
	return "is not a public ssh key; copy the whole line from a .pub file: ssh-ed25519 AAAA... name";
}

const char *ssh_key_flaw(const char *s)
{
	uint8_t bytes[KEY_SIZE_MAX];
	if (strstr(s, "PRIVATE KEY"))
		return "is a private key, which must stay secret; copy the line from the .pub file instead";
	if (starts_with(s, "PuTTY-User-Key-File-"))
		return "is PuTTY's private key, which must stay secret; open it in PuTTYgen, and copy the line from "
		       "the box for authorized_keys";
	const char *key = ssh_key_start(s);
	if (!key)
		return no_key_flaw(s);
	const struct key_type *type = key_type_at(key);
	key += strlen(type->name);
	size_t length = key_blob(key + strspn(key, " \t"), bytes);
	if (length == 0)
		return "is cut off or damaged; copy the whole line from the .pub file";
	return key_blob_flaw(type, bytes, length);
}

bool ssh_key_runs_command(const char *s)
{
	bool quoted = false, begins = true; /* a new option */
	for (const char *key = ssh_key_start(s); s < key; s++) {
		if (begins && strncasecmp(s, "command=", strlen("command=")) == 0)
			return true;
		if (*s == '\\' && s[1] == '"')
			s++;
		else if (*s == '"')
			quoted = !quoted;
		begins = !quoted && *s == ',';
	}
	return false;
}

bool ssh_key_is_example(const char *s)
{
	static const char example[] = "AAAAC3NzaC1lZDI1NTE5AAAAIFJFUExBQ0UtTUUtUkVQTEFDRS1NRS1SRVBMQUNFLU1F";
	return strstr(s, example) != NULL;
}

/* --- the rest --------------------------------------------------------------------------- */

#define CRYPT64 "./" DIGITS UPPER LOWER

/* The length of the hash after the last '$'. For bcrypt it includes the salt. */
static const struct hash_kind {
	const char *prefix;
	size_t length;
} hash_kinds[] = {{"$y$", 43}, {"$gy$", 43}, {"$7$", 43}, {"$6$", 86}, {"$5$", 43}, {"$2b$", 53}, {"$2y$", 53}};

/* crypt(5): what stands before the hash may have any sign but these, and no blank. */
static bool salt_valid(const char *s, const char *end)
{
	for (; s < end; s++)
		if (*s <= ' ' || *s > '~' || strchr(":;*!\\", *s))
			return false;
	return true;
}

const char *password_hash_flaw(const char *s)
{
	const char *last = strrchr(s, '$');
	for (size_t i = 0; i < sizeof hash_kinds / sizeof *hash_kinds; i++) {
		if (!starts_with(s, hash_kinds[i].prefix))
			continue;
		if (strlen(last + 1) != hash_kinds[i].length || !only(last + 1, CRYPT64) || strlen(s) > 384)
			return "is cut off or damaged; copy everything that 'mkpasswd' or 'openssl passwd -6' prints";
		if (!salt_valid(s, last))
			return "has a salt that no system accepts; make a new one with 'mkpasswd -m yescrypt' or "
			       "'openssl passwd -6'";
		return NULL;
	}
	if (starts_with(s, "$1$") || starts_with(s, "$2"))
		return "is of a kind that is too weak today; make a new one with 'mkpasswd -m yescrypt' or 'openssl "
		       "passwd -6'";
	return "is not a password hash ($y$..., $6$...); make one with 'mkpasswd -m yescrypt' or 'openssl passwd -6'";
}

const char *admin_name_flaw(const char *s)
{
	static const char accounts[] =
		"@(root|daemon|bin|sys|sync|games|man|lp|mail|news|uucp|proxy|www-data|backup|list|irc|nobody|"
		"hacluster|uuidd|messagebus|tcpdump|nut|bird|dnsmasq|sshd|tss|statd|polkitd|libvirt-*|systemd-*|"
		"cockpit-*)";
	if (!*s || !strchr(LOWER, *s) || !only(s, LOWER DIGITS "._-") || strlen(s) > 31)
		return "is not a user name; begin with a-z, and use up to 31 of a-z, 0-9, '.', '_' and '-'";
	return fnmatch(accounts, s, FNM_EXTMATCH) == 0 ? "is an account of the system; choose another name" : NULL;
}

bool password_hash_is_demo(const char *s)
{
	return starts_with(s, "$6$ringletdemo$hZvY6E9R");
}

const char *timezone_flaw(const char *s)
{
	static const char flaw[] = "is not a time zone; use Area/City, such as Europe/Berlin, or UTC";
	if (strcmp(s, "UTC") == 0)
		return NULL;
	if (strlen(s) > 64 || !is_one_of(*s, UPPER) || !strchr(s, '/') || strstr(s, "//") || ends_with(s, "/"))
		return flaw;
	return only(s, LOWER UPPER DIGITS "_-+/") ? NULL : flaw;
}

/* The layouts of xkb-data in Debian 13. With any other the console silently keeps 'us', and passwords are mistyped. */
static const char latin[] =
	" al at au az ba be br bw ca cd ch cm cn cz de dk dz ee epo es fi fo fr gb gh hr hu id ie is it jp ke kr latam"
	" lt lv md me ml mt ng nl no nz ph pl pt ro se si sk sn tg tm tr tw us vn za ";
static const char other_scripts[] = " af am ara bd bg brai bt by eg et ge gn gr il in iq ir kg kh kz la lk ma mk mm mn"
				    " mv my np pk rs ru sy th tj tz ua uz ";

static bool is_listed(const char *list, const char *s)
{
	char *word = xasprintf(" %s ", s);
	bool found = only(s, LOWER) && strstr(list, word);
	free(word);
	return found;
}

const char *keyboard_flaw(const char *s)
{
	return is_listed(latin, s) || is_listed(other_scripts, s)
		       ? NULL
		       : "is not a keyboard layout; use its short name: us, de, fr, ch, gb ...";
}

bool keyboard_lacks_latin(const char *s)
{
	return is_listed(other_scripts, s);
}

const char *serial_flaw(const char *s)
{
	static const char *const speeds[] = {"9600", "19200", "38400", "57600", "115200", NULL};
	static const char flaw[] = "is not a serial console; use none, or a port from ttyS0 to ttyS3 and its speed "
				   "(9600, 19200, 38400, 57600 or 115200), such as ttyS0,115200";
	if (strcmp(s, "none") == 0)
		return NULL;
	if (!starts_with(s, "ttyS") || s[4] < '0' || s[4] > '3' || s[5] != ',')
		return flaw;
	return word_index(speeds, s + 6) < 0 ? flaw : NULL;
}

/* They stand in the menus of two boot loaders, which give other characters a meaning. */
const char *kernel_options_flaw(const char *s)
{
	static const char *const ours[] = {"root=", "console=", "ringlet.", "init=", "initrd=", NULL};
	if (!only(s, LOWER UPPER DIGITS " ._-=,:/@+%"))
		return "may contain only words of letters, digits and . _ - = , : / @ + %";
	if (strlen(s) > KERNEL_OPTIONS_MAX)
		return "is longer than 200 characters";
	for (size_t i = 0; ours[i]; i++)
		for (const char *found = s; (found = strstr(found, ours[i])); found++)
			if (found == s || found[-1] == ' ')
				return "contains a word that Ringlet sets itself (root, console, init, initrd, "
				       "ringlet)";
	return NULL;
}

/* --- disks ------------------------------------------------------------------------------ */

/* Finds patterns that no disk could match here, before anybody stands in front of the machine. */
const char *pattern_flaw(const char *s)
{
	if (strlen(s) > PATTERN_MAX)
		return "is longer than 127 characters";
	if (begins_with_quote(s))
		return "must not be in quotes, because they would count as part of it";
	return NULL;
}

/* "ata-INTEL_SSDSC2KB480G8_BTYF00001", from /dev/disk/by-id: model and serial number together. */
static bool names_both(const char *s)
{
	static const char *const buses[] = {"ata-", "scsi-", "nvme-", "usb-"};
	for (size_t i = 0; i < sizeof buses / sizeof *buses; i++)
		if (starts_with(s, buses[i]) && strchr(s, '_'))
			return true;
	return false;
}

const char *label_flaw(const char *s)
{
	if (*s == '/' || names_both(s))
		return "is a name from /dev/disk; write the model and the serial number, each under its own key";
	return pattern_flaw(s);
}

const char *place_flaw(const char *s)
{
	if (*s == '/' && !starts_with(s, "/dev/disk/by-path/"))
		return "is a file; write the place as it is named in /dev/disk/by-path, such as "
		       "pci-0000:00:1f.2-ata-1";
	return pattern_flaw(s);
}

/* --- other machines --------------------------------------------------------------------- */

bool address_of_machine(uint32_t address)
{
	return address >> 24 != 0 && address >> 24 != 127 && address >> 28 < 14;
}

const char *report_to_flaw(const char *s, uint32_t *address, uint16_t *port)
{
	const char *colon = strrchr(s, ':');
	uint64_t number;
	if (!colon)
		return "has no port; write an IPv4 address and a port, such as 192.168.2.10:8787";
	char *host = xstrndup(s, (size_t)(colon - s));
	bool is_address = ipv4_parse(host, address);
	free(host);
	if (!is_address)
		return "does not begin with an IPv4 address; write one such as 192.168.2.10:8787, because the "
		       "installer cannot look up names";
	if (!address_of_machine(*address))
		return "is not the address of a single machine; write one such as 192.168.2.10:8787";
	if (!num_parse(colon + 1, 1, UINT16_MAX, &number))
		return "needs a port from 1 to 65535, such as 192.168.2.10:8787";
	*port = (uint16_t)number;
	return NULL;
}

const char *ipmi_user_flaw(const char *s)
{
	if (!only(s, LOWER UPPER DIGITS "._-@"))
		return "may contain only letters, digits and . _ - @";
	if (strlen(s) > IPMI_USER_MAX)
		return "is longer than 16 characters, which is the most that IPMI allows";
	return NULL;
}

/* --- backups ---------------------------------------------------------------------------- */

const char *backup_label(const char *to)
{
	return to && starts_with(to, "usb:") ? to + strlen("usb:") : NULL;
}

const char *file_flaw(const char *s)
{
	return strstr(s, "-----BEGIN") ? "is not the name of a file; save it as one beside the profile, and name that"
				       : NULL;
}

const char *region_flaw(const char *s)
{
	return !only(s, LOWER UPPER DIGITS "_.-") ? "is not the name of a region; write one such as eu-central-1"
						  : NULL;
}

const char *time_flaw(const char *s)
{
	uint64_t hour, minute;
	if (strlen(s) == 5 && s[2] == ':' && num_parse_part(s, 2, 0, 23, &hour) && num_parse(s + 3, 0, 59, &minute))
		return NULL;
	return "is not a time of day; write one from 00:00 to 23:59";
}

const char *guest_flaw(const char *s)
{
	return strlen(s) > 32 || !only(s, LOWER UPPER DIGITS "_.-") ? "is not the name of a guest; write one per line"
								    : NULL;
}

const char *risk_flaw(const char *s)
{
	static const char *const risks[] = {"alarms-none",    "backup-none",   "guest-at-risk",
					    "sectors-differ", "watchdog-weak", NULL};
	return word_index(risks, s) < 0 ? "cannot be accepted; write alarms-none, backup-none, guest-at-risk, "
					  "sectors-differ or watchdog-weak, one per line"
					: NULL;
}

/* --- the firm's domain and proxy -------------------------------------------------------- */

#define HOST_NAME_LIMIT 253

const char *domain_flaw(const char *s)
{
	uint32_t address;
	if (ipv4_parse(s, &address) || ntp_flaw(s))
		return "is not a domain name; write one such as example.com, without a dot at either end";
	return strlen(s) > HOST_NAME_LIMIT - NODE_NAME_MAX - 1 ? "is too long for the name of a node in it" : NULL;
}

const char *proxy_flaw(const char *s)
{
	if (strchr(s, '@'))
		return "must not contain a login; write 'proxy-user = NAME', and the password into the secrets";
	if (!starts_with(s, "http://"))
		return "does not begin with http://; write http://HOST:PORT, which serves for https, too";
	s += strlen("http://");
	size_t length = strcspn(s, "/");
	char *server = xstrndup(s, length), *host = host_of(server);
	const char *wrong = s[length] && s[length + 1]
				    ? "has a path; write only http://HOST:PORT, as a node cannot read a PAC file"
			    : ntp_flaw(host) ? "has neither a host name nor an IPv4 address; write http://HOST:PORT"
			    : !port_of(server) || strrchr(server, ':') != server + strlen(host)
				    ? "needs a port from 1 to 65535, such as http://proxy.example.com:3128"
				    : NULL;
	free(host);
	free(server);
	return wrong;
}

const char *no_proxy_flaw(const char *s)
{
	struct ipv4_net net;
	if (ipv4_net_parse(s, &net) || !ntp_flaw(s))
		return NULL;
	return "is no name, address or network; write one per line, such as 10.0.0.0/8, or example.com for all its "
	       "names";
}
