/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_import.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>

#include "base/argv.h"
#include "base/num.h"
#include "guest_fill.h"
#include "plan/cib/ha_names.h"
#include "ringctl/guest/guest_read.h"
#include "ringctl/node_run.h"

#define DEFAULT_MEMORY (2ULL << 30)
#define LIBVIRT_NVRAM "/var/lib/libvirt/qemu/nvram"

#define note(report, where, ...) report_add(report, SEVERITY_NOTE, where, __VA_ARGS__)

/* ---- firmware ---- */

static bool holds_nvram(const char *path)
{
	return path && path_stat("%s", path).st_size == GUEST_NVRAM_SIZE;
}

/* A stranger's definition must not fetch the settings of another guest, or any other file of their size. */
static bool may_name(const char *definition, const char *nvram)
{
	char *folder = folder_of(definition), *own = realpath(folder, NULL), *file = realpath(nvram, NULL);
	char *its = file ? folder_of(file) : NULL;
	bool may = own && its && (strcmp(its, own) == 0 || strcmp(its, LIBVIRT_NVRAM) == 0);
	free(its);
	free(file);
	free(own);
	free(folder);
	return may;
}

/*
 * The settings are taken only if they are on this machine: elsewhere that path is another guest's. A definition that
 * came from another node has been looked at there.
 */
static void take_nvram(struct guest_wish *wish, struct import *import, const char *nvram)
{
	if (!wish->guest.firmware || wish->nvram || strstr(wish->definition, ".incoming/"))
		return;
	bool holds = holds_nvram(nvram);
	if (holds && may_name(wish->definition, nvram) && wish->file_count < GUEST_FILES_MAX) {
		wish->nvram = wish->nvram_found = xstrdup(nvram);
		wish->files[wish->file_count++] = &wish->nvram;
		source_file_add(import, NULL, xstrdup(nvram), basename(nvram), xstrdup(nvram)); /* for the plan */
		return;
	}
	fprintf(stderr,
		"%s: note: %s is %s, so its UEFI firmware starts with default settings; to keep the "
		"old ones: --nvram FILE\n",
		wish->definition, nvram ? nvram : "the file with its firmware settings",
		holds ? "outside its folder" : "missing or not usable");
}

/* ---- the description ---- */

/* The file that `ringctl guest export` has put beside a definition; NULL: there is none. */
static const struct source_file *exported(struct machine *machine, const char *ending)
{
	const struct source_file *xml = machine->description;
	const char *base = basename(xml->name);
	if (xml->kind != KIND_LIBVIRT || !ends_with(base, ".xml"))
		return NULL;
	char *name = xasprintf("%.*s%s", (int)(strlen(base) - strlen(".xml")), base, ending);
	const bool has = source_file_has_beside(&machine->import, xml, name);
	const struct source_file *file = has ? source_file_beside(&machine->import, xml, name) : NULL;
	free(name);
	return file;
}

static void take_settings(struct guest_wish *wish, struct machine *machine, struct report *report)
{
	struct guest *guest = &wish->guest;
	struct origin *origin = &machine->origin;
	struct guest_facts facts = {0};
	bool libvirt = machine->description->kind == KIND_LIBVIRT;
	if (libvirt) {
		guest_read(&facts, origin_without_declaration(machine->text));
		origin->memory = facts.memory;
		origin->cpus = facts.cpus;
		origin->firmware = facts.firmware;
		origin->tpm = facts.tpm;
	}
	guest->memory = guest->memory ? guest->memory : origin->memory;
	guest->cpus = guest->cpus ? guest->cpus : origin->cpus;
	guest->firmware = wish->firmware ? guest->firmware : origin->firmware;
	guest->tpm |= origin->tpm;
	guest->cd_boots = origin->cd_boots;
	guest->clock = guest->windows ? GUEST_CLOCK_USUAL : origin->clock; /* --windows asks for local time */
	guest->windows |= origin->windows;
	memcpy(guest->uuid, origin->uuid, ID_TEXT);
	memcpy(guest->smbios, origin->smbios, sizeof guest->smbios);
	if (*origin->note && !guest->note)
		guest->note = xstrdup(origin->note);
	const bool as_it_was = guest->firmware && guest->firmware == origin->firmware && !wish->nvram;
	const struct source_file *nvram = as_it_was ? exported(machine, EXPORT_NVRAM) : NULL;
	wish->exported_tpm = origin->tpm ? exported(machine, EXPORT_TPM) : NULL;
	if (nvram && nvram->size == GUEST_NVRAM_SIZE)
		wish->exported_nvram = nvram;
	else if (libvirt && wish->definition) /* only a person's own definition may name a file of this node */
		take_nvram(wish, &machine->import, facts.nvram);
	else if (guest->firmware && !wish->nvram)
		note(report, origin->where,
		     "its UEFI boot entries stay behind, so it starts the disk's default loader");
	if (origin->tpm && !wish->exported_tpm)
		report_warning(report, origin->where,
			       "its TPM is new and empty, so BitLocker will ask for its recovery key");
	guest_facts_free(&facts);
}

