/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_RECONCILE_H
#define RINGCTL_RECONCILE_H

/* The parts of ringctl care. Each costs little while there is nothing to do. */

#include "ringctl/self.h"
#include "sys/virt/node_state.h"

/* Restores newborn volumes, notes new guests, and catches up on a missed backup. cib: read before the state. */
void reconcile_backup(const struct self *self, const char *cib, const struct node_state *state);
/* Names in the status each former guest of a live restore. Its hidden folder may have the only whole disks. */
void reconcile_former(const char *root);

/* Names in the status each Windows guest of this node whose guest agent does not answer. */
void reconcile_agents(const char *root);

/* Has the profile brought to nodes that have missed changes. */
void reconcile_profile(const struct self *self, const char *root);

/* Brings home the volumes that prefer this node, when the rule of return says so. */
void reconcile_return(const struct self *self, const char *root, const char *cib, const struct node_state *state);

/* Moves the volumes away from this node if it has lost its LAN, where Pacemaker may not. */
void reconcile_handover(const struct self *self, const char *root, const struct node_state *state);

/* Removes what an interrupted switchover left on this node's volumes: marks, constraints and reserved memory. */
void reconcile_leftovers(const struct self *self, const char *root, const char *cib, const struct node_state *state);

/* Starts the guests of this node's volumes that a command has stopped for a while, if that command is gone. */
void reconcile_resume(const struct self *self, const char *root, const char *cib);

/* Has volumes shifted while a guest of this node waits for memory. */
void reconcile_shift(const struct self *self, const char *root, const struct node_state *state);

/* Enlarges a volume's file system if its replicas have both become larger. */
void reconcile_size(const char *root, const char *volume, int minor, const struct node_state *state);

/* Notes in GATHER_OLDER, a clause a line, the volumes whose newest copy was lost with this node's disks. */
void reconcile_older(const struct self *self, const char *root, const struct node_state *state);

/* Tells the status of the guests on this node's volumes whose seed has the hash of the nodes' root password. */
void reconcile_seeds(const struct self *self, const char *root);

/* --- repairs of other software's faults: each file says whose, and when it can be deleted ------------------- */

/* Restarts a fencer of Pacemaker's that started before the configuration was there, and so knows no fencing device. */
void reconcile_fencer(const struct self *self, struct report *report);
/* list: what `stonith_admin --list-registered` printed. Pure. */
bool reconcile_fencer_is_blind(const char *list);

/* Has Pacemaker write its configuration to this node's disk again, if it gave that up. */
void reconcile_store(const struct self *self, struct report *report);
/*
 * True: the configuration in use is newer than the file. memory: XML, of which the first element is enough. file: "" is
 * older than any. Pure.
 */
bool reconcile_store_is_behind(const char *memory, const char *file);

/* Has Pacemaker wait until all nodes have looked at their LAN before it believes one of them. */
void reconcile_lan(const struct self *self, struct report *report);

/* Has Pacemaker write this node's attributes again, if it has lost them. */
void reconcile_attributes(const struct self *self);
enum attributes_seen {
	ATTRIBUTES_NOT_YET, /* the controller has not joined: what is there may still be deleted */
	ATTRIBUTES_GONE,
	ATTRIBUTES_THERE,
};
/* node_state: what `cibadmin --query` printed about the node, or "". Pure. */
enum attributes_seen reconcile_attributes_seen(const char *node_state);

void reconcile_resync(const struct self *self, const char *root);

/*
 * reconcile_daemon.c remembers which process of a daemon was found in order, so that it is not asked again each half
 * minute, but only after a restart.
 */

#define RECONCILE_SECONDS 20 /* time limit of the commands that ask */

struct daemon_seen {
	int pid;   /* of the process that was in order; 0: none yet */
	int times; /* how often a repair was needed since the machine started */
};

/* Its process id; 0: it is not running. known: the one that it had, or 0. */
int daemon_pid(const char *program, int known);

/* /run/ringlet/NAME: "PID TIMES". */
struct daemon_seen daemon_seen_read(const char *name);
void daemon_seen_write(const char *name, struct daemon_seen seen, struct report *report);

#endif
