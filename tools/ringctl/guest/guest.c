/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest.h"

#include "base/option.h"
#include "ringctl/commands.h"

static const char help[] =
	"usage: ringctl guest [list] [--json]\n"
	"       ringctl guest show NAME [--json]\n"
	"       ringctl guest create NAME --memory SIZE [--cpus N] [--disk SIZE]... [--cloud FILE] [--iso FILE] "
	"[...]\n"
	"       ringctl guest import NAME FILE | URL ... [--plan] [...]\n"
	"       ringctl guest adopt NAME\n"
	"       ringctl guest start | stop NAME [--force] [--no-wait]\n"
	"       ringctl guest console NAME\n"
	"       ringctl guest autostart NAME on | off\n"
	"       ringctl guest set NAME [--memory SIZE] [--cpus N] [--disk K=SIZE]\n"
	"                              [--firmware FIRMWARE] [--bus [K=]BUS] [--nic [K=]MODEL]\n"
	"                              [--network K=NAME] [--bridge K=NAME] [--mac K=ADDRESS]\n"
	"                              [--iso FILE] [--boot DEVICE,...]\n"
	"                              [--on-shutdown stay-off | restart] [--shutdown-timeout SECONDS]\n"
	"       ringctl guest eject NAME\n"
	"       ringctl guest pin NAME [--emulate]\n"
	"       ringctl guest windows NAME on | off\n"
	"       ringctl guest certificates NAME [--yes]\n"
	"       ringctl guest snapshot NAME [SNAPSHOT] [--delete] [--json]\n"
	"       ringctl guest snapshots NAME [--json]\n"
	"       ringctl guest rollback NAME SNAPSHOT [--yes] [--force] [--no-wait] [--json]\n"
	"       ringctl guest clone NAME NEW [--snapshot SNAPSHOT] [--json]\n"
	"       ringctl guest move NAME rK | NODE\n"
	"       ringctl guest remove NAME [--yes]\n\n"
	"A guest lies on a volume and runs on the node that has this volume in use. Give its commands on any "
	"node.\n\n"
	"  list       shows all guests, where they are and whether they run\n"
	"  show       shows one guest: its disks and addresses, and which nodes it is made for\n"
	"  create     makes a new guest from an installation CD (--iso), a cloud image (--cloud) or a kernel\n"
	"  import     makes a guest from an OVA, OVF, .vmx or configuration of Proxmox VE, or from disk images:\n"
	"             qcow2, raw, VMDK, VHDX, VHD, VDI; each may be packed by xz, gzip, zstd, bzip2, zip or tar\n"
	"  adopt      takes over a guest that was made on this node with virt-install, virt-manager or virsh\n"
	"  start      starts it\n"
	"  stop       shuts it down; --force switches it off at once\n"
	"  console    opens its serial console; ^] leaves it\n"
	"  autostart  on: it runs wherever its volume is in use; off: it runs only where it is started by hand\n"
	"  set        gives it other memory and CPUs from its next start on, or a larger or further disk K;\n"
	"             while it is off, another firmware, bus or card. --network adds card K; K=none removes it.\n"
	"             --iso inserts a CD from its volume; --boot takes an order such as cd1,disk1,card1.\n"
	"             Also says what happens when it shuts itself down, and how long a shutdown may take\n"
	"  eject      removes the installation medium from its drive\n"
	"  pin        gives it a machine type and CPU that home and standby both have, with KVM if both have it\n"
	"  windows    on: it has Windows, which wants a clock with local time and Hyper-V; off: another system\n"
	"  certificates  adds Microsoft's certificates of 2023 to its Secure Boot, while it is off\n"
	"  snapshot   keeps its disks, UEFI settings, TPM and definition as they are now, but not its memory.\n"
	"             SNAPSHOT has up to 40 letters, digits, '-', '_' and '.'; default: date and time\n"
	"  snapshots  lists them\n"
	"  rollback   powers it off, discards all changes since the snapshot, and starts it again if it ran;\n"
	"             --force also deletes disks that were added since\n"
	"  clone      copies it, or a snapshot of it, to a new guest on the same volume, which stays off\n"
	"  move       moves it with all its disks to another volume; it runs meanwhile, if it can\n"
	"  remove     deletes it with all its disks and snapshots\n\n"
	"Options of create and import:\n"
	"  --volume rK           put it on this volume; a node's name means that node's volume; default: this "
	"node's\n"
	"  --memory SIZE         its memory, such as 512M or 2G\n"
	"  --cpus N              its number of CPUs; default: 1\n"
	"  --disk SIZE           add an empty disk, or enlarge the disk of an image; may be repeated\n"
	"  --thin                let disks take room as they are written, not at once\n"
	"  --iso FILE            install from this CD image\n"
	"  --drivers FILE        put this CD image into a second drive, such as the virtio drivers for Windows\n"
	"  --cloud FILE          copy this cloud image to the first disk; these settings go to cloud-init:\n"
	"    --ssh-key FILE        keys that may log in; default: those of the nodes\n"
	"    --password-hash HASH  root's password, for the console\n"
	"    --user-data FILE      your own user-data, in place of the above\n"
	"  --kernel FILE         start this kernel, with --initrd FILE and --append TEXT\n"
	"  --network NAME        add a card in this network: lan, or a guest-vlan of the profile by name or tag;\n"
	"                        repeatable; K=NAME is for card K; default: one in lan; none: no card\n"
	"  --bridge NAME         likewise, on a bridge of your own\n"
	"  --mac ADDRESS         address of a network port; may be repeated\n"
	"  --nic MODEL           virtio; without its drivers: e1000e, e1000, vmxnet3 or rtl8139\n"
	"  --bus BUS             virtio, or scsi (virtio-scsi); without their drivers: sata\n"
	"  --windows             for Windows: a clock with local time, and Hyper-V; by itself with a CD of "
	"Windows\n"
	"  --firmware FIRMWARE   bios, uefi, or secure: UEFI with Secure Boot and Microsoft's keys\n"
	"  --tpm                 add a TPM 2.0, which Windows 11 needs\n"
	"  --cache MODE          none, writeback, directsync, or unsafe (only with --unprotected)\n"
	"  --no-autostart        start it only by hand, as with autostart off\n"
	"  --unprotected         do not start it again after a failure\n"
	"  --emulate             do not use KVM\n"
	"  --headless            no screen, only a serial console\n"
	"  --definition FILE     import: take the settings from this OVF, .vmx, Proxmox VE or libvirt file\n"
	"  --sha256 DIGEST       check the image or download against this digest; once for each\n"
	"  --format raw          take a file of unknown content for a raw disk\n"
	"  --plan [--json]       import: show the guest and what would change, and copy nothing\n"
	"  --nvram FILE          import: take its UEFI settings from this file\n"
	"  --no-wait             do not wait until it runs\n\n"
	"Options of all commands:\n"
	"  --volume rK           the guest on this volume, if its name exists on two\n"
	"  --here                ask no other node\n"
	"  --root FOLDER         read a captured tree\n\n"
	"Exit status: 0 done, 1 refused or not all done, 2 usage, 3 trouble.\n";

static const struct option_subcommand subcommands[] = {
	{"list", guest_cmd_list},
	{"show", guest_cmd_show},
	{"create", guest_cmd_create},
	{"import", guest_cmd_import},
	{"adopt", guest_cmd_adopt},
	{"start", guest_cmd_start},
	{"stop", guest_cmd_stop},
	{"console", guest_cmd_console},
	{"autostart", guest_cmd_autostart},
	{"pin", guest_cmd_pin},
	{"certificates", guest_cmd_certificates},
	{"snapshot", guest_cmd_snapshot},
	{"snapshots", guest_cmd_snapshots},
	{"rollback", guest_cmd_rollback},
	{"clone", guest_cmd_clone},
	{"move", guest_cmd_move},
	{"land", guest_cmd_land},
	{"arrive", guest_cmd_arrive},
	{"remove", guest_cmd_remove},
	{"eject", guest_cmd_eject},
	{"windows", guest_cmd_windows},
	{"set", guest_cmd_set},
	{0},
};

int cmd_guest(int argc, char **argv)
{
	return option_subcommand(help, subcommands, argc, argv);
}