/* ---- the cards ---- */

/*
 * The cluster's network that is known to be the card's: by the old host's facts, by its tag, or by a name that the
 * profile gives to a VLAN. Names such as "LAN" or "br0" mean something else at each place. NULL: none.
 */
static const struct cluster_network *same_network(const struct cluster *cluster, const struct origin *origin,
						  const struct origin_card *card)
{
	if (origin->placed)
		return card->destination;
	for (const struct origin_card *other = origin->card; other < origin->card + origin->cards; other++)
		if (card->vlan && other->vlan == card->vlan && strcmp(other->network, card->network) != 0)
			return NULL; /* two switches use this tag */
	for (const struct cluster_network *n = cluster->network; n < cluster->network + cluster->networks; n++)
		if (card->vlan ? n->vlan == card->vlan
			       : n != cluster->network && strcasecmp(n->name, card->network) == 0)
			return n;
	return NULL;
}

static bool is_chosen(const struct guest_wish *wish, unsigned k)
{
	return k < wish->bridges || wish->network[k];
}

static void say_unplugged(const struct guest_wish *wish, const struct cluster *cluster, const struct origin_card *card,
			  unsigned k, struct report *report)
{
	char *names = cluster_network_names(cluster);
	char *why = !*card->network   ? xstrdup("nothing says which network it was on")
		    : card->unplugged ? xasprintf("it had no link to '%s'", card->network)
				      : xasprintf("'%s' is not known to be a network of this cluster", card->network);
	report_warning(report, wish->guest.name, "card %u is left unplugged, because %s", k + 1, why);
	report_remedy(report, path_format("to plug it into %s", names).s, "%s--network %u=%s",
		      wish->plan ? "" : path_format("ringctl guest set %s ", wish->guest.name).s, k + 1,
		      cluster->networks > 1 ? "NAME" : names);
	free(why);
	free(names);
}

/* A firewall with its outside on the LAN does harm at once. So a card gets no link unless its network is certain. */
static void plug(struct guest_wish *wish, const struct cluster *cluster, const struct origin *origin, unsigned k,
		 struct report *report)
{
	const struct origin_card *card = &origin->card[k];
	struct guest_nic *nic = &wish->guest.nic[k];
	const struct cluster_network *network =
		is_chosen(wish, k) ? cluster_network(cluster, nic->bridge) : same_network(cluster, origin, card);
	if (!is_chosen(wish, k)) {
		text_fit(nic->bridge, sizeof nic->bridge, "%s", network ? network->bridge : LAN_BRIDGE);
		nic->unplugged = !network || card->unplugged;
	}
	const char *place = network && network != cluster->network ? network->name : nic->bridge;
	if (nic->unplugged)
		say_unplugged(wish, cluster, card, k, report);
	else if (*card->network && strcasecmp(card->network, place) != 0)
		note(report, origin->where, "card %u was on '%s', and is put on %s", k + 1, card->network, place);
}

