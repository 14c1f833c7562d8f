/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A live move to another volume, in a small world: each fault after each step, and a second one while that is settled.
 */
#include "unit.h"
#include "plan/guest/move.h"

enum qemu { OFF, PAUSED, RUNS };

struct side {
	bool folder, defined;
	enum qemu qemu;
	unsigned writes, stored; /* those that its QEMU sees, and those that outlive its node */
};

struct world {
	enum move_mark mark;
	struct side old, new;
	bool arriving, silent;
	bool told, followed; /* Pacemaker has the new volume; it has acted on that */
	unsigned acknowledged;
};

enum fault { KILLED, HALF_MIGRATED, OLD_DIES, NEW_DIES, BOTH_DIE, NEW_SILENT, TELLING_LOST, FAULTS };

/* Whichever QEMU runs has every write, and adds one. */
static void live(struct world *w)
{
	struct side *runs = w->old.qemu == RUNS ? &w->old : w->new.qemu == RUNS ? &w->new : NULL;
	assert_false(w->old.qemu == RUNS && w->new.qemu == RUNS);
	if (!runs)
		return;
	assert_true(runs->folder);
	assert_int_equal(runs->writes, w->acknowledged);
	runs->stored = runs->writes = ++w->acknowledged;
}

/* Pacemaker and the guest's agent, while nobody holds the move's lock. */
static void look_after(struct world *w)
{
	if (!w->told && w->old.defined && w->mark != MOVE_GONE && w->old.qemu == OFF)
		w->old.qemu = RUNS;
	if (w->told && w->new.defined && w->new.qemu == OFF)
		w->new.qemu = RUNS;
	w->followed = w->told;
	live(w);
}

static void do_step(struct world *w, enum move_step step)
{
	switch (step) {
	case MOVE_MARK_GOING:
	case MOVE_MARK_GONE:
	case MOVE_UNMARK:
		w->mark = step == MOVE_MARK_GOING ? MOVE_GOING : step == MOVE_MARK_GONE ? MOVE_GONE : MOVE_UNMARKED;
		break;
	case MOVE_PREPARE:
		w->new.folder = w->arriving = true;
		break;
	case MOVE_MIGRATE:
		w->new.writes = w->old.writes;
		w->new.qemu = PAUSED;
		w->old.qemu = OFF;
		break;
	case MOVE_SYNC:
		w->new.stored = w->new.writes;
		break;
	case MOVE_ACTIVATE:
		w->new.qemu = w->new.qemu == OFF ? OFF : RUNS;
		w->new.defined = true;
		break;
	case MOVE_REGISTER:
		w->told = true;
		w->arriving = false;
		break;
	case MOVE_PROBE:
		break;
	case MOVE_REMOVE:
		assert_true(w->followed && w->new.stored == w->acknowledged);
		w->old = (struct side){0};
		break;
	case MOVE_RESUME:
		w->old.qemu = RUNS;
		break;
	case MOVE_DISCARD:
		assert_true(!w->new.defined && w->old.stored == w->acknowledged);
		w->new = (struct side){0};
		w->arriving = false;
		break;
	}
	live(w);
}

static void die(struct side *side)
{
	side->qemu = OFF;
	side->writes = side->stored;
}

static void strike(struct world *w, enum fault fault)
{
	if (fault == HALF_MIGRATED && w->mark == MOVE_GOING && w->arriving && w->old.qemu == RUNS)
		w->old.qemu = w->new.qemu = PAUSED;
	if (fault == OLD_DIES || fault == BOTH_DIE || fault == TELLING_LOST)
		die(&w->old);
	if (fault == NEW_DIES || fault == BOTH_DIE || fault == TELLING_LOST)
		die(&w->new);
	if (fault == TELLING_LOST && w->mark == MOVE_GONE && w->old.folder) /* all power, a moment after the change */
		w->told = w->followed = false;
	w->silent = fault == NEW_SILENT;
}

static struct move_plan settle(const struct world *w)
{
	const enum move_target target = w->arriving	 ? MOVE_TARGET_ARRIVING
					: w->new.defined ? MOVE_TARGET_GUEST
							 : MOVE_TARGET_NOTHING;
	return move_plan_next(&(struct move_facts){
		.mark = w->mark,
		.folder = w->old.folder,
		.held = w->old.qemu == PAUSED,
		.target = w->silent ? MOVE_TARGET_UNKNOWN : target,
		.ha = !w->told	    ? MOVE_HA_OLD
		      : w->followed ? MOVE_HA_RUNS
				    : MOVE_HA_BUSY,
	});
}

