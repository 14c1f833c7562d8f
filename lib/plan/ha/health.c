/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/ha/health.h"

#include <stdarg.h>
#include <stdlib.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/num.h"
#include "base/text.h"
#include "plan/cluster/fencing.h"
#include "plan/ha/health_parts.h"
#include "plan/ring/cabling.h"

static const char *const array_names[ARRAYS] = {"boot", "root", "own", "copy"};

static void add(char ***list, size_t *count, const char *format, va_list args)
{
	struct text text = TEXT_NULL;
	text_vadd(&text, format, args);
	*list = xrealloc(*list, (*count + 1) * sizeof **list);
	(*list)[(*count)++] = text_take(&text);
}

void health_complain(struct health *health, const char *format, ...)
{
	va_list args;
	va_start(args, format);
	add(&health->complaints, &health->count, format, args);
	va_end(args);
	health->marks = xrealloc(health->marks, health->count * sizeof *health->marks);
	health->marks[health->count - 1] = 0;
}

void health_mark(struct health *health, size_t first, unsigned marks)
{
	for (size_t i = first; i < health->count; i++)
		health->marks[i] |= marks;
}

void health_remark(struct health *health, const char *format, ...)
{
	va_list args;
	va_start(args, format);
	add(&health->remarks, &health->remark_count, format, args);
	va_end(args);
}

static void free_all(char **list, size_t count)
{
	for (size_t i = 0; i < count; i++)
		free(list[i]);
	free(list);
}

void health_free(struct health *health)
{
	free_all(health->complaints, health->count);
	free(health->marks);
	free_all(health->remarks, health->remark_count);
	*health = (struct health)HEALTH_NULL;
}

char *health_line(const struct health *health)
{
	struct text text = TEXT_NULL;
	text_add(&text, "%s", health->count ? "not healthy: " : "healthy");
	for (size_t i = 0; i < health->count; i++)
		text_add(&text, "%s%s", i ? "; " : "", health->complaints[i]);
	return text_take(&text);
}

void health_facts_init(struct health_facts *facts, const struct cluster *cluster, int node)
{
	static const struct link_facts unknown = {.carrier = FACT_UNKNOWN, .speed = -1, .mtu = -1};
	*facts = (struct health_facts){.cluster = cluster,
				       .node = node,
				       .lan = unknown,
				       .listening = FACT_UNKNOWN,
				       .quorate = FACT_UNKNOWN,
				       .ups = UPS_FACTS_NULL};
	for (int i = 0; i < NODES_MAX; i++) {
		facts->reachable[i] = facts->member[i] = facts->online[i] = facts->ring_reachable[i] = FACT_UNKNOWN;
		facts->cable[i] = unknown;
		facts->cable_answers[i] = FACT_UNKNOWN;
	}
	for (int i = 0; i < ARRAYS; i++) {
		facts->array[i] = (struct array_facts){.permille = -1};
		snprintf(facts->array[i].name, sizeof facts->array[i].name, "%s", array_names[i]);
	}
	for (int i = 0; i < 2; i++)
		facts->volume[i] = (struct drbd_state)DRBD_STATE_NULL;
}

static const char *node_name(const struct health_facts *facts, int number)
{
	return facts->cluster->node[number - 1].name;
}

const struct cluster_volume *health_volume_plan(const struct health_facts *facts, int minor)
{
	const struct cluster_node *self = &facts->cluster->node[facts->node - 1];
	return &facts->cluster->volume[(minor == MINOR_OWN ? self->own : self->copy) - 1];
}

void health_volume(struct volume_facts *volume, const struct health_facts *facts, int minor)
{
	const struct cluster_volume *plan = health_volume_plan(facts, minor);
	bool home = plan->home == facts->node;
	*volume = (struct volume_facts){
		.name = plan->name,
		.peer = node_name(facts, cluster_peer(plan, facts->node)),
		.array = home ? "own" : "copy",
		.home = home,
		.drbd = facts->volume[minor],
		.newborn = FACT_UNKNOWN,
		.mounted = facts->mounted[minor],
		.starting = facts->starting[minor],
	};
}

/* --- volumes ------------------------------------------------------------------------------ */

