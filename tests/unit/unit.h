/* SPDX-License-Identifier: GPL-3.0-or-later */
/* cmocka, and the headers that it needs before its own. */
#ifndef RINGLET_TESTS_UNIT_H
#define RINGLET_TESTS_UNIT_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#endif
