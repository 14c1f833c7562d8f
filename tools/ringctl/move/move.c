/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * `ringctl guest move`: moves a guest to another volume, on whichever node has that in use. A running guest moves live
 * if it can (live.c). Otherwise it is shut down, its folder is copied, and the other node turns the copy into a guest
 * ("land"). Only then is the folder here deleted. If that is cut off, there are two copies, and Pacemaker knows one.
 */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/read_file.h"
#include "move.h"
#include "ringctl/audit.h"
#include "ringctl/commands.h"
#include "ringctl/guest/guest.h"
#include "ringctl/guest/guest_args.h"
#include "ringctl/guest/guest_fit.h"
#include "ringctl/guest/guest_make.h"
#include "ringctl/guest/guest_marks.h"
#include "ringctl/guest/guest_pacemaker.h"
#include "ringctl/guest/guest_read.h"
#include "ringctl/guest/guest_rewrite.h"
#include "ringctl/guest/guest_snapshots.h"
#include "ringctl/node_run.h"
#include "ringctl/storage/library.h"
#include "sys/os/await.h"
#include "sys/virt/node_state.h"

#define LAND_PATIENCE 3600 /* s; the whole copy has to reach the disks of two nodes */

/* ---- over there ---- */

static int there(const struct move *move, const char *const *words, unsigned seconds, struct report *report)
{
	return node_ask(&move->site->self, move->node, words, seconds, NULL,
			move->site->self.cluster.node[move->node - 1].name, report);
}

/* The beginning of paths on that node: a captured tree has one, if the node is this one. */
static const char *root_of(const struct move *move)
{
	return move->node == move->site->self.node ? move->site->root : "";
}

static struct path place_of(const struct move *move)
{
	return path_format("%s" MOVE_COPY, root_of(move), guest_site_volume_name(move->site, move->to), move->name);
}

/* Fails while "land" has the copy locked, which would make a guest of whatever is left. flock needs the folder. */
static int clear(const struct move *move, struct report *report)
{
	const struct path place = place_of(move);
	if (there(move, RUN_ARGV("mkdir", "-p", place.s), 120, report) < 0)
		return -1;
	return there(move, RUN_ARGV("flock", "--nonblock", place.s, "rm", "-rf", place.s), 120, report);
}

/* True if no guest of this name is on the other volume: neither an older copy nor this one after its move. */
static bool is_free(const struct move *move)
{
	const char *to = guest_site_volume_name(move->site, move->to);
	const struct path folder = path_format("%s%s", root_of(move), guest_place(to, move->name).s);
	const struct path mark = path_format("%s" GUEST_LEAVING, root_of(move), to, move->name);
	return there(move, RUN_ARGV("test", "!", "-e", folder.s, "-a", "!", "-e", mark.s), 120, NULL) == 0;
}

/* ---- before ---- */

static void check_place(const struct move *move, const char *file, const char *place, struct report *report)
{
	if (!starts_with(file, place) || file[strlen(place)] != '/')
		report_error(report, move->name, "%s is outside the guest's folder and would be left behind", file);
}

/* Only the guest's folder and CDs from the library are copied, so all else has to be in the folder. */
static int is_whole(struct move *move, struct report *report)
{
	struct guest_facts facts;
	const struct path place = guest_place(guest_site_volume_name(move->site, move->from), move->name);
	size_t before = report->errors;
	if (guest_site_facts(&facts, move->site, move->from, move->name) < 0)
		report_error(report, move->name, "its " GUEST_DOMAIN " is not a libvirt domain definition");
	for (size_t i = 0; i < facts.sources; i++)
		if (!facts.written[i] && library_find(move->site, facts.source[i], NULL))
			argv_add(&move->cds, "%s", facts.source[i]);
		else
			check_place(move, facts.source[i], place.s, report);
	if (facts.nvram)
		check_place(move, facts.nvram, place.s, report);
	if (facts.tpm)
		check_place(move, facts.tpm, place.s, report);
	guest_facts_free(&facts);
	return report->errors == before ? 0 : -1;
}

