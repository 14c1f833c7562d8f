/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_HARDWARE_QEMU_H
#define RINGLET_HARDWARE_QEMU_H

/*
 * The QEMU command line of a machine. Pure.
 *
 * The command must run in the run folder. All its paths are relative, because the path of a unix socket may have only
 * 107 bytes. The run folder has these files for a node NAME:
 *   NAME-diskK.raw   disk K, from 1, sparse; NAME-diskK.qcow2, a layer over it (vm_saved.h)
 *   NAME.memory      memory and devices of a saved machine
 *   NAME.iso         the medium
 *   NAME-uefi.vars   memory of a UEFI firmware; NAME-secure.vars with Secure Boot, NAME-uefi-7.vars in chassis 7
 *   NAME.events      events of the guest, from the port org.ringlet.events
 *   NAME.console     log of the serial line
 *   NAME.serial      unix socket: the serial line, for a person
 *   NAME.qmp         unix socket: QEMU's monitor, for commands
 *   NAME.told        unix socket: a second monitor, for events
 *   cableK.0 .1      unix sockets: the two plugs of cable K
 *   lanP.plug        unix socket: port P of the LAN's switch (vm_wires.h)
 *   slow-clock.so    a link to that library, if the clocks run slower (vm_host.h)
 *   clock            the clock that all machines share (vm_clock.h)
 */

#include <stdbool.h>

#include "base/argv.h"
#include "hardware.h"

enum cd_bus { CD_IDE, CD_SATA, CD_SCSI, CD_USB };

/*
 * USUAL: first the disks, then a CD, which starts an empty machine. A stick or NVMe disk with the ISO comes before
 * the disks.
 */
enum boot_order { BOOT_USUAL, BOOT_DISKS, BOOT_MEDIUM };

/* The identity of a disk, if its kind can have one. */
struct disk_label {
	const char *serial; /* NULL: "ringlet-NAME-K" */
	uint64_t wwn;	    /* 0: derived from the serial number */
};

/* Lets a program's clocks run slower (tools/lab/slow_clock.c). */
#define QEMU_SLOW_CLOCK "slow-clock.so"
#define QEMU_SHARED_CLOCK "clock"

struct qemu_options {
	bool kvm;
	unsigned clock;	      /* all clocks of the machine run that much slower; 0 or 1: as usual */
	bool shared_clock;    /* they follow the shared clock instead */
	bool snapshot;	      /* writes are lost when QEMU ends, so that a test does not change the disks */
	bool resume;	      /* goes on from its saved memory, and waits for QEMU's command "cont" */
	bool no_lan;	      /* the NIC for the LAN exists, but hears nothing */
	bool no_watchdog;     /* otherwise an Intel 6300ESB resets the machine when it runs out */
	bool medium_writable; /* the guest may write to the stick */
	enum boot_order boot;
	enum cd_bus cd_bus;		       /* of the CD drive */
	unsigned without;		       /* bit K: disk K is pulled */
	struct disk_label label[BAYS_MAX + 1]; /* of disk K */
	const char *emulator;		       /* a QEMU 10 or later, for a machine without KVM; NULL: the PC's own */
	const char *nic;		       /* QEMU's name of the network card; NULL: virtio-net-pci */
	const char *iso;		       /* NULL: NAME.iso */
	const char *ovmf;		       /* folder with the UEFI firmware; NULL: OVMF_FOLDER */
	const char *usb_stick;		       /* image of a further USB stick; NULL: none */
	const char *foreign;		       /* the image of DISK_FOREIGN */
	const char *foreign_format;	       /* NULL: raw */
};

/* 0; -1 with a report: not all disks fit. */
int hardware_qemu(struct argv *argv, const struct hardware_machine *machine, const struct qemu_options *options,
		  struct report *report);

/* "node1-disk2.raw", or .qcow2 for a layer; the caller frees it. */
char *hardware_disk_file(const struct hardware_machine *machine, unsigned disk);

/* Slots of the PCI bus. The chipset has 0 and 1, or on q35 0 and 31; SAS gets the one that is left. */
enum {
	SLOT_VGA = 2,
	SLOT_NIC = 3,
	SLOT_EVENTS = 6,
	SLOT_RNG,
	SLOT_USB,
	SLOT_SCSI,
	SLOT_SATA,
	SLOT_DISK,
	SLOT_LAST = 31
};

#endif
