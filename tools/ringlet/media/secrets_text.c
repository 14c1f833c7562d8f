/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The format is INI, because a person may have to repair it or copy a value by hand. Values with several lines, such
 * as keys, are written as several lines with the same name.
 */
#include "secrets_text.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/conf.h"
#include "base/excerpt.h"
#include "base/num.h"
#include "plan/profile/profile_values.h"
#include "secrets_typed.h"

#define QUORUM_SECTION "[quorum-device]"

/* --- writing ----------------------------------------------------------------------------- */

static void add_lines(struct text *text, const char *name, const char *value)
{
	for (const char *line = value; *line;) {
		size_t length = strcspn(line, "\n");
		text_add(text, "%s = %.*s\n", name, (int)length, line);
		line += length + (line[length] == '\n');
	}
}

void secrets_text_add_cluster(struct text *text, const struct secrets *secrets, const char *name)
{
	text_add(text,
		 "; The secrets of cluster %s, made by ringlet.\n"
		 "; Without this file no further medium fits the cluster; with it anybody can join it.\n"
		 "; Keep it with the profile, and keep both safe.\n\n"
		 "[cluster]\nformat = %d\nname = %s\nid = %s\n",
		 name, secrets->format ? secrets->format : SECRETS_FORMAT, name, secrets->cluster_id);
	for (int i = 0; i < COROSYNC_KEY_SIZE; i++)
		text_add(text, "%s%02x%s", i % 32 ? "" : "corosync-key = ", secrets->corosync_key[i],
			 i % 32 == 31 ? "\n" : "");
	add_lines(text, "ssh-key", secrets->cluster_ssh_private);
	text_add(text, "ssh-public = %s\n", secrets->cluster_ssh_public);
}

void secrets_text_add_volume(struct text *text, int number, const char *secret)
{
	text_add(text, "\n[volume r%d]\nshared-secret = %s\n", number, secret);
}

void secrets_text_add_node(struct text *text, const struct secrets_node *node)
{
	text_add(text, "\n[node %s]\n", node->name);
	add_lines(text, "ssh-host-key", node->ssh_host_private);
	text_add(text, "ssh-host-public = %s\n", node->ssh_host_public);
}

void secrets_text_add_disk_key(struct text *text, const char *key)
{
	text_add(text,
		 "\n; The recovery key of the encrypted disks. Keep a copy away from the cluster.\n"
		 "[cluster]\ndisk-key = %s\n",
		 key);
}

void secrets_text_add_backup(struct text *text, const char *password)
{
	text_add(text, "\n[backup]\npassword = %s\n", password);
}

void secrets_text_add_ca(struct text *text, const struct secrets *secrets)
{
	text_add(text, "\n[page]\n");
	add_lines(text, "ca-key", secrets->page_ca_private);
	add_lines(text, "ca-certificate", secrets->page_ca);
}

void secrets_text_add_password(struct text *text, const struct secrets *secrets)
{
	text_add(text, "\n; Root's password. To choose another one, write its root-password-hash into the profile.\n"
		       "[page]\n");
	if (secrets->page_password)
		text_add(text, "password = %s\n", secrets->page_password);
	text_add(text, "password-hash = %s\n", secrets->page_hash);
}

void secrets_text_add_quorum(struct text *text, const struct secrets *secrets)
{
	text_add(text, "\n" QUORUM_SECTION "\n");
	add_lines(text, "key", secrets->quorum_private);
	add_lines(text, "certificate", secrets->quorum_certificate);
	add_lines(text, "ca-certificate", secrets->quorum_ca);
}

/* In small letters, with one blank before a name. To be freed. */
static char *section_of(const struct conf *conf)
{
	struct text text = TEXT_NULL;
	for (const char *s = conf->section; *s; s++)
		if (!isblank((unsigned char)*s) || !isblank((unsigned char)s[1]))
			text_add(&text, "%c", *s == '\t' ? ' ' : tolower((unsigned char)*s));
	return text_take(&text);
}

void secrets_text_add_but_quorum(struct text *text, const char *old)
{
	bool inside = false;
	for (size_t length; *old; old += length) {
		const char *word = old + strspn(old, " \t");
		length = strcspn(old, "\n");
		if (*word == '[')
			inside = strncasecmp(word + 1 + strspn(word + 1, " \t"), "quorum-device", 13) == 0;
		if (!inside || *word == ';' || *word == '#')
			text_add(text, "%.*s\n", (int)length, old);
		length += old[length] == '\n';
	}
}

