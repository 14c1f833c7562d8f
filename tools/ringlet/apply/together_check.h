/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_TOGETHER_CHECK_H
#define RINGLET_TOGETHER_CHECK_H

#include "apply_nodes.h"
#include "node_steps.h"

/* If all nodes have to change together: can they? 0; 1 with a report: refused. */
int together_check(const struct apply_nodes *nodes, struct report *report);

#endif
