/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_MODULES_H
#define RINGLET_MODULES_H

/*
 * Loads drivers for hardware that has none yet, by its modalias, as udev would. They come from below one root at a
 * time: first the initramfs' own (""), then the medium's (MEDIUM_MODULES).
 */

#include <stdbool.h>
#include <stddef.h>

#include "base/report.h"

/* Sets, to be joined by |. */
enum drivers {
	DRIVERS_STORAGE = 1,  /* what an installation needs: disks, USB, virtio */
	DRIVERS_NETWORK = 2,  /* for events by UDP */
	DRIVERS_PEOPLE = 4,   /* keyboards */
	DRIVERS_WATCHDOG = 8, /* for the verdict, and for a timer that is running; none is started */
	DRIVERS_ALL = 15,     /* for people who look around */
};

/*
 * Repeats until no device gets a driver any more, because a bus driver brings up devices that need drivers themselves.
 * Returns how many modules were loaded; failures are in the log.
 */
size_t modules_for_hardware(const char *root, enum drivers drivers);

/* Modules as "NAME" or "NAME OPTIONS", up to a NULL. 0; -1: the report says which not, and why. */
int modules_load(const char *root, const char *const *names, struct report *report);

/* From now on drivers find their firmware in this folder, too, and there first. */
void modules_firmware(const char *folder);

/* ---- waiting for devices, by the kernel's own announcements instead of a guessed time ---- */

/* Begins to listen. Call it before drivers are loaded, or announcements are missed. */
void devices_listen(void);

/* Waits until a device changes, for at most that many milliseconds. True: something changed. */
bool devices_wait(int ms);

#endif
