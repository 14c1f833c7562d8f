/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the installer writes and erases, on files that stand for its arrays and their members. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "unit.h"
#include "../../installer/array.h"
#include "installer/image/copy_tree.h"
#include "../../installer/target.h"
#include "base/read_file.h"
#include "base/text.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"

#define SIZE ((size_t)64 << 20)

static char folder[] = "/tmp/ringlet-target-XXXXXX";

/* mke2fs in front of the real one: the file in place of the device, which is its last word. */
static void stand_in(void)
{
	struct report report = REPORT_NULL;
	char *name = xasprintf("%s/mke2fs", folder), *path = xasprintf("%s:/usr/sbin:/sbin:%s", folder, getenv("PATH"));
	char *script = xasprintf("#!/bin/bash\nPATH=${PATH#*:}\nexec mke2fs \"${@:1:$#-1}\" %s/image\n", folder);
	assert_int_equal(publish(name, script, strlen(script), 0755, &report), 0);
	setenv("PATH", path, 1);
	free(script);
	free(path);
	free(name);
}

/* Nothing of an old journal is left, wherever it was: it would have the same UUID. */
static void the_journal_is_empty(void **state)
{
	(void)state;
	struct report report = REPORT_NULL;
	struct array_plan boot = {.device = "/dev/md/boot", .fs_uuid = "c6a8c577-0449-8d8c-afbf-846df7780aad"};
	char *image = xasprintf("%s/image", folder), *dumped = xasprintf("%s/journal", folder);
	char *dump = xasprintf("dump <8> %s", dumped), *old = memset(xcalloc(1, SIZE), 'o', SIZE);
	size_t length = 0;
	assert_int_equal(publish(image, old, SIZE, 0600, &report), 0);
	assert_int_equal(filesystem_make_boot(&boot, &report), 0);
	struct run debugfs = {.argv = RUN_ARGV("debugfs", "-R", dump, image)};
	assert_int_equal(run(&debugfs), 0);
	run_free(&debugfs);
	char *journal = read_file(dumped, &length, SIZE);
	assert_non_null(journal);
	assert_int_equal(length, 4 << 20);
	assert_null(memchr(journal, 'o', length));
	free(journal);
	free(old);
	free(dump);
	free(dumped);
	free(image);
}

static void shell(const char *line)
{
	struct run r = {.argv = RUN_ARGV("sh", "-ec", line)};
	if (run(&r) < 0)
		fail_msg("%s: %s", line, r.reason);
	run_free(&r);
}

/* mdadm is played, and fails, so nothing follows the wiping. No level means that no module is loaded. */
static void a_reinstallation_wipes_no_data(void **state)
{
	(void)state;
	struct report report = REPORT_NULL;
	struct disk_facts disk = {0};
	struct disk_plan plan = {.target = {{.disk = &disk}}, .targets = 1, .renew = true};
	struct array_plan array = {.name = "test",
				   .device = "/dev/md/test",
				   .level = "",
				   .metadata = "",
				   .bitmap = "",
				   .assume_clean = true,
				   .uuid = "c6a8c577-0449-8d8c-afbf-846df7780aad"};
	snprintf(disk.name, sizeof disk.name, "..%s/a", folder);
	shell("printf '#!/bin/sh\\necho \"$*\" >>asked; exit 1\\n' >mdadm; chmod +x mdadm;"
	      "mkfs.ext4 -q old 4M; for k in 3 4 5; do cp old a$k; done");
	for (array.part = PART_ROOT; array.part <= PART_COPY; array.part++)
		assert_int_equal(array_create(&plan, &array, &report), -1);
	shell("cmp old a4; cmp old a5; cmp -n 4096 a3 /dev/zero; grep -q a3$ asked; [ $(wc -l <asked) = 1 ]");
	report_free(&report);
}

/* The original of /boot is deleted once its copy compares equal. */
static void a_copy_is_compared_before_its_original_goes(void **state)
{
	(void)state;
	static const char *const faults[] = {"printf x | dd of=to/in/kernel bs=1 seek=200000 conv=notrunc",
					     "truncate -s 128k to/in/kernel",
					     "chmod 644 to/in/kernel",
					     "ln -sf ../../outside/file to/in/kernel",
					     "ln -sfn in to/link",
					     "rm to/link"};
	struct report report = REPORT_NULL;
	if (geteuid() != 0) /* copies belong to root */
		skip();
	shell("mkdir -p from/in to outside; echo kept >outside/file; ln -s ../outside from/link;"
	      "seq 50000 >from/in/kernel; chmod 600 from/in/kernel");
	for (size_t i = 0; i < sizeof faults / sizeof *faults; i++) {
		assert_int_equal(copy_tree("from", "to", &report), 0);
		shell("diff -r --no-dereference from to");
		assert_int_equal(compare_tree("from", "to", &report), 0);
		shell(faults[i]);
		assert_int_equal(compare_tree("from", "to", &report), -1);
	}
	assert_int_equal(empty_folder("from", &report), 0);
	shell("rmdir from; grep -qx kept outside/file");
	report_free(&report);
}

static int set_up(void **state)
{
	(void)state;
	if (!mkdtemp(folder))
		return -1;
	stand_in();
	return chdir(folder);
}

static int tear_down(void **state)
{
	(void)state;
	return remove_tree(folder);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_journal_is_empty),
		cmocka_unit_test(a_reinstallation_wipes_no_data),
		cmocka_unit_test(a_copy_is_compared_before_its_original_goes),
	};
	return cmocka_run_group_tests(tests, set_up, tear_down);
}
