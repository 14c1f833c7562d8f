/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "vm_options.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "base/num.h"
#include "base/option.h"
#include "vm_bays.h"
#include "vm_firmware.h"

static const char help[] =
	"usage: ringlet vm PROFILE --prepare --dir DIR [--base ISO] [--disk-size SIZE] [--memory MIB]\n"
	"       ringlet vm PROFILE --lan [--open] --dir DIR\n"
	"       ringlet vm PROFILE NODE --dir DIR [OPTION...]\n"
	"       ringlet vm PROFILE NODE --dir DIR [OPTION...] --pull K | --insert K [--file FILE]\n"
	"       ringlet vm PROFILE NODE --dir DIR --unplug PORT | --plug PORT\n"
	"       ringlet vm PROFILE NODE --dir DIR --qmp COMMAND [--arguments JSON]\n"
	"\n"
	"Runs the virtual machines of 'ringlet demo' one by one, for tests and experiments. First prepare a folder,\n"
	"then start its LAN, then execute the command line that is printed for each NODE.\n"
	"\n"
	"  --dir DIR          folder for disks, ISOs, sockets and logs\n"
	"  --prepare          fill DIR with secrets, a login key, the node ISOs and empty disks\n"
	"  --base ISO         the base ISO; default: as for 'ringlet demo'\n"
	"  --disk-size SIZE   size of each disk, such as 8G; default: twice the profile's min-size\n"
	"  --lan              run the LAN and the ring cables until you press ^C; machines can be started as soon\n"
	"                     as DIR/ssh_config exists\n"
	"  --open             with --lan: let the machines reach what this machine reaches. What they send to the\n"
	"                     address of their gateway comes to 127.0.0.1 here\n"
	"  --pull K           pull disk K out of the running machine, and wait until it is gone\n"
	"  --insert K         insert disk K into the running machine; a number above those of the node's disks\n"
	"                     adds a disk\n"
	"  --file FILE        insert this image instead of the disk's own\n"
	"  --unplug PORT      unplug a network port of the running machine, such as lan0 or to-node2\n"
	"  --plug PORT        plug that port in again\n"
	"  --qmp COMMAND      send QEMU a command for the running machine, such as quit, system_reset or stop, and\n"
	"                     print what it answers\n"
	"  --arguments JSON   arguments of that command\n"
	"\n"
	"These options describe a machine. For --pull and --insert, repeat those that it was started with.\n"
	"\n"
	"  --firmware bios|uefi|secure  firmware of the machine; secure is UEFI with Secure Boot; default: bios\n"
	"  --ovmf DIR         folder with the UEFI firmware; default: " OVMF_FOLDER "\n"
	"  --machine pc|q35   chipset: pc has PCI and IDE, q35 has PCI Express and AHCI; default: pc, with UEFI q35\n"
	"  --disks KIND,...   kind of each place for a disk: virtio, sata, nvme, scsi, sas, mmc or usb. Behind the\n"
	"                     kind, *COUNT repeats it, @N chooses its controller, :4k or :512e its sectors, and :ssd\n"
	"                     makes it a disk that does not turn: sata*2,nvme:4k,scsi@1:ssd\n"
	"  --order K,...      number of the disk in each place, such as 3,1,4,2\n"
	"  --shuffle SEED     put the disks in another order, the same for the same SEED\n"
	"  --serial K=TEXT    serial number of disk K; may be repeated\n"
	"  --wwn K=HEX        WWN of disk K; may be repeated\n"
	"  --without K        leave out disk K; may be repeated\n"
	"  --foreign FILE     add a disk with this image\n"
	"  --foreign-format FORMAT  format of that image, such as qcow2; default: raw\n"
	"  --snapshot         forget what is written to the disks when QEMU ends\n"
	"  --resume           go on as 'ringlet demo' saved the machine: it waits for --qmp cont\n"
	"  --medium cd|cd-sata|cd-scsi|cd-usb|usb|usb-rw|nvme|none  where the ISO is: in a CD drive, on a USB stick\n"
	"                     (which the machine may write to with usb-rw), on an NVMe disk or nowhere; default: cd\n"
	"  --iso FILE         use this ISO instead of the node's own\n"
	"  --boot disks|medium  what the firmware tries first; default: the disks, unless the ISO is on a USB\n"
	"                     stick or an NVMe disk\n"
	"  --usb-stick FILE   add a USB stick with this image\n"
	"  --nic virtio|e1000e|rtl8139|i82551  kind of the network cards; default: virtio\n"
	"  --mac-seed N       use another chassis, 1 to 255: its serial number, UUID, MAC addresses and slots differ\n"
	"  --emulator QEMU    without KVM, run this program, a QEMU 10 or later; the machine then has AMD-V\n"
	"  --no-lan           start without a LAN\n"
	"  --watchdog on|off  hardware watchdog, which resets the machine if it hangs; default: on\n"
	"  --accel kvm|tcg    run the machine with KVM, or emulate it (tcg); default: tcg\n"
	"  --memory MIB       memory of the machine; default: 1536\n"
	"  --cpus N           number of processors; default: 1\n"
	"  --clock N          let the machine's clocks run N times slower (2 to 100), as in 'ringlet demo'\n"
	"\n"
	"exit status: 0 done; 1 refused; 2 wrong usage; 3 trouble.\n";

