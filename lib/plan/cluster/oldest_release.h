/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_OLDEST_RELEASE_H
#define RINGLET_OLDEST_RELEASE_H

/*
 * The oldest release with whose nodes this one works. The nodes' package has the same limit, in its preinst and in
 * /usr/lib/ringlet/keep-release.
 */

#include <stdbool.h>

#include "base/report.h"

#define OLDEST_RELEASE "0.6.0"

/* version: of a package ringlet-node or of a base ISO; "": there is no package. */
bool release_is_too_old(const char *version);

/* Returns 0, or 1 with a report of the node's release and what to do, if its package has such a version. */
int release_refuse_old(const char *version, const char *node, struct report *report);

#endif
