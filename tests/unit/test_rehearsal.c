/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A rehearsal of rings of 2 to 7 nodes: its steps, what refuses it, and its verdicts. */
#include <stdlib.h>
#include <string.h>

#include "unit.h"
#include "base/text.h"
#include "plan/rehearsal/replies.h"
#include "plan/rehearsal/rehearsal.h"
#include "planned.h"

static struct profile profile;
static struct cluster cluster;
static struct rehearsal_facts facts;
static struct rehearsal plan;
static const struct rehearsal_options all = {.migrate = true, .crash = true};

#define WEB(node, more) "{'guests': [{'name': 'web', 'node': '" node "', 'state': 'running', " more "}]}"

static void set(struct json_object **where, const char *text)
{
	json_object_put(*where);
	assert_non_null(*where = json_tokener_parse(text));
}

static void change(struct json_object *object, const char *key, const char *value)
{
	json_object_object_add(object, key, json_tokener_parse(value));
}

static void make(int n, const char *more)
{
	struct text text = TEXT_NULL;
	text_add(&text,
		 "[cluster]\nname = t\nnetwork = 192.168.2.0/24\ngateway = 192.168.2.1\n"
		 "root-password-hash = $5$abcdefgh$yCRyZsKWBzTVQmVpZoVyNYb1sU8OUNJgIMjhkVbOdT9\n%s\n",
		 more);
	for (int k = 1; k <= n; k++) {
		char *status = xasprintf("{'healthy': true, 'volumes': [{'on': 'n%d'}], "
					 "'can_lose': {'nodes': ['n1', 'n2', 'n3', 'n4', 'n5', 'n6', 'n7']},"
					 "'fencing': {'watchdog': 'iTCO_wdt'}}",
					 k);
		text_add(&text, "[node n%d]\naddress = 192.168.2.%d\n", k, 10 + k);
		set(&facts.status[k - 1], status);
		set(&facts.machine[k - 1], "{}");
		free(status);
	}
	profile_free(&profile);
	plan_text(&cluster, &profile, CLUSTER_ID_NONE, text.s);
	facts.cluster = &cluster;
	facts.nodes = n;
	set(&facts.guests, "{}");
	set(&facts.backups, "{}");
	text_free(&text);
}

static void plan_for(const struct rehearsal_options *options)
{
	rehearsal_free(&plan);
	rehearsal_plan(&plan, &facts, options);
}

static struct rehearsal_step *step(enum rehearsal_kind kind, int number)
{
	int i = 0;
	while (plan.step[i].kind != kind || (number && plan.step[i].number != number))
		assert_true(++i < plan.count);
	return &plan.step[i];
}

static void says(const struct rehearsal_step *s, enum rehearsal_outcome outcome, const char *words)
{
	if (s->outcome != outcome || !strstr(s->text, words))
		fail_msg("%s: %s: %s", s->title, rehearsal_outcome_word(s->outcome), s->text);
}

static void every_ring(void **state)
{
	(void)state;
	for (int n = NODES_MIN; n <= NODES_MAX; n++) {
		struct report report = REPORT_NULL;
		make(n, "");
		assert_int_equal(rehearsal_refuse(&facts, &report), 0);
		plan_for(&all);
		assert_int_equal(plan.count, 5 + 5 * n + 2 * cluster.cables);
		for (int i = 1; i < plan.count; i++)
			assert_true(plan.step[i - 1].kind <= plan.step[i].kind);
		for (int k = 1; k <= n; k++)
			for (enum rehearsal_kind kind = STEP_MIGRATE; kind <= STEP_CRASH; kind++) {
				assert_int_not_equal(step(kind, k)->node, k);
				assert_int_equal(step(kind, k)->outcome,
						 n > 2 ? OUTCOME_NOT_REACHED : OUTCOME_NOT_TESTED);
			}
		says(step(STEP_ALARM, 0), OUTCOME_NOT_TESTED, "no [alarm]");
		says(step(STEP_RESTORE, 0), OUTCOME_NOT_TESTED, "no [backup]");
		assert_string_equal(rehearsal_verdict(&plan), "failed"); /* nothing was played */
	}
}

