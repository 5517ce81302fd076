/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Follows Check.depends_on and Check.via within one value. */

#include "cluster/value.h"

/* Bounds the work for one check. Further dependencies hold no notification back. */
#define DEPENDENCIES_MAX 256

/* Like value_check(), but a name wins over an ID. */
Check *dependencies_find(const Value *value, const char *id_or_name);
/* The checks that this one depends on, directly or not, nearest first. The caller frees the array. */
GPtrArray *dependencies_of(const Value *value, const Check *check);

/* The same for many checks of one value. The graph looks each name up once, and only if a walk reaches
 * it. */
typedef struct DependencyGraph DependencyGraph;

typedef struct Dependency {
        Check *check;
        void *userdata; /* what the graph's owner has found out about the check; at first NULL */
} Dependency;

/* The value is borrowed. free_userdata may be NULL. */
DependencyGraph *dependency_graph_new(const Value *value, GDestroyNotify free_userdata);
DependencyGraph *dependency_graph_free(DependencyGraph *graph);
DEFINE_CLEANUP(DependencyGraph, dependency_graph_free);
/* Of Dependency, as in dependencies_of(). The array is borrowed until a call for another check. */
const GPtrArray *dependency_graph_walk(DependencyGraph *graph, const Check *check);
