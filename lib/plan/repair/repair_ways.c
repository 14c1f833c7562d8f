/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/repair/repair_ways.h"

#include "base/date.h"
#include "base/num.h"
#include "base/text.h"

#define SET(field, ...) text_fit(field, sizeof(field), __VA_ARGS__)

static struct repair_way *begin(struct repair_plan *plan, const char *name, const struct repair_replica *r)
{
	struct repair_way *way = &plan->way[plan->ways++];
	SET(way->name, "%s%s%s", name, r ? "-" : "", r ? r->node : "");
	return way;
}

static void add(struct repair_way *way, enum repair_verb verb, int side)
{
	way->step[way->steps++] = (struct repair_step){verb, side};
}

static void loses(struct repair_way *way, const struct repair_facts *f, int side)
{
	way->loses[side] = true;
	if (way->loses[!side])
		SET(way->confirm, "%s,%s", f->replica[0].node, f->replica[1].node);
	else
		SET(way->confirm, "%s", f->replica[side].node);
}

static void needs_use(struct repair_way *way, const struct repair_facts *f, int side)
{
	if (f->replica[side].drained)
		SET(way->obstacle, "%s is in maintenance, so it cannot use %s", f->replica[side].node, f->volume);
}

/* Pacemaker connects a replica that it starts, but not one that has stayed up. */
static void connect_if_apart(struct repair_way *way, const struct repair_facts *f, int side)
{
	if (f->replica[side].answers && f->replica[side].drbd.connection == DRBD_STANDALONE)
		add(way, REPAIR_CONNECT, side);
}

/* The claim comes before the trust, and both before the discard: then no state in between lets the wrong one win. */
struct repair_way *way_keep(struct repair_plan *plan, const struct repair_facts *f, int side)
{
	const struct repair_replica *r = &f->replica[side], *other = &f->replica[!side];
	const bool has_data = repair_kind(other) > REPLICA_BLANK, is_there = repair_kind(other) >= REPLICA_BLANK;
	struct repair_way *way = begin(plan, "keep", r);
	SET(way->title, "keep the replica on %s", r->node);
	SET(way->effect, "all that only %s has is lost%s", other->node,
	    other->mounted ? "; the guests shut down, and boot from the other replica"
	    : r->mounted   ? "; the guests keep running"
			   : "");
	loses(way, f, !side);
	needs_use(way, f, side);
	if (is_there && other->room < r->metadata.size)
		SET(way->obstacle, "%s has room for %s, but this replica has %s", other->node, size_text(other->room).s,
		    size_text(r->metadata.size).s);
	if (!r->mounted)
		add(way, REPAIR_HOLD, side);
	if (has_data)
		add(way, REPAIR_HOLD, !side);
	add(way, REPAIR_VERIFY, 0);
	add(way, REPAIR_CLAIM, side);
	if (!r->mounted)
		add(way, REPAIR_TRUST, side);
	if (has_data)
		add(way, drbd_kinship(&r->metadata, &other->metadata) == KIN_UNRELATED ? REPAIR_ERASE : REPAIR_DISCARD,
		    !side);
	if (r->mounted)
		add(way, REPAIR_CONNECT, side);
	if (!has_data)
		connect_if_apart(way, f, !side);
	if (r->aside || other->aside)
		add(way, REPAIR_TAKE_BACK, other->aside ? !side : side);
	add(way, REPAIR_RELEASE, 0);
	if (is_there)
		add(way, REPAIR_AWAIT_MIRROR, 0);
	if (!r->aside) /* that one may have a damaged file system */
		add(way, REPAIR_AWAIT_USE, 0);
	return way;
}

static void tell_of_force(struct repair_way *way, const struct repair_facts *f, int side)
{
	const struct repair_replica *r = &f->replica[side], *other = &f->replica[!side];
	struct text text = TEXT_NULL;
	if (r->dropped)
		text_add(&text, "parts of it go back to %s, the last write to the oldest of these disks",
			 date_format(DATE_MINUTE, r->dropped).s);
	else
		text_add(&text, "its last writes may be lost");
	text_add(&text, "%s; check the guests' file systems and databases afterwards",
		 f->parity ? ", and any block may be wrong" : "");
	if (repair_kind(other) == REPLICA_COMPLETE)
		text_add(&text, ". Until then %s keeps its replica, so this can be undone", other->node);
	else if (!other->answers)
		text_add(&text, ". When %s returns, this may overwrite its replica, so start it first if you can",
			 other->node);
	SET(way->effect, "%s", other->mounted ? "the guests keep running, and a full resync fills the array" : text.s);
	text_free(&text);
}

