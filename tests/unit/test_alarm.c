/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which messages people get, by tables of moments: when, what is wrong then, and the subjects that go out. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "unit.h"
#include "base/json.h"
#include "base/text.h"
#include "plan/alarm/alarm.h"

#define NOON 1766491200 /* 2025-12-23 12:00 UTC */
#define MIN 60
#define HOUR 3600
#define DAY 86400

static struct profile profile = {.name = (char *)"demo"};
static struct cluster cluster = {
	.n = 3,
	.profile = &profile,
	.node = {{.number = 1, .name = (char *)"node1", .address = 0xc0000201},
		 {.number = 2, .name = (char *)"node2"},
		 {.number = 3, .name = (char *)"node3"}},
};

/*
 * wrong: clauses with '|' between them, each after its node's number (0: the cluster) and a letter of `kinds`, or s
 * for stopped, p for passing, h for hearsay. "2!" : node2 says nothing. "d2": node2 is drained.
 */
struct moment {
	int64_t at; /* seconds after noon */
	const char *wrong;
	const char *subjects; /* with '|' behind each */
};

static const enum check_id kinds[128] = {['a'] = CHECK_NODE_DOWN,
					 ['e'] = CHECK_NOTICE,
					 ['m'] = CHECK_DISK_MISSING,
					 ['g'] = CHECK_ARRAY_DEGRADED,
					 ['r'] = CHECK_REPLICA_MISSING};

/* By a sentence and a letter, which is shorter to write than a finding. test_checks.c begins with facts. */
static void complain(struct alarm_facts *facts, int node, char kind, const char *text)
{
	const enum check_id check = kinds[(int)kind] ? kinds[(int)kind] : CHECK_OTHER;
	struct finding f = finding_of_text(check, node ? cluster.node[node - 1].name : "", text);
	if (kind == 'a')
		finding_set(&f.subject, "%.*s", (int)strcspn(text, " "), text);
	f.urgency = kind == 's' ? URGENCY_CRITICAL : URGENCY_WARNING;
	f.flags |= kind == 'p' ? CHECK_HEALS : kind == 'h' ? CHECK_IS_INDIRECT : 0;
	for (int i = 0; i < cluster.n; i++)
		if (i + 1 != node && strstr(text, cluster.node[i].name))
			argv_add(&f.involves, "%s", cluster.node[i].name);
	alarm_add(facts, f);
}

static void add(struct alarm_facts *facts, char *word)
{
	if (*word == 'd') {
		facts->drained[word[1] - '1'] = FACT_YES;
		return;
	}
	int node = *word++ - '0';
	if (*word == '!') {
		facts->reports[node - 1] = false;
		facts->drained[node - 1] = FACT_UNKNOWN;
		return;
	}
	complain(facts, node, *word, strchr(word, ' ') + 1);
}

static void decide(struct alarm_state *state, const struct moment *m)
{
	struct alarm_facts facts = {
		.cluster = &cluster, .now = NOON + m->at, .sender = 1, .spare = true, .monthly = true};
	char *copy = xstrdup(m->wrong), *rest = copy, *word;
	for (int i = 0; i < 3; i++)
		facts.reports[i] = true;
	while ((word = strsep(&rest, "|")))
		if (*word)
			add(&facts, word);
	alarm_decide(state, &facts);
	alarm_facts_free(&facts);
	free(copy);
}

/* Each time it goes through its JSON, as on the way to another node. */
static void reread(struct alarm_state *state)
{
	struct json_object *json = alarm_state_json(state);
	alarm_state_free(state);
	alarm_state_read(state, json, &cluster);
	json_object_put(json);
}

static void deliver(struct alarm_state *state, struct text *subjects)
{
	for (size_t i = 0; i < state->messages; i++) {
		text_add(subjects, "%s|", state->message[i].subject);
	}
	alarm_channels_follow(state, &profile, 0); /* which has no channel */
}

