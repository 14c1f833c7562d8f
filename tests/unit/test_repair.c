/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The decision of ringctl repair, for every pair of replicas; and what keeps an older replica out of use. */
#include <string.h>

#include "unit.h"

#include "base/text.h"
#include "plan/failover/older.h"
#include "plan/repair/repair.h"

enum data { OFF, FAILED, HOPELESS, BLANK, PARTIAL, WIPED, OUTDATED, COMMON, ALONE, FOREIGN, DATAS };
enum state { DOWN, APART, CALLING, IN_USE, DAMAGED, STATES };

#define GIB (UINT64_C(1) << 30)
#define ANCESTOR 100

/* Each side that has gone on ALONE has done so from the COMMON data. */
static struct repair_replica replica(int side, enum data data, enum state state)
{
	struct repair_replica r = {.node = side ? "node3" : "node1", .allowed = !side, .drbd = DRBD_STATE_NULL};
	r.online = r.answers = data != OFF;
	strcpy(r.members, data == FAILED ? "sdb4 sdc4" : "");
	if (data < BLANK)
		return r;
	r.readable = true;
	r.room = GIB;
	r.metadata = (struct drbd_metadata){.size = GIB,
					    .current = data == BLANK	 ? DRBD_UUID_BLANK
						       : data == WIPED	 ? 0
						       : data == ALONE	 ? 200 + 2 * (unsigned)side
						       : data == FOREIGN ? 300 + 2 * (unsigned)side
									 : ANCESTOR,
					    .bitmap = data == ALONE ? ANCESTOR : 0,
					    .consistent = data >= OUTDATED,
					    .up_to_date = data > OUTDATED};
	r.mounted = state == IN_USE && data > OUTDATED;
	r.files = state == DAMAGED && data >= OUTDATED ? FILES_DAMAGED : FILES_UNCHECKED;
	r.drbd.connection = state == DOWN ? DRBD_UNCONFIGURED : state == CALLING ? DRBD_WF_CONNECTION : DRBD_STANDALONE;
	r.drbd.role = r.mounted ? ROLE_PRIMARY : ROLE_SECONDARY;
	return r;
}

static struct repair_facts pair(enum data home, enum state here, enum data standby, enum state there)
{
	return (struct repair_facts){
		.volume = "r1", .fenced = true, .replica = {replica(0, home, here), replica(1, standby, there)}};
}

static struct repair_facts mirrored(enum state home)
{
	struct repair_facts f = pair(COMMON, home, COMMON, CALLING);
	for (int side = 0; side < 2; side++) {
		f.replica[side].drbd.connection = DRBD_CONNECTED;
		f.replica[side].drbd.disk = f.replica[side].drbd.peer_disk = DISK_UP_TO_DATE;
	}
	return f;
}

/* expected: the trouble, and each way with its confirmation; "!" marks one that is not possible now. */
static void decides(struct repair_facts f, const char *expected)
{
	struct repair_plan plan;
	struct text text = TEXT_NULL;
	repair_decide(&plan, &f);
	text_add(&text, "%s:", repair_trouble_name(plan.trouble));
	for (const struct repair_way *way = plan.way; way < plan.way + plan.ways; way++)
		text_add(&text, " %s%s(%s)", *way->obstacle ? "!" : "", way->name, way->confirm);
	assert_string_equal(text.s, expected);
	text_free(&text);
}

static void a_sound_volume_has_no_way(void **state)
{
	struct repair_facts f = mirrored(IN_USE);
	(void)state;
	decides(f, "none:");
	f.failures = true;
	decides(f, "none:");
	f.suspected = true;
	decides(f, "file-system: fsck()");
	decides(mirrored(CALLING), "waiting:");
	decides(pair(ALONE, IN_USE, OFF, DOWN), "waiting:");
	decides(pair(ALONE, IN_USE, OUTDATED, APART), "unfinished: resume()");
}

static void nothing_is_offered_on_uncertain_facts(void **state)
{
	struct repair_facts f = pair(OFF, DOWN, OUTDATED, CALLING);
	(void)state;
	f.replica[0].online = true;
	decides(f, "unknown:");
	f = pair(ALONE, APART, ALONE, IN_USE);
	f.replica[1].drbd.suspended = true;
	decides(f, "unknown:");
	f = pair(ALONE, APART, ALONE, IN_USE);
	f.obstacle = "a lost node is not fenced yet";
	decides(f, "unknown:");
}

