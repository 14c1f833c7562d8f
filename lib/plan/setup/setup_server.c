/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What is asked at the console of each server. No answer is stored, so no later medium erases because of one. */
#include "plan/setup/setup_parts.h"

#include <strings.h>

#include "plan/disk/disk_kin.h"

int setup_plan_erasing(struct disk_plan *plan, const struct cluster *cluster, int node, const struct disk_facts *disks,
		       size_t count, struct report *report)
{
	struct profile profile = *cluster->profile;
	struct cluster erasing = *cluster;
	profile.existing = EXISTING_ERASE;
	erasing.profile = &profile;
	return disk_plan(plan, &erasing, node, false, disks, count, report);
}

/* A label tells a person most; otherwise the last partition says more than the table. */
static void add_victim(struct text *text, const struct disk_facts *disk)
{
	const struct disk_content *known = &(struct disk_content){0};
	char size[SIZE_TEXT];
	for (size_t i = 0; i < disk->content_count && !*known->label; i++)
		known = &disk->contents[i];
	text_add(text, "  ERASES    %s, %s%s%.20s: %s%s%.20s\n", disk->name, size_format(disk->size, size),
		 *disk->serial ? ", " : "", disk->serial, known->type, *known->label ? " " : "", known->label);
}

char *setup_erasable(const struct cluster *cluster, int node, const struct disk_facts *disks, size_t count)
{
	struct disk_plan plan;
	struct report unread = REPORT_NULL;
	struct text text = TEXT_NULL;
	bool allowed = !cluster->profile->existing_line &&
		       setup_plan_erasing(&plan, cluster, node, disks, count, &unread) == 0;
	for (unsigned i = 0; allowed && i < plan.targets; i++)
		if (plan.target[i].erase) {
			allowed = disk_kinship(plan.target[i].disk, cluster, node).kin == KIN_FOREIGN;
			add_victim(&text, plan.target[i].disk);
		}
	report_free(&unread);
	if (!allowed)
		text_free(&text);
	return text.s;
}

int setup_node_installed(const struct cluster *cluster, const struct disk_facts *disks, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		const struct kinship k = disk_kinship(&disks[i], cluster, 1);
		if (disks[i].mark == MARK_SEALED && (k.kin == KIN_OWN || k.kin == KIN_SIBLING))
			return k.node;
	}
	return 0;
}

int setup_node_named(const struct cluster *cluster, const char *typed)
{
	uint64_t number;
	for (int i = 0; i < cluster->n; i++)
		if (strcasecmp(typed, cluster->node[i].name) == 0)
			return i + 1;
	return num_parse(typed, 1, (uint64_t)cluster->n, &number) ? (int)number : 0;
}