static void play(const struct moment *moments)
{
	struct alarm_state state = {.begun = NOON - DAY, .first = NOON - DAY, .alive = NOON - DAY};
	for (const struct moment *m = moments; m->subjects; m++) {
		struct text subjects = TEXT_NULL;
		decide(&state, m);
		reread(&state);
		deliver(&state, &subjects);
		char *came = text_take(&subjects);
		if (strcmp(came, m->subjects) != 0)
			fail_msg("at %lld s '%s': '%s', not '%s'", (long long)m->at, m->wrong, came, m->subjects);
		free(came);
	}
	alarm_state_free(&state);
}

#define PLAY(...) play((const struct moment[]){__VA_ARGS__, {0, NULL, NULL}})

/* Returns the seconds until the alarm. This node polls each minute, and always reads the same report of node2. */
static int64_t delay_of(const char *report, const char *of_node3)
{
	struct alarm_state state = {.begun = NOON - DAY, .first = NOON - DAY, .alive = NOON};
	int64_t at = -MIN;
	while (!state.messages && (at += MIN) < HOUR) {
		struct alarm_facts facts = {.cluster = &cluster, .now = NOON + at, .sender = 1, .reports = {1, 1, 1}};
		for (int node = 2; node <= 3; node++) {
			struct json_object *json = json_tokener_parse(node == 2 ? report : of_node3);
			alarm_add(&facts, alarm_finding_read(json, &cluster, node));
			json_object_put(json);
		}
		reread(&state);
		alarm_decide(&state, &facts);
		alarm_facts_free(&facts);
	}
	alarm_state_free(&state);
	return at;
}

static void one_poll_is_not_two(void **unused)
{
	(void)unused;
#define SILENT(more)                                                                                                   \
	"{'text': 'x', 'finding': {'code': 'node-silent', 'subject': 'node1', 'urgency': 'warning'}" more "}"
	assert_int_equal(delay_of(SILENT(""), SILENT("")), ALARM_DELAY);
	assert_int_equal(delay_of(SILENT(", 'once': true"), SILENT("")), ALARM_DELAY);
	assert_int_equal(delay_of(SILENT(""), SILENT(", 'once': true")), ALARM_DELAY);
	assert_int_equal(delay_of(SILENT(", 'once': true"), SILENT(", 'once': true")), ALARM_DELAY_ONCE);
}

static void a_disk(void **unused)
{
	(void)unused;
	PLAY({0, "2m disk 3 (serial C) is missing; put a new disk in", ""},
	     {MIN, "2m disk 3 (serial C) is missing; put a new disk in|2g array root is degraded: member sdc3 missing",
	      "demo: node2: disk 3 is missing|"},
	     {2 * MIN, "2m disk 3 (serial C) is missing|2g array root is degraded: member sdc3 missing", ""},
	     /* the new disk is filled for hours */
	     {HOUR, "2p array root is degraded: member sdc3 is being rebuilt (3 %)", ""},
	     {2 * HOUR, "2p array root is degraded: member sdc3 is being rebuilt (70 %)", ""},
	     {3 * HOUR, "", "demo: well again: node2: disk 3 is missing|"}, {4 * HOUR, "", ""});
}

/* What the other nodes say of it is the same, in other words. */
static void a_node(void **unused)
{
	(void)unused;
	PLAY({0, "3!|0r r3 runs without its replica on node3 (WFConnection)|0a node3 is not in the cluster", ""},
	     {MIN,
	      "3!|0r r3 runs without its replica on node3 (StandAlone)|0a node3 is not in the cluster and does not "
	      "answer "
	      "on the LAN|0a node3 is not in the cluster|2 cable to-node3 has no carrier",
	      "demo: node3 is not in the cluster and does not answer on the LAN (and 1 more)|"},
	     {10 * MIN, "0p r3 is syncing to node3 (1 %)|0h r1 has no good replica on node3", ""},
	     {20 * MIN, "",
	      "demo: well again: node3 is not in the cluster and does not answer on the LAN (and 1 more)|"});
}

