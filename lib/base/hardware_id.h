/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_HARDWARE_ID_H
#define RINGLET_HARDWARE_ID_H

/*
 * The ids of hardware: serial number and UUID from the firmware, MAC addresses of network cards. A UUID is written as
 * Linux shows it (/sys/class/dmi/id/product_uuid, dmidecode). Since SMBIOS 2.6 its first three parts are stored with
 * their bytes reversed; a tool that ignores this prints 44454c4c-... for 4c4c4544-...
 */

#include <stdbool.h>

#include "base/id.h"

#define SERIAL_TEXT 65 /* a machine's serial number, with NUL */
#define MAC_TEXT 18

/* True for nothing, and for a filler that many machines share ("To Be Filled By O.E.M."). */
bool serial_is_placeholder(const char *serial);
bool uuid_is_placeholder(const char *uuid);
/* True for group addresses, too, because no card has one. */
bool mac_is_placeholder(const char *mac);

/* Six pairs of digits with colons, in upper or lower case. */
bool mac_valid(const char *s);
/* Reads that form, and those of Windows, switches and labels; writes it as Linux does. False: no MAC address. */
bool mac_read(char mac[MAC_TEXT], const char *s);

/* The UUID with the bytes of its first three parts reversed. */
void uuid_swapped(char swapped[ID_TEXT], const char uuid[ID_TEXT]);

#endif