/* The forced replica may be garbage, so a complete one that it would overwrite is set aside. */
void way_assemble(struct repair_plan *plan, const struct repair_facts *f, int side)
{
	const struct repair_replica *r = &f->replica[side], *other = &f->replica[!side];
	const bool spares = repair_kind(other) == REPLICA_COMPLETE && !other->mounted;
	struct repair_way *way = begin(plan, "assemble", r);
	SET(way->title, "force the array of %s together, from %s", r->node, r->members);
	tell_of_force(way, f, side);
	loses(way, f, side);
	if (!other->answers)
		loses(way, f, !side);
	if (spares)
		needs_use(way, f, side);
	if (r->mounted)
		SET(way->obstacle, "%s is still in use on %s; put that node into maintenance first", f->volume,
		    r->node);
	add(way, REPAIR_HOLD, side);
	if (spares)
		add(way, REPAIR_SET_ASIDE, !side);
	add(way, REPAIR_VERIFY, 0);
	add(way, REPAIR_ASSEMBLE, side);
	if (spares)
		add(way, REPAIR_CLAIM, side);
	else
		connect_if_apart(way, f, !side);
	add(way, REPAIR_RELEASE, 0);
	if (!spares && repair_kind(other) >= REPLICA_BLANK)
		add(way, REPAIR_AWAIT_MIRROR, 0);
	add(way, REPAIR_AWAIT_USE, 0);
}

void way_refill(struct repair_plan *plan, const struct repair_facts *f, int side)
{
	const struct repair_replica *r = &f->replica[side];
	struct repair_way *way = begin(plan, "refill", r);
	SET(way->title, "create the array of %s anew, and fill it from %s", r->node, f->replica[!side].node);
	SET(way->effect, "all that only %s has is lost; the guests keep running", r->node);
	loses(way, f, side);
	add(way, REPAIR_REFILL, side);
	connect_if_apart(way, f, !side);
	add(way, REPAIR_RELEASE, 0);
	add(way, REPAIR_AWAIT_MIRROR, 0);
}

/* It writes through DRBD, which notes each change for the replica that is set aside. */
void way_fsck(struct repair_plan *plan, const struct repair_facts *f, int side)
{
	const struct repair_replica *r = &f->replica[side], *other = &f->replica[!side];
	struct repair_way *way = begin(plan, "fsck", NULL);
	SET(way->title, "repair the file system on %s", r->node);
	SET(way->effect,
	    "%sdamaged files may be lost; %s keeps the present state until you have checked the guests, so this can be "
	    "undone",
	    r->mounted ? "the guests shut down meanwhile; " : "", other->node);
	needs_use(way, f, side);
	if (repair_kind(other) != REPLICA_COMPLETE)
		SET(way->obstacle, "it could not be undone while %s has no complete replica; see to that first",
		    other->node);
	add(way, REPAIR_UNMOUNT, 0);
	add(way, REPAIR_SET_ASIDE, !side);
	add(way, REPAIR_VERIFY, 0);
	add(way, REPAIR_CLAIM, side);
	add(way, REPAIR_PROMOTE, side);
	add(way, REPAIR_FSCK, side);
	add(way, REPAIR_RELEASE, 0);
	add(way, REPAIR_AWAIT_USE, 0);
}

void way_blocks(struct repair_plan *plan, const struct repair_facts *f, int side)
{
	struct repair_way *way = begin(plan, "blocks", side < 0 ? NULL : &f->replica[side]);
	if (side < 0) {
		SET(way->title, "write what the other copies agree on");
	} else {
		SET(way->title, "keep the version of the undecided blocks that %s has", f->replica[side].node);
		loses(way, f, !side);
	}
	SET(way->effect, "%sonly these blocks are written; their other versions are saved for a year",
	    side < 0 ? "" : "where that node's own disks differ, the odd copy wins; ");
	if (*f->blocks.running)
		SET(way->obstacle, "guest %s runs; shut it down first", f->blocks.running);
	add(way, REPAIR_BLOCKS, side < 0 ? f->replica[1].mounted : side);
}

void way_empty(struct repair_plan *plan, const struct repair_facts *f)
{
	if (f->replica[0].mounted || f->replica[1].mounted)
		return;
	struct repair_way *way = begin(plan, "empty", NULL);
	SET(way->title, "erase %s on both nodes, and begin with an empty volume", f->volume);
	SET(way->effect, "all on it is lost; %s",
	    f->restores ? "guests that have a backup come back from it by themselves"
			: "its guests have to be restored from their backups");
	needs_use(way, f, 0);
	for (int side = 0; side < 2; side++) {
		loses(way, f, side);
		add(way, REPAIR_HOLD, side);
	}
	add(way, REPAIR_VERIFY, 0);
	for (int side = 0; side < 2; side++) {
		add(way, REPAIR_ERASE, side);
		if (f->replica[side].aside)
			add(way, REPAIR_TAKE_BACK, side);
	}
	add(way, REPAIR_CLAIM, 0);
	add(way, REPAIR_RELEASE, 0);
	add(way, REPAIR_INITIALISE, 0);
	add(way, REPAIR_AWAIT_USE, 0);
}

