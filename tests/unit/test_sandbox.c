/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The boot test of backups: verdicts, memory, schedule, and what a sandbox takes of a guest's definition. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "unit.h"
#include "base/text.h"
#include "plan/backup/failure.h"
#include "ringctl/sandbox/sandbox.h"

#define DAY (24L * 3600)
#define NOW (1000 * DAY)
#define GIB (UINT64_C(1) << 30)

static bool press;
static enum sandbox_evidence judged(double seconds, double answering, struct sandbox_facts facts)
{
	facts.limit = 900;
	facts.seconds = seconds;
	facts.answering = answering;
	return sandbox_evaluate(&facts, &press);
}
#define JUDGED(seconds, answering, ...) judged(seconds, answering, (struct sandbox_facts){__VA_ARGS__})

static void an_agent_has_to_stay(void **state)
{
	(void)state;
	assert_int_equal(JUDGED(300, 59, 0), SAW_NOTHING);
	assert_false(press);
	assert_int_equal(JUDGED(300, 60, 0), SAW_AGENT);
	assert_int_equal(JUDGED(300, 59, .state = SANDBOX_PANICKED), SAW_PANIC);
	assert_int_equal(JUDGED(910, 20, .has_agent = true), SAW_NOTHING); /* it came just in time */
	assert_int_equal(JUDGED(1100, 0, .has_agent = true), SAW_NO_AGENT);
	assert_int_equal(JUDGED(899, -1, .has_agent = true), SAW_NOTHING);
	assert_false(press);
	assert_int_equal(JUDGED(900, -1, .has_agent = true), SAW_NO_AGENT);
	assert_int_equal(JUDGED(70, -1, .has_agent = true, .state = SANDBOX_SHUT_DOWN), SAW_NO_AGENT);
	assert_int_equal(JUDGED(70, -1, .has_agent = true, .bitlocker = true, .state = SANDBOX_SHUT_DOWN), SAW_END);
}

static void only_a_pressed_button_counts(void **state)
{
	(void)state;
	assert_int_equal(JUDGED(70, -1, .state = SANDBOX_SHUT_DOWN), SAW_END);
	assert_false(press);
	assert_int_equal(JUDGED(180, -1, 0), SAW_NOTHING);
	assert_true(press);
	assert_int_equal(JUDGED(200, -1, .pressed = 180), SAW_NOTHING);
	assert_false(press);
	assert_int_equal(JUDGED(200, -1, .pressed = 180, .state = SANDBOX_SHUT_DOWN), SAW_BUTTON);
	assert_int_equal(JUDGED(900, -1, .pressed = 810), SAW_SILENCE);
}

static void a_broken_windows_does_not_pass(void **state)
{
	(void)state;
	assert_int_equal(JUDGED(70, -1, .windows = true, .state = SANDBOX_SHUT_DOWN), SAW_OFF);
	assert_int_equal(sandbox_meanings[SAW_OFF].verdict, SANDBOX_FAILED);
	assert_int_equal(JUDGED(70, -1, .windows = true, .bitlocker = true, .state = SANDBOX_SHUT_DOWN), SAW_END);
	assert_int_equal(JUDGED(240, -1, .pressed = 180, .resets = 1, .state = SANDBOX_SHUT_DOWN), SAW_BUTTON);
	assert_int_equal(JUDGED(240, -1, .pressed = 180, .resets = 2, .state = SANDBOX_SHUT_DOWN), SAW_RESETS);
	assert_int_equal(JUDGED(240, -1, .windows = true, .pressed = 180, .state = SANDBOX_SHUT_DOWN),
			 SAW_WINDOWS_BUTTON);
	const struct sandbox_record told = sandbox_parse("9 9 1 0 windows-button 7 0 node1");
	assert_int_equal(sandbox_meanings[told.saw].verdict, SANDBOX_UNCLEAR);
	assert_int_equal(JUDGED(300, 60, .resets = 3), SAW_AGENT); /* it has installed updates */
}

