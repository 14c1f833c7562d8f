/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Changes Pacemaker by its own tools, one call for each change. Pacemaker 3.0 also accepts changes without quorum. When
 * the parts of a divided cluster meet again, the newest configuration wins as a whole, and that may be the minority's.
 * So most changes check for quorum first.
 */
#include "sys/pacemaker/pacemaker.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "plan/cib/cib_guest.h"
#include "plan/cib/ha_names.h"
#include "sys/os/run.h"

/* Seconds for one tool. That is enough even for a machine that stalls; after that there will be no answer. */
#define PATIENCE 30
/* For an answer from another node, which may have gone. */
#define OTHER_PATIENCE 5

#define WHERE "pacemaker"

/* Exit statuses of Pacemaker's tools (include/crm/common/results.h). */
enum { NOT_VALID = 78, OLD_DATA = 103, NO_SUCH_OBJECT = 105, EXISTS_ALREADY = 108 };

/* Runs a tool with XML or NULL as its input. 1: it ended with the exit status `outcome`, which is no error. */
static int change(const char *const *argv, const char *xml, int outcome, struct report *report)
{
	struct run r = {.argv = argv, .input = xml, .input_length = xml ? strlen(xml) : 0, .seconds = PATIENCE};
	const int result = run(&r) == 0 ? 0 : r.status == outcome ? 1 : report_error(report, WHERE, "%s", r.reason);
	run_free(&r);
	return result;
}

bool ha_quorate(void)
{
	struct run r = {.argv = RUN_ARGV("corosync-quorumtool", "-s"), .seconds = PATIENCE};
	run(&r); /* its exit status says no more */
	const char *line = strstr(r.output, "\nQuorate:");
	line = line ? line + strlen("\nQuorate:") : "";
	bool quorate = starts_with(line + strspn(line, " \t"), "Yes");
	run_free(&r);
	return quorate;
}

static int need_quorum(struct report *report)
{
	if (ha_quorate())
		return 0;
	return report_error(report, WHERE,
			    "this node is not in the majority of the cluster, so nothing can be changed");
}

/* 1: --create found an element with that id. */
static int cibadmin(const char *operation, const char *section, const char *xml, struct report *report)
{
	return change(RUN_ARGV("cibadmin", operation, "--scope", section, "--xml-pipe"), xml, EXISTS_ALREADY, report);
}

int ha_cib_create(const char *section, const char *xml, struct report *report)
{
	return cibadmin("--create", section, xml, report);
}

int ha_cib_put(const char *section, const char *xml, struct report *report)
{
	if (need_quorum(report) < 0)
		return -1;
	int result = cibadmin("--create", section, xml, report);
	return result > 0 ? cibadmin("--replace", section, xml, report) : result;
}

int ha_fence_holder(const char *volume, char node[16])
{
	return ha_fence_holder_of(NULL, 0, volume, node);
}

int ha_fence_holder_of(const char *asked, uint64_t ring, const char *volume, char node[16])
{
	char *path = xasprintf("/cib[@admin_epoch>=%" PRIu64 "]/configuration/constraints/rsc_location[@id='%s']", ring,
			       ha_name(HA_FENCE, volume).s);
	struct run r = {.argv = asked ? RUN_ARGV("cibadmin", "--query", "--xpath", path, "--node", asked)
				      : RUN_ARGV("cibadmin", "--query", "--xpath", path),
			.seconds = asked ? OTHER_PATIENCE : PATIENCE};
	int result = run(&r) == 0 ? ha_fence_holder_parse(r.output, node) : r.status == NO_SUCH_OBJECT ? 1 : -1;
	if (result != 0)
		*node = '\0';
	run_free(&r);
	free(path);
	return result;
}

int ha_cib_outrank(uint64_t ring, struct report *report)
{
	char *xml = xasprintf("<cib admin_epoch=\"%" PRIu64 "\"/>", ring);
	int result = change(RUN_ARGV("cibadmin", "--modify", "--xml-text", xml), NULL, OLD_DATA, report);
	free(xml);
	return result < 0 ? -1 : 0;
}

