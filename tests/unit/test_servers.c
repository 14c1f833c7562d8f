/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What a stick has room for, and what fits on a console. tests/plans/verdict.test has the words. */
#include <stdlib.h>
#include <string.h>

#include "unit.h"
#include "plan/node/medium_areas.h"
#include "plan/setup/fitness.h"

#define ROWS 20 /* of 25: the shell's greeting and prompt take five */

static struct servers servers;

/* A used server, whose disks each have a table and three partitions. */
static void look_at(int number, int disks, const char *board)
{
	struct report report = REPORT_NULL;
	struct text text = TEXT_NULL;
	const char *id = "7e0b2c1a-5d4f-4e3b-8a29-1b0c9d8e7f60";
	text_add(&text, "machine vendor=HPE product=\"ProLiant DL380 Gen10\" serial=CZ2019000%d uuid=%s %s\n", number,
		 id, board);
	for (int i = 0; i < 4; i++)
		text_add(&text,
			 "port eno%d mac=52:54:00:00:0%d:0%d path=/devices/pci0000:00/0000:00:1c.0/0000:02:00.%d "
			 "driver=tg3 "
			 "speed=1000 carrier\n",
			 i, number, i, i);
	for (int i = 0; i < disks; i++) {
		text_add(&text,
			 "disk sd%c size=1800360124416 model=\"SEAGATE ST1800MM0129\" serial=WBN1%02dA0000 "
			 "wwn=naa.5000c500c10000%02d transport=scsi path=pci-0000:3b:00.0-sas-phy%d-lun-0 "
			 "controller=0000:3b:00.0 rotational\n  \"whole disk\" gpt uuid=%s\n",
			 'a' + i, i, i, i, id);
		for (int k = 1; k <= 3; k++)
			text_add(&text, "  sd%c%d ext4 start=1073741824 size=600000000000 label=data uuid=%s\n",
				 'a' + i, k, id);
	}
	assert_int_equal(servers_parse(&servers, "facts", text.s, &report), 0);
	text_free(&text);
}

static size_t kept_of_seven(int disks)
{
	struct report report = REPORT_NULL;
	size_t kept;
	for (int i = 1; i <= NODES_MAX; i++)
		look_at(i, disks, "memory=64G processor=GenuineIntel virtualization=on watchdog=iTCO_wdt ipmi");
	char *text = servers_format(&servers, FACTS_AREA_SIZE, &kept);
	assert_true(strlen(text) <= FACTS_AREA_SIZE);
	servers_free(&servers);
	assert_int_equal(servers_parse(&servers, "stick", text, &report), 0);
	assert_int_equal(servers.count, kept);
	assert_string_equal(server_name(servers.all), "CZ20190007");
	assert_int_equal(servers.all[kept - 1].disk_count, disks);
	servers_free(&servers);
	free(text);
	return kept;
}

static void the_oldest_leave_a_full_stick(void **state)
{
	(void)state;
	assert_int_equal(kept_of_seven(14), 7);
	assert_int_equal(kept_of_seven(26), 4);
}

static void seven_unequal_servers_fit_the_screen(void **state)
{
	(void)state;
	size_t rows = 0;
	for (int i = 1; i < NODES_MAX; i++)
		look_at(i, i + 1, "memory=64G processor=AuthenticAMD virtualization=on");
	look_at(NODES_MAX, 8, "memory=32G processor=GenuineIntel virtualization=off");
	struct text text = TEXT_NULL;
	assert_false(fitness_evaluate(&text, &servers, 1, NULL));
	for (const char *line = text.s; *line; line += strcspn(line, "\n") + 1, rows++)
		assert_in_range(strcspn(line, "\n"), 1, 79);
	assert_in_range(rows, 12, ROWS);
	servers_free(&servers);
	text_free(&text);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_oldest_leave_a_full_stick),
		cmocka_unit_test(seven_unequal_servers_fit_the_screen),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