static void a_split_brain_prefers_the_replica_in_use(void **state)
{
	struct repair_facts f = pair(ALONE, APART, ALONE, APART);
	(void)state;
	decides(pair(ALONE, APART, ALONE, IN_USE), "split-brain: keep-node3(node1) keep-node1(node3)");
	decides(pair(FOREIGN, IN_USE, ALONE, APART), "split-brain: keep-node1(node3) keep-node3(node1)");
	f.replica[1].used = 1;
	f.replica[0].drained = true;
	decides(f, "split-brain: keep-node3(node1) !keep-node1(node3)");
	f.replica[0].room = GIB / 2;
	decides(f, "split-brain: !keep-node3(node1) !keep-node1(node3)");
}

static void an_older_replica_needs_the_name_of_the_newer(void **state)
{
	struct repair_facts f = pair(BLANK, CALLING, COMMON, APART);
	(void)state;
	decides(pair(OFF, DOWN, OUTDATED, CALLING), "newest-gone: keep-node3(node1)");
	decides(f, "unfinished: resume()");
	f.replica[0].claimed = true;
	decides(f, "newest-gone: keep-node3(node1)");
	f = pair(BLANK, CALLING, COMMON, APART);
	f.fenced = false;
	decides(f, "newest-gone: keep-node3(node1)");
	f.replica[0] = replica(0, OFF, DOWN);
	decides(f, "newest-gone: !keep-node3(node1)");
}

static void only_both_nodes_can_agree_to_erase(void **state)
{
	(void)state;
	decides(pair(PARTIAL, APART, BLANK, CALLING), "incomplete: empty(node1,node3)");
	decides(pair(PARTIAL, APART, OFF, DOWN), "incomplete:");
	decides(pair(PARTIAL, APART, HOPELESS, DOWN), "array:");
	decides(mirrored(DAMAGED), "file-system: fsck() empty(node1,node3)");
	decides(pair(ALONE, DAMAGED, OFF, DOWN), "file-system: !fsck()");
}

static void a_failed_array_comes_before_older_data(void **state)
{
	struct repair_facts f = pair(FAILED, DOWN, ALONE, IN_USE);
	(void)state;
	decides(pair(FAILED, DOWN, OUTDATED, CALLING), "array: assemble-node1(node1) keep-node3(node1)");
	decides(pair(FAILED, DOWN, COMMON, CALLING), "array:");
	decides(f, "array: assemble-node1(node1)");
	f.replica[0].refillable = true;
	decides(f, "array: refill-node1(node1)");
	f = pair(FAILED, DOWN, FAILED, DOWN);
	f.replica[1].claimed = true;
	decides(f, "array: assemble-node3(node3) assemble-node1(node1)");
	f = pair(FAILED, DOWN, COMMON, CALLING);
	f.fenced = false;
	decides(f, "array: assemble-node1(node1) keep-node3(node1)");
	f.parity = true;
	decides(f, "array: keep-node3(node1) assemble-node1(node1)");
}

static void a_forced_array_names_all_that_it_may_cost(void **state)
{
	struct repair_facts f = pair(FAILED, DOWN, OUTDATED, CALLING);
	struct repair_plan plan;
	(void)state;
	decides(pair(FAILED, DOWN, OFF, DOWN), "array: assemble-node1(node1,node3)");
	f.replica[0].dropped = 1700049600;
	repair_decide(&plan, &f);
	assert_non_null(strstr(plan.way->effect, "go back to 2023-11-1"));
	f = pair(ALONE, DOWN, OUTDATED, DOWN);
	f.replica[0].held = f.replica[1].aside = true;
	decides(f, "unfinished: resume() keep-node3(node1)");
}

static void a_wait_goes_on_while_drbd_gets_on(void **state)
{
	struct repair_facts f = pair(COMMON, CALLING, BLANK, CALLING);
	struct repair_watch watch = {0};
	(void)state;
	assert_true(repair_advances(&watch, &f));
	assert_false(repair_advances(&watch, &f));
	f.replica[0].drbd.connection = DRBD_WF_BITMAP_S;
	assert_true(repair_advances(&watch, &f) && repair_advances(&watch, &f));
	f.replica[0].drbd.connection = DRBD_WF_CONNECTION; /* it goes round in circles */
	assert_false(repair_advances(&watch, &f));
	f.replica[0].drbd.connection = DRBD_WF_BITMAP_S;
	assert_false(repair_advances(&watch, &f));
}

static void a_repaired_file_system_is_accepted_or_undone(void **state)
{
	struct repair_facts f = pair(ALONE, IN_USE, COMMON, DOWN);
	(void)state;
	f.replica[1].aside = true;
	decides(f, "trial: keep-node1(node3) keep-node3(node1)");
	f.suspected = true;
	decides(f, "file-system: fsck() keep-node3(node1)");
	f.replica[0].mounted = f.suspected = false;
	f.stopped = true;
	decides(f, "file-system: fsck() keep-node3(node1) empty(node1,node3)");
}

