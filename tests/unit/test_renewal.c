/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Renewing and erasing, with a machine that is only facts. Media of one node with different profiles start on it, the
 * power is cut at every write, and disks are replaced in between. The machine also knows the truth: which disks hold
 * the data, and which a complete system. Whatever the media do, readable data stay readable unless they are erased on
 * purpose, and a disk that boots has a complete system.
 */
#include <stdlib.h>
#include <string.h>

#include "unit.h"
#include "base/text.h"
#include "plan/disk/disk_kin.h"
#include "plan/cluster/disk_layout.h"
#include "plan/disk/steps.h"
#include "planned.h"

#define N 4

enum medium { REFUSE, OWN, ERASE, MEDIA };

static struct profile profile[MEDIA];
static struct cluster cluster[MEDIA];
static unsigned sector;
static bool small_esps; /* an older release installed it on sectors of 4096 bytes */

struct truth {
	bool data[PART_COUNT + 1]; /* own, copy: this disk's part is up to date */
	int system;		   /* which installation's boot and root are on it, whole; 0: none */
	bool open;		   /* its ESP: UEFI starts from it */
};

struct machine {
	struct disk_facts disk[N];
	struct truth truth[N];
	char by[MEDIUM_ID]; /* the medium of the last installation */
	int system;	    /* its number: one that no disk had */
	int writes;	    /* since the medium started */
	bool fills;	    /* an added disk is filled up at once; else never */
	bool again, erased;
	bool whole, data;  /* when the medium started, what boots was whole, and the data were readable */
	struct cuts *cuts; /* NULL, or gets the machine as it is if the power is cut, for each write */
	unsigned sum;	   /* of what differs between machines, so that most are told apart at once */
};

/* Machines, each of another kind than the others. */
struct cuts {
	struct machine *at;
	size_t count, room;
};

enum outcome { FINE, STARTS, REFUSED };

/* --- what holds ----------------------------------------------------------------------------- */

static bool readable(const struct machine *m, enum partition part)
{
	bool there[N];
	for (int d = 0; d < N; d++)
		there[d] = m->truth[d].data[part];
	return level_survives(LEVEL_RAID10, LAYOUT_NEAR, there, N);
}

static bool data_readable(const struct machine *m)
{
	return readable(m, PART_OWN) && readable(m, PART_COPY);
}

static bool boots(const struct machine *m, int d)
{
	return m->disk[d].mark == MARK_SEALED || m->truth[d].open;
}

/* Every disk that boots, by BIOS or UEFI, finds one and the same whole system. True as well if none boots. */
static bool boots_whole(const struct machine *m)
{
	bool there[N];
	int system = 0;
	for (int d = 0; d < N; d++)
		if (boots(m, d)) {
			if (m->truth[d].system == 0 || (system && m->truth[d].system != system))
				return false;
			system = m->truth[d].system;
		}
	for (int d = 0; d < N; d++)
		there[d] = system && m->truth[d].system == system;
	return !system || level_survives(LEVEL_RAID10, LAYOUT_NEAR, there, N);
}

/* What a mark says that nothing boots from, UEFI does not start either. */
static void assert_closed(const struct machine *m)
{
	for (int d = 0; d < N; d++)
		if (m->disk[d].mark == MARK_NEWBORN || m->disk[d].mark == MARK_RENEWING)
			assert_false(m->truth[d].open);
}

/* At any moment. What was not whole when the medium started, people brought about. */
static void assert_boots(const struct machine *m)
{
	assert_true(boots_whole(m) || !m->whole);
	assert_closed(m);
}

/* When a medium has done its work, or the power is cut. */
static void assert_kept(const struct machine *m)
{
	assert_true(data_readable(m) || !m->data || m->erased);
}

/* --- machines ------------------------------------------------------------------------------- */

