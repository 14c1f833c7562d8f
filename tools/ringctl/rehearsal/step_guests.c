/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The steps that are about guests. They use the commands that a person would. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/read_file.h"
#include "base/text.h"
#include "plan/backup/sandbox.h"
#include "plan/cib/ha_names.h"
#include "plan/rehearsal/rehearsal.h"
#include "plan/capacity/capacity_report.h"
#include "ringctl/capacity_probe.h"
#include "ringctl/guest/guest_ask.h"
#include "step.h"
#include "sys/os/await.h"
#include "sys/os/clock.h"
#include "sys/os/publish.h"

#define SECTOR 512

#define GUEST(step, ...)                                                                                               \
	rehearsal_run(&(step)->site.self, (step)->site.self.node, RUN_ARGV("ringctl", "guest", __VA_ARGS__),           \
		      &(step)->report)

static int create_guest(struct step_context *step, int number, char image[REHEARSAL_IMAGE_BYTES])
{
	const struct guest_site *site = &step->site;
	const char *volume = guest_site_volume_name(site, number);
	char name[32], mac[18];
	uint8_t m[6];
	observer_mac(m, &site->self.cluster, number);
	snprintf(mac, sizeof mac, "%02x:%02x:%02x:%02x:%02x:%02x", m[0], m[1], m[2], m[3], m[4], m[5]);
	text_fit(name, sizeof name, GUEST_REHEARSAL "%s", volume);
	text_fit(image + SECTOR, SECTOR, "ringlet guest\nname=%s\naddress=%s\n", name,
		 ipv4_text(REHEARSAL_NETWORK + (uint32_t)number).s);
	const struct path path = path_format("%s" REHEARSAL_IMAGE, site->root);
	int result = publish_with_folders(path.s, image, REHEARSAL_IMAGE_BYTES, 0600, &step->report);
	if (result == 0)
		result = GUEST(step, "import", name, path.s, "--volume", volume, "--memory", "32M", "--headless",
			       "--priority", "high", "--mac", mac, "--no-wait"); /* it is not to wait for a shift */
	unlink(path.s);
	return result;
}

int step_create_guest(struct step_context *step)
{
	static char image[REHEARSAL_IMAGE_BYTES];
	const struct cluster_volume *volume[2];
	const int volumes = cluster_preferring(&step->site.self.cluster, step->site.self.node, volume);
	if (fd_read_all(STDIN_FILENO, image, sizeof image, -1) != sizeof image)
		return report_error(&step->report, NULL, "the image of the test guest has not arrived whole");
	for (int i = 0; i < volumes; i++)
		if (create_guest(step, volume[i]->number, image) < 0)
			return -1;
	return 0;
}

/* --- a backup ------------------------------------------------------------------------------ */

/* "restored" is the time beside the boot's own. */
int step_restore(struct step_context *step)
{
	struct run r = {.argv = RUN_ARGV("ringctl", "backup", "try", step->words[0], "--json"),
			.seconds = RUN_ENDLESS,
			.stop = &await_cancelled,
			.grace = 60};
	const double since = clock_now();
	run(&r);
	struct json_object *test = json_tokener_parse(r.output);
	const char *text = test ? json_string(test, "text") : r.reason;
	if (!test || strcmp(json_string(test, "verdict"), "failed") == 0)
		report_error(&step->report, NULL, "%s", text ? text : "ringctl backup try gives no verdict");
	else
		json_put_string(step->figures, r.status == SANDBOX_BOOTED ? "said" : "untested", text);
	json_put_tenths(step->figures, "booted", r.status == SANDBOX_BOOTED ? (double)json_int(test, "seconds") : -1);
	json_put_tenths(step->figures, "restored", clock_now() - since - (double)json_int(test, "seconds"));
	json_object_put(test);
	run_free(&r);
	return step->report.errors ? -1 : 0;
}

/* --- the neighbour ------------------------------------------------------------------------- */

/* Returns what guests would take on the neighbour after a failure of this node, and after the shift. */
static uint64_t check_memory(struct step_context *step, const struct guest_host *host)
{
	const struct self *self = &step->site.self;
	const int other = guest_site_other(&step->site, step->number);
	struct capacity_probe probe;
	struct capacity_failure failure;
	capacity_probe(&probe, self, &step->report);
	probe.facts.node[other - 1].memory = guest_host_capacity(host);
	capacity_fail(&failure, NULL, &probe.facts, self->node);
	char *outcome = capacity_failure_text(&probe.facts, self->node);
	if (!failure.fits)
		report_error(&step->report, NULL, "too little memory if %s fails: %s", self_name(self), outcome);
	for (int v = 0; v < probe.facts.n; v++)
		probe.facts.volume[v].on = failure.plan.on[v];
	const uint64_t used = capacity_used(&probe.facts, 0, other);
	free(outcome);
	capacity_probe_free(&probe);
	return used;
}

static void check_guests(struct step_context *step, const struct guest_host *host, char **names, int count)
{
	struct text said = TEXT_NULL;
	for (int i = 0; i < count; i++) {
		struct guest_needs needs;
		if (!guest_site_runs(&step->site, names[i]))
			continue;
		char *xml = guest_site_domain(&step->site, step->number, names[i]), *clause;
		guest_ask_read_needs(&needs, xml ? xml : "");
		if (guest_host_check(host, names[i], &needs, &clause) <= LACK_PLATFORM)
			report_error(&step->report, NULL, "guest %s %s", names[i], clause);
		else if (clause)
			text_add(&said, "guest %s %s; ", names[i], clause);
		guest_needs_free(&needs);
		free(clause);
		free(xml);
	}
	text_add(&said, "CPU and networks fit; guests would take %s of its %s of memory",
		 size_text(count ? check_memory(step, host) : host->other_guests).s,
		 size_text(guest_host_capacity(host)).s);
	json_put_string(step->figures, "said", said.s);
	text_free(&said);
}

int step_neighbour(struct step_context *step)
{
	struct guest_host host;
	char **names;
	int count = guest_site_names(&step->site, step->number, &names, &step->report);
	if (count < 0)
		return -1;
	const int other = guest_site_other(&step->site, step->number);
	if (guest_ask_host(&host, &step->site, other, step->number, true, ASK_NOW) && host.memory && host.ports)
		check_guests(step, &host, names, count);
	else
		report_error(&step->report, NULL, "%s does not say what it has", host.name);
	guest_host_free(&host);
	guest_names_free(names, count);
	return step->report.errors ? -1 : 0;
}