/* --- every pair --------------------------------------------------------------------------- */

static void check_steps(const struct repair_facts *f, const struct repair_way *way)
{
	const struct repair_replica *r = f->replica;
	bool held[2] = {0}, verified = false;
	for (const struct repair_step *s = way->step; s < way->step + way->steps; s++) {
		const enum repair_verb verb = s->verb;
		const bool destroys = verb == REPAIR_DISCARD || verb == REPAIR_ERASE || verb == REPAIR_ASSEMBLE;
		held[s->side] |= verb == REPAIR_HOLD || verb == REPAIR_SET_ASIDE;
		verified |= verb == REPAIR_VERIFY;
		if (verb >= REPAIR_TRUST || verb == REPAIR_HOLD)
			assert_true(r[s->side].answers);
		if (destroys || verb == REPAIR_TRUST)
			assert_true(held[s->side] && verified);
		if (destroys || verb == REPAIR_REFILL)
			assert_non_null(strstr(way->confirm, r[s->side].node));
		if (verb == REPAIR_DISCARD || verb == REPAIR_REFILL || verb == REPAIR_FSCK)
			assert_int_equal(repair_kind(&r[!s->side]), REPLICA_COMPLETE);
		if (verb == REPAIR_TRUST)
			assert_true(repair_kind(&r[s->side]) == REPLICA_COMPLETE && *way->confirm);
		if (verb == REPAIR_FSCK ||
		    (verb == REPAIR_ASSEMBLE && repair_kind(&r[!s->side]) == REPLICA_COMPLETE && !r[!s->side].mounted))
			assert_true(held[!s->side]);
		if (strcmp(way->name, "empty") == 0)
			assert_false(r[0].mounted || r[1].mounted);
	}
}

/* Connecting must never fill a replica from an older one, nor overwrite one that was set aside. */
static void check_resume(const struct repair_facts *f, const struct repair_way *way)
{
	const struct repair_replica *r = f->replica;
	bool takes_back = false;
	for (size_t i = 0; i < way->steps; i++)
		takes_back |= way->step[i].verb == REPAIR_TAKE_BACK;
	if ((r[0].aside || r[1].aside) && !takes_back && repair_kind(&r[0]) == repair_kind(&r[1]))
		return;
	for (int side = 0; side < 2; side++) {
		const enum repair_kind other = repair_kind(&r[!side]);
		if (repair_kind(&r[side]) != REPLICA_COMPLETE)
			continue;
		if (other == REPLICA_COMPLETE)
			assert_true(!r[side].aside && drbd_kinship(&r[0].metadata, &r[1].metadata) < KIN_SPLIT);
		else if (!r[side].mounted)
			assert_true(r[side].metadata.up_to_date && !r[!side].claimed);
	}
}

static void check_pair(struct repair_facts f, unsigned *seen)
{
	for (unsigned bits = 0; bits < 3 * 3 * 8; bits++) {
		struct repair_plan plan;
		f.fenced = bits & 1, f.replica[0].held = bits & 2, f.stopped = bits & 4;
		for (unsigned side = 0; side < 2; side++) {
			f.replica[side].claimed = f.fenced && bits / 8 % 3 == side;
			f.replica[side].aside = bits / 24 == side;
		}
		repair_decide(&plan, &f);
		*seen |= 1U << plan.trouble;
		assert_true(*plan.story && !strstr(plan.story, TEXT_CUT) && !strstr(plan.advice, TEXT_CUT));
		assert_in_range(plan.ways, 0, sizeof plan.way / sizeof *plan.way);
		for (const struct repair_way *way = plan.way; way < plan.way + plan.ways; way++) {
			assert_null(strstr(way->effect, TEXT_CUT));
			assert_in_range(way->steps, 1, sizeof way->step / sizeof *way->step);
			if (!*way->obstacle)
				check_steps(&f, way);
			if (strcmp(way->name, "resume") == 0)
				check_resume(&f, way);
		}
	}
}

static void no_pair_loses_data_unasked(void **state)
{
	unsigned seen = 0;
	(void)state;
	for (unsigned home = 0; home < DATAS * STATES; home++)
		for (unsigned standby = 0; standby < DATAS * STATES; standby++)
			check_pair(pair(home / STATES, home % STATES, standby / STATES, standby % STATES), &seen);
	assert_int_equal(seen, (2U << TROUBLE_TRIAL) - (1U << TROUBLE_WAITING));
}

/* --- arrays ------------------------------------------------------------------------------- */

