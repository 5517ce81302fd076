/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Follows Check.depends_on within one value. */

#include "cluster/value.h"

/* Bounds the work for one check. Further dependencies hold no notification back. */
#define DEPENDENCIES_MAX 256

typedef struct Dependencies {
        const Value *value;  /* borrowed */
        GHashTable *by_name; /* of Check; made when first needed */
} Dependencies;
void dependencies_done(Dependencies *dependencies);

/* Like value_check(), but fast for many names. */
Check *dependencies_find(Dependencies *dependencies, const char *id_or_name);
/* The checks that this one depends on, directly or not, nearest first. The caller frees the array. */
GPtrArray *dependencies_of(Dependencies *dependencies, const Check *check);
