/* SPDX-License-Identifier: GPL-3.0-or-later */
/* When a half may go on without the other: stories word for word, and what must never be, over all there can be. */
#include <stdio.h>
#include <string.h>

#include "unit.h"
#include "plan/failover/fence_peer.h"
#include "plan/health/health.h"

#define YES FACT_YES
#define NO FACT_NO
#define DUNNO FACT_UNKNOWN

struct row {
	const char *story;
	bool primary, two_node;
	int quorate, member, joined, known;
	enum fence_peer_state peer;
	enum fence_peer_holder holder;
	bool stored;
	enum fence_peer_step step;
	int status;
	const char *text;
};

#define PRIMARY true
#define SECONDARY false
#define MANY false
#define TWO true
#define UP DISK_UP_TO_DATE

static const struct row rows[] = {
	/* three nodes: a primary has lost its peer */
	{"the standby died", PRIMARY, MANY, YES, NO, DUNNO, DUNNO, PEER_UNKNOWN, HOLDER_NOBODY, false, FENCE_PEER_ASK,
	 0, "r1: does this node know the newest configuration?"},
	{"it votes with a node whose Pacemaker has not started", PRIMARY, MANY, YES, NO, NO, DUNNO, PEER_DEAD,
	 HOLDER_NOBODY, false, FENCE_PEER_WAIT, 0,
	 "r1: too few nodes have joined to tell whether this replica is the newest"},
	{"the claim", PRIMARY, MANY, YES, NO, YES, DUNNO, PEER_DEAD, HOLDER_NOBODY, false, FENCE_PEER_CLAIM, 0,
	 "r1 gets a fencing constraint that keeps it on this node"},
	{"claimed, not on the disk yet", PRIMARY, MANY, YES, NO, YES, DUNNO, PEER_DEAD, HOLDER_US, false,
	 FENCE_PEER_WAIT, 0, "r1: the fencing constraint is not on the disk yet"},
	{"claimed: has it arrived?", PRIMARY, MANY, YES, NO, YES, DUNNO, PEER_DEAD, HOLDER_US, true, FENCE_PEER_ASK, 0,
	 "r1: do the other nodes know of the fencing constraint?"},
	{"not yet: maybe this node is cut off", PRIMARY, MANY, YES, YES, YES, NO, PEER_ALIVE, HOLDER_US, true,
	 FENCE_PEER_WAIT, 0, "r1 waits until the other nodes know of the fencing constraint"},
	{"it goes on, before the standby is fenced", PRIMARY, MANY, YES, NO, YES, YES, PEER_UNCLEAN, HOLDER_US, true,
	 FENCE_PEER_END, FENCE_PEER_OUTDATED, "r1 goes on without node1, which left the cluster"},
	{"only DRBD's connection is gone", PRIMARY, MANY, YES, YES, YES, YES, PEER_ALIVE, HOLDER_US, true,
	 FENCE_PEER_END, FENCE_PEER_OUTDATED, "r1 goes on without its replica on node1"},
	{"it is our cables that are cut", PRIMARY, MANY, NO, NO, YES, YES, PEER_DEAD, HOLDER_US, true, FENCE_PEER_WAIT,
	 0, "r1 stays frozen here: this node has no majority"},
	{"cut off, and the standby took over", PRIMARY, MANY, YES, YES, YES, DUNNO, PEER_ALIVE, HOLDER_PEER, true,
	 FENCE_PEER_END, FENCE_PEER_FAILED, "r1 stays frozen here: the good replica is on node1"},

	/* three nodes: the standby is promoted, as its primary died */
	{"take-over: the claim", SECONDARY, MANY, YES, NO, YES, DUNNO, PEER_DEAD, HOLDER_NOBODY, false,
	 FENCE_PEER_CLAIM, 0, "r1 gets a fencing constraint that keeps it on this node"},
	{"take-over", SECONDARY, MANY, YES, NO, YES, YES, PEER_DEAD, HOLDER_US, true, FENCE_PEER_END,
	 FENCE_PEER_OUTDATED, "r1 goes on without node1, which left the cluster"},
	{"the primary went on without us, and then died", SECONDARY, MANY, YES, NO, YES, DUNNO, PEER_DEAD, HOLDER_PEER,
	 true, FENCE_PEER_END, FENCE_PEER_OLDER, "r1 is older here than on node1"},
	{"promoted by hand, in use there", SECONDARY, MANY, YES, YES, YES, DUNNO, PEER_PROMOTED, HOLDER_NOBODY, false,
	 FENCE_PEER_END, FENCE_PEER_OLDER, "r1 is in use on node1"},
	{"promoted by hand, not in use there", SECONDARY, MANY, YES, YES, YES, DUNNO, PEER_ALIVE, HOLDER_NOBODY, false,
	 FENCE_PEER_CLAIM, 0, "r1 gets a fencing constraint that keeps it on this node"},
	{"promoted by hand, no answer about the peer", SECONDARY, MANY, YES, YES, YES, DUNNO, PEER_UNKNOWN,
	 HOLDER_NOBODY, false, FENCE_PEER_ASK, 0, "r1 may be in use on node1"},

	/* two nodes with IPMI */
	{"two: they lost each other", PRIMARY, TWO, YES, NO, YES, YES, PEER_UNKNOWN, HOLDER_US, true, FENCE_PEER_ASK, 0,
	 "r1: was node1 fenced?"},
	{"two: not fenced yet", PRIMARY, TWO, YES, NO, YES, YES, PEER_UNCLEAN, HOLDER_US, true, FENCE_PEER_WAIT, 0,
	 "r1 waits until node1 is fenced"},
	{"two: Pacemaker has not noticed yet", PRIMARY, TWO, YES, NO, YES, YES, PEER_ALIVE, HOLDER_US, true,
	 FENCE_PEER_WAIT, 0, "r1 waits until node1 is fenced"},
	{"two: fenced", PRIMARY, TWO, YES, NO, YES, YES, PEER_DEAD, HOLDER_US, true, FENCE_PEER_END, FENCE_PEER_FENCED,
	 "r1 goes on without node1, which was fenced"},
	{"two: only DRBD's connection is gone", PRIMARY, TWO, YES, YES, YES, YES, PEER_ALIVE, HOLDER_US, true,
	 FENCE_PEER_END, FENCE_PEER_OUTDATED, "r1 goes on without its replica on node1"},
	{"two: take-over", SECONDARY, TWO, YES, NO, YES, YES, PEER_DEAD, HOLDER_US, true, FENCE_PEER_END,
	 FENCE_PEER_FENCED, "r1 goes on without node1, which was fenced"},
};

