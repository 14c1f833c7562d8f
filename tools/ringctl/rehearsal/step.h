/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_STEP_H
#define RINGCTL_STEP_H

/*
 * The steps of a rehearsal, which tests a real cluster with deliberate failures, on the node that runs them. They
 * measure into `figures`, and leave the verdict to plan/rehearsal. The caller holds lease_hold(). A cable's steps run
 * on its node[0].
 */

#include "lease.h"
#include "observer.h"

struct step_context {
	struct guest_site site;
	int number;		     /* of the step's node, cable or volume, from 1 */
	char **words;		     /* step_restore(): the guest and its bytes */
	struct observer observer;    /* the caller starts it for step_cable_down(), _migrate() and _crash() */
	struct json_object *figures; /* the answer */
	struct report report;
};

/* All return 0, or -1 with a report. 0 is no verdict: step_restore() may only have set the figure "untested". */

/* step_guests.c */
int step_create_guest(struct step_context *step); /* imports the test guest from stdin to each volume of this node */
int step_restore(struct step_context *step);	  /* has a guest's backup booted by `ringctl backup try` */
int step_neighbour(struct step_context *step);	  /* checks that the volume's other node answers, and fits its guests */

/* step_failure.c */
int step_cable_down(struct step_context *step); /* takes a ring link down, checks the detour, and raises it again */
int step_alarm(struct step_context *step);	/* sends a test alarm */
int step_migrate(struct step_context *step);	/* has a neighbour drained, awaits its volume, and has it return */
int step_crash(struct step_context *step);	/* has a neighbour panic, and awaits the failover and its return */
/* step_migrate() and step_crash() have that neighbour run these three. */
int step_drain(struct step_context *step);  /* drains this node by live migration */
int step_panic(struct step_context *step);  /* crashes this node's kernel; returns only on failure */
int step_return(struct step_context *step); /* repeats lease_return() for up to an hour, while the lease is valid */

#endif
