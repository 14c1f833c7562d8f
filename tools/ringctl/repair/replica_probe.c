/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What a node says of its replica: the fields of struct repair_replica as JSON. It writes to no disk. */
#include <stdlib.h>
#include <string.h>

#include "base/read_file.h"
#include "base/text.h"
#include "plan/cib/ha_names.h"
#include "plan/disk/node_ids.h"
#include "repair_parts.h"
#include "ringctl/probe/scrub_files.h"
#include "ringctl/scrub/comparison.h"
#include "ringctl/volume/older.h"
#include "ringctl/volume/refill.h"
#include "ringctl/volume/volume_do.h"
#include "sys/host/probe_drbd.h"
#include "sys/host/probe_md.h"
#include "sys/os/lock.h"

unsigned local_members(const struct local *l, const struct superblock_facts *chosen[DISKS_MAX],
		       struct superblock_facts member[SUPERBLOCKS_MAX])
{
	const enum partition part = l->minor == MINOR_OWN ? PART_OWN : PART_COPY;
	char id[ID_TEXT];
	array_id(id, &l->self->cluster, l->self->node, (int)part - PART_BOOT);
	return repair_members(chosen, member, probe_superblocks(l->self->root, part, id, member));
}

static void put_array(struct json_object *o, const struct local *l)
{
	struct superblock_facts member[SUPERBLOCKS_MAX];
	const struct superblock_facts *chosen[DISKS_MAX];
	struct text names = TEXT_NULL;
	uint64_t used = 0, dropped = 0;
	const unsigned count = refill_has_begun(l->self, l->minor) ? 0 : local_members(l, chosen, member);
	for (unsigned i = 0; i < count; i++) {
		text_add(&names, "%s%s", i ? " " : "", chosen[i]->name);
		used = chosen[i]->updated > used ? chosen[i]->updated : used;
		dropped = !i || chosen[i]->updated < dropped ? chosen[i]->updated : dropped;
	}
	json_put_string(o, "members", names.s);
	json_put_number(o, "used", (int64_t)used);
	json_put_number(o, "dropped", (int64_t)dropped);
	json_put_bool(o, "refillable", refill_is_possible(l->self, l->minor));
	text_free(&names);
}

/* Each write of a guest sets the time of its disk's file. */
static void put_guests(struct json_object *o, const char *folder)
{
	struct json_object *guests = json_put_object(o, "guests");
	glob_t all = {0};
	int64_t used = 0;
	path_glob(&all, 0, "%s/guests/*/" GUEST_DOMAIN, folder);
	for (size_t i = 0; i < all.gl_pathc; i++) {
		char *guest = folder_of(all.gl_pathv[i]);
		int64_t written = path_stat("%s", all.gl_pathv[i]).st_mtime;
		glob_t disks = {0};
		path_glob(&disks, 0, "%s/disk*", guest);
		for (size_t k = 0; k < disks.gl_pathc; k++) {
			const int64_t time = path_stat("%s", disks.gl_pathv[k]).st_mtime;
			written = time > written ? time : written;
		}
		json_put_number(guests, basename(guest), written);
		used = written > used ? written : used;
		globfree(&disks);
		free(guest);
	}
	json_put_number(o, "used", used);
	globfree(&all);
}

/* The sectors that were written to this replica so far. */
static unsigned long long written_to(const struct local *l)
{
	struct array_facts array;
	char line[256];
	probe_array(l->self->root, l->array, &array);
	read_line_into(line, sizeof line, "%s/sys/block/%s/stat", l->self->root, array.device);
	char *at = line;
	unsigned long long number = 0;
	for (int field = 0; field < 7; field++)
		number = strtoull(at, &at, 10);
	return number;
}

