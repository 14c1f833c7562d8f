/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_VM_HOST_H
#define RINGLET_VM_HOST_H

/* What this machine can do for virtual ones. */

#include <stdbool.h>

#include "base/report.h"
#include "hardware.h"

/*
 * Tests KVM: on some machines /dev/kvm opens, but a guest's kernel hangs. So this boots the kernel of the base ISO for
 * some seconds, without any disk. It keeps the result in the folder until this machine boots again.
 *
 * folder: an absolute path, because a message may name it. Returns true if KVM works; if not, a note in the report says
 * what happened.
 */
bool vm_host_kvm(const char *folder, const char *base_iso, struct report *report);

/*
 * Finds the library that slows clocks down, beside this program or where its package has it. Call it before the
 * current folder changes. Returns an absolute path, which the caller frees; NULL: it is missing.
 */
char *vm_host_slow_clock(void);

/* Links that library into a run folder, because LD_PRELOAD takes no path with a blank. 0; 1 or -1 with a report. */
int vm_host_link_slow_clock(const char *library, const char *folder, struct report *report);

/*
 * Checks that these machines can run here: the programs, the memory, and the disk space in the current folder to
 * install them from this base ISO (NULL: they are installed). 0; 1: the report says what is missing and what would
 * help; -1: it could not be found out.
 */
int vm_host_check(const struct hardware *hardware, const char *base, struct report *report);

#endif
