/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_GUEST_IMPORT_H
#define RINGCTL_GUEST_IMPORT_H

/* A machine from elsewhere becomes a guest: options count first, then its description, then what its disk tells. */

#include "guest_wish.h"
#include "ringctl/import/machine.h"

/*
 * Opens the wish's images, if it has any, and completes the wish. The report says what differs from the old machine.
 * machine: its intake has scratch folder and room; always free it. 0; -1: see the report; or an exit status.
 */
int guest_import(struct guest_wish *wish, struct machine *machine, const struct guest_site *site,
		 struct report *report);

/* What --plan prints. (guest_import_plan.c) */
void guest_import_print(const struct guest *guest, const struct machine *machine);
void guest_import_json(const struct guest *guest, const struct machine *machine, const struct report *report);

#endif
