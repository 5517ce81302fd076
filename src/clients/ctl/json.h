/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* JSON for scripts. All keys are always present, in the order of the field tables. Times are RFC 3339 or
 * null, and durations are strings. Extra escaping makes the output safe on a terminal. */

#include "ctl/context.h"
#include "model/field.h"

/* Appends an object with its named fields as members (names: NULL-terminated; NULL: all), or a list of them
 * (NULL: it is empty). */
void json_append_object(GString *json, const ObjectType *type, const void *object, const char *const *names);
void json_append_list(
                GString *json, const ObjectType *type, const GPtrArray *list, const char *const *names);

/* Writes JSON to standard output in pieces. A piece must not end inside a string. */
typedef struct JsonOutput {
        JsonMode mode;
        unsigned depth;
        bool opened; /* the last character opened an object or array */
} JsonOutput;
void json_write(JsonOutput *output, const char *piece);

void json_end(JsonOutput *output);

void json_print(const char *json, JsonMode mode);
void json_print_list(const ObjectType *type, const GPtrArray *list, JsonMode mode);
void json_print_object(const ObjectType *type, const void *object, const char *const *names, JsonMode mode);
