/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_RECOVER_PARTS_H
#define RINGLET_RECOVER_PARTS_H

/* Shared by what all servers do (recover.c), the first (recover_first.c), and the others (recover_other.c). */

#include "base/json.h"
#include "lan.h"
#include "plan/cluster/secrets.h"
#include "plan/machine/servers.h"
#include "plan/setup/setup_parts.h"
#include "recovery_profile.h"
#include "ringlet/load.h"

#define RECOVER_STOP "stop" /* as an answer: the installer opens a shell */

/* How a part of the dialog ends. */
enum turn { TURN_NEXT, TURN_BACK, TURN_STOP };

struct recovery {
	struct json_object *content; /* of the envelope */
	int64_t made;
	struct profile former;
	char *former_secrets; /* as the medium has them; those in content may get another login */
	struct servers servers;
	struct setup setup;
	char *setting[SETTINGS];
	struct lan lan;
	char *folder; /* for profile and secrets, in memory */
	int node;     /* this server's number */
	int count;    /* of servers; only the first asks for it */

	/* The new cluster: */
	struct loaded loaded;
	struct secrets secrets;
	char *date;  /* "latest", or as date_parse() takes it */
	char *moves; /* as recovery_move() takes them */
	char *key;   /* a line for the nodes' authorized_keys; NULL: none */
};

/* Asks the setup's present question once, or answers it if the former cluster decides it. */
void recover_ask_setup(struct recovery *r, enum setup_step before);
/* Asks for a setting, with the former value as its default. False: the person goes back. */
bool recover_ask_setting(struct recovery *r, enum recovery_setting setting, const char *words, const char *former);
/* The same for the LAN's tag, if it had one. */
bool recover_ask_vlan(struct recovery *r);

/* Makes r->loaded and r->secrets from a profile's text, and config's secrets and files. False: errors were shown. */
bool recover_load(struct recovery *r, struct json_object *config, const char *profile);

/* Refuses disks that must not be erased, and else asks for the last word. */
enum turn recover_consent(const struct recovery *r);

/* Each leaves the new cluster in r, unless the person goes back or stops. */
enum turn recover_first(struct recovery *r);
enum turn recover_other(struct recovery *r);

/* Returns the line for authorized_keys by which the other servers fetch date and profile, to be freed. */
char *recover_other_key(const struct recovery *r);

#endif
