/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <stdlib.h>
#include <unistd.h>

#include "unit.h"
#include "plan/backup/backup_names.h"
#include "sys/os/publish.h"
#include "sys/virt/backup_job.h"

static void a_lock_that_cannot_be_made_is_an_error(void **state)
{
	(void)state;
	struct report report = REPORT_NULL;
	char root[] = "/tmp/backup-job.XXXXXX", run[64], scratch[128];
	assert_non_null(mkdtemp(root));
	snprintf(run, sizeof run, "%s/run", root);
	snprintf(scratch, sizeof scratch, "%s" BACKUP_SCRATCH "/web", root, "r1");
	assert_int_equal(publish(run, "", 0, 0600, &report), 0);
	assert_int_equal(make_folders(scratch), 0);

	assert_int_equal(backup_job_sweep(root, "r1", &report), -1);
	assert_string_equal(report.messages[0].text, "cannot be locked: Not a directory");
	assert_int_equal(access(scratch, F_OK), 0); /* its backup may be running */
	assert_int_equal(backup_job_detach(root, "r1", "web", &report), -1);
	assert_int_equal(backup_job_end(root, "r1", "web", &report), -1);
	assert_int_equal(access(scratch, F_OK), -1); /* the guest has to stop in any case */
	assert_int_equal(backup_job_end_volume(root, "r1", &report), -1);
	assert_int_equal(report.errors, 5);
	report_free(&report);
	remove_tree(root);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(a_lock_that_cannot_be_made_is_an_error)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