/* True if a person wrote this line. */
static bool is_typed(const char *section, const struct conf *conf)
{
	const char *key = conf->key;
	if (strcmp(section, "backup") == 0)
		return strcasecmp(key, "password") != 0 ||
		       (strcmp(key, "PASSWORD") == 0 && conf->value && strlen(conf->value) != BACKUP_PASSWORD_DIGITS);
	if (starts_with(section, "user "))
		return true;
	if (starts_with(section, "node "))
		return strcasecmp(key, "ipmi-password") == 0;
	return (strcmp(section, "alarm") == 0 || strcmp(section, "proxy") == 0) && strcasecmp(key, "password") == 0;
}

void secrets_text_add_typed(struct text *text, const char *old)
{
	char *section = xstrdup("");
	bool headed = false;
	for (struct conf conf = conf_begin(old); conf_next(&conf);) {
		if (conf.section) {
			free(section);
			section = section_of(&conf);
			headed = false;
		} else if (is_typed(section, &conf)) {
			if (!headed)
				text_add(text, "\n[%s]\n", section);
			text_add(text, "%.*s\n", (int)conf.raw_length, conf.raw);
			headed = true;
		}
	}
	free(section);
}

/* --- reading ----------------------------------------------------------------------------- */

/* What has been read so far. */
struct reading {
	struct secrets *secrets;
	const struct profile_list *admins;
	const char *where;
	struct report *report;
	char *name, *format;
	struct text corosync, backup_keys;
	bool skips_unknown;
	int skipped; /* lines */
};

static bool take_unknown(struct reading *r)
{
	r->skipped += r->skips_unknown;
	return r->skips_unknown;
}

static bool hex_valid(const char *s, size_t digits)
{
	return strlen(s) == digits && strspn(s, "0123456789abcdef") == digits;
}

/* Takes a value that may appear only once. Returns false if there is one already. */
static bool take_once(char **to, const char *value)
{
	if (*to)
		return false;
	*to = xstrdup(value);
	return true;
}

/* Takes a line of a key or a certificate. */
static bool take_more(char **to, const char *value)
{
	char *before = *to;
	*to = xasprintf("%s%s\n", before ? before : "", value);
	secret_forget(before);
	return true;
}

static bool disk_key_valid(const char *key)
{
	size_t i = 0;
	while (i % 7 == 6 ? key[i] == '-' : isdigit((unsigned char)key[i]))
		i++;
	return i == DISK_KEY_LENGTH && !key[i];
}

static bool take_cluster(struct reading *r, const char *name, const char *value)
{
	struct secrets *s = r->secrets;
	if (strcmp(name, "format") == 0)
		return strcmp(value, r->format) == 0;
	if (strcmp(name, "id") == 0 && !*s->cluster_id && id_valid(value))
		memcpy(s->cluster_id, value, ID_TEXT);
	else if (strcmp(name, "corosync-key") == 0)
		text_add(&r->corosync, "%s", value);
	else
		return strcmp(name, "id") != 0 && take_unknown(r);
	return true;
}

static bool take_volume(struct reading *r, const char *volume, const char *name, const char *value)
{
	uint64_t number;
	if (strcmp(name, "shared-secret") != 0)
		return take_unknown(r);
	return volume[0] == 'r' && num_parse(volume + 1, 1, NODES_MAX, &number) &&
	       hex_valid(value, DRBD_SECRET_DIGITS) && take_once(&r->secrets->drbd_secret[number - 1], value);
}

static bool take_node(struct reading *r, const char *whose, const char *name, const char *value)
{
	struct secrets_node *node = (struct secrets_node *)secrets_of(r->secrets, whose);
	if (!node)
		return true; /* the node is no longer in the profile, but its keys stay in the file */
	if (strcmp(name, "ssh-host-key") == 0)
		return take_more(&node->ssh_host_private, value);
	if (strcmp(name, "ssh-host-public") == 0)
		return take_once(&node->ssh_host_public, value);
	return strcmp(name, "ipmi-password") == 0 ? take_once(&node->ipmi_password, value) : take_unknown(r);
}