static void clone(struct machine *to, const struct machine *from)
{
	*to = *from;
	to->cuts = NULL;
	for (int d = 0; d < N; d++) {
		struct disk_facts *disk = &to->disk[d];
		size_t bytes = disk->content_count * sizeof *disk->contents;
		disk->contents = bytes ? memcpy(xcalloc(1, bytes), from->disk[d].contents, bytes) : NULL;
	}
}

static void machine_free(struct machine *m)
{
	disk_facts_free(m->disk, N);
}

static bool same_disk(const struct disk_facts *a, const struct disk_facts *b)
{
	return a->mark == b->mark && a->esp_size == b->esp_size && a->content_count == b->content_count &&
	       (!a->content_count || memcmp(a->contents, b->contents, a->content_count * sizeof *a->contents) == 0);
}

static bool same(const struct machine *a, const struct machine *b)
{
	for (int d = 0; d < N; d++)
		if (a->truth[d].system != b->truth[d].system || a->truth[d].open != b->truth[d].open ||
		    memcmp(a->truth[d].data, b->truth[d].data, sizeof a->truth[d].data) != 0 ||
		    !same_disk(&a->disk[d], &b->disk[d]))
			return false;
	return a->system == b->system && a->fills == b->fills && a->again == b->again && a->erased == b->erased &&
	       strcmp(a->by, b->by) == 0;
}

static unsigned sum_of(const struct machine *m)
{
	unsigned sum = 0;
	for (int d = 0; d < N; d++) {
		const struct truth *truth = &m->truth[d];
		sum = sum * 31 + (unsigned)m->disk[d].mark;
		sum = sum * 31 + (unsigned)m->disk[d].content_count;
		sum = sum * 31 + (unsigned)truth->system;
		sum = sum * 31 + truth->open + 2U * truth->data[PART_OWN] + 4U * truth->data[PART_COPY];
	}
	return sum;
}

static void keep(struct cuts *cuts, struct machine *m)
{
	m->sum = sum_of(m);
	for (size_t i = 0; i < cuts->count; i++)
		if (cuts->at[i].sum == m->sum && same(&cuts->at[i], m))
			return;
	if (cuts->count == cuts->room) {
		cuts->room = 2 * cuts->room + 100;
		cuts->at = xrealloc(cuts->at, cuts->room * sizeof *cuts->at);
	}
	clone(&cuts->at[cuts->count++], m);
}

static void cuts_free(struct cuts *cuts)
{
	for (size_t i = 0; i < cuts->count; i++)
		machine_free(&cuts->at[i]);
	free(cuts->at);
	*cuts = (struct cuts){0};
}

/* --- deeds ---------------------------------------------------------------------------------- */

static void write_begins(struct machine *m)
{
	if (m->cuts) {
		assert_boots(m);
		assert_kept(m);
		keep(m->cuts, m);
	}
	m->writes++;
}

static void add_content(struct disk_facts *disk, const char *type, const char *uuid, uint64_t start, uint64_t size)
{
	disk->contents = xrealloc(disk->contents, (disk->content_count + 1) * sizeof *disk->contents);
	struct disk_content *c = &disk->contents[disk->content_count++];
	*c = (struct disk_content){.start = start, .size = size};
	if (strcmp(type, "linux_raid_member") == 0)
		c->raid_disks = N;
	strcpy(c->where, "somewhere");
	strcpy(c->type, type);
	strcpy(c->uuid, uuid);
}

static void drop_content(struct disk_facts *disk, const char *uuid)
{
	size_t kept = 0;
	for (size_t i = 0; i < disk->content_count; i++)
		if (strcmp(disk->contents[i].uuid, uuid) != 0)
			disk->contents[kept++] = disk->contents[i];
	disk->content_count = kept;
}

static void add_member(struct disk_facts *disk, const struct array_plan *array, const struct disk_target *target)
{
	add_content(disk, "linux_raid_member", array->uuid, target->start[array->part], target->length[array->part]);
}

