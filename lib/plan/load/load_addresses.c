/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The addresses by which people can reach a guest. Its agent is no more trusted than the guest. */
#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>

#include "base/json.h"
#include "plan/load/load.h"

#define MAC_LENGTH 17
#define ARP_COMPLETE 2

static bool is_of_use(int family, const struct in6_addr *address)
{
	const uint8_t *b = address->s6_addr;
	if (family == AF_INET)
		return b[0] != 0 && b[0] != 127 && !(b[0] == 169 && b[1] == 254);
	return !IN6_IS_ADDR_UNSPECIFIED(address) && !IN6_IS_ADDR_LOOPBACK(address) && !IN6_IS_ADDR_LINKLOCAL(address);
}

static void add(struct load_addresses *addresses, int family, const char *word)
{
	struct in6_addr address;
	char text[LOAD_ADDRESS_TEXT];
	if (inet_pton(family, word, &address) != 1 || !is_of_use(family, &address) ||
	    !inet_ntop(family, &address, text, sizeof text))
		return;
	for (int i = 0; i < LOAD_ADDRESSES; i++)
		if (!*addresses->text[i] || strcmp(addresses->text[i], text) == 0) {
			strcpy(addresses->text[i], text);
			return;
		}
}

static bool is_among(const char *macs, const char *mac)
{
	return strlen(mac) == MAC_LENGTH && strcasestr(macs, mac);
}

/* macs NULL: of any interface. */
static void add_family(struct load_addresses *addresses, struct json_object *answer, int family, const char *macs)
{
	for (size_t i = 0; i < json_length(answer, "return"); i++) {
		struct json_object *interface = json_item(answer, "return", i);
		if (macs && !is_among(macs, json_string(interface, "hardware-address")))
			continue;
		for (size_t k = 0; k < json_length(interface, "ip-addresses"); k++)
			add(addresses, family, json_string(json_item(interface, "ip-addresses", k), "ip-address"));
	}
}

void load_addresses_read(struct load_addresses *addresses, const char *answer, const char *macs)
{
	struct json_object *all = json_tokener_parse(answer);
	*addresses = (struct load_addresses){0};
	for (int any = 0; any < 2 && !*addresses->text[0]; any++) {
		add_family(addresses, all, AF_INET, any ? NULL : macs);
		add_family(addresses, all, AF_INET6, any ? NULL : macs);
	}
	json_object_put(all);
}

/* "192.0.2.7  0x1  0x2  52:54:00:12:34:56  *  br0", below a line of titles */
void load_addresses_from_arp(struct load_addresses *addresses, const char *arp, const char *macs)
{
	*addresses = (struct load_addresses){0};
	for (const char *line = arp; (line = strchr(line, '\n')); line++) {
		char text[80], address[16], mac[MAC_LENGTH + 1];
		unsigned flags;
		snprintf(text, sizeof text, "%.79s", line);
		if (sscanf(text, "%15s %*x %x %17s", address, &flags, mac) == 3 && flags & ARP_COMPLETE &&
		    is_among(macs, mac))
			add(addresses, AF_INET, address);
	}
}

const struct load_addresses *load_guest_addresses(const struct load_guest *guest)
{
	return guest->agent && *guest->history.addresses.text[0] ? &guest->history.addresses : &guest->from_arp;
}
