/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "notes.h"

#include <errno.h>
#include <fnmatch.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/klog.h>
#include <sys/utsname.h>
#include <time.h>

#include "base/read_file.h"
#include "base/text.h"
#include "installer/medium/medium.h"
#include "installer/runtime/stage.h"
#include "plan/machine/facts_text.h"
#include "plan/node/node_ini.h"
#include "ports.h"
#include "stick.h"
#include "sys/host/probe_machine.h"
#include "sys/log/support.h"

#define LOG_LIMIT (16U << 20)
#define STICK_FACTS "facts.txt"

/* The caller frees its ports. The disks are the installation's. */
static struct facts own_facts(const struct installation *it)
{
	struct facts facts = {.disks = it->facts, .disk_count = it->fact_count};
	facts.ports = xcalloc(PORTS_MAX, sizeof *facts.ports);
	facts.port_count = ports_seen(facts.ports);
	probe_machine("", &facts.machine);
	text_fit(facts.node, sizeof facts.node, "%s", it->area.node ? installation_node(it)->name : "");
	text_fit(facts.cluster, sizeof facts.cluster, "%s", it->area.sums ? it->area.profile.name : "");
	return facts;
}

char *notes_facts(const struct installation *it)
{
	struct text text = TEXT_NULL;
	struct facts facts = own_facts(it);
	facts_format(&text, &facts);
	free(facts.ports);
	return text_take(&text);
}

void notes_servers(const struct installation *it, struct servers *servers)
{
	struct report unread = REPORT_NULL; /* a new medium has no facts */
	const struct facts own = own_facts(it);
	char *text = read_file(MEDIUM_FOLDER "/" FACTS_AREA, NULL, LOG_LIMIT);
	*servers = (struct servers){0};
	servers_parse(servers, FACTS_AREA, text ? text : "", &unread);
	char *carried = medium_writable(&it->medium) ? NULL : stick_read(STICK_FACTS, LOG_LIMIT);
	if (carried)
		servers_parse(servers, STICK_FACTS, carried, &unread);
	servers_add(servers, &own);
	report_free(&unread);
	free(carried);
	free(text);
}

void notes_servers_free(struct servers *servers)
{
	servers->all->disks = NULL;
	servers->all->disk_count = 0;
	servers_free(servers);
}

/* The report goes only to the log; the person is told where the facts are. */
static void keep(const struct report *report)
{
	for (size_t i = 0; i < report->count; i++)
		stage_note("%s: %s", report->messages[i].where, report->messages[i].text);
}

static int note(const struct installation *it, const char *area, const char *text)
{
	struct report report = REPORT_NULL;
	int result = medium_note(&it->medium, area, text, &report);
	keep(&report);
	report_free(&report);
	return result;
}

int notes_add_server(const struct installation *it)
{
	struct servers servers;
	size_t stored;
	notes_servers(it, &servers);
	char *text = servers_format(&servers, FACTS_AREA_SIZE, &stored);
	const int result = note(it, FACTS_AREA, text);
	while (result == 0 && stored < servers.count)
		say("  warning: the medium has no room left for the facts of %s", server_name(&servers.all[stored++]));
	notes_servers_free(&servers);
	free(text);
	return result;
}

static int note_on_stick(const char *name, const char *facts, char *device, size_t room)
{
	struct report report = REPORT_NULL;
	int result = stick_write(name, facts, device, room, &report);
	keep(&report);
	report_free(&report);
	return result;
}

char *notes_all_facts(const struct installation *it)
{
	struct servers servers;
	notes_servers(it, &servers);
	char *text = servers_format(&servers, LOG_LIMIT, &(size_t){0});
	notes_servers_free(&servers);
	return text;
}

void notes_save_facts(const struct installation *it)
{
	char device[40];
	const char *node = it->area.node ? installation_node(it)->name : "";
	char *name = *node ? xasprintf("%s.facts", node) : xstrdup(STICK_FACTS);
	char *facts = *node ? notes_facts(it) : notes_all_facts(it);
	if (notes_add_server(it) == 0)
		say("The facts are on the medium (%s): " FACTS_AREA, it->medium.device);
	else if (note_on_stick(name, facts, device, sizeof device) == 0)
		say("The facts are on the USB stick %s: %s", device, name);
	else
		say("The facts are only on this screen: copy them from the log of the serial line, or put in a USB "
		    "stick with a FAT file system labelled " STICK_LABEL " and look again.");
	say("On your own computer, run: ringlet %s %s%s--facts PATH", it->area.sums ? "plan PROFILE" : "init", node,
	    *node ? " " : "");
	free(facts);
	free(name);
}

/* The lines of the kernel's log from the level "warning" up. To be freed. */
static char *kernel_warnings(void)
{
	enum { READ_ALL = 3, BYTES = 1 << 20 }; /* syslog(2) */
	struct text text = TEXT_NULL;
	char *log = xcalloc(BYTES + 1, 1), *rest = log;
	if (klogctl(READ_ALL, log, BYTES) < 0)
		text_add(&text, "the kernel's log cannot be read: %s", strerror(errno));
	for (const char *line; (line = strsep(&rest, "\n"));)
		if (fnmatch("<[0-4]>*", line, 0) == 0)
			text_add(&text, "%s\n", line + strlen("<4>"));
	free(log);
	return text_take(&text);
}

static void save_support(const struct installation *it, const char *log)
{
	struct support support = {0};
	struct utsname kernel = {0};
	char device[40], *facts = notes_facts(it), *warnings = kernel_warnings();
	uname(&kernel);
	if (it->area.profile.text)
		support_add_profile(&support, &it->area.profile);
	support_read_secrets(&support, "{" PLAN_ROOT "," PLAN_FOLDER "/" PLAN_NODES "/*/root}");
	support_add(&support, "running kernel", kernel.release);
	support_add(&support, "machine, ports and disks", facts);
	support_add(&support, "installer's log", log);
	support_add(&support, "warnings of the kernel", warnings);
	char *text = support_finish(&support, time(NULL));
	if (note(it, SUPPORT_AREA, text) == 0)
		say("To ask for help, read and send " SUPPORT_AREA ", in which names are replaced.");
	else if (note_on_stick("support.txt", text, device, sizeof device) == 0)
		say("To ask for help, read and send support.txt from the USB stick %s.", device);
	else
		say("To get a support report, put in a FAT USB stick labelled " STICK_LABEL ", and start again.");
	free(text);
	free(warnings);
	free(facts);
}

void notes_save_report(const struct installation *it)
{
	char *log = read_file(STAGE_LOG, NULL, LOG_LIMIT);
	const bool to_be_a_node = !it->envelope; /* a recovery is rehearsed on any PC */
	if (note(it, REPORT_AREA, log ? log : "there is no log\n") == 0)
		say("This log is on the medium (%s): " REPORT_AREA "%s", it->medium.device,
		    to_be_a_node && notes_add_server(it) == 0 ? ", and the facts of this machine: " FACTS_AREA : "");
	save_support(it, log ? log : "");
	free(log);
}
