/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `ringctl guest start`, `stop`, `autostart`, `console` and `remove`. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "guest.h"
#include "guest_args.h"
#include "guest_away.h"
#include "guest_make.h"
#include "guest_pacemaker.h"
#include "guest_snapshots.h"
#include "plan/ha/ha_names.h"
#include "ringctl/commands.h"
#include "sys/backup_notes.h"

static int start(const struct guest_args *args, const struct guest_site *site, int volume, struct report *report)
{
	if (guest_site_reconcile(site, report) < 0 || guest_want(site, volume, args->name, true, report) < 0)
		return -1;
	guest_say(report);
	return args->no_wait ? EXIT_FINE : guest_wait(site, args->name, true);
}

static int stop(const struct guest_args *args, const struct guest_site *site, int volume, struct report *report)
{
	if (guest_is_whole_here(site, volume, args->name, report) < 0 ||
	    guest_want(site, volume, args->name, false, report) < 0)
		return -1;
	if (args->force && guest_site_runs(site, args->name) &&
	    guest_away_run(site, site->self.node, VIRSH("destroy", args->name), 60, NULL, args->name, report) < 0)
		return -1;
	guest_say(report);
	return args->no_wait ? EXIT_FINE : guest_wait(site, args->name, false);
}

static int autostart(const struct guest_args *args, const struct guest_site *site, int volume, struct report *report)
{
	struct guest_settings settings;
	bool on = strcmp(args->more, "on") == 0, runs = guest_site_runs(site, args->name);
	if (guest_site_settings(&settings, site, volume, args->name, report) < 0)
		return -1;
	if (on && !settings.protect)
		return report_error(report, args->name, "is not protected, so it can only be started by hand");
	settings.autostart = on;
	/* A running guest needs its mark before the rule that asks for it, or it would be stopped. */
	if ((!on && runs && guest_mark(site, args->name, true, report) < 0) ||
	    guest_site_settings_store(&settings, site, volume, args->name, report) < 0 ||
	    guest_site_reconcile(site, report) < 0)
		return -1;
	printf("%s %s\n", args->name,
	       on ? "runs wherever its volume is in use" : "runs only where it is started by hand");
	return EXIT_FINE;
}

/* ---- remove ---- */

/*
 * The guest is stopped, its folder gets another name, Pacemaker forgets it, and only then are its files deleted. In
 * another order ringctl care would find a guest that Pacemaker does not know, and add it again. A second folder of the
 * same name, left over from a move, is no business of Pacemaker.
 */
static int remove_guest(const struct guest_args *args, const struct guest_site *site, int volume, struct report *report)
{
	char known[4];
	const char *volume_name = guest_site_volume_name(site, volume);
	char *deed = xasprintf("deletes %s and all its disks%s on %s", args->name,
			       guest_has_snapshots(site, volume, args->name) ? " and snapshots" : "", volume_name);
	const bool confirmed = args->yes || guest_confirmed(args->name, deed);
	free(deed);
	if (!confirmed)
		return EXIT_UNWELL;
	int result = guest_resource_volume(args->name, known, report);
	bool is_known = result == 0 && strcmp(known, volume_name) == 0;
	if (is_known)
		result = guest_want(site, volume, args->name, false, report);
	if (is_known && result == 0)
		result = guest_wait(site, args->name, false) == EXIT_FINE ? 0 : -1;
	if (result == 0) /* first, or a new guest of this name would inherit them */
		result = guest_snapshots_delete(site, volume, args->name, NULL, report);
	if (result == 0)
		result = guest_make_undo(site, volume, args->name, report);
	if (is_known && result == 0)
		result = guest_resource_remove(args->name, report);
	if (is_known && result == 0 && !starts_with(args->name, GUEST_REHEARSAL) &&
	    site->self.profile.backup_to) /* so that no restore of everything brings it back */
		backup_note_time(guest_site_node(site), NOTE_GONE, args->name, time(NULL), report);
	guest_make_sweep(site, volume);
	if (result == 0)
		printf("%s is deleted from %s\n", args->name, volume_name);
	return result;
}

/* ---- the commands ---- */

int guest_cmd_start(int argc, char **argv)
{
	return guest_on_its_node(argc, argv, "n!", 1, start);
}

int guest_cmd_stop(int argc, char **argv)
{
	return guest_on_its_node(argc, argv, "nf", 1, stop);
}

int guest_cmd_autostart(int argc, char **argv)
{
	return guest_on_its_node(argc, argv, "o!", 2, autostart);
}

int guest_cmd_remove(int argc, char **argv)
{
	return guest_on_its_node(argc, argv, "y!", 1, remove_guest);
}

int guest_cmd_console(int argc, char **argv)
{
	struct guest_args args;
	struct guest_site site;
	int volume, node;
	if (!guest_args_parse(&args, argc, argv, "", 1))
		return EXIT_USAGE;
	if (guest_site_load(&site, args.root) < 0)
		return EXIT_TROUBLE;
	int result = guest_find(&args, &site, &volume, &node);
	const char *const words[] = {"virsh", "--connect", "qemu:///system", "console", args.name, NULL};
	if (result < 0)
		result = guest_away_become(&site, node, words);
	guest_site_free(&site);
	return result;
}
