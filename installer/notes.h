/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_INSTALLER_NOTES_H
#define RINGLET_INSTALLER_NOTES_H

/* Saves what the installer saw, and what went wrong, where a person can take it along. */

#include "installation.h"
#include "plan/machine/servers.h"

/* The facts known so far about this machine and its ports, as text; to be freed. */
char *notes_facts(const struct installation *it);

/* This server, and behind it those on the medium, or else on the stick for notes. It borrows it->facts. */
void notes_servers(const struct installation *it, struct servers *servers);
void notes_servers_free(struct servers *servers);
/* The same as text, to be freed. */
char *notes_all_facts(const struct installation *it);

/* Adds this server to those on the medium. 0: done; else the log says why not. */
int notes_add_server(const struct installation *it);

/* Saves the facts on the medium if it is writable, else on the stick for notes. Says where, or how to get them. */
void notes_save_facts(const struct installation *it);

/* After a refusal or failure: saves log, facts and support report on the medium if it is writable, and says so. */
void notes_save_report(const struct installation *it);

#endif