/* RFC 4226 asks for a key of at least 128 bits. */
static bool totp_valid(const char *s)
{
	const size_t length = strspn(s, "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567");
	return !s[length] && length >= 26 && length <= 64;
}

static bool take_user(struct reading *r, const char *user, const char *name, const char *value)
{
	for (size_t i = 0; i < r->admins->count && i < ADMINS_MAX; i++) {
		if (strcmp(r->admins->items[i], user) != 0)
			continue;
		if (strcmp(name, "password-hash") == 0)
			return !password_hash_flaw(value) && take_once(&r->secrets->admin[i].hash, value);
		if (strcmp(name, "totp") != 0)
			return take_unknown(r);
		return totp_valid(value) && take_once(&r->secrets->admin[i].totp, value);
	}
	return true; /* no longer in the profile */
}

static bool take_value(struct reading *reading, const char *section, const char *name, const char *value)
{
	struct secrets *s = reading->secrets;
	const struct {
		const char *section, *name;
		bool (*take)(char **to, const char *value);
		char **to;
		bool valid;
	} keys[] = {
		{"cluster", "name", take_once, &reading->name, true},
		{"cluster", "disk-key", take_once, &s->disk_key, disk_key_valid(value)},
		{"cluster", "ssh-key", take_more, &s->cluster_ssh_private, true},
		{"cluster", "ssh-public", take_once, &s->cluster_ssh_public, true},
		{"alarm", "password", take_once, &s->alarm_password, true},
		{"proxy", "password", take_once, &s->proxy_password, true},
		{"backup", "password", take_once, &s->backup_password, hex_valid(value, BACKUP_PASSWORD_DIGITS)},
		{"page", "password", take_once, &s->page_password, *value},
		{"page", "password-hash", take_once, &s->page_hash, !password_hash_flaw(value)},
		{"page", "ca-key", take_more, &s->page_ca_private, true},
		{"page", "ca-certificate", take_more, &s->page_ca, true},
		{"quorum-device", "key", take_more, &s->quorum_private, true},
		{"quorum-device", "certificate", take_more, &s->quorum_certificate, true},
		{"quorum-device", "ca-certificate", take_more, &s->quorum_ca, true},
	};
	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
		if (strcmp(section, keys[i].section) == 0 && strcmp(name, keys[i].name) == 0)
			return keys[i].valid && keys[i].take(keys[i].to, value);
	if (strcmp(section, "cluster") == 0)
		return take_cluster(reading, name, value);
	if (starts_with(section, "user "))
		return take_user(reading, section + strlen("user "), name, value);
	if (starts_with(section, "volume "))
		return take_volume(reading, section + strlen("volume "), name, value);
	if (starts_with(section, "node "))
		return take_node(reading, section + strlen("node "), name, value);
	return take_unknown(reading);
}

/* Nothing of the line is shown, because any part of it may be a secret. */
static void explain(struct reading *r, const char *section, const struct conf *conf)
{
	static const char *const sections[] = {"cluster", "alarm", "backup", "page", "proxy", "quorum-device", NULL};
	bool node = starts_with(section, "node "), known = node || starts_with(section, "volume ");
	for (const char *const *s = sections; *s; s++)
		known = known || strcmp(*s, section) == 0;
	const char *why =
		"cannot be understood: the file is damaged; undo the last change, or restore it from a backup";
	if (starts_with(section, "user "))
		why = "is not valid; [user NAME] takes one 'password-hash', as 'openssl passwd -6' prints it, and one "
		      "'totp' of 26 to 64 characters A-Z and 2-7";
	else if (!known)
		why = "is in no known section; write it below [backup], [alarm], [proxy] or [node NAME]";
	else if (secrets_is_variable(conf->key))
		why = "is a variable for restic; write it below [backup]";
	else if (is_typed(section, conf))
		why = "gives a second password; keep only one of them";
	else if (strcmp(section, "alarm") == 0)
		why = "has an unknown key; [alarm] takes only 'password = ...' here, and the rest in the profile";
	else if (strcmp(section, "proxy") == 0)
		why = "has an unknown key; [proxy] takes only 'password = ...', and the rest is in the profile";
	else if (node && strncasecmp(conf->key, "ssh-", 4) != 0)
		why = "has an unknown key; for the management controller, write 'ipmi-password = ...'";
	else if (strcmp(section, "backup") == 0)
		why = "is not the one password of 48 hexadecimal digits that ringlet has made for the repository; for "
		      "that of "
		      "a share, write 'SMB_PASSWORD = ...'";
	report_error(r->report, r->where, "line %d %s", conf->line, why);
}

