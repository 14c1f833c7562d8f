/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The server in [ups], which becomes an argument of NUT's upsc, and the settings that NUT reads from a file. */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/num.h"
#include "base/text.h"
#include "plan/profile/profile_values.h"

#define WORD "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-"

uint32_t ups_server_address(const char *s)
{
	uint32_t address;
	const char *at = strchr(s, '@');
	char *host = at ? xstrndup(at + 1, strcspn(at + 1, ":")) : NULL;
	bool valid = host && ipv4_parse(host, &address);
	free(host);
	return valid ? address : 0;
}

const char *ups_server_flaw(const char *s)
{
	uint64_t port;
	const size_t name = strspn(s, WORD);
	const char *host = s[name] == '@' ? s + name + 1 : "", *end = host + strspn(host, WORD);
	const bool numbers = host + strspn(host, "0123456789.") == end;
	if (!isalnum((unsigned char)*s) || name > 40 || !isalnum((unsigned char)*host) || end - host > 253 ||
	    (numbers && !address_of_machine(ups_server_address(s))) ||
	    (*end && (*end != ':' || !num_parse(end + 1, 1, 65535, &port))))
		return "is not the UPS's name on that server, '@' and the server's address or name, such as "
		       "ups@192.168.2.5";
	return NULL;
}

const char *ups_node_flaw(const char *s)
{
	return strpbrk(s, ", \t") ? "is more than one name; write a line 'node = NAME' for each" : node_name_flaw(s);
}

/* It can stand between quotes in ups.conf. */
static bool is_setting(const char *s, size_t longest)
{
	for (const char *c = s; *c; c++)
		if (*c < ' ' || *c > '~' || strchr("\"\\#", *c))
			return false;
	return *s && strlen(s) <= longest;
}

const char *ups_setting_flaw(const char *s)
{
	return is_setting(s, 100) ? NULL : "has to be 1 to 100 characters of ASCII, without quotes, '\\' or '#'";
}

char *ups_option_value(const char *s)
{
	const char *value = strchr(s, '=');
	if (!value)
		return NULL;
	value += 1 + strspn(value + 1, " \t");
	size_t length = strlen(value);
	bool quoted = length > 1 && *value == '"' && value[length - 1] == '"';
	return quoted ? xstrndup(value + 1, length - 2) : xstrdup(value);
}

const char *ups_option_flaw(const char *s)
{
	const size_t name = strspn(s, WORD);
	const char *rest = s + name + strspn(s + name, " \t");
	if (!name || (*rest && *rest != '='))
		return "is not a line of ups.conf, such as 'pollfreq = 15' or 'ignorelb'";
	if (name == strlen("driver") && starts_with(s, "driver"))
		return "has a key of its own; write 'driver = ...'";
	char *value = ups_option_value(s);
	const char *flaw = value && ups_setting_flaw(value)
				   ? "needs a value of 1 to 100 characters of ASCII, without '\\', '#' or quotes inside"
				   : NULL;
	free(value);
	return flaw;
}

const char *ups_community_flaw(const char *s)
{
	if (is_setting(s, 32) && !strchr(s, ' '))
		return NULL;
	return "has to be 1 to 32 letters, digits or signs, without blanks, quotes, '\\' or '#'";
}
