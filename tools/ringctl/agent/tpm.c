/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "tpm.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/read_file.h"
#include "base/text.h"
#include "plan/cib/ha_names.h"
#include "plan/guest/guest.h"
#include "ringctl/guest/guest_read.h"
#include "sys/os/await.h"
#include "sys/os/clock.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"

/* In swtpm's folder: all that a TPM 2.0 keeps, its name while it is written, and what swtpm locks. */
#define STATE "/tpm2-00.permall"
#define STATE_NEW "/TMP2-00.permall"
#define LOCK "/.lock"

#define SPARE GUEST_TPM ".kept" /* on the volume, until the state is known to be there again */
#define LOCAL GUEST_TPM ".here" /* the folder beside the link */
#define LIMIT (1U << 20)
#define MIRROR_SECONDS 2

struct state {
	char *bytes; /* NULL: there is none */
	size_t length;
};

static struct path staged(const struct agent *agent, const char *guest, const char *file)
{
	return agent_path(agent, MIGRATION_STAGING_DIR GUESTS_FOLDER "/%s/%s", agent->volume, guest, file);
}

static struct state state_read(const char *path)
{
	struct state state = {0};
	state.bytes = read_file(path, &state.length, LIMIT);
	return state;
}

static int fail(const struct agent *agent, const char *path)
{
	return report_error(agent->report, path, "%s", strerror(errno));
}

/* Writes the state to the volume, if it is new. An empty one never is. */
static int store(const struct agent *agent, const char *guest, const char *bytes, size_t length)
{
	const struct path path = agent_file(agent, guest, GUEST_TPM STATE);
	struct state old = state_read(path.s);
	bool known = length == 0 || (old.bytes && old.length == length && memcmp(old.bytes, bytes, length) == 0);
	free(old.bytes);
	return known ? 0 : publish_with_folders(path.s, bytes, length, 0600, agent->report);
}

static int turn_link(const struct agent *agent, const char *guest, const char *to)
{
	const struct path link = staged(agent, guest, GUEST_TPM), new = staged(agent, guest, GUEST_TPM ".new");
	unlink(new.s);
	return symlink(to, new.s) < 0 || publish_rename(new.s, link.s, 0) < 0 ? fail(agent, link.s) : 0;
}

/* Files inherit the flag of their folder. libvirt makes a new TPM in an empty folder as it would without one. */
void tpm_write_through(const struct agent *agent, const char *guest)
{
	const struct path folder = agent_file(agent, guest, GUEST_TPM);
	struct guest_facts facts = {0};
	char *xml = read_file(agent_file(agent, guest, GUEST_DOMAIN).s, NULL, 1U << 20);
	if (xml && guest_read(&facts, xml) == 0 && facts.tpm && strcmp(facts.tpm, folder.s) == 0) {
		const int fd =
			mkdir(folder.s, 0700) == 0 || errno == EEXIST ? open(folder.s, O_RDONLY | O_CLOEXEC) : -1;
		int flags;
		if (fd < 0 || ioctl(fd, FS_IOC_GETFLAGS, &flags) < 0 ||
		    ioctl(fd, FS_IOC_SETFLAGS, &(int){flags | FS_SYNC_FL}) < 0)
			report_warning(agent->report, folder.s, "a crash may empty it: %s", strerror(errno));
		fd_close(fd);
	}
	guest_facts_free(&facts);
	free(xml);
}

/* --- before a migration ----------------------------------------------------------------------- */

/* With a state in the folder libvirt makes no new TPM, which could be taken for the guest's. */
static int expect(const struct agent *agent, const char *guest, const char *bytes, size_t length)
{
	if (agent_qemu(agent, guest))
		return report_error(agent->report, guest, "is on %s already", agent->node);
	if (length == 0)
		return report_error(agent->report, guest, "the state of its TPM is missing");
	if (publish_with_folders(staged(agent, guest, LOCAL STATE).s, bytes, length, 0600, agent->report) < 0)
		return -1;
	return turn_link(agent, guest, LOCAL);
}

int tpm_send(const struct agent *agent, const char *guest, const char *to)
{
	const struct path path = agent_file(agent, guest, GUEST_TPM STATE);
	struct state state = state_read(path.s);
	if (!state.bytes)
		return fail(agent, path.s);
	struct run r = {.argv = RUN_ARGV(MIGRATION_TOOL, "tpm-in", agent->volume, guest),
			.input = state.bytes,
			.input_length = state.length};
	int result = publish(agent_file(agent, guest, SPARE).s, state.bytes, state.length, 0600, agent->report);
	if (result == 0)
		result = agent_run_checked(agent, to, &r);
	free(state.bytes);
	return result;
}

int tpm_receive(const struct agent *agent, const char *guest)
{
	char *bytes = xmalloc(LIMIT);
	ssize_t length = fd_read_all(STDIN_FILENO, bytes, LIMIT, -1);
	int result = length < 0 ? fail(agent, "standard input") : expect(agent, guest, bytes, (size_t)length);
	free(bytes);
	return result;
}

int tpm_expect_back(const struct agent *agent, const char *guest)
{
	struct state state = state_read(agent_file(agent, guest, SPARE).s);
	int result = state.bytes ? expect(agent, guest, state.bytes, state.length) : 0;
	free(state.bytes);
	return result;
}

/* --- while the guest is away ------------------------------------------------------------------ */

