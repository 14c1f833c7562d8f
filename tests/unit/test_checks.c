/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Each part of a cluster against each way to fail. A cell of the table is a finding, or says why it cannot be. The
 * facts of three nodes go through to status, JSON and mail, also in pairs of faults, and also with nonsense for all
 * texts.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "unit.h"
#include "plan/alarm/alarm.h"
#include "plan/alarm/metrics.h"
#include "plan/profile/profile_values.h"
#include "plan/check/causes.h"
#include "plan/check/evaluate.h"
#include "plan/check/relay.h"
#include "plan/health/proof_json.h"
#include "plan/health/tolerance.h"
#include "plan/scrub/scrub_record.h"
#include "proven.h"
#include "planned.h"

#define NOON 1766491200 /* 2025-12-23 12:00 UTC */
#define NODES 3
#define COUNT(array) (sizeof(array) / sizeof *(array))

/* --- the cluster ---------------------------------------------------------------------------- */

/* r1 is on node1 and node3, over cable 3; r2 on node2 and node1; r3 on node3 and node2. Each has a guest. */
static struct profile profile;
static struct cluster cluster;
static struct health_facts seen[NODES];
static struct ha_guest guests[NODES][NODES];
static struct ha_mute mutes[1];
static bool dead[NODES];

#define EACH_NODE(f) for (struct health_facts *f = seen; f < seen + NODES; f++)
#define NODE1 (&seen[0])
#define NODE2 (&seen[1])
#define NODE3 (&seen[2])

static int plan(void **state)
{
	(void)state;
	plan_text(
		&cluster, &profile, "00000000-0000-4000-8000-000000000001",
		"[cluster]\nname=t\nnetwork=192.0.2.0/24\ngateway=192.0.2.254\n"
		"root-password-hash=$5$abcdefgh$yCRyZsKWBzTVQmVpZoVyNYb1sU8OUNJgIMjhkVbOdT9\n"
		"[alarm]\nhook=http://192.0.2.9/x\n[backup]\nto=sftp:b@192.0.2.9:/b\nappend-only=on\n"
		"[web]\nadmin=anna\nroot-login=off\n"
		"[node node1]\naddress=192.0.2.1\n[node node2]\naddress=192.0.2.2\n[node node3]\naddress=192.0.2.3\n");
	profile.cable_speed = 1000;
	return 0;
}

static void well_machine(struct health_facts *f)
{
	for (int i = 0; i < ARRAYS; i++) {
		f->array[i].there = true;
		f->array[i].raid_disks = f->array[i].members = 4;
		strcpy(f->array[i].level, "raid10");
		for (int m = 0; m < 4; m++) {
			f->array[i].member[m] = (struct member_facts){.slot = m, .in_sync = true};
			sprintf(f->array[i].member[m].name, "sd%c%d", 'a' + m, i + 2);
		}
	}
	f->volume[MINOR_OWN] = (struct drbd_state){DRBD_CONNECTED,  ROLE_PRIMARY,   ROLE_SECONDARY, DISK_UP_TO_DATE,
						   DISK_UP_TO_DATE, .permille = -1, .left = -1};
	f->volume[MINOR_COPY] = (struct drbd_state){DRBD_CONNECTED,  ROLE_SECONDARY, ROLE_PRIMARY, DISK_UP_TO_DATE,
						    DISK_UP_TO_DATE, .permille = -1, .left = -1};
	f->mounted[MINOR_OWN] = f->bridged = f->drbd_loaded = true;
}

static void well(void)
{
	static const struct link_facts up = {true, FACT_YES, 1000, true, 9000};
	memset(dead, 0, sizeof dead);
	EACH_NODE (f) {
		health_facts_init(f, &cluster, (int)(f - seen) + 1);
		well_machine(f);
		prove_all(f);
		f->date = NOON;
		f->lan = up;
		f->corosync = f->pacemaker = true;
		f->listening = f->quorate = FACT_YES;
		f->votes = f->expected = NODES;
		f->ha = (struct ha_facts){
			.fencing = true, .config = true, .watchdog = "iTCO_wdt", .watchdog_active = true};
		f->ha.guest = guests[f - seen];
		f->ha.guests = NODES;
		for (int i = 0; i < NODES; i++) {
			f->reachable[i] = f->ring_reachable[i] = f->member[i] = f->online[i] = FACT_YES;
			f->cable_answers[i] = FACT_YES;
			f->cable[i] = up;
			f->way[i] = (struct way){WAY_DIRECT, i + 1};
			f->ha.volume[i] = (struct ha_volume){
				.promoted = i + 1, .mounted = i + 1, .good = {true, true}, .scored = {true, true}};
			f->ha.guest[i] =
				(struct ha_guest){.volume = i + 1, .node = i + 1, .wanted = true, .stored = NOON};
			sprintf(f->ha.guest[i].name, "guest%d", i + 1);
		}
	}
}

/* --- faults --------------------------------------------------------------------------------- */

static void disconnect(struct drbd_state *d)
{
	d->connection = DRBD_WF_CONNECTION;
	d->peer_role = ROLE_UNKNOWN;
	d->peer_disk = DISK_UNKNOWN;
}

/* node3's replica of r1 is given up. */
static void replica_dead(void)
{
	disconnect(&NODE1->volume[MINOR_OWN]);
	disconnect(&NODE3->volume[MINOR_COPY]);
	EACH_NODE (f) {
		f->ha.volume[0].only = 1;
		f->ha.volume[0].good[1] = false;
	}
}

static void replica_hung(void)
{
	NODE1->volume[MINOR_OWN].suspended = true;
	disconnect(&NODE1->volume[MINOR_OWN]);
}

static void replica_stale(void)
{
	NODE1->volume[MINOR_OWN].connection = DRBD_SYNC_SOURCE;
	NODE3->volume[MINOR_COPY].connection = DRBD_SYNC_TARGET;
	NODE1->volume[MINOR_OWN].peer_disk = NODE3->volume[MINOR_COPY].disk = DISK_INCONSISTENT;
	NODE1->volume[MINOR_OWN].permille = NODE3->volume[MINOR_COPY].permille = 430;
	NODE2->ha.volume[0].good[1] = false;
}

static void replica_lossy(void)
{
	NODE1->faults =
		"data-lost\tguest1\t\tguest guest1 has lost data in disk1.raw that no disk could read; restore it\n";
}

static void put_disk(enum set_state state)
{
	NODE2->disks.count = 1;
	NODE2->disks.disk[0] = (struct set_disk){.number = 4, .state = state, .disk = {.name = "sdd", .serial = "S4"}};
}

static void disk_dead(void)
{
	put_disk(SET_MISSING);
	for (int i = 0; i < ARRAYS; i++) {
		NODE2->array[i].members = 3;
		NODE2->array[i].degraded = 1;
	}
}

static void disk_lossy(void)
{
	put_disk(SET_IN_SYNC);
	NODE2->disks.disk[0].write_error = true;
}

static void disk_stale(void)
{
	disk_dead();
	NODE2->disks.disk[NODE2->disks.count++] =
		(struct set_disk){.number = 4, .state = SET_STALE, .disk.name = "sde"};
}

static void disk_slow(void)
{
	EACH_NODE (f)
		f->proof[0].slow = (struct slow_disk){"sdb", "S2", 333, 4};
}

static void probe(int node, enum probe which, struct probe_result result)
{
	EACH_NODE (f)
		f->proof[node - 1].probe[which] = result;
}

