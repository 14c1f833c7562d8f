/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "start_alone.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/num.h"
#include "base/option.h"
#include "base/read_file.h"
#include "base/text.h"
#include "plan/failover/alone.h"
#include "ringctl/commands.h"
#include "ringctl/drbdadm.h"
#include "ringctl/probe/gather.h"
#include "sys/host/probe_drbd.h"
#include "sys/os/await.h"
#include "sys/os/clock.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"
#include "sys/pacemaker/probe_cluster.h"
#include "volume_do.h"

#define TIMEOUT 900	  /* seconds: DRBD reads and writes the bitmap of 16 TB page by page */
#define PING_TIMEOUT 2000 /* ms */
#define QUORUM_PERIOD 30  /* seconds between two questions to a Corosync that has quorum */
#define SMALLEST (512U << 20)

/* drbdadm reads the disk if the replica is down. */
static int is_fresh(const struct cluster_volume *volume)
{
	char *ids = run_output(RUN_ARGV("drbdadm", "get-gi", volume->name), TIMEOUT, NULL, NULL);
	const int fresh = ids ? drbd_parse_newborn(ids) : FACT_UNKNOWN;
	free(ids);
	return fresh;
}

/* --- at each boot, and until the nodes meet ------------------------------------------------ */

void alone_note_unmet(const struct self *self)
{
	if (alone_is_possible(&self->cluster, self->node) &&
	    is_fresh(&self->cluster.volume[ALONE_PEER - 1]) == FACT_YES)
		publish_with_folders(ALONE_UNMET, "", 0, 0644, NULL); /* only a hint depends on it */
}

static void remove_mark(const char *root, const char *name)
{
	const struct path path = path_format("%s%s", root, name);
	publish_remove(path.s, NULL);
}

static void keep_quorum(struct health_facts *facts, const char *root)
{
	static double next;
	if (clock_now() < next)
		return;
	probe_corosync(root, facts);
	if (facts->quorate == FACT_YES)
		next = clock_now() + QUORUM_PERIOD;
	else if (facts->corosync)
		run_checked(RUN_ARGV("corosync-cmapctl", "-s", "quorum.cancel_wait_for_all", "u8", "1"), TIMEOUT, NULL,
			    &report_stderr);
}

void alone_reconcile(const struct self *self, const char *root)
{
	if (!alone_is_possible(&self->cluster, self->node))
		return;
	struct health_facts facts = self_facts(self);
	gather_volumes(&facts, root);
	if (alone_is_over(&facts)) {
		remove_mark(root, ALONE_MARK);
		remove_mark(root, ALONE_UNMET);
	} else if (self_is_alone(root)) {
		keep_quorum(&facts, root);
	}
}

/* --- ringctl start-alone ------------------------------------------------------------------- */

/* Pacemaker has taken the replicas down, for lack of quorum. drbdadm's errors may have the shared secret. */
static void bring_up(const struct health_facts *facts, int minor)
{
	if (facts->volume[minor].connection == DRBD_UNCONFIGURED) /* the verdict refuses what stays down */
		run_checked(RUN_ARGV("drbdadm", "up", health_volume_plan(facts, minor)->name), TIMEOUT, NULL, NULL);
}

static enum alone_step decide(struct health_facts *facts, struct call *call)
{
	int fresh[2];
	*facts = self_facts(call_self(call));
	gather_echo(facts, call->root, PING_TIMEOUT);
	gather_ports(facts, call->root);
	probe_corosync(call->root, facts);
	if (alone_check_node(facts, &call->report) < 0)
		return ALONE_REFUSE;
	gather_volumes(facts, call->root);
	for (int minor = 0; minor < 2; minor++)
		fresh[minor] = is_fresh(health_volume_plan(facts, minor));
	for (int minor = 0; minor < 2 && fresh[MINOR_COPY] == FACT_YES; minor++)
		bring_up(facts, minor);
	gather_volumes(facts, call->root);
	return alone_decide(facts, fresh, &call->report);
}

static uint64_t volume_size(const char *root)
{
	return 512 * read_number("%s/sys/block/drbd%d/size", root, MINOR_OWN);
}

