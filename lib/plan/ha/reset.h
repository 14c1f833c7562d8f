/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_RESET_H
#define RINGLET_RESET_H

/*
 * When a node that is only half broken resets itself, so that its guests fail over. A wrong reset is worse than a late
 * one. Pure.
 */

#include "plan/ha/health.h"

/* --- a volume that hangs ---------------------------------------------------------------------- */

/* Seconds without progress. */
#define STALL_PROBE 10	  /* an idle volume is given a write */
#define STALL_NAMED 35	  /* the status names it; a disk that retries for 30 s is no news */
#define STALL_NO_DATA 300 /* requests no longer wait for a replica that was detached */
#define STALL_RESET 210	  /* more than the 180 s that Linux gives a disk without a time limit of its own */

/* One look at a volume's device. The arrays are for reads and for writes, since either may hang alone. */
struct stall_sample {
	uint64_t completed[2];
	bool waiting[2];
};

struct stall {
	uint64_t completed[2];
	bool waiting[2];
	double stuck[2]; /* seconds in which requests have waited, and none has ended */
	double idle;	 /* seconds since a write has ended */
	double no_data;	 /* seconds for which it has been frozen without a disk */
};

/* passed: seconds since the last look. */
void stall_follow(struct stall *stall, const struct drbd_state *drbd, const struct stall_sample *sample, double passed);
double stall_seconds(const struct stall *stall);

/* Why a reset would not bring the guests of that volume back, or would cost others; NULL: nothing speaks against it. */
const char *reset_obstacle(const struct health_facts *facts, int minor);

/* --- the end of Pacemaker ---------------------------------------------------------------------- */

struct pacemaker_end {
	bool gave_up;	  /* it has ended with status 100, as when it hears of its own fencing */
	bool crashed;	  /* it has ended in any way but success */
	bool stopping;	  /* a stop was asked for, so SBD is about to disarm the watchdog */
	bool maintenance; /* nobody takes volumes over */
	bool watchdog;	  /* the other nodes count on one */
	bool primary;	  /* a volume is in use here */
};

bool reset_at_end(const struct pacemaker_end *end);

#endif
