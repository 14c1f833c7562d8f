/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_APPLY_PARTS_H
#define RINGLET_APPLY_PARTS_H

/* What the files that make the steps share. Each kind of change has a file, and apply_steps() gives their order. */

#include "plan/apply/apply_steps.h"

#define APPLY_AGAIN "To go on, run the same command again; to go back, apply the old profile"

struct apply_job {
	struct apply_steps *steps;
	const struct apply_nodes *nodes;
	bool renumbers;
	bool installed[NODES_MAX]; /* by the steps so far */
	const char *outlook;	   /* for the steps from now on */
};

/* Adds a step, with an empty manifest if it sends one. The pointer is valid until the next one. */
struct apply_step *apply_step(struct apply_job *job, enum apply_kind kind, int node, const char *words);

/* apply_files.c: what a node does with its files. */
void apply_files_read_profile(struct json_object *manifest, const struct apply_node *node);
void apply_files_begin(struct json_object *manifest, const struct apply_job *job, const struct apply_node *node);
/* tells: this node is the one that calls apply_files_tell(), which changes Pacemaker's configuration. */
void apply_files_put(struct json_object *manifest, const struct apply_node *node, bool tells);
void apply_files_tell(struct json_object *manifest, const struct apply_node *node);

/* apply_lan.c */
void apply_lan_check(struct apply_job *job);
void apply_lan_begin(struct apply_job *job);
void apply_lan_try_gateway(struct apply_job *job, const struct apply_node *node);
void apply_lan_end(struct apply_job *job);

/* apply_vlan.c. The last two stand before and after the commands that follow from a node's files. */
void apply_vlan_check(struct apply_job *job);
void apply_vlan_begin(struct json_object *manifest, const struct apply_node *node);
void apply_vlan_end(struct json_object *manifest, const struct apply_node *node);

/* apply_together.c. The check: 0; 1 with a report. */
int apply_together_check(struct apply_job *job, struct report *report);
void apply_together_steps(struct apply_job *job);

#endif
