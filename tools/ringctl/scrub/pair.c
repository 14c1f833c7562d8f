/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "pair.h"

#include <errno.h>
#include <nettle/base16.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>

#include "base/read_file.h"
#include "base/text.h"
#include "plan/disk/node_ids.h"
#include "ringctl/commands.h"
#include "ringctl/node_run.h"
#include "sys/os/blocks.h"

#define SILENT_SECONDS 1800 /* a disk may retry each of several reads for three minutes */

/* Two threads may be in run(), which must not hand each other the default action of SIGPIPE. */
int pair_open(struct node_pair *p, const struct self *self, int minor)
{
	uint8_t random[(sizeof p->secret - 1) / 2];
	*p = (struct node_pair){.self = self, .minor = minor, .volume = self_volume(self, minor)};
	p->xfs = blocks_are_xfs(path_format("%s" VOLUME_FOLDER, self->root, p->volume->name).s);
	signal(SIGPIPE, SIG_IGN);
	if (getrandom(random, sizeof random, 0) != sizeof random)
		return report_error(&p->report, "getrandom", "%s", strerror(errno));
	base16_encode_update(p->secret, sizeof random, random);
	return 0;
}

void pair_close(struct node_pair *p)
{
	report_free(&p->report);
}

const char *pair_node(const struct node_pair *p, int replica)
{
	return p->self->cluster.node[(replica == MINOR_OWN ? p->volume->home : p->volume->standby) - 1].name;
}

/* The shared connection is quick, but a busy node may lose it. */
static struct json_object *ask_peer(struct node_pair *p, const char *step, const char *request)
{
	const int peer = cluster_peer(p->volume, p->self->node);
	const char *const *words =
		RUN_ARGV("ionice", "-c3", "nice", "-n19", "ringctl", "copies", step, p->volume->name);
	const struct run command = {.argv = p->gently && strcmp(step, "read") == 0 ? words : words + 4,
				    .input = request,
				    .input_length = strlen(request),
				    .seconds = SILENT_SECONDS,
				    .from_output = true,
				    .stop = p->stop};
	struct run r = command;
	int result = node_run(p->self, peer, &r);
	if (r.status == SSH_FAILED) {
		run_free(&r);
		r = command;
		result = node_run_patiently(p->self, peer, &r);
	}
	struct json_object *answer = result == 0 ? json_tokener_parse(r.output) : NULL;
	p->too_old = r.status == EXIT_USAGE;
	if (p->too_old)
		report_error(&p->report, NULL, "%s has to be upgraded first", pair_node(p, !p->minor));
	else if (!answer)
		report_error(&p->report, pair_node(p, !p->minor), "%s",
			     result < 0 ? r.reason : "its answer is no JSON");
	run_free(&r);
	return answer;
}

struct question {
	const struct node_pair *pair;
	const char *step;
	struct json_object *request, *answer;
};

static void *ask_self(void *argument)
{
	struct question *q = argument;
	q->answer = copies_answer(q->pair->self, q->pair->minor, q->step, q->request, false);
	return NULL;
}

/* Frees the request. The answers are the caller's, also after a failure. */
static int ask_both(struct node_pair *p, const char *step, struct json_object *request, struct json_object *answer[2])
{
	const char *text = json_object_to_json_string_ext(request, JSON_C_TO_STRING_PLAIN);
	struct question own = {p, step, request, NULL};
	pthread_t thread;
	const bool started = pthread_create(&thread, NULL, ask_self, &own) == 0;
	answer[!p->minor] = ask_peer(p, step, text);
	if (started)
		pthread_join(thread, NULL);
	else
		ask_self(&own);
	answer[p->minor] = own.answer;
	json_object_put(request);
	for (int i = 0; i < 2; i++)
		if (*json_string(answer[i], "error"))
			return report_error(&p->report, NULL, "%s", json_string(answer[i], "error"));
	return answer[!p->minor] ? 0 : -1;
}

static int done_with(struct json_object *answer[2], int result)
{
	json_object_put(answer[0]);
	json_object_put(answer[1]);
	return result;
}

