/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Where the copies of a block are, how they vote, and what the record keeps of it. */
#include <stdlib.h>
#include <string.h>

#include "unit.h"
#include "base/text.h"
#include "plan/scrub/geometry.h"
#include "plan/scrub/scrub_record.h"

#define NOON 1766491200
#define GIB (UINT64_C(1) << 30)

/* The chunks A, B, C ... as md(4) draws them: a word for each row, and a column for each disk. */
static void draws(unsigned layout, unsigned disks, const char *picture)
{
	const size_t rows = (strlen(picture) + 1) / (disks + 1);
	const struct geometry g = {"raid10", disks, layout, 4096, 4 * rows};
	char *drawn = xstrdup(picture);
	for (char *c = drawn; *c; c++)
		*c = *c == ' ' ? ' ' : '.';
	assert_int_equal(geometry_copies(&g), 2);
	for (unsigned chunk = 0; chunk < rows * disks / 2; chunk++)
		for (unsigned copy = 0; copy < 2; copy++) {
			const struct member_range found = geometry_find(&g, copy, UINT64_C(4096) * chunk + 96);
			assert_true(found.at % 4096 == 96 && found.length == 4000 && found.at / 4096 < rows);
			drawn[found.at / 4096 * (disks + 1) + found.slot] = (char)('A' + chunk);
		}
	assert_string_equal(drawn, picture);
	free(drawn);
}

static void each_layout(void **state)
{
	(void)state;
	draws(0x102, 4, "AABB CCDD");
	draws(0x102, 3, "AAB BCC");
	draws(0x201, 4, "ABCD EFGH DABC HEFG");
	draws(0x10201, 3, "ABC CAB DEF FDE");
	assert_int_equal(geometry_copies(&(struct geometry){"raid10", 4, 0x40201, 4096, 8}), 0);
	assert_int_equal(geometry_copies(&(struct geometry){"raid5", 4, 0x102, 4096, 8}), 0);
	assert_int_equal(geometry_copies(&(struct geometry){.level = "raid1", .raid_disks = 3}), 3);
}

/* "ab|aa": a letter for the content on each disk of the home, and of the standby; ? is unreadable, M is metadata. */
static struct copies copies_from(const char *letters)
{
	struct copies all = {.count = 0};
	for (uint8_t replica = 0; *letters; letters++)
		if (*letters == '|')
			replica = 1;
		else
			all.copy[all.count++] =
				(struct copy){replica, 0, *letters != '?', *letters == 'M', {{(uint8_t)*letters}}};
	return all;
}

/* A guest's disk, in use at home since the last pass, and never resynchronised. */
static const struct vote_facts usual = {
	.owner = OWNER_GUEST,
	.baseline = {NOON, 100 * GIB, {{1, 7, 5}, {2, 7, 3}}},
	.history = {{1, 7, 6}, {2, 7, 3}},
};

static struct vote vote_on(struct vote_facts facts, const char *letters)
{
	const struct copies copies = copies_from(letters);
	facts.copies = &copies;
	return vote_decide(&facts);
}

static void only_three_against_one_decides(void **state)
{
	static const char *const outvoted[] = {"ba|aa", "ab|aa", "aa|ba", "aa|ab"};
	static const char *const undecided[] = {"aa|bb", "ab|ab", "ab|cc", "ab|a?", "a|b", "ab|a", "abb|aaa", "b?|aaa"};
	(void)state;
	for (int i = 0; i < 4; i++) {
		assert_int_equal(vote_on(usual, outvoted[i]).result, VOTE_OUTVOTED);
		assert_int_equal(vote_on(usual, outvoted[i]).odd, i);
	}
	for (size_t i = 0; i < sizeof undecided / sizeof *undecided; i++)
		assert_int_equal(vote_on(usual, undecided[i]).result, VOTE_UNDECIDED);
	assert_int_equal(vote_on(usual, "a?|aa").result, VOTE_EQUAL);
	assert_int_equal(vote_on(usual, "aab|a?a").result, VOTE_OUTVOTED);
}

static void a_source_keeps_its_vote(void **state)
{
	struct vote_facts f = usual;
	(void)state;
	f.history[0].resynced += 4096;
	assert_int_equal(vote_on(f, "ab|aa").result, VOTE_UNDECIDED);
	assert_true(vote_on(f, "ab|aa").likely && !vote_on(f, "aa|bb").likely);
	f.was_undecided = true; /* after a large one, before the baseline */
	assert_false(vote_on(f, "ab|aa").likely);
	f.was_undecided = false;
	f.history[0].resynced += GIB;
	assert_false(vote_on(f, "ab|aa").likely);
	assert_int_equal(vote_on(f, "aa|ab").result, VOTE_OUTVOTED);
	for (int replica = 0; replica < 2; replica++) {
		f = usual;
		f.history[replica].id = 3;
		assert_int_equal(vote_on(f, "aa|ab").result, VOTE_UNDECIDED);
	}
	f = usual;
	f.baseline.time = 0;
	assert_int_equal(vote_on(f, "aa|ab").result, VOTE_UNDECIDED);
}

