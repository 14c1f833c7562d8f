/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The last stage: each node gets a small guest, and the first one the Debian guest, if that is wanted. They are made
 * with 'ringctl guest import', as a person would do it. A guest counts as running when it answers on the LAN.
 * The demo takes commands meanwhile, so a volume may fail over. Its guest is then made on the other node.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/read_file.h"
#include "base/text.h"
#include "demo.h"
#include "ringlet/vm/vm_lan.h"
#include "ringlet/vm/vm_wires.h"
#include "sys/os/clock.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"

/* Without any step of any guest: on an emulated node, libvirt examines its QEMU for minutes. */
#define GUESTS_SECONDS 600
#define TRIES 20

/* --- image and command --------------------------------------------------------------------- */

/* Both kinds of guest read their settings in the second sector of their disk (tools/lab/guest/main.c). */
#define SECTOR 512
#define SETTINGS_AT (1 * SECTOR)

#define IMAGE_LIMIT (64U << 20)

struct kind {
	const char *stage, *suffix, *options;
};
static const struct kind small = {"guest", "raw", "--memory 32M --headless"};
static const struct kind debian = {"debian", "qcow2", "--memory 256M"};

/* The Debian guest is the last one. */
static const struct kind *kind_of(const struct demo *demo, int i)
{
	return i < demo->state.nodes ? &small : &debian;
}

static struct demo_node *node_of(struct demo *demo, int i)
{
	return &demo->state.node[i < demo->state.nodes ? i : 0];
}

static char *image_of(const struct demo *demo, int i)
{
	return xasprintf("%s.%s", demo->live.guest[i].name, kind_of(demo, i)->suffix);
}

static int stamp_small(const char *from, const char *to, const char *settings, struct report *report)
{
	size_t length = 0;
	char *image = read_file(from, &length, IMAGE_LIMIT);
	int result = -1;
	if (!image)
		return report_error(report, from, "%s", strerror(errno));
	if (length < SETTINGS_AT + SECTOR) {
		report_error(report, from, "is too small for the image of a guest: %zu bytes", length);
	} else {
		memcpy(image + SETTINGS_AT, settings, SECTOR);
		result = publish(to, image, length, 0644, report);
	}
	free(image);
	return result;
}

static int stamp_debian(const char *from, const char *to, const char *settings, struct report *report)
{
	struct run copy = {.argv = RUN_ARGV("cp", "--no-preserve=mode", from, to)};
	struct run write = {.argv = RUN_ARGV("qemu-io", "-f", "qcow2", "-c", "write -s debian.settings 512 512", to)};
	int result = publish("debian.settings", settings, SECTOR, 0644, report);
	if (result == 0)
		result = run_checked_with(&copy, from, report);
	if (result == 0)
		result = run_checked_with(&write, from, report);
	unlink("debian.settings");
	return result;
}

/* Copies the image of guest [i], with its name, its address and the demo's ssh key. 0; -1 with a report. */
static int make_image(const struct demo *demo, int i, const char *to, struct report *report)
{
	const struct live_guest *guest = &demo->live.guest[i];
	char settings[SECTOR] = "", *key = vm_login_key(report);
	if (!key)
		return -1;
	text_fit(settings, sizeof settings, "ringlet guest\nname=%s\naddress=%s\nprefix=%u\nkey=%s\n", guest->name,
		 ipv4_text(guest->address).s, (unsigned)demo->site.loaded.profile.network.prefix, key);
	free(key);
	return kind_of(demo, i) == &small ? stamp_small(demo->guest, to, settings, report)
					  : stamp_debian(demo->debian, to, settings, report);
}

/*
 * The command that makes a guest of the image on its standard input. One login does it all, as each costs seconds.
 * If ssh is ended halfway, the command goes on, and only the size shows that the image is cut off.
 */
