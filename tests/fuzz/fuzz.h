/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef FUZZ_H
#define FUZZ_H

/* Shared by all programs here. libFuzzer calls one function with arbitrary bytes, and takes abort() for a fault. */

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "plan/cluster/cluster.h"

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t length);

static inline void must(bool holds)
{
	if (!holds)
		abort();
}

/* Plans the cluster of a correct profile. */
static inline void fuzz_plan(struct cluster *cluster, struct profile *profile, const char *text, const char *id)
{
	struct report report = REPORT_NULL;
	must(profile_read_text(profile, "fuzz", text, &report) == 0 &&
	     cluster_plan(cluster, profile, id, &report) == 0);
	report_free(&report);
}

#define FUZZ_ID "00000000-0000-4000-8000-000000000001"
#define FUZZ_THREE                                                                                                     \
	"[cluster]\nname = office\nnetwork = 192.0.2.0/24\n"                                                           \
	"root-password-hash = $5$abcdefgh$yCRyZsKWBzTVQmVpZoVyNYb1sU8OUNJgIMjhkVbOdT9\n"                               \
	"[node node1]\naddress = 192.0.2.1\nmatch = serial:S1\n[node node2]\naddress = 192.0.2.2\n"                    \
	"[node node3]\naddress = 192.0.2.3\n[disks]\ncount = 2-6\n"

/* The cluster of that profile, planned once. */
static inline const struct cluster *fuzz_three(void)
{
	static struct profile profile;
	static struct cluster cluster;
	if (!cluster.n)
		fuzz_plan(&cluster, &profile, FUZZ_THREE, FUZZ_ID);
	return &cluster;
}

/* A copy in memory of just that size, so that a step too far is seen. The caller frees it. */
static inline void *fuzz_exact(const void *bytes, size_t length)
{
	void *exact = xmalloc(length ? length : 1);
	memcpy(exact, bytes, length);
	return exact;
}

#endif
