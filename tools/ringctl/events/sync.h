/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_EVENTS_SYNC_H
#define RINGCTL_EVENTS_SYNC_H

/* Brings events from the spool to this node's disk, and keeps the copies of all nodes equal, by ssh. */

#include "store.h"

/* Returns when all nodes have everything and nothing new has come for a while. once: after one try with each node. */
void event_sync(const struct event_store *store, bool once);

/* The other node's side: takes a message, and prints the answer. 0; -1: errno. */
int event_sync_answer(const struct event_store *store, const char *message, size_t length);

#endif
