/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_pacemaker.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/num.h"
#include "base/read_file.h"
#include "guest.h"
#include "guest_lock.h"
#include "guest_marks.h"
#include "plan/cib/ha_names.h"
#include "ringctl/commands.h"
#include "ringctl/node_run.h"
#include "ringctl/say.h"
#include "sys/os/await.h"
#include "sys/os/clock.h"
#include "sys/os/lock.h"
#include "sys/os/progress.h"
#include "sys/os/publish.h"
#include "sys/pacemaker/backup_attrs.h"
#include "sys/pacemaker/pacemaker.h"
#include "sys/virt/node_state.h"

#define START_PATIENCE 270 /* s; more than the agent gives libvirt for a boot */
#define STOP_PATIENCE 120  /* s, beside those that the guest has to shut down */
#define WORK_PATIENCE 3600 /* s that the agent may take for a shutdown or a restore */
#define ASK 15		   /* s between questions to Pacemaker */
#define LACK_PATIENCE 5	   /* s; a guest that was stopped a moment ago still counts */

/* ---- what Pacemaker has ---- */

int guest_resources(struct guest_resource **list, struct report *report)
{
	char *xml = ha_cib_read("resources", 30, report);
	*list = NULL;
	const int count = xml ? guest_read_resources(list, xml) : -1;
	if (xml && count < 0)
		report_error(report, "pacemaker", "the answer of cibadmin is not understood");
	free(xml);
	return count;
}

int guest_resource_find(struct guest_resource *guest, const char *name, struct report *report)
{
	struct guest_resource *list;
	int count = guest_resources(&list, report);
	*guest = (struct guest_resource){0};
	for (int i = 0; i < count; i++)
		if (strcmp(list[i].name, name) == 0)
			*guest = list[i];
	free(list);
	return count < 0 ? -1 : 0;
}

int guest_resource_volume(const char *name, char volume[4], struct report *report)
{
	struct guest_resource guest;
	const int result = guest_resource_find(&guest, name, report);
	memcpy(volume, guest.volume, sizeof guest.volume);
	return result;
}

int guest_dependants(struct argv *names, const char *name, struct report *report)
{
	struct guest_resource *list;
	const int count = guest_resources(&list, report);
	for (int i = 0; i < count; i++)
		if (strcmp(list[i].after, name) == 0)
			argv_add(names, "%s", list[i].name);
	free(list);
	return count < 0 ? -1 : 0;
}

void guest_dependants_redirect(const struct guest_site *site, const struct argv *names, const char *to,
			       struct report *report)
{
	for (char **name = names->word; name && *name; name++)
		if (node_run_attached(
			    &site->self, site->self.node,
			    RUN_ARGV("ringctl", "guest", "set", *name, "--after", to, "--root", site->root))) {
			report_warning(report, *name, "still has the old name in its start order");
			report_remedy(report, "run", "ringctl guest set %s --after %s", *name, to);
		}
}

int guest_resource_free(const char *name, struct report *report)
{
	return guest_resource_admit(name, 0, report);
}

/* A full cluster can still be rehearsed. */
int guest_resource_admit(const char *name, size_t more, struct report *report)
{
	struct guest_resource *list;
	const int count = guest_resources(&list, report);
	int result = count < 0 ? -1 : 0;
	for (int i = 0; i < count; i++)
		if (strcmp(list[i].name, name) == 0)
			result =
				report_error(report, name, "a guest of this name already exists on %s", list[i].volume);
	free(list);
	if (result == 0 && more && (size_t)count + more > GUESTS_MAX && !starts_with(name, GUEST_REHEARSAL))
		return report_error(report, name,
				    "a cluster can have %d guests, and this one has %d; remove at least %zu first",
				    GUESTS_MAX, count, (size_t)count + more - GUESTS_MAX);
	return result;
}

/* ---- what should run ---- */

static bool has_failed(const char *id)
{
	struct ha_state state;
	bool failed = false;
	ha_state_read(&state);
	for (size_t i = 0; i < state.resources; i++)
		failed |= strcmp(state.resource[i].id, id) == 0 && state.resource[i].failed;
	failed |= state.failed_actions > 0;
	ha_state_free(&state);
	return failed;
}

int guest_mark(const struct guest_site *site, const char *name, bool marked, struct report *report)
{
	return ha_transient_attribute(guest_site_node(site), ha_name(HA_ATTR_RUN, name).s, marked ? "1" : NULL, report);
}

/* Pacemaker knows one guest of this name. Refuses if the folder meant is another copy. */
static int is_pacemakers(const struct guest_resource *known, const char *meant, struct report *report)
{
	const char *name = known->name, *has = known->volume;
	if (!*has || strcmp(has, meant) == 0)
		return 0;
	return report_error(
		report, name,
		"is on %s; the copy on %s is left over from a move. To delete it: ringctl guest remove %s --volume %s",
		has, meant, name, meant);
}

