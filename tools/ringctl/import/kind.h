/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_IMPORT_KIND_H
#define RINGCTL_IMPORT_KIND_H

/* Detects the type of a file to be imported, by its content and never by its name. Pure. */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/report.h"

#define KIND_HEAD 65536 /* how many bytes of a file's beginning tell what it is */
#define SECTOR 512
#define LARGE_SECTOR 4096
#define KIND_XVA "is an export of XCP-ng or XenServer (XVA); export the machine as OVA there, or its disks as VHD"

enum kind {
	KIND_UNKNOWN,
	KIND_LUKS,
	KIND_CD,
	KIND_FOREIGN, /* known, but nothing that can be imported. Up to here, each kind comes with a problem */
	KIND_GZIP,
	KIND_PACKED, /* xz, zstd, bzip2 */
	KIND_TAR,
	KIND_ZIP,
	/* descriptions of a machine; an archive with several is read by the first in this order */
	KIND_OVF,
	KIND_VMX,
	KIND_PROXMOX,
	KIND_LIBVIRT,
	/* disks */
	KIND_RAW, /* kind_of() needs a boot sector's signature for it; source_file_probe() also knows file systems */
	KIND_QCOW2,
	KIND_VMDK,	/* has its data in itself */
	KIND_VMDK_TEXT, /* a descriptor, which names the files with the data */
	KIND_VMDK_PART, /* one of those files, and useless alone */
	KIND_VHDX,
	KIND_VHD,
	KIND_VHD_FIXED, /* a raw disk and a footer */
	KIND_VDI,
};

static inline bool kind_is_packed(enum kind kind)
{
	return kind == KIND_GZIP || kind == KIND_PACKED;
}

static inline bool kind_is_archive(enum kind kind)
{
	return kind == KIND_TAR || kind == KIND_ZIP;
}

static inline bool kind_is_description(enum kind kind)
{
	return kind >= KIND_OVF && kind <= KIND_LIBVIRT;
}

struct file_sample {
	uint8_t head[KIND_HEAD + 1]; /* filled up with zeros */
	uint8_t tail[SECTOR];	     /* the last bytes; zeros if the file is shorter */
	uint64_t size;		     /* of the file */
};

/* Returns a file's type. *problem: NULL, or constant text on why it is of no use; a disk's kind may have one too. */
enum kind kind_of(const struct file_sample *sample, const char **problem);

/* What the partition table and boot code of a disk tell. */
struct partitions {
	uint64_t end; /* of its last partition, in bytes; 0: unknown */
	bool uefi;    /* it has an EFI system partition, and no BIOS can start it */
	bool windows;
	unsigned sector;       /* bytes, by where its GPT lies; 0: it has none */
	const char *processor; /* NULL, or what its system is for, if that is not x86 */
};

/* Reads the MBR or GPT in the first bytes of a raw disk. All zeros: there is none. */
struct partitions kind_partitions(const uint8_t head[KIND_HEAD]);

extern const char kind_web_page[]; /* the problem of a web page */

struct cd_image {
	bool found;	  /* ISO 9660 or UDF */
	bool cut_off;	  /* it is shorter than its header says */
	uint64_t catalog; /* where its boot catalog is, in bytes; 0: it has none */
};
#define CD_SECTOR 2048

/* Reads the volume descriptors of a CD or DVD. All zeros: there are none. */
struct cd_image kind_cd(const struct file_sample *sample);
/* True if an El Torito boot catalog has an entry for UEFI, and none for a BIOS. */
bool kind_is_uefi_only(const uint8_t catalog[CD_SECTOR]);

/*
 * Decodes a description by its byte order mark or its own declaration, else as UTF-8. The text, to free, has no
 * controls but \n and \t. NULL: it is empty or no such text; see the report.
 */
char *kind_text(const void *bytes, size_t length, const char *where, struct report *report);

/* True if a VMDK descriptor has so many lines or blanks that QEMU, which rescans it for each line, takes minutes. */
bool kind_is_bloated(const char *text);

/* A line of a VMDK descriptor that names a file. */
struct vmdk_extent {
	char file[512];
	char type[11];
	bool flat;
	uint64_t start; /* where its data begins in the file */
	uint64_t end;	/* flat: the size that the file must have */
};

/* Parses a descriptor's next extent, and moves *text behind it. 1; 0: none; -1: QEMU would leave its data out. */
int kind_extent(struct vmdk_extent *extent, const char **text);

#endif
