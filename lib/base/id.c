/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "base/id.h"

#include <errno.h>
#include <fcntl.h>
#include <nettle/sha2.h>
#include <stdarg.h>
#include <stdint.h>
#include <string.h>

#include "base/fd.h"
#include "base/text.h"

static char *hex(char *to, const uint8_t *bytes, size_t count)
{
	static const char digits[] = "0123456789abcdef";
	for (size_t i = 0; i < count; i++) {
		*to++ = digits[bytes[i] >> 4];
		*to++ = digits[bytes[i] & 15];
	}
	*to = '\0';
	return to;
}

void id_derive(char id[ID_TEXT], const char *cluster_id, const char *format, ...)
{
	struct text name = TEXT_NULL;
	va_list args;
	va_start(args, format);
	text_vadd(&name, format, args);
	va_end(args);

	uint8_t d[SHA256_DIGEST_SIZE];
	struct sha256_ctx context;
	sha256_init(&context);
	sha256_update(&context, strlen(cluster_id), (const uint8_t *)cluster_id);
	sha256_update(&context, 1, (const uint8_t *)"/");
	sha256_update(&context, name.length, (const uint8_t *)name.s);
	sha256_digest(&context, sizeof d, d);
	text_free(&name);
	d[6] = (uint8_t)((d[6] & 0x0f) | 0x80);
	d[8] = (uint8_t)((d[8] & 0x3f) | 0x80);

	char *to = id;
	for (int i = 0; i < 16; i += 2) {
		if (i >= 4 && i <= 10)
			*to++ = '-';
		to = hex(to, d + i, 2);
	}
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
	int digits = 0;
	char *to = md;
	for (const char *s = id; *s; s++) {
		if (*s == '-')
			continue;
		if (digits && digits % 8 == 0)
			*to++ = ':';
		*to++ = *s;
		digits++;
	}
	*to = '\0';
}

static void finish(struct sha256_ctx *context, char digest[DIGEST_TEXT])
{
	uint8_t d[SHA256_DIGEST_SIZE];
	sha256_digest(context, sizeof d, d);
	hex(digest, d, sizeof d);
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
