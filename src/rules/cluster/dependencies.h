/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Follows Check.depends_on within one value. */

#include "cluster/value.h"

/* Bounds the work for one check. Further dependencies hold no notification back. */
#define DEPENDENCIES_MAX 256

/* Like value_check(), but a name wins over an ID. */
Check *dependencies_find(const Value *value, const char *id_or_name);
/* The checks that this one depends on, directly or not, nearest first. The caller frees the array. */
GPtrArray *dependencies_of(const Value *value, const Check *check);
