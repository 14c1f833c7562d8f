/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_STEPS_H
#define RINGLET_STEPS_H

/*
 * What the installer will do, as a list of steps. `ringlet plan` prints it, and the installer carries it out.
 */

#include "plan/disk/disk.h"

enum step_kind {
	STEP_COUNTDOWN, /* before anything is erased: for [disks] erase-countdown seconds any key on any console stops
			   the installation. That is a refusal: nothing was written */
	STEP_ASSEMBLE,	/* first step of a renewal: assembles own or copy from the old members, read-only, so that not a
			   byte is written; members may be missing (mdadm --run). If the array does not start, or has
			   another level or number of members than array says, that is a refusal: nothing was written */
	STEP_TPM,	/* stores the disk key and reads it back. A failure is a refusal: no disk was written */
	STEP_RENEW, /* one disk: zeroes the first sector of its ESP, then writes disk_boot_code(MARK_RENEWING) in one
		       synced sector write that keeps the rest of the sector. A renewal begins with this on all old
		       disks, and an added disk gets it after its ADDs. Before disks are erased, those that could boot
		       get it; UEFI might start complete ones, too */
	STEP_PARTITION, /* one disk: first a synced write of the first sector, with disk_boot_code(MARK_NEWBORN) and
			   zeros; then zeros where the ESP begins, the new GPT (fdisk_enable_bootbits_protection keeps
			   the boot code), and old signatures wiped from the new partitions */
	STEP_ADD,   /* in a renewal, one added disk: adds its partition to own or copy, which becomes writable for that
		       and fills it in the background. Without this step own and copy stay read-only to the end */
	STEP_ARRAY, /* mdadm --create of one array. A renewal does this only for boot and root, after wiping what is
		       left of the old arrays from their members */
	STEP_ENCRYPT,	 /* makes a LUKS2 header on a new array, and opens it */
	STEP_RESTORE,	 /* writes the node image to the root array, checks its digest and reads it back */
	STEP_GROW,	 /* resize2fs, journal, UUID of the root file system */
	STEP_MKFS_BOOT,	 /* ext4 for /boot */
	STEP_MOUNT,	 /* root at /target, boot at /target/boot */
	STEP_FILES,	 /* this node's files */
	STEP_METADATA,	 /* newborn DRBD metadata on own or copy */
	STEP_BOOTLOADER, /* extlinux on /boot; nothing can boot yet */
	STEP_ESP, /* writes shim, GRUB and its menu to the ESP of each disk; its first sector stays zero, so UEFI cannot
		     start from it yet */
	STEP_VERIFY, /* looks at everything again and compares it with the plan (in a renewal own and copy only have to
			be there, on all targets); afterwards everything is unmounted, stopped and synced */
	STEP_COMPLETE, /* one disk: disk_boot_code(MARK_COMPLETE), synced; all disks before the first SEAL */
	STEP_SEAL,     /* one disk: writes the first sector of its ESP, so that UEFI can start from it; then
			  disk_boot_code(MARK_SEALED) in one synced sector write, so that a BIOS can, too */
	STEP_ENTRIES,  /* if UEFI started the machine: an entry for each disk at the front of the boot order. If the
			  firmware refuses, that is reported but is no failure: it starts disks without an entry, too */
	STEP_REBOOT,
};

struct step {
	enum step_kind kind;
	const struct disk_target *target; /* RENEW, PARTITION, ADD, COMPLETE, SEAL: which disk */
	const struct array_plan *array;	  /* which array, if the step is about one */
	bool discard;			  /* PARTITION: an SSD is discarded afterwards */
	char *text;	   /* one line for people, without a newline: "disk vda: write a new partition table ..." */
	const char *stage; /* the stage that it belongs to in progress reports: "partition", "arrays", "restore"... */
};

struct step_list {
	struct step *steps;
	size_t count;
};

/*
 * plan and its facts must outlive the list. A sealed plan has only the step REBOOT. A plan to be finished has COMPLETE
 * and SEAL where they are missing, and REBOOT. A renewal keeps its data, so it has no METADATA, and no ARRAY for own
 * and copy.
 */
void install_steps(struct step_list *list, const struct cluster *cluster, int node, const struct disk_plan *plan);
void step_list_free(struct step_list *list);

#endif