static void partition_disk(struct machine *m, struct disk_facts *disk, const struct disk_target *target)
{
	write_begins(m);
	disk->mark = MARK_NEWBORN;
	assert_closed(m); /* whatever lies in its ESP is still there */
	m->truth[disk - m->disk] = (struct truth){0};
	write_begins(m); /* where its ESP begins */
	write_begins(m); /* the table */
	disk_facts_free(disk, 1);
	add_content(disk, "gpt", target->disk_guid, 0, 0);
	disk->esp_size = target->length[PART_ESP];
}

static void create(struct machine *m, const struct array_plan *array, const struct disk_plan *plan)
{
	bool data = array->part == PART_OWN || array->part == PART_COPY;
	for (unsigned i = 0; i < plan->targets; i++) {
		struct disk_facts *disk = &m->disk[plan->target[i].disk - m->disk];
		struct truth *truth = &m->truth[disk - m->disk];
		truth->data[array->part] = false;
		truth->system = data ? truth->system : 0;
		write_begins(m);
		drop_content(disk, array->uuid);
	}
	for (unsigned i = 0; i < plan->targets; i++) {
		struct disk_facts *disk = &m->disk[plan->target[i].disk - m->disk];
		struct truth *truth = &m->truth[disk - m->disk];
		write_begins(m);
		add_member(disk, array, &plan->target[i]);
		truth->data[array->part] = data;
	}
}

/* Read-only, and before the first write. */
static enum outcome assemble(const struct machine *m, const struct array_plan *array, const struct disk_plan *plan)
{
	bool there[N] = {false};
	assert_int_equal(m->writes, 0);
	for (unsigned i = 0; i < plan->targets; i++)
		if (!plan->target[i].added)
			there[plan->target[i].number - 1] = m->truth[plan->target[i].disk - m->disk].data[array->part];
	return level_survives(LEVEL_RAID10, LAYOUT_NEAR, there, N) ? FINE : REFUSED;
}

static void mark(struct machine *m, struct disk_facts *disk, enum disk_mark to)
{
	write_begins(m);
	disk->mark = to;
}

static void renew(struct machine *m, struct disk_facts *disk)
{
	write_begins(m);
	m->truth[disk - m->disk].open = false;
	mark(m, disk, MARK_RENEWING);
}

static void write_esps(struct machine *m)
{
	for (int d = 0; d < N; d++) {
		write_begins(m);
		assert_false(m->truth[d].open);
	}
}

static void seal(struct machine *m, struct disk_facts *disk)
{
	write_begins(m);
	m->truth[disk - m->disk].open = true;
	mark(m, disk, MARK_SEALED);
}

static void installed(struct machine *m, const struct cluster *by, const struct disk_plan *plan)
{
	for (unsigned i = 0; i < plan->targets; i++) /* as partition_verify() does */
		assert_int_equal(plan->target[i].length[PART_ESP], plan->target[i].disk->esp_size);
	int last = m->system;
	for (int d = 0, number = 1; d < N; d++)
		if (m->truth[d].system == number || last == number) {
			number++;
			d = -1;
		} else
			m->system = number;
	for (int d = 0; d < N; d++)
		m->truth[d].system = m->system;
	medium_id(m->by, by, 1);
}

static enum outcome deed(struct machine *m, const struct step *step, const struct cluster *by,
			 const struct disk_plan *plan)
{
	struct disk_facts *disk = step->target ? &m->disk[step->target->disk - m->disk] : NULL;
	switch (step->kind) {
	case STEP_ASSEMBLE:
		return assemble(m, step->array, plan);
	case STEP_RENEW:
		renew(m, disk);
		break;
	case STEP_PARTITION:
		partition_disk(m, disk, step->target);
		break;
	case STEP_ADD:
		write_begins(m);
		add_member(disk, step->array, step->target);
		m->truth[disk - m->disk].data[step->array->part] = m->fills;
		break;
	case STEP_ARRAY:
		create(m, step->array, plan);
		break;
	case STEP_ESP:
		write_esps(m);
		break;
	case STEP_VERIFY:
		installed(m, by, plan);
		break;
	case STEP_COMPLETE:
		mark(m, disk, MARK_COMPLETE);
		break;
	case STEP_SEAL:
		seal(m, disk);
		break;
	default:
		break;
	}
	return FINE;
}

