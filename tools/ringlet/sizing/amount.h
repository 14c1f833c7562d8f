/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_AMOUNT_H
#define RINGLET_AMOUNT_H

/* A size as a spreadsheet shows it in any country: "16,384", "1.234,5", "16 384", "1,5 TB". */

#include <stdbool.h>

enum decimal_mark { DECIMAL_POINT, DECIMAL_COMMA, DECIMAL_MARKS };

struct amount {
	double value[DECIMAL_MARKS]; /* if decimals follow that mark; negative: then it is no number */
	double unit;		     /* bytes; 0: it has none */
};

/* False: it is no number with either mark, or something other than a unit follows. */
bool amount_parse(struct amount *amount, const char *text);

/* The bytes of "GB", "GiB" or "g", which are all powers of 1024, as hypervisors mean them; 0: it is no unit. */
double amount_unit(const char *word);

#endif