static void every_row(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		const struct row *row = &rows[i];
		struct fence_peer_facts f = {"r1",	    "node1",	  row->primary, false,
					     row->two_node, row->quorate, row->member,	row->joined,
					     row->known,    row->peer,	  row->holder,	row->stored};
		struct fence_peer_verdict v;
		fence_peer_judge(&v, &f);
		if (v.step != row->step || v.status != row->status || strcmp(v.text, row->text) != 0)
			fail_msg("%s: step %d, status %d, \"%s\"", row->story, v.step, v.status, v.text);
		f.connected = true;
		fence_peer_judge(&v, &f);
		if (v.step != FENCE_PEER_END || v.status != FENCE_PEER_FAILED)
			fail_msg("%s: connected again, and it goes on all the same", row->story);
	}
}

/* What must never be, said in another way than the code says it. */
static void check(const struct fence_peer_facts *f, const struct fence_peer_verdict *v)
{
	bool goes_on =
		v->step == FENCE_PEER_END && (v->status == FENCE_PEER_OUTDATED || v->status == FENCE_PEER_FENCED);
	if (goes_on)
		assert_true(f->quorate == YES && f->joined == YES && f->known == YES && f->holder == HOLDER_US &&
			    f->stored && !f->connected);
	if (goes_on && f->two_node)
		assert_true(f->member != NO || f->peer == PEER_DEAD);
	if (v->step == FENCE_PEER_CLAIM)
		assert_true(f->quorate == YES && f->joined == YES && f->holder == HOLDER_NOBODY);
	if (v->step == FENCE_PEER_END && v->status == FENCE_PEER_OLDER)
		assert_true(!f->primary && f->quorate == YES && (f->holder == HOLDER_PEER || f->peer == PEER_PROMOTED));
	assert_int_equal(v->reset, f->primary && !f->connected && f->quorate == YES && f->joined == YES &&
					   f->holder == HOLDER_PEER && f->peer == PEER_PROMOTED);
	/* Who is asked and has answered is not asked again. */
	if (v->step == FENCE_PEER_ASK)
		assert_true(f->joined == DUNNO || f->known == DUNNO || f->peer == PEER_UNKNOWN);
	assert_true(*v->text);
}

