/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Anchors, aliases and merge keys, for config/yaml-tree.c. An alias shares the node of its anchor. The
 * limits count it as a copy, because that is what every reader of the tree sees. */

#include "config/yaml-tree.h"

#define YAML_ALIAS_NODES_MAX 1000000 /* that the aliases of one file stand for */

typedef struct Anchors {
        GHashTable *by_name;
        size_t n_nodes, n_bytes; /* that the aliases stand for */
} Anchors;

void anchors_done(Anchors *anchors);
/* name may be NULL. The tree must be complete, so that no alias can be part of its own anchor. */
void anchors_define(Anchors *anchors, const char *name, Tree *tree);

/* These return the problem, or NULL. */

/* depth: of the alias, from 1. The caller frees *ret. */
const char *anchors_resolve(Anchors *anchors, const char *name, unsigned depth, Tree **ret);
/* Replaces the key "<<" by the pairs of its mappings. Own keys win, then those of earlier mappings. */
const char *tree_merge_keys(Tree *mapping);