/* Full disks need their whole size, others only what they hold. */
static uint64_t room_for(const struct move *move)
{
	struct guest_facts facts;
	struct stat st;
	uint64_t room = 8 << 20; /* the rest is small */
	if (guest_site_facts(&facts, move->site, move->from, move->name) == 0)
		for (size_t i = 0; i < facts.sources; i++) {
			if (stat(path_format("%s%s", move->site->root, facts.source[i]).s, &st) == 0)
				room += (uint64_t)(facts.written[i] && !facts.thin[i] ? st.st_size
										      : st.st_blocks * 512);
		}
	guest_facts_free(&facts);
	return room;
}

static int aim(struct move *move, const struct guest_args *args, struct report *report)
{
	move->to = guest_site_volume(move->site, args->more);
	if (!move->to)
		return report_error(report, args->more, "is neither a volume nor a node of this cluster");
	if (move->to == move->from)
		return report_error(report, move->name, "is already on %s",
				    guest_site_volume_name(move->site, move->to));
	move->node = guest_site_holder(move->site, move->to);
	if (!move->node)
		return report_error(report, guest_site_volume_name(move->site, move->to), "%s", guest_site_nowhere());
	if (guest_site_saved(move->site, move->from, move->name)) /* saved memory contains the disks' old paths */
		return report_error(report, move->name,
				    "its saved memory cannot be used on another volume; start it first");
	if (guest_has_snapshots(move->site, move->from, move->name)) {
		report_error(report, move->name, "its snapshots cannot move with it; delete them first");
		return report_remedy(report, "to list them", "ringctl guest snapshots %s", move->name);
	}
	return is_whole(move, report);
}

/* Deletes what an earlier move has left half copied, then checks the room. A plan only sees that the node answers. */
static int has_room(const struct move *move, bool plan, struct report *report)
{
	const char *to = guest_site_volume_name(move->site, move->to);
	if ((plan ? there(move, RUN_ARGV("true"), 30, report) : clear(move, report)) < 0)
		return -1;
	if (!is_free(move)) {
		report_error(report, move->name, "a guest of this name already exists on %s", to);
		return report_remedy(report, "to delete that one", "ringctl guest remove %s --volume %s", move->name,
				     to);
	}
	return guest_make_room_there(move->site, move->to, move->node, room_for(move), report);
}

static int stop(struct move *move, struct report *report)
{
	if (guest_want_later(move->site, move->from, move->name, move->to, true, &move->ran, report) < 0)
		return -1;
	return guest_wait(move->site, move->name, false) == EXIT_FINE ? 0 : -1;
}

/* ---- the way ---- */

static int copy_cds(struct move *move, struct report *report)
{
	argv_free(&move->copies);
	for (char **cd = move->cds.word; cd && *cd; cd++) {
		char *path = library_copy(move->site, *cd, move->to, report);
		if (!path) {
			report_error(report, move->name, "cannot take %s along", *cd);
			return report_remedy(report, "to move without it", "ringctl guest eject %s", move->name);
		}
		argv_add(&move->copies, "%s", path);
		free(path);
	}
	return 0;
}

char *move_change_cds(const struct move *move, char *xml)
{
	for (size_t i = 0; i < move->copies.count; i++) {
		char *changed = guest_rewrite_source(xml, move->cds.word[i], move->copies.word[i]);
		if (changed)
			free(xml), xml = changed;
	}
	return xml;
}

int move_store_cds(const struct move *move, struct report *report)
{
	char *xml = move->copies.count ? guest_site_domain(move->site, move->from, move->name) : NULL;
	if (!xml)
		return move->copies.count ? report_error(report, move->name, "its definition cannot be read") : 0;
	xml = move_change_cds(move, xml);
	const struct path place = place_of(move), to = path_format("of=%s/" GUEST_DOMAIN, place.s);
	struct run r = {.argv = RUN_ARGV("dd", to.s, "status=none"), .input = xml, .input_length = strlen(xml)};
	const int result =
		node_run(&move->site->self, move->node, &r) < 0 ? report_error(report, place.s, "%s", r.reason) : 0;
	run_free(&r);
	free(xml);
	return result;
}

/* No guest uses the copies of its CDs yet, so somebody may delete one while the folder is copied. */
static int copy(struct move *move, const char *place, struct report *report)
{
	const struct path from = path_format("%s/", guest_site_folder(move->site, move->from, move->name).s);
	const struct path to = path_format("%s/", place);
	int result = there(move, RUN_ARGV("mkdir", "-p", place), 120, report);
	if (result == 0)
		result = node_copy(&move->site->self, from.s, move->node, to.s, NULL, report);
	if (result == 0)
		result = copy_cds(move, report);
	if (result == 0)
		result = move_store_cds(move, report);
	return result;
}

