/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "self.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/read_file.h"
#include "base/text.h"
#include "plan/failover/alone.h"
#include "plan/health/health.h"
#include "plan/node/node_ini.h"

static int read_ini(struct node_ini *ini, const char *path, struct report *report)
{
	char *text = read_file(path, NULL, 64 << 10);
	if (!text)
		return report_error(report, path, "cannot be read: %s", strerror(errno));
	int line = node_ini_read(ini, text);
	free(text);
	if (line != 0 || ini->index == 0 || !*ini->id)
		return report_error(report, path, "does not say which node of which cluster this is");
	return 0;
}

int self_load(struct self *self, const char *root, struct report *report)
{
	struct node_ini ini = {0};
	const struct path ini_path = path_format("%s/etc/ringlet/node.ini", root);
	const struct path profile_path = path_format("%s/etc/ringlet/profile.conf", root);

	*self = (struct self){.root = root};
	int result = read_ini(&ini, ini_path.s, report);
	if (result == 0 && (profile_read(&self->profile, profile_path.s, report) < 0 ||
			    cluster_plan(&self->cluster, &self->profile, ini.id, report) < 0))
		result = -1;
	if (result == 0 && ini.index > self->cluster.n)
		result = report_error(report, ini_path.s, "this is node %d, but the profile has only %d nodes",
				      ini.index, self->cluster.n);
	self->node = ini.index;
	text_fit(self->version, sizeof self->version, "%s", ini.version);
	return result;
}

void self_free(struct self *self)
{
	profile_free(&self->profile);
	*self = (struct self){0};
}

int self_load_or_say(struct self *self, const char *root)
{
	struct report report = REPORT_NULL;
	int result = self_load(self, root, &report);
	if (result < 0) {
		report_print(&report, stderr, isatty(STDERR_FILENO));
		fputs("ringctl: this machine does not know which node it is\n", stderr);
		self_free(self);
	}
	report_free(&report);
	return result;
}

bool self_is_alone(const char *root)
{
	return read_number("%s" ALONE_MARK, root) > 0;
}

int self_ring_size(const struct self *self, const char *root)
{
	return self_is_alone(root) ? 1 : self->cluster.n;
}

const struct cluster_volume *self_volume(const struct self *self, int minor)
{
	const struct cluster_node *node = &self->cluster.node[self->node - 1];
	return &self->cluster.volume[(minor == MINOR_OWN ? node->own : node->copy) - 1];
}

int self_minor(const struct self *self, const char *volume)
{
	for (int minor = 0; minor < 2; minor++)
		if (strcmp(self_volume(self, minor)->name, volume) == 0)
			return minor;
	fprintf(stderr, "%s has no replica on this node; %s and %s do\n", volume, self_volume(self, MINOR_OWN)->name,
		self_volume(self, MINOR_COPY)->name);
	return -1;
}

const char *self_name(const struct self *self)
{
	return self->cluster.node[self->node - 1].name;
}

struct health_facts self_facts(const struct self *self)
{
	struct health_facts facts;
	health_facts_init(&facts, &self->cluster, self->node);
	return facts;
}
