/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_TPM_H
#define RINGCTL_TPM_H

/*
 * A TPM's state through a live migration. It travels with the guest's memory, and swtpm writes it to its folder, which
 * it opens by name each time. libvirt empties that folder if the migration fails, so an incoming guest never gets the
 * one on the volume. It gets a link to a folder of this node, and the link is turned once guest and volume are both
 * here.
 *
 * But for the first two, these do nothing for a guest without a TPM. Nodes go by name. 0; -1: see the report.
 */

#include "agent.h"

/*
 * Sends the state to the node `to` before a guest migrates there; fails without a TPM. Keeps a spare copy on the
 * volume, because libvirt deletes the original after some kinds of migration.
 */
int tpm_send(const struct agent *agent, const char *guest, const char *to);
/* For tpm_send(), by ssh: stores standard input in this node's folder and links to it. Fails if the guest runs here. */
int tpm_receive(const struct agent *agent, const char *guest);
/* Prepares this node's folder and link from the spare copy, before a guest migrates back. Fails if it runs here. */
int tpm_expect_back(const struct agent *agent, const char *guest);

/* Copies a guest's state from the node `from` to the volume. Does nothing unless its mark is MIGRATION_ARRIVED. */
int tpm_fetch(const struct agent *agent, const char *guest, const char *from);
/* Writes the state in this node's folder to standard output. tpm_fetch() calls this by ssh. */
int tpm_print(const struct agent *agent, const char *guest);
/* Calls tpm_fetch() every two seconds for all of the volume's guests that are on another node, without end. */
void tpm_mirror(const struct agent *agent) __attribute__((noreturn));

/*
 * Makes writes to the state on the volume synchronous; a failure is a warning. swtpm renames a new file over the old
 * one without a flush, so after a crash XFS could have an empty state.
 */
void tpm_write_through(const struct agent *agent, const char *guest);

/* With guest and volume on this node: moves the state to the volume, turns the link there, and calls tpm_release(). */
int tpm_adopt(const struct agent *agent, const char *guest);

/* Removes the spare copy after a migration. If the state on the volume is missing, first restores it from that. */
int tpm_release(const struct agent *agent, const char *guest);

#endif
