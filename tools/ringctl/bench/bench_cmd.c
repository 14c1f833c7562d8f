/* SPDX-License-Identifier: GPL-3.0-or-later */
/* ringctl bench: runs each load on the array, the mirror and through QEMU in turn, and keeps the result on the node. */
#include <string.h>
#include <time.h>

#include "base/fd.h"
#include "base/json.h"
#include "base/program.h"
#include "base/read_file.h"
#include "base/text.h"
#include "measure.h"
#include "plan/disk/node_ids.h"
#include "ringctl/commands.h"
#include "ringctl/probe/gather.h"
#include "sys/os/await.h"
#include "sys/os/publish.h"

struct bench {
	struct call *call;
	struct health_facts node;
	int minor;	    /* of the volume */
	const char *volume; /* NULL: none is in use here, as on a spare, so only cables and array are measured */
	struct bench_facts facts;
	struct json_object *result;
	FILE *out; /* for the table, which is also the progress */
};

/* A mirror without its peer would seem fast. Beside a resync it would seem slow, and that needs the disks more. */
static int check_volumes(struct bench *b)
{
	gather_volumes(&b->node, b->call->root);
	if (b->volume && !b->node.mounted[b->minor])
		return report_error(&b->call->report, NULL, "%s is no longer in use on this node", b->volume);
	for (int m = 0; m < 2; m++)
		if (drbd_syncs(&b->node.volume[m]) ||
		    (b->volume && m == b->minor && !drbd_peer_is_good(&b->node.volume[m]))) {
			report_error(&b->call->report, NULL, "%s is syncing or not mirrored",
				     health_volume_plan(&b->node, m)->name);
			return report_remedy(&b->call->report, "for details", "ringctl status");
		}
	return 0;
}

/* A cable that fails is an error, but the disks are still measured. */
static void run_cables(struct bench *b, const struct self *self)
{
	struct json_object *list = json_put_array(b->result, "cables");
	for (int k = 1; k <= self->cluster.cables; k++) {
		const bool own = cable_end(&self->cluster.cable[k - 1], self->node) >= 0;
		const double speed = own ? measure_cable(self, k, &b->call->report) : -1;
		if (speed < 0)
			continue;
		struct json_object *cable = json_add_object(list);
		json_put_number(cable, "number", k);
		json_put_tenths(cable, "mb_per_second", speed);
		fprintf(b->out, "cable %d carries %.0f MB/s\n", k, speed);
		if (k == self_volume(self, b->minor)->cable)
			b->facts.cable = speed;
	}
}

static int run_target(struct bench *b, struct json_object *row, int load, int target, const struct measure_file *file)
{
	static const char *const names[] = {"array", "mirror", "guest"};
	struct bench_figure *all = b->facts.figure[load], *f = &all[target];
	const uint64_t before = b->node.volume[b->minor].al_updates;
	const int result = target == BENCH_GUEST ? measure_guest(file, load, all[BENCH_MIRROR].rate, f)
						 : measure_load(file, load, f);
	if (result < 0 || check_volumes(b) < 0)
		return -1;
	const double array = b->facts.figure[load == BENCH_WIDE ? BENCH_WRITE_32 : load][BENCH_ARRAY].rate;
	struct json_object *to = json_put_object(row, names[target]);
	f->al_updates = 100.0 * (double)(b->node.volume[b->minor].al_updates - before) / (double)f->requests;
	json_put_tenths(to, "per_second", f->rate);
	json_put_tenths(to, "percent_of_array", 100 * f->rate / array);
	json_put_tenths(to, "p99_ms", f->p99 > 0 ? f->p99 : -1);
	json_put_tenths(to, "al_updates_per_100", target == BENCH_ARRAY ? -1 : f->al_updates);
	json_put_number(to, "file_bytes", file->size);
	fprintf(b->out, target == BENCH_ARRAY ? " %8.0f" : " %8.0f %4.0f %%", f->rate, 100 * f->rate / array);
	return 0;
}

