/* SPDX-License-Identifier: GPL-3.0-or-later */
/* ringctl rehearsal: what `ringlet rehearse` asks of a node. */
#include <stdlib.h>
#include <string.h>
#include <sys/sysinfo.h>
#include <sys/utsname.h>

#include "base/fd.h"
#include "base/program.h"
#include "base/read_file.h"
#include "base/text.h"
#include "plan/disk/node_ids.h"
#include "ringctl/bench/measure.h"
#include "ringctl/commands.h"
#include "step.h"
#include "sys/host/probe_machine.h"
#include "sys/os/await.h"

#define START_SECONDS 600 /* for the test guests */
#define WRITE_SECONDS 60

static void put_processor(struct step_context *step, const char *name, const char *key)
{
	char *text = read_file("/proc/cpuinfo", NULL, 4 << 20), *at = text ? strstr(text, key) : NULL;
	if (at)
		at[trimmed_length(at, strcspn(at, "\n"))] = '\0';
	json_put_string(step->figures, name, at && strlen(at) > strlen(key) ? at + strlen(key) : NULL);
	free(text);
}

static int describe_node(struct step_context *step)
{
	struct sysinfo info = {0};
	struct utsname system = {0};
	struct machine_facts machine;
	sysinfo(&info);
	uname(&system);
	probe_machine(step->site.root, &machine);
	json_put_bool(step->figures, "busy", lease_is_taken(step->site.root));
	json_put_number(step->figures, "time", time(NULL));
	const char *const dmi[][2] = {
		{"vendor", machine.vendor}, {"model", machine.product}, {"serial", machine.serial}};
	for (int i = 0; i < 3; i++)
		json_put_string(step->figures, dmi[i][0], serial_is_placeholder(dmi[i][1]) ? NULL : dmi[i][1]);
	put_processor(step, "processor", "model name\t: ");
	put_processor(step, "processor_vendor", "vendor_id\t: ");
	json_put_number(step->figures, "cpus", get_nprocs());
	json_put_number(step->figures, "memory", (int64_t)info.totalram * info.mem_unit);
	json_put_string(step->figures, "kernel", system.release);
	json_put_string(step->figures, "release", program_build());
	return 0;
}

static int begin(struct step_context *step)
{
	return lease_take(step->site.root, &step->report);
}

static int end(struct step_context *step)
{
	json_put_bool(step->figures, "undone", lease_undo(&step->site, &step->report) == 0);
	return 0;
}

static int note(struct step_context *step)
{
	return lease_save_outcome(step->site.root, step->words[0], step->words[1], &step->report);
}

/* Speeds are in MB/s, of two seconds each. After large writes come reads, or else flushed writes. */
static int measure_disks(struct step_context *step, const char *folder, bool reads)
{
	struct measure_file file = {step->site.root, folder, 2, &step->report, .fd = -1};
	struct bench_figure write, then;
	const bool done = measure_lock(file.root, file.report) == 0 && measure_open(&file) == 0 &&
			  measure_load(&file, BENCH_WRITE, &write) == 0 &&
			  measure_load(&file, reads ? BENCH_READ : BENCH_COMMIT, &then) == 0;
	fd_close(file.fd);
	if (!done)
		return -1;
	const double mb = bench_loads[BENCH_WRITE].bytes / 1e6;
	json_put_tenths(step->figures, "write", write.rate * mb);
	json_put_tenths(step->figures, reads ? "read" : "flush_ms", reads ? then.rate * mb : 1000 / then.rate);
	return 0;
}

static int step_array(struct step_context *step)
{
	return measure_disks(step, MEASURE_ARRAY, true);
}

static int step_mirror(struct step_context *step)
{
	const struct path folder = path_format(VOLUME_FOLDER, guest_site_volume_name(&step->site, step->number));
	if (!step->site.here[step->number])
		return report_error(&step->report, NULL, "%s is no longer mounted at home", folder.s);
	return measure_disks(step, folder.s, false);
}

static int step_cable(struct step_context *step)
{
	const double speed = measure_cable(&step->site.self, step->number, &step->report);
	json_put_tenths(step->figures, "write", speed);
	return speed < 0 ? -1 : 0;
}

