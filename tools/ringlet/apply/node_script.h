/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_NODE_SCRIPT_H
#define RINGLET_NODE_SCRIPT_H

/* The shell scripts of this folder, which are built into ringlet, because they have to work on nodes of any release. */

extern const char node_script_probe[], node_script_apt[], node_script_lock[];

/* The line that runs a script on a node, for the caller to free. words: its arguments, which need no quotes. */
char *node_script_line(const char *script, const char *words);

#endif
