/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A move, rollback, restore or reboot stops its guest as a person would, and starts it afterwards. If the command or
 * its node dies in between, or the start fails, the guest would stay off in a cluster that calls itself healthy.
 */
#include <stdlib.h>
#include <string.h>

#include "plan/cib/ha_names.h"
#include "reconcile.h"
#include "ringctl/guest/guest_lock.h"
#include "ringctl/guest/guest_pacemaker.h"
#include "ringctl/move/move.h"
#include "sys/log/event_log.h"
#include "sys/os/lock.h"

/* The lock proves that the command has ended, and only then is Pacemaker's answer final. */
static void resume(const struct guest_site *site, int volume, const char *name)
{
	const int lock = guest_lock(site->root, name, OPERATION_EDIT, 0, NULL);
	struct guest_resource guest;
	if (lock >= 0 && guest_resource_find(&guest, name, &report_stderr) == 0 && *guest.resume) {
		const int to = guest_site_volume(site, guest.resume);
		if ((to == volume || move_call_off(site, volume, to, name, &report_stderr) == 0) &&
		    guest_want(site, volume, name, true, &report_stderr) == 0 && guest.stopped)
			event_log_action(site->root, "guest-resume", name,
					 "%s starts again: a command had stopped it, and did not finish", name);
	}
	lock_release(lock);
}

void reconcile_resume(const struct self *self, const char *root, const char *cib)
{
	if (!cib || !strstr(cib, "\"" HA_META_RESUME "\""))
		return;
	struct guest_site site = {.self = *self, .root = root}; /* a borrowed self, which is not freed here */
	struct guest_resource *list;
	const int count = guest_read_resources(&list, cib);
	guest_site_look(&site);
	for (int i = 0; i < count; i++) {
		const int volume = guest_site_volume(&site, list[i].volume);
		if (*list[i].resume && site.here[volume])
			resume(&site, volume, list[i].name);
	}
	free(list);
}