static enum outcome walk(struct machine *m, const struct cluster *by, const struct disk_plan *plan)
{
	struct step_list steps;
	enum outcome outcome = FINE;
	install_steps(&steps, by, 1, plan);
	for (size_t i = 0; outcome == FINE && i < steps.count; i++) {
		outcome = deed(m, &steps.steps[i], by, plan);
		assert_boots(m);
	}
	step_list_free(&steps);
	return outcome;
}

/* --- media ---------------------------------------------------------------------------------- */

static void read_installed(struct machine *m)
{
	for (int d = 0; d < N; d++) {
		bool known = m->disk[d].mark == MARK_SEALED && m->truth[d].system == m->system;
		snprintf(m->disk[d].installed, MEDIUM_ID, "%s", known ? m->by : "");
	}
}

/* A medium starts, thinks and does. cuts: NULL, or gets what any cut of the power leaves. */
static enum outcome run(struct machine *m, enum medium medium, struct cuts *cuts)
{
	struct disk_plan plan;
	struct report report = REPORT_NULL;
	enum outcome outcome = REFUSED;
	read_installed(m);
	m->cuts = cuts;
	m->writes = 0;
	m->whole = boots_whole(m);
	m->data = data_readable(m);
	if (disk_plan(&plan, &cluster[medium], 1, m->again, m->disk, N, &report) == 0) {
		for (unsigned i = 0; i < plan.targets; i++)
			m->erased |= plan.target[i].erase;
		outcome = plan.sealed ? STARTS : walk(m, &cluster[medium], &plan);
	}
	assert_true(report.errors || outcome != REFUSED || m->writes == 0);
	assert_kept(m);
	report_free(&report);
	return outcome;
}

static void new_disk(struct machine *m, int number)
{
	struct disk_facts *disk = &m->disk[number];
	disk_facts_free(disk, 1);
	*disk = (struct disk_facts){.size = UINT64_C(8) << 30, .sector = sector};
	snprintf(disk->name, sizeof disk->name, "vd%c", 'a' + number);
	m->truth[number] = (struct truth){0};
}

static void shrink_esps(struct machine *m)
{
	const uint64_t less = ESP_SIZE_4KN - ESP_SIZE;
	for (int d = 0; d < N; d++) {
		struct disk_content *boot = &m->disk[d].contents[1], *root = &m->disk[d].contents[2];
		m->disk[d].esp_size = ESP_SIZE;
		boot->start -= less;
		root->start -= less;
		root->size += less;
	}
}

static void installed_machine(struct machine *m, enum medium by)
{
	*m = (struct machine){0};
	for (int d = 0; d < N; d++)
		new_disk(m, d);
	assert_int_equal(run(m, by, NULL), FINE);
	assert_true(data_readable(m));
	if (small_esps)
		shrink_esps(m);
	m->erased = false;
}

static void assert_finished(struct machine *m, enum medium medium)
{
	for (int d = 0; d < N; d++)
		assert_int_equal(m->disk[d].mark, MARK_SEALED);
	m->again = false;
	assert_int_equal(run(m, medium, NULL), STARTS);
	assert_int_equal(run(m, REFUSE, NULL), STARTS);
}

/* --- renewal -------------------------------------------------------------------------------- */

/* Bits: the disks that were lost, and blank ones put in their place. Never two halves of one mirror. */
static const unsigned losses[] = {0, 1, 2, 4, 8, 1 | 4, 2 | 8, 1 | 8};
#define LOSSES (sizeof losses / sizeof *losses)

static void lose(struct machine *m, unsigned bits)
{
	for (int d = 0; d < N; d++)
		if (bits & 1U << d)
			new_disk(m, d);
}

