/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Brings up the two volumes that have a half on this node: look, decide, do one step, and again, until nothing is left
 * to do for either. plan/health/volume.h decides. A newborn half waits for its peer without a limit, which delays
 * nothing else, as the unit is of Type=exec. Pacemaker promotes and mounts the volumes.
 */
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/text.h"
#include "fence_peer_handler.h"
#include "older.h"
#include "plan/cib/ha_names.h"
#include "plan/failover/alone.h"
#include "refill.h"
#include "ringctl/commands.h"
#include "ringctl/drbdadm.h"
#include "ringctl/node_run.h"
#include "ringctl/probe/gather.h"
#include "ringctl/probe/scrub_files.h"
#include "ringctl/self.h"
#include "start_alone.h"
#include "sys/log/event_log.h"
#include "sys/log/proof_file.h"
#include "sys/os/await.h"
#include "sys/os/child.h"
#include "sys/os/clock.h"
#include "sys/pacemaker/probe_cluster.h"
#include "sys/pacemaker/probe_ha.h"
#include "volume_do.h"

#define PACEMAKER_SOCKET "crmd" /* its controller listens on this socket */
#define ELECTION_ROUNDS 200	/* a minute, by patience() */

/* Seconds until the next look: few while things are about to happen, more later. */
static double patience(unsigned round)
{
	return round < 100 ? 0.1 : round < 300 ? 0.5 : 3;
}

/* Writes a line to the journal when there is something new to say. */
static void say_once(struct volume_work *work, const struct volume_verdict *verdict)
{
	if (verdict->step == VOLUME_LOOK || strcmp(work->said, verdict->text) == 0)
		return;
	text_fit(work->said, sizeof work->said, "%s", verdict->text);
	printf("%s\n", verdict->text);
	if (*verdict->hint)
		printf("  %s\n", verdict->hint);
	fflush(stdout);
}

/*
 * A question before the first election is in vain, takes a busy node seconds, and so delays the one that counts.
 * Pacemaker may fail to write its file, so that is believed only at first.
 */
static bool pacemaker_is_ready(unsigned round)
{
	if (!probe_socket("", PACEMAKER_SOCKET))
		return false;
	char *cib = ha_config_read("");
	const bool ready = round >= ELECTION_ROUNDS || ha_config_elected(cib);
	free(cib);
	return ready;
}

/* Looks, decides and does one step. True: nothing is left to do for this volume. */
static bool advance(struct volume_work *work, struct health_facts *facts, unsigned round)
{
	struct volume_facts v;
	struct volume_verdict verdict;

	gather_volumes(facts, "");
	health_volume(&v, facts, work->minor);
	volume_know(work, &v);
	v.waits_for = work->claims && v.home && !pacemaker_is_ready(round) ? "Pacemaker" : NULL;
	work->up = work->up || v.drbd.connection > DRBD_STANDALONE;
	if (!work->up) {
		volume_bring_up(work, v.drbd.connection == DRBD_UNCONFIGURED);
		return false;
	}
	volume_judge(&verdict, &v);
	say_once(work, &verdict);
	if (verdict.step == VOLUME_DECLARE)
		event_log_action_quiet("", "initialise", work->name, verdict.text);
	if (!volume_is_settled(&v))
		return volume_do(work, verdict.step);
	if (v.drbd.disk == DISK_INCONSISTENT)
		volume_forget_birth(work); /* it gets the data of a volume that was born elsewhere */
	return true;
}

void volumes_bring_up(const struct self *self, int minor)
{
	struct volume_work work;
	struct refill_watch refill = {0};
	struct health_facts facts = self_facts(self);
	volume_work_init(&work, &facts, minor);
	work.self = self;
	for (unsigned round = 0;; round++) {
		while (!work.up && refill_holds(&refill, self, minor))
			clock_pause(1);
		const bool was_up = work.up, done = advance(&work, &facts, round);
		if (minor == MINOR_COPY && work.up && !was_up)
			alone_note_unmet(self);
		if (minor == MINOR_COPY && work.up) /* it waits for just as long as the node is alone */
			alone_reconcile(self, "");
		if (done)
			return;
		clock_pause(patience(round));
	}
}

/* Both at once, because DRBD reads and writes their bitmaps page by page: 465 MiB for 16 TB. */
static int start(const struct self *self)
{
	if (access("/proc/drbd", F_OK) < 0 && volume_load_module("drbd") < 0)
		return EXIT_TROUBLE;
	drbdadm_guard("");
	const pid_t child = child_start(SIGTERM);
	volumes_bring_up(self, child == 0 ? MINOR_COPY : MINOR_OWN);
	if (child == 0)
		_exit(0);
	if (child_wait(child) != 0)
		return EXIT_TROUBLE;
	volume_load_module("xfs"); /* is large, and a failover should not wait for it */
	return EXIT_FINE;
}

