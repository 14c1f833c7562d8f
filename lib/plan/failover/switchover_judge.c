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
	if (!f->known) {
		switchover_refuse(job, NULL, "Pacemaker does not answer here; try the command on another node");
	} else if (!f->quorum) {
		switchover_refuse(job, NULL,
				  "this part of the cluster has no quorum: nothing can move until more nodes are back");
	} else if (f->maintenance) {
		switchover_refuse(job, NULL, "Pacemaker is in maintenance mode and moves nothing");
		report_remedy(job->report, "to end that, run", "crm_attribute -n maintenance-mode -D");
	}
}

char *switchover_obstacle(const struct switchover_job *job, const struct cluster_volume *plan, int to)
{
	const struct switchover_volume *v = &job->facts->volume[plan->number - 1];
	const struct switchover_node *node = &job->facts->node[to - 1];
	const char *name = switchover_node_name(job, to);
	if (!node->online)
		return xasprintf("%s is offline", name);
	if (node->drained)
		return xasprintf("%s is in maintenance", name);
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
	if (*v->stuck) {
		switchover_refuse(job, plan->name, "Pacemaker would not move it, because %s is blocked or not managed",
				  v->stuck);
	} else if (*v->failed) {
		switchover_doubt(job, plan->name, "%s has failed", v->failed);
		if (starts_with(v->failed, plan->name)) /* it is no guest */
			report_remedy(job->report, "to see what helps, run", "ringctl repair %s", plan->name);
	}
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

static bool names_no_way(const struct switchover_wish *w)
{
	return !w->keep && !w->live && !w->shut_down && !w->force;
}

static bool can_migrate(const struct switchover_job *job, const struct switchover_volume *v, int to)
{
	return job->facts->node[v->on - 1].answers && job->facts->node[to - 1].answers;
}

/* KVM shows a guest the vendor of its node, and a running system does not expect that to change. */
static bool is_unlike(const struct switchover_job *job, const struct switchover_volume *v, int to)
{
	const char *here = job->facts->node[v->on - 1].vendor, *there = to ? job->facts->node[to - 1].vendor : "";
	return *here && *there && strcmp(here, there) != 0;
}

/* Why none of its guests can migrate live, for the caller to free; NULL: nothing keeps them all. */
static char *hindrance(const struct switchover_job *job, const struct switchover_volume *v, int to)
{
	const struct switchover_node *node = job->facts->node;
	if (!v->looked)
		return xasprintf("%s does not answer", switchover_node_name(job, v->on));
	if (!v->guests)
		return NULL;
	if (is_unlike(job, v, to) && !job->wish->force)
		return xasprintf("%s has a processor of another vendor", switchover_node_name(job, to));
	if (!job->facts->failover)
		return xstrdup("the nodes cannot fence each other");
	if (can_migrate(job, v, to))
		return NULL;
	return xasprintf("%s does not answer", switchover_node_name(job, node[to - 1].answers ? v->on : to));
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
	if (job->wish->live || (to && names_no_way(job->wish)))
		return (struct switchover_way){.go = go, .keep = go < v->guests};
	return (struct switchover_way){0};
}

/* for --keep-running */
static void judge_room(struct switchover_job *job, const struct cluster_volume *plan)
{
	const struct switchover_volume *v = &job->facts->volume[plan->number - 1];
	uint64_t memory = kept_bytes(v, false);
	for (size_t i = 0; i < v->guests; i++)
		if (v->guest[i].memory == 0)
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

/* Names each guest that cannot migrate. It pauses while its memory moves; if that cannot be, a person has to choose. */
static void judge_who_stays(struct switchover_job *job, const struct cluster_volume *plan)
{
	const struct switchover_volume *v = &job->facts->volume[plan->number - 1];
	const uint64_t bytes = kept_bytes(v, true);
	const char *lack = !bytes || v->free < 0 || bytes > (uint64_t)v->free ? "its volume has no room for its memory"
			   : job->wish->live || has_time(job, bytes)	      ? NULL
								     : "--limit leaves no time to save its memory";
	for (const struct switchover_guest *g = v->guest; g < v->guest + v->guests; g++) {
		if (*g->stays && lack) {
			switchover_refuse(job, g->name, "cannot migrate live (%s), and %s; shut it down first",
					  g->stays, lack);
			if (!job->side)
				report_remedy(job->report, "or, to reboot all guests", "--shut-down");
		} else if (*g->stays) {
			report_add(job->report, SEVERITY_NOTE, g->name,
				   "cannot run on meanwhile (%s): it pauses while its memory is saved", g->stays);
		}
	}
	job->reboots |= lack != NULL;
}

static void judge_keep(struct switchover_job *job, const struct cluster_volume *plan)
{
	const struct switchover_volume *v = &job->facts->volume[plan->number - 1];
	if (!v->looked)
		switchover_refuse(job, plan->name, "--keep-running: %s does not answer, so its guests are unknown",
				  switchover_node_name(job, v->on));
	else if (v->guests)
		judge_room(job, plan);
}

static void judge_live(struct switchover_job *job, const struct cluster_volume *plan, int to)
{
	const struct switchover_volume *v = &job->facts->volume[plan->number - 1];
	const bool unlike = is_unlike(job, v, to);
	char *why = hindrance(job, v, to);
	if (why && job->side) {
		switchover_refuse(job, plan->name, "its guests cannot migrate live, because %s", why);
	} else if (why) {
		switchover_refuse(job, plan->name, "its guests cannot migrate live, because %s", why);
		report_remedy(job->report, "to reboot them instead", "--shut-down");
		if (v->looked && !unlike) {
			report_add(job->report, SEVERITY_NOTE, plan->name, "its guests can also be paused");
			report_remedy(job->report, "for that", "--keep-running");
		}
		job->reboots = true;
	} else if (goers(v) < v->guests) {
		judge_who_stays(job, plan);
	}
	job->migrates |= v->guests && !job->wish->live;
	free(why);
}

void switchover_judge_guests(struct switchover_job *job, const struct cluster_volume *plan, int to)
{
	const struct switchover_volume *v = &job->facts->volume[plan->number - 1];
	const struct switchover_wish *wish = job->wish;
	for (size_t i = 0; to && i < v->guests; i++)
		if (v->guest[i].unfit) {
			switchover_doubt(job, plan->name, "guest %s would not start on %s", v->guest[i].name,
					 switchover_node_name(job, to));
			report_remedy(job->report, "to see why, run", "ringctl status");
		}
	if (v->guests && is_unlike(job, v, to) && (wish->keep || (wish->live && wish->force))) {
		switchover_doubt(job, plan->name,
				 "%s has a processor of another vendor, on which running guests may crash",
				 switchover_node_name(job, to));
		report_remedy(job->report, "to reboot them instead", "--shut-down");
	}
	if (wish->keep)
		judge_keep(job, plan);
	else if (to && (wish->live || names_no_way(wish)))
		judge_live(job, plan, to);
	if (!job->refused)
		note_time(job, plan, switchover_way(job, plan, to));
}

void switchover_judge_move(struct switchover_job *job, const struct cluster_volume *plan, int to, const char *verb)
{
	char *why = switchover_obstacle(job, plan, to);
	if (why)
		switchover_refuse(job, plan->name, "cannot %s to %s: %s", verb, switchover_node_name(job, to), why);
	free(why);
	switchover_judge_resources(job, plan, to);
	switchover_judge_guests(job, plan, to);
	const struct switchover_volume *v = &job->facts->volume[plan->number - 1];
	const enum drbd_disk left = v->disk[!switchover_end(plan, to)];
	if (job->side && !job->refused && left != DISK_UP_TO_DATE) /* if the move failed, there would be no way back */
		switchover_refuse(job, plan->name, "cannot move while its replica on %s is %s",
				  switchover_node_name(job, v->on), drbd_disk_name(left));
	for (size_t i = 0; job->side && i < v->guests; i++)
		if (v->guest[i].busy)
			switchover_refuse(job, plan->name, "guest %s is still starting or shutting down",
					  v->guest[i].name);
}

void switchover_judge_shifts(struct switchover_job *job)
{
	for (int node = 1; node <= job->facts->cluster->n; node++)
		if (job->facts->node[node - 1].shifts)
			switchover_doubt(job, switchover_node_name(job, node),
					 "is shifting volumes; try again when that is done");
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

bool switchover_lacks_device(const struct switchover_facts *facts, const bool online[NODES_MAX], int without)
{
	int stay = 0, silent = 0;
	for (int i = 0; i < facts->cluster->n; i++)
		if (online[i] && i + 1 != without) {
			stay++;
			silent += facts->node[i].device_silent;
		}
	return silent && silent == stay && stay <= (facts->cluster->n + 1) / 2;
}

void switchover_judge_off(struct switchover_job *job, int node)
{
	bool online[NODES_MAX] = {false};
	for (int i = 0; i < job->facts->cluster->n; i++) {
		judge_copy(job, &job->facts->cluster->volume[i], node);
		online[i] = job->facts->node[i].online;
	}
	if (switchover_lacks_device(job->facts, online, node))
		switchover_doubt(job, switchover_node_name(job, node),
				 "the quorum device does not vote, so without this node everything would stop");
	else if (!switchover_quorate(job->facts->cluster, job->facts->device, online, node))
		switchover_doubt(
			job, switchover_node_name(job, node),
			"without it the other nodes would have no quorum, and everything that runs there would stop");
}
