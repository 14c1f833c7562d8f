/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_GUEST_END_H
#define RINGLET_GUEST_END_H

/* How a guest's last run has ended, and the files by which commands and the resource agent learn of each other. */

#include "plan/guest/guest.h"

#define GUEST_LAST_STOP "last-stop"	      /* in its folder; see below */
#define GUEST_MOVING "/run/ringlet/moving-%s" /* locked while it is copied; not on the volume, which would be busy */
#define GUEST_WORK "/run/ringlet/work-%s"     /* rK: a folder; see tools/ringctl/agent/detach.c */
#define GUEST_WANTED "/run/ringlet/wanted-%s" /* somebody has asked to start it since it last ran on this node */
#define GUEST_FORCED "/run/ringlet/forced-%s" /* and it is to boot even if it does not fit into the memory */
#define GUEST_DISMISSED "/run/ringlet/dismissed-%s" /* the last thing that somebody has asked for is its stop */
#define GUEST_LACKS "/run/ringlet/lacks/%s"	    /* it waits for memory; has the bytes of node_state_lacks() */
#define GUEST_LACKS_STATE "waits for memory"	    /* for people */
#define GUEST_SPARED "/run/ringlet/spared-%s" /* a person has asked for its shutdown, so its plug must not be pulled */
#define GUEST_HURRY "/run/ringlet/hurry" /* written when a battery runs out: no shutdown gets more than its timeout */
#define GUEST_HURRY_SECONDS 3600	 /* after these, a node that still runs has its power back */

/* rK: the bytes that its guests cost, on both nodes while it moves. Guests of other volumes must leave them free. */
#define VOLUME_RESERVED "/run/ringlet/reserved-%s"

/* What went wrong at its last stop and the start after it. GUEST_LAST_STOP has a line with the word of each. */
enum guest_mishap {
	GUEST_UNSAVED,
	GUEST_UNPLUGGED,
	GUEST_UNRESTORED,
	GUEST_PAUSED,
	GUEST_PREEMPTED,
	GUEST_STILL_ON,
	GUEST_MISHAPS
};

/* Returns the word that stands for a mishap in GUEST_LAST_STOP, such as "unsaved". */
const char *guest_mishap_word(enum guest_mishap mishap);
/* Returns a mishap for people, as a clause that follows the guest's name. */
const char *guest_mishap_text(enum guest_mishap mishap);
/* Parses the text of GUEST_LAST_STOP (NULL: empty). Returns its mishaps as bits: 1 << GUEST_UNSAVED. */
unsigned guest_mishaps(const char *text);

/* True if this text, the end of libvirt's log, shows a shutdown by the guest's own system: no crash and no kill. */
bool guest_end_is_shutdown(const char *log);

#endif
