/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_SETUP_H
#define RINGLET_SETUP_H

/*
 * The questions from which a first profile is made. Nothing here reads, prints or writes, so that any console can ask
 * them: show setup_prompt() and give the typed line to setup_answer(), until SETUP_DONE.
 */

#include "plan/machine/facts_text.h"

enum setup_step {
	SETUP_NAME,
	SETUP_NODES,
	SETUP_ADDRESS,
	SETUP_GATEWAY,
	SETUP_TIMEZONE,
	SETUP_SSH_KEY,
	SETUP_DISKS,
	SETUP_CONSENT,
	SETUP_DONE,
};

#define SETUP_BACK "<" /* as an answer */

/* What the caller has found out. Each may be null, and must outlive the setup. */
struct setup_known {
	const char *name, *timezone, *ssh_key; /* defaults */
	struct ipv4_net gateway;	       /* this machine's, with the prefix of its network */
	const char *const *zones;	       /* all time zones, up to NULL */
	const char *password_hash;	       /* root's; with it, no ssh key is asked for */
	const struct facts *facts;	       /* of one of the servers */
};

/* Begins as {.known = ...}. */
struct setup {
	struct setup_known known;
	enum setup_step step;
	char *answer[SETUP_DONE]; /* those before step are valid; later ones are left from going back */
};

/* The question with its default, up to where the answer is typed. again: without what leads up to it. To be freed. */
char *setup_prompt(const struct setup *setup, bool again);

/* Takes a line; an empty one means the default. NULL: step has moved. Otherwise what is wrong, to be freed. */
char *setup_answer(struct setup *setup, const char *typed);

/* From SETUP_CONSENT on: the profile, which passes the check and never erases; and its gist. To be freed. */
char *setup_profile(const struct setup *setup);
char *setup_summary(const struct setup *setup);

void setup_free(struct setup *setup);

#endif
