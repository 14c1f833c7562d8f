/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_LIVE_STATE_H
#define RINGLET_LIVE_STATE_H

/*
 * The state of a running demo: the condition of each node, where each volume is, whether each guest answers, and what
 * happened since the last command. Pure: callers tell it what they see, and when. All times are seconds since
 * power-on.
 *
 * What the nodes have said holds only until something happens that may change it, or until it is too old. After that
 * the state says less, and never the old thing.
 */

#include <stdbool.h>

#include "base/text.h"
#include "demo_answer.h"
#include "ringlet/progress/demo_state.h"

#define LIVE_GUESTS (NODES_MAX + 1) /* a small one for each node, and the Debian guest */
#define LIVE_GUEST_NAME 24
#define LIVE_SILENCE 2.0 /* a guest counts as silent after so many seconds without an answer */
#define LIVE_STALE 90.0	 /* what the nodes have said is dropped after so many seconds without a further answer */

/* What the last answer that still holds says about a node. */
enum live_standing { LIVE_UNPROVEN, LIVE_MEMBER, LIVE_OUTSIDE, LIVE_UNCLEAN, LIVE_ALONE };

struct live_node {
	const char *name;
	uint32_t address;
	bool on, frozen;
	bool installs;	/* its installer is running */
	bool failed;	/* in its stage */
	bool alone;	/* its last answer was that it has no quorum */
	char stage[48]; /* the last stage on its way up; "": it is up */
	enum live_standing standing;
	enum demo_known healthy;
	enum demo_known member, unclean; /* as last seen, however long ago: only to notice changes */
	double since;			 /* when it was switched on or off */
};

struct live_guest {
	char name[LIVE_GUEST_NAME + 1];
	uint32_t address;
	int volume; /* number of its volume */
	bool answers;
	double first, heard; /* first and last answer; below zero: none yet */
};

struct live_note {
	double at;
	char *text;
};

/* A command, and what happened until the next one. */
struct live_deed {
	char *line; /* "": what happened before the first command */
	double at;
	int status; /* exit status; -1: still running */
	char *said; /* its answer; NULL: none */
	struct live_note *note;
	size_t notes;
};

/* A sentence from the status of a node. */
struct live_claim {
	int from; /* number of that node; 0: there is no such sentence */
	double at;
	char text[256];
};

struct live_state {
	const struct cluster *cluster;
	struct live_node node[NODES_MAX];
	int place[NODES_MAX];	  /* number of the node where volume [i] is in use; 0: on no node, or not known */
	bool unplaced[NODES_MAX]; /* place [i] is 0 because it is not known */
	struct live_guest guest[LIVE_GUESTS];
	int guests;
	bool well;	    /* all nodes are known to be healthy */
	bool outage, upset; /* a note is due when all is available again, and when all is healthy again */
	double changed;	    /* answers to earlier questions do not count */
	double answered;    /* when the last answer came that counted */
	struct live_claim complaint, afford;
	struct live_deed *deed;
	size_t deeds;	  /* deed [0] has no command */
	size_t current;	  /* new notes belong to this deed; refused commands get none */
	struct text news; /* new notes, one per line, until the caller clears them */
};

/* Begins with all nodes healthy and every volume at home. */
void live_state_init(struct live_state *live, const struct cluster *cluster, double now);
/* For a saved cluster, which may be in any condition. */
void live_state_know_nothing(struct live_state *live, double now);
void live_state_free(struct live_state *live);

/* Adds a guest, whose address is pinged from now on. */
void live_state_add_guest(struct live_state *live, const char *name, uint32_t address, int volume);

/* --- what is told to the live state ------------------------------------------------------------- */

/* Begins a deed, and returns its index for live_state_end(). */
size_t live_state_command(struct live_state *live, const char *line, double now);
/* status 1: refused, so that later notes do not belong to it. */
void live_state_end(struct live_state *live, size_t deed, int status, const char *said);

/* Something was done to the cluster, so what its nodes have said may no longer be true. */
void live_state_doubt(struct live_state *live, double now);

/* why: a few words, or "": "node3 is off: its power was cut". */
void live_state_power(struct live_state *live, int node, bool on, const char *why, double now);
void live_state_freeze(struct live_state *live, int node, bool frozen, double now);
/*
 * A node restarts without having been off. how: "is reset by its watchdog". Firmware may reset twice in a row, which
 * counts once.
 */
void live_state_reset(struct live_state *live, int node, const char *how, double now);
void live_state_event(struct live_state *live, int node, const struct demo_event *event, double now);
/* asked: when the question was put. */
void live_state_see(struct live_state *live, const struct demo_seen *seen, double asked, double now);
void live_state_heard(struct live_state *live, int guest, double now);
/* Call this regularly: it notices silent guests, and silent nodes. */
void live_state_tick(struct live_state *live, double now);
void live_state_note(struct live_state *live, double at, const char *format, ...) __attribute__((format(printf, 3, 4)));

/* --- what it says ------------------------------------------------------------------------- */

/* "off", "on" if no more is known, "healthy", "installing: restore 45 %" ... */
void live_state_condition(const struct live_node *node, char *words, size_t room);

/* The current or last deed. */
const struct live_deed *live_state_last(const struct live_state *live);

/* The text of commands.json. The caller frees it. */
char *live_state_json(const struct live_state *live);

#endif
