/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Watches whether the volumes that are in use here complete their requests. plan/failover decides what follows: the
 * reset of this node (reset.h), or the restart of a volume (restart.h). This process never touches a volume itself,
 * and its code stays in memory, because the disks may be what hangs.
 */
#include <fcntl.h>
#include <glob.h>
#include <inttypes.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/read_file.h"
#include "base/text.h"
#include "monitor.h"
#include "plan/cib/ha_names.h"
#include "plan/disk/node_ids.h"
#include "plan/failover/reset.h"
#include "restart.h"
#include "ringctl/commands.h"
#include "sys/host/probe_drbd.h"
#include "sys/log/fault.h"
#include "sys/os/child.h"
#include "sys/os/clock.h"
#include "sys/os/publish.h"
#include "sys/pacemaker/pacemaker.h"
#include "sys/pacemaker/probe_cluster.h"
#include "sys/pacemaker/probe_ha.h"

#define INTERVAL 3		       /* seconds between two samples */
#define ASK 10			       /* and between two questions to Pacemaker, while a volume hangs */
#define TOLD "/run/ringlet/stalled-%d" /* minor: exists while Pacemaker may have HA_ATTR_STALLED */

struct watch {
	const char *root;
	int minor;
	struct restart restart; /* has the stall */
	pid_t probe;		/* 0: none is under way */
	double looked, asked;	/* by clock_now() */
	unsigned delay;		/* the last reset_delay() */
	double delayed;		/* since when it counts */
	double blocked;		/* when a restart last had an obstacle, or was not thought of */
};

static void read_pair(const struct watch *w, const char *name, const char *format, uint64_t pair[2])
{
	char *text = read_file_at(4096, "%s/sys/block/drbd%d/%s", w->root, w->minor, name);
	if (!text || sscanf(text, format, &pair[0], &pair[1]) != 2)
		pair[0] = pair[1] = 0;
	free(text);
}

static void sample_volume(struct watch *w)
{
	struct drbd_state drbd[2];
	struct stall *stall = &w->restart.facts.stall;
	struct stall_sample sample;
	uint64_t open[2];
	const double now = clock_now();
	if (child_poll(w->probe) != CHILD_RUNNING)
		w->probe = 0;
	probe_drbd(w->root, drbd, 2);
	read_pair(w, "inflight", "%" SCNu64 " %" SCNu64, open);
	read_pair(w, "stat", "%" SCNu64 " %*s %*s %*s %" SCNu64, sample.completed);
	sample.waiting[0] = open[0];
	sample.waiting[1] = open[1] || w->probe;
	stall_update(stall, &drbd[w->minor], &sample, now - w->looked);
	restart_sample(&w->restart, &drbd[w->minor]);
	w->looked = now;
	if (stall_seconds(stall) < STALL_REPORT)
		w->delayed = now;
	if (stall->frozen <= 0 && stall->no_data <= 0)
		w->blocked = now;
}

/* A file system that hangs sends nothing to its device. A new time stamp goes through its log, and needs no room. */
static void probe(struct watch *w, const char *volume)
{
	const pid_t child = child_start(CHILD_OUTLIVES);
	if (child == 0) {
		const int fd = open(xasprintf("%s" VOLUME_FOLDER "/.ringlet", w->root, volume), O_WRONLY | O_CLOEXEC);
		_exit(fd < 0 || futimens(fd, NULL) < 0 || fsync(fd) < 0);
	}
	w->probe = child > 0 ? child : 0;
	w->restart.facts.stall.idle = 0;
}

/* For the status of all nodes. outlook NULL: it works again. What fails is tried again. */
static void tell(const struct watch *w, const struct health_facts *facts, const char *told, const char *outlook)
{
	const struct ha_name name = ha_name(HA_ATTR_STALLED, health_volume_plan(facts, w->minor)->name);
	if (outlook)
		publish(told, "", 0, 0644, NULL);
	if (ha_transient_attribute(facts->cluster->node[facts->node - 1].name, name.s, outlook, NULL) == 0 && !outlook)
		unlink(told);
}

static unsigned longest_disk_timeout(const char *root)
{
	unsigned longest = 0;
	glob_t all = {0};
	path_glob(&all, 0, "%s/sys/block/*/device/timeout", root);
	for (size_t i = 0; i < all.gl_pathc; i++) {
		const unsigned timeout = (unsigned)read_number("%s", all.gl_pathv[i]);
		longest = timeout > longest ? timeout : longest;
	}
	globfree(&all);
	return longest;
}

static void ask(struct watch *w, struct health_facts *facts)
{
	probe_corosync(w->root, facts);
	probe_pacemaker(w->root, facts);
	probe_drbd(w->root, facts->volume, 2);
}

