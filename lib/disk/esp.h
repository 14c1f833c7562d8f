/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_ESP_H
#define RINGLET_ESP_H

/*
 * The EFI system partition of a disk, from which UEFI starts it: a FAT file system with Debian's signed shim and GRUB,
 * twice, and GRUB's menu.
 *
 *   EFI/BOOT    where firmware looks if it has no entry for the disk: BOOTX64.EFI (shim), grubx64.efi, mmx64.efi
 *   EFI/debian  where entries lead to: shimx64.efi, grubx64.efi, mmx64.efi; and grub.cfg, which Debian's GRUB reads
 *               here wherever it was started from
 *
 * There is no fbx64.efi, because it would make boot entries of its own. GRUB finds the kernel in /boot by the UUID of
 * its file system, so a new kernel changes nothing here.
 *
 * An ESP is open or closed. While it is closed its first sector is zero: no firmware sees a file system, and nothing
 * starts from it. All its content is written while it is closed. One write of one sector opens it, and the ESP keeps a
 * copy of that sector (ESP_COPY). This goes with the marks in a disk's first sector (plan/disk/disk.h): it is closed
 * before the mark says that nothing boots, and opened when all disks are complete. Wiping by libblkid 2.41 would not
 * close it: that removes only the FAT's magic string, and firmware still starts from it.
 */

#include <stdbool.h>

#include "disk/fat.h"
#include "plan/disk/boot.h"
#include "plan/disk/disk.h"

#define ESP_GRUB_CFG "/etc/ringlet/grub.cfg" /* on the node; the ESPs hold copies of it */
#define ESP_SHIM "/usr/lib/shim/shimx64.efi.signed"
#define ESP_KEYS "/usr/lib/shim/mmx64.efi.signed"
#define ESP_GRUB "/usr/lib/grub/x86_64-efi-signed/grubx64.efi.signed"

/* The sector that holds a copy of the first one. */
#define ESP_COPY 6
#define ESP_FILES 7

struct esp {
	struct fat_file file[ESP_FILES];
	char *source[4]; /* the files' content */
	/* The last one that was made, which takes a dozen programs: the next disk usually needs only another id. */
	unsigned char *made;
	size_t length;
	struct fat_shape shape;
};

/* Reads the files for an ESP from the system below root ("" is this one). 0; -1: the report says what is missing. */
int esp_read(struct esp *esp, const char *root, struct report *report);
void esp_free(struct esp *esp);

/* The path is that of the whole disk, a device or a file; target says where the ESP is. 0; -1: see the report. */

/* 0: shim would start GRUB under Secure Boot. An upgrade that was cut off can leave a pair for which that is not so. */
int esp_check(const struct esp *esp, const char *path, struct report *report);
/* Writes all of it and leaves it closed. */
int esp_write(const char *path, const struct disk_target *target, struct esp *esp, struct report *report);
/* 0: it is closed and still what esp_write() wrote. */
int esp_verify(const char *path, const struct disk_target *target, struct esp *esp, struct report *report);
/* From now on UEFI can start from it. 1: it does not hold our files and stays as it is. */
int esp_open(const char *path, const struct disk_target *target, struct report *report);
/* From now on nothing can start from it, whatever it holds. */
int esp_close(const char *path, const struct disk_target *target, struct report *report);

/* Looks at its state. If it is not up to date, why says so as a clause: "EFI/BOOT/grubx64.efi differs"; to be freed.
 * Else it is NULL. */
int esp_look(const char *path, const struct disk_target *target, const struct esp *esp, enum esp_state *state,
	     char **why, struct report *report);

#endif
