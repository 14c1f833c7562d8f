/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "node_script.h"

#include "base/text.h"

#define BUILD_IN(name)                                                                                                 \
	__asm__(".pushsection .rodata\n"                                                                               \
		".globl node_script_" #name "\n"                                                                       \
		"node_script_" #name ":\n"                                                                             \
		".incbin \"tools/ringlet/apply/" #name ".sh\"\n"                                                       \
		".byte 0\n"                                                                                            \
		".popsection")

BUILD_IN(probe);
BUILD_IN(apt);
BUILD_IN(lock);

char *node_script_line(const char *script, const char *words)
{
	struct text line = TEXT_NULL;
	text_add(&line, "sh -c '");
	for (; *script; script++)
		text_add(&line, *script == '\'' ? "'\\''" : "%c", *script);
	text_add(&line, "' ringlet %s", words);
	return text_take(&line);
}
