/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_CLUSTER_CHECK_H
#define RINGLET_CLUSTER_CHECK_H

/* Mostly inside cluster_plan(): checks whether the parts of a profile fit together. */

#include "plan/profile/profile.h"

/* 0: the profile can be planned (there may be warnings); -1: the report says why not. */
int cluster_check(const struct profile *profile, struct report *report);

/*
 * Refuses servers for names, time and backups that no node could reach. Not a part of cluster_plan(): nodes that were
 * installed from a profile with such a line read it at every start, and have to go on.
 */
int cluster_check_servers(const struct profile *profile, struct report *report);

/* Likewise apart: VLAN lines that hardly mean what they say. may_run: a cluster may have them, so it only warns. */
void cluster_check_vlan_lines(const struct profile *profile, bool may_run, struct report *report);

/* The profile's count. Without one: two for two nodes, which have two ports for a ring anyway; else one per node. */
int cluster_cable_count(const struct profile *profile);

/* ---- shared by the files of the check ---- */

struct check {
	const struct profile *profile;
	struct report *report;
};

#define flaw(check, line, ...) profile_say((check)->profile, (check)->report, SEVERITY_ERROR, line, __VA_ARGS__)
#define warn(check, line, ...) profile_say((check)->profile, (check)->report, SEVERITY_WARNING, line, __VA_ARGS__)

/* cluster_check_disks.c */
void cluster_check_disks(struct check *check);
/* cluster_check_alarm.c */
void cluster_check_alarm(struct check *check);
/* Nodes have to find and reach the host of this server or URL. */
void check_host(struct check *check, int line, const char *what, const char *server);
/* cluster_networks.c */
struct cluster;
void cluster_check_networks(struct check *check);
void cluster_derive_networks(struct cluster *cluster);
/* cluster_check_ups.c */
void cluster_check_ups(struct check *check);
/*
 * The address of a machine that is not a node; nodes have to reach it on the LAN or through the gateway. what: the key.
 */
void check_other_machine(struct check *check, int line, const char *what, uint32_t address, const char *why_no_node);

#endif