/* Why it was reset comes with the message that it is back, and does not count as still wrong afterwards. */
static void a_reset(void **unused)
{
	(void)unused;
	PLAY({0, "3!|0a node3 is not in the cluster", ""},
	     {MIN, "3!|0a node3 is not in the cluster", "demo: node3 is not in the cluster|"},
	     {5 * MIN, "3e restarted without a shutdown: it hung", ""},
	     {9 * MIN, "3e restarted without a shutdown: it hung|2e the backup has failed",
	      "demo: node2: the backup has failed|"},
	     {11 * MIN, "3e restarted without a shutdown: it hung",
	      "demo: well again: node3 is not in the cluster (and 1 more)|"},
	     {12 * MIN, "3e restarted without a shutdown: it hung", ""});
	/* It was gone for too short a time to be missed. */
	PLAY({0, "3e restarted without a shutdown: it hung", "demo: node3: restarted without a shutdown: it hung|"});
}

/* A ticket system learns of the reset only by the all-clear of the node. */
static void a_reset_as_fields(void **unused)
{
	(void)unused;
	struct alarm_state state = {.begun = NOON, .first = NOON, .alive = NOON};
	for (int64_t at = 0; at <= 11 * MIN; at += MIN)
		decide(&state,
		       &(struct moment){at, at < 5 * MIN ? "3!|0a node3 is not in the cluster" : "3e it hung", ""});
	assert_int_equal(state.messages, 2);
	struct json_object *fields = state.message[1].fields;
	assert_string_equal(json_string(json_item(fields, "findings", 0), "state"), "over");
	assert_string_equal(json_string(json_item(fields, "findings", 1), "state"), "new");
	assert_string_equal(json_string(fields, "urgency"), "");
	alarm_state_free(&state);
}

static void the_mains(void **unused)
{
	(void)unused;
	struct alarm_state state = {.begun = NOON, .first = NOON, .alive = NOON};
	struct alarm_facts facts = {.cluster = &cluster, .now = NOON};
	alarm_add(&facts, finding_make(CHECK_UPS_ON_BATTERY, "", "", "the mains have failed"));
	alarm_decide(&state, &facts);
	facts.now += MIN;
	alarm_decide(&state, &facts);
	assert_int_equal(state.messages, 1);
	assert_non_null(strstr(state.message[0].text, "See whether only a fuse has blown."));
	alarm_facts_free(&facts);
	alarm_state_free(&state);
}

static void short_troubles(void **unused)
{
	(void)unused;
	PLAY({0, "1 cable to-node2 has no carrier", ""}, {MIN / 2, "", ""},
	     {2 * MIN, "1 cable to-node2 has no carrier", ""}, {2 * MIN + 30, "", ""},
	     {4 * MIN, "0p r1 is syncing to node3 (1 %)", ""}, {9 * HOUR, "0p r1 is syncing to node3 (99 %)", ""},
	     {10 * HOUR, "", ""});
}

/* A plug that is loose for a day: nobody is told that it is well before it has been so for longer each time. */
static void flapping(void **unused)
{
	(void)unused;
	struct alarm_state state = {.begun = NOON, .first = NOON, .alive = NOON};
	size_t messages = 0;
	for (int minute = 0; minute < 24 * 60; minute++) {
		struct text subjects = TEXT_NULL;
		struct moment m = {minute * MIN, minute % 20 < 10 ? "1 cable to-node2 has no carrier" : "", NULL};
		decide(&state, &m);
		messages += state.messages;
		deliver(&state, &subjects);
		text_free(&subjects);
	}
	alarm_state_free(&state);
	assert_int_equal(messages, 3); /* wrong, well, wrong */
}

static void reminders(void **unused)
{
	(void)unused;
	PLAY({0, "1 /boot is full", ""}, {MIN, "1 /boot is full", "demo: node1: /boot is full|"},
	     {DAY, "1 /boot is full", ""}, {DAY + MIN, "1 /boot is full", "demo: still wrong: node1: /boot is full|"},
	     {DAY + HOUR, "1 /boot is full", ""},
	     /* a node that is off has not been repaired */
	     {DAY + 2 * HOUR, "1!", ""}, {DAY + 3 * HOUR, "1!", ""}, {DAY + 4 * HOUR, "", ""},
	     {DAY + 5 * HOUR, "", "demo: well again: node1: /boot is full|"});
}

