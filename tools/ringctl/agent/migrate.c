/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "migrate.h"

#include <libvirt/virterror.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "converge.h"
#include "detach.h"
#include "exporter.h"
#include "handover.h"
#include "plan/cib/ha_names.h"
#include "plan/cluster/ring_ssh.h"
#include "plan/guest/guest_end.h"
#include "power.h"
#include "recover.h"
#include "sys/os/await.h"
#include "sys/os/clock.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"
#include "sys/virt/backup_job.h"
#include "sys/virt/guest_filling.h"
#include "sys/virt/hypervisor.h"
#include "tpm.h"

#define NEWS_SECONDS 60	     /* between two lines of progress */
#define MIGRATE_SECONDS 7200 /* without such a line */

/* --- one migration ---------------------------------------------------------------------------- */

struct migration {
	const struct agent *agent;
	const char *guest, *to;
	char *xml;
	struct converge converge;
	bool strict; /* the guest must not pause for long */
	bool ended;  /* it was stuck, and has been paused or given up */
	double told; /* by clock_now() */
};

/* The guest stays paused at the end, so that only one of its two copies can go on. */
static int send_memory(struct hypervisor *h)
{
	const struct migration *m = h->argument;
	virTypedParameter values[] = {
		{VIR_MIGRATE_PARAM_URI, VIR_TYPED_PARAM_STRING, {.s = xasprintf("tcp://%s-ring", m->to)}},
		{VIR_MIGRATE_PARAM_LISTEN_ADDRESS, VIR_TYPED_PARAM_STRING, {.s = xasprintf("%s-ring", m->to)}},
		{VIR_MIGRATE_PARAM_DEST_XML, VIR_TYPED_PARAM_STRING, {.s = m->xml}},
	};
	int result = VIR(virDomainMigrateToURI3)(
		h->domain, xasprintf("qemu+ssh://" RING_SSH_HOST "/system", m->to), values, 3,
		VIR_MIGRATE_LIVE | VIR_MIGRATE_PEER2PEER | VIR_MIGRATE_PAUSED | VIR_MIGRATE_UNSAFE | CONVERGE_FLAGS);
	/* In place of the reason, libvirt may tell of the connection that it has closed since. */
	if (result < 0 && starts_with(VIR(virGetLastErrorMessage)(), "End of file"))
		text_add(&h->answer, "libvirt gives no reason; see journalctl -u libvirtd on both nodes");
	return result;
}

/* Whoever waits for this, however long it takes, learns that it gets on. */
static void print_progress(struct migration *m)
{
	m->told = clock_now();
	printf(AWAIT_LINE "%s has sent %llu MiB, and has %llu MiB left\n", m->guest, m->converge.sent >> 20,
	       m->converge.left >> 20);
	fflush(stdout);
	publish(agent_path(m->agent, MIGRATION_PROGRESS, m->agent->volume).s, "", 0, 0644, NULL);
}

static bool follow(void *user)
{
	struct migration *m = user;
	const bool more = converge_poll(&m->converge, m->guest);
	if (more && clock_now() - m->told > NEWS_SECONDS)
		print_progress(m);
	if (m->ended || !converge_is_stuck(&m->converge))
		return more;
	m->ended = (m->strict ? hypervisor_abort_job : hypervisor_suspend)(m->guest, NULL) == 0;
	if (m->ended && m->strict)
		report_error(m->agent->report, m->guest,
			     "it changes its memory faster than that can be sent; without --live it would pause");
	else if (m->ended && agent_has(m->agent, m->guest, GUEST_DOMAIN))
		power_record(m->agent, m->guest, GUEST_PAUSED);
	return more;
}

