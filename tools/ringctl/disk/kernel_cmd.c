/* SPDX-License-Identifier: GPL-3.0-or-later */
/* ringctl kernel: the trial of a new kernel (plan/disk/kernel.h), and what a person can do if it fails. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/reboot.h>
#include <unistd.h>

#include "base/json.h"
#include "base/read_file.h"
#include "base/text.h"
#include "ringctl/commands.h"
#include "ringctl/probe/gather.h"
#include "ringctl/self.h"
#include "sys/host/kernel_files.h"
#include "sys/log/event_log.h"
#include "sys/os/await.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"
#include "sys/pacemaker/probe_cluster.h"

#define TRIAL_SECONDS 600 /* ringlet-trial.service has a longer limit */

/* On trial a kernel that is stuck panics, and a panic restarts the machine; so does an initramfs that gives up. */
#define TRIAL_WORDS                                                                                                    \
	KERNEL_TRIAL_WORD " panic=10 oops=panic softlockup_panic=1 nmi_watchdog=panic sysctl.kernel.hung_task_panic=1"
#define TRIAL_OVER "kernel.softlockup_panic=0", "kernel.hardlockup_panic=0", "kernel.hung_task_panic=0"

struct job {
	const char *root;
	bool json;
	struct kernel_facts facts;
	enum kernel_state state;
	struct report report;
};

static int outcome(int result)
{
	return result < 0 ? EXIT_TROUBLE : EXIT_FINE;
}

/* --- for people ------------------------------------------------------------------------------ */

static int show(struct job *job)
{
	const struct kernel_facts *f = &job->facts;
	const char *const rows[][2] = {{"running", f->running},
				       {"starts", f->good.version},
				       {"previous", f->previous.version},
				       {"newest", f->newest.version}};
	struct json_object *o = json_object_new_object();
	char *news = kernel_status_text(f);
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		json_put_text(o, rows[i][0], rows[i][1]);
		if (!job->json)
			printf("%-9s %s\n", rows[i][0], *rows[i][1] ? rows[i][1] : "unknown");
	}
	json_put_string(o, "state", kernel_state_name(job->state));
	json_put_bool(o, "by_trial", f->by_trial);
	json_put_string(o, "message", news);
	if (job->json)
		json_print(json_object_get(o));
	else if (news)
		puts(news);
	json_object_put(o);
	free(news);
	return job->state == KERNEL_FAILED ? EXIT_UNWELL : EXIT_FINE;
}

static bool has_failed(struct job *job)
{
	if (job->state != KERNEL_FAILED && job->state != KERNEL_SKIPPED)
		report_error(&job->report, NULL, "no trial of a kernel has failed here");
	return !job->report.errors;
}

static int shown_again(struct job *job, int result)
{
	kernel_probe(&job->facts, job->root);
	job->state = kernel_state(&job->facts);
	return result < 0 ? EXIT_TROUBLE : show(job);
}

static int retry(struct job *job)
{
	return has_failed(job) ? shown_again(job, kernel_trial_forget(job->root, &job->report)) : EXIT_UNWELL;
}

static int skip(struct job *job)
{
	return has_failed(job) ? shown_again(job, kernel_trial_annotate(job->root, "skipped", "", &job->report))
			       : EXIT_UNWELL;
}

static int accept_newest(struct job *job)
{
	if (job->state == KERNEL_UNKNOWN || job->state == KERNEL_CURRENT) {
		report_error(&job->report, NULL, "there is no new kernel or initramfs here");
		return EXIT_UNWELL;
	}
	int result = kernel_trial_begin(job->root, job->facts.newest.version, &job->report);
	return shown_again(job, result < 0 ? -1 : kernel_trial_pass(job->root, &job->report));
}

/* --- for systemd and dpkg -------------------------------------------------------------------- */

static int sync_links(struct job *job)
{
	return outcome(kernel_sync(job->root, &job->report));
}

static bool restarts(void)
{
	char *jobs = run_output(RUN_ARGV("systemctl", "list-jobs", "--no-legend", "reboot.target"), 0, NULL, NULL);
	bool found = jobs && strstr(jobs, "reboot.target");
	free(jobs);
	return found;
}