/* The questions take time, so the volume gets a last sample after them. */
static void decide_reset(struct watch *w, struct health_facts *facts, const char *told)
{
	const struct stall *stall = &w->restart.facts.stall;
	ask(w, facts);
	const char *obstacle = reset_obstacle(facts, w->minor);
	const unsigned limit = stall_limit(longest_disk_timeout(w->root)), delay = reset_delay(facts);
	if (obstacle || delay != w->delay)
		w->delayed = clock_now();
	w->delay = delay;
	if (!obstacle && clock_now() - w->delayed < delay)
		obstacle = "another node hangs too, and may reset itself first";
	ha_facts_free(&facts->ha);
	sample_volume(w);
	if (!obstacle && stall_seconds(stall) >= limit) {
		char *reason = xasprintf("%s has hung for %.0f s, and its other replica is good",
					 health_volume_plan(facts, w->minor)->name, stall_seconds(stall));
		printf("<2>%s: resetting this node\n", reason);
		fault_reset_node(w->root, reason);
		free(reason);
	}
	char *outlook = obstacle ? xasprintf("it stays there, because %s; see dmesg on that node", obstacle)
				 : xasprintf("if that lasts %s more minutes, the node resets itself for a failover",
					     limit == STALL_RESET ? "three" : "six");
	tell(w, facts, told, outlook);
	free(outlook);
}

/* Once a restart has begun, it goes on whatever Pacemaker says. */
static void decide_restart(struct watch *w, const struct self *self, struct health_facts *facts, const char *told)
{
	struct restart_facts *f = &w->restart.facts;
	const char *obstacle = NULL;
	if (!f->requested && !f->banned) {
		ask(w, facts);
		obstacle = restart_obstacle(facts);
		ha_facts_free(&facts->ha);
		sample_volume(w);
	}
	w->blocked = obstacle ? clock_now() : w->blocked;
	f->unblocked = obstacle ? 0 : clock_now() - w->blocked;
	f->limit = stall_limit(longest_disk_timeout(w->root));
	const enum restart_step step = restart_decide(f);
	restart_take(&w->restart, self, step);
	if (step == RESTART_BEGIN || (step == RESTART_ABORT && f->aborted <= 0))
		w->asked = 0; /* the next step follows at once */
	char *outlook = obstacle ? xasprintf("it cannot be restarted, because %s", obstacle)
				 : xstrdup(step == RESTART_REST ? "if that lasts, it is restarted with its guests"
								: "it is being restarted, with its guests");
	if (f->drbd.role == ROLE_PRIMARY && (f->stall.frozen >= STALL_REPORT || restart_reason(f)))
		tell(w, facts, told, outlook);
	else if (access(told, F_OK) == 0 && (!f->requested || f->drbd.role == ROLE_PRIMARY))
		tell(w, facts, told, NULL);
	free(outlook);
}

static bool may_restart(const struct restart_facts *f)
{
	return f->requested || f->banned || f->stall.frozen >= STALL_REPORT || restart_reason(f);
}

/* The profile is read anew, because `ringlet apply` may have changed ring or fencing. */
static void act(struct watch *w, const char *told)
{
	const struct restart_facts *f = &w->restart.facts;
	const bool hangs = stall_seconds(&f->stall) >= STALL_REPORT;
	struct self self;
	if (self_load_or_say(&self, w->root) < 0)
		return;
	struct health_facts facts = self_facts(&self);
	if (may_restart(f) && (!hangs || restart_reason(f)))
		decide_restart(w, &self, &facts, told);
	else if (hangs)
		decide_reset(w, &facts, told);
	else if (access(told, F_OK) == 0)
		tell(w, &facts, told, NULL);
	else if (!w->probe)
		probe(w, self_volume(&self, w->minor)->name);
	self_free(&self);
}

static void follow(struct watch *w)
{
	const struct restart_facts *f = &w->restart.facts;
	const struct path told = path_format("%s" TOLD, w->root, w->minor);
	const bool was_due = may_restart(f), was_requested = f->requested;
	sample_volume(w);
	const bool due = may_restart(f) || stall_seconds(&f->stall) >= STALL_REPORT ||
			 (f->stall.idle >= STALL_PROBE && !w->probe) || access(told.s, F_OK) == 0;
	const bool news = was_due != may_restart(f) || was_requested != f->requested;
	if (due && (news || clock_now() - w->asked >= ASK)) {
		w->asked = clock_now();
		act(w, told.s);
	}
}

int monitor_stalls(const struct self *self, const char *root)
{
	struct watch watch[2];
	for (int minor = 0; minor < 2; minor++)
		watch[minor] = (struct watch){.root = root,
					      .minor = minor,
					      .restart = {.root = root, .minor = minor},
					      .blocked = clock_now()};
	(void)self;
	if (!*root)
		mlockall(MCL_CURRENT);
	for (;; clock_pause(INTERVAL))
		for (int minor = 0; minor < 2; minor++)
			follow(&watch[minor]);
	return EXIT_TROUBLE;
}