/* events: a digit for each slot, or "." for a disk that is gone. The members come in reverse. */
static void forces(unsigned level, unsigned layout, const char *events, const char *expected)
{
	struct superblock_facts member[SUPERBLOCKS_MAX];
	const struct superblock_facts *chosen[DISKS_MAX];
	char slots[DISKS_MAX + 1] = "";
	unsigned members = 0;
	for (int slot = (int)strlen(events) - 1; slot >= 0; slot--)
		if (events[slot] != '.')
			member[members++] = (struct superblock_facts){.level = level,
								      .layout = layout,
								      .raid_disks = (unsigned)strlen(events),
								      .slot = slot,
								      .events = (uint64_t)events[slot]};
	const unsigned count = repair_members(chosen, member, members);
	for (unsigned i = 0; i < count; i++)
		slots[i] = (char)('0' + chosen[i]->slot);
	assert_string_equal(slots, expected);
}

static void a_disk_that_dropped_out_earlier_stays_out(void **state)
{
	(void)state;
	forces(10, 0x102, "1599", "123");
	forces(10, 0x102, "..99", "");
	forces(10, 0x102, "9191", "02");
	forces(10, 0x201, "9.9.", "02");
	forces(10, 0x201, "9..9", "");
	forces(10, 0x102, "1959.", "013");
	forces(5, 2, "9159", "023");
	forces(6, 2, "9159", "03");
	forces(1, 0, "19", "1");
	forces(0, 0, "9.", "");
}

/* An old disk of one pair is not needed just because another pair has only older ones. */
static void only_members_that_are_needed_are_forced(void **state)
{
	(void)state;
	forces(10, 0x102, "9521", "02");
}

/* --- older replicas ----------------------------------------------------------------------- */

static void an_older_replica_fills_no_blank_one(void **state)
{
	struct older_facts f = {.drbd = {DRBD_WF_BITMAP_S, ROLE_SECONDARY, ROLE_SECONDARY, DISK_UP_TO_DATE,
					 DISK_INCONSISTENT, .differ = GIB},
				.size = GIB};
	(void)state;
	assert_int_equal(older_evaluate_source(&f), OLDER_WAIT);
	f.informed = true;
	assert_int_equal(older_evaluate_source(&f), OLDER_GO);
	f.theirs = true;
	assert_int_equal(older_evaluate_source(&f), OLDER_REFUSE);
	f.theirs = f.informed = false, f.marked = true;
	assert_int_equal(older_evaluate_source(&f), OLDER_REFUSE);
	assert_int_equal(older_evaluate_promotion(&f), OLDER_REFUSE);
	f.drbd.role = ROLE_PRIMARY;
	assert_int_equal(older_evaluate_source(&f), OLDER_GO);
	f.drbd = (struct drbd_state){DRBD_WF_SYNC_UUID, .disk = DISK_INCONSISTENT, .peer_disk = DISK_UP_TO_DATE};
	assert_int_equal(older_evaluate_promotion(&f), OLDER_WAIT);
	f.drbd.connection = DRBD_SYNC_TARGET;
	assert_int_equal(older_evaluate_promotion(&f), OLDER_GO);
}

static void blocks_differ(void **state)
{
	struct repair_facts f = mirrored(IN_USE);
	(void)state;
	f.blocks = (struct repair_blocks){.metadata = 1, .where = "a file"};
	decides(f, "blocks:");
	f.blocks.outvoted = 1;
	decides(f, "blocks: blocks()");
	f.blocks.undecided = 1;
	decides(f, "blocks: blocks-node1(node3) blocks-node3(node1)");
	strcpy(f.blocks.running, "web");
	decides(f, "blocks: !blocks-node1(node3) !blocks-node3(node1)");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(blocks_differ),
		cmocka_unit_test(a_sound_volume_has_no_way),
		cmocka_unit_test(nothing_is_offered_on_uncertain_facts),
		cmocka_unit_test(a_split_brain_prefers_the_replica_in_use),
		cmocka_unit_test(an_older_replica_needs_the_name_of_the_newer),
		cmocka_unit_test(only_both_nodes_can_agree_to_erase),
		cmocka_unit_test(a_failed_array_comes_before_older_data),
		cmocka_unit_test(a_forced_array_names_all_that_it_may_cost),
		cmocka_unit_test(a_wait_goes_on_while_drbd_gets_on),
		cmocka_unit_test(a_repaired_file_system_is_accepted_or_undone),
		cmocka_unit_test(no_pair_loses_data_unasked),
		cmocka_unit_test(a_disk_that_dropped_out_earlier_stays_out),
		cmocka_unit_test(only_members_that_are_needed_are_forced),
		cmocka_unit_test(an_older_replica_fills_no_blank_one),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
