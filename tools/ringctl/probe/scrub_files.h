/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_SCRUB_FILES_H
#define RINGCTL_SCRUB_FILES_H

/* What this node keeps for the comparisons of a volume ("r1"): their record, and the history of its replica. */

#include "base/report.h"
#include "plan/scrub/scrub_record.h"

#define SCRUB_FOLDER "/var/lib/ringlet/scrub"

/* Overwrites the record; it is empty if there is none. */
void scrub_record_load(struct scrub_record *record, const char *root, const char *volume);
int scrub_record_store(const struct scrub_record *record, const char *root, const char *volume, struct report *report);

/* Begins a history if there is none. Its id is 0 if that fails. */
struct replica_history scrub_history(const char *root, const char *volume);
/*
 * This node is about to send so many bytes in a resync. It counts even with none, since guests write until it begins.
 * If this or the next cannot be stored, the history is dropped.
 */
void scrub_history_add_resync(const char *root, const char *volume, uint64_t bytes);
/* Guests may write to the volume here from now on. */
void scrub_history_add_use(const char *root, const char *volume);
/* This replica is about to get data from the other one in a way that the other node does not count. */
void scrub_history_drop(const char *root, const char *volume);

/*
 * Saves a block that is about to be overwritten on that node's member, as a guest would have read it. The file is kept
 * for a year. 0; -1: see the report.
 */
int scrub_save_block(const char *root, const char *volume, uint64_t offset, const char *node, unsigned slot,
		     const unsigned char *content, struct report *report);
/* Deletes those that are older. */
void scrub_expire_blocks(const char *root);

/* Adds scrub_before_replacement() as a note, for each of this node's volumes. lead: what it begins with, or "". */
struct self;
void scrub_report_last(struct report *report, const struct self *self, const char *lead);

#endif
