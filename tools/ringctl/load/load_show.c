/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The load as tables, and as JSON (docs/reference/formats.md). */
#include <unistd.h>

#include "base/json.h"
#include "base/num.h"
#include "load_do.h"
#include "ringctl/table.h"

/* ---- tables ---- */

static void bytes_cell(struct table *table, double bytes, const char *behind)
{
	if (bytes < 0)
		table_cell(table, MOOD_DIM, "-");
	else
		table_cell(table, MOOD_PLAIN, "%s%s", size_text((uint64_t)bytes).s, behind);
}

static void rates_row(struct table *table, const char *name, struct load_rates rates, int figures)
{
	TABLE_ROW(table, name);
	if (rates.value[LOAD_CPU] < 0)
		table_cell(table, MOOD_DIM, "-");
	else
		table_cell(table, MOOD_PLAIN, "%.0f %%", rates.value[LOAD_CPU]);
	for (int f = LOAD_MEMORY; f < figures; f++)
		bytes_cell(table, rates.value[f], f == LOAD_MEMORY ? "" : "/s");
}

static void volume_row(struct table *table, const struct load_volume *v)
{
	TABLE_ROW(table, v->name);
	bytes_cell(table, v->free, "");
	bytes_cell(table, v->size, "");
	bytes_cell(table, v->needs, "");
	if (v->spare < 0)
		table_cell(table, MOOD_DIM, "%s: unknown", v->other);
	else
		table_cell(table, v->needs <= v->spare ? MOOD_GOOD : MOOD_BAD, "%s: %s", v->other,
			   v->needs <= v->spare ? "yes" : "no");
}

void load_print(const struct load *load)
{
	struct table table = TABLE_NULL;
	const bool colour = isatty(STDOUT_FILENO);
	TABLE_TITLES(&table, "NODE", "CPU", "MEMORY", "OF");
	rates_row(&table, load->node, load_rates(&load->history, &load->now), LOAD_NODE_FIGURES);
	bytes_cell(&table, load->memory, "");
	table_end(&table, stdout, colour);
	TABLE_TITLES(&table, "VOLUME", "FREE", "OF", "GUESTS' MEMORY", "FITS ON");
	for (int v = 0; v < load->volumes; v++)
		volume_row(&table, &load->volume[v]);
	table_end(&table, stdout, colour);
	TABLE_TITLES(&table, "GUEST", "CPU", "MEMORY", "READ", "WRITTEN", "RECEIVED", "SENT", "ADDRESS");
	for (const struct load_guest *g = load->guest; g < load->guest + load->guests; g++) {
		const char *address = load_guest_addresses(g)->text[0];
		rates_row(&table, g->name, load_rates(&g->history, &g->now), LOAD_GUEST_FIGURES);
		table_cell(&table, *address ? MOOD_PLAIN : MOOD_DIM, "%s", *address ? address : "-");
	}
	table_flush(&table, stdout, colour);
}

/* ---- JSON ---- */

static struct json_object *number(double value, enum load_figure figure)
{
	char text[32];
	snprintf(text, sizeof text, "%.*f", figure >= LOAD_GUEST_FIGURES ? 2 : figure == LOAD_CPU, value);
	return value < 0 ? NULL : json_object_new_double_s(value, text);
}

static void put_bytes(struct json_object *object, const char *key, double bytes)
{
	json_object_object_add(object, key, number(bytes, LOAD_MEMORY));
}

static struct json_object *series(const struct load_point *points, enum load_span span, enum load_figure figure,
				  int64_t time)
{
	struct json_object *list = json_object_new_array();
	for (int i = 0; i < load_scale[span].points; i++)
		json_object_array_add(
			list, number(load_point(points, span, load_first_point(span, time) + i, figure), figure));
	return list;
}

static void put_subject(struct json_object *object, const char *name, const struct load_history *history,
			const struct load_reading *now, int figures)
{
	const struct load_rates rates = load_rates(history, now);
	json_put_string(object, "name", name);
	json_put_number(object, "cpus", now->cpus);
	for (int f = 0; f < figures; f++)
		json_object_object_add(object, load_figure_name[f], number(rates.value[f], f));
}

static void put_guest(struct json_object *object, const struct load_guest *guest)
{
	const struct load_addresses *addresses = load_guest_addresses(guest);
	put_subject(object, guest->name, &guest->history, &guest->now, LOAD_GUEST_FIGURES);
	json_put_bool(object, "agent", guest->agent);
	struct json_object *list = json_put_array(object, "addresses");
	for (int i = 0; i < LOAD_ADDRESSES && *addresses->text[i]; i++)
		json_object_array_add(list, json_object_new_string(addresses->text[i]));
	json_object_object_add(object, "cpu_hour", series(guest->history.point, LOAD_HOUR, LOAD_CPU, guest->now.time));
}

static void put_volume(struct json_object *object, const struct load_volume *volume)
{
	json_put_string(object, "name", volume->name);
	put_bytes(object, "size", volume->size);
	put_bytes(object, "free", volume->free);
	put_bytes(object, "guest_memory", volume->needs);
	json_put_string(object, "other", volume->other);
	put_bytes(object, "spare_memory", volume->spare);
}

void load_print_json(const struct load *load)
{
	struct json_object *all = json_object_new_object(), *node = json_put_object(all, "node");
	struct json_object *volumes = json_put_array(all, "volumes"), *guests = json_put_array(all, "guests");
	put_subject(node, load->node, &load->history, &load->now, LOAD_NODE_FIGURES);
	put_bytes(node, "memory_size", load->memory);
	for (int v = 0; v < load->volumes; v++)
		put_volume(json_add_object(volumes), &load->volume[v]);
	for (size_t i = 0; i < load->guests; i++)
		put_guest(json_add_object(guests), &load->guest[i]);
	json_print(all);
}

void load_print_history(const struct load_archive *archive, bool guest, int spans, int64_t time)
{
	struct json_object *all = json_object_new_object();
	for (int span = 0; span < spans; span++) {
		struct json_object *object = json_put_object(all, load_scale[span].name);
		json_put_number(object, "from", load_first_point(span, time) * load_scale[span].step);
		json_put_number(object, "step", load_scale[span].step);
		for (int f = 0; f < LOAD_FIGURES; f++)
			if (guest || f < LOAD_NODE_FIGURES || f >= LOAD_GUEST_FIGURES)
				json_object_object_add(object, load_figure_name[f],
						       series(archive->point, span, f, time));
	}
	json_print(all);
}
