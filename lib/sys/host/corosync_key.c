/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "sys/host/corosync_key.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/read_file.h"
#include "plan/cluster/ring_files.h"

#define KEY_LIMIT 4096

char *corosync_key_read(const char *root, size_t *length, struct report *report)
{
	const struct path path = path_format("%s" COROSYNC_KEY, root);
	char *key = read_file(path.s, length, KEY_LIMIT);
	if (key && *length > 0)
		return key;
	report_error(report, path.s, "cannot be read: %s", key ? "it is empty" : strerror(errno));
	free(key);
	return NULL;
}
