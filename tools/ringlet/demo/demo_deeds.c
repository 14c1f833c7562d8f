/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Carries out the commands that a running demo is given. demo_follow.c watches what they cause. Commands that take
 * their time are jobs: processes beside the demo, which goes on meanwhile.
 */
#include <stdlib.h>
#include <string.h>

#include "base/read_file.h"
#include "demo.h"
#include "plan/cluster/fencing.h"
#include "ringlet/commands.h"
#include "ringlet/vm/vm_lan.h"
#include "ringlet/vm/vm_qmp.h"

#define ANSWER_LIMIT (1U << 20)
#define ROWS_FOR_HELP 30 /* and one per node: what the whole help needs on the board */
#define GOES_ON 2	 /* the command has become a job */

struct deed {
	struct demo *demo;
	const struct demo_command *command;
	int i; /* index of its node */
	const char *name;
	size_t number;
	int caller;
	struct report *report;
};

static int refuse(const struct deed *deed, const char *why)
{
	report_error(deed->report, deed->name, "%s", why);
	return 1;
}

static int tell_machine(const struct deed *deed, const char *command)
{
	if (!demo_is_on(deed->demo, deed->i))
		return refuse(deed, "it is off");
	return vm_qmp(deed->name, command, NULL, deed->report);
}

/* argv ends in NULL. GOES_ON; -1 with a report. */
static int start_job(const struct deed *deed, char *const *argv)
{
	struct demo *demo = deed->demo;
	int k = 0;
	while (k < DEMO_JOBS && demo->job[k].busy)
		k++;
	if (k == DEMO_JOBS)
		return report_error(deed->report, NULL,
				    "%d commands are still running; wait until one of them has finished", DEMO_JOBS);
	struct demo_job *job = &demo->job[k];
	const struct path log = path_format("command%d.out", k + 1);
	*job = (struct demo_job){.busy = true, .deed = deed->number, .caller = deed->caller, .command = *deed->command};
	int result = vm_process_start(&job->process, deed->name, argv, log.s, deed->report);
	job->busy = result == 0;
	return result == 0 ? GOES_ON : result;
}

static int run_on_node(const struct deed *deed, const char *command)
{
	char *const argv[] = {"ssh", "-F", VM_LOGIN_CONFIG, (char *)deed->name, (char *)command, NULL};
	return demo_is_on(deed->demo, deed->i) ? start_job(deed, argv) : refuse(deed, "it is off");
}

/* --- power ---------------------------------------------------------------------------------- */

static int kill_node(const struct deed *deed)
{
	struct demo *demo = deed->demo;
	if (!demo_is_on(demo, deed->i))
		return refuse(deed, "it is already off");
	vm_process_kill(&demo->machine[deed->i]);
	live_state_power(&demo->live, deed->i + 1, false, "", demo_since(demo));
	return 0;
}

static int start_node(const struct deed *deed)
{
	struct demo *demo = deed->demo;
	if (demo_is_on(demo, deed->i))
		return refuse(deed, "it is already on; 'reset' restarts it");
	if (demo_power_on(demo, deed->i, deed->report) < 0)
		return -1;
	live_state_power(&demo->live, deed->i + 1, true, "", demo_since(demo));
	return 0;
}

static int rebuild_node(const struct deed *deed)
{
	if (demo_is_on(deed->demo, deed->i))
		kill_node(deed);
	if (demo_replace(deed->demo, deed->i, deed->report) < 0)
		return -1;
	return start_node(deed);
}

/* All are off before the first one starts again: nothing is left that could help the others. */
static int burn_all(const struct deed *deed)
{
	struct demo *demo = deed->demo;
	struct deed one = *deed;
	int result = 0;
	for (one.i = 0; one.i < demo->state.nodes; one.i++)
		if (demo_is_on(demo, one.i))
			kill_node(&one);
	for (one.i = 0; one.i < demo->state.nodes && result == 0; one.i++)
		result = demo_replace(demo, one.i, deed->report);
	for (one.i = 0; one.i < demo->state.nodes && result == 0; one.i++)
		result = start_node(&one);
	return result;
}

/* The fire follows when this job has ended well. After an earlier fire, the repository has another owner. */
static int back_up_and_burn(const struct deed *deed)
{
	struct demo *demo = deed->demo;
	struct deed one = *deed;
	while (one.i < demo->state.nodes && !demo_is_on(demo, one.i))
		one.i++;
	if (!demo->options->with_backups || one.i == demo->state.nodes)
		return burn_all(deed);
	one.name = demo->state.node[one.i].name;
	return run_on_node(&one, "ringctl backup take-over >/dev/null 2>&1; ringctl backup now || ! echo nothing burns "
				 "without a backup");
}

static int freeze_node(const struct deed *deed, bool frozen)
{
	int result = tell_machine(deed, frozen ? "stop" : "cont");
	if (result == 0)
		live_state_freeze(&deed->demo->live, deed->command->node, frozen, demo_since(deed->demo));
	return result;
}

