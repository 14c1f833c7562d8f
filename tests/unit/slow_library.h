/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_SLOW_LIBRARY_H
#define RINGLET_SLOW_LIBRARY_H

#include <dlfcn.h>
#include <libgen.h>
#include <stdlib.h>

#include "base/text.h"

/* Loads the slow-clock.so that was built with this test. */
static inline void *slow_library_open(void)
{
	char *program = realpath("/proc/self/exe", NULL), *path = xasprintf("%s/../slow-clock.so", dirname(program));
	void *library = dlopen(path, RTLD_NOW);
	assert_non_null(library);
	free(path);
	free(program);
	return library;
}

#endif
