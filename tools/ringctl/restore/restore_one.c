/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Brings one guest back, after looking whether its backup holds all that it needs, and whether there is room. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <time.h>
#include <unistd.h>

#include "base/date.h"
#include "base/left_out.h"
#include "base/read_file.h"
#include "base/text.h"
#include "plan/backup/backup_names.h"
#include "plan/cib/ha_names.h"
#include "restore.h"
#include "ringctl/commands.h"
#include "ringctl/create/guest_password.h"
#include "ringctl/create/guest_seed.h"
#include "ringctl/guest/guest_fit.h"
#include "ringctl/guest/guest.h"
#include "ringctl/guest/guest_lock.h"
#include "ringctl/guest/guest_make.h"
#include "ringctl/guest/guest_networks.h"
#include "ringctl/guest/guest_pacemaker.h"
#include "ringctl/guest/guest_platform.h"
#include "ringctl/guest/guest_read.h"
#include "ringctl/guest/guest_rewrite.h"
#include "ringctl/node_run.h"
#include "ringctl/restic/restic.h"
#include "ringctl/say.h"
#include "sys/log/event_log.h"
#include "sys/os/await.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"
#include "sys/pacemaker/backup_attrs.h"

/* --- what the backup holds ------------------------------------------------------------------ */

char *restore_definition(const struct backup *backup, struct report *report)
{
	const struct path path = path_format(BACKUP_GUESTS "%s/" GUEST_DOMAIN, backup->guest);
	struct guest_facts facts = {0};
	struct run r;
	const bool read =
		restic_run(&r, RUN_ARGV("dump", "--json", "--no-lock", backup->id, path.s), backup->guest, report) >= 0;
	char *xml = read && guest_read(&facts, r.output) == 0 ? xstrdup(r.output) : NULL;
	if (!xml)
		report_error(report, backup->guest, "no definition can be read from its backup");
	guest_facts_free(&facts);
	run_free(&r);
	return xml;
}

/* 0; -1: see the report. Free the facts in either case. */
static int read_definition(struct guest_facts *facts, const struct backup *s, struct report *report)
{
	char *xml = restore_definition(s, report);
	const int result = xml ? guest_read(facts, xml) : -1;
	free(xml);
	return result;
}

/*
 * 0.2.0 stored only the folder, and called that a backup. True: something is missing that counts as an error. A guest
 * is stored without firmware settings or a TPM that lie elsewhere, and libvirt makes new ones; state is their severity.
 */
static bool name_outside(const struct guest_facts *facts, const struct backup *s, enum severity state,
			 struct report *report)
{
	const struct path place = guest_place(s->volume, s->guest);
	size_t errors = report->errors;
	for (size_t i = 0; i < facts->sources; i++)
		if (facts->written[i] && !restore_within(facts->source[i], place.s))
			report_error(report, s->guest, "its backup lacks the disk %s", facts->source[i]);
	if (facts->nvram && !restore_within(facts->nvram, place.s))
		report_add(report, state, s->guest, "its backup lacks the firmware's settings, %s", facts->nvram);
	if (facts->tpm && !restore_within(facts->tpm, place.s))
		report_add(report, state, s->guest, "its backup lacks the state of its TPM, %s", facts->tpm);
	return report->errors > errors;
}

struct file_list {
	uint64_t files, bytes;
	struct live_disks *live; /* may be NULL */
};

static void count_file(void *user, const char *line)
{
	struct file_list *sum = user;
	struct json_object *node = json_tokener_parse(line);
	const uint64_t bytes = (uint64_t)json_int(node, "size");
	if (strcmp(json_string(node, "type"), "file") == 0) {
		sum->files++;
		sum->bytes += bytes;
		if (sum->live)
			live_disks_list(sum->live, json_string(node, "path"), bytes);
	}
	json_object_put(node);
}

/*
 * The files have to be those that were counted when the backup was made. `restic repair snapshots`, for one, closes
 * the gaps in a damaged disk, which shifts all data behind them. 0; 1: they differ; -1: failed.
 */