#define HANGS ((struct probe_result){PROBE_PASSED, 50})
#define FAILS ((struct probe_result){PROBE_FAILED, 0})

static void array_hung(void)
{
	probe(3, PROBE_COPY, HANGS);
	replica_dead();
}

static void disk_hung(void)
{
	probe(1, PROBE_OWN, HANGS);
	EACH_NODE (f)
		strcpy(f->ha.volume[0].stalled, "see dmesg");
}

static void array_dead(void)
{
	probe(3, PROBE_COPY, FAILS);
	NODE3->array[3].there = false;
	NODE3->volume[MINOR_COPY].disk = NODE1->volume[MINOR_OWN].peer_disk = DISK_DISKLESS;
}

static void array_lossy(void)
{
	NODE2->faults =
		"array-unreadable\town\tringctl scrub\tarray own has unreadable blocks (2); run: ringctl scrub\n";
}

static void array_stale(void)
{
	NODE2->array[2].degraded = 1;
	NODE2->array[2].member[1].in_sync = false;
	NODE2->array[2].permille = 120;
}

static void root_dead(void)
{
	probe(1, PROBE_ROOT, FAILS);
	NODE1->root_read_only = true;
}

static void root_hung(void)
{
	probe(1, PROBE_ROOT, HANGS);
}

static void libvirt_dead(void)
{
	probe(2, PROBE_LIBVIRT, FAILS);
}

static void libvirt_hung(void)
{
	probe(2, PROBE_LIBVIRT, HANGS);
}

static void detour(void)
{
	NODE1->way[2] = NODE3->way[0] = (struct way){WAY_ROUND, 2};
}

static void cable_dead(void)
{
	NODE1->cable[2].carrier = NODE3->cable[2].carrier = FACT_NO;
	detour();
}

static void cable_hung(void)
{
	NODE1->cable_answers[2] = NODE3->cable_answers[2] = FACT_NO;
	detour();
}

static void cable_slow(void)
{
	NODE1->cable[2].speed = 100;
}

static void cable_lossy(void)
{
	EACH_NODE (f)
		f->proof[0].cable[2] = f->proof[2].cable[2] =
			(struct cable_quality){CABLE_LOSSY, CABLE_LOSES_FRAMES, 50, true};
	detour();
}

static void off_the_lan(void)
{
	NODE1->reachable[1] = NODE3->reachable[1] = NODE2->reachable[0] = NODE2->reachable[2] = FACT_NO;
}

static void lan_dead(void)
{
	NODE2->lan.carrier = FACT_NO;
	off_the_lan();
}

static void lan_hung(void)
{
	NODE2->faults = "lan-deaf\t\t\tlan0 has a link, but nobody answers on it; check the switch's port\n";
	off_the_lan();
}

static void lan_lossy(void)
{
	NODE1->reachable[2] = FACT_NO; /* by chance */
	EACH_NODE (f) {
		f->proof[0].sample[SAMPLE_LAN] = 1 << 2;
		f->proof[2].sample[SAMPLE_LAN] = 1 << 1;
	}
}

static void replica_flaps(void)
{
	EACH_NODE (f)
		f->proof[2].sample[SAMPLE_FLAPPING] = 1 << 0;
}

static void memory_low(void)
{
	EACH_NODE (f)
		f->proof[2].sample[SAMPLE_LOW] = true;
}

/* node3 has been gone for 70 s, and r3 has failed over to node2. */
static void node_dead(void)
{
	dead[2] = true;
	replica_dead();
	disconnect(&NODE2->volume[MINOR_COPY]);
	NODE2->volume[MINOR_COPY].role = ROLE_PRIMARY;
	NODE2->mounted[MINOR_COPY] = true;
	NODE1->cable[2].carrier = NODE2->cable[1].carrier = FACT_NO;
	EACH_NODE (f) {
		f->reachable[2] = f->ring_reachable[2] = f->member[2] = f->online[2] = FACT_NO;
		f->votes = 2;
		f->proof[2].age = 70;
		f->ha.volume[2] = (struct ha_volume){.promoted = 2, .mounted = 2, .only = 2, .good = {false, true}};
		f->ha.guest[2].node = 2;
	}
}

/* Corosync and Pacemaker go on, but nothing else does. */
static void node_hung(void)
{
	EACH_NODE (f)
		f->proof[1].age = PROOF_STALE;
}

static void node_slow(void)
{
	NODE2->pacemaker = false;
	NODE2->ha_busy = true;
}

static void node_stale(void)
{
	EACH_NODE (f)
		strcpy(f->proof[2].release, "0.6.0");
}

static void profile_stale(void)
{
	EACH_NODE (f)
		for (int i = 0; i < 2; i++) {
			f->proof[i].profile_time = NOON - 1000;
			strcpy(f->proof[i].profile_id, "b");
		}
}

static void profile_hung(void)
{
	EACH_NODE (f)
		f->job_said = "the job 'apply' on node1 has stopped before its end; continue it\n";
}

static void backup_stale(void)
{
	EACH_NODE (f)
		f->ha.guest[1].stored = NOON - 31 * 3600;
}

static void backup_lossy(void)
{
	EACH_NODE (f)
		f->ha.spoiled = true;
}

/* --- the table ------------------------------------------------------------------------------ */

static const char *const parts[] = {"memory", "disk", "array",	 "root",    "replica", "cable",
				    "LAN",    "node", "libvirt", "profile", "backup"};
static const char *const ways[] = {"dead", "hung", "slow", "lossy", "stale"};

