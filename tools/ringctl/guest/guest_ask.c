/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_ask.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <utime.h>

#include "base/read_file.h"
#include "base/text.h"
#include "guest_read.h"
#include "plan/cib/ha_names.h"
#include "plan/disk/node_ids.h"
#include "ringctl/node_run.h"
#include "sys/os/publish.h"
#include "sys/os/xml.h"
#include "sys/virt/node_state.h"

/* s; the first question starts libvirtd, which then tries out QEMU. That takes long on an emulated node. */
#define TIMEOUT 90
#define CACHE "/run/ringlet/hosts/%s.%s" /* a node's name, and the question */
#define CACHE_SECONDS 900
#define NO_KVM "accel 'kvm' is not supported" /* libvirt has no code of its own for this error */

/* ---- libvirt's XML ---- */

static void content(char *to, size_t room, const xmlNode *element)
{
	xmlChar *text = element ? xmlNodeGetContent(element) : NULL;
	text_fit(to, room, "%s", text ? (const char *)text : "");
	xmlFree(text);
}

/* The names of its features with this policy, as a list. A feature that names none is required. */
static char *features(const xmlNode *parent, const char *policy)
{
	struct text list = TEXT_NULL;
	for (const xmlNode *c = xml_child(parent, "feature"); c; c = xml_next(c)) {
		char name[48], has[16];
		xml_attribute(name, sizeof name, c, "name");
		xml_attribute(has, sizeof has, c, "policy");
		if (strcmp(*has ? has : "require", policy) == 0)
			text_add(&list, "%s ", name);
	}
	return text_take(&list);
}

/* <model usable='no'>NAME</model> is followed by <blockers model='NAME'> with the features that are missing. */
static void take_models(struct guest_host *host, xmlNode *mode)
{
	for (xmlNode *c = xml_child(mode, "model"); c; c = xml_next(c)) {
		host->model = xrealloc(host->model, (host->models + 1) * sizeof *host->model);
		struct guest_host_model *model = &host->model[host->models++];
		const xmlNode *blockers = xmlNextElementSibling(c);
		content(model->name, sizeof model->name, c);
		model->lacks = blockers && xml_is(blockers, "blockers")
				       ? features(blockers, "require")
				       : xstrdup(xml_says(c, "usable", "yes") ? "" : "unknown");
	}
}

bool guest_ask_read_platform(struct guest_host *host, const char *xml)
{
	if (!guest_read_machine(host->machine, xml))
		return false;
	xmlDoc *doc = xml_parse(xml);
	const xmlNode *cpu = doc ? xml_child(xmlDocGetRootElement(doc), "cpu") : NULL;
	host->uefi = guest_read_uefi(xml);
	for (xmlNode *c = cpu ? cpu->children : NULL; c; c = c->next)
		if (xml_is(c, "mode") && xml_says(c, "name", "host-model"))
			content(host->vendor, sizeof host->vendor, xml_child(c, "vendor"));
		else if (xml_is(c, "mode") && xml_says(c, "name", "custom"))
			take_models(host, c);
	xmlFreeDoc(doc);
	return true;
}

static char *bridges(const xmlNode *devices)
{
	struct text list = TEXT_NULL;
	for (const xmlNode *c = xml_child(devices, "interface"); c; c = xml_next(c)) {
		char name[16];
		xml_attribute(name, sizeof name, xml_child(c, "source"), "bridge");
		if (xml_says(c, "type", "bridge"))
			text_add(&list, "%s ", name);
	}
	return text_take(&list);
}

bool guest_ask_read_needs(struct guest_needs *needs, const char *xml)
{
	struct guest_facts facts;
	xmlDoc *doc = guest_read(&facts, xml) == 0 ? xml_parse(xml) : NULL;
	const xmlNode *domain = doc ? xmlDocGetRootElement(doc) : NULL, *cpu = xml_child(domain, "cpu");
	*needs = (struct guest_needs){.memory = facts.memory,
				      .kvm = facts.kvm,
				      .bridges = bridges(xml_child(domain, "devices")),
				      .required = features(cpu, "require"),
				      .disabled = features(cpu, "disable"),
				      .strict = !xml_says(cpu, "check", "none")};
	memcpy(needs->machine, facts.machine, sizeof needs->machine);
	content(needs->model, sizeof needs->model, xml_child(cpu, "model"));
	guest_facts_free(&facts);
	xmlFreeDoc(doc);
	return domain != NULL;
}

/* ---- questions ---- */

/* The answer, or NO_KVM; to free. NULL: *reason says why. */
static char *capabilities(const struct guest_site *site, int node, bool kvm, char **reason)
{
	const char *const *words = VIRSH("domcapabilities", "--machine", "q35", "--virttype", kvm ? "kvm" : "qemu");
	struct run r = {.argv = words, .seconds = TIMEOUT};
	*reason = node_run(&site->self, node, &r) < 0 ? xstrdup(r.reason) : NULL;
	char *answer = !*reason ? xstrdup(r.output) : strstr(*reason, NO_KVM) ? xstrdup(NO_KVM) : NULL;
	run_free(&r);
	return answer;
}

