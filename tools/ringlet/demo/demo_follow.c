/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Runs the finished cluster until somebody ends it: carries out commands, and watches from outside what they cause.
 * It asks one node at a time over ssh, and pings the guests from the LAN five times a second.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/read_file.h"
#include "base/text.h"
#include "demo.h"
#include "demo_answer.h"
#include "sys/os/clock.h"
#include "sys/os/publish.h"

#define TICK_MS 200
#define STEP_MS 10 /* the shortest wait, or a slow clock would take many steps to the end of a tick */

/*
 * Seconds between two questions: while something is wrong, and otherwise. An emulated node needs a second or two to
 * answer. If it needs more, the next question waits as long, or slow machines would do nothing but answer.
 */
#define SOON 2.0
#define LATER 15.0
#define ANSWER_SECONDS 60
#define ANSWER_LIMIT (1U << 20)

#define COMMANDS "commands.json"

/* --- the nodes are asked -------------------------------------------------------------------- */

/* The next node in the ring that will probably answer; 0: none. */
static int choose_node(struct demo *demo, bool any)
{
	int n = demo->state.nodes;
	for (int k = 0; k < n; k++) {
		int number = (demo->asked_node + k) % n + 1;
		const struct live_node *node = &demo->live.node[number - 1];
		if (demo_is_on(demo, number - 1) && !node->frozen &&
		    (any || (!*node->stage && node->member != DEMO_NO && !demo->done[number - 1].lan_cut)))
			return number;
	}
	return any ? 0 : choose_node(demo, true);
}

static void ask_one(struct demo *demo, double now)
{
	int number = choose_node(demo, false);
	demo->ask_again = now + (demo->live.well ? LATER : SOON);
	if (!number)
		return;
	demo->asked_node = number;
	demo->asker_end = now + ANSWER_SECONDS;
	demo_question(&demo->asker, demo->state.node[number - 1].name, NULL);
}

static void take_answer(struct demo *demo, double now)
{
	struct demo_seen seen;
	char *text = read_file(demo->asker.log, NULL, ANSWER_LIMIT);
	if (text && demo_seen_parse(&seen, demo->live.cluster, text) && seen.from == demo->asked_node)
		live_state_see(&demo->live, &seen, demo->asker_end - ANSWER_SECONDS, now);
	free(text);
	vm_process_free(&demo->asker);
	double took = now - (demo->asker_end - ANSWER_SECONDS);
	demo->ask_again = now + (demo->live.well ? LATER : took > SOON ? took : SOON);
}

/* The node was switched off, reset or frozen after the question, or takes too long. */
static bool is_in_vain(const struct demo *demo, double now)
{
	const struct live_node *node = &demo->live.node[demo->asked_node - 1];
	return now > demo->asker_end || node->frozen || node->since > demo->asker_end - ANSWER_SECONDS;
}

static void ask_nodes(struct demo *demo, double now)
{
	bool asking = demo->asker.log;
	if (!asking && now >= demo->ask_again)
		ask_one(demo, now);
	else if (asking && vm_process_ended(&demo->asker))
		take_answer(demo, now);
	else if (asking && is_in_vain(demo, now)) {
		vm_process_kill(&demo->asker);
		vm_process_free(&demo->asker);
		demo->ask_again = now > demo->asker_end ? now + LATER : now;
	}
}

/* --- the guests are asked ------------------------------------------------------------------- */

static void ask_guests(struct demo *demo)
{
	if (demo->station.fd < 0)
		return;
	demo->sequence++;
	for (int i = 0; i < demo->live.guests; i++)
		vm_station_ping(&demo->station, demo->live.guest[i].address, demo->sequence);
}

/* --- what is seen of the machines themselves ------------------------------------------------ */

static void look_at_machine(struct demo *demo, int i, double now)
{
	char why[200] = ""; /* QEMU ends with status 0 when the machine switches itself off, and when we end it */
	if (demo_is_on(demo, i) || !demo->live.node[i].on)
		return;
	const struct vm_process *process = &demo->machine[i];
	if (process->status != 0)
		text_fit(why, sizeof why, "QEMU: %s", process->end);
	live_state_power(&demo->live, i + 1, false, why, now);
}

/* --- what is shown -------------------------------------------------------------------------- */

static void draw(struct demo *demo, double now)
{
	struct text text = TEXT_NULL, title = TEXT_NULL;
	if (!demo->terminal.live)
		return;
	text_add(&title, "Ringlet %s: %s, %.0f s    type help or quit", RINGLET_VERSION, demo->state.title, now);
	int lines = demo_board(&text, &demo->live, title.s, demo->said, demo_input_typed(&demo->input), now,
			       &demo->terminal.screen);
	demo_terminal_put(&demo->terminal, text.s, lines);
	text_free(&title);
	text_free(&text);
}

void demo_tell_news(struct demo *demo)
{
	if (!demo->live.news.length)
		return;
	if (!demo->terminal.live) {
		fputs(demo->live.news.s, stdout);
		fflush(stdout);
	}
	text_free(&demo->live.news);
	char *json = live_state_json(&demo->live);
	publish(COMMANDS, json, strlen(json), 0644, NULL);
	free(json);
}

static void look(struct demo *demo)
{
	double now = demo_since(demo);
	for (int i = 0; i < demo->state.nodes; i++) {
		demo_take_events(demo, i);
		look_at_machine(demo, i, now);
	}
	demo_jobs_take(demo);
	ask_nodes(demo, now);
	ask_guests(demo);
	live_state_tick(&demo->live, demo_since(demo));
	demo_tell_news(demo);
	draw(demo, now);
}

void demo_follow_begin(struct demo *demo)
{
	demo->runs = true;
	demo->ask_again = demo->live.well ? demo_since(demo) + LATER : 0; /* a new cluster has just answered */
	demo->terminal.drawn = 0;
	if (isatty(STDIN_FILENO) && !demo->options->exit)
		demo_input_open(&demo->input, demo->terminal.live);
	for (int i = 0; i < demo->state.nodes; i++)
		demo_listen(demo, i);
}

int demo_tick(struct demo *demo, struct report *report)
{
	double next = clock_now() + TICK_MS / 1000.0;
	look(demo);
	/* Frames end the waiting early, but are no reason to look at everything else, or to ping again. */
	for (double left; !demo->interrupted && (left = next - clock_now()) > 0;) {
		size_t typed = demo->input.typed.length;
		demo_wait(demo, (int)(left * 1000) + STEP_MS);
		if (demo->input.typed.length != typed)
			draw(demo, demo_since(demo));
	}
	if (vm_process_ended(&demo->lan))
		return report_error(report, "lan", "ended: %s", demo->lan.end);
	/* A person who has switched all of them off wants to switch them on again. */
	if (demo_running(demo) == 0 && demo->live.deeds == 1)
		return report_error(report, "demo", "all machines have ended");
	return 0;
}

int demo_follow(struct demo *demo, struct report *report)
{
	int result = 0;
	if (!isatty(STDIN_FILENO))
		demo_input_open(&demo->input, demo->terminal.live);
	while (!demo->interrupted && result == 0)
		result = demo_tick(demo, report);
	look(demo);
	if (demo->terminal.live)
		putchar('\n');
	return result;
}

void demo_follow_end(struct demo *demo)
{
	demo_input_close(&demo->input);
	vm_process_kill(&demo->asker);
	vm_process_free(&demo->asker);
	demo_jobs_stop(demo);
}