/* While both halves are up to date, only "drbdadm verify" finds differences, and DRBD removes them at its next sync. */
static void judge_difference(struct health *health, const struct health_facts *facts, const struct volume_facts *v)
{
	const struct drbd_state *d = &v->drbd;
	char size[SIZE_TEXT];
	if (d->connection == DRBD_CONNECTED && d->differ && (d->role == ROLE_PRIMARY || d->peer_role == ROLE_PRIMARY))
		health_remark(
			health,
			"%s's two replicas differ in %s (found by drbdadm verify); that is harmless where nothing was "
			"ever written; to make them equal, run on %s: drbdadm disconnect %s && drbdadm connect %s",
			v->name, size_format(d->differ, size),
			d->role == ROLE_PRIMARY ? v->peer : node_name(facts, facts->node), v->name, v->name);
}

/* Both halves are connected and up to date. Pacemaker knows whether the volume is in use, and where. */
static void judge_use(struct health *health, const struct health_facts *facts, const struct volume_facts *v, int minor)
{
	const struct drbd_state *d = &v->drbd;
	const struct ha_volume *ha = &facts->ha.volume[health_volume_plan(facts, minor)->number - 1];
	bool steady = facts->pacemaker && !*ha->pending;
	judge_difference(health, facts, v);
	if (d->suspended)
		health_complain(health, "%s is frozen: DRBD has suspended its reads and writes", v->name);
	else if (steady && d->role == ROLE_PRIMARY && ha->promoted != facts->node)
		health_complain(health, "%s is primary here, but Pacemaker does not know about it", v->name);
	else if (steady && ha->mounted == facts->node && !v->mounted)
		health_complain(health, "%s is not mounted at /srv/%s, but Pacemaker thinks it is", v->name, v->name);
	else if (steady && ha->mounted != facts->node && v->mounted)
		health_complain(health, "%s is mounted at /srv/%s, but Pacemaker does not know about it", v->name,
				v->name);
}

static void judge_sync(struct health *health, const struct volume_facts *v)
{
	char age[AGE_TEXT], left[AGE_TEXT + 16] = "";
	if (v->drbd.left >= 60)
		snprintf(left, sizeof left, ", %s left", age_format(v->drbd.left, age));
	health_complain(health, "%s is syncing %s %s (%d %%%s)", v->name,
			v->drbd.disk == DISK_UP_TO_DATE ? "to" : "from", v->peer, v->drbd.permille / 10, left);
}

static void judge_volume(struct health *health, const struct health_facts *facts, int minor)
{
	struct volume_facts v;
	health_volume(&v, facts, minor);
	const struct drbd_state *d = &v.drbd;
	size_t first = health->count;

	if (drbd_syncs(d) && d->permille >= 0)
		judge_sync(health, &v);
	else if (drbd_syncs(d))
		health_complain(health, "%s is syncing (%s)", v.name, drbd_connection_name(d->connection));
	else if (d->connection >= DRBD_CONNECTED && d->disk == DISK_UP_TO_DATE && d->peer_disk == DISK_UP_TO_DATE)
		judge_use(health, facts, &v, minor);
	else if (d->connection >= DRBD_CONNECTED && d->disk == DISK_UP_TO_DATE)
		health_complain(health, "%s has no good replica on %s (%s)", v.name, v.peer,
				drbd_disk_name(d->peer_disk));
	else if (d->role == ROLE_PRIMARY && v.mounted && d->disk == DISK_UP_TO_DATE)
		health_complain(health, "%s runs without its replica on %s (%s)", v.name, v.peer,
				drbd_connection_name(d->connection));
	else {
		struct volume_verdict verdict;
		volume_judge(&verdict, &v);
		health_complain(health, "%s", verdict.text);
	}
	health_mark(health, first, COMPLAINT_SHARED | (drbd_syncs(d) ? COMPLAINT_PASSING : 0));
}

/* --- arrays ------------------------------------------------------------------------------- */

/* "vdb" of "vdb3", "nvme0n1" of "nvme0n1p3". */
static size_t disk_length(const char *partition)
{
	size_t length = strlen(partition);
	while (length && partition[length - 1] >= '0' && partition[length - 1] <= '9')
		length--;
	if (length > 1 && partition[length - 1] == 'p' && partition[length - 2] >= '0' && partition[length - 2] <= '9')
		length--;
	return length;
}

