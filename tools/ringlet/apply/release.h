/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_RELEASE_H
#define RINGLET_RELEASE_H

/* Upgrades nodes to this ringlet's release, by its Debian package ringlet-node. */

#include "node_steps.h"
#include "plan/apply/apply_steps.h"

struct release {
	const char *version;
	struct text deb;      /* the package; empty: there is none */
	char *missing;	      /* if so: where it was sought, and how to get it */
	bool keep, downgrade; /* --keep-release and --downgrade */
};

/* Loads the package or sets `missing`, in a release with only its options set. 0; -1 with a report. Always free it. */
int release_find(struct release *release, struct report *report);
void release_free(struct release *release);

/* Returns 0, or 1 with a report of each node whose release is too old. It passes over those that do not answer. */
int release_check_nodes(const struct node_ssh *ssh, struct report *report);

/*
 * Fills node->release with what the node has installed. If that differs, it leaves the package and its ringctl in the
 * node's cache. Returns 0; with a report, 1: this ringlet cannot change the node, or must not; -1: failed.
 */
int release_probe(struct apply_node *node, const struct release *release, const struct node_ssh *ssh,
		  struct report *report);

/*
 * After release_probe(), notes in node->release which other packages the upgrade needs, if one comes. It uses the proxy
 * in node->next, and may refresh apt's lists. Call it before release_install(). 0, or -1 with a report.
 */
int release_probe_packages(struct apply_node *node, const struct node_ssh *ssh, struct report *report);

/* Has the node's apt install the package with those others, or only download them. 0, or -1 with a report. */
int release_install(const struct rollout *rollout, const struct apply_node *node, bool only_download,
		    struct report *report);

#endif
