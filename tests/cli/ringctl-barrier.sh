#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl barrier succeeds only if all nodes are in Corosync's group at one moment.
set -eu
tests/needs cc || exit
. tests/fake/cluster.sh
captured_plan root 1 00000000-0000-4000-8000-000000000001

# This library is busy at the first join. Then each word of CHANGES is a list of members, and after the last it fails.
cc -shared -fPIC -o libcpg.so.4 -x c - <<'END'
#include <stdlib.h>
#include <string.h>
struct address { unsigned node, pid, reason; };
typedef void confchg(long, void *, struct address *, size_t, void *, size_t, void *, size_t);
static confchg *tell;
static char *changes;
static int joins;
int cpg_initialize(long *handle, confchg **callbacks)
{
	*handle = 1, tell = callbacks[1], changes = getenv("CHANGES");
	return changes ? 1 : 2;
}
int cpg_join(long handle, void *name) { return joins++ ? 1 : 6; }
int cpg_finalize(long handle) { return 1; }
int cpg_dispatch(long handle, int how)
{
	struct address members[9];
	size_t count = 0;
	if (joins < 2 || how != 1 || !changes)
		return 2;
	for (char *s = strsep(&changes, " "); *s; s++)
		members[count++].node = *s - '0';
	tell(handle, NULL, members, count, NULL, 0, NULL, 0);
	return 1;
}
END
barrier() { env LD_LIBRARY_PATH="$tmp" ${1:+"CHANGES=$1"} "$ringctl" barrier --root "$tmp/root"; } # [CHANGES]
ends 0 barrier '1 13 123 12'
ends 3 barrier '1 12 1 13' # never together
ends 3 barrier '122'
ends 3 barrier '124 1234' # not the profile's nodes
ends 3 barrier            # no Corosync
line root/proc/net/unix '0000000000000000: 00000002 00000000 00010000 0001 01 1 @stonith-ng@@@'
ends 1 barrier '123'
