/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_SEAL_H
#define RINGLET_SEAL_H

/*
 * The envelope on a recovery medium: a JSON object whose content only the passphrase opens. Whoever finds the stick can
 * guess for ever, so the key comes from libxcrypt's yescrypt, which needs much memory for each guess. Nettle's
 * ChaCha20-Poly1305 encrypts. docs/reference/formats.md has the fields.
 */

#include "base/json.h"
#include "base/report.h"

#define SEAL_FORMAT 1
#define PASSPHRASE_MIN 16
#define PASSPHRASE_MAX 64 /* it has to fit into a line of the console */

/* Returns a constant message if this is no passphrase for a new medium; else NULL. */
const char *seal_passphrase_error(const char *passphrase);

/*
 * Adds the encrypted content to an envelope. Its cluster, made, version and medium cannot be changed afterwards. 0; -1
 * with a report.
 */
int seal_close(struct json_object *envelope, struct json_object *content, const char *passphrase,
	       struct report *report);

/* Returns the content, for json_object_put(). NULL with a report. A changed envelope looks like a wrong passphrase. */
struct json_object *seal_open(struct json_object *envelope, const char *passphrase, struct report *report);

#endif
