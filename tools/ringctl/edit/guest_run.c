/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `ringctl guest start`, `stop`, `reboot`, `reset`, `autostart`, `console` and `remove`. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/num.h"
#include "base/read_file.h"
#include "plan/cib/ha_names.h"
#include "plan/guest/guest_end.h"
#include "ringctl/commands.h"
#include "ringctl/guest/guest.h"
#include "ringctl/guest/guest_args.h"
#include "ringctl/guest/guest_change.h"
#include "ringctl/guest/guest_make.h"
#include "ringctl/guest/guest_pacemaker.h"
#include "ringctl/guest/guest_read.h"
#include "ringctl/guest/guest_snapshots.h"
#include "ringctl/move/move.h"
#include "ringctl/node_run.h"
#include "sys/os/publish.h"
#include "sys/pacemaker/backup_attrs.h"
#include "sys/virt/guest_filling.h"

/* A copy that landed after the start would lack the guest's new writes. guest_want() says if Pacemaker is silent. */
static int call_off_move(const struct guest_site *site, int volume, const char *name, struct report *report)
{
	struct guest_resource guest;
	guest_resource_find(&guest, name, NULL);
	return guest_site_volume(site, guest.volume) == volume ? move_call_off(site, &guest, report) : 0;
}

int guest_cmd_start(const struct guest_args *args, const struct guest_site *site, int volume, struct report *report)
{
	const struct path forced = path_format("%s" GUEST_FORCED, site->root, args->name);
	const bool was_on =
		args->force ? guest_site_runs(site, args->name) : guest_site_is_on(site, volume, args->name);
	if (call_off_move(site, volume, args->name, report) < 0)
		return -1;
	if (args->force && publish_with_folders(forced.s, "", 0, 0644, report) < 0)
		return -1;
	if (guest_site_reconcile_for(site, volume, report) < 0 ||
	    guest_want(site, volume, args->name, true, report) < 0) {
		unlink(forced.s);
		return -1;
	}
	if (!was_on)
		guest_changed(args);
	guest_say(report);
	return args->no_wait ? EXIT_FINE : guest_wait(site, args->name, true);
}

int guest_cmd_stop(const struct guest_args *args, const struct guest_site *site, int volume, struct report *report)
{
	const bool was_on = guest_site_is_on(site, volume, args->name);
	if ((args->force ? guest_want(site, volume, args->name, false, report)
			 : guest_want_shutdown(site, volume, args->name, report)) < 0)
		return -1;
	if (was_on)
		guest_changed(args);
	if (args->force && guest_site_runs(site, args->name) &&
	    node_ask(&site->self, site->self.node, VIRSH("destroy", args->name), 60, NULL, args->name, report) < 0) {
		if (guest_site_runs(site, args->name))
			return -1;
		report_free(report); /* it has ended by itself meanwhile */
	}
	guest_say(report);
	return args->no_wait ? EXIT_FINE : guest_wait(site, args->name, false);
}

int guest_cmd_reboot(const struct guest_args *args, const struct guest_site *site, int volume, struct report *report)
{
	if (guest_site_require_running(site, volume, args->name, report) < 0 ||
	    guest_want_reboot(site, volume, args->name, report) < 0)
		return -1;
	guest_changed(args);
	guest_say(report);
	if (args->no_wait)
		return EXIT_FINE;
	const int status = guest_wait(site, args->name, true);
	if (status == EXIT_FINE && guest_site_mishaps(site, volume, args->name) & 1U << GUEST_UNPLUGGED)
		report_warning(report, args->name, "it %s", guest_mishap_text(GUEST_UNPLUGGED));
	if (status == EXIT_FINE && guest_site_mishaps(site, volume, args->name) & 1U << GUEST_STILL_ON)
		return guest_say_still_on(args->name);
	return status;
}

int guest_cmd_reset(const struct guest_args *args, const struct guest_site *site, int volume, struct report *report)
{
	if (guest_site_require_running(site, volume, args->name, report) < 0 ||
	    node_ask(&site->self, site->self.node, VIRSH("reset", args->name), 60, NULL, args->name, report) < 0)
		return -1;
	guest_changed(args);
	printf("%s is reset\n", args->name);
	return EXIT_FINE;
}

int guest_cmd_autostart(const struct guest_args *args, const struct guest_site *site, int volume, struct report *report)
{
	struct guest_settings settings;
	bool on = strcmp(args->more, "on") == 0, runs = guest_site_is_on(site, volume, args->name);
	if (guest_site_settings(&settings, site, volume, args->name, report) < 0)
		return -1;
	if (on && !settings.protect)
		return report_error(report, args->name, "is not protected, so it can only be started by hand");
	settings.autostart = on;
	/* A running guest needs its mark before the rule that asks for it, or it would be stopped. */
	if ((!on && runs && guest_mark(site, args->name, true, report) < 0) ||
	    guest_site_settings_store(&settings, site, volume, args->name, report) < 0 ||
	    guest_site_reconcile_for(site, volume, report) < 0)
		return -1;
	printf("%s %s\n", args->name,
	       on ? "runs wherever its volume is in use" : "runs only where it is started by hand");
	return EXIT_FINE;
}

