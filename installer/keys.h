/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_KEYS_H
#define RINGLET_KEYS_H

/* Reads the keys of all consoles at once. Keys that were pressed before a call do not count. */

#include <stddef.h>

#define ANY_KEY 0

/* Waits that many seconds for this key on the terminals, and calls tick before each second. */
enum countdown_end { COUNTDOWN_OVER, COUNTDOWN_KEY, COUNTDOWN_NOBODY };
enum countdown_end countdown_wait(const char *const *terminals, size_t count, unsigned seconds, int key,
				  void (*tick)(unsigned left));

/* The same on all consoles. */
enum countdown_end keys_wait(unsigned seconds, int key, void (*tick)(unsigned left));

/* Shows the prompt and waits for a line, which every console shows and no log. Valid until the next call. */
const char *keys_line(const char *prompt);

#endif