/* n1 has r1, n2 has r2 and r3, and n3 has none. */
static void with_a_spare(void **state)
{
	struct report report = REPORT_NULL;
	(void)state;
	make(3, "[ha]\nspare = n3");
	assert_int_equal(rehearsal_refuse(&facts, &report), 1);
	assert_string_equal(report.messages[0].text, "r3 is not at home; first run: ringctl home r3");
	report_free(&report);
	change(facts.status[2], "volumes", "[{'on': 'n2'}]");
	assert_int_equal(rehearsal_refuse(&facts, &report), 0);
	plan_for(&all);
	assert_int_equal(step(STEP_MIRROR, 3)->node, 2);
	assert_string_equal(step(STEP_NEIGHBOUR, 3)->title, "n3 could run the guests of r3");
	assert_true(step(STEP_CRASH, 1)->node == 3 && step(STEP_CRASH, 2)->node == 1 && step(STEP_CRASH, 3)->node == 2);

	rehearsal_evaluate(
		&plan, step(STEP_CRASH, 2),
		json_tokener_parse("{'guests': [{'away': 1}, {'boots': 1, 'away': 20}, {'boots': 1, 'away': 22}]}"));
	says(step(STEP_CRASH, 2), OUTCOME_PASSED,
	     "guests were back after 22.0 s, and lost no write; the others paused for up to 1.0 s");
	rehearsal_evaluate(&plan, step(STEP_CRASH, 3), json_tokener_parse("{'guests': [{}, {}, {'waited': 9}]}"));
	says(step(STEP_CRASH, 3), OUTCOME_PASSED, "it is the spare; the test guests paused for up to 9.0 s");
	rehearsal_evaluate(&plan, step(STEP_CRASH, 1),
			   json_tokener_parse("{'guests': [{'boots': 1}, {}, {'boots': 1}]}"));
	says(step(STEP_CRASH, 1), OUTCOME_FAILED, "on r3 was restarted without need");
}

static void what_cannot_be_shown(void **state)
{
	(void)state;
	make(2, "[cables]\ncount = 1\n[ha]\nquorum-device = 192.168.2.9");
	plan_for(&all);
	assert_int_equal(plan.count, 17);
	assert_int_equal(step(STEP_CRASH, 2)->outcome, OUTCOME_NOT_REACHED);

	make(4, "");
	change(facts.status[1], "fencing", "{'watchdog': 'Software Watchdog'}");
	change(facts.machine[2], "processor_vendor", "'AuthenticAMD'");
	plan_for(&all);
	says(step(STEP_CRASH, 2), OUTCOME_NOT_TESTED, "nothing would reset it");
	says(step(STEP_MIGRATE, 3), OUTCOME_NOT_TESTED, "another vendor");
	says(step(STEP_MIGRATE, 4), OUTCOME_NOT_TESTED, "another vendor");
	plan_for(&(struct rehearsal_options){.crash = true, .only = 3});
	says(step(STEP_MIGRATE, 0), OUTCOME_NOT_TESTED, "only with --migrate");
	says(step(STEP_CRASH, 1), OUTCOME_NOT_TESTED, "--only");
	assert_int_equal(step(STEP_CRASH, 3)->outcome, OUTCOME_NOT_REACHED);

	/* node2's crash is asked for, and cannot be done. */
	for (int only = 2; only <= 3; only++) {
		plan_for(&(struct rehearsal_options){.crash = true, .only = only});
		for (int i = 0; i < plan.count; i++)
			if (plan.step[i].outcome == OUTCOME_NOT_REACHED)
				plan.step[i].outcome = OUTCOME_PASSED;
		assert_string_equal(rehearsal_verdict(&plan), only == 2 ? "incomplete" : "passed");
	}
}