static int compare_files(const struct backup *s, struct live_disks *live, struct report *report)
{
	struct file_list listed = {.live = live};
	int result = restic_run_with(NULL, RUN_ARGV("ls", "--json", "--no-lock", s->id), s->guest,
				     &(struct restic_options){.line = count_file, .user = &listed}, report);
	const uint64_t files = listed.files, bytes = listed.bytes + s->holes;
	if (result < 0 || !s->files || (files == s->files && bytes == s->bytes))
		return result == 0 && live ? live_disks_check(live, report) : result;
	report_error(report, s->guest, "its backup has %llu bytes in %llu files, but %llu in %llu were stored",
		     (unsigned long long)bytes, (unsigned long long)files, (unsigned long long)s->bytes,
		     (unsigned long long)s->files);
	return 1;
}

static void choose_live_disks(struct live_disks *live, const struct guest_facts *facts, const struct backup *s)
{
	const struct path place = guest_place(s->volume, s->guest);
	for (size_t i = 0; i < facts->sources; i++) {
		const char *file = facts->written[i] ? restore_within(facts->source[i], place.s) : NULL;
		if (file && !(left_out_bit(file) & (s->left_out | live->retained)))
			live_disks_add(live, s, file);
	}
}

/*
 * live: NULL, or it gets the disks that are in chunks. 0: it is complete; 1: it lacks something; -1: failed. See the
 * report, and free the facts in any case.
 */
static int examine(struct guest_facts *facts, struct live_disks *live, const struct backup *s, enum severity state,
		   struct report *report)
{
	*facts = (struct guest_facts){0};
	if (s->format > BACKUP_FORMAT)
		return report_error(report, s->guest,
				    "its backup was made by a newer release; upgrade with ringlet apply");
	if (read_definition(facts, s, report) < 0)
		return -1;
	if (live && s->format >= 2)
		choose_live_disks(live, facts, s);
	int result = compare_files(s, live, report);
	return result < 0 ? -1 : name_outside(facts, s, state, report) || result;
}

int restore_is_complete(const struct backup *backup, struct report *report)
{
	struct guest_facts facts;
	int result = examine(&facts, NULL, backup, SEVERITY_WARNING, report);
	guest_facts_free(&facts);
	return result;
}

/* --- fetching it ---------------------------------------------------------------------------- */

struct job {
	const struct restore_order *order;
	struct guest_make make;
	struct guest_facts facts; /* of the definition in the backup */
	struct path from, to;	  /* the guest's folder then and now */
	bool lacks;		  /* something could not be restored */
	bool unreadable;	  /* the backup was at fault, so another destination may help */
	bool twin;		  /* the guest exists under another name */
	bool copy;		  /* the destination that was read last */
	struct backup fetched;	  /* as that destination has it */
	bool ours;		  /* likewise */
	struct live_disks live;
	unsigned retained;	 /* disks of the guest that is replaced */
	uint64_t retained_bytes; /* their size */
};

static bool has_thin_disk(const struct guest_facts *facts)
{
	for (size_t i = 0; i < facts->sources; i++)
		if (facts->written[i] && facts->thin[i])
			return true;
	return false;
}

/* Thin disks need less than their size, but how much is not known exactly, and not at all for a backup of 0.2.0. */
static int fetch(struct job *job, const struct restore_order *order, struct report *report)
{
	const struct backup *s = order->backup;
	const uint64_t bytes = s->bytes - MIN(s->bytes, job->retained_bytes);
	uint64_t least = has_thin_disk(&job->facts) && s->allocated < bytes ? s->allocated : bytes;
	struct restore_order rest = *order;
	rest.left_out = job->live.count ? &job->live : NULL;
	rest.retained = job->retained;
	job->fetched = *s;
	job->ours = order->ours;
	return restore_fetch(&job->make, &rest, least, report);
}

/* --- making it a guest ---------------------------------------------------------------------- */

