/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_PLAY_H
#define RINGCTL_PLAY_H

/* The steps of a rehearsal on the node that plays them. They measure, and leave the verdict to plan/rehearsal. */

#include "lease.h"
#include "observer.h"

struct play {
	struct guest_site site;
	int number;		     /* of the step's node, cable or volume */
	char **words;		     /* what follows it on the command line */
	struct observer observer;    /* runs during the steps */
	struct json_object *figures; /* the answer */
	struct report report;
};

/* All return 0, or -1 with a report. */

/* play_speed.c */
int play_array(struct play *play);
int play_mirror(struct play *play);
int play_cable(struct play *play);
int play_pour(struct play *play); /* at the cable's other end */

/* play_guests.c */
int play_place(struct play *play); /* makes the test guest of the image on standard input */
int play_restore(struct play *play);
int play_neighbour(struct play *play);

/* play_failure.c */
int play_cut(struct play *play);
int play_alarm(struct play *play);
int play_migrate(struct play *play);
int play_crash(struct play *play);
/* On the node that these two are about. */
int play_drain(struct play *play);
int play_panic(struct play *play);
int play_return(struct play *play);

#endif
