/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_GUEST_IOTHREAD_H
#define RINGCTL_GUEST_IOTHREAD_H

/*
 * Keeps QEMU's main loop from waiting for a disk. Native AIO and io_uring sleep in the submitting thread while DRBD is
 * suspended. So disks on virtio get an I/O thread, and all others QEMU's pool of threads.
 *
 * The guest sees none of this. It is added at each boot and never stored. Pure.
 */

#include "sys/os/xml.h"

/* Returns the definition with one I/O thread for all disks on virtio, to free. What is no XML comes back as it is. */
char *guest_iothread_add(const char *xml);

/* Suits a <disk> to the domain that it is in, or is plugged into. It gets the I/O thread if the domain has it. */
void guest_iothread_suit(xmlNode *disk, const xmlNode *domain);

/* Returns how QEMU is to use the file of a <disk> in this domain: "native" or "io_uring"; NULL: by its threads. */
const char *guest_iothread_aio(const xmlNode *disk, const xmlNode *domain);

#endif
