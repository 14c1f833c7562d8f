/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_MOVE_H
#define RINGCTL_MOVE_H

/* Moves a guest to another volume, from the node that has the old one in use. 0; -1: see the report. */

#include "base/argv.h"
#include "plan/cib/ha_names.h"
#include "ringctl/agent/domain.h"
#include "ringctl/guest/guest_read.h"
#include "ringctl/guest/guest_site.h"

#define MOVE_COPY GUESTS_FOLDER "/.%s.moving" /* on the new volume, while rsync fills it */

/*
 * QEMU sends and receives disks by this socket, on both nodes. libvirt's AppArmor profiles leave a name of this form to
 * the one guest, and have no other such place.
 */
#define MOVE_SOCKETS "/run/libvirt/ringlet"
#define MOVE_SOCKET MOVE_SOCKETS "/disks.tunnelmigrate.dest.%s"

struct move {
	const struct guest_site *site;
	const char *name;
	int from, to;		 /* volumes, from 1 */
	int node;		 /* the node that has `to` in use; 0: none */
	bool ran;		 /* the guest was running when the move began */
	struct argv cds, copies; /* its CDs from the library: their paths on the old volume, and on the new one */
	/* Of a live move: */
	char *xml;		       /* the running guest's definition, with its files on the old volume */
	struct domain_storage storage; /* from that */
	int job_lock; /* -1 at first; keeps backups away, and by this lock a stop or a drain ends the move */
};

/* ---- move.c ---- */

/* Frees a definition, and returns it with the copies in its CD drives. */
char *move_change_cds(const struct move *move, char *xml);
/* Does that to the definition in the copy of the guest's folder. */
int move_store_cds(const struct move *move, struct report *report);

/*
 * Before a start on the guest's volume here, with its lock: deletes the copy of a move that has stopped the guest and
 * was cut off. 0: no copy can take its place any more; 1: that is unknown, as the other volume is not in use.
 */
int move_call_off(const struct guest_site *site, const struct guest_resource *guest, struct report *report);

/* ---- live.c. The caller holds guest_moving_hold() ---- */

/* Returns why a running guest cannot move live, to free; NULL: it can. Needs node. Always free xml and storage. */
char *move_obstacle(struct move *move);

/*
 * Moves the guest while it runs, after move_obstacle() has returned NULL, and undoes a failure. Ends its backup job,
 * and refuses without quorum or in maintenance mode. The caller catches signals. 1: it has moved, but steps are left,
 * as when Pacemaker has not followed in five minutes; see the report.
 */
int move_live(struct move *move, struct report *report);

/* Takes the next steps to finish or undo a move from volume K. 0 also if there is none, or if it still has to wait. */
int move_recover(const struct guest_site *site, int volume, const char *name, struct report *report);

/* Calls move_recover() for all guests of this node that nobody is moving. Takes their locks itself. */
void move_recover_all(const struct self *self, struct report *report);

/* ---- transfer.c ---- */

/* A step of move_live(): migrates disks and memory to the new node, where the guest stays paused. Can be cancelled. */
int move_transfer(const struct move *move, struct report *report);

/* Makes the folder MOVE_SOCKETS on this node, owned by QEMU's user. */
int move_sockets_make(struct report *report);

/* True if libvirt copies this drive during the move: it is writable, and not the UEFI settings. */
static inline bool move_mirrors(const struct domain_drive *drive)
{
	return !drive->read_only && !drive->flash;
}

#endif
