/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/setup/fitness.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "plan/guest/guest_host.h"
#include "plan/setup/fitness_parts.h"
#include "plan/setup/setup_parts.h"

#define GUESTS_LEAST (UINT64_C(2) << 30) /* bytes of memory, for one small guest of today */
#define GIGABIT 1000			 /* Mbit/s */
#define HEADING_ROOM 58			 /* columns for a server's name and product */

/* Without any choice, it refuses all servers. */
static struct disk_choice choose(const struct facts *all, size_t count, const struct cluster *cluster)
{
	struct disk_choice choice[CHOICES_MAX] = {{.refused = (unsigned)count}};
	if (cluster)
		return disk_choice_of(cluster, all, count);
	disk_choices(choice, all, count);
	return choice[0];
}

static uint64_t memory_for_guests(const struct facts *facts, uint64_t volume)
{
	return guest_host_capacity(&(struct guest_host){.memory = facts->machine.memory, .volumes = 2 * volume});
}

/* --- one server --------------------------------------------------------------------------- */

static void check_board(struct report *lines, const struct facts *facts, uint64_t volume)
{
	const struct machine_facts *machine = &facts->machine;
	const char *feature = strcmp(machine->processor, "GenuineIntel") == 0 ? "VT-x" : "AMD-V (SVM)";
	const uint64_t guests = memory_for_guests(facts, volume);
	char all[SIZE_TEXT], alone[SIZE_TEXT], ring[SIZE_TEXT];
	if (!machine->memory) {
		report_add(lines, NOTE, "board", "an older release did not record it: look again");
		return;
	}
	if (machine->virtualization == VIRTUALIZATION_ON)
		report_add(lines, GOOD, "virtualization", "%s is on", feature);
	else
		report_add(lines, CHANGE, "virtualization", "off or absent: switch on %s in the firmware", feature);
	report_add(lines, guests / 2 < GUESTS_LEAST ? NOTE : GOOD, "memory", "%s; for guests %s alone, %s in a ring%s",
		   size_format(machine->memory, all), size_format(guests, alone), size_format(guests / 2, ring),
		   guests / 2 < GUESTS_LEAST ? ", which is enough only for a trial: add memory" : "");
	if (*machine->watchdog || machine->ipmi)
		report_add(lines, GOOD, "watchdog", "%s, but only a crash proves it",
			   *machine->watchdog ? machine->watchdog : "ipmi_watchdog");
	else
		report_add(lines, CHANGE, "watchdog",
			   "only softdog, which cannot reset a kernel that hangs: enable a watchdog in the firmware");
	report_add(lines, machine->ipmi ? GOOD : NOTE, "IPMI", "%s",
		   machine->ipmi ? "the firmware names a management controller"
				 : "none: a ring of two needs a quorum device to fail over");
}

static void check_tpm(struct report *lines, const struct facts *facts, const struct cluster *cluster)
{
	if (cluster && cluster->profile->encrypt && facts->machine.memory && !facts->machine.tpm)
		report_add(lines, CHANGE, "TPM", "none, but the profile encrypts: switch on a TPM 2.0 in the firmware");
}

/* Without a profile, the servers that have been seen are taken for the ring. */
static void check_ports(struct report *lines, const struct facts *facts, const struct cluster *cluster, size_t servers)
{
	const size_t ports = ports_counted(facts->ports, facts->port_count);
	const size_t wanted = cluster ? nic_ports_needed(cluster, 1) : 3, least = cluster || servers > 2 ? wanted : 2;
	unsigned linked = 0;
	for (size_t i = 0; i < facts->port_count; i++)
		linked += port_counts(&facts->ports[i]) && facts->ports[i].nic.carrier == 1;
	if (ports >= wanted)
		report_add(lines, GOOD, "ports", "%zu, and %u with a link; a node needs %zu", ports, linked, wanted);
	else
		report_add(lines, ports < least ? CHANGE : NOTE, "ports", "%zu, but a node needs %zu%s: add a card",
			   ports, wanted, cluster ? "" : " (2 in a ring of two)");
}