static char *import_command(const struct demo *demo, int i, const char *image, bool again)
{
	const struct kind *kind = kind_of(demo, i);
	const char *name = demo->live.guest[i].name;
	const char *volume = demo->site.loaded.cluster.volume[demo->live.guest[i].volume - 1].name;
	struct text command = TEXT_NULL;
	struct stat whole = {0};
	stat(image, &whole); /* without the image, ssh is not started */
	text_add(&command, "cat >/var/tmp/%s && test $(stat -c %%s /var/tmp/%s) = %lld || exit; ", image, image,
		 (long long)whole.st_size);
	if (again)
		text_add(&command, "until mountpoint -q /srv/%s; do sleep 1; done; test -d /srv/%s/guests/%s || ",
			 volume, volume, name);
	text_add(&command, "ringctl guest import %s /var/tmp/%s --volume %s --network lan %s --no-wait%s", name, image,
		 volume, kind->options, demo->kvm || demo->emulator ? "" : " --emulate");
	return text_take(&command);
}

/* --- steps --------------------------------------------------------------------------------- */

enum step { WAIT, MAKE, ANSWER, THERE, FAILED };

struct making {
	enum step step;
	int node;   /* the number of the node that had its volume when the import began */
	bool again; /* the volume has moved, so it may not be mounted yet, or have the guest already */
	int failures;
	struct vm_process process;
	char *why; /* set if it failed */
};

static void tell_stage(struct demo *demo, int i, enum event_state state, const char *text)
{
	struct demo_event event = {.state = state, .percent = -1};
	double now = demo_since(demo);
	demo_text_copy(event.stage, sizeof event.stage, kind_of(demo, i)->stage);
	demo_text_copy(event.text, sizeof event.text, text);
	demo_state_after(node_of(demo, i), &event, now);
	demo_terminal_line(&demo->terminal, node_of(demo, i), &event, now);
	if (demo->terminal.live && state != EVENT_DONE) /* the board notes the first answer by itself */
		live_state_note(&demo->live, now, "%s: %s", demo->live.guest[i].name, text);
}

/* The number of the node that has the volume of guest [i]; 0: none. */
static int primary_of(const struct demo *demo, int i)
{
	return demo->live.place[demo->live.guest[i].volume - 1];
}

static void give_up(struct demo *demo, struct making *making, int i, char *why)
{
	making->why = why;
	making->step = FAILED;
	tell_stage(demo, i, EVENT_FAILED, why);
}

static void fail(struct demo *demo, struct making *making, int i, const char *what)
{
	give_up(demo, making, i,
		xasprintf("%s: %s", what, making->process.end ? making->process.end : "it could not be started"));
}

static void start(struct demo *demo, struct making *making, int i, char *const *argv, const char *input)
{
	char *log = xasprintf("%s.%s.log", node_of(demo, i)->name, kind_of(demo, i)->stage);
	vm_process_free(&making->process);
	if (vm_process_feed(&making->process, demo->live.guest[i].name, argv, input, log, NULL) < 0)
		fail(demo, making, i, argv[0]);
	free(log);
}

/* Each guest has its own image, which contains its name and address. */
static void make(struct demo *demo, struct making *making, int i)
{
	struct report report = REPORT_NULL;
	making->node = primary_of(demo, i);
	making->again |= making->node != demo->site.loaded.cluster.volume[demo->live.guest[i].volume - 1].prefers;
	char *image = image_of(demo, i), *node = (char *)demo->state.node[making->node - 1].name;
	making->step = MAKE;
	tell_stage(demo, i, EVENT_START, "ringctl imports its image");
	if (make_image(demo, i, image, &report) < 0) {
		give_up(demo, making, i, xstrdup(report.messages[0].text));
	} else {
		char *command = import_command(demo, i, image, making->again);
		start(demo, making, i, (char *[]){"ssh", "-F", VM_LOGIN_CONFIG, node, command, NULL}, image);
		free(command);
	}
	report_free(&report);
	free(image);
}

static void welcome(struct demo *demo, struct making *making, int i)
{
	char *words = xasprintf("%s answers at %s", demo->live.guest[i].name, ipv4_text(demo->live.guest[i].address).s);
	tell_stage(demo, i, EVENT_DONE, words);
	making->step = THERE;
	free(words);
}

