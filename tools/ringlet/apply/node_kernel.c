/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "node_health.h"

#include <stdio.h>
#include <string.h>

#include "base/json.h"
#include "base/text.h"
#include "sys/os/await.h"

#define TRIAL_SECONDS 3600 /* a trial that fails, the shutdown, and the firmware's start */

struct node_kernel node_kernel_probe(const struct node_ssh *ssh, int node)
{
	struct run r = {.seconds = 150};
	node_ssh_run(ssh, node, RUN_ARGV("ringctl", "kernel", "--json"), &r);
	struct json_object *said = json_tokener_parse(r.output ? r.output : "");
	struct node_kernel kernel = {.by_trial = json_true(said, "by_trial")};
	for (enum kernel_state state = KERNEL_UNKNOWN; state <= KERNEL_SKIPPED; state++)
		if (strcmp(json_string(said, "state"), kernel_state_name(state)) == 0)
			kernel.state = state;
	text_fit(kernel.message, sizeof kernel.message, "%s", json_string(said, "message"));
	json_object_put(said);
	run_free(&r);
	return kernel;
}

static bool is_open(const struct node_kernel *kernel)
{
	return kernel->state == KERNEL_UNKNOWN || kernel->state == KERNEL_TRYING;
}

int node_kernel_await(struct node_kernel *kernel, const struct node_ssh *ssh, int node, struct report *report)
{
	const char *name = node_ssh_name(ssh, node);
	struct await wait = await_begin(TRIAL_SECONDS, 2);
	bool said = false;
	do {
		*kernel = node_kernel_probe(ssh, node);
		if (kernel->state == KERNEL_TRYING && !said) {
			printf("%s: %s\n", name, kernel->message);
			fflush(stdout);
			said = true;
		}
	} while (is_open(kernel) && await_more(&wait));
	if (is_open(kernel))
		return report_error(report, name,
				    await_cancelled ? "interrupted" : "does not say which kernel it starts");
	if (kernel->state == KERNEL_WAITING)
		return report_error(report, name,
				    "has restarted without trying its new kernel; to see why, run there: journalctl -b "
				    "-1 -u ringlet-kernel");
	return kernel->state == KERNEL_FAILED ? report_error(report, name, "%s", kernel->message) : 0;
}