static int migrate(const struct agent *agent, const char *guest, const char *to, const char *xml, enum domain_form form,
		   bool strict)
{
	char *socket = xasprintf(EXPORT_SOCKET, agent->volume);
	struct migration m = {
		agent, guest, to, domain_convert(xml, form, socket), .strict = strict, .told = clock_now()};
	const struct hypervisor_call call = {guest, CONVERGE_TIMEOUT, send_memory, &m, follow, &m};
	int result = m.xml ? hypervisor_call(&call, NULL, agent->report)
			   : report_error(agent->report, guest, "its definition is not understood");
	free(m.xml);
	free(socket);
	return result == 0 ? 0 : -1;
}

/* If whoever moved the guest was killed, libvirt goes on by itself. */
static void abort_migration(const struct agent *agent, const char *guest)
{
	const struct await wait = await_begin(20, 0.2);
	while (recover_qemu_state(agent, guest) == QEMU_MIGRATING) {
		hypervisor_abort_job(guest, NULL);
		if (!await_more(&wait))
			return;
	}
}

/* Right after a migration libvirt may still be ending one of the two copies. */
static void recover_after(const struct agent *agent, const char *guest, enum migration_mark moving)
{
	struct away away;
	const size_t errors = agent->report->errors;
	for (int tries = 0; tries < 3 && agent->report->errors == errors; tries++) {
		clock_pause(tries);
		recover_locked(agent, guest);
		if (!agent_away(agent, guest, &away) || away.mark != moving)
			return;
	}
}

/* --- going -------------------------------------------------------------------------------------- */

static int stage_files(const struct agent *agent, const char *guest, const char *to,
		       const struct domain_storage *storage)
{
	int result = storage->tpm ? tpm_send(agent, guest, to) : 0;
	for (int i = 0; i < 2 && result == 0; i++) {
		if (!storage->boot[i])
			continue;
		char *as = xasprintf(MIGRATION_STAGING_DIR "%s", storage->boot[i]);
		result = agent_upload(agent, to, agent_path(agent, "%s", storage->boot[i]).s, as);
		free(as);
	}
	return result;
}

static void set_out(const struct agent *agent, const char *guest, const char *to, const char *xml, bool strict)
{
	struct domain_storage storage;
	struct handover_out out;
	int result = 0;
	domain_storage_read(&storage, xml);
	if (!exporter_has(agent, guest, &storage))
		result = report_error(agent->report, guest, "it was started or changed after others had gone");
	else if (stage_files(agent, guest, to, &storage) < 0 || agent_set_away(agent, guest, to, MIGRATION_GOING) < 0)
		result = -1;
	domain_storage_free(&storage);
	if (result < 0) {
		tpm_release(agent, guest);
		return;
	}
	unlink(agent_file(agent, guest, GUEST_LAST_STOP).s);
	handover_out_begin(&out, agent, guest);
	if (migrate(agent, guest, to, xml, DOMAIN_REMOTE, strict) < 0)
		abort_migration(agent, guest);
	handover_out_end(&out);
	recover_after(agent, guest, MIGRATION_GOING);
}

static bool has_arrived(const struct agent *agent, const char *guest, const char *to)
{
	struct away away;
	return agent_away(agent, guest, &away) && away.mark == MIGRATION_ARRIVED && strcmp(away.node, to) == 0 &&
	       !agent_qemu(agent, guest);
}

/* NULL: it runs there, or had been stopped before. Else the reason, which is valid until the report grows. */
static const char *send_guest(const struct agent *agent, const char *guest, const char *to, bool strict)
{
	const struct report *report = agent->report;
	char *xml = NULL;
	backup_job_end(agent->root, agent->volume, guest, agent->report);
	const size_t first = report->count;
	if (agent_has(agent, guest, GUEST_AWAY)) {
		abort_migration(agent, guest);
		recover_locked(agent, guest);
	}
	if (!agent_qemu(agent, guest))
		return NULL;
	if (guest_is_filling(agent->root, agent->volume, guest))
		return "its disks are still being restored";
	if (detach_is_busy(agent, guest))
		return "it is still starting or shutting down";
	if (!agent_has(agent, guest, GUEST_AWAY) &&
	    hypervisor_xml(guest, VIR_DOMAIN_XML_MIGRATABLE, &xml, agent->report) == 0)
		set_out(agent, guest, to, xml, strict);
	free(xml);
	for (size_t i = first; i < report->count; i++)
		if (report->messages[i].severity == SEVERITY_ERROR)
			return report->messages[i].text;
	return has_arrived(agent, guest, to) ? NULL : "its migration is not settled yet";
}

