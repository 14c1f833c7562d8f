/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The reasons against a switch-over. */
#include "plan/failover/switchover_parts.h"

#include <stdlib.h>
#include <string.h>

#include "base/num.h"
#include "base/text.h"
#include "plan/cib/cib.h"

void switchover_refuse(struct switchover_job *job, const char *where, const char *format, ...)
{
	char *text = FORMATTED(format);
	report_error(job->report, where, "%s", text);
	free(text);
	job->refused++;
	job->hard++;
}

void switchover_doubt(struct switchover_job *job, const char *where, const char *format, ...)
{
	char *text = FORMATTED(format);
	report_add(job->report, job->wish->force ? SEVERITY_WARNING : SEVERITY_ERROR, where, "%s", text);
	free(text);
	job->refused += !job->wish->force;
}

const char *switchover_node_name(const struct switchover_job *job, int node)
{
	return job->facts->cluster->node[node - 1].name;
}

void switchover_judge_cluster(struct switchover_job *job)
{
	const struct switchover_facts *f = job->facts;
	if (!f->known)
		switchover_refuse(job, NULL, "Pacemaker does not answer here; try the command on another node");
	else if (!f->quorum)
		switchover_refuse(job, NULL,
				  "this part of the cluster has no quorum: nothing can move until more nodes are back");
	else if (f->maintenance)
		switchover_refuse(job, NULL,
				  "Pacemaker is in maintenance mode and moves nothing; to end that, run: crm_attribute "
				  "-n maintenance-mode -D");
}

char *switchover_obstacle(const struct switchover_job *job, const struct cluster_volume *plan, int to)
{
	const struct switchover_volume *v = &job->facts->volume[plan->number - 1];
	const struct switchover_node *node = &job->facts->node[to - 1];
	const char *name = switchover_node_name(job, to);
	if (!node->online)
		return xasprintf("%s is offline", name);
	if (node->drained)
		return xasprintf("%s is drained, too (to end that, run: ringctl undrain %s)", name, name);
	if (!v->seen)
		return xasprintf("the state of its replicas is unknown, because neither %s nor %s answers",
				 switchover_node_name(job, plan->home), switchover_node_name(job, plan->standby));
	if (v->on && v->connection < DRBD_CONNECTED)
		return xasprintf("its replicas are not connected (%s), so the one on %s is outdated",
				 drbd_connection_name(v->connection), name);
	if (v->disk[switchover_end(plan, to)] != DISK_UP_TO_DATE)
		return xasprintf("its replica on %s is %s", name, drbd_disk_name(v->disk[switchover_end(plan, to)]));
	if (v->suspended)
		return xasprintf("its reads and writes are frozen");
	return NULL;
}

void switchover_judge_resources(struct switchover_job *job, const struct cluster_volume *plan, int to)
{
	const struct switchover_volume *v = &job->facts->volume[plan->number - 1];
	const struct switchover_node *from = &job->facts->node[v->on - 1], *there = &job->facts->node[to - 1];
	if (*v->stuck)
		switchover_refuse(job, plan->name, "Pacemaker would not move it, because %s is blocked or not managed",
				  v->stuck);
	else if (*v->failed)
		switchover_doubt(job, plan->name,
				 "%s has failed; once that is fixed, run: crm_resource --cleanup --resource %s",
				 v->failed, v->failed);
	for (size_t i = 0; i < v->guests; i++)
		if (v->guest[i].outside)
			switchover_doubt(job, plan->name,
					 "guest %s was not started by Pacemaker and would be killed; if it is only "
					 "shutting down, wait for that",
					 v->guest[i].name);
	if (there->no_carrier && !from->no_carrier)
		switchover_doubt(job, plan->name,
				 "lan0 of %s has no carrier, or has had one for less than %u s: nobody could reach the "
				 "guests there",
				 switchover_node_name(job, to), cib_lan_delay(job->facts->cluster));
}

/* Bytes that are saved beside a guest's memory: its devices, its screen. */
#define BESIDE_MEMORY (UINT64_C(32) << 20)
/* Bytes that a cable of 1 Gbit/s carries in a minute. */
#define BYTES_A_MINUTE (UINT64_C(110) * 60 * 1000 * 1000)

