/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "machine.h"

#include <stdlib.h>
#include <string.h>

#define refuse(machine, src, ...) report_error((machine)->import.report, (src)->label, __VA_ARGS__)

void machine_free(struct machine *machine)
{
	for (unsigned k = 0; k < MACHINE_CD + ORIGIN_CDS; k++)
		image_free(&machine->image[k]);
	free(machine->text);
	import_free(&machine->import);
}

/* Free it. NULL: see the report. */
static char *text_of(struct machine *machine, const struct source_file *src)
{
	char *bytes = source_file_bytes(&machine->import, src);
	char *text = bytes ? kind_text(bytes, src->size, src->label, machine->import.report) : NULL;
	free(bytes);
	return text;
}

/* A data disk of any name may never have been used. As the first disk, zeros are rather a copy that has failed. */
static struct source_file *allow_blank(struct machine *machine, struct source_file *src, unsigned k)
{
	if (k && src->kind == KIND_UNKNOWN && !src->sealed && src->size && !source_file_seems_raw(src) &&
	    source_file_is_blank(src)) {
		src->kind = KIND_RAW, src->problem = NULL;
		report_warning(machine->import.report, src->label, "holds only zeros, so disk %u is blank", k + 1);
	}
	return src;
}

/* ---- archives ---- */

static bool may_be_disk(const struct machine *machine, const struct source_file *member)
{
	char *whole = image_descriptor_name(basename(member->name));
	bool part =
		member->kind == KIND_VMDK_PART || (whole && source_file_has_beside(&machine->import, member, whole));
	free(whole);
	if (member->kind == KIND_UNKNOWN)
		return machine->import.raw && member->size >= 1 << 20 && !part;
	return member->kind > KIND_FOREIGN && !part;
}

/* "disk.001" and "disk.002", or "xaa" and "xab". */
static bool is_next_part(const struct source_file *first, const struct source_file *other)
{
	const size_t last = strlen(first->name) - 1;
	return *first->name && strlen(other->name) == last + 1 && strncmp(first->name, other->name, last) == 0 &&
	       other->name[last] == first->name[last] + 1;
}

/* Only the first part of a split disk shows what it is, and a blank second disk shows nothing. */
static int check_rest(struct machine *machine, const struct source_file *disk)
{
	for (const struct source_file *p = machine->import.files; p; p = p->next)
		if (p->archive == disk->archive && is_next_part(disk, p))
			return refuse(
				machine, disk->archive,
				"holds %s and %s, which may be parts of one disk; unpack it, and join or name them",
				disk->name, p->name);
	for (const struct source_file *p = machine->import.files; p; p = p->next)
		if (p->archive == disk->archive && p != disk && source_file_seems_raw(p) &&
		    disk->kind != KIND_VMDK_TEXT)
			report_warning(machine->import.report, p->label,
				       "stays behind; if it is a disk, unpack the archive and name both");
	return 0;
}

/* Its description, or else its only disk or inner archive. */
static struct source_file *main_member(struct machine *machine, const struct source_file *archive)
{
	struct source_file *best = NULL, *rival = NULL, *largest = NULL;
	for (struct source_file *p = machine->import.files; p; p = p->next) {
		if (p->archive != archive)
			continue;
		largest = largest && largest->size > p->size ? largest : p;
		enum kind rank = kind_is_description(p->kind) ? p->kind : KIND_RAW;
		enum kind least = best && kind_is_description(best->kind) ? best->kind : KIND_RAW;
		if (may_be_disk(machine, p) && rank <= least)
			rival = rank == least ? best : NULL, best = p;
	}
	if (best && !rival && best->kind >= KIND_RAW && check_rest(machine, best) < 0)
		return NULL;
	if (rival)
		refuse(machine, archive, "holds both %s and %s; unpack it, and name what is to be imported", best->name,
		       rival->name);
	else if (!largest)
		refuse(machine, archive, "is an empty archive");
	return rival ? NULL : best ? best : largest; /* the largest is refused for what it is */
}

/* Takes off all packings and archives. */
static struct source_file *unwrap(struct machine *machine, struct source_file *src)
{
	while ((src = source_file_unpack(&machine->import, src)) && kind_is_archive(src->kind)) {
		if (source_file_list(&machine->import, src) < 0)
			return NULL;
		if (src->sealed)
			break;
		src = main_member(machine, src);
	}
	return src;
}

/* ---- descriptions ---- */