/* size: the one that was asked for, or 0. */
static int choose_size(uint64_t *size, enum alone_step step, struct call *call)
{
	const uint64_t most = step == ALONE_CREATE ? alone_size(volume_size(call->root)) : volume_size(call->root);
	if (step == ALONE_RESUME && *size && *size != most)
		return report_error(&call->report, "--size", "r1 exists already, with %s", size_text(most).s);
	if (*size > most || !most)
		return report_error(&call->report, "--size", "this server has room for %s", size_text(most).s);
	*size = *size ? *size : most;
	return 0;
}

static int confirm(enum alone_step step, uint64_t size, struct call *call)
{
	const struct self *self = call_self(call);
	const char *peer = self->cluster.node[ALONE_PEER - 1].name, *typed = call_option(call, "confirm");
	char line[128] = "";
	if (!typed) {
		printf("This node starts without %s, with %s volume r1 of %s.\n"
		       "Nothing is mirrored until %s is installed, which needs as much room.\n"
		       "If %s has ever run guests of this cluster, stop here and switch it on.\n"
		       "To confirm, type the cluster's name (%s): ",
		       peer, step == ALONE_CREATE ? "an empty" : "its", size_text(size).s, peer, peer,
		       self->profile.name);
		fflush(stdout);
		typed = fgets(line, sizeof line, stdin) ? line : "";
		line[strcspn(line, "\r\n")] = '\0';
	}
	if (strcmp(typed, self->profile.name) == 0)
		return 0;
	return report_error(&call->report, NULL, "not confirmed by the cluster's name, %s; nothing was written",
			    self->profile.name);
}

/* The second resize lifts the limit. DRBD keeps the size until a peer connects, and then takes what both have. */
static int create(uint64_t size, struct call *call)
{
	char limit[40];
	snprintf(limit, sizeof limit, "--size=%" PRIu64 "M", size >> 20);
	if (run_checked(RUN_ARGV("drbdsetup", "resize", "0", limit), TIMEOUT, NULL, &call->report) < 0 ||
	    run_checked(RUN_ARGV("drbdsetup", "resize", "0"), TIMEOUT, NULL, &call->report) < 0 ||
	    volume_mark_birth(call->root, "r1", &call->report) < 0 ||
	    run_checked(RUN_ARGV("drbdadm", "primary", "--force", "r1"), TIMEOUT, NULL, &call->report) < 0)
		return -1;
	return run_checked(RUN_ARGV("drbdadm", "secondary", "r1"), TIMEOUT, NULL, &call->report);
}

static int write_mark(struct call *call)
{
	char *text = xasprintf("%" PRIu64 "\n", volume_size(call->root));
	const int result = publish_with_folders(path_format("%s" ALONE_MARK, call->root).s, text, strlen(text), 0644,
						&call->report);
	free(text);
	return result;
}

static int await_mount(struct call *call)
{
	const struct self *self = call_self(call);
	const struct await wait = await_begin(TIMEOUT, 1);
	do {
		alone_reconcile(self, call->root);
		if (probe_mounted(call->root, "r1", MINOR_OWN)) {
			printf("r1 is ready for guests, with %s. Nothing is mirrored until %s is installed.\n",
			       size_text(volume_size(call->root)).s, self->cluster.node[ALONE_PEER - 1].name);
			return EXIT_FINE;
		}
	} while (await_more(&wait));
	report_error(&call->report, "r1", "is not in use yet");
	return report_remedy(&call->report, "to see why, run", "ringctl status");
}

int cmd_start_alone(struct call *call)
{
	struct health_facts facts;
	const char *asked = call_option(call, "size");
	uint64_t size = 0;
	if (asked && (!size_parse(asked, &size) || size < SMALLEST))
		return option_wrong("--size needs 512M or more, such as 800G or 1.5T");
	size = size >> 20 << 20;
	drbdadm_guard(call->root);
	enum alone_step step = decide(&facts, call);
	if (step == ALONE_REFUSE || choose_size(&size, step, call) < 0 || confirm(step, size, call) < 0)
		return EXIT_UNWELL;
	if (!call_option(call, "confirm")) /* the question may have stood for hours */
		step = decide(&facts, call);
	if (step == ALONE_REFUSE)
		return EXIT_UNWELL;
	if ((step == ALONE_CREATE && create(size, call) < 0) || write_mark(call) < 0)
		return EXIT_TROUBLE;
	return await_mount(call);
}
