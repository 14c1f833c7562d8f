/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The ids and paths that are on the disks of installed nodes. These values never change: a node whose boot loader looks
 * for another id than its disks have does not boot. Each is what sha256sum says of "CLUSTER/" and the name beside it,
 * with the digits for version and variant set (docs/reference/formats.md).
 */
#include <stdio.h>

#include "unit.h"
#include "plan/disk/node_ids.h"

static struct cluster cluster = {
	.id = "6f1d7a3e-5c52-4c0a-9d3b-0e8f8d1c2b4a",
	.n = 2,
	.node = {{.name = "node1"}, {.name = "node2"}},
};

static void of_disks(void **state)
{
	(void)state;
	char id[ID_TEXT], esp[ESP_ID];
	disk_id(id, &cluster, 2, 3);
	assert_string_equal(id, "6e880956-4429-8248-9c08-ba38b30a8fd1"); /* node2/disk/3 */
	partition_id(id, &cluster, 2, 3, PART_ESP);
	assert_string_equal(id, "d7dd5899-1832-8f11-8fac-3fe78955642e"); /* node2/disk/3/part/1 */
	partition_id(id, &cluster, 2, 3, PART_COPY);
	assert_string_equal(id, "c1e7b523-5468-8aa2-8ff8-0b607417f80b"); /* node2/disk/3/part/5 */
	esp_id(esp, &cluster, 2, 3);
	assert_string_equal(esp, "8634-16C3"); /* node2/disk/3/esp */
}

static void of_arrays(void **state)
{
	(void)state;
	static const struct {
		const char *name, *id;
	} arrays[ARRAYS] = {
		{"boot", "4d359e96-5d12-8080-89c0-ac9361d56b93"}, /* node2/array/boot */
		{"root", "4e0d99cc-44aa-825e-bd1c-76e39e26b2a8"},
		{"own", "23ce7a19-de57-8e62-8a00-28244ec1565a"},
		{"copy", "5fa61986-4880-88c0-86af-96af82ce410b"},
	};
	for (int a = 0; a < ARRAYS; a++) {
		char id[ID_TEXT];
		array_id(id, &cluster, 2, a);
		assert_string_equal(array_name(a), arrays[a].name);
		assert_string_equal(id, arrays[a].id);
	}
}

static void of_file_systems(void **state)
{
	(void)state;
	char id[ID_TEXT];
	system_fs_id(id, &cluster, 2, PART_BOOT);
	assert_string_equal(id, "cc9c9c73-c85f-80b2-93b1-0b2a7e70e46e"); /* node2/fs/boot */
	system_fs_id(id, &cluster, 2, PART_ROOT);
	assert_string_equal(id, "1d6a2761-3d7c-8a86-accb-e92c143cc9ff"); /* node2/fs/root */
	volume_fs_id(id, &cluster, "r2");
	assert_string_equal(id, "6b0c9002-0421-8812-aa91-f2da01ae87cc"); /* fs/r2 */
}

static void paths(void **state)
{
	(void)state;
	char path[32];
	snprintf(path, sizeof path, ARRAY_DEVICE, "own");
	assert_string_equal(path, "/dev/md/own");
	snprintf(path, sizeof path, VOLUME_DEVICE, 1);
	assert_string_equal(path, "/dev/drbd1");
	snprintf(path, sizeof path, VOLUME_FOLDER, "r2");
	assert_string_equal(path, "/srv/r2");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(of_disks),
		cmocka_unit_test(of_arrays),
		cmocka_unit_test(of_file_systems),
		cmocka_unit_test(paths),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
