/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "amount.h"

#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"

#define DIGITS "0123456789"
#define APOSTROPHE "\u2019" /* Swiss thousands */

double amount_unit(const char *word)
{
	static const char letters[] = "kmgt";
	static const char *const bytes[] = {"b", "byte", "bytes", NULL};
	static const char *const endings[] = {"", "b", "ib", "i", "o", "byte", "bytes", NULL};
	const char *letter = *word ? strchr(letters, tolower((unsigned char)*word)) : NULL;
	if (letter && word_index_nocase(endings, word + 1) >= 0)
		return pow(1024, (double)(letter - letters + 1));
	return word_index_nocase(bytes, word) >= 0;
}

/*
 * Returns what follows the number, or NULL if its groups are wrong. The last group has three digits, and others may
 * have two, as in India. *value is only set with a result.
 */
static const char *read_number(const char *s, char decimal, double *value)
{
	const char groupers[] = {decimal == '.' ? ',' : '.', ' ', '\'', '\0'};
	struct text plain = TEXT_NULL;
	size_t digits = strspn(s, DIGITS);
	bool good = digits > 0 || (*s == decimal && isdigit((unsigned char)s[1])), grouped = false;
	for (;;) {
		text_add_bytes(&plain, s, digits);
		s += digits;
		const size_t mark = starts_with(s, APOSTROPHE) ? strlen(APOSTROPHE) : *s && strchr(groupers, *s);
		if (!mark || !isdigit((unsigned char)s[mark]))
			break;
		good = good && digits <= 3 && (grouped ? digits >= 2 : *plain.s != '0');
		grouped = true;
		s += mark;
		digits = strspn(s, DIGITS);
	}
	good &= !grouped || digits == 3;
	const size_t before = plain.length;
	char *end;
	s += *s == decimal;
	text_add(&plain, ".%s", s); /* strtod() finds the decimals, and an exponent */
	const double number = strtod(plain.s, &end);
	good &= end >= plain.s + before + 1 && isfinite(number);
	s += good ? (size_t)(end - plain.s) - before - 1 : 0;
	text_free(&plain);
	if (good)
		*value = number;
	return good ? s : NULL;
}

bool amount_parse(struct amount *amount, const char *text)
{
	*amount = (struct amount){.value = {-1, -1}};
	for (int mark = 0; mark < DECIMAL_MARKS; mark++) {
		double value;
		const char *rest = read_number(text, mark == DECIMAL_POINT ? '.' : ',', &value);
		const double unit = rest ? amount_unit(rest + (*rest == ' ')) : 0;
		if (rest && (unit || !*rest)) {
			amount->value[mark] = value;
			amount->unit = unit;
		}
	}
	return amount->value[DECIMAL_POINT] >= 0 || amount->value[DECIMAL_COMMA] >= 0;
}
