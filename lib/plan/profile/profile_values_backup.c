/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks of the values in [backup]. */
#include "plan/profile/profile_values.h"

#include <string.h>

#include "base/num.h"
#include "base/text.h"

#define NAMES "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_.-"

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
	return s[strspn(s, NAMES)] ? "is not the name of a region; write one such as eu-central-1" : NULL;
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
	return strlen(s) > 32 || s[strspn(s, NAMES)] ? "is not the name of a guest; write one per line" : NULL;
}