/* A disk that backups leave out, then or now, has its only copy in the guest that is replaced. */
static int find_retained(struct job *job, struct report *report)
{
	const struct guest_make *make = &job->make;
	struct guest_settings now;
	int result = guest_site_settings(&now, make->site, make->volume, make->name, report);
	for (unsigned k = 1; k <= GUEST_DISKS_MAX && result == 0; k++) {
		const struct path path = path_format("%s%s/" GUEST_DISK, make->site->root, job->to.s, k);
		struct stat st;
		if ((now.left_out | job->order->backup->left_out) & 1U << k) {
			const bool there = guest_disk_stat(path.s, &st) == 0;
			job->retained |= (unsigned)there << k;
			job->retained_bytes += there ? (uint64_t)st.st_size : 0;
			if (there ? access(path.s, F_OK) < 0 : errno != ENOENT)
				result = report_error(report, path.s, "cannot be kept: %s",
						      there ? "it is still being restored" : strerror(errno));
		}
	}
	return result;
}

/* Adds the present disk K to the definition of a backup from before it, with its serial number if it has one. */
static char *with_disk(const char *xml, const char *source, const struct guest_make *make, unsigned k)
{
	char *now = guest_site_domain(make->site, make->volume, make->name);
	xmlDoc *doc = xml_parse(now ?: "");
	xmlNode *disk = xml_child(xml_child(xmlDocGetRootElement(doc), "devices"), "disk");
	while (disk && guest_disk_number(disk) != k)
		disk = xml_next(disk);
	const xmlNode *serial = xml_child(disk, "serial");
	char *grown =
		guest_rewrite_disk(xml, source, serial && serial->children ? (char *)serial->children->content : NULL);
	xmlFreeDoc(doc);
	free(now);
	return grown;
}

/* Both folders have the same file until the old one is deleted, so the restore may be cut off at any moment. */
static int keep_disk(const struct job *job, unsigned k, struct report *report)
{
	const struct guest_make *make = &job->make;
	const char *hidden = strrchr(make->folder, '/') + 1;
	const struct path old = path_format("%s%s/" GUEST_DISK, make->site->root, job->to.s, k),
			  new = path_format("%s/" GUEST_DISK, make->folder, k),
			  source = path_format("%s/" GUEST_DISK, job->from.s, k);
	char *xml = guest_site_domain(make->site, make->volume, hidden),
	     *grown = xml && !strstr(xml, source.s) ? with_disk(xml, source.s, make, k) : NULL;
	unlink(new.s);
	const int result = link(old.s, new.s) < 0 ? report_error(report, old.s, "cannot be kept: %s", strerror(errno))
			   : grown ? guest_site_domain_store(make->site, make->volume, hidden, grown, report)
				   : 0;
	free(grown);
	free(xml);
	return result;
}

/* A copy must never use a file of the original. */
static int become_copy(const struct job *job, struct report *report)
{
	const struct guest_make *make = &job->make;
	const struct path path = guest_make_file(make, GUEST_DOMAIN);
	char *xml = read_file(path.s, NULL, 1 << 20);
	char *renamed = xml ? restore_rename(xml, make->name, guest_id_base(make->site, make->name).id, job->from.s,
					     job->order->unplugged)
			    : NULL;
	struct guest_settings settings;
	guest_site_settings(&settings, make->site, make->volume, strrchr(make->folder, '/') + 1, NULL);
	settings.autostart = false;
	settings.protect = true;
	*settings.old_names = *settings.pinned = '\0';
	int result = renamed ? guest_make_texts(make, renamed, &settings, report)
			     : report_error(report, path.s, "is not a definition that can be renamed");
	if (result == 0)
		result = guest_seed_copy(make, &(struct seed_address){0}, report);
	if (result == 0 && guest_password_waits(make->site, make->volume, strrchr(make->folder, '/') + 1))
		guest_password_note(make->name, report);
	if (result == 0 && job->order->unplugged)
		guest_warn_copy_unplugged(renamed, make->name, report);
	free(renamed);
	free(xml);
	return result;
}

static int switch_off(const struct guest_make *make, struct report *report)
{
	struct guest_settings settings;
	const char *hidden = strrchr(make->folder, '/') + 1;
	if (guest_site_settings(&settings, make->site, make->volume, hidden, report) < 0)
		return -1;
	settings.autostart = false;
	return guest_site_settings_store(&settings, make->site, make->volume, hidden, report);
}

