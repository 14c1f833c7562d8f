/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_GUEST_CIB_H
#define RINGCTL_GUEST_CIB_H

/*
 * Brings many guests up to date in Pacemaker's configuration at once. The configuration is read in one call, and
 * Pacemaker gets only what it does not have yet. So the work follows what has changed, however many guests there are.
 */

#include "guest_read.h"
#include "guest_site.h"

struct guest_cib; /* opaque */

/* Asks Pacemaker for its configuration as it is now. NULL: see the report. */
struct guest_cib *guest_cib_open(struct report *report);
void guest_cib_free(struct guest_cib *cib);

/* The guests that Pacemaker knows; they belong to cib. Returns their number. */
int guest_cib_known(const struct guest_cib *cib, const struct guest_resource **list);

/* A guest as Pacemaker should have it. */
struct guest_wanted {
	char name[GUEST_NAME_TEXT];
	const char *volume;
	bool autostart;
	char needs[64]; /* HA_META_NEEDS */
};

/* Makes that from the guest's folder on a volume that is in use here. */
struct guest_wanted guest_cib_wanted(const struct guest_site *site, int volume, const char *name, bool autostart);
/* Notes that Pacemaker should have this guest. */
void guest_cib_want(struct guest_cib *cib, const struct guest_wanted *wanted);
/* Tells Pacemaker what it lacks of that. 0 or -1. */
int guest_cib_tell(struct guest_cib *cib, struct report *report);

#endif
