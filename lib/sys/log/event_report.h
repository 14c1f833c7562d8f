/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_EVENT_REPORT_H
#define RINGLET_EVENT_REPORT_H

/*
 * Sends events by UDP. A process of its own does it, so the installation never waits for the network or fails with it.
 * The events are for people on the LAN: they are not authenticated and hold no secrets.
 */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sys/log/event.h"

struct event_report {
	uint32_t address; /* host byte order */
	uint16_t port;
	const char *cluster, *node;
	/* Can events be sent now? Called a few times a second in the sender's process, where it may take its time. */
	bool (*ready)(void *context);
	void *context;
	/* Called there too, if set. A text that it returns is sent as progress of the present stage, and freed. */
	char *(*delay)(void);
	const char *crash; /* sent as a failure if the reporting process ends without event_report_end(); NULL: nothing
			      is sent */
	unsigned linger;   /* for how many seconds after the end the sender still tries to send the rest */
};

/* Starts the sender. False, with errno: there is none, and all functions still work. */
bool event_report_start(const struct event_report *report);

/* Hands an event over without waiting. Does nothing before the start. */
void event_report_tell(const struct event_words *words);

/* Ends the events. Waits for at most that many milliseconds until all have been sent. */
void event_report_end(int milliseconds);

/* ---- its queue, for tests too ---- */

/*
 * Decides when to send which event, over a network that may not be up yet and loses packets. The clock is an argument,
 * in seconds.
 *
 * Events wait until the link is up. Then all of them are sent several times, because resolving an address takes time,
 * and a switch may drop frames for half a minute. A receiver recognises a repeated event by its number.
 */

#define EVENT_QUEUE_MAX 64
#define EVENT_URGENT_TIMES 3

struct event_queue_entry {
	char *line;
	bool progress;
	unsigned times, left; /* how often it was sent, and will still be sent */
	double due;
};

struct event_queue {
	struct event_queue_entry entry[EVENT_QUEUE_MAX]; /* oldest first, sent ones too */
	size_t count, last;				 /* last: taken last */
	unsigned resends; /* how often all events were sent again since the link came up */
	double up;	  /* when it came up; 0: not yet */
	double hold;	  /* nothing is sent before this time */
};

/* A full queue drops its oldest progress event, or else its oldest event. urgent: sent EVENT_URGENT_TIMES times. */
void event_queue_add(struct event_queue *queue, const char *line, bool progress, bool urgent, double now);

/* The link has come up: all events are due. */
void event_queue_up(struct event_queue *queue, double now);

/* The next line that is due, now counted as sent; NULL: none is. It still belongs to the queue. */
const char *event_queue_take(struct event_queue *queue, double now);
/* The last line could not be sent after all, so it is soon due again. */
void event_queue_put_back(struct event_queue *queue, double now);

/* Has any event never been sent? */
bool event_queue_waits(const struct event_queue *queue);
/* Is there nothing left to send, now or later? */
bool event_queue_rests(const struct event_queue *queue);

#endif
