/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "base/json.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/read_file.h"
#include "base/text.h"

void json_put_string(struct json_object *object, const char *key, const char *value)
{
	json_object_object_add(object, key, value ? json_object_new_string(value) : NULL);
}

void json_put_format(struct json_object *object, const char *key, const char *format, ...)
{
	char *value = FORMATTED(format);
	json_put_string(object, key, value);
	free(value);
}

void json_put_text(struct json_object *object, const char *key, const char *value)
{
	json_put_string(object, key, *value ? value : NULL);
}

void json_put_number(struct json_object *object, const char *key, int64_t value)
{
	json_object_object_add(object, key, json_object_new_int64(value));
}

void json_put_nonzero(struct json_object *object, const char *key, int64_t value)
{
	json_object_object_add(object, key, value ? json_object_new_int64(value) : NULL);
}

void json_put_bool(struct json_object *object, const char *key, bool value)
{
	json_object_object_add(object, key, json_object_new_boolean(value));
}

void json_put_strings(struct json_object *object, const char *key, char *const *strings, size_t count)
{
	struct json_object *list = json_put_array(object, key);
	for (size_t i = 0; i < count; i++)
		json_object_array_add(list, json_object_new_string(strings[i]));
}

void json_put_tenths(struct json_object *object, const char *key, double value)
{
	char text[32];
	snprintf(text, sizeof text, "%.1f", value);
	json_object_object_add(object, key, value < 0 ? NULL : json_object_new_double_s(value, text));
}

struct json_object *json_member(struct json_object *object, const char *key, enum json_type type)
{
	struct json_object *value;
	if (!object || !json_object_is_type(object, json_type_object) ||
	    !json_object_object_get_ex(object, key, &value) || !json_object_is_type(value, type))
		return NULL;
	return value;
}

const char *json_string(struct json_object *object, const char *key)
{
	struct json_object *value = json_member(object, key, json_type_string);
	return value ? json_object_get_string(value) : "";
}

int64_t json_int(struct json_object *object, const char *key)
{
	return json_object_get_int64(json_member(object, key, json_type_int));
}

struct json_object *json_read_file(const char *format, ...)
{
	char *path = FORMATTED(format);
	char *text = read_file(path, NULL, 16 << 20);
	const int error = text ? EBADMSG : errno;
	struct json_object *object = text ? json_tokener_parse(text) : NULL;
	if (text)
		explicit_bzero(text, strlen(text)); /* it may hold secrets */
	free(text);
	free(path);
	errno = error;
	return object;
}

/* File names and what machines report need not be UTF-8, but JSON has to be. */
static void only_utf8(char *s)
{
	for (size_t room = strlen(s), length; room; s += length, room -= length) {
		length = utf8_length(s, room);
		if (length == 0) {
			*s = '?';
			length = 1;
		}
	}
}

bool json_true(struct json_object *object, const char *key)
{
	return json_object_get_boolean(json_member(object, key, json_type_boolean));
}

size_t json_length(struct json_object *object, const char *list)
{
	struct json_object *all = json_member(object, list, json_type_array);

	return all ? json_object_array_length(all) : 0;
}

struct json_object *json_item(struct json_object *object, const char *list, size_t i)
{
	struct json_object *all = json_member(object, list, json_type_array);
	return all ? json_object_array_get_idx(all, i) : NULL;
}

char *json_text(struct json_object *object)
{
	char *text = xasprintf("%s\n", json_object_to_json_string_ext(object, JSON_C_TO_STRING_PRETTY |
										      JSON_C_TO_STRING_SPACED |
										      JSON_C_TO_STRING_NOSLASHESCAPE));
	json_object_put(object);
	only_utf8(text);
	return text;
}

void json_print(struct json_object *object)
{
	char *text = json_text(object);
	fputs(text, stdout);
	fflush(stdout); /* or a later warning would land within a long one, if both streams go to one place */
	free(text);
}

struct json_object *json_put_array(struct json_object *object, const char *key)
{
	struct json_object *member = json_object_new_array();
	json_object_object_add(object, key, member);
	return member;
}

struct json_object *json_put_object(struct json_object *object, const char *key)
{
	struct json_object *member = json_object_new_object();
	json_object_object_add(object, key, member);
	return member;
}

struct json_object *json_add_object(struct json_object *list)
{
	struct json_object *item = json_object_new_object();
	json_object_array_add(list, item);
	return item;
}