static void take_line(struct reading *r, const char *section, struct conf *conf)
{
	bool typed = is_typed(section, conf), variable = typed && strcmp(section, "backup") == 0;
	if (variable && strchr(conf->key, '-') && take_unknown(r)) /* no variable has such a name */
		return;
	char *value = typed ? secrets_typed_value(conf, variable, r->secrets->format, r->where, r->report)
			    : xstrdup(conf->value ? conf->value : "");
	for (char *s = conf->key; *s; s++)
		*s = (char)(variable ? toupper((unsigned char)*s) : tolower((unsigned char)*s));
	if (value && variable)
		text_add(&r->backup_keys, "%s=%s\n", conf->key, value);
	else if (value && (!conf->value || !take_value(r, section, conf->key, value)))
		explain(r, section, conf);
	secret_forget(value);
}

/* Stops at the first error, because the lines behind a wrong heading would all be wrong. */
static bool take_lines(struct reading *r, const char *text)
{
	size_t errors = r->report->errors;
	char *section = xstrdup("");
	struct conf conf = conf_begin(text);
	while (r->report->errors == errors && conf_next(&conf)) {
		if (conf.error && (r->secrets->format > 1 || !memchr(conf.raw, ']', conf.raw_length)))
			report_error(r->report, r->where, "line %d: %s", conf.line, conf.error);
		if (conf.key) {
			take_line(r, section, &conf);
		} else {
			free(section);
			section = section_of(&conf);
		}
	}
	conf_free(&conf);
	free(section);
	return r->report->errors == errors;
}

/* The format decides how other lines are read, and these may come first. */
static char *find_format(const char *text)
{
	struct conf conf = conf_begin(text);
	char *format = NULL;
	while (!format && conf_next(&conf))
		if (conf.value && strcasecmp(conf.key, "format") == 0)
			format = xstrdup(conf.value);
	conf_free(&conf);
	return format;
}

/* --- is it whole? ------------------------------------------------------------------------ */

static bool pem_valid(const char *pem, const char *what)
{
	char *begin = xasprintf("-----BEGIN %s-----\n", what), *end = xasprintf("\n-----END %s-----\n", what);
	bool valid = pem && starts_with(pem, begin) && ends_with(pem, end);
	free(begin);
	free(end);
	return valid;
}

static bool public_valid(const char *key)
{
	return key && starts_with(key, "ssh-ed25519 AAAA") && !strchr(key + strlen("ssh-ed25519 "), ' ');
}

/* The name of a node whose password is not valid; NULL: there is none. */
static const char *wrong_password(const struct secrets *secrets)
{
	for (int i = 0; i < secrets->node_count; i++) {
		const char *password = secrets->node[i].ipmi_password;
		size_t length = 0;
		while (password && password[length] > ' ' && password[length] <= '~')
			length++;
		if (password && (password[length] || length == 0 || length > IPMI_PASSWORD_MAX))
			return secrets->node[i].name;
	}
	return NULL;
}

static bool take_corosync_key(uint8_t key[COROSYNC_KEY_SIZE], const char *digits)
{
	if (!hex_valid(digits, 2 * COROSYNC_KEY_SIZE))
		return false;
	for (int i = 0; i < COROSYNC_KEY_SIZE; i++) {
		char pair[3] = {digits[2 * i], digits[2 * i + 1], '\0'};
		key[i] = (uint8_t)strtoul(pair, NULL, 16);
	}
	return true;
}

static const char *flaw_of_nodes(const struct secrets *s)
{
	for (const struct secrets_node *node = s->node; node < s->node + s->node_count; node++) {
		if (!node->ssh_host_private && !node->ssh_host_public)
			continue; /* the node is new in the profile */
		if (!pem_valid(node->ssh_host_private, "OPENSSH PRIVATE KEY"))
			return "the ssh-host-key of a node is incomplete";
		if (!public_valid(node->ssh_host_public))
			return "the ssh-host-public of a node is incomplete";
	}
	return NULL;
}

