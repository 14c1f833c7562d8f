/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "memory.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/read_file.h"
#include "domain.h"
#include "plan/cib/ha_names.h"
#include "power.h"
#include "sys/os/clock.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"
#include "sys/os/xml.h"
#include "sys/virt/hypervisor.h"

#define RESTORE_SECONDS 3300
#define RESTORING "restoring" /* the folder of the file while it is read */

/* NAME.state, with something before and behind the name. */
static struct path state_file(const struct agent *agent, const char *guest, const char *before, const char *behind)
{
	return agent_path(agent, GUESTS_FOLDER "/%s/%s%s%s", agent->volume, guest, before, guest, behind);
}

static int move(const struct agent *agent, const char *from, const char *to)
{
	return publish_rename(from, to, 0) < 0 ? report_error(agent->report, from, "%s", strerror(errno)) : 0;
}

/* --- saving ----------------------------------------------------------------------------------- */

struct saving {
	const char *guest;
	struct path file;
	char *request;
	off_t size;   /* of the file, at which the pass that is being written becomes the last */
	double hurry; /* the time for the same; 0: it is the last */
};

/* NULL: the guest has no disk of its own, and libvirt would let it go on. A disk that is not named gets an overlay. */
static char *snapshot_request(const char *xml, const char *file)
{
	xmlDoc *domain = xml_parse(xml),
	       *doc = xml_parse("<domainsnapshot><memory snapshot='external'/><disks/></domainsnapshot>");
	xmlNode *request = xmlDocGetRootElement(doc), *disks = xml_child(request, "disks");
	const xmlNode *devices = domain ? xml_child(xmlDocGetRootElement(domain), "devices") : NULL;
	xmlSetProp(xml_child(request, "memory"), BAD_CAST "file", BAD_CAST file);
	for (const xmlNode *disk = xml_child(devices, "disk"); disk; disk = xml_next(disk)) {
		char word[32];
		if (xml_says(disk, "device", "cdrom"))
			continue;
		xml_attribute(word, sizeof word, xml_child(disk, "target"), "dev");
		xmlNode *named = xmlNewChild(disks, NULL, BAD_CAST "disk", NULL);
		xmlSetProp(named, BAD_CAST "name", BAD_CAST word);
		xmlSetProp(named, BAD_CAST "snapshot", BAD_CAST "manual");
	}
	char *text = disks->children ? xml_text(doc, request) : NULL;
	xmlFreeDoc(doc);
	xmlFreeDoc(domain);
	return text;
}

static int snapshot(struct hypervisor *h)
{
	const unsigned flags = VIR_DOMAIN_SNAPSHOT_CREATE_NO_METADATA | VIR_DOMAIN_SNAPSHOT_CREATE_LIVE;
	return VIR(virDomainSnapshotCreateXML)(h->domain, h->argument, flags) ? 0 : -1;
}

/* Each pass over the memory makes the file longer. */
static bool hurry(void *user)
{
	struct saving *s = user;
	struct stat st;
	bool due = clock_now() > s->hurry || (stat(s->file.s, &st) == 0 && st.st_size >= s->size);
	if (s->hurry > 0 && due && hypervisor_suspend(s->guest, NULL) == 0)
		s->hurry = 0;
	return false; /* the unmount cannot wait longer than Pacemaker allows */
}

static bool is_saving(int lock)
{
	struct stat st;
	return fstat(lock, &st) == 0 && st.st_size > 0;
}

static int set_saving(int lock, bool saving)
{
	return ftruncate(lock, saving);
}

static void go_on(const struct agent *agent, const char *guest, int lock)
{
	hypervisor_abort_job(guest, NULL);
	power_resume(agent, guest);
	unlink(state_file(agent, guest, "", ".new.state").s);
	set_saving(lock, false);
}

/* The memory is written while the guest runs, so that it pauses only for the last pass. */
static int save_running(const struct agent *agent, struct saving *s, unsigned seconds)
{
	const struct hypervisor_call call = {s->guest, seconds, snapshot, s->request, hurry, s};
	int lock = lock_take(agent_path(agent, AGENT_SAVING, s->guest).s, LOCK_EXCLUSIVE, 60, agent->report),
	    result = 0;
	if (lock == LOCK_BUSY)
		return report_error(agent->report, s->guest, "its memory is being saved already");
	if (lock < 0)
		return -1;
	if (is_saving(lock))
		go_on(agent, s->guest, lock);
	if (agent_qemu(agent, s->guest)) { /* else another stop, cut off from Pacemaker, has saved it */
		set_saving(lock, true);
		if (hypervisor_call(&call, NULL, agent->report) == 0 && power_off(agent, s->guest) == 0) {
			result = move(agent, s->file.s, state_file(agent, s->guest, "", ".state").s);
			set_saving(lock, false);
		} else {
			go_on(agent, s->guest, lock);
			result = -1;
		}
	}
	lock_release(lock);
	return result;
}

static int save(struct hypervisor *h)
{
	return VIR(virDomainSave)(h->domain, h->argument);
}

