/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_READ_FILE_H
#define RINGLET_READ_FILE_H

#include <stddef.h>

/* Reads a whole file into memory and adds a NUL; to be freed. NULL: errno, EFBIG if it has more bytes than limit. */
char *read_file(const char *path, size_t *length, size_t limit);

/* The number at the start of a file, such as one of sysfs, whose path is given like to printf(). 0: there is none. */
unsigned long long read_number(const char *format, ...) __attribute__((format(printf, 1, 2)));

#endif