static bool has_disk(const struct array_facts *array, const char *partition)
{
	size_t length = disk_length(partition);
	for (unsigned i = 0; i < array->members; i++)
		if (disk_length(array->member[i].name) == length &&
		    strncmp(array->member[i].name, partition, length) == 0)
			return true;
	return false;
}

/* If a disk has partitions in the other arrays but none in this one, the missing member is on that disk. */
static void add_by_others(struct text *text, const struct health_facts *facts, const struct array_facts *array,
			  const char *suffix, unsigned *found)
{
	const struct array_facts *other = NULL;
	for (int i = 0; i < ARRAYS; i++)
		if (!other || facts->array[i].members > other->members)
			other = &facts->array[i];
	for (unsigned i = 0; other != array && i < other->members; i++) {
		const char *name = other->member[i].name;
		if (!has_disk(array, name)) {
			text_add(text, "%s%.*s%s", (*found)++ ? ", " : "", (int)disk_length(name), name, suffix);
		}
	}
}

char *health_missing(const struct health_facts *facts, const struct array_facts *array)
{
	struct text text = TEXT_NULL;
	unsigned found = 0, present = 0;
	const char *suffix = array->members ? array->member[0].name + disk_length(array->member[0].name) : "";

	for (unsigned i = 0; i < array->members; i++)
		present += !array->member[i].faulty;
	if (present < array->raid_disks)
		add_by_others(&text, facts, array, suffix, &found);
	unsigned lacking = array->raid_disks > array->members + found ? array->raid_disks - array->members - found : 0;
	if (lacking)
		text_add(&text, "%s%u %s", found ? ", " : "", lacking, lacking == 1 ? "member" : "members");
	return text_take(&text);
}

static void add_members(struct text *text, const struct array_facts *array, bool faulty, const char *word)
{
	for (unsigned i = 0; i < array->members; i++) {
		const struct member_facts *m = &array->member[i];
		if (faulty ? m->faulty : !m->faulty && !m->in_sync && m->slot >= 0)
			text_add(text, "%s member %s %s", text->length ? "," : "", m->name, word);
	}
}

static void judge_degraded(struct health *health, const struct health_facts *facts, const struct array_facts *array)
{
	struct text text = TEXT_NULL;
	add_members(&text, array, true, "failed");
	add_members(&text, array, false, "is being rebuilt");
	if (text.length && array->permille >= 0)
		text_add(&text, " (%d %%)", array->permille / 10);
	char *missing = health_missing(facts, array);
	if (*missing && *missing >= '0' && *missing <= '9')
		text_add(&text, "%s %s missing", text.length ? "," : "", missing);
	else if (*missing)
		text_add(&text, "%s member %s missing", text.length ? "," : "", missing);
	bool rebuilding = !*missing;
	for (unsigned i = 0; i < array->members; i++)
		rebuilding = rebuilding && !array->member[i].faulty;
	free(missing);
	char *why = text_take(&text);
	health_complain(health, "array %s is degraded%s%s", array->name, *why ? ":" : "", why);
	health_mark(health, health->count - 1, rebuilding ? COMPLAINT_PASSING : 0);
	free(why);
}

static void judge_array(struct health *health, const struct health_facts *facts, const struct array_facts *array)
{
	if (!array->there)
		health_complain(health, "array %s is missing", array->name);
	else if (array->degraded)
		judge_degraded(health, facts, array);
	else if (strcmp(array->action, "resync") == 0 || strcmp(array->action, "reshape") == 0 ||
		 strcmp(array->action, "recover") == 0) {
		health_complain(health, "array %s is in %s (%d %%)", array->name, array->action,
				array->permille < 0 ? 0 : array->permille / 10);
		health_mark(health, health->count - 1, COMPLAINT_PASSING);
	}
}

/* --- disks -------------------------------------------------------------------------------- */

/*
 * A disk that could replace the lost one: the only disk that is in no array. With several of them a person has to
 * choose.
 */
