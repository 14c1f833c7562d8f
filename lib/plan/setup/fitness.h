/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_FITNESS_H
#define RINGLET_FITNESS_H

/* The verdict before anything is written: is each server fit to be a node, and do they fit together? */

#include "plan/machine/servers.h"

/*
 * Appends it for 80 columns. shown: how many servers get lines of their own. cluster NULL: there is no profile yet, so
 * the disks are the setup's first choice. False: something has to be changed.
 */
bool fitness_evaluate(struct text *text, const struct servers *servers, size_t shown, const struct cluster *cluster);

#endif