/* FREE needs no lease. A STEP is watched. Words with a number have it first. */
static const struct word {
	const char *name;
	int (*call)(struct step_context *); /* NULL: the step only waits for the test guests */
	enum { FREE, LEASED, STEP } kind;
	enum { NO_NUMBER, OF_NODE, OF_CABLE } number;
	int more;
} words[] = {
	{"look", describe_node, FREE, NO_NUMBER, 0},
	{"begin", begin, FREE, NO_NUMBER, 0},
	{"end", end, FREE, NO_NUMBER, 0},
	{"note", note, FREE, NO_NUMBER, 2},
	{"place", step_create_guest, LEASED, NO_NUMBER, 0},
	{"drain", step_drain, LEASED, NO_NUMBER, 0},
	{"panic", step_panic, LEASED, NO_NUMBER, 0},
	{"return", step_return, LEASED, NO_NUMBER, 0},
	{"guests", NULL, STEP, NO_NUMBER, 0},
	{"array", step_array, STEP, OF_NODE, 0},
	{"cable", step_cable, STEP, OF_CABLE, 0},
	{"mirror", step_mirror, STEP, OF_NODE, 0},
	{"cut", step_cable_down, STEP, OF_CABLE, 0},
	{"alarm", step_alarm, STEP, NO_NUMBER, 0},
	{"restore", step_restore, STEP, OF_NODE, 2},
	{"neighbour", step_neighbour, STEP, OF_NODE, 0},
	{"migrate", step_migrate, STEP, OF_NODE, 0},
	{"crash", step_crash, STEP, OF_NODE, 0},
	{0},
};

/* The guests write before the action and after it, so the whole of a pause lies in between. */
static int watched(struct step_context *step, const struct word *word)
{
	struct observer *observer = &step->observer;
	if (observer_start(observer, &step->site.self, step->site.root, &step->report) < 0)
		return -1;
	int result = observer_await(observer, word->call ? WRITE_SECONDS : START_SECONDS, &step->report);
	if (result == 0 && word->call)
		result = word->call(step);
	if (result == 0)
		result = observer_await(observer, WRITE_SECONDS, &step->report);
	observer_end(observer, step->figures);
	if (!await_cancelled)
		return result;
	report_free(&step->report);
	return report_error(&step->report, NULL, "interrupted, or the admin PC was silent too long");
}

static int carry_out(struct step_context *step, const struct word *word, char **given)
{
	const struct cluster *cluster = &step->site.self.cluster;
	uint64_t number = 0;
	if (word->number &&
	    !num_parse(given[0], 1, (uint64_t)(word->number == OF_CABLE ? cluster->cables : cluster->n), &number))
		return report_error(&step->report, NULL, "this cluster has no number '%s'", given[0]);
	step->number = (int)number;
	step->words = given + (word->number != NO_NUMBER);
	if (word->kind != FREE && lease_hold(step->site.root, &step->report) < 0)
		return -1;
	return word->kind == STEP ? watched(step, word) : word->call(step);
}

int cmd_rehearsal(struct call *call)
{
	const struct word *word = words;
	struct step_context step = {0};
	while (word->name && strcmp(word->name, call->word[0]) != 0)
		word++;
	if (!word->name)
		return option_wrong(OPTION_NO_SUBCOMMAND, call->word[0]);
	const int wanted = (word->number != NO_NUMBER) + word->more;
	if (!call->word[wanted] || call->word[wanted + 1])
		return option_wrong("%s takes %d more words", word->name, wanted);
	if (guest_site_load(&step.site, call->root) < 0)
		return EXIT_TROUBLE;
	await_catch_signals();
	program_outlive_reader();
	step.figures = json_object_new_object();
	int result = carry_out(&step, word, call->word + 1);
	for (size_t i = 0; i < step.report.count; i++)
		fprintf(stderr, "%s\n", step.report.messages[i].text);
	json_print(step.figures);
	report_free(&step.report);
	guest_site_free(&step.site);
	return result == 0 ? EXIT_FINE : EXIT_UNWELL;
}
