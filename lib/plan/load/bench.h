/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_BENCH_H
#define RINGLET_BENCH_H

/* The loads of `ringctl bench`, and what their figures say about a node. Pure. */

#include "base/report.h"

/* BENCH_COMMIT is a database's log. BENCH_WIDE is BENCH_WRITE_32 over more than DRBD's activity log covers. */
enum { BENCH_WRITE, BENCH_READ, BENCH_WRITE_1, BENCH_READ_1, BENCH_WRITE_32, BENCH_READ_32, BENCH_COMMIT, BENCH_WIDE };
#define BENCH_LOADS (BENCH_WIDE + 1)
enum { BENCH_ARRAY, BENCH_MIRROR, BENCH_GUEST, BENCH_TARGETS };

extern const struct bench_load {
	const char *name, *title;
	unsigned bytes, depth; /* of a request; how many are open at a time */
	bool writes, random;
} bench_loads[BENCH_LOADS];

struct bench_facts {
	struct bench_figure {
		long requests;
		double rate;	   /* requests a second; 0: not measured */
		double p99;	   /* ms, rounded up to tenths; only of BENCH_COMMIT, and not by QEMU */
		double al_updates; /* of DRBD's activity log, for each 100 requests; guests' updates count too */
	} figure[BENCH_LOADS][BENCH_TARGETS];
	double cable;	   /* MB/s of the mirror's cable; 0: not measured */
	bool rotational;   /* the node's disks */
	bool parity;	   /* the volume's array has it, but not root's, which BENCH_ARRAY measures */
	char governor[24]; /* "": there is no frequency scaling */
};

/* Adds a note for each thing that limits the speed. Its `where` is a code, such as "slow-flush". */
void bench_evaluate(const struct bench_facts *facts, struct report *limits);

#endif
