/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A live move, from the side of the old volume: the facts for plan/guest/move.h, and its steps. */
#include <errno.h>
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/read_file.h"
#include "move.h"
#include "ringctl/agent/power.h"
#include "ringctl/agent/recover.h"
#include "ringctl/commands.h"
#include "ringctl/guest/guest_ask.h"
#include "ringctl/guest/guest_make.h"
#include "ringctl/guest/guest_marks.h"
#include "ringctl/guest/guest_pacemaker.h"
#include "ringctl/node_run.h"
#include "sys/log/event_log.h"
#include "sys/log/proof_file.h"
#include "sys/os/await.h"
#include "sys/os/lock.h"
#include "sys/pacemaker/pacemaker.h"
#include "sys/virt/backup_job.h"
#include "sys/virt/hypervisor.h"
#include "sys/virt/node_state.h"

#define STEP_SECONDS 600
#define FOLLOW_SECONDS 300 /* for Pacemaker to follow */

static const char *old_volume(const struct move *move)
{
	return guest_site_volume_name(move->site, move->from);
}

static const char *new_volume(const struct move *move)
{
	return guest_site_volume_name(move->site, move->to);
}

static const char *new_node(const struct move *move)
{
	return move->site->self.cluster.node[move->node - 1].name;
}

/* Runs a command on the new volume's node, and frees r. */
static int there(const struct move *move, struct run *r, struct report *report)
{
	r->seconds = STEP_SECONDS;
	int result = node_run(&move->site->self, move->node, r) < 0
			     ? report_error(report, new_node(move), "%s", r->reason)
			     : 0;
	run_free(r);
	return result;
}

#define ARRIVE(move, step)                                                                                             \
	RUN_ARGV("ringctl", "guest", "arrive", step, (move)->name, old_volume(move), new_volume(move))

static int arrive(const struct move *move, const char *step, struct report *report)
{
	return there(move, &(struct run){.argv = ARRIVE(move, step)}, report);
}

/* ---- can it stay on? ---- */

static char *device_obstacle(const struct move *move)
{
	const struct guest_site *site = move->site;
	const struct cluster_node *node = &site->self.cluster.node[site->self.node - 1];
	const char *const volumes[] = {[MINOR_OWN] = guest_site_volume_name(site, node->own),
				       [MINOR_COPY] = guest_site_volume_name(site, node->copy)};
	struct node_state state;
	char *why = NULL;
	node_state_look(&state, site->root, volumes);
	for (size_t i = 0; i < state.guests && !why; i++) {
		const struct node_state_guest *g = &state.guest[i];
		if (strcmp(g->name, move->name) == 0 && (g->away || *g->stays))
			why = xasprintf("it cannot migrate (%s)", g->away ? "a drain has not ended" : g->stays);
	}
	node_state_free(&state);
	return why;
}

/* What counts is the guest as it runs, which its folder's definition may no longer describe. */
static char *definition_obstacle(struct move *move)
{
	const struct path folder = guest_place(old_volume(move), move->name);
	char *xml, *why = NULL;
	if (hypervisor_xml(move->name, VIR_DOMAIN_XML_MIGRATABLE | VIR_DOMAIN_XML_SECURE, &xml, NULL) == 0)
		move->xml = domain_convert(xml, DOMAIN_ON_VOLUME, NULL);
	if (!move->xml || domain_storage_read(&move->storage, move->xml) < 0)
		why = xstrdup("libvirt does not describe it");
	else if (move->storage.drives == 0)
		why = xstrdup("it has no disk");
	for (size_t i = 0; i < move->storage.drives && !why; i++) {
		const char *file = move->storage.drive[i].file;
		if ((!starts_with(file, folder.s) || file[strlen(folder.s)] != '/') && !argv_has(&move->cds, file))
			why = xasprintf("it still uses %s, outside its folder", file);
	}
	free(xml);
	return why;
}

