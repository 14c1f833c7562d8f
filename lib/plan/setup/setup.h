/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_SETUP_H
#define RINGLET_SETUP_H

/*
 * The questions from which a first profile is made. Nothing here reads, prints or writes, so that any console can ask
 * them: show setup_prompt() and give the typed line to setup_answer(), until SETUP_DONE; call neither after that. Nodes
 * count from 1.
 */

#include "plan/disk/smart_report.h"
#include "plan/machine/facts_text.h"

enum setup_step {
	SETUP_NAME,
	SETUP_NODES,
	SETUP_SPARE,
	SETUP_ADDRESS,
	SETUP_GATEWAY,
	SETUP_TIMEZONE,
	SETUP_CLOCK,
	SETUP_SSH_KEY,
	SETUP_DISKS,
	SETUP_CONSENT,
	SETUP_DONE,
};

#define SETUP_BACK "<" /* as an answer */
#define SETUP_TIME "%Y-%m-%d %H:%M"
#define SETUP_ERASE "erase" /* the only consent to losing data */

/* What the caller has found out. Each may be null, and must outlive the setup. */
struct setup_known {
	const char *name, *timezone, *ssh_key; /* defaults */
	struct ipv4_net gateway;	       /* this machine's, with the prefix of its network */
	const char *const *zones;	       /* all time zones, up to NULL */
	const char *password_hash;	       /* root's; with it, no ssh key is asked for */
	const struct facts *facts;	       /* of one of the servers */
	size_t others;			       /* how many more servers follow it in that array */
	bool encrypt, plain;		       /* encryption was asked for beforehand, or declined */
	bool no_spare;			       /* no spare is offered */

	/* Only at the console of that server, which is installed after the consent: */
	bool console;
	const char *now, *earliest; /* as SETUP_TIME: its clock in the chosen zone, and a time that is surely past */
	const char *boot_words;	    /* what was added to the kernel's command line; the nodes will need it too */
	const char *other_cluster;  /* the name of another cluster on its cables */
	struct smart_disks smart;   /* of the disks in facts */
	bool stick;		    /* the medium will get the secrets */
};

/* Begins as {.known = ...}. */
struct setup {
	struct setup_known known;
	enum setup_step step;
	char *answer[SETUP_DONE]; /* those before step are valid; later ones are left from going back */
};

/* Returns the current question with its default, to be freed. again: it is repeated, without its introduction. */
char *setup_prompt(const struct setup *setup, bool again);

/* Answers the question; "" takes the default. Returns an error, to be freed; NULL: taken. step may also go back. */
char *setup_answer(struct setup *setup, const char *typed);

/* Returns the profile's text, to be freed, from SETUP_CONSENT on. It passes the check, and never allows erasing. */
char *setup_profile(const struct setup *setup);
/* Returns the summary of that profile to which the person consents, to be freed. From SETUP_CONSENT on. */
char *setup_summary(const struct setup *setup);

void setup_free(struct setup *setup);

/*
 * Lists the used disks that a person may have erased so that this node can be installed, as lines to be freed. NULL:
 * there are none, erasing would not help, the profile has decided on 'existing', or a disk is of this cluster.
 */
char *setup_erasable(const struct cluster *cluster, int node, const struct disk_facts *disks, size_t count);

/*
 * Returns the UUID of the boot array of the node that is installed on these disks, as a pointer into them; NULL: none.
 * More than half of the sealed (completely installed) disks must agree, so that a stray one starts nothing.
 */
const char *setup_boot_array(const struct disk_facts *disks, size_t count);
/* Returns the number of this cluster's node that is installed on these disks, by the same majority; 0: none. */
int setup_node_installed(const struct cluster *cluster, const struct disk_facts *disks, size_t count);

/* Returns the number of the node whose name or number was typed; 0: there is none. */
int setup_node_named(const struct cluster *cluster, const char *typed);

#endif
