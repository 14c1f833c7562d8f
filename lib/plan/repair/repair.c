/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/repair/repair.h"

#include <inttypes.h>
#include <string.h>

#include "base/num.h"
#include "base/text.h"
#include "plan/repair/repair_ways.h"

#define SAY(plan, what, ...) ((plan)->trouble = (what), text_fit((plan)->story, sizeof(plan)->story, __VA_ARGS__))
#define ADVISE(plan, ...) text_fit((plan)->advice, sizeof(plan)->advice, __VA_ARGS__)

enum repair_kind repair_kind(const struct repair_replica *r)
{
	if (!r->answers)
		return REPLICA_SILENT;
	if (!r->readable)
		return REPLICA_NO_ARRAY;
	if (r->metadata.current == DRBD_UUID_BLANK)
		return REPLICA_BLANK;
	return r->metadata.consistent ? REPLICA_COMPLETE : REPLICA_PARTIAL;
}

const char *repair_kind_name(enum repair_kind kind)
{
	return (const char *const[]){"silent", "no-array", "blank", "incomplete", "complete"}[kind];
}

const char *repair_trouble_name(enum repair_trouble trouble)
{
	return (const char *const[]){"none",	   "unknown", "waiting",     "unfinished", "split-brain", "newest-gone",
				     "incomplete", "array",   "file-system", "trial",	   "blocks"}[trouble];
}

struct repair_guest *repair_guest(struct repair_facts *f, const char *name)
{
	for (size_t i = 0; i < f->guests; i++)
		if (strcmp(f->guest[i].name, name) == 0)
			return &f->guest[i];
	struct repair_guest *guest = ARRAY_APPEND(f->guest, f->guests);
	*guest = (struct repair_guest){0};
	text_fit(guest->name, sizeof guest->name, "%s", name);
	return guest;
}

/* --- what the facts mean ------------------------------------------------------------------ */

static bool is_known_older(const struct repair_facts *f, int side)
{
	const struct repair_replica *r = &f->replica[side];
	return !r->mounted && (!r->metadata.up_to_date || r->older || f->replica[!side].claimed);
}

/* Without fencing, nothing tells whether the node that had the volume went on alone. */
static bool may_be_older(const struct repair_facts *f, int side)
{
	return is_known_older(f, side) || (!f->replica[side].mounted && !f->fenced && !f->replica[side].allowed);
}

static bool is_mirrored(const struct repair_facts *f)
{
	const struct drbd_state *d = &f->replica[0].drbd;
	return d->connection >= DRBD_CONNECTED && f->replica[1].drbd.connection >= DRBD_CONNECTED &&
	       d->disk >= DISK_INCONSISTENT && d->peer_disk >= DISK_INCONSISTENT;
}

static bool is_cut_off(const struct repair_facts *f)
{
	return f->replica[0].held || f->replica[1].held || f->stopped;
}

/* The one that is in use, or else was so last. */
static int later_side(const struct repair_facts *f)
{
	const struct repair_replica *r = f->replica;
	if (r[0].mounted != r[1].mounted)
		return r[1].mounted;
	if (r[0].claimed || r[1].claimed)
		return r[1].claimed;
	return r[1].used > r[0].used;
}

/* --- the cases ---------------------------------------------------------------------------- */

static bool judge_cut_off(struct repair_plan *plan, const struct repair_facts *f)
{
	if (!is_cut_off(f))
		return false;
	SAY(plan, TROUBLE_UNFINISHED, "a repair of %s was cut off", f->volume);
	way_resume(plan, f);
	return true;
}

/* A replica that is up to date is there. side: the one on which to repair. */
static bool judge_files(struct repair_plan *plan, const struct repair_facts *f, int side)
{
	if (f->replica[0].files != FILES_DAMAGED && f->replica[1].files != FILES_DAMAGED && !f->suspected)
		return false;
	SAY(plan, TROUBLE_FILES, "the file system of %s is %sdamaged; DRBD mirrors such damage to both replicas",
	    f->volume, f->suspected ? "said to be " : "");
	way_fsck(plan, f, side);
	if (repair_kind(&f->replica[!side]) >= REPLICA_BLANK)
		way_empty(plan, f);
	return true;
}

