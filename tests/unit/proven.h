/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_TESTS_PROVEN_H
#define RINGLET_TESTS_PROVEN_H

#include "plan/health/health.h"

/* Every node has just proven all there is to prove. */
static inline void prove_all(struct health_facts *facts)
{
	for (int i = 0; i < facts->cluster->n; i++) {
		facts->proof[i] = (struct node_proof){.received = true, .release = "0.7.0", .profile_id = "a"};
		for (int probe = 0; probe < PROBES; probe++)
			facts->proof[i].probe[probe].last = PROBE_PASSED;
	}
}

#endif
