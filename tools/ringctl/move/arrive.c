/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * `ringctl guest arrive STEP NAME FROM TO`: the steps of a live move (plan/guest/move.h) on the node that has TO in
 * use. Called by the node that has FROM, not by people. This side decides nothing, and all steps but the first can be
 * repeated.
 */
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/option.h"
#include "base/read_file.h"
#include "move.h"
#include "plan/guest/guest.h"
#include "ringctl/agent/admission.h"
#include "ringctl/agent/power.h"
#include "ringctl/commands.h"
#include "ringctl/guest/guest_fit.h"
#include "ringctl/guest/guest_make.h"
#include "ringctl/guest/guest_marks.h"
#include "ringctl/guest/guest_pacemaker.h"
#include "sys/os/await.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"
#include "base/fd.h"

struct arrival {
	struct guest_site site;
	struct agent agent;
	int volume;
	const char *name, *from;
	struct path copy, folder, mark;
};

static bool exists(const struct path *path)
{
	return access(path->s, F_OK) == 0;
}

static int fail(const struct arrival *a, const char *path)
{
	return report_error(a->agent.report, path, "%s", strerror(errno));
}

static pid_t process(const struct arrival *a)
{
	return guest_process(a->agent.root, a->name, a->agent.volume);
}

/* Prints an enum move_target. A volume that cannot be read must not look as if it had lost the guest. */
static int look(const struct arrival *a)
{
	const struct path definition = agent_file(&a->agent, a->name, GUEST_DOMAIN);
	enum move_target target = MOVE_TARGET_NOTHING;
	if (exists(&a->mark))
		target = MOVE_TARGET_ARRIVING;
	else if (errno == ENOENT && exists(&definition))
		target = MOVE_TARGET_GUEST;
	else if (errno != ENOENT)
		return fail(a, a->folder.s);
	char **names;
	int count = guest_site_names(&a->site, a->volume, &names, a->agent.report); /* it is still mounted */
	guest_names_free(names, count);
	if (count >= 0)
		printf("%d\n", target);
	return count < 0 ? -1 : 0;
}