/* One disk goes wrong. Then come five of: a small resync from any disk, a rebuild of any disk, and a whole pass. */
static void the_only_good_copy_never_loses(void **state)
{
	static const int place[] = {0, 1, 3, 4};
	unsigned decided = 0, saved = 0;
	(void)state;
	for (unsigned story = 0; story < 4 * 9 * 9 * 9 * 9 * 9; story++) {
		struct vote_facts f = usual;
		char disks[] = "gg|gg";
		disks[place[story % 4]] = 'w';
		for (unsigned rest = story / 4, turn = 0; turn < 5; turn++, rest /= 9) {
			const unsigned step = rest % 9, disk = step % 4;
			if (step < 4) {
				disks[place[disk ^ 2]] = disks[place[disk ^ 3]] = disks[place[disk]];
				f.history[disk / 2].resynced += 4096;
			} else if (step < 8) {
				disks[place[disk]] = disks[place[disk ^ 1]];
			} else {
				const struct vote vote = vote_on(f, disks);
				const bool is_good = vote.odd >= 0 && disks[place[vote.odd]] == 'g';
				assert_false(is_good && vote.result == VOTE_OUTVOTED);
				decided += vote.result == VOTE_OUTVOTED;
				saved += is_good;
				f.was_undecided = vote.result == VOTE_UNDECIDED;
				memcpy(f.baseline.history, f.history, sizeof f.history);
			}
		}
	}
	assert_true(decided > 0 && saved > 0);
}

static void a_guest_is_an_excuse(void **state)
{
	struct vote_facts f = usual;
	(void)state;
	assert_true(vote_on(f, "ab|aa").excused && vote_on(f, "ab|cc").excused && vote_on(f, "aa|bb").excused);
	assert_false(vote_on(f, "aa|ab").excused);
	f.was_excused = true;
	assert_true(vote_on(f, "aa|ab").excused);
	f = usual;
	f.history[1].uses++; /* the standby has had the volume in use since */
	assert_true(vote_on(f, "aa|ab").excused);
	f.encrypted = true;
	assert_false(vote_on(f, "ab|aa").excused);
	assert_true(vote_on(f, "aa|bb").excused);
	f.owner = OWNER_HOST;
	assert_false(vote_on(f, "aa|bb").excused);
	f.owner = OWNER_NONE;
	assert_int_equal(vote_on(f, "aa|ab").result, VOTE_UNUSED);
	assert_int_equal(vote_on(f, "MM|Mb").result, VOTE_OUTVOTED);
}

static int choice(const char *letters, bool decided, int replica)
{
	const struct copies copies = copies_from(letters);
	const int index = copies_choose(&copies, decided, replica);
	return index < 0 ? '-' : copies.copy[index].print.byte[0];
}

static void a_person_chooses(void **state)
{
	(void)state;
	assert_true(choice("aa|bb", false, 0) == 'a' && choice("aa|bb", false, 1) == 'b');
	assert_true(choice("ab|aa", false, 0) == 'b' && choice("ab|aa", false, 1) == 'a');
	assert_true(choice("ab|aa", true, 0) == 'a' && choice("ab|aa", true, 1) == 'a');
	assert_true(choice("?|a", false, 0) == '-');
}

static void the_record_is_kept_whole(void **state)
{
	struct scrub_record r = {.since = NOON, .current = {.begun = NOON, .size = 99, .copies = 4, .done = {99, GIB}}},
			    again;
	struct difference d = {.decided = true, .disk = {"node3", 2, "S2"}, .path = "/guests/web/disk1.raw"};
	(void)state;
	for (d.offset = 0; d.offset < DIFFERENCES_MAX; d.offset++)
		assert_true(scrub_record_list(&r, &d));
	assert_false(scrub_record_list(&r, &d));
	scrub_record_forget(&r, 7);
	assert_true(!scrub_record_find(&r, 7) && scrub_record_find(&r, DIFFERENCES_MAX - 1));
	scrub_record_strike(&r, &d.disk);
	scrub_record_strike(&r, &d.disk);
	scrub_record_finish(&r, NOON + 60);
	struct json_object *one = scrub_record_json(&r);
	scrub_record_read(&again, one);
	struct json_object *two = scrub_record_json(&again);
	assert_true(json_object_equal(one, two));
	assert_true(again.strikes == 1 && again.strike->blocks == 2 && again.baseline.written == GIB);
	assert_true(!scrub_is_due(&again, NOON + SCRUB_PERIOD - 1) && scrub_is_due(&again, NOON + SCRUB_PERIOD));

	again.current = (struct scrub_pass){.begun = NOON + STRIKE_EXPIRY, .unsure = true};
	scrub_record_finish(&again, NOON + STRIKE_EXPIRY);
	assert_true(again.baseline.time == NOON && again.strikes == 0);
	again.current = (struct scrub_pass){.begun = NOON + STRIKE_EXPIRY, .done.unread = 4096};
	scrub_record_finish(&again, NOON + STRIKE_EXPIRY);
	assert_int_equal(again.baseline.time, NOON);
	json_object_put(one);
	json_object_put(two);
	scrub_record_free(&again);
	scrub_record_free(&r);
}

static void swap_space_hides_no_damage(void **state)
{
	struct scrub_record r = {.current.begun = NOON};
	struct difference d = {.excused = true, .path = ""};
	(void)state;
	while (scrub_record_list(&r, &d))
		d.offset++;
	d.excused = false;
	assert_true(scrub_record_list(&r, &d) && scrub_record_find(&r, d.offset));
	assert_true(r.differences == DIFFERENCES_MAX && r.current.unlisted == 1);
	scrub_record_finish(&r, NOON);
	assert_false(scrub_is_due(&r, NOON));
	while (r.differences)
		scrub_record_forget(&r, r.difference->offset);
	assert_true(scrub_is_due(&r, NOON));
	scrub_record_free(&r);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_layout),
		cmocka_unit_test(only_three_against_one_decides),
		cmocka_unit_test(a_source_keeps_its_vote),
		cmocka_unit_test(the_only_good_copy_never_loses),
		cmocka_unit_test(a_guest_is_an_excuse),
		cmocka_unit_test(a_person_chooses),
		cmocka_unit_test(the_record_is_kept_whole),
		cmocka_unit_test(swap_space_hides_no_damage),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
