/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_GUEST_ARGS_H
#define RINGCTL_GUEST_ARGS_H

/* The command line of a subcommand about one existing guest, and the way to the node where that guest is. */

#include "guest_site.h"

struct guest_args {
	int argc;
	char **argv;					 /* as given; argv[0] is the subcommand's name */
	const char *name;				 /* the guest */
	const char *more;				 /* the second word; NULL: none */
	const char *volume;				 /* --volume; NULL: not given */
	const char *root;				 /* "": this machine */
	const char *memory, *cpus, *disk;		 /* as given; NULL: not */
	const char *firmware, *bus, *nic, *bridge, *mac; /* likewise */
	const char *network;				 /* likewise */
	const char *iso, *boot;				 /* likewise */
	const char *on_shutdown, *shutdown_timeout;	 /* likewise */
	const char *snapshot;				 /* likewise */
	bool here; /* --here: ask no other node; another one has sent this command */
	bool yes, force, json, no_wait, emulate, delete;
};

/*
 * takes: letters of the options allowed beside --volume, --here and --root: y(es), f(orce), j(son), n(o-wait),
 * e(mulate), m(emory), c(pus), d(isk), h(ardware), s(hutdown); S(napshot), D(elete). The second word has to be "on" or
 * "off" (o), is a snapshot (R), or may be missing (?). words: how many words follow. False: not understood, and that
 * was printed.
 */
bool guest_args_parse(struct guest_args *args, int argc, char **argv, const char *takes, int words);

/* The number of the volume given with --volume; 0: there is none, and that was printed. */
int guest_volume(const struct guest_site *site, const char *name);

/* The node that has the volume in use; 0: none, and that was printed. here: only this node counts. */
int guest_holder(const struct guest_site *site, int volume, bool here);

/*
 * Finds the guest's volume and the node that has it in use. -1: found; else the exit status to end with, and the reason
 * was printed.
 */
int guest_find(const struct guest_args *args, const struct guest_site *site, int *volume, int *node);

/* A subcommand, on the node that has the guest's volume in use. Returns the exit status; -1: see the report. */
typedef int guest_command(const struct guest_args *args, const struct guest_site *site, int volume,
			  struct report *report);

/*
 * Runs such a subcommand on the right node, prints its report, and returns the exit status. With '!' among takes it is
 * refused while the guest moves to another volume.
 */
int guest_on_its_node(int argc, char **argv, const char *takes, int words, guest_command *here);

/* Asks before a deed such as "deletes web". False: not confirmed, and that was printed. */
bool guest_confirmed(const char *name, const char *deed);

/* Prints a report on standard error and empties it. */
void guest_say(struct report *report);

#endif
