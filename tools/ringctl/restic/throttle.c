/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "throttle.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "base/read_file.h"
#include "base/text.h"
#include "plan/backup/backup_names.h"
#include "plan/backup/turns.h"
#include "plan/profile/rate_limit.h"
#include "restic.h"
#include "sys/os/clock.h"
#include "sys/os/lock.h"
#include "sys/os/xml.h"
#include "sys/pacemaker/pacemaker.h"

#define LOOK 3000 /* milliseconds between two looks at the profile, the clock and the other runs */
#define TIMEOUT 2 /* seconds for Pacemaker; meanwhile nobody makes room for what the guest overwrites */
#define SEATS 64  /* each limited run on this node locks one byte of a file */

/* A prune locks all backups out, so it writes no more than its limit allows in these seconds. The next one goes on. */
#define PRUNE_SECONDS (6 * 3600)

struct throttle {
	const char *what;
	bool prunes;
	struct rate_limit limit;
	struct rate_restarts restarts;
	uint64_t bits; /* that restic was started with */
	long began, looked;
	int seats, seat; /* the file, or -1; and this run's byte */
	struct turn turn;
	bool paused, interrupted;
	char remark[200];
};

/* --- the other runs ------------------------------------------------------------------------- */

static struct path attribute(void)
{
	return path_format(ATTR_SENDING "%s", restic_attr_suffix());
}

/* The other runs on this node that sit before this seat. */
static int runs_before(const struct throttle *throttle, int seat)
{
	int runs = 0;
	for (int i = 0; i < seat; i++)
		runs += lock_range_holder(throttle->seats, LOCK_EXCLUSIVE, i, 1).found;
	return runs;
}

static void announce(int runs)
{
	ha_attrd_set_private(attribute().s, path_format("%d %lld", runs, (long long)time(NULL)).s, TIMEOUT, NULL);
}

static void sit_down(struct throttle *throttle)
{
	throttle->seats = lock_open(path_format(BACKUP_FOLDER "/sending%s.lock", restic_attr_suffix()).s, LOCK_RECORD);
	throttle->seat = 0;
	while (throttle->seat < SEATS && lock_range(throttle->seats, LOCK_EXCLUSIVE, throttle->seat, 1) == LOCK_BUSY)
		throttle->seat++;
}

static void leave(struct throttle *throttle)
{
	if (throttle->seats >= 0)
		announce(runs_before(throttle, SEATS));
	lock_release(throttle->seats);
	throttle->seats = -1;
	throttle->turn = (struct turn){0};
}

/* Without Pacemaker, only the runs of this node take turns. */
static void find_turn(struct throttle *throttle, const struct self *self)
{
	int runs[NODES_MAX] = {0};
	char *xml = ha_attrd_read_all(attribute().s, TIMEOUT);
	xmlDoc *doc = xml_parse(xml ? xml : "");
	for (const xmlNode *a = xml_child(xmlDocGetRootElement(doc), "attribute"); a; a = xml_next(a)) {
		char host[64], value[64];
		xml_attribute(host, sizeof host, a, "host");
		xml_attribute(value, sizeof value, a, "value");
		const int node = cluster_number(&self->cluster, host);
		if (node)
			runs[node - 1] = turns_runs(value, time(NULL), node == self->node ? TURNS_RENEW : TURNS_LEASE);
	}
	xmlFreeDoc(doc);
	free(xml);
	const int here = runs_before(throttle, SEATS) + 1;
	if (runs[self->node - 1] != here)
		announce(here);
	runs[self->node - 1] = here;
	throttle->turn = turn_of(runs, self->cluster.n, self->node, runs_before(throttle, throttle->seat));
}

/* --- the limit ------------------------------------------------------------------------------ */

static void follow(struct throttle *throttle, const struct self *self)
{
	const struct profile *profile = &self->profile;
	const time_t now = time(NULL);
	struct tm local = {0};
	tzset();
	localtime_r(&now, &local);
	const struct rate_limit wanted =
		rate_limit_at(*restic_attr_suffix() ? &profile->backup_copy_limit : &profile->backup_limit, &local);
	throttle->limit = rate_limit_for_run(wanted, throttle->bits, &throttle->restarts);
	*throttle->remark = '\0';
	if (!throttle->limit.bits) {
		leave(throttle);
		return;
	}
	if (throttle->seats < 0)
		sit_down(throttle);
	find_turn(throttle, self);
	const int others = throttle->turn.runs - 1;
	text_fit(throttle->remark, sizeof throttle->remark, ", limited to %s%s%s", throttle->limit.text,
		 throttle->limit.bits == wanted.bits ? "" : " because the higher limit ends too soon for this upload",
		 others ? path_format(", shared with %d other upload%s", others, others == 1 ? "" : "s").s : "");
}

/* `ringlet apply` may have changed the profile and the time zone. If the profile cannot be read, nothing changes. */
static void look(struct throttle *throttle)
{
	struct self self;
	struct report unheard = REPORT_NULL;
	if (self_load(&self, "", &unheard) == 0)
		follow(throttle, &self);
	self_free(&self);
	report_free(&unheard);
	throttle->looked = clock_milliseconds();
}

struct throttle *throttle_new(const char *what, bool prunes)
{
	struct throttle *throttle = xmalloc(sizeof *throttle);
	*throttle = (struct throttle){.what = what, .prunes = prunes, .seats = -1};
	return throttle;
}

void throttle_free(struct throttle *throttle)
{
	if (throttle)
		leave(throttle);
	free(throttle);
}

void throttle_begin(struct throttle *throttle, struct argv *words)
{
	if (!throttle)
		return;
	look(throttle);
	if (throttle->limit.bits != throttle->bits)
		printf("%s: sending%s\n", throttle->what,
		       throttle->limit.bits ? throttle->remark : ", no longer limited");
	fflush(stdout);
	throttle->bits = throttle->limit.bits;
	throttle->paused = throttle->interrupted = false;
	throttle->began = clock_milliseconds();
	const unsigned long long kib = throttle->bits / 8 / 1024;
	if (kib && throttle->prunes)
		argv_add(words, "--max-repack-size=%lluK", kib * PRUNE_SECONDS);
	if (kib)
		argv_add(words, "--limit-upload=%llu", kib);
}

/*
 * An interrupted restic first finishes the files that it is writing to a folder or by sftp. It gets the time for that,
 * because nothing would ever delete their halves.
 */
void throttle_tick(struct throttle *throttle, pid_t restic, bool ending)
{
	struct timespec now;
	if (!throttle)
		return;
	if (!ending && clock_milliseconds() - throttle->looked >= LOOK)
		look(throttle);
	if (!ending && !throttle->interrupted && throttle->limit.bits != throttle->bits)
		throttle->interrupted = kill(restic, SIGINT) == 0;
	clock_gettime(CLOCK_REALTIME, &now);
	const bool pause = !ending && !turn_is_now(throttle->turn, (double)now.tv_sec + (double)now.tv_nsec / 1e9);
	if (pause != throttle->paused && kill(restic, pause ? SIGSTOP : SIGCONT) == 0)
		throttle->paused = pause;
}

bool throttle_end(struct throttle *throttle, uint64_t done)
{
	if (!throttle || !throttle->interrupted)
		return false;
	rate_restarts_add(&throttle->restarts, done, (double)(clock_milliseconds() - throttle->began) / 1000);
	return true;
}

const char *throttle_remark(const struct throttle *throttle)
{
	return throttle ? throttle->remark : "";
}