static void take_cards(struct guest_wish *wish, const struct origin *origin, struct report *report)
{
	if (wish->bridges == 1 && strcmp(wish->guest.nic[0].bridge, "none") == 0)
		return;
	if (!origin->cards && !is_chosen(wish, 0) && !wish->macs)
		note(report, origin->where, "it has no network card, and gets one; for none: --network none");
	wish->guest.nics = origin->cards;
	for (unsigned k = 0; k < origin->cards; k++) {
		const struct origin_card *card = &origin->card[k];
		struct guest_nic *nic = &wish->guest.nic[k];
		nic->model = wish->model ? nic->model : card->model;
		if (*card->was && !wish->model)
			note(report, origin->where, "card %u was %s, and becomes %s%s", k + 1, card->was,
			     guest_model_name(nic->model),
			     wish->guest.windows ? ", for which this Windows has its own driver" : "");
		if (k >= wish->macs)
			memcpy(nic->mac, card->mac, MAC_TEXT);
		if (!*nic->mac)
			note(report, origin->where,
			     "card %u gets a new MAC address, because none is given; to choose it: --mac", k + 1);
	}
}

/* ---- twins ---- */

/* Adds those of its ids that a guest on this volume has. False: the volume's node does not answer. */
static bool find_ids(struct text *found, const struct guest *guest, const struct guest_site *site, int volume)
{
	struct argv words = ARGV_NULL;
	int node = guest_site_holder(site, volume);
	argv_pair(&words, "grep", "-rshoiF");
	argv_add(&words, "--include=" GUEST_DOMAIN);
	if (*guest->uuid)
		argv_pair(&words, "-e", "%s", guest->uuid);
	for (unsigned k = 0; k < guest->nics; k++)
		if (*guest->nic[k].mac)
			argv_pair(&words, "-e", "%s", guest->nic[k].mac);
	bool any = words.count > 3;
	argv_add(&words, "%s" GUESTS_FOLDER, node == site->self.node ? site->root : "",
		 guest_site_volume_name(site, volume));
	struct run r = {.argv = (const char *const *)words.word};
	if (any && node)
		node_run(&site->self, node, &r);
	bool answered = !any || !node || (r.status >= 0 && r.status <= 2);
	text_add(found, "%s", r.output ? r.output : "");
	run_free(&r);
	argv_free(&words);
	return answered;
}

/*
 * An appliance may be imported twice. libvirt runs no two guests with one UUID, which would show only when a failover
 * brings them together.
 */
void guest_import_drop_duplicates(struct guest_wish *wish, const struct guest_site *site, struct report *report)
{
	struct guest *guest = &wish->guest;
	struct text found = TEXT_NULL;
	for (int v = 1; v <= self_ring_size(&site->self, site->root); v++)
		if (!find_ids(&found, guest, site, v))
			report_warning(report, guest_site_volume_name(site, v),
				       "cannot be asked whether one of its guests has the same UUID or MAC address");
	char *taken = text_take(&found);
	if (*guest->uuid && strcasestr(taken, guest->uuid)) {
		note(report, guest->name, "gets a new UUID, because another guest has %s", guest->uuid);
		if (*guest->smbios[0])
			note(report, guest->name, "gets no serial number, for the same reason");
		*guest->uuid = *guest->smbios[0] = '\0';
	}
	for (unsigned k = wish->macs; k < guest->nics; k++)
		if (*guest->nic[k].mac && strcasestr(taken, guest->nic[k].mac)) {
			report_warning(report, guest->name,
				       "card %u gets a new MAC address, because another guest has %s", k + 1,
				       guest->nic[k].mac);
			*guest->nic[k].mac = '\0';
		}
	free(taken);
}

/* ---- the disks ---- */

