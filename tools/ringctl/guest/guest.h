/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_GUEST_H
#define RINGCTL_GUEST_H

#include "ringctl/self.h"

/*
 * Makes Pacemaker's guests match the folders on the volumes that are in use here: adds missing resources, and removes
 * those whose folder is gone. Called often, so it asks nobody if nothing has changed since the last look. 0; -1: the
 * report says what failed, and the next call tries again.
 */
int guests_reconcile(const struct self *self, struct report *report);

/* Tells all nodes of guests here that are paused, or would not start on their other node (guest_health.h). */
void guests_watch(const struct self *self, const char *root, struct report *report);

/*
 * For a guest's files that came from elsewhere: paths in its definition that lie below the place `from` now lead below
 * `to`, and disks that are not thin take their room. folder: where the files are now. 0; -1: see the report.
 */
int guest_land_definition(const char *folder, const char *from, const char *to, struct report *report);

/* What `ringctl guest list --json` says of a guest on a volume that is in use here. */
struct guest_site;
struct json_object *guest_json(const struct guest_site *site, int volume, const char *name);

/* The subcommands of `ringctl guest`; argv[0] is the subcommand's own name. */
int guest_cmd_list(int argc, char **argv);
int guest_cmd_show(int argc, char **argv);
int guest_cmd_create(int argc, char **argv);
int guest_cmd_import(int argc, char **argv);
int guest_cmd_adopt(int argc, char **argv);
int guest_cmd_start(int argc, char **argv);
int guest_cmd_stop(int argc, char **argv);
int guest_cmd_console(int argc, char **argv);
int guest_cmd_autostart(int argc, char **argv);
int guest_cmd_eject(int argc, char **argv);
int guest_cmd_set(int argc, char **argv);
int guest_cmd_windows(int argc, char **argv);
int guest_cmd_pin(int argc, char **argv);
int guest_cmd_certificates(int argc, char **argv);
int guest_cmd_land(int argc, char **argv);
int guest_cmd_remove(int argc, char **argv);
/* In tools/ringctl/move. */
int guest_cmd_move(int argc, char **argv);
int guest_cmd_arrive(int argc, char **argv);
/* In tools/ringctl/snapshot. */
int guest_cmd_snapshot(int argc, char **argv);
int guest_cmd_snapshots(int argc, char **argv);
int guest_cmd_rollback(int argc, char **argv);
int guest_cmd_clone(int argc, char **argv);

#endif
