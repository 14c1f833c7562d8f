/* SPDX-License-Identifier: GPL-3.0-or-later */
/* ringlet plan: shows the planned cluster, or everything that one node will get. It writes nothing. */
#include <stdio.h>

#include "base/json.h"
#include "base/option.h"
#include "plan/setup/fitness.h"
#include "plan_facts.h"
#include "plan_print.h"
#include "plan_sizing.h"
#include "ringlet/load.h"
#include "ringlet/media/secrets_store.h"
#include "rows.h"

struct options {
	const char *profile, *node, *facts;
	bool json, again;
};

static int show_cluster(const struct cluster *cluster, bool json)
{
	struct text text = TEXT_NULL;
	if (json) {
		json_print(plan_json_cluster(cluster));
		return EXIT_FINE;
	}
	plan_print_cluster(&text, cluster);
	fputs(text.s, stdout);
	text_free(&text);
	return EXIT_FINE;
}

static void show_node(struct node_view *view, const struct secrets *secrets, bool json)
{
	struct step_list steps;
	struct file_list files, blanked;
	struct text text = TEXT_NULL;
	install_steps(&steps, view->cluster, view->node->number, view->disks);
	node_files(&files, view->cluster, secrets, view->node->number, NULL);
	view->steps = &steps;
	node_files(&blanked, view->cluster, NULL, view->node->number, NULL);
	view->files = &files;
	view->blanked = &blanked;
	view->has_secrets = secrets != NULL;
	if (json) {
		json_print(plan_json_node(view));
	} else {
		plan_print_node(&text, view);
		fputs(text.s, stdout);
		text_free(&text);
	}
	view->steps = NULL;
	view->files = view->blanked = NULL;
	step_list_free(&steps);
	file_list_free(&files);
	file_list_free(&blanked);
}

/* Draws the cabling as the installer does when it refuses. */
static void show_cabling(const struct node_view *view, bool json)
{
	struct text text = TEXT_NULL;
	if (json)
		return;
	plan_print_cabling(&text, view);
	fputs(text.s, stdout);
	text_free(&text);
}

static bool show_verdict(const struct servers *servers, size_t shown, const struct cluster *cluster)
{
	struct text text = TEXT_NULL;
	const bool fit = fitness_evaluate(&text, servers, shown, cluster);
	printf("%s%s", cluster ? "\n" : "", text.s);
	text_free(&text);
	return fit;
}

static int plan_node(const struct cluster *cluster, const struct secrets *secrets, const struct options *options,
		     struct report *report)
{
	struct servers servers;
	const struct facts *facts = servers.all;
	struct disk_plan disks;
	struct node_view view = {.cluster = cluster, .wished = !options->facts, .disks = &disks};
	view.node = options->node ? node_named(cluster, options->node, report) : NULL;
	if (options->node && !view.node)
		return EXIT_REFUSED;
	int got = plan_facts_get(&servers, options->facts, cluster, &view.node, report);
	int status = got < 0 ? EXIT_TROUBLE : got ? EXIT_REFUSED : EXIT_FINE;
	if (status == EXIT_FINE &&
	    disk_plan(&disks, cluster, view.node->number, options->again, facts->disks, facts->disk_count, report) != 0)
		status = EXIT_REFUSED;
	if (got == 0 && plan_ports(&view, facts, report) != 0) {
		status = EXIT_REFUSED;
		show_cabling(&view, options->json);
	}
	if (status == EXIT_FINE)
		show_node(&view, secrets, options->json);
	if (got == 0 && facts->machine.memory && !options->json)
		show_verdict(&servers, 1, cluster);
	cabling_free(&view.cabling);
	servers_free(&servers);
	return status;
}

/* Uses the cluster's real id if its secrets exist. */
static int plan(struct loaded *loaded, const struct options *options, struct report *report)
{
	struct secrets secrets = {0};
	struct report said_before = REPORT_NULL;
	int looked = secrets_store_look(&secrets, &loaded->profile, report);
	int status = looked < 0 ? EXIT_TROUBLE : looked == 1 ? EXIT_REFUSED : EXIT_FINE;
	if (looked == 0 && cluster_plan(&loaded->cluster, &loaded->profile, secrets.cluster_id, &said_before) < 0)
		status = EXIT_REFUSED;
	if (status == EXIT_FINE && (options->node || options->facts))
		status = plan_node(&loaded->cluster, looked == 0 ? &secrets : NULL, options, report);
	else if (status == EXIT_FINE)
		status = show_cluster(&loaded->cluster, options->json);
	secrets_free(&secrets);
	report_free(&said_before);
	return status;
}

/* Without a profile there is only the verdict. */
static int verdict_alone(const char *path)
{
	struct servers servers;
	struct report report = REPORT_NULL;
	int result = plan_facts_read(&servers, path, &report);
	if (result == 0)
		result = !show_verdict(&servers, servers.count, NULL);
	servers_free(&servers);
	return say_and_end(&report, result);
}

int cmd_plan(struct call *call)
{
	const struct options options = {call->word[0], call->word[1], .facts = call_option(call, "facts"),
					.json = call_option(call, "json"), .again = call_option(call, "again")};
	struct loaded loaded;
	struct report report = REPORT_NULL;
	if (!options.profile)
		return options.facts && !options.json && !plan_sizing_asked(call) ? verdict_alone(options.facts)
										  : option_wrong("PROFILE is missing");
	int status = load_or_say(&loaded, options.profile, CLUSTER_ID_NONE);
	if (status == EXIT_FINE && plan_sizing_asked(call)) {
		status = plan_sizing(call, &loaded.cluster);
	} else if (status == EXIT_FINE) {
		status = plan(&loaded, &options, &report);
		say_and_end(&report, 0);
	}
	load_free(&loaded);
	return status;
}
