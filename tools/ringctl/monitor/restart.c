/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "restart.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/read_file.h"
#include "base/text.h"
#include "plan/cib/ha_names.h"
#include "ringctl/commands.h"
#include "ringctl/drbdadm.h"
#include "ringctl/node_run.h"
#include "sys/log/event_log.h"
#include "sys/log/fault.h"
#include "sys/os/clock.h"
#include "sys/os/publish.h"
#include "sys/pacemaker/pacemaker.h"
#include "sys/pacemaker/probe_cluster.h"
#include "sys/pacemaker/probe_ha.h"
#include "sys/virt/guest_process.h"

#define COMMAND_SECONDS 15

static struct path path_of(const char *root, const char *format, int minor)
{
	return path_format("%s%s", root, path_format(format, minor).s);
}

static int note(const char *root, const char *format, int minor, const char *text)
{
	const struct path path = path_of(root, format, minor);
	const int result = publish(path.s, text, strlen(text), 0644, NULL);
	if (result < 0)
		perror(path.s);
	return result;
}

void restart_forget(const char *root, const char *format, int minor)
{
	unlink(path_of(root, format, minor).s);
}

void restart_sample(struct restart *r, const struct drbd_state *drbd)
{
	struct restart_facts *f = &r->facts;
	const bool detached = drbd->connection > DRBD_UNCONFIGURED && drbd->disk == DISK_DISKLESS;
	if (detached && !r->detached)
		r->detached = note(r->root, RESTART_UNMARKED, r->minor, "") == 0;
	else if (!detached && r->aborted <= 0) /* our own detach passes through other states */
		r->detached = false;
	f->drbd = *drbd;
	f->requested = path_exists("%s" RESTART_REQUESTED, r->root, r->minor);
	f->banned = path_exists("%s" RESTART_BANNED, r->root, r->minor);
	f->unmarked = path_exists("%s" RESTART_UNMARKED, r->root, r->minor);
	r->aborted = f->requested ? r->aborted : 0;
	f->aborted = r->aborted > 0 ? clock_now() - r->aborted : 0;
}

/* A node that is away keeps its replica as it is. */
static int request(const struct self *self, const char *root, int minor, const char *reason, bool both)
{
	const struct cluster_volume *volume = self_volume(self, minor);
	const int peer = cluster_peer(volume, self->node);
	struct run ask = {.argv = RUN_ARGV("ringctl", "volumes", "restart", volume->name, "--here", "--reason", reason),
			  .seconds = COMMAND_SECONDS};
	if (note(root, RESTART_REQUESTED, minor, reason) < 0)
		return -1;
	event_log_action(root, "volume-restart", volume->name, "%s is stopped and started again on %s, because %s",
			 volume->name, self_name(self), reason);
	if (both && node_run(self, peer, &ask) < 0)
		printf("%s is not restarted on %s: %s\n", volume->name, self->cluster.node[peer - 1].name, ask.reason);
	run_free(&ask);
	return 0;
}

/* The attribute goes with its node, so a node that dies leaves no ban behind. */
static void ban(const struct restart *r, const struct self *self, bool banned)
{
	if ((!banned || note(r->root, RESTART_BANNED, r->minor, "") == 0) &&
	    ha_attrd_set(self_name(self), ha_name(HA_ATTR_RESTART, self_volume(self, r->minor)->name).s,
			 banned ? "1" : NULL, COMMAND_SECONDS, &report_stderr) == 0 &&
	    !banned)
		restart_forget(r->root, RESTART_BANNED, r->minor);
}

static void command(const char *const *argv)
{
	struct run r = {.argv = argv, .seconds = COMMAND_SECONDS, .abandon = true};
	if (run(&r) < 0) {
		drbdadm_hide_secret(r.reason);
		fprintf(stderr, "%s\n", r.reason);
	}
	run_free(&r);
}

/* With them goes whatever serves their disks, so nobody is told of a write that only this replica has. */
static void kill_guests(const char *root, const char *volume)
{
	char *exporter = xasprintf("ringlet-lend@%s.service", volume),
	     *filler = xasprintf("ringlet-fill@%s.service", volume);
	glob_t all = {0};
	path_glob(&all, 0, "%s" GUEST_PID_FILE, root, "*");
	for (size_t i = 0; i < all.gl_pathc; i++) {
		char *guest = strrchr(all.gl_pathv[i], '/') + 1;
		*strrchr(guest, '.') = '\0';
		const pid_t qemu = guest_process(root, guest, volume);
		if (qemu)
			kill(qemu, SIGKILL);
	}
	run_checked(RUN_ARGV("systemctl", "kill", "--signal=KILL", exporter, filler), COMMAND_SECONDS, NULL, NULL);
	globfree(&all);
	free(filler);
	free(exporter);
}

/*
 * Requests that went to the peer end only without a connection. A replica that stayed attached would begin a new
 * generation, which may end in a split brain. But to detach it while its disks have requests may corrupt memory.
 */
static void abort_requests(struct restart *r, const char *volume)
{
	const struct drbd_state *d = &r->facts.drbd;
	if (r->aborted <= 0) {
		event_log_action(r->root, "volume-abort", volume,
				 "the guests of %s are powered off, because it completes no request", volume);
		r->aborted = clock_now();
	}
	kill_guests(r->root, volume);
	if (d->disk > DISK_FAILED) {
		if (!d->disk_busy)
			command(RUN_ARGV("drbdadm", "detach", "--force", volume));
		r->detached = true; /* it has missed nothing, so it is not to be outdated */
		return;
	}
	if (d->connection > DRBD_STANDALONE)
		command(RUN_ARGV("drbdadm", "disconnect", "--force", volume));
	command(RUN_ARGV("drbdadm", "resume-io", volume));
}

void restart_take(struct restart *r, const struct self *self, enum restart_step step)
{
	const char *volume = self_volume(self, r->minor)->name;
	if (step == RESTART_BEGIN)
		request(self, r->root, r->minor, restart_reason(&r->facts), r->facts.drbd.role == ROLE_PRIMARY);
	else if (step != RESTART_REST)
		ban(r, self, step != RESTART_END);
	if (step == RESTART_ABORT)
		abort_requests(r, volume);
	if (step == RESTART_RESET)
		fault_reset_node(r->root, "the requests of a stuck volume did not end, so it could not be stopped");
}

int cmd_volumes_restart(struct call *call)
{
	const struct self *self = call_self(call);
	const int minor = self_minor(self, call->word[0]);
	if (minor < 0)
		return EXIT_UNWELL;
	struct health_facts facts = self_facts(self);
	probe_corosync(call->root, &facts);
	probe_pacemaker(call->root, &facts);
	const char *obstacle = restart_obstacle(&facts);
	if (!call_option(call, "here") && *facts.ha.volume[self_volume(self, minor)->number - 1].stalled)
		obstacle = "it hangs, and ringctl status says what follows"; /* a failover needs the other replica */
	ha_facts_free(&facts.ha);
	if (obstacle)
		return report_error(&call->report, call->word[0], "cannot be restarted now, because %s", obstacle);
	return request(self, call->root, minor, call_option_or(call, "reason", "a person has asked for it"),
		       !call_option(call, "here"));
}