/*
 * For the resource agent: the guest is to boot at once, whatever its start order, and even if it has shut itself down
 * a moment ago.
 */
static int note_wanted(const struct guest_site *site, const char *name, bool wanted, struct report *report)
{
	const struct path path = path_format("%s" GUEST_WANTED, site->root, name);
	int result = wanted ? publish_with_folders(path.s, "", 0, 0644, report) : 0;
	if (!wanted) {
		unlink(path.s);
		unlink(path_format("%s" GUEST_FORCED, site->root, name).s);
	}
	return result;
}

/* Its memory then goes to others at once. Without the mark, that takes a minute. */
static void note_dismissed(const struct guest_site *site, const char *name, bool dismissed)
{
	const struct path path = path_format("%s" GUEST_DISMISSED, site->root, name);
	if (dismissed)
		publish_with_folders(path.s, "", 0, 0644, NULL);
	else
		unlink(path.s);
}

/* resume: the volume; NULL removes the note. */
static int note_resume(const struct guest_resource *known, const char *resume, struct report *report)
{
	return resume || *known->resume ? ha_meta(ha_name(HA_GUEST, known->name).s, HA_META_RESUME, resume, report) : 0;
}

/* The note comes before the stop and goes after the start, so the command may be cut off anywhere. */
static int want(const struct guest_site *site, int volume, const char *name, bool running, const char *resume,
		struct report *report)
{
	struct guest_settings settings;
	struct guest_resource known;
	const struct ha_name id = ha_name(HA_GUEST, name);
	if (guest_resource_find(&known, name, report) < 0 ||
	    is_pacemakers(&known, guest_site_volume_name(site, volume), report) < 0)
		return -1;
	if (guest_site_settings(&settings, site, volume, name, report) < 0)
		return -1;
	const bool boots = !guest_site_runs(site, name) ||
			   node_state_is_busy(site->root, guest_site_volume_name(site, volume), name);
	if (note_wanted(site, name, running && boots, report) < 0)
		return -1;
	note_dismissed(site, name, !running && !settings.autostart);
	if (!running && note_resume(&known, settings.autostart && *known.name ? resume : NULL, report) < 0)
		return -1;
	if (!running && settings.autostart)
		return ha_meta(id.s, "target-role", "Stopped", report);
	if (!running)
		return guest_mark(site, name, false, report);
	if (has_failed(id.s) && ha_cleanup(id.s, report) < 0)
		return -1;
	if (!settings.autostart && guest_mark(site, name, true, report) < 0)
		return -1;
	return ha_meta(id.s, "target-role", NULL, report) < 0 ? -1 : note_resume(&known, NULL, report);
}

/* Tells the agent whether it may pull the plug. An earlier shutdown that was given up must not count for this one. */
static int note_spared(const struct guest_site *site, int volume, const char *name, bool spared, struct report *report)
{
	const struct path mark = path_format("%s" GUEST_SPARED, site->root, name);
	if (guest_site_mishaps(site, volume, name) & 1U << GUEST_STILL_ON)
		unlink(path_format("%s" GUESTS_FOLDER "/%s/" GUEST_LAST_STOP, site->root,
				   guest_site_volume_name(site, volume), name)
			       .s);
	if (spared && guest_site_runs(site, name))
		return publish_with_folders(mark.s, "", 0, 0644, report);
	unlink(mark.s);
	return 0;
}

static int want_off(const struct guest_site *site, int volume, const char *name, bool spared, const char *resume,
		    struct report *report)
{
	const int result = note_spared(site, volume, name, spared, report) < 0
				   ? -1
				   : want(site, volume, name, false, resume, report);
	if (result < 0)
		note_spared(site, volume, name, false, report);
	return result;
}

int guest_want(const struct guest_site *site, int volume, const char *name, bool running, struct report *report)
{
	return running ? want(site, volume, name, true, NULL, report)
		       : want_off(site, volume, name, false, NULL, report);
}

int guest_want_shutdown(const struct guest_site *site, int volume, const char *name, struct report *report)
{
	return want_off(site, volume, name, true, NULL, report);
}

int guest_want_later(const struct guest_site *site, int volume, const char *name, int on, bool spared, bool *again,
		     struct report *report)
{
	struct guest_resource known;
	if (guest_resource_find(&known, name, report) < 0)
		return -1;
	*again = *known.resume || (!known.stopped && guest_site_is_on(site, volume, name));
	return want_off(site, volume, name, spared, *again ? guest_site_volume_name(site, on) : NULL, report);
}

