/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_STATUS_H
#define RINGCTL_STATUS_H

/* Shows facts and findings to people and to programs. It only shows what it is given. */

#include <stdio.h>

#include "base/json.h"
#include "plan/check/evaluate.h"
#include "plan/health/tolerance.h"
#include "ringctl/self.h"

void status_text(const struct self *self, const struct health_facts *facts, const struct findings *all, FILE *to,
		 bool colour);
/* The tables of guests, quorum, Pacemaker and fencing, and what can be lost. */
void status_ha(const struct health_facts *facts, const struct findings *all, FILE *to, bool colour);
/* NULL: there was none. */
struct json_object *rehearsal_json(const struct health_facts *facts);
/* The table of disks, and the same as JSON. opened: it is known which disks can boot. */
void disks_text(const struct disk_set *set, bool opened, FILE *to, bool colour);
struct json_object *disks_json(const struct disk_set *set, bool opened);

/* The JSON object described in docs/reference/formats.md. */
struct json_object *status_json(const struct self *self, const struct health_facts *facts, const struct findings *all);

#endif