enum option_id {
	PULL,
	INSERT,
	INSERT_FILE,
	MACHINE,
	SHUFFLE,
	SERIAL,
	WWN,
	MEDIUM,
	ISO,
	BOOT,
	USB_STICK,
	NIC,
	MAC_SEED,
	WITHOUT,
	FOREIGN,
	ACCEL,
	MEMORY,
	CPUS,
	CLOCK,
	DISK_SIZE,
	WATCHDOG,
	FIRMWARE,
	OVMF,
};

/* A person's path is relative to the person's folder, but QEMU will run in the run folder. */
static const char *absolute(const char *path)
{
	static char paths[8][PATH_MAX];
	static int next;
	char *full = paths[next++ % 8];
	return realpath(path, full) ? full : path;
}

static const char *take_medium(struct vm_options *o, const char *value)
{
	static const struct {
		const char *name;
		enum medium medium;
		enum cd_bus bus;
		bool writable;
	} media[] = {{"cd", MEDIUM_CD, CD_IDE, false},	     {"cd-sata", MEDIUM_CD, CD_SATA, false},
		     {"cd-scsi", MEDIUM_CD, CD_SCSI, false}, {"cd-usb", MEDIUM_CD, CD_USB, false},
		     {"usb", MEDIUM_USB, CD_IDE, false},     {"usb-rw", MEDIUM_USB, CD_IDE, true},
		     {"nvme", MEDIUM_NVME, CD_IDE, false},   {"none", MEDIUM_NONE, CD_IDE, false}};
	for (size_t i = 0; i < sizeof media / sizeof *media; i++) {
		if (strcmp(value, media[i].name) != 0)
			continue;
		o->medium = media[i].medium;
		o->qemu.cd_bus = media[i].bus;
		o->qemu.medium_writable = media[i].writable;
		return NULL;
	}
	return "--medium must be cd, cd-sata, cd-scsi, cd-usb, usb, usb-rw, nvme or none";
}

static const char *take_nic(struct vm_options *o, const char *value)
{
	static const struct {
		const char *name, *device;
	} cards[] = {{"virtio", NULL}, {"e1000e", "e1000e"}, {"rtl8139", "rtl8139"}, {"i82551", "i82551"}};
	for (size_t i = 0; i < sizeof cards / sizeof *cards; i++) {
		if (strcmp(value, cards[i].name) != 0)
			continue;
		o->qemu.nic = cards[i].device;
		return NULL;
	}
	return "--nic must be virtio, e1000e, rtl8139 or i82551";
}

static const char *take_number_option(struct vm_options *o, int option, const char *value)
{
	unsigned disk = 0;
	const char *wrong = NULL;
	switch (option) {
	case MEMORY:
		return option_memory(value, &o->memory);
	case CPUS:
		return option_number(value, 1, 64, &o->cpus, "--cpus must be a number from 1 to 64");
	case CLOCK:
		return option_number(value, 2, 100, &o->qemu.clock, "--clock must be a number from 2 to 100");
	case PULL:
		return option_number(value, 1, BAYS_MAX, &o->pull, "--pull must be the number of a disk, from 1");
	case INSERT:
		return option_number(value, 1, BAYS_MAX, &o->insert, "--insert must be the number of a disk, from 1");
	case MAC_SEED:
		return option_number(value, 1, 255, &o->chassis, "--mac-seed must be a number from 1 to 255");
	case SHUFFLE:
		o->shuffled = true;
		return option_number(value, 0, UINT32_MAX, &o->shuffle, "--shuffle must be a number");
	default:
		wrong = option_number(value, 1, DISKS_MAX, &disk, "--without must be the number of a disk, from 1");
		o->qemu.without |= 1U << disk;
		return wrong;
	}
}

/* Accepts one of two words. *second: it was b. */
static const char *take_either(const char *value, const char *a, const char *b, bool *second, const char *wrong)
{
	*second = strcmp(value, b) == 0;
	return *second || strcmp(value, a) == 0 ? NULL : wrong;
}

