/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "base/hardware_id.h"
#include "base/text.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

/* Keeps only letters, in lower case, and digits, because "To Be Filled By O.E.M." is written in many ways. */
static void reduce(char reduced[SERIAL_TEXT], const char *text)
{
	size_t n = 0;
	for (; *text && n < SERIAL_TEXT - 1; text++)
		if (isalnum((unsigned char)*text))
			reduced[n++] = (char)tolower((unsigned char)*text);
	reduced[n] = '\0';
}

static bool all_the_same(const char *s)
{
	for (const char *c = s; *c; c++)
		if (*c != *s)
			return false;
	return true;
}

/* "0123456789", "1234567890", "123456789abc" */
static bool counts_up(const char *s)
{
	if (strlen(s) < 3)
		return false;
	for (; s[1]; s++)
		if (s[1] != s[0] + 1 && !(s[0] == '9' && strchr("0a", s[1])))
			return false;
	return true;
}

bool serial_is_placeholder(const char *serial)
{
	static const char *const words[] = {
		"tobefilledbyoem",
		"tobefilled",
		"oem",
		"default",
		"defaultstring",
		"systemserialnumber",
		"serialnumber",
		"productserialnumber",
		"chassisserialnumber",
		"baseboardserialnumber",
		"notspecified",
		"notapplicable",
		"notavailable",
		"notpresent",
		"notset",
		"none",
		"null",
		"na",
		"empty",
		"unknown",
		"invalid",
		"undefined",
		NULL,
	};
	char reduced[SERIAL_TEXT];
	reduce(reduced, serial);
	return !*reduced || all_the_same(reduced) || counts_up(reduced) || word_index(words, reduced) >= 0;
}

bool uuid_is_placeholder(const char *uuid)
{
	static const char *const samples[] = {
		/* of boards that still have the BIOS maker's examples, in both byte orders */
		"03000200-0400-0500-0006-000700080009",
		"00020003-0004-0005-0006-000700080009",
		"03020100-0504-0706-0809-0a0b0c0d0e0f",
		"00010203-0405-0607-0809-0a0b0c0d0e0f",
		"12345678-1234-5678-90ab-cddeefaabbcc",
		"78563412-3412-7856-90ab-cddeefaabbcc",
		"10000000-0000-8000-0040-000000000000",
		"fefefefe-fefe-fefe-fefe-fefefefefefe",
		NULL,
	};
	char reduced[SERIAL_TEXT];
	reduce(reduced, uuid);
	return !*reduced || all_the_same(reduced) || word_index_nocase(samples, uuid) >= 0;
}

bool mac_is_placeholder(const char *mac)
{
	static const char *const samples[] = {
		"00:11:22:33:44:55",
		"00:01:02:03:04:05",
		"12:34:56:78:9a:bc",
		/* the USB network cards of many management controllers */
		"b0:3a:f2:b6:05:9f",
		"be:3a:f2:b6:05:9f",
		NULL,
	};
	char reduced[SERIAL_TEXT];
	unsigned first = 1;
	reduce(reduced, mac);
	return sscanf(reduced, "%2x", &first) != 1 || first & 1 || all_the_same(reduced) ||
	       word_index_nocase(samples, mac) >= 0;
}

bool mac_valid(const char *s)
{
	size_t i = 0;
	for (; s[i]; i++)
		if (i % 3 == 2 ? s[i] != ':' : !isxdigit((unsigned char)s[i]))
			return false;
	return i == MAC_TEXT - 1;
}

bool mac_read(char mac[MAC_TEXT], const char *s)
{
	static const char *const forms[] = {"xx:xx:xx:xx:xx:xx", "xx-xx-xx-xx-xx-xx", "xxxx.xxxx.xxxx", "xxxxxxxxxxxx"};
	for (size_t f = 0; f < sizeof forms / sizeof *forms; f++) {
		const char *form = forms[f];
		char d[13] = "";
		size_t i = 0, n = 0;
		for (; form[i] && (form[i] == 'x' ? isxdigit((unsigned char)s[i]) : s[i] == form[i]); i++)
			if (form[i] == 'x')
				d[n++] = (char)tolower((unsigned char)s[i]);
		if (form[i] || s[i])
			continue;
		snprintf(mac, MAC_TEXT, "%.2s:%.2s:%.2s:%.2s:%.2s:%.2s", d, d + 2, d + 4, d + 6, d + 8, d + 10);
		return true;
	}
	return false;
}

void uuid_swapped(char swapped[ID_TEXT], const char uuid[ID_TEXT])
{
	/* Where each pair of digits comes from and goes to, in the parts of four, two and two bytes. */
	static const int from[] = {6, 4, 2, 0, 11, 9, 16, 14};
	static const int to[] = {0, 2, 4, 6, 9, 11, 14, 16};
	memcpy(swapped, uuid, ID_TEXT);
	for (size_t i = 0; i < sizeof from / sizeof *from; i++)
		memcpy(swapped + to[i], uuid + from[i], 2);
}
