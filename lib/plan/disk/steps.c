/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/disk/steps.h"

#include <stdlib.h>
#include <string.h>

#include "base/text.h"

static const char *const stages[] = {
	[STEP_COUNTDOWN] = "erase",	[STEP_ASSEMBLE] = "arrays", [STEP_TPM] = "tpm",
	[STEP_ENCRYPT] = "arrays",	[STEP_RENEW] = "partition", [STEP_ADD] = "arrays",
	[STEP_PARTITION] = "partition", [STEP_ARRAY] = "arrays",    [STEP_RESTORE] = "restore",
	[STEP_GROW] = "restore",	[STEP_MKFS_BOOT] = "files", [STEP_MOUNT] = "files",
	[STEP_FILES] = "files",		[STEP_METADATA] = "files",  [STEP_BOOTLOADER] = "bootloader",
	[STEP_ESP] = "bootloader",	[STEP_VERIFY] = "verify",   [STEP_COMPLETE] = "seal",
	[STEP_SEAL] = "seal",		[STEP_ENTRIES] = "seal",    [STEP_REBOOT] = "reboot",
};

__attribute__((format(printf, 5, 6))) static void add(struct step_list *list, enum step_kind kind,
						      const struct disk_target *target, const struct array_plan *array,
						      const char *format, ...)
{
	*ARRAY_APPEND(list->steps, list->count) = (struct step){
		.kind = kind,
		.target = target,
		.array = array,
		.text = FORMATTED(format),
		.stage = stages[kind],
	};
}

/*
 * A discarded block of some SSDs reads differently from time to time, which spoils the parity that was made from it.
 * An added disk is safe, because the rebuild writes all of its blocks.
 */
static bool may_discard(const struct disk_plan *plan, const struct disk_target *target)
{
	for (unsigned a = 0; a < plan->arrays; a++)
		if (strcmp(plan->array[a].level, "5") == 0 || strcmp(plan->array[a].level, "6") == 0)
			return target->added;
	return true;
}

static void add_partition(struct step_list *list, const struct disk_plan *plan, const struct disk_target *target)
{
	struct text text = TEXT_NULL;
	text_add(&text, "disk %s: write a new partition table:", target->disk->name);
	for (int p = PART_ESP; p <= PART_COUNT; p++)
		text_add(&text, "%s %s %s", p > PART_ESP ? "," : "", partition_name((enum partition)p),
			 size_text(target->length[p]).s);
	add(list, STEP_PARTITION, target, NULL, "%s", text.s);
	text_free(&text);
	list->steps[list->count - 1].discard = may_discard(plan, target);
}

static void add_array(struct step_list *list, const struct array_plan *array)
{
	add(list, STEP_ARRAY, NULL, array, "array %s: level %s%s%s over %u disk%s, metadata %s, bitmap %s, %s; %s",
	    array->name, array->level, array->layout ? ", layout " : "", array->layout ? array->layout : "",
	    array->members, array->members == 1 ? "" : "s", array->metadata, array->bitmap,
	    array->assume_clean		     ? "no first resync"
	    : strcmp(array->level, "0") == 0 ? "no redundancy"
					     : "first resync in the background",
	    size_text(array->usable).s);
	if (*array->luks_uuid)
		add(list, STEP_ENCRYPT, NULL, array, "array %s: encrypt it with LUKS2", array->name);
}

static void add_tpm(struct step_list *list, const struct cluster *cluster)
{
	if (cluster->profile->encrypt)
		add(list, STEP_TPM, NULL, NULL, "TPM: store the disk key, and read it back");
}

static const struct array_plan *array_of(const struct disk_plan *plan, enum partition part)
{
	return &plan->array[part - PART_BOOT];
}

static void add_system(struct step_list *list, const char *node, const struct disk_plan *plan)
{
	const struct array_plan *boot = array_of(plan, PART_BOOT), *root = array_of(plan, PART_ROOT);
	add(list, STEP_RESTORE, NULL, root, "root: write the node image, check its digest, read it back");
	add(list, STEP_GROW, NULL, root, "root: grow the file system to the array's size, add a journal, set UUID %s",
	    root->fs_uuid);
	add(list, STEP_MKFS_BOOT, NULL, boot, "boot: make an ext4 file system, UUID %s", boot->fs_uuid);
	add(list, STEP_MOUNT, NULL, NULL, "mount root at /target and boot at /target/boot");
	add(list, STEP_FILES, NULL, NULL, "write the files of %s", node);
}

static void add_metadata(struct step_list *list, const struct cluster *cluster, int node,
			 const struct array_plan *array)
{
	const struct cluster_node *n = &cluster->node[node - 1];
	const struct cluster_volume *volume = &cluster->volume[(array->part == PART_OWN ? n->own : n->copy) - 1];
	add(list, STEP_METADATA, NULL, array, "%s: write new DRBD metadata for %s (%s)", array->name, volume->name,
	    array->part == PART_OWN ? "home" : "standby");
}

/* All disks are complete before the first one can boot; disk.h says why. */
static void add_seals(struct step_list *list, const struct disk_plan *plan)
{
	for (unsigned i = 0; i < plan->targets; i++) {
		const struct disk_facts *disk = plan->target[i].disk;
		if (!plan->finish || disk->mark < MARK_COMPLETE)
			add(list, STEP_COMPLETE, &plan->target[i], NULL, "disk %s: mark it as complete", disk->name);
	}
	for (unsigned i = 0; i < plan->targets; i++) {
		const struct disk_facts *disk = plan->target[i].disk;
		if (!plan->finish || disk->mark < MARK_SEALED)
			add(list, STEP_SEAL, &plan->target[i], NULL,
			    "disk %s: open its ESP, write its boot code and mark it as sealed: it can boot "
			    "from now on",
			    disk->name);
	}
	add(list, STEP_ENTRIES, NULL, NULL,
	    "if UEFI started this machine: make a boot entry for each disk, before all others");
}

