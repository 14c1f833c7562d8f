/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How values are taken that have a form of their own, which no other key of a profile shares. */
#include "plan/profile/profile_keys.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/date.h"
#include "base/excerpt.h"
#include "base/hardware_id.h"
#include "base/text.h"
#include "plan/profile/destination.h"
#include "plan/profile/profile_values.h"

/* "4", or from so many to so many: "4-6". */
void take_disk_count(struct profile_input *in, const char *value)
{
	struct profile *profile = in->profile;
	uint64_t least = 0, most = 0;
	size_t dash = strcspn(value, "-");
	const char *last = value[dash] ? value + dash + 1 : value;
	bool valid = num_parse_part(value, dash, 1, DISKS_MAX, &least) && num_parse(last, 1, DISKS_MAX, &most);
	profile->disk_count_line = in->line;
	profile->disk_least = profile->disk_most = 0;
	if (!valid) {
		flaw(in, "count '%s' is not valid; use a number from 1 to %d, or a range such as 4-6", excerpt(value).s,
		     DISKS_MAX);
	} else if (least > most) {
		flaw(in, "count '%s' has the larger number first; did you mean '%u-%u'?", excerpt(value).s,
		     (unsigned)most, (unsigned)least);
	} else {
		profile->disk_least = (unsigned)least;
		profile->disk_most = (unsigned)most;
	}
}

/* "first", "mac 52:54:00:12:34:56", "path pci-0000:03:*". */
void take_lan(struct profile_input *in, const char *value)
{
	struct lan_hint *hint = profile_field(in);
	const char *rest = value + strcspn(value, " \t");
	rest += strspn(rest, " \t");
	enum lan_hint_kind kind = LAN_HINT_FIRST;
	char mac[MAC_TEXT];
	if (strncasecmp(value, "mac ", 4) == 0 && mac_read(mac, rest)) {
		kind = LAN_HINT_MAC;
	} else if (strncasecmp(value, "path ", 5) == 0 && *rest && strlen(rest) <= PATTERN_MAX) {
		kind = LAN_HINT_PATH;
	} else if (strcasecmp(value, "first") != 0) {
		flaw(in, "lan '%s' is not valid; use first, mac 52:54:00:12:34:56, or path and a pattern",
		     excerpt(value).s);
		return;
	}
	free(hint->text);
	*hint = (struct lan_hint){.kind = kind, .line = in->line};
	if (kind != LAN_HINT_FIRST)
		hint->text = xstrdup(kind == LAN_HINT_MAC ? mac : rest);
}

/* "192.168.2.10:8787" */
void take_report_to(struct profile_input *in, const char *value)
{
	uint16_t port;
	uint32_t address;
	const char *wrong = report_to_flaw(value, &address, &port);
	in->profile->report_to_line = in->line;
	if (wrong) {
		flaw(in, "report-to '%s' %s", excerpt(value).s, wrong);
		return;
	}
	in->profile->report_to = address;
	in->profile->report_port = port;
}

/* "192.168.2.10", or with a port other than the usual one, as in the example. 0: it is neither. */
static uint32_t machine_and_port(struct profile_input *in, const char *value, uint64_t *port, const char *example)
{
	const char *colon = strrchr(value, ':');
	if (colon && !num_parse(colon + 1, 1, UINT16_MAX, port)) {
		flaw(in, "%s '%s' needs a port from 1 to 65535 after the ':', such as %s", in->key->name,
		     excerpt(value).s, example);
		return 0;
	}
	char *text = colon ? xstrndup(value, (size_t)(colon - value)) : xstrdup(value);
	uint32_t address = profile_machine(in, text);
	free(text);
	return address;
}

void take_log_to(struct profile_input *in, const char *value)
{
	uint64_t port = 514;
	in->profile->log_to_line = in->line;
	in->profile->log_to = machine_and_port(in, value, &port, "192.168.2.10:1514");
	in->profile->log_port = (uint16_t)port;
}

/* --- IPMI ------------------------------------------------------------------------------- */

#define IPMI_PORT 623

/* The port may be that of a translator that stands in front of several controllers. */
void take_ipmi(struct profile_input *in, const char *value)
{
	uint64_t port = IPMI_PORT;
	in->node->ipmi_line = in->line;
	in->node->ipmi = machine_and_port(in, value, &port, "192.168.2.141:6231");
	if (in->node->ipmi)
		in->node->ipmi_port = port == IPMI_PORT ? 0 : (uint16_t)port;
}

