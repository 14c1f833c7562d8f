/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "demo.h"

#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/read_file.h"
#include "demo_answer.h"
#include "demo_result.h"
#include "plan/profile/profile_values.h"
#include "ringlet/commands.h"
#include "ringlet/load.h"
#include "ringlet/vm/vm_host.h"
#include "ringlet/vm/vm_lan.h"
#include "sys/os/await.h"
#include "sys/os/clock.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"

#define CONSOLE_LINES 25
#define CONSOLE_LIMIT (64U << 20)
#define STOP_SECONDS 60
#define UNSTEERED_CLOCK 6 /* for --clock auto, where the kernel has no counters to steer by */

static bool choose_accel(const struct demo *demo, struct report *report)
{
	if (demo->options->clock > 1)
		return false; /* KVM's machines read the processor's own clock */
	if (demo->options->accel != ACCEL_TRY)
		return demo->options->accel == ACCEL_KVM;
	if (access("/dev/kvm", F_OK) == 0) {
		puts("Testing whether KVM works on this machine ...");
		fflush(stdout);
	}
	return vm_host_kvm(demo->site.folder, demo->site.base, report);
}

/* Called before the run folder becomes the current one, because a person's path is relative to the old one. */
static int find_guest(struct demo *demo, struct report *report)
{
	const struct demo_options *o = demo->options;
	if (o->no_guests)
		return 0;
	demo->guest = realpath(o->guest ? o->guest : own_file(DEMO_GUEST_IMAGE, "/usr/share/ringlet/guest.raw"), NULL);
	if (!demo->guest && o->guest)
		return report_error(report, o->guest, "%s", strerror(errno)), 1;
	if (o->debian && !(demo->debian = realpath(o->debian, NULL)))
		return report_error(report, o->debian, "%s; 'make debian' makes the image", strerror(errno)), 1;
	demo->has_debian = demo->guest && demo->debian;
	return 0;
}

static int find_emulator(struct demo *demo, struct report *report)
{
	const char *name = demo->options->emulator;
	if (!name)
		return 0;
	demo->emulator = strchr(name, '/') ? realpath(name, NULL) : run_finds(name) ? xstrdup(name) : NULL;
	if (!demo->emulator || (demo->emulator[0] == '/' && access(demo->emulator, X_OK) < 0))
		return report_error(report, name, "is no program; --emulator needs a QEMU 10 or later"), 1;
	return 0;
}

static int emulate(struct demo *demo, struct report *report)
{
	int result = demo_site_emulated(&demo->site, report);
	if (result == 0 && demo->options->clock == DEMO_CLOCK_AUTO) {
		demo->clock = vm_clock_can_steer() ? VM_CLOCK_STEERED : UNSTEERED_CLOCK;
		report_add(report, SEVERITY_NOTE, "--clock",
			   "emulated machines need more time, so their clocks run slower than yours%s; all seconds "
			   "shown are theirs",
			   demo->clock == VM_CLOCK_STEERED ? " while they work or this PC is busy" : "");
	}
	return result == 0 && demo->clock == 1 ? demo_site_patient(&demo->site, report) : result;
}

/* Makes everything that a new cluster needs. */
static int make_new(struct demo *demo, struct report *report)
{
	const struct demo_options *o = demo->options;
	demo->clock = o->clock == DEMO_CLOCK_AUTO ? 1 : o->clock;
	int result = find_guest(demo, report);
	if (result == 0)
		result = find_emulator(demo, report);
	if (result == 0)
		result = demo_site_open(&demo->site, o->folder, o->profile, o->base, report);
	if (result == 0) {
		demo->kvm = choose_accel(demo, report);
		result = demo->kvm ? 0 : emulate(demo, report);
	}
	if (result == 0)
		result = demo_site_store(&demo->site, o->with_backups, report);
	if (result == 0) {
		unlink("result.json");
		unlink("commands.json");
		result = demo_site_fill(&demo->site, &o->wish, report);
	}
	return result;
}

static double machines_now(const void *clock)
{
	return vm_clock_now(clock);
}

/* The demo's own timeouts and figures go by the machines' clock, too. */
static int start_clock(struct demo *demo, const char *library, struct report *report)
{
	int result = vm_host_link_slow_clock(library, ".", report);
	if (result != 0)
		return result;
	demo->shared_clock = vm_clock_start(QEMU_SHARED_CLOCK, demo->clock, VM_PACE_REAL, report);
	if (!demo->shared_clock)
		return -1;
	clock_follow(machines_now, demo->shared_clock);
	return 0;
}

static int prepare(struct demo *demo)
{
	struct report report = REPORT_NULL;
	char *slow_clock = vm_host_slow_clock();
	int result = demo->options->resume ? demo_saved_open(demo, &report) : make_new(demo, &report);
	if (result == 0 && demo->clock != 1)
		result = start_clock(demo, slow_clock, &report);
	free(slow_clock);
	if (result == 0)
		result = demo_control_open(&demo->control, &report);
	if (result == 0)
		demo_state_init(&demo->state, &demo->site.loaded.cluster, demo->kvm);
	return say_and_end(&report, result);
}

