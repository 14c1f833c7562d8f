/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_JSON_H
#define RINGLET_JSON_H

/* Helpers to write JSON, in which unknown values are null, and to read that of other programs. */

#include <json-c/json.h>
#include <stdbool.h>
#include <stdint.h>

void json_put_string(struct json_object *object, const char *key, const char *value); /* NULL: null */
void json_put_text(struct json_object *object, const char *key, const char *value);   /* "": null */
void json_put_format(struct json_object *object, const char *key, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
void json_put_number(struct json_object *object, const char *key, int64_t value);
void json_put_nonzero(struct json_object *object, const char *key, int64_t value); /* 0: null */
void json_put_bool(struct json_object *object, const char *key, bool value);
/* A list of so many strings. */
void json_put_strings(struct json_object *object, const char *key, char *const *strings, size_t count);
/* With one decimal, because more would not be exact; a negative value: null. */
void json_put_tenths(struct json_object *object, const char *key, double value);

/* The member with this name and type; NULL: there is none, or object is not an object, or NULL. */
struct json_object *json_member(struct json_object *object, const char *key, enum json_type type);

/* The value of a string; "" if there is none. */
const char *json_string(struct json_object *object, const char *key);
/* The value of an integer; 0 if there is none. */
int64_t json_int(struct json_object *object, const char *key);
/* false unless the member is true. */
bool json_true(struct json_object *object, const char *key);
/* The number of items in the member that is a list; 0 if there is none. */
size_t json_length(struct json_object *object, const char *list);

/* Item i of the member that is a list; NULL: there is none. */
struct json_object *json_item(struct json_object *object, const char *list, size_t i);

/*
 * Reads a JSON file of up to 16 MiB, whose path is given like to printf(). Free the result with json_object_put().
 * NULL: errno, which is EBADMSG if the file is not JSON.
 */
struct json_object *json_read_file(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* The object as indented text with a newline at its end, to be freed. Frees the object. */
char *json_text(struct json_object *object);
/* Prints the object in the same way, and frees it. */
void json_print(struct json_object *object);

/* Adds an empty list or object as a member, and returns it to be filled. It belongs to its parent. */
struct json_object *json_put_array(struct json_object *object, const char *key);
struct json_object *json_put_object(struct json_object *object, const char *key);
/* Likewise appends an empty object to a list. */
struct json_object *json_add_object(struct json_object *list);

#endif