/* Mbit/s; 0: it has no link, or does not tell. */
static int speed_of(const struct port_facts *port)
{
	return port_counts(port) && port->nic.carrier == 1 ? MAX(port->nic.speed, 0) : 0;
}

/* The ports of one speed are named together, in the place of the first. */
static void check_links(struct report *lines, const struct facts *facts)
{
	const struct port_facts *end = facts->ports + facts->port_count;
	struct text text = TEXT_NULL;
	bool slow = false;
	for (const struct port_facts *port = facts->ports; port < end; port++) {
		const int speed = speed_of(port);
		const struct port_facts *first = facts->ports;
		while (speed_of(first) != speed)
			first++;
		if (!speed || first != port)
			continue;
		text_add(&text, "%s%g %cbit/s on", text.s ? "; " : "",
			 speed < GIGABIT ? speed : speed / (double)GIGABIT, speed < GIGABIT ? 'M' : 'G');
		for (const struct port_facts *same = port; same < end; same++)
			if (speed_of(same) == speed)
				text_add(&text, "%s %s", same > port ? "," : "", same->nic.ifname);
		slow |= speed < GIGABIT;
	}
	if (text.s)
		report_add(lines, slow ? NOTE : GOOD, "links", "%s%s", text.s,
			   slow ? ". Each write crosses a ring cable, so it needs 1 Gbit/s or more: check the cable, "
				  "and that its other end is on"
				: "");
	text_free(&text);
}

/* Its disks are those that the setup would propose for all servers, unless that choice refuses this one. */
static void try_disks(struct disk_trial *trial, const struct facts *facts, const struct cluster *cluster,
		      const struct disk_choice *suited)
{
	const struct disk_choice choice = suited ? *suited : choose(facts, 1, cluster);
	if (cluster)
		disk_trial_run(trial, cluster, facts);
	else
		disk_trial_choose(trial, &choice, facts);
}

/* Returns whether the pool would have hard disks. */
static bool check_server(struct report *lines, const struct servers *servers, size_t i, const struct cluster *cluster,
			 const struct disk_choice *choice)
{
	const struct facts *facts = &servers->all[i];
	struct disk_trial trial;
	try_disks(&trial, facts, cluster, choice->volume[i] ? choice : NULL);
	check_board(lines, facts, trial.volume);
	check_tpm(lines, facts, cluster);
	check_ports(lines, facts, cluster, servers->count);
	check_links(lines, facts);
	fitness_disks(lines, facts, &trial);
	const bool hard = trial.volume && disk_kind_of_all(&trial.disks).member[0]->disk->rotational;
	disk_trial_free(&trial);
	return hard;
}

/* --- all of them -------------------------------------------------------------------------- */

static void compare_boards(struct report *lines, const struct servers *servers, const struct disk_choice *choice)
{
	const struct facts *all = servers->all;
	size_t small = 0;
	uint64_t most = 0;
	bool mixed = false;
	char has[SIZE_TEXT], guests[SIZE_TEXT];
	for (size_t i = 0; i < servers->count; i++) {
		if (!all[i].machine.memory)
			return;
		small = all[i].machine.memory < all[small].machine.memory ? i : small;
		most = MAX(most, all[i].machine.memory);
		mixed |= strcmp(all[i].machine.processor, all->machine.processor) != 0;
	}
	size_format(memory_for_guests(&all[small], choice->volume[small]) / 2, guests);
	if (all[small].machine.memory >= most - most / 8)
		report_add(lines, GOOD, "memory", "%s for the guests of each", guests);
	else
		report_add(lines, NOTE, "memory", "%s has only %s: add memory, or plan %s for the guests of each",
			   server_name(&all[small]), size_format(all[small].machine.memory, has), guests);
	if (mixed)
		report_add(lines, NOTE, "processors", "Intel beside AMD: guests fail over, but not live");
}