static int take_disks(struct guest_wish *wish, const struct machine *machine, struct report *report)
{
	struct guest *guest = &wish->guest;
	guest->disks = guest->disks > machine->disks ? guest->disks : machine->disks;
	for (unsigned k = 0; k < guest->disks; k++) {
		const struct image *image = &machine->image[k];
		const struct origin_disk *old = machine->disk[k];
		struct guest_disk *disk = &guest->disk[k];
		if (disk->size && disk->size < image->size)
			return report_error(report, image->src->label, "holds %s, which does not fit on a disk of %s",
					    size_text(image->size).s, size_text(disk->size).s);
		if (!disk->size)
			disk->size = image->src || !old ? image->size : (old->size + SECTOR - 1) / SECTOR * SECTOR;
		if (old)
			memcpy(disk->serial, old->serial, sizeof disk->serial);
		disk->read_only = old && old->read_only;
		if (disk->read_only)
			note(report, machine->origin.where, "disk %u stays read-only", k + 1);
		if (!wish->bus)
			disk->bus = old ? old->bus : guest->disk[0].bus;
		if (!image->src)
			continue;
		if (image->snapshots)
			note(report, image->src->label,
			     "is merged with its base; the states of its snapshots stay behind");
		if (wish->raw && image->format && image->src->kind != KIND_RAW)
			note(report, image->src->label, "is read as %s; --format raw is only for unknown content",
			     image->format);
	}
	return 0;
}

/* QEMU's SATA has neither large logical sectors nor read-only disks. */
static int leave_sata(struct guest_wish *wish, unsigned k, struct report *report)
{
	struct guest_disk *disk = &wish->guest.disk[k];
	const char *why = disk->read_only ? "is read-only" : "has large logical sectors";
	if (disk->bus != BUS_SATA || (!disk->read_only && disk->logical_sector <= SECTOR))
		return 0;
	if (wish->bus)
		return report_error(report, "--bus", "disk %u %s, which sata cannot offer; give scsi or virtio", k + 1,
				    why);
	disk->bus = BUS_SCSI;
	report_warning(report, wish->guest.name,
		       "disk %u %s, which sata cannot offer; it is put on scsi, for which Windows needs virtio drivers",
		       k + 1, why);
	return 0;
}

/* Partitions are counted in logical sectors. Databases such as that of Active Directory rely on the physical ones. */
int guest_import_sectors(struct guest_wish *wish, const struct machine *machine, struct report *report)
{
	static const struct origin_disk undescribed;
	for (unsigned k = 0; k < wish->guest.disks; k++) {
		const struct image *image = &machine->image[k];
		const struct origin_disk *old = machine->disk[k] ?: &undescribed;
		struct guest_disk *disk = &wish->guest.disk[k];
		const unsigned logical = old->logical_sector ?: image->table.sector ?: SECTOR;
		const unsigned physical = MAX(logical, old->physical_sector ?: image->physical_sector);
		disk->logical_sector = physical > SECTOR ? logical : 0;
		disk->physical_sector = physical > SECTOR ? physical : 0;
		if (logical > SECTOR && disk->size % logical)
			return report_error(
				report, wish->guest.name,
				"disk %u would end within one of its sectors of %u bytes; give it a size in "
				"whole sectors with --disk",
				k + 1, logical);
		if (leave_sata(wish, k, report) < 0)
			return -1;
	}
	if (wish->guest.disk[0].logical_sector > SECTOR && !wish->guest.firmware && !wish->kernel)
		report_warning(report, wish->guest.name,
			       "a BIOS cannot start disk 1, which has large sectors; it needs --firmware uefi");
	return 0;
}

static void note_new_buses(const struct guest_wish *wish, const struct machine *machine, struct report *report)
{
	for (unsigned k = 0; k < machine->disks && !wish->bus; k++)
		if (machine->disk[k] && *machine->disk[k]->was)
			note(report, machine->origin.where, "disk %u was on %s, and is put on %s", k + 1,
			     machine->disk[k]->was, guest_bus_name(wish->guest.disk[k].bus));
}

/* Only the device's number would be copied, and the other node would read its own disk with that number. */
static int refuse_far_device(const struct guest *guest, const struct machine *machine, const struct guest_site *site,
			     struct report *report)
{
	for (int v = 1; v <= site->self.cluster.n; v++)
		if (site->here[v] && strcmp(guest_site_volume_name(site, v), guest->volume) == 0)
			return 0;
	for (const struct source_file *p = machine->import.files; p; p = p->next)
		if (p->device)
			return report_error(report, p->label,
					    "is a block device of this node, but %s is in use on another; import it "
					    "onto a volume here, then run ringctl guest move",
					    guest->volume);
	return 0;
}