/* id: of the headline on the node `viewer`. can_lose: the nodes that it calls spare. Without a fault, id says why. */
static const struct cell {
	void (*fault)(void);
	const char *id;
	int viewer;
	const char *can_lose;
} table[COUNT(parts)][COUNT(ways)] = {
	{{memory_low, "node3/memory-low", 2, "23"},
	 {.id = "memory does not hang; its node does"},
	 {.id = "there is no swap"},
	 {.id = "its errors are those of its node"},
	 {.id = "it keeps nothing over a restart"}},
	{{disk_dead, "node2/disk-missing/4", 2, "123"},
	 {disk_hung, "node1/array-hangs/own", 2, "1"},
	 {disk_slow, "node1/disk-slow/sdb", 3, "123"},
	 {disk_lossy, "node2/disk-failing/4", 2, "123"},
	 {disk_stale, "node2/disk-failed/4", 2, "123"}},
	{{array_dead, "node3/array-hangs/copy", 3, "3"},
	 {array_hung, "node3/array-hangs/copy", 3, "3"},
	 {.id = "an array is as slow as its slowest disk; all disks together have nothing to be compared with"},
	 {array_lossy, "node2/array-unreadable/own", 2, "123"},
	 {array_stale, "node2/array-rebuilding/own", 2, "123"}},
	{{root_dead, "node1/root-hangs", 1, "1"},
	 {root_hung, "node1/root-hangs", 2, "1"},
	 {.id = "it is a slow disk; from 45 s for a write on, it hangs"},
	 {.id = "after an error ext4 turns read-only, which is dead"},
	 {.id = "its content is the node's release and the profile"}},
	{{replica_dead, "replica-missing/r1", 3, "23"},
	 {replica_hung, "volume-frozen/r1", 1, "123"},
	 {replica_flaps, "replica-flapping/r1", 2, "123"},
	 {replica_lossy, "node1/data-lost/guest1", 1, "123"},
	 {replica_stale, "replica-syncing/r1", 1, "23"}},
	{{cable_dead, "node1/cable-down/to-node3", 1, "123"},
	 {cable_hung, "node3/cable-down/to-node1", 3, "123"},
	 {cable_slow, "node1/cable-slow/to-node3", 1, "123"},
	 {cable_lossy, "cable-lossy/3", 1, "123"},
	 {.id = "a cable holds no state"}},
	{{lan_dead, "node2/lan-down", 2, "123"},
	 {lan_hung, "node2/lan-deaf", 2, "123"},
	 {.id = "it carries no mirror, and the profile names no speed for it"},
	 {lan_lossy, "lan-lossy/node3", 1, "123"},
	 {.id = "a LAN holds no state"}},
	{{node_dead, "node-down/node3", 1, ""},
	 {node_hung, "node2/proof-missing", 1, "2"},
	 {node_slow, "node2/pacemaker-busy", 2, ""},
	 {.id = "memory errors come from `ringctl monitor hardware`; tests/cli/ringctl-monitor.sh has them"},
	 {node_stale, "node3/release-older", 1, "123"}},
	{{libvirt_dead, "node2/libvirt-hangs", 1, "2"},
	 {libvirt_hung, "node2/libvirt-hangs", 3, "2"},
	 {.id = "from 45 s for an answer on, it hangs"},
	 {.id = "its socket loses nothing"},
	 {.id = "it keeps no definitions: they are on the volumes"}},
	{{.id = "without a profile there is no cluster to check: ringctl ends with status 3"},
	 {profile_hung, "job-stopped", 2, "123"},
	 {.id = "a change that makes no progress has hung"},
	 {.id = "a profile that has lost lines is another one, which is stale"},
	 {profile_stale, "node3/profile-older", 1, "123"}},
	{{backup_stale, "backup-overdue/guest2", 1, "123"},
	 {.id = "a backup that hangs is not stored, which is dead"},
	 {.id = "one that is too slow is overdue, too"},
	 {backup_lossy, "backup-damaged", 1, "123"},
	 {.id = "an old backup is what dead shows as"}},
};

#define CELLS (COUNT(parts) * COUNT(ways))
#define EACH_FAULT(c) for (const struct cell *c = next_fault(NULL); c; c = next_fault(c))

static const struct cell *next_fault(const struct cell *c)
{
	const struct cell *const first = (const struct cell *)table;
	for (c = c ? c + 1 : first; c < first + CELLS; c++)
		if (c->fault)
			return c;
	return NULL;
}

/* --- from facts to status and mail ------------------------------------------------------------- */

static bool nonsense;

static void scramble(struct finding *f)
{
	static unsigned count;
	finding_set(&f->text, "x%u", count++);
	*f->summary = *f->effect = '\0';
}

/* As a script or the page gets them: through the JSON of the status. */
static struct findings status_of(const struct health_facts *facts)
{
	struct findings all, read;
	struct json_object *status = json_object_new_object();
	evaluate(&all, facts, NULL);
	FOR_EACH_FINDING (f, &all)
		if (nonsense)
			scramble(f);
	json_put_bool(status, "healthy", !findings_problems(&all));
	json_object_object_add(status, "findings", findings_json(&all));
	assert_true(findings_of_status(&read, status));
	json_object_put(status);
	findings_free(&all);
	return read;
}

static const char *spare_nodes(const struct health_facts *facts)
{
	static char digits[NODES + 1];
	struct tolerance_facts tolerance;
	size_t count = 0;
	tolerance_of(&tolerance, facts);
	for (int i = 0; facts->pacemaker && i < NODES; i++)
		if (tolerance_nodes(&tolerance) & 1U << i)
			digits[count++] = (char)('1' + i);
	digits[count] = '\0';
	return digits;
}

/* One minute's look. */
static void look(struct alarm_state *memory, int64_t now)
{
	struct alarm_facts facts = {.cluster = &cluster, .now = now, .sender = 1};
	EACH_NODE (node) {
		struct findings all = FINDINGS_NULL;
		facts.reports[node - seen] = !dead[node - seen];
		facts.unproven[node - seen] = !proof_is_fresh(&NODE1->proof[node - seen]);
		if (!dead[node - seen])
			evaluate(&all, node, NULL);
		FOR_EACH_FINDING (f, &all) {
			if (nonsense)
				scramble(f);
			struct json_object *json = alarm_finding_json(f);
			if (f->urgency > URGENCY_NOTE && !(f->flags & CHECK_IS_INDIRECT))
				alarm_add(&facts, alarm_finding_read(json, &cluster, node->node));
			json_object_put(json);
		}
		findings_free(&all);
	}
	alarm_decide(memory, &facts);
	alarm_facts_free(&facts);
	struct json_object *json = alarm_state_json(memory);
	alarm_state_free(memory);
	alarm_state_read(memory, json, &cluster);
	json_object_put(json);
}

/* After the trouble has lasted for two minutes. */
static struct alarm_state alarms(void)
{
	struct alarm_state memory = {.begun = NOON, .first = NOON, .alive = NOON};
	for (int minute = 0; minute <= 2; minute++)
		look(&memory, NOON + minute * 60);
	return memory;
}

/* All that programs decide, as one text. */
static char *decisions(void)
{
	struct text text = TEXT_NULL;
	EACH_NODE (node) {
		struct findings all = status_of(node);
		char *metrics = metrics_text(&all, node);
		FOR_EACH_FINDING (f, &all)
			text_add(&text, "%s %s %d %d %d|", f->code, f->cause, finding_blocks_work(f), f->percent,
				 f->urgency);
		text_add(&text, "%s", metrics);
		free(metrics);
		findings_free(&all);
	}
	struct alarm_state memory = alarms();
	well();
	for (int minute = 3; minute < 12; minute += 4)
		look(&memory, NOON + minute * 60);
	for (size_t i = 0; i < memory.messages; i++)
		text_add(&text, "%s %d|", memory.message[i].kind, !strstr(memory.message[i].text, "Look at it now"));
	alarm_state_free(&memory);
	return text_take(&text);
}

/* --- the tests ------------------------------------------------------------------------------ */

static void rows_are_complete(void **state)
{
	(void)state;
	for (enum check_id id = 0; id < CHECKS; id++) {
		const struct check_spec *c = &checks[id];
		unsigned earlier = 0;
		assert_true(c->code && c->urgency && *c->meaning);
		assert_int_equal(check_by_code(c->code), id);
		assert_true(*c->advice || c->flags & CHECK_HEALS || c->urgency == URGENCY_NOTE || id >= CHECK_NOTICE);
		assert_false(
			c->urgency == URGENCY_CRITICAL && c->flags & (CHECK_HEALS | CHECK_ALLOWS_WORK) &&
			id != CHECK_GUEST_NO_MEMORY &&	 /* overcommit = yes has to be applied just then */
			id != CHECK_VOLUME_ROLLED_BACK); /* its harm is done, and 0.6.0 may have left it as a note */
		assert_true(id == 0 || c->part >= c[-1].part);
		for (enum check_id other = 0; other < id; other++)
			earlier |= checks[other].is;
		if (c->follows & ~earlier)
			fail_msg("%s comes before a cause of it", c->code);
	}
}

