/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Looks up the profile's hosts, and finds those that are guests of this node (plan/cluster/outside.h). A name that does
 * not resolve gets its last addresses in /etc/hosts, which restic, curl, ssh, mount and chrony all read. Otherwise that
 * file has none of them, so the name servers stay in charge.
 */
#include <arpa/inet.h>
#include <netdb.h>
#include <nss.h>
#include <stdlib.h>
#include <string.h>

#include "base/read_file.h"
#include "base/text.h"
#include "monitor.h"
#include "plan/cluster/outside.h"
#include "ringctl/commands.h"
#include "sys/log/fault.h"
#include "sys/net/probe_net.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"

#define HOSTS_LOCK "/run/ringlet/hosts.lock"
#define HOSTS_LIMIT (16U << 20)
#define LOCK_SECONDS 30

/* All at once, with a short timeout, as a restore waits for this. Not in /etc/hosts, which may have a kept address. */
static void resolve(struct outside *outside)
{
	static const struct addrinfo ipv4 = {.ai_family = AF_INET, .ai_socktype = SOCK_STREAM};
	struct gaicb *request = xcalloc(outside->count + 1, sizeof *request);
	struct gaicb **list = xcalloc(outside->count + 1, sizeof(struct gaicb *));
	for (size_t i = 0; i < outside->count; i++) {
		request[i] = (struct gaicb){.ar_name = outside->host[i].name, .ar_request = &ipv4};
		list[i] = outside->host[i].name ? &request[i] : NULL;
	}
	setenv("RES_OPTIONS", "timeout:2 attempts:2", 1);
	__nss_configure_lookup("hosts", "dns");
	getaddrinfo_a(GAI_WAIT, list, (int)outside->count, NULL);
	for (size_t i = 0; i < outside->count; i++) {
		for (const struct addrinfo *a = request[i].ar_result; a; a = a->ai_next)
			outside_add_address(&outside->host[i],
					    ntohl(((struct sockaddr_in *)a->ai_addr)->sin_addr.s_addr));
		if (request[i].ar_result)
			freeaddrinfo(request[i].ar_result);
	}
	free(list);
	free(request);
}

/* Frees both texts. */
static int replace(const char *path, char *old, char *new)
{
	const bool same = strcmp(old ?: "", new) == 0;
	const int result = same ? 0 : publish_with_folders(path, new, strlen(new), 0644, &report_stderr);
	free(old);
	free(new);
	return result;
}

/* If one file cannot be written, the other still is. */
static int keep_addresses(struct outside *outside)
{
	char *stored = read_file(ADDRESSES_FILE, NULL, HOSTS_LIMIT);
	const int result = replace(ADDRESSES_FILE, stored, outside_recall(outside, stored ?: ""));
	char *hosts = read_file("/etc/hosts", NULL, HOSTS_LIMIT);
	if (!hosts)
		return report_error(&report_stderr, "/etc/hosts", "cannot be read: %m");
	return replace("/etc/hosts", hosts, outside_etc_hosts(outside, hosts)) < 0 ? -1 : result;
}

/* A time server that is really gone has a finding of its own. */
static void tell_kept(const struct outside *outside)
{
	struct text lines = TEXT_NULL;
	FOR_EACH_HOST (host, outside)
		if (host->stored && host->use != OUTSIDE_TIME)
			finding_line(&lines, CHECK_NAME_UNRESOLVED, host->name, "",
				     "%s does not resolve, so its last address %s is used; check the name servers",
				     host->name, ipv4_text(host->address[0]).s);
	fault_set("", "names", lines.s);
	text_free(&lines);
}

static int tell_needs(struct outside *outside, const struct self *self)
{
	struct neighbour *neighbour = xcalloc(outside->count + 1, sizeof *neighbour);
	for (size_t i = 0; i < outside->count; i++)
		if (ipv4_net_contains(self->profile.network, outside->host[i].address[0]))
			neighbour[i].address = outside->host[i].address[0];
	probe_arp(neighbour, outside->count, self->cluster.node[self->node - 1].address, 1000);
	for (size_t i = 0; i < outside->count; i++)
		outside->host[i].guest = neighbour[i].answer == NEIGHBOUR_GUEST;
	free(neighbour);
	return monitor_leave_number(MONITOR_NEEDS, outside_needs(outside, &self->cluster, self->node));
}

int monitor_hosts(const struct self *self, const char *root)
{
	if (*root) /* a captured tree has no network */
		return EXIT_FINE;
	const int lock = lock_take(HOSTS_LOCK, LOCK_EXCLUSIVE, LOCK_SECONDS, &report_stderr);
	if (lock < 0)
		return EXIT_TROUBLE;
	struct outside outside = outside_hosts(&self->profile);
	resolve(&outside);
	const int kept = keep_addresses(&outside);
	tell_kept(&outside);
	const int told = tell_needs(&outside, self);
	outside_free(&outside);
	lock_release(lock);
	return kept < 0 || told < 0 ? EXIT_TROUBLE : EXIT_FINE;
}