/* The cluster may be a new one, or have lost a VLAN since the backup. */
static int unplug_unknown_networks(const struct guest_make *make, struct report *report)
{
	const char *hidden = strrchr(make->folder, '/') + 1;
	char *xml = guest_site_domain(make->site, make->volume, hidden);
	const int result = xml && guest_unplug_unknown_networks(&xml, make->site, make->name, report)
				   ? guest_site_domain_store(make->site, make->volume, hidden, xml, report)
				   : 0;
	free(xml);
	return result;
}

/* An ISO image or a kernel outside the folder is not part of a backup, but the guest does not start without it. */
static void name_missing_media(const struct job *job, struct report *report)
{
	for (size_t i = 0; i < job->facts.sources; i++) {
		if (!job->facts.written[i] && !restore_within(job->facts.source[i], job->from.s) &&
		    !path_exists("%s%s", job->make.site->root, job->facts.source[i]))
			report_warning(report, job->make.name,
				       "needs %s, which is neither in its backup nor on this node",
				       job->facts.source[i]);
	}
}

/*
 * The guest of this backup may have another name by now, and two with one identity must not both run. A recovery must
 * not get stuck at that. 0; 1: it has to stay off; -1: see the report.
 */
static int check_identity(const struct job *job, struct report *report)
{
	const struct restore_order *order = job->order;
	if (strcmp(order->backup->guest, order->name) != 0)
		return 0;
	struct json_object *guests = guest_list(job->make.site, false, NULL);
	const char *owner = guest_list_owner(guests, job->facts.uuid, order->name);
	if (owner && order->replace)
		report_error(report, order->name,
			     "this backup is of the guest that is now called %s; restore it with --as NAME", owner);
	else if (owner)
		report_warning(report, order->name, "stays off: it is %s under another name; remove one of the two",
			       owner);
	const int result = !owner ? 0 : order->replace ? -1 : 1;
	json_object_put(guests);
	return result;
}

static int use_destination(struct job *job, bool copy, struct report *report)
{
	const struct guest_site *site = job->make.site;
	job->copy = copy;
	return site->self.profile.backup_copy_to ? restic_begin_at(&site->self, site->root, copy, report) : 0;
}

/* From one destination. 0; 1: something is damaged or missing; -1: failed. See the report. */
static int obtain(struct job *job, const struct restore_order *order, struct report *report)
{
	const struct guest_site *site = job->make.site;
	if (use_destination(job, order->backup->copy, report) < 0)
		return -1;
	guest_facts_free(&job->facts);
	live_disks_free(&job->live);
	job->live.retained = job->retained;
	const size_t earlier = report->count;
	/* The guest that is replaced may have the only TPM that opens these disks. */
	const int lacks = examine(&job->facts, order->live ? &job->live : NULL, order->backup,
				  order->replace ? SEVERITY_ERROR : SEVERITY_WARNING, report);
	if (lacks < 0 && report->count > earlier && failure_of(report->messages[earlier].text) >= FAILURE_MISSING &&
	    restic_finds(order->backup->id))
		repository_set_damaged(guest_site_node(site), report);
	const int twin = lacks < 0 ? -1 : check_identity(job, report);
	job->unreadable = lacks != 0;
	job->twin = twin > 0;
	if (twin < 0 || (lacks && !order->partial))
		return twin < 0 ? -1 : 1;
	const int result = fetch(job, order, report);
	job->unreadable |= result > 0;
	return result ? result : lacks;
}

/*
 * The other destination has the same backup, or one that shares most of its blocks. restic fetches only what the folder
 * lacks, so each fills the gaps of the other. True: the guest is complete.
 */
