/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * ringctl care, run by ringlet-care.timer. The cluster fails over without it; it makes the cluster whole again
 * afterwards.
 *
 * Some parts repair faults of other software. Each is a file of its own, which says when it can be deleted.
 */
#include "reconcile.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/read_file.h"
#include "base/text.h"
#include "plan/cib/cib.h"
#include "plan/cib/ha_names.h"
#include "ringctl/capacity_probe.h"
#include "ringctl/commands.h"
#include "ringctl/guest/guest.h"
#include "ringctl/monitor/monitor.h"
#include "ringctl/move/move.h"
#include "ringctl/rehearsal/lease.h"
#include "ringctl/sandbox/sandbox.h"
#include "ringctl/switchover/switchover_cmd.h"
#include "ringctl/volume/fence_peer_handler.h"
#include "ringctl/volume/start_alone.h"
#include "sys/host/probe_md.h"
#include "sys/host/probe_ups.h"
#include "sys/log/event_log.h"
#include "sys/net/probe_net.h"
#include "sys/os/clock.h"
#include "sys/os/publish.h"
#include "sys/pacemaker/pacemaker.h"
#include "sys/pacemaker/probe_ha.h"
#include "sys/virt/backup_job.h"

/* Asks the UPS only when it matters. */
static bool may_start(const struct self *self, const char *root)
{
	struct ups_facts ups;
	if (!profile_has_ups(&self->profile))
		return true;
	probe_ups_all(&ups, root, &self->cluster, self->node);
	return ups_may_resume(&ups, &self->profile, clock_since_start());
}

#define HALT_SECONDS 3600

/* The mark is empty at first, and gets the uptime at which it was first seen, since the date may jump. */
static bool halt_is_over(const char *root)
{
	const struct path mark = path_format("%s" HA_HALT_MARK, root);
	char *since = read_file_at(64, "%s", mark.s), *now = xasprintf("%.0f\n", clock_since_start());
	const bool over = !since || (*since && clock_since_start() - strtod(since, NULL) > HALT_SECONDS);
	if (since && !*since)
		publish(mark.s, now, strlen(now), 0644, &report_stderr);
	free(now);
	free(since);
	return over;
}

/*
 * Lets everything run again after the whole cluster was switched off; also an hour after that was begun and not
 * finished. With a UPS, not before that could bear another failure. cib: Pacemaker's configuration; NULL: unknown.
 */
static void reconcile_halt(const struct self *self, const char *root, const char *cib)
{
	const bool over = ha_config_halted(cib) && halt_is_over(root);
	if (over && may_start(self, root) && ha_quorate() && ha_halt(false, &report_stderr) == 0)
		event_log_action(root, "resume", NULL,
				 "the whole cluster was switched off; now everything may run again");
}

/* Once all nodes have joined, the cluster is born, and what only its birth needs is removed from the configuration. */
static void end_birth(const struct self *self, const char *cib, struct report *report)
{
	struct ha_state state;
	bool all = true;
	if (!cib || !strstr(cib, "\"" HA_OPTIONS "-" HA_DEADTIME "\""))
		return;
	ha_state_read(&state);
	for (int i = 0; i < self->cluster.n; i++)
		all = all && ha_node_joined(ha_node(&state, self->cluster.node[i].name));
	if (all)
		ha_cib_remove("crm_config", "nvpair", HA_OPTIONS "-" HA_DEADTIME, report);
	ha_state_free(&state);
}

/* Writes a permanent attribute of this node, if it is not there or no longer true. */
static void tell(const struct self *self, const char *cib, const char *name, const char *value, struct report *report)
{
	char *told = xasprintf("\"nodes-%d-%s\" name=\"%s\" value=\"%s\"", self->node, name, name, value);
	if (cib && !strstr(cib, told) && ha_quorate())
		ha_node_attribute(self_name(self), name, value, report);
	free(told);
}

static void tell_sectors(const struct self *self, const char *cib, struct report *report)
{
	struct array_facts own, copy;
	char value[16];
	probe_array("", "own", &own);
	probe_array("", "copy", &copy);
	text_fit(value, sizeof value, "%u", own.sector > copy.sector ? own.sector : copy.sector);
	if (own.sector || copy.sector)
		tell(self, cib, HA_ATTR_SECTOR, value, report);
}

static void tell_memory(const struct self *self, const char *cib, struct report *report)
{
	const struct cluster_cable *cable = &self->cluster.cable[self_volume(self, MINOR_OWN)->cable - 1];
	const unsigned long long mib = capacity_of_this_node("") >> 20;
	struct link_facts link;
	char value[48];
	probe_link("", cable->ifname[cable_end(cable, self->node)], &link);
	text_fit(value, sizeof value, "%llu %d", mib, link.speed > 0 ? link.speed : 0);
	if (mib)
		tell(self, cib, HA_ATTR_MEMORY, value, report);
}

/* Also on nodes where no volume is in use: guests may come, and a node may have to be fenced. */
static void look_after_pacemaker(const struct self *self, const char *cib)
{
	struct report report = REPORT_NULL;
	reconcile_fencer(self, &report);
	reconcile_store(self, &report);
	reconcile_attributes(self);
	reconcile_lan(self, &report);
	end_birth(self, cib, &report);
	tell_sectors(self, cib, &report);
	tell_memory(self, cib, &report);
	move_recover_all(self, &report);
	guests_reconcile(self, &report);
	report_flush(&report);
}

int cmd_care(struct call *call)
{
	const struct self *self = call_self(call);
	const char *root = call->root;
	const char *names[2];
	struct node_state state;
	char *cib = ha_config_read(root);
	switchover_names(names, &self->cluster, self->node);
	node_state_look(&state, root, names);
	alone_reconcile(self, root);
	reconcile_older(self, root, &state);
	monitor_resets_expire(root);
	fence_peer_tidy(self, root);
	reconcile_resync(self, root);
	reconcile_profile(self, root);
	if (!*root) { /* these can look only at this machine */
		for (int minor = 0; minor < 2; minor++)
			if (state.mounted[minor])
				backup_job_sweep("", names[minor], &report_stderr);
		sandbox_sweep();
		look_after_pacemaker(self, cib);
		reconcile_backup(self, cib, &state);
	}
	reconcile_former(root);
	reconcile_agents(root);
	reconcile_halt(self, root, cib);
	reconcile_leftovers(self, root, cib, &state);
	reconcile_resume(self, root, cib);
	reconcile_shift(self, root, &state);
	guests_watch(self, root, &report_stderr);
	reconcile_seeds(self, root);
	for (int minor = 0; minor < 2; minor++)
		reconcile_size(root, names[minor], minor, &state);
	lease_reconcile(root);
	if (!*root) /* systemd drops a call for care that comes during a run, as at the end of a resync */
		fence_peer_tidy(self, root);
	reconcile_handover(self, root, &state);
	reconcile_return(self, root, cib, &state);
	node_state_free(&state);
	free(cib);
	return fflush(stdout) == 0 ? EXIT_FINE : EXIT_TROUBLE;
}
