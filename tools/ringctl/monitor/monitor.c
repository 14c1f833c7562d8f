/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "monitor.h"

#include <stdlib.h>
#include <string.h>

#include "base/read_file.h"
#include "base/text.h"
#include "plan/disk/node_ids.h"
#include "plan/node/files.h"
#include "ringctl/commands.h"
#include "ringctl/probe/gather.h"
#include "ringctl/probe/login_screen.h"
#include "ringctl/probe/record.h"
#include "ringctl/probe/scrub_files.h"
#include "sys/host/probe_drbd.h"
#include "sys/host/tpm.h"
#include "sys/log/event_log.h"
#include "sys/log/fault.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"
#include "sys/pacemaker/probe_ha.h"

int monitor_leave_number(const char *path, unsigned value)
{
	char text[16];
	text_fit(text, sizeof text, "%u\n", value);
	return read_number("%s", path) == value ? 0
						: publish_with_folders(path, text, strlen(text), 0644, &report_stderr);
}

/* A key that does not unlock the root array must not replace the one in the TPM. */
static int monitor_tpm(const struct self *self, const char *root)
{
	struct report report = REPORT_NULL;
	if (!self->profile.encrypt)
		return EXIT_FINE;
	const struct path device = path_format("%s" TPM_DEVICE, root), key = path_format("%s" FILES_DISK_KEY, root),
			  array = path_format("%s" ARRAY_DEVICE, root, "root");
	struct run test = {.argv = RUN_ARGV("cryptsetup", "open", "--test-passphrase", "--key-file", key.s, array.s)};
	const int result =
		run(&test) < 0
			? report_error(&report, NULL, FILES_DISK_KEY " does not unlock the disks: %s", test.reason)
			: tpm_store_key(device.s, tpm_index(&self->cluster, self->node), key.s, &report);
	char *clause = result < 0 ? xasprintf("the node cannot restart unattended: %s", report.messages[0].text) : NULL;
	if (clause)
		puts(clause);
	else if (result)
		event_log_action(root, "tpm", NULL, "the TPM has the disk key now; it was missing");
	fault_set_one(root, "tpm", CHECK_TPM_KEY, "", "", clause);
	run_free(&test);
	report_free(&report);
	free(clause);
	return result < 0 ? EXIT_UNWELL : EXIT_FINE;
}

/* With [alarm], `ringctl alarm look` keeps the record along the way. */
static int monitor_health(const struct self *self, const char *root)
{
	struct findings all;
	struct health_facts facts = self_facts(self);
	gather_local(&facts, root);
	if (!record_is_due(&facts, root))
		return EXIT_FINE;
	gather_remote(&facts, root);
	record_evaluate(&all, &facts, root);
	record_update(&all, &facts, root);
	findings_free(&all);
	ha_facts_free(&facts.ha);
	return EXIT_FINE;
}

/* Before a login prompt. It asks nobody, so that a sick cluster cannot delay the login. */
static int monitor_screen(const struct self *self, const char *root)
{
	if (login_screen_is_current(root))
		return EXIT_FINE;
	return login_screen_write(&self->cluster, self->node, NULL, root, &report_stderr) < 0 ? EXIT_UNWELL : EXIT_FINE;
}

/*
 * The scrub's vote must know of each resync (plan/scrub/vote.h), also while the profile has an error. So the volume's
 * minor is not known here, and the bytes of both count.
 */
static void note_resync(const char *root)
{
	const char *volume = getenv("DRBD_RESOURCE");
	struct drbd_state drbd[2];
	probe_drbd(root, drbd, 2);
	if (volume)
		scrub_history_add_resync(root, volume, drbd[0].differ + drbd[1].differ);
}

int cmd_monitor(struct call *call)
{
	setvbuf(stdout, NULL, _IOLBF, 0);
	if (call_is(call, "pacemaker")) /* a typing error in the profile must not keep it from that */
		return monitor_pacemaker(call->root);
	if (call_is(call, "rescue"))
		note_resync(call->root);
	return (call_is(call, "stalls")	    ? monitor_stalls
		: call_is(call, "health")   ? monitor_health
		: call_is(call, "screen")   ? monitor_screen
		: call_is(call, "blocks")   ? monitor_blocks
		: call_is(call, "rescue")   ? monitor_rescue
		: call_is(call, "proof")    ? monitor_proof
		: call_is(call, "lan")	    ? monitor_lan
		: call_is(call, "hosts")    ? monitor_hosts
		: call_is(call, "tpm")	    ? monitor_tpm
		: call_is(call, "hardware") ? monitor_hardware
					    : monitor_boot)(call_self(call), call->root);
}