/* The data are sound, but nothing uses them. */
static void judge_idle(struct repair_plan *plan, const struct repair_facts *f)
{
	const struct repair_replica *r = f->replica;
	const char *finding =
		r[0].files || r[1].files ? "no damage is found" : "its file system could not be checked now";
	if (f->failures) {
		SAY(plan, TROUBLE_UNFINISHED, "%s has failed to start; %s", f->volume, finding);
		way_resume(plan, f);
		return;
	}
	SAY(plan, TROUBLE_WAITING, "%s is not in use; %s", f->volume, finding);
	if (r[0].drained || r[1].drained)
		ADVISE(plan, "%s is in maintenance; end that", r[!r[0].drained].node);
	else
		ADVISE(plan, "the status says what it waits for");
}

static void judge_blocks(struct repair_plan *plan, const struct repair_facts *f)
{
	const struct repair_blocks *b = &f->blocks;
	const unsigned count = b->undecided + b->outvoted + b->metadata;
	SAY(plan, TROUBLE_BLOCKS, "the copies of %u block%s of %s differ, %sin %s", count, count == 1 ? "" : "s",
	    f->volume, count == 1 ? "" : "the first ", b->where);
	if (b->undecided) {
		ADVISE(plan,
		       "no vote can tell which copy is right. A guest that swaps causes this without harm. If its data "
		       "are damaged, restore it; or keep one version, and check the guest");
		way_blocks(plan, f, 0);
		way_blocks(plan, f, 1);
	} else if (b->outvoted) {
		way_blocks(plan, f, -1);
	} else {
		ADVISE(plan, "the file system has checksums for its own blocks; if it complains, repair it as damaged");
	}
}

static void judge_mirrored(struct repair_plan *plan, const struct repair_facts *f)
{
	const struct repair_replica *r = f->replica;
	int side = r[1].drbd.role == ROLE_PRIMARY || (r[0].drbd.role != ROLE_PRIMARY && r[1].allowed && !f->fenced);
	if (r[side].drained || repair_kind(&r[side]) != REPLICA_COMPLETE)
		side = repair_kind(&r[!side]) == REPLICA_COMPLETE ? !side : side;
	if (judge_files(plan, f, side) || judge_cut_off(plan, f))
		return;
	if (!r[0].mounted && !r[1].mounted)
		judge_idle(plan, f);
	else if (drbd_syncs(&r[0].drbd))
		SAY(plan, TROUBLE_NONE, "%s needs no repair: it is in use, and a resync is under way", f->volume);
	else if (*f->blocks.where)
		judge_blocks(plan, f);
	else
		SAY(plan, TROUBLE_NONE, "%s needs no repair: it is in use, and mirrored", f->volume);
}

/* DRBD will copy from that side, and nothing is lost by it. */
static void judge_apart(struct repair_plan *plan, const struct repair_facts *f, int side)
{
	const struct repair_replica *r = f->replica;
	if (judge_cut_off(plan, f))
		return;
	if (r[0].drbd.connection <= DRBD_STANDALONE || r[1].drbd.connection <= DRBD_STANDALONE || r[!side].aside) {
		SAY(plan, TROUBLE_UNFINISHED, "the replicas of %s are not connected, but they do not conflict",
		    f->volume);
		way_resume(plan, f);
	} else if (r[side].drbd.connection >= DRBD_CONNECTED) {
		SAY(plan, TROUBLE_WAITING, "a replica of %s is detached, and gets its disk back by itself", f->volume);
	} else {
		SAY(plan, TROUBLE_WAITING, "the replicas of %s do not conflict, but cannot reach each other",
		    f->volume);
		ADVISE(plan, "check the cables between %s and %s", r[0].node, r[1].node);
	}
}