static int land(const struct move *move, struct report *report)
{
	const char *const *words =
		RUN_ARGV("ringctl", "guest", "land", move->name, guest_site_volume_name(move->site, move->from),
			 "--volume", guest_site_volume_name(move->site, move->to), "--here");
	const struct self *self = &move->site->self;
	struct run r = {.argv = words, .seconds = LAND_PATIENCE};
	const int result = node_run_patiently(self, move->node, &r);
	if (result < 0)
		report_error(report, self->cluster.node[move->node - 1].name, "%s", r.reason);
	run_free(&r);
	return result;
}

static bool has_landed(const struct move *move)
{
	char volume[4];
	int result = guest_resource_volume(move->name, volume, NULL);
	return result == 0 && strcmp(volume, guest_site_volume_name(move->site, move->to)) == 0;
}

/* The other node reported no success, but may have finished or still be at work. So the guest must not start here. */
static int after_failure(struct move *move, bool cleared, struct report *report)
{
	if (has_landed(move))
		return 0;
	if (!cleared && move->ran) {
		report_error(report, move->name, "may still arrive there, so it is not started here");
		report_remedy(report, "to start it later", "ringctl guest start %s", move->name);
		move->ran = false;
	}
	return -1;
}

static int bring_over(struct move *move, struct report *report)
{
	int result = copy(move, place_of(move).s, report);
	bool copied = result == 0;
	if (copied)
		result = land(move, report);
	if (result < 0) {
		bool cleared = clear(move, NULL) == 0 && is_free(move);
		result = copied ? after_failure(move, cleared, report) : -1;
	}
	return result;
}

/* "land" keeps its lock on the new folder until Pacemaker knows of that. With the dot, flock creates nothing. */
static bool land_has_ended(const struct move *move)
{
	const struct path folder = path_format("%s%s/.", root_of(move),
					       guest_place(guest_site_volume_name(move->site, move->to), move->name).s);
	return is_free(move) || there(move, RUN_ARGV("flock", "--nonblock", folder.s, "true"), 120, NULL) == 0;
}

int move_call_off(const struct guest_site *site, const struct guest_resource *guest, struct report *report)
{
	struct move move = {site, guest->name, guest_site_volume(site, guest->volume),
			    .to = guest_site_volume(site, guest->resume)};
	if (!guest->stopped || !move.to || move.to == move.from)
		return 0;
	move.node = guest_site_holder(site, move.to);
	if (!move.node)
		return 1;
	if (clear(&move, NULL) < 0 || !land_has_ended(&move))
		return report_error(report, guest->name,
				    "its move was cut off, and it may still arrive on %s. It then starts by itself",
				    guest->resume);
	return 0;
}

/* ---- after ---- */

static int start_there(const struct move *move, struct report *report)
{
	const char *const words[] = {"ringctl", "guest", "start", move->name, "--here", NULL};
	if (move->node != move->site->self.node) {
		const int status = node_run_attached(&move->site->self, move->node, words);
		guest_forget_resume(move->name, NULL);
		return status;
	}
	if (guest_want(move->site, move->to, move->name, true, report) < 0)
		return -1;
	return guest_wait(move->site, move->name, true);
}

static void stay(const struct move *move, struct report *report)
{
	fprintf(stderr, "%s stays on %s\n", move->name, guest_site_volume_name(move->site, move->from));
	if (move->ran && guest_want(move->site, move->from, move->name, true, report) == 0)
		guest_wait(move->site, move->name, true);
}

/* A move takes long, and the guest may be off meanwhile. Closing the terminal must not end it halfway. */
static void outlive_terminal(void)
{
	await_catch_signals();
	signal(SIGHUP, SIG_IGN);
	signal(SIGPIPE, SIG_IGN);
}

/* An earlier move may have been cut off. */
static int is_settled(const struct move *move, bool plan, struct report *report)
{
	const char *root = move->site->root, *from = guest_site_volume_name(move->site, move->from);
	char to[4];
	if (node_state_is_busy(root, from, move->name) && node_state_lacks(root, from, move->name) < 0)
		return report_error(report, move->name, "is still shutting down or starting; try again afterwards");
	if (!plan && move_recover(move->site, move->from, move->name, report) < 0)
		return -1;
	if (plan || guest_leaving(root, from, move->name, to) == MOVE_UNMARKED)
		return 0;
	return report_error(report, move->name, "its last move cannot be undone until %s is in use again", to);
}