/* Windows from another hypervisor has no virtio drivers. One from KVM may have no others. */
static void guess_windows(struct guest_wish *wish, const struct image *image, struct report *report)
{
	struct guest *guest = &wish->guest;
	if (image->src->kind == KIND_RAW || image->src->kind == KIND_QCOW2) {
		report_warning(
			report, image->src->label,
			"seems to hold Windows; unless that has virtio drivers, add --bus sata --nic e1000e, or run "
			"ringctl guest set with these later");
		return;
	}
	note(report, image->src->label, "seems to hold Windows, so the guest gets --windows --bus sata%s",
	     wish->model ? "" : " --nic e1000e");
	guest->windows = true;
	for (unsigned k = 0; k < guest->disks; k++)
		guest->disk[k].bus = BUS_SATA;
	for (unsigned k = 0; k < GUEST_NICS_MAX && !wish->model; k++)
		guest->nic[k].model = MODEL_E1000E;
}

static void ask_first_disk(struct guest_wish *wish, const struct machine *machine, struct report *report)
{
	const struct image *image = &machine->image[0];
	bool needs_uefi = image->table.uefi && !wish->guest.firmware && !wish->kernel;
	if (needs_uefi && wish->firmware) {
		report_warning(report, image->src->label, "cannot start by BIOS; it needs --firmware uefi");
	} else if (needs_uefi) {
		note(report, image->src->label, "cannot start by BIOS, so the guest gets UEFI");
		wish->guest.firmware = GUEST_UEFI;
	}
	if (image->table.windows && !machine->disk[0] && !wish->bus && !wish->cloud)
		guess_windows(wish, image, report);
}

/* ---- the system inside ---- */

/* The driver for vmxnet3 goes with VMware Tools. A Windows that had such a card on KVM keeps its driver. */
static void choose_windows_cards(const struct guest_wish *wish, struct machine *machine)
{
	static const enum guest_model inbox[] = {
		[WINDOWS_8] = MODEL_E1000E, [WINDOWS_7] = MODEL_E1000, [WINDOWS_XP] = MODEL_RTL8139};
	struct origin *origin = &machine->origin;
	const bool vmware = machine->description->kind == KIND_VMX || machine->description->kind == KIND_OVF;
	for (struct origin_card *card = origin->card; wish->guest.windows && card < origin->card + origin->cards;
	     card++) {
		if (vmware && card->model == MODEL_VMXNET3)
			strcpy(card->was, "vmxnet3");
		if (*card->was)
			card->model = inbox[origin->age];
	}
}

/* What only its administrator can do, inside the guest. */
static void advise(const struct guest *guest, const struct machine *machine, struct report *report)
{
	const struct origin *origin = &machine->origin;
	const char *where = machine->description ? origin->where : guest->name;
	const bool new_to_sata = guest->disk[0].bus == BUS_SATA && machine->disk[0] &&
				 (*machine->disk[0]->was || machine->disk[0]->bus != BUS_SATA);
	if (new_to_sata && origin->age == WINDOWS_XP)
		report_warning(
			report, where,
			"this Windows has no driver for SATA, and cannot boot without one; on the old host, first "
			"install Intel's AHCI driver for ICH9 in it (docs/import.md)");
	else if (new_to_sata && (guest->windows || origin->age))
		note(report, where,
		     "Windows boots from SATA only if it was prepared: sc.exe config %s start= boot (docs/import.md)",
		     origin->age == WINDOWS_7 ? "msahci" : "storahci");
	if (guest->windows && machine->disks > 1 && origin->age != WINDOWS_XP)
		note(report, where,
		     "Windows may leave its data disks offline; bring them online in Disk Management, or first "
		     "run 'san policy=OnlineAll' in diskpart");
	if (!guest->windows && !origin->age && origin->cards)
		note(report, where,
		     "Linux may give a card a new name, and then leaves it without an address; first tie its "
		     "settings to the MAC address, or correct the name on its console (docs/import.md)");
	if (origin->age != WINDOWS_XP && (guest->disk[0].bus == BUS_SATA || guest->nic[0].model != MODEL_VIRTIO)) {
		note(report, guest->name, "gets slow, emulated devices");
		report_remedy(report, "once it runs, switch them", "ringctl guest virtio %s", guest->name);
	}
}