static void judge_trial(struct repair_plan *plan, const struct repair_facts *f, int aside)
{
	const struct repair_replica *r = &f->replica[!aside];
	const char *other = f->replica[aside].node;
	struct repair_way *way;
	if (f->stopped || r->files == FILES_DAMAGED || f->suspected) {
		SAY(plan, TROUBLE_FILES, "the file system of %s on %s is %s", f->volume, r->node,
		    f->suspected ? "said to be damaged" : "not repaired yet");
		way_fsck(plan, f, !aside);
	} else if (r->held) {
		SAY(plan, TROUBLE_UNFINISHED, "a repair of %s was cut off", f->volume);
		way_try(plan, f, !aside);
	} else {
		SAY(plan, TROUBLE_TRIAL, "%s is repaired on %s, and %s still has the state from before", f->volume,
		    r->node, other);
		ADVISE(plan,
		       "check the guests; files that have lost their names are in /srv/%s/lost+found. %s is not "
		       "mirrored until you decide",
		       f->volume, f->volume);
		way = way_keep(plan, f, !aside);
		text_fit(way->title, sizeof way->title, "accept the repair, and copy it to %s", other);
	}
	way = way_keep(plan, f, aside);
	text_fit(way->title, sizeof way->title, "undo the repair, and go back to the replica on %s", other);
	if (plan->trouble == TROUBLE_FILES)
		way_empty(plan, f);
}

static void judge_both(struct repair_plan *plan, const struct repair_facts *f)
{
	const struct repair_replica *r = f->replica;
	const enum drbd_kinship kin = drbd_kinship(&r[0].metadata, &r[1].metadata);
	const int newer = kin == KIN_BEHIND, first = later_side(f);
	if (r[0].aside || r[1].aside) {
		judge_trial(plan, f, r[1].aside);
	} else if (is_mirrored(f)) {
		judge_mirrored(plan, f);
	} else if (kin == KIN_SAME || (kin < KIN_SPLIT && !r[!newer].mounted)) {
		judge_apart(plan, f, newer);
	} else {
		SAY(plan, TROUBLE_SPLIT_BRAIN,
		    kin == KIN_UNRELATED
			    ? "the replicas of %s have nothing in common: one is from before the volume was "
			      "made anew, or from long ago"
			    : "%s has a split brain: each replica has writes that the other lacks",
		    f->volume);
		ADVISE(plan,
		       "they cannot be merged, so one has to be given up; first copy the guests that you need from it");
		way_keep(plan, f, first);
		way_keep(plan, f, !first);
	}
}

static void advise_array(struct repair_plan *plan, const struct repair_replica *r)
{
	ADVISE(plan, "keep all disks of %s; check their cables and controller, and restart it%s", r->node,
	       *r->members ? "" : "; too few disks are left to force the array");
}

/* Only this side has a complete replica, and the other one has no array. */
static void judge_array(struct repair_plan *plan, const struct repair_facts *f, int side)
{
	const struct repair_replica *r = &f->replica[side], *other = &f->replica[!side];
	const bool is_older = is_known_older(f, side), runs = r->mounted || other->mounted;
	const bool waits = !runs && may_be_older(f, side);
	const bool forces_first = is_older || !f->parity; /* a forced parity array may have wrong blocks */
	SAY(plan, TROUBLE_ARRAY, "the array of %s on %s has failed; the replica on %s %s", f->volume, other->node,
	    r->node,
	    runs       ? "is in use"
	    : is_older ? "is older"
		       : "is complete");
	advise_array(plan, other);
	if (r->mounted && other->refillable)
		way_refill(plan, f, !side);
	else if (*other->members && (runs || (waits && forces_first)))
		way_assemble(plan, f, !side);
	else if (runs)
		ADVISE(plan, "check the cables and controller of %s, and restart it; if its disks are dead, replace it",
		       other->node);
	if (waits)
		way_keep(plan, f, side);
	if (*other->members && waits && !forces_first)
		way_assemble(plan, f, !side);
	if (!plan->ways && (is_cut_off(f) || (!runs && f->failures)))
		way_resume(plan, f);
}