/* The bytes that are saved of all its guests, or of those that cannot go ahead; 0: the size of one is unknown. */
static uint64_t kept_bytes(const struct switchover_volume *v, bool some)
{
	uint64_t bytes = 0;
	for (size_t i = 0; i < v->guests; i++) {
		if (some && !*v->guest[i].stays)
			continue;
		if (v->guest[i].memory == 0)
			return 0;
		bytes += v->guest[i].memory + BESIDE_MEMORY;
	}
	return bytes;
}

/* Of the room that is left when all memory is saved once, half may be used for further passes. */
uint64_t switchover_keep_bytes(const struct switchover_volume *v, size_t guest, bool some)
{
	const double most = 2.0 * (double)v->guest[guest].memory, needed = (double)kept_bytes(v, some);
	double share = needed > 0 ? ((double)v->free - needed) / 2 * (double)v->guest[guest].memory / needed : 0;
	return share <= 0 ? 0 : (uint64_t)(share < most ? share : most);
}

/* The number of its guests that can go ahead of it. */
static size_t goers(const struct switchover_volume *v)
{
	size_t count = 0;
	for (size_t i = 0; i < v->guests; i++)
		count += !*v->guest[i].stays;
	return count;
}

/* No way is named, and nothing speaks against the best one. */
static bool runs_on(const struct switchover_job *job, const struct switchover_volume *v, int to)
{
	const struct switchover_wish *w = job->wish;
	const struct switchover_facts *f = job->facts;
	return !w->keep && !w->live && !w->shut_down && !w->force && to && f->failover && v->looked;
}

static bool can_migrate(const struct switchover_job *job, const struct switchover_volume *v, int to)
{
	const unsigned from = job->facts->node[v->on - 1].migrates;
	return from && from == job->facts->node[to - 1].migrates;
}

/* KVM shows a guest the vendor of its node, and a running system does not expect that to change. */
static bool is_unlike(const struct switchover_job *job, const struct switchover_volume *v, int to)
{
	const char *here = job->facts->node[v->on - 1].vendor, *there = to ? job->facts->node[to - 1].vendor : "";
	return *here && *there && strcmp(here, there) != 0;
}

/* Half of the time is for the rest: the move, and whatever takes longer than it should. */
static bool has_time(const struct switchover_job *job, uint64_t bytes)
{
	return job->wish->limit <= 0 || (double)bytes / SWITCHOVER_KEPT_A_SECOND < job->wish->limit / 2;
}

struct switchover_way switchover_way(const struct switchover_job *job, const struct cluster_volume *plan, int to)
{
	const struct switchover_volume *v = &job->facts->volume[plan->number - 1];
	size_t go = goers(v);
	if (job->wish->keep)
		return (struct switchover_way){.keep = v->guests};
	if (job->wish->live)
		return (struct switchover_way){.go = go, .keep = go < v->guests};
	if (!runs_on(job, v, to) || !can_migrate(job, v, to) || is_unlike(job, v, to))
		return (struct switchover_way){0};
	uint64_t bytes = kept_bytes(v, true);
	bool room = bytes && v->free >= 0 && bytes <= (uint64_t)v->free;
	return (struct switchover_way){.go = go, .keep = room && has_time(job, bytes)};
}

/* --keep-running, and --live for guests that cannot go ahead */
static void judge_room(struct switchover_job *job, const struct cluster_volume *plan)
{
	const struct switchover_volume *v = &job->facts->volume[plan->number - 1];
	const bool some = !job->wish->keep;
	uint64_t memory = kept_bytes(v, some);
	for (size_t i = 0; i < v->guests; i++)
		if (v->guest[i].memory == 0 && (!some || *v->guest[i].stays))
			switchover_refuse(job, plan->name, "--keep-running: the size of %s's memory is unknown",
					  v->guest[i].name);
	if (v->guests && v->free < 0)
		switchover_refuse(job, plan->name, "--keep-running: its free space is unknown");
	else if (memory > (uint64_t)v->free)
		switchover_refuse(job, plan->name,
				  "--keep-running: the memory of its guests needs up to %s, but only %s are free on it",
				  size_text(memory).s, size_text((uint64_t)v->free).s);
}