static const char *newcomer(const struct disk_set *disks)
{
	const char *name = NULL;
	for (unsigned i = 0; i < disks->count; i++) {
		const struct set_disk *d = &disks->disk[i];
		if (set_state_ours(d->state) || d->state == SET_STALE || *d->disk.busy || d->disk.removable ||
		    d->disk.size == 0 || strcmp(d->disk.transport, "usb") == 0 ||
		    strcmp(d->disk.transport, "san") == 0 || strcmp(d->disk.transport, "mmc") == 0)
			continue;
		if (name)
			return NULL;
		name = d->disk.name;
	}
	return name;
}

/* The lost disk itself, back in the machine. */
static const struct set_disk *back_again(const struct disk_set *disks, int number)
{
	for (unsigned i = 0; number && i < disks->count; i++)
		if (disks->disk[i].number == number && disks->disk[i].state == SET_STALE)
			return &disks->disk[i];
	return NULL;
}

static void judge_stale(struct health *health, const struct set_disk *d)
{
	char *who = disk_set_name_of(d);
	health_complain(health,
			"disk %d, %s, is in no array; put a new disk in, then run: ringctl disk replace sdX; or, if "
			"this one is sound, run: ringctl disk replace %s --erase",
			d->number, who, d->disk.name);
	free(who);
}

static void judge_disk(struct health *health, const struct disk_set *disks, const struct set_disk *d)
{
	const char *name = newcomer(disks);
	char *who = disk_set_name_of(d), *state = disk_set_state_of(d);
	if (d->state == SET_PARTLY)
		health_complain(health, "%s is %s", who, state);
	else if (name)
		health_complain(health, "%s %s%s; to use %s in its place, run: ringctl disk replace %s", who,
				d->state == SET_MISSING ? "is " : "", state, name, name);
	else
		health_complain(health, "%s %s%s; put a new disk in, then run: ringctl disk replace sdX", who,
				d->state == SET_MISSING ? "is " : "", state);
	free(who);
	free(state);
}

/* It still works, so it is not taken out before there is another one. */
static void judge_failing(struct health *health, const struct disk_set *disks, const struct set_disk *d)
{
	const char *name = newcomer(disks);
	const char *what = d->failing ? "expects to fail soon (SMART);"
			   : d->write_error
				   ? "has write errors;"
				   : "has unreadable blocks; if that lasts while both replicas are up to date:";
	char *who = disk_set_name_of(d);
	if (name)
		health_complain(health, "%s %s to use %s in its place, run: ringctl disk replace %s --number %d", who,
				what, name, name, d->number);
	else
		health_complain(health,
				"%s %s put a new disk into a free bay; or, if there is none, and you have a new disk, "
				"run: ringctl disk fail %s",
				who, what, d->disk.name);
	free(who);
}

static void judge_leaving(struct health *health, const struct set_disk *d)
{
	health_complain(health, "disk %d is being replaced; leave %s in until that is done", d->leaves, d->disk.name);
	health_mark(health, health->count - 1, COMPLAINT_PASSING);
}

static void judge_disks(struct health *health, const struct disk_set *disks)
{
	for (unsigned i = 0; i < disks->count; i++) {
		enum set_state state = disks->disk[i].state;
		const struct set_disk *back = state == SET_MISSING ? back_again(disks, disks->disk[i].number) : NULL;
		if (disks->disk[i].leaves)
			judge_leaving(health, &disks->disk[i]);
		else if (back)
			judge_stale(health, back);
		else if (state == SET_MISSING || state == SET_FAULTY || state == SET_PARTLY)
			judge_disk(health, disks, &disks->disk[i]);
		else if (set_state_ours(state) &&
			 (disks->disk[i].failing || disks->disk[i].write_error || disks->disk[i].unreadable))
			judge_failing(health, disks, &disks->disk[i]);
	}
}

/* --- the machine -------------------------------------------------------------------------- */

/* The number is in parentheses, so that an alarm knows the same trouble when it has changed. */
static void judge_heat(struct health *health, const char *part, int degrees)
{
	if (degrees)
		health_complain(health,
				"the %s is too hot (%d degrees Celsius); see that the fans turn, that no dust blocks "
				"the air, and that the room is cool",
				part, degrees);
}

