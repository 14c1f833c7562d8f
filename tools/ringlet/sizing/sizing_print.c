/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The placement and the verdict of `ringlet plan --guests`, around the lines of `ringctl capacity`. */
#include <stdlib.h>
#include <string.h>

#include "base/json.h"
#include "base/num.h"
#include "base/text.h"
#include "plan/capacity/capacity_report.h"
#include "plan/cluster/fencing.h"
#include "sizing.h"

/* Both the guests' disks and the servers' are known. */
static bool judges_disks(const struct sizing *s)
{
	return s->list->disks && s->size[0];
}

static void add_list(struct text *text, const struct guest_list *list)
{
	static const char *const kinds[][2] = {
		{"template", "templates"}, {"placeholder", "placeholders of SRM"}, {"vcls", "vSphere's own"},
		{"total", "sums"},	   {"text", "rows without sizes"},
	};
	uint64_t memory = 0, disks = 0;
	size_t off = 0;
	for (const struct listed_guest *guest = list->guest; guest < list->guest + list->guests; guest++) {
		memory += guest->off ? 0 : guest->memory;
		disks += guest->disk;
		off += guest->off;
	}
	text_add(text, "%zu guest%s with %s of memory", list->guests, list->guests == 1 ? "" : "s",
		 size_text(memory).s);
	if (list->disks)
		text_add(text, " and %s of disks", size_text(disks).s);
	if (off)
		text_add(text, "; %zu powered off, whose memory is not counted", off);
	text_add(text, "\n");
	for (size_t k = 0; k < sizeof kinds / sizeof *kinds; k++) {
		struct text names = TEXT_NULL;
		for (size_t i = 0; i < list->left_outs; i++) {
			const struct listed_guest *row = &list->left_out[i];
			if (strcmp(row->left_out, kinds[k][0]) == 0 && *row->name)
				text_add(&names, ", %s", row->name);
			else if (strcmp(row->left_out, kinds[k][0]) == 0)
				text_add(&names, ", line %d", row->line);
		}
		if (names.s)
			text_add(text, "left out as %s: %s\n", kinds[k][1], names.s + strlen(", "));
		text_free(&names);
	}
}

static void add_guest(struct text *text, const struct listed_guest *guest, bool disks)
{
	text_add(text, "  %10s", guest->off ? "off" : size_text(guest->memory).s);
	if (disks)
		text_add(text, "  %10s", guest->disk ? size_text(guest->disk).s : "-");
	text_add(text, "  %s", guest->name);
	if (guest->priority != PRIORITY_NORMAL)
		text_add(text, " (%s)", priority_name(guest->priority));
	text_add(text, "\n");
}

static void add_volume(struct text *text, const struct sizing *s, int v)
{
	const struct cluster_volume *volume = &s->cluster->volume[v];
	bool any = false;
	text_add(text, "%s, on %s", volume->name, s->cluster->node[volume->prefers - 1].name);
	if (judges_disks(s))
		text_add(text, ": disks take %s of %s", size_text(s->used[v]).s, size_text(s->size[v]).s);
	else if (s->size[v])
		text_add(text, ": %s for disks", size_text(s->size[v]).s);
	if (s->size[v] && s->used[v] > s->size[v])
		text_add(text, ", which is %s too much", size_text(s->used[v] - s->size[v]).s);
	text_add(text, "\n");
	for (size_t i = 0; i < s->list->guests; i++) {
		if (s->volume[i] != v + 1)
			continue;
		if (!any)
			text_add(text, "  %10s%s  GUEST\n", "MEMORY", s->list->disks ? "       DISKS" : "");
		any = true;
		add_guest(text, &s->list->guest[i], s->list->disks);
	}
}

static void add_disks_lack(struct text *text, const struct sizing *s)
{
	const struct listed_guest *guest = s->list->guest;
	uint64_t largest = 0;
	for (int v = 0; v < s->cluster->n; v++)
		largest = s->size[v] > largest ? s->size[v] : largest;
	for (size_t i = 0; i < s->list->guests; i++)
		guest = s->list->guest[i].disk > guest->disk ? &s->list->guest[i] : guest;
	text_add(text, "does not fit: the volumes lack %s", size_text(s->disks_lack).s);
	if (guest->disk > largest)
		text_add(text, ", and %s alone is larger than any of them", guest->name);
	text_add(text, "; take larger or more disks\n");
}