static void say_failed(const struct demo *demo, const struct demo_node *node)
{
	const struct demo_stage *stage = demo_node_stage(node);
	const struct path path = path_format("%s.console", node->name);
	char *console = read_file(path.s, NULL, CONSOLE_LIMIT);
	struct text end = TEXT_NULL;

	printf("\n%s failed after %.0f s, %s%s: %s\n", node->name, node->end,
	       stage ? "in stage " : "before its first stage", stage ? stage->name : "", node->text);
	demo_console_end(&end, console ? console : "", CONSOLE_LINES);
	printf("--- the last lines of its console (%s/%s):\n%s---\n", demo->site.folder, path.s,
	       end.s ? end.s : "(empty)\n");
	text_free(&end);
	free(console);
}

static double finished_after(const struct demo_state *state)
{
	double latest = 0;
	for (int i = 0; i < state->nodes; i++)
		latest = state->node[i].end > latest ? state->node[i].end : latest;
	return latest;
}

static void say_guests(const struct demo *demo)
{
	double latest = -1;
	for (int i = 0; i < demo->live.guests; i++)
		latest = demo->live.guest[i].first > latest ? demo->live.guest[i].first : latest;
	for (int i = 0; i < demo->live.guests; i++)
		if (demo->live.guest[i].first < 0)
			return;
	if (latest >= 0)
		printf("Each node runs a guest; the last one answered on the LAN after %.1f s:", latest);
	for (int i = 0; i < demo->live.guests && latest >= 0; i++)
		printf(" %s %s%s", demo->live.guest[i].name, ipv4_text(demo->live.guest[i].address).s,
		       i + 1 < demo->live.guests ? "," : "\n");
	if (!demo->guest && !demo->options->no_guests)
		printf("No guests run, because " DEMO_GUEST_IMAGE " is missing; 'make guest' makes it.\n");
}

static void say_page(const struct demo *demo, const char *page)
{
	const struct profile *profile = &demo->site.loaded.profile;
	const char *hash = profile->root_password_hash;
	const struct path ca = path_format("%s/%s-ca.crt", demo->site.folder, profile->name);
	printf("Browser:   %s as root, password: ", page);
	if (hash)
		puts(password_hash_is_demo(hash) ? "ringlet" : "that of the profile");
	else
		printf("below [page] in %s/%s.secrets\n", demo->site.folder, profile->name);
	printf("           The same from");
	for (int i = 2; i <= demo->state.nodes; i++) {
		char *other = vm_login_page(i);
		printf(" %s: %s%s", demo->state.node[i - 1].name, other, i < demo->state.nodes ? "," : "\n");
		free(other);
	}
	if (access(ca.s, R_OK) == 0)
		printf("           Your browser gives no warning once you have imported %s as an authority.\n", ca.s);
}

static void say_ways_in(const struct demo *demo)
{
	char *page = vm_login_page(1);
	printf("Log in:    ssh -F %s/" VM_LOGIN_CONFIG " %s\n", demo->site.folder, demo->state.node[0].name);
	if (page)
		say_page(demo, page);
	if (demo->has_debian)
		puts("Debian:    open the screen of the guest 'debian' there, and log in as root, password: ringlet");
	free(page);
}

static void say_finished(const struct demo *demo)
{
	const char *folder = demo->site.folder;
	struct text text = TEXT_NULL;
	demo_view_stages(&text, &demo->state);
	text_add(&text, "\n");
	demo_answer_table(&text, &demo->state, demo->answer);
	printf("\n%s\nFinished %.1f s after power-on (%s). Asked over ssh, all %d nodes had confirmed it after %.1f "
	       "s.\n",
	       text.s, finished_after(&demo->state), demo->kvm ? "KVM" : "emulation", demo->state.nodes, demo->asked);
	if (demo->shared_clock)
		printf("All seconds are those of the machines, whose clocks ran %.1f times slower; by yours, %.0f s "
		       "have passed.\n",
		       demo_slower(demo), demo_since(demo) * demo_slower(demo));
	say_guests(demo);
	say_ways_in(demo);
	printf("Times:     %s/result.json\n", folder);
	text_free(&text);
}

/* Prints the outcome and writes result.json. */
static void tell(struct demo *demo, bool finished, struct report *report)
{
	double seconds = finished ? finished_after(&demo->state) : demo_since(demo);
	unsigned slower = (unsigned)(demo_slower(demo) + 0.5);
	char *result = demo_result(&demo->state, &demo->live, finished, seconds, demo->kvm, slower);
	publish("result.json", result, strlen(result), 0644, report);
	free(result);
	if (finished) {
		say_finished(demo);
		return;
	}
	for (int i = 0; i < demo->state.nodes; i++)
		if (demo->state.node[i].outcome == DEMO_FAILED)
			say_failed(demo, &demo->state.node[i]);
	if (demo->interrupted)
		printf("\nStopped after %.0f s, before the cluster was finished.\n", seconds);
	fflush(stdout);
}

static bool install(struct demo *demo, struct report *report)
{
	if (demo_start(demo, report) < 0)
		return false;
	demo_watch(demo);
	return demo_state_outcome(&demo->state) == DEMO_FINISHED && demo_ask(demo, report) == 0;
}

