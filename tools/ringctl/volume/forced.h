/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_FORCED_H
#define RINGCTL_FORCED_H

/*
 * An array that was forced together may have old or wrong blocks anywhere, of which DRBD's bitmap knows nothing. So
 * only a full resync makes its replica equal to the other. DRBD's metadata can ask for one, but they lie on that array.
 * Until it runs, a mark on the node remembers. All return 0, or -1 with a report.
 */

#include "ringctl/self.h"

/* To be called before the array of this minor is forced. */
int forced_mark(const struct self *self, int minor, struct report *report);
/* To be called before its replica is attached: moves the mark into the metadata, if these can be written now. */
int forced_settle(const struct self *self, int minor, struct report *report);

#endif
