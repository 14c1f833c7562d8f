/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_GUEST_PACEMAKER_H
#define RINGCTL_GUEST_PACEMAKER_H

/* Guests as Pacemaker sees them. It starts and stops them; ringctl only tells it what should run, and waits for it. */

#include "base/argv.h"
#include "guest_read.h"
#include "guest_site.h"
#include "plan/guest/guest_host.h"

/* All guests that Pacemaker knows; free *list. Returns their number; -1: see the report. */
int guest_resources(struct guest_resource **list, struct report *report);
/* The names of the guests that boot after this one, whether their volumes are in use or not. 0 or -1. */
int guest_dependants(struct argv *names, const char *name, struct report *report);
/* Lets those guests boot after `to` instead, which may be "none". One that cannot be changed now gets a warning. */
void guest_dependants_redirect(const struct guest_site *site, const struct argv *names, const char *to,
			       struct report *report);
/* What Pacemaker has of this guest; all zeros if it knows none. 0 or -1. */
int guest_resource_find(struct guest_resource *guest, const char *name, struct report *report);
/* The volume on which Pacemaker has this guest; "": it knows no such guest. 0 or -1. */
int guest_resource_volume(const char *name, char volume[4], struct report *report);
/* A name is used once in the whole cluster. 0: it is free; -1: it is taken, or Pacemaker does not answer. */
int guest_resource_free(const char *name, struct report *report);
/*
 * The same before `more` guests are made, which must not bring the cluster above GUESTS_MAX. Whatever only brings a
 * guest back does not ask.
 */
int guest_resource_admit(const char *name, size_t more, struct report *report);

/*
 * Creates a guest's resource and the constraints that bind it to its volume, in one step, or brings them up to date. A
 * guest that was stopped by hand stays stopped. Its memory and priority come from its folder, which has to be here.
 * 0 or -1. This and the next are in guest_cib.c.
 */
int guest_resource_put(const struct guest_site *site, int volume, const char *name, bool autostart,
		       struct report *report);
/* Deletes all of that. Fine if there is nothing. */
int guest_resource_remove(const char *name, struct report *report);

/*
 * Tells Pacemaker whether a guest should run; its volume is in use on this node. With autostart = yes a guest runs
 * wherever its volume is, unless its target-role says Stopped. With autostart = no it runs on nodes that carry a mark
 * for it, and a node loses its marks when it leaves the cluster. 0 or -1.
 */
int guest_want(const struct guest_site *site, int volume, const char *name, bool running, struct report *report);
/* Like guest_want() with false, but the guest gets its time while it writes, and runs on if it does not shut down. */
int guest_want_shutdown(const struct guest_site *site, int volume, const char *name, struct report *report);
/*
 * Stops a guest for a command that holds its lock, and means to start it on the volume `on`. spared: as
 * guest_want_shutdown() does. *again: it is to run afterwards. If the command then ends without another guest_want(),
 * `ringctl care` starts the guest, provided that has autostart. 0 or -1.
 */
int guest_want_later(const struct guest_site *site, int volume, const char *name, int on, bool spared, bool *again,
		     struct report *report);
/* True if a person has stopped the guest since then, or before. */
bool guest_is_to_stay_off(const char *name);
/* Removes the note for care from a guest that is no longer stopped. A start on a node of 0.6.0 leaves it. */
void guest_forget_resume(const char *name, struct report *report);
/* Has a running guest shut down in that way, and started. Returns when the shutdown has begun. 0 or -1. */
int guest_want_reboot(const struct guest_site *site, int volume, const char *name, struct report *report);
/* Marks this node for a guest with autostart = no, or takes the mark away. 0 or -1. */
int guest_mark(const struct guest_site *site, const char *name, bool marked, struct report *report);

/* Says that a guest has not shut down, and what a person can do. Returns the exit status. */
int guest_say_still_on(const char *name);
/* Waits, and shows it, until the guest runs on this node or does not. Returns the exit status. */
int guest_wait(const struct guest_site *site, const char *name, bool running);

/*
 * Keeps Pacemaker's agent from starting a guest while its disks are moved or replaced. Returns a descriptor to close;
 * -1: see the report.
 */
int guest_moving_hold(const struct guest_site *site, const char *name, struct report *report);
/* Refuses while somebody does that. The repair of a move has no other lock. */
int guest_is_settled(const struct guest_site *site, int volume, const char *name, struct report *report);
/* Refuses only in the last moments of a live move, when Pacemaker may still have the guest on the wrong volume. */
int guest_is_whole_here(const struct guest_site *site, int volume, const char *name, struct report *report);

/* Powers off a guest that Pacemaker was told to stop, and waits until Pacemaker knows. 0 or -1. */
int guest_power_off(const struct guest_site *site, const char *name, struct report *report);

#endif