static bool obtain_other(struct job *job, struct report *said, struct report *report)
{
	const struct backup *s = job->order->backup;
	struct restore_order order = *job->order;
	struct repository other;
	bool complete = false;
	const bool listed = restore_open_other(&other, job->make.site, s->copy, said) == 0;
	order.backup = listed ? catalog_nearest(&other.catalog, s) : NULL;
	order.ours = other.ours[!s->copy];
	order.partial = false;
	if (order.backup && order.backup->time == s->time) {
		complete = obtain(job, &order, said) == 0;
	} else if (order.backup && !job->order->partial) { /* a gap would keep data of another day */
		order.preload = true;
		order.retained = job->retained;
		order.left_out = job->live.count ? &job->live : NULL;
		if (restore_fetch(&job->make, &order, 0, said) == 0)
			report_add(report, SEVERITY_NOTE, s->guest,
				   "the other destination lacks this backup, but can supply blocks; for its own, use%s "
				   "--at '%s'",
				   s->copy ? "" : " --copy", date_format(DATE_MINUTE, order.backup->time).s);
	}
	repository_free(&other);
	return complete;
}

/* Moves the messages over, as this severity at most. */
static void pass_on(struct report *from, enum severity most, struct report *to)
{
	for (size_t i = 0; i < from->count; i++)
		report_copy(to, MIN(from->messages[i].severity, most), &from->messages[i]);
	report_free(from);
}

static int obtain_from_either(struct job *job, struct report *report)
{
	struct restore_order whole = *job->order;
	struct report first = REPORT_NULL, second = REPORT_NULL;
	whole.partial = false;
	const int result = obtain(job, &whole, &first);
	if (result == 0 || !job->unreadable || await_cancelled) {
		pass_on(&first, SEVERITY_ERROR, report);
		return result == 0 ? 0 : -1;
	}
	char *why = report_first_error(&first);
	report_warning(report, whole.backup->copy ? "second destination" : "first destination", "%s", why);
	free(why);
	report_free(&first);
	const bool complete = obtain_other(job, &second, report);
	pass_on(&second, SEVERITY_WARNING, report);
	return complete ? 0 : obtain(job, job->order, report);
}

static int fill(struct job *job, struct report *report)
{
	const struct restore_order *order = job->order;
	int result = job->make.site->self.profile.backup_copy_to ? obtain_from_either(job, report)
								 : obtain(job, order, report);
	if (result > 0 && !order->partial)
		return report_error(
			report, job->make.name,
			"is not restored; take an older backup with --at, or keep what there is with %s--partial",
			order->replace ? "--as NAME " : "");
	job->lacks = result > 0;
	if (result >= 0 && strcmp(order->backup->guest, order->name) != 0)
		result = become_copy(job, report);
	else if (result >= 0 && (order->off || job->lacks || job->twin))
		result = switch_off(&job->make, report);
	name_missing_media(job, report);
	for (unsigned k = 1; k <= GUEST_DISKS_MAX && result >= 0; k++)
		result = job->retained & 1U << k ? keep_disk(job, k, report) : 0;
	if (result < 0 || unplug_unknown_networks(&job->make, report) < 0 ||
	    live_disks_create(&job->live, &job->make, report) < 0 ||
	    guest_land_definition(job->make.folder, job->from.s, job->to.s, report) < 0)
		return -1;
	return live_disks_mark(&job->live, &job->make, &job->fetched, job->ours, report);
}

/* It was made for the processors of that time, and those of new machines may lack something. */
static bool lacks_processor(const struct guest_site *site, int volume, const char *name)
{
	const struct path path = guest_site_file(site, volume, name, GUEST_DOMAIN);
	struct guest_facts facts;
	bool kvm = guest_site_facts(&facts, site, volume, name) == 0 && facts.kvm;
	struct run compare = {
		.argv = RUN_ARGV("virsh", "--connect", "qemu:///system", "hypervisor-cpu-compare", path.s),
		.seconds = 120};
	if (kvm)
		run(&compare);
	bool lacks = compare.output && strstr(compare.output, "is incompatible");
	run_free(&compare);
	guest_facts_free(&facts);
	return lacks;
}

/* A new cluster does not know yet that the guest has a backup. Without these attributes it waits for the next one. */
static void note_back(const struct guest_site *site, const struct backup *backup)
{
	struct backup_attrs attrs;
	const char *node = guest_site_node(site);
	if (backup_attrs_set_time(node, ATTR_SINCE, backup->guest, time(NULL), NULL) == 0)
		repository_set_stored(node, backup->guest, backup->time, backup->left_out, NULL);
	backup_attrs_query(&attrs, &site->self.profile, NULL);
	backup_attrs_delete(&attrs, ATTR_GONE, backup->guest, NULL);
	backup_attrs_free(&attrs);
}