static enum repair_files look_into(struct json_object *o, const struct local *l)
{
	const int result = view_open(l, &report_stderr);
	if (result == 0)
		put_guests(o, path_format(VIEW_FOLDER, l->self->root, l->volume).s);
	const enum repair_files files = result == 0 ? view_check(l) : result > 0 ? FILES_DAMAGED : FILES_UNCHECKED;
	view_close(l);
	return files;
}

/* A replica that is written meanwhile, as when Pacemaker tries to mount it, may look damaged although it is not. */
static void put_view(struct json_object *o, const struct local *l)
{
	const int lock = lock_take(path_format(VIEW_LOCK, l->self->root, l->volume).s, LOCK_EXCLUSIVE, 120, NULL);
	for (int tries = 0; lock >= 0 && tries < 3; tries++) {
		const unsigned long long before = written_to(l);
		const enum repair_files files = look_into(o, l);
		if (files == FILES_DAMAGED && written_to(l) != before)
			continue;
		if (files != FILES_UNCHECKED)
			json_put_bool(o, files == FILES_SOUND ? "sound" : "damaged", true);
		break;
	}
	lock_release(lock);
}

static void put_metadata(struct json_object *o, const struct drbd_metadata *m)
{
	json_put_number(o, "size", (int64_t)m->size);
	json_put_number(o, "current", (int64_t)m->current);
	json_put_number(o, "bitmap", (int64_t)m->bitmap);
	json_put_number(o, "history1", (int64_t)m->history[0]);
	json_put_number(o, "history2", (int64_t)m->history[1]);
	json_put_bool(o, "consistent", m->consistent);
	json_put_bool(o, "up_to_date", m->up_to_date);
}

static void put_blocks(struct json_object *o, const struct local *l)
{
	struct scrub_record record;
	unsigned undecided = 0, outvoted = 0;
	scrub_record_load(&record, l->self->root, l->volume);
	for (size_t i = record.differences; i-- > 0;) {
		const struct difference *d = &record.difference[i];
		char *where = difference_where(d, l->volume), *guest = difference_guest(d);
		undecided += *d->path && !d->decided;
		outvoted += *d->path && d->decided;
		json_put_string(o, "where", where);
		if (block_file_is_in_use(l->self, l->volume, d->path))
			json_put_string(o, "running", guest);
		free(guest);
		free(where);
	}
	json_put_number(o, "undecided", undecided);
	json_put_number(o, "outvoted", outvoted);
	json_put_number(o, "metadata", (int64_t)record.differences - undecided - outvoted);
	scrub_record_free(&record);
}

void local_probe(const struct local *l, bool deep)
{
	const char *root = l->self->root;
	struct json_object *o = json_object_new_object();
	struct drbd_metadata metadata = {0};
	struct drbd_state drbd[2];
	struct array_facts array;
	uint64_t room = 0;
	char *proc = read_file_at(64 << 10, "%s/proc/drbd", root);
	drbd_parse(proc ? proc : "", drbd, 2);
	probe_array(root, l->array, &array);
	const bool mounted = probe_mounted(root, l->volume, l->minor);
	const bool readable = array.there && !array.broken && !refill_has_begun(l->self, l->minor) &&
			      replica_metadata(l->self, l->minor, &metadata, &room);
	json_put_string(o, "drbd", proc);
	json_put_bool(o, "mounted", mounted);
	json_put_bool(o, "readable", readable);
	json_put_number(o, "room", (int64_t)room);
	json_put_bool(o, "older", readable && older_is_marked(l->self, l->minor));
	put_metadata(o, &metadata);
	if (mounted && !drbd[l->minor].suspended)
		put_blocks(json_put_object(o, "blocks"), l);
	if (!readable)
		put_array(o, l);
	else if (deep && mounted && !drbd[l->minor].suspended)
		put_guests(o, path_format("%s" VOLUME_FOLDER, root, l->volume).s);
	else if (deep && !mounted && metadata.consistent && !volume_is_being_born(root, l->volume))
		put_view(o, l);
	json_print(o);
	free(proc);
}
