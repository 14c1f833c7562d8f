/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_DRBDADM_H
#define RINGCTL_DRBDADM_H

#include <stdbool.h>

/* Runs `drbdadm VERB VOLUME` for a service, and prints the outcome. False: it has failed. */
bool drbdadm(const char *verb, const char *volume);

/* When drbdadm fails it prints its command, with the shared secret in it. That must not get into the journal. */
void drbdadm_hide_secret(char *text);

#endif
