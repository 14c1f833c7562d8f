/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_fit.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/num.h"
#include "base/read_file.h"
#include "guest_read.h"

/* The node's memory in bytes; 0: unknown. */
static uint64_t of_node(const struct guest_site *site)
{
	char *path = xasprintf("%s/proc/meminfo", site->root), *text = read_file(path, NULL, 1 << 16);
	unsigned long long kib = 0;
	if (text)
		sscanf(text, "MemTotal: %llu kB", &kib);
	free(text);
	free(path);
	return (uint64_t)kib << 10;
}

static uint64_t of_guest(const struct guest_site *site, int volume, const char *name)
{
	struct guest_facts facts;
	uint64_t memory = guest_site_facts(&facts, site, volume, name) == 0 ? facts.memory : 0;
	guest_facts_free(&facts);
	return memory;
}

void guest_fit_warn(const struct guest_site *site, int volume, const char *name, struct report *report)
{
	(void)volume, (void)name;
	char wanted[SIZE_TEXT], has[SIZE_TEXT], **names;
	uint64_t memory = of_node(site), sum = 0, room = 0;
	for (int v = 1; v <= site->self.cluster.n; v++) {
		int count = site->here[v] ? guest_site_names(site, v, &names, report) : -1;
		for (int i = 0; i < count; i++)
			sum += of_guest(site, v, names[i]);
		if (count >= 0)
			guest_names_free(names, count);
		room += count >= 0 ? memory / 2 : 0;
	}
	if (memory && sum > room)
		report_warning(report, guest_site_node(site),
			       "too little memory if a neighbour fails: the guests here have %s, and the node's %s "
			       "must then hold the neighbour's guests too; some may be killed",
			       size_format(sum, wanted), size_format(memory, has));
}

int guest_fit_size(const struct guest_site *site, uint64_t memory, struct report *report)
{
	char wanted[SIZE_TEXT], has[SIZE_TEXT];
	uint64_t total = of_node(site);
	if (total && memory > total)
		return report_error(report, "--memory", "%s is more than the %s that %s has",
				    size_format(memory, wanted), size_format(total, has), guest_site_node(site));
	return 0;
}
