/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/disk/sbat.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"

struct bytes {
	const char *at;
	size_t length;
};

/* As much of it as there is. */
static struct bytes part(struct bytes all, uint64_t offset, uint64_t length)
{
	if (offset >= all.length)
		return (struct bytes){"", 0};
	return (struct bytes){all.at + offset, length < all.length - offset ? length : all.length - offset};
}

static uint64_t number(struct bytes all, uint64_t offset, unsigned width)
{
	struct bytes digits = part(all, offset, width);
	uint64_t value = 0;
	while (digits.length)
		value = value << 8 | (unsigned char)digits.at[--digits.length];
	return value;
}

/* Up to the first NUL. To be freed. */
static char *text_of(struct bytes b)
{
	return xstrndup(b.at, strnlen(b.at, b.length));
}

/*
 * A PE file has the offset of its header at 60. The header has the number of sections at 6, the symbols' offset and
 * number at 12 and 16, and at 20 the length of what follows its 24 bytes. Then come the sections, 40 bytes each: name,
 * length at 16, offset at 20. A long name is "/N", an offset into the strings behind the symbols, which have 18 bytes.
 */
static struct bytes section(struct bytes file, const char *wanted)
{
	const uint64_t header = number(file, 60, 4), table = header + 24 + number(file, header + 20, 2),
		       strings = number(file, header + 12, 4) + 18 * number(file, header + 16, 4);
	for (uint64_t row = table; row < table + 40 * number(file, header + 6, 2); row += 40) {
		char *own = text_of(part(file, row, 8));
		char *name = *own == '/' ? text_of(part(file, strings + strtoul(own + 1, NULL, 10), 32)) : xstrdup(own);
		bool found = strcmp(name, wanted) == 0;
		free(name);
		free(own);
		if (found)
			return part(file, number(file, row + 20, 4), number(file, row + 16, 4));
	}
	return part(file, 0, 0);
}

/* In lines "NAME,GENERATION,...". name ends with its comma. 0: there is no such line. */
static unsigned long generation(const char *lines, const char *name, size_t length)
{
	for (; *lines; lines += strcspn(lines, "\n"), lines += *lines == '\n')
		if (strncmp(lines, name, length) == 0)
			return strtoul(lines + length, NULL, 10);
	return 0;
}

/* .sbatlevel has a version and two offsets, counted from byte 4. The first level is the one that applies by itself. */
char *sbat_refusal(const void *shim, size_t shim_length, const void *grub, size_t grub_length)
{
	const struct bytes levels = section((struct bytes){shim, shim_length}, ".sbatlevel");
	char *demands = text_of(part(levels, 4 + number(levels, 4, 4), levels.length));
	char *has = text_of(section((struct bytes){grub, grub_length}, ".sbat")), *why = NULL;
	if (*demands && !*has)
		why = xstrdup("GRUB has no section .sbat");
	for (const char *line = has; *line && !why; line += strcspn(line, "\n"), line += *line == '\n') {
		size_t length = strcspn(line, ",\n");
		if (line[length] != ',')
			continue;
		unsigned long own = strtoul(line + length + 1, NULL, 10), least = generation(demands, line, length + 1);
		if (own < least)
			why = xasprintf("shim demands generation %lu of %.*s, and GRUB has %lu", least, (int)length,
					line, own);
	}
	free(has);
	free(demands);
	return why;
}
