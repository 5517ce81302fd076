/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config/whole-text.h"

#include <errno.h>

#include "base/list.h"
#include "base/timestamp.h"
#include "config/replace.h"

#define MISREAD_MAX 20 /* values that are reported for one text */

static bool is_content(const Field *field) {
        return field->type == FIELD_LIST ? field->object != &peer_type : replace_is_setting(field);
}

bool whole_text_has_entries(const Tree *tree) {
        for (const Field *field = document_type.fields;
                        field < document_type.fields + document_type.n_fields; field++) {
                const Tree *value = tree_get(tree, field->name);

                if (is_content(field) && !tree_is_null(value) &&
                                (value->kind == TREE_SCALAR || value->items->len > 0))
                        return true;
        }
        return false;
}

/* A comma cuts an unquoted value short, and the rest becomes a key without a value. That key would be
 * ignored in an alert with a preset. */
static const Tree *find_lone_key(const Tree *tree) {
        const Tree *found = NULL;

        for (size_t i = 0; i < tree_n_pairs(tree); i++)
                if (tree_value(tree, i)->lacks_colon)
                        return tree_key(tree, i);
        for (unsigned i = 0; !found && i < list_length(tree->items); i++)
                found = find_lone_key(tree->items->pdata[i]);
        return found;
}

/* ---- valid YAML that loses a part of an unquoted value ---- */

/* field is NULL for the setting of a preset. */
typedef bool (*is_misread_t)(const Tree *scalar, const Field *field);

/* Whether the comment is likely to be the rest of the value, as in a password or "Order #1". */
static bool is_cut_by_comment(const Tree *scalar, const Field *field) {
        static const char *const free_texts[] = { "TEXT", "REGEX", "NAME:VALUE", NULL };
        static const char *const labels[] = { "name", "reason", NULL };

        if (!scalar->after_hash)
                return false;
        if (!*scalar->text) /* but a list may be commented out */
                return !field || field->type == FIELD_STRING;
        if (!field)
                return false;
        if (g_strv_contains(labels, field->name))
                return g_ascii_isdigit(scalar->after_hash);
        return field->flags & (FIELD_SECRET | FIELD_TEXT) || g_strv_contains(free_texts, field->value ?: "");
}

static bool is_cut_by_anchor(const Tree *scalar, const Field *field) {
        const bool is_text = !field || field->type == FIELD_STRING || field->type == FIELD_STRV;

        return is_text && scalar->plain && scalar->has_unused_anchor;
}

/* A time in a file must name its zone, so neither `zone` nor `instant` matters. */
static const char *doubt_of_time(const Tree *scalar) {
        g_autoptr(GTimeZone) utc = g_time_zone_new_utc();

        return timestamp_doubt(scalar->text, utc, /* instant= */ 0);
}

static bool is_doubtful_time(const Tree *scalar, const Field *field) {
        return field && field->type == FIELD_TIME && doubt_of_time(scalar);
}

/* Adds the scalars to `found`, each once. */
static void find_misread(const Tree *tree, const ObjectType *type, const Field *field,
                is_misread_t is_misread, GPtrArray *found) {
        if (tree->kind == TREE_SCALAR && is_misread(tree, field) && found->len < MISREAD_MAX &&
                        !g_ptr_array_find(found, tree, /* index_= */ NULL))
                g_ptr_array_add(found, (Tree *) tree);
        for (unsigned i = 0; tree->kind == TREE_SEQUENCE && i < tree->items->len; i++)
                find_misread(tree->items->pdata[i], type, field, is_misread, found);
        for (size_t i = 0; i < tree_n_pairs(tree); i++) {
                const Field *member = type ? object_field(type, tree_key(tree, i)->text) : field;

                find_misread(tree_value(tree, i), member ? member->object : NULL, member, is_misread, found);
        }
}

