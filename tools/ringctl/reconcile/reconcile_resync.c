/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Raises the speed that a resync keeps beside busy guests, as far as cable and disks allow. The profile knows neither,
 * so DRBD's configuration has a value for 1 Gbit/s, and each `drbdadm adjust` goes back to that.
 */
#include <stdio.h>
#include <stdlib.h>

#include "base/read_file.h"
#include "base/text.h"
#include "reconcile.h"
#include "ringctl/probe/gather.h"
#include "sys/os/run.h"

static void raise_floor(const struct health_facts *facts, const char *root, int minor)
{
	const struct array_facts *array = &facts->array[(minor == MINOR_OWN ? PART_OWN : PART_COPY) - PART_BOOT];
	const struct link_facts *cable = &facts->cable[health_volume_plan(facts, minor)->cable - 1];
	const struct resync_facts resync = {
		.rate = facts->cluster->profile->resync_rate,
		.cable = cable->carrier == FACT_YES && cable->speed > 0 ? (unsigned)cable->speed : 0,
		.disks = array->raid_disks,
		.rotational = read_number("%s/sys/block/%s/queue/rotational", root, array->device),
		.both = drbd_syncs(&facts->volume[!minor]),
	};
	char *option = xasprintf("--c-min-rate=%uM", drbd_resync_floor(&resync));
	struct run r = {.argv = RUN_ARGV("drbdsetup", "disk-options", minor ? "1" : "0", option)};
	if (resync.cable && run(&r) < 0)
		fprintf(stderr, "%s\n", r.reason);
	run_free(&r);
	free(option);
}

void reconcile_resync(const struct self *self, const char *root)
{
	struct health_facts facts = self_facts(self);
	gather_volumes(&facts, root);
	for (int minor = 0; minor < 2; minor++)
		if (drbd_syncs(&facts.volume[minor])) {
			gather_links(&facts, root);
			gather_arrays(&facts, root);
			raise_floor(&facts, root, minor);
		}
}