/* What takes minutes is said beforehand. */
static void note_time(struct switchover_job *job, const struct cluster_volume *plan, struct switchover_way way)
{
	const struct switchover_volume *v = &job->facts->volume[plan->number - 1];
	uint64_t saved = way.keep ? kept_bytes(v, !job->wish->keep) : 0, sent = 0;
	for (size_t i = 0; i < v->guests && way.go; i++)
		sent += *v->guest[i].stays ? 0 : v->guest[i].memory;
	if (saved > BYTES_A_MINUTE)
		report_add(job->report, SEVERITY_NOTE, plan->name,
			   "%sup to %s of its guests' memory are saved (at 1 Gbit/s: %d min); the guests "
			   "pause at the end, and while it is read back",
			   job->wish->keep ? "--keep-running: " : "", size_text(saved).s,
			   (int)(saved / BYTES_A_MINUTE));
	if (sent > BYTES_A_MINUTE)
		report_add(job->report, SEVERITY_NOTE, plan->name,
			   "live migration sends up to %s of its guests' memory (at 1 Gbit/s: %d min); the guests keep "
			   "running",
			   size_text(sent).s, (int)(sent / BYTES_A_MINUTE));
}

/* Names each guest that people will miss for a while, though it is the best way. */
static void note_who_stays(struct switchover_job *job, const struct cluster_volume *plan, struct switchover_way way)
{
	const struct switchover_volume *v = &job->facts->volume[plan->number - 1];
	const char *fate = way.keep ? "it pauses, as with --keep-running"
			   : has_time(job, kept_bytes(v, true))
				   ? "it shuts down and boots, because its volume has no room "
				     "for its memory"
				   : "it shuts down and boots, because --limit leaves no time to "
				     "save its memory";
	for (size_t i = 0; i < v->guests; i++)
		if (*v->guest[i].stays)
			report_add(job->report, SEVERITY_NOTE, v->guest[i].name, SWITCHOVER_CANNOT " (%s): %s",
				   v->guest[i].stays, fate);
}

/* Nodes have no swap, so the kernel would kill guests. What guests have not touched yet may never be needed. */
static void judge_target(struct switchover_job *job, const struct cluster_volume *plan, int to)
{
	const struct switchover_volume *v = &job->facts->volume[plan->number - 1];
	const uint64_t available = job->facts->node[to - 1].available;
	const char *name = switchover_node_name(job, to);
	uint64_t used = 0, memory = 0;
	char there[SIZE_TEXT];
	for (size_t i = 0; i < v->guests; i++) {
		used += v->guest[i].ahead ? 0 : v->guest[i].used;
		memory += v->guest[i].ahead ? 0 : v->guest[i].memory;
		if (v->guest[i].unfit)
			switchover_doubt(job, plan->name,
					 "guest %s would not start on %s; to see why, run: ringctl status",
					 v->guest[i].name, name);
	}
	size_format(available, there);
	if (available && used > available)
		switchover_doubt(job, plan->name,
				 "its guests use %s of memory, and %s has only %s free; stop a guest first",
				 size_text(used).s, name, there);
	else if (available && memory > available)
		report_warning(job->report, plan->name,
			       "its guests may use up to %s of memory, and %s has only %s free", size_text(memory).s,
			       name, there);
}

/* True: they shut down and boot, which has been said. */
static bool judge_vendors(struct switchover_job *job, const struct cluster_volume *plan, int to)
{
	const struct switchover_volume *v = &job->facts->volume[plan->number - 1];
	const bool unlike = v->guests && is_unlike(job, v, to), calm = runs_on(job, v, to);
	if (unlike && calm)
		report_add(job->report, SEVERITY_NOTE, plan->name,
			   "its guests " SWITCHOVER_CANNOT ", because %s has a processor of another vendor: they shut "
			   "down and boot",
			   switchover_node_name(job, to));
	else if (unlike && (job->wish->live || job->wish->keep))
		switchover_doubt(
			job, plan->name,
			"%s has a processor of another vendor, on which running guests may crash; use --shut-down",
			switchover_node_name(job, to));
	return unlike && calm;
}

