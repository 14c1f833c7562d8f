/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Watches the installation, then asks every node over ssh whether it is healthy. Signals, lines and a tick wake the
 * loop. Events are in files that only grow, so none is lost, whenever they are read.
 */
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/read_file.h"
#include "demo.h"
#include "demo_answer.h"
#include "ringlet/vm/vm_lan.h"
#include "ringlet/vm/vm_qmp.h"
#include "sys/os/clock.h"

#define TICK_MS 200
#define LAST_WORDS 2.0 /* seconds */

/* Longer lines are no events. */
#define LINE_MAX_BYTES 4096

double demo_since(const struct demo *demo)
{
	return clock_now() - demo->power_on;
}

double demo_slower(const struct demo *demo)
{
	return demo->shared_clock ? vm_clock_slower(demo->shared_clock) : 1;
}

/* The board has a line for it while it lasts. A log gets one at its beginning and one at its end. */
static void tell_busy_host(struct demo *demo)
{
	int percent = demo->shared_clock ? vm_clock_host_busy(demo->shared_clock) : 0;
	bool was_busy = *demo->busy_notice;
	*demo->busy_notice = '\0';
	if (percent)
		snprintf(demo->busy_notice, sizeof demo->busy_notice,
			 "This PC is busy, so the demo runs at %d %% of its speed.", percent);
	demo->terminal.screen.notice = percent ? demo->busy_notice : NULL;
	if (demo->terminal.live || was_busy == (percent > 0))
		return;
	puts(percent ? demo->busy_notice : "This PC has time for the machines again.");
	fflush(stdout);
}

static void take_signals(struct demo *demo)
{
	struct signalfd_siginfo info;
	while (read(demo->signals, &info, sizeof info) == sizeof info) {
		if (info.ssi_signo == SIGWINCH)
			demo_terminal_resized(&demo->terminal);
		else if (info.ssi_signo != SIGCHLD)
			demo->interrupted = true;
	}
}

static void take_lines(struct demo *demo)
{
	int caller = DEMO_NOBODY;
	for (char *line; (line = demo_input_line(&demo->input)); free(line))
		demo_obey(demo, line, DEMO_NOBODY);
	for (char *line; (line = demo_control_line(&demo->control, &caller)); free(line))
		demo_obey(demo, line, caller);
}

static void take_frames(struct demo *demo)
{
	struct vm_heard heard;
	while (vm_station_hear(&demo->station, &heard))
		for (int i = 0; i < demo->live.guests; i++)
			if (heard.what == VM_HEARD_ECHO_REPLY && heard.from.address == demo->live.guest[i].address)
				live_state_heard(&demo->live, i, demo_since(demo));
}

/* Notes the machines that QEMU reports as reset. */
static void take_resets(struct demo *demo)
{
	static const char *const words[] = {[VM_EVENT_WATCHDOG] = "is reset by its watchdog",
					    [VM_EVENT_RESET] = "is reset",
					    [VM_EVENT_RESTART] = "restarts itself"};
	for (int i = 0; i < demo->state.nodes; i++)
		for (enum vm_event event; (event = vm_events_next(&demo->events[i]));) {
			demo_take_events(demo, i); /* or its last words would seem to come after the reset */
			live_state_reset(&demo->live, i + 1, words[event], demo_since(demo));
		}
}

void demo_wait(struct demo *demo, int milliseconds)
{
	int fds[DEMO_CALLERS + 1];
	struct pollfd wait[3 + DEMO_CALLERS + 1 + NODES_MAX] = {{.fd = demo->signals, .events = POLLIN},
								{.fd = demo->input.fd, .events = POLLIN},
								{.fd = demo->station.fd, .events = POLLIN}};
	nfds_t count = 3;
	int callers = demo_control_fds(&demo->control, fds);
	for (int i = 0; i < callers; i++)
		wait[count++] = (struct pollfd){.fd = fds[i], .events = POLLIN};
	for (int i = 0; i < demo->state.nodes; i++)
		wait[count++] = (struct pollfd){.fd = demo->events[i].fd, .events = POLLIN};
	tell_busy_host(demo);
	if (poll(wait, count, milliseconds) <= 0)
		return;
	take_signals(demo);
	take_frames(demo);
	take_resets(demo);
	take_lines(demo);
}

static void take_line(struct demo *demo, int i, const char *line)
{
	struct demo_event event;
	if (!demo_event_parse(&event, line))
		return;
	if (demo->runs) {
		live_state_event(&demo->live, i + 1, &event, demo_since(demo));
		return;
	}
	demo_state_apply(&demo->state.node[i], &event, demo_since(demo));
	demo_terminal_line(&demo->terminal, &demo->state.node[i], &event, demo_since(demo));
}

void demo_take_events(struct demo *demo, int i)
{
	struct demo_tail *tail = &demo->tail[i];
	char buffer[4096];
	ssize_t got;
	while ((got = read(tail->fd, buffer, sizeof buffer)) > 0) {
		for (ssize_t k = 0; k < got; k++) {
			if (buffer[k] != '\n') {
				if (tail->part.length < LINE_MAX_BYTES)
					text_add_bytes(&tail->part, &buffer[k], 1);
				continue;
			}
			if (tail->part.length)
				take_line(demo, i, tail->part.s);
			text_free(&tail->part);
		}
	}
}