static void the_newest_backup(void **state)
{
	(void)state;
	make(3, "[backup]\nto = /mnt");
	plan_for(&all);
	says(step(STEP_RESTORE, 0), OUTCOME_NOT_TESTED, "no backup was made yet");
	set(&facts.backups, "{'error': 'the NAS is off'}");
	plan_for(&all);
	says(step(STEP_RESTORE, 0), OUTCOME_FAILED, "the NAS is off");
	assert_true(rehearsal_goes_on(&plan, step(STEP_RESTORE, 0)));
	set(&facts.backups,
	    "{'backups': [{'guest': 'a;b', 'time': 900009, 'size': 1},"
	    "{'guest': 'db', 'time': 899000, 'size': 2}, {'guest': 'db', 'time': 900000, 'size': 9},"
	    "{'guest': 'old', 'time': 1, 'size': 1}, {'guest': 'web', 'time': 900001, 'size': 5, 'volume': 'r3'}]}");
	plan_for(&all);
	assert_string_equal(step(STEP_RESTORE, 3)->guest, "web");
}

static void refused(const char *words)
{
	struct report report = REPORT_NULL;
	assert_int_equal(rehearsal_refuse(&facts, &report), 1);
	assert_non_null(strstr(report.messages[0].text, words));
	report_free(&report);
	make(3, "");
}

static void crash_refused(unsigned typed, const char *words)
{
	char *why = rehearsal_crash_refused(&facts, &(struct rehearsal_options){.typed = typed}, 2);
	assert_true(words ? why && strstr(why, words) : !why);
	free(why);
}

static void refusals(void **state)
{
	(void)state;
	make(3, "[cables]\nnetwork = 198.51.100.0/24");
	refused("198.51.100.0/24");
	set(&facts.status[2], "{'healthy': false, 'findings': "
			      "[{'code': 'disk-missing', 'urgency': 'warning', 'text': 'disk 2 is missing'}]}");
	refused("is not healthy: disk 2 is missing");
	change(facts.status[0], "nodes", "[{'drained': true}]");
	refused("ringctl undrain n1");
	change(facts.status[1], "volumes", "[{'on': 'n1'}]");
	refused("ringctl home r2");
	change(facts.machine[1], "busy", "true");
	refused("another rehearsal");
	set(&facts.guests, "{'guests': [{'name': 'ringlet-rehearsal-r1', 'node': 'n2', 'state': 'running'}]}");
	crash_refused(0, NULL);
	refused("deletes all guests");

	set(&facts.guests, WEB("n2", "'autostart': true"));
	crash_refused(5, "guest web runs on n2");
	crash_refused(2, NULL);
	set(&facts.guests, WEB("n2", "'autostart': false"));
	crash_refused(2, "would stay off");
	change(facts.status[1], "can_lose", "{'nodes': ['n1'], 'text': 'n1'}");
	crash_refused(2, "cannot lose n2");

	/* Only the survivor knows that it would lack the vote of the quorum device. */
	make(2, "[ha]\nquorum-device = 192.168.2.9");
	crash_refused(0, NULL);
	change(facts.status[0], "can_lose", "{'nodes': [], 'text': 'no node'}");
	crash_refused(0, "n1 says that it can lose no node");
}

static void reasons_to_wait(void **state)
{
	(void)state;
	char *none = rehearsal_blocker(NULL, NULL);
	assert_non_null(none);
	free(none);
	set(&facts.status[0],
	    "{'healthy': false, 'findings': "
	    "[{'code': 'backup-overdue', 'urgency': 'warning', 'text': 'the last backup of web has failed'}]}");
	assert_null(rehearsal_blocker(facts.status[0], NULL));
	change(facts.status[0], "findings",
	       "[{'code': 'backup-overdue', 'urgency': 'warning', 'text': 'the last backup of web has failed'}, "
	       "{'code': 'replica-fenced', 'urgency': 'warning', 'text': 'only n3 may use r1'}]");
	char *complaint = rehearsal_blocker(facts.status[0], NULL);
	assert_string_equal(complaint, "only n3 may use r1");
	free(complaint);
}

