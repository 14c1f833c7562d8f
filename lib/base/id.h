/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_ID_H
#define RINGLET_ID_H

/*
 * Ids are derived from the cluster's id and a name. So the same plan always has the same ids, and a disk of this
 * cluster can be recognised by its ids alone.
 */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define ID_TEXT 37     /* "8-4-4-4-12" lower-case hex digits and NUL */
#define DIGEST_TEXT 65 /* SHA-256 as lower-case hex digits and NUL */

/*
 * UUID version 8 (RFC 9562, section 5.8): the first 128 bits of
 * SHA-256(cluster_id "/" name), version and variant bits set.
 * docs/reference/formats.md lists the names in use.
 */
void id_derive(char id[ID_TEXT], const char *cluster_id, const char *format, ...) __attribute__((format(printf, 3, 4)));

bool id_valid(const char *s);

/* The id as mdadm writes it: four groups of eight digits, separated by colons. */
void id_as_md(char md[ID_TEXT], const char id[ID_TEXT]);

void digest_of(char digest[DIGEST_TEXT], const void *bytes, size_t length);

/* The SHA-256 of a file. 0; -1: it could not be read (errno). */
int digest_of_file(char digest[DIGEST_TEXT], const char *path);

#define HMAC_SIZE 32

/* HMAC-SHA-256 (RFC 2104, FIPS 180-4), which proves that its sender has the key. nettle calculates it. */
void hmac_of(uint8_t hmac[HMAC_SIZE], const void *key, size_t key_length, const void *bytes, size_t length);

/* Always takes the same time, so that an attacker learns nothing from it. */
bool hmac_equal(const uint8_t a[HMAC_SIZE], const uint8_t b[HMAC_SIZE]);

#endif