int ha_cib_merge(const char *xml, struct report *report)
{
	return need_quorum(report) < 0 ? -1 : ha_cib_modify(xml, PATIENCE, report);
}

int ha_cib_remove(const char *section, const char *tag, const char *id, struct report *report)
{
	if (need_quorum(report) < 0)
		return -1;
	char *xml = xasprintf("<%s id=\"%s\"/>", tag, id);
	int result = cibadmin("--delete", section, xml, report);
	free(xml);
	return result;
}

int ha_mute(const char *key, int64_t until, struct report *report)
{
	char *id = xasprintf(HA_MUTE "%s", key);
	char *xml = xasprintf("<cluster_property_set id=\"%s\"><nvpair id=\"%s-until\" name=\"ringlet-muted-until\" "
			      "value=\"%lld\"/></cluster_property_set>",
			      id, id, (long long)until);
	const int result = until ? ha_cib_put("crm_config", xml, report)
				 : ha_cib_remove("crm_config", "cluster_property_set", id, report);
	free(xml);
	free(id);
	return result;
}

/* The last words of a command. A NULL value ends it after "--delete". */
#define UPDATE_OR_DELETE(value) (value) ? "--update" : "--delete", (value)

int ha_halt(bool halt, struct report *report)
{
	const char *const *argv = RUN_ARGV("crm_attribute", "--type", "crm_config", "--set-name", HA_HALT, "--name",
					   "stop-all-resources", UPDATE_OR_DELETE(halt ? "true" : NULL));
	return need_quorum(report) < 0 ? -1 : run_checked(argv, PATIENCE, WHERE, report);
}

int ha_node_attribute(const char *node, const char *name, const char *value, struct report *report)
{
	const char *const *argv = RUN_ARGV("crm_attribute", "--lifetime", "forever", "--node", node, "--name", name,
					   UPDATE_OR_DELETE(value));
	return need_quorum(report) < 0 ? -1 : run_checked(argv, PATIENCE, WHERE, report);
}

int ha_transient_attribute(const char *node, const char *name, const char *value, struct report *report)
{
	return need_quorum(report) < 0 ? -1 : ha_attrd_set(node, name, value, PATIENCE, report);
}

/* The ids that crm_resource gives a new attribute and its set may be those of guests. */
static int set_meta(const char *resource, const char *name, const char *value, struct report *report)
{
	int result = change(RUN_ARGV("crm_resource", "--resource", resource, "--meta", "--set-parameter", name,
				     "--parameter-value", value),
			    NULL, NOT_VALID, report);
	if (result <= 0)
		return result;
	const struct ha_name set = ha_name(CIB_ASIDE "-meta_attributes", resource);
	char *xml = xasprintf("<configuration><resources><primitive id=\"%s\"><meta_attributes id=\"%s\">"
			      "<nvpair id=\"%s-%s\" name=\"%s\" value=\"%s\"/>"
			      "</meta_attributes></primitive></resources></configuration>",
			      resource, set.s, set.s, name, name, value);
	result = ha_cib_modify(xml, PATIENCE, report);
	free(xml);
	return result;
}

int ha_meta(const char *resource, const char *name, const char *value, struct report *report)
{
	if (need_quorum(report) < 0)
		return -1;
	if (value)
		return set_meta(resource, name, value, report);
	const char *const *argv =
		RUN_ARGV("crm_resource", "--resource", resource, "--meta", "--delete-parameter", name);
	return change(argv, NULL, NO_SUCH_OBJECT, report) < 0 ? -1 : 0;
}

int ha_cleanup(const char *resource, struct report *report)
{
	return run_checked(RUN_ARGV("crm_resource", "--cleanup", "--resource", resource), PATIENCE, WHERE, report);
}

/* --- without a check for quorum ------------------------------------------------------------- */

char *ha_cib_read(const char *section, unsigned seconds, struct report *report)
{
	return run_output(RUN_ARGV("cibadmin", "--query", section ? "--scope" : NULL, section), seconds, WHERE, report);
}

char *ha_cib_version(unsigned seconds)
{
	return run_output(RUN_ARGV("cibadmin", "--query", "--no-children"), seconds, NULL, NULL);
}

