/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "base/id.h"

#include <fcntl.h>
#include <nettle/base16.h>
#include <nettle/hmac.h>
#include <nettle/memops.h>
#include <nettle/sha2.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/fd.h"
#include "base/text.h"

void id_derive(char id[ID_TEXT], const char *cluster_id, const char *format, ...)
{
	char *name = FORMATTED(format), *whole = xasprintf("%s/%s", cluster_id, name);
	uint8_t bytes[16];
	char hex[BASE16_ENCODE_LENGTH(sizeof bytes)];
	struct sha256_ctx context;

	sha256_init(&context);
	sha256_update(&context, strlen(whole), (const uint8_t *)whole);
	sha256_digest(&context, sizeof bytes, bytes);
	free(whole);
	free(name);

	bytes[6] = (bytes[6] & 0x0f) | 0x80; /* version 8: made by a rule of our own */
	bytes[8] = (bytes[8] & 0x3f) | 0x80; /* the variant of RFC 9562 */
	base16_encode_update(hex, sizeof bytes, bytes);
	snprintf(id, ID_TEXT, "%.8s-%.4s-%.4s-%.4s-%.12s", hex, hex + 8, hex + 12, hex + 16, hex + 20);
}

bool id_valid(const char *s)
{
	if (strlen(s) != ID_TEXT - 1)
		return false;
	for (int i = 0; i < ID_TEXT - 1; i++) {
		bool dash = i == 8 || i == 13 || i == 18 || i == 23;
		if (dash ? s[i] != '-' : !strchr("0123456789abcdef", s[i]))
			return false;
	}
	return true;
}

void id_as_md(char md[ID_TEXT], const char id[ID_TEXT])
{
	snprintf(md, ID_TEXT, "%.8s:%.4s%.4s:%.4s%.4s:%.8s", id, id + 9, id + 14, id + 19, id + 24, id + 28);
}

static void finish(struct sha256_ctx *context, char digest[DIGEST_TEXT])
{
	uint8_t d[SHA256_DIGEST_SIZE];
	sha256_digest(context, sizeof d, d);
	base16_encode_update(digest, sizeof d, d);
	digest[DIGEST_TEXT - 1] = '\0';
}

void digest_of(char digest[DIGEST_TEXT], const void *bytes, size_t length)
{
	struct sha256_ctx context;
	sha256_init(&context);
	sha256_update(&context, length, bytes);
	finish(&context, digest);
}

int digest_of_file(char digest[DIGEST_TEXT], const char *path)
{
	struct sha256_ctx context;
	uint8_t bytes[65536];
	ssize_t n;
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return -1;
	sha256_init(&context);
	while ((n = fd_read_all(fd, bytes, sizeof bytes, -1)) > 0)
		sha256_update(&context, (size_t)n, bytes);
	fd_close(fd);
	finish(&context, digest);
	return n < 0 ? -1 : 0;
}

void hmac_of(uint8_t hmac[HMAC_SIZE], const void *key, size_t key_length, const void *bytes, size_t length)
{
	struct hmac_sha256_ctx context;
	hmac_sha256_set_key(&context, key_length, key);
	hmac_sha256_update(&context, length, bytes);
	hmac_sha256_digest(&context, HMAC_SIZE, hmac);
}

bool hmac_equal(const uint8_t a[HMAC_SIZE], const uint8_t b[HMAC_SIZE])
{
	return memeql_sec(a, b, HMAC_SIZE);
}
