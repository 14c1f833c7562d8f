/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_MIGRATION_H
#define RINGLET_MIGRATION_H

/*
 * Decides which copy of a guest goes on after a live migration (docs/internals/ha.md). The guest migrates from the
 * source node to the target ahead of its volume, and uses its disks by NBD until the volume has followed. Either node
 * or the command may die at any point, so the steps always follow from the present state. An empty plan means: wait,
 * and ask again. Pure.
 */

#include <stdbool.h>
#include <stddef.h>

/* What the guest's file "away" says behind the name of the target node. */
enum migration_mark {
	MIGRATION_ARRIVED, /* nothing: the guest may have run there */
	MIGRATION_GOING,   /* it has not run there yet. Its memory there may be incomplete or old */
	MIGRATION_STAYED,  /* it has gone on where it was, and a copy with old memory may be left there */
	MIGRATION_MARKS,
};

/* The guest's QEMU on a node. Up to QEMU_PAUSED these are exit statuses of `visit there`. */
enum qemu_state {
	QEMU_RUNS,
	QEMU_ABSENT,
	QEMU_MIGRATING, /* libvirt is sending or receiving it, or does not say */
	QEMU_PAUSED,
	QEMU_UNKNOWN,  /* the node does not answer, and may run the guest */
	QEMU_NODE_OFF, /* the node has left the cluster in order, or was fenced */
	QEMU_STATES,
};

enum migration_step {
	MIGRATION_MARK_ARRIVED,
	MIGRATION_MARK_STAYED,
	MIGRATION_UNMARK,
	MIGRATION_EXPORT_ON,  /* the export of its disks may write to them */
	MIGRATION_EXPORT_OFF, /* it may not, so that a QEMU here can */
	MIGRATION_RESUME_LOCAL,
	MIGRATION_RESUME_REMOTE,
	MIGRATION_END_LOCAL,
	MIGRATION_END_REMOTE,
	MIGRATION_FETCH_TPM, /* the TPM's state comes from the target node to the volume */
	MIGRATION_ADOPT_TPM, /* it comes from this node's own folder, and is written to the volume from now on */
	MIGRATION_USE_FILES, /* QEMU gets the files in place of the export */
};

struct migration_plan {
	enum migration_step step[5];
	size_t count;
	bool lost; /* after all steps the guest runs nowhere, and may boot */
};

/* Plans how to finish or undo a migration while the source has the volume. local is at most QEMU_PAUSED. */
struct migration_plan migration_on_source(enum migration_mark mark, enum qemu_state local, enum qemu_state remote);

/* Plans how the target takes over the guest, or ends an incomplete copy, once the volume has come to it. */
struct migration_plan migration_on_target(enum migration_mark mark, enum qemu_state local);

/* True if the guest can run without this step. Its failure does not end the plan, but the mark stays for a retry. */
bool migration_step_can_wait(enum migration_step step);

#endif
