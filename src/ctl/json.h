/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* JSON for scripts: stable keys, in the order of the tables, every one always there. Instants are RFC 3339
 * texts, null for never; durations are texts ("30s"). Printed
 * text is escaped beyond what JSON asks for, so that a terminal is safe (ctl/text.h). */

#include "ctl/context.h"
#include "model/field.h"

/* Appends an object with its named fields as members (names: NULL-terminated; NULL: all), or a list of them
 * (NULL: it is empty). */
void json_append_object(GString *json, const ObjectType *type, const void *object, const char *const *names);
void json_append_list(
                GString *json, const ObjectType *type, const GPtrArray *list, const char *const *names);

/* A document on standard output, on one line or indented. It can be written in pieces, because it may be
 * long: a piece ends anywhere but within a string. */
typedef struct JsonOutput {
        JsonMode mode;
        unsigned depth;
        bool opened; /* the last bracket, and nothing is in it yet */
} JsonOutput;
void json_write(JsonOutput *output, const char *piece);

void json_end(JsonOutput *output);

void json_print(const char *json, JsonMode mode); /* a whole one */
void json_print_list(const ObjectType *type, const GPtrArray *list, JsonMode mode);
void json_print_object(const ObjectType *type, const void *object, const char *const *names, JsonMode mode);