bool guest_is_to_stay_off(const char *name)
{
	struct guest_resource known;
	return guest_resource_find(&known, name, NULL) == 0 && known.stopped && !*known.resume;
}

void guest_forget_resume(const char *name, struct report *report)
{
	struct guest_resource known;
	if (guest_resource_find(&known, name, report) == 0 && !known.stopped)
		note_resume(&known, NULL, report);
}

int guest_moving_hold(const struct guest_site *site, const char *name, struct report *report)
{
	const int lock = lock_take(path_format("%s" GUEST_MOVING, site->root, name).s, LOCK_EXCLUSIVE, 0, report);
	if (lock == LOCK_BUSY)
		return report_error(report, name, "its disks are being moved or replaced; try again afterwards");
	return lock;
}

/* ---- waiting for it ---- */

/* Why the guest will not get there; NULL: it still may. */
static const char *failure_reason(const char *name, bool running)
{
	struct ha_state state;
	const struct ha_name id = ha_name(HA_GUEST, name);
	const char *why = NULL;
	ha_state_read(&state);
	for (size_t i = 0; i < state.resources; i++) {
		const struct ha_resource *r = &state.resource[i];
		if (strcmp(r->id, id.s) != 0)
			continue;
		if (r->blocked)
			why = "Pacemaker could not stop it and has given up";
		else if (r->failed && running && !r->active && !*r->pending)
			why = "it cannot be started";
	}
	if (state.known && !state.quorum)
		why = "this node has no contact with the majority of the cluster";
	ha_state_free(&state);
	return why;
}

/* QEMU's process is there before it has opened the disks, and may still fail. So that start has to be over too. */
static bool has_started(const struct guest_site *site, const char *name)
{
	struct ha_state state;
	bool starting = false;
	ha_state_read(&state);
	for (size_t i = 0; i < state.resources; i++)
		starting |= strcmp(state.resource[i].id, ha_name(HA_GUEST, name).s) == 0 &&
			    strcmp(state.resource[i].pending, "Starting") == 0;
	ha_state_free(&state);
	return !starting && guest_site_runs(site, name);
}

static int volume_of(const struct guest_site *site, const char *name)
{
	int volume = site->self.cluster.n;
	while (volume && !(site->here[volume] && guest_site_has(site, volume, name)))
		volume--;
	return volume;
}

static unsigned stop_patience(const struct guest_site *site, int volume, const char *name)
{
	struct guest_settings settings = GUEST_SETTINGS_NULL;
	if (volume)
		guest_site_settings(&settings, site, volume, name, NULL);
	return STOP_PATIENCE + guest_shutdown_seconds(&settings);
}

/*
 * The agent queues a start behind a shutdown. So Pacemaker has the guest as stopped only for a moment, which neither ^C
 * nor a lost terminal may make last. A `guest stop` during the shutdown has the last word.
 */
int guest_want_reboot(const struct guest_site *site, int volume, const char *name, struct report *report)
{
	static const int signals[] = {SIGHUP, SIGINT, SIGTERM};
	const struct await wait = await_begin(stop_patience(site, volume, name), 0.2);
	void (*old[3])(int);
	for (int i = 0; i < 3; i++)
		old[i] = signal(signals[i], SIG_IGN);
	int result = want_off(site, volume, name, true, guest_site_volume_name(site, volume), report);
	const bool told = result == 0;
	while (result == 0 && guest_site_runs(site, name) &&
	       !node_state_is_busy(site->root, guest_site_volume_name(site, volume), name))
		if (!await_more(&wait)) {
			report_error(report, name, "Pacemaker has not begun to shut it down");
			result = report_remedy(report, "for details", "journalctl -u pacemaker");
		}
	if (told && !guest_is_to_stay_off(name) && guest_want(site, volume, name, true, report) < 0) {
		report_error(report, name, "may stay off");
		result = report_remedy(report, "to start it", "ringctl guest start %s", name);
	}
	for (int i = 0; i < 3; i++)
		signal(signals[i], old[i]);
	return result;
}

int guest_say_still_on(const char *name)
{
	say_result(stderr, xasprintf("%s %s. Look at its console", name, guest_mishap_text(GUEST_STILL_ON)),
		   "to power it off, run", "ringctl guest stop %s --force", name);
	return EXIT_UNWELL;
}

static int say_lack(const struct guest_site *site, const char *name, int64_t lacks)
{
	say_result(stderr,
		   xasprintf("%s waits for memory: %s lacks %s for it. It boots when there is room", name,
			     guest_site_node(site), size_text((uint64_t)lacks).s),
		   "stop a guest there, or risk that the kernel kills one", "ringctl guest start %s --force", name);
	return EXIT_UNWELL;
}

