/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `ringctl visit`: the parts of a live migration, which `ringctl drain`, the services and the other node call. */
#include <signal.h>
#include <stdio.h>
#include <string.h>

#include "base/num.h"
#include "base/option.h"
#include "base/program.h"
#include "drives.h"
#include "exporter.h"
#include "handover.h"
#include "migrate.h"
#include "plan/cluster/oldest_release.h"
#include "plan/guest/guest_end.h"
#include "power.h"
#include "recover.h"
#include "ringctl/commands.h"
#include "sys/log/proof_file.h"
#include "sys/os/child.h"
#include "tpm.h"

/* The state of migrated guests' TPMs comes to the volume for as long as their disks are exported. */
static int lend(const struct agent *agent)
{
	if (child_start(SIGTERM) == 0)
		tpm_mirror(agent);
	return exporter_run_source(agent);
}

static int halt(const struct agent *agent, char **words)
{
	uint64_t seconds = GUEST_SHUTDOWN_SECONDS;
	if (words[1] && !num_parse(words[1], 1, GUEST_SHUTDOWN_SECONDS_MAX, &seconds))
		return option_wrong("'%s' is not a number of seconds up to %d", words[1], GUEST_SHUTDOWN_SECONDS_MAX);
	if (power_shut_down(agent, words[0], (double)seconds))
		return 0;
	puts(guest_mishap_word(GUEST_UNPLUGGED));
	return power_off(agent, words[0]);
}

static int resume(const struct agent *agent, char **words)
{
	handover_add_bitmap(words[0], words[1]);
	return power_resume(agent, words[0]);
}

/* A node that is too old would take a guest, but not give it its disks when the volume arrives. */
static int send_guests(const struct call *call, const struct agent *agent, const char *to, char **guests)
{
	struct node_proof proof[NODES_MAX];
	proofs_read(proof, agent->root);
	for (int i = 0; i < NODES_MAX; i++)
		if (proof_names_old_release(&proof[i]) && cluster_number(&call_self(call)->cluster, to) == i + 1)
			return -release_refuse_old(proof[i].release, to, agent->report);
	return migrate_out(agent, to, guests, call_is(call, "go"));
}

static int for_guests(const struct call *call, const struct agent *agent, char **words)
{
	if (call_is(call, "go") || call_is(call, "try"))
		return send_guests(call, agent, words[0], words + 1);
	if (call_is(call, "back"))
		return migrate_back(agent, words[0], words + 1);
	if (call_is(call, "leave"))
		return migrate_send_back(agent, words[0], words[1]);
	if (call_is(call, "halt"))
		return halt(agent, words);
	if (call_is(call, "resume"))
		return resume(agent, words);
	if (call_is(call, "there"))
		return (int)recover_qemu_state(agent, words[0]);
	if (call_is(call, "permit"))
		return drives_permit(words[0], agent->report);
	return (call_is(call, "tpm-in") ? tpm_receive : tpm_print)(agent, words[0]);
}

int cmd_visit(struct call *call)
{
	struct agent agent;
	for (char **word = call->word + 1; *word; word++)
		if (strchr(*word, '/') || strchr(".-", **word))
			return option_wrong("'%s' is not a name", *word);
	if (agent_init(&agent, call->root, call->word[0], &call->report) < 0)
		return EXIT_USAGE;	/* EXIT_UNWELL would say that a guest is not here */
	if (call_is(call, "iothreads")) /* nodes of 0.6.0 ask for it */
		return puts("yes") < 0 ? -1 : EXIT_FINE;
	if (call_is(call, "lend"))
		return lend(&agent);
	if (call_is(call, "serve"))
		return exporter_run_target(&agent);
	program_outlive_reader();
	if (!call_is(call, "turn"))
		return for_guests(call, &agent, call->word + 1);
	exporter_end_proxy(&agent);
	return EXIT_FINE;
}
