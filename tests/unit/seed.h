/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_TEST_SEED_H
#define RINGLET_TEST_SEED_H

#include <stdlib.h>

/* The start of the random sequence with this number. It is the same in each run; RINGLET_SEED=N chooses another. */
static inline unsigned test_seed(unsigned sequence)
{
	const char *given = getenv("RINGLET_SEED");
	unsigned seed = given && *given ? (unsigned)strtoul(given, NULL, 10) : 1;
	return sequence + (seed - 1) * 1000003;
}

#endif