static void every_cut_of_a_renewal_is_finished_by_the_next_run(void **state)
{
	(void)state;
	for (size_t loss = 0; loss < LOSSES * 2; loss++) {
		struct machine m;
		struct cuts cuts = {0};
		installed_machine(&m, REFUSE);
		lose(&m, losses[loss / 2]);
		m.fills = loss % 2;
		assert_int_equal(run(&m, OWN, &cuts), FINE);
		assert_int_equal(run(&m, OWN, NULL), STARTS);
		for (size_t i = 0; i < cuts.count; i++) {
			assert_int_equal(run(&cuts.at[i], OWN, NULL), FINE);
			assert_true(data_readable(&cuts.at[i]));
			assert_finished(&cuts.at[i], OWN);
		}
		assert_true(data_readable(&m));
		assert_finished(&m, OWN);
		machine_free(&m);
		cuts_free(&cuts);
	}
}

static void two_cuts_of_a_renewal_lose_nothing(void **state)
{
	(void)state;
	for (size_t loss = 0; loss < 2; loss++) {
		struct machine m;
		struct cuts once = {0}, twice = {0};
		installed_machine(&m, REFUSE);
		lose(&m, losses[loss]);
		run(&m, OWN, &once);
		for (size_t i = 0; i < once.count; i++)
			run(&once.at[i], OWN, &twice);
		for (size_t i = 0; i < twice.count; i++) {
			run(&twice.at[i], OWN, NULL);
			assert_true(data_readable(&twice.at[i]));
			assert_finished(&twice.at[i], OWN);
		}
		machine_free(&m);
		cuts_free(&once);
		cuts_free(&twice);
	}
}

/* Cut, a disk replaced, cut, a disk replaced: it ends, or refuses, and run() looks that no data are given away. */
static void end_after_losses(const struct machine *begun, unsigned *ended, unsigned *refused)
{
	for (int d = 0; d <= N; d++) {
		struct machine m;
		clone(&m, begun);
		if (d < N)
			new_disk(&m, d);
		bool readable_before = data_readable(&m);
		enum outcome outcome = run(&m, OWN, NULL);
		if (outcome == REFUSED)
			(*refused)++;
		else
			(*ended)++;
		if (outcome == FINE)
			assert_true(
				readable_before); /* else ASSEMBLE has to refuse: no disk of this node was all blank */
		machine_free(&m);
	}
}

static void disks_replaced_between_cuts_lose_nothing_else(void **state)
{
	unsigned ended = 0, refused = 0;
	struct cuts once = {0}, twice = {0};
	(void)state;
	for (int begun = 0; begun < 4; begun++) {
		struct machine m;
		installed_machine(&m, REFUSE);
		lose(&m, begun % 2 ? 2 : 0);
		m.fills = begun / 2;
		run(&m, OWN, &once);
		machine_free(&m);
	}
	for (size_t i = 0; i < once.count; i++)
		for (int d = 0; d <= N; d++) {
			struct machine m;
			clone(&m, &once.at[i]);
			if (d < N)
				new_disk(&m, d);
			run(&m, OWN, &twice);
			machine_free(&m);
		}
	for (size_t i = 0; i < twice.count; i++)
		end_after_losses(&twice.at[i], &ended, &refused);
	assert_true(ended > 1000);
	assert_true(refused > 100);
	cuts_free(&once);
	cuts_free(&twice);
}

/* From its mark on a filled disk is as good as the others: the one it was filled from may die. */
static void an_added_disk_counts_from_its_mark_on(void **state)
{
	unsigned counted = 0;
	struct machine m;
	struct cuts cuts = {0};
	(void)state;
	installed_machine(&m, REFUSE);
	new_disk(&m, 1);
	m.fills = true;
	run(&m, OWN, &cuts);
	for (size_t i = 0; i < cuts.count; i++)
		if (cuts.at[i].disk[1].mark >= MARK_RENEWING) {
			new_disk(&cuts.at[i], 0); /* the other half of its mirror */
			assert_int_equal(run(&cuts.at[i], OWN, NULL), FINE);
			assert_true(data_readable(&cuts.at[i]));
			counted++;
		}
	assert_true(counted > 3 * N); /* not only when it is complete */
	machine_free(&m);
	cuts_free(&cuts);
}

