/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_GUEST_FIT_H
#define RINGCTL_GUEST_FIT_H

/* Whether guests fit on the two nodes of their volume. */

#include "guest_site.h"

/* Before a guest gets this much memory, in bytes. 0; -1: this node does not have it, see the report. */
int guest_fit_size(const struct guest_site *site, uint64_t memory, struct report *report);

/* After a guest was made or changed: warns of what would keep it from running on one of its nodes. */
void guest_fit_warn(const struct guest_site *site, int volume, const char *name, struct report *report);

#endif