static bool stays_on(struct move *move, struct report *report)
{
	if (!guest_site_runs(move->site, move->name))
		return false;
	char *why = move_obstacle(move);
	if (why)
		report_add(report, SEVERITY_NOTE, move->name, "is shut down for the move, because %s", why);
	free(why);
	return !why;
}

static int check(struct move *move, const struct guest_args *args, struct report *report)
{
	if (is_settled(move, args->plan, report) < 0 || aim(move, args, report) < 0 ||
	    has_room(move, args->plan, report) < 0)
		return -1;
	const struct guest_fit fit = {move->name, move->to, move->node, move->from, .room = room_for(move)};
	if (!args->plan)
		return guest_fit_definition(move->site, fit, NULL, report);
	char *change = xasprintf("%s moves to %s%s\n", move->name, guest_site_volume_name(move->site, move->to),
				 stays_on(move, report) ? " while it runs" : "");
	const int result = guest_fit_plan(args, move->site, fit, NULL, change, report);
	domain_storage_free(&move->storage);
	argv_free(&move->cds);
	free(move->xml);
	free(change);
	return result;
}

static void say_moved(const struct move *move, struct report *report)
{
	guest_say(report);
	printf("%s is now on %s\n", move->name, guest_site_volume_name(move->site, move->to));
	audit_step("%s is now on %s", move->name, guest_site_volume_name(move->site, move->to));
}

/* Both close hold. */
static int move_while_off(struct move *move, int hold, struct report *report)
{
	const bool failed = await_cancelled || stop(move, report) < 0 || bring_over(move, report) < 0;
	await_cancelled = 0; /* it starts again, here or there */
	guest_say(report);
	const int removed =
		failed ? 0 : guest_folder_remove(guest_site_folder(move->site, move->from, move->name).s, report);
	close(hold); /* the lock would keep it from starting */
	move->ran = move->ran && !guest_is_to_stay_off(move->name);
	if (failed) {
		stay(move, report);
		return -1;
	}
	say_moved(move, report);
	int started = move->ran ? start_there(move, report) : EXIT_FINE;
	return removed < 0 ? -1 : started;
}

/* Somebody may have stopped it in the last moment, or it may have crashed. */
static int say_running(const struct move *move, struct report *report)
{
	const char *const *words =
		RUN_ARGV("ringctl", "visit", "there", guest_site_volume_name(move->site, move->to), move->name);
	const char *node = move->site->self.cluster.node[move->node - 1].name;
	if (node_ask(&move->site->self, move->node, words, 120, NULL, NULL, NULL) < 0) {
		report_error(report, move->name, "does not run on %s", node);
		return report_remedy(report, "for details", "ringctl status");
	}
	printf("%s runs on %s\n", move->name, node);
	return EXIT_FINE;
}

static int move_while_on(struct move *move, int hold, struct report *report)
{
	const int result = move_live(move, report);
	close(hold);
	if (result < 0) {
		guest_say(report);
		fprintf(stderr, "%s stays on %s\n", move->name, guest_site_volume_name(move->site, move->from));
		return -1;
	}
	say_moved(move, report);
	return result == 0 ? say_running(move, report) : -1;
}

int guest_cmd_move(const struct guest_args *args, const struct guest_site *site, int volume, struct report *report)
{
	struct move move = {.site = site, .name = args->name, .from = volume, .job_lock = -1};
	if (args->plan)
		return check(&move, args, report);
	int hold = guest_moving_hold(site, move.name, report);
	if (hold < 0)
		return -1;
	if (check(&move, args, report) < 0 || copy_cds(&move, report) < 0) {
		close(hold);
		argv_free(&move.cds), argv_free(&move.copies);
		return -1;
	}
	const bool live = stays_on(&move, report);
	guest_say(report);
	outlive_terminal();
	int result = (live ? move_while_on : move_while_off)(&move, hold, report);
	domain_storage_free(&move.storage);
	argv_free(&move.cds), argv_free(&move.copies);
	free(move.xml);
	return result;
}
