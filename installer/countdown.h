/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_COUNTDOWN_H
#define RINGLET_COUNTDOWN_H

#include "installation.h"
#include "keys.h"

/*
 * STEP_COUNTDOWN: says what will be erased and counts down on every console. 0: the time is over. 1: somebody pressed a
 * key, or no console can be read: nothing may be written, and the report says why.
 */
int countdown(struct installation *it);

#endif