static char *processor_obstacle(const struct move *move)
{
	struct guest_needs needs;
	struct guest_host host;
	char *clause = NULL, *reason = NULL, *why = NULL;
	guest_ask_read_needs(&needs, move->xml);
	if (guest_ask_platform(&host, move->site, move->node, needs.kvm, &reason) == 0 &&
	    guest_host_check(&host, move->name, &needs, &clause) != LACK_NOTHING)
		why = xasprintf("%s cannot give it the same machine and CPU", new_node(move));
	else if (strstr(move->xml, "policy=\"require\" name=\"invtsc\""))
		why = xstrdup("it cannot migrate (invtsc)");
	free(reason);
	free(clause);
	guest_host_free(&host);
	guest_needs_free(&needs);
	return why;
}

char *move_obstacle(struct move *move)
{
	struct node_proof proof[NODES_MAX];
	char *why;
	proofs_read(proof, move->site->root);
	if (proof_names_old_release(&proof[move->node - 1]))
		return xasprintf("the release of %s is too old", new_node(move));
	if (move->node == move->site->self.node)
		return xasprintf("%s and %s are both in use on %s, and a live move needs two nodes", old_volume(move),
				 new_volume(move), new_node(move));
	if ((why = device_obstacle(move)) || (why = definition_obstacle(move)))
		return why;
	return processor_obstacle(move);
}

/* ---- facts ---- */

static enum move_target probe_target(const struct move *move)
{
	char *said = NULL;
	long target = MOVE_TARGET_UNKNOWN;
	if (move->node && node_ask(&move->site->self, move->node, ARRIVE(move, "look"), 60, &said, NULL, NULL) == 0)
		target = strtol(said, NULL, 10);
	free(said);
	return target > 0 && target < MOVE_TARGET_STATES ? (enum move_target)target : MOVE_TARGET_UNKNOWN;
}

static enum move_ha probe_pacemaker(const struct move *move)
{
	struct ha_state state;
	char volume[4];
	const int asked = guest_resource_volume(move->name, volume, NULL);
	if (asked < 0 || !*volume || strcmp(volume, old_volume(move)) == 0)
		return asked < 0 ? MOVE_HA_UNKNOWN : *volume ? MOVE_HA_OLD : MOVE_HA_NOWHERE;
	ha_state_read(&state);
	const struct ha_resource *r = ha_find(&state, ha_name(HA_GUEST, move->name).s, NULL);
	const char *holder = ha_promoted(&state, volume);
	const enum move_ha ha = !state.known || !state.quorum				 ? MOVE_HA_UNKNOWN
				: !r							 ? MOVE_HA_OFF
				: !*r->pending && holder && strcmp(r->node, holder) == 0 ? MOVE_HA_RUNS
											 : MOVE_HA_BUSY;
	ha_state_free(&state);
	return ha;
}

/* A mark may be old, so a pause that a person or a drain has caused does not count. */
static bool is_held(const struct agent *agent, const char *name)
{
	int state, reason;
	return !agent_has(agent, name, GUEST_AWAY) && guest_process(agent->root, name, agent->volume) &&
	       recover_qemu_state(agent, name) == QEMU_PAUSED && hypervisor_state(name, &state, &reason, NULL) == 0 &&
	       state == VIR_DOMAIN_PAUSED && reason == VIR_DOMAIN_PAUSED_MIGRATION;
}

/* ---- steps ---- */

static int prepare(const struct move *move, const struct agent *agent)
{
	struct argv without = ARGV_NULL;
	struct text disks = TEXT_NULL;
	struct stat st;
	const struct path from = path_format("%s/", agent_file(agent, move->name, NULL).s);
	const struct path to = path_format(MOVE_COPY "/", new_volume(move), move->name);
	int result = 0;
	for (const struct domain_drive *d = move->storage.drive; d < move->storage.drive + move->storage.drives; d++) {
		if (!move_mirrors(d))
			continue;
		if (stat(d->file, &st) < 0)
			result = report_error(agent->report, d->file, "%s", strerror(errno));
		else
			text_add(&disks, "%lld %s\n", (long long)st.st_size, d->file + strlen(from.s));
		argv_add(&without, "/%s", d->file + strlen(from.s));
	}
	struct run r = {.argv = ARRIVE(move, "prepare"), .input = disks.s, .input_length = disks.length};
	if (result < 0 || there(move, &(struct run){.argv = RUN_ARGV("mkdir", "-p", to.s)}, agent->report) < 0 ||
	    node_copy(&move->site->self, from.s, move->node, to.s, without.word, agent->report) < 0 ||
	    move_store_cds(move, agent->report) < 0 || there(move, &r, agent->report) < 0)
		result = -1;
	text_free(&disks);
	argv_free(&without);
	return result;
}

