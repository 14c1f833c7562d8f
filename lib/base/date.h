/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_DATE_H
#define RINGLET_DATE_H

#include <stdint.h>

/*
 * The last second of a day or minute as a person writes it, in this machine's time zone: "2026-12-23",
 * "2026-12-23 01:00", or "2026-12-23T01:00" where a blank cannot stand. -1: it is none of these, or no such day exists.
 */
int64_t date_parse(const char *text);

#endif
