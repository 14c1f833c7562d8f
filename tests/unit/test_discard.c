/* SPDX-License-Identifier: GPL-3.0-or-later */
/* An SSD of 16 TB that is quick, crawls or fails. The kernel and the clock are played. */
#include <errno.h>
#include <linux/fs.h>
#include <sys/ioctl.h>

#include "unit.h"
#include "disk/discard.h"
#include "sys/os/clock.h"

static const struct disk_facts disk = {.name = "sda", .size = 16000900661248};
static const struct disk_target target = {.disk = &disk, .start[PART_BOOT] = 65 << 20};

static struct played {
	double seconds, now; /* for each request; in all */
	int error;
	uint64_t fails_at, reached;
	int percent;
} ssd;

double clock_now(void)
{
	return ssd.now;
}

int ioctl(int fd, unsigned long request, ...)
{
	va_list args;
	va_start(args, request);
	const uint64_t *range = va_arg(args, const uint64_t *);
	va_end(args);
	assert_true(fd >= 0 && request == BLKDISCARD);
	assert_int_equal(range[0], ssd.reached ?: target.start[PART_BOOT]);
	assert_int_equal(range[1] % 4096, 0);
	ssd.reached = range[0] + range[1];
	ssd.now += ssd.seconds;
	errno = ssd.error;
	return ssd.error && range[0] >= ssd.fails_at ? -1 : 0;
}

static void progress(const char *name, int percent)
{
	(void)name;
	ssd.percent = percent;
}

static void says(struct played played, enum severity severity, const char *text)
{
	struct report report = REPORT_NULL;
	ssd = played;
	discard_disk("/dev/null", &target, progress, &report);
	assert_int_equal(report.count, 1);
	assert_string_equal(report.messages[0].text, text);
	assert_int_equal(report.messages[0].severity, severity);
	report_free(&report);
}

static void it_ends_before_the_second_table(void **state)
{
	(void)state;
	says((struct played){.seconds = 0.015}, SEVERITY_NOTE, "14.5 TiB discarded");
	assert_in_range(disk.size - ssd.reached, 1 << 20, 2 << 20);
	assert_int_equal(ssd.percent, 99);
}

static void trouble_is_no_error(void **state)
{
	(void)state;
	says((struct played){.error = EOPNOTSUPP}, SEVERITY_NOTE,
	     "the disk or its controller does not support discards");
	says((struct played){.error = EIO, .fails_at = disk.size / 2}, SEVERITY_WARNING,
	     "discarding stopped at 50 % (Input/output error); the disk is used all the same");
	says((struct played){.seconds = 5}, SEVERITY_WARNING,
	     "discarding stopped at 0 % (too slow); the disk is used all the same");
	assert_true(ssd.now < 40);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(it_ends_before_the_second_table),
					   cmocka_unit_test(trouble_is_no_error)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
