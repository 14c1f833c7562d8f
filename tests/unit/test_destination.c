/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Places for backups, and what restic is told of them. */
#include <stdlib.h>

#include "unit.h"
#include "plan/node/files.h"
#include "sys/host/destination_access.h"

static void shares_get_one_name(void **state)
{
	static const char *const rows[][3] = {
		{"\\\\nas\\backup$\\my ring\\", "smb://nas/backup$/my ring", "/backup$/my ring"},
		{"//nas//b", "smb://nas/b", "/b"},
		{"cifs://anna@nas:4450/My%20Share", "smb://anna@nas:4450/My Share", "/My Share"},
		{"nas:/volume1/backup/", "nfs://nas/volume1/backup", "/volume1/backup"},
		{"nfs://nas:2050/srv", "nfs://nas:2050/srv", "/srv"},
		{"nas:/", "nfs://nas:/", ""},
		{"sftp://b@nas:2222//srv", "sftp://b@nas:2222//srv", "//srv"},
	};
	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
		for (int form = 0; form < 2; form++) { /* a node reads that name again */
			struct destination dest;
			assert_null(destination_parse(&dest, rows[i][form]));
			assert_string_equal(dest.name, rows[i][1]);
			assert_string_equal(dest.host, "nas");
			assert_string_equal(dest.path, rows[i][2]);
			destination_free(&dest);
		}
}

/* Only the build machine doubts it: a node whose repository is in the folder 23 has to go on. */
static void a_node_takes_what_was_accepted_before(void **state)
{
	struct destination dest;
	(void)state;
	assert_null(destination_parse(&dest, "sftp:u@box:23/backup"));
	assert_string_equal(dest.name, "sftp:u@box:23/backup");
	assert_int_equal(dest.port, 0);
	destination_free(&dest);
}

static void any_password_reaches_the_environment(void **state)
{
	struct profile profile = {.backup_to = (char *)"smb://nas/b"};
	struct secrets secrets = {.backup_keys = (char *)"SMB_PASSWORD='a=''\\'' %s,$b'\nSMB_USER=\\\n"};
	(void)state;
	char *text = files_backup_environment(&profile, &secrets);
	destination_setenv(text);
	free(text);
	assert_string_equal(getenv("SMB_PASSWORD"), "'a=''\\'' %s,$b'");
	assert_string_equal(getenv("SMB_USER"), "\\");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(shares_get_one_name),
		cmocka_unit_test(a_node_takes_what_was_accepted_before),
		cmocka_unit_test(any_password_reaches_the_environment),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