/* Waits a second, so that ssh has ended by then: without the node it would hang. */
#define PANIC "nohup sh -c 'sleep 1; echo c >/proc/sysrq-trigger' >/dev/null 2>&1 </dev/null &"

/* --- cables and disks ----------------------------------------------------------------------- */

static int turn_cable(const struct deed *deed, bool in)
{
	const struct demo_command *command = deed->command;
	bool cut = command->cable ? deed->demo->cut[command->cable - 1] : deed->demo->done[deed->i].lan_cut;
	if (cut != in)
		return refuse(deed, in ? "the cable is already plugged in" : "the cable is already pulled");
	return demo_cable(deed->demo, command->node, command->cable, in, deed->report) == 0 ? 0 : -1;
}

/* Runs 'ringlet vm' as a job, because the node may take its time to release a disk. */
static int move_disk(const struct deed *deed)
{
	char disk[12], *profile = deed->demo->site.loaded.profile.path;
	bool pull = deed->command->verb == DEMO_PULL;
	char *const argv[] = {"/proc/self/exe",
			      "vm",
			      profile,
			      (char *)deed->name,
			      "--dir",
			      ".",
			      pull ? "--pull" : "--insert",
			      disk,
			      NULL};
	snprintf(disk, sizeof disk, "%u", deed->command->disk);
	return start_job(deed, argv);
}

static int turn_disk(const struct deed *deed)
{
	struct demo *demo = deed->demo;
	unsigned *without = &demo->done[deed->i].without, bit = 1U << deed->command->disk;
	bool pull = deed->command->verb == DEMO_PULL, pulled = *without & bit;
	if (pull == pulled)
		return refuse(deed, pull ? "that disk is already pulled" : "that disk is already in; use 'pull' first");
	if (deed->command->blank && demo_site_blank(&demo->site, deed->i, deed->command->disk, deed->report) < 0)
		return -1;
	if (demo_is_on(demo, deed->i))
		return move_disk(deed);
	*without ^= bit;
	return 0;
}

/* --- the whole ------------------------------------------------------------------------------ */

/* The demo's commands have no options, and its guests lose nothing by a reboot. */
static const char *move_option(const struct deed *deed)
{
	return cluster_fails_over(deed->demo->live.cluster) ? "" : " --shut-down";
}

static int take_home(const struct deed *deed)
{
	char *command = xasprintf("ringctl home %s%s", deed->command->volume, move_option(deed));
	int result = run_on_node(deed, command);
	free(command);
	return result;
}

/* Returns 0, 1 (refused), -1 (failed) or GOES_ON; 1 and -1 with a report. */
static int act(const struct deed *deed)
{
	switch (deed->command->verb) {
	case DEMO_KILL:
		return kill_node(deed);
	case DEMO_START:
		return start_node(deed);
	case DEMO_RESET:
		return tell_machine(deed, "system_reset");
	case DEMO_BUTTON:
		return tell_machine(deed, "system_powerdown");
	case DEMO_FREEZE:
		return freeze_node(deed, true);
	case DEMO_THAW:
		return freeze_node(deed, false);
	case DEMO_PANIC:
		return run_on_node(deed, PANIC);
	case DEMO_REBUILD:
		return rebuild_node(deed);
	case DEMO_BURN:
		return back_up_and_burn(deed);
	case DEMO_CUT:
		return turn_cable(deed, false);
	case DEMO_PLUG:
		return turn_cable(deed, true);
	case DEMO_PULL:
	case DEMO_PUT:
		return turn_disk(deed);
	case DEMO_DRAIN:
		return run_on_node(deed, path_format("ringctl drain%s", move_option(deed)).s);
	case DEMO_UNDRAIN:
		return run_on_node(deed, "ringctl undrain");
	case DEMO_HOME:
		return take_home(deed);
	case DEMO_ON:
		return run_on_node(deed, deed->command->rest);
	case DEMO_SAVE:
		return demo_save(deed->demo, deed->report);
	default:
		return 0;
	}
}

/* Makes the output of a command safe for the board: whole lines without control characters. */
static char *harmless(const char *said)
{
	size_t length = strlen(said);
	char *copy = xasprintf("%s%s", said, length && said[length - 1] != '\n' ? "\n" : "");
	for (char *s = copy; *s; s++)
		if (((unsigned char)*s < ' ' && *s != '\n') || *s == 0x7f)
			*s = ' ';
	return copy;
}

void demo_answer_caller(struct demo *demo, int caller, int status, const char *said)
{
	said = said ? said : "";
	demo_control_answer(&demo->control, caller, status, said);
	if (!demo->terminal.live && (caller == DEMO_NOBODY || status > 0))
		fputs(said, stdout);
	fflush(stdout);
	if (caller != DEMO_NOBODY)
		return;
	free(demo->said);
	demo->said = demo->terminal.live ? harmless(said) : xstrdup(said);
}

/* The messages of a report as text. The caller frees it. */
static char *report_words(const struct report *report)
{
	char *words = NULL;
	size_t length = 0;
	FILE *file = open_memstream(&words, &length);
	report_print(report, file, false);
	fclose(file);
	return words;
}

