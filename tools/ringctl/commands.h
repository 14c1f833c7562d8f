/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_COMMANDS_H
#define RINGCTL_COMMANDS_H

/* The commands of ringctl. argv[0] is the name of the command. Each handles --help itself. */
enum {
	EXIT_FINE = 0,
	EXIT_UNWELL = 1,  /* status: not healthy; others: refused, undone or not completed */
	EXIT_USAGE = 2,	  /* the command line was not understood */
	EXIT_TROUBLE = 3, /* this machine does not know which node it is, or something on it failed */
};

int cmd_status(int argc, char **argv);
int cmd_cables(int argc, char **argv);
int cmd_boot(int argc, char **argv);
int cmd_kernel(int argc, char **argv);
int cmd_disk(int argc, char **argv);
int cmd_guest(int argc, char **argv);
int cmd_load(int argc, char **argv);
int cmd_facts(int argc, char **argv);
int cmd_nics(int argc, char **argv);
int cmd_volumes(int argc, char **argv);
int cmd_report(int argc, char **argv);
int cmd_drain(int argc, char **argv);
int cmd_undrain(int argc, char **argv);
int cmd_home(int argc, char **argv);
int cmd_backup(int argc, char **argv);
int cmd_restore(int argc, char **argv);
int cmd_care(int argc, char **argv);
int cmd_alarm(int argc, char **argv);
int cmd_apply(int argc, char **argv);
int cmd_agent(int argc, char **argv);
int cmd_visit(int argc, char **argv);
int cmd_rehearsal(int argc, char **argv);
int cmd_monitor(int argc, char **argv);
int cmd_scrub(int argc, char **argv);
int cmd_ups(int argc, char **argv);

#endif
