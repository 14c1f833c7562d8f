/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks of the values in [backup]. */
#include "plan/profile/profile_values.h"

#include <string.h>

#include "base/num.h"
#include "base/text.h"

#define PRINTED "!#$%&()*+,-./0123456789:;<=>?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[]^_abcdefghijklmnopqrstuvwxyz{|}~"
#define NAMES "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_.-"

/* Behind the scheme: "backup@nas:/srv", "https://nas/bucket" without its "https://"; NULL: it names a folder. */
static const char *behind_scheme(const char *to)
{
	static const char *const schemes[] = {"sftp:", "s3:", "rest:", "b2:", "azure:"};
	for (size_t i = 0; i < sizeof schemes / sizeof *schemes; i++)
		if (starts_with(to, schemes[i])) {
			const char *rest = to + strlen(schemes[i]), *slashes = strstr(rest, "://");
			return slashes ? slashes + 3 : starts_with(rest, "//") ? rest + 2 : rest;
		}
	return NULL;
}

size_t backup_host(const char *to, const char **host)
{
	const char *rest = behind_scheme(to);
	if (!rest || starts_with(to, "b2:") || starts_with(to, "azure:"))
		return 0;
	size_t user = strcspn(rest, "@/");
	*host = rest[user] == '@' ? rest + user + 1 : rest;
	return strcspn(*host, ":/");
}

const char *backup_label(const char *to)
{
	return to && starts_with(to, "usb:") ? to + strlen("usb:") : NULL;
}

const char *backup_to_flaw(const char *s)
{
	const char *rest = behind_scheme(s), *label = backup_label(s);
	if (label)
		return *label && strlen(label) <= 16 && !label[strspn(label, NAMES)]
			       ? NULL
			       : "names no label of a file system; write 1 to 16 letters or digits, such as usb:backup";
	if (s[strspn(s, PRINTED)])
		return "has a blank, a quotation mark or a letter outside of ASCII; choose a folder without";
	if (starts_with(s, "//") || starts_with(s, "smb:") || starts_with(s, "nfs:") || starts_with(s, "cifs:"))
		return "is a share, which restic cannot use; if that machine has ssh, write "
		       "sftp:USER@ADDRESS:/FOLDER";
	if (!rest)
		return s[0] == '/' && s[1] ? NULL
					   : "is not a place for backups; use sftp:USER@ADDRESS:/FOLDER, "
					     "s3:https://ADDRESS/BUCKET, rest:https://ADDRESS/, b2:BUCKET:FOLDER, "
					     "azure:CONTAINER:/, usb:LABEL or a /FOLDER";
	if (!*rest)
		return "names no place; write one, such as sftp:backup@192.168.2.9:/srv/backup";
	size_t user = strcspn(rest, "@/");
	if (rest[user] == '@' && memchr(rest, ':', user))
		return "has a password in it, which belongs in NAME.secrets";
	if (starts_with(s, "sftp:") && !strchr(rest, '/'))
		return "names no folder; write one, such as sftp:backup@192.168.2.9:/srv/backup";
	return NULL;
}

const char *file_flaw(const char *s)
{
	return strstr(s, "-----BEGIN") ? "is not the name of a file; save it as one beside the profile, and name that"
				       : NULL;
}

const char *region_flaw(const char *s)
{
	return s[strspn(s, NAMES)] ? "is not the name of a region; write one such as eu-central-1" : NULL;
}

const char *time_flaw(const char *s)
{
	uint64_t hour, minute;
	char first[3] = {s[0], s[0] ? s[1] : '\0', '\0'};
	if (strlen(s) == 5 && s[2] == ':' && num_parse(first, 0, 23, &hour) && num_parse(s + 3, 0, 59, &minute))
		return NULL;
	return "is not a time of day; write one from 00:00 to 23:59";
}

const char *guest_flaw(const char *s)
{
	return strlen(s) > 32 || s[strspn(s, NAMES)] ? "is not the name of a guest; write one per line" : NULL;
}
