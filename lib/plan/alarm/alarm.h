/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_ALARM_H
#define RINGLET_ALARM_H

/*
 * Which messages people get: from what is wrong now, and what they were told before. Pure. One node decides for all
 * (tools/ringctl/alarm), with a memory that all nodes keep, so that another one can go on.
 */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/text.h"
#include "plan/ha/health.h"

#define ALARM_LOGIN_FILE "/etc/ringlet/alarm.curl" /* the mail server's user and password, as settings of curl */
/* Adds one of them: name = "value", and the end of the line. */
void alarm_setting(struct text *text, const char *name, const char *value);

/* It starts the looks; without [alarm] a node does not have it. */
#define ALARM_TIMER_LINK "/etc/systemd/system/timers.target.wants/ringlet-alarm.timer"

/* A mark beside those of a complaint: something that happened, as a program noted it. It does not become well again. */
#define ALARM_EVENT (1U << 8)

#define ALARM_LASTS 60	     /* seconds; what is over sooner is no news */
#define ALARM_WELL 300	     /* seconds that something has to stay well; six times longer after each relapse */
#define ALARM_AGAIN 3600     /* seconds after which the same event is news again */
#define ALARM_DAY 86400	     /* seconds after which people are reminded */
#define ALARM_MONTH 2592000  /* seconds between two signs of life */
#define ALARM_PATIENCE 3600  /* seconds that a new cluster has to become healthy */
#define ALARM_MESSAGES_MAX 8 /* that wait for delivery */

struct alarm_clause {
	int node; /* whose it is; 0: the cluster's */
	char *text;
	unsigned marks;
	int64_t date; /* of an event in the facts: when it last happened; 0: unknown */
};

struct alarm_facts {
	const struct cluster *cluster;
	int64_t now;		    /* seconds since 1970, as all times here */
	bool reports[NODES_MAX];    /* what that node says of itself is known */
	int drained[NODES_MAX];	    /* FACT_* */
	struct alarm_clause *wrong; /* owned */
	size_t count;
	char *can_lose; /* owned: "any one node" */
	bool spare;	/* any one node */
	bool monthly;	/* a sign of life is wanted */
};

struct alarm_trouble {
	struct alarm_clause clause;
	int64_t since;
	int64_t gone;	/* since when it is over; 0: it is not */
	int64_t told;	/* 0: not yet, or people know that it was over */
	int64_t well;	/* when they were told that; 0: never */
	unsigned times; /* relapses after that */
	bool chosen;	/* for the message that is being written */
};

struct alarm_message {
	int64_t date;
	char *kind; /* "wrong", "still wrong", "well", "alive", "test" */
	char *subject, *text;
	bool mail, hook; /* it is still to be delivered there */
};

struct alarm_memory {
	uint64_t version; /* of several memories the highest counts */
	int64_t first;	  /* the first look */
	int64_t begun;	  /* since when people get messages; 0: the cluster is new and was not healthy yet */
	int64_t alive;	  /* the last sign of life */
	bool drained[NODES_MAX];
	struct alarm_trouble *trouble;
	size_t count;
	struct alarm_message *message;
	size_t messages;
	int64_t again;	/* when to try the delivery again */
	unsigned tries; /* that failed in a row */
};

/* Adds what a node complains about, unless other nodes know better or have said the same. */
void alarm_add(struct alarm_facts *facts, int node, const char *text, unsigned marks);
/* The same for an event. If it happens again an hour after people were told, they are told again. */
void alarm_add_event(struct alarm_facts *facts, int node, const char *text, int64_t date);
void alarm_facts_free(struct alarm_facts *facts);

/* Adds new messages to the memory, to be delivered by mail and hook. */
void alarm_decide(struct alarm_memory *memory, const struct alarm_facts *facts);

/* After an attempt to deliver: forgets what has arrived everywhere, and says when to try the rest. */
void alarm_tried(struct alarm_memory *memory, int64_t now, bool failed);

/* The memory as JSON, and back. An unreadable text gives an empty memory. */
struct json_object *alarm_memory_json(const struct alarm_memory *memory);
void alarm_memory_read(struct alarm_memory *memory, struct json_object *json);
void alarm_memory_free(struct alarm_memory *memory);

#endif