static void add_verdict(struct text *text, const struct sizing *s)
{
	bool low_off = false;
	for (int node = 1; node <= s->cluster->n; node++) {
		struct capacity_failure failure;
		capacity_fail(&failure, NULL, &s->facts, node);
		low_off |= failure.plan.lacks > 0;
	}
	if (s->spare && s->spare_seconds)
		text_add(text, "with 'spare = %s' under [ha], moves would take about %u min at most\n", s->spare,
			 (s->spare_seconds + 59) / 60);
	else if (s->spare)
		text_add(text, "with 'spare = %s' under [ha], no guest would wait for a move\n", s->spare);
	if (s->disks_lack)
		add_disks_lack(text, s);
	if (s->memory_lack) {
		text_add(text, "does not fit: up to %s of memory are missing", size_text(s->memory_lack).s);
		if (s->memory_needed)
			text_add(text, "; it would do with %s in each server", size_text(s->memory_needed).s);
		text_add(text, "\n");
	}
	if (s->disks_lack || s->memory_lack)
		return;
	text_add(text, "fits: the memory holds all guests, and %safter any one node fails; %s\n",
		 low_off ? "all but low ones " : "also ",
		 judges_disks(s)  ? "the volumes hold their disks"
		 : s->list->disks ? "disks are not checked without --disk-size"
				  : "disks are not checked, as the list has no column such as Disk GB");
}

char *sizing_text(const struct sizing *s)
{
	struct text text = TEXT_NULL;
	char *failures = capacity_text(&s->facts);
	if (s->list->guests) {
		add_list(&text, s->list);
		text_add(&text, "\n");
	}
	for (int v = 0; v < s->cluster->n; v++)
		add_volume(&text, s, v);
	text_add(&text, "\n%s", failures);
	if (!cluster_fails_over(s->cluster))
		text_add(&text, "two nodes without IPMI or a quorum device fail over only when you confirm it\n");
	if (s->list->guests) {
		text_add(&text, "\n");
		add_verdict(&text, s);
	}
	free(failures);
	return text_take(&text);
}

static struct json_object *add_row(struct json_object *list, const struct listed_guest *guest)
{
	struct json_object *item = json_add_object(list);
	json_put_string(item, "name", guest->name);
	json_put_number(item, "line", guest->line);
	return item;
}

static void put_guests(struct json_object *all, const struct sizing *s)
{
	struct json_object *guests = json_put_array(all, "guests"), *left_out = json_put_array(all, "left_out");
	for (size_t i = 0; i < s->list->guests; i++) {
		const struct listed_guest *guest = &s->list->guest[i];
		struct json_object *item = add_row(guests, guest);
		json_put_string(item, "volume", s->cluster->volume[s->volume[i] - 1].name);
		json_put_number(item, "memory", (int64_t)guest->memory);
		json_put_nonzero(item, "disks", (int64_t)guest->disk);
		json_put_string(item, "priority", priority_name(guest->priority));
		json_put_bool(item, "off", guest->off);
	}
	for (size_t i = 0; i < s->list->left_outs; i++)
		json_put_string(add_row(left_out, &s->list->left_out[i]), "why", s->list->left_out[i].left_out);
}

struct json_object *sizing_json(const struct sizing *s)
{
	struct json_object *all = json_object_new_object();
	json_put_bool(all, "fits", !s->disks_lack && !s->memory_lack);
	json_put_number(all, "memory_lack", (int64_t)s->memory_lack);
	json_object_object_add(all, "disks_lack",
			       judges_disks(s) ? json_object_new_int64((int64_t)s->disks_lack) : NULL);
	json_put_string(all, "spare_advised", s->spare);
	json_put_nonzero(all, "memory_needed", (int64_t)s->memory_needed);
	json_put_bool(all, "fails_over", cluster_fails_over(s->cluster));
	struct json_object *volumes = json_put_array(all, "volumes");
	for (int v = 0; v < s->cluster->n; v++) {
		struct json_object *item = json_add_object(volumes);
		json_put_string(item, "name", s->cluster->volume[v].name);
		json_put_nonzero(item, "size", (int64_t)s->size[v]);
		json_put_number(item, "used", (int64_t)s->used[v]);
	}
	put_guests(all, s);
	json_object_object_add(all, "capacity", capacity_json(&s->facts, CAPACITY_USUAL_COST));
	return all;
}