static void only_windows_on_kvm_reports_to_hyperv(void **state)
{
	static const char *const cases[][3] = {{"kvm", "localtime", "yes"}, {"qemu", "localtime"}, {"kvm", "utc"}};
	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct argv disks = ARGV_NULL, files = ARGV_NULL;
		char *guest =
			xasprintf("<domain type='%s'><os/><clock offset='%s'/><devices><disk/>"
				  "<disk><boot order='3'/></disk><disk><boot order='2'/></disk></devices></domain>",
				  cases[i][0], cases[i][1]);
		char *xml = sandbox_domain(guest, GIB, &disks, &files);
		assert_int_equal(strstr(xml, "<panic model=\"hyperv\"/>") != NULL, cases[i][2] != NULL);
		assert_int_equal(sandbox_system_disk(xml), 3);
		free(xml);
		free(guest);
		argv_free(&disks);
		argv_free(&files);
	}
}

/* An MBR with two partitions, which begin at the sectors 64 and 128. */
static void bitlocker_is_found_in_any_partition(void **state)
{
	static const uint8_t table[66] = {
		[4] = 7, [8] = 64, [12] = 64, [20] = 7, [24] = 128, [28] = 64, [64] = 0x55, 0xaa};
	FILE *disk = tmpfile();
	const int fd = fileno(disk);
	char *path = xasprintf("/proc/self/fd/%d", fd);
	(void)state;
	assert_int_equal(ftruncate(fd, 4 << 20), 0);
	assert_false(sandbox_has_bitlocker(path));
	assert_int_equal(pwrite(fd, table, sizeof table, 446), sizeof table);
	assert_int_equal(pwrite(fd, "NTFS    ", 8, 128 * 512 + 3), 8);
	assert_false(sandbox_has_bitlocker(path));
	assert_int_equal(pwrite(fd, "-FVE-FS-", 8, 128 * 512 + 3), 8);
	assert_true(sandbox_has_bitlocker(path));
	free(path);
	fclose(disk);
}

static void never_more_than_is_spare(void **state)
{
	(void)state;
	for (uint64_t spare = 0; spare < 600 * GIB; spare += spare / 16 + (1 << 20))
		for (uint64_t wanted = GIB / 32; wanted < 600 * GIB; wanted *= 2) {
			const uint64_t memory = sandbox_memory(spare, wanted);
			assert_true(!memory || sandbox_cost(spare, memory) <= spare);
			assert_true(!memory || memory == wanted || (memory < wanted && memory >= 2 * GIB));
		}
	assert_int_equal(sandbox_memory(64 * GIB, 32 * GIB), 32 * GIB);
	assert_in_range(sandbox_memory(8 * GIB, 32 * GIB), 5 * GIB, 6 * GIB);
	assert_int_equal(sandbox_memory(2 * GIB, 4 * GIB), 0);
}

static void a_try_without_a_verdict_ends_no_alarm(void **state)
{
	char line[240];
	(void)state;
	struct sandbox_record r =
		sandbox_merge(sandbox_parse("nonsense"), sandbox_parse("10 0 0 0 none 0 0 - no room"));
	r = sandbox_merge(r, sandbox_parse("20 0 0 0 none 0 0 - caf\xc3"));
	assert_string_equal(sandbox_format(&r, line), "20 10 0 0 none 0 0 - caf ");
	r = sandbox_merge(r, sandbox_parse("30 0 25 0 agent 9 0 node1 "));
	r = sandbox_merge(r, sandbox_parse("40 0 35 0 panic 3 2048 node2 "));
	r = sandbox_merge(r, sandbox_parse("50 0 45 0 none 0 0 node3 it gave way"));
	assert_string_equal(sandbox_format(&r, line), "50 40 35 30 panic 3 2048 node2 it gave way");
	assert_int_equal(sandbox_parse("1 1 1 1 of-a-later-release 0 0 node1").saw, SAW_NOTHING);
}

static void add(struct backup_attrs *attrs, const char *guest, int days, const char *evidence)
{
	char name[64], value[240];
	snprintf(attrs->guest[attrs->guests++].name, 64, "%s", guest);
	snprintf(name, sizeof name, ATTR_STORED "%s", guest);
	backup_attrs_add(attrs, "node1", name, "1");
	snprintf(name, sizeof name, ATTR_TESTED "%s", guest);
	snprintf(value, sizeof value, "%ld %ld 1 0 %s 0 0 node1", NOW - days * DAY, NOW - days * DAY, evidence);
	if (*evidence)
		backup_attrs_add(attrs, "node1", name, value);
}