bool machine_manifest_digest(char digest[129], const char *manifest, const char *file)
{
	char *key = xasprintf("(%s)", file);
	const char *at = strstr(manifest, key);
	bool found = at && sscanf(at + strlen(key), " = %128[0-9a-fA-F]", digest) == 1;
	free(key);
	return found;
}

/* An OVF may have a manifest beside it. Only disks are compared with it, because people edit the description. */
static int find_digest(struct machine *machine, struct image *image, const struct source_file *file)
{
	const struct source_file *ovf = machine->description;
	const char *base = basename(ovf->name), *dot = strrchr(base, '.');
	char *name = xasprintf("%.*s.mf", (int)(dot ? (size_t)(dot - base) : strlen(base)), base);
	bool has = ovf->kind == KIND_OVF && source_file_has_beside(&machine->import, ovf, name);
	const struct source_file *manifest = has ? source_file_beside(&machine->import, ovf, name) : NULL;
	char *text = manifest && manifest->size ? text_of(machine, manifest) : NULL;
	int result = has && !text && (!manifest || manifest->size) ? -1 : 0;
	if (text && machine_manifest_digest(image->digest, text, basename(file->name)))
		image->summed = file;
	free(text);
	free(name);
	return result;
}

/* The copy of a volume of Proxmox VE has the ending of its new format, and `vma extract` names it by its drive. */
static char *file_of(const struct machine *machine, const struct origin_disk *disk)
{
	int stem = (int)strcspn(disk->file, ".");
	char *names[] = {xasprintf("%.*s.raw", stem, disk->file), xasprintf("%.*s.qcow2", stem, disk->file),
			 xasprintf("disk-drive-%s.raw", disk->key)};
	const char *name = disk->file;
	for (size_t i = 0; *disk->key && i < sizeof names / sizeof *names; i++)
		if (!source_file_has_beside(&machine->import, machine->description, name) &&
		    source_file_has_beside(&machine->import, machine->description, names[i]))
			name = names[i];
	char *found = xstrdup(name);
	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		free(names[i]);
	return found;
}

/* Beside a plain copy of the settings, a missing disk has rather been forgotten. */
static void drop_disks_without_backup(struct machine *machine)
{
	struct origin *origin = &machine->origin;
	bool backup = strcmp(basename(machine->description->name), "qemu-server.conf") == 0 ||
		      strstr(machine->text, "#qmdump#");
	unsigned kept = 0;
	for (const struct origin_disk *disk = origin->disk; disk < origin->disk + origin->disks; disk++) {
		char *name = file_of(machine, disk);
		if (backup && disk->no_backup && !source_file_has_beside(&machine->import, machine->description, name))
			report_warning(origin->report, origin->where,
				       "%s (%s) has backup=0 and is not in the backup, so the guest lacks this disk",
				       disk->key, disk->source);
		else
			origin->disk[kept++] = *disk;
		free(name);
	}
	origin->disks = kept;
}

/* Disks in two storages or folders can have the same name, and then one copy has replaced the other. */
static int refuse_namesake(struct machine *machine, const struct origin_disk *disk, const char *name)
{
	int result = 0;
	for (const struct origin_disk *other = machine->origin.disk; other < disk && result == 0; other++) {
		char *its = file_of(machine, other);
		if (strcmp(its, name) == 0 && strcmp(other->source, disk->source) != 0)
			result = refuse(machine, machine->description,
					"%s and %s are two disks, but both would be read from %s; copy them to two "
					"files, and name these in this order",
					other->source, disk->source, name);
		free(its);
	}
	return result;
}

static int take_described_disks(struct machine *machine)
{
	drop_disks_without_backup(machine);
	if (!machine->origin.disks)
		return refuse(machine, machine->description, "describes a machine without disks");
	for (unsigned k = 0; k < machine->origin.disks; k++) {
		const struct origin_disk *disk = machine->disk[machine->disks++] = &machine->origin.disk[k];
		if (!*disk->file && disk->size)
			continue;
		char *name = file_of(machine, disk);
		struct source_file *file = refuse_namesake(machine, disk, name) < 0
						   ? NULL
						   : source_file_beside(&machine->import, machine->description, name);
		free(name);
		if (!file)
			report_add(machine->import.report, SEVERITY_NOTE, NULL,
				   "to name the disks yourself: ringctl guest import NAME DISK... --definition FILE");
		if (!file || image_open(&machine->image[k], &machine->import, allow_blank(machine, file, k)) < 0 ||
		    find_digest(machine, &machine->image[k], file) < 0)
			return -1;
	}
	return 0;
}