void way_resume(struct repair_plan *plan, const struct repair_facts *f)
{
	const struct repair_replica *r = f->replica;
	const enum repair_kind kind[2] = {repair_kind(&r[0]), repair_kind(&r[1])};
	const bool blank = kind[0] == REPLICA_BLANK && kind[1] == REPLICA_BLANK;
	bool apart = false;
	struct repair_way *way = begin(plan, "resume", NULL);
	SET(way->title, blank ? "initialise %s" : "start the replicas of %s, and connect them", f->volume);
	SET(way->effect, "nothing is discarded");
	for (int side = 0; side < 2; side++) {
		connect_if_apart(way, f, side);
		if (r[side].aside && kind[side] >= REPLICA_BLANK && kind[!side] >= REPLICA_BLANK)
			add(way, REPAIR_TAKE_BACK, side);
		apart |= kind[side] < REPLICA_BLANK;
	}
	if (blank)
		add(way, REPAIR_CLAIM, 0);
	add(way, REPAIR_RELEASE, 0);
	if (blank)
		add(way, REPAIR_INITIALISE, 0);
	else if (!apart)
		add(way, REPAIR_AWAIT_MIRROR, 0);
	if (blank || kind[0] == REPLICA_COMPLETE || kind[1] == REPLICA_COMPLETE)
		add(way, REPAIR_AWAIT_USE, 0);
}

void way_retry(struct repair_plan *plan, const struct repair_facts *f)
{
	struct repair_way *way = begin(plan, "resume", NULL);
	SET(way->title, "let Pacemaker try %s again", f->volume);
	SET(way->effect, "nothing is discarded");
	add(way, REPAIR_RETRY, 0);
}

void way_try(struct repair_plan *plan, const struct repair_facts *f, int side)
{
	struct repair_way *way = begin(plan, "resume", NULL);
	SET(way->title, "start the repaired replica on %s, so that you can check its guests", f->replica[side].node);
	SET(way->effect, "nothing is discarded");
	needs_use(way, f, side);
	add(way, REPAIR_CLAIM, side);
	add(way, REPAIR_RELEASE, 0);
	add(way, REPAIR_AWAIT_USE, 0);
}

/* --- in words ----------------------------------------------------------------------------- */

static const struct {
	const char *name, *text; /* a text ends with the node's name, if it ends with a blank */
} verbs[] = {
	[REPAIR_HOLD] = {"hold", "stop the replica, and any guests, on "},
	[REPAIR_SET_ASIDE] = {"set-aside", "set the replica aside, untouched, on "},
	[REPAIR_VERIFY] = {"verify", "check that the replicas are still as shown"},
	[REPAIR_CLAIM] = {"claim", "reserve the volume for "},
	[REPAIR_UNMOUNT] = {"unmount", "stop the guests and the file system"},
	[REPAIR_PROMOTE] = {"promote", "make the replica writable on "},
	[REPAIR_TAKE_BACK] = {"take-back", "take back the replica that was set aside on "},
	[REPAIR_RELEASE] = {"release", "hand the volume back to the cluster"},
	[REPAIR_RETRY] = {"retry", "let Pacemaker forget the volume's failures"},
	[REPAIR_AWAIT_MIRROR] = {"await-mirror", "wait until the replicas are connected"},
	[REPAIR_AWAIT_USE] = {"await-use", "wait until the volume is in use"},
	[REPAIR_BLOCKS] = {"blocks", "give all disks the chosen version of each block, from "},
	[REPAIR_TRUST] = {"trust", "mark the replica as up to date on "},
	[REPAIR_DISCARD] = {"discard", "give up the data on "},
	[REPAIR_ERASE] = {"erase", "erase the replica on "},
	[REPAIR_ASSEMBLE] = {"assemble", "force the array together on "},
	[REPAIR_REFILL] = {"refill", "erase the array, and create it anew, on "},
	[REPAIR_FSCK] = {"fsck", "repair the file system on "},
	[REPAIR_CONNECT] = {"connect", "connect the replica on "},
	[REPAIR_INITIALISE] = {"initialise", "initialise the volume on "},
};

const char *repair_verb_name(enum repair_verb verb)
{
	return verbs[verb].name;
}

char *repair_step_text(struct repair_step step, const struct repair_facts *f)
{
	const char *text = verbs[step.verb].text;
	return xasprintf("%s%s", text, ends_with(text, " ") ? f->replica[step.side].node : "");
}