/* Updates, as the manual has them. But a guest that stands still is news whatever anybody plans. */
static void drained(void **unused)
{
	(void)unused;
	PLAY({0, "d2", ""}, {MIN, "2!|0a node2 is not in the cluster|1 cable to-node2 has no carrier", ""},
	     {5 * MIN, "2!|0a node2 is not in the cluster|1 cable to-node2 has no carrier", ""},
	     {6 * MIN, "2!|0a node2 is not in the cluster|0s guest web should run on node3 but does not", ""},
	     {7 * MIN, "2!|0a node2 is not in the cluster|0s guest web should run on node3 but does not",
	      "demo: guest web should run on node3 but does not|"},
	     {8 * MIN, "d2|2 sdc is missing", ""}, {9 * MIN, "d2|2 sdc is missing", "demo: node2: sdc is missing|"});
}

/* Each note is still there when the next night's comes. */
static void an_event_each_night(void **unused)
{
	struct alarm_state state = {.begun = NOON};
	(void)unused;
	for (int64_t hour = 0; hour < 72; hour++) {
		struct alarm_facts facts = {.cluster = &cluster, .now = NOON + hour * HOUR, .reports = {true}};
		facts.can_lose = xstrdup("any one node");
		complain(&facts, 1, 'e', "no backup");
		facts.wrong.list->since = NOON + hour / 24 * DAY;
		alarm_decide(&state, &facts);
		assert_int_equal(state.messages, hour / 24 + 1);
		alarm_facts_free(&facts);
	}
	alarm_state_free(&state);
}

static void events(void **unused)
{
	(void)unused;
	PLAY({0, "3e Device: /dev/sdb, 8 unreadable sectors", "demo: node3: Device: /dev/sdb, 8 unreadable sectors|"},
	     {HOUR, "3e Device: /dev/sdb, 8 unreadable sectors", ""}, {DAY + HOUR, "", ""}, {DAY + 2 * HOUR, "", ""},
	     {3 * DAY, "3e Device: /dev/sdb, 8 unreadable sectors",
	      "demo: node3: Device: /dev/sdb, 8 unreadable sectors|"});
}

static void signs_of_life(void **unused)
{
	(void)unused;
	PLAY({28 * DAY, "", ""}, {29 * DAY, "", "demo: alarms arrive here|"}, {30 * DAY, "", ""},
	     {59 * DAY, "", "demo: alarms arrive here|"});
}

/* While its nodes are installed, one after the other, nothing is wrong with a cluster. */
static void a_new_cluster(void **unused)
{
	(void)unused;
	static const struct moment healthy[] = {{0, "0a node3 is not in the cluster", NULL},
						{50 * MIN, "0a node3 is not in the cluster", NULL},
						{55 * MIN, "", NULL}},
				   never[] = {{0, "0a node3 is not in the cluster", NULL},
					      {50 * MIN, "0a node3 is not in the cluster", NULL},
					      {60 * MIN, "0a node3 is not in the cluster", NULL}};
	struct alarm_state state = {0};
	for (int i = 0; i < 3; i++) {
		assert_int_equal(state.messages, 0);
		decide(&state, &healthy[i]);
	}
	assert_int_equal(state.messages, 1);
	assert_string_equal(state.message[0].subject, "demo: alarms arrive here");
	alarm_state_free(&state);
	for (int i = 0; i < 3; i++) {
		assert_int_equal(state.messages, 0);
		decide(&state, &never[i]);
	}
	assert_int_equal(state.messages, 1);
	assert_string_equal(state.message[0].subject, "demo: node3 is not in the cluster");
	alarm_state_free(&state);

	/* An event is over when it is noted. */
	decide(&state, &(struct moment){0, "1e the clock drifts", NULL});
	assert_true(state.messages > 0);
	assert_string_equal(state.message[0].subject, "demo: alarms arrive here");
	alarm_state_free(&state);
}

static void the_words(void **unused)
{
	(void)unused;
	struct alarm_state state = {.begun = NOON, .first = NOON, .alive = NOON};
	decide(&state,
	       &(struct moment){0, "2 sdc is missing; put a new disk in, then run: ringctl disk replace sdX", NULL});
	decide(&state,
	       &(struct moment){MIN, "2 sdc is missing; put a new disk in, then run: ringctl disk replace sdX", NULL});
	assert_int_equal(state.messages, 1);
	assert_string_equal(
		state.message[0].text,
		"This is wrong:\n\n"
		"  node2: sdc is missing (since 12:00 UTC). Put a new disk in, then run: ringctl disk replace sdX\n\n"
		"What it means: nothing has stopped, and any one node can still fail without harm. Repair it in the "
		"morning.\n\n"
		"This command lists everything that is wrong now, and how to repair it:\n\n  ssh "
		"root@192.0.2.1 ringctl status\n");
	alarm_state_free(&state);
}