int guest_wait(const struct guest_site *site, const char *name, bool running)
{
	const int volume = volume_of(site, name);
	const unsigned patience = running ? START_PATIENCE : stop_patience(site, volume, name);
	const bool stops = !running && volume && guest_site_runs(site, name);
	double since = clock_now(), asked = since, fitted = since;
	const char *why = NULL;
	for (double idle = since; !why;) { /* a guest that is still shutting down does not count as started */
		const bool busy = volume && node_state_is_busy(site->root, guest_site_volume_name(site, volume), name);
		if (!busy && guest_site_runs(site, name) == running && (!running || has_started(site, name)))
			break;
		if (stops && guest_site_runs(site, name) &&
		    guest_site_mishaps(site, volume, name) & 1U << GUEST_STILL_ON)
			return progress_line(NULL), guest_say_still_on(name);
		const int64_t lacks =
			busy && running ? node_state_lacks(site->root, guest_site_volume_name(site, volume), name) : -1;
		fitted = lacks > 0 ? fitted : clock_now();
		if (clock_now() - fitted > LACK_PATIENCE)
			return progress_line(NULL), say_lack(site, name, lacks);
		idle = busy && clock_now() - since < WORK_PATIENCE ? clock_now() : idle;
		if (clock_now() - idle > patience)
			why = "it takes longer than expected";
		else if (clock_now() - asked > ASK) {
			why = failure_reason(name, running);
			asked = clock_now();
		}
		progress_line("%s is %s, %.0f s", name,
			      lacks >= 0 ? "waiting for memory"
			      : running	 ? "starting"
					 : "shutting down",
			      clock_now() - since);
		clock_pause(0.5);
	}
	progress_line(NULL);
	if (why) {
		say_result(stderr, xasprintf("%s %s: %s", name, running ? "does not run" : "still runs", why),
			   "for details", "journalctl -u pacemaker");
		return EXIT_UNWELL;
	}
	if (stops && guest_site_mishaps(site, volume, name) & 1U << GUEST_UNPLUGGED)
		fprintf(stderr, "%s: warning: it %s\n", name, guest_mishap_text(GUEST_UNPLUGGED));
	printf("%s %s %s\n", name, running ? "runs on" : "is stopped on", guest_site_node(site));
	return EXIT_FINE;
}

int guest_is_whole_here(const struct guest_site *site, int volume, const char *name, struct report *report)
{
	const char *here = guest_site_volume_name(site, volume);
	if (guest_leaving(site->root, here, name, NULL) == MOVE_GONE || guest_is_arriving(site->root, here, name))
		return report_error(report, name, "is at the end of a move to another volume; try again in a minute");
	return 0;
}

int guest_is_settled(const struct guest_site *site, int volume, const char *name, struct report *report)
{
	int hold = guest_moving_hold(site, name, report);
	lock_release(hold);
	return hold < 0 ? -1 : guest_is_whole_here(site, volume, name, report);
}

/* Pacemaker may not have noticed yet. If it were told to start the guest now, it would find it dead, as a failure. */
int guest_power_off(const struct guest_site *site, const char *name, struct report *report)
{
	struct await wait = await_begin(STOP_PATIENCE, 0.5);
	const struct ha_name id = ha_name(HA_GUEST, name);
	bool active;
	node_ask(&site->self, site->self.node, VIRSH("destroy", name), 60, NULL, NULL, NULL); /* it may be off */
	do {
		struct ha_state state;
		ha_state_read(&state);
		active = !state.known;
		for (size_t i = 0; i < state.resources; i++)
			active |= strcmp(state.resource[i].id, id.s) == 0 && state.resource[i].active;
		ha_state_free(&state);
	} while (active && await_more(&wait));
	return active ? report_error(report, name, "is powered off, but Pacemaker has not confirmed that") : 0;
}

/* If anything fails, the next backup tries again. */
void guest_retire_old_names(const struct guest_site *site, int volume, const char *name)
{
	struct report ignored = REPORT_NULL;
	struct guest_settings settings;
	char *save, used[4];
	if (guest_lock(site->root, name, OPERATION_EDIT, 0, &ignored) >= 0 &&
	    guest_site_settings(&settings, site, volume, name, &ignored) == 0 && *settings.old_names) {
		for (char *old = strtok_r(settings.old_names, " ", &save); old; old = strtok_r(NULL, " ", &save))
			if (guest_resource_volume(old, used, &ignored) == 0 && !*used)
				backup_attrs_set_time(guest_site_node(site), ATTR_GONE, old, time(NULL), &ignored);
		*settings.old_names = '\0';
		if (!ignored.errors)
			guest_site_settings_store(&settings, site, volume, name, &ignored);
	}
	report_free(&ignored);
}
