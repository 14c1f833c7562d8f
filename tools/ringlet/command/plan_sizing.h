/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_PLAN_SIZING_H
#define RINGLET_PLAN_SIZING_H

/* ringlet plan --memory, --disk-size and --guests: do these servers hold these guests? */

#include "cli/call.h"
#include "plan/cluster/cluster.h"

/* True if the call has one of these options. */
bool plan_sizing_asked(const struct call *call);

/* Prints the answer, or what is wrong, and returns the exit status. */
int plan_sizing(const struct call *call, const struct cluster *cluster);

#endif