/* ---- the whole ---- */

static int open_machine(struct machine *machine, const struct guest_wish *wish, const char *const *sha256,
			struct report *report)
{
	const struct machine_request order = {
		wish->image, sha256, wish->images, wish->definition, {wish->iso != NULL, wish->drivers != NULL}};
	machine->import.raw = wish->raw;
	machine->import.base = wish->base;
	machine->import.bases = wish->bases;
	machine->import.thin = wish->guest.disk[0].thin;
	machine->import.report = report;
	return wish->images ? machine_open(machine, &order) : 0;
}

/* Without the checksums, which would read all data. The import itself says what is wrong. */
uint64_t guest_import_room(const struct guest_wish *wish)
{
	struct guest_wish sized = *wish;
	struct machine machine = {0};
	struct report unread = REPORT_NULL;
	if (open_machine(&machine, wish, (const char *const[GUEST_DISKS_MAX]){0}, &unread) == 0)
		take_disks(&sized, &machine, &unread);
	const uint64_t room = guest_fill_room(&sized, machine.image);
	machine_free(&machine);
	report_free(&unread);
	return room;
}

int guest_import(struct guest_wish *wish, struct machine *machine, const struct guest_site *site, struct report *report)
{
	if (wish->images && wish->nvram && !holds_nvram(wish->nvram))
		return report_error(
			report, wish->nvram,
			"does not hold the settings of a UEFI firmware; such a file has %d bytes, like OVMF_VARS_4M.fd",
			GUEST_NVRAM_SIZE);
	if (open_machine(machine, wish, wish->sha256, report) < 0)
		return -1;
	if (!wish->images)
		return 0;
	if (refuse_far_device(&wish->guest, machine, site, report) < 0)
		return -1;
	return guest_import_machine(wish, machine, site, report);
}

int guest_import_machine(struct guest_wish *wish, struct machine *machine, const struct guest_site *site,
			 struct report *report)
{
	const struct image *first = &machine->image[0];
	if (first->table.processor && !wish->kernel)
		return report_error(report, first->src->label, ORIGIN_X86_ONLY, first->table.processor);
	if (take_disks(wish, machine, report) < 0)
		return -1;
	if (machine->description) {
		take_settings(wish, machine, report);
		choose_windows_cards(wish, machine);
		take_cards(wish, &machine->origin, report);
		guest_import_drop_duplicates(wish, site, report);
	}
	ask_first_disk(wish, machine, report);
	if (guest_import_sectors(wish, machine, report) < 0)
		return -1;
	note_new_buses(wish, machine, report);
	advise(&wish->guest, machine, report);
	if (!wish->guest.memory && !machine->sealed)
		note(report, wish->guest.name,
		     "gets 2 GiB of memory, because nothing says how much it had; to choose: --memory");
	wish->guest.memory = wish->guest.memory ? wish->guest.memory : DEFAULT_MEMORY;
	if (machine->sealed && !wish->cloud && !is_chosen(wish, 0))
		note(report, wish->guest.name,
		     "a card stays unplugged unless its VLAN is known here; to choose its network: --network 1=NAME");
	const int status = machine->sealed && wish->nvram ? 0 : guest_wish_settle(wish);
	/* A cloud image is a new machine, which has been on no network. */
	for (unsigned k = 0; k < wish->guest.nics && !status && !wish->cloud && !machine->sealed; k++)
		plug(wish, &site->self.cluster, &machine->origin, k, report);
	return status;
}
