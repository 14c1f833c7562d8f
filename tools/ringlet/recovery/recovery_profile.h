/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_RECOVERY_PROFILE_H
#define RINGLET_RECOVERY_PROFILE_H

/* Fits the profile of a lost cluster to other servers, and perhaps to another network. Pure. */

#include "plan/profile/profile.h"

#define RECOVERY_NONE "none"

/* What can change beside the setup's answers. */
enum recovery_setting {
	SETTING_VLAN,
	SETTING_DNS,
	SETTING_PROXY,
	SETTING_TO,
	SETTING_COPY_TO,
	SETTING_CERTIFICATE,
	SETTINGS
};

/*
 * Returns the text of the new profile, to be freed; it may have errors. Servers, disks, cables and network are those of
 * `fresh`, the setup's profile for a new cluster. The lines that they replace stay as comments. setting: the new
 * values; NULL keeps the former one, and RECOVERY_NONE removes it. lan_mac: of the first server's port on the
 * LAN; "": unknown.
 */
char *recovery_profile(const struct profile *former, const struct profile *fresh, char *const setting[SETTINGS],
		       const char *lan_mac);

/* Returns the address of a node, from 1. If the first keeps its address, all do; otherwise they are in a row. */
uint32_t recovery_address(const struct profile *former, uint32_t first, int node);

/* Names what the former cluster had and the new one lacks, to be freed: "IPMI and UPS"; "": nothing. */
char *recovery_left_out(const struct profile *former, const struct profile *now);

#endif
