/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A node that has started alone (plan/ha/alone.h) has one finding in place of all that only says so. */
#include <string.h>

#include "plan/check/evaluation.h"
#include "plan/ha/alone.h"

static bool is_expected(const struct finding *f, const struct cluster *cluster)
{
	switch (f->check) {
	case CHECK_NODE_DOWN:
	case CHECK_NODE_SILENT:
	case CHECK_CABLE_DOWN:
	case CHECK_REPLICA_MISSING:
	case CHECK_FAILOVER_MANUAL:
		return true;
	case CHECK_VOLUME_UNUSED:
		return strcmp(f->subject, cluster->volume[ALONE_PEER - 1].name) == 0;
	default:
		return false;
	}
}

void check_alone(struct evaluation *e)
{
	size_t kept = 0;
	if (!e->facts->alone)
		return;
	FOR_EACH_FINDING (f, e->all) {
		if (is_expected(f, e->facts->cluster))
			finding_free(f);
		else
			e->all->list[kept++] = *f;
	}
	e->all->count = kept;
	const char *peer = node_name(e, ALONE_PEER);
	struct finding *f =
		found(e, CHECK_NOT_MIRRORED, peer,
		      "nothing is mirrored yet; install %s, and the mirror builds while the guests run", peer);
	finding_set(&f->effect, "if this server is lost, only backups are left");
}