static Diagnostic *find_false_anchor(const Tree *tree) {
        g_autoptr(GPtrArray) found = g_ptr_array_new();
        const Tree *first;

        find_misread(tree, &document_type, /* field= */ NULL, is_cut_by_anchor, found);
        if (found->len == 0)
                return NULL;
        first = found->pdata[0];
        return diagnostic_new(first->line, first->column, /* field= */ NULL,
                        g_strdup("no alias uses this anchor (&name); remove it, or put the value in "
                                 "quotes if the & is part of it"));
}

void whole_text_warn(const Tree *tree, GPtrArray *warnings) {
        g_autoptr(GPtrArray) found = g_ptr_array_new();

        find_misread(tree, &document_type, /* field= */ NULL, is_cut_by_comment, found);
        FOREACH (const Tree, scalar, found)
                g_ptr_array_add(warnings,
                                diagnostic_new(scalar->line, scalar->column, /* field= */ NULL,
                                                g_strdup("the value ends before the #, which begins a "
                                                         "comment; put the value in quotes if the # is "
                                                         "part of it, or else put a space after the #")));

        g_ptr_array_set_size(found, 0);
        find_misread(tree, &document_type, /* field= */ NULL, is_doubtful_time, found);
        FOREACH (const Tree, scalar, found)
                g_ptr_array_add(warnings,
                                diagnostic_new(scalar->line, scalar->column, /* field= */ NULL,
                                                g_strconcat("the time ", doubt_of_time(scalar), NULL)));
}

/* ---- parsing ---- */

/* As in Docker Compose, such keys only hold anchors. */
static void drop_extensions(Tree *tree) {
        g_autoptr(GPtrArray) all = NULL;

        if (!tree || tree->kind != TREE_MAPPING)
                return;
        all = tree->items;
        tree->items = g_ptr_array_new_with_free_func(tree_free_item);
        for (unsigned i = 0; i < all->len; i += 2)
                if (!g_str_has_prefix(((const Tree *) all->pdata[i])->text, "x-")) {
                        g_ptr_array_add(tree->items, g_steal_pointer(&all->pdata[i]));
                        g_ptr_array_add(tree->items, g_steal_pointer(&all->pdata[i + 1]));
                }
}

static Diagnostic *find_problem(const Tree *tree) {
        const Tree *lone = tree ? find_lone_key(tree) : NULL;
        bool has_content = tree && !tree_is_null(tree) && tree->kind != TREE_MAPPING; /* a type error */

        if (lone)
                return diagnostic_new(lone->line, lone->column, /* field= */ NULL,
                                g_strdup("a key without a value; put a space after each colon, and quote "
                                         "values that contain a comma or begin with a brace"));
        for (size_t i = 0; tree && i < tree_n_pairs(tree); i++) {
                const Tree *key = tree_key(tree, i);
                const Field *field = object_field(&document_type, key->text);
                const bool is_null = tree_is_null(tree_value(tree, i));

                if (field && field->type == FIELD_LIST && is_null)
                        return diagnostic_new(key->line, key->column, field->name,
                                        g_strdup_printf("no entries, so the file may be incomplete; for an "
                                                        "empty list, write \"%s: []\"",
                                                        field->name));
                has_content = has_content || !field || (is_content(field) && !is_null);
        }
        return has_content ? NULL
                           : diagnostic_new(0, 0, /* field= */ NULL,
                                             g_strdup("no checks, alerts, windows or settings, so the file "
                                                      "may be incomplete; fill it or remove it"));
}

int whole_text_parse(const char *text, size_t size, Tree **ret, Diagnostic **reterr) {
        _cleanup_(tree_freep) Tree *tree = NULL;
        Diagnostic *problem;
        int r;

        r = tree_parse(text, size, &tree, reterr);
        if (r < 0)
                return r;

        drop_extensions(tree);
        problem = find_problem(tree) ?: find_false_anchor(tree);
        if (problem) {
                *reterr = problem;
                return -EBADMSG;
        }
        *ret = TAKE_PTR(tree);
        return 0;
}