static const char *take_choice(struct vm_options *o, int option, const char *value)
{
	bool medium = false;
	const char *wrong = NULL;
	switch (option) {
	case MEDIUM:
		return take_medium(o, value);
	case NIC:
		return take_nic(o, value);
	case FIRMWARE:
		return vm_firmware_named(value, &o->firmware);
	case MACHINE:
		o->machine_named = true;
		return take_either(value, "pc", "q35", &o->q35, "--machine must be pc or q35");
	case WATCHDOG:
		return take_either(value, "on", "off", &o->qemu.no_watchdog, "--watchdog must be on or off");
	case ACCEL:
		return take_either(value, "tcg", "kvm", &o->qemu.kvm, "--accel must be kvm or tcg");
	default:
		wrong = take_either(value, "disks", "medium", &medium, "--boot must be disks or medium");
		o->qemu.boot = medium ? BOOT_MEDIUM : BOOT_DISKS;
		return wrong;
	}
}

static const char *set_option(void *to, int option, const char *value)
{
	struct vm_options *o = to;
	switch (option) {
	case INSERT_FILE:
		o->file = absolute(value);
		return NULL;
	case SERIAL:
		return vm_bays_serial(&o->qemu, value);
	case WWN:
		return vm_bays_wwn(&o->qemu, value);
	case ISO:
		o->qemu.iso = absolute(value);
		return NULL;
	case USB_STICK:
		o->qemu.usb_stick = absolute(value);
		return NULL;
	case OVMF:
		o->qemu.ovmf = absolute(value);
		return NULL;
	case FOREIGN:
		o->qemu.foreign = absolute(value);
		return NULL;
	case DISK_SIZE:
		return option_disk_size(value, &o->disk_size);
	case MEDIUM:
	case NIC:
	case FIRMWARE:
	case MACHINE:
	case ACCEL:
	case BOOT:
	case WATCHDOG:
		return take_choice(o, option, value);
	case WITHOUT:
	case MEMORY:
	case CPUS:
	case CLOCK:
	case PULL:
	case INSERT:
	case MAC_SEED:
	case SHUFFLE:
		return take_number_option(o, option, value);
	default:
		return OPTION_UNKNOWN;
	}
}

static const char *take_words(void *to, int count, char **words)
{
	struct vm_options *o = to;
	o->profile = words[0];
	o->node = count > 1 ? words[1] : NULL;
	if (count != (o->lan || o->prepare ? 1 : 2))
		return "give a profile, and the node if you mean one machine";
	if (!o->folder)
		return "--dir DIR is missing";
	if (o->open && !o->lan)
		return "--open works only with --lan";
	if (o->firmware == FIRMWARE_SECURE && o->machine_named && !o->q35)
		return "--firmware secure needs --machine q35: a PC cannot guard the keys from its own system";
	if (o->order && o->shuffled)
		return "use either --order or --shuffle, not both";
	if (!!o->qmp + !!o->pull + !!o->insert + !!o->plug + !!o->unplug > 1)
		return "use only one of --qmp, --pull, --insert, --plug and --unplug";
	return o->file && !o->insert ? "--file works only with --insert" : NULL;
}

int vm_options_read(struct vm_options *options, int argc, char **argv)
{
	const struct option_row rows[] = {
		{"dir", .text = &options->folder},
		{"base", .text = &options->base},
		{"qmp", .text = &options->qmp},
		{"arguments", .text = &options->arguments},
		{"pull", .id = PULL},
		{"insert", .id = INSERT},
		{"file", .id = INSERT_FILE},
		{"machine", .id = MACHINE},
		{"disks", .text = &options->disks},
		{"order", .text = &options->order},
		{"shuffle", .id = SHUFFLE},
		{"serial", .id = SERIAL},
		{"wwn", .id = WWN},
		{"medium", .id = MEDIUM},
		{"iso", .id = ISO},
		{"boot", .id = BOOT},
		{"usb-stick", .id = USB_STICK},
		{"nic", .id = NIC},
		{"mac-seed", .id = MAC_SEED},
		{"without", .id = WITHOUT},
		{"foreign", .id = FOREIGN},
		{"foreign-format", .text = &options->qemu.foreign_format},
		{"snapshot", .flag = &options->qemu.snapshot},
		{"resume", .flag = &options->qemu.resume},
		{"emulator", .text = &options->qemu.emulator},
		{"no-lan", .flag = &options->qemu.no_lan},
		{"accel", .id = ACCEL},
		{"memory", .id = MEMORY},
		{"cpus", .id = CPUS},
		{"clock", .id = CLOCK},
		{"disk-size", .id = DISK_SIZE},
		{"lan", .flag = &options->lan},
		{"prepare", .flag = &options->prepare},
		{"plug", .text = &options->plug},
		{"unplug", .text = &options->unplug},
		{"watchdog", .id = WATCHDOG},
		{"firmware", .id = FIRMWARE},
		{"ovmf", .id = OVMF},
		{"open", .flag = &options->open},
		{0},
	};
	const struct option_line line = {help, rows, set_option, take_words};
	return option_read(&line, options, argc, argv);
}
