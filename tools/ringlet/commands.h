/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_COMMANDS_H
#define RINGLET_COMMANDS_H

/*
 * The commands of ringlet. Each has a file of its own (cmd_NAME.c); argv[0] is its name. It handles --help itself,
 * and returns one of:
 */
enum {
	EXIT_FINE = 0,
	EXIT_REFUSED = 1,  /* something is wrong with the input */
	EXIT_USAGE = 2,	   /* the command line is wrong */
	EXIT_TROUBLE = 3,  /* something failed: I/O, a missing program, a time-out */
	EXIT_OWN_TURN = 4, /* only to `ringlet here`: this node has to restart, so another one must go on */
};

int cmd_init(int argc, char **argv);
int cmd_check(int argc, char **argv);
int cmd_plan(int argc, char **argv);
int cmd_iso(int argc, char **argv);
int cmd_inspect(int argc, char **argv);
int cmd_reset(int argc, char **argv);
int cmd_vm(int argc, char **argv);
int cmd_demo(int argc, char **argv);
int cmd_apply(int argc, char **argv);
int cmd_pull(int argc, char **argv);
int cmd_here(int argc, char **argv);
int cmd_update(int argc, char **argv);
int cmd_rehearse(int argc, char **argv);
int cmd_quorum_device(int argc, char **argv);
int cmd_watch(int argc, char **argv);
int cmd_qm(int argc, char **argv);

#endif