/* ---- remove ---- */

static void list_files(const struct guest_args *args, const struct guest_site *site, int volume)
{
	const struct path place = path_format("%s/", guest_place(guest_site_volume_name(site, volume), args->name).s);
	struct guest_facts facts;
	guest_site_facts(&facts, site, volume, args->name);
	for (size_t i = 0; i < facts.sources; i++) {
		const char *file = starts_with(facts.source[i], place.s) ? facts.source[i] + strlen(place.s) : NULL;
		struct stat st = {0};
		guest_disk_stat(path_format("%s%s", site->root, facts.source[i]).s, &st);
		if (file && strcmp(file, GUEST_SEED) != 0)
			guest_loss(args->answer, facts.written[i] ? "disk" : "medium", file,
				   "its %s %s (%s) is deleted", facts.written[i] ? "disk" : "CD", file,
				   size_text((uint64_t)st.st_size).s);
	}
	if (facts.tpm)
		guest_loss(args->answer, "tpm", NULL, "its TPM is deleted, with the keys in it");
	guest_facts_free(&facts);
}

static void list_losses(const struct guest_args *args, const struct guest_site *site, int volume, bool is_known,
			const struct argv *dependants)
{
	glob_t snapshots = guest_snapshots(site, volume, args->name);
	json_put_array(args->answer, "losses");
	if (is_known && guest_site_runs(site, args->name))
		guest_loss(args->answer, "running", NULL, "it runs, and is shut down first");
	list_files(args, site, volume);
	for (size_t i = 0; i < snapshots.gl_pathc; i++)
		guest_snapshot_loss(args->answer, snapshots.gl_pathv[i]);
	for (char **name = dependants->word; name && *name; name++)
		guest_loss(args->answer, "dependant", *name, "%s no longer waits for it to start", *name);
	globfree(&snapshots);
}

/*
 * The guest is stopped, its folder gets another name, Pacemaker forgets it, and only then are its files deleted. In
 * another order ringctl care would find a guest that Pacemaker does not know, and add it again. A second folder of the
 * same name, left over from a move, is no business of Pacemaker.
 */
static int remove_guest(const struct guest_args *args, const struct guest_site *site, int volume, bool is_known,
			struct report *report)
{
	const char *volume_name = guest_site_volume_name(site, volume);
	int result = 0;
	if (is_known)
		result = guest_want(site, volume, args->name, false, report);
	if (is_known && result == 0)
		result = guest_wait(site, args->name, false) == EXIT_FINE ? 0 : -1;
	if (is_known && result == 0)
		guest_retire_old_names(site, volume, args->name);
	if (result == 0) /* first, or a new guest of this name would inherit them */
		result = guest_snapshots_delete(site, volume, args->name, NULL, report);
	if (result == 0)
		result = guest_make_undo(site, volume, args->name, report);
	if (is_known && result == 0)
		result = guest_resource_remove(args->name, report);
	if (is_known && result == 0 && !starts_with(args->name, GUEST_REHEARSAL) &&
	    site->self.profile.backup_to) /* so that no restore of everything brings it back */
		backup_attrs_set_time(guest_site_node(site), ATTR_GONE, args->name, time(NULL), report);
	guest_make_sweep(site, volume);
	if (result == 0)
		remove(path_format("%s" GUEST_LOAD_FILE, site->root, volume_name, args->name).s);
	if (result == 0)
		printf("%s is deleted from %s\n", args->name, volume_name);
	return result;
}

int guest_cmd_remove(const struct guest_args *args, const struct guest_site *site, int volume, struct report *report)
{
	char known[4];
	const char *volume_name = guest_site_volume_name(site, volume);
	struct argv dependants = ARGV_NULL;
	if (guest_resource_volume(args->name, known, report) < 0)
		return -1;
	const bool is_known = strcmp(known, volume_name) == 0;
	if (is_known && guest_dependants(&dependants, args->name, report) < 0)
		return -1;
	list_losses(args, site, volume, is_known, &dependants);
	int result = guest_losses_confirm(args, "deletes %s and all its disks%s on %s", args->name,
					  guest_has_snapshots(site, volume, args->name) ? " and snapshots" : "",
					  volume_name);
	if (result == 0 && (result = remove_guest(args, site, volume, is_known, report)) == 0)
		guest_dependants_redirect(site, &dependants, "none", report);
	argv_free(&dependants);
	return result < 0 ? -1 : EXIT_FINE;
}

int cmd_guest_console(struct call *call)
{
	int volume, node;
	if (guest_find(call, guest_site_of(call), &volume, &node) >= 0)
		return EXIT_UNWELL;
	node_exec(call_self(call), node, RUN_ARGV("virsh", "--connect", "qemu:///system", "console", call->word[0]));
}