static int run_loads(struct bench *b)
{
	const double seconds = call_number_or(b->call, "seconds", 120) / 30.0; /* 22 loads, 3 files and the cables */
	struct measure_file array = {b->call->root, MEASURE_ARRAY, seconds, &b->call->report, .fd = -1}, mirror = array;
	struct json_object *list = json_put_array(b->result, "loads");
	const struct path folder = path_format(VOLUME_FOLDER, b->volume ?: "");
	const int loads = b->volume ? BENCH_LOADS : BENCH_WIDE, targets = b->volume ? BENCH_TARGETS : BENCH_MIRROR;
	mirror.folder = folder.s;
	fprintf(b->out, b->volume ? "%-26s %8s %8s %15s\n" : "%-26s %8s\n", "REQUESTS A SECOND", "ARRAY", "MIRROR",
		"GUEST");
	int result = measure_open(&array);
	for (int load = 0; result == 0 && load < loads; load++) {
		struct json_object *row = json_add_object(list);
		json_put_string(row, "name", bench_loads[load].name);
		json_put_string(row, "title", bench_loads[load].title);
		mirror.wide = load == BENCH_WIDE;
		if (b->volume && (load == 0 || mirror.wide))
			result = measure_open(&mirror) < 0 ? -1 : check_volumes(b);
		fprintf(b->out, "%-*s", mirror.wide ? 35 : 26, bench_loads[load].title);
		for (int target = 0; result == 0 && target < targets; target++)
			if (!mirror.wide || target == BENCH_MIRROR)
				result = run_target(b, row, load, target, target == BENCH_ARRAY ? &array : &mirror);
		fputc('\n', b->out);
	}
	fd_close(array.fd);
	fd_close(mirror.fd);
	return result;
}

static void conclude(struct bench *b)
{
	const char *root = b->call->root;
	struct report limits = REPORT_NULL;
	const struct array_facts *array = &b->node.array[PART_ROOT - PART_BOOT];
	b->facts.rotational = read_number("%s/sys/block/%s/queue/rotational", root, array->device);
	b->facts.parity = level_has_parity(b->node.cluster->profile->level) && strcmp(array->level, "raid10") == 0;
	read_line_into(b->facts.governor, sizeof b->facts.governor,
		       "%s/sys/devices/system/cpu/cpu0/cpufreq/scaling_governor", root);
	bench_evaluate(&b->facts, &limits);
	json_put_string(b->result, "volume", b->volume);
	json_put_number(b->result, "time", time(NULL));
	json_put_string(b->result, "release", program_build());
	json_put_bool(b->result, "rotational", b->facts.rotational);
	json_put_text(b->result, "governor", b->facts.governor);
	struct json_object *list = json_put_array(b->result, "limits");
	for (size_t i = 0; i < limits.count; i++) {
		struct json_object *limit = json_add_object(list);
		json_put_string(limit, "code", limits.messages[i].where);
		json_put_string(limit, "text", limits.messages[i].text);
	}
	report_print(&limits, b->out, false);
	const struct bench_figure *commit = &b->facts.figure[BENCH_COMMIT][b->volume ? BENCH_MIRROR : BENCH_ARRAY];
	fprintf(b->out, "%s: a flushed write takes %.1f ms, and 99 %% take at most %.1f ms; limits found: %zu\n",
		b->volume ?: "the array alone, since no volume is in use here", 1000 / commit->rate, commit->p99,
		limits.count);
	report_free(&limits);
	if (call_option(b->call, "json"))
		json_print(json_object_get(b->result));
	publish_json(path_format("%s" MEASURE_RECORD, root).s, json_object_get(b->result), 0644, &b->call->report);
}

int cmd_bench(struct call *call)
{
	const struct self *self = call_self(call);
	struct bench b = {call, .out = call_option(call, "json") ? stderr : stdout};
	b.node = self_facts(self);
	gather_volumes(&b.node, call->root);
	gather_arrays(&b.node, call->root);
	b.minor = b.node.mounted[MINOR_OWN] ? MINOR_OWN : MINOR_COPY;
	b.volume = b.node.mounted[b.minor] ? self_volume(self, b.minor)->name : NULL;
	await_catch_signals();
	if (check_volumes(&b) < 0 || measure_lock(call->root, &call->report) < 0)
		return EXIT_UNWELL;
	setlinebuf(b.out);
	b.result = json_object_new_object();
	json_put_string(b.result, "node", self->cluster.node[self->node - 1].name);
	run_cables(&b, self);
	if (run_loads(&b) == 0)
		conclude(&b);
	else if (await_cancelled)
		report_error(&call->report, NULL, "interrupted, by a person or because a volume has to move");
	json_object_put(b.result);
	return call->report.errors ? EXIT_UNWELL : EXIT_FINE;
}
