/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_DIALOG_H
#define RINGLET_DIALOG_H

/* The screens for a person at the console. plan/setup/setup.h has the questions, and decides. */

#include "installation.h"
#include "new_cluster.h"

/* True: this machine is a finished node, its kernel is loaded, and nobody has asked for the setup instead. */
bool dialog_starts_node(const struct installation *it);

/* Asks until the person consents and has the password, then sets the clock. Returns the profile, to be freed. */
char *dialog_cluster(const struct installation *it, const struct password *password);

/* Asks which node of the medium's cluster this is, and returns its number. */
int dialog_node(const struct installation *it);

/* Asks if only used disks stand in the way. True: the person gives them up. */
bool dialog_erase(const struct installation *it);

/* The last screens. That of the first server waits until it is noted. stamped: the stick installs others. */
void dialog_first_done(const struct installation *it, const struct password *password, bool stamped);
void dialog_other_done(const struct installation *it);

#endif
