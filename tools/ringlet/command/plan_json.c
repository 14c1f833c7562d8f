/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The output of 'ringlet plan' as JSON. Addresses, ids and names are strings; sizes are in bytes. */
#include <stdlib.h>
#include <string.h>

#include "base/json.h"
#include "base/text.h"
#include "plan_print.h"

static void put_address(struct json_object *to, const char *key, uint32_t address, unsigned prefix)
{
	char both[IPV4_TEXT + 4];
	text_fit(both, sizeof both, prefix < 32 ? "%s/%u" : "%s", ipv4_text(address).s, prefix);
	json_put_string(to, key, both);
}

static void put_report_to(struct json_object *head, const struct profile *profile)
{
	char *text = xasprintf("%s:%u", ipv4_text(profile->report_to).s, (unsigned)profile->report_port);
	json_put_string(head, "report_to", text);
	free(text);
}

static void put_patterns(struct json_object *to, const char *key, const struct profile_list *list)
{
	if (list->count)
		json_put_strings(to, key, list->items, list->count);
}

/* Adds only the keys that the profile has. */
static void put_selection(struct json_object *to, const struct profile *profile)
{
	if (profile->disk_max_size)
		json_put_number(to, "max_size", (int64_t)profile->disk_max_size);
	put_patterns(to, "path", &profile->disk_path);
	put_patterns(to, "serial", &profile->disk_serial);
	put_patterns(to, "wwn", &profile->disk_wwn);
	put_patterns(to, "model", &profile->disk_model);
	put_patterns(to, "transport", &profile->disk_transport);
	if (profile->rotational != ROTATIONAL_ANY)
		json_put_bool(to, "rotational", profile->rotational == ROTATIONAL_YES);
	if (profile->sector_size != SECTOR_SIZE_512)
		json_put_number(to, "sector_size", profile_sector(profile));
	if (profile->size_tolerance_line)
		json_put_number(to, "size_tolerance", profile->size_tolerance);
	if (profile->mirror_across != MIRROR_ACROSS_NONE)
		json_put_string(to, "mirror_across", mirror_across_name(profile->mirror_across));
	put_patterns(to, "mirror_group", &profile->mirror_group);
}

static struct json_object *head_json(const struct cluster *cluster)
{
	const struct profile *profile = cluster->profile;
	struct json_object *head = json_object_new_object();
	json_put_string(head, "cluster", profile->name);
	json_put_string(head, "id", strcmp(cluster->id, CLUSTER_ID_NONE) ? cluster->id : NULL);
	put_address(head, "network", profile->network.address, profile->network.prefix);
	if (profile->gateway)
		put_address(head, "gateway", profile->gateway, 32);
	json_put_strings(head, "dns", profile->dns.items, profile->dns.count);
	json_put_strings(head, "ntp", profile->ntp.items, profile->ntp.count);
	if (profile->report_to)
		put_report_to(head, profile);
	struct json_object *disks = json_put_object(head, "disks_asked");
	json_put_number(disks, "count", profile->disk_least);
	if (!disk_count_exact(profile))
		json_put_number(disks, "count_most", profile->disk_most);
	json_put_number(disks, "min_size", (int64_t)profile->disk_min_size);
	json_put_string(disks, "level", level_name(profile->level));
	json_put_string(disks, "existing", existing_name(profile->existing));
	if (profile->level == LEVEL_RAID10)
		json_put_string(disks, "layout", layout_name(profile->layout));
	put_selection(disks, profile);
	return head;
}

/* The matches as in the profile: "serial:ABC". */
static void put_match(struct json_object *array, const struct profile_node *node)
{
	for (size_t i = 0; i < node->match_count; i++) {
		char *text = xasprintf("%s:%s", match_kind_name(node->match[i].kind), node->match[i].text);
		json_object_array_add(array, json_object_new_string(text));
		free(text);
	}
}

static void put_node(struct json_object *o, const struct cluster *cluster, const struct cluster_node *node)
{
	json_put_number(o, "number", node->number);
	json_put_string(o, "name", node->name);
	put_address(o, "address", node->address, 32);
	put_address(o, "ring", node->ring, 32);
	json_put_string(o, "own", cluster->volume[node->own - 1].name);
	json_put_string(o, "copy", cluster->volume[node->copy - 1].name);
	if (cluster->profile->nodes[node->number - 1].match_count)
		put_match(json_put_array(o, "match"), &cluster->profile->nodes[node->number - 1]);
}