static void warn(int node, const char *code, const char *subject)
{
	char *list =
		xasprintf("[{'code': '%s', 'node': 'n2', 'subject': '%s', 'urgency': 'warning', 'text': 'it is %s'}]",
			  code, subject, code);
	change(facts.status[node - 1], "healthy", "false");
	change(facts.status[node - 1], "findings", list);
	free(list);
}

static bool blocks(struct json_object *status, struct json_object *before)
{
	char *text = rehearsal_blocker(status, before);
	const bool found = text;
	free(text);
	return found;
}

static void standing_warnings(void **state)
{
	(void)state;
	for (const struct check_spec *c = checks; c < checks + CHECKS; c++) {
		struct report report = REPORT_NULL;
		if (c->urgency != URGENCY_WARNING)
			continue;
		make(3, "");
		warn(2, c->code, "a");
		assert_int_equal(rehearsal_refuse(&facts, &report), !(c->flags & CHECK_ALLOWS_WORK));
		report_free(&report);
	}
	make(3, "");
	warn(1, "disk-worn", "a");
	warn(2, "disk-worn", "a");
	plan_for(&all);
	assert_int_equal(plan.warnings.count, 1);
	assert_int_equal(step(STEP_CRASH, 2)->outcome, OUTCOME_NOT_REACHED);
	rehearsal_compare_guests(&plan, step(STEP_END, 0), facts.guests, facts.guests);
	says(step(STEP_END, 0), OUTCOME_PASSED, "but for the warnings");

	assert_false(blocks(facts.status[1], facts.status[0]));
	assert_true(blocks(facts.status[1], facts.status[2]));
	warn(2, "disk-worn", "b");
	assert_true(blocks(facts.status[1], facts.status[0]));
	warn(2, "alarms-fail", "mail");
	assert_false(blocks(facts.status[1], facts.status[0]));
	warn(2, "backup-boot-failed", "web");
	assert_false(blocks(facts.status[1], facts.status[0]));
	warn(2, "guest-restoring", "web");
	assert_true(blocks(facts.status[1], facts.status[0]));

	warn(2, "smart-unreadable", "sdb");
	assert_true(blocks(facts.status[1], facts.status[0]));
	warn(1, "smart-unreadable", "sda");
	assert_false(blocks(facts.status[1], facts.status[0]));
}

static void dangerous_steps(void **state)
{
	(void)state;
	make(3, "");
	warn(3, "lan-lossy", "n2");
	plan_for(&all);
	says(step(STEP_CABLE_DOWN, 3), OUTCOME_NOT_TESTED, "it is lan-lossy");
	says(step(STEP_CRASH, 1), OUTCOME_NOT_TESTED, "it is lan-lossy");
	assert_int_equal(step(STEP_MIGRATE, 1)->outcome, OUTCOME_NOT_REACHED);

	make(3, "");
	change(facts.status[2], "can_lose", "{'nodes': ['n1'], 'text': 'n1: nothing can fence the others'}");
	plan_for(&all);
	assert_int_equal(step(STEP_CRASH, 2)->outcome, OUTCOME_NOT_REACHED); /* so the whole rehearsal is refused */
	crash_refused(0, "nothing can fence");
}

static void a_lone_node(void **state)
{
	(void)state;
	struct report report = REPORT_NULL;
	struct text played = TEXT_NULL;
	make(2, "[backup]\nto = /mnt");
	facts.nodes = 1;
	warn(1, "not-mirrored", "n2");
	set(&facts.status[1], "{}");
	set(&facts.backups, "{'backups': [{'guest': 'web', 'time': 1, 'volume': 'r2'}]}");
	assert_int_equal(rehearsal_refuse(&facts, &report), 0);
	plan_for(&all);
	for (const struct rehearsal_step *s = plan.step; s < plan.step + plan.count; s++)
		if (s->outcome == OUTCOME_NOT_REACHED)
			text_add(&played, "%s %d, ", rehearsal_kind_word(s->kind), s->node);
	assert_string_equal(played.s, "guests 1, array 1, restore 1, unnoticed 1, end 1, ");
	says(step(STEP_CRASH, 1), OUTCOME_NOT_TESTED, "n2 is not installed yet");
	rehearsal_evaluate(&plan, step(STEP_GUESTS, 0), json_tokener_parse("{'guests': [{'away': 0.1}]}"));
	says(step(STEP_GUESTS, 0), OUTCOME_PASSED, "on r1");
	text_free(&played);
}