static int enlist(const struct guest_site *site, const struct restore_order *order, struct report *report)
{
	struct guest_settings settings;
	if (lacks_processor(site, order->volume, order->name))
		guest_pin(site, order->volume, order->name, false,
			  report); /* if that fails, it is there all the same */
	if (guest_site_settings(&settings, site, order->volume, order->name, report) < 0)
		return -1;
	return guest_resource_put(site, order->volume, order->name, settings.autostart, report);
}

/* Pacemaker starts only a guest with autostart by itself. */
static int start_by_hand(const struct guest_site *site, const struct restore_order *order, struct report *report)
{
	struct guest_settings settings;
	if (guest_site_settings(&settings, site, order->volume, order->name, report) < 0 || settings.autostart)
		return 0;
	if (order->at_once)
		return guest_want(site, order->volume, order->name, true, report);
	say_result(stdout, xasprintf("%s has no autostart, and stays off", order->name), "to start it, run",
		   "ringctl guest start %s", order->name);
	return 0;
}

/* A live restore has not read its backup yet, so the old guest stays until it has. */
static int exchange(struct guest_make *make, struct report *report)
{
	const char *root = make->site->root, *volume = guest_site_volume_name(make->site, make->volume);
	if (!guest_is_filling(root, volume, make->name) &&
	    !guest_is_filling(root, volume, strrchr(make->folder, '/') + 1))
		return guest_make_exchange(make, report);
	const int lock = filling_lock(root, volume, make->name, GUEST_LOCK_SECONDS, report);
	if (lock < 0)
		return -1;
	const struct path kept = guest_site_file(make->site, make->volume, make->name, FILLING_REPLACED);
	char *half = make->folder;
	/* The old folder gets this name. Unlike `half`, it is not swept away if the node dies before the next step. */
	make->folder = xasprintf("%s" FILLING_FORMER "-%d", root, volume, make->name, (long long)time(NULL), getpid());
	const int result = publish_rename(half, make->folder, 0) < 0 ? report_error(report, half, "%s", strerror(errno))
								     : guest_make_exchange(make, report);
	if (result == 0 && publish_rename(make->folder, kept.s, 0) == 0) {
		free(make->folder);
		make->folder = NULL;
	}
	lock_release(lock);
	free(half);
	return result;
}

/* Whether it starts by itself stays as it is, because Pacemaker has rules for that. */
int restore_replace(struct guest_make *make, bool at_once, bool *ran, struct report *report)
{
	const struct guest_site *site = make->site;
	const char *hidden = strrchr(make->folder, '/') + 1;
	struct guest_settings now, then;
	if (guest_site_settings(&now, site, make->volume, make->name, report) < 0 ||
	    guest_site_settings(&then, site, make->volume, hidden, report) < 0)
		return -1;
	memcpy(now.pinned, then.pinned, sizeof now.pinned);
	if (guest_site_settings_store(&now, site, make->volume, hidden, report) < 0)
		return -1;
	const int hold = await_cancelled ? report_error(report, make->name, "interrupted")
					 : guest_moving_hold(site, make->name, report);
	if (hold < 0)
		return -1;
	const bool on = guest_site_is_on(site, make->volume, make->name);
	int result = guest_want_later(site, make->volume, make->name, make->volume, false, ran, report);
	if (result == 0 && on && at_once)
		result = guest_power_off(site, make->name, report);
	if (result == 0 && guest_wait(site, make->name, false) != EXIT_FINE)
		result = report_error(report, make->name, "did not stop, so it is not replaced");
	if (result == 0)
		result = exchange(make, report);
	close(hold);
	*ran = *ran && !guest_is_to_stay_off(make->name);
	return result;
}