int tpm_print(const struct agent *agent, const char *guest)
{
	struct state state = state_read(staged(agent, guest, LOCAL STATE).s);
	if (state.bytes)
		fwrite(state.bytes, 1, state.length, stdout);
	free(state.bytes);
	return 0;
}

/* The lock keeps an old state from being stored after a newer one. */
static int lock(const struct agent *agent)
{
	const struct path path = agent_path(agent, AGENT_TPM_LOCK, agent->volume);
	int fd = lock_take(path.s, LOCK_EXCLUSIVE, 40, agent->report);
	return fd == LOCK_BUSY ? report_error(agent->report, path.s, "cannot be locked") : fd;
}

static bool has_arrived(const struct agent *agent, const char *guest)
{
	struct away away;
	return agent_has(agent, guest, SPARE) && agent_away(agent, guest, &away) && away.mark == MIGRATION_ARRIVED;
}

int tpm_fetch(const struct agent *agent, const char *guest, const char *from)
{
	struct run r = {.argv = RUN_ARGV(MIGRATION_TOOL, "tpm-out", agent->volume, guest), .seconds = 30};
	int fd = lock(agent), result = fd < 0 ? -1 : 0;
	if (result == 0 && has_arrived(agent, guest))
		result = agent_run(from, &r) < 0 ? report_error(agent->report, from, "%s", r.reason)
						 : store(agent, guest, r.output, r.output_length);
	lock_release(fd);
	run_free(&r);
	return result;
}

/* A failure needs no words: the next round tries again, and the monitor tells of a node that does not answer. */
void tpm_mirror(const struct agent *agent)
{
	for (;; clock_pause(MIRROR_SECONDS)) {
		struct argv gone = agent_list_away(agent);
		struct away away;
		for (size_t i = 0; i < gone.count; i++)
			if (agent_away(agent, gone.word[i], &away) && strcmp(away.node, agent->node) != 0)
				tpm_fetch(agent, gone.word[i], away.node);
		argv_free(&gone);
		report_free(agent->report);
	}
}

/* --- afterwards --------------------------------------------------------------------------------- */

static bool is_stopped(pid_t pid)
{
	char *stat = read_file_at(4096, "/proc/%d/stat", pid);
	bool stopped = !stat || strstr(stat, ") T ");
	free(stat);
	return stopped;
}

/* Stops swtpm between two writes. One that began in one folder could not end in the other. */
static int hold(const struct agent *agent, const char *guest, pid_t swtpm)
{
	const struct await wait = await_begin(10, 0.01);
	do {
		kill(swtpm, SIGSTOP);
		if (!is_stopped(swtpm))
			continue;
		if (access(staged(agent, guest, LOCAL STATE_NEW).s, F_OK) < 0)
			return 0;
		kill(swtpm, SIGCONT);
	} while (await_more(&wait));
	return report_error(agent->report, guest, "its TPM does not stop writing");
}

/* libvirt may have emptied this node's folder. Then no swtpm runs, and the volume has all that is left. */
static int move_to_volume(const struct agent *agent, const char *guest)
{
	const struct path local = staged(agent, guest, LOCAL), folder = agent_file(agent, guest, GUEST_TPM);
	const struct path file = agent_file(agent, guest, GUEST_TPM STATE);
	struct state state = state_read(staged(agent, guest, LOCAL STATE).s);
	struct stat st;
	int result = state.bytes ? store(agent, guest, state.bytes, state.length) : 0;
	if (result == 0 && state.bytes && stat(local.s, &st) == 0 &&
	    (chown(folder.s, st.st_uid, st.st_gid) < 0 || chown(file.s, st.st_uid, st.st_gid) < 0))
		result = fail(agent, file.s);
	free(state.bytes);
	return result < 0 ? -1 : turn_link(agent, guest, folder.s);
}

static bool is_local(const struct agent *agent, const char *guest)
{
	char to[sizeof LOCAL + 1] = "";
	return readlink(staged(agent, guest, GUEST_TPM).s, to, sizeof to - 1) > 0 && strcmp(to, LOCAL) == 0;
}

/* It may be killed at any point, and is then repeated: so swtpm is told to go on even if nothing is left to do. */
int tpm_adopt(const struct agent *agent, const char *guest)
{
	if (!agent_has(agent, guest, SPARE))
		return 0;
	int fd = lock(agent), result = fd < 0 ? -1 : 0;
	pid_t swtpm = lock_owner(staged(agent, guest, LOCAL LOCK).s); /* it has begun with this node's folder */
	if (result == 0 && is_local(agent, guest))
		result = swtpm && hold(agent, guest, swtpm) < 0 ? -1 : move_to_volume(agent, guest);
	if (swtpm)
		kill(swtpm, SIGCONT);
	if (result == 0) {
		unlink(staged(agent, guest, LOCAL STATE).s);
		result = tpm_release(agent, guest);
	}
	lock_release(fd);
	return result;
}

int tpm_release(const struct agent *agent, const char *guest)
{
	const struct path spare = agent_file(agent, guest, SPARE);
	struct state state = state_read(spare.s);
	if (!state.bytes)
		return errno == ENOENT ? 0 : fail(agent, spare.s);
	int result = agent_has(agent, guest, GUEST_TPM STATE) ? 0 : store(agent, guest, state.bytes, state.length);
	if (result == 0 && (unlink(spare.s) < 0 || sync_folder_of(spare.s) < 0))
		result = fail(agent, spare.s);
	free(state.bytes);
	tpm_write_through(agent, guest); /* libvirt may have deleted the folder */
	return result;
}