static void judge_older(struct repair_plan *plan, const struct repair_facts *f, int side)
{
	const struct repair_replica *r = &f->replica[side], *other = &f->replica[!side];
	SAY(plan, TROUBLE_NEWEST_GONE, "%s had the newest replica of %s, and %s; the one on %s %s older", other->node,
	    f->volume, other->answers ? "has lost it" : "is off", r->node, is_known_older(f, side) ? "is" : "may be");
	ADVISE(plan, "nothing is lost if %s; they also work in another server",
	       other->answers ? "you put its old disks back" : "you start it, or if its disks can be read");
	struct repair_way *way = way_keep(plan, f, side);
	text_fit(way->title, sizeof way->title, "go on with the older data on %s", r->node);
	if (!f->fenced && !r->allowed && !other->answers)
		text_fit(way->obstacle, sizeof way->obstacle,
			 "%s may still be using it; once it is off, go on without it, as the status says", other->node);
}

/* Only this side has a complete replica. */
static void judge_one(struct repair_plan *plan, const struct repair_facts *f, int side)
{
	const struct repair_replica *r = &f->replica[side], *other = &f->replica[!side];
	const enum repair_kind kind = repair_kind(other);
	if (kind == REPLICA_NO_ARRAY) {
		judge_array(plan, f, side);
	} else if (is_mirrored(f) && drbd_syncs(&r->drbd)) {
		judge_mirrored(plan, f);
	} else if (may_be_older(f, side)) {
		judge_older(plan, f, side);
	} else if (kind == REPLICA_SILENT) {
		if (judge_files(plan, f, side) || judge_cut_off(plan, f))
			return;
		if (r->mounted) {
			SAY(plan, TROUBLE_WAITING, "%s is in use on %s, and %s is off", f->volume, r->node,
			    other->node);
			ADVISE(plan, "start %s, or replace it", other->node);
		} else {
			judge_idle(plan, f);
		}
	} else if (other->room < r->metadata.size) {
		SAY(plan, TROUBLE_WAITING, "%s has %s, but %s has room for only %s", f->volume,
		    size_text(r->metadata.size).s, other->node, size_text(other->room).s);
		ADVISE(plan, "give %s more or larger disks, all blank, and install it again", other->node);
	} else if (kind == REPLICA_PARTIAL && drbd_kinship(&r->metadata, &other->metadata) == KIN_UNRELATED) {
		SAY(plan, TROUBLE_SPLIT_BRAIN, "the replica of %s on %s is incomplete, and does not fit that on %s",
		    f->volume, other->node, r->node);
		way_keep(plan, f, side);
	} else {
		judge_apart(plan, f, side);
	}
}

static void judge_none(struct repair_plan *plan, const struct repair_facts *f)
{
	const struct repair_replica *r = f->replica;
	const enum repair_kind kind[2] = {repair_kind(&r[0]), repair_kind(&r[1])};
	const int first = later_side(f);
	if (kind[0] == REPLICA_NO_ARRAY || kind[1] == REPLICA_NO_ARRAY) {
		const int side = kind[first] == REPLICA_NO_ARRAY ? first : !first;
		SAY(plan, TROUBLE_ARRAY, "the array of %s on %s has failed, and %s has no complete replica at hand",
		    f->volume, r[side].node, r[!side].node);
		advise_array(plan, &r[side]);
		for (int i = 0; i < 2; i++)
			if (kind[first ^ i] == REPLICA_NO_ARRAY && *r[first ^ i].members)
				way_assemble(plan, f, first ^ i);
	} else if (kind[0] == REPLICA_SILENT || kind[1] == REPLICA_SILENT) {
		const char *off = r[kind[0] != REPLICA_SILENT].node;
		SAY(plan, TROUBLE_INCOMPLETE, "no node that is on has a complete replica of %s", f->volume);
		ADVISE(plan,
		       "start %s; its disks also work in another server. If they are lost, replace it, and repair "
		       "again",
		       off);
	} else if (kind[0] == REPLICA_BLANK && kind[1] == REPLICA_BLANK) {
		SAY(plan, TROUBLE_UNFINISHED, "%s is blank on both nodes", f->volume);
		way_resume(plan, f);
	} else {
		SAY(plan, TROUBLE_INCOMPLETE, "no replica of %s is complete: the source of a resync was lost",
		    f->volume);
		ADVISE(plan,
		       "nothing is lost if you put that server's old disks back; they also work in another server");
		way_empty(plan, f);
	}
}

