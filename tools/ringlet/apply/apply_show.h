/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_APPLY_SHOW_H
#define RINGLET_APPLY_SHOW_H

/* Shows what will change on which node. Pure. */

#include "plan/apply/apply_steps.h"

void apply_show(struct text *text, const struct apply_nodes *nodes);
void apply_show_steps(struct text *text, const struct apply_steps *steps, const struct cluster *cluster);
struct json_object *apply_json(const struct apply_nodes *nodes, const struct apply_steps *steps);

#endif