static void put_cable(struct json_object *o, const struct cluster *cluster, const struct cluster_cable *cable)
{
	json_put_number(o, "number", cable->number);
	struct json_object *ends = json_put_array(o, "ends");
	for (int end = 0; end < 2; end++) {
		struct json_object *e = json_add_object(ends);
		json_put_string(e, "node", cluster->node[cable->node[end] - 1].name);
		json_put_string(e, "interface", cable->ifname[end]);
		put_address(e, "address", cable->address[end], 31);
	}
}

static void put_volume(struct json_object *o, const struct cluster *cluster, const struct cluster_volume *volume)
{
	json_put_string(o, "name", volume->name);
	json_put_string(o, "home", cluster->node[volume->home - 1].name);
	json_put_string(o, "standby", cluster->node[volume->standby - 1].name);
	if (cluster->spare)
		json_put_string(o, "prefers", cluster->node[volume->prefers - 1].name);
	json_put_number(o, "cable", volume->cable);
	json_put_number(o, "port", volume->port);
}

struct json_object *plan_json_cluster(const struct cluster *cluster)
{
	struct json_object *top = head_json(cluster), *nodes = json_put_array(top, "nodes");
	struct json_object *cables = json_put_array(top, "cables"), *volumes = json_put_array(top, "volumes");
	for (int i = 0; i < cluster->n; i++)
		put_node(json_add_object(nodes), cluster, &cluster->node[i]);
	for (int i = 0; i < cluster->cables; i++)
		put_cable(json_add_object(cables), cluster, &cluster->cable[i]);
	for (int i = 0; i < cluster->n; i++)
		put_volume(json_add_object(volumes), cluster, &cluster->volume[i]);
	json_object_object_add(top, "ha", plan_json_ha(cluster));
	return top;
}

/* --- one node ----------------------------------------------------------------------------- */

static void put_seen(struct json_object *o, const struct nic_facts *nic)
{
	json_put_string(o, "name", nic->ifname);
	json_put_string(o, "mac", nic->mac);
	json_put_string(o, "path", nic->path);
	json_put_string(o, "driver", nic->driver);
}

static void put_port(struct json_object *o, const struct node_view *view, const struct port_plan *port)
{
	json_put_string(o, "interface", port->ifname);
	if (port->seen) {
		put_seen(o, port->seen);
		json_put_string(o, "evidence", evidence_name(port->role->evidence));
	}
	if (!port->cable) {
		put_address(o, "address", view->node->address, view->cluster->profile->network.prefix);
		return;
	}
	const struct cluster_cable *cable = &view->cluster->cable[port->cable - 1];
	put_address(o, "address", cable->address[port->end], 31);
	json_put_number(o, "cable", cable->number);
	json_put_string(o, "peer", view->cluster->node[cable->node[!port->end] - 1].name);
}

static void put_complaint(struct json_object *o, const struct node_view *view,
			  const struct cabling_complaint *complaint)
{
	bool of_port = complaint->port != SIZE_MAX;
	json_put_string(o, "flaw", flaw_name(complaint->flaw));
	json_put_string(o, "port", of_port ? view->recorded[complaint->port].nic.ifname : NULL);
	json_put_bool(o, "wrong", complaint->wrong);
	json_put_string(o, "text", complaint->text);
}

static void put_cabling(struct json_object *o, const struct node_view *view)
{
	json_put_bool(o, "complete", view->cabling.complete);
	json_put_bool(o, "wrong", view->cabling.wrong);
	struct json_object *complaints = json_put_array(o, "complaints");
	for (size_t i = 0; i < view->cabling.complaint_count; i++)
		put_complaint(json_add_object(complaints), view, &view->cabling.complaints[i]);
}

static void put_partitions(struct json_object *array, const struct disk_target *target)
{
	for (int p = PART_ESP; p <= PART_COUNT; p++) {
		struct json_object *o = json_add_object(array);
		json_put_number(o, "number", p);
		json_put_string(o, "name", partition_name((enum partition)p));
		json_put_number(o, "start", (int64_t)target->start[p]);
		json_put_number(o, "length", (int64_t)target->length[p]);
		json_put_string(o, "guid", target->part_guid[p]);
	}
}

