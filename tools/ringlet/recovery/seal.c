/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "seal.h"

#include <crypt.h>
#include <nettle/base64.h>
#include <nettle/chacha-poly1305.h>
#include <nettle/memops.h>
#include <nettle/sha2.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "ringlet/media/secrets_make.h"

#define YESCRYPT "$y$jDT$" /* N = 65536 and r = 32, which takes 256 MiB. Other values need another SEAL_FORMAT */
#define SALT_DIGITS 32
#define TAG CHACHA_POLY1305_DIGEST_SIZE

const char *seal_passphrase_error(const char *passphrase)
{
	const size_t length = strlen(passphrase);
	for (const unsigned char *c = (const unsigned char *)passphrase; *c; c++)
		if (*c < ' ' || *c > '~')
			return "the passphrase can have only the characters of an American keyboard, because a "
			       "server's console has no others";
	if (length < PASSPHRASE_MIN || length > PASSPHRASE_MAX)
		return "the passphrase needs 16 to 64 characters, such as five random words";
	return NULL;
}

/* 0; -1 with a report. */
static int derive(uint8_t key[SHA256_DIGEST_SIZE], const char *passphrase, const char *salt, struct report *report)
{
	struct sha256_ctx sha;
	struct crypt_data *work = xcalloc(1, sizeof *work);
	char *setting = xasprintf(YESCRYPT "%s", salt);
	const char *hash = crypt_rn(passphrase, setting, work, sizeof *work);
	if (hash) {
		sha256_init(&sha);
		sha256_update(&sha, strlen(hash), (const uint8_t *)hash);
		sha256_digest(&sha, SHA256_DIGEST_SIZE, key);
	}
	explicit_bzero(&sha, sizeof sha);
	explicit_bzero(work, sizeof *work);
	free(work);
	free(setting);
	return hash ? 0 : report_error(report, NULL, "the passphrase's key needs 256 MiB of free memory");
}

/* Each envelope has a salt and thus a key of its own, so the nonce can be zero. Returns like derive(). */
static int begin(struct chacha_poly1305_ctx *cipher, struct json_object *envelope, const char *passphrase,
		 struct report *report)
{
	static const uint8_t nonce[CHACHA_POLY1305_NONCE_SIZE];
	uint8_t key[CHACHA_POLY1305_KEY_SIZE];
	if (derive(key, passphrase, json_string(envelope, "salt"), report) < 0)
		return -1;
	char *clear =
		xasprintf("%s %lld %s %s", json_string(envelope, "cluster"), (long long)json_int(envelope, "made"),
			  json_string(envelope, "version"), json_string(envelope, "medium"));
	chacha_poly1305_set_key(cipher, key);
	chacha_poly1305_set_nonce(cipher, nonce);
	chacha_poly1305_update(cipher, strlen(clear), (const uint8_t *)clear);
	explicit_bzero(key, sizeof key);
	free(clear);
	return 0;
}

int seal_close(struct json_object *envelope, struct json_object *content, const char *passphrase, struct report *report)
{
	struct chacha_poly1305_ctx cipher;
	size_t length;
	char *salt = secrets_random(SALT_DIGITS);
	json_put_number(envelope, "format", SEAL_FORMAT);
	json_put_string(envelope, "salt", salt);
	free(salt);
	if (begin(&cipher, envelope, passphrase, report) < 0)
		return -1;
	const char *plain = json_object_to_json_string_length(content, JSON_C_TO_STRING_PLAIN, &length);
	char *text = xcalloc(BASE64_ENCODE_RAW_LENGTH(length + TAG) + 1, 1);
	uint8_t *bytes = xmalloc(length + TAG);
	chacha_poly1305_encrypt(&cipher, length, bytes, (const uint8_t *)plain);
	chacha_poly1305_digest(&cipher, TAG, bytes + length);
	base64_encode_raw(text, length + TAG, bytes);
	json_put_string(envelope, "content", text);
	explicit_bzero(&cipher, sizeof cipher);
	free(bytes);
	free(text);
	return 0;
}

/* bytes: the ciphertext and its tag. NULL: the tag is wrong. */
static struct json_object *decrypt(struct chacha_poly1305_ctx *cipher, uint8_t *bytes, size_t length)
{
	uint8_t tag[TAG];
	chacha_poly1305_decrypt(cipher, length - TAG, bytes, bytes);
	chacha_poly1305_digest(cipher, TAG, tag);
	const bool genuine = memeql_sec(tag, bytes + length - TAG, TAG);
	bytes[length - TAG] = '\0';
	return genuine ? json_tokener_parse((char *)bytes) : NULL;
}

struct json_object *seal_open(struct json_object *envelope, const char *passphrase, struct report *report)
{
	struct chacha_poly1305_ctx cipher;
	struct base64_decode_ctx decoder;
	struct json_object *content = NULL;
	const char *text = json_string(envelope, "content"), *salt = json_string(envelope, "salt");
	const size_t room = BASE64_DECODE_LENGTH(strlen(text)) + 1;
	uint8_t *bytes = xmalloc(room);
	size_t length = room;
	base64_decode_init(&decoder);
	if (strspn(salt, "0123456789abcdef") != SALT_DIGITS || salt[SALT_DIGITS] ||
	    !base64_decode_update(&decoder, &length, bytes, strlen(text), text) || length <= TAG)
		report_error(report, NULL, "the medium is damaged, and no passphrase opens it");
	else if (strlen(passphrase) > PASSPHRASE_MAX ||
		 (begin(&cipher, envelope, passphrase, report) == 0 && !(content = decrypt(&cipher, bytes, length))))
		report_error(report, NULL, "this passphrase does not open the medium");
	explicit_bzero(&cipher, sizeof cipher);
	explicit_bzero(bytes, room);
	free(bytes);
	return content;
}