/* At each shutdown. The record comes first: a trial without one would be repeated for ever. */
static int load(struct job *job)
{
	if (job->state != KERNEL_WAITING || !restarts())
		return EXIT_FINE;
	struct report *report = &job->report;
	const struct path boot = path_format("%s/boot", job->root), trial = path_format("%s/trial", boot.s),
			  mark = path_format("%s" KERNEL_LOADED, job->root);
	int result = publish_with_folders(mark.s, "", 0, 0644, report);
	if (result == 0)
		result = kernel_trial_begin(job->root, job->facts.newest.version, report);
	if (result == 0 && (result = kernel_load(boot.s, trial.s, TRIAL_WORDS, report)) < 0) {
		char *why = xasprintf("%s %s", report->messages[0].where, report->messages[0].text);
		kernel_trial_annotate(job->root, "why", why, report);
		free(why);
	}
	if (result < 0)
		unlink(mark.s);
	return outcome(result);
}

/* The last thing of a restart, when the file systems are read-only. */
static int jump(struct job *job)
{
	if (*job->root || access(KERNEL_LOADED, F_OK) < 0) {
		report_error(&job->report, NULL, "no restart with a trial has begun");
		return EXIT_UNWELL;
	}
	sync();
	reboot(RB_KEXEC);
	return outcome(report_error(&job->report, "kexec", "%s", strerror(errno)));
}

static const char *lack(const struct self *self, const char *root)
{
	struct health_facts facts = self_facts(self);
	gather_links(&facts, root);
	gather_volumes(&facts, root);
	gather_echo(&facts, root, 1000);
	probe_corosync(root, &facts);
	return health_trial_lacks(&facts);
}

/* NULL: the trial is over, by the node's joining or by a person's word. */
static const char *look_again(struct job *job, const struct self *self)
{
	kernel_probe(&job->facts, job->root);
	job->state = kernel_state(&job->facts);
	return job->state == KERNEL_UNKNOWN  ? "/boot was not mounted"
	       : job->state == KERNEL_TRYING ? lack(self, job->root)
					     : NULL;
}

/* In a trial. If this fails, systemd restarts the node. */
static int watch(struct job *job)
{
	struct self self;
	struct await wait = await_begin(TRIAL_SECONDS, 3);
	const char *why;
	if (self_load_or_say(&self, job->root) < 0)
		return EXIT_TROUBLE;
	while ((why = look_again(job, &self)) && await_more(&wait))
		;
	self_free(&self);
	if (why) {
		kernel_trial_annotate(job->root, "why", why, &job->report);
		event_log_action(job->root, "kernel", NULL,
				 "goes back to the previous kernel, because the trial has failed: %s", why);
		report_error(&job->report, NULL, "the trial has failed: %s", why);
		return EXIT_UNWELL;
	}
	if (job->state == KERNEL_TRYING && kernel_trial_pass(job->root, &job->report) < 0)
		return EXIT_TROUBLE;
	struct run r = {.argv = RUN_ARGV("sysctl", "--quiet", "--ignore", TRIAL_OVER)};
	if (!*job->root && run(&r) < 0)
		report_warning(&job->report, NULL, "%s", r.reason);
	run_free(&r);
	return shown_again(job, 0);
}

int cmd_kernel(struct call *call)
{
	static const struct {
		const char *name;
		int (*call)(struct job *job);
	} calls[] = {{"status", show},	   {"retry", retry}, {"skip", skip}, {"accept", accept_newest},
		     {"sync", sync_links}, {"load", load},   {"jump", jump}, {"watch", watch}};
	struct job job = {.root = call->root, .json = call_option(call, "json")};
	int status = EXIT_USAGE;
	kernel_probe(&job.facts, job.root);
	job.state = kernel_state(&job.facts);
	for (size_t i = 0; i < sizeof calls / sizeof *calls; i++)
		if (call_is(call, calls[i].name))
			status = calls[i].call(&job);
	call->report = job.report;
	return status;
}
