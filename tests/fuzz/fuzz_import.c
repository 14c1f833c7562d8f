/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * libFuzzer: a stranger's file is recognised, and read as a description, a VMDK descriptor, a manifest and
 * a partition table. What comes out can go into a definition. Run by tests/fuzz/run.sh.
 */
#include "fuzz.h"
#include "ringctl/import/machine.h"
#include "sys/os/progress.h"

static void describe(enum kind kind, const char *text)
{
	struct origin origin;
	struct report report = REPORT_NULL;
	must((origin_read(&origin, kind, text, "fuzz", &report) < 0) == (report.errors > 0));
	must(origin.disks <= GUEST_DISKS_MAX && origin.cards <= GUEST_NICS_MAX);
	must(!*origin.uuid || id_valid(origin.uuid));
	for (unsigned k = 0; k < origin.cards; k++)
		must(origin.card[k].model < GUEST_MODELS && (!*origin.card[k].mac || mac_valid(origin.card[k].mac)));
	report_free(&report);
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t length)
{
	struct file_sample *sample = xcalloc(1, sizeof *sample);
	const char *problem;
	sample->size = length;
	memcpy(sample->head, bytes, length < KIND_HEAD ? length : KIND_HEAD);
	if (length >= SECTOR)
		memcpy(sample->tail, bytes + length - SECTOR, SECTOR);
	enum kind kind = kind_of(sample, &problem);
	must(problem || kind > KIND_FOREIGN);
	kind_partitions(sample->head);
	progress_parse((const char *)bytes, length);
	char *text = kind_text(bytes, length, "fuzz", NULL), digest[129];
	if (text) {
		struct vmdk_extent extent;
		if (kind_is_description(kind))
			describe(kind, text);
		for (const char *rest = text; kind_extent(&extent, &rest) > 0;)
			free(image_descriptor_name(extent.file));
		machine_manifest_digest(digest, text, "erp.vmdk");
	}
	free(text);
	free(sample);
	return 0;
}