/* second: what the guest on r2 has said. */
static struct rehearsal_step *judged(enum rehearsal_kind kind, int number, const char *figures, const char *second)
{
	struct rehearsal_step *s = step(kind, number);
	char *answer = xasprintf("{%s 'guests': [{'away': 0.1}, {%s}, {'away': 0.1}]}", figures, second);
	json_object_put(s->figures);
	s->outcome = OUTCOME_NOT_REACHED;
	rehearsal_evaluate(&plan, s, json_tokener_parse(answer));
	free(answer);
	return s;
}

/* MB/s of the mirror r2, and of its parts. */
static void limit_is(int mirror, int home, int cable, int standby, const char *words)
{
	const int speed[] = {home, cable, standby, mirror}, number[] = {2, 1, 1, 2};
	const enum rehearsal_kind kind[] = {STEP_ARRAY, STEP_CABLE, STEP_ARRAY, STEP_MIRROR};
	for (int i = 0; i < 4; i++) {
		char *figures = xasprintf("'write': %d,", speed[i]);
		judged(kind[i], number[i], figures, "");
		free(figures);
	}
	says(step(STEP_MIRROR, 2), OUTCOME_PASSED, words);
}

static void limits_of_a_mirror(void **state)
{
	(void)state;
	make(3, "");
	plan_for(&all);
	limit_is(110, 300, 117, 200, "cable 1, with 117 MB/s; that is the limit");
	limit_is(190, 300, 1170, 200, "the array of n1, with 200 MB/s; that is the limit");
	limit_is(190, 200, 1170, 300, "the array of n2, with 200 MB/s; that is the limit");
	limit_is(110, 300, 1170, 60, "the array of n1, with 60 MB/s; that must have been busy");
	/* A cable that is half idle is not to blame, whichever way its measurement has swayed. */
	for (int cable = 30; cable <= 50; cable++)
		limit_is(20, 300, cable, 300, "latency or processors");
}

static void verdicts(void **state)
{
	(void)state;
	make(3, "");
	plan_for(&all);
	says(judged(STEP_CABLE_DOWN, 1, "'way': 'through n3',", "'waited': 0.8"), OUTCOME_PASSED,
	     "through n3; longest pause 0.8 s");
	says(judged(STEP_CABLE_DOWN, 1, "", "'waited': 5.1"), OUTCOME_FAILED,
	     "r2 stood still for 5.1 s; the limit is 5 s");
	says(judged(STEP_CABLE_DOWN, 1, "'error': 'no way',", ""), OUTCOME_FAILED, "no way");
	says(judged(STEP_RESTORE, 1, "'untested': 'no room',", ""), OUTCOME_NOT_TESTED, "no room");
	says(judged(STEP_MIGRATE, 2, "", "'boots': 1"), OUTCOME_FAILED, "restarted without need");
	says(judged(STEP_CRASH, 2, "'reset': 70,", "'boots': 1, 'away': 18.4"), OUTCOME_PASSED, "back after 18.4 s");
	says(judged(STEP_CRASH, 2, "'reset': 670,", "'boots': 1"), OUTCOME_FAILED, "neither watchdog nor IPMI");
	says(judged(STEP_CRASH, 2, "'reset': 670,", "'boots': 1"), OUTCOME_FAILED, "blacklist its driver");
	says(judged(STEP_CRASH, 2, "", ""), OUTCOME_FAILED, "was not restarted");
	says(judged(STEP_CRASH, 2, "", "'boots': 1, 'lost': 3"), OUTCOME_FAILED, "lost 3");
	says(judged(STEP_CRASH, 2, "", "'boots': 1, 'twice': 1"), OUTCOME_FAILED, "twice");
	rehearsal_evaluate(&plan, step(STEP_GUESTS, 0), json_tokener_parse("{}"));
	says(step(STEP_GUESTS, 0), OUTCOME_FAILED, "was not watched");
}

