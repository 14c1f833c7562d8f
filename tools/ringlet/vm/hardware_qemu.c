/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Disks are raw sparse files: nothing is faster, a test can compare them byte for byte, and sfdisk and mdadm can read
 * them. Only a machine that goes on from saved disks has layers over them. Everything has a fixed place on the
 * PCI bus, so that a test always has the same machine. Only the order of the NICs differs between nodes
 * (hardware.h).
 */
#include "hardware_qemu.h"

#include <stdlib.h>

#include "base/text.h"
#include "lab/shared_clock.h"
#include "qemu_disks.h"
#include "vm_firmware.h"
#include "vm_saved.h"
#include "vm_wires.h"

/* The NICs have the first slots. In another chassis they come after the other devices, so that all slots differ. */
#define NICS_MAX 3

/* Functions of the chipset's slot; it needs the first ones itself. */
enum { FUNCTION_WATCHDOG = 4, FUNCTION_MEDIUM };

static unsigned nic_slot(const struct hardware_machine *machine, int nic)
{
	return (machine->chassis ? SLOT_NIC + 3 : SLOT_NIC) + (unsigned)machine->nic[nic].place;
}

static unsigned slot(const struct hardware_machine *machine, unsigned usual)
{
	return machine->chassis ? usual - NICS_MAX : usual;
}

char *hardware_disk_file(const struct hardware_machine *machine, unsigned disk)
{
	return xasprintf("%s-disk%u.%s", machine->name, disk, machine->layered ? "qcow2" : "raw");
}

/* Options for a drive that keeps what is written, except with --snapshot. */
static const char *writable(const struct qemu_options *options)
{
	return options->snapshot ? ",cache=unsafe,snapshot=on" : ",cache=unsafe";
}

#define EMULATED "max,-erms,-fsrm,-la57,-smap,-pku,-pks,-mpx,-umip"

/*
 * Emulation handles string instructions element by element. If it promises a fast "rep movsb", the kernel and the C
 * library copy byte by byte, with 190 MB/s instead of 1000. Emulated five-level page tables sometimes fault without a
 * reason (QEMU's issue 1023). The other features cost time at each system call or change of process. The PC's own QEMU
 * may be 7.2, where kernels panic after cmpxchg16b and with AMD-V.
 * So ringctl avoids KVM on a processor with QEMU's usual name, and one that is sound gets another name.
 */
static const char *cpu_model(const struct qemu_options *options)
{
	if (options->kvm)
		return "max";
	return options->emulator ? EMULATED ",model-id=Emulated processor with AMD-V" : EMULATED ",-cx16";
}

static void add_frame(struct argv *argv, const struct hardware_machine *machine, const struct qemu_options *options)
{
	if (options->shared_clock || options->clock > 1) {
		argv_add(argv, "env");
		argv_add(argv, "LD_PRELOAD=./" QEMU_SLOW_CLOCK);
		if (options->shared_clock)
			argv_add(argv, SHARED_CLOCK_VARIABLE "=" QEMU_SHARED_CLOCK);
		else
			argv_add(argv, "RINGLET_SLOWER=%u", options->clock);
	}
	argv_add(argv, "%s", options->emulator && !options->kvm ? options->emulator : "qemu-system-x86_64");
	argv_pair(argv, "-name", "%s", machine->name);
	argv_add(argv, "-no-user-config");
	argv_add(argv, "-nodefaults");
	argv_pair(argv, "-machine", "%s%s", machine->q35 ? "q35" : "pc",
		  machine->firmware == FIRMWARE_SECURE ? ",smm=on" : "");
	argv_pair(argv, "-accel", "%s", options->kvm ? "kvm" : "tcg,thread=multi");
	argv_pair(argv, "-cpu", "%s", cpu_model(options));
	/* Unless a second processor is possible, TCG leaves out a lock's barrier, and virtio loses interrupts. */
	argv_pair(argv, "-smp", "%u%s", machine->cpus, options->kvm || machine->cpus > 1 ? "" : ",maxcpus=2");
	argv_pair(argv, "-m", "%u", machine->memory_mib);
	argv_pair(argv, "-smbios", "type=1,serial=%s,uuid=%s", machine->serial, machine->uuid);
	/* The firmware tries only devices with a bootindex, so it does not wait for the network. */
	argv_pair(argv, "-boot", "menu=off,strict=on");
	/*
	 * Nobody looks at this screen; its timer is needed. While a processor writes to an SD card, it takes the
	 * events that should wake QEMU's main loop, which then sleeps too long, or for ever. The timer wakes it every
	 * 3 s.
	 */
	argv_pair(argv, "-display", "vnc=none");
	argv_pair(argv, "-device", "VGA,addr=%#x", SLOT_VGA);
	argv_pair(argv, "-device", "virtio-rng-pci,addr=%#x", slot(machine, SLOT_RNG));
}

