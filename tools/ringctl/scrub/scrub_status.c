/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `ringctl scrub --status`: this node's records, with each block whose copies differ. */
#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

#include "comparison.h"
#include "ringctl/commands.h"
#include "ringctl/probe/scrub_files.h"
#include "ringctl/table.h"

static void print_differences(const struct scrub_record *r, const char *volume)
{
	struct table table = TABLE_NULL;
	TABLE_TITLES(&table, "FILE", "AT BYTE", "VOTE", "ODD COPY", "CAUSE");
	for (const struct difference *d = r->difference; d < r->difference + r->differences; d++) {
		char *where = difference_where(d, volume), *disk = scrub_disk_name(&d->disk);
		TABLE_ROW(&table, where);
		table_cell(&table, MOOD_PLAIN, "%" PRIu64, *d->path ? d->in_file : d->offset);
		table_cell(&table, MOOD_PLAIN, "%s", d->decided ? "decided" : d->likely ? "likely" : "undecided");
		table_cell(&table, MOOD_PLAIN, "%s", *d->disk.node ? disk : "-");
		table_cell(&table, d->excused ? MOOD_PLAIN : MOOD_BAD, "%s",
			   d->excused ? "the guest, or hardware" : "hardware");
		free(disk);
		free(where);
	}
	table_end(&table, stdout, isatty(STDOUT_FILENO));
}

int scrub_status(const struct self *self, int only, bool json)
{
	struct json_object *all = json_object_new_object(), *list = json_put_array(all, "volumes");
	for (int minor = 0; minor < 2; minor++) {
		const char *volume = self_volume(self, minor)->name;
		struct scrub_record record;
		if (only >= 0 && minor != only)
			continue;
		scrub_record_load(&record, self->root, volume);
		struct json_object *o = scrub_summary_json(&record, true);
		json_put_string(o, "name", volume);
		json_object_array_add(list, o);
		if (!json)
			printf("%s: %s\n", volume, json_string(o, "text"));
		if (!json && record.differences)
			print_differences(&record, volume);
		scrub_record_free(&record);
	}
	if (json)
		json_print(all);
	else
		json_object_put(all);
	return EXIT_FINE;
}