static void a_sound_cluster(void **state)
{
	(void)state;
	well();
	EACH_NODE (node) {
		struct findings all = status_of(node);
		assert_int_equal(all.count, 0);
		assert_string_equal(spare_nodes(node), "123");
		findings_free(&all);
	}
	struct alarm_state memory = alarms();
	assert_int_equal(memory.messages, 0);
	alarm_state_free(&memory);
}

/* One fault is one headline, without DRBD's own words, and one mail unless it mends itself. */
static void each_cell(void **state)
{
	(void)state;
	for (size_t i = 0; i < CELLS; i++) {
		const struct cell *c = &table[i / COUNT(ways)][i % COUNT(ways)];
		assert_non_null(c->id);
		if (!c->fault)
			continue;
		well();
		c->fault();
		struct findings all = status_of(&seen[c->viewer - 1]);
		struct alarm_state memory = alarms();
		char *id = all.count ? finding_id(all.list) : xstrdup("nothing"), *line = findings_line(&all);
		size_t causes = 0;
		FOR_EACH_FINDING (f, &all)
			causes += !*f->cause;
		if (strcmp(id, c->id) != 0 || causes != 1 ||
		    strcmp(spare_nodes(&seen[c->viewer - 1]), c->can_lose) != 0 || strstr(line, "WFConnection"))
			fail_msg("%s %s: %s with %zu causes, can lose '%s': %s", parts[i / COUNT(ways)],
				 ways[i % COUNT(ways)], id, causes, spare_nodes(&seen[c->viewer - 1]), line);
		assert_int_equal(all.list->since > 0, true);
		assert_int_equal(memory.messages, all.list->urgency > URGENCY_NOTE && !(all.list->flags & CHECK_HEALS));
		free(line);
		free(id);
		alarm_state_free(&memory);
		findings_free(&all);
	}
}

/* What is critical on any node is in the mail, and the mail does not leave it until the morning. */
static void pairs_hide_nothing(void **state)
{
	(void)state;
	EACH_FAULT (one)
		for (const struct cell *two = one; two; two = next_fault(two)) {
			well();
			one->fault();
			two->fault();
			struct alarm_state memory = alarms();
			const char *mail = memory.messages ? memory.message[0].text : "";
			for (const struct health_facts *node = seen; node < seen + NODES; node++) {
				struct findings all;
				evaluate(&all, node, NULL);
				FOR_EACH_FINDING (f, &all) {
					char *summary = finding_summary(f, "");
					if (!dead[node - seen] && f->urgency == URGENCY_CRITICAL &&
					    (!strstr(mail, summary) || strstr(mail, "morning") ||
					     findings_urgency(&all, all.list) != URGENCY_CRITICAL))
						fail_msg("%s and %s: '%s' is played down: %s", one->id, two->id,
							 summary, mail);
					free(summary);
				}
				findings_free(&all);
			}
			alarm_state_free(&memory);
		}
}

static void texts_decide_nothing(void **state)
{
	(void)state;
	EACH_FAULT (one)
		for (const struct cell *two = one; two; two = next_fault(two)) {
			char *decided[2];
			for (int i = 0; i < 2; i++) {
				well();
				one->fault();
				two->fault();
				nonsense = i;
				decided[i] = decisions();
			}
			nonsense = false;
			assert_string_equal(decided[0], decided[1]);
			free(decided[0]);
			free(decided[1]);
		}
}

static void headline_is(const struct health_facts *node, const char *expected)
{
	struct findings all;
	evaluate(&all, node, NULL);
	char *line = finding_headline(all.list, cluster.node[node->node - 1].name, NOON);
	assert_string_equal(line, expected);
	free(line);
	findings_free(&all);
}

static void a_dead_node(void **state)
{
	(void)state;
	well();
	node_dead();
	headline_is(NODE1, "node3 is down (since 11:58 UTC). Its guest runs on node2. Switch it on, or replace it.");
	struct alarm_state memory = alarms();
	assert_string_equal(memory.message[0].subject, "t: node3 is down");
	assert_non_null(strstr(memory.message[0].text, "\n    - r1 runs without its replica on node3\n"));
	alarm_state_free(&memory);
	NODE1->ha.guest[2].node = 3; /* before the failover */
	NODE1->ha.guest[1] = (struct ha_guest){"off", .volume = 3};
	headline_is(
		NODE1,
		"node3 is down (since 11:58 UTC). 1 of its 2 guests does not run, 1 is switched off. Switch it on, or "
		"replace it.");
}

static void a_standby_hangs(void **state)
{
	(void)state;
	well();
	array_hung();
	EACH_NODE (node) {
		struct findings all = status_of(node);
		char *line = findings_line(&all);
		assert_null(strstr(line, "replica on node1"));
		free(line);
		findings_free(&all);
		headline_is(node, "the disks of node3 hang below r1 (array copy) (since 11:59 UTC). The guests of r1 "
				  "go on without a "
				  "mirror, on node1. To see which disk it is, run: journalctl -k -e");
	}
}

/* Its own alarms could not be saved or sent. */
static void a_hung_node_does_not_speak(void **state)
{
	(void)state;
	well();
	root_hung();
	EACH_NODE (node)
		assert_int_equal(alarm_elect_sender(node, (int64_t[NODES_MAX]){NOON, NOON, NOON}, NOON), 2);
}

/* Sticks of two profiles: no history says which is newer. */
static void the_odd_profile_is_named(void **state)
{
	(void)state;
	well();
	strcpy(NODE2->proof[0].profile_id, "b");
	struct findings all = status_of(NODE2);
	assert_true(all.count == 1 && findings_by_id(&all, "node1/profile-older"));
	findings_free(&all);
}

static void a_mute_restores_no_promise(void **state)
{
	(void)state;
	well();
	node_dead();
	mute_key(mutes[0].key, "node-down/node3");
	mutes[0].until = NOON + 3600;
	EACH_NODE (f) {
		f->ha.mute = mutes;
		f->ha.mutes = 1;
	}
	struct findings all = status_of(NODE1);
	struct alarm_state memory = alarms();
	assert_true(all.list->muted_until == NOON + 3600 && finding_blocks_work(all.list));
	assert_string_equal(spare_nodes(NODE1), "");
	assert_int_equal(memory.messages, 0);
	NODE1->ha.guest[2].failed = true; /* what is critical gets through */
	for (int minute = 3; minute < 5; minute++)
		look(&memory, NOON + minute * 60);
	assert_string_equal(memory.message[0].subject, "t: guest guest3 has failed on node2");
	assert_non_null(strstr(memory.message[0].text,
			       "Still wrong:\n\n  node3 is down (since 11:58 UTC) (muted until 13:00 UTC)"));
	EACH_NODE (f)
		f->date += 3600;
	look(&memory, NOON + 3600);
	assert_string_equal(memory.message[1].subject, "t: node3 is down");
	alarm_state_free(&memory);
	findings_free(&all);
}

/* A slow disk does not cut a mirror as a rule, so that is news. */
static void a_worse_fault_is_told(void **state)
{
	(void)state;
	well();
	disk_slow();
	struct alarm_state memory = alarms();
	replica_dead();
	for (int minute = 3; minute < 5; minute++)
		look(&memory, NOON + minute * 60);
	assert_int_equal(memory.messages, 2);
	assert_string_equal(memory.message[1].subject, "t: r1 runs without its replica on node3");
	alarm_state_free(&memory);
}