int pair_state(struct node_pair *p, struct pair_state *state, struct scrub_record *record)
{
	struct json_object *answer[2], *kept[2];
	const int result = ask_both(p, "state", json_object_new_object(), answer);
	state->copies = 0;
	for (int i = 0; i < 2; i++) {
		state->copies += (unsigned)json_int(answer[i], "copies");
		state->history[i] = replica_history_read(json_member(answer[i], "history", json_type_object));
		kept[i] = json_member(answer[i], "record", json_type_object);
		for (size_t slot = 0; slot < DISKS_MAX; slot++) {
			struct json_object *o = json_item(answer[i], "disks", slot);
			struct scrub_disk *disk = &state->disk[i][slot];
			*disk = (struct scrub_disk){.number = (int)json_int(o, "disk")};
			text_fit(disk->node, sizeof disk->node, "%s", pair_node(p, i));
			text_fit(disk->serial, sizeof disk->serial, "%s", json_string(o, "serial"));
		}
	}
	if (record)
		scrub_record_read(record, kept[json_int(kept[1], "serial") > json_int(kept[0], "serial")]);
	return done_with(answer, result);
}

int pair_store(struct node_pair *p, struct scrub_record *record)
{
	struct json_object *answer[2];
	const volatile sig_atomic_t *stop = p->stop;
	record->serial++;
	p->stop = NULL;
	const int result = ask_both(p, "store", scrub_record_json(record), answer);
	p->stop = stop;
	return done_with(answer, result);
}

/* ext4 has its id in blocks of which it writes only a part. */
static bool take_copies(const struct node_pair *p, struct copy *copy, size_t count, int replica)
{
	for (size_t i = 0; i < count; i++) {
		copy[i].metadata = copy[i].metadata && p->xfs;
		if (copy[i].replica != replica || copy[i].slot >= DISKS_MAX)
			return false;
	}
	return true;
}

int pair_read(struct node_pair *p, struct pair_reading *reading, const struct byte_range *range, size_t count)
{
	struct json_object *request = json_object_new_object(), *list = json_put_array(request, "ranges"), *answer[2];
	json_put_string(request, "secret", p->secret);
	for (size_t i = 0; i < count; i++) {
		json_object_array_add(list, json_object_new_uint64(range[i].begin));
		json_object_array_add(list, json_object_new_uint64(range[i].end));
	}
	*reading = (struct pair_reading){0};
	int result = ask_both(p, "read", request, answer);
	for (int i = 0; i < 2 && result == 0; i++) {
		const int64_t copies = json_int(answer[i], "copies");
		reading->copies[i] = copies > 0 && copies <= DISKS_MAX ? (unsigned)copies : 0;
		reading->copy[i] = copies_bytes(answer[i], "prints", count * reading->copies[i] * sizeof(struct copy));
		if (!reading->copies[i] || !reading->copy[i] ||
		    !take_copies(p, reading->copy[i], count * reading->copies[i], i))
			result = report_error(&p->report, pair_node(p, i), "its answer is not understood");
	}
	return done_with(answer, result);
}

struct copies reading_copies(const struct pair_reading *reading, size_t range)
{
	struct copies all = {.count = 0};
	for (int i = 0; i < 2; i++)
		for (unsigned k = 0; k < reading->copies[i]; k++)
			all.copy[all.count++] = reading->copy[i][range * reading->copies[i] + k];
	return all;
}

void reading_free(struct pair_reading *reading)
{
	free(reading->copy[0]);
	free(reading->copy[1]);
}

int pair_fetch(struct node_pair *p, uint64_t offset, struct copies *copies, unsigned char content[][BAD_BLOCK])
{
	struct json_object *request = json_object_new_object(), *answer[2], *item;
	struct umac128_ctx key;
	json_put_number(request, "offset", (int64_t)offset);
	const int result = ask_both(p, "fetch", request, answer);
	fingerprint_key(&key, p->secret);
	copies->count = 0;
	for (uint8_t i = 0; i < 2; i++)
		for (size_t k = 0; k < DISKS_MAX && (item = json_item(answer[i], "blocks", k)); k++) {
			unsigned char *bytes = copies_bytes(item, "content", BAD_BLOCK);
			struct copy *copy = &copies->copy[copies->count];
			*copy = (struct copy){i, (uint8_t)json_int(item, "slot"), .readable = bytes != NULL};
			if (bytes)
				copy->print = fingerprint_of(&key, memcpy(content[copies->count], bytes, BAD_BLOCK),
							     BAD_BLOCK);
			copies->count++;
			free(bytes);
		}
	return done_with(answer, result);
}
