/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_RECOVERY_DATE_H
#define RINGLET_RECOVERY_DATE_H

/*
 * Which backups a disaster recovery takes: "latest" or a date, to be freed. given: by the boot menu; NULL, which is
 * also returned: it has not asked for a recovery. Anything else leads to a question, never to the latest backups, since
 * ransomware may have spoilt those.
 */
char *recovery_date(const char *given, const char *(*ask)(const char *prompt));

#endif