/* Runs the finished cluster until somebody ends the demo. Returns the exit status. */
static int follow(struct demo *demo, struct report *report)
{
	const char *last = demo->state.node[demo->state.nodes - 1].name;
	printf("\nThe cluster keeps running. Break something and watch it recover: type 'kill %s', for example.\n"
	       "'help' lists all commands; 'quit' or ^C ends the demo. From another terminal:\n"
	       "  ringlet demo --dir %s --tell 'kill %s'\n"
	       "  ringlet demo --dir %s --stop\n"
	       "\n",
	       last, demo->site.folder, last, demo->site.folder);
	fflush(stdout);
	int result = demo_follow(demo, report);
	say_and_end(report, 0);
	return result == 0 ? EXIT_FINE : EXIT_TROUBLE;
}

static int go_on(struct demo *demo)
{
	struct report report = REPORT_NULL;
	live_state_init(&demo->live, &demo->site.loaded.cluster, 0);
	int result = demo_start(demo, &report);
	if (result == 0)
		result = demo_resume(demo, &report);
	if (result < 0)
		return say_and_end(&report, result);
	printf("The saved cluster goes on, %.1f s after the start of its machines (%s).\n", demo_since(demo),
	       demo->kvm ? "KVM" : "emulation");
	say_ways_in(demo);
	demo_follow_begin(demo);
	return follow(demo, &report);
}

static int run_machines(struct demo *demo)
{
	struct report report = REPORT_NULL;
	bool finished = install(demo, &report), guests = true;
	live_state_init(&demo->live, &demo->site.loaded.cluster, demo_since(demo));
	if (finished)
		demo_follow_begin(demo);
	if (finished && demo->guest) {
		puts("\nThe cluster is healthy, and takes commands while its guests are made.");
		say_ways_in(demo);
		putchar('\n');
		fflush(stdout);
		guests = demo_guests(demo, &report) == 0;
		demo_terminal_put(&demo->terminal, "", 0); /* the summary takes the place of the board */
	}
	tell(demo, finished, &report);
	say_and_end(&report, 0);
	if (!finished)
		return EXIT_TROUBLE;
	if (demo->options->exit || demo->interrupted)
		return guests ? EXIT_FINE : EXIT_TROUBLE;
	return follow(demo, &report);
}

int demo_run(const struct demo_options *options)
{
	struct demo demo = {.options = options,
			    .site = DEMO_SITE_NULL,
			    .input = DEMO_INPUT_NULL,
			    .control = DEMO_CONTROL_NULL,
			    .station = VM_STATION_NULL};
	demo.signals = await_signal_fd((const int[]){SIGINT, SIGTERM, SIGHUP, SIGCHLD, SIGWINCH, 0});
	/* If the terminal or pipe goes away, the demo must still end its machines. */
	signal(SIGPIPE, SIG_IGN);
	for (int i = 0; i < NODES_MAX; i++) {
		demo.tail[i].fd = -1;
		demo.events[i] = (struct vm_events)VM_EVENTS_NULL;
	}
	demo_terminal_open(&demo.terminal);

	int status = prepare(&demo);
	if (status == EXIT_FINE) {
		status = options->resume ? go_on(&demo) : run_machines(&demo);
		demo_follow_end(&demo);
		/* A shutdown takes minutes under emulation, and only disks that are kept need one. */
		bool shut_down = options->exit && options->keep && status == EXIT_FINE && !demo.interrupted;
		if (shut_down)
			puts("Powering off ...");
		fflush(stdout);
		demo_end(&demo, shut_down);
		if (demo.saved)
			demo_saved_close(&demo);
		else if (!options->keep)
			demo_site_remove_images(&demo.site);
	}
	for (int i = 0; i < NODES_MAX; i++)
		demo_answer_free(&demo.answer[i]);
	clock_follow(NULL, NULL);
	vm_clock_stop(demo.shared_clock);
	free(demo.said);
	free(demo.guest);
	free(demo.debian);
	free(demo.emulator);
	live_state_free(&demo.live);
	demo_control_close(&demo.control);
	vm_station_close(&demo.station);
	demo_state_free(&demo.state);
	demo_site_close(&demo.site);
	close(demo.signals);
	return status;
}

int demo_stop(const char *folder)
{
	pid_t pid = demo_site_owner(folder);
	if (pid <= 0) {
		fprintf(stderr, "%s: no demo runs in this folder\n", folder);
		return EXIT_REFUSED;
	}
	/* The lock told us the process. If it ended just now, its number is hardly in use again. */
	if (kill(pid, SIGTERM) < 0) {
		fprintf(stderr, "%s: process %d: %s\n", folder, (int)pid, strerror(errno));
		return EXIT_TROUBLE;
	}
	for (double end = clock_now() + STOP_SECONDS; demo_site_owner(folder) == pid; usleep(100000)) {
		if (clock_now() > end) {
			fprintf(stderr, "%s: process %d does not end\n", folder, (int)pid);
			return EXIT_TROUBLE;
		}
	}
	printf("%s: the demo has ended\n", folder);
	return EXIT_FINE;
}
