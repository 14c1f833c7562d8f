/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_MEASURE_H
#define RINGCTL_MEASURE_H

/*
 * Measures disks and cables, for `ringctl bench` and the rehearsal. The files have no names, so the kernel removes them
 * however this ends. Functions return 0, or -1 with a report; after a signal (sys/os/await.h) perhaps without.
 */

#include "plan/load/bench.h"
#include "ringctl/self.h"

#define MEASURE_ARRAY "/var/tmp"		     /* DRBD has the volumes' arrays; that of root has the same disks */
#define MEASURE_RECORD "/var/lib/ringlet/bench.json" /* the last result, as `ringctl bench --json` has printed it */

struct measure_file {
	const char *root, *folder;
	double seconds; /* for each load */
	struct report *report;
	bool wide; /* for BENCH_WIDE, and no other load */
	int fd;	   /* -1 at first; the caller closes it, also after a failure */
	off_t size;
};

/* Lets only this process measure until it ends. Pacemaker's agent sends it SIGTERM before it unmounts a volume. */
int measure_lock(const char *root, struct report *report);
/* Makes the file anew and writes it once, as far as room and time allow. Sets fd and size. */
int measure_open(struct measure_file *file);
int measure_load(const struct measure_file *file, int load, struct bench_figure *figure);
/* The same through QEMU, with the options of a guest's disk. rate: the one to expect, since QEMU needs a count. */
int measure_guest(const struct measure_file *file, int load, double rate, struct bench_figure *figure);

/* Returns the MB/s that this node receives on one of its cables, for two seconds; or -1. */
double measure_cable(const struct self *self, int cable, struct report *report);

#endif
