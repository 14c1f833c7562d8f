/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "commands.h"

#include <stdlib.h>
#include <string.h>

const char *call_option(const struct call *call, const char *name)
{
	const char *value = NULL;
	for (const struct call_option *option = call->option; option->name; option++)
		if (strcmp(option->name, name) == 0)
			value = option->value;
	return value;
}

unsigned call_number(const struct call *call, const char *name)
{
	const char *value = call_option(call, name);
	return value ? (unsigned)strtoul(value, NULL, 10) : 0;
}

bool call_is(const struct call *call, const char *name)
{
	return strcmp(call->name, name) == 0;
}

const struct self *call_self(const struct call *call)
{
	static struct self self;
	if (!self.node && self_load_or_say(&self, call->root) < 0)
		exit(EXIT_TROUBLE);
	return &self;
}
