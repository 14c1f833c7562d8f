/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Each node is emptied, updated and restarted before the next one. It restarts even if its kernel stays: services that
 * run would keep the old libraries, and its guests are away in any case.
 */
#include "update.h"

#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "sys/os/await.h"

#define JOIN_SECONDS 900

/* apt removes old kernels only if it is told to; /boot would fill up. */
#define UPGRADE "-o", "APT::Get::AutomaticRemove::Kernels=true", "full-upgrade"

/*
 * Refuses where the node would lose what makes it one; ringlet-node needs all of that. And where it has started without
 * /boot, as it may: a new kernel would lie where no boot loader looks.
 */
static int validate(const char *packages, const struct node_kernel *kernel, const char *node, struct report *report)
{
	static const char *const needed[] = {"-ringlet-node\n", "-pacemaker\n"};
	if (kernel->state == KERNEL_UNKNOWN) {
		report_error(report, node,
			     "does not say which kernel it starts; run there: mount /boot; ringctl kernel sync");
		return 1;
	}
	for (size_t i = 0; i < sizeof needed / sizeof *needed; i++)
		if (strstr(packages, needed[i])) {
			report_error(report, node,
				     "apt would remove %.*s, which the node needs. To see why, run there: apt-get -s "
				     "full-upgrade",
				     (int)strlen(needed[i]) - 2, needed[i] + 1);
			return 1;
		}
	return 0;
}

int update_probe(struct update_nodes *nodes, const struct rollout *rollout, struct report *report)
{
	const char *const *probe = NODE_SCRIPT(probe, "updates", UPGRADE);
	int result = 0;
	for (int i = 0; i < (rollout->ssh->alone ? 1 : rollout->ssh->cluster->n); i++) {
		char *mark = NULL;
		int looked = node_ssh_output(rollout->ssh, i + 1, probe, NULL, &nodes->packages[i], report);
		if (looked == 0 && (mark = strchr(nodes->packages[i], '*')))
			*mark = '\0';
		nodes->begun[i] = mark;
		if (looked == 0)
			nodes->kernel[i] = node_kernel_probe(rollout->ssh, i + 1);
		if (looked == 0)
			looked = validate(nodes->packages[i], &nodes->kernel[i], rollout->ssh->cluster->node[i].name,
					  report);
		if (looked < 0 || result == 0)
			result = looked;
	}
	return result;
}

/* The names that have this sign. Returns how many there are. */
static int names_of(struct text *names, const char *packages, char sign)
{
	int count = 0;
	for (const char *at = packages, *end; at && (end = strchr(at, '\n')); at = end + 1)
		if (*at == sign) {
			if (names)
				text_add(names, " %.*s", (int)(end - at - 1), at + 1);
			count++;
		}
	return count;
}

static bool has_packages(const struct update_nodes *nodes, int i)
{
	return names_of(NULL, nodes->packages[i], '+') || names_of(NULL, nodes->packages[i], '-');
}

static bool has_work(const struct update_nodes *nodes, int i)
{
	return nodes->begun[i] || has_packages(nodes, i) || nodes->kernel[i].state == KERNEL_WAITING;
}

bool update_is_done(const struct update_nodes *nodes)
{
	for (int i = 0; i < NODES_MAX; i++)
		if (has_work(nodes, i))
			return false;
	return true;
}

void update_show(struct text *text, const struct update_nodes *nodes, const struct cluster *cluster)
{
	for (int i = 0; i < cluster->n && nodes->packages[i]; i++) {
		struct text come = TEXT_NULL, go = TEXT_NULL, held = TEXT_NULL;
		names_of(&held, nodes->packages[i], '=');
		int count = names_of(&come, nodes->packages[i], '+');
		text_add(text, "%s: ", cluster->node[i].name);
		if (count)
			text_add(text, "%d package%s:%s", count, count == 1 ? "" : "s", come.s);
		else
			text_add(text, "%s",
				 nodes->begun[i] ? "its update was cut off, and goes on"
				 : nodes->kernel[i].state == KERNEL_WAITING
					 ? "a new kernel or initramfs waits for a restart"
				 : held.length ? "has nothing to install"
					       : "is up to date");
		if (names_of(&go, nodes->packages[i], '-'))
			text_add(text, "; removed:%s", go.s);
		if (held.length)
			text_add(text, "; held back:%s", held.s);
		text_add(text, "\n");
		text_free(&held);
		text_free(&come);
		text_free(&go);
	}
}

void update_free(struct update_nodes *nodes)
{
	for (int i = 0; i < NODES_MAX; i++)
		free(nodes->packages[i]);
	*nodes = (struct update_nodes){0};
}

/* --- updating ------------------------------------------------------------------------------------------------ */

static int update(const struct rollout *rollout, int node, struct report *report)
{
	int result = node_drain(rollout, node, report);
	if (result == 0) {
		node_print(rollout, node, "installs the updates");
		result = node_apt(rollout, node, RUN_ARGV(UPGRADE), report);
	}
	if (result == 0)
		result = node_ssh_checked(rollout->ssh, node, RUN_ARGV("apt-get", "clean"), report);
	if (result == 0)
		result = node_restart(rollout, node, report);
	return result == 0 ? node_return(rollout, node, report) : result;
}

/* Before any node is emptied, since it may take long, and may fail. */
static int download(const struct update_nodes *nodes, const struct rollout *rollout, struct report *report)
{
	int result = 0;
	for (int i = 0; i < rollout->ssh->cluster->n && result == 0; i++)
		if (has_packages(nodes, i)) {
			node_print(rollout, i + 1, "downloads the updates");
			result = node_apt(rollout, i + 1, RUN_ARGV("--download-only", UPGRADE), report);
		}
	return result;
}

/* A node that is back on its previous kernel can stand in for its neighbours, as soon as its Pacemaker runs. */
static bool is_back_in_service(const struct rollout *rollout, int node)
{
	if (await_cancelled || node_kernel_probe(rollout->ssh, node).state != KERNEL_FAILED)
		return false;
	struct await wait = await_begin(JOIN_SECONDS, 10);
	int result;
	while ((result = node_undrain(rollout, node, NULL)) < 0 && await_more(&wait))
		;
	return result == 0;
}

int update_execute(const struct update_nodes *nodes, const struct rollout *rollout, struct report *report)
{
	int result = download(nodes, rollout, report);
	for (int i = 0; i < rollout->ssh->cluster->n && result == 0; i++)
		if (nodes->begun[i])
			result = node_undrain(rollout, i + 1, report);
	for (int i = 0; i < rollout->ssh->cluster->n && result == 0; i++) {
		const char *name = rollout->ssh->cluster->node[i].name;
		if (has_work(nodes, i))
			result = update(rollout, i + 1, report);
		if (result < 0 && is_back_in_service(rollout, i + 1))
			report_add(report, SEVERITY_NOTE, NULL,
				   "stopped at %s, which may have volumes again. When you have chosen what becomes of "
				   "its kernel, run the same command again",
				   name);
		else if (result < 0)
			report_add(report, SEVERITY_NOTE, NULL,
				   "stopped at %s. To go on, run the same command again. Until then %s may stay "
				   "drained; to end that, run there: ringctl undrain",
				   name, name);
	}
	return result;
}
