/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_EXPORT_OVF_H
#define RINGCTL_EXPORT_OVF_H

/* A guest for VMware: its description as OVF 1 (DMTF DSP0243), and the OVA that packs this with its disks. */

#include "base/argv.h"
#include "plan/cluster/cluster.h"
#include "plan/guest/guest.h"

struct ovf_disk {
	const char *file;	 /* its name, without a folder. It is a streamOptimized VMDK */
	uint64_t size, capacity; /* bytes of that file, and of the disk */
};

/* Describes a guest by its valid libvirt definition; to be freed. The first disk is the one that boots. */
char *ovf_describe(const char *definition, const struct ovf_disk *disks, size_t count, const struct cluster *cluster);

struct ova {
	const char *folder;
	const char *stem;	     /* the description is STEM.ovf, and the result STEM.ova */
	const struct argv *disks;    /* their names, in the description's order */
	bool (*goes_on)(void *user); /* is asked often; false gives up, and has to report why */
	void *user;
};

/* Packs these files, deletes each once it is in, and reads it back. 0; -1: see the report. */
int ova_pack(const struct ova *ova, struct report *report);

#endif