static void a_missing_proof_is_no_all_clear(void **state)
{
	(void)state;
	well();
	libvirt_hung();
	struct alarm_state memory = alarms();
	node_hung();
	for (int minute = 3; minute < 30; minute++)
		look(&memory, NOON + minute * 60);
	assert_int_equal(memory.messages, 2);
	assert_string_equal(memory.message[1].kind, "wrong");
	alarm_state_free(&memory);
}

static void the_lan_blames_only_with_reason(void **state)
{
	(void)state;
	well();
	NODE2->proof[0].sample[SAMPLE_LAN] = 1 << 2; /* one way has two ends */
	headline_is(NODE2, "the LAN loses frames between node1 and node3 (since 12:00 UTC). Check the cable and the "
			   "switch's port.");
	NODE2->proof[0].sample[SAMPLE_LAN_LOSS] = 125;
	headline_is(NODE2,
		    "the LAN loses frames between node1 and node3 (12.5 % of round trips) (since 12:00 UTC). Check "
		    "the cable and the switch's port.");
	NODE2->proof[2].sample[SAMPLE_LAN] = 1 << 1;
	NODE2->proof[2].sample[SAMPLE_LAN_LOSS] = 200;
	headline_is(NODE2,
		    "the LAN port of node3 loses frames (20.0 % of round trips) (since 12:00 UTC). Check the cable "
		    "and the switch's port.");
	NODE2->proof[1].sample[SAMPLE_LAN] = 1 << 0 | 1 << 2; /* all ways: the switch */
	struct findings all = status_of(NODE2);
	assert_true(all.count == 1 && findings_by_id(&all, "lan-lossy"));
	findings_free(&all);
	well();
	lan_lossy();
	node_dead();
	all = status_of(NODE2);
	FOR_EACH_FINDING (f, &all)
		assert_int_not_equal(f->check, CHECK_LAN_LOSSY);
	findings_free(&all);
}

static bool misses_tunnel(void)
{
	struct findings all = status_of(NODE1);
	const bool misses = findings_by_id(&all, "tunnel-down/node2");
	findings_free(&all);
	return misses;
}

/* The route of last resort is tried while nothing needs it. */
static void a_tunnel_is_missed(void **state)
{
	(void)state;
	well();
	assert_false(misses_tunnel());
	NODE1->tunnel_reachable[1] = FACT_NO;
	assert_true(misses_tunnel());
	NODE1->reachable[1] = FACT_NO;
	assert_false(misses_tunnel());
	NODE1->reachable[1] = FACT_YES;
	strcpy(NODE1->proof[1].release, "0.0.9");
	assert_false(misses_tunnel());
}

static void a_standby_needs_memory(void **state)
{
	(void)state;
	well();
	for (int i = 0; i < NODES; i++)
		NODE2->ha.guest[i].cost = 4096;
	assert_string_equal(spare_nodes(NODE2), "123"); /* node3's release does not tell */
	NODE2->ha.memory[2] = 8192;
	assert_string_equal(spare_nodes(NODE2), "123");
	NODE2->ha.memory[2] = 8000;
	assert_string_equal(spare_nodes(NODE2), "123"); /* r3 makes way */
	NODE2->ha.memory[1] = 8000;
	char *text = tolerance_of_nodes(NODE2);
	assert_string_equal(text, "any one node except node1: guests would lack memory without node1");
	free(text);
	NODE2->ha.guest[2].priority = PRIORITY_LOW;
	assert_string_equal(spare_nodes(NODE2), "123");
}

/* --- guests that cannot write --------------------------------------------------------------- */

#define EACH_R1(v)                                                                                                     \
	EACH_NODE (f)                                                                                                  \
		for (struct ha_volume *v = f->ha.volume; v == f->ha.volume; v++)

/* Both replicas have lost a block, and its repair has stopped half way. No node has set HA_ATTR_STALLED. */
static void r1_frozen(void)
{
	replica_hung();
	disconnect(&NODE3->volume[MINOR_COPY]);
	NODE1->volume[MINOR_OWN].connection = DRBD_STANDALONE;
	NODE1->volume[MINOR_OWN].disk = NODE3->volume[MINOR_COPY].disk = DISK_CONSISTENT;
	EACH_R1(v)
	v->good[0] = v->good[1] = false;
}

static void r1_without_disks(void)
{
	NODE1->volume[MINOR_OWN].disk = NODE1->volume[MINOR_OWN].peer_disk = DISK_DISKLESS;
	NODE3->volume[MINOR_COPY].disk = NODE3->volume[MINOR_COPY].peer_disk = DISK_DISKLESS;
	EACH_R1(v)
	*v = (struct ha_volume){.promoted = 1, .mounted = 1, .stalled = "it is being repaired"};
}

static void r1_unmounted(void)
{
	NODE1->mounted[MINOR_OWN] = false;
	EACH_NODE (f)
		f->ha.volume[0].mounted = f->ha.guest[0].node = 0;
}

static void r1_promoting(void)
{
	r1_unmounted();
	EACH_R1(v)
	{
		v->promoted = 0;
		strcpy(v->pending, "Promoting");
	}
}

static void r1_restarts(void)
{
	r1_promoting();
	EACH_R1(v)
	strcpy(v->stalled, "it is being restarted");
}

/* Pacemaker still shows r1 and its guest there. */
static void node1_lost(void)
{
	dead[0] = true;
	disconnect(&NODE3->volume[MINOR_COPY]);
	EACH_NODE (f)
		f->member[0] = FACT_NO;
}

static void r1_fails_over(void)
{
	node1_lost();
	r1_promoting();
	NODE3->volume[MINOR_COPY].role = ROLE_PRIMARY;
}

static void every_node_names_the_guests(void **state)
{
	static void (*const outages[])(void) = {disk_hung,   r1_frozen,	 r1_without_disks, r1_unmounted,
						r1_restarts, node1_lost, r1_fails_over};
	(void)state;
	for (size_t i = 0; i < COUNT(outages); i++) {
		well();
		outages[i]();
		for (const struct health_facts *node = seen + dead[0]; node < seen + NODES; node++) {
			struct findings all = status_of(node);
			char *count = evaluate_guest_count(node), *line = findings_line(&all);
			bool told = false;
			FOR_EACH_FINDING (f, &all)
				told |= f->urgency == URGENCY_CRITICAL && strstr(f->effect, "guest1");
			if (!told || all.list->urgency != URGENCY_CRITICAL || all.list->guests.count != 1 ||
			    strcmp(all.list->guests.word[0], "guest1") != 0 || strstr(line, "is mounted"))
				fail_msg("outage %zu on node%d: %s", i, node->node, line);
			assert_string_equal(count, "2 of 3 running");
			free(count);
			free(line);
			findings_free(&all);
		}
	}
}

static void findings_have_names_and_figures(void **state)
{
	(void)state;
	well();
	memory_low();
	NODE2->proof[2].sample[SAMPLE_MEMORY] = 51;
	headline_is(NODE2,
		    "node3 is short of memory (51 MiB are left) (since 12:00 UTC). It cannot take guests over, and "
		    "may have to kill one of its own. Stop or move a guest, or end what else takes it.");
	well();
	replica_flaps();
	headline_is(NODE2,
		    "the mirror of r1 between node1 and node3 keeps reconnecting (since 12:00 UTC). Each time its "
		    "guests pause, and cannot fail over for a while. See journalctl -k -g drbd on both nodes.");
}

