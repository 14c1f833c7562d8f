/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_SECRETS_TEXT_H
#define RINGLET_SECRETS_TEXT_H

/* Reads and writes the text of a NAME.secrets file. Pure. */

#include "base/report.h"
#include "base/text.h"
#include "plan/cluster/secrets.h"
#include "plan/profile/profile.h"

/*
 * Reads the secrets of the profile's nodes and volumes; nodes that are not in the profile are left out. secrets->node
 * has the profile's order. Keys and DRBD secrets that the text lacks are NULL. where: the file, for the report. 0; 1
 * with a report: refused. skips_unknown: unknown keys and sections are only a warning; a known key's wrong value is
 * still refused.
 */
int secrets_text_read(struct secrets *secrets, const char *text, const struct profile *profile, const char *where,
		      bool skips_unknown, struct report *report);

void secrets_text_add_cluster(struct text *text, const struct secrets *secrets, const char *name);
void secrets_text_add_volume(struct text *text, int number, const char *secret);
void secrets_text_add_ca(struct text *text, const struct secrets *secrets);
void secrets_text_add_password(struct text *text, const struct secrets *secrets);
void secrets_text_add_disk_key(struct text *text, const char *key);
void secrets_text_add_node(struct text *text, const struct secrets_node *node);
void secrets_text_add_backup(struct text *text, const char *password);
/* Adds the lines of a whole file that a person wrote, as they are. They keep their meaning in a file of that format. */
void secrets_text_add_typed(struct text *text, const char *old);
void secrets_text_add_quorum(struct text *text, const struct secrets *secrets);
/* Adds the text of a whole file, without what secrets_text_add_quorum() has added to it. */
void secrets_text_add_but_quorum(struct text *text, const char *old);

#define SECRETS_FORMAT 2     /* in 1, quotes and " #" are a part of what a person wrote */
#define IPMI_PASSWORD_MAX 20 /* characters, by IPMI 2.0 */
/* drbd.conf(5) and drbdadm allow 64 characters, but the kernel counts the NUL too and refuses more than 63. */
#define DRBD_SECRET_DIGITS 48
#define BACKUP_PASSWORD_DIGITS 48

#endif