void take_ipmi_cipher(struct profile_input *in, const char *value)
{
	int word = profile_word(in, value);
	in->node->ipmi_cipher_line = in->line;
	if (word > 0) /* after "auto" */
		in->node->ipmi_cipher = (unsigned)atoi(value);
}

/* --- match: what identifies a node's machine --------------------------------------------- */

#define PLACEHOLDER "is a placeholder that many machines share, so it cannot identify this one"

static const char *const match_kinds[] = {"serial", "uuid", "mac", NULL};

const char *match_kind_name(enum match_kind kind)
{
	return match_kinds[kind];
}

/* As the functions of profile_values.h. A UUID and a MAC are in lower case. */
static const char *match_flaw(enum match_kind kind, const char *text)
{
	switch (kind) {
	case MATCH_SERIAL:
		if (strlen(text) >= SERIAL_TEXT)
			return "is too long; a serial number has at most 64 characters";
		if (strchr(text, '"'))
			return "must not have quotation marks, because they would count as part of it";
		return serial_is_placeholder(text) ? PLACEHOLDER : NULL;
	case MATCH_UUID:
		if (!id_valid(text))
			return "is not a UUID; write it as Linux shows it, such as "
			       "4c4c4544-0042-3510-8052-b4c04f564231";
		return uuid_is_placeholder(text) ? PLACEHOLDER : NULL;
	default:
		if (!mac_valid(text))
			return "is not a MAC address; write six pairs of digits, such as 52:54:00:12:34:56";
		return mac_is_placeholder(text) ? "is not the address of a single network card" : NULL;
	}
}

/* word: "serial:ABC", without blanks at its ends. */
static void take_one_match(struct profile_input *in, char *word)
{
	size_t length = strcspn(word, ":");
	char mac[MAC_TEXT], *text = word + length + (word[length] == ':');
	int kind = 0;
	text += strspn(text, " \t");
	while (match_kinds[kind] &&
	       (strlen(match_kinds[kind]) != length || strncasecmp(match_kinds[kind], word, length) != 0))
		kind++;
	if (!match_kinds[kind] || !*text) {
		flaw(in,
		     "match '%s' is not valid; use serial:TEXT, uuid:UUID or mac:52:54:00:12:34:56, with commas "
		     "between several",
		     excerpt(word).s);
		return;
	}
	if (kind == MATCH_MAC && mac_read(mac, text)) /* as Windows, switches and labels write it, too */
		text = mac;
	for (char *c = text; kind != MATCH_SERIAL && *c; c++)
		*c = (char)tolower((unsigned char)*c);
	const char *wrong = match_flaw((enum match_kind)kind, text);
	if (wrong)
		flaw(in, "match %s '%s' %s", match_kinds[kind], excerpt(text).s, wrong);
	else
		*ARRAY_APPEND(in->node->match, in->node->match_count) =
			(struct match){(enum match_kind)kind, xstrdup(text)};
}

void take_match(struct profile_input *in, const char *value)
{
	char *copy = xstrdup(value), *rest = copy, *word;
	in->node->match_line = in->line;
	while ((word = strsep(&rest, ","))) {
		word += strspn(word, " \t");
		word[trimmed_length(word, strlen(word))] = '\0';
		take_one_match(in, word);
	}
	free(copy);
}

void take_place(struct profile_input *in, const char *value)
{
	struct destination dest;
	const char *wrong = destination_parse(&dest, value);
	struct profile *p = in->profile;
	const bool first = strcmp(in->key->name, "to") == 0;
	char **place = first ? &p->backup_to : &p->backup_copy_to;
	int *line = first ? &p->backup_to_line : &p->backup_copy_to_line;
	*line = in->line;
	if (wrong && dest.has_password)
		flaw(in, "this place %s", wrong);
	else if (wrong)
		flaw(in, "%s '%s' %s", in->key->name, excerpt(value).s, wrong);
	else
		*place = xstrdup(dest.name);
	destination_free(&dest);
}

void take_restore(struct profile_input *in, const char *value)
{
	struct profile *p = in->profile;
	p->restore_line = in->line;
	if (date_parse(value) > 0) {
		p->restore = RESTORE_DATE;
		free(p->restore_date);
		p->restore_date = xstrdup(value);
	} else if (strcasecmp(value, "latest") == 0) {
		p->restore = RESTORE_LATEST;
	} else if (strcasecmp(value, "never") != 0) {
		flaw(in,
		     "restore '%s' is not valid; use never, latest, or a date such as 2026-12-23 or 2026-12-23 "
		     "01:00",
		     excerpt(value).s);
	}
}
