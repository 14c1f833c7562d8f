/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The VLANs of guests. A name may have blanks, so that it can be that of a port group of VMware. */
#include <string.h>
#include <strings.h>

#include "plan/profile/profile.h"
#include "plan/profile/profile_values.h"

unsigned vlan_of_word(const char *s)
{
	uint64_t tag;
	if (strncasecmp(s, "vlan", 4) == 0)
		s += 4 + (s[4] && strchr(" -_", s[4]));
	else if (strncasecmp(s, "br", 2) == 0)
		s += 2;
	return num_parse(s, 1, VLAN_MAX, &tag) ? (unsigned)tag : 0;
}

unsigned guest_vlan_split(const char *s, const char **name)
{
	size_t length = strcspn(s, " \t");
	uint64_t tag;
	*name = s + length + strspn(s + length, " \t");
	return num_parse_part(s, length, 1, VLAN_MAX, &tag) ? (unsigned)tag : 0;
}

const char *guest_vlan_flaw(const char *s)
{
	const char *name;
	unsigned tag = guest_vlan_split(s, &name), said = vlan_of_word(name);
	if (!tag || (*name && !name[strspn(name, "0123456789,- \t")]))
		return "is not one tag from 1 to 4094, perhaps with a name, such as '20 dmz'; write a line for each "
		       "VLAN";
	if (strlen(name) > VLAN_NAME_MAX || strpbrk(name, "=\t") || *name == '-')
		return "needs another name: up to 63 characters, without '=', and without '-' at its start";
	if ((said && said != tag) || strcasecmp(name, "lan") == 0 || strcasecmp(name, "br0") == 0 ||
	    strcasecmp(name, "none") == 0)
		return "has a name that means another network, or none; choose another name";
	return NULL;
}
