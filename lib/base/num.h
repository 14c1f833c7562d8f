/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_NUM_H
#define RINGLET_NUM_H

/* Reads and writes numbers, sizes and IPv4 addresses in the form that people use. */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Reads a decimal number. False: there is anything else than digits, or it is not within min and max. */
bool num_parse(const char *s, uint64_t min, uint64_t max, uint64_t *value);

/* The same for the first `length` characters of s. */
bool num_parse_part(const char *s, size_t length, uint64_t min, uint64_t max, uint64_t *value);

/* "4G", "1.5g", "512 MB", "4GiB", "1536" (bytes). The units K M G T are powers of 1024, however they are written. */
bool size_parse(const char *s, uint64_t *bytes);

#define SIZE_TEXT 16
/* "8.0 GiB", "512 MiB", "440 B". Returns buffer. */
char *size_format(uint64_t bytes, char buffer[SIZE_TEXT]);

/* The same as a value; `size_text(...).s` lives as long as its expression. */
struct size_text {
	char s[SIZE_TEXT];
} size_text(uint64_t bytes);

#define AGE_TEXT 32
/* A time in seconds as "2 d 3 h", "3 h 5 min", "5 min 10 s" or "12 s". Returns buffer. */
char *age_format(double seconds, char buffer[AGE_TEXT]);

/* Four decimal numbers with dots. The address is in host byte order, here and below. */
bool ipv4_parse(const char *s, uint32_t *address);

#define IPV4_TEXT 16
char *ipv4_format(uint32_t address, char buffer[IPV4_TEXT]);

/* The same as a value, like size_text(). */
struct ipv4_text {
	char s[IPV4_TEXT];
} ipv4_text(uint32_t address);

struct ipv4_net {
	uint32_t address; /* as written: 192.168.2.141/24 keeps the .141 */
	unsigned prefix;  /* 0..32 */
};

/* "192.168.2.0/24" */
bool ipv4_net_parse(const char *s, struct ipv4_net *net);
uint32_t ipv4_net_mask(unsigned prefix);
bool ipv4_net_contains(struct ipv4_net net, uint32_t address);
bool ipv4_net_overlaps(struct ipv4_net a, struct ipv4_net b);

/* The Internet checksum (RFC 1071), in host byte order. It is 0 if the bytes include their own correct checksum. */
uint16_t ipv4_checksum(const void *bytes, size_t length);

/* The unsigned number in these 1 to 8 bytes, of which the lowest comes first. */
uint64_t num_little_endian(const uint8_t *bytes, int length);

#endif