void switchover_judge_guests(struct switchover_job *job, const struct cluster_volume *plan, int to)
{
	const struct switchover_volume *v = &job->facts->volume[plan->number - 1];
	const struct switchover_way way = switchover_way(job, plan, to);
	const bool calm = runs_on(job, v, to);
	if (to)
		judge_target(job, plan, to);
	if (judge_vendors(job, plan, to))
		return;
	if (job->wish->live && !job->facts->failover)
		switchover_refuse(job, plan->name, "--live needs nodes that can be fenced; use --keep-running instead");
	if ((job->wish->live || job->wish->keep) && !v->looked) {
		switchover_refuse(job, plan->name, "%s: %s does not answer, so its guests are unknown",
				  job->wish->live ? "--live" : "--keep-running", switchover_node_name(job, v->on));
		return;
	}
	if ((job->wish->live || calm) && v->guests && !can_migrate(job, v, to)) {
		const struct switchover_node *node = job->facts->node;
		const char *who =
			switchover_node_name(job, node[to - 1].migrates > node[v->on - 1].migrates ? v->on : to);
		if (calm)
			report_add(job->report, SEVERITY_NOTE, plan->name,
				   "its guests " SWITCHOVER_CANNOT
				   ", because %s does not answer or has an older release: "
				   "they shut down and boot",
				   who);
		else
			switchover_refuse(job, plan->name, "--live: %s does not answer or has an older release", who);
		return;
	}
	if (job->wish->live || calm)
		note_who_stays(job, plan, way);
	if (!calm && way.keep)
		judge_room(job, plan);
	if (!job->refused)
		note_time(job, plan, way);
}

/* --- going off ---------------------------------------------------------------------------- */

/* Another node may be reading from this node's half, or this may be the only good half of a volume that nobody uses. */
static void judge_copy(struct switchover_job *job, const struct cluster_volume *plan, int node)
{
	const struct switchover_volume *v = &job->facts->volume[plan->number - 1];
	int end = switchover_end(plan, node);
	if (end < 0 || v->on == node || !v->seen || v->disk[end] != DISK_UP_TO_DATE || v->disk[!end] == DISK_UP_TO_DATE)
		return;
	const char *there = switchover_node_name(job, cluster_peer(plan, node)), *half = drbd_disk_name(v->disk[!end]);
	if (v->on)
		switchover_refuse(job, plan->name,
				  "is in use on %s, whose own replica is %s: it reads from %s, which must stay on",
				  there, half, switchover_node_name(job, node));
	else
		switchover_doubt(job, plan->name, "has its only good replica on %s; the one on %s is %s",
				 switchover_node_name(job, node), there, half);
}

bool switchover_quorate(const struct cluster *cluster, bool device, const bool online[NODES_MAX], int without)
{
	int n = cluster->n, votes = device - 1, expected = n + device, lowest = 0;
	for (int i = n; i >= 1; i--)
		if (online[i - 1]) {
			votes++;
			lowest = i;
		}
	if (n == 2 && !device)
		return votes >= 1;
	/*
	 * With an even number of nodes, half of them are enough if the lowest of the last majority is among them:
	 * corosync's auto_tie_breaker.
	 */
	if (n % 2 == 0 && !device && votes == n / 2)
		return lowest != without;
	return votes > expected / 2;
}

void switchover_judge_off(struct switchover_job *job, int node)
{
	bool online[NODES_MAX] = {false};
	for (int i = 0; i < job->facts->cluster->n; i++) {
		judge_copy(job, &job->facts->cluster->volume[i], node);
		online[i] = job->facts->node[i].online;
	}
	if (!switchover_quorate(job->facts->cluster, job->facts->device, online, node))
		switchover_doubt(
			job, switchover_node_name(job, node),
			"without it the other nodes would have no quorum, and everything that runs there would stop");
}
