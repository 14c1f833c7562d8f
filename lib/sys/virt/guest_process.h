/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_GUEST_PROCESS_H
#define RINGLET_GUEST_PROCESS_H

#include <sys/types.h>

#include "plan/capacity/capacity.h"

#define GUEST_PID_FILE "/run/libvirt/qemu/%s.pid"

/*
 * Returns the process id of the guest's QEMU on this node; 0: there is none. libvirt is not asked, since it may hang.
 * root: "" or a test's tree. volume: NULL for any, or "r1": the process counts only if it was started with files of
 * that volume. This tells a guest that moves between volumes from its copy.
 */
pid_t guest_process(const char *root, const char *guest, const char *volume);

/* Returns the bytes of memory that this QEMU was started with; 0: unknown. */
uint64_t guest_process_memory(const char *root, pid_t pid);

/* Tells the kernel to kill the guest's QEMU before those of others if its priority is low, should memory run out. */
void guest_process_rank(const char *root, const char *guest, enum priority priority);

#endif
