/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "shift.h"

#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "ringctl/commands.h"

int home_bring(const struct self *self, const struct switchover_options *o, int number, bool *refused)
{
	const struct cluster_volume *v = &self->cluster.volume[number - 1];
	char *what = xasprintf("home %s", v->name);
	char *done = xasprintf("%s is at home on %s", v->name, self->cluster.node[v->prefers - 1].name);
	const int result = shift_obey(&(struct shift_order){o, switchover_home, number, what, done}, self, refused);
	free(done);
	free(what);
	return result;
}

static int volume_named(const struct self *self, const char *name)
{
	for (int i = 0; i < self->cluster.n; i++)
		if (strcmp(self->cluster.volume[i].name, name) == 0)
			return i + 1;
	fprintf(stderr, "ringctl: the cluster has no volume %s; it has r1 to r%d\n", name, self->cluster.n);
	return 0;
}

int cmd_home(struct call *call)
{
	struct switchover_options o;
	bool refused;
	const int status = switchover_options_read(&o, call);
	if (status >= 0)
		return status;
	const int number = volume_named(call_self(call), o.name);
	if (!number || (!o.plan && switchover_lock_for(&o, &call->report) < 0))
		return EXIT_UNWELL;
	return home_bring(call_self(call), &o, number, &refused);
}