static void do_command(struct demo *demo, const char *line, const struct demo_command *command, int caller)
{
	struct report report = REPORT_NULL;
	demo_tell_news(demo);
	size_t number = live_state_command(&demo->live, line, demo_since(demo));
	if (!demo->terminal.live)
		printf("%s\n", line);
	struct deed deed = {.demo = demo, .command = command, .number = number, .caller = caller, .report = &report};
	if (command->node) {
		deed.i = command->node - 1;
		deed.name = demo->state.node[deed.i].name;
	}
	int result = act(&deed);
	if (result != 1 && command->verb != DEMO_ON && command->verb != DEMO_SAVE)
		live_state_doubt(&demo->live, demo_since(demo));
	if (result != GOES_ON) {
		int status = result == 0 ? EXIT_FINE : result > 0 ? EXIT_REFUSED : EXIT_TROUBLE;
		char *said = report_words(&report);
		live_state_end(&demo->live, number, status, said);
		demo_answer_caller(demo, caller, status, said);
		free(said);
	}
	report_free(&report);
	demo->ask_again = 0;
}

static void answer_status(struct demo *demo, int caller)
{
	struct text text = TEXT_NULL;
	double now = demo_since(demo);
	demo_board_nodes(&text, &demo->live, now, &demo_board_plain);
	demo_board_deed(&text, live_state_last(&demo->live), now, SIZE_MAX);
	demo_answer_caller(demo, caller, EXIT_FINE, text.s);
	text_free(&text);
}

static void answer_help(struct demo *demo, int caller)
{
	struct text text = TEXT_NULL;
	const struct demo_screen *screen = &demo->terminal.screen;
	/* The board of a small terminal has no room for a line per command. */
	if (caller == DEMO_NOBODY && demo->terminal.live && screen->rows < demo->state.nodes + ROWS_FOR_HELP) {
		demo_command_names(&text, screen->columns);
		text_add(&text, "'ringlet demo --help' explains them.\n");
	} else {
		demo_command_help(&text, "");
	}
	demo_answer_caller(demo, caller, EXIT_FINE, text.s);
	text_free(&text);
}

void demo_obey(struct demo *demo, const char *line, int caller)
{
	struct demo_command command;
	struct text wrong = TEXT_NULL;
	if (demo_command_parse(&command, line, &demo->site.hardware, &wrong) < 0) {
		text_add(&wrong, "\n");
		demo_answer_caller(demo, caller, EXIT_REFUSED, wrong.s);
	} else if (command.verb == DEMO_HELP) {
		answer_help(demo, caller);
	} else if (command.verb == DEMO_QUIT) {
		demo->interrupted = true;
		demo_answer_caller(demo, caller, EXIT_FINE, "");
	} else if (!demo->runs) {
		demo_answer_caller(
			demo, caller, EXIT_REFUSED,
			"the cluster is still being installed; until it is healthy, only 'help' and 'quit' work\n");
	} else if (command.verb == DEMO_STATUS) {
		answer_status(demo, caller);
	} else {
		do_command(demo, line, &command, caller);
	}
	text_free(&wrong);
}

/* --- jobs ----------------------------------------------------------------------------------- */

/* Remembers that a disk was pulled or put back. */
static void note_disk(struct demo *demo, const struct demo_command *command)
{
	unsigned *without = &demo->done[command->node - 1].without;
	if (command->verb == DEMO_PULL)
		*without |= 1U << command->disk;
	else if (command->verb == DEMO_PUT)
		*without &= ~(1U << command->disk);
}

static void end_job(struct demo *demo, struct demo_job *job)
{
	char *said = read_file(job->process.log, NULL, ANSWER_LIMIT);
	int status = job->process.status < 0 ? EXIT_TROUBLE : job->process.status;
	struct report report = REPORT_NULL;
	if (status == 0 && job->command.verb != DEMO_BURN) {
		note_disk(demo, &job->command);
	} else if (status == 0 && burn_all(&(struct deed){.demo = demo, .report = &report}) != 0) {
		free(said);
		said = report_words(&report);
		status = EXIT_TROUBLE;
	}
	report_free(&report);
	live_state_end(&demo->live, job->deed, status, said);
	demo_answer_caller(demo, job->caller, status, said);
	vm_process_free(&job->process);
	job->busy = false;
	free(said);
}

void demo_jobs_take(struct demo *demo)
{
	for (int k = 0; k < DEMO_JOBS; k++)
		if (demo->job[k].busy && vm_process_ended(&demo->job[k].process))
			end_job(demo, &demo->job[k]);
}

void demo_jobs_stop(struct demo *demo)
{
	for (int k = 0; k < DEMO_JOBS; k++) {
		if (!demo->job[k].busy)
			continue;
		vm_process_stop(&demo->job[k].process, 1);
		vm_process_free(&demo->job[k].process);
		demo->job[k].busy = false;
	}
}