static void a_freeze_has_its_reason(void **state)
{
	(void)state;
	well();
	r1_frozen();
	struct volume_facts v;
	struct volume_verdict verdict;
	health_volume(&v, NODE1, MINOR_OWN);
	volume_judge(&verdict, &v);
	assert_string_equal(verdict.text,
			    "r1 is frozen, because no replica is usable (Consistent here, DUnknown on node3)");
	NODE1->ha.guest[1].volume = 1;
	headline_is(NODE1,
		    "r1 is frozen, because no replica is usable (since 12:00 UTC). That stops the guests guest1, "
		    "guest2. See ringctl volumes status.");
}

static void a_failed_standby_stops_no_guest(void **state)
{
	(void)state;
	well();
	strcpy(NODE2->ha.volume[0].failed, "r1-drbd");
	struct findings all = status_of(NODE2);
	assert_true(all.list->check == CHECK_VOLUME_FAILED && !all.list->guests.count);
	findings_free(&all);
}

static void a_finding_keeps_its_time(void **state)
{
	struct findings before, now;
	(void)state;
	well();
	replica_stale();
	evaluate(&before, NODE1, NULL);
	NODE1->date += 600;
	NODE1->volume[MINOR_OWN].permille = 900;
	evaluate(&now, NODE1, &before);
	assert_true(now.list->since == NOON && now.list->percent == 90);
	findings_free(&before);
	findings_free(&now);
}

/* --- starts --------------------------------------------------------------------------------- */

static struct findings record;

/* node1's look at that uptime, which becomes its record. expected: each cause with its label. */
static void at(int64_t uptime, const char *expected)
{
	struct findings all;
	struct text text = TEXT_NULL;
	NODE1->uptime = uptime;
	NODE1->date = NOON + uptime;
	evaluate(&all, NODE1, &record);
	findings_free(&record);
	FOR_EACH_FINDING (f, &all) {
		char *id = finding_id(f);
		if (!*f->cause)
			text_add(&text, "%s%s: %s", text.length ? ", " : "", findings_label(&all, f), id);
		assert_true(!f->in_progress || (f->urgency == URGENCY_WARNING && f->flags & CHECK_HEALS));
		findings_add(&record, finding_copy(f));
		free(id);
	}
	assert_string_equal(text.length ? text.s : "", expected);
	text_free(&text);
	findings_free(&all);
}

static void guest_imported(void)
{
	findings_free(&record);
	well();
	EACH_NODE (f)
		f->ha.guest[0].node = 0;
}

static void a_guest_starts(void **state)
{
	(void)state;
	guest_imported();
	struct alarm_state memory = alarms();
	assert_int_equal(memory.messages, 0);
	at(1000, "in progress: guest-starting/guest1");
	assert_int_equal(findings_problems(&record), 1);
	NODE1->ha.guest[1].node = 1; /* it is another guest's turn */
	at(1290, "in progress: guest-starting/guest1");
	strcpy(NODE1->ha.guest[0].pending, "Starting");
	at(1580, "in progress: guest-starting/guest1");
	assert_int_equal(record.list->since, NOON + 1000);
	well();
	at(1600, "");
	alarm_state_free(&memory);
}

static void a_guest_stalls(void **state)
{
	(void)state;
	guest_imported();
	strcpy(NODE1->ha.guest[0].pending, "Starting");
	at(1000, "in progress: guest-starting/guest1");
	*NODE1->ha.guest[0].pending = '\0'; /* going back and forth is no progress */
	at(1100, "in progress: guest-starting/guest1");
	strcpy(NODE1->ha.guest[0].pending, "Starting");
	at(1299, "in progress: guest-starting/guest1");
	at(1300, "critical: guest-stopped/guest1");
	at(1360, "critical: guest-stopped/guest1");
	assert_int_equal(record.list->since, NOON + 1300);
	findings_free(&record);
}

static void a_volume_stalls(void **state)
{
	(void)state;
	well();
	r1_promoting();
	at(1000, "in progress: volume-starting/r1");
	at(1059, "in progress: volume-starting/r1");
	at(1060, "critical: volume-unused/r1");
	at(1120, "critical: volume-unused/r1");
	assert_string_equal(record.list->guests.word[0], "guest1");
	findings_free(&record);
}

static void a_failed_start_is_critical_at_once(void **state)
{
	(void)state;
	guest_imported();
	at(1000, "in progress: guest-starting/guest1");
	NODE1->ha.guest[0].failed_before = true;
	at(1001, "critical: guest-stopped/guest1");
	NODE1->ha.guest[0].failed_before = false; /* Pacemaker forgets that after five minutes */
	at(1301, "critical: guest-stopped/guest1");
	guest_imported();
	NODE1->ha.maintenance = true;
	at(1000, "critical: guest-stopped/guest1, warning: pacemaker-maintenance");
	findings_free(&record);
}

/* The start after a failover is a part of the failure. One that comes long after it is not. */
static void a_start_beside_a_dead_node(void **state)
{
	(void)state;
	guest_imported();
	node_dead();
	at(1000, "critical: node-down/node3");
	NODE1->ha.guest[0].node = 1;
	at(1060, "warning: node-down/node3");
	NODE1->ha.guest[0].node = 0;
	at(2000, "warning: node-down/node3, in progress: guest-starting/guest1");
	findings_free(&record);
}

static void work_with_its_own_timeout(void **state)
{
	(void)state;
	well();
	NODE1->faults = "guest-waits\tguest1\t\tguest guest1 waits for guest2\n";
	strcpy(NODE1->ha.volume[1].newborn, "r2 gets its guests back");
	at(1000, "in progress: node1/guest-waits/guest1, in progress: restore-running/r2");
	assert_false(finding_blocks_work(record.list));
	NODE1->faults = NULL;
	at(90000, "in progress: restore-running/r2");
	strcpy(NODE1->ha.volume[1].newborn, "!r2 cannot get all its guests back");
	at(90001, "critical: restore-stuck/r2");
	findings_free(&record);
}

/* node1 is up, and the others are not installed yet. */
static void first_boot(void)
{
	findings_free(&record);
	well();
	NODE1->first_start = true;
	NODE1->quorate = FACT_NO;
	NODE1->ha.guests = 0;
	for (int minor = MINOR_OWN; minor <= MINOR_COPY; minor++) {
		disconnect(&NODE1->volume[minor]);
		NODE1->volume[minor].role = ROLE_SECONDARY;
		NODE1->volume[minor].disk = DISK_INCONSISTENT;
		NODE1->mounted[minor] = false;
	}
	for (int i = 0; i < NODES; i++) {
		NODE1->ha.volume[i] = (struct ha_volume){0};
		NODE1->cable[i].carrier = FACT_NO;
		if (i == 0)
			continue;
		NODE1->reachable[i] = NODE1->ring_reachable[i] = NODE1->member[i] = NODE1->online[i] = FACT_NO;
		NODE1->proof[i].received = false;
	}
}