/* Returns how many of the steps were not needed. */
static size_t walk(struct world *w, struct move_plan plan, size_t steps)
{
	for (size_t i = 0; i < plan.count && steps; i++, steps--)
		do_step(w, plan.step[i]);
	return steps;
}

/* eager: Pacemaker acts before the first look of ringctl care. */
static struct world play(size_t cut, enum fault first, size_t second_cut, enum fault second, bool eager)
{
	struct world w = {.old = {.folder = true, .defined = true, .qemu = RUNS}};
	walk(&w, move_plan_first(), cut);
	strike(&w, first);
	for (int round = 0; round < 3 && second_cut; round++) {
		if (eager || round)
			look_after(&w);
		second_cut = walk(&w, settle(&w), second_cut);
	}
	strike(&w, second);
	for (int round = 0; round < 4; round++) {
		walk(&w, settle(&w), SIZE_MAX);
		look_after(&w);
		w.silent = false;
	}
	return w;
}

static void it_ends_in_one_place_with_every_write(void **state)
{
	const size_t decided = 5; /* steps up to MOVE_MARK_GONE */
	(void)state;
	for (size_t cut = 0; cut <= move_plan_first().count; cut++)
		for (int n = 0; n < FAULTS * FAULTS * 2 * 6; n++) {
			const struct world w = play(cut, n % FAULTS, (size_t)n / (FAULTS * FAULTS * 2),
						    n / FAULTS % FAULTS, n / (FAULTS * FAULTS) % 2);
			const struct side *has = cut >= decided ? &w.new : &w.old,
					  *other = cut >= decided ? &w.old : &w.new;
			assert_true(has->qemu == RUNS && has->defined && has->stored == w.acknowledged);
			assert_true(other->qemu == OFF && !other->folder);
			assert_true(w.mark == MOVE_UNMARKED && !w.arriving && w.told == (cut >= decided));
		}
}

static bool has_step(const struct move_facts *facts, enum move_step step)
{
	const struct move_plan plan = move_plan_next(facts);
	for (size_t i = 0; i < plan.count; i++)
		if (plan.step[i] == step)
			return true;
	return false;
}

/* Also for facts that the small world does not reach. */
static void no_folder_goes_that_may_be_the_only_one(void **state)
{
	(void)state;
	for (int n = 0; n < MOVE_MARKS * MOVE_TARGET_STATES * MOVE_HA_STATES * 4; n++) {
		const int rest = n / 4 / MOVE_MARKS;
		const struct move_facts f = {n / 4 % MOVE_MARKS, n & 1, n & 2, rest % MOVE_TARGET_STATES,
					     rest / MOVE_TARGET_STATES};
		if (has_step(&f, MOVE_REMOVE))
			assert_true(f.mark == MOVE_GONE && f.ha >= MOVE_HA_OFF &&
				    (f.target == MOVE_TARGET_GUEST || f.target == MOVE_TARGET_NOTHING));
		if (has_step(&f, MOVE_DISCARD) || has_step(&f, MOVE_RESUME))
			assert_int_equal(f.mark, MOVE_GOING);
		if (has_step(&f, MOVE_ACTIVATE) || has_step(&f, MOVE_REGISTER))
			assert_int_equal(f.mark, MOVE_GONE);
		assert_false(has_step(&f, MOVE_MARK_GONE) ||
			     (f.target == MOVE_TARGET_UNKNOWN && has_step(&f, MOVE_UNMARK)));
	}
}

static void a_guest_that_was_to_stop_is_looked_for(void **state)
{
	(void)state;
	assert_true(has_step(&(struct move_facts){MOVE_GONE, true, false, MOVE_TARGET_GUEST, MOVE_HA_OFF}, MOVE_PROBE));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(it_ends_in_one_place_with_every_write),
		cmocka_unit_test(no_folder_goes_that_may_be_the_only_one),
		cmocka_unit_test(a_guest_that_was_to_stop_is_looked_for),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