static void check_processes(struct demo *demo)
{
	for (int i = 0; i < demo->state.nodes; i++) {
		struct demo_node *node = &demo->state.node[i];
		const char *lan = vm_process_ended(&demo->lan) ? demo->lan.end : NULL;
		char *reason = NULL;
		if (vm_process_ended(&demo->machine[i]))
			reason = xasprintf("the machine ended: QEMU: %s", demo->machine[i].end);
		else if (lan)
			reason = xasprintf("the LAN ended: %s", lan);
		else if (demo_since(demo) > demo->options->timeout)
			reason = xasprintf("not finished after %u s", demo->options->timeout);
		if (reason && node->outcome == DEMO_RUNNING)
			demo_state_fail(node, reason, demo_since(demo));
		free(reason);
	}
}

/* A failed installer writes more to its console than to its event, so the demo waits a moment longer. */
static void listen_on(struct demo *demo)
{
	double end = clock_now() + LAST_WORDS;
	while (!demo->interrupted && clock_now() < end)
		demo_wait(demo, TICK_MS);
}

/*
 * Presses Enter as soon as the boot loader has written to the serial line, unless the installer has begun. Its menu
 * would keep a processor busy for the whole countdown. True: there is nothing left to do.
 */
static bool skip_menu(const struct demo_node *node)
{
	struct stat console;
	if (demo_node_stage(node))
		return true;
	if (stat(path_format("%s.console", node->name).s, &console) < 0 || console.st_size == 0)
		return false;
	vm_qmp(node->name, "send-key", "{\"keys\":[{\"type\":\"qcode\",\"data\":\"ret\"}]}", NULL);
	return true;
}

void demo_watch(struct demo *demo)
{
	bool skipped[NODES_MAX] = {false};
	while (!demo->interrupted && demo_state_outcome(&demo->state) == DEMO_RUNNING) {
		demo_terminal_draw(&demo->terminal, &demo->state, demo_since(demo));
		demo_wait(demo, TICK_MS);
		for (int i = 0; i < demo->state.nodes; i++) {
			demo_take_events(demo, i);
			skipped[i] = skipped[i] || skip_menu(&demo->state.node[i]);
		}
		check_processes(demo);
	}
	if (demo_state_outcome(&demo->state) == DEMO_FAILED)
		listen_on(demo);
	demo_terminal_draw(&demo->terminal, &demo->state, demo_since(demo));
}

/* --- asking over ssh ------------------------------------------------------------------------ */

/* For one question, and for all of them: each node is asked until it confirms that it is healthy. */
#define ANSWER_SECONDS 90
#define ASKING_SECONDS 240
#define ANSWER_LIMIT (1U << 20)

void demo_question(struct vm_process *asker, const char *node, struct report *report)
{
	char *const argv[] = {"ssh", "-F", VM_LOGIN_CONFIG, (char *)node, DEMO_QUESTION, NULL};
	vm_process_start(asker, node, argv, path_format("%s.status", node).s, report);
}

static void await_answers(struct demo *demo, struct vm_process *asker)
{
	double end = clock_now() + ANSWER_SECONDS;
	int open;
	do {
		open = 0;
		demo_wait(demo, 100);
		demo_terminal_draw(&demo->terminal, &demo->state, demo_since(demo));
		for (int i = 0; i < demo->state.nodes; i++)
			open += !vm_process_ended(&asker[i]);
	} while (open && !demo->interrupted && clock_now() < end);
}

static int take_answers(struct demo *demo, struct vm_process *asker)
{
	int healthy = 0;
	for (int i = 0; i < demo->state.nodes; i++) {
		struct demo_node *node = &demo->state.node[i];
		vm_process_stop(&asker[i], 1);
		char *text = asker[i].log ? read_file(asker[i].log, NULL, ANSWER_LIMIT) : NULL;
		if (!node->answered) {
			demo_answer_free(&demo->answer[i]);
			demo_answer_parse(&demo->answer[i], text ? text : "");
			node->answered = demo->answer[i].healthy;
		}
		healthy += node->answered;
		free(text);
		vm_process_free(&asker[i]);
	}
	return healthy;
}

int demo_ask(struct demo *demo, struct report *report)
{
	struct vm_process asker[NODES_MAX] = {VM_PROCESS_NULL};
	unsigned patience = demo->options->timeout < ASKING_SECONDS ? demo->options->timeout : ASKING_SECONDS;
	double end = clock_now() + patience;
	do {
		for (int i = 0; i < demo->state.nodes; i++)
			if (!demo->state.node[i].answered)
				demo_question(&asker[i], demo->state.node[i].name, report);
		await_answers(demo, asker);
		if (take_answers(demo, asker) == demo->state.nodes) {
			demo->asked = demo_since(demo);
			return 0;
		}
		demo_wait(demo, 2000);
	} while (!demo->interrupted && clock_now() < end);
	for (int i = 0; i < demo->state.nodes; i++)
		if (!demo->state.node[i].answered)
			report_error(report, demo->state.node[i].name,
				     "reported that it is healthy, but not when asked over ssh: %s",
				     demo->answer[i].complaint);
	return -1;
}