/* The UEFI settings have come with the memory, but the new QEMU writes them only when it goes on. */
static int secure(const struct move *move, struct report *report)
{
	const struct domain_drive *flash = move->storage.drive; /* it comes first */
	if (guest_site_runs(move->site, move->name))
		return report_error(report, move->name, "libvirt has not ended its old process");
	if (!flash || !flash->flash)
		return arrive(move, "secure", report);
	char *to = xasprintf("of=" GUESTS_FOLDER "/%s%s", new_volume(move), move->name,
			     flash->file + strlen(guest_place(old_volume(move), move->name).s));
	struct run r = {.argv = RUN_ARGV("dd", to, "bs=1M", "conv=notrunc,nocreat", "status=none")};
	char *bytes = read_file(flash->file, &r.input_length, 64U << 20);
	r.input = bytes;
	int result = bytes ? there(move, &r, report) : report_error(report, flash->file, "%s", strerror(errno));
	free(bytes);
	free(to);
	return result < 0 ? -1 : arrive(move, "secure", report);
}

/* A guest without autostart was started by hand on this node, which must not count when its new volume comes here. */
static int remove_old(const struct move *move, struct report *report)
{
	if (move->node != move->site->self.node && guest_mark(move->site, move->name, false, report) < 0)
		return -1;
	if (guest_site_has(move->site, move->from, move->name) &&
	    guest_make_undo(move->site, move->from, move->name, report) < 0)
		return -1;
	guest_make_sweep(move->site, move->from);
	return 0;
}

static int mark(const struct move *move, enum move_mark mark, struct report *report)
{
	return guest_leaving_store(move->site->root, old_volume(move), move->name, new_volume(move), mark, report);
}

/* From now on the guest may be stopped and started here, so this process must decide nothing any more. */
static void unlock_job(struct move *move)
{
	lock_release(move->job_lock);
	move->job_lock = -1;
}

static int do_step(struct move *move, const struct agent *agent, enum move_step step)
{
	struct report *report = agent->report;
	switch (step) {
	case MOVE_MARK_GOING:
		return mark(move, MOVE_GOING, report);
	case MOVE_PREPARE:
		return prepare(move, agent);
	case MOVE_MIGRATE:
		return move_transfer(move, report);
	case MOVE_SYNC:
		return secure(move, report);
	case MOVE_MARK_GONE:
		return mark(move, MOVE_GONE, report);
	case MOVE_ACTIVATE:
		unlock_job(move);
		return arrive(move, "take", report);
	case MOVE_REGISTER:
		return arrive(move, "tell", report);
	case MOVE_PROBE:
		return ha_reprobe(ha_name(HA_GUEST, move->name).s, new_node(move), agent->report);
	case MOVE_REMOVE:
		return remove_old(move, report);
	case MOVE_RESUME:
		return power_resume(agent, move->name);
	case MOVE_DISCARD:
		return arrive(move, "discard", report);
	case MOVE_UNMARK:
		return mark(move, MOVE_UNMARKED, report);
	}
	return -1;
}

static int execute(struct move *move, const struct agent *agent, struct move_plan plan)
{
	for (size_t i = 0; i < plan.count; i++)
		if (do_step(move, agent, plan.step[i]) < 0)
			return -1;
	return 0;
}

/* ---- the whole ---- */

