/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_INSTALLER_NOTES_H
#define RINGLET_INSTALLER_NOTES_H

/* Saves what the installer saw, and what went wrong, where a person can take it along. */

#include "installation.h"
#include "plan/machine/servers.h"

/* The facts known so far about this machine and its ports, as text; to be freed. */
char *notes_facts(const struct installation *it);

/* This server, and behind it those whose facts are on the medium. It borrows it->facts. */
void notes_servers(const struct installation *it, struct servers *servers);
void notes_servers_free(struct servers *servers);

/* Adds this server to those on the medium. 0: done; else the log says why not. */
int notes_add_server(const struct installation *it);

/*
 * Saves the facts on the medium if that is a writable stick, else on a USB stick with a FAT file system labelled
 * NOTES_LABEL. Tells the person where they are, or how to get them.
 */
#define NOTES_LABEL "RINGLETNOTE"
void notes_save_facts(const struct installation *it, const char *facts);

/* After a refusal or failure: saves log, facts and support report on the medium if it is writable, and says so. */
void notes_save_report(const struct installation *it);

#endif
