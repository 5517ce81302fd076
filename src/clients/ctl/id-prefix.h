/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* An ID can be shortened to a unique prefix of at least four characters. An exact ID or name takes
 * precedence over a prefix. A node can also be named by its address. */

#include "ctl/call.h"

/* NULL if the type has no such field. */
const char *row_text(const ObjectType *type, const char *field, const void *row);
const char *row_id(const ObjectType *type, const void *row);
/* An ID takes precedence over a name, as in the daemon. NULL: not found. */
const void *row_find(const GPtrArray *rows, const ObjectType *type, const char *id_or_name);

/* How many characters of an ID to show. On a terminal without --full: at least eight, and enough to be
 * unique. */
int ids_shown(const Context *context, const GPtrArray *rows, const ObjectType *type);

/* The same for a single ID. */
int id_length(const Context *context);

/* Expands a prefix, calling the list method "member" only if necessary. If nothing matches, *ret is a copy
 * of typed, so that the daemon reports the error. STATUS_USAGE: ambiguous. Caller frees. */
ExitStatus id_complete(Context *context, const char *member, const char *typed, char **ret);
/* The name of the object with that ID, or else the start of the ID. Caller frees. */
ExitStatus id_find_name(Context *context, const char *member, const char *id, char **ret);
/* Like id_complete(), with a list that was already read. */
ExitStatus id_complete_in(const GPtrArray *rows, const ObjectType *type, const char *typed, char **ret);
