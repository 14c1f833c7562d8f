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
#include "sys/log/fault.h"
#include "sys/os/lock.h"

/* Returns why it stays off; NULL: it starts. */
static const char *start(const struct guest_site *site, int volume, const struct guest_resource *guest)
{
	const int unsure = move_call_off(site, guest, &report_stderr);
	if (unsure)
		return unsure > 0 ? "it starts when both volumes of that move are in use"
				  : "it may still arrive on the other volume";
	if (guest_want(site, volume, guest->name, true, &report_stderr) < 0)
		return "to see why it does not start, run: journalctl -u ringlet-care";
	event_log_action(site->root, "guest-resume", guest->name,
			 "%s starts again: a command had stopped it, and did not finish", guest->name);
	return NULL;
}

/* The lock proves that the command has ended, and keeps a person's stop away. Only then is Pacemaker's answer final. */
static void resume(const struct guest_site *site, int volume, const char *name, struct text *findings)
{
	const int lock = guest_lock(site->root, name, OPERATION_RESUME, 0, NULL);
	struct guest_resource guest;
	const bool due = lock >= 0 && guest_resource_find(&guest, name, &report_stderr) == 0 && *guest.resume &&
			 guest_site_volume(site, guest.volume) == volume;
	if (due && !guest.stopped)
		guest_forget_resume(name, &report_stderr);
	const char *why = due && guest.stopped ? start(site, volume, &guest) : NULL;
	if (why)
		finding_line(findings, CHECK_GUEST_LEFT_OFF, name, "",
			     "guest %s is off, because its %s was cut off; %s", name,
			     strcmp(guest.resume, guest.volume) ? "move" : "restart", why);
	lock_release(lock);
}

void reconcile_resume(const struct self *self, const char *root, const char *cib)
{
	struct guest_site site = {.self = *self, .root = root}; /* a borrowed self, which is not freed here */
	struct guest_resource *list = NULL;
	struct text findings = TEXT_NULL;
	const int count = cib && strstr(cib, "\"" HA_META_RESUME "\"") ? guest_read_resources(&list, cib) : 0;
	guest_site_look(&site);
	for (int i = 0; i < count; i++) {
		const int volume = guest_site_volume(&site, list[i].volume);
		if (*list[i].resume && site.here[volume])
			resume(&site, volume, list[i].name, &findings);
	}
	fault_set(root, "resume", findings.s);
	text_free(&findings);
	free(list);
}
