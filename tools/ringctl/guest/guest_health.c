/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_health.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/read_file.h"
#include "base/text.h"
#include "guest_ask.h"
#include "guest_problem.h"
#include "plan/backup/backup_names.h"
#include "plan/cib/ha_names.h"
#include "sys/host/probe_drbd.h"
#include "sys/log/event_log.h"
#include "sys/os/publish.h"
#include "sys/os/xml.h"
#include "sys/pacemaker/pacemaker.h"
#include "sys/virt/guest_filling.h"
#include "sys/virt/hypervisor.h"
#include "sys/os/blocks.h"

#define TOLD "/run/ringlet/guests-told" /* exists while this node may have such attributes */
#define ROOM (32U << 20)		/* bytes; with less, ringctl status calls a volume full */
#define FORGOTTEN 600			/* s, after which a pause belongs to no migration any more */

struct attrs {
	struct ha_attribute *list;
	size_t count;
};

/* The value is a clause, behind a mark of HA_UNFIT_* if there is one. */
static void add_attr(struct attrs *attrs, const char *format, const char *guest, const char *mark, const char *clause)
{
	attrs->list = xrealloc(attrs->list, (attrs->count + 1) * sizeof *attrs->list);
	struct ha_attribute *attribute = &attrs->list[attrs->count++];
	text_fit(attribute->name, sizeof attribute->name, format, guest);
	text_fit(attribute->value, sizeof attribute->value, "%s%s", mark, clause);
}

/* ---- pauses ---- */

enum pause { PAUSE_NONE, PAUSE_DISK, PAUSE_PERSON, PAUSE_OTHER };

struct guest_at {
	const struct guest_site *site;
	int volume;
	const char *name;
};

/* It is on its way to or from another node, to be saved, or being copied. Only those who do that may let it go on. */
static bool is_marked(const struct guest_at *at)
{
	return guest_site_has_file(at->site, at->volume, at->name, GUEST_AWAY) ||
	       guest_site_has_file(at->site, at->volume, at->name, GUEST_KEEP) ||
	       path_exists("%s" BACKUP_SCRATCH "/%s/" BACKUP_PAUSED, at->site->root,
			   guest_site_volume_name(at->site, at->volume), at->name);
}

/* KVM's internal errors have the reason "unknown". Most others are steps of libvirt's own work. */
static enum pause pause_for(const char *reason, time_t age)
{
	if (strcmp(reason, "ioerror") == 0)
		return PAUSE_DISK;
	if (strcmp(reason, "user") == 0)
		return PAUSE_PERSON;
	return strcmp(reason, "unknown") == 0 || age > FORGOTTEN ? PAUSE_OTHER : PAUSE_NONE;
}

/* libvirt rewrites this file at each change: <domstatus state='paused' reason='ioerror'>, with a <job> during one. */
static enum pause pause_of(const struct guest_at *at)
{
	const struct path path = path_format("%s/run/libvirt/qemu/%s.xml", at->site->root, at->name);
	char *xml = read_file(path.s, NULL, 4 << 20), state[16], reason[24];
	xmlDoc *doc = xml ? xml_parse(xml) : NULL;
	const xmlNode *status = doc ? xmlDocGetRootElement(doc) : NULL;
	struct stat st;
	xml_attribute(state, sizeof state, status, "state");
	xml_attribute(reason, sizeof reason, status, "reason");
	bool paused = strcmp(state, "paused") == 0 && !xml_child(status, "job") && stat(path.s, &st) == 0 &&
		      guest_site_runs(at->site, at->name) && !is_marked(at);
	xmlFreeDoc(doc);
	free(xml);
	return paused ? pause_for(reason, time(NULL) - st.st_mtime) : PAUSE_NONE;
}

bool guest_health_paused(const struct guest_site *site, int volume, const char *name)
{
	return pause_of(&(struct guest_at){site, volume, name}) != PAUSE_NONE;
}

static bool has_room(const struct guest_at *at)
{
	return blocks_available(guest_site_folder(at->site, at->volume, at->name).s) >= ROOM;
}

