/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The installer names a disk that hangs, and none that is idle or only slow. */
#include <stdlib.h>
#include <string.h>

#include "unit.h"
#include "base/read_file.h"
#include "installer/hung_disks.h"
#include "sys/os/publish.h"

static char root[] = "/tmp/ringlet-hung-XXXXXX";
static struct hung_disks disks;

static void put(const char *name, const char *text)
{
	assert_int_equal(publish_with_folders(path_format("%s/%s", root, name).s, text, strlen(text), 0600, NULL), 0);
}

static void play(const char *name, unsigned reads, unsigned open)
{
	char *line = xasprintf("%8u 0 8 3 0 0 0 0 %8u 4 3 0 0 0 0 0 0\n", reads, open);
	put(path_format("sys/block/%s/stat", name).s, line);
	free(line);
}

static void says(double now, const char *expected)
{
	struct text lines = TEXT_NULL;
	hung_disks_probe(&disks, root, now, &lines);
	char *said = text_take(&lines);
	assert_string_equal(said, expected);
	free(said);
}

static void only_the_hung_one_is_named(void **state)
{
	(void)state;
	assert_non_null(mkdtemp(root));
	put("sys/block/sda/device/state", "");
	put("sys/block/sdb/device/state", "");
	put("sys/block/sdc/device/state", "");
	put("sys/class/block/sdc/size", "2097152\n");
	put("sys/class/block/sdc/device/serial", "Z1\n");
	play("md127", 5, 1);
	play("sda", 5, 0);
	play("sdc", 5, 1);
	for (unsigned now = 0; now < HUNG_AFTER; now += 5) {
		play("sdb", now, 32);
		says(now, "");
	}
	play("sdb", 99, 0);
	says(30, "sdc (serial Z1, 1.0 GiB): warning: has not answered for 30 s");
	says(35, "");
	says(150, "sdc (serial Z1, 1.0 GiB): warning: has not answered for 150 s");
	play("sdc", 6, 1);
	says(300, "");
	free(disks.busy);
	remove_tree(root);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_the_hung_one_is_named),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
