/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "machine.h"

#include <stdlib.h>
#include <string.h>

#define refuse(machine, piece, ...) report_error((machine)->intake.report, (piece)->label, __VA_ARGS__)

void machine_free(struct machine *machine)
{
	for (unsigned k = 0; k < GUEST_DISKS_MAX; k++)
		image_free(&machine->image[k]);
	free(machine->text);
	intake_free(&machine->intake);
}

static const char *base_name(const struct piece *piece)
{
	const char *slash = strrchr(piece->name, '/');
	return slash ? slash + 1 : piece->name;
}

/* Free it. NULL: see the report. */
static char *text_of(struct machine *machine, const struct piece *piece)
{
	char *bytes = piece_bytes(&machine->intake, piece), *text = bytes ? kind_text(bytes, piece->size) : NULL;
	if (bytes && !text)
		refuse(machine, piece, "is not text");
	free(bytes);
	return text;
}

/* A data disk may never have been used. As the first disk, zeros are rather a copy that has failed. */
static struct piece *allow_blank(struct machine *machine, struct piece *piece, unsigned k)
{
	if (k && piece->kind == KIND_UNKNOWN && !piece->sealed && piece->size && piece_is_blank(piece)) {
		piece->kind = KIND_RAW, piece->flaw = NULL;
		report_warning(machine->intake.report, piece->label, "holds only zeros, so disk %u is blank", k + 1);
	}
	return piece;
}

/* ---- archives ---- */

static bool may_be_disk(const struct machine *machine, const struct piece *member)
{
	char *whole = image_descriptor_name(base_name(member));
	bool part = member->kind == KIND_VMDK_PART || (whole && piece_has_beside(&machine->intake, member, whole));
	free(whole);
	if (member->kind == KIND_UNKNOWN)
		return machine->intake.raw && member->size >= 1 << 20 && !part;
	return member->kind != KIND_FOREIGN && !part;
}

/* Its description, or else its only disk or inner archive. */
static struct piece *main_member(struct machine *machine, const struct piece *archive)
{
	struct piece *best = NULL, *rival = NULL, *largest = NULL;
	for (struct piece *p = machine->intake.pieces; p; p = p->next) {
		if (p->archive != archive)
			continue;
		largest = largest && largest->size > p->size ? largest : p;
		enum kind rank = kind_is_description(p->kind) ? p->kind : KIND_RAW;
		enum kind least = best && kind_is_description(best->kind) ? best->kind : KIND_RAW;
		if (may_be_disk(machine, p) && rank <= least)
			rival = rank == least ? best : NULL, best = p;
	}
	if (rival)
		refuse(machine, archive, "holds both %s and %s; unpack it, and name what is to be imported", best->name,
		       rival->name);
	else if (!largest)
		refuse(machine, archive, "is an empty archive");
	return rival ? NULL : best ? best : largest; /* the largest is refused for what it is */
}