static bool take_platform(struct guest_host *host, const char *answer)
{
	host->no_kvm = strcmp(answer, NO_KVM) == 0;
	return host->no_kvm || guest_ask_read_platform(host, answer);
}

int guest_ask_platform(struct guest_host *host, const struct guest_site *site, int node, bool kvm, char **reason)
{
	*host = (struct guest_host){.name = site->self.cluster.node[node - 1].name};
	char *answer = capabilities(site, node, kvm, reason);
	bool understood = answer && take_platform(host, answer);
	if (answer) {
		free(*reason);
		*reason = understood ? NULL : xstrdup("the answer of virsh domcapabilities is not understood");
	}
	free(answer);
	return understood ? 0 : -1;
}

/* Its first line is new after each start of the node. $1 is the root of a captured tree. */
static const char probe[] =
	"cat \"$1\"/proc/sys/kernel/random/boot_id \"$1\"/proc/meminfo; echo \"$1\"/sys/class/net/*; "
	"grep -sH . \"$1\"/sys/block/drbd?/size; ringctl drain --look; true";

static char *ports(const char *answer)
{
	static const char folder[] = "/sys/class/net/";
	struct text list = TEXT_NULL;
	for (const char *at = answer; (at = strstr(at, folder));) {
		at += strlen(folder);
		if (*at != '*')
			text_add(&list, "%.*s ", (int)strcspn(at, " \n"), at);
	}
	return list.s;
}

static void take_probe(struct guest_host *host, const char *answer, int minor)
{
	struct node_state state;
	guest_host_read_sizes(host, answer);
	host->ports = ports(answer);
	node_state_parse(&state, strstr(answer, "version: ") ?: answer); /* /proc/drbd has to come first */
	for (size_t i = 0; i < state.guests; i++)
		if (state.guest[i].running && state.guest[i].minor == minor)
			host->running += guest_host_cost(state.guest[i].memory);
		else if (state.guest[i].running)
			host->other_guests += guest_host_cost(state.guest[i].memory);
	host->free = state.free[minor] > 0 ? (uint64_t)state.free[minor] : 0;
	host->unmirrored = state.drbd[minor].role == ROLE_PRIMARY && !drbd_peer_is_good(&state.drbd[minor]);
	node_state_free(&state);
}

static void cache(const char *path, const char *answer)
{
	publish_with_folders(path, answer, strlen(answer), 0644, NULL); /* the node is asked again */
}

static bool is_old(const char *path)
{
	struct stat st;
	return stat(path, &st) < 0 || llabs((long long)(time(NULL) - st.st_mtime)) > CACHE_SECONDS;
}

/* A node's processor stays as it is until the node restarts, so the answer is kept behind the line of that start. */
static void ask_cpu(struct guest_host *host, const struct guest_site *site, int node, const char *start,
		    enum guest_ask_policy policy)
{
	const struct path path = path_format("%s" CACHE, site->root, host->name, "cpu");
	char *cached = read_file(path.s, NULL, 4 << 20), *answer = NULL, *reason = NULL;
	bool valid = cached && starts_with(cached, start);
	if (policy == ASK_NOW || (policy == ASK_IF_OLD && !valid))
		answer = capabilities(site, node, true, &reason);
	if (answer && take_platform(host, answer)) {
		char *both = xasprintf("%s%s", start, answer);
		cache(path.s, both);
		free(both);
	} else if (valid) {
		take_platform(host, cached + strlen(start));
	}
	free(reason);
	free(answer);
	free(cached);
}

bool guest_ask_host(struct guest_host *host, const struct guest_site *site, int node, int volume, bool kvm,
		    enum guest_ask_policy policy)
{
	const struct cluster_node *there = &site->self.cluster.node[node - 1];
	const char *const *words = RUN_ARGV("sh", "-c", probe, "sh", node == site->self.node ? site->root : "");
	char *path = xasprintf("%s" CACHE, site->root, there->name, "look"), *answer = NULL;
	*host = (struct guest_host){.name = there->name};
	if (policy == ASK_LATER)
		utime(path, &(struct utimbuf){0});
	else if (policy == ASK_NOW || (policy == ASK_IF_OLD && is_old(path)))
		policy = node_ask(&site->self, node, words, 30, &answer, NULL, NULL) == 0 ? policy : ASK_LATER;
	const bool answered = answer != NULL;
	if (answered)
		cache(path, answer);
	else
		answer = read_file(path, NULL, 1 << 20);
	if (answer) {
		take_probe(host, answer, there->own == volume ? MINOR_OWN : MINOR_COPY);
		char *start = xasprintf("%.*s\n", (int)strcspn(answer, "\n"), answer);
		if (kvm)
			ask_cpu(host, site, node, start, policy);
		free(start);
	}
	free(answer);
	free(path);
	return answered;
}
