/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A request that hangs is left to the driver's timeout. Going on without its answer would be unsafe, because it could
 * still hit what is written next.
 */
#include "disk/discard.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <string.h>
#include <sys/ioctl.h>

#include "sys/os/clock.h"
#include "base/fd.h"

#define REQUEST (UINT64_C(1) << 30) /* bytes */
#define TENTH_TIMEOUT 30	    /* seconds for each tenth of a disk; a rebuild may be waiting */

struct discard {
	const char *name;
	uint64_t start, length, done; /* bytes */
};

static int percent(const struct discard *d)
{
	return (int)(d->done * 100 / d->length);
}

/* 0: all is done; 1: it is too slow; -1: errno. */
static int discard_range(int fd, struct discard *d, discard_progress *progress)
{
	progress(d->name, 0);
	double shown = clock_now(), tenth_began = shown;
	for (;;) {
		const uint64_t left = d->length - d->done;
		const uint64_t range[2] = {d->start + d->done, left < REQUEST ? left : REQUEST};
		const int tenth = percent(d) / 10;
		if (ioctl(fd, BLKDISCARD, range) < 0)
			return -1;
		d->done += range[1];
		const double now = clock_now();
		if (d->done == d->length || now - tenth_began > TENTH_TIMEOUT)
			return d->done < d->length;
		if (percent(d) / 10 > tenth)
			tenth_began = now;
		if (now - shown >= 1 && percent(d)) {
			progress(d->name, percent(d));
			shown = now;
		}
	}
}

void discard_disk(const char *path, const struct disk_target *target, discard_progress *progress, struct report *report)
{
	const uint64_t start = target->start[PART_BOOT], end = (target->disk->size / DISK_ALIGN - 1) * DISK_ALIGN;
	struct discard d = {target->disk->name, start, end - start, 0};
	const int fd = open(path, O_WRONLY | O_EXCL | O_CLOEXEC); /* fails if an array has one of its partitions */
	const int result = fd < 0 ? -1 : discard_range(fd, &d, progress);
	if (result == 0)
		report_add(report, SEVERITY_NOTE, d.name, "%s discarded", size_text(d.done).s);
	else if (result < 0 && errno == EOPNOTSUPP)
		report_add(report, SEVERITY_NOTE, d.name, "the disk or its controller does not support discards");
	else
		report_warning(report, d.name, "discarding stopped at %d %% (%s); the disk is used all the same",
			       percent(&d), result < 0 ? strerror(errno) : "too slow");
	fd_close(fd);
}