static void a_new_cluster(void **state)
{
	(void)state;
	first_boot();
	NODE1->corosync = NODE1->pacemaker = NODE1->drbd_loaded = false;
	at(20, "in progress: cluster-starting");
	NODE1->corosync = NODE1->pacemaker = NODE1->drbd_loaded = true;
	at(150, "in progress: cluster-starting");
	char *line = findings_line(&record);
	assert_string_equal(line, "not healthy: the cluster is starting (waiting for node2, node3)");
	assert_int_equal(findings_in_progress(&record), record.count);
	NODE1->reachable[1] = FACT_YES;
	at(600, "in progress: cluster-starting");
	at(1199, "in progress: cluster-starting");
	at(1200, "critical: node1/quorum-lost, warning: node-down/node2, warning: node-down/node3");
	assert_true(!findings_in_progress(&record) && record.list->since == NOON + 1200);
	well();
	NODE1->first_start = true;
	at(1260, "");
	free(line);
}

static void a_new_cluster_offers_to_start_alone(void **state)
{
	(void)state;
	first_boot();
	NODE1->unmet = true;
	at(150, "in progress: cluster-starting");
	assert_string_equal(record.list->remedy.word[1], "start-alone");
	assert_non_null(strstr(record.list->text, "run: ringctl start-alone"));
	findings_free(&record);
}

static void a_new_cluster_hides_no_fault(void **state)
{
	(void)state;
	first_boot();
	strcpy(NODE1->ha.volume[0].failed, "r1-fs");
	at(150, "critical: volume-failed/r1, in progress: cluster-starting");
	first_boot();
	NODE1->member[1] = FACT_YES; /* so its cable should work */
	at(150, "warning: node1/cable-down/to-node2, in progress: cluster-starting");
	first_boot();
	NODE1->proof[2].received = true; /* it has been there */
	at(150, "critical: node1/quorum-lost, warning: node-down/node2, warning: node-down/node3");
	first_boot();
	NODE1->ha.guests = NODES; /* only this server is new */
	at(150, "critical: node1/quorum-lost, warning: node-down/node2, warning: node-down/node3");
	findings_free(&record);
}

static void trouble_outweighs_progress(void **state)
{
	struct alarm_facts facts = {0};
	struct finding real = finding_make(CHECK_NODE_DOWN, "", "node3", "x"), starting = finding_copy(&real);
	(void)state;
	starting.in_progress = true;
	alarm_add(&facts, finding_copy(&starting));
	alarm_add(&facts, real);
	alarm_add(&facts, starting);
	assert_true(facts.wrong.count == 1 && !facts.wrong.list->in_progress);
	alarm_facts_free(&facts);
}

static void a_backup_that_never_was(void **state)
{
	(void)state;
	well();
	for (int i = 0; i < NODES; i++) {
		strcpy(NODE1->ha.volume[i].newborn, "?there is no repository yet");
		NODE1->ha.guest[i].stored = 0;
	}
	at(100, "note: backup-pending");
	NODE1->ha.guests = 0;
	at(100, "note: restore-waits/r1");
	NODE1->ha.guests = 2;
	NODE1->ha.guest[0].stored = NODE1->ha.guest[1].stored = NOON;
	at(100, "note: restore-waits/r3");
	findings_free(&record);
}

static void a_lost_failover_is_an_alarm(void **state)
{
	(void)state;
	well();
	strcpy(NODE1->ha.watchdog, "Software Watchdog");
	NODE1->ha.guest[0].unmanaged = true;
	strcpy(NODE1->ha.guest[1].unfit, "?may not fit");
	strcpy(NODE1->ha.guest[2].unfit, "may not migrate live");
	NODE1->volume[MINOR_OWN].differ = 4096;
	NODE1->unfetched = NODE1->exposed = true;
	at(100, "warning: replicas-differ/r1, warning: guest-at-risk/guest2, warning: guest-unmanaged/guest1, "
		"warning: node1/watchdog-weak/softdog, warning: profile-not-saved, warning: node1/secrets-exposed, "
		"note: guest-at-risk/guest3");
	FOR_EACH_FINDING (f, &record)
		assert_false(finding_blocks_work(f));
	well();
	strcpy(NODE1->ha.watchdog, "Software Watchdog");
	profile.accepted = (struct profile_list){.items = (char *[]){(char *)"watchdog-weak"}, .count = 1};
	at(100, "note: node1/watchdog-weak/softdog");
	profile.accepted = (struct profile_list){0};
	findings_free(&record);
}

static void alarms_have_to_reach_somebody(void **state)
{
	const struct profile whole = profile;
	const int week = 7 * 24 * 3600;
	(void)state;
	well();
	memset(profile.alarm_hook, 0, sizeof profile.alarm_hook);
	NODE1->ha.guests = 1;
	profile.backup_except = (struct profile_list){.items = (char *[]){NODE1->ha.guest[0].name}, .count = 1};
	at(100, "note: alarms-none");
	at(99 + week, "note: alarms-none");
	at(100 + week, "warning: alarms-none");
	assert_false(finding_blocks_work(record.list));
	assert_null(risk_flaw("alarms-none"));
	profile.accepted = (struct profile_list){.items = (char *[]){(char *)"alarms-none"}, .count = 1};
	at(101 + week, "note: alarms-none");
	profile = whole;
	findings_free(&record);
}

static void a_forgotten_note_becomes_a_warning(void **state)
{
	char *const destination = profile.backup_to;
	const int day = 24 * 3600;
	(void)state;
	well();
	profile.backup_to = NULL;
	NODE1->ha.drained[2] = true;
	at(100, "note: node-drained/node3, note: backup-none");
	at(99 + day, "note: node-drained/node3, note: backup-none");
	at(100 + day, "warning: node-drained/node3, note: backup-none");
	at(20, "warning: node-drained/node3, note: backup-none"); /* a restart does not end it */
	NODE1->ha.drained[2] = false;
	NODE1->ha.guests = 0;
	at(100 + 7 * day, "note: backup-none");
	NODE1->ha.guests = 1;
	at(100 + 7 * day, "warning: backup-none");
	assert_false(finding_blocks_work(record.list));
	profile.backup_to = destination;
	findings_free(&record);
}

/* What that node's `ringctl status` shows; its proof then goes to all, in a datagram that 0.6.0 can read. */
static struct findings relayed_status(struct health_facts *node)
{
	struct findings all;
	evaluate(&all, node, NULL);
	relay_add(&all, node);
	char *chosen = relay_choose(&all, node);
	struct node_proof proof = node->proof[node->node - 1];
	assert_true(strlen(chosen) < sizeof proof.findings);
	memcpy(proof.findings, chosen, strlen(chosen) + 1);
	struct json_object *datagram = proof_to_json(&proof, node->node);
	assert_true(strlen(json_object_to_json_string_ext(datagram, JSON_C_TO_STRING_PLAIN)) < 4000);
	EACH_NODE (f)
		proof_from_json(&f->proof[node->node - 1], datagram);
	json_object_put(datagram);
	free(chosen);
	return all;
}

static void all_say(const char *node2, const char *others)
{
	for (int round = 0; round < 3; round++)
		EACH_NODE (node) {
			struct findings all = relayed_status(node);
			char *line = findings_line(&all);
			if (round)
				assert_string_equal(line, node == NODE2 ? node2 : others);
			FOR_EACH_FINDING (f, &all)
				assert_false(node != NODE2 && finding_blocks_work(f));
			free(line);
			findings_free(&all);
		}
}

static void each_status_covers_all_nodes(void **state)
{
	(void)state;
	well();
	NODE2->root_full = true;
	all_say("not healthy: the root file system is full", "not healthy: node2: the root file system is full");
	NODE2->root_full = false;
	all_say("healthy", "healthy");
}

