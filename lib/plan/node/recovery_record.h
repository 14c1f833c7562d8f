/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_RECOVERY_RECORD_H
#define RINGLET_RECOVERY_RECORD_H

/* What the nodes remember of the last recovery medium, so that they can tell when it no longer matches. Pure. */

#include "plan/profile/profile.h"

#define RECOVERY_RECORD "/var/lib/ringlet/recovery-medium"

/* The settings that a recovery drops, as patterns for profile_without(). They go with the servers. */
#define RECOVERY_HARDWARE                                                                                              \
	"node[[:blank:]]*/*|disks/?*|cables/!(network|)|ups/*|ha/@(spare|al-extents|quorum-*)|cluster/lan"

/* Returns the record for a medium of this release, to be freed. The texts: a node's FILES_SUMS and ADDRESSES_FILE. */
char *recovery_record(const struct profile *profile, const char *sums, const char *addresses);

enum recovery_match {
	RECOVERY_MATCHES,
	RECOVERY_OTHER_SETTINGS, /* a recovery would work, but with earlier settings */
	RECOVERY_OTHER_ADDRESS,	 /* it finds the backups only if a name server answers */
	RECOVERY_OTHER_RELEASE,	 /* it may not understand newer backups */
	RECOVERY_OTHER_ACCESS,	 /* it may not reach or open the backups, or nobody could log in afterwards */
};

/* Returns the worst difference between a record and what the node has now. */
enum recovery_match recovery_record_compare(const char *record, const struct profile *profile, const char *sums,
					    const char *addresses);

#endif