/* A medium that keeps its hands off meets what a renewal left: it starts, finishes, or refuses. */
static void others_leave_an_interrupted_renewal_alone(void **state)
{
	unsigned refused = 0;
	struct machine m;
	struct cuts cuts = {0};
	(void)state;
	installed_machine(&m, ERASE);
	lose(&m, 4);
	run(&m, OWN, &cuts);
	for (size_t i = 0; i < cuts.count; i++) {
		refused += run(&cuts.at[i], REFUSE, NULL) == REFUSED;
		assert_true(data_readable(&cuts.at[i]));
		run(&cuts.at[i], OWN, NULL);
		assert_finished(&cuts.at[i], OWN);
	}
	assert_true(refused > N);
	machine_free(&m);
	cuts_free(&cuts);
}

static void a_medium_renews_once(void **state)
{
	struct machine m;
	(void)state;
	installed_machine(&m, OWN);
	assert_int_equal(run(&m, OWN, NULL), STARTS);
	new_disk(&m, 1);
	assert_int_equal(run(&m, OWN, NULL), STARTS); /* a lost disk is no reason either */
	m.again = true;
	assert_int_equal(run(&m, OWN, NULL), FINE);
	assert_true(data_readable(&m));
	assert_finished(&m, OWN);
	machine_free(&m);
}

/* --- erasing -------------------------------------------------------------------------------- */

static void two_cuts_of_an_erasing_are_finished_by_the_next_run(void **state)
{
	(void)state;
	for (size_t loss = 0; loss < 2; loss++) {
		struct machine m;
		struct cuts once = {0}, twice = {0};
		installed_machine(&m, OWN);
		lose(&m, losses[loss]);
		run(&m, ERASE, &once);
		for (size_t i = 0; i < once.count; i++)
			run(&once.at[i], ERASE, &twice);
		for (size_t i = 0; i < twice.count; i++) {
			run(&twice.at[i], ERASE, NULL);
			assert_true(twice.at[i].erased);
			assert_finished(&twice.at[i], ERASE);
		}
		machine_free(&m);
		cuts_free(&once);
		cuts_free(&twice);
	}
}

/* In the middle of erasing the medium is changed for one that keeps data: what cannot be read is not made up. */
static void what_an_erasing_left_is_kept_or_refused(void **state)
{
	unsigned kept = 0, refused = 0;
	struct machine m;
	struct cuts cuts = {0};
	(void)state;
	installed_machine(&m, REFUSE);
	run(&m, ERASE, &cuts);
	keep(&cuts, &m);
	for (size_t i = 0; i < cuts.count; i++) {
		cuts.at[i].erased = false;
		bool readable_before = data_readable(&cuts.at[i]);
		enum outcome outcome = run(&cuts.at[i], OWN, NULL);
		kept += outcome == FINE && readable_before;
		refused += outcome == REFUSED;
		if (outcome == REFUSED)
			assert_false(readable_before);
	}
	assert_true(kept > N);
	assert_true(refused > 0);
	machine_free(&m);
	cuts_free(&cuts);
}

static void a_medium_erases_once(void **state)
{
	struct machine m;
	(void)state;
	installed_machine(&m, ERASE);
	assert_int_equal(run(&m, ERASE, NULL), STARTS);
	new_disk(&m, 2);
	assert_int_equal(run(&m, ERASE, NULL), STARTS);
	new_disk(&m, 3); /* it cannot start any more, and still the medium waits to be told */
	new_disk(&m, 1);
	assert_int_equal(run(&m, ERASE, NULL), REFUSED);
	assert_false(m.erased);
	m.again = true;
	assert_int_equal(run(&m, ERASE, NULL), FINE);
	assert_true(m.erased);
	assert_finished(&m, ERASE);
	machine_free(&m);
}

