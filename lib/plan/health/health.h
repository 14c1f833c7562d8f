/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_HEALTH_H
#define RINGLET_HEALTH_H

/*
 * What a node sees of itself and of its cluster, and simple questions about that. Pure. The probes in sys/ collect the
 * facts, and plan/check turns them into findings.
 */

#include <stdbool.h>
#include <stddef.h>

#include "plan/cluster/cluster.h"
#include "plan/cluster/way.h"
#include "plan/disk/array_facts.h"
#include "plan/disk/disk_set.h"
#include "plan/disk/kernel.h"
#include "plan/health/ha_facts.h"
#include "plan/health/proof.h"
#include "plan/health/ups.h"
#include "plan/health/volume.h"
#include "plan/ring/port.h"

/* Three-valued facts: */
#define FACT_NO 0
#define FACT_YES 1
#define FACT_UNKNOWN (-1)

/* Seconds before its end from which people are told. Automatic renewals come sooner. */
#define CERTIFICATE_NOTICE (14 * 86400L)

struct link_facts {
	bool there;
	int carrier;  /* FACT_*; unknown while the port is down */
	int speed;    /* Mbit/s; -1: the driver does not say (virtio) */
	bool address; /* its planned address is on it */
	int mtu;      /* bytes; -1: unknown */
};

struct health_facts {
	const struct cluster *cluster;
	int node; /* number of this node */

	/* index: number - 1 */
	int reachable[NODES_MAX];	    /* it answers a ping on the LAN: FACT_* */
	int member[NODES_MAX];		    /* of corosync's membership: FACT_* */
	bool device_votes[NODES_MAX];	    /* the quorum device casts its vote for that member */
	int tunnel_reachable[NODES_MAX];    /* it answers a ping that is sent through the tunnel: FACT_* */
	int ring_reachable[NODES_MAX];	    /* it answers a ping at its address on the ring, by whatever way: FACT_* */
	struct way way[NODES_MAX];	    /* the way that traffic to that address takes */
	int online[NODES_MAX];		    /* in pacemaker: FACT_* */
	struct link_facts lan;		    /* lan0; the address is the bridge's */
	bool bridged;			    /* lan0 is a port of the bridge that has the node's address on the LAN */
	bool outside_answers;		    /* some machine answers through lan0; only `ringctl monitor lan` asks */
	bool gateway_outside;		    /* so does the gateway, which is therefore no guest of this node */
	struct link_facts cable[NODES_MAX]; /* this node's cables; it knows nothing of the others */
	int cable_answers[NODES_MAX];	    /* the neighbour answers a ping over this very cable: FACT_* */

	int listening;			/* ringlet-nics.service runs: FACT_* */
	const struct port_facts *ports; /* what that service knows; NULL: nothing. Not owned */
	size_t port_count;

	struct array_facts array[ARRAYS]; /* boot, root, own, copy */
	struct disk_set disks;		  /* count 0: not looked at yet */
	bool drbd_loaded;
	struct drbd_state volume[2]; /* index: minor */
	bool mounted[2];	     /* at /srv/rK */
	bool starting[2];	     /* it is being brought up */
	bool root_read_only;	     /* as ext4 makes it after an error */
	bool root_full, boot_full;   /* less than a twentieth is free; in /boot that is one kernel */
	bool volume_full[2];	     /* by minor */
	bool volume_short[2];	     /* less than a tenth is free, and snapshots or clones may take that */
	/* degrees Celsius, if it has reached the limit that it names itself; 0: it has not, or names none */
	int processor_hot, memory_hot;
	unsigned unconfined;	/* guests that run here without an AppArmor profile in force */
	bool no_virtualization; /* so there is no KVM */
	/* what other commands have found (finding_line()); NULL: unknown, or nothing. Not owned */
	const char *alarms_said;	     /* `ringctl alarm`: channels that fail */
	const char *boot_said;		     /* `ringctl boot`: disks that do not start */
	const char *older_said;		     /* `ringctl care`: volumes of which an older copy is in use */
	const char *job_said;		     /* a job has stopped */
	bool unfetched;			     /* STORED_UNFETCHED */
	bool exposed;			     /* keys of a network boot are still in use (plan/node/exposed.h) */
	bool medium_unknown;		     /* this node has no RECOVERY_RECORD */
	const char *medium_lacks;	     /* what has changed since the recovery medium was made */
	bool medium_works;		     /* all the same */
	const char *updates_said;	     /* updates that are due */
	const char *rehearsal_said;	     /* `ringctl rehearsal`: the last one */
	const char *clock_said;		     /* it follows no server */
	const char *faults;		     /* sys/log/fault.h */
	int64_t hardware_age;		     /* seconds since the hardware was last probed, or since the boot */
	bool unfinished;		     /* `ringlet apply` has begun a change here */
	bool ring_changes;		     /* `ringlet apply` has begun to add or remove a node */
	bool alone, unmet;		     /* ALONE_MARK, ALONE_UNMET */
	bool first_start;		     /* it has booted into a new cluster, which has not finished its start */
	int64_t uptime;			     /* seconds */
	char vendor[64], model[64];	     /* of the machine; "": unknown */
	const char *history;		     /* the JSON that `ringctl monitor hardware` keeps; NULL: none. Not owned */
	const struct scrub_record *scrub[2]; /* by minor; NULL: not looked at. Not owned */
	struct kernel_facts kernel;
	int64_t certificate_until; /* of the firm's own for the web interface; seconds since 1970. 0: there is none */

