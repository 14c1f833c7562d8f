/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/health/proof.h"

#include <string.h>
#include <sys/param.h>

#include "plan/cluster/oldest_release.h"

bool proof_names_old_release(const struct node_proof *proof)
{
	return proof_is_fresh(proof) && *proof->release && release_is_too_old(proof->release);
}

/* "peer( Secondary -> Unknown ) conn( Connected -> Timeout )". A command leads to Disconnecting or TearDown. */
void flapping_update(struct flapping *f, const char *line, double now)
{
	const bool back = strstr(line, "-> WFReportParams");
	if (back && f->lost > 0 && now - f->lost <= FLAP_BRIEF) {
		f->drops = now - f->last < FLAP_CALM ? f->drops + 1 : 1;
		f->last = now;
	}
	if (back || strstr(line, "-> Unknown ) conn("))
		f->lost = back || strstr(line, "-> Disconnecting") || strstr(line, "-> TearDown") ? 0 : now;
}

/* A full node keeps at most 2 GiB (guest_host_capacity()) and may use most of that, so a share alone would not do. */
bool memory_is_low(unsigned *rounds, unsigned total, unsigned available)
{
	const unsigned limit = MIN(total / 16, 256);
	*rounds = available < (*rounds >= LOW_ROUNDS ? limit * 3 / 2 : limit) ? *rounds + 1 : 0;
	return *rounds >= LOW_ROUNDS;
}
