/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_DEMO_SITE_H
#define RINGLET_DEMO_SITE_H

/*
 * A run folder contains everything that virtual machines need: a copy of the profile with secrets of its own (those
 * of the real profile are not touched), a login key, the node ISOs and empty disks. While it is open, it is the
 * current folder and belongs to one process. hardware_qemu.h lists the names of its files.
 */

#include <sys/types.h>

#include "hardware.h"
#include "plan/cluster/secrets.h"
#include "ringlet/load.h"

/* Made when the cluster was saved: how its machines were made (demo/demo_saved.c). */
#define DEMO_SAVED "saved.json"

/* For tests that play the management controllers of the profile. */
#define DEMO_IPMI_PASSWORD "ringlet"

struct demo_site {
	char *folder; /* absolute */
	char *base;   /* the base ISO, absolute */
	int lock;     /* locked while the folder is open */
	struct loaded loaded;
	struct secrets secrets;
	struct hardware hardware;
};

#define DEMO_SITE_NULL                                                                                                 \
	{                                                                                                              \
		.lock = -1                                                                                             \
	}

/*
 * Creates the folder if necessary, and makes it the current one. base NULL: the usual places. 0; 1: refused, for
 * example because another demo uses the folder, it contains a real cluster's secrets, or there is no base ISO; -1:
 * failed.
 */
int demo_site_open(struct demo_site *site, const char *folder, const char *profile, const char *base,
		   struct report *report);

/*
 * For emulated machines, which sometimes stop for seconds. Changes [ha] in the copy of the profile: token and
 * watchdog are at least DEMO_PATIENT_TOKEN and DEMO_PATIENT_WATCHDOG, and resync-rate is at most DEMO_PATIENT_RESYNC,
 * because two resyncs at full speed leave the processor no time for anything else. A note in the report says so. Call
 * it before demo_site_fill(). 0; -1 with a report.
 */
#define DEMO_PATIENT_TOKEN 10000		 /* ms */
#define DEMO_PATIENT_WATCHDOG 30		 /* seconds */
#define DEMO_PATIENT_RESYNC (UINT64_C(20) << 20) /* bytes a second */
int demo_site_patient(struct demo_site *site, struct report *report);
/*
 * Kernel options for emulated machines. QEMU 7.2 translates a program anew for each address at which it is loaded, so
 * with random addresses a shell script takes four times as long. And a kernel must not check its timer by the
 * processor's cycles, which neither a busy host nor a slower clock slows down. As far as the profile's own
 * options leave room, hardening and accounting are switched off too. Only the run folder's copy is changed.
 */
int demo_site_emulated(struct demo_site *site, struct report *report);

/*
 * For a profile with [backup]: its machines reach no other place than the run folder's (vm_store.h). recovers: any
 * profile gets that, and `restore = latest`.
 */
int demo_site_store(struct demo_site *site, bool recovers, struct report *report);

/* The same for all machines. */
struct demo_wish {
	uint64_t disk_size;  /* bytes; 0: the default of hardware_plan() */
	unsigned memory_mib; /* 0: the default, too */
	enum firmware firmware;
};

/* Makes everything in the folder anew, after checking memory and disk space. Returns as demo_site_open(). */
int demo_site_fill(struct demo_site *site, const struct demo_wish *wish, struct report *report);

/*
 * Opens a folder again in which machines were saved (vm_saved.h): profile is the copy in it, and the wish is
 * the one with which they were made. Returns as demo_site_open().
 */
int demo_site_reopen(struct demo_site *site, const char *folder, const char *profile, const struct demo_wish *wish,
		     struct report *report);

/* Replaces a disk by a blank one. The machine must be off, or the disk pulled. 0; -1 with a report. */
int demo_site_blank(const struct demo_site *site, int machine, unsigned disk, struct report *report);

/* Removes what is large: disks, node ISOs, saved machines and the firmware's memory. Logs, times and keys stay. */
void demo_site_remove_images(const struct demo_site *site);
void demo_site_remove_sockets(const struct demo_site *site);

/* Safe on DEMO_SITE_NULL. */
void demo_site_close(struct demo_site *site);

/* The process that has this folder open; 0: none. */
pid_t demo_site_owner(const char *folder);

#endif