/*
 * The code of a UEFI firmware, and its memory with boot entries and keys. With Secure Boot only the processor's
 * system management mode can write to that memory, so the guest's kernel cannot change the keys.
 */
static void add_firmware(struct argv *argv, const struct hardware_machine *machine, const struct qemu_options *options)
{
	if (machine->firmware == FIRMWARE_BIOS)
		return;
	char *code = vm_firmware_code(machine, options->ovmf), *quoted = qemu_quoted(code);
	char *memory = vm_firmware_file(machine);
	argv_pair(argv, "-drive", "if=pflash,unit=0,format=raw,readonly=on,file=%s", quoted);
	argv_pair(argv, "-drive", "if=pflash,unit=1,format=raw,file=%s%s", memory, writable(options));
	if (machine->firmware == FIRMWARE_SECURE)
		argv_pair(argv, "-global", "driver=cfi.pflash01,property=secure,value=on");
	free(memory);
	free(quoted);
	free(code);
}

/* Devices in the chipset's slot take no slot from a disk, and all machines have free functions there. */
static unsigned chipset_slot(const struct hardware_machine *machine)
{
	return machine->q35 ? 0x1f : 1;
}

/* The watchdog resets a node that hangs. */
static void add_watchdog(struct argv *argv, const struct hardware_machine *machine)
{
	argv_pair(argv, "-device", "i6300esb,id=watchdog,addr=%#x.%x", chipset_slot(machine), FUNCTION_WATCHDOG);
	argv_pair(argv, "-action", "watchdog=reset");
}

/* The serial line and the events are always logged, also across reboots of the guest. */
static void add_channels(struct argv *argv, const struct hardware_machine *machine)
{
	const char *name = machine->name;

	argv_pair(argv, "-chardev",
		  "socket,id=serial,path=%s.serial,server=on,wait=off,logfile=%s.console,logappend=on", name, name);
	argv_pair(argv, "-serial", "chardev:serial");
	argv_pair(argv, "-chardev", "file,id=events,path=%s.events,append=on", name);
	argv_pair(argv, "-device", "virtio-serial-pci,id=ports,addr=%#x", slot(machine, SLOT_EVENTS));
	argv_pair(argv, "-device", "virtserialport,bus=ports.0,chardev=events,name=org.ringlet.events");
	argv_pair(argv, "-chardev", "socket,id=qmp,path=%s.qmp,server=on,wait=off", name);
	argv_pair(argv, "-mon", "chardev=qmp,mode=control");
	argv_pair(argv, "-chardev", "socket,id=told,path=%s.told,server=on,wait=off", name);
	argv_pair(argv, "-mon", "chardev=told,mode=control");
}

