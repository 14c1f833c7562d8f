/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_PROBE_DISK_H
#define RINGLET_PROBE_DISK_H

/*
 * The facts about a machine's disks, read from sysfs and by libblkid; plan/disk/disk.h decides about them. Tests use a
 * plain file as a disk, and a captured tree as the machine.
 */

#include "plan/disk/disk.h"

/* All disks, sorted by name, without loop, RAM, md, CD and floppy drives. Free facts after disk_facts_free(). */
size_t probe_disks(struct disk_facts **facts, const char *boot_medium);

/* The same on a finished node, whose own arrays hold its disks: see disk_busy(). */
size_t probe_disks_of_node(struct disk_facts **facts, const char *const *ours);

/* How many there are besides the medium. Opens none of them. */
size_t probe_disk_count(const char *boot_medium);

/* What is on the device or file and in its partitions: fills contents and mark. 0; -1: errno. */
int probe_contents(struct disk_facts *disk, const char *path);

/* Its parts: the names of all disks below root ("" is the machine), and what sysfs says about one of them. */
size_t probe_disk_names(char ***names, const char *root); /* free them with strings_free() */
void probe_disk(struct disk_facts *disk, const char *root, const char *name);

/*
 * Where a disk is connected, from its path in sysfs: fills transport, path and controller.
 *
 *   /devices/pci0000:00/0000:00:1f.2/ata1/host0/target0:0:0/0:0:0:0/block/sda    pci-0000:00:1f.2-ata-1
 *   /devices/pci0000:00/0000:00:05.0/nvme/nvme0/nvme0n1                          pci-0000:00:05.0-nvme-1
 *   /devices/pci0000:00/0000:00:08.0/virtio3/block/vda                           pci-0000:00:08.0
 *
 * They are udev's ID_PATH, so people find them in /dev/disk/by-path. They do not depend on the order in which drivers
 * are loaded.
 */
void disk_locate(struct disk_facts *disk, const char *root);

/*
 * Says what uses a disk or one of its partitions: fills busy, with "" if nothing does. On a finished node, its own
 * arrays hold every disk. They are given in ours ("md127"; NULL-terminated; else NULL) and do not count as use.
 *
 *   "sda1 is used by md127"
 *   "sda2 is used by LVM volume vg-home (dm-0)"
 *   "sda is a path of multipath device mpatha (dm-1)"
 *   "sda3 is mounted at /srv"
 *   "sda4 is used as swap"
 *   "zoned, host-managed: cannot be written at random"
 */
void disk_busy(struct disk_facts *disk, const char *root, const char *const *ours);

/*
 * Adds the disks that the BIOS hides from Linux, and one for each controller without a driver. They have no size, and
 * busy says why. Returns the new count.
 */
size_t probe_hidden_disks(struct disk_facts **facts, size_t count, const char *root);

/* Is this still the disk that was seen? The kernel gives a pulled disk's name to the next new one. */
bool probe_disk_still(const struct disk_facts *disk, const char *root);

#endif
