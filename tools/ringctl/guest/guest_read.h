/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_GUEST_READ_H
#define RINGCTL_GUEST_READ_H

/* Reads the XML of libvirt and Pacemaker: definitions of guests, what a host can run, which guests Pacemaker has. */

#include "plan/guest/guest.h"

struct guest_facts {
	char name[64], uuid[64];
	char *note;	 /* NULL: none */
	bool generation; /* it has a generation ID */
	uint64_t memory; /* bytes; 0: not given */
	unsigned cpus;
	bool kvm;
	char machine[32];
	char cpu[64];	  /* its model, or "host-passthrough"; "": not given */
	char **source;	  /* paths of disks and media */
	bool *written;	  /* by source: a disk that is written to */
	bool *thin;	  /* by source: gives back discarded room */
	unsigned *sector; /* by source: bytes of its logical sectors; 0: it is a CD */
	size_t sources;
	char (*mac)[MAC_TEXT];
	size_t macs;
	enum guest_firmware firmware;
	char *nvram;	  /* the file with its firmware settings; NULL: none */
	char *tpm;	  /* where its emulated TPM keeps its state, a folder or a file; NULL: no TPM */
	bool local_time;  /* on its clock */
	bool windows;	  /* see guest_read_is_windows() */
	bool suspends;	  /* its system may suspend it */
	bool screen;	  /* has one, besides its serial line */
	bool hostdev;	  /* uses a device of the host */
	char bridge[16];  /* the first bridge that a port is on */
	char foreign[64]; /* the type of the first disk or firmware store that is neither a file nor a block device; "":
			     none */
};

/* 0; -1: not a libvirt domain definition. Free facts in either case. */
int guest_read(struct guest_facts *facts, const char *xml);
void guest_facts_free(struct guest_facts *facts);

struct _xmlNode;
/* True if this <domain> has what Windows knows of Hyper-V, or has local time and not the spinlocks of other systems. */
bool guest_read_is_windows(const struct _xmlNode *domain);

/* From `virsh domcapabilities`: the full name of the machine type. False: not understood. */
bool guest_read_machine(char machine[32], const char *xml);
/* From the same: a UEFI firmware for guests is installed. */
bool guest_read_uefi(const char *xml);

/* A guest in the answer of `cibadmin --query --scope resources`, or configuration, or in the whole CIB. */
struct guest_resource {
	char name[GUEST_NAME_TEXT];
	char volume[4];
	bool stopped;		     /* by its target-role */
	char resume[4];		     /* HA_META_RESUME */
	enum priority priority;	     /* by HA_META_NEEDS */
	char after[GUEST_NAME_TEXT]; /* likewise */
};
/* Returns the number of guests; free *list. -1: not understood. */
int guest_read_resources(struct guest_resource **list, const char *xml);

#endif
