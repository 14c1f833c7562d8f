/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "recover.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "drives.h"
#include "exporter.h"
#include "handover.h"
#include "plan/cib/ha_names.h"
#include "power.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"
#include "sys/pacemaker/pacemaker.h"
#include "sys/virt/hypervisor.h"
#include "tpm.h"

/* --- facts ------------------------------------------------------------------------------------ */

/* libvirt refuses to tell of its job while it receives a guest. */
static int find_copy(struct hypervisor *h)
{
	virTypedParameterPtr values;
	int type, count, operation = 0, state, reason;
	if (VIR(virDomainGetJobStats)(h->domain, &type, &values, &count, 0) < 0)
		return -1;
	if (type != VIR_DOMAIN_JOB_NONE)
		VIR(virTypedParamsGetInt)(values, count, VIR_DOMAIN_JOB_OPERATION, &operation);
	if (operation == VIR_DOMAIN_JOB_OPERATION_MIGRATION_OUT || operation == VIR_DOMAIN_JOB_OPERATION_MIGRATION_IN ||
	    VIR(virDomainGetState)(h->domain, &state, &reason, 0) < 0)
		return -1;
	text_add(&h->answer, "%d", state == VIR_DOMAIN_PAUSED ? QEMU_PAUSED : QEMU_RUNS);
	return 0;
}

enum qemu_state recover_qemu_state(const struct agent *agent, const char *guest)
{
	char *answer;
	if (!agent_qemu(agent, guest))
		return QEMU_ABSENT;
	hypervisor_do(guest, HYPERVISOR_SECONDS, find_copy, NULL, &answer, NULL);
	enum qemu_state copy = answer ? (enum qemu_state)strtol(answer, NULL, 10) : QEMU_MIGRATING;
	free(answer);
	return agent_qemu(agent, guest) ? copy : QEMU_ABSENT;
}

static bool is_off(const char *name)
{
	struct ha_state state;
	ha_state_read(&state);
	const struct ha_node *node = ha_node(&state, name);
	bool off = node && !node->online && !node->unclean;
	ha_state_free(&state);
	return off;
}

static enum qemu_state copy_there(const struct agent *agent, const char *guest, const char *node)
{
	struct run r = {.argv = RUN_ARGV(MIGRATION_TOOL, "there", agent->volume, guest)};
	agent_run(node, &r);
	int status = r.status;
	run_free(&r);
	if (status >= QEMU_RUNS && status <= QEMU_PAUSED)
		return (enum qemu_state)status;
	return is_off(node) ? QEMU_NODE_OFF : QEMU_UNKNOWN;
}

/*
 * libvirt goes on with a migration whose command was killed. So the node that the guest may be leaving is asked first:
 * otherwise the guest could be missed on both.
 */
static struct migration_plan decide(const struct agent *agent, const char *guest, const struct away *away)
{
	if (strcmp(away->node, agent->node) == 0)
		return migration_on_target(away->mark, recover_qemu_state(agent, guest));
	if (away->mark == MIGRATION_ARRIVED) {
		enum qemu_state remote = copy_there(agent, guest, away->node);
		return migration_on_source(away->mark, recover_qemu_state(agent, guest), remote);
	}
	enum qemu_state local = recover_qemu_state(agent, guest);
	return migration_on_source(away->mark, local, copy_there(agent, guest, away->node));
}

/* --- steps ------------------------------------------------------------------------------------ */

static int unmark(const struct agent *agent, const char *guest)
{
	const struct path path = agent_file(agent, guest, GUEST_AWAY);
	if (tpm_release(agent, guest) < 0)
		return -1;
	if (unlink(path.s) < 0 || sync_folder_of(path.s) < 0)
		return report_error(agent->report, path.s, "%s", strerror(errno));
	return 0;
}

/* libvirt may be ending the copy by itself. */
static int end_there(const struct agent *agent, const char *guest, const char *node)
{
	struct run r = {.argv = RUN_ARGV("virsh", "destroy", guest)};
	int result = agent_run(node, &r) == 0 || copy_there(agent, guest, node) == QEMU_ABSENT
			     ? 0
			     : report_error(agent->report, node, "%s", r.reason);
	run_free(&r);
	return result;
}

static int do_step(const struct agent *agent, const char *guest, const char *node, enum migration_step step)
{
	switch (step) {
	case MIGRATION_MARK_ARRIVED:
		return agent_set_away(agent, guest, node, MIGRATION_ARRIVED);
	case MIGRATION_MARK_STAYED:
		return agent_set_away(agent, guest, node, MIGRATION_STAYED);
	case MIGRATION_UNMARK:
		return unmark(agent, guest);
	case MIGRATION_EXPORT_ON:
		return exporter_start(agent, node, NULL) < 0 ? -1 : exporter_set_writable(agent, guest, true);
	case MIGRATION_EXPORT_OFF:
		return exporter_set_writable(agent, guest, false);
	case MIGRATION_RESUME_LOCAL:
		return power_resume(agent, guest);
	case MIGRATION_RESUME_REMOTE:
		return handover_resume(agent, guest, node);
	case MIGRATION_END_LOCAL:
		return power_off(agent, guest);
	case MIGRATION_END_REMOTE:
		return end_there(agent, guest, node);
	case MIGRATION_FETCH_TPM:
		return tpm_fetch(agent, guest, node);
	case MIGRATION_ADOPT_TPM:
		return tpm_adopt(agent, guest);
	case MIGRATION_USE_FILES:
		return drives_use_files(agent, guest);
	}
	return -1;
}

/* False: a step has failed. */
static bool execute(const struct agent *agent, const char *guest, const char *node, const struct migration_plan *plan)
{
	bool done = true;
	for (size_t i = 0; i < plan->count; i++) {
		if ((plan->step[i] == MIGRATION_UNMARK && !done) || do_step(agent, guest, node, plan->step[i]) == 0)
			continue;
		if (!migration_step_can_wait(plan->step[i]))
			return false;
		done = false;
	}
	return done;
}

enum recover_result recover_locked(const struct agent *agent, const char *guest)
{
	struct away away;
	if (!agent_away(agent, guest, &away))
		return agent_qemu(agent, guest) ? RECOVER_RUNS : RECOVER_LOST;
	const struct migration_plan plan = decide(agent, guest, &away);
	const bool done = execute(agent, guest, away.node, &plan),
		   has_volume_come = strcmp(away.node, agent->node) == 0;
	if (has_volume_come)
		exporter_stop(agent, away.node);
	if (!plan.lost)
		return RECOVER_RUNS;
	return done ? RECOVER_LOST : RECOVER_STUCK;
}

enum recover_result recover_migration(const struct agent *agent, const char *guest, double seconds)
{
	struct away away;
	if (agent_away(agent, guest, &away) && strcmp(away.node, agent->node) == 0)
		return recover_locked(agent,
				      guest); /* nobody else has a say, and guests need not wait for each other */
	int lock =
		lock_take(agent_path(agent, MIGRATION_LOCK, agent->volume).s, LOCK_EXCLUSIVE, seconds, agent->report);
	if (lock < 0)
		return RECOVER_RUNS;
	enum recover_result result = recover_locked(agent, guest);
	lock_release(lock);
	return result;
}