static int stop(const struct self *self)
{
	int result = EXIT_FINE;
	struct health_facts facts = self_facts(self);
	gather_volumes(&facts, "");
	for (int minor = 0; minor < 2; minor++) {
		struct volume_work work;
		volume_work_init(&work, &facts, minor);
		if (facts.volume[minor].connection == DRBD_UNCONFIGURED && facts.volume[minor].disk == DISK_DISKLESS &&
		    !facts.mounted[minor])
			continue; /* Pacemaker, which stopped before this, has taken it down */
		if (probe_socket("", PACEMAKER_SOCKET)) {
			fprintf(stderr, "Pacemaker still manages %s; to take it down, run: systemctl stop pacemaker\n",
				work.name);
			return EXIT_UNWELL;
		}
		if (volume_take_down(&work, facts.mounted[minor]) < 0)
			result = EXIT_UNWELL;
	}
	return result;
}

static int status(const struct self *self)
{
	int result = EXIT_FINE;
	struct health_facts facts = self_facts(self);
	gather_volumes(&facts, "");
	for (int minor = 0; minor < 2; minor++) {
		struct volume_facts v;
		struct volume_verdict verdict;
		health_volume(&v, &facts, minor);
		volume_judge(&verdict, &v);
		printf("%s\n", verdict.text);
		refill_explain(self, minor);
		char *advice = health_volume_plan(&facts, minor)->number == 1 ? alone_advice(&facts) : NULL;
		if (*verdict.hint && (!advice || v.drbd.disk == DISK_OUTDATED)) /* that hint discards nothing */
			printf("  %s\n", verdict.hint);
		if (advice)
			printf("  %s\n", advice);
		free(advice);
		if (verdict.step != VOLUME_REST)
			result = EXIT_UNWELL;
	}
	return result;
}

/* --- before it is mounted ------------------------------------------------------------------- */

/* Looks at the volume and decides; does so a second time after making the file system. */
static int prepare(const struct self *self, const char *name)
{
	struct volume_work work;
	struct volume_facts v;
	struct volume_verdict verdict = {.step = VOLUME_MKFS};

	struct health_facts facts = self_facts(self);
	int minor = self_minor(self, name);
	if (minor < 0)
		return EXIT_TROUBLE;
	volume_work_init(&work, &facts, minor);
	for (int tries = 0; tries < 2 && verdict.step == VOLUME_MKFS; tries++) {
		gather_volumes(&facts, "");
		health_volume(&v, &facts, minor);
		volume_know_content(&work, &v);
		volume_judge_content(&verdict, &v);
		if (verdict.step == VOLUME_MKFS && (tries > 0 || volume_make_file_system(&work) < 0))
			return EXIT_TROUBLE;
	}
	if (verdict.step != VOLUME_REST) {
		fprintf(stderr, "%s%s%s\n", verdict.text, *verdict.hint ? "; " : "", verdict.hint);
		return verdict.step == VOLUME_REFUSE ? EXIT_UNWELL : EXIT_TROUBLE;
	}
	if (v.birth) {
		volume_forget_birth(&work);
		unfence_peer_handler(); /* the other half may be promoted now, too */
	}
	scrub_history_add_use(self->root, name);
	printf("%s\n", work.xfs ? "xfs" : "ext4");
	return EXIT_FINE;
}

static int admit(const struct call *call)
{
	const struct self *self = call_self(call);
	const char *name = call->word[0] ? call->word[0] : getenv("DRBD_RESOURCE");
	const int minor = name ? self_minor(self, name) : -1;
	if (minor < 0)
		return EXIT_TROUBLE;
	return call_is(call, "source") ? older_admit_source(self, minor) : older_admit_promotion(self, minor);
}

int cmd_volumes(struct call *call)
{
	/* The kernel runs these two, and expects exit statuses of its own. */
	if (call_is(call, "fence"))
		return fence_peer_handler(call->root, call->word[0]);
	if (call_is(call, "unfence"))
		return unfence_peer_handler();
	if (call_is(call, "source") || call_is(call, "promotable"))
		return admit(call);
	if (call_is(call, "prepare"))
		return prepare(call_self(call), call->word[0]);
	if (call_is(call, "start"))
		return start(call_self(call));
	if (call_is(call, "stop"))
		return stop(call_self(call));
	return status(call_self(call));
}