static const struct profile mail_and_hooks = {.alarm_mail = {.count = 1}, .alarm_hook = {{.count = 2}}};

/* A server that is down is asked less and less often. What waits for it is not lost, and holds up no other. */
static void deliveries(void **unused)
{
	(void)unused;
	static const int64_t waits[] = {60, 120, 240, 480, 960, 3600, 3600};
	struct alarm_state state = {.begun = NOON, .first = NOON, .alive = NOON - 40 * DAY};
	int64_t now = NOON;
	decide(&state, &(struct moment){0, "3e the backup has failed", NULL});
	alarm_channels_follow(&state, &mail_and_hooks, 0);
	for (size_t i = 0; i < sizeof waits / sizeof *waits; now += waits[i++]) {
		assert_non_null(alarm_due(&state, 2, now));
		alarm_tried(&state, 2, now, "(7) no; never");
		reread(&state);
		assert_null(alarm_due(&state, 2, now + waits[i] - 1));
		char *complaints = alarm_channel_findings(&state);
		assert_string_equal(complaints,
				    i < 3 ? ""
					  : "alarms-fail\thook2\tringctl alarm test\talarms do not arrive by web "
					    "hook 2 (7 no, never); to try it, run: ringctl alarm test\n");
		free(complaints);
	}
	for (int i = 0; i < 4; i++) {
		assert_non_null(alarm_due(&state, i / 2, NOON));
		alarm_tried(&state, i / 2, NOON, NULL);
	}
	assert_int_equal(state.messages, 2);
	alarm_channels_follow(&state, &mail_and_hooks, now - 1); /* the profile is mended */
	for (int i = 0; i < 2; i++) {
		assert_non_null(alarm_due(&state, 2, now - 1));
		alarm_tried(&state, 2, now - 1, NULL);
	}
	assert_int_equal(state.messages, 0);
	alarm_state_free(&state);
}

static void heartbeat(void **unused)
{
	(void)unused;
	struct alarm_state state = {0};
	assert_false(alarm_works(&state, &mail_and_hooks));
	state.begun = NOON;
	for (int channel = 0; channel < 3; channel++) {
		assert_true(alarm_works(&state, &mail_and_hooks));
		alarm_tried(&state, channel, NOON, "no");
		alarm_tried(&state, channel, NOON + 5 * MIN, "no");
	}
	assert_false(alarm_works(&state, &mail_and_hooks));
}

static void memory_of_0_2_0(void **unused)
{
	(void)unused;
	struct alarm_state state;
	struct json_object *json = json_tokener_parse(
		"{'version':7,'first':1,'begun':2,'alive':2,'again':99,'tries':3,'drained':[],'troubles':[{'node':2,"
		"'text':'/boot is "
		"full','marks':0,'since':3,'gone':0,'told':4,'well':0,'times':0},"
		"{'node':1,'text':'the backup has failed (r1); see "
		"why','marks':256,'date':3,'told':4}],'messages':[{'date':4,"
		"'kind':'wrong','subject':'S','text':'T','mail':false,'hook':true}]}");
	alarm_state_read(&state, json, &cluster);
	assert_int_equal(state.incident[0].notified, 4);
	assert_string_equal(state.incident[0].finding.node, "node2");
	assert_string_equal(state.incident[0].finding.text, "/boot is full");
	assert_int_equal(state.incident[1].finding.check, CHECK_NOTICE);
	assert_string_equal(state.incident[1].finding.subject, "8e0910ab"); /* as nodes of 0.6.0 call this notice */
	assert_null(alarm_due(&state, ALARM_MAIL, 5));
	assert_string_equal(alarm_due(&state, 1, 5)->subject, "S");
	alarm_state_free(&state);
	json_object_put(json);
}

