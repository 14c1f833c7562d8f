/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Whose UEFI settings are flushed. */
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>
#include <utime.h>

#include "unit.h"
#include "base/read_file.h"
#include "ringctl/monitor/proof_parts.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"

static char root[] = "/tmp/ringlet-nvram-XXXXXX";
static ino_t flushed;

/* NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name) */
int fdatasync(int fd)
{
	struct stat st;
	flushed = fstat(fd, &st) == 0 ? st.st_ino : 0;
	return 0;
}

#define PUT(file, bytes)                                                                                               \
	assert_int_equal(publish_with_folders(path_format("%s" file, root).s, bytes, sizeof(bytes) - 1, 0600, NULL), 0)

static bool is_flushed(const char *volume, time_t written, time_t since)
{
	const struct path path = path_format("%s/srv/r1/guests/web.2/nvram.fd", root);
	assert_int_equal(utime(path.s, &(struct utimbuf){written, written}), 0);
	flushed = 0;
	nvram_flush(root, volume, since);
	return flushed == path_stat("%s", path.s).st_ino;
}

static void only_new_settings_of_running_guests(void **state)
{
	(void)state;
	assert_non_null(mkdtemp(root));
	PUT("/srv/r1/guests/web.2/nvram.fd", "settings");
	PUT("/run/libvirt/qemu/web.2.pid", "77");
	assert_false(is_flushed("r1", 100, 100));
	PUT("/proc/77/cmdline", "qemu\0guest=web.2\0/srv/r1/guests/web.2/nvram.fd");
	assert_true(is_flushed("r1", 100, 100));
	assert_false(is_flushed("r2", 100, 100));
	assert_false(is_flushed("r1", 99, 100));
	assert_false(is_flushed("r1", time(NULL) + 86400, 100));
	run_checked(RUN_ARGV("rm", "-r", root), 0, NULL, NULL);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(only_new_settings_of_running_guests)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