/* Standard input has a line "BYTES FILE" for each. */
static int make_disks(const struct arrival *a)
{
	char file[1024];
	long long size;
	int result = 0;
	while (result == 0 && scanf("%lld %1023[^\n]", &size, file) == 2) {
		const struct path path = path_format("%s/%s", a->copy.s, file);
		int fd = open(path.s, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
		if (fd < 0 || ftruncate(fd, size) < 0)
			result = fail(a, path.s);
		fd_close(fd);
	}
	return result;
}

/* The definition becomes the mark, so the folder never has its name without one, and is no guest. */
static int prepare(const struct arrival *a)
{
	struct report *report = a->agent.report;
	int lock = guest_folder_lock(a->copy.s), result = lock < 0 ? fail(a, a->copy.s) : make_disks(a);
	if (result == 0)
		result = guest_land_definition(a->copy.s, guest_place(a->from, a->name).s,
					       guest_place(a->agent.volume, a->name).s, report);
	if (result == 0 && exists(&a->folder))
		result = report_error(report, a->name, "a guest of this name already exists on %s", a->agent.volume);
	if (result == 0 && (publish_rename(path_format("%s/" GUEST_DOMAIN, a->copy.s).s, a->mark.s, 0) < 0 ||
			    syncfs(lock) < 0 || publish_rename(a->copy.s, a->folder.s, 0) < 0))
		result = fail(a, a->folder.s);
	lock_release(lock);
	if (result == 0) /* the mark keeps its memory from now on */
		result = admission_receive(&a->agent, a->name);
	return result < 0 || *a->site.root ? result : move_sockets_make(report);
}

static int sync_one(const char *path, const struct stat *st, int kind, struct FTW *at)
{
	(void)st;
	(void)at;
	if (kind == FTW_SL)
		return 0;
	int fd = open(path, O_RDONLY | O_CLOEXEC), result = fd < 0 ? -1 : fsync(fd);
	fd_close(fd);
	return result;
}

/* The guest waits for this, so the files of other guests are not synced with its own. */
static int secure(const struct arrival *a)
{
	if (!process(a))
		return report_error(a->agent.report, a->name, "its copy has ended on %s", a->agent.node);
	return nftw(a->folder.s, sync_one, 16, FTW_PHYS) == 0 ? 0 : fail(a, a->folder.s);
}

static int take(const struct arrival *a)
{
	char *xml = read_file(a->mark.s, NULL, 1U << 20);
	int result = !xml ? fail(a, a->mark.s) : process(a) ? power_resume(&a->agent, a->name) : 0;
	if (result == 0 && !guest_site_has(&a->site, a->volume, a->name))
		result = guest_site_domain_store(&a->site, a->volume, a->name, xml, a->agent.report);
	free(xml);
	return result;
}

/*
 * Pacemaker then stops the resource on the old node, where nothing is left, and starts it here, where the agent finds
 * it running.
 */
static int tell(const struct arrival *a)
{
	struct report *report = a->agent.report, ignored = REPORT_NULL;
	struct guest_settings settings;
	guest_fit_adapt(&a->site, a->volume, a->name, &ignored); /* ringctl status tells of a guest that does not fit */
	report_free(&ignored);
	if (guest_site_settings(&settings, &a->site, a->volume, a->name, report) < 0 ||
	    (!settings.autostart && process(a) && guest_mark(&a->site, a->name, true, report) < 0) ||
	    guest_resource_put(&a->site, a->volume, a->name, settings.autostart, report) < 0)
		return -1;
	return (unlink(a->mark.s) < 0 && errno != ENOENT) || sync_folder_of(a->mark.s) < 0 ? fail(a, a->mark.s) : 0;
}

/* If the move was killed, its first step may still be at work here, and has the lock. */
static int remove_folder(const struct arrival *a, const struct path *folder)
{
	int lock = guest_folder_lock(folder->s);
	if (lock < 0)
		return errno == ENOENT ? 0 : fail(a, folder->s);
	int result = guest_folder_remove(folder->s, a->agent.report);
	close(lock);
	return result;
}

/* Without the mark, or with a definition, a folder of this name is not the copy. */
static int discard(const struct arrival *a)
{
	const struct await wait = await_begin(30, 0.2);
	if (remove_folder(a, &a->copy) < 0)
		return -1;
	if (!exists(&a->mark) || guest_site_has(&a->site, a->volume, a->name))
		return 0;
	for (pid_t pid; (pid = process(a));) /* by its number: the guest itself may be about to boot on this node */
		if ((kill(pid, SIGKILL) < 0 && errno != ESRCH) || !await_more(&wait))
			return report_error(a->agent.report, a->name, "the process of its copy does not end");
	if (remove_folder(a, &a->folder) < 0)
		return -1;
	return unlink(a->mark.s) < 0 ? fail(a, a->mark.s) : 0;
}

static const struct step {
	const char *name;
	int (*call)(const struct arrival *a);
} steps[] = {{"look", look}, {"prepare", prepare}, {"secure", secure},
	     {"take", take}, {"tell", tell},	   {"discard", discard}};

int cmd_guest_arrive(struct call *call)
{
	const char *to = call->word[3];
	const struct step *step = steps;
	if (guest_name_wrong(call->word[1]))
		return option_wrong("%s", guest_name_wrong(call->word[1]));
	struct arrival a = {.site = *guest_site_of(call), .name = call->word[1], .from = call->word[2]};
	a.volume = guest_site_volume(&a.site, to);
	if (!guest_site_volume(&a.site, a.from))
		return report_error(&call->report, a.from, "is not a volume of this cluster");
	if (!a.volume || !a.site.here[a.volume])
		return report_error(&call->report, to, "is not in use on this node");
	if (agent_init(&a.agent, call->root, to, &call->report) < 0)
		return -1;
	a.copy = agent_path(&a.agent, MOVE_COPY, to, a.name);
	a.folder = agent_file(&a.agent, a.name, NULL);
	a.mark = agent_path(&a.agent, GUEST_ARRIVING, to, a.name, a.from);
	while (strcmp(step->name, call->word[0]) != 0)
		step++;
	return step->call(&a) < 0 ? EXIT_UNWELL : EXIT_FINE;
}
