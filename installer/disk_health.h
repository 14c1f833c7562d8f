/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_DISK_HEALTH_H
#define RINGLET_DISK_HEALTH_H

/* What SMART says about the disks before they are used. Nothing here can refuse an installation. */

#include "installation.h"

/* Fills it->smart, once. smartctl comes from the medium, so this waits until that is verified. */
void disk_health_probe(struct installation *it);

/* Shows the verdicts on all disks. */
void disk_health_show(const struct installation *it);

#endif
