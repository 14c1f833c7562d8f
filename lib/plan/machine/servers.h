/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_SERVERS_H
#define RINGLET_SERVERS_H

/*
 * The facts of all servers that one stick has seen. As text they look like the log of a console: each server between
 * the two markers of facts_text.h, the newest last. So a reader that knows of only one server gets the newest.
 */

#include "plan/machine/facts_text.h"

struct servers {
	struct facts all[NODES_MAX]; /* the newest first; an eighth replaces the oldest */
	size_t count;
};

/* Takes the facts over. They replace earlier ones of the same machine. */
void servers_add(struct servers *servers, const struct facts *facts);

/* Adds the servers of a text, and returns like facts_parse() for the last. Damage to an earlier one is a warning. */
int servers_parse(struct servers *servers, const char *path, const char *text, struct report *report);

/* Returns the text, to be freed. The oldest are left out until it fits into room bytes; *stored: how many are in it. */
char *servers_format(const struct servers *servers, size_t room, size_t *stored);

void servers_free(struct servers *servers);

/* What a person can tell the server by: its serial number, or else a MAC address. Points into facts. */
const char *server_name(const struct facts *facts);

/*
 * Returns a profile's match that tells this server from all others, to be freed: "serial:ABC", or else its UUID or a
 * MAC address. NULL: nothing does.
 */
char *server_match(const struct facts *server, const struct facts *all, size_t count);

#endif
