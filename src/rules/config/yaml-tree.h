/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Parses YAML into a tree with positions, and resolves aliases and merge keys. Rejects tags, multiple
 * documents, duplicate or non-scalar keys, NUL, and input over the limits. */

#include <stdbool.h>

#include "config/diagnostic.h"

typedef enum TreeKind { TREE_SCALAR, TREE_SEQUENCE, TREE_MAPPING } TreeKind;

typedef struct Tree {
        TreeKind kind;
        unsigned line;   /* from 1 */
        unsigned column; /* from 1, in characters */
        bool plain; /* a scalar without quotes or block mark, so that `null` and `true` have a meaning */
        bool lacks_colon; /* the empty value of a key that stands alone, as in `{a: 1, b}` */
        char after_hash;  /* of a plain scalar before a comment without a space: '1' for `Order #1`; or 0 */
        bool has_unused_anchor;
        bool may_be_secret; /* a merged key, by its place in the mapping that it came from: yaml-keys.h */
        unsigned n_shares; /* owners besides the first: an alias is the node of its anchor */
        GPtrArray *items;  /* of Tree; of a mapping: key, value, key, value … */
        char text[];       /* of a scalar */
} Tree;

/* -EBADMSG and the diagnostic; *ret is NULL when the text holds no document. size 0 is an empty text. */
int tree_parse(const char *text, size_t size, Tree **ret, Diagnostic **reterr);
Tree *tree_free(Tree *tree);
DEFINE_CLEANUP(Tree, tree_free);

/* questions */
size_t tree_n_pairs(const Tree *mapping);
const Tree *tree_key(const Tree *mapping, size_t i);
const Tree *tree_value(const Tree *mapping, size_t i);
const Tree *tree_get(const Tree *tree, const char *key);      /* NULL unless it is a mapping with that key */
const Tree *tree_find_key(const Tree *tree, const char *key); /* the key itself; likewise */
bool tree_is_null(const Tree *tree);                          /* nothing there, `~` or `null` */
/* the node at "checks[2].interval", or the nearest one above it that exists; NULL for an empty tree */
const Tree *tree_find(const Tree *tree, const char *path);