static void after_a_failure(void **state)
{
	(void)state;
	make(3, "");
	plan_for(&all);
	assert_true(rehearsal_goes_on(&plan, judged(STEP_CABLE, 1, "'error': 'busy',", "")));
	says(judged(STEP_MIRROR, 2, "'write': 50,", ""), OUTCOME_PASSED, "the speed of cable 1 is unknown");
	assert_true(rehearsal_goes_on(&plan, judged(STEP_ARRAY, 1, "", "'waited': 9")));
	assert_false(rehearsal_goes_on(&plan, judged(STEP_ARRAY, 1, "", "'lost': 1")));
	assert_true(rehearsal_goes_on(&plan, judged(STEP_NEIGHBOUR, 2, "'error': 'no memory',", "")));
	says(step(STEP_MIGRATE, 2), OUTCOME_NOT_TESTED, "unable to run its guests");
	says(step(STEP_CRASH, 2), OUTCOME_NOT_TESTED, "unable to run its guests");
	assert_int_equal(step(STEP_CRASH, 1)->outcome, OUTCOME_NOT_REACHED);
	const enum rehearsal_kind last[] = {STEP_GUESTS, STEP_CABLE_DOWN, STEP_MIGRATE, STEP_CRASH};
	for (int i = 0; i < 4; i++)
		assert_false(rehearsal_goes_on(&plan, judged(last[i], 0, "'error': 'no',", "")));
}

static void real_guests(void **state)
{
	(void)state;
	make(3, "");
	plan_for(&all);
	set(&facts.guests, WEB("n1", "'started': 5"));
	set(&facts.backups, WEB("n1", "'started': 9"));
	rehearsal_compare_guests(&plan, step(STEP_UNNOTICED, 0), facts.guests, facts.backups);
	says(step(STEP_UNNOTICED, 0), OUTCOME_FAILED, "web was restarted");
	rehearsal_compare_guests(&plan, step(STEP_END, 0), facts.guests, facts.backups);
	says(step(STEP_END, 0), OUTCOME_PASSED, "healthy");
	set(&facts.backups, WEB("n3", "'started': 5"));
	rehearsal_compare_guests(&plan, step(STEP_END, 0), facts.guests, facts.backups);
	says(step(STEP_END, 0), OUTCOME_FAILED, "no longer runs on n1");
}

static void answers(void **state)
{
	(void)state;
	struct replies h = {0};
	assert_false(replies_add(&h, "name=a boot=", 1));
	replies_add(&h, "name=a boot=0a up=9.00 found=0 missing=0 acknowledged=40 waits=0.00 longest=7.00", 1);
	replies_add(&h, "name=a boot=0a up=9.50 found=0 missing=0 acknowledged=42 waits=0.25 longest=7.00", 1.5);
	assert_true(h.away == 0.5 && h.waited == 0.25); /* the slow write was before */
	replies_add(&h, "name=a boot=0b up=0.10 found=40 missing=1 acknowledged=40 waits=0.00 longest=0.50", 21.5);
	assert_true(h.away == 20 && h.waited == 0.5 && h.boots == 1 && h.lost == 3 && h.twice == 0);
	replies_add(&h, "name=a boot=0a up=30.0 found=0 missing=0 acknowledged=43 waits=0.00 longest=7.00", 22);
	assert_true(h.boots == 1 && h.twice == 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_ring),
		cmocka_unit_test(with_a_spare),
		cmocka_unit_test(what_cannot_be_shown),
		cmocka_unit_test(the_newest_backup),
		cmocka_unit_test(refusals),
		cmocka_unit_test(reasons_to_wait),
		cmocka_unit_test(limits_of_a_mirror),
		cmocka_unit_test(verdicts),
		cmocka_unit_test(real_guests),
		cmocka_unit_test(answers),
		cmocka_unit_test(standing_warnings),
		cmocka_unit_test(dangerous_steps),
		cmocka_unit_test(a_lone_node),
		cmocka_unit_test(after_a_failure),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
