/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_RELEASE_H
#define RINGLET_RELEASE_H

/* The release of the nodes: the package ringlet-node that belongs to this ringlet, and what the nodes have of it. */

#include "node_steps.h"

struct release {
	const char *version;
	struct text deb; /* the package; empty: there is none, so the nodes keep theirs */
};

/* Reads the package. If there is none, the report has a note. 0; -1 with a report. Free the release in any case. */
int release_find(struct release *release, struct report *report);
void release_free(struct release *release);

struct release_node {
	char *has;     /* the version of its package; "": none, because the node has release 0.1.0 */
	bool comes;    /* it gets this release */
	bool rebuilt;  /* its package has this version, but other contents */
	bool partial;  /* dpkg has not finished installing its package */
	bool begun;    /* a change was cut off there */
	bool restarts; /* it has to, for that reason, or because Debian's packages are renewed, too */
	char *with;    /* "+NAME": a package that comes along, "-NAME": one that is renewed; a line each */
};

/*
 * Asks a node, and changes nothing there. 0; 1 with a report: it has a newer release, and downgrade is false, or it
 * needs a package and gets none; -1 with a report. Free the result in any case.
 */
int release_look(struct release_node *node, const struct release *release, const struct node_ssh *ssh, int number,
		 bool downgrade, struct report *report);
void release_node_free(struct release_node *node);

/* What happens to the node, as words for a person; "": nothing. For the caller to free. */
char *release_words(const struct release_node *node, const struct release *release);

/* Takes the package to a node, and has it download what comes along. 0; -1 with a report. */
int release_download(const struct node_walk *walk, int number, const struct release_node *node,
		     const struct release *release, struct report *report);
/* Then installs it. 0; -1 with a report. */
int release_install(const struct node_walk *walk, int number, const struct release_node *node, struct report *report);

#endif