static void add_nics(struct argv *argv, const struct hardware_machine *machine, const struct qemu_options *options)
{
	for (int i = 0; i < machine->nics; i++) {
		const struct hardware_nic *nic = &machine->nic[i];
		if (nic->cable)
			argv_pair(argv, "-netdev",
				  "dgram,id=%s,local.type=unix,local.path=" VM_CABLE_PLUG
				  ",remote.type=unix,remote.path=" VM_CABLE_WIRE,
				  nic->name, nic->cable, nic->end, nic->cable, nic->end);
		else /* it sends to nobody; a hub with one port would refuse all frames, and the card would complain for
			ever */
			argv_pair(argv, "-netdev",
				  "dgram,id=%s,local.type=unix,local.path=lan%d.plug"
				  ",remote.type=unix,remote.path=lan%d.%s",
				  nic->name, machine->node, machine->node, options->no_lan ? "nobody" : "switch");
		/* Without its ROM, the card does not try to boot from the network. */
		argv_pair(argv, "-device", "%s,id=card-%s,netdev=%s,mac=%s,addr=%#x,romfile=",
			  options->nic ? options->nic : "virtio-net-pci", nic->name, nic->name, nic->mac,
			  nic_slot(machine, i));
	}
}

/*
 * Adds all controllers of a kind, as functions of one slot. On q35 the first SATA controller belongs to the chipset.
 */
static void add_controllers(struct argv *argv, const struct hardware_machine *machine, enum disk_kind kind, unsigned at,
			    unsigned count)
{
	const struct qemu_kind *of = qemu_kind(kind);
	unsigned first = machine->q35 && kind == KIND_SATA ? 1 : 0;
	for (unsigned c = first; c < count; c++) {
		struct text device = TEXT_NULL;
		text_add(&device, "%s,id=%s%u,addr=%#x", of->controller, of->name, c, at);
		if (count - first > 1)
			text_add(&device, ".%u%s", c - first, c == first ? ",multifunction=on" : "");
		argv_pair(argv, "-device", "%s%s", device.s, kind == KIND_USB ? ",p2=15,p3=15" : "");
		text_free(&device);
	}
}

static unsigned at_least(unsigned count, bool one)
{
	return count == 0 && one ? 1 : count;
}

/* Adds the controllers for disks, medium and stick. */
static void add_all_controllers(struct argv *argv, const struct hardware_machine *machine,
				const struct qemu_options *options, const struct qemu_place *places)
{
	bool cd = machine->medium == MEDIUM_CD;
	unsigned scsi = qemu_disks_controllers(places, machine, KIND_SCSI);
	unsigned sata = qemu_disks_controllers(places, machine, KIND_SATA);
	unsigned usb = qemu_disks_controllers(places, machine, KIND_USB);

	add_controllers(argv, machine, KIND_SCSI, SLOT_SCSI, at_least(scsi, cd && options->cd_bus == CD_SCSI));
	add_controllers(argv, machine, KIND_SATA, SLOT_SATA, at_least(sata, cd && options->cd_bus == CD_SATA));
	add_controllers(argv, machine, KIND_SAS, machine->q35 ? 1 : SLOT_LAST,
			qemu_disks_controllers(places, machine, KIND_SAS));
	add_controllers(argv, machine, KIND_USB, slot(machine, SLOT_USB),
			at_least(usb, machine->medium == MEDIUM_USB || options->usb_stick ||
					      (cd && options->cd_bus == CD_USB)));
	qemu_disks_add_ports(argv, machine, places);
}

/* Adds a drive that is not one of the node's disks. */
static void add_drive(struct argv *argv, const char *id, const char *path, const char *how)
{
	char *file = qemu_quoted(path);
	argv_pair(argv, "-drive", "if=none,id=%s,file=%s,format=raw%s", id, file, how);
	free(file);
}

#define USB_MEDIUM "usb-storage,id=medium,bus=usb0.0,port=1,removable=on,drive=medium,bootindex=%u"

