/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_FINDING_H
#define RINGLET_FINDING_H

/*
 * A finding is the result of a check that is not good. Programs decide by its fields; its texts are only for people.
 * Pure. Times are seconds since 1970. Nodes are given by name. No string argument may be NULL; "" means none. Muted
 * findings still count as problems, block work and make the line "not healthy".
 */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/argv.h"
#include "base/json.h"
#include "plan/check/check.h"
#include "plan/cluster/cluster.h"

/* It owns its strings, and none is NULL. */
struct finding {
	enum check_id check;
	char *code;	      /* that of the check, or one that only a later release knows */
	char *node;	      /* the node that it is about; "": the cluster */
	char *subject;	      /* "r1", "node3", a disk's number; "" */
	enum urgency urgency; /* these two are the check's, unless they came from another release */
	unsigned flags;
	struct argv involves; /* names of other nodes, whose trouble may explain it */
	struct argv guests;   /* of a critical one: names of the guests that it harms */
	int64_t since;	      /* 0: unknown */
	int percent;	      /* -1: it has no progress */
	struct argv remedy;   /* a command; it may be empty */
	char *run_on;	      /* the node for that; "": any */
	char *cause;	      /* id of the finding that explains it; "": none */
	char *relayed_from;   /* the node whose proof has brought it (relay.h); "": this node has found it */
	int64_t muted_until;  /* 0: it is not muted */
	bool once;	      /* only for alarms: its node has seen it in just one poll so far */

	/* A start that takes its ordinary course (check_progress.c). It is then a warning that heals, and no event. */
	bool in_progress;
	unsigned step;	  /* the highest that the start has reached; 0: nothing measures it */
	int64_t advanced; /* the node's uptime at that step, in seconds */

	/* One clause. What to do follows its first "; ". */
	char *text;
	char *summary; /* "": the beginning of text is plain enough */
	char *effect;  /* what became of the guests; "" */
};

struct findings {
	struct finding *list;
	size_t count;
};

#define FINDINGS_NULL                                                                                                  \
	{                                                                                                              \
		0                                                                                                      \
	}
#define FOR_EACH_FINDING(f, all) for (struct finding *f = (all)->list; f && f < (all)->list + (all)->count; f++)

/* ---- making them ---- */

/* Returns a new finding with the check's defaults and copies of the strings. CHECK_IS_SHARED ignores node. */
struct finding finding_make(enum check_id check, const char *node, const char *subject, const char *text);
/* The same for free text, whose digest becomes the subject. Nodes of all releases must come to the same one. */
struct finding finding_of_text(enum check_id check, const char *node, const char *text);
struct finding finding_copy(const struct finding *finding); /* deep; run_on is copied only with a remedy */
void finding_free(struct finding *finding);

/* Appends a finding, which the list then owns. Returns its entry, valid until the next one is added. */
struct finding *findings_add(struct findings *all, struct finding finding);
void findings_free(struct findings *all);

/* Replaces one of a finding's strings with the formatted text, and frees the old one, which may be an argument. */
void finding_set(char **field, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Sets the finding's remedy to a command, which is split at blanks. */
void finding_remedy(struct finding *finding, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Sets the remedy like finding_remedy(), and appends "; LEAD, run: COMMAND" to the text. lead may be "". */
void finding_offer(struct finding *finding, const char *lead, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

/* ---- asking them ---- */

/* Returns an id that is stable, and equal on all nodes: "node-down/node3", "node2/disk-missing/3". To be freed. */
char *finding_id(const struct finding *finding);
/* Returns the entry with this finding_id(), or NULL. */
struct finding *findings_by_id(const struct findings *all, const char *id);
/* True if both are about the same problem: by code, node and subject. */
bool finding_same(const struct finding *a, const struct finding *b);
/* Returns the first entry that is finding_same() as this finding, or NULL. */
struct finding *findings_find(const struct findings *all, const struct finding *finding);

bool finding_involves(const struct finding *finding, const char *node); /* that name is in finding->involves */
bool finding_blocks_work(const struct finding *finding); /* it is a reason to put off an update or a change */
/* Counts the warnings and critical findings, also symptoms and those in progress. 0: healthy. */
size_t findings_problems(const struct findings *all);
/* Counts the findings that are in_progress. */
size_t findings_in_progress(const struct findings *all);
/* Returns the first entry of this check with exactly this subject, or NULL. */
struct finding *findings_by_check(const struct findings *all, enum check_id check, const char *subject);

/* ---- for people; all are to be freed ---- */

/* Returns the problem without advice: "node3 is down". viewer: the node whose name is not put in front, or "". */
char *finding_summary(const struct finding *finding, const char *viewer);
/* Returns what to do: "switch it on, or replace it"; "": nothing. */
char *finding_advice(const struct finding *finding);
/*
 * Joins summary, time, effect and advice: "node3 is down (since 03:12). Its 2 guests run on node2. Switch it on." Times
 * are local, and have a date unless they are on the day of `now`.
 */
char *finding_headline(const struct finding *finding, const char *viewer, int64_t now);
/* Returns its text, after the name of the node that it was relayed from. */
char *finding_text(const struct finding *finding);
/* Sums up in one line: "healthy", or "not healthy: r1 is syncing; ...". Omits notes, and symptoms in progress. */
char *findings_line(const struct findings *all);

/* ---- finding_json.c: new JSON objects and arrays, as docs/reference/formats.md has them ---- */

struct json_object *finding_json(const struct finding *finding);
/* A cause gets the urgency and the guests of its symptoms, for readers that look only at causes. */
struct json_object *findings_json(const struct findings *all);
/* Like finding_json(), without the fields that are empty or follow from others. Only this form keeps all flags. */
struct json_object *finding_json_compact(const struct finding *finding);
/* Returns a new finding from either form; never fails. An unknown code is CHECK_OTHER, an unknown urgency critical. */
struct finding finding_read(struct json_object *o);
/* Overwrites `all` from `ringctl status --json`, without the relayed findings. False: no status; all is empty. */
bool findings_of_status(struct findings *all, struct json_object *status);

#endif
