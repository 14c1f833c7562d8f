/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_HA_FACTS_H
#define RINGLET_HA_FACTS_H

/*
 * What Pacemaker runs, and where, in the numbers of the cluster plan: volumes, guests, drained nodes, and fencing. A
 * node's number 0 means "nowhere". sys/pacemaker/probe_ha.h fills this in.
 */

#include <stdbool.h>
#include <stddef.h>

#include "base/id.h"
#include "plan/backup/sandbox.h"
#include "plan/capacity/capacity.h"
#include "plan/profile/profile.h"

/* A volume as Pacemaker sees it, on any node. */
struct ha_volume {
	int promoted;	    /* number of the node */
	bool twice;	    /* it is promoted on both nodes, which must never happen */
	int mounted;	    /* number of the node */
	int only;	    /* the only node that may promote it, as DRBD's fencing has claimed it; 0: both may */
	bool good[2];	    /* home's and standby's halves are up to date, judged by their promotion scores */
	bool scored[2];	    /* there are scores: Pacemaker loses them when a node's controller restarts */
	bool allowed[2];    /* home and standby may use it, where only a person can decide that */
	bool held[2];	    /* HA_HOLD, likewise */
	bool aside[2];	    /* HA_ASIDE */
	bool stopped;	    /* its file system has the target-role Stopped, as during a repair */
	char failed[24];    /* the resource that has failed, "r1-fs"; "" */
	int failed_on;	    /* where */
	bool blocked;	    /* and Pacemaker does not try again */
	bool failed_before; /* Pacemaker remembers a failure of its replicas or its file system */
	char pending[24];   /* what is being done: "Promoting", "Starting"; "" */
	bool held_back;	    /* return = auto does not bring it to its preferred node */
	bool handed_over;   /* it is new, and was sent from its home to that node */

	/* Clauses for people, or "". */
	char stalled[240];  /* HA_ATTR_STALLED */
	char newborn[240];  /* it waits for its guests; perhaps after HA_RESTORE_STUCK or HA_RESTORE_NOTHING */
	char restored[240]; /* what a recovery has brought back */
};

struct ha_guest {
	char name[64];
	int volume;  /* number; 0: not known */
	int node;    /* number of the one it runs on */
	bool wanted; /* it should run where its volume is */
	bool failed, blocked, unmanaged;
	bool failed_before; /* Pacemaker remembers a failure of it, perhaps one that is over */
	bool waits;	    /* for memory, on that node; Pacemaker takes it for running */
	uint64_t lacks;	    /* bytes that have to become free for that; 0: low guests are making room */
	char pending[24];
	int64_t stored;	   /* when its last backup was made, in seconds since 1970; 0: unknown */
	unsigned left_out; /* of that backup: base/left_out.h */
	int64_t since;	   /* when it appeared or that backup was complete, likewise; 0: unknown */

	uint64_t cost;		/* guest_host_cost(); 0: unknown */
	enum priority priority; /* its own, or that of a guest which starts after it */
	bool manual;		/* it has no autostart */

	char paused[240], unfit[240]; /* what its node says of it (HA_ATTR_PAUSED, HA_ATTR_UNFIT); "" */
	char unusual[240];	      /* a clause about unusual changes in its backups; "" */
	struct fill_attr filling;     /* its live restore */
	struct sandbox_record test;   /* the boot tests of its backups */
};

/* The second destination of backups. Times are seconds since 1970; 0: never. */
struct ha_copy {
	int64_t since, done, verified;
	bool spoiled, foreign;
};

/* A finding that a person has muted. */
struct ha_mute {
	char key[ID_TEXT]; /* mute_key() */
	int64_t until;	   /* seconds since 1970 */
};

struct ha_facts {
	bool fencing, maintenance;   /* as set in Pacemaker now */
	bool no_watchdog_timeout;    /* the profile counts on watchdogs, but stonith-watchdog-timeout is missing or 0 */
	size_t failed_actions;	     /* that Pacemaker remembers, even if all is well again */
	bool config;		     /* its configuration could be read, so guest.wanted and volume.only are known */
	bool halted;		     /* nothing may run: the whole cluster is going off, or has been off */
	bool drained[NODES_MAX];     /* by ringctl drain: no volume may be promoted there */
	bool standby[NODES_MAX];     /* in Pacemaker's standby mode: nothing may run there */
	bool unclean[NODES_MAX];     /* it may still be using what it had, and must be fenced */
	bool fencer_down[NODES_MAX]; /* no node runs the resource that reaches its management controller */
	bool proves[NODES_MAX];	     /* HA_ATTR_PROVES */
	unsigned sector[NODES_MAX];  /* of the arrays below its volumes, in bytes; 0: unknown */
	uint64_t memory[NODES_MAX];  /* bytes that its guests can have; 0: unknown */
	unsigned mbit[NODES_MAX];    /* by volume: the speed of its cable; 0: unknown */
	struct ha_volume volume[NODES_MAX];
	int64_t verified; /* when the backups were last checked, in seconds since 1970; 0: unknown */
	bool spoiled;	  /* with errors */
	bool foreign;	  /* they belong to another installation, so none are made */
	bool misdated[2]; /* the first or second destination has backups that are dated in the future */
	struct ha_copy copy;
	struct ha_guest *guest; /* owned; sys/pacemaker/probe_ha.h makes and frees it */
	size_t guests;
	struct ha_mute *mute; /* likewise */
	size_t mutes;

	char watchdog[48];	   /* the kernel's name for it: "i6300ESB timer"; "": there is none */
	bool watchdog_active;	   /* a program keeps it from resetting the node */
	unsigned watchdog_seconds; /* after which it resets the node; 0: not known */
};

/* The kernel's name for softdog, which cannot reset a kernel that hangs. */
#define SOFTDOG "Software Watchdog"

#endif
