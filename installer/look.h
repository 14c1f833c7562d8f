/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_LOOK_H
#define RINGLET_LOOK_H

#include "installation.h"

/*
 * Shows what this machine has and what an installation would do with it, and saves the facts (notes.h). Writes to no
 * disk.
 */
void look(struct installation *it);

/* Only the verdict on this server and those that the stick knows. Writes nothing. Returns the rows that it took. */
size_t look_verdict(const struct installation *it);

#endif
