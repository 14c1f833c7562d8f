/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan_facts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/decode.h"
#include "plan/machine/match.h"
#include "plan/node/medium_areas.h"
#include "ringlet/load.h"

#define LIMIT (64U << 20) /* enough for what a serial line has logged in years */

/* ---- where they are ---- */

/* node NULL: the facts will tell which node it is. */
static char *in_folder(const char *folder, const char *node)
{
	char *candidates[] = {xasprintf("%s/%s.facts", folder, node ? node : ""), xasprintf("%s/facts.txt", folder),
			      xasprintf("%s/" FACTS_AREA, folder)};
	char *found = NULL;
	for (size_t i = 0; i < sizeof candidates / sizeof *candidates; i++)
		if (!found && (i || node) && access(candidates[i], F_OK) == 0)
			found = candidates[i];
		else
			free(candidates[i]);
	return found;
}

/* The path of the facts, to be freed by the caller; NULL with a report: the folder has none. */
static char *file_of(const char *given, const char *node, struct report *report)
{
	struct stat st;
	if (stat(given, &st) < 0 || !S_ISDIR(st.st_mode))
		return xstrdup(given);
	char *path = in_folder(given, node);
	if (!path && node)
		report_error(report, given, "contains neither %s.facts nor facts.txt nor " FACTS_AREA, node);
	else if (!path)
		report_error(report, given, "contains neither facts.txt nor " FACTS_AREA);
	return path;
}

/* ---- whose they are ---- */

static void check_origin(const struct facts *facts, const char *path, const struct cluster *cluster,
			 const struct cluster_node *node, struct report *report)
{
	if (node && *facts->node && strcmp(facts->node, node->name) != 0)
		report_warning(report, path, "was recorded for %s, not for %s: is it the right machine?", facts->node,
			       node->name);
	if (*facts->cluster && strcmp(facts->cluster, cluster->profile->name) != 0)
		report_warning(report, path, "was recorded for cluster %s, not for %s", facts->cluster,
			       cluster->profile->name);
}

/* Facts without serial number, UUID and ports fit any node that a person names. */
static int check_match(const struct facts *facts, const struct cluster *cluster, const struct cluster_node **node,
		       struct report *report)
{
	const struct machine_facts *machine = &facts->machine;
	if (*node && !*machine->serial && !*machine->uuid && !machine->ports)
		return 0;
	int number = match_decide(cluster, *node ? (*node)->number : 0, machine, report);
	*node = number ? &cluster->node[number - 1] : NULL;
	return number ? 0 : 1;
}

/* False: no server was recorded as this node, or fits its match. */
static bool put_first(struct servers *servers, const struct cluster *cluster, const struct cluster_node *node)
{
	for (struct facts *one = servers->all; one < servers->all + servers->count; one++)
		if (strcmp(one->node, node->name) == 0 ||
		    match_decide(cluster, 0, &one->machine, NULL) == node->number) {
			const struct facts first = *one;
			*one = servers->all[0];
			servers->all[0] = first;
			return true;
		}
	return false;
}

/* A serial line gives null bytes when it gets its power, or while its speed is wrong. Returns the new length. */
static size_t drop_nulls(char *text, size_t length)
{
	char *to = text;
	for (size_t i = 0; i < length; i++)
		if (text[i])
			*to++ = text[i];
	return (size_t)(to - text);
}

/* The log of a serial line has no encoding, so only a file with a byte order mark is decoded. NULL with a report. */
static char *text_of(char *bytes, size_t length, const char *path, struct report *report)
{
	struct text_error wrong;
	if (!text_marked_encoding(bytes, length))
		length = drop_nulls(bytes, length);
	char *text = text_decode(bytes, length, AS_STORED, &wrong);
	if (!text)
		text_error_report(&wrong, path, report);
	return text;
}

static int read_facts(struct servers *servers, const char *path, struct report *report)
{
	size_t length;
	int result;
	char *bytes = load_file(path, &length, LIMIT, &result, report);
	if (!bytes)
		return result;
	char *text = text_of(bytes, length, path, report);
	result = text && servers_parse(servers, path, text, report) >= 0 ? 0 : 1;
	free(text);
	free(bytes);
	return result;
}

int plan_facts_read(struct servers *servers, const char *given, struct report *report)
{
	*servers = (struct servers){0};
	char *path = file_of(given, NULL, report);
	int result = path ? read_facts(servers, path, report) : 1;
	free(path);
	return result;
}

int plan_facts_get(struct servers *servers, const char *given, const struct cluster *cluster,
		   const struct cluster_node **node, struct report *report)
{
	struct facts *facts = servers->all;
	*servers = (struct servers){0};
	if (!given) {
		servers->count = 1;
		facts->disks = xcalloc(DISKS_MAX, sizeof *facts->disks);
		facts->disk_count = disk_facts_wished(facts->disks, cluster);
		return 0;
	}
	char *path = file_of(given, *node ? (*node)->name : NULL, report);
	if (!path)
		return 1;
	int result = read_facts(servers, path, report);
	if (result == 0) {
		if (servers->count > 1 && !(*node && put_first(servers, cluster, *node)))
			report_add(report, SEVERITY_NOTE, path,
				   "has the facts of %zu servers; this is about the newest, %s", servers->count,
				   server_name(facts));
		check_origin(facts, path, cluster, *node, report);
		result = check_match(facts, cluster, node, report);
	}
	free(path);
	return result;
}

/* ---- ports ---- */

/* Plans a port for each role, in the order of the roles. */
static void wish(struct cabling *cabling, const struct cluster *cluster, int node)
{
	struct port_facts *ports = xcalloc(NODES_MAX + 1, sizeof *ports);
	size_t count = nic_ports_needed(cluster, node);
	for (size_t i = 0; i < count; i++)
		snprintf(ports[i].nic.path, sizeof ports[i].nic.path, "/devices/port%zu", i + 1);
	cabling_decide(cabling, cluster, node, ports, count, NULL, 0, true);
	free(ports);
}

static void fill_port(struct port_plan *port, const struct cabling_role *role, const struct cluster *cluster, int node)
{
	memcpy(port->ifname, role->ifname, sizeof port->ifname);
	port->cable = role->cable;
	if (role->cable)
		port->end = cable_end(&cluster->cable[role->cable - 1], node);
}

static void find_port(struct port_plan *port, const struct node_view *view)
{
	for (size_t i = 0; i < view->cabling.role_count; i++) {
		const struct cabling_role *role = &view->cabling.role[i];
		if (role->cable == port->cable) {
			port->seen = &view->recorded[role->port].nic;
			port->role = role;
		}
	}
}

int plan_ports(struct node_view *view, const struct facts *facts, struct report *report)
{
	const struct cluster *cluster = view->cluster;
	int node = view->node->number;
	struct cabling wished;
	wish(&wished, cluster, node);
	view->ports = (int)wished.role_count;
	for (int i = 0; i < view->ports; i++)
		fill_port(&view->port[i], &wished.role[i], cluster, node);
	cabling_free(&wished);
	if (!facts->port_count)
		return 0;
	view->recorded = facts->ports;
	view->recorded_count = facts->port_count;
	cabling_decide(&view->cabling, cluster, node, facts->ports, facts->port_count, NULL, 0, true);
	for (int i = 0; i < view->ports; i++)
		find_port(&view->port[i], view);
	return cabling_report(&view->cabling, cluster->profile, report);
}