/* A file that is older than the page has nothing of it. */
static const char *flaw_of_page(const struct secrets *s)
{
	if (s->page_password && !s->page_hash) /* the nodes keep the hash alone */
		return "the password of [page] is incomplete";
	if (!s->page_ca_private && !s->page_ca)
		return NULL;
	if (!pem_valid(s->page_ca_private, "PRIVATE KEY"))
		return "the ca-key of [page] is incomplete";
	return pem_valid(s->page_ca, "CERTIFICATE") ? NULL : "the ca-certificate of [page] is incomplete";
}

static const char *flaw_of_quorum(const struct secrets *s)
{
	if (!s->quorum_private && !s->quorum_certificate && !s->quorum_ca)
		return NULL;
	bool whole = pem_valid(s->quorum_private, "PRIVATE KEY") && pem_valid(s->quorum_certificate, "CERTIFICATE") &&
		     pem_valid(s->quorum_ca, "CERTIFICATE");
	return whole ? NULL : QUORUM_SECTION " is incomplete";
}

/* What is missing or wrong in the file; NULL: nothing. */
static const char *flaw_of(struct reading *r)
{
	struct secrets *s = r->secrets;
	char *corosync = text_take(&r->corosync);
	bool corosync_fine = take_corosync_key(s->corosync_key, corosync);
	secret_forget(corosync);
	s->backup_keys = text_take(&r->backup_keys);
	if (!*s->cluster_id)
		return "the id is missing";
	if (!corosync_fine)
		return "the corosync-key is incomplete";
	if (!pem_valid(s->cluster_ssh_private, "OPENSSH PRIVATE KEY"))
		return "the ssh-key is incomplete";
	if (!public_valid(s->cluster_ssh_public))
		return "the ssh-public is incomplete";
	const char *flaw = flaw_of_page(s);
	flaw = flaw ? flaw : flaw_of_quorum(s);
	return flaw ? flaw : flaw_of_nodes(s);
}

static int judge(struct reading *r, const char *text, const struct profile *profile)
{
	struct report *report = r->report;
	const char *where = r->where, *flaw = conf_line_end_error(text);
	uint64_t format = 0;
	if (r->format && num_parse(r->format, 1, SECRETS_FORMAT, &format))
		r->secrets->format = (int)format;
	if (flaw)
		report_error(report, where, "%s", flaw);
	else if (!r->secrets->format)
		report_error(report, where, "format %s is not known to this ringlet (%s)",
			     excerpt(r->format ? r->format : "(none)").s, RINGLET_VERSION);
	else if (!take_lines(r, text))
		return 1;
	else if (!r->name || strcmp(r->name, profile->name) != 0)
		report_error(report, where,
			     "these are the secrets of cluster '%s', but the profile describes '%s'; "
			     "if the cluster was renamed, change the name here too",
			     r->name ? r->name : "", profile->name);
	else if ((flaw = flaw_of(r)))
		report_error(report, where, "%s: the file is damaged; restore it from a backup", flaw);
	else if ((flaw = wrong_password(r->secrets)))
		report_error(report, where,
			     "the ipmi-password of [node %s] is not valid; use 1 to %d letters, digits and signs, "
			     "without blanks",
			     flaw, IPMI_PASSWORD_MAX);
	else
		return 0;
	return 1;
}

int secrets_text_read(struct secrets *secrets, const char *text, const struct profile *profile, const char *where,
		      bool skips_unknown, struct report *report)
{
	struct reading r = {.secrets = secrets,
			    .admins = &profile->admins,
			    .where = where,
			    .skips_unknown = skips_unknown,
			    .report = report,
			    .format = find_format(text)};
	*secrets = (struct secrets){.node_count = profile->node_count};
	for (int i = 0; i < profile->node_count; i++)
		secrets->node[i].name = xstrdup(profile->nodes[i].name);
	int result = judge(&r, text, profile);
	if (r.skipped)
		report_warning(report, where,
			       "release " RINGLET_VERSION " skips %d unknown line%s, probably of a later release",
			       r.skipped, r.skipped == 1 ? "" : "s");
	free(r.name);
	free(r.format);
	text_free(&r.corosync);
	text_free(&r.backup_keys);
	return result;
}