static void add_end(struct step_list *list, const struct disk_plan *plan)
{
	add(list, STEP_BOOTLOADER, NULL, NULL, "boot: install extlinux; no disk can boot yet");
	add(list, STEP_ESP, NULL, NULL, "esp: put shim and GRUB on %s; no disk can boot yet",
	    plan->targets == 1 ? "the disk" : "each disk");
	add(list, STEP_VERIFY, NULL, NULL, "look at everything again and compare it with this plan");
}

/* There is a countdown only if something will be lost, not for blank disks or an interrupted installation. */
static void add_countdown(struct step_list *list, unsigned seconds, const struct disk_plan *plan)
{
	struct text names = TEXT_NULL;
	unsigned erased = 0;
	for (unsigned i = 0; i < plan->targets; i++)
		if (plan->target[i].erase)
			text_add(&names, "%s%s", erased++ ? ", " : "", plan->target[i].disk->name);
	if (erased && seconds)
		add(list, STEP_COUNTDOWN, NULL, NULL,
		    "count down %u s, in which any key stops it, before erasing %u disk%s: %s", seconds, erased,
		    erased == 1 ? "" : "s", names.s);
	text_free(&names);
}

/*
 * Otherwise the old system could start from a disk that is still intact while others are erased already. UEFI may also
 * start a complete disk whose sealing was interrupted.
 */
static void add_unseal(struct step_list *list, const struct disk_plan *plan)
{
	for (unsigned i = 0; i < plan->targets; i++) {
		const struct disk_target *target = &plan->target[i];
		if (target->disk->mark == MARK_SEALED || target->disk->mark == MARK_COMPLETE)
			add(list, STEP_RENEW, target, NULL,
			    "disk %s: make it unable to boot, before any disk is erased", target->disk->name);
	}
}

static void add_installation(struct step_list *list, const struct cluster *cluster, int node,
			     const struct disk_plan *plan)
{
	add_countdown(list, cluster->profile->erase_countdown, plan);
	add_tpm(list, cluster);
	add_unseal(list, plan);
	for (unsigned i = 0; i < plan->targets; i++)
		add_partition(list, plan, &plan->target[i]);
	for (unsigned a = 0; a < plan->arrays; a++)
		add_array(list, &plan->array[a]);
	add_system(list, cluster->node[node - 1].name, plan);
	add_metadata(list, cluster, node, array_of(plan, PART_OWN));
	add_metadata(list, cluster, node, array_of(plan, PART_COPY));
	add_end(list, plan);
}

/* --- renewal -------------------------------------------------------------------------------- */

static void add_assemble(struct step_list *list, const struct disk_plan *plan, enum partition part)
{
	const struct array_plan *array = array_of(plan, part);
	unsigned present = 0;
	for (unsigned i = 0; i < plan->targets; i++)
		present += !plan->target[i].added;
	add(list, STEP_ASSEMBLE, NULL, array,
	    "array %s: assemble it as it is from %u of its %u members and keep its data", array->name, present,
	    array->members);
}

static void add_renew(struct step_list *list, const struct disk_target *target)
{
	add(list, STEP_RENEW, target, NULL, "disk %s: mark it as being reinstalled: %s", target->disk->name,
	    target->added ? "from now on its parts of own and copy hold data"
			  : "it can no longer boot, but keeps own and copy");
}

static void add_member(struct step_list *list, const struct disk_target *target, const struct array_plan *array)
{
	add(list, STEP_ADD, target, array, "array %s: add %s, which fills up from the others in the background",
	    array->name, target->disk->name);
}

/* An added disk stays newborn until it is a member of both arrays, because until then it holds nothing of value. */
static void add_added(struct step_list *list, const struct disk_plan *plan)
{
	for (unsigned i = 0; i < plan->targets; i++) {
		const struct disk_target *target = &plan->target[i];
		if (!target->added)
			continue;
		add_partition(list, plan, target);
		add_member(list, target, array_of(plan, PART_OWN));
		add_member(list, target, array_of(plan, PART_COPY));
		add_renew(list, target);
	}
}

/*
 * The steps that can refuse come first: if an array cannot be assembled, the machine is unchanged. Until the last old
 * disk is marked, the old system is complete and starts from the others.
 */
static void add_renewal(struct step_list *list, const struct cluster *cluster, int node, const struct disk_plan *plan)
{
	add_assemble(list, plan, PART_OWN);
	add_assemble(list, plan, PART_COPY);
	add_tpm(list, cluster);
	for (unsigned i = 0; i < plan->targets; i++)
		if (!plan->target[i].added)
			add_renew(list, &plan->target[i]);
	add_added(list, plan);
	add_array(list, array_of(plan, PART_BOOT));
	add_array(list, array_of(plan, PART_ROOT));
	add_system(list, cluster->node[node - 1].name, plan);
	add_end(list, plan);
}

void install_steps(struct step_list *list, const struct cluster *cluster, int node, const struct disk_plan *plan)
{
	*list = (struct step_list){0};
	if (plan->renew)
		add_renewal(list, cluster, node, plan);
	else if (!plan->sealed && !plan->finish)
		add_installation(list, cluster, node, plan);
	if (!plan->sealed)
		add_seals(list, plan);
	add(list, STEP_REBOOT, NULL, NULL, plan->sealed ? "already installed: start from disk" : "restart from disk");
}

void step_list_free(struct step_list *list)
{
	for (size_t i = 0; i < list->count; i++)
		free(list->steps[i].text);
	free(list->steps);
	*list = (struct step_list){0};
}