/* Pacemaker stops on node2, which then cannot see the guest that has failed. */
static void alone(void **unused)
{
	(void)unused;
	struct alarm_state common = {.begun = NOON, .alive = NOON}, own = {0};
	struct text subjects = TEXT_NULL;
	for (int minute = 0; minute < 2; minute++)
		decide(&common, &(struct moment){minute * MIN, "0s guest web has failed", NULL});
	deliver(&common, &subjects);
	for (int minute = 2; minute < 60; minute++) {
		struct alarm_facts facts = {.cluster = &cluster, .now = NOON + minute * MIN, .reports = {false, true}};
		complain(&facts, 2, 's', "Pacemaker is not running");
		alarm_decide_alone(&own, &common, &facts, 2);
		reread(&own);
		assert_int_equal(own.messages, minute >= 7);
		assert_int_equal(alarm_has_sent(&own), minute >= 7);
		alarm_facts_free(&facts);
	}
	for (int minute = 60; minute < 90; minute++) { /* it is back, and its message has not arrived yet */
		alarm_merge(&common, &own, 2);
		decide(&common, &(struct moment){minute * MIN, "0s guest web has failed", NULL});
		reread(&common);
		deliver(&common, &subjects);
	}
	assert_string_equal(subjects.s, "demo: guest web has failed|demo: node2: Pacemaker is not running|"
					"demo: well again: node2: Pacemaker is not running|");
	text_free(&subjects);
	alarm_state_free(&common);
	alarm_state_free(&own);
}

static void who_speaks(void **unused)
{
	(void)unused;
	struct health_facts facts = {.cluster = &cluster,
				     .node = 2,
				     .corosync = true,
				     .pacemaker = true,
				     .member = {1, 1, 1},
				     .online = {1, 1, 1}};
	assert_int_equal(alarm_elect_sender(&facts, (int64_t[NODES_MAX]){NOON, NOON}, NOON + 10 * MIN), 1);
	assert_int_equal(alarm_elect_sender(&facts, (int64_t[NODES_MAX]){NOON, NOON}, NOON + 21 * MIN), 2);
	assert_int_equal(alarm_elect_sender(&facts, (int64_t[NODES_MAX]){0, NOON}, NOON),
			 2); /* node1 has just booted */
	assert_int_equal(alarm_elect_sender(&facts, (int64_t[NODES_MAX]){0}, NOON), 1);
	facts.pacemaker = false;
	assert_int_equal(alarm_elect_sender(&facts, (int64_t[NODES_MAX]){NOON, NOON}, NOON), 0);
}

static void damaged_memory(void **unused)
{
	(void)unused;
	struct alarm_state state;
	struct json_object *json = json_tokener_parse(
		"{\"version\":-1,\"drained\":[0,8,\"x\",2],\"troubles\":[{\"node\":99},1],\"messages\":{}}");
	alarm_state_read(&state, json, &cluster);
	assert_int_equal(state.version, 0);
	assert_true(state.drained[1]);
	assert_int_equal(state.messages, 0);
	alarm_state_free(&state);
	alarm_state_read(&state, NULL, &cluster);
	alarm_state_free(&state);
	json_object_put(json);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(one_poll_is_not_two),
		cmocka_unit_test(a_disk),
		cmocka_unit_test(a_node),
		cmocka_unit_test(short_troubles),
		cmocka_unit_test(flapping),
		cmocka_unit_test(reminders),
		cmocka_unit_test(drained),
		cmocka_unit_test(events),
		cmocka_unit_test(signs_of_life),
		cmocka_unit_test(a_new_cluster),
		cmocka_unit_test(the_words),
		cmocka_unit_test(deliveries),
		cmocka_unit_test(damaged_memory),
		cmocka_unit_test(a_reset),
		cmocka_unit_test(a_reset_as_fields),
		cmocka_unit_test(the_mains),
		cmocka_unit_test(an_event_each_night),
		cmocka_unit_test(heartbeat),
		cmocka_unit_test(memory_of_0_2_0),
		cmocka_unit_test(alone),
		cmocka_unit_test(who_speaks),
	};
	setenv("TZ", "UTC", 1);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
