/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan_sizing.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/json.h"
#include "base/num.h"
#include "base/option.h"
#include "plan/setup/disk_choice.h"
#include "plan_facts.h"
#include "ringlet/load.h"
#include "ringlet/sizing/sheet.h"
#include "ringlet/sizing/sizing.h"
#include "rows.h"

#define GIB (UINT64_C(1) << 30)

bool plan_sizing_asked(const struct call *call)
{
	return call_option(call, "guests") || call_option(call, "memory") || call_option(call, "disk-size") ||
	       call_option(call, "thin");
}

/* Disks are sold in powers of 1000, and a disk of 4 TB is a tenth smaller than one of 4 TiB. */
static uint64_t as_labelled(const char *word, uint64_t bytes)
{
	const int power = strpbrk(word, "iI")	? 0
			  : strpbrk(word, "tT") ? 4
			  : strpbrk(word, "gG") ? 3
			  : strpbrk(word, "mM") ? 2
						: 0;
	return (uint64_t)((double)bytes * pow(1000.0 / 1024, power));
}

/* Reads one size for all nodes, or one for each. 0, also if the option is not given; else the exit status. */
static int read_sizes(uint64_t size[NODES_MAX], const struct call *call, const char *option, int n)
{
	const char *given = call_option(call, option);
	const bool disk = strcmp(option, "disk-size") == 0;
	char *copy = xstrdup(given ?: ""), *rest = copy, *word;
	int count = 0;
	bool good = true;
	while (good && (word = strsep(&rest, ","))) {
		uint64_t bytes = 0;
		good = count < n && size_parse(word + strspn(word, " "), &bytes) && bytes >= GIB && bytes <= GIB << 20;
		if (good)
			size[count++] = disk ? as_labelled(word, bytes) : bytes;
	}
	free(copy);
	for (int k = 1; count == 1 && k < n; k++)
		size[k] = size[0];
	if (given && (!good || (count != 1 && count != n)))
		return option_wrong(
			"--%s takes a size of at least 1G, such as %s, or one for each of the %d nodes with "
			"commas between them, not '%s'",
			option, disk ? "3.84T" : "128G", n, given);
	return 0;
}

/* A node that was not recorded gets the least of those that were. */
static int sizes_of_facts(struct server_size *server, const struct cluster *cluster, const char *path,
			  struct report *report)
{
	struct servers servers;
	struct server_size least = {UINT64_MAX, UINT64_MAX};
	int result = plan_facts_read(&servers, path, report);
	const struct disk_choice choice = disk_choice_of(cluster, servers.all, servers.count);
	for (size_t i = 0; i < servers.count; i++) {
		const struct facts *facts = &servers.all[i];
		const int node =
			cluster_number(cluster, facts->node) ?: match_decide(cluster, 0, &facts->machine, NULL);
		least = (struct server_size){MIN(least.memory, facts->machine.memory),
					     MIN(least.array, choice.volume[i])};
		if (node > 0)
			server[node - 1] = (struct server_size){facts->machine.memory, choice.volume[i]};
	}
	for (int k = 0; k < cluster->n && servers.count; k++)
		if (!server[k].memory && !server[k].array)
			server[k] = least;
	servers_free(&servers);
	return result;
}

/* The options go before the facts, so that one can try more memory in servers that exist. */
static int complete(struct server_size *server, uint64_t memory, uint64_t disk, const struct profile *profile,
		    const char *facts, struct report *report)
{
	struct disk_layout layout;
	uint64_t needed;
	if (memory)
		server->memory = sizing_memory(memory);
	if (!server->memory)
		return report_error(report, facts, "has not recorded the memory of each server; add --memory");
	if (!disk && facts && !server->array)
		return report_error(report, facts,
				    "has a server whose disks the profile refuses; to see why, leave out "
				    "--guests and --memory and name its node, or else add --disk-size");
	if (disk && disk_layout(&layout, profile->level, profile->disk_least, profile_sector(profile), disk,
				profile->root_size, &needed))
		return report_error(report, "--disk-size", "%s is too small; the system and the volumes need %s",
				    size_text(disk).s, size_text(needed).s);
	if (disk)
		server->array = level_usable(profile->level, profile->disk_least, layout.length[PART_OWN]);
	return 0;
}

static int read_list(struct guest_list *list, const struct call *call, const struct cluster *cluster,
		     struct report *report)
{
	const char *path = call_option(call, "guests");
	size_t length;
	int result = 0;
	char *bytes = path ? load_file(path, &length, SHEET_LIMIT, &result, report) : NULL;
	if (bytes)
		result = guest_list_read(list, bytes, length, cluster, call_option(call, "thin"), path, report) != 0;
	free(bytes);
	return result;
}

/* 0: the guests fit; 1: they do not. */
static int show(const struct cluster *cluster, const struct server_size *server, const struct guest_list *list,
		bool json)
{
	struct sizing sizing;
	sizing_make(&sizing, cluster, server, list);
	char *text = json ? json_text(sizing_json(&sizing)) : sizing_text(&sizing);
	const int result = sizing.disks_lack || sizing.memory_lack;
	fputs(text, stdout);
	free(text);
	sizing_free(&sizing);
	return result;
}

int plan_sizing(const struct call *call, const struct cluster *cluster)
{
	const char *facts = call_option(call, "facts");
	uint64_t memory[NODES_MAX] = {0}, disk[NODES_MAX] = {0};
	struct server_size server[NODES_MAX] = {0};
	struct guest_list list = {0};
	struct report report = REPORT_NULL;
	if (call->word[1] || call_option(call, "again"))
		return option_wrong("--guests, --memory and --disk-size are about the whole cluster; leave out %s",
				    call->word[1] ?: "--again");
	if (!facts && !call_option(call, "memory"))
		return option_wrong("the servers' memory is missing; add --memory 128G, or --facts PATH");
	if (call_option(call, "thin") && !call_option(call, "guests"))
		return option_wrong("--thin needs --guests");
	if (read_sizes(memory, call, "memory", cluster->n) || read_sizes(disk, call, "disk-size", cluster->n))
		return EXIT_USAGE;
	int result = facts ? sizes_of_facts(server, cluster, facts, &report) : 0;
	for (int k = 0; k < cluster->n && result == 0; k++)
		result = complete(&server[k], memory[k], disk[k], cluster->profile, facts, &report) != 0;
	result = result ?: read_list(&list, call, cluster, &report);
	report_flush(&report);
	result = result ?: show(cluster, server, &list, call_option(call, "json"));
	guest_list_free(&list);
	return say_and_end(&report, result);
}
