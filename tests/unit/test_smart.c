/* SPDX-License-Identifier: GPL-3.0-or-later */
/* When a disk is dying. The records are made up, in the form of smartctl 7.4. */
#include <stdlib.h>

#include "unit.h"
#include "plan/disk/smart.h"

#define DAY ((int64_t)24 * 3600)
#define ROW(id, name, value, raw)                                                                                      \
	"'ata_smart_attributes': {'table': [{'id': " #id ", 'name': '" #name "', 'value': " #value                     \
	", 'raw': {'string': '" raw "'}}]}"
#define PAGE(used) "'ata_device_statistics': {'pages': [{'table': [{'value': " #used "}]}]}"
#define LOGGED(now, then, what)                                                                                        \
	"'power_on_time': {'hours': " #now                                                                             \
	"}, 'ata_smart_error_log': {'extended': {'table': [{'lifetime_hours': " #then                                  \
	", 'error_description': 'Error: " what " at LBA = 0x10 = 16'}]}}"
#define TESTS(rows) "'ata_smart_self_test_log': {'standard': {'table': [" rows "]}}"
#define PASSED "{'status': {'value': 0, 'passed': true}},"
#define FAILED "{'status': {'value': 121, 'passed': false}},"
#define UNFINISHED "{'status': {'value': 249, 'passed': true}}, {'status': {'value': 16}},"

static struct smart_facts parse(const char *record)
{
	struct json_object *json = json_tokener_parse(record);
	assert_non_null(json);
	const struct smart_facts disk = smart_parse(json);
	json_object_put(json);
	return disk;
}

static void errors(void **state)
{
	(void)state;
	static const struct {
		const char *record;
		enum smart_state state;
		const char *text;
	} cases[] = {
		{"{" ROW(5, Reallocated_Sector_Ct, 100, "0") "}", SMART_CLEAN, ""},
		{"{" ROW(5, Reallocated_Sector_Ct, 100, "99 (0 7)") "}", SMART_OLD_ERRORS, "99 reallocated sectors"},
		{"{" ROW(5, Retired_Block_Count, 100, "100") "}", SMART_DYING, "100 reallocated sectors"},
		{"{" ROW(197, Current_Pending_Sector, 200, "1") "}", SMART_OLD_ERRORS, "1 pending sector"},
		{"{" ROW(197, Current_Pending_Sector, 200, "10") "}", SMART_DYING, "10 pending sectors"},
		{"{" ROW(197, Current_Pending_ECC_Cnt, 100, "10") "}", SMART_CLEAN, ""},
		{"{" ROW(198, Offline_Uncorrectable, 100, "10") "}", SMART_DYING, "10 uncorrectable sectors"},
		{"{" ROW(187, Reported_Uncorrect, 90, "10") "}", SMART_DYING, "10 uncorrected errors"},
		{"{" ROW(187, Uncorrectable_Error_Cnt, 120, "81234567") "}", SMART_CLEAN, ""},
		{"{'nvme_smart_health_information_log': {'media_errors': 10}}", SMART_DYING, "10 media errors"},
		{"{'scsi_grown_defect_list': 3, 'scsi_error_counter_log': {'read': {'total_uncorrected_errors': 4}, "
		 "'write': {'total_uncorrected_errors': 6}}}",
		 SMART_DYING, "3 grown defects, 10 uncorrected errors"},
		{"{" LOGGED(66000, 400, "UNC") "}", SMART_DYING, "a failed read in the last 30 days"},
		{"{" LOGGED(2000, 400, "UNC") "}", SMART_CLEAN, ""},
		{"{" LOGGED(400, 400, "ICRC, ABRT") "}", SMART_CLEAN, ""},
		{"{" TESTS(UNFINISHED FAILED PASSED) "}", SMART_DYING, "a failed self-test"},
		{"{'scsi_self_test_0': {'result': {'value': 15}}, 'scsi_self_test_1': {'result': {'value': 7}}}",
		 SMART_DYING, "a failed self-test"},
		{"{'scsi_self_test_0': {'result': {'value': 0}}, 'scsi_self_test_1': {'result': {'value': 7}}}",
		 SMART_CLEAN, ""},
		{"{'nvme_self_test_log': {'table': [{'self_test_result': {'value': 6}}]}}", SMART_DYING,
		 "a failed self-test"},
		{"{'nvme_self_test_log': {'table': [{'self_test_result': {'value': 4}}]}}", SMART_CLEAN, ""},
		{"{" TESTS(PASSED FAILED) "}", SMART_CLEAN, ""},
		{"{'ata_smart_attributes': {'table': [3, {'id': 5, 'raw': []}]}}", SMART_CLEAN, ""},
	};
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		const struct smart_facts disk = parse(cases[i].record);
		char *text = smart_errors_text(&disk, NULL);
		assert_string_equal(text, cases[i].text);
		assert_int_equal(smart_state(&disk, NULL), cases[i].state);
		free(text);
	}
}

static void wear(void **state)
{
	(void)state;
	assert_int_equal(parse("{" ROW(177, Wear_Leveling_Count, 1, "2900") "}").wear, 99);
	assert_int_equal(parse("{" ROW(177, Wear_Leveling_Count, 0, "0") "}").wear, -1);
	assert_int_equal(parse("{" ROW(202, Percent_Lifetime_Remain, 8, "92") "}").wear, 92);
	assert_int_equal(parse("{" ROW(202, Percent_Lifetime_Remain, 200, "156") "," PAGE(156) "}").wear, 156);
	assert_int_equal(parse("{" ROW(233, Media_Wearout_Indicator, 97, "0") "," PAGE(255) "}").wear, 3);
	assert_int_equal(parse("{" ROW(230, Media_Wearout_Indicator, 2, "0") "," PAGE(2) "}").wear, 2);
	assert_int_equal(parse("{" ROW(231, SSD_Life_Left, 4, "96") "," PAGE(4) "}").wear, 4);
	assert_int_equal(parse("{'rotation_rate': 7200," PAGE(100) "}").wear, -1);
	assert_int_equal(parse("{'nvme_smart_health_information_log': {'percentage_used': 0}}").wear, 0);
	assert_int_equal(parse("{'scsi_percentage_used_endurance_indicator': 91}").wear, 91);
}

static void heat_is_no_failure(void **state)
{
	(void)state;
	assert_false(parse("{'smart_status': {'passed': false, 'nvme': {'value': 2}}}").failed);
	assert_true(parse("{'smart_status': {'passed': false, 'nvme': {'value': 6}}}").failed);
}

static void new_errors_count_for_30_days(void **state)
{
	(void)state;
	struct smart_history history = {0};
	struct smart_facts disk = {.count[SMART_REALLOCATED] = 8};
	smart_history_update(&history, &disk, DAY);
	assert_int_equal(smart_state(&disk, &history), SMART_OLD_ERRORS);
	disk.count[SMART_REALLOCATED]++;
	smart_history_update(&history, &disk, 100 * DAY);
	smart_history_update(&history, &disk, 130 * DAY);
	assert_int_equal(smart_state(&disk, &history), SMART_DYING);
	disk.ssd = true;
	assert_int_equal(smart_state(&disk, &history), SMART_OLD_ERRORS);
	disk.ssd = false;
	smart_history_update(&history, &disk, 131 * DAY);
	assert_int_equal(smart_state(&disk, &history), SMART_OLD_ERRORS);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(errors), cmocka_unit_test(wear),
					   cmocka_unit_test(heat_is_no_failure),
					   cmocka_unit_test(new_errors_count_for_30_days)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
