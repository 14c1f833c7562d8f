/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * libFuzzer: anybody on the LAN can send anything to `ringlet watch`. It counts right all the same, and prints nothing
 * but plain text. Each line of an input is a datagram, and so is the whole input. Run by tests/fuzz/run.sh.
 */
#include <json-c/linkhash.h>
#include <string.h>

#include "fuzz.h"
#include "plan/profile/profile_values.h"
#include "ringlet/progress/demo_view.h"
#include "ringlet/progress/watch.h"

static void must_be_text(const char *s)
{
	must(plain_text_flaw(s, strlen(s)) < 0 && !strpbrk(s, "\t\r"));
}

static void check(const struct watch_state *state)
{
	must(state->board.nodes <= DEMO_NODES);
	for (int i = 0; i < state->board.nodes; i++) {
		const struct watch_node *node = &state->node[i];
		must(node->runs <= WATCH_RUNS);
		for (size_t r = 0; r < node->runs; r++)
			must(node->run[r].lost <= node->run[r].highest - node->run[r].first);
	}
}

static void feed(struct watch_state *state, const uint8_t *bytes, size_t length, double now)
{
	static struct watch_line line;
	enum watch_news news;
	char *exact = fuzz_exact(bytes, length);
	int i = watch_state_take(state, &line, &news, exact, length, 0x7f000001, now);
	free(exact);
	must(i < state->board.nodes);
	if (i < 0)
		return;
	must_be_text(line.report);
	struct text out = TEXT_NULL;
	demo_view_line(&out, &state->board.node[i], &line.event, now);
	must_be_text(out.s);
	must(strchr(out.s, '\n') == out.s + out.length - 1);
	text_free(&out);
	check(state);
}

static void draw(const struct watch_state *state, double now)
{
	static const struct demo_screen screens[] = {{80, 24, false, true, NULL}, {30, 9, false, false, NULL}};
	for (size_t i = 0; i < sizeof screens / sizeof *screens; i++) {
		struct text out = TEXT_NULL;
		must(demo_view(&out, &state->board, now, &screens[i]) < screens[i].rows);
		must_be_text(out.s);
		for (char *rest = out.s, *line; (line = strsep(&rest, "\n"));)
			must(demo_columns(line) <= screens[i].columns);
		text_free(&out);
	}
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t length)
{
	static struct watch_state states[2]; /* one watches a cluster, the other every node */
	double now = 100;
	/* json-c's usual hash has a random seed, which would change the comparisons that the fuzzer learns from. */
	json_global_set_string_hash(JSON_C_STR_HASH_PERLLIKE);
	for (int i = 0; i < 2; i++) {
		watch_state_init(&states[i], i ? NULL : fuzz_three(), WATCH_PORT);
		feed(&states[i], bytes, length, now);
		for (size_t at = 0; at < length; now++) {
			const uint8_t *end = memchr(bytes + at, '\n', length - at);
			size_t size = end ? (size_t)(end + 1 - bytes) - at : length - at;
			feed(&states[i], bytes + at, size, now);
			at += size;
		}
		if (states[i].board.nodes)
			draw(&states[i], now - states[i].begun);
		watch_state_lost(&states[i]);
		watch_state_free(&states[i]);
	}
	return 0;
}