static void never(void **state)
{
	(void)state;
	struct fence_peer_facts f = {.volume = "r1", .peer_name = "node1"};
	for (unsigned i = 0; i < 2 * 2 * 2; i++)
		for (unsigned j = 0; j < 3 * 3 * 3 * 3 * 5 * 3 * 2; j++) {
			struct fence_peer_verdict v;
			f.primary = i % 2;
			f.connected = i / 2 % 2;
			f.two_node = i / 4;
			f.quorate = (int)(j % 3) - 1;
			f.member = (int)(j / 3 % 3) - 1;
			f.joined = (int)(j / 9 % 3) - 1;
			f.known = (int)(j / 27 % 3) - 1;
			f.peer = j / 81 % 5;
			f.holder = j / 405 % 3;
			f.stored = j / 1215 % 2;
			fence_peer_judge(&v, &f);
			check(&f, &v);
		}
}

static void over_and_frozen(void **state)
{
	(void)state;
	struct drbd_state good = {DRBD_CONNECTED, ROLE_PRIMARY, ROLE_SECONDARY, UP, UP, .permille = -1, .left = -1},
			  d = good;
	assert_true(fence_peer_is_over(&good, false));
	assert_false(fence_peer_is_frozen(&good));
	d.role = ROLE_SECONDARY;
	assert_true(fence_peer_is_over(&d, true)); /* in use nowhere: its home says it */
	assert_false(fence_peer_is_over(&d, false));
	d.peer_role = ROLE_PRIMARY;
	assert_false(fence_peer_is_over(&d, true));
	d = good;
	d.connection = DRBD_SYNC_SOURCE;
	d.peer_disk = DISK_INCONSISTENT;
	assert_false(fence_peer_is_over(&d, true));
	d.connection = DRBD_WF_CONNECTION;
	d.peer_disk = DISK_UNKNOWN;
	assert_false(fence_peer_is_over(&d, true) || fence_peer_is_frozen(&d));
	d.suspended = true;
	assert_true(fence_peer_is_frozen(&d));
	d.role = ROLE_SECONDARY;
	assert_false(fence_peer_is_frozen(&d));
}

/* From the loss of the peer's disk on to the end of its resync there is a claim, and no moment with a reason to lift
 * it. */
static void alone(void **state)
{
	(void)state;
	struct drbd_state d = {DRBD_CONNECTED, ROLE_PRIMARY,   ROLE_SECONDARY, UP,
			       DISK_DISKLESS,  .permille = -1, .left = -1};
	assert_true(fence_peer_is_alone(&d));
	for (d.peer_disk = 0; d.peer_disk < DRBD_DISKS; d.peer_disk++) {
		assert_int_equal(fence_peer_is_alone(&d), d.peer_disk < DISK_INCONSISTENT);
		assert_int_equal(fence_peer_is_over(&d, true), d.peer_disk == UP);
	}
	d.peer_disk = DISK_DISKLESS;
	d.role = ROLE_SECONDARY;
	assert_false(fence_peer_is_alone(&d)); /* in use on the node without the disk: it must not be taken from it */
	d.role = ROLE_PRIMARY;
	d.disk = DISK_DISKLESS;
	assert_false(fence_peer_is_alone(&d));
	d.disk = UP;
	d.connection = DRBD_WF_CONNECTION;
	assert_false(fence_peer_is_alone(&d)); /* DRBD asks then */
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_row),
		cmocka_unit_test(never),
		cmocka_unit_test(over_and_frozen),
		cmocka_unit_test(alone),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