/* Pacemaker does nothing with such a volume, so no other way could be taken. */
static void judge_blocked(struct repair_plan *plan, const struct repair_facts *f)
{
	SAY(plan, TROUBLE_UNFINISHED, "Pacemaker could not stop %s on %s, and does not try again by itself", f->volume,
	    f->blocked);
	ADVISE(plan, "first end any program or shell that uses /srv/%s there. If it stays blocked, restart %s",
	       f->volume, f->blocked);
	way_retry(plan, f);
}

/* A node that is in the cluster may do anything with its replica, and a frozen volume cannot be stopped. */
static bool judge_unknown(struct repair_plan *plan, const struct repair_facts *f)
{
	if (f->obstacle)
		SAY(plan, TROUBLE_UNKNOWN, "%s cannot be repaired now, because %s", f->volume, f->obstacle);
	for (const struct repair_replica *r = f->replica; r < f->replica + 2 && !plan->trouble; r++)
		if (r->online != r->answers)
			SAY(plan, TROUBLE_UNKNOWN, "%s cannot be judged now, because %s %s", f->volume, r->node,
			    r->online ? "is in the cluster, but does not answer"
				      : "runs, but has not joined the cluster");
		else if (r->drbd.suspended)
			SAY(plan, TROUBLE_UNKNOWN, "%s is frozen on %s; it thaws or restarts by itself within minutes",
			    f->volume, r->node);
	return plan->trouble;
}

/* Connected replicas get new ids when they part, without any new data. */
static uint64_t identity(const struct repair_facts *f, int side)
{
	return is_mirrored(f) ? 0 : f->replica[side].metadata.current;
}

static void set_revision(struct repair_plan *plan, const struct repair_facts *f)
{
	struct text text = TEXT_NULL;
	char digest[DIGEST_TEXT];
	text_add(&text, "%s %d %u", f->volume, plan->trouble,
		 plan->trouble == TROUBLE_BLOCKS ? f->blocks.undecided : 0);
	for (int side = 0; side < 2; side++)
		text_add(&text, " %d %" PRIx64 " %d %s", repair_kind(&f->replica[side]), identity(f, side),
			 f->replica[side].mounted, f->replica[side].members);
	digest_of(digest, text.s, text.length);
	memcpy(plan->revision, digest, sizeof plan->revision - 1);
	text_free(&text);
}

void repair_decide(struct repair_plan *plan, const struct repair_facts *f)
{
	const bool complete[2] = {repair_kind(&f->replica[0]) == REPLICA_COMPLETE,
				  repair_kind(&f->replica[1]) == REPLICA_COMPLETE};
	*plan = (struct repair_plan){0};
	if (judge_unknown(plan, f))
		return;
	if (f->blocked)
		judge_blocked(plan, f);
	else if (complete[0] && complete[1])
		judge_both(plan, f);
	else if (complete[0] || complete[1])
		judge_one(plan, f, complete[1]);
	else
		judge_none(plan, f);
	set_revision(plan, f);
}

bool repair_is_unchanged(const struct repair_facts *shown, const struct repair_facts *now)
{
	for (int side = 0; side < 2; side++) {
		const struct repair_replica *a = &shown->replica[side], *b = &now->replica[side];
		if (repair_kind(a) != repair_kind(b) ||
		    (!is_mirrored(shown) && a->metadata.current != b->metadata.current))
			return false;
	}
	return true;
}

bool repair_advances(struct repair_watch *watch, const struct repair_facts *now)
{
	bool advances = false;
	for (int side = 0; side < 2; side++) {
		const struct drbd_state *d = &now->replica[side].drbd;
		const uint64_t one = 1, state = one << d->connection | one << (DRBD_CONNECTIONS + d->disk) |
						one << (DRBD_CONNECTIONS + DRBD_DISKS + d->role);
		const bool busy = d->disk == DISK_ATTACHING || d->connection == DRBD_WF_REPORT_PARAMS ||
				  (d->connection >= DRBD_WF_BITMAP_S && d->connection <= DRBD_WF_SYNC_UUID);
		advances |= state & ~watch->seen[side] || (busy && state == watch->last[side]);
		watch->seen[side] |= state;
		watch->last[side] = state;
	}
	return advances;
}