static void put_disk(struct json_object *o, const struct disk_plan *plan, const struct disk_target *target)
{
	json_put_number(o, "number", target->number);
	json_put_string(o, "name", target->disk->name);
	json_put_number(o, "size", (int64_t)target->disk->size);
	json_put_string(o, "guid", target->disk_guid);
	if (plan->sealed)
		return;
	json_put_bool(o, "erase", target->erase);
	json_put_bool(o, "added", target->added);
	put_partitions(json_put_array(o, "partitions"), target);
}

static void put_array(struct json_object *o, const struct array_plan *array)
{
	json_put_string(o, "name", array->name);
	json_put_string(o, "level", array->level);
	json_put_string(o, "layout", array->layout);
	json_put_string(o, "metadata", array->metadata);
	json_put_string(o, "bitmap", array->bitmap);
	json_put_bool(o, "assume_clean", array->assume_clean);
	json_put_number(o, "members", array->members);
	json_put_number(o, "member_size", (int64_t)array->member_size);
	json_put_number(o, "usable", (int64_t)array->usable);
	json_put_string(o, "uuid", array->uuid);
	if (*array->luks_uuid)
		json_put_string(o, "luks_uuid", array->luks_uuid);
	json_put_text(o, "fs_uuid", array->fs_uuid);
}

static void put_mirrors(struct json_object *list, const struct disk_plan *plan)
{
	for (const struct mirror_pair *pair = plan->mirror; pair < plan->mirror + plan->mirrors; pair++) {
		const struct disk_target *half[] = {&plan->target[pair->a], &plan->target[pair->b]};
		struct json_object *halves = json_object_new_array();
		for (int i = 0; i < 2; i++) {
			struct json_object *o = json_add_object(halves);
			json_put_string(o, "disk", half[i]->disk->name);
			json_put_string(o, "group", half[i]->group);
		}
		json_object_array_add(list, halves);
	}
}

static void put_file(struct json_object *o, const struct node_view *view, const struct file *file)
{
	const struct file *shown = plan_shown(view, file);
	char mode[8];
	json_put_string(o, "path", file->path);
	if (file->target) {
		json_put_string(o, "target", file->target);
		return;
	}
	snprintf(mode, sizeof mode, "%04o", (unsigned)file->mode);
	json_put_string(o, "mode", mode);
	json_put_bool(o, "secret", file->secret);
	if (!file->secret || view->has_secrets)
		json_put_number(o, "length", (int64_t)file->length);
	if (shown)
		json_object_object_add(o, "content", json_object_new_string_len(shown->content, (int)shown->length));
}

static void put_step(struct json_object *o, const struct step *step)
{
	json_put_string(o, "stage", step->stage);
	json_put_string(o, "text", step->text);
}

struct json_object *plan_json_node(const struct node_view *view)
{
	char medium[MEDIUM_ID];
	struct json_object *top = head_json(view->cluster);
	put_node(json_put_object(top, "node"), view->cluster, view->node);
	struct json_object *ports = json_put_array(top, "ports");
	for (int i = 0; i < view->ports; i++)
		put_port(json_add_object(ports), view, &view->port[i]);
	if (view->recorded)
		put_cabling(json_put_object(top, "cabling"), view);
	medium_id(medium, view->cluster, view->node->number);
	json_put_string(top, "medium", medium);
	json_put_bool(top, "disks_wished", view->wished);
	json_put_bool(top, "sealed", view->disks->sealed);
	json_put_bool(top, "finish", view->disks->finish);
	json_put_bool(top, "renew", view->disks->renew);
	struct json_object *disks = json_put_array(top, "disks");
	for (unsigned i = 0; i < view->disks->targets; i++)
		put_disk(json_add_object(disks), view->disks, &view->disks->target[i]);
	if (view->disks->mirrors)
		put_mirrors(json_put_array(top, "mirrors"), view->disks);
	struct json_object *arrays = json_put_array(top, "arrays"), *steps = json_put_array(top, "steps");
	struct json_object *files = json_put_array(top, "files");
	for (unsigned i = 0; i < view->disks->arrays; i++)
		put_array(json_add_object(arrays), &view->disks->array[i]);
	for (size_t i = 0; i < view->steps->count; i++)
		put_step(json_add_object(steps), &view->steps->steps[i]);
	for (size_t i = 0; i < view->files->count; i++)
		put_file(json_add_object(files), view, &view->files->files[i]);
	return top;
}
