/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "gate.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/num.h"
#include "base/text.h"
#include "installer/runtime/cmdline.h"
#include "installer/runtime/modules.h"
#include "installer/runtime/stage.h"
#include "plan/machine/match.h"
#include "sys/host/probe_machine.h"
#include "sys/host/tpm.h"
#include "sys/os/clock.h"

/* ---- which node this machine is ---- */

/* ms */
#define PORTS_LIMIT 10000 /* how long a network card may take to appear */
#define PORTS_QUIET 1000  /* without a new device: a USB card appears late */

/* The number of the medium's node, or of the chosen one; 0: none; -1: the choice is wrong, and the report says why.
 */
static int asked_node(const struct installation *it, struct report *report)
{
	char *name = cmdline_value("ringlet.node=");
	const struct cluster_node *node = name ? cluster_find(&it->area.cluster, name) : NULL;
	int asked = node ? node->number : it->area.node;
	if (name && !node)
		asked = report_error(report, NULL, "the boot menu asks for node '%s', but cluster %s has no such node",
				     name, it->area.profile.name);
	else if (it->area.node && asked != it->area.node)
		asked = report_error(report, NULL, "the boot menu asks for node %s, but this medium is for %s", name,
				     installation_node(it)->name);
	free(name);
	return asked;
}

/* Loads the drivers of network cards only if a match needs them, because nothing else does yet. */
static int match(struct installation *it, int asked, struct report *report)
{
	const struct cluster *cluster = &it->area.cluster;
	bool macs = match_wants_macs(cluster, asked), more;
	long end = clock_milliseconds() + PORTS_LIMIT;
	int number;
	do {
		report_free(report);
		if (macs)
			modules_for_hardware(MEDIUM_MODULES, DRIVERS_NETWORK);
		probe_machine("", &it->machine);
		number = match_decide(cluster, asked, &it->machine, report);
		more = !number && macs && clock_milliseconds() < end && devices_wait(PORTS_QUIET);
	} while (more);
	return number;
}

int recognise(struct installation *it)
{
	struct report report = REPORT_NULL;
	int asked = asked_node(it, &it->report);
	int number = asked < 0 ? 0 : match(it, asked, &report);
	int result = number ? plan_area_take(&it->area, PLAN_FOLDER, number, &it->report) : 1;
	if (asked < 0)
		probe_machine("", &it->machine);
	else if (!number)
		report_append(&it->report, &report);
	else if (report.count)
		stage_note("%s: %s", report.messages[0].where, report.messages[0].text);
	it->recognised = result == 0;
	report_free(&report);
	return result;
}

/* ---- whether its disks may be written ---- */

/* The plan does not know the node image. So this checks, before the first write, that it fits on the root array. */
static int image_fits(const struct installation *it, struct report *report)
{
	const struct array_plan *root = &it->plan.array[PART_ROOT - PART_BOOT];
	uint64_t needed = it->image.minimum > it->image.size ? it->image.minimum : it->image.size;
	if (it->plan.arrays == 0 || it->plan.finish || root->usable >= needed)
		return 0;
	report_error(report, NULL, "the root array would have %s, but the node image needs %s%s",
		     size_text(root->usable).s, size_text(needed).s,
		     it->plan.renew ? "; a reinstallation cannot divide the disks differently"
				    : "; use larger disks, or a larger root-size in [disks]");
	return 1;
}

/* Whether it also takes the key shows at STEP_TPM, because "look" must change nothing. */
static int tpm_is_there(const struct installation *it, struct report *report)
{
	const struct profile *profile = &it->area.profile;
	if (!profile->encrypt || it->plan.sealed || it->plan.finish || access(TPM_DEVICE, F_OK) == 0)
		return 0;
	profile_say(profile, report, SEVERITY_ERROR, profile->encrypt_line,
		    "the disks are to be encrypted, but " TPM_MISSING);
	return 1;
}

int medium_whole(const struct installation *it, struct report *report)
{
	int damaged = medium_verify_end(it->verify, report);
	if (damaged == 0) {
		char *text = medium_verify_text(it->verify);
		say("  %s", text);
		free(text);
	}
	return damaged;
}

int gate(struct installation *it)
{
	bool again = cmdline_has("ringlet.again=1");
	int refused =
		disk_plan(&it->plan, &it->area.cluster, it->area.node, again, it->facts, it->fact_count, &it->report);
	if (refused == 0)
		refused = image_fits(it, &it->report) | tpm_is_there(it, &it->report);
	if (refused == 0 && !it->plan.sealed) /* a finished machine needs nothing from the medium */
		refused = medium_whole(it, &it->report);
	return refused;
}