/*
 * QEMU repeats the request that failed, and pauses the guest again if the cause is still there. The marks are looked at
 * last, because a guest whose memory has been saved must not write again.
 */
static int resume(struct hypervisor *h)
{
	int state, reason;
	if (VIR(virDomainGetState)(h->domain, &state, &reason, 0) < 0)
		return -1;
	if (state != VIR_DOMAIN_PAUSED || reason != VIR_DOMAIN_PAUSED_IOERROR || is_marked(h->argument))
		return 0;
	text_add(&h->answer, "resumed");
	if (VIR(virDomainResume)(h->domain) == 0)
		return 0;
	text_free(&h->answer);
	return -1;
}

void guest_health_resume(const struct guest_site *site, int volume, const char *name, struct report *report)
{
	const struct guest_at at = {site, volume, name};
	char *answer = NULL;
	if (pause_of(&at) == PAUSE_DISK && has_room(&at) &&
	    hypervisor_do(name, HYPERVISOR_SECONDS, resume, &at, &answer, report) == 0 && *answer)
		event_log_action(site->root, "resume", name, "%s: a disk error had paused it; it is resumed", name);
	free(answer);
}

/* A guest that was resumed is still reported, until the next check finds it running. The filler resumes its own. */
static void check_pause(struct attrs *attrs, const struct guest_at *at, struct report *report)
{
	enum pause pause = pause_of(at);
	const bool filling = pause == PAUSE_DISK && has_room(at) &&
			     guest_is_filling(at->site->root, guest_site_volume_name(at->site, at->volume), at->name);
	char *clause = NULL;
	if (pause == PAUSE_DISK && !filling)
		guest_health_resume(at->site, at->volume, at->name, report);
	if (filling)
		clause = xstrdup("until its data has come from the backup; it goes on by itself");
	else if (pause == PAUSE_DISK)
		clause = xasprintf("after a disk error; it goes on by itself when %s has room and can be written",
				   guest_site_volume_name(at->site, at->volume));
	else if (pause == PAUSE_PERSON)
		clause = xasprintf("by a command; to let it go on, run on %s: virsh resume %s",
				   guest_site_node(at->site), at->name);
	else if (pause == PAUSE_OTHER)
		clause = xasprintf("by QEMU; see /var/log/libvirt/qemu/%s.log on %s, then run virsh resume there, or "
				   "stop it with --force and start it",
				   at->name, guest_site_node(at->site));
	if (clause)
		add_attr(attrs, HA_ATTR_PAUSED, at->name, "", clause);
	free(clause);
}

/* ---- the other node ---- */

struct runner {
	const char *name;
	bool follows; /* Pacemaker starts it on the other node when this one fails */
	struct guest_needs needs;
};

static bool is_connected(const struct guest_site *site, int volume)
{
	struct drbd_state state[2] = {DRBD_STATE_NULL, DRBD_STATE_NULL};
	int minor = site->self.cluster.volume[volume - 1].home == site->self.node ? MINOR_OWN : MINOR_COPY;
	return probe_drbd(site->root, state, 2) == 0 && state[minor].connection >= DRBD_CONNECTED;
}

/* True: a guest would not start there. telling may be NULL. */
static bool check_all(struct attrs *attrs, const struct guest_host *host, const struct runner *runner, int count)
{
	bool bad = false;
	for (int i = 0; i < count; i++) {
		char *clause;
		enum guest_lack lack = guest_host_check(host, runner[i].name, &runner[i].needs, &clause);
		const bool stranded = lack <= LACK_PLATFORM && runner[i].follows;
		bad |= stranded;
		if (clause && attrs)
			add_attr(attrs, HA_ATTR_UNFIT, runner[i].name, stranded ? HA_UNFIT_SURELY : "", clause);
		free(clause);
	}
	return bad;
}