/* An appliance may install itself from its CD. Many exports only name one that was left in the drive. */
static int take_cd(struct machine *machine, unsigned k, bool drive_taken)
{
	struct import *import = &machine->import;
	struct image *image = &machine->image[MACHINE_CD + k];
	const char *name = machine->origin.cd[k] + (starts_with(machine->origin.cd[k], "./") ? 2 : 0);
	if (drive_taken) {
		origin_drop(&machine->origin, "its own CD", name);
		return 0;
	}
	bool there = source_file_has_beside(import, machine->description, name);
	struct source_file *file = there ? source_file_beside(import, machine->description, name) : NULL;
	int result = there ? image_open_cd(image, import, file) : 1;
	if (result > 0)
		report_warning(import->report, machine->origin.where,
			       "its CD %s %s; if the guest needs it, add %s FILE", name,
			       there ? "is no CD image" : "did not come with it", k ? "--drivers" : "--iso");
	else if (result == 0)
		report_add(import->report, SEVERITY_NOTE, machine->origin.where, "%s is put into a CD drive", name);
	return result < 0 ? -1 : result == 0 ? find_digest(machine, image, file) : 0;
}

static int describe(struct machine *machine, const struct source_file *src)
{
	if (machine->description)
		return refuse(machine, src, "describes a machine, and so does %s; name only one description",
			      machine->description->label);
	if (machine->disks)
		return refuse(machine, src, "describes a machine, so it has to be the first file");
	machine->description = src;
	machine->text = text_of(machine, src);
	return machine->text
		       ? origin_read(&machine->origin, src->kind, machine->text, src->label, machine->import.report)
		       : -1;
}

static int take_definition(struct machine *machine, const char *path)
{
	const struct source_file *src = source_file_open(&machine->import, path, NULL);
	if (src && !src->sealed && !kind_is_description(src->kind))
		return refuse(machine, src, "is no description of a machine (OVF, .vmx, Proxmox VE, libvirt)");
	machine->sealed = src && src->sealed;
	return !src ? -1 : src->sealed ? 0 : describe(machine, src);
}

/* ---- what a person names ---- */

/* The definition's only disk with this file's name, or else the one in its place. */
static const struct origin_disk *described_as(const struct machine *machine, const struct source_file *src, unsigned k)
{
	const struct origin *origin = &machine->origin;
	unsigned found = 0, last = 0;
	for (unsigned i = 0; i < origin->disks; i++)
		if (strcmp(origin->disk[i].file, basename(src->name)) == 0)
			found++, last = i;
	k = found == 1 ? last : k;
	return k < origin->disks ? &origin->disk[k] : NULL;
}

static int take_word(struct machine *machine, const char *word, const char *sha256)
{
	struct source_file *src = unwrap(machine, source_file_open(&machine->import, word, sha256));
	if (!src)
		return -1;
	if (kind_is_description(src->kind))
		return describe(machine, src) < 0 ? -1 : take_described_disks(machine);
	if (machine->disks == GUEST_DISKS_MAX)
		return refuse(machine, src, "would be one more than the %d disks that a guest can have",
			      GUEST_DISKS_MAX);
	unsigned k = machine->disks++;
	machine->sealed |= src->sealed && k == 0 && !machine->description;
	machine->disk[k] = described_as(machine, src, k);
	return image_open_named(&machine->image[k], &machine->import, allow_blank(machine, src, k));
}

static int refuse_twins(struct machine *machine)
{
	for (unsigned k = 0; k < machine->disks; k++)
		for (unsigned i = 0; i < k; i++)
			if (machine->image[k].options && machine->image[i].options &&
			    strcmp(machine->image[k].options, machine->image[i].options) == 0)
				return refuse(machine, machine->image[k].src,
					      "would be both disk %u and disk %u; name each disk only once", i + 1,
					      k + 1);
	return 0;
}

int machine_open(struct machine *machine, const struct machine_request *order)
{
	if (order->definition && take_definition(machine, order->definition) < 0)
		return -1;
	for (unsigned i = 0; i < order->count; i++)
		if (take_word(machine, order->words[i], order->sha256[i]) < 0)
			return -1;
	for (unsigned k = 0; k < machine->origin.cds; k++)
		if (take_cd(machine, k, order->drive_taken[k]) < 0)
			return -1;
	if (machine->origin.disks > machine->disks)
		report_warning(machine->import.report, machine->description->label,
			       "the machine has %u disks, but only %u %s given", machine->origin.disks, machine->disks,
			       machine->disks == 1 ? "is" : "are");
	return refuse_twins(machine);
}
