/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "apply_nodes.h"

#include <stdlib.h>

#include "node_send.h"
#include "release.h"
#include "sys/os/await.h"

#define TRY_SECONDS 150 /* for what may meet a broken connection */

/* As node_send(), with a report. A step that may break the connection is reported only if its node says it failed. */
static int send(const struct node_ssh *ssh, const struct apply_step *step, unsigned seconds, struct report *report)
{
	char *why;
	int result = node_send(ssh, step, seconds, NULL, &why);
	if (result > 0 || (result < 0 && step->kind != APPLY_STEP_TRY))
		report_error(report, node_ssh_name(ssh, step->node), "%s", why);
	free(why);
	return result;
}

int apply_check(const struct node_ssh *ssh, const struct apply_steps *steps, struct report *report)
{
	int result = 0;
	for (size_t i = 0; i < steps->count && result >= 0; i++) {
		int checked = steps->step[i].kind == APPLY_STEP_CHECK
				      ? send(ssh, &steps->step[i], NODE_SSH_LONGEST, report)
				      : 0;
		result = checked ? checked : result;
	}
	return result;
}

static int confirm(const struct node_ssh *ssh, const struct apply_step *step, struct report *report)
{
	struct await wait = await_begin(step->timeout, 1);
	do {
		node_ssh_disconnect(ssh, step->node);
		if (send(ssh, step, TRY_SECONDS, NULL) == 0)
			return 0;
	} while (await_more(&wait));
	bool by_file = ssh->config && step->timeout;
	return report_error(report, node_ssh_name(ssh, step->node), "%s%s%s", step->failure,
			    by_file ? ". Its new address belongs in " : "", by_file ? ssh->config : "");
}

static int reach(const struct node_ssh *ssh, const struct apply_step *step, struct report *report)
{
	uint32_t next = ssh->cluster->node[step->node - 1].address;
	char *why;
	node_ssh_set_address(ssh, step->node, next);
	int result = node_send(ssh, step, 2 * TRY_SECONDS, NULL, &why);
	if (result != 0)
		report_error(report, node_ssh_name(ssh, step->node), "at its new address %s %s. %s", ipv4_text(next).s,
			     why, step->failure);
	free(why);
	return result;
}

static int login(const struct node_ssh *ssh, const struct apply_step *step, struct report *report)
{
	if (node_ssh_can_log_in(ssh, step->node))
		return 0;
	/* Also after ^C: the old keys have to come back. */
	sig_atomic_t cancelled = await_cancelled;
	await_cancelled = 0;
	if (send(ssh, step, NODE_SSH_LONGEST, report) == 0)
		report_error(report, node_ssh_name(ssh, step->node), "%s",
			     cancelled ? "interrupted; the old keys are back there" : step->failure);
	await_cancelled += cancelled;
	return -1;
}

static void print_cabling(const struct apply_ring *ring)
{
	struct text text = TEXT_NULL;
	apply_ring_cabling(&text, ring);
	printf("\nif you have not done so yet:\n%s\n", text.s);
	fflush(stdout);
	text_free(&text);
}

/* 0, or else it has failed. */
static int do_step(const struct rollout *rollout, const struct apply_nodes *nodes, const struct apply_step *step,
		   struct report *report)
{
	const struct node_ssh *ssh = rollout->ssh;
	/* The steps that `ringlet update` has, too, say their words themselves. */
	if (step->words && step->kind <= APPLY_STEP_INSTALL)
		node_print(rollout, step->node, step->words);
	switch (step->kind) {
	case APPLY_STEP_CHECK:
		return 0;
	case APPLY_STEP_SEND:
	case APPLY_STEP_CHANGE:
		return send(ssh, step, NODE_SSH_LONGEST, report);
	case APPLY_STEP_TRY: /* a node that says it has failed has not changed as planned, although it may be reached */
		return send(ssh, step, TRY_SECONDS, report) > 0 ? -1 : 0;
	case APPLY_STEP_CONFIRM:
		return confirm(ssh, step, report);
	case APPLY_STEP_REACH:
		return reach(ssh, step, report);
	case APPLY_STEP_LOGIN:
		return login(ssh, step, report);
	case APPLY_STEP_DOWNLOAD:
	case APPLY_STEP_INSTALL:
		return release_install(rollout, &nodes->node[step->node - 1], step->kind == APPLY_STEP_DOWNLOAD,
				       report);
	case APPLY_STEP_UNDRAIN:
		return node_undrain(rollout, step->node, report);
	case APPLY_STEP_DRAIN:
		return node_drain(rollout, step->node, report);
	case APPLY_STEP_RESTART:
		return node_restart(rollout, step->node, report);
	case APPLY_STEP_RETURN:
		return node_return(rollout, step->node, report);
	case APPLY_STEP_AWAIT:
		if (nodes->ring.small)
			print_cabling(&nodes->ring);
		return nodes_await(ssh, step->node, report);
	case APPLY_STEP_MIRROR:
		return ring_change_await_sync(nodes, ssh, report);
	}
	return -1;
}

static void roll_back(const struct node_ssh *ssh, const struct apply_steps *steps)
{
	for (size_t i = 0; i < steps->count; i++) {
		struct apply_step back = steps->step[i];
		if (!back.undo)
			continue;
		back.manifest = back.undo;
		node_ssh_set_address(ssh, back.node, back.undo_at);
		send(ssh, &back, TRY_SECONDS, NULL);
	}
}

int apply_execute(const struct rollout *rollout, const struct apply_nodes *nodes, const struct apply_steps *steps,
		  struct report *report)
{
	for (size_t i = 0; i < steps->count; i++) {
		const struct apply_step *step = &steps->step[i];
		const int result = do_step(rollout, nodes, step, report);
		if (result == 0)
			continue;
		if (result == NODE_OWN_TURN)
			return result;
		if (step->rolls_back)
			roll_back(rollout->ssh, steps);
		if (step->advice)
			report_add(report, SEVERITY_NOTE, NULL, "%s", step->advice);
		return -1;
	}
	return 0;
}
