/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "node_ssh.h"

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
BUILD_IN(node);
BUILD_IN(enter);
