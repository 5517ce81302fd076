/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/yaml-anchors.h"

#include <string.h>

#include "base/limits.h"
#include "base/list.h"
#include "config/yaml-keys.h"

void anchors_done(Anchors *anchors) {
        g_clear_pointer(&anchors->by_name, g_hash_table_unref);
}

static Tree *share(const Tree *tree) {
        Tree *shared = (Tree *) tree;

        shared->n_shares++;
        return shared;
}

void anchors_define(Anchors *anchors, const char *name, Tree *tree) {
        if (!name)
                return;
        if (!anchors->by_name)
                anchors->by_name = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, tree_free_item);
        tree->has_unused_anchor = true;
        (void) g_hash_table_replace(anchors->by_name, g_strdup(name), share(tree));
}

/* Adds the nodes and bytes of the tree to the totals of the file. Returns the problem as soon as a total
 * exceeds its limit, so nested aliases cannot make the counting slow. */
static const char *count_copy(Anchors *anchors, const Tree *tree, unsigned depth) {
        anchors->n_nodes++;
        anchors->n_bytes += strlen(tree->text);
        if (anchors->n_nodes > YAML_ALIAS_NODES_MAX)
                return "the aliases stand for more than " G_STRINGIFY(YAML_ALIAS_NODES_MAX) " values";
        if (anchors->n_bytes > (size_t) DOCUMENT_MAX_BYTES)
                return "the aliases stand for more text than a file may have";
        if (tree->kind != TREE_SCALAR && depth > DEPTH_MAX_YAML)
                return "nested deeper than " G_STRINGIFY(DEPTH_MAX_YAML) " levels";

        FOREACH (const Tree, item, tree->items) {
                const char *problem = count_copy(anchors, item, depth + 1);

                if (problem)
                        return problem;
        }
        return NULL;
}

const char *anchors_resolve(Anchors *anchors, const char *name, unsigned depth, Tree **ret) {
        Tree *tree = anchors->by_name ? g_hash_table_lookup(anchors->by_name, name) : NULL;
        const char *problem;

        if (!tree)
                return "the alias (*name) has no anchor (&name) above it in this file; "
                       "if the value is text, put it in quotes";
        problem = count_copy(anchors, tree, depth);
        if (problem)
                return problem;

        tree->has_unused_anchor = false;
        *ret = share(tree);
        return NULL;
}

/* ---- merge keys ---- */

static const char *merge(Tree *mapping, const Tree *source, GHashTable *keys) {
        if (source->kind != TREE_MAPPING)
                return "the merge key (<<) needs a mapping or a list of mappings, such as *defaults";
        for (size_t i = 0; i < tree_n_pairs(source); i++)
                if (g_hash_table_add(keys, (char *) tree_key(source, i)->text)) {
                        Tree *key = share(tree_key(source, i));

                        key->may_be_secret = yaml_key_may_be_secret(source, key);
                        g_ptr_array_add(mapping->items, key);
                        g_ptr_array_add(mapping->items, share(tree_value(source, i)));
                }
        return NULL;
}

const char *tree_merge_keys(Tree *mapping) {
        const Tree *key = tree_find_key(mapping, "<<");
        _cleanup_(tree_freep) Tree *sources = NULL;
        g_autoptr(GHashTable) keys = NULL;
        unsigned at = 0;

        if (!key || !key->plain)
                return NULL;
        while (mapping->items->pdata[at] != key)
                at += 2;
        sources = g_ptr_array_steal_index(mapping->items, at + 1);
        g_ptr_array_remove_index(mapping->items, at);

        keys = g_hash_table_new(g_str_hash, g_str_equal);
        for (size_t i = 0; i < tree_n_pairs(mapping); i++)
                (void) g_hash_table_add(keys, (char *) tree_key(mapping, i)->text);
        if (sources->kind != TREE_SEQUENCE)
                return merge(mapping, sources, keys);
        FOREACH (const Tree, source, sources->items) {
                const char *problem = merge(mapping, source, keys);

                if (problem)
                        return problem;
        }
        return NULL;
}
