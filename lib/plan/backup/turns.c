/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/backup/turns.h"

#include <string.h>

#include "base/num.h"

/* Milliseconds. */
#define ROUND 12000 /* an S3 server may end a request that is silent for 20 s */
#define SHORTEST 2000
#define SAVED 1000 /* restic saves up so much of its rate while it waits, and sends that at once */

int turns_runs(const char *value, int64_t now, int seconds)
{
	const size_t length = strcspn(value, " ");
	uint64_t runs, time;
	if (!value[length] || !num_parse_part(value, length, 0, 1000, &runs) ||
	    !num_parse(value + length + 1, 0, INT64_MAX / 2, &time))
		return 0;
	return (int64_t)time < now - seconds || (int64_t)time > now + seconds ? 0 : (int)runs;
}

struct turn turn_of(const int *runs, int nodes, int node, int before)
{
	struct turn turn = {.rank = before};
	for (int i = 0; i < nodes; i++) {
		turn.runs += runs[i];
		turn.rank += i + 1 < node ? runs[i] : 0;
	}
	return turn;
}

bool turn_is_now(struct turn turn, double now)
{
	if (turn.runs < 2)
		return true;
	const int64_t length = ROUND / turn.runs > SHORTEST ? ROUND / turn.runs : SHORTEST;
	const int64_t at = (int64_t)(now * 1000) % (length * turn.runs);
	return at / length == turn.rank && at % length >= SAVED;
}