/* Its probe fails too, but no disk is to blame for that. */
static void a_dirty_array_is_the_headline(void **state)
{
	(void)state;
	well();
	array_dead();
	NODE3->faults = "array-dirty\tcopy\t\tarray copy does not start\n";
	struct findings all = status_of(NODE3);
	assert_int_equal(all.count, 4);
	FOR_EACH_FINDING (f, &all)
		assert_string_equal(f->cause, f->check == CHECK_ARRAY_DIRTY ? "" : "node3/array-dirty/copy");
	findings_free(&all);
	all = relayed_status(NODE3);
	findings_free(&all);
	all = relayed_status(NODE2);
	assert_non_null(findings_by_check(&all, CHECK_ARRAY_HANGS, "copy"));
	FOR_EACH_FINDING (f, &all)
		assert_string_equal(f->cause, f->check == CHECK_ARRAY_DIRTY ? "" : "node3/array-dirty/copy");
	findings_free(&all);
}

static void a_full_proof_counts_the_rest(void **state)
{
	struct text lines = TEXT_NULL;
	size_t more = 0;
	(void)state;
	well();
	for (int i = 0; i < 100; i++)
		finding_line(&lines, CHECK_DATA_LOST, "guest2", "", "guest guest2 has lost data in file %d", i);
	NODE2->faults = lines.s;
	struct findings own = relayed_status(NODE2), all = relayed_status(NODE1);
	const struct finding *rest = findings_by_id(&all, "node2/more-findings");
	assert_true(rest && rest->urgency == URGENCY_CRITICAL && sscanf(rest->text, "it has %zu", &more) == 1);
	assert_true(all.count > 5 && all.count - 1 + more == own.count);
	findings_free(&own);
	findings_free(&all);
	text_free(&lines);
}

static void a_recovered_cluster_makes_no_backups(void **state)
{
	(void)state;
	well();
	NODE1->ha.foreign = true;
	at(100, "warning: backup-foreign");
	assert_false(finding_blocks_work(record.list));
	profile.backup_copy_to = (char *)"usb:far";
	NODE1->ha.copy = (struct ha_copy){.done = NOON, .foreign = true};
	at(100, "warning: backup-foreign");
	NODE1->ha.foreign = false;
	at(100, "warning: backup-foreign/second");
	profile.backup_copy_to = NULL;
	findings_free(&record);
}

static void a_later_release_is_believed(void **state)
{
	struct findings all;
	struct json_object *status =
		json_tokener_parse("{'healthy': false, 'findings': [{'id': 'new', 'code': 'new', 'urgency': 'warning', "
				   "'blocks_maintenance': false},"
				   "{'id': 'newer', 'code': 'newer', 'urgency': 'dire', 'blocks_maintenance': true}]}");
	(void)state;
	assert_true(findings_of_status(&all, status));
	assert_false(finding_blocks_work(&all.list[0]) || finding_same(&all.list[0], &all.list[1]));
	assert_int_equal(all.list[1].urgency, URGENCY_CRITICAL);
	findings_free(&all);
	json_object_put(status);
}

static void a_scrub_is_overdue(void **state)
{
	struct scrub_record scrubbed = {.since = NOON - 400 * 86400, .last.ended = NOON - 45 * 86400};
	struct findings all;
	(void)state;
	well();
	NODE1->scrub[MINOR_OWN] = &scrubbed;
	evaluate(&all, NODE1, NULL);
	assert_int_equal(findings_problems(&all), 0);
	findings_free(&all);
	scrubbed.last.ended -= 86400;
	evaluate(&all, NODE1, NULL);
	assert_int_equal(findings_problems(&all), 1);
	assert_non_null(strstr(findings_by_check(&all, CHECK_SCRUB_OVERDUE, "r1")->text, " 46 days"));
	findings_free(&all);
}

static void assert_lead(const char *text, const char *lead, const char *wanted)
{
	struct finding f = finding_make(CHECK_NODE_DRAINED, "", "node1", text);
	finding_offer(&f, lead, "ringctl undrain node1");
	struct json_object *json = finding_json(&f);
	assert_non_null(json_member(json, "remedy_lead", json_type_string));
	assert_string_equal(json_string(json, "remedy_lead"), wanted);
	json_object_put(json);
	finding_free(&f);
}

static void advice_without_its_command(void **unused)
{
	(void)unused;
	assert_lead("it is away", "to end that", "to end that");
	assert_lead("it is away", "", "");
	assert_lead("it is away; plug it in", "", "plug it in");
	struct finding f =
		finding_make(CHECK_QUORUM_LOST, "", "", "it waits; if so, run: ringctl drain b --force REASON");
	finding_remedy(&f, "ringctl drain b --force");
	struct json_object *json = finding_json(&f);
	assert_string_equal(json_string(json, "remedy_lead"), "if so");
	json_object_put(json);
	finding_free(&f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(advice_without_its_command),
		cmocka_unit_test(rows_are_complete),
		cmocka_unit_test(a_sound_cluster),
		cmocka_unit_test(each_cell),
		cmocka_unit_test(pairs_hide_nothing),
		cmocka_unit_test(texts_decide_nothing),
		cmocka_unit_test(a_dead_node),
		cmocka_unit_test(a_standby_hangs),
		cmocka_unit_test(a_dirty_array_is_the_headline),
		cmocka_unit_test(a_hung_node_does_not_speak),
		cmocka_unit_test(the_odd_profile_is_named),
		cmocka_unit_test(a_mute_restores_no_promise),
		cmocka_unit_test(a_worse_fault_is_told),
		cmocka_unit_test(a_missing_proof_is_no_all_clear),
		cmocka_unit_test(the_lan_blames_only_with_reason),
		cmocka_unit_test(a_tunnel_is_missed),
		cmocka_unit_test(a_standby_needs_memory),
		cmocka_unit_test(every_node_names_the_guests),
		cmocka_unit_test(findings_have_names_and_figures),
		cmocka_unit_test(a_freeze_has_its_reason),
		cmocka_unit_test(a_failed_standby_stops_no_guest),
		cmocka_unit_test(a_volume_stalls),
		cmocka_unit_test(a_finding_keeps_its_time),
		cmocka_unit_test(a_guest_starts),
		cmocka_unit_test(a_guest_stalls),
		cmocka_unit_test(a_failed_start_is_critical_at_once),
		cmocka_unit_test(a_start_beside_a_dead_node),
		cmocka_unit_test(work_with_its_own_timeout),
		cmocka_unit_test(a_new_cluster),
		cmocka_unit_test(a_new_cluster_offers_to_start_alone),
		cmocka_unit_test(a_new_cluster_hides_no_fault),
		cmocka_unit_test(trouble_outweighs_progress),
		cmocka_unit_test(a_backup_that_never_was),
		cmocka_unit_test(each_status_covers_all_nodes),
		cmocka_unit_test(a_full_proof_counts_the_rest),
		cmocka_unit_test(a_lost_failover_is_an_alarm),
		cmocka_unit_test(alarms_have_to_reach_somebody),
		cmocka_unit_test(a_forgotten_note_becomes_a_warning),
		cmocka_unit_test(a_recovered_cluster_makes_no_backups),
		cmocka_unit_test(a_later_release_is_believed),
		cmocka_unit_test(a_scrub_is_overdue),
	};
	setenv("TZ", "UTC", 1);
	const int failed = cmocka_run_group_tests(tests, plan, NULL);
	profile_free(&profile);
	return failed;
}