static int send_all(const struct agent *agent, const char *to, char *const *guests, bool strict)
{
	for (; *guests; guests++) {
		const char *why = send_guest(agent, *guests, to, strict);
		/* If it has left, it goes on there when Pacemaker asks for it, or when the volume has arrived. */
		if (why && (strict || agent_qemu(agent, *guests)))
			return report_error(agent->report, NULL, "%s could not go to %s: %s", *guests, to, why);
	}
	return 0;
}

int migrate_out(const struct agent *agent, const char *to, char *const *guests, bool strict)
{
	int lock = lock_take(agent_path(agent, MIGRATION_LOCK, agent->volume).s, LOCK_EXCLUSIVE, 30, agent->report),
	    result = -1;
	if (lock == LOCK_BUSY)
		return report_error(agent->report, NULL, "guests of %s are on their way already", agent->volume);
	if (lock < 0)
		return -1;
	exporter_stop(agent, NULL); /* one that is left over has other files */
	if (exporter_start(agent, to, guests) == 0 && exporter_announce(agent, to) == 0)
		result = send_all(agent, to, guests, strict);
	exporter_stop(agent, to);
	lock_release(lock);
	return result;
}

/* --- coming back -------------------------------------------------------------------------------- */

int migrate_send_back(const struct agent *agent, const char *to, const char *guest)
{
	char *xml;
	if (hypervisor_xml(guest, VIR_DOMAIN_XML_MIGRATABLE, &xml, agent->report) != 0)
		return -1;
	int result = migrate(agent, guest, to, xml, DOMAIN_RETURNING, false);
	free(xml);
	return result;
}

static int fetch_guest(const struct agent *agent, const char *guest, const char *from)
{
	struct text line = TEXT_NULL;
	struct run leave = {.argv = RUN_ARGV(MIGRATION_TOOL, "leave", agent->volume, agent->node, guest),
			    .seconds = MIGRATE_SECONDS,
			    .from_output = true,
			    .heard = await_relay,
			    .user = &line};
	abort_migration(agent, guest);
	recover_locked(agent, guest);
	if (has_arrived(agent, guest, from) && tpm_expect_back(agent, guest) == 0) {
		agent_run_checked(agent, from, &leave);
		recover_after(agent, guest, MIGRATION_ARRIVED);
	}
	text_free(&line);
	if (agent_has(agent, guest, GUEST_AWAY))
		return report_error(agent->report, NULL, "%s could not come back from %s", guest, from);
	return 0;
}

int migrate_back(const struct agent *agent, const char *from, char *const *guests)
{
	const struct await wait = await_begin(MIGRATE_SECONDS, 0);
	const struct path path = agent_path(agent, MIGRATION_LOCK, agent->volume);
	int lock, result = 0;
	while ((lock = lock_take(path.s, LOCK_EXCLUSIVE, 5, agent->report)) == LOCK_BUSY) {
		if (!await_more(&wait))
			return report_error(agent->report, NULL, "guests of %s are still on their way", agent->volume);
		for (char *const *guest = guests; *guest; guest++) /* some are still going there */
			hypervisor_abort_job(*guest, NULL);
	}
	if (lock < 0)
		return -1;
	for (; *guests && result == 0; guests++)
		if (agent_has(agent, *guests, GUEST_AWAY))
			result = fetch_guest(agent, *guests, from);
	exporter_stop(agent, from);
	lock_release(lock);
	return result;
}
