/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `ringctl load`: a timer records the counters each minute; whoever looks gets the average since then. */
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/read_file.h"
#include "load_do.h"
#include "plan/alarm/metrics.h"
#include "ringctl/commands.h"
#include "sys/publish.h"

#define FORMAT "1"	/* of a history's file, which is the struct as it is. Raise it when that changes */
#define FORGOTTEN 86400 /* s after which the history of a guest that has left shows nothing any more */

/* guest NULL: the node's own. */
static char *path_of(const char *root, const char *guest)
{
	return xasprintf("%s" LOAD_FOLDER "/%s%s." FORMAT, root, guest ? "guest-" : "node", guest ? guest : "");
}

static void recall(struct load_history *history, const char *root, const char *guest)
{
	size_t length = 0;
	char *path = path_of(root, guest), *bytes = read_file(path, &length, sizeof *history);
	memset(history, 0, sizeof *history);
	if (bytes && length == sizeof *history)
		memcpy(history, bytes, length);
	for (int i = 0; i < LOAD_ADDRESSES; i++)
		history->addresses.text[i][LOAD_ADDRESS_TEXT - 1] = '\0';
	free(bytes);
	free(path);
}

static void keep(const struct load_history *history, const char *root, const char *guest, struct report *report)
{
	char *path = path_of(root, guest);
	if (!report->errors) /* one line is enough about a full /run */
		publish_with_folders(path, history, sizeof *history, 0644, report);
	free(path);
}

static void look(struct load *load, const struct guest_site *site)
{
	load_probe(load, site);
	recall(&load->history, site->root, NULL);
	for (struct load_guest *g = load->guest; g < load->guest + load->guests; g++) {
		recall(&g->history, site->root, g->name);
		if (g->history.last.born != g->now.born) {
			g->history.addresses = (struct load_addresses){0};
			g->history.asked = 0;
		}
	}
}

static void forget(const char *root)
{
	char *pattern = xasprintf("%s" LOAD_FOLDER "/*", root);
	glob_t found = {0};
	struct stat st;
	glob(pattern, GLOB_NOSORT, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++)
		if (stat(found.gl_pathv[i], &st) == 0 && time(NULL) - st.st_mtime > FORGOTTEN)
			unlink(found.gl_pathv[i]);
	globfree(&found);
	free(pattern);
}

static void write_metrics(const struct load *load, const char *root, struct report *report)
{
	char *folder = xasprintf("%s" METRICS_FOLDER, root), *path = xasprintf("%s/ringlet-load.prom", folder);
	char *text = access(folder, F_OK) == 0 ? load_metrics(load) : NULL;
	if (text)
		publish(path, text, strlen(text), 0644, report);
	free(text);
	free(path);
	free(folder);
}

/* The agents come last, because only they can make it wait. */
static int collect(struct load *load, const char *root)
{
	struct report report = REPORT_NULL;
	forget(root);
	load_record(&load->history, &load->now);
	keep(&load->history, root, NULL, &report);
	for (struct load_guest *g = load->guest; g < load->guest + load->guests; g++) {
		load_record(&g->history, &g->now);
		keep(&g->history, root, g->name, &report);
	}
	write_metrics(load, root, &report);
	if (load_ask_agents(load, root, &report))
		for (const struct load_guest *g = load->guest; g < load->guest + load->guests; g++)
			if (g->history.asked >= g->now.uptime)
				keep(&g->history, root, g->name, &report);
	int result = report.errors ? EXIT_TROUBLE : EXIT_FINE;
	report_print(&report, stderr, isatty(STDERR_FILENO));
	report_free(&report);
	return result;
}

int cmd_load(struct call *call)
{
	const char *guest = call->word[0];
	struct load load;
	if (guest && guest_name_wrong(guest))
		return option_wrong("'%s': %s", guest, guest_name_wrong(guest));
	look(&load, guest_site_of(call));
	const int status = call_is(call, "collect") ? collect(&load, call->root) : EXIT_FINE;
	if (guest)
		recall(&load.history, call->root, guest);
	if (call_is(call, "history"))
		load_print_history(&load.history, guest ? LOAD_FIGURES : LOAD_NODE_FIGURES, load.now.time);
	else if (call_is(call, "show"))
		(call_option(call, "json") ? load_print_json : load_print)(&load);
	free(load.guest);
	return status;
}
