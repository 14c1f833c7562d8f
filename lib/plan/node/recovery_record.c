/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/node/recovery_record.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "base/id.h"
#include "base/text.h"
#include "plan/backup/backup_names.h"
#include "plan/cluster/outside.h"
#include "plan/node/files.h"
#include "plan/node/stored.h"
#include "plan/profile/profile_edit.h"

#define ACCESS_KEYS "backup/copy-to|cluster/root-password-hash|web/root-login"
#define ACCESS_FILES                                                                                                   \
	"*  @(" BACKUP_ENVIRONMENT "|" BACKUP_CACERT "|" CACERT_FILE "|" PROXY_ENVIRONMENT "|" FILES_PASSWORD          \
	"|/root/.ssh/id_ed25519|/etc/ringlet/login/admins)"

/* Adds the lines of a text that fit a pattern. Frees the text. */
static void add_lines(struct text *to, char *text, const char *pattern)
{
	char *rest = text;
	for (const char *line; (line = strsep(&rest, "\n"));)
		if (fnmatch(pattern, line, FNM_EXTMATCH) == 0)
			text_add(to, "%s\n", line);
	free(text);
}

static void add_digest(struct text *record, const char *key, struct text *lines)
{
	char digest[DIGEST_TEXT];
	digest_of(digest, lines->s ?: "", lines->length);
	text_add(record, "%s = %s\n", key, digest);
	text_free(lines);
}

/* Any name server knows a public name, and its addresses may change with every answer. */
static bool is_private(const struct profile *profile, uint32_t address)
{
	const struct ipv4_net nets[] = {profile->network, {0x0a000000, 8}, {0xac100000, 12}, {0xc0a80000, 16}};
	for (size_t i = 0; i < sizeof nets / sizeof *nets; i++)
		if (ipv4_net_contains(nets[i], address))
			return true;
	return false;
}

static void add_addresses(struct text *record, const struct profile *profile, const char *addresses)
{
	struct outside outside = outside_hosts(profile);
	free(outside_recall(&outside, addresses));
	FOR_EACH_HOST (host, &outside)
		for (size_t i = 0; host->use == OUTSIDE_BACKUP && host->stored && i < OUTSIDE_ADDRESSES; i++)
			if (is_private(profile, host->address[i]))
				text_add(record, "address = %s\n", ipv4_text(host->address[i]).s);
	outside_free(&outside);
}

char *recovery_record(const struct profile *profile, const char *sums, const char *addresses)
{
	struct text record = TEXT_NULL, lines = TEXT_NULL;
	text_add(&record, "[medium]\nrelease = " RINGLET_VERSION "\n");
	add_lines(&lines, profile_without(profile->text, "@(" RECOVERY_HARDWARE "|*/|backup/restore)"), "?*");
	add_digest(&record, "settings", &lines);
	add_lines(&lines, profile_without(profile->text, "!(" ACCESS_KEYS ")"), "?*");
	add_lines(&lines, xstrdup(sums), ACCESS_FILES);
	add_digest(&record, "access", &lines);
	add_addresses(&record, profile, addresses);
	return text_take(&record);
}

static bool differs(const char *record, const char *now, const char *key)
{
	char *a = stored_value(record, "medium", key), *b = stored_value(now, "medium", key);
	const bool same = a && b && strcmp(a, b) == 0;
	free(a);
	free(b);
	return !same;
}

/* A node that has looked no name up yet misses none. */
static bool lacks_address(const char *record, const char *now)
{
	for (const char *line = now; (line = strstr(line, "\naddress = ")); line++)
		if (!memmem(record, strlen(record), line, strcspn(line + 1, "\n") + 2))
			return true;
	return false;
}

enum recovery_match recovery_record_compare(const char *record, const struct profile *profile, const char *sums,
					    const char *addresses)
{
	char *now = recovery_record(profile, sums, addresses);
	const enum recovery_match match = differs(record, now, "release")    ? RECOVERY_OTHER_RELEASE
					  : differs(record, now, "access")   ? RECOVERY_OTHER_ACCESS
					  : lacks_address(record, now)	     ? RECOVERY_OTHER_ADDRESS
					  : differs(record, now, "settings") ? RECOVERY_OTHER_SETTINGS
									     : RECOVERY_MATCHES;
	free(now);
	return match;
}
