/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_PAGE_KEYS_H
#define RINGLET_PAGE_KEYS_H

/*
 * The secrets of the web interface: an authority (CA) that signs the nodes' certificates, and a password for root where
 * the profile gives none, for nobody can log in there with an ssh key.
 */

#include "base/text.h"
#include "plan/cluster/cluster.h"
#include "plan/cluster/secrets.h"

/* Adds the CA and root's password to `secrets` and their file's text, where they lack them. 0; -1 with a report. */
int page_keys_make(struct secrets *secrets, const struct profile *profile, struct text *text, struct report *report);

/*
 * Writes the authority's certificate beside the profile, as NAME-ca.crt, for people's browsers. It is no secret.
 * secrets->page_ca must be set. It replaces an existing file, unless the profile names that file; this case and a
 * failed write add a warning.
 */
void page_ca_write(const struct secrets *secrets, const struct profile *profile, struct report *report);

/* True if that file is there. */
bool page_ca_was_written(const struct profile *profile);

/* Prints the address of the web interface, and how to log in. */
void page_print_login(const struct cluster *cluster);

/*
 * page_certificate.c: the firm's own certificate. It stays in the files that the profile names, and is read at each
 * run. A node's web server does not start with a wrong one, so openssl checks it here. One that has expired, or that
 * only some browsers or nodes cannot use, gets a warning.
 */

/*
 * Returns the text of a file with certificates or a key, which this line of the profile names, for secret_forget().
 * A binary one (DER) gives "", so that the caller finds no PEM and says how to convert it. NULL with a report.
 */
char *page_certificate_file(const struct profile *profile, int line, const char *path, struct report *report);

/* Reads and validates the profile's certificate and key, if any, into secrets->own_*. 0; 1: refused, with a report. */
int page_certificate_read(struct secrets *secrets, const struct profile *profile, struct report *report);

/* Returns when a certificate begins to be valid, in seconds since 1970; 0: openssl cannot read it. */
int64_t page_certificate_made(const char *pem);

/* Reads only the certificates from the profile's cacert, if any, into secrets->cacert. 0; 1 with a report. */
int page_certificate_authorities(struct secrets *secrets, const struct profile *profile, struct report *report);

#endif
