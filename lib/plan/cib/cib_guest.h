/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_CIB_GUEST_H
#define RINGLET_CIB_GUEST_H

/*
 * A guest in Pacemaker's configuration: its resource, and the constraints that tie it to the file system of its volume.
 * The constraints cannot exist without the resource. The resource must not exist without them, or Pacemaker starts the
 * guest anywhere. So one change adds all of it.
 *
 * A guest follows its volume and never leads it. One that cannot be started stays down, and does not take the volume
 * and all other guests to the other node.
 */

#include "base/text.h"

/* Ids of the constraints, for removing them. %s: the guest's name. */
#define CIB_GUEST_WITH "vm-%s-with"   /* rsc_colocation */
#define CIB_GUEST_AFTER "vm-%s-after" /* rsc_order */
#define CIB_GUEST_RUN "vm-%s-run"     /* rsc_location, only of a guest without autostart */

/*
 * The ids of a guest's parts begin with that of its resource, so another guest may have one of them for its own:
 * vm-ups-monitor. That part then gets this id, which no name can form. %s: its usual id. All other parts keep theirs,
 * because a node of release 0.6.0 would add each part a second time that it does not find by its usual id.
 */
#define CIB_ASIDE "part-%s"

/* The <primitive>, for <resources>. needs: the value of HA_META_NEEDS; "": it is unknown, and stays as it is. */
void cib_guest_resource(struct text *xml, const char *name, const char *volume, const char *needs);
/* The constraints, for <constraints>. A guest without autostart runs only on a node where a person started it. */
void cib_guest_constraints(struct text *xml, const char *name, const char *volume, bool autostart);

#endif