static int save_paused(const struct agent *agent, const char *guest, unsigned seconds)
{
	if (hypervisor_do(guest, seconds, save, state_file(agent, guest, "", ".state").s, NULL, agent->report) == 0)
		return 0;
	hypervisor_abort_job(guest, NULL);
	return -1;
}

/* The file "keep" has no size in it if there is too little room for more than one pass. */
int memory_save(const struct agent *agent, const char *guest, unsigned seconds)
{
	char *keep = read_file(agent_file(agent, guest, GUEST_KEEP).s, NULL, 64), *xml = NULL;
	struct saving s = {.guest = guest,
			   .file = state_file(agent, guest, "", ".new.state"),
			   .size = keep ? strtoll(keep, NULL, 10) : 0,
			   .hurry = clock_now() + seconds / 3.0};
	if (s.size > 0 && hypervisor_xml(guest, 0, &xml, NULL) == 0)
		s.request = snapshot_request(xml, s.file.s);
	int result = s.request ? save_running(agent, &s, seconds) : save_paused(agent, guest, seconds);
	free(s.request);
	free(xml);
	free(keep);
	return result;
}

void memory_recover(const struct agent *agent, const char *guest)
{
	int lock = lock_take(agent_path(agent, AGENT_SAVING, guest).s, LOCK_EXCLUSIVE, 0, agent->report);
	if (lock < 0)
		return;
	if (is_saving(lock))
		go_on(agent, guest, lock);
	lock_release(lock);
}

int memory_hold(const struct agent *agent, const char *guest)
{
	const int lock = lock_take(agent_path(agent, AGENT_SAVING, guest).s, LOCK_EXCLUSIVE, 5, NULL);
	if (lock < 0 || set_saving(lock, true) == 0)
		return lock;
	lock_release(lock);
	return -1;
}

/* After a timeout, libvirt may still start the guest. */
int memory_release(const struct agent *agent, const char *guest, int lock)
{
	const bool started = agent_qemu(agent, guest);
	const int result = started ? power_resume(agent, guest) : 0;
	if (started && result == 0)
		set_saving(lock, false);
	lock_release(lock);
	return result;
}

/* libvirt may have finished the file and then failed to end the guest, or somebody has booted that by virsh. */
void memory_discard(const struct agent *agent, const char *guest)
{
	const struct path saved = state_file(agent, guest, "", ".state");
	if (agent_qemu(agent, guest))
		publish_remove(saved.s, NULL);
}

/* --- restoring -------------------------------------------------------------------------------- */

struct restoring {
	const struct agent *agent;
	const char *guest, *file;
	bool paused;
};

/* A guest that was saved after a live migration would look for its disks on the other node. */
static int restore(struct hypervisor *h)
{
	const struct restoring *r = h->argument;
	const char *saved = VIR(virDomainSaveImageGetXMLDesc)(h->connection, r->file, VIR_DOMAIN_SAVE_IMAGE_XML_SECURE);
	if (!saved)
		return -1;
	const char *xml = strstr(saved, "/run/ringlet/") ? domain_convert(saved, DOMAIN_ON_VOLUME, NULL) : NULL;
	return VIR(virDomainRestoreFlags)(h->connection, r->file,
					  xml ? power_definition(r->agent, r->guest, xml) : NULL,
					  r->paused ? VIR_DOMAIN_SAVE_PAUSED : VIR_DOMAIN_SAVE_RUNNING);
}

static int set_aside(const struct agent *agent, const char *guest, const char *file)
{
	return move(agent, file, state_file(agent, guest, "", ".state.failed").s) < 0 ? -1 : MEMORY_SET_ASIDE;
}

bool memory_is_saved(const struct agent *agent, const char *guest)
{
	return access(state_file(agent, guest, "", ".state").s, F_OK) == 0;
}

/* The file first moves to another folder, durably. If it is still there at the next start, the guest may have run. */
int memory_restore(const struct agent *agent, const char *guest, bool paused)
{
	const struct path saved = state_file(agent, guest, "", ".state"), folder = agent_file(agent, guest, RESTORING);
	const struct path reading = state_file(agent, guest, RESTORING "/", ".state");
	int result = access(reading.s, F_OK) == 0 ? set_aside(agent, guest, reading.s) : MEMORY_NONE;
	unlink(state_file(agent, guest, "", ".new.state").s);
	if (access(saved.s, F_OK) == 0) {
		/* A full volume has no room for a folder, but a file can still be renamed. */
		if (make_folders(folder.s) < 0 || move(agent, saved.s, reading.s) < 0)
			return set_aside(agent, guest, saved.s);
		if (agent_qemu(agent, guest) ||
		    hypervisor_do(NULL, RESTORE_SECONDS, restore, &(struct restoring){agent, guest, reading.s, paused},
				  NULL, agent->report) == 0)
			result = 0;
		else if ((result = set_aside(agent, guest, reading.s)) < 0)
			return -1;
		unlink(reading.s);
	}
	rmdir(folder.s);
	return result;
}