/* Asked for again, cut, and started without being asked: nothing more is erased than what cannot boot any longer. */
static void erasing_again_that_was_cut_is_not_gone_on_with_unasked(void **state)
{
	struct machine done;
	struct cuts cuts = {0};
	(void)state;
	installed_machine(&done, ERASE);
	done.again = true;
	run(&done, ERASE, &cuts);
	for (size_t i = 0; i < cuts.count; i++) {
		struct machine *m = &cuts.at[i];
		int cut = m->writes;
		m->again = m->erased = false;
		enum outcome outcome = run(m, ERASE, NULL);
		if (cut > 1 && cut < 2 * N) { /* a mark was set, and not the last one */
			assert_int_equal(outcome, REFUSED);
			m->again = true;
			outcome = run(m, ERASE, NULL);
		}
		assert_int_equal(outcome, cut <= 1 ? STARTS : FINE);
		assert_finished(m, ERASE);
	}
	assert_finished(&done, ERASE);
	machine_free(&done);
	cuts_free(&cuts);
}

static void a_medium_that_cannot_be_told_is_not_erased(void **state)
{
	struct machine m;
	(void)state;
	installed_machine(&m, REFUSE);
	*m.by = '\0';
	assert_int_equal(run(&m, ERASE, NULL), REFUSED);
	for (int d = 0; d < N; d++)
		m.disk[d].mark = MARK_NONE;
	assert_int_equal(run(&m, ERASE, NULL), REFUSED);
	assert_int_equal(run(&m, OWN, NULL), FINE);
	assert_true(data_readable(&m));
	assert_finished(&m, OWN);
	machine_free(&m);
}

/* --- numbers -------------------------------------------------------------------------------- */

static bool survives(enum level level, enum layout layout, const char *there)
{
	bool is[DISKS_MAX];
	unsigned n = (unsigned)strlen(there);
	for (unsigned i = 0; i < n; i++)
		is[i] = there[i] == '1';
	return level_survives(level, layout, is, n);
}

static void survivors(void **state)
{
	(void)state;
	assert_true(survives(LEVEL_RAID10, LAYOUT_NEAR, "1010"));
	assert_true(survives(LEVEL_RAID10, LAYOUT_NEAR, "1001"));
	assert_false(survives(LEVEL_RAID10, LAYOUT_NEAR, "1100"));
	assert_false(survives(LEVEL_RAID10, LAYOUT_NEAR, "1000"));
	assert_false(survives(LEVEL_RAID10, LAYOUT_FAR, "1001"));
	assert_false(survives(LEVEL_RAID10, LAYOUT_OFFSET, "0110"));
	assert_true(survives(LEVEL_RAID10, LAYOUT_OFFSET, "0101"));
	assert_false(survives(LEVEL_RAID10, LAYOUT_NEAR, "01110")); /* odd: a ring */
	assert_true(survives(LEVEL_RAID10, LAYOUT_NEAR, "01011"));
	assert_true(survives(LEVEL_RAID10, LAYOUT_NEAR, "01"));
	assert_true(survives(LEVEL_RAID1, LAYOUT_NEAR, "0010"));
	assert_false(survives(LEVEL_RAID1, LAYOUT_NEAR, "000"));
	assert_true(survives(LEVEL_RAID5, LAYOUT_NEAR, "0111"));
	assert_false(survives(LEVEL_RAID5, LAYOUT_NEAR, "0011"));
	assert_true(survives(LEVEL_RAID6, LAYOUT_NEAR, "00111"));
	assert_false(survives(LEVEL_RAID6, LAYOUT_NEAR, "00011"));
	assert_false(survives(LEVEL_RAID0, LAYOUT_NEAR, "01"));
	assert_false(survives(LEVEL_SINGLE, LAYOUT_NEAR, "0"));
}