static void add_cd(struct argv *argv, const struct hardware_machine *machine, enum cd_bus bus, const char *file,
		   unsigned boot_index)
{
	add_drive(argv, "medium", file, ",readonly=on,media=cdrom");
	if (bus == CD_SCSI)
		argv_pair(argv, "-device", "scsi-cd,id=medium,bus=scsi0.0,scsi-id=%d,drive=medium,bootindex=%u",
			  SCSI_CD_ID, boot_index);
	else if (bus == CD_USB)
		argv_pair(argv, "-device", USB_MEDIUM, boot_index);
	else if (machine->q35)
		argv_pair(argv, "-device", "ide-cd,id=medium,bus=ide.%d,drive=medium,bootindex=%u", SATA_CD_PORT,
			  boot_index);
	else if (bus == CD_SATA)
		argv_pair(argv, "-device", "ide-cd,id=medium,bus=sata0.%d,drive=medium,bootindex=%u", SATA_CD_PORT,
			  boot_index);
	else
		argv_pair(argv, "-device", "ide-cd,id=medium,bus=ide.1,drive=medium,bootindex=%u", boot_index);
}

/*
 * A read-only NVMe disk does not tell the guest that it is read-only, and fails when the installer writes its notes.
 * So the guest may write, but the disk forgets it.
 */
static const char *medium_writes(const struct hardware_machine *machine, const struct qemu_options *options)
{
	if (options->medium_writable)
		return writable(options);
	return machine->medium == MEDIUM_NVME ? ",cache=unsafe,snapshot=on" : ",readonly=on";
}

/* Adds the ISO on a stick or on an NVMe disk. */
static void add_disk_medium(struct argv *argv, const struct hardware_machine *machine,
			    const struct qemu_options *options, const char *file, unsigned boot_index)
{
	add_drive(argv, "medium", file, medium_writes(machine, options));
	if (machine->medium == MEDIUM_USB)
		argv_pair(argv, "-device", USB_MEDIUM, boot_index);
	else
		argv_pair(argv, "-device", "nvme,id=medium,addr=%#x.%x,serial=medium,drive=medium,bootindex=%u",
			  chipset_slot(machine), FUNCTION_MEDIUM, boot_index);
}

/*
 * Disks come before a CD, which starts an empty machine. But a BIOS tries only one hard disk, and a stick counts as
 * one, so the stick comes first.
 */
static void add_medium(struct argv *argv, const struct hardware_machine *machine, const struct qemu_options *options)
{
	bool cd = machine->medium == MEDIUM_CD;
	bool first = options->boot == BOOT_USUAL ? !cd : options->boot == BOOT_MEDIUM;
	unsigned boot_index = first ? 0 : BAYS_MAX + 1;
	char *own = xasprintf("%s.iso", machine->name);
	const char *file = options->iso ? options->iso : own;

	if (cd)
		add_cd(argv, machine, options->cd_bus, file, boot_index);
	else
		add_disk_medium(argv, machine, options, file, boot_index);
	free(own);
}

static void add_usb_stick(struct argv *argv, const struct qemu_options *options)
{
	add_drive(argv, "stick", options->usb_stick, writable(options));
	argv_pair(argv, "-device", "usb-storage,id=stick,bus=usb0.0,port=2,removable=on,drive=stick");
}

int hardware_qemu(struct argv *argv, const struct hardware_machine *machine, const struct qemu_options *options,
		  struct report *report)
{
	struct qemu_place places[BAYS_MAX];
	if (qemu_disks_place(places, machine, report) < 0)
		return -1;
	add_frame(argv, machine, options);
	add_firmware(argv, machine, options);
	if (!options->no_watchdog)
		add_watchdog(argv, machine);
	add_channels(argv, machine);
	add_nics(argv, machine, options);
	add_all_controllers(argv, machine, options, places);
	qemu_disks_add(argv, machine, options, places);
	if (machine->medium != MEDIUM_NONE)
		add_medium(argv, machine, options);
	if (options->usb_stick)
		add_usb_stick(argv, options);
	if (options->resume)
		argv_pair(argv, "-incoming", "exec:cat " VM_MEMORY, machine->name);
	return 0;
}
