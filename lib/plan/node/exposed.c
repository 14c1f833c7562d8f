/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/node/exposed.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "plan/cluster/ring_files.h"
#include "plan/node/files.h"

#define KEYS                                                                                                           \
	"*  @(" COROSYNC_KEY "|/etc/drbd.d/*.res|/etc/ringlet/page/ca.key|/etc/ssh/ssh_host_ed25519_key|"              \
	"/root/.ssh/id_ed25519|" FILES_PASSWORD ")"

char *exposed_text(const char *sums)
{
	struct text text = TEXT_NULL;
	char *all = xstrdup(sums), *rest = all;
	for (const char *line; (line = strsep(&rest, "\n"));)
		if (fnmatch(KEYS, line, FNM_EXTMATCH) == 0)
			text_add(&text, "%s\n", line);
	free(all);
	return text_take(&text);
}

bool exposed_in_use(const char *exposed, const char *sums)
{
	for (const char *end; (end = strchr(exposed, '\n')); exposed = end + 1)
		if (end > exposed && memmem(sums, strlen(sums), exposed, (size_t)(end + 1 - exposed)))
			return true;
	return false;
}