static void the_longest_wait_comes_first(void **state)
{
	struct backup_attrs attrs = {.guest = xcalloc(9, sizeof *attrs.guest)};
	struct text order = TEXT_NULL;
	(void)state;
	add(&attrs, "fresh", 19, "agent");
	add(&attrs, "unclear", 5, "silence");
	add(&attrs, "failed", 1, "panic");
	add(&attrs, "old", 20, "button");
	add(&attrs, "hindered", 2, "none");
	add(&attrs, "new", 0, "");
	add(&attrs, "future", -400, "agent");
	strcpy(attrs.guest[attrs.guests++].name, "without-backup");
	for (struct backup_attrs_guest *next; (next = sandbox_next(&attrs, NOW)); next->excepted = true)
		text_add(&order, "%s ", next->name);
	assert_string_equal(order.s, "new old hindered failed future ");
	text_free(&order);
	backup_attrs_free(&attrs);
}

static char *converted(const char *os, const char *devices, const char *paths)
{
	struct argv disks = ARGV_NULL, files = ARGV_NULL;
	struct text all = TEXT_NULL;
	char *xml = xasprintf("<domain type='kvm' xmlns:q='q'><name>web</name><uuid>real</uuid><os>%s</os>"
			      "<sysinfo type='smbios'><system><entry name='uuid'>real</entry></system></sysinfo>"
			      "<sysinfo type='fwcfg'><entry file='/real'/></sysinfo><q:commandline>real</q:commandline>"
			      "<seclabel type='real'/><devices>%s</devices></domain>",
			      os, devices);
	char *text = sandbox_domain(xml, GIB, &disks, &files);
	for (size_t i = 0; i < disks.count + files.count; i++)
		text_add(&all, "%s ", i < disks.count ? disks.word[i] : files.word[i - disks.count]);
	assert_string_equal(all.s ? all.s : "", paths);
	text_free(&all);
	argv_free(&disks);
	argv_free(&files);
	free(xml);
	return text;
}

static void nothing_real_is_in_a_sandbox(void **state)
{
	(void)state;
	char *text = converted(
		"<nvram type='file'><source file='/real/nvram'/></nvram><kernel>/real/kernel</kernel><dtb>/real</dtb>",
		"<disk type='file'><source "
		"file='/real/1'/><backingStore>real</backingStore><serial>mine</serial></disk>"
		"<disk device='cdrom'><source file='/real.iso'/></disk><disk device='disk'><source dev='/real'/></disk>"
		"<interface type='real'/><hostdev>real</hostdev><filesystem>real</filesystem><serial>real</serial>"
		"<tpm><backend type='passthrough'>real</backend></tpm>"
		"<tpm><backend type='emulator'><source type='dir' path='/real/tpm'/></backend></tpm>",
		"/real/1  nvram /real/nvram kernel /real/kernel tpm /real/tpm ");
	assert_null(strstr(text, "real"));
	assert_non_null(strstr(text, "<serial>mine</serial>"));
	assert_non_null(strstr(text, "socket=\"/run/ringlet/sandbox/disk2\""));
	free(text);
	text = converted("",
			 "<disk><source file='/srv/r1/guests/web/disk2.raw'/><readonly/></disk>"
			 "<disk><source file='/real'/><readonly/></disk>",
			 "/srv/r1/guests/web/disk2.raw ");
	assert_non_null(strstr(text, "<readonly/>"));
	free(text);
	assert_null(converted("<loader>/srv/r1/guests/web/firmware</loader>", "", ""));
	assert_null(converted("<", "", ""));
}

static void zeros_in_a_pack_are_damage(void **state)
{
	(void)state;
	assert_int_equal(failure_of("decrypting blob <data/fa6e61fb> from 237e026a failed: nonce is invalid"),
			 FAILURE_DAMAGE);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_agent_has_to_stay),
		cmocka_unit_test(only_a_pressed_button_counts),
		cmocka_unit_test(a_broken_windows_does_not_pass),
		cmocka_unit_test(only_windows_on_kvm_reports_to_hyperv),
		cmocka_unit_test(bitlocker_is_found_in_any_partition),
		cmocka_unit_test(never_more_than_is_spare),
		cmocka_unit_test(a_try_without_a_verdict_ends_no_alarm),
		cmocka_unit_test(the_longest_wait_comes_first),
		cmocka_unit_test(nothing_real_is_in_a_sandbox),
		cmocka_unit_test(zeros_in_a_pack_are_damage),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
