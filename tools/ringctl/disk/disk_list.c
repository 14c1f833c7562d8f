/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <unistd.h>

#include "base/json.h"
#include "base/option.h"
#include "disk.h"
#include "ringctl/commands.h"
#include "ringctl/look/disk_look.h"
#include "ringctl/self.h"
#include "ringctl/status/status.h"

static int list(const char *root, bool json)
{
	struct self self;
	struct disk_look look = {0};
	struct report report = REPORT_NULL;
	if (self_load_or_say(&self, root) < 0)
		return EXIT_TROUBLE;
	int result = disk_look(&look, &self.cluster, self.node, root, &report);
	if (json && result == 0)
		json_print(disks_json(&look.set, true));
	else if (result == 0)
		disks_text(&look.set, true, stdout, isatty(STDOUT_FILENO));
	report_print(&report, stderr, isatty(STDERR_FILENO));
	report_free(&report);
	disk_look_free(&look);
	self_free(&self);
	return result < 0 || fflush(stdout) != 0 ? EXIT_TROUBLE : EXIT_FINE;
}

int disk_cmd_list(int argc, char **argv)
{
	const char *root = "";
	bool json = false;
	const struct option_row rows[] = {{"json", .flag = &json}, {"root", .text = &root}, {0}};
	int status = option_read_words(NULL, rows, NULL, argc, argv);
	return status >= 0 ? status : list(root, json);
}
