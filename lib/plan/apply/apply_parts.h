/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_APPLY_PARTS_H
#define RINGLET_APPLY_PARTS_H

/*
 * The parts from which apply_steps() plans `ringlet apply`. They run nothing: they add steps to a job, or acts to a
 * manifest, which is the list of what one node has to do (manifest.h). Nodes are numbered from 1. The nodes have been
 * compared. apply_lan_*() and apply_vlan_*() add nothing unless their settings change.
 */

#include "plan/apply/apply_steps.h"

#define APPLY_AGAIN "To go on, run the same command again; to go back, apply the old profile"

struct apply_job {
	struct apply_steps *steps;
	const struct apply_nodes *nodes;
	bool renumbers;
	bool installed[NODES_MAX]; /* by the steps so far */
	const char *advice;	   /* for the steps from now on */
};

/* Adds a step, valid until the next call. Kinds up to APPLY_STEP_LOGIN get an empty manifest. words is not copied. */
struct apply_step *apply_step(struct apply_job *job, enum apply_kind kind, int node, const char *words);

/* True if both lists have the same items in the same order. */
bool apply_same_list(const struct profile_list *a, const struct profile_list *b);

/* True if the node must be drained before it gets its new files. */
bool apply_files_are_late(const struct apply_node *node);

/* Adds an act that fails unless the node's installed ringctl can read the new profile. */
void apply_files_check_profile(struct json_object *manifest, const struct apply_node *node);
/* Adds an act that lists the changing paths in APPLY_UNFINISHED, so that an interrupted change is done again. */
void apply_files_begin(struct json_object *manifest, const struct apply_job *job, const struct apply_node *node);
/*
 * Adds acts that write and remove the node's files but those `apart`, and reload their services. That includes
 * apply_vlan_begin() and _end(). updates_cib: leave APPLY_CIB to apply_files_put_cib().
 */
void apply_files_put(struct json_object *manifest, const struct apply_node *node, bool updates_cib);
/* Adds acts that update Pacemaker's configuration and then write APPLY_CIB, if that file changes. */
void apply_files_put_cib(struct json_object *manifest, const struct apply_node *node);
/* Adds an act that changes Pacemaker's configuration from one text of cib_text() to another. */
void apply_files_cib(struct json_object *manifest, const char *old, const char *next);

/* Adds checks that new LAN addresses are free, and that a new gateway answers. */
void apply_lan_check(struct apply_job *job);
/* Adds steps in which nodes take their new LAN addresses beside the old ones, and are reached there. */
void apply_lan_begin(struct apply_job *job);
/* Adds steps that try a new gateway on the node. A timer restores the old one unless a new login succeeds. */
void apply_lan_try_gateway(struct apply_job *job, const struct apply_node *node);
/* Adds steps that move Corosync to the new LAN addresses, and then drop the old ones. */
void apply_lan_end(struct apply_job *job);

/* Adds checks that no guest uses a VLAN that is removed. */
void apply_vlan_check(struct apply_job *job);
/* Adds an act that protects the cluster's address while systemd-networkd reloads for changed VLANs. */
void apply_vlan_begin(struct json_object *manifest, const struct apply_node *node);
/* Adds the acts after that reload: they await new VLAN devices, delete old ones, and end the protection. */
void apply_vlan_end(struct json_object *manifest, const struct apply_node *node);

/* Checks that the volumes' preferred nodes can change in this run, if they do. 0, or 1 with a report. */
int apply_spare_check(const struct apply_nodes *nodes, struct report *report);
/* Adds a step that keeps those volumes from returning by themselves. */
void apply_spare_hold(struct apply_job *job);

/* Checks that MTU or fencing can change at once, and may add checks of the quorum device. 0, or 1 with a report. */
int apply_together_check(struct apply_job *job, struct report *report);
/* Adds the steps that change MTU or fencing on all nodes at once. */
void apply_together_steps(struct apply_job *job);
/* Names a change of the node that must go one node at a time ("a restart"), or NULL. other_keys: ssh keys change. */
const char *apply_needs_rolling(const struct apply_job *job, const struct apply_node *node, bool other_keys);
/* Adds checks that each node reaches the quorum device. The new profile must have one. */
void apply_check_qdevice(struct apply_job *job);

/* When all nodes change at once, the first drives the others. leader: its manifest; first, last: nodes, inclusive. */
struct apply_each {
	int n;
	struct json_object *manifest[NODES_MAX]; /* [0] is for node `first`. Empty; the leader's owns them */
};
/* Adds an act that sends manifests to these nodes, in parallel or in turn. Returns them for the caller to fill. */
struct apply_each apply_on(struct json_object *leader, const struct apply_nodes *nodes, int first, int last,
			   bool at_once);
/* Adds acts that start Corosync and Pacemaker on these nodes, and wait until nodes 1 to last have joined. */
void apply_join(struct json_object *leader, const struct apply_nodes *nodes, int first, int last);
/* Adds acts that start the cluster on nodes 1 to count, and put Pacemaker into maintenance mode. */
void apply_begin_maintenance(struct json_object *leader, const struct apply_nodes *nodes, int count);
/* Adds acts that remove Pacemaker's watchdog timeout, and note which guests were started by hand. */
void apply_prepare_stop(struct json_object *leader, const struct apply_nodes *nodes);
/* Adds acts that stop Pacemaker on all these nodes, and then Corosync. */
void apply_stop(struct json_object *leader, const struct apply_nodes *nodes, int first, int last);
/* Adds acts that undo apply_prepare_stop(), wait until Pacemaker is idle, and end maintenance mode. */
void apply_end_maintenance(struct json_object *leader, const struct cluster *cluster);

/* How far a node's addition or removal has come. Its stage, check and steps need nodes->ring.small (apply_ring.h). */
struct apply_ring_stage {
	bool switches; /* not all nodes run with the new ring yet */
	bool stopped;  /* one lacks its corosync.conf, so the cluster is in maintenance mode, and cannot be joined */
	bool replica;  /* the moved volume needs a fresh replica on its new standby */
	bool newest;   /* the keeper has its replica of the last volume, and keeps it */
};
/* Derives that stage from the files that the nodes have. */
struct apply_ring_stage apply_ring_stage(const struct apply_nodes *nodes);
/* Finds the volume's DRBD resource file in the list; NULL: it is not there. */
const struct file *apply_ring_resource(const struct file_list *files, const struct cluster_volume *volume);
/* Checks that the node can be added or removed now. Returns 0, or 1 with a report. */
int apply_ring_check(const struct apply_job *job, struct report *report);
/* Adds the steps that are still needed to add or remove the node. */
void apply_ring_steps(struct apply_job *job);

#endif