/* Takes over clauses that another program found, one a line. */
static void repeat(struct health *health, const char *said, void (*say)(struct health *health, const char *format, ...))
{
	while (said && *said) {
		int length = (int)strcspn(said, "\n");
		if (starts_with(said, HEALTH_NOTE))
			health_remark(health, "%.*s", length - (int)strlen(HEALTH_NOTE), said + strlen(HEALTH_NOTE));
		else if (length)
			say(health, "%.*s", length, said);
		said += length + (said[length] != '\0');
	}
}

/* --- nodes, cluster ----------------------------------------------------------------------- */

/* Where the node does not answer, as the end of a clause; "": it answers. */
static const char *silence(const struct health_facts *facts, int i)
{
	bool lan = facts->reachable[i] == FACT_NO, ring = facts->ring_reachable[i] == FACT_NO;
	return lan && ring ? "answers neither on the LAN nor on the ring"
	       : lan	   ? "does not answer on the LAN"
	       : ring	   ? "does not answer on the ring"
			   : "";
}

/* One clause for each node, about the first thing that is missing. */
static void judge_nodes(struct health *health, const struct health_facts *facts)
{
	for (int i = 0; i < facts->cluster->n; i++) {
		const char *name = facts->cluster->node[i].name, *silent = silence(facts, i);
		bool absent = facts->corosync && facts->member[i] == FACT_NO;
		size_t first = health->count;
		if (absent)
			health_complain(health, "%s is not in the cluster%s%s", name, *silent ? " and " : "", silent);
		else if (*silent)
			health_complain(health, "%s %s", name, silent);
		else if (facts->pacemaker && facts->online[i] == FACT_NO)
			health_complain(health, "%s is not online in Pacemaker", name);
		health_mark(health, first, COMPLAINT_SHARED | (absent ? COMPLAINT_ABSENT : 0));
	}
}

/*
 * One of two nodes has quorum, unless it has waited for the other since it started. Only a person can know whether that
 * one is off.
 */
static void judge_quorum(struct health *health, const struct health_facts *facts)
{
	int other = 3 - facts->node;
	if (cluster_two_node(facts->cluster) && facts->member[other - 1] == FACT_NO)
		health_complain(health,
				"no quorum: %s waits for %s; if that node is off for good, run: ringctl drain %s "
				"--force REASON",
				node_name(facts, facts->node), node_name(facts, other), node_name(facts, other));
	else
		health_complain(
			health,
			"no quorum (%u of %u votes): Pacemaker stops all guests here; bring the missing nodes back",
			facts->votes, facts->expected);
	health_mark(health, health->count - 1, COMPLAINT_STOPPED);
}

static void judge_cluster(struct health *health, const struct health_facts *facts)
{
	if (!facts->corosync)
		health_complain(health, "Corosync is not running");
	else if (facts->quorate != FACT_YES)
		judge_quorum(health, facts);
	if (!facts->pacemaker) {
		health_complain(health, facts->ha_busy ? "Pacemaker does not answer" : "Pacemaker is not running");
		health_mark(health, health->count - 1, facts->ha_busy ? 0 : COMPLAINT_STOPPED);
	}
}

/* The node that sends knows better. */
static void judge_alarms(struct health *health, const struct health_facts *facts)
{
	size_t first = health->count;
	if (profile_has_alarm(facts->cluster->profile))
		repeat(health, facts->alarms_said, health_complain);
	health_mark(health, first, COMPLAINT_SHARED | COMPLAINT_HEARSAY);
}

/* A node that has gone on alone, by a person's word, passes too: a restart would stop its guests. */
const char *health_trial_lacks(const struct health_facts *facts)
{
	bool replica = false, others = false, answer = false;
	for (int minor = MINOR_OWN; minor <= MINOR_COPY; minor++)
		replica |= facts->mounted[minor] || facts->volume[minor].connection >= DRBD_CONNECTED;
	for (int i = 0; i < facts->cluster->n; i++) {
		others |= i + 1 != facts->node && facts->member[i] == FACT_YES;
		answer |= i + 1 != facts->node && facts->reachable[i] == FACT_YES;
	}
	return !facts->drbd_loaded		? "it had no DRBD"
	       : facts->quorate != FACT_YES	? "the node did not join its cluster"
	       : !replica			? "no volume was connected"
	       : others				? (answer ? NULL : "no other node answered on the LAN")
	       : facts->lan.carrier != FACT_YES ? "the LAN had no link"
						: NULL;
}

