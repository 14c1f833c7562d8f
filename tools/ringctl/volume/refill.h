/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_REFILL_H
#define RINGCTL_REFILL_H

/* Looks at a parity array that does not run, and carries out what plan/health/refill.h decides. */

#include "ringctl/self.h"

/* What is remembered between two looks. Begins as zeros. */
struct refill_watch {
	double since, due; /* by clock_now(): the first look, and the next one */
	bool holds;	   /* the last look's result */
};

/* To be called before each try to bring this minor's replica up. True: its parity array does not run yet. */
bool refill_holds(struct refill_watch *watch, const struct self *self, int minor);

/* Prints, indented, why this replica's array does not start, if refill_holds() would know. */
void refill_explain(const struct self *self, int minor);

#endif
