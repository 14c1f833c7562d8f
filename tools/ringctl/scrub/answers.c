/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A node's part in a comparison. Nodes of different releases speak this:
 *
 *   step    request                                answer
 *   state                                          copies, history, disks by slot, record
 *   read    secret, ranges: [BEGIN, END, ...]      copies, prints: a struct copy for each copy of each range
 *   fetch   offset                                 blocks: slot, and content if it is readable
 *   store   the record
 */
#include <nettle/base16.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/text.h"
#include "disk/direct.h"
#include "members.h"
#include "pair.h"
#include "ringctl/commands.h"
#include "ringctl/probe/gather.h"
#include "ringctl/probe/scrub_files.h"

void copies_put_bytes(struct json_object *o, const char *key, const void *bytes, size_t length)
{
	char *digits = xcalloc(2 * length + 1, 1);
	base16_encode_update(digits, length, bytes);
	json_put_string(o, key, digits);
	free(digits);
}

void *copies_bytes(struct json_object *o, const char *key, size_t length)
{
	const char *digits = json_string(o, key);
	struct base16_decode_ctx decoder;
	uint8_t *bytes = xcalloc(length + 1, 1);
	size_t decoded = 0;
	base16_decode_init(&decoder);
	if (strlen(digits) == 2 * length && base16_decode_update(&decoder, &decoded, bytes, 2 * length, digits) &&
	    decoded == length)
		return bytes;
	free(bytes);
	return NULL;
}

static void add_disks(struct json_object *list, const struct members *m)
{
	struct health_facts facts = self_facts(m->self);
	gather_arrays(&facts, m->self->root);
	gather_disks(&facts, m->self->root);
	for (unsigned slot = 0; slot < m->geometry.raid_disks; slot++) {
		struct json_object *o = json_add_object(list);
		for (const struct set_disk *d = facts.disks.disk; d < facts.disks.disk + facts.disks.count; d++)
			if (*d->disk.name && disk_has_partition(d->disk.name, m->member[slot].name)) {
				json_put_number(o, "disk", d->number);
				json_put_string(o, "serial", d->disk.serial);
			}
	}
}

static void answer_state(struct json_object *answer, const struct members *m)
{
	const char *volume = self_volume(m->self, m->minor)->name;
	const struct replica_history history = scrub_history(m->self->root, volume);
	struct scrub_record record;
	replica_history_put(json_put_object(answer, "history"), &history);
	add_disks(json_put_array(answer, "disks"), m);
	scrub_record_load(&record, m->self->root, volume);
	json_object_object_add(answer, "record", scrub_record_json(&record));
	scrub_record_free(&record);
}

static bool is_range(struct byte_range r)
{
	return r.begin < r.end && r.end - r.begin <= MEMBERS_RANGE_MAX && r.begin % BAD_BLOCK == 0 &&
	       r.end % BAD_BLOCK == 0;
}

static void answer_read(struct json_object *answer, const struct members *m, struct json_object *request, bool alive,
			struct report *report)
{
	const size_t count = json_length(request, "ranges") / 2;
	struct byte_range *range = xcalloc(count + 1, sizeof *range);
	for (size_t i = 0; i < count && !report->errors; i++) {
		range[i] = (struct byte_range){json_object_get_uint64(json_item(request, "ranges", 2 * i)),
					       json_object_get_uint64(json_item(request, "ranges", 2 * i + 1))};
		if (!is_range(range[i]))
			report_error(report, NULL, "a range is not of whole blocks, or too long");
	}
	if (!report->errors) {
		struct copy *copy = members_fingerprint(m, range, count, json_string(request, "secret"), alive);
		copies_put_bytes(answer, "prints", copy, count * m->copies * sizeof *copy);
		free(copy);
		members_check(m->self, m->minor, report);
	}
	free(range);
}

static void answer_fetch(struct json_object *answer, const struct members *m, uint64_t offset)
{
	struct json_object *list = json_put_array(answer, "blocks");
	unsigned char *content = direct_room(BAD_BLOCK);
	for (unsigned k = 0; k < m->copies; k++) {
		struct json_object *o = json_add_object(list);
		json_put_number(o, "slot", members_find(m, k, offset).slot);
		if (members_read(m, k, (struct byte_range){offset, offset + BAD_BLOCK}, content))
			copies_put_bytes(o, "content", content, BAD_BLOCK);
	}
	free(content);
}

static void answer_store(const struct self *self, int minor, struct json_object *request, struct report *report)
{
	struct scrub_record record;
	scrub_record_read(&record, request);
	if (record.since)
		scrub_record_store(&record, self->root, self_volume(self, minor)->name, report);
	else
		report_error(report, NULL, "the request is no record");
	scrub_record_free(&record);
}

struct json_object *copies_answer(const struct self *self, int minor, const char *step, struct json_object *request,
				  bool alive)
{
	struct json_object *answer = json_object_new_object();
	struct report report = REPORT_NULL;
	struct members members;
	if (strcmp(step, "store") == 0) {
		answer_store(self, minor, request, &report);
	} else if (members_check(self, minor, &report) == 0) {
		const bool opened = members_open(&members, self, minor, &report) == 0;
		json_put_number(answer, "copies", members.copies);
		if (opened && strcmp(step, "state") == 0)
			answer_state(answer, &members);
		else if (opened && strcmp(step, "fetch") == 0)
			answer_fetch(answer, &members, (uint64_t)json_int(request, "offset") / BAD_BLOCK * BAD_BLOCK);
		else if (opened)
			answer_read(answer, &members, request, alive, &report);
		members_close(&members);
	}
	char *error = report_first_error(&report);
	if (error)
		json_put_string(answer, "error", error);
	free(error);
	report_free(&report);
	return answer;
}

int cmd_copies(struct call *call)
{
	const struct self *self = call_self(call);
	const int minor = self_minor(self, call->word[0]);
	if (minor < 0)
		return EXIT_UNWELL;
	struct json_object *request = json_object_from_fd(STDIN_FILENO);
	json_print(copies_answer(self, minor, call->name, request, true));
	json_object_put(request);
	return EXIT_FINE;
}