static void judge_kernel(struct health *health, const struct kernel_facts *kernel)
{
	char *news = kernel_news(kernel);
	repeat(health, news, kernel_state(kernel) == KERNEL_FAILED ? health_complain : health_remark);
	free(news);
}

/* The words stay the same from day to day, or each day would bring a new alarm. */
static void judge_certificate(struct health *health, const struct health_facts *facts)
{
	char day[16];
	struct tm tm;
	time_t until = facts->certificate_until;
	size_t first = health->count;
	if (!until || !facts->date || until - facts->date >= CERTIFICATE_NOTICE)
		return;
	strftime(day, sizeof day, "%F", gmtime_r(&until, &tm));
	health_complain(health,
			HEALTH_CERTIFICATE
			"is valid only until %s; renew its file beside the profile, and run: ringlet apply",
			day);
	health_mark(health, first, COMPLAINT_SHARED);
}

bool health_is_newcomer(const struct health_facts *facts)
{
	return facts->quorate != FACT_YES && facts->ports &&
	       cabling_is_newcomer(facts->cluster, facts->node, facts->ports, facts->port_count);
}

/* Of a newcomer only the machine is judged: it lacks everything else for one reason. */
void health_judge(struct health *health, const struct health_facts *facts)
{
	bool spoken[2] = {true, true}, newcomer = health_is_newcomer(facts);
	*health = (struct health)HEALTH_NULL;
	if (newcomer)
		health_complain(health, CABLING_NEWCOMER, node_name(facts, facts->node));
	if (facts->ring_changes) {
		health_complain(health, "a node is being added or removed; if 'ringlet apply' has ended, run it again");
		health_mark(health, health->count - 1, COMPLAINT_SHARED);
	}
	repeat(health, facts->faults, health_complain);
	if (!facts->drbd_loaded)
		health_complain(health, "the drbd module is not loaded; to see why, run: modprobe drbd");
	else if (!newcomer)
		for (int minor = MINOR_OWN; minor <= MINOR_COPY; minor++) {
			size_t before = health->count;
			judge_volume(health, facts, minor);
			spoken[minor] = health->count > before;
		}
	if (!newcomer)
		health_judge_ha(health, facts, spoken);
	health_judge_ups(health, facts);
	judge_disks(health, &facts->disks);
	for (int i = 0; i < ARRAYS; i++)
		judge_array(health, facts, &facts->array[i]);
	judge_heat(health, "processor", facts->processor_hot);
	judge_heat(health, "memory", facts->memory_hot);
	repeat(health, facts->boot_said, health_complain); /* here no disk is opened */
	judge_kernel(health, &facts->kernel);
	repeat(health, facts->older_said, health_remark);
	repeat(health, facts->updates_said, health_remark);
	repeat(health, facts->job_said, health_complain);
	if (facts->job_said && *facts->job_said)
		health_mark(health, health->count - 1, COMPLAINT_SHARED);
	if (facts->unfetched)
		health_remark(health, "profile and secrets have changed, and backups cannot be read without them; "
				      "download them in the web interface, under Cluster");
	repeat(health, facts->clock_said, health_remark);
	if (facts->root_read_only)
		health_complain(health, "the root file system is read-only after an error; to see it, run: dmesg");
	for (int minor = 0; minor < 2; minor++)
		if (facts->volume_full[minor])
			health_complain(health,
					"%s is full, so guests with thin disks or snapshots stop; delete a snapshot or "
					"an ISO, or move a guest",
					health_volume_plan(facts, minor)->name);
		else if (facts->volume_short[minor])
			health_complain(health,
					"%s has less than a tenth free, and its snapshots and clones can fill that; "
					"delete one, or move a guest",
					health_volume_plan(facts, minor)->name);
	if (facts->root_full)
		health_complain(health, "the root file system is full");
	if (facts->boot_full)
		health_complain(health, "/boot is full; to remove old kernels, run: apt autoremove");
	if (newcomer)
		return;
	health_judge_ring(health, facts);
	judge_nodes(health, facts);
	judge_cluster(health, facts);
	judge_alarms(health, facts);
	judge_certificate(health, facts);
}
