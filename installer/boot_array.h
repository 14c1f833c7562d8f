/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_BOOT_ARRAY_H
#define RINGLET_BOOT_ARRAY_H

/*
 * /boot of an installed node. It is assembled and mounted without writing a byte to any disk, neither superblocks nor
 * the journal.
 */

#include "installation.h"

/*
 * Finds out which medium installed the sealed disks of this node, and fills disk_facts.installed. It stays "" if that
 * fails; the log says why. A medium from the network takes them for its own work, and so leaves them alone.
 */
void boot_array_read_medium(struct installation *it);

/* Loads the installed system's kernel, initrd and command line. 0: the first process may start it by kexec; -1: the
 * report says why not. */
int boot_array_kexec(struct installation *it);

/* The same without a plan, for a node of any cluster. 1: there is none. */
int boot_array_kexec_any(const struct installation *it, struct report *report);

#endif