static int set_up(void **state)
{
	static const char *const existing[MEDIA] = {"refuse", "own", "erase"};
	for (int i = 0; i < MEDIA; i++) {
		char *text = xasprintf("[cluster]\nname = test\nnetwork = 192.168.2.0/24\n"
				       "ssh-key = ssh-ed25519 "
				       "AAAAC3NzaC1lZDI1NTE5AAAAIKrJmXpXK1SmS0sl0ZhSjYkHrDQmWVnrSQZvGGBzUeVU a@b\n"
				       "[disks]\ncount = %s\nmin-size = 4G\nexisting = %s\nsector-size = %u\n"
				       "[node a]\naddress = 192.168.2.1\n[node b]\naddress = 192.168.2.2\n",
				       (const char *)*state, existing[i], sector);
		plan_text(&cluster[i], &profile[i], "6f9619ff-8b86-4d01-b42d-00cf4fc964ff", text);
		free(text);
	}
	return 0;
}

static int four(void **state)
{
	*state = "4";
	sector = SECTOR;
	return set_up(state);
}

static int four_of_4096(void **state)
{
	*state = "4";
	sector = 4096;
	return set_up(state);
}

static int four_with_small_esps(void **state)
{
	small_esps = true;
	return four_of_4096(state);
}

/* The same machine, and what it was installed on only its disks tell. */
static int two_to_six(void **state)
{
	*state = "2-6";
	sector = SECTOR;
	return set_up(state);
}

static int tear_down(void **state)
{
	(void)state;
	small_esps = false;
	for (int i = 0; i < MEDIA; i++)
		profile_free(&profile[i]);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_cut_of_a_renewal_is_finished_by_the_next_run),
		cmocka_unit_test(two_cuts_of_a_renewal_lose_nothing),
		cmocka_unit_test(disks_replaced_between_cuts_lose_nothing_else),
		cmocka_unit_test(an_added_disk_counts_from_its_mark_on),
		cmocka_unit_test(others_leave_an_interrupted_renewal_alone),
		cmocka_unit_test(a_medium_renews_once),
		cmocka_unit_test(two_cuts_of_an_erasing_are_finished_by_the_next_run),
		cmocka_unit_test(what_an_erasing_left_is_kept_or_refused),
		cmocka_unit_test(a_medium_erases_once),
		cmocka_unit_test(erasing_again_that_was_cut_is_not_gone_on_with_unasked),
		cmocka_unit_test(a_medium_that_cannot_be_told_is_not_erased),
		cmocka_unit_test(survivors),
	};
	const struct CMUnitTest of_range[] = {
		cmocka_unit_test(every_cut_of_a_renewal_is_finished_by_the_next_run),
		cmocka_unit_test(an_added_disk_counts_from_its_mark_on),
		cmocka_unit_test(others_leave_an_interrupted_renewal_alone),
		cmocka_unit_test(a_medium_renews_once),
		cmocka_unit_test(two_cuts_of_an_erasing_are_finished_by_the_next_run),
		cmocka_unit_test(what_an_erasing_left_is_kept_or_refused),
		cmocka_unit_test(a_medium_erases_once),
	};
	const struct CMUnitTest of_4096[] = {
		cmocka_unit_test(two_cuts_of_a_renewal_lose_nothing),
	};
	const struct CMUnitTest of_small_esps[] = {
		cmocka_unit_test(every_cut_of_a_renewal_is_finished_by_the_next_run),
	};
	return cmocka_run_group_tests(tests, four, tear_down) +
	       cmocka_run_group_tests(of_range, two_to_six, tear_down) +
	       cmocka_run_group_tests(of_4096, four_of_4096, tear_down) +
	       cmocka_run_group_tests(of_small_esps, four_with_small_esps, tear_down);
}