/* Begins the next step if the last one is finished. */
static void go_on(struct demo *demo, struct making *making, int i)
{
	if (making->step == ANSWER && demo->live.guest[i].answers)
		welcome(demo, making, i);
	if (making->step == MAKE && making->node != primary_of(demo, i)) {
		vm_process_kill(&making->process);
		making->step = WAIT;
		making->again = true;
		tell_stage(demo, i, EVENT_PROGRESS, "waiting for its volume");
	}
	if (making->step != MAKE || !vm_process_ended(&making->process))
		return;
	/* A command may have taken its node away, which the board has not seen yet. */
	if (making->process.status != 0 && demo->live.deeds > 1 && ++making->failures < TRIES) {
		making->step = WAIT;
		making->again = true;
	} else if (making->process.status != 0) {
		fail(demo, making, i, "it could not be imported");
	} else {
		tell_stage(demo, i, EVENT_PROGRESS, "it starts");
		making->step = ANSWER;
	}
}

static bool is_open(const struct making *making, int count)
{
	for (int i = 0; i < count; i++)
		if (making[i].step < THERE)
			return true;
	return false;
}

/* A node shows one stage at a time, so the Debian guest waits for the small one. */
static bool may_begin(const struct demo *demo, const struct making *making, int i)
{
	return making[i].step == WAIT && primary_of(demo, i) && (kind_of(demo, i) == &small || making[0].step >= THERE);
}

static int make_all(struct demo *demo, struct making *making, struct report *report)
{
	double last_step = clock_now();
	while (!demo->interrupted && is_open(making, demo->live.guests) && clock_now() < last_step + GUESTS_SECONDS) {
		for (int i = 0; i < demo->live.guests; i++) {
			enum step before = making[i].step;
			if (may_begin(demo, making, i))
				make(demo, &making[i], i);
			go_on(demo, &making[i], i);
			if (making[i].step != before)
				last_step = clock_now();
		}
		if (demo_tick(demo, report) < 0)
			return -1;
	}
	return 0;
}

int demo_guests_expect(struct demo *demo, struct report *report)
{
	const struct cluster *cluster = &demo->site.loaded.cluster;
	struct vm_lan_plan plan;
	if (vm_lan_addresses(&plan, cluster, report) < 0)
		return -1;
	for (int i = 0; i < cluster->n; i++) {
		char name[LIVE_GUEST_NAME];
		if (!plan.observer || !plan.guest[i] || (demo->has_debian && !plan.debian))
			return report_error(report, cluster->profile->path,
					    "the network has too few free addresses for guests; use --no-guests");
		snprintf(name, sizeof name, "guest%d", i + 1);
		live_state_add_guest(&demo->live, name, plan.guest[i], cluster->node[i].own);
	}
	if (demo->has_debian)
		live_state_add_guest(&demo->live, "debian", plan.debian, cluster->node[0].own);
	return vm_station_open(&demo->station, vm_switch_observer(cluster->n, 0), plan.observer, report);
}

static void remove_copy(const struct demo *demo, int i)
{
	char *image = image_of(demo, i);
	unlink(image);
	free(image);
}

int demo_guests(struct demo *demo, struct report *report)
{
	struct making making[LIVE_GUESTS] = {0};
	int result = demo_guests_expect(demo, report);
	if (result < 0)
		return -1;
	demo->makes_guests = true;
	result = make_all(demo, making, report);
	demo->makes_guests = false;
	bool cut_short = result < 0 || demo->interrupted;
	for (int i = 0; i < demo->live.guests; i++) {
		const char *name = demo->live.guest[i].name;
		vm_process_stop(&making[i].process, 1);
		if (making[i].step == FAILED)
			result = report_error(report, name, "%s", making[i].why);
		else if (making[i].step < THERE && !cut_short)
			result = report_error(report, name, "did not answer on the LAN within %d s", GUESTS_SECONDS);
		vm_process_free(&making[i].process);
		free(making[i].why);
		remove_copy(demo, i);
	}
	return result;
}
