/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * `ringctl guest land NAME FROM --volume TO`: the second half of a move, on the node that has TO in use. Turns the copy
 * in .NAME.moving into the guest. Called by `ringctl guest move`, not by people.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/option.h"
#include "plan/guest/guest.h"
#include "ringctl/commands.h"
#include "ringctl/guest/guest_args.h"
#include "ringctl/guest/guest_fit.h"
#include "ringctl/guest/guest_make.h"
#include "ringctl/guest/guest_pacemaker.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"

static int land(const struct guest_args *args, const struct guest_site *site, int volume, struct report *report)
{
	const char *name = args->name, *to_volume = guest_site_volume_name(site, volume);
	const struct path folder = guest_site_folder(site, volume, name);
	const struct path moving = guest_site_folder(site, volume, path_format(".%s.moving", name).s);
	struct guest_settings settings;
	int lock = guest_folder_lock(moving.s);
	int result = lock < 0 ? report_error(report, moving.s, "%s", strerror(errno))
			      : guest_land_definition(moving.s, guest_place(args->more, name).s,
						      guest_place(to_volume, name).s, report);
	if (result == 0 && access(folder.s, F_OK) == 0)
		result = report_error(report, name, "a guest of this name already exists on %s", to_volume);
	if (result == 0 && (syncfs(lock) < 0 || publish_rename(moving.s, folder.s, 0) < 0))
		result = report_error(report, folder.s, "%s", strerror(errno));
	if (result == 0) /* if this fails, the guest has arrived all the same */
		guest_fit_adapt(site, volume, name, report);
	if (result == 0)
		result = guest_site_settings(&settings, site, volume, name, report);
	if (result == 0)
		result = guest_resource_put(site, volume, name, settings.autostart, report);
	lock_release(lock);
	return result;
}

int cmd_guest_land(struct call *call)
{
	const struct guest_args args = {.name = call->word[0], .more = call->word[1]};
	const char *to = call_option(call, "volume");
	if (!to || guest_name_wrong(args.name))
		return option_wrong("land needs --volume and a valid name");
	const struct guest_site *site = guest_site_of(call);
	const int volume = guest_site_volume(site, to);
	if (!volume || !site->here[volume])
		return report_error(&call->report, to, "is not in use on this node");
	return land(&args, site, volume, &call->report) < 0 ? EXIT_UNWELL : EXIT_FINE;
}
