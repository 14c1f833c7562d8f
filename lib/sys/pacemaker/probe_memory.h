/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_PROBE_MEMORY_H
#define RINGLET_PROBE_MEMORY_H

/* What Pacemaker's configuration says about memory: HA_ATTR_MEMORY of the nodes, and HA_META_NEEDS of the guests. */

#include "plan/health/health.h"
#include "sys/os/xml.h"

/* Adds that to facts->ha, which has its guests already. config: the element <configuration>, or NULL. */
void probe_memory(struct health_facts *facts, const xmlNode *config);

#endif
