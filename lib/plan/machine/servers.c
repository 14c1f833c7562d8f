/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/machine/servers.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

const char *server_name(const struct facts *facts)
{
	if (!serial_is_placeholder(facts->machine.serial))
		return facts->machine.serial;
	for (size_t i = 0; i < facts->port_count; i++)
		if (port_counts(&facts->ports[i])) /* many management controllers share their link's address */
			return facts->ports[i].nic.mac;
	return "unnamed";
}

char *server_match(const struct facts *server, const struct facts *all, size_t count)
{
	const struct machine_facts *own = &server->machine;
	/* A profile gives these characters another meaning. */
	bool serial = !serial_is_placeholder(own->serial) && !strpbrk(own->serial, ",;#\"");
	bool uuid = id_valid(own->uuid) && !uuid_is_placeholder(own->uuid);
	for (const struct facts *other = all; other < all + count; other++) {
		serial &= other == server || strcasecmp(other->machine.serial, own->serial) != 0;
		uuid &= other == server || strcasecmp(other->machine.uuid, own->uuid) != 0;
	}
	if (serial || uuid)
		return serial ? xasprintf("serial:%s", own->serial) : xasprintf("uuid:%s", own->uuid);
	for (const struct port_facts *port = server->ports; port < server->ports + server->port_count; port++)
		if (port_counts(port) && mac_valid(port->nic.mac) && !mac_is_placeholder(port->nic.mac))
			return xasprintf("mac:%s", port->nic.mac);
	return NULL;
}

/* Many boards share a serial number and UUID, so a port must be the same too. Cards may have been added. */
static bool same_machine(const struct facts *a, const struct facts *b)
{
	bool same = !a->port_count || !b->port_count;
	for (size_t i = 0; i < a->port_count; i++)
		for (size_t k = 0; k < b->port_count; k++)
			same |= port_counts(&a->ports[i]) && strcmp(a->ports[i].nic.mac, b->ports[k].nic.mac) == 0;
	return same && strcmp(a->machine.serial, b->machine.serial) == 0 &&
	       strcmp(a->machine.uuid, b->machine.uuid) == 0;
}

void servers_add(struct servers *servers, const struct facts *facts)
{
	size_t at = 0;
	while (at < servers->count && at < NODES_MAX - 1 && !same_machine(&servers->all[at], facts))
		at++;
	if (at < servers->count)
		facts_free(&servers->all[at]);
	else
		servers->count++;
	memmove(servers->all + 1, servers->all, at * sizeof *facts);
	servers->all[0] = *facts;
}

/* Reads a part of the text. The lines before it stay as empty ones, so that an error names the right line. */
static int add(struct servers *servers, const char *path, const char *text, const char *from, const char *to,
	       struct report *report)
{
	struct text part = TEXT_NULL;
	struct facts facts;
	for (; text < from; text++)
		text_add(&part, "%s", *text == '\n' ? "\n" : "");
	text_add(&part, "%.*s", (int)(to - from), from);
	const int result = facts_parse(&facts, path, part.s ? part.s : "", report);
	if (result == 0)
		servers_add(servers, &facts);
	else
		facts_free(&facts);
	text_free(&part);
	return result;
}

/* Files without the markers of a log can be joined too: each begins with its format. */
int servers_parse(struct servers *servers, const char *path, const char *text, struct report *report)
{
	const bool marked = strstr(text, FACTS_BEGIN);
	const char *begin = marked ? FACTS_BEGIN : "\n" FACTS_HEAD " ", *from = text;
	const char *at = !marked && starts_with(text, FACTS_HEAD) ? text : strstr(text, begin);
	for (const char *next; at && (next = strstr(at + 1, begin)); from = at = next) {
		struct report damage = REPORT_NULL;
		if (marked && !memmem(at, (size_t)(next - at), FACTS_END, strlen(FACTS_END)))
			report_error(&damage, path, "facts are cut off");
		else
			add(servers, path, text, from, next, &damage);
		char *error = report_first_error(&damage);
		if (error)
			report_warning(report, NULL, "an earlier look at a server is left out: %s", error);
		free(error);
		report_free(&damage);
	}
	return add(servers, path, text, from, from + strlen(from), report);
}

char *servers_format(const struct servers *servers, size_t room, size_t *stored)
{
	struct text text = TEXT_NULL;
	for (*stored = servers->count;; --*stored) {
		for (size_t i = *stored; i-- > 0;) {
			text_add(&text, FACTS_BEGIN "\n");
			facts_format(&text, &servers->all[i]);
			text_add(&text, FACTS_END "\n");
		}
		if (text.length <= room || *stored == 1)
			return text_take(&text);
		text_free(&text);
	}
}

void servers_free(struct servers *servers)
{
	while (servers->count)
		facts_free(&servers->all[--servers->count]);
}