int ha_cib_find(const char *xpath, char **xml, unsigned seconds)
{
	struct run r = {.argv = RUN_ARGV("cibadmin", "--query", "--xpath", xpath), .seconds = seconds};
	const bool found =
		xml ? (*xml = run_output_with(&r, NULL, NULL)) != NULL : run_checked_with(&r, NULL, NULL) == 0;
	return found ? 0 : r.status == NO_SUCH_OBJECT ? 1 : -1;
}

int ha_cib_modify(const char *xml, unsigned seconds, struct report *report)
{
	struct run r = {.input = xml, .input_length = strlen(xml), .seconds = seconds};
	r.argv = RUN_ARGV("cibadmin", "--modify", "--allow-create", "--scope", "configuration", "--xml-pipe");
	return run_checked_with(&r, WHERE, report);
}

int ha_cib_delete(const char *xpath, unsigned seconds, struct report *report)
{
	return run_checked(RUN_ARGV("cibadmin", "--delete", "--xpath", xpath), seconds, WHERE, report);
}

char *ha_attrd_read_all(const char *name, unsigned seconds)
{
	return run_output(RUN_ARGV("attrd_updater", "--name", name, "--query", "--all", "--output-as=xml"), seconds,
			  NULL, NULL);
}

bool ha_attrd_has(const char *name, unsigned seconds)
{
	return run_checked(RUN_ARGV("attrd_updater", "--query", "--name", name), seconds, NULL, NULL) == 0;
}

int ha_attrd_set(const char *node, const char *name, const char *value, unsigned seconds, struct report *report)
{
	return run_checked(RUN_ARGV("attrd_updater", "--node", node, "--name", name, UPDATE_OR_DELETE(value)), seconds,
			   WHERE, report);
}

int ha_attrd_set_private(const char *name, const char *value, unsigned seconds, struct report *report)
{
	return run_checked(RUN_ARGV("attrd_updater", "--private", "--name", name, "--update", value), seconds, WHERE,
			   report);
}

int ha_attrd_set_delay(const char *name, unsigned delay, unsigned seconds)
{
	char text[16];
	snprintf(text, sizeof text, "%u", delay);
	return run_checked(RUN_ARGV("attrd_updater", "--update-delay", "--name", name, "--delay", text), seconds, NULL,
			   NULL);
}

int ha_attrd_refresh(unsigned seconds, struct report *report)
{
	return run_checked(RUN_ARGV("attrd_updater", "--refresh"), seconds, WHERE, report);
}

char *ha_nodes_xml(unsigned seconds)
{
	return run_output(RUN_ARGV("crm_mon", "--one-shot", "--output-as=xml", "--include=none,nodes"), seconds, NULL,
			  NULL);
}

/* Returns standard output and standard error together; NULL: it has failed. */
static char *crmadmin(const char *first, const char *second, unsigned seconds)
{
	struct run r = {.argv = RUN_ARGV("crmadmin", first, second), .seconds = seconds};
	char *answer = run(&r) == 0 ? xasprintf("%s%s", r.output, r.errors) : NULL;
	run_free(&r);
	return answer;
}

bool ha_is_idle(unsigned seconds)
{
	char *dc = crmadmin("--quiet", "--dc_lookup", seconds), *rest = dc;
	char *state = dc ? crmadmin("--status", strsep(&rest, "\n"), seconds) : NULL;
	const bool idle = state && strstr(state, "S_IDLE");
	free(state);
	free(dc);
	return idle;
}

char *ha_fence_devices(unsigned seconds)
{
	struct run r = {.argv = RUN_ARGV("stonith_admin", "--list-registered"), .seconds = seconds};
	run(&r); /* its exit status is not documented */
	char *list = strstr(r.output, " found") ? xstrdup(r.output) : NULL;
	run_free(&r);
	return list;
}

int ha_reprobe(const char *resource, const char *node, struct report *report)
{
	return run_checked(RUN_ARGV("crm_resource", "--refresh", "--resource", resource, "--node", node), 0, NULL,
			   report);
}
