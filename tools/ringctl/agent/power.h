/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_POWER_H
#define RINGCTL_POWER_H

/* A guest on this node is switched on and off. No wait for libvirt is without a limit. 0; -1: see the report. */

#include "agent.h"
#include "plan/guest/guest_end.h"

/* Returns a copy of the domain XML, to free, with NBD exports in place of disks that a live restore still fills. */
char *power_definition(const struct agent *agent, const char *guest, const char *xml);

/* Boots from the folder's definition, without saved memory or missing CDs. After a timeout it may still start. */
int power_boot(const struct agent *agent, const char *guest, bool paused);

/* Resumes a guest if it is paused, for whatever reason. Fails if libvirt does not know the guest. */
int power_resume(const struct agent *agent, const char *guest);

/*
 * Presses a guest's power button every 10 s. Ends a crashed guest, and resumes a paused one if its folder is here and
 * it is not away. True: it has no QEMU now; false: it still runs after that time. With 0 seconds always false.
 */
bool power_shut_down(const struct agent *agent, const char *guest, double seconds);

/* Waits a little, until libvirt has given back the files of a guest whose QEMU has ended. */
void power_await_libvirt(const struct agent *agent, const char *guest);

/* Returns the bytes that the guest's QEMU has written to this node's disks; 0 if it has none. */
uint64_t power_written(const struct agent *agent, const char *guest);

/* Ends a guest's QEMU at once; by signals, if libvirt hangs or is down. 0 also if there was none. */
int power_off(const struct agent *agent, const char *guest);

/* Appends a mishap to the guest's GUEST_LAST_STOP, for commands that wait for it, and warns in report and journal. */
void power_record(const struct agent *agent, const char *guest, enum guest_mishap mishap);

/* True if a guest that has just ended was shut down by its own system; false if it has crashed, or was killed. */
bool power_was_shut_down(const struct agent *agent, const char *guest);

#endif