	bool corosync; /* it runs */
	int quorate;   /* FACT_* */
	unsigned votes, expected;
	uint64_t ring;	    /* number of Corosync's membership; each new one has a higher number. 0: unknown */
	bool two_node;	    /* one of two nodes is enough for quorum */
	bool tie_breaker;   /* half of the nodes is enough, with the first node of the last majority */
	bool pacemaker;	    /* it is running, and answers */
	bool ha_busy;	    /* it is running, but did not answer in time */
	struct ha_facts ha; /* that answer */
	int64_t date;	    /* seconds since 1970; 0: unknown */

	struct ups_facts ups; /* if the profile has one */

	struct node_proof proof[NODES_MAX]; /* index: number - 1; its own too */
};

/* Other nodes answer on the ring, but none on the LAN. */
bool health_lan_is_apart(const struct health_facts *facts);
/* gateway: it answers, as FACT_*. */
enum lan_hears health_lan_hears(const struct health_facts *facts, int gateway);
/* The LAN has a carrier but passes nothing. gateway: likewise. */
bool health_lan_is_deaf(const struct health_facts *facts, int gateway);

/* What would stop with the guests of that node, by its proof: bits of enum outside_need. */
unsigned health_needs(const struct health_facts *facts, int node);

enum proof_state { PROOF_GOOD, PROOF_BAD, PROOF_UNKNOWN };
/* One part of a node's proof. What is stale, or was never tried, is unknown. */
enum proof_state health_probe_state(const struct health_facts *facts, int node, enum probe which);

/* This node has quorum, and that one has left Corosync or Pacemaker. */
bool health_is_lost(const struct health_facts *facts, int node);
/* The volume is mounted on a node that lives, and nothing is known to hold up its writes. */
bool health_volume_works(const struct health_facts *facts, int volume);
/* It is on a node that lives, and nothing is known to hold it up. */
bool health_guest_runs(const struct health_facts *facts, const struct ha_guest *guest);

/* How many whole hours ago the guest was last backed up; below 0: at a time in the future, so a clock is wrong. */
static inline long health_backup_hours(const struct health_facts *facts, const struct ha_guest *guest)
{
	return (long)((facts->date - guest->stored) / 3600);
}

/* The profile has [backup], and does not except this guest. */
bool health_needs_backups(const struct profile *profile, const char *guest);

/*
 * What a kernel on trial has not achieved yet, as a clause in the past tense; NULL: it has passed. This asks less than
 * health does, because a sync or a missing disk is not the kernel's fault.
 */
const char *health_trial_lacks(const struct health_facts *facts);

/* The other nodes run without this one, which is not in their profile (cabling_is_newcomer()). */
bool health_is_newcomer(const struct health_facts *facts);

/* Is the node in the cluster, as this one sees it? */
bool health_joined(const struct health_facts *facts, int node);
/* The first such node, which does what one has to do for all. 0: nobody answers here, so that is unknown. */
int health_first_node(const struct health_facts *facts);

/* Makes facts of which nothing is known yet. */
void health_facts_init(struct health_facts *facts, const struct cluster *cluster, int node);

/* Fills in what volume_judge() needs. minor: MINOR_OWN or MINOR_COPY. */
void health_volume(struct volume_facts *volume, const struct health_facts *facts, int minor);
/* The volume that has this minor on this node. */
const struct cluster_volume *health_volume_plan(const struct health_facts *facts, int minor);

/*
 * The members that an array lacks: "vdb3", if the other arrays show which disk it is, else "1 member". For the caller
 * to free.
 */
char *health_missing(const struct health_facts *facts, const struct array_facts *array);

#endif