/* Any node may have the record of a lost block. One that does not answer keeps it, until a person removes it. */
static void forget_losses(const struct guest_site *site, const char *name, int64_t backup)
{
	char *when = xasprintf("%lld", (long long)backup);
	for (int node = 1; node <= self_ring_size(&site->self, site->root); node++)
		node_ask(&site->self, node, RUN_ARGV("ringctl", "restored", name, when, "--root", site->root), 30, NULL,
			 NULL, NULL);
	free(when);
}

static int restore_guest(const struct guest_site *site, const struct restore_order *order, bool *copy,
			 struct report *report)
{
	if (order->replace && guest_claim(site, order->volume, order->name, OPERATION_RESTORE, report) < 0)
		return -1;
	const struct backup *s = order->backup;
	struct job job = {.order = order,
			  .copy = s->copy,
			  .make = GUEST_MAKE_NULL,
			  .from = guest_place(s->volume, s->guest),
			  .to = guest_place(guest_site_volume_name(site, order->volume), order->name)};
	bool ran = false;
	int result = (order->replace ? guest_make_begin_again : guest_make_begin)(&job.make, site, order->volume,
										  order->name, report);
	restic_catch_signals();
	if (result == 0 && order->replace)
		result = find_retained(&job, report);
	if (result == 0)
		result = fill(&job, report);
	*copy = job.copy;
	if (result == 0)
		result = guest_make_new_generation(&job.make, report);
	if (result == 0)
		result = order->replace ? restore_replace(&job.make, false, &ran, report)
					: guest_make_finish(&job.make, report);
	guest_make_end(&job.make, report);
	if (result == 0 && job.retained)
		printf("%s keeps what it had on disk %s (left out of backups)\n", order->name,
		       left_out_text("", job.retained).s);
	if (result == 0 && s->left_out & ~job.retained)
		report_warning(report, order->name, LEFT_OUT_EMPTY, left_out_text("", s->left_out & ~job.retained).s);
	if (result == 0 && job.live.count)
		restore_live_begin(site, order->volume, order->name, report);
	if (result == 0)
		result = enlist(site, order, report);
	if (result == 0 && !order->replace && strcmp(s->guest, order->name) != 0) /* the others had their room before */
		guest_fit_warn_of_memory(site, order->volume, order->name, report);
	if (ran && guest_want(site, order->volume, order->name, true, report) < 0)
		result = -1;
	if (order->replace && result == 0 && !job.retained) /* a disk that it keeps may have the lost block */
		forget_losses(site, order->name, s->time);
	if (order->replace && result == 0)
		printf("%s %s\n", order->name, ran ? "starts again" : "was off, and stays off");
	if (result == 0 && !order->replace && !job.lacks && strcmp(s->guest, order->name) == 0) {
		note_back(site, s);
		result = order->off || job.twin ? 0 : start_by_hand(site, order, report);
	}
	guest_facts_free(&job.facts);
	live_disks_free(&job.live);
	return result < 0 ? -1 : job.lacks;
}

int restore_one(const struct guest_site *site, const struct restore_order *order, bool *copy, struct report *report)
{
	const size_t earlier = report->count; /* messages about other guests */
	*copy = order->backup->copy;
	const int result = restore_guest(site, order, copy, report);
	char *why = report->count > earlier && result != 0
			    ? report_first_error(&(struct report){.messages = report->messages + earlier,
								  .count = report->count - earlier})
			    : NULL;
	const bool live =
		result == 0 && guest_is_filling(site->root, guest_site_volume_name(site, order->volume), order->name);
	char *text = xasprintf("Restore %s%s from the backup of %s of %s%s%s%s%s", order->name,
			       result > 0 ? ", only partly,"
			       : live	  ? ", live,"
					  : "",
			       order->backup->guest, date_format(DATE_MINUTE, order->backup->time).s,
			       left_out_text(LEFT_OUT_WITHOUT, order->backup->left_out).s, restore_source(site, *copy),
			       why ? ": " : "", why ? why : "");
	EVENT_LOG(site->root, .kind = "restore", .subject = order->name, .person = getenv("RINGLET_USER"),
		  .state = result == 0 ? "ok" : "failed", .text = text);
	free(text);
	free(why);
	return result;
}
