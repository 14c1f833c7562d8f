/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/disk/disk_judge.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/text.h"

#define DIGITS "0123456789"

static const char *without(const char *s, const char *prefix)
{
	size_t length = strlen(prefix);
	return strncasecmp(s, prefix, length) == 0 ? s + length : s;
}

/* ---- paths ---- */

static void cut_partition(char *path)
{
	char *part = strstr(path, "-part");
	if (part && part[5] && !part[5 + strspn(part + 5, DIGITS)])
		*part = '\0';
}

/* The first disk on a port. Ours has a number there only for the second one. */
static void cut_first(char *path)
{
	const char *port = strstr(path, "-ata-");
	if (port && !strchr(port + 5, '-') && ends_with(port, ".0"))
		path[strlen(path) - 2] = '\0';
}

/* "-usbv3-0:1:1.0": the version of USB is that of the port in use, so the same socket can have two. */
static void cut_usb_version(char *path)
{
	char *usb = strstr(path, "-usbv");
	size_t digits = usb ? strspn(usb + 5, DIGITS) : 0;
	if (digits)
		memmove(usb + 4, usb + 5 + digits, strlen(usb + 5 + digits) + 1);
}

bool disk_path_matches(const char *pattern, const char *path)
{
	pattern = without(pattern, "/dev/disk/by-path/");
	if (starts_with(pattern, "virtio-pci-"))
		pattern += strlen("virtio-");
	char *ours = xstrdup(pattern);
	cut_partition(ours);
	cut_first(ours);
	cut_usb_version(ours);
	bool matches = fnmatch(ours, path, 0) == 0;
	free(ours);
	return matches;
}

/* ---- what is printed on the disk ---- */

bool disk_wwn_matches(const char *pattern, const char *wwn)
{
	const char *dot = strchr(wwn, '.');
	pattern = without(pattern, "/dev/disk/by-id/");
	pattern = without(without(pattern, "wwn-"), "nvme-");
	const char *number = without(pattern, "0x");
	bool alone = number != pattern || strchr(DIGITS, *pattern); /* without its kind */
	return fnmatch(pattern, wwn, FNM_CASEFOLD) == 0 ||
	       (dot && *pattern && alone && fnmatch(number, dot + 1, FNM_CASEFOLD) == 0);
}

/* As udev does: each stretch of blanks becomes one underscore. */
static char *underscored(const char *s)
{
	struct text text = TEXT_NULL;
	while (*s) {
		size_t word = strcspn(s, " "), blanks = strspn(s + word, " ");
		text_add(&text, "%.*s%s", (int)word, s, blanks ? "_" : "");
		s += word + blanks;
	}
	return text_take(&text);
}

bool disk_model_matches(const char *pattern, const char *model)
{
	char *name = strchr(pattern, '_') ? underscored(model) : xstrdup(model);
	bool matches = fnmatch(pattern, model, FNM_CASEFOLD) == 0 || fnmatch(pattern, name, FNM_CASEFOLD) == 0;
	free(name);
	return matches;
}
