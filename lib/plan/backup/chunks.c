/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/backup/chunks.h"

#include <nettle/base16.h>
#include <stdlib.h>
#include <string.h>

#include "base/id.h"
#include "base/text.h"

#define ROUND (30LL * 24 * 3600)

size_t chunks_in(uint64_t bytes)
{
	return (bytes + CHUNK - 1) / CHUNK;
}

size_t chunk_length(uint64_t bytes, size_t index)
{
	return index < bytes / CHUNK ? CHUNK : index == bytes / CHUNK ? bytes % CHUNK : 0;
}

void fingerprint_key(struct umac128_ctx *key, const char *secret)
{
	uint8_t derived[HMAC_SIZE];
	hmac_of(derived, secret, strlen(secret), "pieces", 6);
	umac128_set_key(key, derived);
}

const char *fingerprint_key_id(const char *secret, char id[9])
{
	uint8_t derived[HMAC_SIZE];
	hmac_of(derived, secret, strlen(secret), "key id", 6);
	base16_encode_update(id, 4, derived);
	id[8] = '\0';
	return id;
}

/* One nonce will do, because only the holder of the key ever sees a fingerprint. */
struct fingerprint fingerprint_of(struct umac128_ctx *key, const void *bytes, size_t length)
{
	struct fingerprint print = {{0}};
	if (bytes_are_zero(bytes, length))
		return print;
	umac128_set_nonce(key, sizeof print.byte, print.byte);
	umac128_update(key, length, bytes);
	umac128_digest(key, sizeof print.byte, print.byte);
	print.byte[0] |= 1;
	return print;
}

bool fingerprint_equal(struct fingerprint a, struct fingerprint b)
{
	return memcmp(a.byte, b.byte, sizeof a.byte) == 0;
}

bool fingerprint_is_hole(struct fingerprint print)
{
	return !print.byte[0];
}

/* By chance, one pair of bytes in 256 is equal. With an eighth more, a code for single bytes could save 2 %. */
bool sample_is_random(const uint8_t bytes[SAMPLE])
{
	unsigned seen[256] = {0}, equal = 0;
	for (size_t i = 0; i < SAMPLE; i++)
		equal += seen[bytes[i]]++;
	const unsigned by_chance = SAMPLE * (SAMPLE - 1) / 2 / 256;
	return equal < by_chance + by_chance / 8;
}

const char *chunk_name(size_t index, struct fingerprint print, char name[CHUNK_NAME_TEXT])
{
	char digits[2 * sizeof print.byte + 1] = "";
	base16_encode_update(digits, sizeof print.byte, print.byte);
	text_fit(name, CHUNK_NAME_TEXT, "%08zu.%s", index, digits);
	return name;
}

bool chunk_name_parse(const char *name, size_t *index, struct fingerprint *print)
{
	struct base16_decode_ctx decoder;
	char *dot, again[CHUNK_NAME_TEXT];
	size_t length;
	*print = (struct fingerprint){{0}};
	*index = strtoull(name, &dot, 10);
	base16_decode_init(&decoder);
	return strlen(dot) == 1 + 2 * sizeof print->byte &&
	       base16_decode_update(&decoder, &length, print->byte, 2 * sizeof print->byte, dot + 1) &&
	       strcmp(name, chunk_name(*index, *print, again)) == 0;
}

size_t chunk_table_size(uint64_t bytes)
{
	return sizeof(struct chunk_table) + chunks_in(bytes) * sizeof(struct fingerprint);
}

bool chunk_table_is_valid(const struct chunk_table *old, size_t length, const struct chunk_table *now,
			  const char *tracker)
{
	return old && length == chunk_table_size(now->bytes) && old->bytes == now->bytes &&
	       fingerprint_equal(old->key, now->key) && *tracker &&
	       strncmp(old->tracker, tracker, sizeof old->tracker) == 0;
}

size_t chunks_to_check(size_t count, int64_t seconds)
{
	return seconds < 0 || seconds >= ROUND || !count ? count : count * (uint64_t)seconds / ROUND + 1;
}