int move_recover(const struct guest_site *site, int volume, const char *name, struct report *report)
{
	struct move move = {.site = site, .name = name, .from = volume, .job_lock = -1};
	struct agent agent;
	char to[4];
	struct move_facts facts = {.mark = guest_leaving(site->root, old_volume(&move), name, to)};
	if (facts.mark == MOVE_UNMARKED)
		return 0;
	if (agent_init(&agent, site->root, old_volume(&move), report) < 0)
		return -1;
	move.to = guest_site_volume(site, to);
	if (!move.to && facts.mark == MOVE_GOING) /* that volume has left the cluster, with the copy */
		return guest_leaving_store(site->root, old_volume(&move), name, to, MOVE_UNMARKED, report);
	move.node = move.to ? guest_site_holder(site, move.to) : 0;
	facts.folder = guest_site_has(site, volume, name);
	facts.held = is_held(&agent, name);
	facts.target = probe_target(&move);
	if (facts.mark == MOVE_GONE)
		facts.ha = probe_pacemaker(&move);
	if (facts.ha == MOVE_HA_NOWHERE && facts.target == MOVE_TARGET_NOTHING && facts.folder)
		report_warning(report, name, "has moved to %s and is no longer there; its old folder is still %s", to,
			       agent_file(&agent, name, NULL).s);
	return execute(&move, &agent, move_plan_next(&facts));
}

void move_recover_all(const struct self *self, struct report *report)
{
	struct guest_site site = {.self = *self, .root = ""}; /* a borrowed self, which is not freed here */
	guest_site_look(&site);
	for (int v = 1; v <= self->cluster.n; v++) {
		glob_t marks = {0};
		if (site.here[v])
			path_glob(&marks, 0, GUEST_LEAVING, guest_site_volume_name(&site, v), "*");
		for (size_t i = 0; i < marks.gl_pathc; i++) {
			char *name = strrchr(marks.gl_pathv[i], '/') + strlen("/.");
			*strrchr(name, '.') = '\0';
			int hold = guest_moving_hold(&site, name, NULL);
			if (hold >= 0) {
				if (move_recover(&site, v, name, report) == 0)
					event_log_action("", "move", name, "%s: cleaning up after its interrupted move",
							 name);
				close(hold);
			}
		}
		globfree(&marks);
	}
}

static enum move_mark mark_of(const struct move *move)
{
	return guest_leaving(move->site->root, old_volume(move), move->name, NULL);
}

/* In maintenance mode Pacemaker would not follow. */
static int begin(struct move *move, struct report *report)
{
	struct ha_state state;
	ha_state_read(&state);
	const bool ready = state.known && state.quorum && !state.maintenance;
	ha_state_free(&state);
	if (!ready) {
		report_error(report, "pacemaker", "is in maintenance mode, or has no quorum");
		return report_remedy(report, "for details", "ringctl status");
	}
	if (backup_job_end(move->site->root, old_volume(move), move->name, report) < 0)
		return -1;
	move->job_lock = backup_job_lock(old_volume(move), move->name);
	const char *why = errno == EAGAIN ? "is being stopped or drained; try again afterwards" : strerror(errno);
	return move->job_lock < 0 ? report_error(report, move->name, "%s", why) : 0;
}

int move_live(struct move *move, struct report *report)
{
	struct agent agent;
	if (agent_init(&agent, move->site->root, old_volume(move), report) < 0 || begin(move, report) < 0)
		return -1;
	execute(move, &agent, move_plan_first());
	unlock_job(move);
	if (mark_of(move) != MOVE_GONE) {
		move_recover(move->site, move->from, move->name, report);
		return -1;
	}
	await_cancelled = 0; /* too late: the guest has moved */
	const struct await wait = await_begin(FOLLOW_SECONDS, 2);
	while (move_recover(move->site, move->from, move->name, report) == 0 && mark_of(move) == MOVE_GONE &&
	       await_more(&wait))
		;
	if (mark_of(move) == MOVE_UNMARKED)
		return guest_site_has(move->site, move->from, move->name) ? -1 : 0;
	report_error(report, move->name,
		     "Pacemaker has not taken it over on %s yet; the cluster goes on with that by itself",
		     new_volume(move));
	return 1;
}