/* Each server is named with its topics of the worst grade that any server has. */
static void name_servers(struct report *together, const struct report *each, const struct servers *servers)
{
	struct text names = TEXT_NULL;
	enum severity worst = GOOD;
	for (size_t i = 0; i < servers->count; i++)
		worst = MAX(worst, each[i].errors ? CHANGE : each[i].warnings ? NOTE : GOOD);
	for (size_t i = 0; i < servers->count; i++) {
		const char *topic = NULL;
		text_add(&names, "%s%s", i ? ", " : "", server_name(&servers->all[i]));
		for (size_t k = 0; worst != GOOD && k < each[i].count; k++) {
			const struct message *line = &each[i].messages[k];
			if (line->severity != worst || (topic && strcmp(topic, line->where) == 0))
				continue;
			text_add(&names, "%s%s", topic ? ", " : " (", line->where);
			topic = line->where;
		}
		text_add(&names, "%s", topic ? ")" : "");
	}
	report_add(together, worst, "servers", "%s", names.s);
	text_free(&names);
}

static void compare_room(struct report *together, const struct servers *servers, const struct disk_choice *choice,
			 const struct cluster *cluster)
{
	const char *raid = choice->most > 1 ? "" : ", without RAID";
	char *fit = disk_choice_fit(choice, servers->all, servers->count);
	size_t small = 0, large = 0;
	for (size_t i = 0; i < servers->count; i++) {
		small = choice->volume[i] < choice->volume[small] ? i : small;
		large = choice->volume[i] > choice->volume[large] ? i : large;
	}
	if (choice->refused && choice->most)
		report_add(together, CHANGE, "room", "the %s %s", cluster ? "profile" : "best choice", fit);
	else if (choice->smallest < choice->volume[large] - choice->volume[large] / 8 && !choice->refused)
		report_add(together, NOTE, "room", "%s has only %s, which also limits a neighbour; %s in all%s",
			   server_name(&servers->all[small]), size_text(choice->smallest).s,
			   size_text(disk_choice_total(choice, servers->count, (unsigned)servers->count)).s, raid);
	else if (!choice->refused)
		report_add(together, *raid ? NOTE : GOOD, "room", "%s for the guests of each%s; this %s",
			   size_text(choice->smallest).s, raid, fit);
	free(fit);
}

/* Also frees them. */
static void add_lines(struct text *text, struct report *lines)
{
	static const char *const grades[] = {[GOOD] = "good", [NOTE] = "note", [CHANGE] = "CHANGE"};
	for (size_t i = 0; text && i < lines->count; i++) {
		char *label = xasprintf("%-6s %-14s", grades[lines->messages[i].severity], lines->messages[i].where);
		setup_add_labelled(text, label, lines->messages[i].text);
		free(label);
	}
	report_free(lines);
}

bool fitness_evaluate(struct text *text, const struct servers *servers, size_t shown, const struct cluster *cluster)
{
	struct report each[NODES_MAX] = {0}, together = REPORT_NULL;
	const struct disk_choice choice = choose(servers->all, servers->count, cluster);
	const char *pool[2] = {NULL}; /* a server with SSDs, and one with hard disks */
	for (size_t i = 0; i < servers->count; i++) {
		const bool hard = check_server(&each[i], servers, i, cluster, &choice);
		if (choice.volume[i])
			pool[hard] = server_name(&servers->all[i]);
	}
	if (servers->count > 1 || each->errors) /* the first lines may have left the screen */
		name_servers(&together, each, servers);
	if (servers->count > 1) {
		compare_room(&together, servers, &choice, cluster);
		if (pool[0] && pool[1])
			report_add(&together, NOTE, "disks", "%s has SSDs, but writes wait for the hard disks of %s",
				   pool[0], pool[1]);
		compare_boards(&together, servers, &choice);
	} else if (!cluster) {
		report_add(&together, NOTE, "servers",
			   "only this one: before you erase it, take the stick to the others, and choose Look");
	}
	const bool fit = !each->errors && !together.errors;
	for (size_t i = 0; i < servers->count; i++) {
		const char *name = server_name(&servers->all[i]), *product = servers->all[i].machine.product;
		const char *comma = strlen(name) + strlen(product) > HEADING_ROOM ? ",\n  " : ", ";
		if (i < shown)
			text_add(text, "Verdict on server %s%s%s:\n", name, *product ? comma : "", product);
		add_lines(i < shown ? text : NULL, &each[i]);
	}
	text_add(text, "%s", together.count ? "All servers seen so far:\n" : "");
	add_lines(text, &together);
	return fit;
}