/* Takes off all packings and archives. */
static struct piece *unwrap(struct machine *machine, struct piece *piece)
{
	while ((piece = piece_unpack(&machine->intake, piece)) && kind_is_archive(piece->kind)) {
		if (piece_list(&machine->intake, piece) < 0)
			return NULL;
		if (piece->sealed)
			break;
		piece = main_member(machine, piece);
	}
	return piece;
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
static int find_digest(struct machine *machine, struct image *image, const struct piece *file)
{
	const struct piece *ovf = machine->description;
	const char *base = base_name(ovf), *dot = strrchr(base, '.');
	char *name = xasprintf("%.*s.mf", (int)(dot ? (size_t)(dot - base) : strlen(base)), base);
	bool has = ovf->kind == KIND_OVF && piece_has_beside(&machine->intake, ovf, name);
	const struct piece *manifest = has ? piece_beside(&machine->intake, ovf, name) : NULL;
	char *text = manifest && manifest->size ? text_of(machine, manifest) : NULL;
	int result = has && !text && (!manifest || manifest->size) ? -1 : 0;
	if (text && machine_manifest_digest(image->digest, text, base_name(file)))
		image->summed = file;
	free(text);
	free(name);
	return result;
}

/* The copy of a volume of Proxmox VE has the ending of its new format, and `vma extract` names it by its drive. */
static struct piece *file_of(struct machine *machine, const struct origin_disk *disk)
{
	int stem = (int)strcspn(disk->file, ".");
	char *names[] = {xasprintf("%.*s.raw", stem, disk->file), xasprintf("%.*s.qcow2", stem, disk->file),
			 xasprintf("disk-drive-%s.raw", disk->key)};
	const char *name = disk->file;
	for (size_t i = 0; *disk->key && i < sizeof names / sizeof *names; i++)
		if (!piece_has_beside(&machine->intake, machine->description, name) &&
		    piece_has_beside(&machine->intake, machine->description, names[i]))
			name = names[i];
	struct piece *piece = piece_beside(&machine->intake, machine->description, name);
	if (!piece)
		report_add(machine->intake.report, SEVERITY_NOTE, NULL,
			   "to name the disks yourself: ringctl guest import NAME DISK... --definition FILE");
	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		free(names[i]);
	return piece;
}

static int take_described_disks(struct machine *machine)
{
	if (!machine->origin.disks)
		return refuse(machine, machine->description, "describes a machine without disks");
	for (unsigned k = 0; k < machine->origin.disks; k++) {
		const struct origin_disk *disk = machine->disk[machine->disks++] = &machine->origin.disk[k];
		if (!*disk->file && disk->size)
			continue;
		struct piece *file = file_of(machine, disk);
		if (!file || image_open(&machine->image[k], &machine->intake, allow_blank(machine, file, k)) < 0 ||
		    find_digest(machine, &machine->image[k], file) < 0)
			return -1;
	}
	return 0;
}

static int describe(struct machine *machine, const struct piece *piece)
{
	if (machine->description)
		return refuse(machine, piece, "describes a machine, and so does %s; name only one description",
			      machine->description->label);
	if (machine->disks)
		return refuse(machine, piece, "describes a machine, so it has to be the first file");
	machine->description = piece;
	machine->text = text_of(machine, piece);
	return machine->text
		       ? origin_read(&machine->origin, piece->kind, machine->text, piece->label, machine->intake.report)
		       : -1;
}

static int take_definition(struct machine *machine, const char *path)
{
	const struct piece *piece = piece_named(&machine->intake, path, NULL);
	if (piece && !piece->sealed && !kind_is_description(piece->kind))
		return refuse(machine, piece, "is no description of a machine (OVF, .vmx, Proxmox VE, libvirt)");
	machine->sealed = piece && piece->sealed;
	return !piece ? -1 : piece->sealed ? 0 : describe(machine, piece);
}

/* ---- what a person names ---- */

/* The disk of the definition with this file's name, or else the one in its place. */
static const struct origin_disk *described_as(const struct machine *machine, const struct piece *piece, unsigned k)
{
	const struct origin *origin = &machine->origin;
	for (unsigned i = 0; i < origin->disks; i++)
		if (strcmp(origin->disk[i].file, base_name(piece)) == 0)
			return &origin->disk[i];
	return k < origin->disks ? &origin->disk[k] : NULL;
}

static int take_word(struct machine *machine, const char *word, const char *sha256)
{
	struct piece *piece = unwrap(machine, piece_named(&machine->intake, word, sha256));
	if (!piece)
		return -1;
	if (kind_is_description(piece->kind))
		return describe(machine, piece) < 0 ? -1 : take_described_disks(machine);
	if (machine->disks == GUEST_DISKS_MAX)
		return refuse(machine, piece, "would be one more than the %d disks that a guest can have",
			      GUEST_DISKS_MAX);
	unsigned k = machine->disks++;
	machine->sealed |= piece->sealed && k == 0 && !machine->description;
	machine->disk[k] = described_as(machine, piece, k);
	return image_open_named(&machine->image[k], &machine->intake, allow_blank(machine, piece, k));
}

static int refuse_twins(struct machine *machine)
{
	for (unsigned k = 0; k < machine->disks; k++)
		for (unsigned i = 0; i < k; i++)
			if (machine->image[k].options && machine->image[i].options &&
			    strcmp(machine->image[k].options, machine->image[i].options) == 0)
				return refuse(machine, machine->image[k].piece,
					      "would be both disk %u and disk %u; name each disk only once", i + 1,
					      k + 1);
	return 0;
}

int machine_open(struct machine *machine, const struct machine_order *order)
{
	if (order->definition && take_definition(machine, order->definition) < 0)
		return -1;
	for (unsigned i = 0; i < order->count; i++)
		if (take_word(machine, order->words[i], order->sha256[i]) < 0)
			return -1;
	if (machine->origin.disks > machine->disks)
		report_warning(machine->intake.report, machine->description->label,
			       "the machine has %u disks, but only %u %s given", machine->origin.disks, machine->disks,
			       machine->disks == 1 ? "is" : "are");
	return refuse_twins(machine);
}
