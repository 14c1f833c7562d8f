/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which guests can be stored, how, and which snapshots count. */
#include <stdlib.h>
#include <string.h>

#include "unit.h"
#include "plan/backup/backup_rules.h"

#define FOLDER "/srv/r1/guests/web"
#define DISK(file, ...)                                                                                                \
	{                                                                                                              \
		.path = FOLDER "/" file, .name = file, .disk = true, __VA_ARGS__                                       \
	}

static struct backup_facts guest(struct backup_file *file, size_t files)
{
	return (struct backup_facts){
		.guest = "web", .folder = FOLDER, .file = file, .files = files, .running = true, .free = 8ULL << 30};
}

static void judged(const struct backup_facts *facts, int result, const char *message)
{
	struct report report = REPORT_NULL;
	assert_int_equal(backup_validate(facts, &report), result);
	assert_string_equal(report.count ? report.messages[0].text : "", message);
	report_free(&report);
}

static void each_disk_has_its_way(void **state)
{
	struct backup_file file[] = {DISK("a.raw", .format = "raw", .target = "vda"), DISK("b.raw", .format = "raw"),
				     DISK("c.qcow2", .format = "qcow2")};
	struct backup_facts facts = guest(file, 3);
	struct text text = TEXT_NULL;
	(void)state;
	judged(&facts, 0, "");
	backup_describe(&text, &facts);
	assert_string_equal(text.s, "web: runs on; no guest agent freezes it, so its backup is crash-consistent\n"
				    "  a.raw is read by libvirt's backup job\n"
				    "  b.raw is read directly\n"
				    "  c.qcow2 is read by QEMU, and stored as a raw disk\n");
	text_free(&text);
}

static void nothing_is_left_out_in_silence(void **state)
{
	struct backup_file file = {.path = "/srv/r1/images/web.raw", .disk = true, .format = "raw"};
	struct backup_facts facts = guest(&file, 1);
	(void)state;
	judged(&facts, -1,
	       "is not stored: its disk /srv/r1/images/web.raw is not a file in " FOLDER
	       "; stop the guest, move the disk there, and correct domain.xml");
	file.missing = true;
	judged(&facts, -1, "is not stored: its disk /srv/r1/images/web.raw is missing");
	file = (struct backup_file){.path = "/srv/r1/debian.iso"};
	judged(&facts, 0, "its backup lacks /srv/r1/debian.iso, which is not in " FOLDER);
	file = (struct backup_file)DISK("restoring/a.raw", .format = "raw");
	judged(&facts, -1, "is not stored: its disk " FOLDER "/restoring/a.raw has a name that backups leave out");
	assert_false(backup_leaves_out("tpm/tpm2.state"));
}

static void only_a_running_guest_needs_room(void **state)
{
	struct backup_file file = DISK("a.raw", .format = "raw", .target = "vda");
	struct backup_facts facts = guest(&file, 1);
	(void)state;
	assert_int_equal(backup_reserve(&facts), 1 << 30);
	facts.free = BACKUP_LEAST_FREE;
	assert_true(backup_may_take(backup_reserve(&facts), facts.free));
	assert_false(backup_may_take(0, 100 << 20));
	facts.free = 100 << 20;
	judged(&facts, -1,
	       "is not stored: its volume has 100 MiB free, and the backup of a running guest needs 256 MiB");
	*file.target = '\0';
	judged(&facts, 0, "");
	facts.away = true;
	judged(&facts, -1, "is not stored: it is moving to another node");
}

/* restic's success alone proves nothing. */
static void a_snapshot_counts_only_without_any_flaw(void **state)
{
	(void)state;
	for (int flaws = 0; flaws < 64; flaws++) {
		char *flaw = backup_error(&(struct backup_outcome){.cancelled = flaws & 1,
								   .full = flaws & 2,
								   .job_lost = flaws & 4,
								   .changed = flaws & 8 ? "a.raw" : NULL,
								   .saved = !(flaws & 16),
								   .bytes = flaws & 32 ? 999 : 1000,
								   .disk_bytes = 1000});
		assert_int_equal(flaw != NULL, flaws != 0);
		free(flaw);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_disk_has_its_way),
		cmocka_unit_test(nothing_is_left_out_in_silence),
		cmocka_unit_test(only_a_running_guest_needs_room),
		cmocka_unit_test(a_snapshot_counts_only_without_any_flaw),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
