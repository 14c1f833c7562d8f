/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_REHEARSAL_H
#define RINGLET_REHEARSAL_H

/*
 * A rehearsal tests a real cluster with small test guests and deliberate failures. This module plans the steps, and
 * evaluates their results. Pure. The admin PC has them run in order (tools/ringlet/rehearse). A node runs each, and
 * measures by its own clock (tools/ringctl/rehearsal). Nodes count from 1; node K has index K - 1 in the facts.
 */

#include "base/json.h"
#include "plan/check/finding.h"
#include "plan/cluster/cluster.h"

/*
 * Test guests have addresses that RFC 5737 reserves for documentation, so no machine has them. The guest on rK has
 * this one + K. Frames go to its MAC, so the asking node needs neither an address nor a route there.
 */
#define REHEARSAL_NETWORK 0xc6336400U /* 198.51.100.0/24 */

#define REHEARSAL_IMAGE_BYTES (1U << 20) /* of a test guest */

/* The admin PC touches the lease on each node. A node whose lease is older than this undoes the rehearsal. */
#define REHEARSAL_FOLDER "/var/lib/ringlet/rehearsal"
#define REHEARSAL_LEASE REHEARSAL_FOLDER "/lease"
#define REHEARSAL_LEASE_SECONDS 120

/* A crashed kernel restarts by itself after this time, if nothing has reset it. */
#define REHEARSAL_PANIC_SECONDS 600

/* What the nodes say: the JSON of these commands. Not owned. */
struct rehearsal_facts {
	const struct cluster *cluster;
	int nodes;				/* that are installed: all, or 1 (plan/failover/alone.h) */
	struct json_object *machine[NODES_MAX]; /* ringctl rehearsal look */
	struct json_object *status[NODES_MAX];	/* ringctl status --json */
	struct json_object *guests;		/* ringctl guest list --json */
	struct json_object *backups;		/* ringctl backup list --json; or "error"; NULL: not asked */
};

struct rehearsal_options {
	bool migrate, crash;
	int only;	/* the one node that is drained or crashed; 0: each */
	unsigned typed; /* a bit for each node whose name a person has typed; node 1 is the lowest */
};

enum rehearsal_kind {
	STEP_GUESTS,
	STEP_ARRAY,
	STEP_CABLE,
	STEP_MIRROR,
	STEP_CABLE_DOWN,
	STEP_ALARM,
	STEP_RESTORE,
	STEP_NEIGHBOUR,
	STEP_UNNOTICED,
	STEP_MIGRATE,
	STEP_CRASH,
	STEP_END,
};
const char *rehearsal_kind_word(enum rehearsal_kind kind); /* "guests", "array" ... */

enum rehearsal_outcome { OUTCOME_NOT_REACHED, OUTCOME_PASSED, OUTCOME_NOT_TESTED, OUTCOME_FAILED };
const char *rehearsal_outcome_word(enum rehearsal_outcome outcome); /* "not reached", "passed" ... */

struct rehearsal_step {
	enum rehearsal_kind kind;
	int number;	   /* of its node, cable or volume; 0: none */
	int node;	   /* which runs it, and watches the test guests */
	const char *guest; /* to be restored; in the facts */
	uint64_t bytes;	   /* of that */
	char *title;
	enum rehearsal_outcome outcome; /* the plan says NOT_TESTED of what this cluster cannot show */
	bool waived;		     /* it is not tested because nobody has asked for it, or there is nothing to test */
	char *text;		     /* what was seen, or why not; NULL: nothing yet */
	struct json_object *figures; /* the node's answer; NULL: none */
};

struct rehearsal {
	const struct cluster *cluster;
	struct rehearsal_step
		step[7 * NODES_MAX + 5]; /* seven kinds for each node, cable or volume, and five that come once */
	int count;
	int nodes;		  /* as in the facts; the volume of each gets a test guest */
	struct findings warnings; /* that stood at the start, or at the end */
};

/* Returns the number, whole or not, that a JSON object has under this key; 0: there is none. */
double rehearsal_figure(struct json_object *object, const char *key);

/* ---- rehearsal_plan.c ---- */

/*
 * Returns the first finding in `ringctl status --json` that blocks work, or that there is no status, as text to be
 * freed. before: NULL, or that node's status at the start; a new warning then counts, too. NULL: nothing blocks.
 */
char *rehearsal_blocker(struct json_object *status, struct json_object *before);
/* Checks whether a rehearsal can begin on this cluster. 0: it can; 1: it cannot, and the report says why. */
int rehearsal_refuse(const struct rehearsal_facts *facts, struct report *report);
/* Fills the plan: the harmless steps, then migrations and crashes as the options allow. It points into the facts. */
void rehearsal_plan(struct rehearsal *plan, const struct rehearsal_facts *facts,
		    const struct rehearsal_options *options);
void rehearsal_add_warnings(struct rehearsal *plan, const struct rehearsal_facts *facts); /* those that it lacks */
void rehearsal_free(struct rehearsal *plan);

/* Returns the node that watches this one being drained or crashed: the one that takes its first volume, if any. */
int rehearsal_watcher(const struct cluster *cluster, int node);

/* Returns the real guests that run on the node, as "db, web"; "": none. To be freed. */
char *rehearsal_guests_on(const struct rehearsal_facts *facts, int node);
/* Returns why the node must not be crashed now, to be freed; NULL: it may. */
char *rehearsal_crash_refused(const struct rehearsal_facts *facts, const struct rehearsal_options *options, int node);

/* ---- rehearsal_evaluate.c ---- */

/* Returns the seconds for which a test guest may be silent, or wait for a write, in a step of this kind. */
double rehearsal_limit(const struct cluster *cluster, enum rehearsal_kind kind);

/* Sets the step's outcome and text from the measurements in a node's answer, which the step then owns. */
void rehearsal_evaluate(struct rehearsal *plan, struct rehearsal_step *step, struct json_object *answer);
/* Concludes STEP_UNNOTICED or STEP_END from two `guest list --json`: all that ran must still run where they did. */
void rehearsal_compare_guests(const struct rehearsal *plan, struct rehearsal_step *step, struct json_object *before,
			      struct json_object *now);
/* Sets the step's outcome, and its text as by printf(). */
void rehearsal_conclude(struct rehearsal_step *step, enum rehearsal_outcome outcome, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

/* Decides after a step whether others may follow. If so, it leaves out those that a failure has made dangerous. */
bool rehearsal_goes_on(struct rehearsal *plan, const struct rehearsal_step *step);
/*
 * Returns "failed" if a step has failed or was not reached, "incomplete" if one was not tested and is not waived, and
 * else "passed".
 */
const char *rehearsal_verdict(const struct rehearsal *plan);
bool rehearsal_passed(const struct rehearsal *plan);
/* Returns "17 steps as promised, 2 not tested", after which step has failed first. To be freed. */
char *rehearsal_summary(const struct rehearsal *plan);

#endif