/* A complaint never rests on an old answer, so it also ends as soon as its cause is mended. */
static void check_other(struct attrs *attrs, const struct guest_site *site, int volume, const struct runner *runner,
			int count)
{
	struct guest_host host;
	int other = guest_site_other(site, volume);
	bool kvm = false, connected = is_connected(site, volume);
	for (int i = 0; i < count; i++)
		kvm |= runner[i].needs.kvm;
	guest_ask_host(&host, site, other, volume, kvm, connected ? ASK_IF_OLD : ASK_LATER);
	if (connected && check_all(NULL, &host, runner, count)) {
		guest_host_free(&host);
		guest_ask_host(&host, site, other, volume, kvm, ASK_NOW);
	}
	check_all(attrs, &host, runner, count);
	guest_host_free(&host);
}

static void check_volume(struct attrs *attrs, const struct guest_site *site, int volume, struct report *report)
{
	char **names;
	int count = guest_site_names(site, volume, &names, NULL), running = 0; /* reconciling reports errors */
	struct runner *runner = xcalloc(count > 0 ? (size_t)count : 1, sizeof *runner);
	for (int i = 0; i < count; i++) {
		struct guest_settings settings;
		if (!guest_site_runs(site, names[i]))
			continue;
		check_pause(attrs, &(struct guest_at){site, volume, names[i]}, report);
		char *problem = guest_problem(site, volume, names[i]);
		if (problem) {
			add_attr(attrs, HA_ATTR_UNFIT, names[i], HA_UNFIT_SURELY, problem);
			free(problem);
			continue;
		}
		char *xml = guest_site_domain(site, volume, names[i]);
		runner[running].name = names[i];
		runner[running].follows =
			guest_site_settings(&settings, site, volume, names[i], NULL) < 0 || settings.autostart;
		guest_ask_read_needs(&runner[running++].needs, xml ? xml : "");
		free(xml);
	}
	if (running)
		check_other(attrs, site, volume, runner, running);
	for (int i = 0; i < running; i++)
		guest_needs_free(&runner[i].needs);
	free(runner);
	guest_names_free(names, count);
}

/* ---- Pacemaker ---- */

static bool is_of(const char *name, const char *format)
{
	return strncmp(name, format, strcspn(format, "%")) == 0;
}

static bool is_stale(const struct ha_attribute *attribute, const struct attrs *attrs)
{
	for (size_t i = 0; i < attrs->count; i++)
		if (strcmp(attrs->list[i].name, attribute->name) == 0)
			return false;
	return is_of(attribute->name, HA_ATTR_PAUSED) || is_of(attribute->name, HA_ATTR_UNFIT);
}

/* Writes only differences, because each makes Pacemaker think. 0 or -1. */
static int set_attributes(const struct attrs *attrs, const char *node, struct report *report)
{
	struct ha_state state;
	ha_state_read(&state);
	int result = state.known && state.quorum ? 0 : -1;
	for (size_t i = 0; i < attrs->count && result == 0; i++) {
		const char *value = ha_attribute(&state, node, attrs->list[i].name);
		if (!value || strcmp(value, attrs->list[i].value) != 0)
			result = ha_transient_attribute(node, attrs->list[i].name, attrs->list[i].value, report);
	}
	for (size_t i = 0; i < state.attributes && result == 0; i++)
		if (strcmp(state.attribute[i].node, node) == 0 && is_stale(&state.attribute[i], attrs))
			result = ha_transient_attribute(node, state.attribute[i].name, NULL, report);
	ha_state_free(&state);
	return result;
}

void guest_health_update(const struct guest_site *site, struct report *report)
{
	struct attrs attrs = {0};
	const struct path told = path_format("%s" TOLD, site->root);
	for (int v = 1; v <= site->self.cluster.n; v++)
		if (site->here[v])
			check_volume(&attrs, site, v, report);
	if (attrs.count)
		publish_with_folders(told.s, "", 0, 0644, report);
	if ((attrs.count || access(told.s, F_OK) == 0) && set_attributes(&attrs, guest_site_node(site), report) == 0 &&
	    !attrs.count)
		unlink(told.s);
	free(attrs.list);
}
